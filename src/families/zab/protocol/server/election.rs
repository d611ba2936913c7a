//! Fast leader election, after `FastLeaderElection.tla`.
//!
//! Every server votes for itself, and switches to any better vote that it hears. The election only picks a likely leader.
//! Safety comes from discovery, which fails if the winner's history is not the most recent in its quorum.

use lamplight_protocol::NodeId;
use lamplight_protocol::channel::Segment;
use lamplight_protocol::sorted::SortedMap;

use crate::protocol::{Context, Message, Notification, Packet, Reason, Rule, State, Timer, Vote};

/// A server in state LOOKING.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct Election {
    pub round: u64,
    pub vote: Vote,
    own: Vote,
    /// The votes of the other servers in this round.
    votes: SortedMap<NodeId, Vote>,
    /// The leaders named by servers that are no longer looking, in any round.
    decided: SortedMap<NodeId, NodeId>,
    /// Whether a quorum agrees with `vote`, so that [`Timer::Finalize`] is running.
    is_finalizing: bool,
    /// Whether it stays out of the election until [`Timer::Tick`].
    is_abstaining: bool,
    /// Connection attempts of servers that have already chosen this one.
    pub backlog: SortedMap<NodeId, Segment<Packet>>,
}

impl Election {
    /// A server that abstains joins the election only after initLimit, so that the others can elect one of themselves.
    pub(super) fn start(round: u64, own: Vote, is_abstaining: bool, cx: &mut Context<'_>) -> Election {
        let (votes, decided, backlog) = Default::default();
        let mut election =
            Election { round, vote: own, own, votes, decided, is_finalizing: false, is_abstaining, backlog };
        if is_abstaining {
            cx.host.set_timer(Timer::Tick, cx.options.ticks_us(cx.options.init_limit), Reason::Abstains);
        } else {
            election.broadcast(Reason::StartsElection { round, vote: own }, cx);
            election.await_quorum(cx);
        }
        election
    }

    /// Whether it may be about to lead.
    pub(super) fn is_candidate(&self, id: NodeId) -> bool {
        self.vote.leader == id && !self.is_abstaining
    }

    fn notification(&self) -> Message {
        Message::Notification(Notification { state: State::Looking, round: self.round, vote: self.vote })
    }

    #[track_caller]
    fn broadcast(&self, why: Reason, cx: &mut Context<'_>) {
        for peer in cx.peers() {
            cx.host.send(peer, self.notification(), why);
        }
        cx.host.set_timer(Timer::Tick, cx.options.tick_us, why);
    }

    pub(super) fn on_tick(&mut self, cx: &mut Context<'_>) {
        if self.is_abstaining {
            *self = Election::start(self.round, self.own, false, cx);
            return;
        }
        // These servers may have crashed since. Those that have not will respond again.
        self.decided.clear();
        self.broadcast(Reason::RepeatsVote(self.vote.leader), cx);
    }

    /// The servers whose vote in this round equals this server's, including itself.
    pub(super) fn supporters(&self, id: NodeId) -> impl Iterator<Item = NodeId> {
        self.votes.iter().filter(|(_, vote)| **vote == self.vote).map(|(peer, _)| *peer).chain([id])
    }

    /// Returns true if a quorum already has a leader. It is then in `self.vote`.
    pub(super) fn on_notification(
        &mut self,
        from: NodeId,
        theirs: Notification,
        cx: &mut Context<'_>,
    ) -> bool {
        if self.is_abstaining {
            cx.host.note(Reason::Abstains);
            return false;
        }
        let leader = theirs.vote.leader;
        if theirs.state == State::Looking {
            self.decided.remove(&from);
            if theirs.round < self.round {
                cx.host.send(
                    from,
                    self.notification(),
                    Reason::TellsVote { to: from, leader: self.vote.leader },
                );
                return false;
            }
            self.compare(theirs, cx);
        } else {
            self.decided.insert(from, leader);
            // This server would follow too. `receivedFollowingNotification` in `FastLeaderElection.java` does not count it.
            let followers = usize::from(!cx.options.join_by_quorum)
                + self.decided.values().filter(|chosen| **chosen == leader).count();
            if self.decided.get(&leader) == Some(&leader) && followers >= cx.options.quorum() {
                (self.round, self.vote) = (theirs.round, theirs.vote);
                return true;
            }
        }
        cx.host.note(Reason::CountsVote { from, leader });
        if theirs.round == self.round {
            self.votes.insert(from, theirs.vote);
            self.await_quorum(cx);
        }
        false
    }

    /// Joins a later round, or adopts a better vote.
    fn compare(&mut self, theirs: Notification, cx: &mut Context<'_>) {
        let is_new_round = theirs.round > self.round;
        let ours = if is_new_round { self.own } else { self.vote };
        let mut is_better = theirs.vote > ours;
        if is_better != (theirs.vote.leader > ours.leader) && cx.breaks(Rule::ElectById) {
            is_better = !is_better;
        }
        if !is_new_round && !is_better {
            return;
        }
        if is_new_round {
            self.votes.clear();
        }
        (self.round, self.vote) = (theirs.round, if is_better { theirs.vote } else { ours });
        let why = Reason::ChangesVote { round: self.round, vote: self.vote };
        if std::mem::take(&mut self.is_finalizing) {
            cx.host.cancel_timer(Timer::Finalize, why);
        }
        self.broadcast(why, cx);
    }

    /// Once a quorum agrees, waits a fifth of a tick in case a better vote is in flight.
    fn await_quorum(&mut self, cx: &mut Context<'_>) {
        if !self.is_finalizing && self.supporters(cx.id).count() >= cx.options.quorum() {
            self.is_finalizing = true;
            cx.host.set_timer(
                Timer::Finalize,
                cx.options.tick_us / 5,
                Reason::AwaitsBetterVote(self.vote.leader),
            );
        }
    }
}
