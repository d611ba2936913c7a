//! One entry of a history: an invocation, a completion or an action of the nemesis.

use crate::error::{Problem, ReadError};
use crate::history::Moment;
use crate::options::EVENTS_MAX;
use crate::value::{Value, shorten};

/// How much is kept of an error, a fault's description or a line that an error quotes.
pub(super) const DETAIL_CHARS: usize = 120;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    Invoke,
    Ok,
    Fail,
    Info,
}

impl Kind {
    pub(super) fn named(name: &str) -> Option<Kind> {
        let kinds = [("invoke", Kind::Invoke), ("ok", Kind::Ok), ("fail", Kind::Fail), ("info", Kind::Info)];
        kinds.into_iter().find(|(known, _)| known.eq_ignore_ascii_case(name)).map(|(_, kind)| kind)
    }
}

pub(super) struct Event {
    pub at: Moment,
    pub process: Box<str>,
    /// Without one, `process` is `nil`.
    pub has_process: bool,
    pub kind: Kind,
    /// In lower case.
    pub function: Box<str>,
    pub key: Option<Value>,
    pub value: Option<Value>,
    pub error: Option<Box<str>>,
    pub time: Option<i64>,
    pub index: Option<i64>,
    /// Maelstrom marks the reads that follow its quiet period.
    pub is_final: Option<bool>,
}

impl Event {
    pub(super) fn required_value(&self) -> Result<&Value, ReadError> {
        self.value.as_ref().ok_or(Problem::MissingField("value").at(self.at.line))
    }

    pub(super) fn is_transaction(&self) -> bool {
        &*self.function == "txn"
    }

    pub(super) fn is_nemesis(&self) -> bool {
        self.process.eq_ignore_ascii_case("nemesis")
    }
}

/// The position of the event that follows `events`.
pub(super) fn next_moment(events: &[Event], line: u32) -> Result<Moment, ReadError> {
    if events.len() >= EVENTS_MAX {
        return Err(Problem::TooLarge.into());
    }
    Ok(Moment { event: events.len() as u32 + 1, line })
}

pub(super) fn not_an_event(text: &str) -> Problem {
    Problem::NotAnEvent(shorten(text.trim(), DETAIL_CHARS))
}
