//! Runs the rules of `transactions`, which do not implement [`NodeModel`] yet.

use super::{NodeModel, NodeStep, PerNode, Stop, Verdict};
use crate::audit::Audit;
use crate::protocol::Participant;

pub trait NodeRules<P: Participant>: Sized {
    type Shared: Default;

    fn start(step: &NodeStep<'_, P>) -> Self;

    fn step(&mut self, step: &NodeStep<'_, P>, shared: &mut Self::Shared) -> Verdict;

    fn audit(_shared: &Self::Shared, _audit: &mut Audit) {}
}

pub type EachNode<P, R> = PerNode<P, Adapted<R>>;

pub struct Adapted<R>(R);

impl<P: Participant, R: NodeRules<P>> NodeModel<P> for Adapted<R> {
    type Shared = R::Shared;

    fn start(step: &mut NodeStep<'_, P>, _: Option<Self>, _: &mut R::Shared) -> Result<Option<Self>, Stop> {
        Ok(Some(Adapted(R::start(step))))
    }

    fn step(&mut self, step: &mut NodeStep<'_, P>, shared: &mut R::Shared) -> Result<(), Stop> {
        Ok(self.0.step(step, shared)?)
    }

    fn audit(shared: &R::Shared, audit: &mut Audit) {
        R::audit(shared, audit);
    }
}
