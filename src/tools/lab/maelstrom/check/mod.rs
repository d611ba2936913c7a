//! Checks the client history of a Maelstrom workload.

mod aggregates;
mod commits;
mod kafka;
mod store;
mod transactions;
mod values;

use lamplight_check::evidence_word;
use lamplight_check::replay::{Checker, Finding, Findings, Gap};
use lamplight_history::transactions::Datatype;
use lamplight_scene::Lang;
use lamplight_sim::Recording;
use serde::Serialize;

pub(crate) use self::transactions::TransactionAnomaly;
use super::history::Call;
use super::request::LogKey;
use super::{History, Missing, Workload};
use crate::node::Foreign;
use crate::tape::Tape;

pub(crate) enum Verdict {
    Holds,
    Violated(Box<Contradiction>),
    /// The checker reached its work limit.
    OutOfBudget,
    /// The history gave the checker nothing to compare.
    Lacks(Missing),
    /// With a sentence that says why.
    Undecided(String),
}

pub(crate) struct Contradiction {
    pub finding: Finding,
    pub lost: Option<LostValue>,
    pub anomaly: Option<TransactionAnomaly>,
}

/// A value that a node acknowledged, and that a read had to return but did not.
#[derive(Debug, Serialize)]
#[non_exhaustive]
pub struct LostValue {
    pub value: i64,
    /// Its log, in kafka.
    pub key: Option<LogKey>,
    pub update: Span,
    pub read: Span,
}

/// Where and when an operation ran. Steps count from 1.
#[derive(Debug, Serialize)]
#[non_exhaustive]
pub struct Span {
    /// The index of the node that was asked.
    pub node: u16,
    pub request_step: u32,
    pub response_step: Option<u32>,
}

impl Span {
    fn of(call: &Call) -> Span {
        Span {
            node: call.node.0,
            request_step: call.asked,
            response_step: call.has_response.then_some(call.ended),
        }
    }
}

impl Contradiction {
    fn new<'a>(step: u32, calls: impl IntoIterator<Item = &'a Call>, evidence: String) -> Box<Contradiction> {
        let steps = calls.into_iter().flat_map(|it| [it.asked, it.ended]);
        let related_steps = steps.filter(|it| *it < step).collect();
        let finding = Finding { checker: Checker::History, rule: None, step, evidence, related_steps };
        Box::new(Contradiction { finding, lost: None, anomaly: None })
    }
}

impl Call {
    fn contradicts(&self, earlier: Option<&Call>, evidence: String) -> Box<Contradiction> {
        Contradiction::new(self.ended, earlier.into_iter().chain([self]), evidence)
    }
}

type Checked = Result<(), Box<Contradiction>>;
/// Whether a read shows that an update was kept, unless there is a contradiction.
type Compared = Result<bool, Box<Contradiction>>;

/// A history, with what is needed to word a finding about it.
struct Case<'a> {
    tape: &'a Tape,
    history: &'a History,
    lang: Lang,
}

impl Case<'_> {
    fn node(&self, call: &Call) -> String {
        self.tape.name(call.node, self.lang)
    }
}

pub(crate) fn verdict(tape: &Tape, history: &History, lang: Lang) -> Verdict {
    let case = &Case { tape, history, lang };
    let decided = |compared: Compared| match compared {
        Ok(true) => Verdict::Holds,
        Ok(false) => Verdict::Lacks(Missing::Observation),
        Err(found) => Verdict::Violated(found),
    };
    match tape.workload {
        Workload::Echo => values::echo(case),
        Workload::UniqueIds => values::unique_ids(case).map_or_else(Verdict::Violated, |()| Verdict::Holds),
        Workload::Broadcast | Workload::GSet => decided(aggregates::set(case)),
        Workload::GCounter | Workload::PnCounter => decided(aggregates::counter(case)),
        Workload::Kafka => match kafka::check(case) {
            Ok(true) if commits::seem_discarded(history) => Verdict::Lacks(Missing::CommittedOffset),
            compared => decided(compared),
        },
        Workload::LinKv => store::check(case),
        Workload::TxnRwRegister => transactions::check(case, Datatype::Register),
        Workload::TxnListAppend => transactions::check(case, Datatype::List),
    }
}

/// Checks the first `steps` steps. Only the report of a whole tape asks for evidence.
pub(crate) fn findings(tape: &Tape, recording: &Recording<Foreign>, steps: u32) -> Findings {
    let lang = Lang::from_tag(evidence_word!("en", "zh"));
    match verdict(tape, &History::of(tape, recording, steps), lang) {
        Verdict::Violated(found) => Findings { found: vec![found.finding], gaps: Vec::new() },
        Verdict::OutOfBudget => Findings { found: Vec::new(), gaps: vec![Gap::HistoryWork] },
        Verdict::Holds | Verdict::Lacks(_) | Verdict::Undecided(_) => Findings::default(),
    }
}
