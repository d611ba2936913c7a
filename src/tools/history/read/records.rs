//! Events as EDN or JSON maps: one after another, in one vector, or after log prefixes.
//!
//! The maps are parsed one at a time, which gives each its line number and bounds the parser's memory.

use super::columns::{is_comment, is_log_entry};
use super::event::{DETAIL_CHARS, Event, Kind, next_moment, not_an_event};
use super::notation::Notation;
use crate::error::{Problem, ReadError};
use crate::history::{Caveats, Moment};
use crate::value::{Value, shorten};

const FIELDS: [&str; 11] =
    ["process", "type", "f", "key", "value", "error", "time", "index", "final?", "exception", "node"];
const IGNORED_FIELDS_MAX: usize = 8;

struct Cursor<'a> {
    rest: &'a str,
    line: u32,
}

impl<'a> Cursor<'a> {
    fn advance(&mut self, bytes: usize) {
        let (passed, rest) = self.rest.split_at_checked(bytes).unwrap_or((self.rest, ""));
        self.line += passed.matches('\n').count() as u32;
        self.rest = rest;
    }

    fn rest_of_line(&self) -> &'a str {
        self.rest.split('\n').next().unwrap_or_default()
    }

    /// Skips separators and comments, and returns the character after them.
    fn peek(&mut self) -> Option<char> {
        loop {
            self.advance(self.rest.find(|letter: char| !letter.is_whitespace() && letter != ',')?);
            if !is_comment(self.rest) {
                return self.rest.chars().next();
            }
            self.advance(self.rest_of_line().len());
        }
    }

    fn value(&mut self, notation: Notation) -> Result<Value, ReadError> {
        let (value, rest) = notation.parse(self.rest).map_err(|problem| problem.at(self.line))?;
        self.advance(self.rest.len() - rest.len());
        Ok(value)
    }

    /// A log prefix can start with a bracket too, as in `[INFO]`.
    fn opens_vector(&self) -> bool {
        let inside = self.rest.strip_prefix(['[', '(']).map(|rest| Cursor { rest, line: self.line });
        inside.is_some_and(|mut inside| matches!(inside.peek(), Some('{' | '#' | ']' | ')')))
    }
}

fn names_a_field(text: &str) -> bool {
    [":process", ":type", ":f ", "\"process\"", "\"type\"", "\"f\""].iter().any(|field| text.contains(field))
}

pub(super) fn read(text: &str, notation: Notation, caveats: &mut Caveats) -> Result<Vec<Event>, ReadError> {
    let mut cursor = Cursor { rest: text, line: 1 };
    let mut events = Vec::new();
    let (mut opened_on, mut is_closed) = (None, false);
    while let Some(next) = cursor.peek() {
        let line = cursor.line;
        if cursor.rest.starts_with("#_") {
            cursor.advance(2);
            cursor.value(notation)?;
        } else if cursor.opens_vector() {
            if opened_on.replace(line).is_some() || !events.is_empty() {
                return Err(Problem::SecondHistory.at(line));
            }
            cursor.advance(1);
        } else if matches!(next, ']' | ')') && opened_on.take().is_some() {
            is_closed = true;
            cursor.advance(1);
        } else if matches!(next, '{' | '#') {
            if is_closed {
                return Err(Problem::SecondHistory.at(line));
            }
            let event = event(cursor.value(notation)?, next_moment(&events, line)?, caveats);
            events.push(event.map_err(|problem| problem.at(line))?);
        } else if opened_on.is_some() || events.last().is_some_and(|last| last.at.line == line) {
            return Err(not_an_event(cursor.rest_of_line()).at(line));
        } else {
            skip_log_text(&mut cursor, caveats)?;
        }
    }
    opened_on.map_or(Ok(events), |line| Err(Problem::Unclosed.at(line)))
}

/// Skips the prefix of an event, or a log entry that is about something else.
fn skip_log_text(cursor: &mut Cursor, caveats: &mut Caveats) -> Result<(), ReadError> {
    let text = cursor.rest_of_line();
    let starts_map =
        |at: &usize| text.get(at + 1..).is_some_and(|inside| inside.trim_start().starts_with([':', '"']));
    let prefix = text.match_indices('{').map(|(at, _)| at).find(starts_map).and_then(|at| text.get(..at));
    if is_log_entry(text) && !names_a_field(&text.to_ascii_lowercase()) {
        caveats.skipped_lines += 1;
        cursor.advance(text.len());
    } else {
        let prefix = prefix.filter(|prefix| !names_a_field(prefix));
        cursor.advance(prefix.ok_or_else(|| not_an_event(text).at(cursor.line))?.len());
    }
    Ok(())
}

/// The values of [`FIELDS`].
fn fields(record: Value, caveats: &mut Caveats) -> Result<[Option<Value>; FIELDS.len()], Problem> {
    let entries = match record {
        Value::Map(entries) => entries,
        // Such as `#jepsen.history.Op{…}`.
        Value::Tagged(tagged) => return fields(tagged.1, caveats),
        other => return Err(not_an_event(&other.to_string())),
    };
    let mut found = FIELDS.map(|_| None);
    for (name, value) in entries {
        let is_named = |field: &str| name.name().is_some_and(|name| name.eq_ignore_ascii_case(field));
        if let Some((field, slot)) = FIELDS.into_iter().zip(&mut found).find(|(field, _)| is_named(field)) {
            if slot.replace(value).is_some() {
                return Err(Problem::RepeatedField(field.to_owned()));
            }
        } else if caveats.ignored_fields.len() < IGNORED_FIELDS_MAX {
            caveats.ignored_fields.insert(name.brief());
        }
    }
    Ok(found)
}

fn event(record: Value, at: Moment, caveats: &mut Caveats) -> Result<Event, Problem> {
    let [process, kind, function, key, value, error, time, index, is_final, ..] = fields(record, caveats)?;
    let present = |value: Option<Value>| value.filter(|value| *value != Value::Nil);
    let name = |field, value: Option<Value>| match value.ok_or(Problem::MissingField(field))? {
        Value::Integer(number) => Ok(number.to_string()),
        other => other
            .name()
            .map(str::to_owned)
            .ok_or_else(|| Problem::InvalidField { field, found: other.brief() }),
    };
    let integer = |field, value| match present(value) {
        // Jepsen writes -1 for a time or index that it does not know.
        None | Some(Value::Integer(-1)) => Ok(None),
        Some(Value::Integer(number)) => Ok(Some(number)),
        // JavaScript has to write nanoseconds since 1970 as a string.
        Some(other) => {
            other.text().and_then(|text| text.parse().ok()).map(Some).ok_or(Problem::NotAnInteger(field))
        }
    };
    // Elle needs neither `f` nor `process`, and its examples leave them out.
    let is_step = |step: &Value| match step.items() {
        Some([function, _] | [function, _, _]) => function.name().is_some(),
        _ => false,
    };
    let is_transaction =
        || value.as_ref().and_then(Value::items).is_some_and(|steps| steps.iter().all(is_step));
    let has_process = process.is_some() || !is_transaction();
    let process = if has_process { name("process", process)?.into() } else { "nil".into() };
    let kind = kind.ok_or(Problem::MissingField("type"))?;
    let function = function.or_else(|| is_transaction().then(|| Value::Keyword("txn".into())));
    let is_final = present(is_final)
        .map(|flag| {
            flag.to_string()
                .parse()
                .map_err(|_| Problem::InvalidField { field: "final?", found: flag.brief() })
        })
        .transpose()?;
    Ok(Event {
        at,
        process,
        has_process,
        kind: kind.name().and_then(Kind::named).ok_or_else(|| Problem::UnknownType(kind.brief()))?,
        function: name("f", function)?.to_ascii_lowercase().into(),
        key: present(key),
        value,
        error: present(error).map(|error| shorten(&error.to_string(), DETAIL_CHARS).into()),
        time: integer("time", time)?,
        index: integer("index", index)?,
        is_final,
    })
}
