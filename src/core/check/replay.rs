//! Replays a recording past the step checkers, the client history checker and the liveness deadlines.
//!
//! The monitor's violations are recorded with the run, so they need no replay.

mod related;

use super::audit::Audit;
use super::examiner::{Examiner, Limits};
use super::fault_watch::ForeignFault;
use super::linearizability::within_allowance;
use super::liveness::Liveness;
use super::rule::{CheckedRule, RuleKind, RuleViolation};
use super::{Checkable, Judgement};
use crate::sim::{Cluster, Recording, Step, Watcher};

/// The most steps that are checked. It leaves room for the longest liveness deadline.
pub const STEPS_MAX: u32 = 1_000_000;
/// The most client operations that are checked. Several history checkers compare all pairs.
pub const OPERATIONS_MAX: usize = 10_000;

/// Checks the first steps of a recording; see [`findings`].
pub type RunChecker<P> = fn(&Recording<P>, u32, &mut dyn FnMut(&Cluster<P>)) -> Findings;

/// A checker other than the protocol's monitor.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Checker {
    /// The disk and step checkers.
    Steps,
    History,
    Liveness(Liveness),
}

/// A checker's first finding. Its steps count from 1.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Finding {
    pub checker: Checker,
    /// For [`Checker::Steps`].
    pub rule: Option<CheckedRule>,
    pub step: u32,
    pub evidence: String,
    /// The requests and responses of the operations that contradict each other, before `step`.
    pub related_steps: Vec<u32>,
}

/// A part of a run about which nothing is known.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Gap {
    /// The run is longer than [`STEPS_MAX`].
    Steps,
    /// The history has more than [`OPERATIONS_MAX`] operations, and was checked up to this step.
    Operations { step: u32 },
    /// The history checker reached its work limit.
    HistoryWork,
    /// The protocol has only a monitor.
    NoChecker,
    /// A step checker lost track of a node.
    PausedChecker,
    /// A fault outside the fault model has voided what the step checkers and the deadlines assume.
    ForeignFault(ForeignFault),
}

/// What the checkers found, and what they could not decide.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Findings {
    pub found: Vec<Finding>,
    pub gaps: Vec<Gap>,
}

impl Findings {
    pub fn of(&self, checker: Checker) -> Option<&Finding> {
        self.found.iter().find(|finding| finding.checker == checker)
    }

    fn add(&mut self, checker: Checker, step: u32, evidence: String) {
        if self.of(checker).is_none() {
            self.found.push(Finding { checker, rule: None, step, evidence, related_steps: Vec::new() });
        }
    }

    /// A violated guarantee replaces a violated model rule, which must not hide it.
    fn add_violation(&mut self, step: u32, RuleViolation { rule, evidence }: RuleViolation) {
        if rule.kind == RuleKind::Guarantee {
            self.found.retain(|known| known.rule.is_none_or(|known| known.kind == RuleKind::Guarantee));
        }
        if self.of(Checker::Steps).is_none() {
            self.found.push(Finding {
                checker: Checker::Steps,
                rule: Some(rule),
                step,
                evidence,
                related_steps: Vec::new(),
            });
        }
    }
}

/// Shows a recorded run to the examiner, one step at a time.
pub struct Replay<P: Checkable> {
    cluster: Cluster<P>,
    watch: Watch<P>,
}

struct Watch<P: Checkable> {
    examiner: Examiner<P>,
    findings: Findings,
}

impl<P: Checkable> Watcher<P> for Watch<P> {
    fn wants_details(&self) -> bool {
        true
    }

    fn step(&mut self, cluster: &Cluster<P>, step: &Step<'_, P>) {
        if let Some(found) = self.examiner.step(cluster, step) {
            self.findings.add_violation(step.index + 1, found);
        }
    }
}

impl<P: Checkable> Replay<P> {
    pub fn new(recording: &Recording<P>) -> Self {
        let cluster = Cluster::new(recording.head().setup().clone(), recording.head().seed());
        let examiner = Examiner::new(&cluster, Limits { operations_max: OPERATIONS_MAX, ..Limits::NONE });
        Replay { cluster, watch: Watch { examiner, findings: Findings::default() } }
    }

    pub fn cluster(&self) -> &Cluster<P> {
        &self.cluster
    }

    pub fn examiner(&self) -> &Examiner<P> {
        &self.watch.examiner
    }

    /// Checks the recording's next step.
    pub fn step(&mut self, recording: &Recording<P>) {
        let step = self.cluster.steps() + 1;
        recording.run_on(&mut self.cluster, step, &mut self.watch);
        if let Some((property, evidence)) = self.watch.examiner.liveness.missed_deadline(&self.cluster) {
            self.watch.findings.add(Checker::Liveness(property), step, evidence);
        }
    }

    /// The first finding of each checker so far, and every gap.
    pub fn findings(&self) -> Findings {
        let Replay { cluster, watch: Watch { examiner, findings } } = self;
        let setup = cluster.setup();
        let mut all = findings.clone();
        if let Some((property, evidence)) = examiner.liveness.stuck(cluster) {
            all.add(Checker::Liveness(property), cluster.steps(), evidence);
        }
        match first_judgement(examiner.logged_steps(), &|step| examiner.judge_history(cluster, step)) {
            (step, Judgement::Broken(evidence)) => {
                let history = examiner.clients().until(step);
                let related_steps =
                    related::steps::<P>(setup, examiner.checkers().judge(), history, step, &evidence);
                all.found.push(Finding {
                    checker: Checker::History,
                    rule: None,
                    step,
                    evidence,
                    related_steps,
                });
            }
            (_, Judgement::Undecided(_)) => all.gaps.push(Gap::HistoryWork),
            (step, Judgement::Kept) => {
                all.gaps.extend((step < cluster.steps()).then_some(Gap::Operations { step }))
            }
        }
        let mut audit = Audit::default();
        examiner.audit(cluster, &mut audit);
        if let Some(fault) = examiner.liveness.faults().excuse() {
            all.gaps.push(Gap::ForeignFault(fault));
        } else if all.of(Checker::Steps).is_none() && audit.undecided_runs() > 0 {
            all.gaps.push(Gap::PausedChecker);
        }
        all
    }
}

/// The verdict on the history of the first `steps` steps, and the first step at which it applies. A safety property that a
/// prefix violates stays violated, so bisection finds the response that makes a history wrong.
pub fn first_judgement(steps: u32, judge: &dyn Fn(u32) -> Judgement) -> (u32, Judgement) {
    // Only the last check needs its evidence minimized.
    let decide = |steps| within_allowance(usize::MAX, || judge(steps)).0;
    let (mut right, mut wrong, mut judgement) = (0, steps, decide(steps));
    while matches!(judgement, Judgement::Broken(_)) && wrong - right > 1 {
        let middle = right.midpoint(wrong);
        match decide(middle) {
            broken @ Judgement::Broken(_) => (wrong, judgement) = (middle, broken),
            Judgement::Kept | Judgement::Undecided(_) => right = middle,
        }
    }
    (wrong, if matches!(judgement, Judgement::Broken(_)) { judge(wrong) } else { judgement })
}

/// The first finding of each checker in the first `steps` steps. The evidence is in the current
/// [language](mod@crate::evidence). `after_step` shares the replay.
pub fn findings<P: Checkable>(
    recording: &Recording<P>,
    steps: u32,
    after_step: &mut dyn FnMut(&Cluster<P>),
) -> Findings {
    let steps = steps.min(recording.steps());
    let mut replay = Replay::new(recording);
    for _ in 0..steps.min(STEPS_MAX) {
        replay.step(recording);
        after_step(replay.cluster());
    }
    let mut findings = replay.findings();
    if steps > STEPS_MAX {
        findings.gaps.insert(0, Gap::Steps);
    }
    findings
}
