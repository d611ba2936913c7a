//! The verdict on one run. It comes from a replay of the run's link, so the page shows the same failure.

use lamplight_scenario::{Scenario, link};
use lamplight_scene::story::Evidence;
use lamplight_scene::verdict::{Verdict, review};
use lamplight_scene::{Lang, say};
use lamplight_sim::{Cluster, Recording, Step, Watcher};
use serde::Serialize;

use super::search::kept::Kept;
use super::search::tally::Tally;
use crate::node::Foreign;
use crate::node::monitor::property::Property;
use crate::scene::evidence;

#[derive(Serialize)]
#[serde(tag = "status", rename_all = "snake_case")]
pub(super) enum Outcome {
    Passed {
        /// A script has none.
        tally: Option<Tally>,
        /// What the run cost, in steps.
        work: u32,
    },
    Failed {
        property: String,
        text: String,
        link: String,
        step: u32,
        /// Whether the program halted, at `line` unless that is 0.
        is_error: bool,
        line: u32,
        /// The most telling step comes first. `text` ends with their sentences.
        evidence: Vec<Evidence>,
        kept: Option<Kept>,
    },
    Inconclusive {
        text: String,
        link: Option<String>,
    },
    /// A script could not set up its situation.
    Unreached {
        text: String,
        link: Option<String>,
    },
}

/// A finished run, with its first failure.
pub(super) struct Trial {
    pub scenario: Scenario<Foreign>,
    failure: Option<Verdict>,
    /// The line at which the program halted, if that is the failure.
    line: Option<u32>,
    evidence: Vec<Evidence>,
    undecided: Option<String>,
}

/// Finds the first program error after a failure, which the monitor no longer reports.
struct LaterError {
    lang: Lang,
    found: Option<Evidence>,
}

impl LaterError {
    fn find(recording: &Recording<Foreign>, failure: &Verdict, lang: Lang) -> Option<Evidence> {
        let mut watcher = LaterError { lang, found: None };
        recording.run_on(&mut recording.at(failure.step), recording.steps(), &mut watcher);
        watcher.found
    }
}

impl Watcher<Foreign> for LaterError {
    fn step(&mut self, cluster: &Cluster<Foreign>, step: &Step<'_, Foreign>) {
        if self.found.is_none()
            && let Some(node) = step.party.and_then(|it| it.node())
            && let Some(error) = cluster.node(node).and_then(|it| it.error.as_ref())
        {
            let text = say!(
                self.lang,
                "Later in this check, {}",
                "在这项检查的后续步骤中，{}",
                error.sentence(&node.to_string(), self.lang)
            );
            self.found = Some(Evidence { step: step.index + 1, line: error.line, text });
        }
    }
}

impl Trial {
    pub(super) fn replay(scenario: Scenario<Foreign>, is_at_limit: bool, lang: Lang) -> Trial {
        let limit = is_at_limit.then(|| {
            say!(
                lang,
                "The run reached a limit after {} steps. Send fewer messages, or use slower timers.",
                "运行在 {} 步之后达到上限。请少发消息，或加大定时器的间隔。",
                scenario.cursor
            )
        });
        let (recording, unfinished) = match scenario.record() {
            Ok(recording) => (recording, limit),
            Err(cut) => {
                (cut.recording, Some(say!(lang, "The run could not be replayed.", "无法重放这次运行。")))
            }
        };
        let review = review(&recording, recording.steps(), lang);
        let failure = review.verdicts.into_iter().next();
        let cursor = failure.as_ref().map_or(recording.steps(), |it| it.step);
        let line = recording
            .violations()
            .find(|(index, _)| index + 1 == cursor)
            .and_then(|(_, it)| (it.property == Property::NoErrors).then_some(it.line));
        let mut evidence = Vec::new();
        if let Some(failure) = failure.as_ref().filter(|_| line.is_none()) {
            evidence = evidence::find(&recording, failure, lang);
            evidence.extend(LaterError::find(&recording, failure, lang));
        }
        let interventions = scenario
            .interventions
            .iter()
            .filter(|(step, _)| **step < cursor)
            .map(|(step, act)| (*step, act.clone()))
            .collect();
        Trial {
            scenario: Scenario { cursor, interventions, ..scenario },
            failure,
            line,
            evidence,
            undecided: unfinished.or(review.undecided.into_iter().next()),
        }
    }

    pub(super) fn has_passed(&self) -> bool {
        self.failure.is_none() && self.undecided.is_none()
    }

    pub(super) fn outcome(self, kept: Option<Kept>) -> Outcome {
        match (self.failure, self.undecided) {
            (Some(Verdict { property, explanation, evidence, step, .. }), _) => {
                let text = self
                    .evidence
                    .iter()
                    .fold(evidence.unwrap_or(explanation), |text, it| text + "\n" + &it.text);
                Outcome::Failed {
                    property,
                    text,
                    link: link::write(&self.scenario),
                    step,
                    is_error: self.line.is_some(),
                    line: self.line.unwrap_or(0),
                    evidence: self.evidence,
                    kept,
                }
            }
            (None, Some(text)) => Outcome::Inconclusive { text, link: Some(link::write(&self.scenario)) },
            (None, None) => Outcome::Passed { tally: None, work: self.scenario.cursor },
        }
    }
}
