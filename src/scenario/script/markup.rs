//! The emphasis and the code spans of a caption, written as in Markdown. Everything else is text.

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Style {
    Plain,
    Strong,
    Code,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Piece<'a> {
    pub text: &'a str,
    pub style: Style,
}

/// The span that a text starts with, and what follows it. Emphasis has no space at either end, so `2 * 3 * 4` is text.
fn span(text: &str) -> Option<(Piece<'_>, &str)> {
    let marks = [("`", Style::Code), ("**", Style::Strong), ("*", Style::Strong)];
    let (mark, style, rest) =
        marks.into_iter().find_map(|(mark, style)| Some((mark, style, text.strip_prefix(mark)?)))?;
    let (text, rest) = rest.split_once(mark)?;
    (!text.is_empty() && (style == Style::Code || text.trim() == text))
        .then_some((Piece { text, style }, rest))
}

pub(super) fn pieces(caption: &str) -> Vec<Piece<'_>> {
    let (mut pieces, mut rest) = (Vec::new(), caption);
    while let Some((at, (piece, after))) =
        rest.match_indices(['`', '*']).find_map(|(at, _)| Some((at, span(rest.get(at..)?)?)))
    {
        pieces.extend([Piece { text: rest.get(..at).unwrap_or_default(), style: Style::Plain }, piece]);
        rest = after;
    }
    pieces.push(Piece { text: rest, style: Style::Plain });
    pieces.retain(|piece| !piece.text.is_empty());
    pieces
}

#[cfg(test)]
mod tests {
    use super::Style::{Code, Plain, Strong};
    use super::*;

    #[test]
    fn only_whole_spans_are_styled() {
        let read = |text| Vec::from_iter(pieces(text).into_iter().map(|piece| (piece.text, piece.style)));
        assert_eq!(
            read("Run `SELECT *` **now**, *so*"),
            [
                ("Run ", Plain),
                ("SELECT *", Code),
                (" ", Plain),
                ("now", Strong),
                (", ", Plain),
                ("so", Strong)
            ]
        );
        for text in ["2 * 3 * 4", "a*", "`", "<b>**"] {
            assert_eq!(read(text), [(text, Plain)]);
        }
    }
}
