//! A plan that can be explored a few states at a time, by code that does not know that its protocol is serializable.

use serde::Serialize;

use super::{Explorer, Plan, Report};
use crate::protocol::{NodeId, Participant};

/// A small cluster to explore; see [`crate::Checkable::models`].
///
/// To replay a counterexample in the simulator, each request needs its own client, and must go to the node that this client
/// asks first.
#[non_exhaustive]
pub struct Model<P: Participant> {
    /// What to explore.
    pub plan: Plan<P>,
    /// The timer that [`Plan::firings`] lets fire once, by its node and name. No other timer may fire.
    pub timer: Option<(NodeId, &'static str)>,
    start: for<'a> fn(&'a Plan<P>) -> Box<dyn Exploration<P> + 'a>,
}

/// An exploration in progress.
pub trait Exploration<P: Participant> {
    /// Expands at most `states` more states. Returns whether the exploration has ended.
    fn advance(&mut self, states: usize) -> bool;

    /// The number of states visited so far.
    fn states(&self) -> usize;

    /// What was found so far.
    fn finish(self: Box<Self>) -> Report<P>;
}

impl<P: Participant> Model<P> {
    /// A model of this plan. See [`Model::timer`].
    pub fn new(plan: Plan<P>, timer: Option<(NodeId, &'static str)>) -> Self
    where
        P: Serialize,
        P::Monitor: Serialize,
    {
        Model {
            plan,
            timer,
            start: |plan| {
                let mut explorer = Explorer::new(plan);
                explorer.begin(&mut |_, _| ());
                Box::new(explorer)
            },
        }
    }

    /// Starts to explore it.
    pub fn start(&self) -> Box<dyn Exploration<P> + '_> {
        (self.start)(&self.plan)
    }
}

impl<P> Exploration<P> for Explorer<'_, P>
where
    P: Participant + Serialize,
    P::Monitor: Serialize,
{
    fn advance(&mut self, states: usize) -> bool {
        self.run(states, &mut |_, _| ())
    }

    fn states(&self) -> usize {
        self.visited.len()
    }

    fn finish(mut self: Box<Self>) -> Report<P> {
        self.complete &= self.frontier.len() == 0 && self.next.is_empty();
        self.report()
    }
}
