//! An established leader's rules for calls and sessions: each write and each `sync` becomes the right transaction, only a
//! session's latest connection may write, and a session expires at the first tick after a whole timeout of silence.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use lamplight_check::{evidence, require};
use lamplight_protocol::NodeId;

use super::turn::{Checked, Stop, Turn};
use super::znodes::Znodes;
use crate::protocol::{Call, Change, Label, Resolution, SessionId, Timer, Txn, Zxid};

/// A leader may refuse calls once this many wait for a commit, or this many sessions are open.
const OUTSTANDING_MAX: usize = 256;
const SESSIONS_MAX: usize = 512;

/// A client connection.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Caller {
    /// A connection at a follower.
    Remote { server: NodeId, connection: u32 },
    /// A connection at the leader, named after the step that accepted it. Its ID may not have been sent yet.
    Local { accepted: u32 },
}

#[derive(Default)]
struct Lease {
    owner: Option<Caller>,
    attempt: u64,
    /// The last tick before the leader heard of the session.
    heard_tick: u64,
}

pub(super) struct Sessions {
    /// The state after all proposals.
    proposed: Znodes,
    uncommitted: VecDeque<Zxid>,
    leases: BTreeMap<SessionId, Lease>,
    /// Each resolution, with the commit that it must wait for.
    waiting: Vec<(Zxid, Caller, Resolution)>,
    tick: u64,
}

impl Sessions {
    pub(super) fn new(committed: &Znodes) -> Sessions {
        let leases = committed.sessions.iter().map(|session| (*session, Lease::default())).collect();
        Sessions {
            proposed: committed.clone(),
            uncommitted: VecDeque::new(),
            leases,
            waiting: Vec::new(),
            tick: 0,
        }
    }

    /// Returns the resolutions that are due in this step.
    pub(super) fn step(
        &mut self,
        turn: &Turn<'_>,
        touched: &[SessionId],
        calls: &[(Caller, Call)],
        proposals: &[Arc<Txn>],
        committed: Zxid,
    ) -> Checked<Vec<(Caller, Resolution)>> {
        let is_full = self.uncommitted.len() + self.waiting.len() + calls.len() > OUTSTANDING_MAX;
        if is_full || self.leases.len() + calls.len() > SESSIONS_MAX {
            return Err(Stop::Undecided("a leader had too many calls or sessions"));
        }
        let (node, mut proposals) = (turn.id, proposals.iter());
        self.tick += u64::from(turn.fired(Timer::Tick));
        for session in touched {
            self.leases.entry(*session).and_modify(|lease| lease.heard_tick = self.tick);
        }
        for (caller, call) in calls {
            let change = match self.decide(*caller, call) {
                Ok(change) => change,
                Err(resolution) => {
                    let after =
                        if resolution == Resolution::Refused { Zxid::ZERO } else { self.proposed.last };
                    self.waiting.push((after, *caller, resolution));
                    continue;
                }
            };
            let is_for_caller = |txn: &Txn| match *caller {
                Caller::Remote { connection, .. } => txn.connection == Some(connection),
                Caller::Local { .. } => txn.connection.is_some(),
            };
            let Some(txn) = proposals.next().filter(|txn| txn.change == change && is_for_caller(txn)) else {
                return Err(Stop::from(evidence!(
                    "{node} does not propose “{}” for a client's request",
                    "{node} 没有为客户端的请求提议“{}”",
                    Label::from(&change)
                )));
            };
            self.record(txn, Some(*caller));
        }
        for txn in proposals {
            let silent_us = match txn.change {
                Change::CloseSession(session) if txn.connection.is_none() => self.leases.get(&session),
                _ => None,
            };
            let Some(silent_us) = silent_us.map(|lease| self.silent_us(turn, lease)) else {
                return Err(Stop::from(evidence!(
                    "{node} proposes “{}”, which no valid call requested",
                    "{node} 提议了“{}”，但没有有效的请求要求这样做",
                    Label::from(&txn.change)
                )));
            };
            require!(
                silent_us >= turn.options.session_timeout_us,
                "{node} proposes “{}”, although that session may have been silent for only {silent_us} µs",
                "{node} 提议了“{}”，但该会话可能只沉默了 {silent_us} µs",
                Label::from(&txn.change)
            );
            self.record(txn, None);
        }
        for (session, lease) in self.leases.iter().filter(|_| turn.fired(Timer::Tick)) {
            let silent_us = self.silent_us(turn, lease);
            require!(
                silent_us < turn.options.session_timeout_us,
                "{node} does not expire session {session}, which has been silent for {silent_us} µs",
                "会话 {session} 已沉默 {silent_us} µs，{node} 却没有使其过期"
            );
        }
        while self.uncommitted.pop_front_if(|zxid| *zxid <= committed).is_some() {}
        let due = self.waiting.extract_if(.., |(after, ..)| *after <= committed);
        Ok(due.map(|(_, caller, resolution)| (caller, resolution)).collect())
    }

    /// The length of the whole tick intervals without news of a session. The leader's checker verifies each interval.
    fn silent_us(&self, turn: &Turn<'_>, lease: &Lease) -> u64 {
        (self.tick - lease.heard_tick).saturating_sub(1) * turn.options.tick_us
    }

    /// The transaction that a call needs, or else its resolution.
    fn decide(&mut self, caller: Caller, call: &Call) -> Result<Change, Resolution> {
        let (Call::Resume(session, _) | Call::Write(session, _)) = call else {
            return Ok(Change::CreateSession);
        };
        let lease = self.leases.get_mut(session).ok_or(Resolution::Expired)?;
        match call {
            Call::Resume(_, attempt) if *attempt >= lease.attempt => {
                *lease = Lease { owner: Some(caller), attempt: *attempt, heard_tick: self.tick };
                Err(Resolution::Resumed(*session))
            }
            Call::Write(_, request) if lease.owner == Some(caller) => {
                Ok(self.proposed.decide(*session, request).unwrap_or_else(Change::Error))
            }
            _ => Err(Resolution::Refused),
        }
    }

    fn record(&mut self, txn: &Txn, owner: Option<Caller>) {
        match txn.change {
            Change::CreateSession => {
                self.leases.insert(SessionId(txn.zxid), Lease { owner, attempt: 0, heard_tick: self.tick });
            }
            Change::CloseSession(session) => drop(self.leases.remove(&session)),
            _ => {}
        }
        drop(self.proposed.apply(txn));
        self.uncommitted.push_back(txn.zxid);
    }
}
