//! What a protocol's handlers need besides the node's own state.

use super::{Effects, NodeId, Participant, Setup, Surroundings};

/// The surroundings of one input, to pass to each handler as a single argument.
///
/// `L` is whatever else the protocol's handlers share during that input.
#[non_exhaustive]
pub struct Context<'a, 'r, P: Participant, L = ()> {
    /// This node.
    pub id: NodeId,
    /// The number of nodes in the cluster.
    pub nodes: u16,
    /// The protocol's options.
    pub options: &'a P::Options,
    /// The clock and the random source.
    pub surroundings: &'a mut Surroundings<'r>,
    /// Where effects are emitted.
    pub effects: &'a mut Effects<P>,
    /// The protocol's own additions.
    pub own: L,
}

/// Options with switches that break rules, for [`Context::breaks`].
pub trait HasRules {
    /// The enum that [`rules!`](crate::rules!) declares.
    type Rule: Copy + Into<u8>;

    /// Whether this rule is broken on purpose.
    fn is_broken(&self, rule: Self::Rule) -> bool;
}

impl<'a, 'r, P: Participant, L> Context<'a, 'r, P, L> {
    /// Collects the arguments of [`Participant::start`] or [`Participant::handle`].
    pub fn new(
        &Setup { id, nodes, options }: &Setup<'a, P::Options>,
        surroundings: &'a mut Surroundings<'r>,
        effects: &'a mut Effects<P>,
        own: L,
    ) -> Self {
        Context { id, nodes, options, surroundings, effects, own }
    }

    /// The node's monotonic clock, in µs.
    pub fn now_us(&self) -> u64 {
        self.surroundings.now_us
    }

    /// The time since an earlier reading of that clock, in µs.
    pub fn since_us(&self, then_us: u64) -> u64 {
        self.now_us().saturating_sub(then_us)
    }

    /// Records that a rule decides this step, and returns whether it is broken. Call it only where the rule makes a
    /// difference.
    pub fn breaks(&mut self, rule: <P::Options as HasRules>::Rule) -> bool
    where
        P::Options: HasRules,
    {
        self.effects.reached(rule);
        self.options.is_broken(rule)
    }
}
