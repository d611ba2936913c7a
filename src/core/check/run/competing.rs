//! Successive leaders that each begin a membership change.
//!
//! The first leader is cut off as soon as it has begun its change, so nobody else learns of it. Its successor is left with
//! one follower before it can commit anything, and is asked for a change too. Independent faults almost never line up so.

use super::{Bench, Finding};
use crate::check::Checkable;
use crate::check::faults::pick;
use crate::protocol::NodeId;
use crate::sim::Intervention;
use crate::sim::random::Stream;

/// The number of the stream for these faults.
const STREAM: u64 = super::STREAM + 28;
/// The report's name for a change that is asked of a new leader while its predecessor's is unfinished.
const COMPETING_CHANGES: &str = "competing membership changes";

#[derive(Clone, Copy)]
enum Stage {
    Calm,
    Asked { leader: NodeId },
    Isolated { leader: NodeId },
    Split,
}

impl Stage {
    /// The fewest and the most steps after which it ends by itself.
    fn duration(self) -> (u64, u64) {
        match self {
            Stage::Calm => (50, 250),
            Stage::Asked { .. } => (200, 200),
            Stage::Isolated { .. } => (1_500, 1_500),
            Stage::Split => (300, 900),
        }
    }
}

pub(super) struct Competition {
    stream: Stream,
    stage: Stage,
    ends_at_step: u32,
}

impl Competition {
    pub(super) fn new(seed: u64) -> Competition {
        Competition { stream: Stream::new(seed, STREAM), stage: Stage::Calm, ends_at_step: 0 }
    }
}

impl<P: Checkable> Bench<P> {
    pub(super) fn compete(&mut self) -> Result<(), Finding<P>> {
        let Some(Competition { stage, ends_at_step, .. }) = self.competition else { return Ok(()) };
        let is_over = self.cluster.steps() >= ends_at_step;
        let next = match (stage, self.cluster.leader()) {
            (Stage::Calm, Some(leader)) if is_over => {
                self.ask(leader)?;
                Stage::Asked { leader }
            }
            (Stage::Asked { leader }, _) if self.cluster.node(leader).is_some_and(P::is_changing_voters) => {
                self.act(Intervention::Partition { groups: vec![vec![leader]] })?;
                Stage::Isolated { leader }
            }
            (Stage::Isolated { leader: old }, Some(new)) if new != old => {
                let others: Vec<NodeId> = self.nodes().filter(|node| ![old, new].contains(node)).collect();
                let follower = self.competition.as_mut().and_then(|it| pick(&others, &mut it.stream));
                self.act(Intervention::Partition {
                    groups: vec![follower.into_iter().chain([new]).collect()],
                })?;
                self.log.used.count(COMPETING_CHANGES);
                self.ask(new)?;
                Stage::Split
            }
            (Stage::Asked { .. }, _) if is_over => Stage::Calm,
            (Stage::Isolated { .. } | Stage::Split, _) if is_over => {
                self.act(Intervention::Heal)?;
                Stage::Calm
            }
            _ => return Ok(()),
        };
        if let Some(competition) = &mut self.competition {
            let (fewest, most) = next.duration();
            competition.stage = next;
            competition.ends_at_step = self.cluster.steps() + competition.stream.between(fewest, most) as u32;
        }
        Ok(())
    }

    fn ask(&mut self, node: NodeId) -> Result<(), Finding<P>> {
        let Some(operation) = self.operation_for(node) else { return Ok(()) };
        self.act(Intervention::Operation { node, operation }).map(drop)
    }
}
