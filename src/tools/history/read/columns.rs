//! Jepsen's text form: `PROCESS :TYPE :F VALUE [ERROR]`, alone in `history.txt` and after a prefix in `jepsen.log`.

use super::event::{DETAIL_CHARS, Event, Kind, next_moment, not_an_event};
use super::notation::Notation;
use crate::error::{Problem, ReadError};
use crate::history::{Caveats, Moment};
use crate::value::{Value, shorten};

struct Columns<'a> {
    process: &'a str,
    kind: Kind,
    function: &'a str,
    rest: &'a str,
}

fn first_word(text: &str) -> (&str, &str) {
    let text = text.trim_start();
    text.split_once(char::is_whitespace).unwrap_or((text, ""))
}

fn is_process(word: &str) -> bool {
    word == ":nemesis" || word.parse::<u64>().is_ok()
}

fn kind_of(word: &str) -> Option<Kind> {
    Kind::named(word.strip_prefix(':')?)
}

/// The part of a line before any map, string or comment, which may quote an event without being one.
fn unquoted(line: &str) -> &str {
    // Some versions of Jepsen write `{GMT}` after the time.
    let mut marks = line.match_indices(['{', '"', ';']).filter_map(|(at, _)| line.split_at_checked(at));
    marks.find(|(_, rest)| !rest.starts_with("{GMT}")).map_or(line, |(before, _)| before)
}

fn split(line: &str) -> Option<Columns<'_>> {
    let (mut process, mut rest) = first_word(line);
    while !process.is_empty() && unquoted(process) == process {
        let (word, after) = first_word(rest);
        if let Some(kind) = kind_of(word).filter(|_| is_process(process)) {
            let (function, rest) = first_word(after);
            return Some(Columns { process, kind, function: function.strip_prefix(':')?, rest: rest.trim() });
        }
        (process, rest) = (word, after);
    }
    None
}

pub(super) fn is_event(line: &str) -> bool {
    !is_comment(line) && split(line).is_some()
}

pub(super) fn is_comment(line: &str) -> bool {
    [";", "# ", "//"].iter().any(|mark| line.trim_start().starts_with(mark))
}

pub(super) fn is_log_entry(line: &str) -> bool {
    let is_level = |word| matches!(word, "TRACE" | "DEBUG" | "INFO" | "WARN" | "WARNING" | "ERROR" | "FATAL");
    unquoted(line).split_whitespace().take(5).any(|word| is_level(word.trim_matches(['[', ']', ':'])))
}

/// Whether a line that is not an event has enough of one that skipping it could change the verdict.
fn is_damaged(line: &str) -> bool {
    let words = Vec::from_iter(unquoted(line).split_whitespace().filter(|word| *word != "-"));
    let is_logger = |word: &str| matches!(word.trim_end_matches(':'), "jepsen.util" | "jepsen.print");
    let mut messages =
        [words.as_slice()].into_iter().chain(words.split(|word| is_logger(word)).skip(1)).enumerate();
    messages.any(|(loggers, message)| match message {
        [first, ..] if loggers > 0 && (is_process(first) || kind_of(first).is_some()) => true,
        [first, second, ..] if first.parse::<u64>().is_ok() && second.starts_with(':') => {
            !line.starts_with(' ')
        }
        [first, second, ..] => kind_of(second).is_some() && !first.contains(':'),
        _ => false,
    })
}

pub(super) fn read(text: &str, caveats: &mut Caveats) -> Result<Vec<Event>, ReadError> {
    let mut events = Vec::new();
    // Log messages and errors can span lines, as stack traces do.
    let mut may_continue = true;
    for (number, line) in (1..).zip(text.lines()) {
        if line.trim().is_empty() || is_comment(line) {
            continue;
        }
        if let Some(columns) = split(line) {
            let event =
                event(&columns, next_moment(&events, number)?).map_err(|problem| problem.at(number))?;
            may_continue = event.error.is_some() || event.is_nemesis();
            events.push(event);
        } else if !events.is_empty() && line.contains("jepsen.core") && line.contains("Running test") {
            return Err(Problem::SecondHistory.at(number));
        } else if (may_continue || is_log_entry(line)) && !is_damaged(line) {
            may_continue = true;
            caveats.skipped_lines += 1;
        } else {
            return Err(not_an_event(line).at(number));
        }
    }
    Ok(events)
}

fn event(columns: &Columns, at: Moment) -> Result<Event, Problem> {
    let (value, error) = match columns.rest {
        "nil" => (Value::Nil, ""),
        // It is only displayed, and can print objects that are not EDN.
        text if columns.process == ":nemesis" => (Value::Text(text.into()), ""),
        "" => return Err(Problem::MissingField("value")),
        text => Notation::Edn.parse(text)?,
    };
    let may_have_error = match columns.kind {
        Kind::Invoke => false,
        Kind::Ok => error.starts_with('\t') || error.trim_start().starts_with([':', '[']),
        Kind::Fail | Kind::Info => true,
    };
    // Two lines that ran together look like an event with an error.
    if (!error.is_empty() && !may_have_error) || is_event(columns.rest) {
        return Err(not_an_event(columns.rest));
    }
    Ok(Event {
        at,
        process: columns.process.trim_start_matches(':').into(),
        kind: columns.kind,
        function: columns.function.to_ascii_lowercase().into(),
        key: None,
        value: Some(value),
        error: (!error.is_empty()).then(|| shorten(error.trim(), DETAIL_CHARS).into()),
        time: None,
        index: None,
        has_process: true,
        is_final: None,
    })
}
