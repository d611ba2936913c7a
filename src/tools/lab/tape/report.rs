//! The verdict on a tape. The command line and the page both compute it by replaying the tape.

use lamplight_check::evidence::in_language;
use lamplight_check::replay::Gap;
use lamplight_scenario::Scenario;
use lamplight_scene::property::PropertyKind;
use lamplight_scene::verdict::{self, VerdictKind, verdicts, wording};
use lamplight_scene::{Lang, Portray, say};
use lamplight_sim::Recording;
use serde::Serialize;

use crate::maelstrom::check::{self, LostValue, TransactionAnomaly, Verdict};
use crate::maelstrom::{FaultReport, History, Missing, Statistics, edn, evidence};
use crate::node::Foreign;
use crate::node::monitor::property::Property;
use crate::node::monitor::taped::Counts;

/// What a run shows about a property.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Status {
    /// No violation was found in the whole run.
    Passed,
    /// The run violates it.
    Failed,
    /// The run ended early or lacks evidence, or the checker reached its limit.
    Undecided,
}

/// One property of a run.
#[derive(Debug, Serialize)]
#[non_exhaustive]
pub struct Row {
    /// Such as "Linearizability".
    pub name: &'static str,
    /// What it requires.
    pub statement: &'static str,
    /// What the run shows.
    pub status: Status,
}

/// A run's first violation.
#[derive(Debug, Serialize)]
#[non_exhaustive]
pub struct Failure {
    /// The name of its property.
    pub property: String,
    /// The evidence.
    pub text: String,
    /// The step that shows it.
    pub step: u32,
    /// The requests and responses that this step contradicts.
    pub related_steps: Vec<u32>,
    /// The value that a read had to return.
    pub lost: Option<LostValue>,
    /// What the transactions did wrong.
    pub anomaly: Option<TransactionAnomaly>,
}

/// The verdict on a run. `runtime/types.ts` has the fields that the page reads.
#[derive(Debug, Serialize)]
#[non_exhaustive]
pub struct Report {
    /// Every property that was checked.
    pub properties: Vec<Row>,
    /// The first violation.
    pub failure: Option<Failure>,
    /// Why a run without a failure does not pass.
    pub undecided: Option<String>,
    /// Its operations and messages.
    pub counts: Counts,
    /// What keeps a run from passing that has no other reason not to. Another seed may supply it.
    pub missing: Vec<Missing>,
    /// Whether it is undecided because the simulator fell behind.
    pub spoiled_by_lag: bool,
    /// The faults that were injected.
    pub faults: Vec<FaultReport>,
    /// Maelstrom's figures.
    pub statistics: Statistics,
    #[serde(skip)]
    history: History,
}

impl Report {
    /// The operations and faults in Jepsen's notation.
    pub fn history_edn(&self) -> String {
        edn::write(&self.history, &self.faults)
    }
}

impl Failure {
    fn of(first: verdict::Verdict, checked: Verdict) -> Failure {
        let (lost, anomaly) = match checked {
            Verdict::Violated(found) if first.kind == VerdictKind::History => (found.lost, found.anomaly),
            _ => (None, None),
        };
        Failure {
            property: first.property,
            text: first.evidence.unwrap_or(first.explanation),
            step: first.step,
            related_steps: first.related_steps,
            lost,
            anomaly,
        }
    }
}

/// Replays the whole tape, without a reader's interventions.
pub(crate) fn judge(scenario: &Scenario<Foreign>, lang: Lang) -> Option<(Report, Recording<Foreign>)> {
    let tape = scenario.setup.options.tape.as_ref()?;
    let mut recording = Recording::new(scenario.setup.clone(), scenario.seed);
    while recording.next_due_us().is_some_and(|due_us| due_us <= tape.end_us) && recording.record().is_ok() {}
    let counts = recording.head().monitor().taped.as_ref()?.counts;
    let history = History::of(tape, &recording, recording.steps());
    let faults = evidence::injected_faults(tape, &history, &recording, lang);
    let checked = in_language(lang, || check::verdict(tape, &history, lang));
    // A failure gets the same words as in its story. That takes another replay, which a pass does not need.
    let has_failed = matches!(checked, Verdict::Violated(_)) || recording.violations().next().is_some();
    let violated = if has_failed { verdicts(&recording, recording.steps(), lang) } else { Vec::new() };

    let doubt = match &checked {
        _ if history.completed.is_none() => {
            Some(say!(lang, "The tape ends before the final requests.", "录制在最后的请求之前就结束了。"))
        }
        Verdict::OutOfBudget => Some(wording::gap_text(Gap::HistoryWork, lang)),
        Verdict::Undecided(why) => Some(why.clone()),
        Verdict::Holds | Verdict::Violated(_) | Verdict::Lacks(_) => None,
    };
    let mut missing = evidence::missing(tape, &history, &faults);
    if let Verdict::Lacks(evidence) = checked {
        missing.push(evidence);
    }
    let row = |property: lamplight_scene::property::Property| {
        let is = |invariant: Property| invariant.name(lang) == property.name;
        let is_shown = match property.kind {
            PropertyKind::Invariant if is(Property::NoErrors) => true,
            PropertyKind::Invariant if is(Property::ValidResponses) => counts.ok > 0,
            PropertyKind::Invariant => history.completed.is_some(),
            _ => matches!(checked, Verdict::Holds) && doubt.is_none() && missing.is_empty(),
        };
        let status = match violated.iter().any(|it| it.property == property.name) {
            true => Status::Failed,
            false if is_shown => Status::Passed,
            false => Status::Undecided,
        };
        Row { name: property.name, statement: property.statement, status }
    };
    let properties = Foreign::properties(&scenario.setup, lang).into_iter().map(row).collect();
    if has_failed || doubt.is_some() {
        missing.clear();
    }
    let mut report = Report {
        properties,
        failure: violated.into_iter().next().map(|first| Failure::of(first, checked)),
        undecided: doubt.filter(|_| !has_failed).or_else(|| Some(missing.first()?.text(tape, lang))),
        counts,
        missing,
        spoiled_by_lag: false,
        faults,
        statistics: Statistics::of(&history, counts.messages),
        history,
    };
    if let Some(lag) = tape.lag {
        lag.qualify(&mut report, &recording, lang);
    }
    Some((report, recording))
}
