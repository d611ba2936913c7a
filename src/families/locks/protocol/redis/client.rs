//! A worker's side of a Redis lock. One primary is the special case of Redlock with a single server.

use std::ops::Range;

use lamplight_protocol::{Input, NodeId, NodeSet};

use super::{Command, Reply, Set};
use crate::protocol::lock::Event;
use crate::protocol::{Context, ContextExt, Locks, Message, Owner, Reason, Rule, Service, Timer};

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Client {
    /// The server that it takes for the primary.
    primary: NodeId,
    /// The number of its last request.
    request: u32,
    attempt: Option<Attempt>,
}

#[derive(Clone, PartialEq, Debug)]
struct Attempt {
    set: Set,
    step: Step,
    /// The servers that it asked.
    servers: Range<u16>,
    started_us: u64,
    granted: NodeSet,
    refused: NodeSet,
    token: u64,
    /// Whether a server may have set the key.
    needs_release: bool,
}

#[derive(Clone, Copy, PartialEq, Debug)]
enum Step {
    Checking,
    Setting,
    Done,
}

impl Client {
    pub(crate) fn new(cx: &mut Context) -> Client {
        // A random start keeps responses to an earlier process from matching.
        let request = cx.surroundings.random.next_u32();
        Client { primary: NodeId(cx.servers().start), request, attempt: None }
    }

    #[cfg(feature = "scene")]
    pub(crate) fn grants(&self) -> usize {
        self.attempt.as_ref().map_or(0, |attempt| attempt.granted.iter().count())
    }

    pub(crate) fn acquire(&mut self, owner: Owner, highest_token: u64, cx: &mut Context) {
        let is_redlock = cx.options.service == Service::Redlock;
        let servers = if is_redlock { cx.servers() } else { self.primary.0..self.primary.0 + 1 };
        let checks_first = cx.breaks(Rule::CheckThenSet);
        let set = Set {
            owner,
            nx: !cx.breaks(Rule::SetWithoutNx) && !checks_first,
            px_ms: (!cx.breaks(Rule::SetWithoutExpiry)).then_some(cx.options.ttl_us.div_ceil(1_000)),
            token_above: cx.options.fencing.then_some(highest_token),
        };
        let (step, command, why) = if checks_first {
            (Step::Checking, Command::Get, Reason::SendsGet)
        } else {
            let (expires, servers) = (set.px_ms.is_some(), servers.len() as u16);
            (Step::Setting, Command::Set(set), Reason::SendsSet { nx: set.nx, expires, servers })
        };
        self.broadcast(servers.clone(), command, why, cx);
        cx.effects.set_timer(Timer::LockRequest, cx.options.retry_us, why);
        self.attempt = Some(Attempt {
            set,
            step,
            servers,
            started_us: cx.surroundings.now_us,
            granted: NodeSet::EMPTY,
            refused: NodeSet::EMPTY,
            token: 0,
            needs_release: !checks_first,
        });
    }

    #[track_caller]
    fn broadcast(&mut self, servers: Range<u16>, command: Command, why: Reason, cx: &mut Context) {
        self.request = self.request.wrapping_add(1);
        for server in servers {
            cx.effects.send(NodeId(server), Message::Redis(self.request, command), why);
        }
    }

    /// Unlocks every server that it asked, because one may have set the key although its response was lost.
    pub(crate) fn release(&mut self, why: Reason, cx: &mut Context) {
        let Some(attempt) = self.attempt.take() else { return };
        cx.effects.cancel_timer(Timer::LockRequest, why);
        if attempt.needs_release {
            let is_blind = cx.breaks(Rule::DeleteWithoutCompare);
            let command = if is_blind { Command::Del } else { Command::DelIfEqual(attempt.set.owner) };
            self.broadcast(attempt.servers, command, why, cx);
        }
    }

    pub(crate) fn handle(&mut self, input: Input<Locks>, cx: &mut Context) -> Option<Event> {
        match input {
            Input::Message { from, message: Message::RedisReply(request, reply) }
                if request == self.request =>
            {
                self.on_reply(from, reply, cx)
            }
            Input::Timer(Timer::LockRequest) => {
                self.primary = cx.server_after(self.primary);
                Some(Event::Failed(Reason::LockTimesOut))
            }
            _ => {
                cx.effects.note(Reason::Ignores);
                None
            }
        }
    }

    fn on_reply(&mut self, from: NodeId, reply: Reply, cx: &mut Context) -> Option<Event> {
        let Some(attempt) = self.attempt.as_mut().filter(|attempt| attempt.step != Step::Done) else {
            cx.effects.note(if self.attempt.is_none() { Reason::ReleaseConfirmed } else { Reason::Ignores });
            return None;
        };
        match (attempt.step, reply) {
            (_, Reply::ReadOnly(primary)) => {
                (self.primary, attempt.needs_release) = (primary, false);
                return Some(Event::Failed(Reason::Redirected(primary)));
            }
            (Step::Checking, Reply::Nil) | (Step::Setting, Reply::Ok) => attempt.granted.insert(from),
            (Step::Setting, Reply::Integer(token)) => {
                attempt.token = attempt.token.max(token);
                attempt.granted.insert(from)
            }
            _ => attempt.refused.insert(from),
        };
        let (asked, granted) = (attempt.servers.len() as u16, attempt.granted.len());
        let needed = asked / 2 + 1;
        if granted < needed {
            if attempt.refused.len() > asked - needed {
                // A refusal can be the reply to a duplicate of its own SET, so it normally unlocks anyway. Code that
                // uses a plain DEL does so only if it may have set the key.
                let may_have_set = granted > 0 || attempt.refused.len() < asked;
                attempt.needs_release &= may_have_set || !cx.options.break_rules.delete_without_compare;
                return Some(Event::Failed(Reason::LockIsTaken));
            }
            cx.effects.note(Reason::CountsGrants { granted, needed });
            return None;
        }
        if attempt.step == Step::Checking {
            (attempt.step, attempt.needs_release) = (Step::Setting, true);
            (attempt.granted, attempt.refused) = (NodeSet::EMPTY, NodeSet::EMPTY);
            let (servers, set) = (attempt.servers.clone(), attempt.set);
            self.broadcast(servers, Command::Set(set), Reason::SetsAfterGet, cx);
            return None;
        }
        attempt.step = Step::Done;
        cx.effects.cancel_timer(Timer::LockRequest, Reason::CountsGrants { granted, needed });
        Some(Event::Acquired {
            token: attempt.token,
            since_us: attempt.set.px_ms.map(|_| attempt.started_us),
        })
    }
}
