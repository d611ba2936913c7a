//! One-sided faults: for a while, every message of one kind is lost or late, and all others arrive.
//!
//! Random loss almost never starves one exchange while heartbeats keep the peers from noticing.

use super::aimed::{Moment, Sent};
use super::{Bench, Finding};
use crate::check::Checkable;
use crate::check::faults::{FaultModel, ONE_SIDED, draw_steps, pick};
use crate::protocol::NodeId;
use crate::sim::{Address, Intervention};

/// The probability that a filter begins at a path's first use, in parts per million.
const BEGIN_PPM: u32 = 100_000;

/// The messages that are affected at present.
#[derive(Clone, Copy)]
pub(super) struct Filter {
    kind: u8,
    from: Option<NodeId>,
    to: Option<Address>,
    /// `None` drops them.
    delay_us: Option<u64>,
    until_step: u32,
}

impl Filter {
    pub(super) fn fits(model: &FaultModel) -> bool {
        model.chaos.drop > 0 || model.chaos.delay > 0
    }

    fn matches(&self, from: NodeId, sent: &Sent) -> bool {
        sent.kind == self.kind
            && self.from.is_none_or(|node| node == from)
            && self.to.is_none_or(|to| to == sent.to)
    }
}

impl<P: Checkable> Bench<P> {
    /// May begin a filter with a message of this step, and applies the current filter to all of them.
    pub(super) fn filter_messages(&mut self, moment: &Moment) -> Result<(), Finding<P>> {
        let now = self.cluster.steps();
        self.swarm.filter.take_if(|filter| filter.until_step <= now);
        if self.swarm.has_filters
            && self.swarm.filter.is_none()
            && self.swarm.stream.chance(BEGIN_PPM / moment.count)
        {
            self.swarm.filter = self.draw_filter(moment);
        }
        let Some(filter) = self.swarm.filter else { return Ok(()) };
        for &Sent { event, .. } in moment.sent.iter().filter(|sent| filter.matches(moment.node, sent)) {
            self.spend(match filter.delay_us {
                Some(by_us) => Intervention::Delay { event, by_us },
                None => Intervention::Drop { event },
            })?;
        }
        Ok(())
    }

    fn draw_filter(&mut self, moment: &Moment) -> Option<Filter> {
        let (model, stream) = (&self.faults.chaos, &mut self.swarm.stream);
        let sent = pick(&moment.sent, stream)?;
        let delays = model.drop == 0 || (model.delay > 0 && stream.chance(400_000));
        let delay_us_max = self.cluster.chaos().map_or(model.delay_us_max, |chaos| chaos.delay_us_max);
        self.log.used.count(ONE_SIDED);
        Some(Filter {
            kind: sent.kind,
            from: stream.chance(400_000).then_some(moment.node),
            to: stream.chance(400_000).then_some(sent.to),
            delay_us: delays.then(|| stream.between(1_000, delay_us_max)),
            until_step: self.cluster.steps() + 50 + draw_steps(10, stream),
        })
    }
}
