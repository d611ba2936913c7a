//! Replays a run past the checkers, and collects what they find in a form that knows no protocol.

use serde_json::Value;

use super::{OPERATIONS_MAX, STEPS_MAX};
use crate::check::annotations::Annotations;
use crate::check::history::{OperationLog, OperationOf};
use crate::check::judge::DiskReader;
use crate::check::step_checker::Checkers;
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
}

struct Log<P: Checkable> {
    clients: OperationLog<P>,
    disks: DiskReader<Checkers<P>, P::Record>,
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
        if let Some(why) = self.disks.step(cluster, step) {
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
    pub(super) fn new(recording: &Recording<P>) -> Self {
        let cluster = Cluster::new(recording.head().setup().clone(), recording.head().seed());
        let (clients, disks) = (OperationLog::default(), DiskReader::new(&cluster));
        Observer {
            cluster,
            log: Log { clients, disks, disk_violation: None, violations: Vec::new(), hazard: None },
        }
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
        }
    }

    /// The history as it was after a step, with steps counted from 1.
    fn history(&self, step: u32) -> Vec<OperationOf<P>> {
        let sent = self.log.clients.operations().iter().take_while(|operation| operation.asked < step);
        let mut history: Vec<_> = sent.cloned().collect();
        for operation in &mut history {
            operation.asked += 1;
            operation.answered =
                operation.answered.take().filter(|(at, _)| *at < step).map(|(at, answer)| (at + 1, answer));
        }
        history
    }

    pub(super) fn findings(&self, is_cut_short: bool, lang: Lang) -> Findings {
        let (cluster, log, steps) = (&self.cluster, &self.log, self.steps());
        let setup: &ClusterSetup<P> = cluster.setup();
        let history = self.history(steps);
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
            checks_disks: log.disks.judge().checks_disks() || log.disks.judge().has_step_checkers(),
            disk_violation: log.disk_violation.clone(),
            clients: setup.clients,
            annotations: P::annotate(setup, log.disks.judge().judge(), &history),
            judgement: first_verdict(steps, &operations, &|step| P::judge(setup, &self.history(step))),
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

/// Judges the history, and bisects a broken one for the response that broke it. A safety property that a prefix violates
/// stays violated.
fn first_verdict(steps: u32, operations: &[Interval], judge: &dyn Fn(u32) -> Judgement) -> (u32, Judgement) {
    let mut first = (steps, judge(steps));
    if matches!(first.1, Judgement::Broken(_)) {
        let mut responses: Vec<u32> =
            operations.iter().filter_map(|operation| Some(operation.response.as_ref()?.0)).collect();
        responses.sort_unstable();
        let kept = responses.partition_point(|step| !matches!(judge(*step), Judgement::Broken(_)));
        if let Some(step) = responses.get(kept) {
            first = (*step, judge(*step));
        }
    }
    first
}
