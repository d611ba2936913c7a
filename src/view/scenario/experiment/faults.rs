//! Turns the strikes of one seed into a fault plan.

use std::collections::BTreeMap;

use super::definition::{Effect, Fault};
use super::exposure::LinkChange;
use super::schedule::Strike;
use crate::plan::{Action, Plan};
use crate::protocol::NodeId;
use crate::sim::network::{LATENCY_US_MAX, MILLION};
use crate::sim::{Address, LinkOptions, Scripted, Unsynced, limits};

/// What network faults need to know about a scenario.
pub struct Topology {
    /// All nodes and clients.
    pub parties: Vec<Address>,
    /// The options of a link at the start of a run.
    pub network: LinkOptions,
}

/// The settings that the scenario has given its links by some moment.
struct Links {
    network: LinkOptions,
    own: BTreeMap<[Address; 2], LinkOptions>,
}

/// What happens at one time, in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Turn {
    Rollback,
    Begin,
    /// The scenario has just changed a link, so the active network faults are added to it again.
    Refresh,
}

impl Topology {
    /// The plan that begins and rolls back each strike, in a run whose scenario makes these changes, which are in time
    /// order. `None` if it has more actions than a run can hold.
    pub fn plan(&self, faults: &[Fault], strikes: &[Strike], changes: &[(u64, LinkChange)]) -> Option<Plan> {
        let mut turns = Vec::new();
        for strike in strikes {
            turns.extend([(strike.begin_us, Turn::Begin, strike), (strike.end_us, Turn::Rollback, strike)]);
            if matches!(faults.get(strike.fault)?.effect, Effect::Network { .. }) {
                // One microsecond later, because a script's line follows the timed actions of its moment.
                let mut times: Vec<u64> = changes.iter().map(|(at_us, _)| at_us + 1).collect();
                times.retain(|at_us| (strike.begin_us + 1..strike.end_us).contains(at_us));
                times.dedup();
                turns.extend(times.into_iter().map(|at_us| (at_us, Turn::Refresh, strike)));
            }
        }
        turns.sort_by_key(|(at_us, turn, _)| (*at_us, *turn));
        let mut links = Links { network: self.network, own: BTreeMap::new() };
        let mut changes = changes.iter().peekable();
        let mut plan = Plan::default();
        let mut active: Vec<(&Strike, &Effect)> = Vec::new();
        for (at_us, turn, strike) in turns {
            while let Some((_, change)) = changes.next_if(|(changed_us, _)| *changed_us <= at_us) {
                links.apply(*change);
            }
            let Fault { effect, .. } = faults.get(strike.fault)?;
            match turn {
                Turn::Rollback => active.retain(|(other, _)| !std::ptr::eq(*other, strike)),
                Turn::Begin => active.push((strike, effect)),
                Turn::Refresh => {}
            }
            let actions = self.actions(strike, effect, turn != Turn::Rollback, &active, &links);
            plan.timed.extend(actions.into_iter().map(|act| Scripted { at_us, from_leader: false, act }));
            if plan.timed.len() > limits::INTERVENTIONS_MAX {
                return None;
            }
        }
        Some(plan)
    }

    /// The actions that begin or end a strike, given the strikes that are active afterwards.
    fn actions(
        &self,
        strike: &Strike,
        effect: &Effect,
        begins: bool,
        active: &[(&Strike, &Effect)],
        links: &Links,
    ) -> Vec<Action> {
        let nodes = strike.nodes.iter().copied();
        match effect {
            Effect::Crash if begins => {
                nodes.map(|node| Action::Crash { node, unsynced: Unsynced::default(), unsent: 0 }).collect()
            }
            Effect::Crash => nodes.map(|node| Action::Restart { node }).collect(),
            Effect::Pause if begins => nodes.map(|node| Action::Pause { node }).collect(),
            Effect::Pause => nodes.map(|node| Action::Resume { node }).collect(),
            Effect::Command([command, undo]) => {
                let Some(text) = (if begins { command } else { undo }) else { return Vec::new() };
                nodes.map(|node| Action::Operation { node, operation: text.clone() }).collect()
            }
            // A partition replaces the previous one, so it lists every group that is still cut off.
            Effect::Partition => {
                let partitions = active.iter().filter(|(_, effect)| matches!(effect, Effect::Partition));
                let groups: Vec<_> = partitions.map(|(strike, _)| strike.nodes.clone()).collect();
                vec![if groups.is_empty() { Action::Heal } else { Action::Partition { groups } }]
            }
            Effect::Network { .. } => {
                let mut actions = Vec::new();
                for &from in &self.parties {
                    for &to in self.parties.iter().filter(|to| **to != from && touches(strike, [from, **to]))
                    {
                        actions.push(Action::Link { from, to, options: links.under([from, to], active) });
                    }
                }
                actions
            }
        }
    }
}

impl Links {
    fn apply(&mut self, change: LinkChange) {
        match change {
            LinkChange::All(options) => self.network = options,
            LinkChange::One(ends, Some(options)) => drop(self.own.insert(ends, options)),
            LinkChange::One(ends, None) => drop(self.own.remove(&ends)),
        }
    }

    /// A link's own options, plus the active strikes at either end. `None` if it has neither.
    fn under(&self, ends: [Address; 2], active: &[(&Strike, &Effect)]) -> Option<LinkOptions> {
        let mut link = self.own.get(&ends).copied();
        for (strike, effect) in active {
            if let Effect::Network { loss_ppm, latency_us } = effect
                && touches(strike, ends)
            {
                let link = link.get_or_insert(self.network);
                // Independent losses: the fault drops its share of the messages that would have arrived.
                let arriving = u64::from(MILLION.saturating_sub(link.loss_ppm));
                link.loss_ppm += (arriving * loss_ppm / u64::from(MILLION)) as u32;
                link.latency_us_min = (link.latency_us_min + latency_us).min(LATENCY_US_MAX);
            }
        }
        link
    }
}

fn touches(strike: &Strike, ends: [Address; 2]) -> bool {
    strike.nodes.iter().any(|node: &NodeId| ends.contains(&Address::Node(*node)))
}
