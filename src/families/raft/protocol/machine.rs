//! The state machine that a group replicates.

use std::fmt::Debug;
use std::sync::Arc;

use lamplight_protocol::key_value::{Command, Outcome, Store};
use lamplight_protocol::sorted::SortedMap;
use lamplight_protocol::{ClientId, NodeId, RequestId, shared};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use super::log::{Index, Term};

/// A deterministic state machine. It starts as its [`Default`], and its serialized form is its snapshot.
///
/// - Equal states must serialize to equal bytes, because a follower may receive the chunks of one snapshot from several
///   leaders. Use ordered maps, not `HashMap`.
/// - The state and the commands must round-trip through `postcard`, which rules out `skip_serializing_if`, `untagged` and
///   `flatten`.
/// - A snapshot must stay below 64 MiB, and must fit in one record of the host's log. Enforce that in
///   [`StateMachine::has_room_for`].
pub trait StateMachine: Clone + PartialEq + Debug + Default + Serialize + DeserializeOwned + 'static {
    /// A write, which goes through the log.
    type Command: Clone + PartialEq + Debug + Serialize + DeserializeOwned;
    /// A read, which does not.
    type Query: Clone + PartialEq + Debug;
    /// The result of either.
    type Output: Clone + PartialEq + Debug;

    /// Applies the committed command at `index`. `origin` is `None` for a command that a leader proposed itself.
    ///
    /// A retried request can reach the log twice. For exactly-once semantics, keep each client's latest request number
    /// and output in the state, and return that output for a repeat (thesis §6.3).
    fn apply(
        &mut self,
        index: Index,
        origin: Option<(ClientId, RequestId)>,
        command: &Self::Command,
    ) -> Self::Output;

    /// Answers a read from the current state.
    fn query(&self, query: &Self::Query) -> Self::Output;

    /// The output of this request, if it was applied already. The leader then answers a retry without a new entry.
    fn remembered(&self, _client: ClientId, _request: RequestId) -> Option<Self::Output> {
        None
    }

    /// Whether the leader may accept this command behind `pending` uncommitted entries. Use it to bound the state.
    fn has_room_for(&self, _command: &Self::Command, _pending: usize) -> bool {
        true
    }

    /// Whether the client's session has reached this request. Only for the `ignore_sessions` rule.
    fn is_repeat(&self, _client: ClientId, _request: RequestId) -> bool {
        false
    }

    /// Applies a repeated command again. Only for the `ignore_sessions` rule.
    fn apply_repeat(
        &mut self,
        index: Index,
        origin: (ClientId, RequestId),
        command: &Self::Command,
    ) -> Self::Output {
        self.apply(index, Some(origin), command)
    }

    /// The state without its sessions, if it has any. Only for the `snapshot_without_sessions` rule.
    fn strip_sessions(&self) -> Option<Self> {
        None
    }
}

/// The replicated state: what the applied entries have made of it.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Machine<M> {
    /// The state machine, with its client sessions.
    pub store: M,
    /// Each node that was ever readmitted, with the latest number that it was readmitted under.
    #[serde(deserialize_with = "shared::value")]
    pub readmitted: Arc<SortedMap<NodeId, u64>>,
}

/// The state machine after an entry (Raft §7).
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Snapshot<M> {
    /// The last entry that the state includes; 0 if there is no snapshot.
    pub last_included_index: Index,
    /// The term of that entry.
    pub last_included_term: Term,
    /// The state.
    pub machine: Machine<M>,
}

impl StateMachine for Store {
    type Command = Command;
    /// The key to read.
    type Query = Arc<str>;
    type Output = Outcome;

    fn apply(&mut self, index: Index, origin: Option<(ClientId, RequestId)>, command: &Command) -> Outcome {
        // The leader's own commands share one session, in which the log index numbers the requests.
        let (client, request) = origin.unwrap_or((ClientId(u16::MAX), RequestId(index)));
        Store::apply(self, client, request, command)
    }

    fn query(&self, key: &Arc<str>) -> Outcome {
        Outcome::Value(self.get(key))
    }

    fn remembered(&self, client: ClientId, request: RequestId) -> Option<Outcome> {
        Store::remembered(self, client, request).cloned()
    }

    fn has_room_for(&self, command: &Command, pending: usize) -> bool {
        Store::has_room_for(self, command, pending)
    }

    fn is_repeat(&self, client: ClientId, request: RequestId) -> bool {
        self.knows(client, request)
    }

    fn apply_repeat(
        &mut self,
        _: Index,
        (client, request): (ClientId, RequestId),
        command: &Command,
    ) -> Outcome {
        self.apply_again(client, request, command)
    }

    fn strip_sessions(&self) -> Option<Store> {
        (self.sessions().len() > 0).then(|| self.without_sessions())
    }
}
