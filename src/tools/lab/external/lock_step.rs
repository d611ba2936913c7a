//! A program that prints exactly one line for each input, and uses only the simulator's clock, disk and randomness.

use std::num::NonZeroU32;
use std::sync::Arc;

use lamplight_protocol::NodeId;
use serde::Deserialize;
use serde_json::value::RawValue;
use serde_json::{Map, Value};

use super::directory::{Directory, Envelope, parse};
use super::process::Process;
use crate::guest::output::{Action, ErrorKind, Output, ProgramError};
use crate::guest::view::{Shown, View};
use crate::maelstrom::RawFields;

/// As in the labs, only the last items of a collection are kept.
const ITEMS_MAX: usize = 100;
/// Without a minimum, a timer that sets itself would stop virtual time.
const TIMER_US_MIN: u64 = 1_000;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Step<'a> {
    #[serde(borrow)]
    effects: Vec<Effect<'a>>,
    /// The source line of each effect.
    #[serde(default)]
    lines: Vec<u32>,
    view: Option<Map<String, Value>>,
    error: Option<Exception>,
}

#[derive(Deserialize)]
struct Exception {
    text: String,
    #[serde(default)]
    line: u32,
}

#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum Effect<'a> {
    Send {
        dest: String,
        #[serde(borrow)]
        body: RawFields<'a>,
    },
    Timer {
        id: NonZeroU32,
        after_us: u64,
    },
    Cancel {
        id: u32,
    },
    Append {
        #[serde(borrow)]
        record: &'a RawValue,
    },
    Sync {
        id: u64,
    },
    Log {
        text: String,
    },
}

pub(super) struct LockStep {
    pub process: Process,
    pub node: NodeId,
    pub view: Arc<View>,
}

impl LockStep {
    pub(super) fn step(&mut self, input: &str, directory: &mut Directory) -> Result<Output, ProgramError> {
        self.process.write(input.to_owned())?;
        let line = self
            .process
            .read(self.process.timeout)?
            .ok_or_else(|| ProgramError::new(ErrorKind::Hang, input))?;
        let step: Step = parse(&line)?;
        if let Some(Exception { text, line }) = step.error {
            return Err(ProgramError { line, ..ProgramError::new(ErrorKind::Exception, &text) });
        }
        let mut output = Output::default();
        for (effect, line) in step.effects.into_iter().zip(step.lines.into_iter().chain(std::iter::repeat(0)))
        {
            let action = match effect {
                Effect::Send { dest, body } => {
                    let message = Envelope { src: directory.name(self.node), dest, body };
                    directory.outgoing(self.node, message).map_err(|error| ProgramError { line, ..error })?
                }
                Effect::Timer { id, after_us } => {
                    Action::Timer { id: id.get(), after_us: after_us.max(TIMER_US_MIN) }
                }
                Effect::Cancel { id } => Action::Cancel { id },
                Effect::Append { record } => Action::Append { record: record.get().into() },
                Effect::Sync { id } => Action::Sync { id },
                Effect::Log { text } => Action::Log { text },
            };
            output.actions.push((line, action));
        }
        let view = step
            .view
            .map(|fields| View(fields.into_iter().map(|(name, value)| (name, shown(value))).collect()));
        if let Some(view) = view.filter(|view| *view != *self.view) {
            self.view = Arc::new(view);
            output.view = Some(self.view.clone());
        }
        Ok(output)
    }
}

fn shown(value: Value) -> Shown {
    match value {
        Value::Array(mut items) => {
            let skipped = items.len().saturating_sub(ITEMS_MAX);
            Shown::List { skipped: skipped as u32, items: items.split_off(skipped) }
        }
        Value::Object(fields) => Shown::Map(
            fields.into_iter().rev().take(ITEMS_MAX).rev().map(|(key, value)| (key.into(), value)).collect(),
        ),
        value => Shown::Value(value),
    }
}
