//! Captions. Emphasis and code spans are written as in Markdown, `{n2.balance}` quotes a fact, and everything else is text.

use std::fmt;
use std::ops::Range;

/// The characters that can have a meaning in a caption.
pub(super) const MARKS: [char; 4] = ['`', '*', '{', '}'];

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Style {
    Plain,
    Strong,
    Code,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Piece {
    pub text: String,
    pub style: Style,
}

/// A caption whose markup has been read, so that a value that is put into it stays text. It displays without markup.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Caption(Vec<Part>);

#[derive(Clone, PartialEq, Eq, Debug)]
struct Part {
    piece: Piece,
    /// Whether its text is in braces, and so may name a fact.
    is_braced: bool,
}

impl Caption {
    /// A caption without markup.
    pub(super) fn plain(text: String) -> Caption {
        Caption(vec![Part { piece: Piece { text, style: Style::Plain }, is_braced: false }])
    }

    /// `syntax` is `text` with a letter in place of each of the [`MARKS`] that the author has not written.
    pub(super) fn read(text: &str, syntax: &str) -> Caption {
        let mut parts = Vec::new();
        for (range, style) in styled_ranges(syntax) {
            let mut add = |range: Range<usize>, is_braced| {
                let text = text.get(range).unwrap_or_default().to_owned();
                parts.push(Part { piece: Piece { text, style }, is_braced });
            };
            let mut start = range.start;
            for braced in braced_ranges(syntax.get(range.clone()).unwrap_or_default()) {
                add(start..range.start + braced.start, false);
                start = range.start + braced.end;
                add(range.start + braced.start..start, true);
            }
            add(start..range.end, false);
        }
        Caption(parts)
    }

    /// Replaces each quoted fact that has a value. Any other braces stay.
    pub fn fill(&mut self, value_of: &mut dyn FnMut(&str) -> Option<String>) {
        for part in self.0.iter_mut().filter(|part| part.is_braced) {
            if let Some(value) = value_of(part.piece.text.trim_matches(['{', '}'])) {
                part.piece.text = value;
                part.is_braced = false;
            }
        }
    }

    pub(super) fn append(&mut self, next: &Caption) {
        self.0.extend_from_slice(&next.0);
    }

    /// Its text, divided where the style changes.
    pub fn pieces(&self) -> Vec<Piece> {
        let mut pieces: Vec<Piece> = Vec::new();
        for Part { piece, .. } in self.0.iter().filter(|part| !part.piece.text.is_empty()) {
            match pieces.last_mut() {
                Some(last) if last.style == piece.style => last.text += &piece.text,
                _ => pieces.push(piece.clone()),
            }
        }
        pieces
    }
}

impl fmt::Display for Caption {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|part| f.write_str(&part.piece.text))
    }
}

/// Each innermost pair of braces, with what is between them.
pub(super) fn braced_ranges(text: &str) -> impl Iterator<Item = Range<usize>> {
    let mut opening = None;
    text.match_indices(['{', '}']).filter_map(move |(at, brace)| {
        if brace == "}" {
            return opening.take().map(|start| start..at + 1);
        }
        opening = Some(at);
        None
    })
}

/// A styled part of a text.
struct Span {
    with_marks: Range<usize>,
    content: Range<usize>,
    style: Style,
}

/// The span that starts at this position. Emphasis has no space at either end, so `2 * 3 * 4` is text.
fn span_at(text: &str, at: usize) -> Option<Span> {
    let marks = [("`", Style::Code), ("**", Style::Strong), ("*", Style::Strong)];
    let (mark, style, rest) = marks
        .into_iter()
        .find_map(|(mark, style)| Some((mark, style, text.get(at..)?.strip_prefix(mark)?)))?;
    let (content, _) = rest.split_once(mark)?;
    let start = at + mark.len();
    let end = start + content.len();
    let is_span = !content.is_empty() && (style == Style::Code || content.trim() == content);
    is_span.then_some(Span { with_marks: at..end + mark.len(), content: start..end, style })
}

fn styled_ranges(text: &str) -> Vec<(Range<usize>, Style)> {
    let mut ranges = Vec::new();
    let mut start = 0;
    for (at, _) in text.match_indices(['`', '*']) {
        if at >= start
            && let Some(span) = span_at(text, at)
        {
            ranges.extend([(start..at, Style::Plain), (span.content, span.style)]);
            start = span.with_marks.end;
        }
    }
    ranges.push((start..text.len(), Style::Plain));
    ranges
}

#[cfg(test)]
mod tests {
    use super::Style::{Code, Plain, Strong};
    use super::*;

    fn assert_pieces(caption: &Caption, expected: &[(&str, Style)]) {
        let expected = expected.iter().map(|&(text, style)| Piece { text: text.to_owned(), style });
        assert_eq!(caption.pieces(), Vec::from_iter(expected));
    }

    #[test]
    fn only_whole_spans_are_styled() {
        let text = "Run `SELECT *` **now**, *so*";
        assert_pieces(
            &Caption::read(text, text),
            &[
                ("Run ", Plain),
                ("SELECT *", Code),
                (" ", Plain),
                ("now", Strong),
                (", ", Plain),
                ("so", Strong),
            ],
        );
        for text in ["2 * 3 * 4", "a*", "`", "<b>**"] {
            assert_pieces(&Caption::read(text, text), &[(text, Plain)]);
        }
    }

    #[test]
    fn the_value_of_a_fact_stays_text() {
        let text = "*{a}* is {a} in `x={a}`, not {b}";
        let mut caption = Caption::read(text, text);
        caption.fill(&mut |name| (name == "a").then(|| "2*3*`4`".to_owned()));
        assert_pieces(
            &caption,
            &[("2*3*`4`", Strong), (" is 2*3*`4` in ", Plain), ("x=2*3*`4`", Code), (", not {b}", Plain)],
        );
    }
}
