//! Applies a plan's moves to a running cluster, and records them as a scenario's interventions.

use lamplight_check::FaultModel;
use lamplight_check::adversary::Adversary;
use lamplight_protocol::{NodeId, Standing, Watched};
use lamplight_scenario::Scenario;
use lamplight_sim::step::{Body, Event};
use lamplight_sim::{Address, Cluster, Doer, Intervention, Scratch, Unsynced};

use super::dice::Dice;
use super::filters::{Filters, Sent};
use super::observer::Observer;
use super::plan::{Act, Activity, Anchor, CRASHES_MAX, MS, Move, Reboots, Release, SLOW_DISK, Target, Until};
use super::strikes::{Strike, Striker};
use crate::node::Foreign;
use crate::request::Request;

/// The moves end here, so that a talkative program leaves steps for the probes, and a failure fits in a link.
const STEPS_MAX: u32 = 4_000;
const TACTIC_INTERVENTIONS_MAX: usize = 60;
/// Raft's longest election timeout. A longer stall could make a node miss a deadline.
const STALL_US_MAX: u64 = 300 * MS;

pub(super) struct Player {
    pub scenario: Scenario<Foreign>,
    pub cluster: Cluster<Foreign>,
    pub observer: Observer,
    pub striker: Striker,
    /// Whether the simulator has reached one of its limits.
    pub is_full: bool,
    scratch: Scratch<Foreign>,
    filters: Filters,
    reboots: Option<(Reboots, Dice)>,
    questions: Vec<(NodeId, Request)>,
    focus: NodeId,
    mark: NodeId,
    /// The term of the last campaign that was waited for.
    term: u64,
}

impl Player {
    /// Starts the nodes.
    pub(super) fn new(scenario: Scenario<Foreign>, strike: Option<Strike>) -> Player {
        let mut player = Player {
            cluster: Cluster::new(scenario.setup.clone(), scenario.seed),
            scenario,
            observer: Observer::default(),
            striker: Striker::new(strike),
            is_full: false,
            scratch: Scratch::default(),
            filters: Filters::default(),
            reboots: None,
            questions: Vec::new(),
            focus: NodeId(0),
            mark: NodeId(0),
            term: 0,
        };
        player.nodes().for_each(|_| player.step());
        player
    }

    fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.scenario.setup.nodes).map(NodeId)
    }

    pub(super) fn has_ended(&self) -> bool {
        self.is_full || self.cluster.monitor().violated().is_some()
    }

    fn is_playing(&self) -> bool {
        !self.has_ended() && self.cluster.steps() < STEPS_MAX
    }

    pub(super) fn play(&mut self, next: &Move, mut dice: Dice) {
        let nodes = self.scenario.setup.nodes;
        match *next {
            // The probes need the nodes, even if the other moves were cut short.
            Move::Restart(nodes) => self.apply(nodes.iter().map(|node| Intervention::Restart { node })),
            _ if !self.is_playing() => {}
            Move::Request { target, ref request } => self.request(self.resolve(target), request),
            Move::Probe { .. } => {}
            Move::FillLog { node, ref requests, max_us } => self.fill_log(node, requests, max_us),
            Move::Wait { until, max_us } => self.wait(until, max_us),
            Move::Apply(ref act) => self.apply([act.clone()]),
            Move::Crash { target, unsynced, unsent } => {
                self.apply([Intervention::Crash { node: self.resolve(target), unsynced, unsent }]);
            }
            Move::Reboots(reboots) => self.reboots = Some((reboots, dice)),
            Move::Isolate { target, count } => {
                let first = self.resolve(target).0;
                let group = (first..first + count).map(|node| NodeId(node % nodes)).collect();
                self.apply([Intervention::Partition { groups: vec![group] }]);
            }
            Move::Timeout(target) => {
                let timers =
                    self.cluster.host(self.resolve(target)).into_iter().flat_map(|host| &host.timers);
                let next = timers
                    .min_by_key(|it| it.due_us)
                    .filter(|it| it.due_us <= self.cluster.now_us() + STALL_US_MAX);
                self.apply(next.map(|timer| Intervention::Choose { event: timer.event }));
                self.filter();
            }
            Move::SlowDisk(target) => {
                self.apply([Intervention::Disk { node: Some(self.resolve(target)), options: SLOW_DISK }])
            }
            Move::Mark(target) => self.mark = self.resolve(target),
            Move::Filter(filter) => {
                let ends = filter.selection.ends().map(|end| end.map(|target| self.resolve(target)));
                self.filters.add(filter, ends, dice);
            }
            Move::AskDuringSync { node, ref requests } => {
                self.questions = requests.iter().map(|it| (node, it.clone())).collect()
            }
            Move::ForgetKinds => self.observer.forget_kinds(),
            Move::Reach(moment) => {
                let late = self.striker.reach(moment);
                late.into_iter().for_each(|message| self.deliver(message));
            }
            Move::CrashPoints(points) => self.striker.set_crash_points(points),
            Move::ClearFilters => {
                self.filters.clear();
                self.reboots = None;
                self.questions.clear();
            }
            Move::Release(which) => {
                let releases = self.filters.release(which, &mut dice);
                self.apply(releases);
            }
            Move::StartTactics => {
                let mut model = FaultModel::asynchronous(nodes);
                // Only one task allows pauses.
                model.chaos.pause = 0;
                self.observer.tactics = Adversary::draw(&model, nodes, TACTIC_INTERVENTIONS_MAX, dice.0);
            }
        }
    }

    /// Ends every fault, apart from crashes: a plan says which nodes return.
    pub(super) fn repair(&mut self) {
        let setup = self.scenario.setup.clone();
        let mut repairs = self.observer.tactics.take().map(Adversary::finish).unwrap_or_default();
        repairs.extend(self.filters.release(Release::All, &mut Dice::new(0, 0)));
        self.apply(repairs);
        let links = self.cluster.network().links_of_their_own();
        let mut repairs =
            Vec::from_iter(links.map(|(from, to)| Intervention::Link { from, to, options: None }));
        if self
            .nodes()
            .any(|node| self.cluster.host(node).is_some_and(|host| host.disk.options() != setup.disk))
        {
            repairs.push(Intervention::Disk { node: None, options: setup.disk });
        }
        repairs.push(Intervention::Heal);
        self.apply(repairs);
    }

    /// Runs without faults until the scripted requests have ended.
    pub(super) fn run_script(&mut self) {
        let end_us = self.scenario.setup.script.last().map_or(0, |it| it.at_us);
        while !self.has_ended() && (self.cluster.now_us() <= end_us || !self.is_met(Until::Served)) {
            self.step();
            self.observer.sent.clear();
        }
    }

    fn resolve(&self, Target { anchor, offset }: Target) -> NodeId {
        let cluster = &self.cluster;
        let nodes = cluster.setup().nodes;
        let anchor = match anchor {
            Anchor::First => Some(NodeId(0)),
            Anchor::Mark => Some(self.mark),
            Anchor::Focus => None,
            Anchor::Bystander => {
                let is_asked =
                    |node| cluster.clients().iter().any(|it| it.target == node && it.outstanding.is_some());
                (1..=nodes)
                    .map(|offset| NodeId((self.focus.0 + offset) % nodes))
                    .find(|node| !is_asked(*node))
            }
            Anchor::Leader => cluster.leader(),
            Anchor::OldLeader => {
                let lanes =
                    (0..nodes).map(NodeId).filter_map(|node| Some((node, cluster.node(node)?.lane())));
                lanes
                    .filter(|(_, lane)| lane.standing == Standing::Leader)
                    .min_by_key(|(_, lane)| lane.era)
                    .map(|it| it.0)
            }
        };
        NodeId((anchor.unwrap_or(self.focus).0 + offset) % nodes.max(1))
    }

    /// Does nothing if the node is down, or if all its clients are busy.
    fn request(&mut self, node: NodeId, request: &Request) {
        let mut clients = self.cluster.clients().iter().filter(|_| self.cluster.node(node).is_some());
        let idle = clients.find(|it| it.target == node && it.outstanding.is_none() && it.waiting.is_empty());
        self.focus = node;
        self.apply(idle.map(|it| Intervention::Command { client: it.id, command: request.body() }));
    }

    fn fill_log(&mut self, node: NodeId, requests: &[Request], max_us: u64) {
        for request in requests {
            self.request(node, request);
            self.wait(Until::Does(node, Activity::Responds), max_us);
            if self.cluster.node(node).and_then(|it| it.view().number("snapshot")) > Some(0) {
                return;
            }
            self.wait(Until::Delivered, max_us);
        }
    }

    /// Delivers a held message, also across a partition.
    fn deliver(&mut self, Sent { event, from, to, .. }: Sent) {
        if self.cluster.node(to).is_none() {
            return;
        }
        let is_cut = !self.can_reach(from, to);
        let (from, to) = (Address::Node(from), Address::Node(to));
        self.apply(is_cut.then_some(Intervention::Mend { from, to }));
        self.apply([Intervention::DeliverNow { event }]);
        self.apply(is_cut.then_some(Intervention::Cut { from, to, both_ways: true }));
        self.striker.has_struck = true;
        self.filter();
    }

    /// Skips those that are not possible, or that would change nothing.
    fn apply(&mut self, acts: impl IntoIterator<Item = Act>) {
        for act in acts {
            let step = self.cluster.steps();
            let is_skipped = match act {
                Intervention::Crash { .. } => {
                    self.observer.tally.counts.crashes == CRASHES_MAX && !self.striker.is_active()
                }
                Intervention::Heal => self.cluster.network().is_whole(),
                _ => false,
            };
            if !is_skipped
                && !self.has_ended()
                && self.cluster.intervene(&act, Doer::Person, &mut self.scratch, &mut self.observer).is_ok()
            {
                self.observer.tally.counts.add(&act);
                self.scenario.interventions.insert(step, act);
            }
        }
    }

    fn step(&mut self) {
        self.is_full |= self.cluster.step(&mut self.scratch, &mut self.observer).is_err();
    }

    fn wait(&mut self, mut until: Until, max_us: u64) {
        let deadline_us = self.cluster.now_us() + max_us;
        while self.is_playing()
            && !self.is_met(until)
            && self.pending().any(|(due_us, _)| due_us <= deadline_us)
        {
            self.step();
            if let (Until::Steps(activity, left), Some(node)) = (&mut until, self.observer.node)
                && self.observer.activities.contains(activity)
            {
                *left -= 1;
                self.focus = node;
            }
            let is_done = matches!(until, Until::Does(node, activity)
                if self.observer.node == Some(node) && self.observer.activities.contains(&activity));
            self.react();
            if is_done {
                break;
            }
        }
        if let Until::Campaigns { node, .. } = until {
            self.term = self.term.max(self.cluster.node(node).map_or(0, |it| it.lane().era));
        }
    }

    /// Applies the standing faults to the last step.
    fn react(&mut self) {
        let mut reboot = Vec::new();
        if let (Some(node), Some((Reboots { nodes, after, ppm, unsynced }, dice))) =
            (self.observer.node, &mut self.reboots)
            && nodes.contains(node)
            && self.observer.activities.contains(after)
            && dice.ppm(*ppm)
        {
            reboot = vec![
                Intervention::Crash { node, unsynced: *unsynced, unsent: 0 },
                Intervention::Restart { node },
            ];
        }
        let victim = self.striker.victim(&self.observer);
        let writer = self.observer.node.filter(|_| self.observer.activities.contains(&Activity::Appends));
        self.filter();
        self.apply(reboot);
        self.apply(victim.map(|node| Intervention::Crash { node, unsynced: Unsynced::Lost, unsent: 0 }));
        for (node, request) in
            Vec::from_iter(self.questions.iter().filter(|(node, _)| writer == Some(*node)).cloned())
        {
            self.request(node, &request);
        }
        if let Some(tactics) = &mut self.observer.tactics {
            tactics.begin(&self.cluster);
            // The tasks announce less than the built-in protocols survive.
            let is_to_itself = |event| matches!(self.cluster.queue().get(event).map(|it| &it.event), Some(Event::Message(it)) if it.from == it.to);
            let due = Vec::from_iter(tactics.due().into_iter().map(|act| match act {
                Intervention::Disk { node: Some(node), .. } => {
                    Intervention::Disk { node: Some(node), options: SLOW_DISK }
                }
                other => other,
            }));
            if due
                .iter()
                .any(|act| matches!(*act, Intervention::Duplicate { event, .. } if is_to_itself(event)))
            {
                self.observer.tactics = None;
                return;
            }
            self.apply(due);
        }
    }

    fn filter(&mut self) {
        let mut sent = std::mem::take(&mut self.observer.sent);
        sent.retain(|it| self.can_reach(it.from, it.to));
        let holds = self.striker.hold(&mut sent, self.cluster.queue().next_id());
        self.apply(holds);
        let acts = self.filters.apply(&sent, self.scenario.setup.nodes, self.cluster.queue().next_id());
        self.apply(acts);
    }

    fn can_reach(&self, from: NodeId, to: NodeId) -> bool {
        self.cluster.network().is_open(Address::Node(from), Address::Node(to))
    }

    fn is_met(&self, until: Until) -> bool {
        let cluster = &self.cluster;
        match until {
            Until::Deadline | Until::Does(..) => false,
            Until::Campaigns { node, is_rival } => {
                cluster.node(node).map(Foreign::lane).is_some_and(|lane| {
                    lane.standing == Standing::Leader
                        || lane.standing == Standing::Contender
                            && lane.era >= self.term.saturating_add((!is_rival).into())
                })
            }
            Until::Steps(_, left) => left == 0,
            Until::Served => {
                cluster.clients().iter().all(|it| it.outstanding.is_none() && it.waiting.is_empty())
            }
            Until::Quiet => self.pending().all(|(due_us, event)| {
                due_us > cluster.now_us() && matches!(event, Event::Timer { .. } | Event::Wake { .. })
            }),
            Until::Delivered => !self.pending().any(
                |(_, event)| matches!(event, Event::Message(it) if matches!(it.body, Body::Answer { .. })),
            ),
            Until::Led => cluster.leader().is_some_and(|leader| {
                let reached = self
                    .nodes()
                    .filter(|node| cluster.node(*node).is_some() && self.can_reach(leader, *node));
                2 * reached.count() > self.nodes().count()
            }),
        }
    }

    /// The events that will be steps, with their times. Stepping without one would skip to the probes.
    fn pending(&self) -> impl Iterator<Item = (u64, &Event<Foreign>)> {
        let cluster = &self.cluster;
        let steps = cluster.queue().iter().filter(|entry| match &entry.event {
            Event::Message(envelope) => !entry.held && !cluster.would_lose(entry.id, envelope),
            Event::Timer { node, timer } => cluster.running_timer(*node, *timer, entry.id).is_some(),
            Event::Wake { client, .. } => cluster.clients().get(client.index()).is_some_and(|it| {
                it.wakes_by(entry.id) && (it.outstanding.is_some() || !it.waiting.is_empty())
            }),
            Event::Sync { .. } | Event::Boot(_) => true,
            Event::Script(_) | Event::Chaos => false,
        });
        steps.map(|entry| (entry.due_us, &entry.event))
    }
}
