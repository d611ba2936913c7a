//! The calling side of RPCs: it finds the group that owns a key and that group's leader, and retries until it has a
//! response. Every request is idempotent, so it does not matter how many attempts are executed.

use lamplight_protocol::NodeId;
use lamplight_protocol::sorted::SortedMap;

use super::{
    CallId, Context, GroupId, Key, KeyResponse, Lock, Message, Reason, Request, Response, Routes, ShardId,
    Slot, Timer,
};

const BACKOFF_US_MIN: u64 = 10_000;
/// The backoff doubles at most this often, to 320 ms.
const BACKOFF_DOUBLINGS_MAX: u32 = 5;
/// The timeout doubles at most this often, so that a slow group is eventually given enough time.
const TIMEOUT_DOUBLINGS_MAX: u32 = 3;
/// A replica is passed over after this many cancellations without any response from it. Otherwise clients that give up
/// before an RPC times out would keep a gateway at a dead replica forever.
const CANCELLATIONS_MAX: u8 = 3;
/// A group that refuses an RPC this often has had time for several elections.
const REFUSALS_MAX: u32 = 12;

/// What a response is needed for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Purpose {
    pub task: Task,
    /// The lock that this RPC helps to resolve, and its key.
    pub resolves: Option<(Key, Lock)>,
}

/// The activity that an RPC belongs to.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Task {
    /// The gateway's transaction with this number.
    Transaction(u64),
    RefreshRoutes,
    Placement,
    Move,
    Probe(ShardId),
    Collection,
}

impl From<Task> for Purpose {
    fn from(task: Task) -> Purpose {
        Purpose { task, resolves: None }
    }
}

/// An RPC without a final response.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Call {
    pub purpose: Purpose,
    pub request: Request,
    /// The group of the latest attempt. For a request about a key, each attempt looks it up again.
    pub group: GroupId,
    /// The replica whose response is awaited, or `None` during a backoff.
    pub asked: Option<NodeId>,
    timeouts: u32,
    refusals: u32,
}

impl Call {
    /// Whether so many attempts have failed that the group seems to have no majority.
    pub(super) fn is_stalled(&self) -> bool {
        self.timeouts >= TIMEOUT_DOUBLINGS_MAX || self.refusals >= REFUSALS_MAX
    }
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Client {
    pub routes: Routes,
    /// The presumed leader of each group.
    leaders: SortedMap<GroupId, NodeId>,
    /// Bounded by the callers: a few for each key of a transaction, and one for each lock that is collected.
    pub calls: SortedMap<CallId, Call>,
    /// How often calls to each replica were canceled since its last response.
    cancellations: SortedMap<NodeId, u8>,
    last_id: u64,
}

impl Client {
    pub(super) fn new(routes: Routes, cx: &mut Context) -> Client {
        // A random start keeps responses to an earlier incarnation from matching.
        let last_id = cx.surroundings.random.next_u64() >> 12;
        Client {
            routes,
            leaders: SortedMap::new(),
            calls: SortedMap::new(),
            cancellations: SortedMap::new(),
            last_id,
        }
    }

    #[track_caller]
    pub(super) fn call(
        &mut self,
        group: GroupId,
        request: Request,
        purpose: impl Into<Purpose>,
        why: Reason,
        cx: &mut Context,
    ) {
        let id = self.add(group, request, purpose.into());
        self.send(id, |_, _| why, cx);
    }

    /// Calls the owner of a key. After `failures` earlier attempts that met a lock, it backs off first.
    #[track_caller]
    pub(super) fn call_key(
        &mut self,
        request: super::KeyRequest,
        purpose: impl Into<Purpose>,
        failures: u32,
        why: Reason,
        cx: &mut Context,
    ) {
        let id = self.add(self.owner(request.key), Request::Key(request), purpose.into());
        match failures {
            0 => self.send(id, |_, _| why, cx),
            _ => back_off(id, failures, why, cx),
        }
    }

    pub(super) fn count(&self, task: Task) -> usize {
        self.calls.values().filter(|call| call.purpose.task == task).count()
    }

    pub(super) fn cancel(&mut self, is_canceled: impl Fn(Task) -> bool, cx: &mut Context) {
        let mut silent = SortedMap::new();
        self.calls.retain(|id, call| {
            if is_canceled(call.purpose.task) {
                silent.extend(call.asked.map(|replica| (replica, call.group)));
                cx.effects.cancel_timer(Timer::Retry(*id), Reason::EndsCall);
            }
            !is_canceled(call.purpose.task)
        });
        for (replica, group) in silent {
            let count = self.cancellations.entry(replica).or_default();
            *count += 1;
            if *count == CANCELLATIONS_MAX {
                self.cancellations.remove(&replica);
                self.pass_over(group, replica, cx);
            }
        }
    }

    pub(super) fn on_timer(&mut self, id: CallId, cx: &mut Context) {
        let Some(call) = self.calls.get_mut(&id) else { return cx.effects.note(Reason::Ignores) };
        let Some(asked) = call.asked else {
            return self.send(id, |kind, to| Reason::SendsAfterBackoff { kind, to }, cx);
        };
        call.timeouts = call.timeouts.saturating_add(1);
        let group = call.group;
        self.pass_over(group, asked, cx);
        self.send(id, |kind, to| Reason::RetriesAfterTimeout { kind, to }, cx);
    }

    /// Returns the call if the response is final. A refusal leads to another attempt.
    pub(super) fn on_response(
        &mut self,
        from: NodeId,
        id: CallId,
        response: &Response,
        cx: &mut Context,
    ) -> Option<Call> {
        self.cancellations.remove(&from);
        let is_refusal =
            matches!(response, Response::NotLeader { .. } | Response::Key(KeyResponse::WrongShard));
        // The result of any attempt counts, but only the refusal of the latest one.
        let Some(call) = self.calls.get_mut(&id).filter(|call| !is_refusal || call.asked == Some(from))
        else {
            cx.effects.note(Reason::IgnoresResponse);
            return None;
        };
        if !is_refusal {
            self.leaders.extend(cx.options.group_of(from, cx.nodes).map(|group| (group, from)));
            cx.effects.cancel_timer(Timer::Retry(id), Reason::EndsCall);
            return self.calls.remove(&id);
        }
        (call.asked, call.refusals) = (None, call.refusals.saturating_add(1));
        let (group, refusals) = (call.group, call.refusals);
        match (response, &call.request) {
            (Response::Key(_), Request::Key(request)) => {
                let why = Reason::MissesRoute { key: request.key };
                back_off(id, refusals, why, cx);
                // PD reads the routes from its own state.
                if cx.id.0 < cx.options.gateways && self.count(Task::RefreshRoutes) == 0 {
                    self.call(GroupId::Pd, Request::Routes, Task::RefreshRoutes, why, cx);
                }
            }
            // Replicas with stale hints can point at each other, so every third refusal backs off.
            (Response::NotLeader { hint: Some(leader) }, _) if !refusals.is_multiple_of(3) => {
                self.leaders.insert(group, *leader);
                self.send(id, |kind, to| Reason::FollowsHint { kind, to }, cx);
            }
            _ => {
                self.pass_over(group, from, cx);
                back_off(id, refusals, Reason::FindsNoLeader { group }, cx);
            }
        }
        None
    }

    fn owner(&self, key: Key) -> GroupId {
        GroupId::Shard(self.routes.owner(Slot::of(key)))
    }

    fn add(&mut self, group: GroupId, request: Request, purpose: Purpose) -> CallId {
        self.last_id += 1;
        let id = CallId(self.last_id);
        self.calls.insert(id, Call { purpose, request, group, asked: None, timeouts: 0, refusals: 0 });
        id
    }

    #[track_caller]
    fn send(&mut self, id: CallId, why: impl FnOnce(u8, NodeId) -> Reason, cx: &mut Context) {
        let Some(call) = self.calls.get_mut(&id) else { return };
        if let Request::Key(request) = call.request {
            call.group = GroupId::Shard(self.routes.owner(Slot::of(request.key)));
        }
        let first = NodeId(cx.options.members(call.group, cx.nodes).start);
        let to = *self.leaders.entry(call.group).or_insert(first);
        call.asked = Some(to);
        let why = why(call.request.kind(), to);
        cx.effects.send(to, Message::Request { id, request: call.request.clone() }, why);
        let timeout_us = cx.options.rpc_timeout_us << call.timeouts.min(TIMEOUT_DOUBLINGS_MAX);
        cx.effects.set_timer(Timer::Retry(id), timeout_us, why);
    }

    /// Presumes that the next replica leads, unless another call has already moved on from this one.
    fn pass_over(&mut self, group: GroupId, replica: NodeId, cx: &Context) {
        let members = cx.options.members(group, cx.nodes);
        if let Some(leader) = self.leaders.get_mut(&group).filter(|leader| **leader == replica) {
            *leader = NodeId(if replica.0 + 1 < members.end { replica.0 + 1 } else { members.start });
        }
    }
}

/// Exponential backoff with equal jitter, as in client-go's config/retry.
#[track_caller]
fn back_off(id: CallId, failures: u32, why: Reason, cx: &mut Context) {
    let cap_us = BACKOFF_US_MIN << failures.saturating_sub(1).min(BACKOFF_DOUBLINGS_MAX);
    let after_us = cx.surroundings.random_between(cap_us / 2, cap_us);
    cx.effects.set_timer(Timer::Retry(id), after_us, why);
}
