//! Commands and operations as people type them: with quoted values, and with keywords in any letter case.
//!
//! Protocols split a command at white space and know nothing of quotes. So a quoted value reaches them as one word, with
//! placeholders that are removed from the command that they return.

use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

use crate::lang::Lang;
use crate::scenario::spelling::closing_quotes;

/// Stands for a space between quotes. It is a Unicode noncharacter, reserved for internal use.
const SPACE: char = '\u{fdd2}';
/// Starts a quoted value that would otherwise be no word at all, or be taken for a flag.
const LITERAL: char = '\u{fdd3}';

/// A protocol's `parse_command` or `parse_operation`.
pub(crate) type Parse<T> = fn(&str, Lang) -> Result<T, String>;

/// Reads a command or an operation. An error is the protocol's own sentence.
pub(crate) fn read<T: Serialize + DeserializeOwned>(
    text: &str,
    lang: Lang,
    parse: Parse<T>,
) -> Result<T, String> {
    let words = unquoted(text);
    let parsed = parse(&words, lang).or_else(|why| {
        // Keys and values keep their case, so as few words as possible are changed.
        [false, true].into_iter().find_map(|all| parse(&lowercased(&words, all), lang).ok()).ok_or(why)
    })?;
    if words == text {
        return Ok(parsed);
    }
    let mut fields = serde_json::to_value(parsed).map_err(|error| error.to_string())?;
    restore(&mut fields);
    serde_json::from_value(fields).map_err(|error| error.to_string())
}

/// The text with each quoted value as one word.
fn unquoted(text: &str) -> String {
    let (mut words, mut rest) = (String::new(), text);
    while let Some(first) = rest.chars().next() {
        let length = if closing_quotes(first).is_empty() {
            let word = rest.split_inclusive(char::is_whitespace).next().unwrap_or(rest);
            // The quotes of JSON and PromQL belong to those languages.
            if word.contains(['{', '[', '(']) {
                break;
            }
            words.push_str(word);
            word.len()
        } else {
            let Some((value, length)) = quotation(rest, first) else { break };
            if value.is_empty() || value.starts_with('-') {
                words.push(LITERAL);
            }
            words.extend(value.chars().map(|letter| if letter.is_whitespace() { SPACE } else { letter }));
            length
        };
        rest = rest.get(length..).unwrap_or_default();
    }
    words + rest
}

/// The inside of the quotation that `text` starts with, and its length with the marks. It ends where a word ends.
fn quotation(text: &str, opening: char) -> Option<(&str, usize)> {
    let inside = text.get(opening.len_utf8()..)?;
    let (at, mark) = inside.match_indices(closing_quotes(opening)).find(|(at, mark)| {
        inside.get(at + mark.len()..).and_then(|after| after.chars().next()).is_none_or(char::is_whitespace)
    })?;
    Some((inside.get(..at)?, opening.len_utf8() + at + mark.len()))
}

/// Removes the placeholders.
fn restore(value: &mut Value) {
    match value {
        Value::String(text) => *text = text.replace(SPACE, " ").replace(LITERAL, ""),
        Value::Array(items) => items.iter_mut().for_each(restore),
        Value::Object(fields) => fields.values_mut().for_each(restore),
        _ => {}
    }
}

/// The text with its first word in lower case. With `all`, also its later verbs, prepositions, flags and addresses.
fn lowercased(text: &str, all: bool) -> String {
    let is_address = |word: &str| {
        let number = word.strip_prefix('N').unwrap_or_default().trim_end_matches([',', ';']);
        number.parse::<u16>().is_ok()
    };
    let (mut lowered, mut is_verb) = (String::new(), true);
    for piece in text.trim_start().split_inclusive([' ', '\t', '@']) {
        let word = piece.trim_end();
        let is_keyword =
            ["from", "to", "-e", "-s", "-v", "-w"].iter().any(|known| known.eq_ignore_ascii_case(word));
        if is_verb || all && (is_keyword || is_address(word)) {
            lowered.push_str(&piece.to_ascii_lowercase());
        } else {
            lowered.push_str(piece);
        }
        is_verb = all && word.ends_with(';');
    }
    lowered
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::key_value::parse_command;
    use crate::protocol::key_value::Command;

    #[test]
    fn quotes_delimit_a_value_and_only_the_verb_changes_case() {
        for (text, key, value) in [
            (r#"put a "green tea""#, "a", "green tea"),
            ("PUT  'Key 1'  “It's”", "Key 1", "It's"),
            (r#"Put TO """#, "TO", ""),
            (r#"put "-e" '"x" {y}'"#, "-e", r#""x" {y}"#),
            (r#"put it's "open"#, "it's", "\"open"),
        ] {
            let command = Command::Put { key: key.into(), value: value.into() };
            assert_eq!(read(text, Lang::En, parse_command), Ok(command), "{text}");
        }
        assert!(read(r#"put "a b""#, Lang::En, parse_command).is_err());
    }

    #[test]
    fn the_quotes_of_other_languages_stay() {
        for text in [r#"query up{ job = "a b" }"#, r#"set /a {"k": "v" }"#, r#"search level:"warn""#] {
            assert_eq!(unquoted(text), text);
        }
    }
}
