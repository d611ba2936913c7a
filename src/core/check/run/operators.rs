//! Operators who are at work at several nodes at once.
//!
//! Where one node after the other is asked to do something, each has heard of the last change before the next one begins.
//! What a protocol does about a node that has not is put to the test where several are asked together, and some of them are
//! cut off meanwhile.

use super::{Bench, Finding};
use crate::check::Checkable;
use crate::check::faults::SEVERAL_OPERATORS;
use crate::protocol::NodeId;
use crate::sim::Intervention;

impl<P: Checkable> Bench<P> {
    /// Now and then, asks about half of the nodes for what an operator might ask of each, and cuts some nodes off.
    pub(super) fn operators_at_work(&mut self) -> Result<(), Finding<P>> {
        let often = self.faults.operators_ppm;
        if often == 0 || !self.stream.chance(often) {
            return Ok(());
        }
        let mut asked: Vec<(NodeId, P::Operation)> = Vec::new();
        for node in self.nodes() {
            if self.stream.chance(500_000)
                && let Some(operation) = self.operation_for(node)
            {
                asked.push((node, operation));
            }
        }
        let Some(last) = asked.len().checked_sub(1).filter(|last| *last > 0) else { return Ok(()) };
        self.log.used.count(SEVERAL_OPERATORS);
        let alone = asked.get(self.stream.between(0, last as u64) as usize).map(|(node, _)| *node);
        if self.faults.chaos.partition > 0 && self.stream.chance(500_000) {
            let mut group: Vec<NodeId> = alone.into_iter().collect();
            if self.stream.chance(500_000) {
                // Each half may go on without the other one.
                let others: Vec<NodeId> = self.nodes().filter(|node| !group.contains(node)).collect();
                group.extend(others.into_iter().filter(|_| self.stream.chance(500_000)));
            }
            self.act(Intervention::Partition { groups: vec![group] })?;
        }
        for (node, operation) in asked {
            self.act(Intervention::Operation { node, operation })?;
        }
        Ok(())
    }
}
