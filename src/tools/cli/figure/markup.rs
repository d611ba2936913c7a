//! Finds the `<lamplight-cluster>` elements in Markdown, as a browser will see them once the text is rendered.

use html5gum::{DefaultEmitter, StartTag, Token, Tokenizer};
use pulldown_cmark::Options;

use super::Figure;
use super::rendered::{Cause, Damage, MDBOOK_OPTIONS, Rendered};

const TAG: &[u8] = b"lamplight-cluster";

fn attribute<'a>(tag: &'a StartTag<usize>, name: &str) -> Option<&'a [u8]> {
    tag.attributes.get(name.as_bytes()).map(|value| value.trim_ascii())
}

/// An element whose end tag has not come yet. Its offsets refer to the rendered text.
struct Open {
    figure: Figure,
    /// Where its content begins.
    content: usize,
    /// Whether it holds something to show until it runs.
    has_fallback: bool,
    has_child: bool,
    /// Where the content of its `<script>` begins, while that is open, and whether the script may be a scenario file.
    script: Option<(usize, bool)>,
    /// Where the text of the open script begins, if it is a lab program.
    program: Option<usize>,
}

impl Open {
    fn new(tag: &StartTag<usize>, page: &Rendered<'_>) -> Open {
        let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).trim().to_owned();
        let figure = Figure {
            attributes: tag.attributes.iter().map(|(name, value)| (text(name), text(value))).collect(),
            file: None,
            has_program: false,
            is_fence: false,
            damage: None,
            is_closed: false,
            end_starts_block: false,
            tag: page.source_of(tag.span.start..tag.span.end),
            room: None,
        };
        let has_fallback = attribute(tag, "poster").is_some();
        Open { figure, content: tag.span.end, has_fallback, has_child: false, script: None, program: None }
    }

    fn start_script(&mut self, tag: &StartTag<usize>, page: &Rendered<'_>) {
        let is_scenario =
            attribute(tag, "type").is_none_or(|kind| matches!(kind, b"application/json" | b"text/lamplight"));
        self.script = Some((tag.span.end, is_scenario));
        self.program = (attribute(tag, "type") == Some(b"text/plain")).then_some(tag.span.end);
        // An element that its paragraph closed still finds the script, unless it has a child (`inlineFile` in desired.ts).
        let is_detached = self.has_child && page.ends_paragraph(self.content..tag.span.start);
        if is_scenario && is_detached && self.figure.file.is_none() {
            let at = page.source_of(tag.span.start..tag.span.end).start;
            self.figure.damage.get_or_insert(Damage { at, cause: Cause::Detached });
        }
    }

    /// The element reads its first script that is not empty.
    fn end_script(&mut self, end: usize, page: &Rendered<'_>) {
        if let Some(start) = self.program.take() {
            self.figure.has_program = true;
            if self.figure.is_lab() {
                // Unlike a scenario, a program is not found once a paragraph has closed its element.
                let detached = page
                    .ends_paragraph(self.content..start)
                    .then_some(Damage { at: self.figure.tag.start, cause: Cause::Detached });
                self.figure.damage = self.figure.damage.or(detached).or_else(|| page.damage(start..end));
            }
        }
        if let (Some((start, true)), None) = (self.script.take(), &self.figure.file) {
            let file = page.html.get(start..end).map(str::trim);
            self.figure.file = file.filter(|file| !file.is_empty()).map(str::to_owned);
            self.figure.damage = self.figure.damage.or_else(|| page.damage(start..end));
        }
    }
}

/// All elements in a Markdown text. Code and comments hold none.
pub(crate) fn find(markdown: &str) -> Vec<Figure> {
    find_with(markdown, MDBOOK_OPTIONS)
}

/// Like [`find`], for a book with other Markdown extensions.
pub(in crate::cli) fn find_with(markdown: &str, options: Options) -> Vec<Figure> {
    let page = Rendered::new(markdown, options);
    let mut emitter = DefaultEmitter::<usize>::new_with_span();
    // The content of `<script>`, `<style>` and `<textarea>` is not markup.
    emitter.naively_switch_states(true);
    let (mut figures, mut open) = (Vec::new(), None::<Open>);
    for Ok(token) in Tokenizer::new_with_emitter(page.html.as_bytes(), emitter) {
        match (token, &mut open) {
            (Token::StartTag(tag), _) if tag.name.as_slice() == TAG => {
                figures.extend(open.replace(Open::new(&tag, &page)).map(|open| open.figure));
            }
            (Token::EndTag(tag), Some(_)) if tag.name.as_slice() == TAG => {
                figures.extend(open.take().map(|Open { figure, has_fallback, .. }| Figure {
                    is_closed: true,
                    end_starts_block: page.starts_block(tag.span.start),
                    room: (!has_fallback).then(|| page.source_of(tag.span.start..tag.span.end).start),
                    ..figure
                }));
            }
            (Token::StartTag(tag), Some(open)) if tag.name.as_slice() == b"script" => {
                open.start_script(&tag, &page);
            }
            (Token::EndTag(tag), Some(open)) => open.end_script(tag.span.start, &page),
            (Token::StartTag(_), Some(open)) => (open.has_fallback, open.has_child) = (true, true),
            (Token::String(text), Some(open)) if open.script.is_none() => {
                open.has_fallback |= !text.trim_ascii().is_empty();
            }
            _ => {}
        }
    }
    if let Some(mut open) = open {
        // Markdown may have turned `</script>` into code.
        if let Some((start, true)) = open.script {
            let damage = page.damage(start..page.html.len()).filter(|_| markdown.contains("</script"));
            open.figure.damage = open.figure.damage.or(damage);
        }
        figures.push(open.figure);
    }
    figures
}
