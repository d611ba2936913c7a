//! What a reader is shown in a client history, besides the operations themselves.

use super::history::Operation;

/// Linearization orders and anomalies. An operation is named by its [`Operation::asked`] step.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct Annotations {
    /// One valid order of the operations on each independent part of the data.
    pub orders: Vec<Vec<u32>>,
    /// Operations that no order explains.
    pub contradiction: Vec<u32>,
    /// Reads that missed an acknowledged write.
    pub stale_reads: Vec<StaleRead>,
}

/// A read that missed a write, although the write was acknowledged before the read began.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct StaleRead {
    /// The read.
    pub read: u32,
    /// The latest write that it missed.
    pub write: u32,
    /// Whether the protocol permits it.
    pub is_allowed: bool,
}

impl Annotations {
    /// One order of all operations that have a linearization point.
    pub fn of_order(order: Vec<u32>) -> Annotations {
        Annotations { orders: vec![order], ..Annotations::default() }
    }

    /// Adds the stale reads. `missed` gets an operation and one that completed before it began, each with its response. If
    /// the first is a read that missed the second, it returns whether that is allowed.
    #[must_use]
    pub fn with_stale_reads<C, A>(
        mut self,
        history: &[Operation<C, A>],
        missed: impl Fn((&C, &A), (&C, &A)) -> Option<bool>,
    ) -> Annotations {
        for (index, read) in history.iter().enumerate() {
            let Some((_, result)) = &read.answered else { continue };
            self.stale_reads.extend(history.iter().take(index).rev().find_map(|write| {
                let (_, acknowledgment) = write.answered.as_ref().filter(|(step, _)| *step < read.asked)?;
                let is_allowed = missed((&read.command, result), (&write.command, acknowledgment))?;
                Some(StaleRead { read: read.asked, write: write.asked, is_allowed })
            }));
        }
        self
    }
}
