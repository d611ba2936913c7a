//! The random search. It gives equal work to runs of several lengths, shortest first, and to the runs of `lamplight check`.

use crate::check::FaultModel;
use crate::draw::{below, one_in, one_of, pick};
use crate::examine::{examine, examine_deadlines, examine_harm};
use crate::injector::Injector;
use crate::liveness;
use crate::meter::Meter;
use crate::protocol::RuleSet;
use crate::scene::Condition;
use crate::scene::condition::parse_with_roles;
use crate::sim::random::Stream;
use crate::sim::{Scripted, Workload, limits};
use crate::subject::{Act, Finding, Kind, Liveness, Run, Setup, Subject, Watching};
use crate::trial::{Found, Trial};

/// The run lengths, as fractions of `Checkable::STEPS`.
const DIVISORS: [u32; 5] = [64, 24, 8, 3, 1];
const STEPS_MIN: u32 = 60;
/// The work before the first run of `lamplight check`, whose failures are harder to shrink.
const CHECK_DELAY: u64 = 150_000;
/// A run that is searched for harm gives its clients this fraction of a liveness deadline to see it.
const HARM_DEADLINE_DIVISOR: u32 = 24;
/// A story looks back only a little further than this, so it could not tell the cause of a later missed deadline.
pub(crate) const DEADLINE_STEPS_MAX: u32 = 50_000;
/// A longer run is too costly to continue many times.
pub(crate) const CONTINUED_STEPS_MAX: u32 = 400;
/// The number of the search's random stream. The cluster uses small numbers.
const STREAM: u64 = 1 << 41;

/// A condition to search for, and the smallest cluster in which all its names exist.
pub(crate) struct Goal {
    pub condition: Condition,
    /// Whether the text names a node by its role, which other options may give to another node.
    pub has_role_names: bool,
    pub text: String,
    pub nodes_min: u16,
    pub clients_min: u16,
}

/// The runs that may be searched.
pub(crate) struct Space {
    /// The run whose setup is used, with the rules already broken. Without one, setups are drawn.
    pub base: Option<Run>,
    /// The base run's interventions as timed actions.
    pub actions: Vec<Scripted<Act>>,
    pub sizes: Vec<u16>,
    pub broken: RuleSet,
    pub goal: Option<Goal>,
    /// Whether clients and a workload may be added to the base run.
    pub may_add_load: bool,
    /// See [`crate::SearchRequest::vary`].
    pub may_vary: bool,
    /// See [`crate::SearchRequest::story`].
    pub is_for_story: bool,
}

impl Space {
    /// The same search in drawn setups. `None` if it has no base run, or a condition that is about the base run's nodes.
    pub(crate) fn varied(&self) -> Option<Space> {
        let may_vary = self.may_vary && self.base.is_some() && self.goal.is_none();
        may_vary.then(|| Space {
            base: None,
            actions: Vec::new(),
            sizes: self.sizes.clone(),
            goal: None,
            ..*self
        })
    }

    pub(crate) fn condition(&self) -> Option<&Condition> {
        self.goal.as_ref().map(|goal| &goal.condition)
    }

    /// What ends a run that is to show the same as `target`.
    pub(crate) fn watching(&self, target: &Finding) -> Watching<'_> {
        match (self.condition(), target.kind) {
            (Some(condition), _) => Watching::Condition(condition),
            (None, _) if self.is_for_story && target.is_harm => Watching::Harm,
            (None, Kind::Liveness(_)) if self.is_for_story => Watching::Deadlines,
            (None, Kind::Invariant) => Watching::Invariants,
            (None, _) => Watching::Safety,
        }
    }

    /// Whether the condition's names exist in this setup, and stand for the same nodes.
    pub(crate) fn admits(&self, subject: &dyn Subject, setup: &Setup) -> bool {
        let Some(goal) = &self.goal else { return true };
        let means_the_same = || {
            let vocabulary = subject.vocabulary(setup.nodes, setup.clients);
            parse_with_roles(&goal.text, &vocabulary, &subject.naming(setup))
                .is_ok_and(|again| again == goal.condition)
        };
        setup.nodes >= goal.nodes_min
            && setup.clients >= goal.clients_min
            && (!goal.has_role_names || means_the_same())
    }

    /// The base run's setup for another seed. Its commands and settings say what the search is about. Its faults may be
    /// needed or be in the way, so half of the runs have them.
    fn base_setup(&self, stream: &mut Stream) -> Option<Setup> {
        let mut setup = self.base.as_ref()?.setup.clone();
        let is_fault = |action: &Scripted<Act>| {
            !matches!(
                action.act,
                Act::Command { .. }
                    | Act::Operation { .. }
                    | Act::Workload { .. }
                    | Act::Network { .. }
                    | Act::Link { .. }
                    | Act::Disk { .. }
            )
        };
        let has_faults = self.actions.iter().any(is_fault) && one_in(2, stream);
        setup.script.extend(self.actions.iter().filter(|action| has_faults || !is_fault(action)).cloned());
        setup.script.truncate(limits::INTERVENTIONS_MAX);
        Some(setup)
    }

    /// A setup without chaos, and its faults if they differ from the setup's own fault model.
    pub(crate) fn draw(
        &self,
        subject: &dyn Subject,
        stream: &mut Stream,
    ) -> Option<(Setup, Option<FaultModel>)> {
        if let Some(mut setup) = self.base_setup(stream) {
            setup.chaos = None;
            if self.may_add_load && !one_in(4, stream) {
                setup.clients = setup.clients.max(stream.between(1, 3) as u16);
                setup.workload.get_or_insert_default();
            }
            return Some((setup, None));
        }
        let (nodes, plain) = (pick(&self.sizes, stream)?, one_in(3, stream));
        let (mut setup, faults) = subject.draw(nodes, self.broken, plain, stream);
        (setup.network.loss_ppm, setup.network.duplication_ppm) = (0, 0);
        setup.clients = setup.clients.max(self.goal.as_ref().map_or(0, |goal| goal.clients_min));
        self.admits(subject, &setup).then_some((setup, Some(faults)))
    }
}

/// A kind of run.
#[derive(Clone, Copy)]
enum Lane {
    /// A run of this many steps with explicit faults.
    Inject(u32),
    /// A run of `lamplight check`.
    Check,
    /// A continuation of the run that violated an internal property.
    Continue,
}

pub(crate) struct Finder<'a> {
    subject: &'a dyn Subject,
    meter: &'a Meter,
    space: &'a Space,
    stream: Stream,
    /// Each kind of run, and the work spent on it.
    lanes: Vec<(Lane, u64)>,
    /// The properties that are checked.
    properties: Watching<'static>,
    /// The run that [`Lane::Continue`] continues.
    violating: Option<Run>,
    /// The shortest run up to a violated invariant that the search for harm has passed over.
    pub passed_over: Option<Run>,
    /// Whether a run that watches the deadlines also waits for convergence.
    pub awaits_convergence: bool,
    pub runs: u64,
    pub steps: u64,
}

impl<'a> Finder<'a> {
    pub(crate) fn new(subject: &'a dyn Subject, meter: &'a Meter, space: &'a Space, seed: u64) -> Self {
        let lengths = DIVISORS.map(|divisor| (subject.steps() / divisor).max(STEPS_MIN));
        let mut lanes: Vec<_> =
            lengths.into_iter().map(|steps| (Lane::Inject(steps), 4 * u64::from(steps))).collect();
        // `check` knows no conditions, and breaks at most one rule in a drawn setup.
        if space.goal.is_none() && (space.base.is_some() || space.broken.0.count_ones() <= 1) {
            lanes.push((Lane::Check, CHECK_DELAY));
        }
        Finder {
            subject,
            meter,
            space,
            stream: Stream::new(seed, STREAM),
            lanes,
            properties: Watching::Safety,
            violating: None,
            passed_over: None,
            awaits_convergence: false,
            runs: 0,
            steps: 0,
        }
    }

    /// Ignores all other properties from now on, so that a run continues after it has violated one of them.
    pub(crate) fn seek(&mut self, properties: Watching<'static>) {
        self.properties = properties;
        self.lanes.retain(|(lane, _)| matches!(lane, Lane::Inject(_)));
    }

    /// Watches only these properties from now on. Some runs continue this one, which has violated another.
    pub(crate) fn seek_beyond(&mut self, violating: Run, properties: Watching<'static>) {
        self.seek(properties);
        let least = self.lanes.iter().map(|(_, work)| *work).min().unwrap_or(0);
        self.lanes.splice(0..0, [(Lane::Continue, least); 2]);
        self.violating = Some(violating);
    }

    /// Tries one more run. The first is the base run, if there is one.
    pub(crate) async fn next(&mut self) -> Option<Found> {
        self.meter.charge(1);
        self.meter.pause().await;
        if let Some(base) = self.space.base.as_ref().filter(|_| self.runs == 0) {
            let run = Run { steps: base.steps.max(self.subject.steps()), ..base.clone() };
            let found = examine(self.subject, self.meter, &run, self.space.condition()).await;
            self.count(found.as_ref().map_or(0, |found| found.trace.steps));
            return found;
        }
        let before = self.meter.spent();
        let (at, (lane, _)) = self.lanes.iter().copied().enumerate().min_by_key(|(_, (_, work))| *work)?;
        let found = match lane {
            Lane::Inject(steps) => self.inject(steps).await,
            Lane::Check => self.check().await,
            Lane::Continue => self.continue_violating().await,
        };
        self.lanes.get_mut(at)?.1 += self.meter.spent() - before + 1;
        found
    }

    fn count(&mut self, steps: u32) {
        self.runs += 1;
        self.steps += u64::from(steps);
    }

    async fn inject(&mut self, steps: u32) -> Option<Found> {
        let (setup, faults) = self.space.draw(self.subject, &mut self.stream)?;
        let watching = self.space.condition().map_or(self.properties, Watching::Condition);
        let seed = self.stream.between(1, 999_999);
        let mut trial = Trial::start(self.subject, self.meter, &setup, seed, watching)?;
        let faults = faults.unwrap_or_else(|| trial.contract.faults.clone());
        let injector = Injector::new(&faults, setup.nodes, self.space.broken, &mut self.stream);
        injector.run(&mut trial, steps, usize::MAX).await;
        if matches!(watching, Watching::Harm | Watching::Deadlines) {
            return self.expose(trial).await;
        }
        if matches!(watching, Watching::Safety) && trial.finding.is_none() {
            trial.check_history().await;
            if trial.finding.is_none()
                && one_in(3, &mut self.stream)
                && liveness::test(&mut trial, Liveness::AfterRepair, 1).await
                && liveness::test(&mut trial, Liveness::Convergence, 1).await
            {
                trial.check_history().await;
            }
        }
        self.count(trial.sim.steps());
        // The shrinker falls back on this run, so it must show its finding when it is replayed.
        let run = trial.found()?.trace.run();
        examine(self.subject, self.meter, &run, self.space.condition()).await
    }

    async fn continue_violating(&mut self) -> Option<Found> {
        let run = self.violating.as_ref()?;
        let mut trial = Trial::start(self.subject, self.meter, &run.setup, run.seed, self.properties)?;
        trial.replay(run).await;
        if trial.sim.workload().is_none() && run.setup.clients > 0 {
            trial.act(Act::Workload { workload: Some(Workload::default()) });
        }
        let steps = run.steps + one_of(&[60, 150, 400, 1_000], &mut self.stream);
        let acts_max = trial.trace.acts.len() + below(6, &mut self.stream);
        let faults = trial.contract.faults.clone();
        let injector = Injector::new(&faults, run.setup.nodes, self.space.broken, &mut self.stream);
        injector.run(&mut trial, steps, acts_max).await;
        self.expose(trial).await
    }

    async fn expose(&mut self, trial: Trial<'_>) -> Option<Found> {
        match self.properties {
            Watching::Deadlines => self.expose_stall(trial).await,
            _ => self.expose_harm(trial).await,
        }
    }

    /// Repairs the faults, and waits for the deadlines.
    async fn expose_stall(&mut self, mut trial: Trial<'_>) -> Option<Found> {
        if liveness::test(&mut trial, Liveness::AfterRepair, 1).await && self.awaits_convergence {
            liveness::test(&mut trial, Liveness::Convergence, 1).await;
        }
        self.count(trial.sim.steps());
        let found = trial.found().filter(|found| found.trace.steps <= DEADLINE_STEPS_MAX)?;
        examine_deadlines(self.subject, self.meter, &found.trace.run()).await
    }

    /// Harm often shows only once the faults are repaired and the clients are served again.
    async fn expose_harm(&mut self, mut trial: Trial<'_>) -> Option<Found> {
        if trial.finding.is_none() && one_in(2, &mut self.stream) {
            liveness::test(&mut trial, Liveness::AfterRepair, HARM_DEADLINE_DIVISOR).await;
            trial.finding.take_if(|finding| !finding.is_harm);
        }
        if let Some(steps) = trial.violated_after {
            let mut run = Run { steps, ..trial.trace.run() };
            run.interventions.retain(|(step, _)| *step < steps);
            let size = |run: &Run| run.steps as usize + 30 * run.interventions.len();
            self.passed_over = self.passed_over.take().into_iter().chain([run.clone()]).min_by_key(size);
            // Not every violation can be continued to harm, so the latest one gets its turn.
            self.violating = Some(run).filter(|_| steps <= CONTINUED_STEPS_MAX).or(self.violating.take());
        }
        trial.check_history().await;
        self.count(trial.sim.steps());
        examine_harm(self.subject, self.meter, &trial.found()?.trace.run()).await
    }

    async fn check(&mut self) -> Option<Found> {
        let base = self.space.base_setup(&mut self.stream).map(|setup| Setup {
            clients: setup.clients.max(1),
            workload: Some(setup.workload.unwrap_or_default()),
            ..setup
        });
        let (nodes, seed) = (pick(&self.space.sizes, &mut self.stream)?, self.stream.between(0, 999_999));
        let (steps, failure) =
            self.subject.check(base.as_ref(), nodes, self.space.broken.iter().next(), seed);
        self.count(steps);
        self.meter.charge(steps.into());
        examine(self.subject, self.meter, &failure?, None).await
    }
}
