//! A worker's side of the etcd lock: get a lease, join the queue, wait for the predecessor, and keep the lease alive.

use lamplight_protocol::{Input, NodeId};

use super::{Call, Reply, Status, Watch};
use crate::protocol::lock::Event;
use crate::protocol::{Context, ContextExt, Locks, Message, Owner, Reason, Timer};

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Client {
    /// The server that it takes for the leader.
    server: NodeId,
    /// The number of its last request.
    request: u32,
    lease: Option<Owner>,
    /// The lease that it has asked to revoke, until that request has been redirected once.
    released: Option<Owner>,
    /// The call in flight, and when it was first sent.
    call: Option<(Call, u64)>,
    /// Whether the call has been redirected since its last timeout. Servers with stale hints can form a cycle.
    was_redirected: bool,
}

impl Client {
    pub(crate) fn new(cx: &mut Context) -> Client {
        // A random start keeps responses to an earlier process from matching.
        let request = cx.surroundings.random.next_u32();
        Client {
            server: NodeId(cx.servers().start),
            request,
            lease: None,
            released: None,
            call: None,
            was_redirected: false,
        }
    }

    pub(crate) fn acquire(&mut self, lease: Owner, cx: &mut Context) {
        self.lease = Some(lease);
        self.call(Call::Grant, Reason::RequestsLease, cx);
    }

    pub(crate) fn release(&mut self, why: Reason, cx: &mut Context) {
        let Some(lease) = self.lease.take() else { return };
        self.released = Some(lease);
        (self.call, self.request) = (None, self.request.wrapping_add(1));
        cx.effects.send(self.server, Message::Etcd(self.request, Call::Revoke, lease), why);
        cx.effects.cancel_timer(Timer::LockRequest, why);
        cx.effects.cancel_timer(Timer::KeepAlive, why);
    }

    #[track_caller]
    fn call(&mut self, call: Call, why: Reason, cx: &mut Context) {
        self.request = self.request.wrapping_add(1);
        (self.call, self.was_redirected) = (Some((call, cx.surroundings.now_us)), false);
        self.send(why, cx);
        cx.effects.cancel_timer(Timer::KeepAlive, why);
    }

    #[track_caller]
    fn send(&self, why: Reason, cx: &mut Context) {
        if let Some(((call, _), lease)) = self.call.zip(self.lease) {
            cx.effects.send(self.server, Message::Etcd(self.request, call, lease), why);
            cx.effects.set_timer(Timer::LockRequest, cx.options.retry_us, why);
        }
    }

    pub(crate) fn handle(&mut self, input: Input<Locks>, cx: &mut Context) -> Option<Event> {
        match input {
            Input::Message { from, message: Message::EtcdReply(request, reply) }
                if request == self.request =>
            {
                match (reply, self.call) {
                    (Reply::Status(status), Some((_, sent_us))) => {
                        self.server = from;
                        return self.on_status(status, sent_us, cx);
                    }
                    (Reply::Status(_), None) if self.lease.is_none() => {
                        cx.effects.note(Reason::ReleaseConfirmed);
                    }
                    (Reply::NotLeader(Some(leader)), Some(_)) if !self.was_redirected => {
                        (self.server, self.was_redirected) = (leader, true);
                        self.send(Reason::Redirected(leader), cx);
                    }
                    (Reply::NotLeader(Some(leader)), None) if self.lease.is_none() => {
                        self.server = leader;
                        if let Some(lease) = self.released.take() {
                            let revoke = Message::Etcd(self.request, Call::Revoke, lease);
                            cx.effects.send(leader, revoke, Reason::Redirected(leader));
                        }
                    }
                    _ => cx.effects.note(Reason::Ignores),
                }
            }
            Input::Message { message: Message::Deleted(lease), .. } if self.lease == Some(lease) => {
                // The predecessor may have been a waiter, and this lease may have expired too, so it reads again.
                self.call(Call::KeepAlive, Reason::WakesUp, cx);
            }
            Input::Timer(Timer::KeepAlive) => self.call(Call::KeepAlive, Reason::SendsKeepAlive, cx),
            Input::Timer(Timer::LockRequest) => {
                (self.server, self.was_redirected) = (cx.server_after(self.server), false);
                self.send(Reason::TriesNextServer(self.server), cx);
            }
            _ => cx.effects.note(Reason::Ignores),
        }
        None
    }

    fn on_status(&mut self, status: Status, sent_us: u64, cx: &mut Context) -> Option<Event> {
        let lease = self.lease?;
        self.call = None;
        if !status.is_alive {
            cx.effects.cancel_timer(Timer::LockRequest, Reason::LeaseIsGone);
            return Some(Event::Lapsed(Reason::LeaseIsGone));
        }
        let Some(token) = status.key else {
            self.call(Call::Enqueue, Reason::JoinsQueue, cx);
            return None;
        };
        let why = if status.ahead > 0 { Reason::Waits { ahead: status.ahead } } else { Reason::Renewed };
        let due_us = (sent_us + cx.options.ttl_us / 3).saturating_sub(cx.surroundings.now_us);
        cx.effects.set_timer(Timer::KeepAlive, due_us, why);
        cx.effects.cancel_timer(Timer::LockRequest, why);
        if status.ahead == 0 {
            return Some(Event::Acquired { token, since_us: Some(sent_us) });
        }
        let key = status.predecessor.filter(|_| !cx.options.watch_all);
        cx.effects.send(self.server, Message::Watch(Watch { lease, key, after: status.revision }), why);
        None
    }
}
