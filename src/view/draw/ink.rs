//! Escapes text for SVG.

/// A text in which no character means anything to XML.
pub fn escape(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for character in text.chars() {
        match character {
            '&' => escaped.push_str("&amp;"),
            '<' => escaped.push_str("&lt;"),
            '>' => escaped.push_str("&gt;"),
            '"' => escaped.push_str("&quot;"),
            // XML knows no other control characters than these.
            c if c.is_control() && !matches!(c, '\n' | '\t') => escaped.push('\u{fffd}'),
            '\u{fffe}' | '\u{ffff}' => escaped.push('\u{fffd}'),
            c => escaped.push(c),
        }
    }
    escaped
}

#[cfg(test)]
mod tests {
    #[test]
    fn characters_that_xml_forbids_are_replaced() {
        assert_eq!(super::escape("a\u{1}\u{fffe}\u{ffff}\u{10000}"), "a\u{fffd}\u{fffd}\u{fffd}\u{10000}");
    }
}
