//! Clients (Raft §8, thesis §6).

use std::collections::VecDeque;

use lamplight_protocol::{ClientId, NodeId, RequestId, deliberate_bug};

use super::log::Index;
use super::message::Unavailable;
use super::progress::Leadership;
use super::state::RoleState;
use super::{Answer, Context, Group, Payload, Reason, Rule, StateMachine};

/// What a client asks for.
pub(super) enum Request<M: StateMachine> {
    Write(M::Command),
    Read(M::Query),
}

/// The commands that stand in the log and are not applied, the latest of each client. A client has one
/// request at a time, because its session remembers one answer (thesis §6.3).
#[derive(Clone, PartialEq, Debug, Default)]
pub(super) struct Proposals {
    /// Sorted by client.
    latest: VecDeque<(ClientId, Proposal)>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Proposal {
    request: RequestId,
    index: Index,
    /// Whether the client asked this leader, and so gets its answer from it.
    is_awaited: bool,
}

impl Proposals {
    fn position(&self, client: ClientId) -> Result<usize, usize> {
        // Clients that take turns are added at the back and answered at the front.
        match (self.latest.front(), self.latest.back()) {
            (Some((first, _)), _) if *first == client => Ok(0),
            (_, Some((last, _))) if *last < client => Err(self.latest.len()),
            _ => self.latest.binary_search_by_key(&client, |(client, _)| *client),
        }
    }

    fn put(&mut self, client: ClientId, proposal: Proposal) {
        match self.position(client) {
            Ok(position) => {
                if let Some((_, known)) = self.latest.get_mut(position) {
                    *known = proposal;
                }
            }
            Err(position) => self.latest.insert(position, (client, proposal)),
        }
    }

    fn get_mut(&mut self, client: ClientId) -> Option<&mut Proposal> {
        let position = self.position(client).ok()?;
        self.latest.get_mut(position).map(|(_, proposal)| proposal)
    }

    /// The commands whose clients wait for an answer from this leader.
    pub(super) fn awaited(&self) -> impl Iterator<Item = (ClientId, RequestId, Index)> + '_ {
        let awaited = self.latest.iter().filter(|(_, proposal)| proposal.is_awaited);
        awaited.map(|(client, proposal)| (*client, proposal.request, proposal.index))
    }

    /// A new leader finds a command in its log.
    pub(super) fn found(&mut self, client: ClientId, request: RequestId, index: Index) {
        self.put(client, Proposal { request, index, is_awaited: false });
    }

    /// A command was applied. Returns whether its client waits for the answer.
    pub(super) fn applied(&mut self, client: ClientId, request: RequestId, index: Index) -> bool {
        let Ok(position) = self.position(client) else { return false };
        let Some((_, proposal)) = self.latest.get(position).copied() else { return false };
        // The same request may stand in the log twice, from two leaders; the first is as good as the second.
        if proposal.request == request || proposal.index == index {
            self.latest.remove(position);
        }
        proposal.request == request && proposal.is_awaited
    }
}

impl<M: StateMachine> Group<M> {
    /// Admits the requests in order, and then replicates the entries that they added, if any.
    pub(super) fn on_requests(
        &mut self,
        requests: impl IntoIterator<Item = (ClientId, RequestId, Request<M>)>,
        cx: &mut Context<M>,
    ) {
        let last_index = self.log.last_index();
        for (client, request, asked) in requests {
            self.admit(client, request, asked, cx);
        }
        if self.log.last_index() > last_index {
            self.replicate_to_all(cx);
        }
    }

    fn admit(&mut self, client: ClientId, request: RequestId, asked: Request<M>, cx: &mut Context<M>) {
        let uncommitted = self.log.last_index() - self.commit;
        let RoleState::Leader(leadership) = &mut self.role else {
            return self.admit_as_follower(client, request, asked, cx);
        };
        // The session knows the answer: the command was applied before, so it must not be applied again.
        let remembered = self.machine.store.remembered(client, request);
        deliberate_bug!(remembered.is_some() && cx.breaks(Rule::IgnoreSessions) => let remembered = None);
        if let Some(outcome) = remembered {
            let answer = Answer::Done(outcome);
            cx.effects.reply(client, request, answer, Reason::AnsweredFromSession { client, request });
            return;
        }
        if let Some(proposal) = leadership.proposals.get_mut(client) {
            if proposal.request == request {
                proposal.is_awaited = true;
                cx.effects.note(Reason::AlreadyInLog { client, request, index: proposal.index });
                return;
            }
            if proposal.request > request {
                // The client has gone on to its next request, so nobody waits for this one.
                cx.effects.note(Reason::OlderThanPending { client, request, pending: proposal.request });
                return;
            }
        }
        // Only now, because a command that stands in the log may take effect, and then it must not be said that nothing
        // was done with it.
        if leadership.transfer.is_some() {
            let answer = Answer::Unavailable(Unavailable::TransferringLeadership);
            cx.effects.reply(client, request, answer, Reason::RefusedDuringTransfer);
            return;
        }
        let command = match asked {
            Request::Write(command) => command,
            Request::Read(query) => return self.on_read(client, request, query, cx),
        };
        let is_full = !self.machine.store.has_room_for(&command, uncommitted as usize);
        if is_full || uncommitted >= u64::from(cx.options.uncommitted_entries_max) {
            let why = match is_full {
                true => Reason::RefusedStoreFull,
                false => Reason::RefusedTooManyUncommitted { uncommitted },
            };
            cx.effects.reply(client, request, Answer::Unavailable(Unavailable::Overloaded), why);
            return;
        }
        let index = self.log.last_index() + 1;
        leadership.proposals.put(client, Proposal { request, index, is_awaited: true });
        deliberate_bug!(cx.breaks(Rule::AnswerBeforeCommit) => {
            leadership.proposals.put(client, Proposal { request, index, is_awaited: false });
            let outcome = self.machine.store.clone().apply(index, Some((client, request)), &command);
            let why = Reason::AppliedAndAnswered { index, term: self.term };
            cx.effects.reply(client, request, Answer::Done(outcome), why);
        });
        let why = Reason::AppendedForClient { client, request, index };
        self.append_as_leader(Payload::Command { client, request, command }, why, cx);
    }

    /// A follower redirects the client (Raft §8), or serves a read with the leader's read index (thesis §6.4).
    fn admit_as_follower(
        &mut self,
        client: ClientId,
        request: RequestId,
        asked: Request<M>,
        cx: &mut Context<M>,
    ) {
        let leader = self.read_index_source(cx);
        let Request::Read(query) = asked else { return self.redirect(client, request, cx) };
        deliberate_bug!(cx.breaks(Rule::ReadAtFollower)
            => return self.answer_read(client, request, &query, 0, self.applied, cx));
        match leader {
            Some(leader) => self.on_follower_read((client, request), query, leader, cx),
            None => self.redirect(client, request, cx),
        }
    }

    /// A leader proposes a command that no client waits for.
    pub(super) fn on_own_command(&mut self, command: M::Command, cx: &mut Context<M>) {
        let uncommitted = self.log.last_index() - self.commit;
        if !self.is_leader() {
            cx.effects.note(Reason::OnlyLeaderServes { leader: self.leader });
        } else if self.transferring_to().is_some() {
            cx.effects.note(Reason::RefusedDuringTransfer);
        } else if uncommitted >= u64::from(cx.options.uncommitted_entries_max) {
            cx.effects.note(Reason::RefusedTooManyUncommitted { uncommitted });
        } else if !self.machine.store.has_room_for(&command, uncommitted as usize) {
            cx.effects.note(Reason::RefusedStoreFull);
        } else {
            let why = Reason::AppendedOwnCommand { index: self.log.last_index() + 1 };
            self.append_as_leader(Payload::OwnCommand(command), why, cx);
            self.replicate_to_all(cx);
        }
    }

    /// The server that it believes to be a live leader. A voter forgets a silent leader when its election timer fires.
    /// Learners and removed servers have no such timer, and would otherwise name a former leader forever.
    pub(crate) fn live_leader(&self, now_us: u64, options: &super::Options) -> Option<NodeId> {
        let is_heard = now_us.saturating_sub(self.leader_heard_at_us) < options.election_timeout_us_max;
        self.leader.filter(|leader| is_heard || self.may_campaign() || *leader == self.id)
    }

    /// Where it sends a client.
    pub(super) fn leader_hint(&self, cx: &Context<M>) -> Option<NodeId> {
        self.live_leader(cx.surroundings.now_us, cx.options).filter(|leader| *leader != self.id)
    }

    /// Sends a client to the leader.
    #[track_caller]
    pub(super) fn redirect(&self, client: ClientId, request: RequestId, cx: &mut Context<M>) {
        let hint = self.leader_hint(cx);
        cx.effects.reply(
            client,
            request,
            Answer::NotLeader { hint },
            Reason::OnlyLeaderServes { leader: hint },
        );
    }

    /// A leader steps down: whoever waits for it is told so, and what is known of the request.
    pub(super) fn leave_clients(&mut self, leadership: Leadership<M::Query>, cx: &mut Context<M>) {
        let hint = self.leader;
        for (client, request, index) in leadership.proposals.awaited() {
            // Whether it will be committed is for the next leader to decide; this one cannot know.
            let why = Reason::LeavesOutcomeOpen { client, request, index };
            cx.effects.reply(client, request, Answer::OutcomeUnknown { hint }, why);
        }
        self.refuse_waiting_reads(leadership.reads, cx);
    }
}
