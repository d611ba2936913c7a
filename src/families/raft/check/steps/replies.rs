//! The replies of one step. Each rule claims those that it explains, and none may be left.

use lamplight_check::evidence::{Describe, Evidence, in_order};
use lamplight_check::{evidence, require};
use lamplight_protocol::key_value::Outcome;
use lamplight_protocol::{ClientId, NodeId, RequestId};

use super::Verdict;
use super::turn::Turn;
use crate::protocol::{Answer, Index, Message, Server};

/// A client's request.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Call {
    pub(super) client: ClientId,
    pub(super) request: RequestId,
}

impl std::fmt::Display for Call {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&evidence!("request {} of {}", "{1} 的请求 {0}", self.request.0, self.client))
    }
}

/// A follower's ReadIndex request.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Query {
    pub(super) follower: NodeId,
    pub(super) number: u64,
}

pub(super) struct Replies<'a> {
    to_clients: Vec<(Call, &'a Answer<Outcome>)>,
    to_followers: Vec<(Query, Option<Index>)>,
}

fn take<K: PartialEq + Copy, V>(replies: &mut Vec<(K, V)>, key: K) -> Option<V> {
    let position = replies.iter().position(|(other, _)| *other == key)?;
    Some(replies.remove(position).1)
}

impl<'a> Replies<'a> {
    pub(super) fn of(turn: &Turn<'a>) -> Replies<'a> {
        let to_clients = turn.replies().map(|(client, request, answer)| (Call { client, request }, answer));
        let to_followers = turn.sends().filter_map(|(follower, message)| match *message {
            Message::ReadIndexResponse { read, read_index, .. } => {
                Some((Query { follower, number: read }, read_index))
            }
            _ => None,
        });
        Replies { to_clients: to_clients.collect(), to_followers: to_followers.collect() }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.to_clients.is_empty() && self.to_followers.is_empty()
    }

    pub(super) fn take(&mut self, call: Call) -> Option<&'a Answer<Outcome>> {
        take(&mut self.to_clients, call)
    }

    /// Claims the reply to a call only if it carries a result.
    pub(super) fn take_result(&mut self, call: Call) -> Option<&'a Outcome> {
        let (position, outcome) =
            self.to_clients.iter().enumerate().find_map(|(position, reply)| match *reply {
                (other, Answer::Done(outcome)) if other == call => Some((position, outcome)),
                _ => None,
            })?;
        self.to_clients.remove(position);
        Some(outcome)
    }

    /// Claims the response to a query only if it grants a read index.
    pub(super) fn take_index(&mut self, query: Query) -> Option<Index> {
        let position =
            self.to_followers.iter().position(|(other, index)| *other == query && index.is_some())?;
        self.to_followers.remove(position).1
    }

    pub(super) fn expect(&mut self, turn: &Turn, call: Call, expected: &Answer<Outcome>) -> Verdict {
        in_order(self.take(call), [expected], |answer| Server::replying((call.client, call.request, answer)))
            .map_err(|it| it.about(turn.id))
    }

    pub(super) fn expect_refusal(&mut self, turn: &Turn, query: Query) -> Verdict {
        let (id, follower) = (turn.id, query.follower);
        require!(
            take(&mut self.to_followers, query) == Some(None),
            "{id} did not refuse {follower}'s ReadIndex request, which it cannot serve",
            "{id} 无法处理 {follower} 的 ReadIndex 请求，却没有拒绝它"
        );
        Ok(())
    }

    pub(super) fn check_none_left(&self, turn: &Turn) -> Verdict {
        let id = turn.id;
        if let Some((call, answer)) = self.to_clients.first() {
            return Err(Evidence::unexpected(Server::replying((call.client, call.request, answer))).about(id));
        }
        self.to_followers.first().map_or(Ok(()), |(query, _)| {
            Err(evidence!(
                "{id} sent {} a ReadIndex response that was not due",
                "{id} 向 {} 发送了不该发送的 ReadIndex 响应",
                query.follower
            ))
        })
    }
}

/// The result of a read from the node's current state.
pub(super) fn value_of(turn: &Turn, key: &str) -> Outcome {
    Outcome::Value(turn.node.store().get(key))
}
