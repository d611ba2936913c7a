//! The client library: it keeps a session alive, moves it between servers, and sends requests in order.

use std::collections::VecDeque;

use lamplight_protocol::NodeId;
use lamplight_protocol::channel::Channel;
use lamplight_protocol::sorted::SortedMap;

use super::{
    ClientPacket, Context, Error, Label, Message, Reason, Reply, Request, SessionId, Timer, Watch,
    WatchEvent, Xid, Zxid,
};

/// The most watches of one session.
pub const WATCHES_MAX: usize = 64;
/// The most requests that can wait for their result.
const QUEUE_MAX: usize = 64;

/// What a [`Session`] tells its application.
#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub enum Event {
    /// A server has accepted the session, which is new or has moved there.
    Connected(SessionId),
    /// The connection broke. The session and its ephemeral znodes may still exist.
    Disconnected,
    /// The session has ended, and its ephemeral znodes and watches are gone.
    Expired,
    /// A watch has fired.
    Watch(WatchEvent),
    /// A request has its result.
    #[non_exhaustive]
    Completed {
        /// The number that [`Session::submit`] returned.
        xid: Xid,
        /// The request.
        request: Request,
        /// The last transaction that the result reflects. Without a response, the last that the client had seen.
        zxid: Zxid,
        /// The result.
        result: Result<Reply, Error>,
    },
}

#[derive(Clone, PartialEq, Debug)]
struct Link {
    server: NodeId,
    channel: Channel<ClientPacket>,
    /// Whether the server has accepted the session.
    is_connected: bool,
    /// Whether the first request in the queue was sent.
    is_waiting: bool,
    /// When the server was last heard from, or else when the attempt to connect began.
    heard_us: u64,
}

/// A client of the service. It connects on its first request, and opens a new session on the first after one has ended.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Session {
    id: Option<SessionId>,
    link: Option<Link>,
    /// How many connections have failed. It selects the next server.
    failures: u64,
    /// The latest epoch in which a server accepted the session. It may have no transaction yet.
    epoch: u32,
    last_zxid: Zxid,
    last_xid: Xid,
    /// The requests without a result, each with the time at which it was submitted.
    queue: VecDeque<(Xid, Request, u64)>,
    /// Each watch, with the zxid of the read that set it.
    watches: SortedMap<Watch, Zxid>,
}

impl Session {
    /// A client without a session.
    pub fn new() -> Session {
        Session::default()
    }

    /// The session, unless the client knows that it has none.
    pub fn id(&self) -> Option<SessionId> {
        self.id
    }

    /// The server that has accepted the session on the current connection.
    pub fn server(&self) -> Option<NodeId> {
        self.link.as_ref().filter(|link| link.is_connected).map(|link| link.server)
    }

    /// When it last heard from that server on the current connection, by the node's clock.
    pub fn heard_us(&self) -> Option<u64> {
        self.link.as_ref().filter(|link| link.is_connected).map(|link| link.heard_us)
    }

    /// Whether it has such a server.
    pub fn is_connected(&self) -> bool {
        self.server().is_some()
    }

    /// The last transaction that it has seen the effects of.
    pub fn last_zxid(&self) -> Zxid {
        self.last_zxid
    }

    /// How many requests have no result yet.
    pub fn pending(&self) -> usize {
        self.queue.len()
    }

    /// The watches that have not fired, each with the zxid of the read that set it.
    pub fn watches(&self) -> impl Iterator<Item = (&Watch, Zxid)> {
        self.watches.iter().map(|(watch, since)| (watch, *since))
    }

    /// Queues a request, unless the queue is full. It is sent at most once.
    pub fn submit(&mut self, request: Request, cx: &mut Context<'_>) -> Option<Xid> {
        if self.queue.len() >= QUEUE_MAX {
            cx.host.note(Reason::Fails((&request).into(), Error::LimitExceeded));
            return None;
        }
        cx.host.note(Reason::Queues((&request).into()));
        let is_idle = self.id.is_none() && self.queue.is_empty();
        self.last_xid.0 += 1;
        self.queue.push_back((self.last_xid, request, cx.now_us));
        if is_idle && self.link.is_none() {
            self.connect(cx);
        }
        self.send_next(cx);
        Some(self.last_xid)
    }

    fn connect(&mut self, cx: &mut Context<'_>) {
        // Clients start at different servers.
        let server =
            NodeId(((u64::from(cx.id.0) + self.failures) % u64::from(cx.options.servers.max(1))) as u16);
        let watches = self.watches.keys().cloned().collect();
        let connect = ClientPacket::Connect {
            session: self.id,
            attempt: self.failures,
            epoch: self.epoch,
            last_zxid: self.last_zxid,
            watches,
        };
        let (channel, opening) = Channel::open(connect, cx.now_us, cx.random);
        cx.host.send(server, Message::Client(opening), Reason::Connects(server));
        cx.host.set_timer(Timer::Session, cx.options.tick_us, Reason::Connects(server));
        self.link =
            Some(Link { server, channel, is_connected: false, is_waiting: false, heard_us: cx.now_us });
    }

    fn send_next(&mut self, cx: &mut Context<'_>) {
        if let Some(link) = self.link.as_mut().filter(|link| link.is_connected && !link.is_waiting)
            && let Some((_, request, _)) = self.queue.front()
            && let Some(segment) = link.channel.send(ClientPacket::Request(request.clone()), cx.now_us)
        {
            let why = Reason::Issues(link.server, request.into());
            link.is_waiting = true;
            cx.host.send(link.server, Message::Client(segment), why);
            cx.host.set_timer(Timer::Session, cx.options.tick_us, why);
        }
    }

    /// Handles a message from a server.
    pub fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context<'_>) -> Vec<Event> {
        let mut events = Vec::new();
        let Message::Client(segment) = message else { return events };
        let Some(link) = self.link.as_mut().filter(|link| link.server == from && link.channel.owns(&segment))
        else {
            match segment.refusal() {
                Some(reset) => cx.host.send(from, Message::Client(reset), Reason::NoConnection(from)),
                None => cx.host.note(Reason::StaleSegment(from)),
            }
            return events;
        };
        if link.is_connected {
            link.heard_us = cx.now_us;
        }
        match link.channel.receive(segment) {
            None => self.disconnect(&mut events, cx),
            Some(packets) if packets.is_empty() => cx.host.note(Reason::NothingInOrder(from)),
            Some(packets) => packets.into_iter().for_each(|packet| self.on_packet(packet, &mut events, cx)),
        }
        self.send_next(cx);
        events
    }

    fn on_packet(&mut self, packet: ClientPacket, events: &mut Vec<Event>, cx: &mut Context<'_>) {
        let Some(link) = &mut self.link else { return };
        match packet {
            ClientPacket::Connected { session, epoch, zxid } => {
                self.epoch = epoch.max(self.epoch);
                (link.is_connected, link.heard_us) = (true, cx.now_us);
                (self.id, self.last_zxid) = (Some(session), zxid.max(self.last_zxid));
                let why = Reason::Connected(link.server, session);
                cx.host.set_timer(Timer::Session, cx.options.session_timeout_us / 3, why);
                events.push(Event::Connected(session));
            }
            ClientPacket::Response { zxid, result } => {
                link.is_waiting = false;
                let Some((xid, request, _)) = self.queue.pop_front() else { return };
                self.last_zxid = zxid.max(self.last_zxid);
                if let Some(watch) = request.watch(&result) {
                    self.watches.entry(watch).or_insert(zxid);
                }
                let error = result.as_ref().err().copied();
                let why =
                    Reason::Completes { request: (&request).into(), is_read: request.is_read(), zxid, error };
                cx.host.set_timer(Timer::Session, cx.options.session_timeout_us / 3, why);
                let is_closed = result == Ok(Reply::Closed);
                events.push(Event::Completed { xid, request, zxid, result });
                if is_closed {
                    self.end(why, events, cx);
                }
            }
            // An event does not advance `last_zxid`, because another event of the same transaction may yet be lost.
            ClientPacket::Event(event) => {
                self.watches.retain(|watch, _| !event.fires(watch));
                cx.host.note(Reason::Notified(event.kind, Label::new("", &event.path)));
                events.push(Event::Watch(event));
            }
            ClientPacket::Expired => {
                events.push(Event::Expired);
                self.end(Reason::SessionExpired, events, cx);
            }
            // Until a ping is answered, the client repeats it every tick.
            ClientPacket::PingReply if link.is_connected && !link.is_waiting => {
                cx.host.set_timer(
                    Timer::Session,
                    cx.options.session_timeout_us / 3,
                    Reason::HearsFrom(link.server),
                );
            }
            _ => cx.host.note(Reason::HearsFrom(link.server)),
        }
    }

    /// Handles [`Timer::Session`]. The client pings after a third of the session timeout and gives its server up after
    /// two thirds, which leaves a third to find another.
    pub fn on_timer(&mut self, cx: &mut Context<'_>) -> Vec<Event> {
        let mut events = Vec::new();
        let third_us = cx.options.session_timeout_us / 3;
        match &mut self.link {
            None => self.connect(cx),
            Some(link) if cx.since(link.heard_us) >= third_us * if link.is_connected { 2 } else { 1 } => {
                cx.host.send(
                    link.server,
                    Message::Client(link.channel.reset()),
                    Reason::Disconnected(link.server),
                );
                self.disconnect(&mut events, cx);
            }
            Some(link) => {
                let (server, why) = (link.server, Reason::KeepsAlive(link.server));
                for segment in link.channel.retransmit(cx.now_us, cx.options.tick_us) {
                    cx.host.send(server, Message::Client(segment), Reason::Retransmits(server));
                }
                if link.channel.id().is_some() {
                    cx.host.send(server, Message::Client(link.channel.datagram(ClientPacket::Ping)), why);
                }
                cx.host.set_timer(Timer::Session, cx.options.tick_us, Reason::Waits);
            }
        }
        events
    }

    fn disconnect(&mut self, events: &mut Vec<Event>, cx: &mut Context<'_>) {
        let Some(link) = self.link.take() else { return };
        self.failures += 1;
        cx.host.set_timer(Timer::Session, cx.options.tick_us, Reason::Disconnected(link.server));
        if link.is_connected {
            events.push(Event::Disconnected);
        }
        // `ClientCnxn.java` fails its whole queue after every attempt. Without a quorum, no request may wait forever.
        let fails_all = link.is_connected || cx.options.fail_queued_requests;
        let patience_us = if fails_all { 0 } else { cx.options.session_timeout_us };
        self.fail_after(patience_us, Error::ConnectionLoss, events, cx);
    }

    fn end(&mut self, why: Reason, events: &mut Vec<Event>, cx: &mut Context<'_>) {
        (self.id, self.link) = (None, None);
        self.watches.clear();
        cx.host.cancel_timer(Timer::Session, why);
        self.fail_after(0, Error::SessionExpired, events, cx);
    }

    /// Fails the requests that have waited at least this long.
    fn fail_after(&mut self, wait_us: u64, error: Error, events: &mut Vec<Event>, cx: &mut Context<'_>) {
        while let Some((xid, request, _)) = self.queue.pop_front_if(|(.., at_us)| cx.since(*at_us) >= wait_us)
        {
            cx.host.note(Reason::Fails((&request).into(), error));
            events.push(Event::Completed { xid, request, zxid: self.last_zxid, result: Err(error) });
        }
    }
}
