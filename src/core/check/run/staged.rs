//! Runs whose faults come from an [`Adversary`].

use super::swarm::BUDGET_DIVISOR;
use super::{Bench, Finding};
use crate::adversary::Adversary;
use crate::sim::random::Stream;
use crate::{Checkable, FaultModel};

/// The number of the adversary's stream.
const STREAM: u64 = super::STREAM + 27;
/// The share of runs that have an adversary, in parts per million.
const SHARE_PPM: u32 = 250_000;

/// The adversary of this seed, if it has one.
pub(super) fn draw<P: Checkable>(
    model: &FaultModel,
    nodes: u16,
    steps: u32,
    seed: u64,
) -> Option<Adversary<P>> {
    let mut stream = Stream::new(seed, STREAM);
    stream
        .chance(SHARE_PPM)
        .then(|| Adversary::draw(model, nodes, (steps / BUDGET_DIVISOR) as usize, stream))?
}

impl<P: Checkable> Bench<P> {
    pub(super) fn follow_adversary(&mut self) -> Result<(), Finding<P>> {
        let Some(adversary) = &mut self.log.adversary else { return Ok(()) };
        if let Some(tactic) = adversary.begin(&self.cluster) {
            self.log.used.count(tactic.name());
        }
        adversary.due().into_iter().try_for_each(|intervention| self.act(intervention).map(drop))
    }

    pub(super) fn dismiss_adversary(&mut self) -> Result<(), Finding<P>> {
        let rest = self.log.adversary.take().map(Adversary::finish).unwrap_or_default();
        rest.into_iter().try_for_each(|intervention| self.act(intervention).map(drop))
    }
}
