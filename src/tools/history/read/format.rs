//! Recognizes a file's format by its content.

use super::columns;
use super::event::Event;
use super::notation::Notation;
use crate::error::{Problem, ReadError};

/// How much of a file decides whether it is a history.
const SNIFFED_BYTES: usize = 64 << 10;

pub(super) enum Format {
    /// Jepsen's `history.txt` and `jepsen.log`.
    Columns,
    /// A map for each event.
    Records(Notation),
}

/// Accepts the events of a text that was decoded inexactly, if only log messages and errors were affected.
/// Replacement characters could make different values equal.
pub(super) fn verify_inexact(text: &str, events: Result<&[Event], &ReadError>) -> Result<(), ReadError> {
    let is_replaced = |text: &str| text.contains(char::REPLACEMENT_CHARACTER);
    let is_affected = |event: &&Event| {
        let mut values = event.key.iter().chain(&event.value);
        !event.is_nemesis() && (is_replaced(&event.process) || values.any(|it| is_replaced(&it.to_string())))
    };
    let line = match events {
        Ok(events) if is_replaced(text) => events.iter().find(is_affected).map(|event| event.at.line),
        Err(ReadError { line: Some(line), .. }) => (1..)
            .zip(text.lines())
            .any(|(number, text)| number == *line && is_replaced(text))
            .then_some(*line),
        _ => text.split(char::REPLACEMENT_CHARACTER).next().map(|valid| valid.split('\n').count() as u32),
    };
    line.map_or(Ok(()), |line| Err(Problem::Encoding.at(line)))
}

/// Columns win, because a `jepsen.log` also has maps: the test's options, and operations that its analysis quotes.
pub(super) fn detect(text: &str) -> Option<Format> {
    if text.lines().any(columns::is_event) {
        return Some(Format::Columns);
    }
    text.split('{').skip(1).find_map(|inside| match inside.trim_start().chars().next()? {
        ':' => Some(Format::Records(Notation::Edn)),
        '"' | '\'' => Some(Format::Records(Notation::Json)),
        _ => None,
    })
}

/// Whether a file that starts with these bytes is meant as a history, and not as a scenario, a script or a trace.
pub fn is_history(bytes: &[u8]) -> bool {
    // The marks of a history are ASCII in every encoding. Decoding here would add about 130 KB with gzip
    // to the workbench.
    let ascii = bytes.iter().take(SNIFFED_BYTES).filter(|byte| matches!(byte, 1..=0x7f));
    let text = String::from_iter(ascii.copied().map(char::from));
    let lines = Vec::from_iter(text.split(['\n', '\r']).filter(|line| !columns::is_comment(line)));
    let is_jepsen =
        |line: &&str| columns::is_event(line) || (columns::is_log_entry(line) && line.contains(" jepsen."));
    lines.iter().any(is_jepsen) || first_map_is_event(&lines.join("\n"))
}

/// Looks only at the map's own fields: a tape can hold anything in its messages, and a scenario in its description.
fn first_map_is_event(text: &str) -> bool {
    let (mut depth, mut is_quoted, mut is_escaped) = (0u32, false, false);
    let mut outline = String::new();
    for letter in text.chars().skip_while(|letter| *letter != '{') {
        match letter {
            '"' if !is_escaped => is_quoted = !is_quoted,
            '{' | '[' if !is_quoted => depth += 1,
            '}' | ']' if !is_quoted => depth -= 1,
            _ => {}
        }
        match depth {
            0 => break,
            1 if is_escaped || (is_quoted && letter == ':') => outline.push('_'),
            1 => outline.push(letter.to_ascii_lowercase()),
            _ => {}
        }
        is_escaped = letter == '\\' && !is_escaped;
    }
    let has =
        |field: &&str| outline.contains(&format!("\"{field}\"")) || outline.contains(&format!(":{field} "));
    ["process", "type", "f"].into_iter().filter(has).count() >= 2
}
