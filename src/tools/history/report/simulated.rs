//! Checks the key-value history of a simulated run. Like an imported one, a real program's has many timeouts.

use std::collections::BTreeSet;

use lamplight_lang::Lang;
use lamplight_protocol::key_value::{Command, Outcome as Answer};

use super::explanation::Explanation;
use crate::evidence;
use crate::history::{Action, History, Moment, Operation, Outcome, Workload};
use crate::options::{BUDGET_DEFAULT, Model};
use crate::value::Value;
use crate::verdict::{Verdict, decide};

type Call = lamplight_check::history::Operation<Command, Answer>;

/// The verdict on a simulated run.
#[derive(Debug)]
pub enum Simulated<'a> {
    /// An order explains all responses.
    Linearizable,
    /// An order explains them, but no operation saw the result of an update.
    Unobserved,
    /// The search reached a limit.
    Undecided,
    /// No order explains them.
    Contradiction {
        /// The step of the response that completes it.
        step: u32,
        /// The key that it is about.
        key: String,
        /// Why. It calls the cited operations A, B and so on.
        text: String,
        /// In the order of their requests.
        cited: Vec<&'a Call>,
    },
}

/// The calls are in the order of their requests, and their steps count from 1.
pub fn check_simulated(calls: &[Call], lang: Lang) -> Simulated<'_> {
    let keys = Vec::from_iter(BTreeSet::from_iter(calls.iter().map(|call| action(call).0)));
    let moment = |step| Moment { event: step, line: step };
    let operation = |call: &Call| {
        let (key, function, action) = action(call);
        Operation {
            process: call.client.to_string().into(),
            function,
            key: keys.partition_point(|known| *known < key),
            action,
            outcome: match call.answered {
                None => Outcome::Unknown,
                Some((_, Answer::Swapped(false))) => Outcome::Mismatch,
                Some(_) => Outcome::Ok,
            },
            error: None,
            start: moment(call.asked),
            end: call.answered.as_ref().map(|(step, _)| moment(*step)),
            time: None,
        }
    };
    let history = History {
        model: Model::Kv,
        workload: Workload::Registers,
        initial: value(None),
        ignores_nil_reads: false,
        keys: keys.iter().map(|key| value(Some(key))).collect(),
        operations: calls.iter().map(operation).collect(),
        faults: Vec::new(),
        caveats: Default::default(),
    };
    match decide(&history, BUDGET_DEFAULT) {
        Verdict::Linearizable if evidence::of_registers(&history).is_ok() => Simulated::Linearizable,
        Verdict::Linearizable => Simulated::Unobserved,
        Verdict::Undecided { .. } => Simulated::Undecided,
        Verdict::Contradiction(found) => {
            let explanation = Explanation::new(&history, &found, lang);
            Simulated::Contradiction {
                step: found.culprit.deadline(),
                key: keys.get(found.culprit.key).copied().unwrap_or_default().to_owned(),
                text: explanation.text(),
                cited: calls
                    .iter()
                    .filter(|call| explanation.cited.iter().any(|it| it.start.event == call.asked))
                    .collect(),
            }
        }
    }
}

fn value(text: Option<&str>) -> Value {
    Value::Atom(text.unwrap_or("null").into())
}

/// With its key and its name.
fn action(call: &Call) -> (&str, &'static str, Action) {
    match (&call.command, &call.answered) {
        (Command::Get { key }, Some((_, Answer::Value(found)))) => {
            (key, "read", Action::Read(value(found.as_deref())))
        }
        (Command::Get { key }, _) => (key, "read", Action::Read(value(None))),
        (Command::Put { key, value: new }, _) => (key, "write", Action::Write(value(Some(new)))),
        (Command::Delete { key }, _) => (key, "delete", Action::Write(value(None))),
        (Command::CompareAndSet { key, expected, value: new }, _) => {
            (key, "cas", Action::Cas { from: value(expected.as_deref()), to: value(Some(new)) })
        }
    }
}
