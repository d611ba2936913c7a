//! A node that is asked to act on what it knew long ago.
//!
//! Whoever is back from a partition hears the news within a few messages, so chance hardly ever asks anything of it before.
//! Here one node is kept apart while operators are at work at the others, and is asked for something the moment it is back.

use super::{Bench, Finding};
use crate::check::Checkable;
use crate::check::faults::STRAGGLER;
use crate::protocol::NodeId;
use crate::sim::Intervention;

/// For how many steps it is kept apart, at least and at most.
const AWAY_STEPS: (u64, u64) = (300, 1_200);

/// The node that is kept apart.
#[derive(Clone, Copy, Debug)]
pub(super) struct Straggler {
    node: NodeId,
    back_at_step: u32,
}

impl<P: Checkable> Bench<P> {
    /// Sends a node away, keeps it there, or lets it come back, in a run that has stragglers.
    pub(super) fn straggle(&mut self) -> Result<(), Finding<P>> {
        if !self.faults.stragglers {
            return Ok(());
        }
        let Some(Straggler { node, back_at_step }) = self.straggler else { return self.send_away() };
        if self.cluster.steps() >= back_at_step {
            self.straggler = None;
            self.act(Intervention::Heal)?;
            if let Some(operation) = self.operation_for(node) {
                self.log.used.count(STRAGGLER);
                self.act(Intervention::Operation { node, operation })?;
            }
        } else if self.cluster.network().is_whole() {
            // Chaos heals all partitions, also those that are not its own.
            self.act(Intervention::Partition { groups: vec![vec![node]] })?;
        }
        Ok(())
    }

    /// Now and then, cuts off one of the nodes of which an operator might ask something, and asks it of all others.
    fn send_away(&mut self) -> Result<(), Finding<P>> {
        if !self.stream.chance(20_000) {
            return Ok(());
        }
        let mut asked: Vec<_> =
            self.nodes().filter_map(|node| Some((node, self.operation_for(node)?))).collect();
        let Some(last) = asked.len().checked_sub(1) else { return Ok(()) };
        let (node, _) = asked.remove(self.stream.between(0, last as u64) as usize);
        let back_at_step = self.cluster.steps() + self.stream.between(AWAY_STEPS.0, AWAY_STEPS.1) as u32;
        self.straggler = Some(Straggler { node, back_at_step });
        self.act(Intervention::Partition { groups: vec![vec![node]] })?;
        for (node, operation) in asked {
            self.act(Intervention::Operation { node, operation })?;
        }
        Ok(())
    }
}
