//! The stages of each tactic.

use std::collections::BTreeSet;

use super::{Adversary, PATIENCE_STEPS, Trigger};
use crate::faults::{FaultModel, PARKED_US, pick};
use crate::protocol::{Commands, Disposition, NodeId, Standing, Watched};
use crate::sim::cluster::body_code;
use crate::sim::step::{Body, Envelope, Event};
use crate::sim::{Address, Cluster, DiskOptions, EventId, Intervention as I, InterventionOf, Unsynced};

/// Syncs that outlast a round trip, so that a response that does not wait for one overtakes it.
const SLOW_DISK: DiskOptions = DiskOptions { sync_us_min: 15_000, sync_us_max: 60_000 };

/// A sequence of faults.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tactic {
    /// A leader is cut off from its peers. Its clients come back to it after its successor has served others.
    DeposedLeader,
    /// Many nodes lose power just after a response, and some of them restart first.
    PowerLoss,
    /// Bare majorities follow each other, and each has as few members of the last one as possible.
    ShiftingQuorums,
    /// A response is lost, or a message is copied. The retry or the copy arrives after background work.
    LateRetry,
}

impl Tactic {
    pub const ALL: [Tactic; 4] =
        [Tactic::DeposedLeader, Tactic::PowerLoss, Tactic::ShiftingQuorums, Tactic::LateRetry];

    /// Its name among the faults of a report.
    pub fn name(self) -> &'static str {
        match self {
            Tactic::DeposedLeader => "client at a deposed leader",
            Tactic::PowerLoss => "power loss after a response",
            Tactic::ShiftingQuorums => "shifting quorums",
            Tactic::LateRetry => "retry after background work",
        }
    }

    /// Whether it uses only faults that the protocol must survive.
    pub(super) fn fits(self, model: &FaultModel) -> bool {
        let chaos = &model.chaos;
        match self {
            Tactic::DeposedLeader => model.asynchronous && chaos.cut > 0 && chaos.delay > 0,
            Tactic::PowerLoss => chaos.crash > 0 && chaos.restart > 0 && chaos.victims_max > 0,
            Tactic::ShiftingQuorums => chaos.partition > 0,
            Tactic::LateRetry => model.asynchronous && chaos.drop > 0 && chaos.delay > 0,
        }
    }
}

impl<P: Watched + Commands> Adversary<P> {
    /// Returns `None`, and plans nothing, if the cluster offers no target now.
    pub(super) fn plan(&mut self, tactic: Tactic, cluster: &Cluster<P>) -> Option<()> {
        match tactic {
            Tactic::DeposedLeader => self.depose_leader(cluster)?,
            Tactic::PowerLoss => self.cut_power(cluster),
            Tactic::ShiftingQuorums => self.shift_quorums(cluster),
            Tactic::LateRetry => self.retry_late(cluster)?,
        }
        self.wait_a_while(8, Vec::new());
        Some(())
    }

    fn depose_leader(&mut self, cluster: &Cluster<P>) -> Option<()> {
        let nodes = self.shuffled_nodes(cluster);
        let standing = |node: &NodeId| cluster.node(*node).map(|process| process.lane().standing);
        // Without leaders, any replica can be left behind.
        let leader = *nodes.iter().find(|node| standing(node) == Some(Standing::Leader)).or(nodes.first())?;
        // A response in flight is held back, so that its client sends the next request only after the successor's work.
        let response = cluster.queue().in_order().into_iter().find_map(|entry| match &entry.event {
            Event::Message(Envelope { body: Body::Answer { answer, .. }, to, .. }) => {
                (P::disposition(answer) == Disposition::Done).then_some((entry.id, *to))
            }
            _ => None,
        });
        let response = response.filter(|_| cluster.clients().len() > 1);
        if response.is_none() && self.stream.chance(950_000) {
            return None;
        }
        let held = Vec::from_iter(response.map(|(event, _)| event));
        // Late timers keep it from noticing, as a stalled thread would.
        let stalls = self.model.chaos.pause > 0 && self.stream.chance(600_000);
        let timers: Vec<_> =
            cluster.host(leader)?.timers.iter().filter(|_| stalls).map(|timer| timer.event).collect();
        // Where clients enter through gateways or applications, those still reach it. Sometimes one peer does too.
        let entries = P::client_targets(cluster.setup().nodes, &cluster.setup().options);
        let is_peer =
            |node: &&NodeId| **node != leader && (entries.contains(&leader.0) || !entries.contains(&node.0));
        let peers = nodes.iter().filter(is_peer).skip(self.stream.chance(250_000).into());
        let minority = [Some(Address::Node(leader)), response.map(|(_, client)| client)];
        let cuts = peers.flat_map(|peer| minority.iter().flatten().map(|party| cut::<P>(*party, *peer)));
        self.at_once(cuts.chain(park::<P>(&held)).chain(park::<P>(&timers)).collect());
        if standing(&leader) == Some(Standing::Leader) {
            self.wait(Trigger::NewLeader, PATIENCE_STEPS, Vec::new());
        }
        self.wait_for_responses(8, release::<P>(&held));
        self.wait_for_responses(8, vec![I::Heal]);
        self.wait_a_while(6, release::<P>(&timers));
        Some(())
    }

    fn cut_power(&mut self, cluster: &Cluster<P>) {
        let mut victims = self.shuffled_nodes(cluster);
        victims.truncate(self.model.chaos.victims_max.into());
        if self.stream.chance(400_000) {
            victims.truncate(self.stream.between(1, victims.len() as u64) as usize);
        }
        let mut outage: Vec<_> = victims.iter().map(|node| power_loss::<P>(*node)).collect();
        if self.model.chaos.slow_disk > 0 && self.stream.chance(600_000) {
            let slow = victims.iter().filter(|_| self.stream.chance(750_000));
            let slow = slow.map(|node| I::Disk { node: Some(*node), options: SLOW_DISK }).collect();
            self.at_once(slow);
            outage.push(I::Disk { node: None, options: cluster.setup().disk });
        }
        let late =
            victims.split_off(self.stream.between(victims.len() as u64 / 2, victims.len() as u64) as usize);
        outage.extend(victims.into_iter().map(|node| I::Restart { node }));
        self.wait_for_responses(6, outage);
        self.wait(
            Trigger::Responses(2),
            PATIENCE_STEPS / 3,
            late.into_iter().map(|node| I::Restart { node }).collect(),
        );
    }

    fn shift_quorums(&mut self, cluster: &Cluster<P>) {
        let mut nodes = self.shuffled_nodes(cluster);
        let minority = (nodes.len().saturating_sub(1) / 2).max(1).min(nodes.len());
        for _ in 0..self.stream.between(2, 6) {
            let mut shift =
                vec![I::Partition { groups: vec![nodes.iter().copied().take(minority).collect()] }];
            // The node that both majorities share is the only one to remember the last.
            shift.extend(nodes.get(minority).map(|pivot| self.maybe_restart(*pivot)).unwrap_or_default());
            self.at_once(shift);
            match self.stream.between(0, 3) {
                0 => self.wait_a_while(7, Vec::new()),
                1 => {
                    self.wait(Trigger::NewLeader, PATIENCE_STEPS / 3, Vec::new());
                    self.wait_a_while(5, Vec::new());
                }
                _ => self.wait_for_responses(4, Vec::new()),
            }
            nodes.rotate_left(minority);
        }
        self.at_once(vec![I::Heal]);
    }

    fn retry_late(&mut self, cluster: &Cluster<P>) -> Option<()> {
        let entries = cluster.queue().in_order();
        let mut kinds = BTreeSet::new();
        let mut messages = Vec::new();
        for entry in &entries {
            // One message of each kind, so that heartbeats do not crowd out the others.
            if let Event::Message(message) = &entry.event
                && kinds.insert(body_code(&message.body))
            {
                messages.push((entry.id, message));
            }
        }
        let (event, message) = pick(&messages, &mut self.stream)?;
        let node = message.to.node().or(message.from.node())?;
        let arrival = if matches!(message.body, Body::Answer { .. }) && self.model.chaos.cut > 0 {
            let cuts = (0..cluster.setup().nodes).map(|node| cut::<P>(message.to, NodeId(node)));
            self.at_once(cuts.chain([I::Drop { event }]).collect());
            I::Heal
        } else if self.model.chaos.duplicate > 0 && self.stream.chance(500_000) {
            self.at_once(vec![I::Duplicate { event, after_us: PARKED_US }]);
            I::DeliverNow { event: cluster.queue().next_id() }
        } else {
            self.at_once(park::<P>(&[event]));
            I::DeliverNow { event }
        };
        self.wait_for_responses(6, Vec::new());
        self.wait(Trigger::BackgroundWork(node), PATIENCE_STEPS / 4, Vec::new());
        let restart = self.maybe_restart(node);
        self.wait_a_while(5, restart);
        self.wait_a_while(7, vec![arrival]);
        Some(())
    }

    fn maybe_restart(&mut self, node: NodeId) -> Vec<InterventionOf<P>> {
        let restarts = Tactic::PowerLoss.fits(&self.model) && self.stream.chance(400_000);
        if restarts { vec![power_loss::<P>(node), I::Restart { node }] } else { Vec::new() }
    }

    fn shuffled_nodes(&mut self, cluster: &Cluster<P>) -> Vec<NodeId> {
        let mut nodes = Vec::new();
        for node in 0..cluster.setup().nodes {
            nodes.insert(self.stream.between(0, node.into()) as usize, NodeId(node));
        }
        nodes
    }
}

fn power_loss<P: Watched>(node: NodeId) -> InterventionOf<P> {
    I::Crash { node, unsynced: Unsynced::Lost, unsent: 0 }
}

fn park<P: Watched>(events: &[EventId]) -> Vec<InterventionOf<P>> {
    events.iter().map(|&event| I::Delay { event, by_us: PARKED_US }).collect()
}

fn release<P: Watched>(events: &[EventId]) -> Vec<InterventionOf<P>> {
    events.iter().map(|&event| I::DeliverNow { event }).collect()
}

fn cut<P: Watched>(party: Address, node: NodeId) -> InterventionOf<P> {
    I::Cut { from: party, to: Address::Node(node), both_ways: true }
}
