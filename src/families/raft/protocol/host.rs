//! The interface between a group and the process that hosts it.

use lamplight_protocol::{ClientId, Effects, NodeId, Participant, RequestId, SyncId};
use serde::{Deserialize, Serialize};

use super::log::Index;
use super::{ClusterId, Message, Reason, Record, Rule, StateMachine, Timer, Unavailable};

/// One thing that happens to a member.
#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub enum Input<M: StateMachine> {
    /// A message arrived. It may be late, duplicated or out of order.
    Message {
        /// The sender.
        from: NodeId,
        /// The message.
        message: Message<M>,
    },
    /// A timer expired.
    Timer(Timer),
    /// Everything written before this sync is durable.
    Synced(SyncId),
    /// A client's write. A client has one request at a time; a newer one supersedes it.
    Propose {
        /// The client.
        client: ClientId,
        /// The request number: increasing for each client, and the same for each retry.
        request: RequestId,
        /// The command.
        command: M::Command,
    },
    /// A write by the host itself, such as the expiry of a lease. There is no reply: watch for it to be applied. A
    /// member that is not the leader, is transferring leadership or is overloaded drops it.
    ProposeOwn(M::Command),
    /// A client's linearizable read.
    Read {
        /// The client.
        client: ClientId,
        /// The request number, from the same sequence as the client's writes.
        request: RequestId,
        /// The query.
        query: M::Query,
    },
    /// An operator command.
    Operation(Operation),
}

/// An operator command for a running node.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "RaftOperation"))]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub enum Operation {
    /// Tells a leader to transfer leadership to another node (thesis §3.10).
    TransferLeadership {
        /// The node that should become leader.
        to: NodeId,
    },
    /// Allows a node that was quarantined after a lost or corrupt disk to request readmission.
    Readmit,
    /// Tells a leader to make a node a learner, which receives the log but does not vote (thesis §4.2.1).
    AddLearner {
        /// A node outside the configuration, or a voter to demote.
        node: NodeId,
    },
    /// Tells a leader to make a node a voter, once it has caught up as a learner.
    AddVoter {
        /// A learner to promote, or a node outside the configuration.
        node: NodeId,
    },
    /// Tells a leader to remove a voter or a learner.
    RemoveServer {
        /// The node, which may be the leader itself (thesis §4.2.2).
        node: NodeId,
    },
    /// Tells a leader to replace the set of voters in one change (joint consensus, Raft §6).
    ChangeVoters {
        /// The new voters. Those that are not voters yet catch up as learners first.
        voters: Vec<NodeId>,
    },
    /// Makes this node the only voter of a new cluster, with its whole log, like HashiCorp's `RecoverCluster`. It is
    /// for a cluster whose majority is permanently gone: committed writes that this node lacks are lost, and old members that
    /// return form a separate cluster.
    ForceNewCluster,
}

/// The reply to [`Input::Propose`] or [`Input::Read`].
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Answer<T> {
    /// The command was committed and applied, or the read was confirmed.
    Done(T),
    /// This member cannot serve the request.
    NotLeader {
        /// The leader, if it knows one.
        hint: Option<NodeId>,
    },
    /// The leader refused this attempt. An earlier attempt with the same number may still take effect.
    Unavailable(Unavailable),
    /// The leader stepped down with the command in its log. Retry with the same request number to learn the outcome.
    OutcomeUnknown {
        /// The new leader, if it knows one.
        hint: Option<NodeId>,
    },
}

/// Carries out a member's effects, in order. The methods mirror those of [`Effects`].
pub trait Host<M: StateMachine> {
    /// Sends a message, which may be lost.
    #[track_caller]
    fn send(&mut self, to: NodeId, message: Message<M>, why: Reason);
    /// Sets or replaces a timer.
    #[track_caller]
    fn set_timer(&mut self, timer: Timer, after_us: u64, why: Reason);
    /// Cancels a timer, if it is set.
    #[track_caller]
    fn cancel_timer(&mut self, timer: Timer, why: Reason);
    /// Appends a record to the write-ahead log.
    #[track_caller]
    fn append(&mut self, record: Record<M>, why: Reason);
    /// Atomically replaces the write-ahead log.
    #[track_caller]
    fn rewrite(&mut self, records: Vec<Record<M>>, why: Reason);
    /// Makes the writes so far durable, and reports that with [`Input::Synced`].
    #[track_caller]
    fn sync(&mut self, sync: SyncId, why: Reason);
    /// Replies to a client.
    #[track_caller]
    fn reply(&mut self, client: ClientId, request: RequestId, answer: Answer<M::Output>, why: Reason);
    /// Reports a decision that has no other effect.
    #[track_caller]
    fn note(&mut self, _why: Reason) {}
    /// Reports an applied command. After a restart, the commands behind the snapshot are applied and reported again.
    fn applied(
        &mut self,
        _index: Index,
        _origin: Option<(ClientId, RequestId)>,
        _command: &M::Command,
        _output: &M::Output,
    ) {
    }
    /// Reports that the leader's snapshot replaced the state, so the commands up to `index` will not be reported.
    fn restored(&mut self, _index: Index) {}
    /// Reports that a breakable rule decided something.
    fn reached(&mut self, _rule: Rule) {}
}

/// What an [`Embedded`] host leaves to its owner.
#[derive(Clone, PartialEq, Debug)]
#[allow(missing_docs, reason = "the fields are the arguments of the `Host` method")]
#[non_exhaustive]
pub enum Event<M: StateMachine> {
    /// See [`Host::reply`].
    Reply { client: ClientId, request: RequestId, answer: Answer<M::Output>, why: Reason },
    /// See [`Host::applied`].
    Applied { index: Index, origin: Option<(ClientId, RequestId)>, command: M::Command, output: M::Output },
    /// See [`Host::restored`].
    Restored { index: Index },
}

/// Hosts a group inside another participant `T`. Messages, timers and disk writes become `T`'s effects, and everything
/// else is collected as events. The group owns the node's write-ahead log and its sync numbers.
#[derive(Debug)]
pub struct Embedded<'a, T: Participant, M: StateMachine> {
    effects: &'a mut Effects<T>,
    events: Vec<Event<M>>,
    rule_position: fn(Rule) -> Option<u8>,
}

impl<'a, T: Participant, M: StateMachine> Embedded<'a, T, M> {
    /// A host that writes to these effects.
    pub fn new(effects: &'a mut Effects<T>) -> Self {
        Embedded { effects, events: Vec::new(), rule_position: |_| None }
    }

    /// Reports the group's rules to [`Effects::reached`], so that the checker measures their coverage. `position` gives a
    /// rule's index in [`Participant::RULES`] of `T`, or `None` if `T` does not list it.
    #[must_use]
    pub fn with_rules(self, position: fn(Rule) -> Option<u8>) -> Self {
        Embedded { rule_position: position, ..self }
    }

    /// The events so far, in order.
    pub fn into_events(self) -> Vec<Event<M>> {
        self.events
    }
}

impl<T, M> Host<M> for Embedded<'_, T, M>
where
    T: Participant<
            Message: From<Message<M>>,
            Timer: From<Timer>,
            Record: From<Record<M>>,
            Reason: From<Reason>,
        >,
    M: StateMachine,
{
    fn send(&mut self, to: NodeId, message: Message<M>, why: Reason) {
        self.effects.send(to, message.into(), why.into());
    }

    fn set_timer(&mut self, timer: Timer, after_us: u64, why: Reason) {
        self.effects.set_timer(timer.into(), after_us, why.into());
    }

    fn cancel_timer(&mut self, timer: Timer, why: Reason) {
        self.effects.cancel_timer(timer.into(), why.into());
    }

    fn append(&mut self, record: Record<M>, why: Reason) {
        self.effects.append(record.into(), why.into());
    }

    fn rewrite(&mut self, records: Vec<Record<M>>, why: Reason) {
        self.effects.rewrite(records.into_iter().map(Into::into).collect(), why.into());
    }

    fn sync(&mut self, sync: SyncId, why: Reason) {
        self.effects.sync(sync, why.into());
    }

    fn reply(&mut self, client: ClientId, request: RequestId, answer: Answer<M::Output>, why: Reason) {
        self.events.push(Event::Reply { client, request, answer, why });
    }

    fn note(&mut self, why: Reason) {
        self.effects.note(why.into());
    }

    fn applied(
        &mut self,
        index: Index,
        origin: Option<(ClientId, RequestId)>,
        command: &M::Command,
        output: &M::Output,
    ) {
        self.events.push(Event::Applied { index, origin, command: command.clone(), output: output.clone() });
    }

    fn restored(&mut self, index: Index) {
        self.events.push(Event::Restored { index });
    }

    fn reached(&mut self, rule: Rule) {
        if let Some(position) = (self.rule_position)(rule) {
            self.effects.reached(position);
        }
    }
}

/// A host as the rules call it: it wraps a message in [`Message::InCluster`] where that is needed.
pub(crate) struct Emitter<'a, M: StateMachine> {
    pub(crate) host: &'a mut dyn Host<M>,
    pub(crate) cluster: ClusterId,
}

macro_rules! forward {
    ($($method:ident($($argument:ident: $type:ty),*);)*) => {$(
        #[inline]
        #[track_caller]
        pub(crate) fn $method(&mut self, $($argument: $type,)* why: Reason) {
            self.host.$method($($argument,)* why);
        }
    )*};
}

impl<M: StateMachine> Emitter<'_, M> {
    #[inline]
    #[track_caller]
    pub(crate) fn send(&mut self, to: NodeId, message: Message<M>, why: Reason) {
        match self.cluster {
            ClusterId::ORIGINAL => self.host.send(to, message, why),
            cluster => self.host.send(to, message.in_cluster(cluster), why),
        }
    }

    forward! {
        set_timer(timer: Timer, after_us: u64);
        cancel_timer(timer: Timer);
        append(record: Record<M>);
        rewrite(records: Vec<Record<M>>);
        sync(sync: SyncId);
        reply(client: ClientId, request: RequestId, answer: Answer<M::Output>);
        note();
    }
}
