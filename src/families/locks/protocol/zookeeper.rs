//! The lock recipe from ZooKeeper's documentation, on Lamplight's Zab.
//!
//! Each waiter creates an ephemeral sequential znode under the root. The lowest sequence number owns the lock, and a
//! waiter watches the znode before its own. The fencing token is the sequence number plus one.

use std::sync::Arc;

use lamplight_protocol::wal::Recovered;
use lamplight_protocol::{Effects, Input, NodeId, Setup, SyncId};
use lamplight_zab::protocol::{self as zab, Error, Reply, Request, Session, Xid};

use super::lock::Event;
use super::{Context, ContextExt, Locks, Message, Options, Owner, Reason, Record, Timer};

const SEQUENCE_DIGITS: usize = 10;

fn zab_options(nodes: u16, options: &Options) -> zab::Options {
    let mut zab = zab::Options::default();
    zab.servers = options.servers(nodes).len() as u16;
    zab.session_timeout_us = options.ttl_us;
    zab.tick_us = zab.tick_us.min(options.ttl_us / 4);
    if !options.zab_defaults {
        zab.snap_across_epochs = false;
        zab.join_by_quorum = false;
        zab.fail_queued_requests = false;
        zab.separate_committed_log = false;
    }
    zab
}

/// Zab numbers its servers from 0, so it sees all nodes rotated by the number of the first lock server.
fn to_zab(node: NodeId, nodes: u16, options: &Options) -> NodeId {
    NodeId((node.0 + nodes - options.servers(nodes).start) % nodes)
}

struct Host<'a> {
    effects: &'a mut Effects<Locks>,
    first_server: u16,
    nodes: u16,
}

impl zab::Host for Host<'_> {
    fn send(&mut self, to: NodeId, message: zab::Message, why: zab::Reason) {
        let to = NodeId((to.0 + self.first_server) % self.nodes);
        self.effects.send(to, Message::Zab(message), Reason::Zab(why));
    }

    fn set_timer(&mut self, timer: zab::Timer, after_us: u64, why: zab::Reason) {
        self.effects.set_timer(Timer::Zab(timer), after_us, Reason::Zab(why));
    }

    fn cancel_timer(&mut self, timer: zab::Timer, why: zab::Reason) {
        self.effects.cancel_timer(Timer::Zab(timer), Reason::Zab(why));
    }

    fn append(&mut self, record: zab::Record, why: zab::Reason) {
        self.effects.append(Record::Zab(record), Reason::Zab(why));
    }

    fn rewrite(&mut self, records: Vec<zab::Record>, why: zab::Reason) {
        self.effects.rewrite(records.into_iter().map(Record::Zab).collect(), Reason::Zab(why));
    }

    fn sync(&mut self, sync: SyncId, why: zab::Reason) {
        self.effects.sync(sync, Reason::Zab(why));
    }

    fn note(&mut self, why: zab::Reason) {
        self.effects.note(Reason::Zab(why));
    }

    /// Zab's rules cannot be broken here.
    fn reached(&mut self, _: zab::Rule) {}
}

fn with_zab<T>(cx: &mut Context, run: impl FnOnce(&mut zab::Context<'_>) -> T) -> T {
    let (id, options) = (to_zab(cx.id, cx.nodes, cx.options), zab_options(cx.nodes, cx.options));
    let mut host = Host { first_server: cx.servers().start, nodes: cx.nodes, effects: cx.effects };
    run(&mut zab::Context::new(id, &options, cx.surroundings, &mut host))
}

pub(super) fn format_server(Setup { id, nodes, options }: Setup<'_, Options>) -> Vec<Record> {
    let records = zab::Server::format(to_zab(id, nodes, options), &zab_options(nodes, options));
    records.into_iter().map(Record::Zab).collect()
}

pub(super) fn start_server(disk: Recovered<Record>, cx: &mut Context) -> zab::Server {
    let of_zab = |record| if let Record::Zab(record) = record { Some(record) } else { None };
    let disk = Recovered { records: disk.records.into_iter().filter_map(of_zab).collect(), tail: disk.tail };
    with_zab(cx, |cx| zab::Server::start(disk, cx))
}

pub(super) fn handle_server(server: &mut zab::Server, input: Input<Locks>, cx: &mut Context) {
    match input {
        Input::Message { from, message: Message::Zab(message) } => {
            let from = to_zab(from, cx.nodes, cx.options);
            with_zab(cx, |cx| server.on_message(from, message, cx));
        }
        Input::Timer(Timer::Zab(timer)) => with_zab(cx, |cx| server.on_timer(timer, cx)),
        Input::Synced(sync) => with_zab(cx, |cx| server.on_synced(sync, cx)),
        _ => cx.effects.note(Reason::Ignores),
    }
}

fn sequence(name: &str) -> Option<u64> {
    name.get(name.len().checked_sub(SEQUENCE_DIGITS)?..)?.parse().ok()
}

/// The workers that have a znode, in the order of their sequence numbers.
pub(super) fn queue(server: &zab::Server) -> Vec<NodeId> {
    let mut queue = Vec::new();
    for name in server.tree().into_iter().flat_map(|tree| tree.children("/")) {
        let worker = name.split_once('-').and_then(|(node, _)| node.strip_prefix('n')?.parse::<u16>().ok());
        if let Some((sequence, number)) = sequence(name).zip(worker) {
            let place = queue.partition_point(|(other, _)| *other < sequence);
            queue.insert(place, (sequence, NodeId(number.saturating_sub(1))));
        }
    }
    queue.into_iter().map(|(_, worker)| worker).collect()
}

/// A worker's side of the recipe.
///
/// The session, and with it the znode, outlives a connection. After reconnecting, the worker cannot know whether its last
/// request took effect. It repeats a delete, and looks for its prefix among the znodes before it repeats a create
/// ("Recoverable Errors and the GUID" in ZooKeeper's recipes).
#[derive(Clone, PartialEq, Debug, Default)]
pub(super) struct Client {
    session: Session,
    /// The request that the attempt waits for.
    awaited: Option<Xid>,
    /// The path of the attempt's znode without the sequence number.
    prefix: Option<Arc<str>>,
    /// The path of its znode.
    own: Option<Arc<str>>,
    /// The path that it watches while it waits.
    watched: Option<Arc<str>>,
    is_holder: bool,
    /// Whether the awaited request ended with ConnectionLoss.
    is_interrupted: bool,
    /// A znode whose deletion ended with ConnectionLoss. Requests are ordered, so there is at most one.
    undeleted: Option<Arc<str>>,
    /// When it last heard from the server that it was connected to.
    heard_us: u64,
}

impl Client {
    pub(super) fn acquire(&mut self, owner: Owner, cx: &mut Context) {
        self.prefix = Some(format!("/{}-{:08x}-", owner.node, owner.nonce).into());
        self.create(cx);
    }

    pub(super) fn session(&self) -> Option<zab::SessionId> {
        self.session.id()
    }

    fn create(&mut self, cx: &mut Context) {
        let Some(path) = self.prefix.clone() else { return };
        let create = Request::Create { path, data: "".into(), ephemeral: true, sequential: true };
        self.submit(create, Reason::CreatesZnode, cx);
    }

    pub(super) fn release(&mut self, why: Reason, cx: &mut Context) {
        if let Some(path) = self.own.take() {
            self.submit(Request::Delete { path, version: None }, why, cx);
        }
        (self.awaited, self.watched, self.prefix) = (None, None, None);
        (self.is_holder, self.is_interrupted) = (false, false);
    }

    /// The session's queue has room, because an attempt adds at most a few requests before it waits for a response.
    #[track_caller]
    fn submit(&mut self, request: Request, why: Reason, cx: &mut Context) {
        cx.effects.note(why);
        self.awaited = with_zab(cx, |cx| self.session.submit(request, cx));
    }

    #[track_caller]
    fn list(&mut self, why: Reason, cx: &mut Context) {
        (self.watched, self.is_interrupted) = (None, false);
        self.submit(Request::GetChildren { path: "/".into(), watch: cx.options.watch_all }, why, cx);
    }

    pub(super) fn handle(&mut self, input: Input<Locks>, cx: &mut Context) -> Option<Event> {
        let events = match input {
            Input::Message { from, message: Message::Zab(message) } => {
                let from = to_zab(from, cx.nodes, cx.options);
                let events = with_zab(cx, |cx| self.session.on_message(from, message, cx));
                // A late segment of an earlier connection says nothing about the session.
                self.heard_us = self.session.heard_us().unwrap_or(self.heard_us);
                events
            }
            Input::Timer(Timer::Zab(_)) => with_zab(cx, |cx| self.session.on_timer(cx)),
            _ => Vec::new(),
        };
        let mut outcome = None;
        for event in events {
            match event {
                zab::Event::Completed { xid, result: Ok(reply), .. } if Some(xid) == self.awaited => {
                    outcome = self.on_reply(reply, cx);
                }
                // The predecessor was deleted before the watch was set.
                zab::Event::Completed { xid, result: Err(Error::NoNode), .. }
                    if Some(xid) == self.awaited =>
                {
                    self.list(Reason::ListsZnodes, cx);
                }
                zab::Event::Completed { result: Err(Error::NoNode), .. } => {}
                zab::Event::Completed { xid, request, result: Err(Error::ConnectionLoss), .. } => {
                    self.is_interrupted |= Some(xid) == self.awaited;
                    if let Request::Delete { path, .. } = request {
                        self.undeleted = Some(path);
                    }
                }
                // Only a server can report the expiry, so a worker that reaches none must stop by itself.
                zab::Event::Disconnected if self.is_holder => {
                    let left_us = cx.validity_left_us(self.heard_us);
                    cx.effects.set_timer(Timer::Validity, left_us, Reason::HoldsWhileDisconnected);
                }
                zab::Event::Connected(_) => self.resume(cx),
                zab::Event::Completed { result: Err(_), .. } | zab::Event::Expired => {
                    *self = Client::default();
                    cx.effects.cancel_timer(Timer::Zab(zab::Timer::Session), Reason::AbandonsSession);
                    return Some(Event::Lapsed(Reason::AbandonsSession));
                }
                zab::Event::Watch(event) if self.watched.as_ref() == Some(&event.path) => {
                    self.list(Reason::WakesUp, cx);
                }
                _ => {}
            }
        }
        outcome
    }

    fn resume(&mut self, cx: &mut Context) {
        if let Some(path) = self.undeleted.take() {
            cx.effects.note(Reason::ResumesSession);
            with_zab(cx, |cx| self.session.submit(Request::Delete { path, version: None }, cx));
        }
        if self.is_holder {
            cx.effects.cancel_timer(Timer::Validity, Reason::ResumesSession);
        } else if self.is_interrupted {
            self.list(Reason::ResumesSession, cx);
        }
    }

    fn on_reply(&mut self, reply: Reply, cx: &mut Context) -> Option<Event> {
        match reply {
            Reply::Created { path, .. } => {
                self.own = Some(path);
                self.list(Reason::ListsZnodes, cx);
            }
            Reply::Children(names) => {
                if self.own.is_none() {
                    let prefix = self.prefix.as_deref()?.strip_prefix('/')?;
                    let found = names.iter().find(|name| name.starts_with(prefix));
                    self.own = found.map(|name| format!("/{name}").into());
                }
                let Some(own) = &self.own else {
                    self.create(cx);
                    return None;
                };
                let own = sequence(own)?;
                if names.iter().all(|name| sequence(name) != Some(own)) {
                    return Some(Event::Failed(Reason::LeaseIsGone));
                }
                let ahead = || names.iter().filter(|name| sequence(name) < Some(own));
                let Some(predecessor) = ahead().max_by_key(|name| sequence(name)) else {
                    self.is_holder = true;
                    return Some(Event::Acquired { token: own + 1, since_us: None });
                };
                let why = Reason::Waits { ahead: ahead().count() as u16 };
                if cx.options.watch_all {
                    self.watched = Some("/".into());
                    cx.effects.note(why);
                } else {
                    // Unlike `exists`, `getData` leaves no watch behind if the znode is already gone.
                    let path: Arc<str> = format!("/{predecessor}").into();
                    self.watched = Some(path.clone());
                    self.submit(Request::GetData { path, watch: true }, why, cx);
                }
            }
            _ => {}
        }
        None
    }
}
