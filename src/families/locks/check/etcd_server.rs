//! An etcd server's rules: it reports the committed queue, revokes a lease neither before nor after its deadline, and
//! fires each watch when its key is deleted. Raft itself is checked by its own family.

use std::collections::BTreeMap;

use lamplight_check::evidence::Describe;
use lamplight_check::{evidence, evidence_word, require};
use lamplight_protocol::NodeId;
use lamplight_raft::protocol::group::{self, Group, Payload};

use super::etcd_history::{History, Received, State};
use super::turn::{Checked, Turn, TurnExt};
use crate::protocol::etcd::{Call, Change, Reply, Status, Store, Watch};
use crate::protocol::{Locks, Message, Owner, Reason, Timer};

/// Raft may refuse a proposal while this many entries are uncommitted.
const BACKLOG: usize = 32;

struct Lease {
    deadline_us: u64,
    has_expired: bool,
}

#[derive(Default)]
pub(super) struct EtcdServer {
    applied: u64,
    /// While it leads, the commands of the entries that it has not applied. A step can apply and compact them at once.
    unapplied: BTreeMap<u64, Option<Change>>,
    /// The term in which it serves as leader.
    term: Option<u64>,
    leases: BTreeMap<Owner, Lease>,
    /// The number of each worker's last call in that term, until it is answered.
    pending: BTreeMap<NodeId, u32>,
    watches: BTreeMap<NodeId, Watch>,
}

fn change_of(payload: &Payload<Store>) -> Option<Change> {
    if let Payload::Command { command, .. } | Payload::OwnCommand(command) = payload {
        Some(*command)
    } else {
        None
    }
}

impl EtcdServer {
    pub(super) fn step(&mut self, turn: &Turn<'_>, group: &Group<Store>, history: &mut History) -> Checked {
        let (node, applied, was_serving) = (turn.id, group.applied_index(), self.term.is_some());
        if let Some((worker, &Message::Etcd(id, call, lease))) = turn.message() {
            let floor = history.last_index();
            history.calls.entry((worker, id)).or_insert(Received { call, lease, floor });
            let is_refused =
                turn.sends().any(|sent| matches!(sent.1, Message::EtcdReply(_, Reply::NotLeader(_))));
            require!(
                was_serving || is_refused,
                "{node} does not tell {worker} that it cannot serve {}",
                "{node} 没有告知 {worker} 自己无法处理 {}",
                Locks::quote(&(call, lease))
            );
            let is_new = was_serving && self.pending.insert(worker, id) != Some(id);
            require!(
                is_new
                    == turn.says(|why| matches!(why, Reason::Proposes(..) | Reason::ConfirmsLeadership(_))),
                "{node} {} {}",
                "{node} {} {}",
                match is_new {
                    true => evidence_word!("ignores a new", "忽略了新的"),
                    false => evidence_word!("acts on a duplicate or misdirected", "处理了重复或发错对象的"),
                },
                Locks::quote(&(call, lease))
            );
        }
        for index in history.last_index() + 1..=applied {
            let logged = group.log().get(index).map(|entry| change_of(&entry.payload));
            let change = logged.or(self.unapplied.get(&index).copied());
            history.push(change.ok_or_else(|| {
                evidence!(
                    "{node} has applied entry {index}, which it never had",
                    "{node} 应用了它从未有过的条目 {index}"
                )
            })?);
        }
        let previous = std::mem::replace(&mut self.applied, applied);
        let Some(state) = history.at(applied) else { return Ok(()) };
        require!(
            previous == applied || state.equals(group.state()),
            "{node}'s leases and keys are not the result of the first {applied} entries",
            "{node} 的租约和键不是应用前 {applied} 个条目的结果"
        );
        if was_serving && group.is_leader() {
            self.check_revocations(turn, group, previous)?;
        }
        self.unapplied.clear();
        if group.is_leader() {
            let entries = group.log().iter_from(applied + 1);
            self.unapplied.extend(entries.map(|(index, entry)| (index, change_of(&entry.payload))));
        }
        self.track_leases(turn, group.is_ready().then_some(group.term()), state);
        for (worker, sent) in turn.sends() {
            let &Message::EtcdReply(id, reply) = sent else { continue };
            self.pending.retain(|other, pending| (*other, *pending) != (worker, id));
            if let Reply::Status(status) = reply {
                self.check_status(turn, (worker, id), status, previous, history)?;
            }
        }
        if let Some(deadline_us) = self.leases.values().map(|lease| lease.deadline_us).min() {
            turn.check_expiry_timer(deadline_us.saturating_sub(turn.clock_us()))?;
        }
        self.check_watches(turn, state)
    }

    /// A new leader gives each lease an election timeout on top of its TTL.
    fn track_leases(&mut self, turn: &Turn<'_>, term: Option<u64>, state: &State) {
        let is_inherited = std::mem::replace(&mut self.term, term) != term;
        self.pending.retain(|_, _| !is_inherited);
        self.leases.retain(|lease, _| !is_inherited && state.leases.contains(lease));
        let extension_us = if is_inherited { group::Options::default().election_timeout_us_min } else { 0 };
        let deadline_us = turn.clock_us() + turn.options.ttl_us + extension_us;
        for lease in state.leases.iter().filter(|_| term.is_some()) {
            self.leases.entry(*lease).or_insert(Lease { deadline_us, has_expired: false });
        }
    }

    fn check_revocations(&mut self, turn: &Turn<'_>, group: &Group<Store>, previous: u64) -> Checked {
        let (node, now_us) = (turn.id, turn.clock_us());
        let last_known = self.unapplied.keys().next_back().copied().unwrap_or(previous);
        let appended = group.log().iter_from(last_known.max(group.log().base_index()) + 1);
        let revoked = appended.filter_map(|(_, entry)| match entry.payload {
            Payload::OwnCommand(Change::Revoke(lease)) => Some(lease),
            _ => None,
        });
        let revoked: Vec<Owner> = revoked.collect();
        let may_refuse = self.unapplied.len() + revoked.len() >= BACKLOG;
        for (id, lease) in &mut self.leases {
            let left_us = lease.deadline_us.saturating_sub(now_us);
            require!(
                left_us == 0 || !revoked.contains(id),
                "{node} revokes lease {id} {left_us} µs before it expires",
                "{node} 在租约 {id} 过期前 {left_us} µs 就撤销了它"
            );
            if left_us == 0 && turn.fired(Timer::Expiry) {
                require!(
                    revoked.contains(id) || may_refuse,
                    "{node} does not revoke lease {id}, which has expired",
                    "{node} 没有撤销已过期的租约 {id}"
                );
                *lease = Lease { deadline_us: now_us + turn.options.ttl_us, has_expired: true };
            }
        }
        Ok(())
    }

    /// A response describes a state that is no older than its call, and renews a lease that has not expired.
    fn check_status(
        &mut self,
        turn: &Turn<'_>,
        (worker, id): (NodeId, u32),
        status: Status,
        previous: u64,
        history: &History,
    ) -> Checked {
        let node = turn.id;
        let Some(&Received { call, lease, floor }) = history.calls.get(&(worker, id)) else {
            return Err(evidence!(
                "{node} responds to request {id}, which {worker} never sent",
                "{node} 响应了请求 {id}，但 {worker} 从未发出它"
            ));
        };
        require!(
            turn.servers().len() == 1 || !matches!(turn.message(), Some((_, Message::Etcd(..)))),
            "{node} responds to {} without asking a majority",
            "{node} 没有询问多数派就响应了 {}",
            Locks::quote(&(call, lease))
        );
        let renewed = self.leases.get_mut(&lease).filter(|lease| !lease.has_expired);
        let is_renewed =
            renewed.map(|lease| lease.deadline_us = turn.clock_us() + turn.options.ttl_us).is_some();
        let change = match call {
            Call::Grant => Some(Change::Grant(lease)),
            Call::Enqueue => Some(Change::Enqueue(lease)),
            Call::Revoke => Some(Change::Revoke(lease)),
            Call::KeepAlive => None,
        };
        let states = (previous.max(floor)..=self.applied).filter_map(|index| history.at(index));
        let mut possible = states
            .filter(|state| change.is_none() || state.change == change)
            .map(|state| state.status(lease));
        require!(
            possible.any(|due| status == Status { is_alive: due.is_alive && is_renewed, ..due }),
            "{node} responds to {} with {}, which was not true at any time since the call",
            "{node} 对 {} 的响应是 {}，但这在调用之后从未成立",
            Locks::quote(&(call, lease)),
            Locks::quote(&status)
        );
        Ok(())
    }

    fn check_watches(&mut self, turn: &Turn<'_>, state: &State) -> Checked {
        let node = turn.id;
        if let Some((worker, &Message::Watch(watch))) = turn.message() {
            self.watches.insert(worker, watch);
        }
        self.watches.retain(|_, watch| state.leases.contains(&watch.lease) || watch.after > state.revision());
        let is_due = |watch: &Watch| {
            state.deleted > watch.after && watch.key.is_none_or(|key| !state.keys.contains_key(&key))
        };
        for (worker, sent) in turn.sends() {
            if let &Message::Deleted(lease) = sent {
                require!(
                    self.watches.remove(&worker).is_some_and(|watch| watch.lease == lease && is_due(&watch)),
                    "{node} wakes {worker}, which has no watch on a deleted key",
                    "{node} 唤醒了 {worker}，但后者没有监听任何已删除的键"
                );
            }
        }
        match self.watches.iter().find(|(_, watch)| is_due(watch)) {
            Some((worker, _)) => Err(evidence!(
                "{node} does not wake {worker}, although the key that it watches is deleted",
                "{node} 没有唤醒 {worker}，尽管后者监听的键已被删除"
            )),
            None => Ok(()),
        }
    }
}
