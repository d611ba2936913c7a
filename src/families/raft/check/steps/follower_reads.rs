//! A node that is not the leader redirects clients, or serves a read exactly when it has applied a read index that it
//! requested for that read (Raft §8, thesis §6.4).

use std::collections::{BTreeSet, VecDeque};
use std::sync::Arc;

use lamplight_check::{evidence, require};
use lamplight_protocol::key_value::Command;
use lamplight_protocol::{Input, NodeId};

use super::Verdict;
use super::replies::{Call, Replies, value_of};
use super::turn::Turn;
use crate::protocol::{Answer, Index, Message};

/// Later numbers are compared with so many of the node's first ones, which a counter would repeat after a restart.
const NUMBERS_MAX: usize = 256;

struct Read {
    call: Call,
    key: Arc<str>,
    number: u64,
    leader: NodeId,
    index: Option<Index>,
}

#[derive(Default)]
pub(super) struct FollowerReads {
    waiting: VecDeque<Read>,
    numbers: BTreeSet<u64>,
}

impl FollowerReads {
    pub(super) fn restart(&mut self) {
        self.waiting.clear();
    }

    pub(super) fn check(&mut self, turn: &Turn, replies: &mut Replies) -> Verdict {
        let (source, redirect) = (turn.read_source(), Answer::NotLeader { hint: turn.leader_hint() });
        let mut verdict = match turn.input {
            Some(Input::Request { client, request, command }) if !turn.before.leads() => {
                let call = Call { client: *client, request: *request };
                match (command, source) {
                    (Command::Get { key }, Some(leader)) => self.admit(turn, call, key, leader, replies),
                    _ => replies.expect(turn, call, &redirect),
                }
            }
            _ => Ok(()),
        };
        let response = turn.message().and_then(|(_, message)| match message {
            Message::ReadIndexResponse { read, read_index, .. } => Some((*read, *read_index)),
            _ => None,
        });
        self.waiting.retain_mut(|read| {
            let granted = response.filter(|(number, _)| *number == read.number && read.index.is_none());
            read.index = read.index.or(granted.and_then(|(_, index)| index));
            let is_refused = granted.is_some() && read.index.is_none();
            let answer = match read.index {
                Some(index) if index <= turn.after.commit => Answer::Done(value_of(turn, &read.key)),
                _ if is_refused || source != Some(read.leader) => redirect.clone(),
                _ => return true,
            };
            let replied = replies.expect(turn, read.call, &answer);
            if verdict.is_ok() {
                verdict = replied;
            }
            false
        });
        verdict
    }

    fn admit(
        &mut self,
        turn: &Turn,
        call: Call,
        key: &Arc<str>,
        leader: NodeId,
        replies: &mut Replies,
    ) -> Verdict {
        let id = turn.id;
        let known = self.waiting.iter().find(|read| read.call == call);
        if known.is_some_and(|read| read.index.is_some()) {
            return Ok(());
        }
        let sent = turn.sends().find_map(|(to, message)| match message {
            Message::ReadIndex { read, .. } if to == leader => Some(*read),
            _ => None,
        });
        let Some(number) = sent else {
            return Err(evidence!(
                "{id} did not ask {leader} for a read index for {call}",
                "{id} 没有为 {call} 向 {leader} 请求读索引"
            ));
        };
        if let Some(read) = known {
            require!(
                read.number == number,
                "{id} changed the number of its ReadIndex request for {call}",
                "{id} 改变了为 {call} 发出的 ReadIndex 请求的编号"
            );
            return Ok(());
        }
        let is_full = self.waiting.len() >= turn.options.waiting_reads_max as usize;
        let evicted = if is_full { self.waiting.pop_front() } else { None };
        self.waiting.push_back(Read { call, key: key.clone(), number, leader, index: None });
        require!(
            !self.numbers.contains(&number),
            "{id} reused the number of an earlier ReadIndex request for {call}",
            "{id} 为 {call} 重复使用了较早的 ReadIndex 请求的编号"
        );
        if self.numbers.len() < NUMBERS_MAX {
            self.numbers.insert(number);
        }
        evicted
            .map_or(Ok(()), |read| replies.expect(turn, read.call, &Answer::NotLeader { hint: Some(leader) }))
    }
}
