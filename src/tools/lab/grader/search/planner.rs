//! Draws a seed's plan: its style, its cluster, and the order of its requests and faults.

mod faults;
mod long;
mod majorities;
mod retries;
mod schedules;
mod transactions;
mod turns;

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_sim::{ClusterSetup, Intervention, LinkOptions, limits};
use serde::Serialize;

use self::faults::Fault;
use super::dice::Dice;
use super::plan::{Activity, Anchor, Fate, Filter, MS, Move, Plan, Release, Selection, Style, Target, Until};
use super::requests::{Intent, Requests};
use crate::options::{Options, Workload};
use crate::presets;

/// The numbers of the dice that draw a plan. Those of its moves follow.
pub(super) const PLANNER_DICE: usize = 2;
/// The seed of the run without faults.
const CALM_SEED: u64 = 1;
const CLIENTS_PER_NODE: u16 = 3;
/// The systematic search reorders only the first messages of its case.
const REORDERED_MAX: u32 = 24;
/// Time for an election and its retry.
const ELECTION_US: u64 = 650 * MS;
/// Time for an operation on a slow disk, or for a retry.
const OPERATION_US: u64 = 120 * MS;
/// Time for an operation without faults. It is below common timeouts, so held messages still matter after it.
const ROUND_US: u64 = 30 * MS;

struct Planner {
    workload: Workload,
    nodes: u16,
    dice: Dice,
    requests: Requests,
    /// A run uses only a few kinds, so that they do not mask each other (Groce et al., *Swarm Testing*, 2012).
    faults: Vec<Fault>,
    moves: Vec<Move>,
}

/// The styles that consecutive seeds take.
fn styles(workload: Workload) -> &'static [Style] {
    use Style::{
        Long, Outage, Quorums as Q, Recovery as C, Rounds as R, SplitBrain as B, Sweep as S, Systematic,
        Tactics,
    };
    match workload {
        // Only the first decision matters.
        Workload::Paxos => &[Systematic, Q, R, Q, B, Q, Q, S, Q, S, Q, R, Q, Q, Q, S, Q, Q, S, Q, Q, Tactics],
        Workload::Register => &[Systematic, Q, R, Q, B, Q, S, Long, Q, S, R, Q, S, Q, R, Q, S, Tactics],
        Workload::Election => &[Systematic, R, B, Q, S, S, Q, R, Q, R, S, R, Tactics],
        Workload::Replication | Workload::Kv => {
            &[Systematic, R, B, Long, S, Q, R, B, S, S, Long, R, B, S, R, Tactics]
        }
        Workload::Commit | Workload::Saga => {
            &[Systematic, R, C, R, C, R, C, Long, R, C, R, C, S, C, R, C, R, Tactics]
        }
        Workload::UniqueIds => &[R, R, Long, C, R],
        // Its channels are FIFO.
        Workload::Snapshot => &[R, R, R, R, R, Long],
        Workload::Broadcast => &[Systematic, R, R, Long, R, B, Outage, R],
        _ => &[Systematic, R, R, Long, R, B, R, R],
    }
}

/// A seed's style, and how many lower seeds have the same one.
fn style_of(workload: Workload, seed: u64) -> (Style, u64) {
    let cycle = styles(workload);
    let (earlier, rest) = cycle.split_at((seed % cycle.len() as u64) as usize);
    let style = rest.first().copied().filter(|_| seed != CALM_SEED).unwrap_or(Style::Calm);
    let count = |styles: &[Style]| styles.iter().filter(|it| **it == style).count() as u64;
    (style, seed / cycle.len() as u64 * count(cycle) + count(earlier))
}

/// A workload has schedules of at most one family.
fn schedule_count(workload: Workload) -> u64 {
    (schedules::all(workload).len() + transactions::all(workload).len()) as u64
}

/// Where a search continues after a seed. It sweeps each schedule only once, although other seeds have other timings.
#[derive(Clone, Copy, Serialize)]
pub(in crate::grader) struct Next {
    seed: Option<u64>,
    /// A search does not pass while there is one.
    sweep: Option<u64>,
}

pub(super) fn next(workload: Workload, seed: u64) -> Next {
    let schedules = schedule_count(workload);
    let later = (1..=styles(workload).len() as u64).filter_map(|offset| seed.checked_add(offset));
    let is_sweep = |seed: &u64| style_of(workload, *seed).0 == Style::Sweep;
    let mut later = later.filter(|seed| !is_sweep(seed) || style_of(workload, *seed).1 < schedules);
    Next { seed: later.clone().next(), sweep: later.find(is_sweep) }
}

pub(super) fn draw(options: Options, seed: u64) -> Plan {
    let workload = options.workload;
    let (style, index) = style_of(workload, seed);
    let position = (index % schedule_count(workload).max(1)) as usize;
    let schedule =
        (style == Style::Sweep).then(|| schedules::all(workload).into_iter().nth(position)).flatten();
    let mut dice = Dice::new(seed, 0);
    let nodes = match style {
        Style::Calm | Style::Systematic => 3,
        Style::Sweep => schedule.as_ref().map_or(3, schedules::Schedule::nodes),
        _ if workload.is_raft() => dice.one_of([3, 3, 5]),
        Style::Quorums if dice.percent(50) => 3,
        Style::Recovery if workload == Workload::UniqueIds => dice.one_of([3, 5, 5]),
        Style::SplitBrain => dice.one_of([3, 4, 5]),
        Style::Outage => dice.one_of([4, 5, 5]),
        _ => dice.one_of([3, 3, 3, 3, 3, 3, 4, 5]),
    };
    let mut setup = ClusterSetup { nodes, clients: nodes * CLIENTS_PER_NODE, ..presets::base(options) };
    if style == Style::Sweep {
        // A turn may leave several requests without a response.
        setup.clients = limits::CLIENTS_MAX;
    }
    if matches!(style, Style::Quorums | Style::Sweep) || style == Style::Rounds && dice.percent(40) {
        // More happens within one timeout, and within one tick of `Date.now()`.
        setup.network = LinkOptions { latency_us_min: MS, jitter_us_mean: MS / 2, ..setup.network };
    }
    // Every order is one of the same case.
    let case_seed = if style == Style::Systematic { CALM_SEED } else { seed };
    let requests = Requests::new(workload, nodes, Dice::new(case_seed, 1));
    let faults = Fault::draw(workload, &mut dice);
    let mut planner = Planner { workload, nodes, dice, requests, faults, moves: Vec::new() };
    match style {
        Style::Calm => planner.load(20),
        Style::Systematic => planner.systematic(index),
        Style::Rounds => planner.rounds(),
        Style::Quorums => planner.quorums(),
        Style::SplitBrain => planner.split_brain(),
        Style::Sweep => {
            planner.requests.use_one_key();
            schedule.iter().for_each(|it| planner.follow(it));
            transactions::all(workload).get(position).into_iter().for_each(|it| planner.transact(it));
        }
        Style::Recovery => planner.recovery(),
        Style::Outage => planner.outage(),
        Style::Long => planner.long(),
        Style::Tactics => {
            planner.moves.push(Move::StartTactics);
            planner.load(if workload == Workload::Paxos { 3 } else { 25 });
        }
    }
    planner.finish(style);
    Plan { style, setup, seed: case_seed, moves: planner.moves }
}

/// The subsets of `0..REORDERED_MAX`, smallest first, by the combinatorial number system.
fn nth_subset(index: u64) -> Vec<u32> {
    let binomial = |n: u32, k: u32| {
        (0..k).fold(1, |product, i| product * u64::from(n.saturating_sub(i)) / u64::from(i + 1))
    };
    let mut index = index % (1 << REORDERED_MAX);
    let mut size = 0;
    while index >= binomial(REORDERED_MAX, size) {
        index -= binomial(REORDERED_MAX, size);
        size += 1;
    }
    let next = |left| {
        let member = (0..REORDERED_MAX).rfind(|n| binomial(*n, left) <= index).unwrap_or(0);
        index -= binomial(member, left);
        member
    };
    (1..=size).rev().map(next).collect()
}

impl Planner {
    fn wait(&mut self, until: Until, max_us: u64) {
        self.moves.push(Move::Wait { until, max_us });
    }

    fn wait_for_leader(&mut self) {
        if self.workload.is_raft() {
            self.wait(Until::Led, ELECTION_US);
        }
    }

    fn any_node(&mut self) -> Target {
        Anchor::First.plus(self.dice.below(self.nodes))
    }

    /// A node that serves requests.
    fn server(&mut self) -> Target {
        match self.workload {
            Workload::Replication | Workload::Kv if self.dice.percent(92) => {
                self.dice.one_of([Anchor::Leader, Anchor::Leader, Anchor::OldLeader]).plus(0)
            }
            Workload::Commit | Workload::Saga | Workload::Snapshot if self.dice.percent(30) => {
                Anchor::First.plus(0)
            }
            _ => self.any_node(),
        }
    }

    /// Where a request depends on its node, the target is anchored at the first one.
    fn request(&mut self, target: Target, intent: Intent) {
        let request = self.requests.next(NodeId(target.offset % self.nodes), intent);
        self.moves.extend(request.map(|request| Move::Request { target, request }));
    }

    /// One to three simultaneous requests, often at one node.
    fn request_some(&mut self, intent: Intent) {
        let mut target = self.server();
        for _ in 0..self.dice.one_of([1, 1, 1, 2, 2, 3]) {
            self.request(target, intent);
            if self.dice.percent(60) {
                target = self.server();
            }
        }
    }

    fn read_everywhere(&mut self) {
        (0..self.nodes).for_each(|node| self.request(Anchor::First.plus(node), Intent::Read));
        self.wait(Until::Served, OPERATION_US);
    }

    fn load(&mut self, rounds: u16) {
        for _ in 0..rounds {
            self.wait_for_leader();
            self.request_some(Intent::Any);
            self.wait(
                if self.workload == Workload::Election { Until::Deadline } else { Until::Served },
                2 * ROUND_US,
            );
        }
    }

    /// Holds a set of messages until all others have arrived (Emmi, Qadeer and Rakamarić, *Delay-Bounded Scheduling*, 2011).
    fn systematic(&mut self, index: u64) {
        if self.workload != Workload::Election {
            self.wait_for_leader();
        }
        let held = nth_subset(index);
        self.moves.extend(
            held.iter().map(|it| Move::Filter(Filter { selection: Selection::Nth(*it), fate: Fate::Hold })),
        );
        for node in [0, 2] {
            match self.workload {
                Workload::Election => self.moves.push(Move::Timeout(Anchor::First.plus(node))),
                Workload::Replication | Workload::Kv => self.request(Anchor::Leader.plus(0), Intent::Update),
                _ => self.request(Anchor::First.plus(node), Intent::Update),
            }
        }
        for node in [1, 0] {
            self.wait(Until::Quiet, ROUND_US);
            self.request(Anchor::First.plus(node), Intent::Any);
        }
        for _ in held {
            self.wait(Until::Quiet, ROUND_US);
            self.moves.push(Move::Release(Release::One));
        }
    }

    /// Each round arranges faults, sends requests, and strikes at a step of the program.
    fn rounds(&mut self) {
        let rounds = match self.workload {
            Workload::Paxos => 2 + self.dice.below(3),
            _ => 3 + self.dice.below(7),
        };
        if self.dice.percent(70) {
            self.prepare();
        }
        for _ in 0..rounds {
            if self.workload != Workload::Election && self.dice.percent(75) {
                self.wait_for_leader();
            }
            for _ in 0..self.dice.below(3) {
                self.arrange();
            }
            self.start_round();
            self.wait_for_step();
            if self.dice.percent(65) {
                self.strike();
            }
            self.pause();
            self.repair_some();
        }
    }

    fn start_round(&mut self) {
        if self.workload == Workload::Election || self.workload.is_raft() && self.dice.percent(25) {
            for _ in 0..self.dice.below(3) {
                let target = self.any_node();
                self.moves.push(Move::Timeout(target));
            }
        }
        if self.workload != Workload::Election || self.dice.percent(20) {
            self.request_some(Intent::Any);
        }
    }

    fn wait_for_step(&mut self) {
        let count = self.dice.magnitude(8).into();
        match self.dice.below(4) {
            0 => self.wait(Until::Steps(Activity::Sends, count), OPERATION_US),
            1 if self.workload.has_restarts() => {
                self.wait(Until::Steps(Activity::Appends, count), OPERATION_US)
            }
            _ if self.workload == Workload::Election => {
                self.wait(Until::Steps(Activity::Sends, count), ELECTION_US)
            }
            _ => self.wait(Until::Steps(Activity::Responds, 1), 2 * OPERATION_US),
        }
    }

    fn pause(&mut self) {
        let time_us =
            self.dice.duration_us(if self.workload.is_raft() { ELECTION_US } else { 3 * OPERATION_US });
        match self.dice.below(6) {
            // It outlasts a limit on retries.
            _ if self.dice.percent(if self.workload.has_restarts() { 2 } else { 5 }) => {
                self.wait(
                    Until::Deadline,
                    if self.workload.is_raft() { 2 * ELECTION_US } else { 30 * time_us },
                );
                self.read_everywhere();
            }
            // Only reads tell a monitor what a node has seen.
            0 | 1 if matches!(self.workload, Workload::Crdt | Workload::Causal | Workload::Broadcast) => {
                self.read_everywhere()
            }
            0 => {}
            1 => self.wait(Until::Delivered, ROUND_US),
            2 | 3 => self.wait(Until::Quiet, OPERATION_US),
            _ => self.wait(Until::Deadline, time_us),
        }
    }

    /// The survivors may all be far apart in whatever topology the program has chosen.
    fn outage(&mut self) {
        let count = 2 + self.dice.below(self.nodes - 3);
        for node in self.dice.subset(NodeSet::all(self.nodes), count).iter() {
            self.load(1);
            self.crash(Anchor::First.plus(node.0));
        }
        (0..self.nodes).for_each(|node| self.request(Anchor::First.plus(node), Intent::Update));
        self.wait(Until::Served, OPERATION_US);
    }

    /// Looks for harm at once, and in some runs also after the deadlines. Waiting for those takes most of a run's steps.
    fn finish(&mut self, style: Style) {
        if style == Style::Sweep {
            // The nodes that the last turn left down stay down, so no other node can repair its majority.
            return self.probe_everywhere();
        }
        if style == Style::Quorums && self.dice.percent(90) {
            return;
        }
        let all = NodeSet::all(self.nodes);
        let has_restarts = self.workload.has_restarts();
        if style != Style::Calm {
            self.moves.extend([Move::ClearFilters, Move::Apply(Intervention::Heal)]);
            self.moves.extend(has_restarts.then_some(Move::Restart(all)));
            self.moves.push(Move::Release(Release::All));
            self.wait(Until::Quiet, ROUND_US);
            self.wait_for_leader();
            self.read_everywhere();
        }
        let share = match self.workload {
            _ if matches!(style, Style::Calm | Style::Long | Style::Outage) => 100,
            Workload::Paxos | Workload::Register => 10,
            Workload::Election | Workload::Replication | Workload::Kv => 25,
            _ => 50,
        };
        if !self.dice.percent(share) {
            return;
        }
        // The others must manage without it.
        if style != Style::Calm && has_restarts && self.dice.percent(25) {
            let target = self.victim();
            self.crash(target);
        }
        self.probe_everywhere();
    }

    fn probe_everywhere(&mut self) {
        for node in NodeSet::all(self.nodes).iter() {
            self.moves
                .extend(self.requests.probes(node).into_iter().map(|request| Move::Probe { node, request }));
        }
    }
}
