//! A leader's connections to its followers, and its failure detector.

use lamplight_protocol::NodeId;
use lamplight_protocol::channel::{Channel, Segment};
use lamplight_protocol::sorted::SortedMap;

use super::broadcast::Pipeline;
use super::store::Durable;
use super::{Outcome, Phase, Replica, refuse};
use crate::protocol::{Context, Message, Packet, Reason, Timer, Zxid};

/// How far a server has come with this leader. Each step names what the leader last received or sent.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) enum Progress {
    FollowerInfo { accepted_epoch: u32 },
    LeaderInfo,
    AckEpoch { is_promise: bool, last_zxid: Zxid },
    NewLeader,
    AckNewLeader { acked: Zxid },
    UpToDate { acked: Zxid },
}

impl Progress {
    /// The last durable transaction, once the server has acknowledged NEWLEADER.
    pub(super) fn acked(self) -> Option<Zxid> {
        match self {
            Progress::AckNewLeader { acked } | Progress::UpToDate { acked } => Some(acked),
            _ => None,
        }
    }
}

/// The leader's view of one follower.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct Learner {
    pub progress: Progress,
    /// `None` once the channel has overflowed. The next tick drops the follower.
    channel: Option<Channel<Packet>>,
    silent_ticks: u32,
    age_ticks: u32,
    /// A proposal that it had not acknowledged at some tick, and the number of ticks since.
    awaited: Option<(Zxid, u32)>,
}

impl Learner {
    /// Counts a tick, and returns a proposal that has gone unacknowledged for syncLimit. A follower with a hung disk still
    /// answers pings, so silence does not reveal it. Like `SyncLimitCheck` in `LearnerHandler.java`, this times one
    /// proposal at a time.
    fn overdue_proposal(&mut self, proposed: Zxid, sync_limit: u32) -> Option<Zxid> {
        let Progress::UpToDate { acked } = self.progress else { return None };
        self.awaited = match self.awaited {
            Some((zxid, ticks)) if zxid > acked => Some((zxid, ticks + 1)),
            _ => (proposed > acked).then_some((proposed, 0)),
        };
        self.awaited.filter(|(_, ticks)| *ticks >= sync_limit).map(|(zxid, _)| zxid)
    }

    #[track_caller]
    pub(super) fn send(&mut self, to: NodeId, packet: Packet, why: Reason, cx: &mut Context<'_>) {
        match self.channel.as_mut().and_then(|channel| channel.send(packet, cx.now_us)) {
            Some(segment) => cx.host.send(to, Message::Quorum(segment), why),
            None => self.channel = None,
        }
    }

    #[track_caller]
    fn close(&self, to: NodeId, why: Reason, cx: &mut Context<'_>) {
        if let Some(channel) = &self.channel {
            cx.host.send(to, Message::Quorum(channel.reset()), why);
        }
    }
}

/// A server in state LEADING.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct Leader {
    pub phase: Phase,
    /// The new epoch, once a quorum has reported its acceptedEpoch.
    pub epoch: Option<u32>,
    /// The leader's own progress, as a member of each quorum.
    pub own: Progress,
    pub learners: SortedMap<NodeId, Learner>,
    pub pipeline: Pipeline,
    age_ticks: u32,
}

impl Leader {
    pub(super) fn start(cx: &mut Context<'_>) -> Leader {
        cx.host.set_timer(Timer::Tick, cx.options.tick_us, Reason::Leads);
        let (learners, pipeline) = Default::default();
        Leader {
            phase: Phase::Discovery,
            epoch: None,
            own: Progress::LeaderInfo,
            learners,
            pipeline,
            age_ticks: 0,
        }
    }

    pub(super) fn close(&self, why: Reason, cx: &mut Context<'_>) {
        self.learners.iter().for_each(|(id, learner)| learner.close(*id, why, cx));
    }

    /// The followers that have acknowledged NEWLEADER.
    pub(super) fn synchronized(&self) -> impl Iterator<Item = NodeId> {
        self.learners.iter().filter(|(_, learner)| learner.progress.acked().is_some()).map(|(id, _)| *id)
    }

    pub(super) fn on_segment(
        &mut self,
        from: NodeId,
        segment: Segment<Packet>,
        replica: &mut Replica,
        cx: &mut Context<'_>,
    ) -> Outcome {
        let learner = self.learners.get_mut(&from);
        let Some(Learner { channel: Some(channel), silent_ticks, .. }) =
            learner.filter(|learner| learner.channel.as_ref().is_some_and(|channel| channel.owns(&segment)))
        else {
            return self.accept(from, &segment, replica, cx);
        };
        *silent_ticks = 0;
        let Some(packets) = channel.receive(segment) else {
            self.learners.remove(&from);
            cx.host.note(Reason::DropsFollower(from));
            return Ok(());
        };
        if packets.is_empty() {
            cx.host.note(Reason::NothingInOrder(from));
        }
        packets.into_iter().try_for_each(|packet| self.on_packet(from, packet, replica, cx))
    }

    fn accept(
        &mut self,
        from: NodeId,
        segment: &Segment<Packet>,
        replica: &mut Replica,
        cx: &mut Context<'_>,
    ) -> Outcome {
        // A late copy of an old FOLLOWERINFO must not displace a working connection. A new one will be retransmitted.
        let is_working = |learner: &Learner| learner.progress.acked().is_some() && learner.silent_ticks < 2;
        if segment.is_opening() && self.learners.get(&from).is_some_and(is_working) {
            cx.host.note(Reason::StaleSegment(from));
            return Ok(());
        }
        let Some((channel, Packet::FollowerInfo { accepted_epoch })) = Channel::accept(segment, cx.random)
        else {
            refuse(from, segment, cx);
            return Ok(());
        };
        // That server can never follow this epoch. A new election lets it back in.
        if self.epoch.is_some_and(|epoch| accepted_epoch > epoch) {
            return Err(Reason::YieldsTo(from));
        }
        let progress = Progress::FollowerInfo { accepted_epoch };
        self.learners.insert(
            from,
            Learner { progress, channel: Some(channel), silent_ticks: 0, age_ticks: 0, awaited: None },
        );
        cx.host.note(Reason::CountsFollower(from));
        self.advance(replica, cx)
    }

    fn on_packet(
        &mut self,
        from: NodeId,
        packet: Packet,
        replica: &mut Replica,
        cx: &mut Context<'_>,
    ) -> Outcome {
        let Some(learner) = self.learners.get_mut(&from) else { return Ok(()) };
        match (packet, &mut learner.progress) {
            (Packet::AckEpoch { is_promise, current_epoch, last_zxid }, Progress::LeaderInfo) => {
                learner.progress = Progress::AckEpoch { is_promise, last_zxid };
                self.check_history(from, (current_epoch, last_zxid), replica, cx)?;
                cx.host.note(Reason::CountsAckEpoch(from));
                return self.advance(replica, cx);
            }
            (Packet::AckNewLeader(acked), Progress::NewLeader) => {
                learner.progress = Progress::AckNewLeader { acked };
                cx.host.note(Reason::CountsAckNewLeader(from));
                return self.advance(replica, cx);
            }
            (Packet::Ack(zxid), Progress::AckNewLeader { acked } | Progress::UpToDate { acked }) => {
                *acked = zxid.max(*acked);
                cx.host.note(Reason::CountsAck { from, zxid });
                self.commit(replica, cx);
            }
            (Packet::Request { connection, call }, Progress::UpToDate { .. }) => {
                return self.on_call(from, connection, call, replica, cx);
            }
            (Packet::PingReply(sessions), _) => {
                cx.host.note(Reason::HearsFrom(from));
                self.pipeline.touch(&sessions);
            }
            _ => {}
        }
        Ok(())
    }

    pub(super) fn on_durable(
        &mut self,
        durable: Durable,
        replica: &mut Replica,
        cx: &mut Context<'_>,
    ) -> Outcome {
        match durable {
            Durable::AcceptedEpoch { is_promise } => {
                self.own = Progress::AckEpoch { is_promise, last_zxid: replica.store.log.last_zxid() };
                cx.host.note(Reason::CountsAckEpoch(cx.id));
            }
            Durable::History(acked) => {
                self.own = Progress::AckNewLeader { acked };
                cx.host.note(Reason::CountsAckNewLeader(cx.id));
            }
            Durable::Proposal(zxid) => {
                self.own = Progress::UpToDate { acked: zxid };
                cx.host.note(Reason::CountsAck { from: cx.id, zxid });
            }
            Durable::EpochAlone => {}
        }
        self.advance(replica, cx)
    }

    /// Drops silent and lagging followers, steps down without a quorum, pings, and expires sessions.
    pub(super) fn on_tick(&mut self, replica: &mut Replica, cx: &mut Context<'_>) -> Outcome {
        let proposed = replica.store.log.last_zxid();
        self.learners.retain(|id, learner| {
            learner.silent_ticks += 1;
            learner.age_ticks = learner.age_ticks.saturating_add(1);
            let is_alive = match learner.progress {
                _ if learner.channel.is_none() => false,
                Progress::UpToDate { .. } => learner.silent_ticks <= cx.options.sync_limit,
                _ => learner.age_ticks <= cx.options.init_limit,
            };
            if !is_alive {
                learner.close(*id, Reason::DropsFollower(*id), cx);
                return false;
            }
            // A follower that has also fallen silent is left to the check above.
            let overdue = learner.overdue_proposal(proposed, cx.options.sync_limit);
            let Some(zxid) = overdue.filter(|_| learner.silent_ticks == 1) else { return true };
            learner.close(*id, Reason::DropsLaggingFollower { follower: *id, zxid }, cx);
            false
        });
        self.age_ticks = self.age_ticks.saturating_add(1);
        match self.phase {
            Phase::Broadcast if 1 + self.synchronized().count() < cx.options.quorum() => {
                return Err(Reason::LostQuorum);
            }
            Phase::Broadcast => self.expire_sessions(replica, cx)?,
            _ if self.age_ticks >= cx.options.init_limit => return Err(Reason::InitLimitPassed),
            _ => {}
        }
        for (id, learner) in self.learners.iter_mut() {
            let Some(channel) = &mut learner.channel else { continue };
            cx.host.send(*id, Message::Quorum(channel.datagram(Packet::Ping)), Reason::Pings);
            // A COMMIT is acknowledged only by the response to the next ping, so allow two ticks.
            for segment in channel.retransmit(cx.now_us, cx.options.ticks_us(2)) {
                cx.host.send(*id, Message::Quorum(segment), Reason::Retransmits(*id));
            }
        }
        cx.host.set_timer(Timer::Tick, cx.options.tick_us, Reason::Waits);
        Ok(())
    }
}
