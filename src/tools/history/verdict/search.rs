//! Prepares a register's operations for the linearizability checker, and runs it.
//!
//! The checker tracks few open operations, and one of unknown outcome stays open forever. Most of the preparation closes
//! or removes those, where that cannot change the verdict.

use std::collections::{BTreeMap, BTreeSet};

use lamplight_check::linearizability::{self, OperationOf, Verdict, within_allowance};
use lamplight_protocol::{ClientId, RequestId};

use super::Limit;
use super::model::{Command, Effect, RegisterModel, State};
use super::register::Register;
use crate::history::{Action, Operation, Outcome};

/// How many open operations the checker tracks.
const OPEN_MAX: usize = 64;
/// Enough for both of the checker's searches, if they rarely backtrack.
const WORK_PER_CALL: usize = 8;
/// How many bytes may be scanned to find the appends that no client saw.
const SCANNED_BYTES_MAX: usize = 64 << 20;

/// How many more configurations may be visited.
pub(super) struct Budget(pub usize);

pub(super) enum Found<'a> {
    Order,
    /// With the first operation whose result no order explains.
    Contradiction(&'a Operation),
    Nothing(Limit),
}

/// An operation with its deadline, if it has one.
type Entry<'a> = (&'a Operation, Option<(u32, Effect)>);

#[derive(Clone)]
pub(super) struct Search<'a, 'r> {
    register: &'r Register<'a>,
    model: RegisterModel<'a>,
    calls: Vec<OperationOf<RegisterModel<'a>>>,
}

impl<'a, 'r> Search<'a, 'r> {
    /// Has the same verdict as the register.
    pub(super) fn whole(register: &'r Register<'a>) -> Self {
        let entry = |operation: &&'a Operation| {
            (
                *operation,
                (operation.outcome != Outcome::Unknown).then_some((operation.deadline(), Effect::Certain)),
            )
        };
        let mut search = Search::new(register, &Vec::from_iter(register.operations.iter().map(entry)));
        if !register.has_appends {
            search.close_sole_writers();
        }
        search
    }

    /// Requires only the results of `required`, and makes the other writes optional. A contradiction is one of the register too.
    pub(super) fn relaxed(register: &'r Register<'a>, required: &[&Operation]) -> Self {
        let starts = BTreeSet::from_iter(required.iter().map(|operation| operation.start.event));
        let from = starts.first().copied().unwrap_or(0);
        let to = required.iter().map(|operation| operation.deadline()).max().unwrap_or(0);
        let (mut entries, mut has_past) = (Vec::new(), false);
        for operation in register.operations.iter().take_while(|operation| operation.start.event < to) {
            let deadline = operation.deadline();
            if deadline < from {
                has_past |= operation.may_write();
            } else if starts.contains(&operation.start.event) {
                entries.push((*operation, Some((deadline, Effect::Certain))));
            } else if operation.may_write() {
                entries.push((*operation, (deadline < to).then_some((deadline, Effect::Optional))));
            }
        }
        let mut search = Search::new(register, &entries);
        if has_past {
            search.model.initial = State::Any;
        }
        search
    }

    /// Gives each operation of unknown outcome a deadline: the invocation of the `open`th such operation after it.
    /// An order is one of the register too. `None` if there are too few to make a difference.
    pub(super) fn with_open_unknowns(&self, open: usize) -> Option<Self> {
        let mut deadlines = self.calls.iter().filter(|call| call.answered.is_none()).skip(open).peekable();
        deadlines.peek()?;
        let mut narrowed = self.clone();
        for (call, later) in narrowed.calls.iter_mut().filter(|call| call.answered.is_none()).zip(deadlines) {
            call.answered = Some((later.asked, Effect::Optional));
        }
        Some(narrowed)
    }

    fn new(register: &'r Register<'a>, entries: &[Entry<'a>]) -> Self {
        let compared = entries.iter().filter_map(|&(operation, _)| match &operation.action {
            Action::Read(value) | Action::Cas { from: value, .. } => Some(register.encode(value)),
            Action::Write(_) | Action::Append(_) | Action::Other(_) => None,
        });
        let mut model =
            RegisterModel { observed: Vec::from_iter(BTreeSet::from_iter(compared)), initial: State::Any };
        model.initial = model.state(&register.encode(register.initial));
        let state = |value| model.state(&register.encode(value));
        let call = |&(operation, answered): &Entry<'a>| OperationOf::<RegisterModel> {
            client: ClientId(0),
            request: RequestId(0),
            command: match &operation.action {
                Action::Read(value) => Command::Read(state(value)),
                Action::Write(value) => Command::Write(state(value)),
                Action::Cas { from, .. } if operation.outcome == Outcome::Mismatch => {
                    Command::Mismatch(state(from))
                }
                Action::Cas { from, to } => Command::Cas { from: state(from), to: state(to) },
                Action::Append(suffix) => Command::Append(suffix.text().unwrap_or_default()),
                // It leaves a register as it is.
                Action::Other(_) => Command::Append(""),
            },
            asked: operation.start.event,
            reached: Vec::new(),
            answered,
        };
        let calls = entries.iter().map(call).collect();
        let mut search = Search { register, model, calls };
        search.drop_unobserved();
        search
    }

    /// A write that need not have happened, and that no client saw, explains nothing but a mismatch.
    fn drop_unobserved(&mut self) {
        if self.calls.iter().any(|call| matches!(call.command, Command::Mismatch(_))) {
            return;
        }
        let observed = &self.model.observed;
        let mut scans = 0..SCANNED_BYTES_MAX / (1 + observed.iter().map(|value| value.len()).sum::<usize>());
        self.calls.retain(|call| match call.command {
            _ if matches!(call.answered, Some((_, Effect::Certain))) => true,
            Command::Write(to) => to != State::Unobserved,
            Command::Cas { from, to } => to != State::Unobserved && to != from,
            Command::Append(suffix) => {
                scans.next().is_none() || observed.iter().any(|value| value.contains(suffix))
            }
            Command::Read(_) | Command::Mismatch(_) => true,
        });
    }

    /// The only writer of a value took effect before the first response that shows the value.
    fn close_sole_writers(&mut self) {
        let mut writers = BTreeMap::from([(self.model.initial, 1u32)]);
        let mut first_seen: BTreeMap<State, u32> = BTreeMap::new();
        for call in &self.calls {
            if let Command::Write(to) | Command::Cas { to, .. } = call.command {
                *writers.entry(to).or_default() += 1;
            }
            if let (Command::Read(from) | Command::Cas { from, .. }, Some((end, _))) =
                (call.command, call.answered)
            {
                first_seen.entry(from).and_modify(|first| *first = end.min(*first)).or_insert(end);
            }
        }
        for call in self.calls.iter_mut().filter(|call| call.answered.is_none()) {
            if let Command::Write(to) | Command::Cas { to, .. } = call.command
                && writers.get(&to) == Some(&1)
            {
                call.answered =
                    first_seen.get(&to).filter(|end| **end > call.asked).map(|end| (*end, Effect::Certain));
            }
        }
    }

    pub(super) fn run(&self, work_max: usize, budget: &mut Budget) -> Found<'a> {
        // The checker compares each configuration with all that differ from it only in operations of unknown outcome. With
        // dozens of those, backtracking is far slower, and must cost more for the budget to bound the time.
        let unknowns = self.calls.iter().filter(|call| call.answered.is_none()).take(OPEN_MAX).count();
        let price = 1 + unknowns * unknowns / 128;
        let one_pass = budget.0.min(self.calls.len() * WORK_PER_CALL);
        let allowance = one_pass + (budget.0 - one_pass) / price;
        // The checker runs two searches, and the first must leave something for the second.
        let work_max = work_max.min(allowance.div_ceil(2));
        let (verdict, work) =
            within_allowance(allowance, || linearizability::check(&self.model, &self.calls, work_max));
        budget.0 -= work.min(one_pass) + work.saturating_sub(one_pass) * price;
        match verdict {
            Verdict::Linearizable => Found::Order,
            Verdict::Contradiction(found) => {
                let culprit =
                    self.register.operations.iter().find(|operation| operation.deadline() == found.at_step);
                culprit.copied().map_or(Found::Nothing(Limit::Concurrency), Found::Contradiction)
            }
            Verdict::Undecided { .. } if work < work_max => Found::Nothing(Limit::Concurrency),
            Verdict::Undecided { .. } => Found::Nothing(Limit::Budget),
        }
    }

    /// The operations that the checker itself blames. It takes the history before them as given.
    pub(super) fn blamed(&self, work_max: usize) -> Vec<&'a Operation> {
        let Verdict::Contradiction(found) = linearizability::check(&self.model, &self.calls, work_max) else {
            return Vec::new();
        };
        let starts = BTreeSet::from_iter(found.operations.iter().map(|call| call.asked));
        self.register
            .operations
            .iter()
            .copied()
            .filter(|operation| starts.contains(&operation.start.event))
            .collect()
    }
}
