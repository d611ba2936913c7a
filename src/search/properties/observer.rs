//! Replays a run past the checkers, and collects what they find in a form that knows no protocol.

use serde_json::Value;

use super::{OPERATIONS_MAX, STEPS_MAX};
use crate::check::annotations::Annotations;
use crate::check::history::{OperationLog, OperationOf};
use crate::check::liveness::Liveness;
use crate::check::replay::{StepWatch, first_judgement};
use crate::check::{Checkable, Judgement};
use crate::lang::Lang;
use crate::protocol::ClientId;
use crate::scene::Portray;
use crate::scene::names::{Roles, phrase, sentence};
use crate::scene::property::Property;
use crate::scene::scenario::json::value_of;
use crate::sim::{Cluster, ClusterSetup, Recording, Step, Watcher};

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
    pub(super) hazard: Option<(u32, String)>,
    pub(super) checks_disks: bool,
    pub(super) disk_violation: Option<(u32, String)>,
    pub(super) has_paused_checker: bool,
    /// Whether a fault outside the fault model has voided what the step checkers and the deadlines assume.
    pub(super) is_excused: bool,
    /// The first violation of each liveness property, with the evidence.
    pub(super) missed: Vec<(Liveness, u32, String)>,
    pub(super) clients: u16,
    pub(super) operations: Vec<Interval>,
    pub(super) annotations: Annotations,
    /// The verdict on the history, and the first step at which it applies.
    pub(super) judgement: (u32, Judgement),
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
    cluster: Cluster<P>,
    log: Log<P>,
    missed: Vec<(Liveness, u32, String)>,
    /// The language of the evidence so far.
    lang: Lang,
}

struct Log<P: Checkable> {
    clients: OperationLog<P>,
    watch: StepWatch<P>,
    disk_violation: Option<(u32, String)>,
    /// The step and both texts of the first violation of each invariant, for each of [`Lang::ALL`].
    violations: Vec<(u32, [(String, String); 2])>,
    hazard: Option<(u32, [Option<String>; 2])>,
}

impl<P: Checkable + Portray> Watcher<P> for Log<P> {
    fn wants_details(&self) -> bool {
        true
    }

    fn step(&mut self, cluster: &Cluster<P>, step: &Step<'_, P>) {
        let number = step.index + 1;
        self.clients.step(cluster, step);
        if let Some(why) = self.watch.step(cluster, step) {
            self.disk_violation.get_or_insert((number, why));
        }
        if let Some(violation) = step.violation {
            let [english, chinese] = Lang::ALL.map(|lang| {
                let facts = sentence(&Roles::in_cluster(cluster.setup(), lang), &|names| {
                    P::named_violation(violation, names).1
                });
                (P::violation_text(violation, lang).0, facts)
            });
            if !self.violations.iter().any(|(_, [(name, _), _])| *name == english.0) {
                self.violations.push((number, [english, chinese]));
            }
        }
        if self.hazard.is_none() && P::hazard(cluster, Lang::En).is_some() {
            self.hazard = Some((number, Lang::ALL.map(|lang| P::hazard(cluster, lang))));
        }
    }
}

fn in_language<T: Clone>([english, chinese]: &[T; 2], lang: Lang) -> T {
    if lang == Lang::Zh { chinese } else { english }.clone()
}

impl<P: Checkable + Portray> Observer<P> {
    pub(super) fn new(recording: &Recording<P>, lang: Lang) -> Self {
        let cluster = Cluster::new(recording.head().setup().clone(), recording.head().seed());
        let (clients, watch) = (OperationLog::default(), StepWatch::new(&cluster));
        Observer {
            cluster,
            log: Log { clients, watch, disk_violation: None, violations: Vec::new(), hazard: None },
            missed: Vec::new(),
            lang,
        }
    }

    pub(super) fn lang(&self) -> Lang {
        self.lang
    }

    pub(super) fn steps(&self) -> u32 {
        self.cluster.steps()
    }

    pub(super) fn is_at_limit(&self) -> bool {
        self.steps() >= STEPS_MAX || self.log.clients.operations().len() >= OPERATIONS_MAX
    }

    pub(super) fn advance(&mut self, recording: &Recording<P>, end: u32) {
        for next in self.steps() + 1..=end.min(recording.steps()) {
            if self.is_at_limit() {
                return;
            }
            recording.run_on(&mut self.cluster, next, &mut self.log);
            if let Some((property, why)) = self.log.watch.liveness.missed_deadline(&self.cluster)
                && self.missed.iter().all(|(known, ..)| *known != property)
            {
                self.missed.push((property, next, why));
            }
        }
    }

    pub(super) fn findings(&self, is_cut_short: bool, lang: Lang) -> Findings {
        let (cluster, log, steps) = (&self.cluster, &self.log, self.steps());
        let setup: &ClusterSetup<P> = cluster.setup();
        let (history, checkers) = (log.clients.until(steps), log.watch.disks.judge());
        let stuck = log.watch.liveness.stuck(cluster).map(|(property, why)| (property, steps, why));
        let names = Roles::in_cluster(setup, lang);
        let answer_text = |answer: &P::Answer| phrase(&names, &|names| P::named_answer(answer, names));
        let interval = |operation: &OperationOf<P>| Interval {
            client: operation.client,
            text: P::command_text(&operation.command),
            start: operation.asked,
            response: operation.answered.as_ref().map(|(step, answer)| (*step, answer_text(answer))),
        };
        let operations: Vec<Interval> = history.iter().map(interval).collect();
        let violations = log.violations.iter().map(|(step, texts)| {
            let (name, facts) = in_language(texts, lang);
            (*step, name, facts)
        });
        Findings {
            steps,
            is_cut_short,
            listed: P::properties(setup, lang),
            broken_rules: broken_rules(&value_of(&setup.options)),
            violations: violations.collect(),
            hazard: log.hazard.as_ref().and_then(|(step, texts)| Some((*step, in_language(texts, lang)?))),
            checks_disks: checkers.checks_disks() || checkers.has_step_checkers(),
            disk_violation: log.disk_violation.clone(),
            has_paused_checker: log.watch.has_paused(),
            is_excused: log.watch.liveness.faults().is_excused(),
            missed: self.missed.iter().cloned().chain(stuck).collect(),
            clients: setup.clients,
            annotations: P::annotate(setup, checkers.judge(), &history),
            judgement: first_judgement(steps, &|step| P::judge(setup, &log.clients.until(step))),
            operations,
            promises_progress: P::promises_progress(setup),
            promises_agreement: P::promises_agreement(setup),
            is_crippled: P::is_crippled(cluster),
            is_non_blocking: P::NON_BLOCKING,
            unsettled: P::unsettled(cluster).or_else(|| P::differing(cluster)),
            unfinished: P::unfinished(cluster),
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
