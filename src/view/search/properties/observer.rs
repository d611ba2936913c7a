//! Replays a run past the checkers, and collects what they find in a form that knows no protocol.

use serde_json::Value;

use super::{OPERATIONS_MAX, STEPS_MAX};
use crate::check::Checkable;
use crate::check::annotations::Annotations;
use crate::check::history::OperationOf;
use crate::check::replay::{self, Replay};
use crate::lang::Lang;
use crate::protocol::ClientId;
use crate::scene::Portray;
use crate::scene::names::{MachineName, given_run_names, phrase, sentence};
use crate::scene::property::Property;
use crate::scene::scenario::json::value_of;
use crate::scene::telling::{named_answer, violation_parts};
use crate::scene::verdict::{Hazard, HazardWatch};
use crate::scene::verdict::{named_evidence, named_findings};
use crate::sim::{ClusterSetup, Recording};

/// A client operation. Its steps count from 1, and `start` identifies it.
pub(super) struct Interval {
    pub(super) client: ClientId,
    pub(super) text: String,
    pub(super) start: u32,
    pub(super) response: Option<(u32, String)>,
}

/// What the checkers say at one step. All steps count from 1.
pub(super) struct Findings {
    pub(super) steps: u32,
    pub(super) is_cut_short: bool,
    pub(super) listed: Vec<Property>,
    pub(super) broken_rules: Vec<String>,
    /// The step, the invariant's name and the explanation, in order of steps.
    pub(super) violations: Vec<(u32, String, String)>,
    pub(super) hazard: Option<Hazard>,
    pub(super) checks_disks: bool,
    pub(super) checked: replay::Findings,
    pub(super) clients: u16,
    pub(super) operations: Vec<Interval>,
    pub(super) annotations: Annotations,
    pub(super) promises_progress: bool,
    pub(super) promises_agreement: bool,
    pub(super) is_crippled: bool,
    pub(super) is_non_blocking: bool,
    pub(super) unsettled: Option<String>,
    pub(super) unfinished: Option<String>,
}

impl Findings {
    pub(super) fn operation(&self, start: u32) -> Option<&Interval> {
        self.operations.get(self.operations.binary_search_by_key(&start, |operation| operation.start).ok()?)
    }
}

pub(super) struct Observer<P: Checkable> {
    replay: Replay<P>,
    hazards: HazardWatch,
    /// The language of the evidence so far.
    lang: Lang,
}

impl<P: Checkable + Portray> Observer<P> {
    pub(super) fn new(recording: &Recording<P>, lang: Lang) -> Self {
        Observer { replay: Replay::new(recording), hazards: HazardWatch::default(), lang }
    }

    pub(super) fn lang(&self) -> Lang {
        self.lang
    }

    pub(super) fn steps(&self) -> u32 {
        self.replay.cluster().steps()
    }

    pub(super) fn is_at_limit(&self) -> bool {
        self.steps() >= STEPS_MAX || self.replay.examiner().clients().operations().len() >= OPERATIONS_MAX
    }

    pub(super) fn advance(&mut self, recording: &Recording<P>, end: u32) {
        for _ in self.steps()..end.min(recording.steps()) {
            if self.is_at_limit() {
                return;
            }
            self.replay.step(recording);
            self.hazards.step(self.replay.cluster(), self.lang);
        }
    }

    pub(super) fn findings(
        &self,
        recording: &Recording<P>,
        given: &[MachineName],
        is_cut_short: bool,
    ) -> Findings {
        let lang = self.lang;
        let steps = self.steps();
        let cluster = self.replay.cluster();
        let setup: &ClusterSetup<P> = cluster.setup();
        let history = self.replay.examiner().clients().until(steps);
        let checkers = self.replay.examiner().checkers();
        let names = given_run_names(setup, given, lang);
        let named = |evidence: String| named_evidence(&evidence, setup.nodes, &names);
        let answer_text = |answer: &P::Answer| phrase(&names, &|names| named_answer::<P>(answer, names));
        let interval = |operation: &OperationOf<P>| Interval {
            client: operation.client,
            text: P::command_text(&operation.command),
            start: operation.asked,
            response: operation.answered.as_ref().map(|(step, answer)| (*step, answer_text(answer))),
        };
        let operations: Vec<Interval> = history.iter().map(interval).collect();
        let mut violations = Vec::new();
        for (index, violation) in recording.violations().take_while(|(index, _)| *index < steps) {
            let name = P::violation_text(violation, &lang).0;
            if violations.iter().all(|(_, known, _)| *known != name) {
                violations.push((
                    index + 1,
                    name,
                    sentence(&names, &|names| violation_parts::<P>(violation, names).1),
                ));
            }
        }
        Findings {
            steps,
            is_cut_short,
            listed: P::properties(setup, lang),
            broken_rules: broken_rules(&value_of(&setup.options)),
            violations,
            hazard: self.hazards.hazards().into_iter().next(),
            checks_disks: checkers.checks_disks() || checkers.has_step_checkers(),
            checked: named_findings(self.replay.findings(), setup.nodes, &names),
            clients: setup.clients,
            annotations: P::annotate(setup, checkers.judge(), &history),
            operations,
            promises_progress: P::promises_progress(setup),
            promises_agreement: P::promises_agreement(setup),
            is_crippled: P::is_crippled(cluster),
            is_non_blocking: P::NON_BLOCKING,
            unsettled: P::unsettled(cluster).or_else(|| P::differing(cluster)).map(named),
            unfinished: P::unfinished(cluster).map(named),
        }
    }
}

fn broken_rules(options: &Value) -> Vec<String> {
    options
        .get("break_rules")
        .and_then(Value::as_object)
        .into_iter()
        .flatten()
        .map(|(name, _)| name.clone())
        .collect()
}
