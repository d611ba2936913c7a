//! The verdict on a tape. The command line and the page both compute it by replaying the tape.

use lamplight_scenario::Scenario;
use lamplight_scene::property::PropertyKind;
use lamplight_scene::verdict::review;
use lamplight_scene::{Lang, Portray, say};
use lamplight_sim::Recording;
use serde::Serialize;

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
    /// The run ended early, or the checker reached its limit.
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
}

/// The verdict on a run. `runtime/types.ts` has the same type.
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
}

/// Replays the whole tape, without a reader's interventions.
pub(crate) fn judge(scenario: &Scenario<Foreign>, lang: Lang) -> Option<(Report, Recording<Foreign>)> {
    let end_us = scenario.setup.options.tape.as_ref()?.end_us;
    let mut recording = Recording::new(scenario.setup.clone(), scenario.seed);
    let is_complete = |recording: &Recording<Foreign>| {
        recording.head().monitor().taped.as_ref().is_some_and(|it| it.is_complete())
    };
    while recording.next_due_us().is_some_and(|due_us| due_us <= end_us) && recording.record().is_ok() {}
    let counts = recording.head().monitor().taped.as_ref()?.counts;
    let review = review(&recording, recording.steps(), lang);
    let is_history_open = !review.undecided.is_empty() || counts.updates == 0;
    let row = |property: lamplight_scene::property::Property| {
        let is_history = property.kind != PropertyKind::Invariant;
        let needs_end = is_history
            || [Property::Recovery, Property::Availability].iter().any(|it| it.name(lang) == property.name);
        let status = match review.verdicts.iter().any(|it| it.property == property.name) {
            true => Status::Failed,
            false if needs_end && !is_complete(&recording) || is_history && is_history_open => {
                Status::Undecided
            }
            false if property.name == Property::ValidResponses.name(lang) && counts.ok == 0 => {
                Status::Undecided
            }
            false => Status::Passed,
        };
        Row { name: property.name, statement: property.statement, status }
    };
    let properties = Foreign::properties(&scenario.setup, lang).into_iter().map(row).collect();
    let failure = review.verdicts.into_iter().next().map(|it| Failure {
        property: it.property,
        text: it.evidence.unwrap_or(it.explanation),
        step: it.step,
    });
    let undecided = match () {
        () if failure.is_some() => None,
        () if !is_complete(&recording) => {
            Some(say!(lang, "The tape ends before the final requests.", "录制在最后的请求之前就结束了。"))
        }
        () if counts.updates == 0 => Some(say!(
            lang,
            "No update succeeded, so the run proves nothing.",
            "没有任何更新成功，因此这次运行说明不了问题。"
        )),
        () => review.undecided.into_iter().next(),
    };
    Some((Report { properties, failure, undecided, counts }, recording))
}
