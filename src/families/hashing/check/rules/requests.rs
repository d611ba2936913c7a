//! Follows each client request through a node: it is refused, forwarded or coordinated, and gets exactly one response.

use std::collections::BTreeMap;

use lamplight_check::{evidence, evidence_word, require};
use lamplight_protocol::{ClientId, Effect, EffectBody, Input, NodeId, NodeSet, RequestId};

use super::coordination::Coordination;
use super::facts::Facts;
use super::gate::Call;
use super::{Rules, Verdict};
use crate::protocol::store::{Answer, Message, Reason, Record, Server, Timer};

/// A node forwards a request this often, or once per replica if that is more.
const FORWARDS_MIN: u16 = 3;

/// Where a response goes.
#[derive(Clone, Copy, PartialEq)]
enum Recipient {
    Client(ClientId, RequestId),
    Gate(NodeId, u64),
}

impl Recipient {
    fn of(call: &Call) -> Recipient {
        call.gate.map_or(Recipient::Client(call.client, call.request), |(gate, number)| {
            Recipient::Gate(gate, number)
        })
    }
}

/// What concerns only the current step.
#[derive(Default)]
struct Turn {
    /// A request that must be forwarded or coordinated.
    arrival: Option<Call>,
    /// A response that must be sent without coordinating.
    response: Option<(Recipient, Answer)>,
    /// The coordinated request that the step is about.
    subject: Option<u64>,
    has_timed_out: bool,
    has_begun_write: bool,
    is_sync: bool,
    /// A forwarded request whose timer has yet to be set.
    untimed: Option<u64>,
    may_silence: NodeSet,
    must_silence: NodeSet,
}

#[derive(Default)]
pub(super) struct RequestRules {
    forwarded: BTreeMap<u64, Call>,
    open: BTreeMap<u64, Coordination>,
    last_counter: u64,
    turn: Turn,
}

impl RequestRules {
    fn arrive(&mut self, call: Call, facts: &Facts) {
        if !facts.is_ready() || !facts.knows_the_ring() {
            self.turn.response = Some((Recipient::of(&call), Answer::Unavailable));
            return;
        }
        let is_in_flight =
            self.forwarded.values().chain(self.local_reads(facts)).any(|other| other.is_same(&call));
        self.turn.arrival = (call.gate.is_some() || !is_in_flight).then_some(call);
    }

    fn local_reads<'a>(&'a self, facts: &'a Facts) -> impl Iterator<Item = &'a Call> {
        self.open
            .values()
            .filter(|open| !open.is_answered && open.call.is_bounded(facts))
            .map(|open| &open.call)
    }

    fn coordinators(&self, call: &Call, facts: &Facts) -> NodeSet {
        let forwarded = self
            .forwarded
            .values()
            .filter(|call| call.is_get())
            .filter_map(|call| call.tried.last().copied());
        let reads: Vec<NodeId> = forwarded.chain(self.local_reads(facts).map(|_| facts.id)).collect();
        call.coordinators(&reads, facts)
    }

    fn route(&mut self, to: NodeId, facts: &Facts) -> Result<Call, String> {
        let call = self.turn.arrival.take().ok_or(evidence_word!(
            "took on a request that it should have refused or ignored",
            "受理了本应拒绝或忽略的请求"
        ))?;
        require!(
            self.coordinators(&call, facts).contains(to),
            "chose {to} to coordinate a request for {}, contrary to its preference list, health and load",
            "选择 {to} 协调对 {} 的请求，与偏好列表、健康状况和负载不符",
            call.command.key()
        );
        Ok(call)
    }

    fn subject(&mut self) -> Result<&mut Coordination, String> {
        let subject = self.turn.subject.and_then(|number| self.open.get_mut(&number));
        subject.ok_or_else(|| {
            evidence!("acted on a request that this step does not concern", "处理了与这一步无关的请求")
        })
    }

    fn numbered(&mut self, number: u64) -> Result<&mut Coordination, String> {
        self.open.get_mut(&number).ok_or_else(|| {
            evidence!(
                "sent a message for a request that it does not coordinate",
                "为并非由它协调的请求发送了消息"
            )
        })
    }

    fn on_timer_set(&mut self, number: u64, after_us: u64, why: Reason, facts: &Facts) -> Verdict {
        let is_forward = self.turn.untimed.take_if(|untimed| *untimed == number).is_some();
        let due_us = facts.options().replica_timeout_us * if is_forward { 5 } else { 2 } / 2;
        require!(
            after_us == due_us,
            "waits {after_us} µs instead of {due_us} µs for a response",
            "等待响应的时间是 {after_us} µs，而不是 {due_us} µs"
        );
        if is_forward {
            return Ok(());
        }
        let mut coordination = match self.turn.subject.and_then(|subject| self.open.remove(&subject)) {
            Some(coordination) => coordination,
            None => {
                let call = self.route(facts.id, facts)?;
                let key = call.command.key();
                require!(
                    !self.open.values().any(|open| open.call.is_same(&call)),
                    "coordinates a request for {key} twice",
                    "重复协调了对 {key} 的同一个请求"
                );
                require!(
                    facts.is_current(number),
                    "began a request for {key} under an outdated ring",
                    "按过时的环开始了对 {key} 的请求"
                );
                Coordination::begin(call, number, facts)
            }
        };
        if matches!(why, Reason::AsksOthers { .. }) {
            coordination.retry(number, facts)?;
        }
        (coordination.number, coordination.is_over, self.turn.subject) = (number, false, Some(number));
        require!(
            self.open.insert(number, coordination).is_none(),
            "gave two requests the same number",
            "给两个请求分配了相同的编号"
        );
        Ok(())
    }

    fn on_response(&mut self, to: Recipient, answer: &Answer, facts: &Facts) -> Verdict {
        if self.turn.response.take_if(|(due_to, due)| *due_to == to && due == answer).is_some() {
            return Ok(());
        }
        let open = self.open.values_mut().find(|open| Recipient::of(&open.call) == to);
        open.ok_or(evidence_word!(
            "sent a response that no request or coordinator called for",
            "发送了没有任何请求或协调者需要的响应"
        ))?
        .answer(answer, facts)
    }
}

impl Rules for RequestRules {
    fn input(&mut self, input: &Input<Server>, facts: &Facts) -> Verdict {
        let call = |client: &ClientId, request: &RequestId, command, gate| Call {
            client: *client,
            request: *request,
            command: Clone::clone(command),
            gate,
            tried: Vec::new(),
        };
        match input {
            Input::Request { client, request, command } => {
                self.arrive(call(client, request, command, None), facts)
            }
            Input::Message { from, message } => match message {
                Message::Forward { number, client, request, command } => {
                    self.arrive(call(client, request, command, Some((*from, *number))), facts);
                }
                Message::ForwardAnswer { number, answer } => {
                    self.turn.response =
                        self.forwarded.remove(number).map(|call| (Recipient::of(&call), answer.clone()));
                }
                Message::ReadAnswer { number, siblings, is_owner } => {
                    if let Some(open) = self.open.get_mut(number).filter(|open| !open.is_write()) {
                        open.respond(*from, siblings, *is_owner);
                        self.turn.subject = Some(*number);
                    }
                }
                Message::WriteAnswer { number, is_owner, missed } => {
                    if let Some(open) = self.open.get_mut(number).filter(|open| open.is_write()) {
                        open.respond(*from, &Default::default(), *is_owner);
                        open.note_missed(missed);
                        self.turn.subject = Some(*number);
                    }
                }
                _ => {}
            },
            Input::Timer(Timer::Request(number)) => {
                if let Some(call) = self.forwarded.remove(number) {
                    let last = call.tried.last().copied().into_iter().collect();
                    (self.turn.may_silence, self.turn.must_silence) = (last, last);
                    if call.tried.len() < FORWARDS_MIN.max(facts.options().replicas).into() {
                        self.turn.arrival = Some(call);
                    } else {
                        self.turn.response = Some((Recipient::of(&call), Answer::Unavailable));
                    }
                } else if let Some(open) = self.open.get_mut(number) {
                    (self.turn.may_silence, self.turn.must_silence) = open.time_out(facts);
                    (self.turn.subject, self.turn.has_timed_out) = (Some(*number), true);
                }
            }
            Input::Synced(_) => {
                self.turn.is_sync = true;
                self.open.values_mut().for_each(|open| open.write_locally(facts));
            }
            Input::Timer(_) | Input::Operation(_) => {}
        }
        Ok(())
    }

    fn effect(&mut self, effect: &Effect<Server>, facts: &Facts) -> Verdict {
        match (&effect.body, effect.why) {
            (EffectBody::SetTimer { timer: Timer::Request(number), after_us }, why) => {
                self.on_timer_set(*number, *after_us, why, facts)?;
            }
            (EffectBody::CancelTimer { timer: Timer::Request(number) }, _) => {
                require!(
                    !self.forwarded.contains_key(number),
                    "stopped waiting for a request that it had forwarded",
                    "不再等待它已转发的请求"
                );
                self.open.get_mut(number).into_iter().for_each(|open| open.is_over = true);
            }
            (EffectBody::Reply { client, request, answer }, _) => {
                self.on_response(Recipient::Client(*client, *request), answer, facts)?;
            }
            (EffectBody::Send { to, message }, _) => match message {
                Message::ForwardAnswer { number, answer } => {
                    self.on_response(Recipient::Gate(*to, *number), answer, facts)?
                }
                Message::Forward { number, client, request, command } => {
                    let mut call = self.route(*to, facts)?;
                    require!(
                        (call.client, call.request, &call.command) == (*client, *request, command),
                        "forwarded another request than {client}'s",
                        "转发的不是 {client} 的请求"
                    );
                    call.tried.push(*to);
                    require!(
                        self.forwarded.insert(*number, call).is_none(),
                        "gave two requests the same number",
                        "给两个请求分配了相同的编号"
                    );
                    self.turn.untimed = Some(*number);
                }
                Message::Read { number, .. } => self.numbered(*number)?.ask(*to, None, facts)?,
                Message::Write { number: Some(number), siblings, hint, owners, .. } => {
                    self.numbered(*number)?.ask(
                        *to,
                        Some((siblings, *hint, owners.iter().copied().collect())),
                        facts,
                    )?;
                }
                Message::Write { number: None, siblings, .. } => {
                    self.subject()?.repair(*to, Some(siblings), facts)?
                }
                _ => {}
            },
            (EffectBody::Note, Reason::ReadBeforeWrite { .. }) => {
                self.turn.has_begun_write = true;
                self.subject()?.begin_write(facts)?;
            }
            (EffectBody::Note, Reason::CarriedOutBefore { .. }) => self.subject()?.check_repetition(facts)?,
            (EffectBody::Note, Reason::FoundSilent { node }) => {
                require!(
                    self.turn.may_silence.contains(node),
                    "suspects {node}, which has not failed to respond",
                    "怀疑 {node}，而对方并没有响应超时"
                );
            }
            (EffectBody::Append { record: Record::Stored { .. } }, Reason::ReadRepair { .. }) => {
                self.subject()?.repair(facts.id, None, facts)?;
            }
            (
                EffectBody::Append { record: Record::Stored { siblings, hints, own, .. } },
                why @ (Reason::NewVersion { .. } | Reason::CarriedOutBefore { .. }),
            ) => {
                let mut last_counter = self.last_counter;
                let subject = self.subject()?;
                subject.wait_for(facts.log.written + 1);
                subject.check_own_hint(hints, *own, facts)?;
                if matches!(why, Reason::NewVersion { .. }) {
                    subject.create(siblings, &mut last_counter, facts)?;
                }
                self.last_counter = last_counter;
            }
            (EffectBody::Append { record: Record::Stored { .. } | Record::Started { .. } }, _) => {}
            (
                EffectBody::Append {
                    record: Record::Dropped { places, .. } | Record::Collected { places, .. },
                },
                _,
            ) => {
                self.open
                    .values_mut()
                    .filter(|open| places.contains(&open.place))
                    .for_each(Coordination::loosen);
            }
            (EffectBody::Append { .. }, _) => self.open.values_mut().for_each(Coordination::loosen),
            _ => {}
        }
        Ok(())
    }

    fn finish(&mut self, node: &Server, facts: &Facts) -> Verdict {
        let turn = std::mem::take(&mut self.turn);
        require!(
            turn.response.is_none(),
            "did not pass on or send the response that a request was due",
            "没有转发或发送某个请求应得的响应"
        );
        require!(
            turn.untimed.is_none(),
            "forwarded a request without setting a timer",
            "转发了请求却没有设置定时器"
        );
        if let Some(call) = turn.arrival {
            let is_duplicate = self.open.values().any(|open| open.call.is_same(&call));
            let is_declined = call.gate.is_some() && !call.is_get() && facts.may_go();
            require!(
                is_declined || is_duplicate && self.coordinators(&call, facts).contains(facts.id),
                "ignored {}'s request for {}",
                "忽略了 {} 对 {} 的请求",
                call.client,
                call.command.key()
            );
        }
        for peer in turn.must_silence.iter() {
            require!(
                !facts.seems_up(peer),
                "does not suspect {peer}, which has failed to respond",
                "没有怀疑响应超时的 {peer}"
            );
        }
        if turn.is_sync {
            self.open.values_mut().try_for_each(|open| open.finish(false, facts))?;
            self.open.retain(|_, open| !open.is_over);
        } else if let Some(open) = turn.subject.and_then(|number| self.open.get_mut(&number)) {
            let (number, key) = (open.number, &open.place.key);
            require!(
                !turn.has_begun_write || facts.is_current(number),
                "began a write of {key} under an outdated ring",
                "按过时的环开始了对 {key} 的写入"
            );
            let walk = facts.walk(&open.place);
            require!(
                *node.ring().walk(&open.place, walk.len()) == *walk,
                "computes the wrong preference list for {key}",
                "为 {key} 算出了错误的偏好列表"
            );
            open.finish(turn.has_timed_out && !turn.has_begun_write, facts)?;
            if open.is_over {
                self.open.remove(&number);
            }
        }
        let (held, open) = (node.requests().count(), self.open.len());
        require!(
            held == open,
            "holds {held} requests, but {open} are in flight",
            "保存着 {held} 个请求，而在途的有 {open} 个"
        );
        Ok(())
    }

    fn backlog(&self) -> usize {
        self.open.len() + self.forwarded.len()
    }
}
