//! One run: random faults of every kind, repairs, progress, and rest.
//!
//! A run has four phases. In the first, faults drawn from the seed happen while clients ask; the invariants, and a
//! judge that reads the disks, look at every step. Then everything is repaired, and each client must be served again.
//! Then as many nodes as the protocol tolerates are down, slow or half cut off, and each client must be served all the
//! same. At last all is repaired once more and the clients stop, and the cluster must come to the state that the
//! protocol promises. What the clients were told is judged as a whole. A non-blocking protocol has one more phase, before
//! the last: see `non_blocking`.

mod aimed;
mod commands;
mod competing;
mod draw;
mod late;
mod non_blocking;
mod one_sided;
mod operators;
mod prologue;
mod rarity;
mod staged;
mod stall;
mod straggler;
mod swarm;
mod verdict;

use std::sync::Arc;

use self::aimed::Outbox;
use self::commands::WideCommands;
use self::competing::Competition;
use self::late::{Occasion, Post};
pub use self::prologue::Prologue;
use self::rarity::Rarity;
use self::stall::Stall;
use self::straggler::Straggler;
use self::swarm::Swarm;
use super::adversary::Adversary;
use super::audit::{self, Audit};
use super::checkable::{Checkable, Tolerance};
use super::examiner::{Examiner, Limits};
use super::expectations::{Expectations, endless};
use super::faults::{FaultModel, Faults};
use super::rule::CheckedRule;
use super::step_checker::Rules;
use crate::protocol::{ClientId, Disposition, EffectBody, Monitor, NodeId, RuleSet, Standing};
use crate::sim::act::repairs;
use crate::sim::random::Stream;
use crate::sim::step::{Event, Loss};
use crate::sim::{
    Address, Cluster, ClusterSetup, DiskOptions, Doer, EventId, Happening, Intervention, InterventionOf,
    LinkOptions, Problem, Scratch, Step, Unsynced, Watcher,
};
use crate::sorted::SortedMap;

/// How long the phases are.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Plan {
    /// Steps under faults.
    pub steps: u32,
    /// How many more commands of each client must be answered once all is repaired.
    pub progress: u64,
    /// How long that, and coming to rest, may take, in µs of virtual time each.
    pub patience_us: u64,
}

impl Plan {
    /// The plan for runs of this protocol.
    pub fn of<P: Checkable>() -> Plan {
        Plan { steps: P::STEPS, progress: 3, patience_us: 30_000_000 }
    }
}

/// The optional parts of a run. The default is what `lamplight check` uses.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Scope {
    workload_only: bool,
    require_non_blocking: bool,
    rules: Rules,
}

impl Scope {
    /// Leaves out [`Checkable::draw_command`], swarm testing and the runs with default options. A regression test that
    /// names a seed uses this, so that its faults stay the same when those change.
    #[must_use]
    pub fn workload_only(self) -> Scope {
        Scope { workload_only: true, ..self }
    }

    /// Leaves out the [model rules](crate::rule::RuleKind::Model), so that any correct implementation passes. The runs are
    /// the same.
    #[must_use]
    pub fn guarantees_only(self) -> Scope {
        Scope { rules: Rules::Guarantees, ..self }
    }

    /// Runs the non-blocking phase even if the protocol does not claim [`Checkable::NON_BLOCKING`].
    #[must_use]
    pub fn require_non_blocking(self) -> Scope {
        Scope { require_non_blocking: true, ..self }
    }
}

/// Why liveness cannot be expected of a cluster for which [`Checkable::is_crippled`] holds.
const CRIPPLED: &str = "lost disks left too few nodes to serve clients";

/// The most steps of each of the last two phases, should virtual time pass too slowly.
const PHASE_STEPS_MAX: u32 = 400_000;
/// For how many steps clients ask on while nodes that are out are waited for. After that they pause, so that time passes
/// in few steps.
const BUSY_STEPS_MAX: u32 = 1_500;
/// How long each message and each sync of a slow node takes, in µs.
const SLOW_US: u64 = 200_000;

/// What is put to the test.
#[derive(Clone, Debug)]
pub enum Subject<P: Checkable> {
    /// The protocol as such: each run draws its own setup.
    Protocol {
        /// How many nodes.
        nodes: u16,
        /// What is changed in what was drawn: rules to break on purpose, for instance.
        adjust: fn(&mut ClusterSetup<P>),
        /// The place of a rule that is broken, among [`crate::protocol::Participant::RULES`].
        broken: Option<u8>,
    },
    /// One setup, with faults drawn for it.
    Setup(Box<ClusterSetup<P>>),
}

/// What was found in a run that should not be there.
#[derive(Clone, PartialEq, Debug)]
pub enum Finding<P: Checkable> {
    /// An invariant was violated.
    Invariant(<P::Monitor as Monitor<P>>::Violation),
    /// The clients were told what cannot be.
    Clients(String),
    /// After all repairs this client was not served as often as it must be.
    NoProgress {
        /// Which one.
        client: ClientId,
        /// How many of its commands were answered after the repairs.
        answered: u64,
    },
    /// A disk holds, or does not hold, what contradicts what was said.
    Disk(String),
    /// It would have taken too much work to find out what the clients were told.
    Undecided(String),
    /// The cluster did not come to the state that it must come to.
    Unsettled(String),
    /// The run could not go on.
    Stopped(Problem),
}

/// A run in which something was found, as far as it takes to see that again.
#[derive(Clone, PartialEq, Debug)]
pub struct Failure<P: Checkable> {
    /// What.
    pub finding: Finding<P>,
    /// What the run started from.
    pub setup: Arc<ClusterSetup<P>>,
    /// What was done from outside, by the number of steps before it.
    pub interventions: SortedMap<u32, InterventionOf<P>>,
    /// After how many steps it was found.
    pub steps: u32,
}

/// How often the guard of each rule decided something, by the rule's place.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RuleCounts([u64; 64]);

impl Default for RuleCounts {
    fn default() -> Self {
        RuleCounts([0; 64])
    }
}

impl RuleCounts {
    fn count(&mut self, rules: RuleSet) {
        let mut left = rules.0;
        while left != 0 {
            if let Some(count) = self.0.get_mut(left.trailing_zeros() as usize) {
                *count += 1;
            }
            left &= left - 1;
        }
    }

    /// Adds what was counted elsewhere.
    pub fn add(&mut self, other: &RuleCounts) {
        for (count, more) in self.0.iter_mut().zip(other.0) {
            *count += more;
        }
    }

    /// How often the rule at this place decided something.
    pub fn of(&self, index: u8) -> u64 {
        self.0.get(usize::from(index)).copied().unwrap_or(0)
    }
}

/// One run.
#[derive(Clone, PartialEq, Debug)]
pub struct Run<P: Checkable> {
    /// Its seed.
    pub seed: u64,
    /// How many steps it took in all.
    pub steps: u32,
    /// The faults of the first phase.
    pub faults: Faults,
    /// How many commands were answered.
    pub acknowledged: u64,
    /// How often the guard of each rule decided something.
    pub rules: RuleCounts,
    /// What was found.
    pub failure: Option<Failure<P>>,
}

/// The number of the stream from which the setup and an operator's deeds are drawn. The cluster itself uses
/// small numbers.
const STREAM: u64 = 1 << 40;
/// The number of the stream from which is drawn which runs are harder than the others. With this number none of the seeds
/// that tests name is among them, so those show what they always did.
const HARDER: u64 = STREAM + 23;
/// The number of the stream for [`Checkable::draw_command`].
const COMMANDS: u64 = STREAM + 24;
/// The number of the stream for swarm testing.
const SWARM: u64 = STREAM + 25;

/// Runs one seed.
pub fn run<P: Checkable>(subject: &Subject<P>, seed: u64, plan: Plan) -> Run<P> {
    run_audited(subject, seed, plan, Scope::default()).0
}

/// Runs one seed, and also returns which properties were checked.
pub fn run_audited<P: Checkable>(
    subject: &Subject<P>,
    seed: u64,
    plan: Plan,
    scope: Scope,
) -> (Run<P>, Audit) {
    run_after(None, subject, seed, plan, scope)
}

fn run_after<P: Checkable>(
    prologue: Option<&Prologue<P>>,
    subject: &Subject<P>,
    seed: u64,
    plan: Plan,
    scope: Scope,
) -> (Run<P>, Audit) {
    let mut stream = Stream::new(seed, STREAM);
    let (mut setup, mut faults) = draw::setup_and_faults(subject, seed, scope, &mut stream);
    let (expected, no_progress) = Expectations::settle_and_explain(&mut setup, &mut faults, plan.progress);
    let mut chaos = faults.draw_chaos(setup.nodes, &mut stream);
    let mut aimed_ppm = faults.draw_aimed_ppm(&mut stream);
    faults.late = faults.late.draw(&mut stream);
    // A scenario's own faults could keep the adversary from releasing what it holds back.
    let may_stage = !scope.workload_only && setup.script.is_empty();
    let adversary = staged::draw(&faults, setup.nodes, plan.steps, seed).filter(|_| may_stage);
    let mut swarm = match scope.workload_only {
        true => Swarm::disabled(Stream::new(seed, SWARM)),
        false if adversary.is_some() => Swarm::staged(Stream::new(seed, SWARM)),
        false => Swarm::draw(&faults, plan.steps, Stream::new(seed, SWARM)),
    };
    swarm.shape(&mut chaos, &mut aimed_ppm, &mut faults);
    setup.chaos = Some(chaos);
    let patience_us = plan.patience_us.max(P::patience_us(&setup)).max(expected.patience_us);
    let setup = prologue.map_or_else(|| Arc::new(setup), |prologue| prologue.setup.clone());
    let cluster = Cluster::new(setup, seed);
    let log =
        Log { adversary, ..Log::of(&cluster, scope.rules, !swarm.tactics.is_empty() || swarm.has_filters) };
    let (post, scratch) = (Post::default(), Scratch::default());
    let competition = P::has_competing_changes(cluster.setup()).then(|| Competition::new(seed));
    let mut bench = Bench {
        cluster,
        stream,
        faults,
        expected,
        aimed_ppm,
        post,
        straggler: None,
        competition,
        swarm,
        scratch,
        log,
        wide: WideCommands::new(Stream::new(seed, COMMANDS), !scope.workload_only),
        non_blocking: P::NON_BLOCKING || scope.require_non_blocking,
        audit: Audit::default(),
    };
    let played = prologue.map_or(Ok(()), |prologue| bench.play(prologue, chaos));
    let finding = played.and_then(|()| bench.all_phases(Plan { patience_us, ..plan }, no_progress)).err();
    bench.conclude(seed, finding)
}

/// What is written down during a run.
struct Log<P: Checkable> {
    examiner: Examiner<P>,
    /// The rule behind a [`Finding::Disk`].
    violated_rule: Option<CheckedRule>,
    rules: RuleCounts,
    /// How often each client was served.
    served: Vec<u64>,
    found: Option<Finding<P>>,
    interventions: SortedMap<u32, InterventionOf<P>>,
    used: Faults,
    counts_faults: bool,
    /// The node of the last step, if the step was eventful, and how many messages it sent.
    eventful: Option<(NodeId, u16)>,
    /// What makes the messages of the last step worth being late.
    occasion: Option<Occasion>,
    /// Who has been started again since somebody last looked.
    restarted: Option<NodeId>,
    /// The client that received a final reply in the last step.
    finished: Option<ClientId>,
    /// Present while faults are aimed at rare steps.
    rarity: Option<Rarity>,
    /// The node of the last step, and how often the run has taken that step's rarest path.
    rare: Option<(NodeId, u32)>,
    outbox: Outbox,
    stall: Stall,
    adversary: Option<Adversary<P>>,
}

impl<P: Checkable> Log<P> {
    fn of(cluster: &Cluster<P>, rules: Rules, counts_paths: bool) -> Self {
        Log {
            examiner: Examiner::new(cluster, Limits { rules, watches_faults: false, ..Limits::NONE }),
            violated_rule: None,
            rules: RuleCounts::default(),
            served: Vec::new(),
            found: None,
            interventions: SortedMap::new(),
            used: Faults::default(),
            counts_faults: true,
            eventful: None,
            occasion: None,
            restarted: None,
            finished: None,
            rarity: counts_paths.then(Rarity::default),
            rare: None,
            outbox: Outbox::default(),
            stall: Stall::default(),
            adversary: None,
        }
    }
}

/// Whether a crash right after this step is worth trying, and how many messages it sent.
fn eventful<P: Checkable>(step: &Step<'_, P>) -> Option<(NodeId, u16)> {
    let node = step.party?.node()?;
    let starts = matches!(
        step.happening,
        Happening::Intervention { act: Intervention::Restart { .. }, .. } | Happening::Boot
    );
    let mut sends = 0;
    let mut writes = starts;
    for effect in step.effects {
        match effect.body {
            EffectBody::Send { .. } | EffectBody::Reply { .. } => sends += 1,
            EffectBody::Append { .. } | EffectBody::Rewrite { .. } => writes = true,
            _ => {}
        }
    }
    (writes || sends > 0).then_some((node, sends))
}

impl<P: Checkable> Watcher<P> for Log<P> {
    fn wants_details(&self) -> bool {
        true
    }

    fn step(&mut self, cluster: &Cluster<P>, step: &Step<'_, P>) {
        self.rules.count(step.rules);
        self.eventful = eventful(step);
        self.occasion = Occasion::of(step);
        self.outbox.begin(step);
        if let Some(adversary) = &mut self.adversary {
            adversary.observe(cluster, step);
        }
        let counted = self.rarity.as_mut().zip(step.party.and_then(Address::node));
        self.rare = counted.and_then(|(rarity, node)| Some((node, rarity.count(node, cluster, step)?)));
        if let Some(problem) = self.stall.step(cluster.setup().nodes, step) {
            self.found.get_or_insert(Finding::Stopped(problem));
        }
        self.finished = match (step.happening, step.party) {
            (Happening::Answered { answer, .. }, Some(Address::Client(client))) => {
                (P::disposition(answer) == Disposition::Done).then_some(client)
            }
            _ => None,
        };
        if let Happening::Intervention { act: Intervention::Restart { node }, .. } = step.happening {
            self.restarted = Some(*node);
        }
        if let Some(violation) = step.violation {
            self.found.get_or_insert_with(|| Finding::Invariant(violation.clone()));
        }
        if let Some(found) = self.examiner.step(cluster, step).filter(|_| self.found.is_none()) {
            self.violated_rule = Some(found.rule);
            self.found = Some(Finding::Disk(found.evidence));
        }
        match (step.happening, step.party) {
            (Happening::Intervention { act, by: Doer::Chaos | Doer::Person }, _) if self.counts_faults => {
                self.used.count_act::<P>(act);
            }
            (Happening::Answered { answer, .. }, Some(Address::Client(client)))
                if P::disposition(answer) == Disposition::Done && P::serves(answer) =>
            {
                let clients = self.served.len().max(client.index() + 1);
                self.served.resize(clients, 0);
                if let Some(served) = self.served.get_mut(client.index()) {
                    *served += 1;
                }
            }
            _ => {}
        }
    }

    fn sent(&mut self, effect: usize, event: EventId) {
        self.outbox.add(effect, event);
    }

    fn lost(&mut self, _: &Loss) {
        if self.counts_faults {
            self.used.count("network loss");
        }
    }
}

/// A cluster under test.
struct Bench<P: Checkable> {
    cluster: Cluster<P>,
    stream: Stream,
    faults: FaultModel,
    expected: Expectations,
    aimed_ppm: u32,
    post: Post,
    straggler: Option<Straggler>,
    competition: Option<Competition>,
    swarm: Swarm,
    scratch: Scratch<P>,
    log: Log<P>,
    wide: WideCommands,
    /// Whether the run has the non-blocking phase.
    non_blocking: bool,
    audit: Audit,
}

impl<P: Checkable> Bench<P> {
    fn all_phases(&mut self, plan: Plan, no_progress: Option<&'static str>) -> Result<(), Finding<P>> {
        self.under_faults(plan.steps)?;
        self.repair()?;
        // What a script does later than anybody waits for is still to come, and nothing is promised before.
        let is_early = self.cluster.now_us() < self.expected.script_ends_us;
        if let Some(reason) =
            no_progress.or(is_early.then_some("the script does not end within the step limit"))
        {
            self.skip_remaining_phases(reason);
            return Ok(());
        }
        if let Some(workload) = endless(self.cluster.workload()) {
            self.act(Intervention::Workload { workload: Some(workload) })?;
        }
        self.make_progress(plan, audit::LIVENESS_AFTER_REPAIR)?;
        if let Some(reason) = self.impair(plan)? {
            self.audit.skipped(audit::LIVENESS_UNDER_FAILURES, reason);
        } else {
            self.make_progress(plan, audit::LIVENESS_UNDER_FAILURES)?;
            self.repair()?;
        }
        if self.non_blocking {
            self.keep_nodes_down(plan)?;
        }
        self.come_to_rest(plan)
    }

    /// Takes one step by the schedule.
    fn step(&mut self) -> Result<(), Finding<P>> {
        self.cluster.step(&mut self.scratch, &mut self.log).map_err(Finding::Stopped)?;
        self.look()
    }

    /// Does something to the cluster. Returns whether it was possible.
    fn act(&mut self, act: InterventionOf<P>) -> Result<bool, Finding<P>> {
        let at = self.cluster.steps();
        match self.cluster.intervene(&act, Doer::Person, &mut self.scratch, &mut self.log) {
            Ok(()) => {
                // An operator's request is an input of the node, so the watcher does not see it as a fault.
                if self.log.counts_faults && matches!(act, Intervention::Operation { .. }) {
                    self.log.used.count_act::<P>(&act);
                }
                self.log.interventions.insert(at, act);
                self.look().map(|()| true)
            }
            Err(problem @ Problem::Full { .. }) => Err(Finding::Stopped(problem)),
            Err(_) => Ok(false),
        }
    }

    fn look(&mut self) -> Result<(), Finding<P>> {
        self.log.found.take().map_or(Ok(()), Err)
    }

    fn nodes(&self) -> impl Iterator<Item = NodeId> + use<P> {
        (0..self.cluster.setup().nodes).map(NodeId)
    }

    // ---- the first phase ----

    fn under_faults(&mut self, steps: u32) -> Result<(), Finding<P>> {
        let mut next_deed = self.stream.between(0, 400) as u32;
        // The script is a part of what happens before anything is repaired.
        let goes_on = |cluster: &Cluster<P>, ends_us| {
            cluster.steps() < steps || (cluster.now_us() < ends_us && cluster.steps() < PHASE_STEPS_MAX)
        };
        self.issue_first_commands()?;
        while goes_on(&self.cluster, self.expected.script_ends_us) || self.log.stall.is_suspected() {
            if self.cluster.steps() >= next_deed {
                next_deed = self.cluster.steps() + self.stream.between(50, 500) as u32;
                let has_faults = self.swarm.has_random_faults();
                let is_enabled = |deed: &_| has_faults || matches!(deed, Intervention::Operation { .. });
                if let Some(deed) = self.draw_deed().filter(is_enabled) {
                    self.act(deed)?;
                }
            }
            // The last step may have been a restart or an operator's request.
            self.aim_at_last_step()?;
            self.step()?;
            self.aim_at_last_step()?;
            self.issue_next_command()?;
            self.follow_adversary()?;
            self.late_messages()?;
            self.operators_at_work()?;
            self.straggle()?;
            self.compete()?;
            self.readmit_soon()?;
            self.aim()?;
            self.follow_plan(self.cluster.steps())?;
        }
        self.log.rarity = None;
        self.dismiss_adversary()?;
        self.follow_plan(u32::MAX)?;
        self.deliver_all_late()
    }

    /// A crash at the worst moment: right after a step that writes, sends or answers, or half-way through its sends.
    fn aim(&mut self) -> Result<(), Finding<P>> {
        let Some((node, sends)) = self.log.eventful.take() else { return Ok(()) };
        if self.aimed_ppm == 0 || !self.stream.chance(self.aimed_ppm) || !self.may_crash() {
            return Ok(());
        }
        let unsynced = match self.stream.between(0, 3) {
            0 => Unsynced::Torn,
            1 => Unsynced::Kept,
            _ => Unsynced::Lost,
        };
        let unsent = if sends > 0 && self.stream.chance(500_000) {
            self.stream.between(1, u64::from(sends)) as u16
        } else {
            0
        };
        self.crash_between_sends(node, unsynced, unsent)?;
        // Half of them come back before anything else happens, so that a start can be hit as well.
        if self.faults.chaos.restart > 0 && self.stream.chance(500_000) {
            self.act(Intervention::Restart { node })?;
        }
        Ok(())
    }

    /// Crashes the node of the last step. If `unsent` is not 0, either that many of its last messages are lost, or any subset.
    fn crash_between_sends(
        &mut self,
        node: NodeId,
        unsynced: Unsynced,
        unsent: u16,
    ) -> Result<(), Finding<P>> {
        let sent = self.log.outbox.sent.clone();
        let splits =
            unsent > 0 && sent.len() > 1 && self.swarm.splits_broadcasts && self.swarm.stream.chance(500_000);
        if splits {
            self.split_broadcast(&sent)?;
        }
        self.act(Intervention::Crash { node, unsynced, unsent: if splits { 0 } else { unsent } }).map(drop)
    }

    /// Whether the cluster is excused from serving clients. Only an injected disk fault excuses it: without one, a node
    /// that keeps out is a bug.
    fn is_crippled(&self) -> bool {
        let is_harmed = |node| self.cluster.host(node).is_some_and(|host| host.disk.harms() > 0);
        P::is_crippled(&self.cluster) && self.nodes().any(is_harmed)
    }

    fn may_crash(&self) -> bool {
        let Some(chaos) = self.cluster.chaos() else { return false };
        let down = self.nodes().filter(|node| self.cluster.node(*node).is_none()).count();
        chaos.crash > 0 && down < usize::from(chaos.victims_max)
    }

    /// What chaos does not do by itself: operators at work, other networks, and crashes that keep or lose
    /// all that was not synced.
    fn draw_deed(&mut self) -> Option<InterventionOf<P>> {
        use Intervention as I;
        let setup = self.cluster.setup().clone();
        let node = NodeId(self.stream.between(0, u64::from(setup.nodes) - 1) as u16);
        let other = NodeId(self.stream.between(0, u64::from(setup.nodes) - 1) as u16);
        match self.stream.between(0, 7) {
            0 if !self.faults.networks.is_empty() => {
                Some(I::Network { options: self.faults.draw_network(&setup, &mut self.stream) })
            }
            1 => {
                let options = self.faults.draw_network(&setup, &mut self.stream);
                let (from, to) = (Address::Node(node), Address::Node(other));
                Some(I::Link { from, to, options: Some(options) }).filter(|_| self.faults.asynchronous)
            }
            2 => {
                // Whoever leads is the one whose crash hurts.
                let node = self.cluster.leader().filter(|_| self.stream.chance(500_000)).unwrap_or(node);
                let unsynced = if self.stream.chance(500_000) { Unsynced::Lost } else { Unsynced::Kept };
                Some(I::Crash { node, unsynced, unsent: 0 }).filter(|_| self.may_crash())
            }
            3 if self.faults.asynchronous => {
                let pending: Vec<_> = self
                    .cluster
                    .queue()
                    .in_order_where(|entry| match entry.event {
                        Event::Message(_) => true,
                        Event::Timer { node, timer } => {
                            self.cluster.running_timer(node, timer, entry.id).is_some()
                        }
                        _ => false,
                    })
                    .into_iter()
                    .map(|entry| entry.id)
                    .collect();
                let last = pending.len().checked_sub(1)? as u64;
                pending
                    .get(self.stream.between(0, last) as usize)
                    .map(|event| I::DeliverNow { event: *event })
            }
            4 if self.faults.asynchronous && self.faults.chaos.cut > 0 && setup.clients > 0 => {
                let client = ClientId(self.stream.between(0, u64::from(setup.clients) - 1) as u16);
                let (from, to) = (Address::Node(node), Address::Client(client));
                Some(I::Cut { from, to, both_ways: self.stream.chance(500_000) })
            }
            5 | 6 => {
                let operation = self.operation_for(node)?;
                Some(I::Operation { node, operation })
            }
            _ => self.draw_remedy(),
        }
    }

    /// Where disks are lost again and again, an operator is quick to let nodes back in: the next loss has to wait for that.
    fn readmit_soon(&mut self) -> Result<(), Finding<P>> {
        if self.faults.chaos.disks_out_max > 0
            && self.stream.chance(30_000)
            && let Some(remedy) = self.draw_remedy()
        {
            self.act(remedy)?;
        }
        Ok(())
    }

    /// What an operator might ask of a node.
    fn operation_for(&mut self, node: NodeId) -> Option<P::Operation> {
        self.cluster.node(node)?.draw_operation(self.cluster.setup(), &mut self.stream)
    }

    /// What an operator does about the first node that keeps out.
    fn draw_remedy(&self) -> Option<InterventionOf<P>> {
        self.nodes().find_map(|node| Some((node, self.remedy_of(node)?))).map(|(_, act)| act)
    }

    fn remedy_of(&self, node: NodeId) -> Option<InterventionOf<P>> {
        let process = self.cluster.node(node)?;
        let operation = process.remedy().filter(|_| process.lane().standing == Standing::Out)?;
        Some(Intervention::Operation { node, operation })
    }

    // ---- the second phase ----

    fn repair(&mut self) -> Result<(), Finding<P>> {
        self.log.counts_faults = false;
        let links: Vec<_> = self.cluster.network().links_of_their_own().collect();
        for (from, to) in links {
            self.act(Intervention::Link { from, to, options: None })?;
        }
        for act in repairs(&self.cluster) {
            self.act(act)?;
        }
        for node in self.nodes() {
            if let Some(remedy) = self.remedy_of(node) {
                self.act(remedy)?;
            }
        }
        Ok(())
    }

    /// Impairs as many nodes as the protocol says that it tolerates. Returns the reason if it impairs none.
    fn impair(&mut self, plan: Plan) -> Result<Option<&'static str>, Finding<P>> {
        let Tolerance { down, slow, unheard, deaf } = P::tolerance(self.cluster.setup());
        if down.max(slow).max(unheard).max(deaf) == 0 {
            return Ok(Some("with this setup, the protocol needs every node to serve all clients"));
        }
        if self.is_crippled() {
            return Ok(Some(CRIPPLED));
        }
        // A node that has yet to come back counts as impaired, and whoever never comes back takes a place for good.
        let is_out = |bench: &Self, node| bench.cluster.node(node).is_none_or(P::is_out);
        let deadline_us = self.cluster.now_us() + plan.patience_us / 4;
        let steps_max = self.cluster.steps() + PHASE_STEPS_MAX / 8;
        let busy_until = self.cluster.steps() + BUSY_STEPS_MAX;
        let workload = self.cluster.workload();
        let mut is_busy = true;
        while self.nodes().any(|node| is_out(self, node))
            && self.cluster.now_us() < deadline_us
            && self.cluster.steps() < steps_max
        {
            if is_busy && self.cluster.steps() > busy_until {
                is_busy = false;
                self.act(Intervention::Workload { workload: None })?;
            }
            match self.step() {
                Err(Finding::Stopped(Problem::AtRest)) => break,
                other => other?,
            }
        }
        if !is_busy {
            self.act(Intervention::Workload { workload })?;
        }
        let out = self.nodes().filter(|node| is_out(self, *node)).count() as u16;
        let kind = self.stream.between(0, 3);
        let most = match kind {
            0 => down,
            1 => slow,
            2 => unheard,
            _ => deaf,
        };
        // If this kind of failure is not tolerated, crash nodes rather than skip the phase.
        let (kind, most) = if most == 0 { (0, down) } else { (kind, most) };
        let Some(most) = most.checked_sub(out).filter(|most| *most > 0) else {
            return Ok(Some("the protocol tolerates no failures beyond the nodes that have not recovered"));
        };
        let count = self.stream.between(1, u64::from(most)) as u16;
        // Whoever leads is the one whose absence hurts; the others follow around the ring.
        let first = match self.cluster.leader().filter(|_| self.stream.chance(500_000)) {
            Some(leader) => leader.0,
            None => self.stream.between(0, u64::from(self.cluster.setup().nodes) - 1) as u16,
        };
        let nodes = self.cluster.setup().nodes;
        let around = (0..nodes).map(|by| NodeId((first + by) % nodes)).filter(|node| !is_out(self, *node));
        let around = around.filter(|node| P::may_impair(*node, self.cluster.setup()));
        let chosen: Vec<NodeId> = around.take(usize::from(count)).collect();
        for node in chosen {
            self.impair_one(node, kind)?;
        }
        Ok(None)
    }

    fn impair_one(&mut self, node: NodeId, kind: u64) -> Result<(), Finding<P>> {
        use Intervention as I;
        if kind == 0 {
            return self.act(I::Crash { node, unsynced: Unsynced::Torn, unsent: 0 }).map(drop);
        }
        if kind == 1 {
            let options = DiskOptions { sync_us_min: SLOW_US, sync_us_max: SLOW_US };
            self.act(I::Disk { node: Some(node), options })?;
        }
        let slow = LinkOptions { latency_us_min: SLOW_US, ..LinkOptions::default() };
        let others: Vec<NodeId> = self.nodes().filter(|other| *other != node).collect();
        for other in others {
            let (node, other) = (Address::Node(node), Address::Node(other));
            match kind {
                1 => {
                    self.act(I::Link { from: node, to: other, options: Some(slow) })?;
                    self.act(I::Link { from: other, to: node, options: Some(slow) })?;
                }
                2 => drop(self.act(I::Cut { from: node, to: other, both_ways: false })?),
                _ => drop(self.act(I::Cut { from: other, to: node, both_ways: false })?),
            }
        }
        Ok(())
    }

    fn make_progress(&mut self, plan: Plan, property: &'static str) -> Result<(), Finding<P>> {
        let is_idle = self.cluster.setup().clients == 0 || plan.progress == 0;
        let crippled = self.is_crippled().then_some(CRIPPLED);
        if let Some(reason) = crippled.or(is_idle.then_some("no client has a command to complete")) {
            self.audit.skipped(property, reason);
            return Ok(());
        }
        self.audit.checked(property);
        let before = self.log.served.clone();
        let clients = self.cluster.setup().clients;
        let unserved = |log: &Log<P>| {
            let served = |all: &[u64], client: ClientId| all.get(client.index()).copied().unwrap_or(0);
            (0..clients).map(ClientId).find_map(|client| {
                let answered = served(&log.served, client) - served(&before, client);
                (answered < plan.progress).then_some((client, answered))
            })
        };
        let deadline_us = self.cluster.now_us() + plan.patience_us;
        let steps_max = self.cluster.steps() + PHASE_STEPS_MAX;
        while let Some((client, answered)) = unserved(&self.log) {
            if self.cluster.now_us() > deadline_us || self.cluster.steps() > steps_max {
                let all = self.log.served.iter().sum::<u64>() - before.iter().sum::<u64>();
                if all >= plan.progress * u64::from(clients) && P::may_pass_over(self.cluster.setup()) {
                    return Ok(());
                }
                return Err(Finding::NoProgress { client, answered });
            }
            self.step()?;
        }
        Ok(())
    }

    // ---- the third phase ----

    fn come_to_rest(&mut self, plan: Plan) -> Result<(), Finding<P>> {
        if self.expected.agreement {
            self.audit.checked(audit::CONVERGENCE);
        } else {
            self.audit.skipped(audit::CONVERGENCE, "with these options, replicas may never agree");
        }
        self.act(Intervention::Workload { workload: None })?;
        let deadline_us = self.cluster.now_us() + plan.patience_us;
        // Who is thousands of entries behind may be sent them one by one, and in another order than they were sent.
        let steps_max = self.cluster.steps() + 2 * PHASE_STEPS_MAX;
        loop {
            let waits = self.cluster.clients().iter().find(|client| client.outstanding.is_some());
            let unsettled = match waits {
                Some(client) if !self.is_crippled() => {
                    Some(format!("{} is still waiting for a response", client.id))
                }
                _ => {
                    let differing = || P::differing(&self.cluster).filter(|_| self.expected.agreement);
                    P::unsettled(&self.cluster).or_else(differing)
                }
            };
            let Some(unsettled) = unsettled else { return Ok(()) };
            if self.cluster.now_us() > deadline_us || self.cluster.steps() > steps_max {
                return Err(Finding::Unsettled(unsettled));
            }
            match self.step() {
                Err(Finding::Stopped(Problem::AtRest)) => return Err(Finding::Unsettled(unsettled)),
                other => other?,
            }
        }
    }
}
