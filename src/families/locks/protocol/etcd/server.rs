//! An etcd server: a member of the Raft group, with lease deadlines and watches in memory.
//!
//! Only the leader has deadlines. A new leader does not know when leases were last renewed, so it gives each a full
//! TTL and an election timeout, as etcd's `lessor.Promote` does. A renewal is not logged, but the leader confirms its
//! leadership first: a deposed one must not extend a lease.

use lamplight_protocol::sorted::SortedMap;
use lamplight_protocol::wal::Recovered;
use lamplight_protocol::{ClientId, Input, NodeId, NodeSet, RequestId, Setup};
use lamplight_raft::protocol::group::{self, Embedded, Group};

use super::{Call, Change, Reply, Status, Store, Watch};
use crate::protocol::{Context, Locks, Message, Options, Owner, Reason, Record, Timer};

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Server {
    pub group: Group<Store>,
    raft_options: group::Options,
    /// The term that the deadlines and the pending calls belong to.
    term: u64,
    /// Whether it has given deadlines to the leases of earlier terms.
    is_promoted: bool,
    deadlines: SortedMap<Owner, Deadline>,
    /// The last call of each worker, until Raft has answered it.
    pending: SortedMap<NodeId, Pending>,
    /// The number of the last request to Raft.
    request: u64,
    watches: SortedMap<NodeId, Watch>,
}

#[derive(Clone, Copy, PartialEq, Debug)]
struct Deadline {
    /// When the lease expires, or when its revocation is proposed again because Raft may have refused it.
    at_us: u64,
    has_expired: bool,
}

#[derive(Clone, Copy, PartialEq, Debug)]
struct Pending {
    request: RequestId,
    /// The worker's number for the call.
    id: u32,
    lease: Owner,
}

fn raft_options(nodes: u16, options: &Options) -> group::Options {
    let voters = NodeSet::all(nodes).without(NodeSet::all(options.servers(nodes).start));
    group::Options { voters: Some(voters), ..group::Options::default() }
}

impl Server {
    pub(crate) fn format(Setup { id, nodes, options }: Setup<'_, Options>) -> Vec<Record> {
        let setup = Setup { id, nodes, options: &raft_options(nodes, options) };
        Group::<Store>::initial_records(setup).into_iter().map(Record::Raft).collect()
    }

    pub(crate) fn start(disk: Recovered<Record>, cx: &mut Context) -> Server {
        let of_raft = |record| if let Record::Raft(record) = record { Some(record) } else { None };
        let disk =
            Recovered { records: disk.records.into_iter().filter_map(of_raft).collect(), tail: disk.tail };
        let raft_options = raft_options(cx.nodes, cx.options);
        let setup = Setup { id: cx.id, nodes: cx.nodes, options: &raft_options };
        let group = Group::open(setup, disk, cx.surroundings, &mut Embedded::new(cx.effects));
        Server {
            group,
            raft_options,
            term: 0,
            is_promoted: false,
            deadlines: SortedMap::new(),
            pending: SortedMap::new(),
            // A random start keeps entries that another process proposed from matching.
            request: cx.surroundings.random.next_u64() >> 8,
            watches: SortedMap::new(),
        }
    }

    pub(crate) fn handle(&mut self, input: Input<Locks>, cx: &mut Context) {
        match input {
            Input::Message { from, message: Message::Etcd(id, call, lease) } => {
                self.on_call(from, id, call, lease, cx);
            }
            Input::Message { from, message: Message::Watch(watch) } => {
                self.watches.insert(from, watch);
                cx.effects.note(Reason::RegistersWatch(from));
            }
            Input::Message { from, message: Message::Raft(message) } => {
                self.step(group::Input::Message { from, message }, cx);
            }
            Input::Timer(Timer::Raft(timer)) => self.step(group::Input::Timer(timer), cx),
            Input::Timer(Timer::Expiry) => self.expire(cx),
            Input::Synced(sync) => self.step(group::Input::Synced(sync), cx),
            _ => cx.effects.note(Reason::Ignores),
        }
        self.notify(cx);
    }

    fn on_call(&mut self, worker: NodeId, id: u32, call: Call, lease: Owner, cx: &mut Context) {
        if !self.group.is_ready() {
            let leader = self.group.leader().filter(|leader| *leader != cx.id);
            return cx.effects.send(
                worker,
                Message::EtcdReply(id, Reply::NotLeader(leader)),
                Reason::NotLeader,
            );
        }
        if self.pending.get(&worker).is_some_and(|pending| pending.id == id) {
            return cx.effects.note(Reason::Ignores);
        }
        self.request += 1;
        let (client, request) = (ClientId(worker.0), RequestId(self.request));
        self.pending.insert(worker, Pending { request, id, lease });
        let command = match call {
            Call::Grant => Change::Grant(lease),
            Call::Enqueue => Change::Enqueue(lease),
            Call::Revoke => Change::Revoke(lease),
            Call::KeepAlive => {
                cx.effects.note(Reason::ConfirmsLeadership(worker));
                return self.step(group::Input::Read { client, request, query: lease }, cx);
            }
        };
        cx.effects.note(Reason::Proposes(worker, call));
        self.step(group::Input::Propose { client, request, command }, cx);
    }

    fn step(&mut self, input: group::Input<Store>, cx: &mut Context) {
        let setup = Setup { id: cx.id, nodes: cx.nodes, options: &self.raft_options };
        let mut host = Embedded::new(cx.effects);
        self.group.step(setup, input, cx.surroundings, &mut host);
        let events = host.into_events();
        self.track_leases(cx);
        for event in events {
            if let group::Event::Reply { client, request, answer, .. } = event {
                let reply = match answer {
                    group::Answer::Done(status) => Reply::Status(status),
                    _ => Reply::NotLeader(self.group.leader().filter(|leader| *leader != cx.id)),
                };
                self.respond(NodeId(client.0), request, reply, cx);
            }
        }
    }

    /// Keeps one deadline for each lease while it leads, and none otherwise.
    fn track_leases(&mut self, cx: &mut Context) {
        if !self.group.is_ready() || self.term != self.group.term() {
            (self.term, self.is_promoted) = (self.group.term(), false);
            self.deadlines.clear();
            self.pending.clear();
        }
        if self.group.is_ready() {
            let leases = self.group.state().leases();
            self.deadlines.retain(|lease, _| leases.contains(lease));
            let was_idle = self.deadlines.is_empty();
            let was_promoted = std::mem::replace(&mut self.is_promoted, true);
            let extension_us = if was_promoted { 0 } else { self.raft_options.election_timeout_us_min };
            let at_us = cx.surroundings.now_us + cx.options.ttl_us + extension_us;
            for lease in leases {
                self.deadlines.entry(*lease).or_insert(Deadline { at_us, has_expired: false });
            }
            if was_idle && !leases.is_empty() {
                cx.effects.set_timer(Timer::Expiry, cx.options.ttl_us, Reason::ChecksExpiry);
            }
        }
    }

    fn respond(&mut self, worker: NodeId, request: RequestId, mut reply: Reply, cx: &mut Context) {
        let Some(&Pending { id, lease, .. }) =
            self.pending.get(&worker).filter(|call| call.request == request)
        else {
            return;
        };
        self.pending.remove(&worker);
        let mut why = Reason::NotLeader;
        if let Reply::Status(Status { is_alive, .. }) = &mut reply {
            match self.deadlines.get_mut(&lease) {
                Some(Deadline { at_us, has_expired: false }) => {
                    *at_us = cx.surroundings.now_us + cx.options.ttl_us
                }
                // A lease whose revocation is in the log cannot be renewed.
                _ => *is_alive = false,
            }
            why = Reason::Responds { worker, is_alive: *is_alive };
        }
        cx.effects.send(worker, Message::EtcdReply(id, reply), why);
    }

    /// Proposes to revoke the expired leases, so that every replica deletes their keys at the same place in the log.
    fn expire(&mut self, cx: &mut Context) {
        let now_us = cx.surroundings.now_us;
        let mut expired = Vec::new();
        for (lease, deadline) in self.deadlines.iter_mut() {
            if deadline.at_us <= now_us {
                *deadline = Deadline { at_us: now_us + cx.options.ttl_us, has_expired: true };
                expired.push(*lease);
            }
        }
        match self.deadlines.values().map(|deadline| deadline.at_us).min() {
            // A fast clock would round a very short wait down to nothing. A lease granted later is due within one TTL.
            Some(at_us) => cx.effects.set_timer(
                Timer::Expiry,
                (at_us - now_us).clamp(10, cx.options.ttl_us),
                Reason::ChecksExpiry,
            ),
            None => cx.effects.note(Reason::ChecksExpiry),
        }
        for lease in expired {
            cx.effects.note(Reason::LeaseExpires { owner: lease.node });
            self.step(group::Input::ProposeOwn(Change::Revoke(lease)), cx);
        }
    }

    fn notify(&mut self, cx: &mut Context) {
        let store = self.group.state();
        self.watches
            .retain(|_, watch| store.revision() < watch.after || store.leases().contains(&watch.lease));
        let waiters = self.watches.values().filter(|watch| store.triggers(watch)).count() as u16;
        self.watches.retain(|worker, watch| {
            let fires = store.triggers(watch);
            if fires {
                cx.effects.send(*worker, Message::Deleted(watch.lease), Reason::Notifies { waiters });
            }
            !fires
        });
    }
}
