//! Reads at followers and learners (thesis §6.4).
//!
//! The follower asks the leader for a read index, which the leader confirms as it would for a read of its own. The follower
//! serves the read once it has applied the log up to that index. If a message is lost, the client's retry repeats it.

use lamplight_protocol::{ClientId, NodeId, RequestId};

use super::log::{Index, Term};
use super::{Answer, Context, Group, Message, Reason, Rule, StateMachine};

/// A read that waits at a follower.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct FollowerRead<Q> {
    client: ClientId,
    request: RequestId,
    query: Q,
    /// Identifies the read in ReadIndex and its response.
    number: u64,
    leader: NodeId,
    read_index: Option<Index>,
}

impl<M: StateMachine> Group<M> {
    /// The leader to ask for a read index, if this server serves reads.
    pub(super) fn read_index_source(&self, cx: &Context<M>) -> Option<NodeId> {
        let serves =
            cx.options.follower_reads && !self.is_out() && self.configuration().members().contains(self.id);
        self.leader_hint(cx).filter(|_| serves)
    }

    pub(super) fn on_follower_read(
        &mut self,
        (client, request): (ClientId, RequestId),
        query: M::Query,
        leader: NodeId,
        cx: &mut Context<M>,
    ) {
        let known = self.follower_reads.iter().find(|read| (read.client, read.request) == (client, request));
        let number = match known {
            Some(FollowerRead { read_index: Some(read_index), .. }) => {
                cx.effects.note(Reason::AwaitsReadIndex { read_index: *read_index, applied: self.applied });
                return;
            }
            Some(read) => read.number,
            None => {
                // The oldest read makes room: its client has most likely moved on.
                if self.follower_reads.len() >= cx.options.waiting_reads_max as usize
                    && let Some(oldest) = self.follower_reads.pop_front()
                {
                    self.redirect(oldest.client, oldest.request, cx);
                }
                let number = cx.surroundings.random.next_u64();
                self.follower_reads.push_back(FollowerRead {
                    client,
                    request,
                    query,
                    number,
                    leader,
                    read_index: None,
                });
                number
            }
        };
        let message = Message::ReadIndex { term: self.term, read: number };
        cx.effects.send(leader, message, Reason::AsksForReadIndex { client, request, leader });
    }

    /// The sender confirmed its leadership after this read arrived, so its index is valid whatever has happened since.
    pub(super) fn on_read_index_response(
        &mut self,
        (from, term): (NodeId, Term),
        number: u64,
        read_index: Option<Index>,
        cx: &mut Context<M>,
    ) {
        let mut reads = self.follower_reads.iter_mut().enumerate();
        let Some((position, read)) =
            reads.find(|(_, read)| read.number == number && read.read_index.is_none())
        else {
            cx.effects.note(Reason::LateAnswer { from, term });
            return;
        };
        read.read_index = read_index;
        match read_index {
            Some(read_index) if read_index > self.applied => {
                cx.effects.note(Reason::AwaitsReadIndex { read_index, applied: self.applied });
            }
            Some(_) => {}
            None => {
                if let Some(refused) = self.follower_reads.remove(position) {
                    self.redirect(refused.client, refused.request, cx);
                }
            }
        }
    }

    /// Runs at the end of a step while reads wait: serves the reads whose index is applied, and redirects those whose leader is gone.
    #[inline(never)]
    pub(super) fn serve_follower_reads(&mut self, cx: &mut Context<M>) {
        let (source, applied) = (self.read_index_source(cx), self.applied);
        let mut reads = std::mem::take(&mut self.follower_reads);
        reads.retain(|read| {
            match read.read_index {
                Some(read_index) if read_index <= applied || cx.breaks(Rule::ReadBeforeReadIndex) => {
                    let answer = Answer::Done(self.machine.store.query(&read.query));
                    cx.effects.reply(
                        read.client,
                        read.request,
                        answer,
                        Reason::FollowerRead { read_index, applied },
                    );
                }
                _ if source != Some(read.leader) => self.redirect(read.client, read.request, cx),
                _ => return true,
            }
            false
        });
        self.follower_reads = reads;
    }
}
