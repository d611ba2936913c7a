//! Takes `Debug` text apart. Unlike serde, it exists for the types of other crates, and it is what users expect to read.

use std::fmt::Debug;

pub(crate) const NAME_CHARS_MAX: usize = 40;
pub(crate) const VALUE_CHARS_MAX: usize = 80;
pub(crate) const SENTENCE_CHARS_MAX: usize = 400;

/// A user's text on one line, without characters that a terminal or the narration would interpret.
pub(crate) fn clipped(text: &str, chars_max: usize) -> String {
    let is_special = |c: char| {
        c.is_control()
            || matches!(c, '\u{2028}'..='\u{202e}' | '\u{2060}'..='\u{2069}' | '\u{fdd0}'..='\u{fdef}')
    };
    let mut chars = text.chars().map(|c| if is_special(c) { ' ' } else { c });
    let mut shown: String = chars.by_ref().take(chars_max).collect();
    shown.extend(chars.next().map(|_| '…'));
    shown
}

/// A value in a sentence.
pub(crate) fn shown(value: &dyn Debug) -> String {
    clipped(&format!("{value:?}"), VALUE_CHARS_MAX)
}

/// A value without `Some(…)` and quotes.
pub(crate) fn plain(text: &str) -> &str {
    let text = text.strip_prefix("Some(").and_then(|rest| rest.strip_suffix(')')).unwrap_or(text);
    text.strip_prefix('"').and_then(|rest| rest.strip_suffix('"')).unwrap_or(text)
}

/// A field of a struct, an entry of a map, or an element of a tuple, list or set.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Item<'a> {
    pub key: Option<&'a str>,
    pub value: &'a str,
}

/// What is inside the outermost brackets.
pub(crate) fn items(text: &str) -> Vec<Item<'_>> {
    let mut items = Vec::new();
    let (mut depth, mut start, mut key, mut quote) = (0_usize, 0, None, None);
    let piece = |start, end| text.get(start..end).unwrap_or_default().trim();
    let mut chars = text.char_indices().peekable();
    while let Some((at, c)) = chars.next() {
        match (quote, c) {
            (Some(_), '\\') => drop(chars.next()),
            (Some(_), _) => quote = quote.filter(|open| *open != c),
            (None, '"' | '\'') => quote = Some(c),
            (None, '(' | '[' | '{') if depth == 0 => (depth, start) = (1, at + 1),
            (None, '(' | '[' | '{') => depth += 1,
            (None, ':') if depth == 1 && key.is_none() && matches!(chars.peek(), Some((_, ' '))) => {
                (key, start) = (Some(piece(start, at)), at + 1);
            }
            (None, ',' | ')' | ']' | '}') if depth == 1 => {
                let item = Item { key: key.take(), value: piece(start, at) };
                items.extend(Some(item).filter(|item| !item.value.is_empty()));
                (depth, start) = (usize::from(c == ','), at + 1);
            }
            (None, ')' | ']' | '}') => depth = depth.saturating_sub(1),
            _ => {}
        }
    }
    items
}

/// A value where there is little room: a struct or tuple without its names, as in `3, 101`.
pub(crate) fn compact(text: &str) -> String {
    let (parts, is_struct) = (items(text), text.starts_with(char::is_alphabetic) && text.ends_with('}'));
    if !is_struct || parts.is_empty() {
        return clipped(plain(text), VALUE_CHARS_MAX);
    }
    clipped(&Vec::from_iter(parts.iter().map(|item| plain(item.value))).join(", "), VALUE_CHARS_MAX)
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;

    #[test]
    fn brackets_and_commas_inside_values_do_not_split_them() {
        let text = format!("{:?}", BTreeMap::from([((1, '}'), vec!["a\", ]: é"]), ((2, '\''), vec![])]));
        let found = Vec::from_iter(items(&text).iter().map(|item| (item.key.unwrap(), item.value)));
        assert_eq!(found, [("(1, '}')", r#"["a\", ]: é"]"#), (r"(2, '\'')", "[]")]);
    }

    #[test]
    fn a_custom_debug_text_may_be_anything() {
        for text in ["", "Unit", "[]", ")(", "\"(a, b)\"", "(it's", "{é\\"] {
            assert_eq!(items(text), [], "{text}");
        }
        assert_eq!(clipped("a\u{1b}[2J\n", 5), "a [2J…");
    }
}
