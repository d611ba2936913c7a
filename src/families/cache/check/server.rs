//! A cache node answers gets from its entries, grants one lease per miss, accepts a fill only under a valid lease, and
//! removes an entry before it acknowledges a delete.

use lamplight_check::{evidence, evidence_word};
use lamplight_protocol::wal::Recovered;
use lamplight_protocol::{EffectBody, Input, NodeId};

use super::entries::{Content, Entries, Lifetime};
use super::obligations::{Fresh, Turn, TurnExt, Verdict};
use super::routing::Routing;
use super::settings::Configured;
use super::through::{Through, Waiter};
use crate::protocol::{Cache, Call, Key, Lookup, Message, Operation, Reason, Record, Timer};

pub(super) struct ServerRules {
    settings: Configured,
    entries: Entries,
    through: Through,
    tokens: Fresh,
    is_stopped: bool,
}

impl ServerRules {
    pub(super) fn start(
        earlier: Option<Self>,
        disk: Recovered<Record>,
        turn: &mut Turn<'_>,
    ) -> Verdict<Self> {
        let (mut tokens, mut through) =
            earlier.map(|rules| (rules.tokens, rules.through)).unwrap_or_default();
        tokens.restart();
        through.restart();
        let settings = Configured::from_disk(&disk.records, turn);
        Ok(ServerRules { settings, entries: Entries::default(), through, tokens, is_stopped: false })
    }

    pub(super) fn input(&mut self, input: &Input<Cache>, turn: &mut Turn<'_>) -> Verdict {
        use Message as M;
        self.entries.expire(turn.clock_us());
        match *input {
            Input::Message {
                from,
                message: M::Get(call, ..) | M::Delete(call @ 1.., ..) | M::Read(call, _) | M::Write(call, ..),
            } if self.is_stopped => {
                turn.must_send(
                    from,
                    M::Refused(call),
                    evidence_word!("its process is stopped", "它的进程已停止"),
                )?;
            }
            Input::Message { .. } if self.is_stopped => {}
            Input::Message { from, ref message } => self.on_message(from, message, turn)?,
            Input::Timer(Timer::Expiry) => self.entries.timer_us = None,
            Input::Timer(Timer::Flush) => self.through.flush(turn)?,
            Input::Timer(Timer::Timeout(call)) => {
                self.through.end_query(call, None, &mut self.entries, turn)?
            }
            Input::Operation(operation @ Operation::Ttl(_)) => self.settings.apply(operation, turn)?,
            Input::Operation(Operation::Warm) if !self.is_stopped => self.scan(turn)?,
            Input::Operation(Operation::Stop) if !self.is_stopped => {
                self.is_stopped = true;
                self.entries.remove_where(|_| true);
                self.tokens.restart();
                self.through.stop(turn)?;
                turn.must_report(Reason::Stops)?;
            }
            Input::Operation(Operation::Start) => self.is_stopped = false,
            _ => {}
        }
        self.entries.end_step(&mut self.settings, turn)?;
        let server =
            turn.node.server().ok_or(evidence_word!("does not act as a cache node", "没有充当缓存节点"))?;
        self.through.compare(server)?;
        self.settings.compare(&server.settings)
    }

    /// A command with a token applies only while that lease is outstanding.
    fn permits(&self, key: Key, token: Option<u64>) -> bool {
        token.is_none_or(|token| self.entries.peek(key) == Some(Content::Lease { token }))
    }

    fn on_message(&mut self, from: NodeId, message: &Message, turn: &mut Turn<'_>) -> Verdict {
        let now_us = turn.clock_us();
        let waiter = |call, write| Waiter { app: from, call, write, arrived_us: now_us };
        match *message {
            Message::Get(call, key, wants_lease) => self.get(from, call, key, wants_lease, turn)?,
            Message::Set(key, row, token, ttl_us) if self.permits(key, token) => {
                self.entries.put(key, Content::Row(row), Lifetime::of(ttl_us, turn));
            }
            Message::Set(key, row, ..) => turn.must_report(Reason::RefusesSet(key, row))?,
            Message::Delete(call, key, token) => {
                if self.permits(key, token) {
                    self.entries.remove(key);
                }
                if call != 0 {
                    turn.must_send(
                        from,
                        Message::Deleted(call),
                        evidence_word!("it received a delete", "它收到了删除请求"),
                    )?;
                }
            }
            Message::Invalidate(position, ref keys) => {
                keys.iter().for_each(|key| self.entries.remove(*key));
                turn.must_send(
                    from,
                    Message::Invalidated(position),
                    evidence_word!("it received invalidations", "它收到了失效通知"),
                )?;
            }
            Message::Read(call, key) => {
                self.through.access(key, waiter(call, None), &mut self.entries, turn)?
            }
            Message::Write(call, key, value) => {
                self.through.access(key, waiter(call, Some(value)), &mut self.entries, turn)?
            }
            Message::Row(0, key, row, _) => self.through.flushed(key, row, &mut self.entries, turn)?,
            Message::Row(call, _, row, _) => {
                self.through.end_query(call, Some(row), &mut self.entries, turn)?
            }
            Message::Error(call) => self.through.end_query(call, None, &mut self.entries, turn)?,
            Message::FlushError(key) => self.through.flush_rejected(key),
            Message::Rows(scan, ref rows) => {
                for &(key, row) in rows {
                    if self.entries.peek(key) == Some(Content::Warming { scan }) {
                        self.entries.put(key, Content::Row(row), Lifetime::Drawn);
                    }
                }
            }
            _ => {}
        }
        Ok(())
    }

    fn get(&mut self, from: NodeId, call: Call, key: Key, wants_lease: bool, turn: &mut Turn<'_>) -> Verdict {
        let (lookup, because) = match self.entries.look_up(key) {
            Some(Content::Row(row)) => (Lookup::Hit(row), evidence_word!("it has that entry", "它有该条目")),
            Some(_) => {
                (Lookup::Wait, evidence_word!("a lease on the key is outstanding", "该键的租约已经发出"))
            }
            None if wants_lease => {
                let token = turn.unclaimed.iter().find_map(|body| match body {
                    EffectBody::Send { message: Message::Lookup(.., Lookup::Lease(token)), .. } => {
                        Some(*token)
                    }
                    _ => None,
                });
                let token = token.ok_or_else(|| {
                    evidence!(
                        "grants no lease on {key}, although it has no live entry for it",
                        "没有 {key} 的有效条目，却没有发放租约"
                    )
                })?;
                self.tokens.require(token, evidence_word!("lease token", "租约令牌"))?;
                self.entries.put(key, Content::Lease { token }, Lifetime::of(turn.options.timeout_us, turn));
                (Lookup::Lease(token), evidence_word!("it grants that lease", "它发放了该租约"))
            }
            None => {
                (Lookup::Miss, evidence_word!("it has no live entry for the key", "它没有该键的有效条目"))
            }
        };
        turn.must_send(from, Message::Lookup(call, key, lookup), because)?;
        if let Lookup::Hit(row) = lookup { turn.must_report(Reason::Hits(key, row)) } else { Ok(()) }
    }

    /// A scan replaces the previous one. It takes leases on the node's own clean keys, as many as fit.
    fn scan(&mut self, turn: &mut Turn<'_>) -> Verdict {
        let scan = turn.must_call(
            turn.database(),
            Message::Scan,
            evidence_word!("an operator asked it to warm up", "运维人员要求它预热"),
        )?;
        self.through.calls.require(scan, evidence_word!("call number", "调用编号"))?;
        self.entries.remove_where(|content| matches!(content, Content::Warming { .. }));
        let mut routing = Routing::default();
        let keys = (1..=turn.options.keys).map(|key| Key(key as u8));
        let own =
            keys.filter(|key| routing.owner(*key, turn) == Some(turn.id) && !self.through.is_dirty(*key));
        for key in own.take(turn.options.capacity.into()) {
            if self.entries.look_up(key).is_none() {
                self.entries.put(key, Content::Warming { scan }, Lifetime::of(turn.options.timeout_us, turn));
            }
        }
        Ok(())
    }
}
