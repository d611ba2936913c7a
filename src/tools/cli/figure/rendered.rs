//! The HTML that mdBook makes of a chapter, as far as figures depend on it, with the source of each piece.

use std::ops::Range;

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};

/// The Markdown extensions of mdBook 0.5 with its default configuration.
pub(in crate::cli) const MDBOOK_OPTIONS: Options = Options::ENABLE_TABLES
    .union(Options::ENABLE_FOOTNOTES)
    .union(Options::ENABLE_STRIKETHROUGH)
    .union(Options::ENABLE_TASKLISTS)
    .union(Options::ENABLE_HEADING_ATTRIBUTES)
    .union(Options::ENABLE_SMART_PUNCTUATION)
    .union(Options::ENABLE_DEFINITION_LIST)
    .union(Options::ENABLE_GFM);

/// Stands for the tags and code that Markdown generates, which never belong to a figure's markup.
const GENERATED: &str = "x";

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    /// What the author wrote, without the markers of enclosing quotes and lists.
    Kept,
    /// Text that Markdown altered, or markup that it generated.
    Changed,
    ParagraphEnd,
    /// The bounds of an HTML block. They add nothing to the page.
    BlockStart,
    BlockEnd,
}

struct Piece {
    kind: Kind,
    html: Range<usize>,
    source: Range<usize>,
}

/// Why the page will not get a figure's script as it was written.
#[derive(Clone, Copy, Debug, thiserror::Error)]
pub(super) enum Cause {
    #[error(
        "this blank line ends the figure's HTML block, so the rest of its script is rendered as Markdown. Put a blank \
         line before <script>, or remove the blank lines from the script"
    )]
    BlankLine,
    #[error(
        "this line of the figure's script is outside the quote or list item that holds the figure. Give every line the \
         same prefix, or move the figure out"
    )]
    OutsideContainer,
    #[error(
        "Markdown changes this line of the figure's script. Put <lamplight-cluster> and <script> each on a line of its \
         own, after a blank line"
    )]
    Inline,
    #[error(
        "the paragraph that holds <lamplight-cluster> ends before this script, so the figure does not get it. Put the \
         whole start tag on a line of its own, after a blank line"
    )]
    Detached,
}

/// A [`Cause`] and its offset in the Markdown.
#[derive(Clone, Copy, Debug)]
pub(super) struct Damage {
    pub at: usize,
    pub cause: Cause,
}

/// Offsets that its methods take refer to `html`, and those that they return refer to the Markdown.
pub(super) struct Rendered<'a> {
    markdown: &'a str,
    pub html: String,
    pieces: Vec<Piece>,
}

/// Scripts and scenario files accept curly quotation marks, so smart punctuation may curl them.
fn straighten(text: &str) -> String {
    text.replace(['“', '”'], "\"").replace(['‘', '’'], "'")
}

impl<'a> Rendered<'a> {
    pub(super) fn new(markdown: &'a str, options: Options) -> Self {
        let mut page = Rendered { markdown, html: String::new(), pieces: Vec::new() };
        let mut is_in_block = false;
        for (event, source) in Parser::new_ext(markdown, options).into_offset_iter() {
            match event {
                Event::Start(Tag::HtmlBlock) => {
                    is_in_block = true;
                    page.push(Kind::BlockStart, "", source);
                }
                Event::End(TagEnd::HtmlBlock) => {
                    is_in_block = false;
                    page.push(Kind::BlockEnd, "", source);
                }
                Event::Html(html) | Event::InlineHtml(html) => page.push(Kind::Kept, &html, source),
                Event::Text(indent) if is_in_block => page.push(Kind::Kept, &indent, source),
                Event::Text(text) => page.push_text(&text, source),
                Event::SoftBreak => page.push(Kind::Kept, "\n", source),
                Event::End(TagEnd::Paragraph) => {
                    page.push(Kind::ParagraphEnd, GENERATED, source.end..source.end)
                }
                Event::End(_) => page.push(Kind::Changed, GENERATED, source.end..source.end),
                _ => page.push(Kind::Changed, GENERATED, source),
            }
        }
        page
    }

    fn push(&mut self, kind: Kind, html: &str, source: Range<usize>) {
        let start = self.html.len();
        self.html.push_str(html);
        self.pieces.push(Piece { kind, html: start..self.html.len(), source });
    }

    fn push_text(&mut self, text: &str, source: Range<usize>) {
        // A browser does not decode entities inside a script.
        let html = text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;");
        let previous_end = self.pieces.last().map_or(0, |piece| piece.source.end);
        let lost_backslash =
            self.markdown.get(previous_end..source.start).is_some_and(|gap| gap.ends_with('\\'));
        let written = self.markdown.get(source.clone()).unwrap_or_default();
        let is_kept = !lost_backslash && straighten(&html) == straighten(written);
        self.push(if is_kept { Kind::Kept } else { Kind::Changed }, &html, source);
    }

    /// The pieces that overlap a range, and the block bounds at its start or inside it.
    fn within(&self, range: Range<usize>) -> impl Iterator<Item = &Piece> {
        let first = self
            .pieces
            .partition_point(|piece| piece.html.start < range.start && piece.html.end <= range.start);
        self.pieces.iter().skip(first).take_while(move |piece| piece.html.start < range.end)
    }

    /// Where a tag is written.
    pub(super) fn source_of(&self, tag: Range<usize>) -> Range<usize> {
        let holding = |at: usize| self.within(at..at + 1).last();
        let start = holding(tag.start).map_or(0, |piece| piece.source.start + (tag.start - piece.html.start));
        let end = holding(tag.end.saturating_sub(1))
            .map_or(start, |piece| piece.source.end.saturating_sub(piece.html.end - tag.end));
        start..end
    }

    /// Whether an HTML block starts with the tag at this offset.
    pub(super) fn starts_block(&self, at: usize) -> bool {
        let start = self.html.get(..at).map_or(0, |before| before.trim_end_matches([' ', '\t']).len());
        self.within(start..at + 1).any(|piece| piece.kind == Kind::BlockStart)
    }

    /// Whether a paragraph that began before a range ends in it. A browser closes the elements that are open there.
    pub(super) fn ends_paragraph(&self, range: Range<usize>) -> bool {
        let next = self.within(range).find(|piece| piece.kind != Kind::Kept);
        next.is_some_and(|piece| piece.kind == Kind::ParagraphEnd)
    }

    /// The first change that Markdown makes to the content of a script.
    pub(super) fn damage(&self, script: Range<usize>) -> Option<Damage> {
        let changed = self
            .within(script.clone())
            .find(|piece| matches!(piece.kind, Kind::Changed | Kind::ParagraphEnd))?;
        let Some(block) =
            self.within(script.start..changed.html.end).find(|piece| piece.kind == Kind::BlockEnd)
        else {
            return Some(Damage { at: changed.source.start, cause: Cause::Inline });
        };
        let at = block.source.end;
        let line = self.markdown.get(at..).and_then(|rest| rest.lines().next()).unwrap_or_default();
        let is_blank = line.trim_matches(['>', ' ', '\t']).is_empty();
        Some(Damage { at, cause: if is_blank { Cause::BlankLine } else { Cause::OutsideContainer } })
    }
}
