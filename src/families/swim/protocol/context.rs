//! What a detector needs while it handles one input.

use lamplight_protocol::{NodeId, NodeSet};

use super::stall::Queue;
use super::{Message, Options, Reason, Rule, Swim};

pub(super) type Context<'a, 'r> = lamplight_protocol::Context<'a, 'r, Swim, Own<'a>>;

/// What the handlers share during one input.
pub(super) struct Own<'a> {
    /// Where messages wait while the node is stalled.
    pub outbox: Option<&'a mut Queue>,
}

impl lamplight_protocol::HasRules for Options {
    type Rule = Rule;

    fn is_broken(&self, rule: Rule) -> bool {
        self.break_rules.breaks(rule)
    }
}

#[easy_ext::ext(ContextExt)]
pub(super) impl Context<'_, '_> {
    fn peers(&self) -> NodeSet {
        NodeSet::all(self.nodes).without(NodeSet::of(self.id))
    }

    #[track_caller]
    fn send(&mut self, to: NodeId, message: Message, why: Reason) {
        let Some(outbox) = &mut self.own.outbox else { return self.effects.send(to, message, why) };
        self.effects.note(why);
        self.effects.note(if outbox.push(to, message) {
            Reason::HoldsOutgoing(to)
        } else {
            Reason::Overflows
        });
    }

    /// Up to `count` of the candidates, in random order.
    fn sample(&mut self, candidates: NodeSet, count: u16) -> Vec<NodeId> {
        let mut rest: Vec<NodeId> = candidates.iter().collect();
        let draw = |_| {
            let index = self.surroundings.random_between(0, rest.len() as u64 - 1);
            rest.swap_remove(index as usize)
        };
        (0..count.min(candidates.len())).map(draw).collect()
    }

    /// A random delay of up to one period, so that nodes that start together do not run in lockstep.
    fn stagger_us(&mut self) -> u64 {
        self.surroundings.random_between(1, self.options.period_us)
    }
}
