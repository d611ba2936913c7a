//! Turns the strikes of one seed into a fault plan.

use super::definition::{Effect, Fault};
use super::schedule::Strike;
use crate::plan::{Action, Plan};
use crate::protocol::NodeId;
use crate::sim::network::{LATENCY_US_MAX, MILLION};
use crate::sim::{Address, LinkOptions, Scripted, Unsynced, limits};

/// What network faults need to know about a scenario.
pub struct Topology {
    /// All nodes and clients.
    pub parties: Vec<Address>,
    /// The options of a link without faults.
    pub network: LinkOptions,
}

impl Topology {
    /// The plan that begins and rolls back each strike. `None` if it has more actions than a run can hold.
    pub fn plan(&self, faults: &[Fault], strikes: &[Strike]) -> Option<Plan> {
        let mut changes: Vec<_> = strikes
            .iter()
            .flat_map(|strike| [((strike.begin_us, true), strike), ((strike.end_us, false), strike)])
            .collect();
        // At equal times, a rollback precedes the next strike.
        changes.sort_by_key(|(key, _)| *key);
        let mut plan = Plan::default();
        let mut active: Vec<(&Strike, &Effect)> = Vec::new();
        for ((at_us, begins), strike) in changes {
            let Fault { effect, .. } = faults.get(strike.fault)?;
            active.retain(|(other, _)| !std::ptr::eq(*other, strike));
            if begins {
                active.push((strike, effect));
            }
            let actions = self.actions(strike, effect, begins, &active);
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
                        actions.push(Action::Link { from, to, options: self.link([from, to], active) });
                    }
                }
                actions
            }
        }
    }

    /// The options of a link under the active strikes at either end, or `None` if there is none.
    fn link(&self, ends: [Address; 2], active: &[(&Strike, &Effect)]) -> Option<LinkOptions> {
        let mut link = None;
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
