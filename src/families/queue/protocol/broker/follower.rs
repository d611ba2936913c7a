//! A follower pulls records from the leader, and truncates where the leader's epochs say that the logs differ.

use lamplight_protocol::NodeId;

use super::replica::{Duty, Replica, Truncation};
use crate::protocol::log::end_of_epoch;
use crate::protocol::message::FollowerEpochs;
use crate::protocol::{Context, Fetch, Fetched, Message, Reason, Rule};

#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) struct Follower {
    leader: NodeId,
    pub broker_epoch: u32,
    /// Whether the next tick repeats the fetch. A leader holds a fetch for at most one tick.
    is_overdue: bool,
}

impl Replica {
    pub(super) fn follow(&mut self, leader: NodeId, broker_epoch: u32, cx: &mut Context) {
        self.duty = Duty::Follower(Follower { leader, broker_epoch, is_overdue: false });
        cx.effects.note(Reason::Follows {
            partition: self.partition,
            leader,
            epoch: self.state.leader_epoch,
        });
        // A follower's high watermark trails the leader's, so records above it may be committed.
        if self.high_watermark < self.log.end() && cx.breaks(Rule::TruncateToHighWatermark) {
            self.truncate(self.high_watermark, true, cx);
        }
        self.fetch(cx);
    }

    pub(super) fn next_fetch(&self) -> Option<Fetch> {
        let Duty::Follower(follower) = self.duty else { return None };
        let epochs = FollowerEpochs {
            broker: follower.broker_epoch,
            leader: self.state.leader_epoch,
            last_fetched: self.last_epoch(),
        };
        let fetch = Fetch {
            partition: self.partition,
            offset: self.log.end(),
            follower: Some(epochs),
            consumer: None,
        };
        (self.truncation == Truncation::Durable).then_some(fetch)
    }

    pub(super) fn fetch(&mut self, cx: &mut Context) {
        if let (Some(fetch), Duty::Follower(follower)) = (self.next_fetch(), &mut self.duty) {
            follower.is_overdue = false;
            let why = Reason::Fetches { partition: fetch.partition, offset: fetch.offset };
            cx.effects.send(follower.leader, Message::Fetch(fetch), why);
        }
    }

    pub(super) fn retry_fetch(&mut self, cx: &mut Context) {
        if self.mark_overdue() {
            self.fetch(cx);
        }
    }

    /// Returns whether the fetch was overdue already.
    fn mark_overdue(&mut self) -> bool {
        let Duty::Follower(follower) = &mut self.duty else { return false };
        std::mem::replace(&mut follower.is_overdue, true)
    }

    pub(super) fn on_fetched(&mut self, fetched: Fetched, cx: &mut Context) {
        match fetched {
            Fetched::Records(entries, high_watermark) => {
                let why =
                    Reason::Copies { partition: self.partition, end: self.log.end() + entries.len() as u64 };
                entries.into_iter().for_each(|entry| self.append(entry, why, cx));
                self.high_watermark = self.high_watermark.max(high_watermark.min(self.log.end()));
                self.fetch(cx);
            }
            Fetched::Diverged(epoch, leader_end) => {
                // The logs can agree only as far as both have records of that epoch.
                let (_, own_end) = end_of_epoch(&self.log, epoch);
                let is_shorter = own_end < leader_end && !cx.breaks(Rule::IgnoreEpochGaps);
                self.truncate(if is_shorter { own_end } else { leader_end }, false, cx);
            }
            Fetched::Refused(error) => {
                self.mark_overdue();
                cx.effects.note(Reason::FetchRefused(error));
            }
            Fetched::Latest(..) => {}
        }
    }
}
