//! Who holds which role, asked while an input is handled.

use lamplight_protocol::NodeSet;

use super::{Rule, Synod};
use crate::protocol::Quorums;
use crate::protocol::turn;

pub(super) type Turn<'a, 'b> = turn::Turn<'a, 'b, Synod>;

impl Turn<'_, '_> {
    /// Whether this rule is broken. Asked last, where keeping it makes a difference.
    pub(crate) fn breaks(&mut self, rule: Rule) -> bool {
        self.effects.reached(rule);
        self.setup.options.break_rules.breaks(rule)
    }

    pub(crate) fn proposers(&self) -> NodeSet {
        self.setup.options.proposers(self.setup.nodes)
    }

    pub(crate) fn acceptors(&self) -> NodeSet {
        self.setup.options.acceptors(self.setup.nodes)
    }

    pub(crate) fn learners(&self) -> NodeSet {
        self.setup.options.learners(self.setup.nodes)
    }

    pub(crate) fn quorums(&self) -> Quorums {
        self.setup.options.quorums(self.setup.nodes)
    }

    /// Notes where quorums that need not meet would be content with fewer.
    pub(crate) fn note_larger_quorum(&mut self, count: u16, needed: u16) {
        if count < needed && count >= Quorums::halves(self.acceptors().len()).phase_1 {
            self.effects.reached(Rule::AllowDisjointQuorums);
        }
    }
}
