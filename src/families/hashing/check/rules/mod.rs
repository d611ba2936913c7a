//! Holds every process of the store to the rules of the protocol, at the step at which each applies.
//!
//! [`Facts`] computes what a process knows from its disk, its inputs and the records that it writes. Each set of [`Rules`] then sees
//! the step's input, each effect with the facts as they were just before it, and the end of the step. The reason of an effect only
//! tells which rule the node claims to follow.

mod anti_entropy;
mod coordination;
mod facts;
mod gate;
mod handoff;
mod log;
mod membership;
mod placement;
mod replica;
mod requests;
mod transfer;
mod versions;

use std::rc::Rc;

use lamplight_check::node_step::{NodeModel, NodeStep, PerNode, Stop, Under, Verdict};
use lamplight_check::rule::CheckedRule;
use lamplight_check::step_checker::StepChecker;
use lamplight_protocol::{Effect, Input};
use lamplight_sim::ClusterSetup;

use self::facts::{Facts, Shared};
use super::rule_names::{ANTI_ENTROPY, DISK, HANDOFF, MEMBERSHIP, REPLICA, REQUESTS, TRANSFERS};
use crate::protocol::store::Server;

/// A node sheds load at 1,024 requests or 4,096 actions that wait for its disk. The rules do not describe that.
const BACKLOG_MAX: usize = 1_000;

/// The rules of one mechanism, for one process.
trait Rules {
    fn input(&mut self, input: &Input<Server>, facts: &Facts) -> Verdict;

    fn effect(&mut self, effect: &Effect<Server>, facts: &Facts) -> Verdict;

    fn finish(&mut self, node: &Server, facts: &Facts) -> Verdict;

    /// How many requests or responses are outstanding.
    fn backlog(&self) -> usize {
        0
    }
}

struct Process {
    facts: Facts,
    rules: [(CheckedRule, Box<dyn Rules>); 6],
}

impl Process {
    fn new(facts: Facts) -> Self {
        let rules: [(_, Box<dyn Rules>); 6] = [
            (MEMBERSHIP, Box::<membership::MembershipRules>::default()),
            (REQUESTS, Box::<requests::RequestRules>::default()),
            (REPLICA, Box::<replica::ReplicaRules>::default()),
            (HANDOFF, Box::new(handoff::HandoffRules::new(&facts))),
            (TRANSFERS, Box::<transfer::TransferRules>::default()),
            (ANTI_ENTROPY, Box::new(anti_entropy::AntiEntropyRules::new(&facts))),
        ];
        Process { facts, rules }
    }

    fn check(
        &mut self,
        input: Option<&Input<Server>>,
        effects: &[Effect<Server>],
        node: &Server,
    ) -> Result<(), Stop> {
        let Process { facts, rules } = self;
        if let Some(input) = input {
            facts.input(input);
            rules.iter_mut().try_for_each(|(name, rules)| rules.input(input, facts).under(*name))?;
        }
        for effect in effects {
            rules.iter_mut().try_for_each(|(name, rules)| rules.effect(effect, facts).under(*name))?;
            facts.effect(effect)?;
        }
        facts.compare(node)?;
        facts.compare_suspects(node).under(MEMBERSHIP)?;
        rules.iter_mut().try_for_each(|(name, rules)| rules.finish(node, facts).under(*name))
    }

    fn is_overloaded(&self, node: &Server) -> bool {
        let syncs = self.facts.log.syncs_outstanding();
        self.rules.iter().any(|(_, rules)| rules.backlog() >= BACKLOG_MAX)
            || syncs >= BACKLOG_MAX
            || syncs > 0 && node.held_for_disk().nth(BACKLOG_MAX).is_some()
    }
}

pub(super) fn checker(setup: &ClusterSetup<Server>) -> Box<dyn StepChecker<Server>> {
    PerNode::<Server, Process>::sharing(setup, Rc::new(Shared::new(setup)))
}

impl NodeModel<Server> for Process {
    type Shared = Rc<Shared>;
    const RULE: CheckedRule = DISK;
    const PROPERTY: Option<&'static str> = Some("store rules");

    fn start(
        step: &mut NodeStep<'_, Server>,
        _: Option<Self>,
        shared: &mut Rc<Shared>,
    ) -> Result<Option<Self>, Stop> {
        Ok(Some(Process::new(Facts::start(step.id, shared.clone(), &step.host.disk, step.effects)?)))
    }

    fn step(&mut self, step: &mut NodeStep<'_, Server>, _: &mut Rc<Shared>) -> Result<(), Stop> {
        self.facts.now_us = step.clock_us();
        self.check(step.input, step.effects, step.node)?;
        if self.is_overloaded(step.node) {
            return Err(Stop::Undecided("a node had a backlog of 1,000 requests or disk operations"));
        }
        Ok(())
    }
}
