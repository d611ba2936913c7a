//! What clients and operators ask of a gateway, and what clients are told.

use serde::{Deserialize, Serialize};

use super::{Key, ShardId, Timestamp};

/// The most keys that one transaction may read or write, and the most statements in one command.
pub(crate) const KEYS_MAX: usize = 16;

/// A client's request. The first four are whole transactions; the others are the steps of an interactive one.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "TransactionsCommand"))]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub enum Command {
    /// Moves money between two accounts, if the first has enough. A missing key counts as 0.
    Transfer {
        /// The account that pays.
        from: Key,
        /// The account that is paid.
        to: Key,
        /// The amount.
        amount: u32,
    },
    /// Takes money from one account, if it and a second one have enough together. It writes only the first.
    Withdraw {
        /// The account that pays, and may become negative.
        from: Key,
        /// The account that covers an overdraft.
        backed_by: Key,
        /// The amount.
        amount: u32,
    },
    /// Reads keys from one snapshot.
    Read {
        /// The keys.
        keys: Vec<Key>,
    },
    /// Executes statements in order, and commits.
    Run {
        /// The statements.
        statements: Vec<Statement>,
    },
    /// Starts an interactive transaction.
    Begin,
    /// Reads a key in the open transaction.
    Get {
        /// The key.
        key: Key,
    },
    /// Buffers a write in the open transaction.
    Put {
        /// The key.
        key: Key,
        /// Its new value.
        value: i64,
    },
    /// Buffers a deletion in the open transaction.
    Delete {
        /// The key.
        key: Key,
    },
    /// Commits the open transaction.
    Commit,
    /// Discards the open transaction.
    Rollback,
}

/// One statement of [`Command::Run`].
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "TransactionsStatement"))]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub enum Statement {
    /// Reads a key.
    Get {
        /// The key.
        key: Key,
    },
    /// Writes a key.
    Put {
        /// The key.
        key: Key,
        /// Its new value.
        value: i64,
    },
    /// Deletes a key.
    Delete {
        /// The key.
        key: Key,
    },
}

impl Statement {
    /// The key that it reads or writes.
    pub fn key(self) -> Key {
        match self {
            Statement::Get { key } | Statement::Put { key, .. } | Statement::Delete { key } => key,
        }
    }
}

impl Command {
    /// Whether it starts a transaction, and does not continue the open one.
    pub fn starts_transaction(&self) -> bool {
        use Command as C;
        matches!(self, C::Transfer { .. } | C::Withdraw { .. } | C::Read { .. } | C::Run { .. } | C::Begin)
    }
}

/// What a read returned.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Read {
    /// The key.
    pub key: Key,
    /// Its value, if it exists.
    pub value: Option<i64>,
}

/// A gateway's response to a client.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub enum Answer {
    /// The transaction is open.
    Begun {
        /// The timestamp of its snapshot.
        start_ts: Timestamp,
    },
    /// The result of [`Command::Get`].
    Value(Read),
    /// The gateway holds the write until the commit.
    Buffered,
    /// The transaction is committed.
    Committed {
        /// The timestamp of its snapshot.
        start_ts: Timestamp,
        /// The timestamp of its writes, if it has any.
        commit_ts: Option<Timestamp>,
        /// What a whole transaction read, in order. It is empty for [`Command::Commit`].
        reads: Vec<Read>,
    },
    /// A transfer or a withdrawal wrote nothing, because the funds were insufficient or a balance would overflow.
    Declined {
        /// The timestamp of its snapshot.
        start_ts: Timestamp,
        /// The two balances.
        reads: Vec<Read>,
    },
    /// The transaction has ended, and none of its writes will ever be visible.
    Aborted(AbortCause),
    /// The client timed out, or the record of the outcome was garbage collected. The transaction may have committed.
    Unknown,
    /// The node is not a gateway, or the client has no open transaction there. Its last one may have committed.
    NoTransaction,
}

/// Why a transaction did not commit.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub enum AbortCause {
    /// The client sent [`Command::Rollback`].
    Requested,
    /// A concurrent transaction has committed this key, or a younger one has locked it.
    WriteConflict {
        /// The key.
        key: Key,
    },
    /// Another transaction or garbage collection rolled it back.
    RolledBack,
    /// Its snapshot is at or below the safe point of garbage collection.
    TooOld,
    /// The store has no room for another version of this key.
    Full {
        /// The key.
        key: Key,
    },
    /// It has more than 16 keys or statements.
    TooLarge,
    /// The client gave up on a request, or one of its requests was lost.
    Abandoned,
    /// Not sent: [`Answer::NoTransaction`] replaces it.
    NoTransaction,
}

/// An operator's request.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "TransactionsOperation"))]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub enum Operation {
    /// Tells a gateway to have PD move the slot that holds a key.
    Move {
        /// The key.
        key: Key,
        /// The new owner, numbered from 0.
        shard: ShardId,
    },
    /// Tells a gateway to have PD place all slots on a ring of the first shards.
    Rebalance {
        /// How many shards are on the ring.
        shards: u8,
    },
    /// Allows a replica that lost its disk to rejoin its Raft group.
    Readmit,
}
