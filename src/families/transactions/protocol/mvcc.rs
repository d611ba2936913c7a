//! The versions and the lock of one key, and Percolator's rules for them.
//!
//! The rules follow TiKV's `src/storage/txn/actions/`. Each is idempotent, because requests are retried and can arrive late.

use serde::{Deserialize, Serialize};

use super::machine::Switches;
use super::{Action, Key, KeyRequest, KeyResponse, Records, Rule, TxnStatus};

/// The most records of one key. Prewrites are refused at this number until garbage collection has run.
const WRITES_MAX: usize = 1_024;

/// A number from the timestamp oracle. The initial data has timestamp 0.
pub type Timestamp = u64;

/// What a transaction does to a key.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Mutation {
    /// It writes this value.
    Put(i64),
    /// It deletes the key.
    Delete,
    /// It only excludes concurrent writers, because it read the key at the serializable level.
    Lock,
}

/// A prewritten mutation, whose fate is that of its primary key.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Lock {
    /// The start timestamp of its transaction.
    pub start_ts: Timestamp,
    /// The key whose record decides the transaction.
    pub primary: Key,
    /// What the transaction does to this key.
    pub mutation: Mutation,
    /// When other transactions may roll it back, in µs of the oracle's clock.
    pub expires_us: u64,
}

/// The outcome of a transaction at one key: a record of TiKV's write column family.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[allow(missing_docs, reason = "the fields have Percolator's names")]
#[non_exhaustive]
pub enum Write {
    /// The mutation is visible to snapshots from `commit_ts` on.
    Commit { start_ts: Timestamp, commit_ts: Timestamp, mutation: Mutation },
    /// The transaction can never lock this key again.
    Rollback { start_ts: Timestamp },
}

/// Everything that is stored for one key.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Row {
    /// The lock, if a transaction is committing the key.
    pub lock: Option<Lock>,
    /// The records, by ascending [`Write::ts`].
    pub writes: Records,
}

/// How far garbage collection has come on a shard.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Horizon {
    /// Transactions that started at or before this timestamp can no longer read or prewrite.
    pub safe_point: Timestamp,
    /// Records up to this timestamp may have been deleted. No shard has a lock that is this old.
    pub collected: Timestamp,
}

/// What a rule needs besides the row.
pub(super) struct Limits {
    pub horizon: Horizon,
    /// Whether the row exists, or its slot has room for it.
    pub may_exist: bool,
}

impl Mutation {
    /// The key's value after the mutation, or `None` if it leaves the value as it is.
    fn value(self) -> Option<Option<i64>> {
        match self {
            Mutation::Put(value) => Some(Some(value)),
            Mutation::Delete => Some(None),
            Mutation::Lock => None,
        }
    }
}

impl Write {
    /// The timestamp that it is stored under.
    pub fn ts(self) -> Timestamp {
        match self {
            Write::Commit { commit_ts, .. } => commit_ts,
            Write::Rollback { start_ts } => start_ts,
        }
    }

    /// The start timestamp of its transaction.
    pub fn start_ts(self) -> Timestamp {
        match self {
            Write::Commit { start_ts, .. } | Write::Rollback { start_ts } => start_ts,
        }
    }

    fn value(self) -> Option<Option<i64>> {
        if let Write::Commit { mutation, .. } = self { mutation.value() } else { None }
    }
}

impl Row {
    pub(super) fn initial(value: i64) -> Row {
        let write = Write::Commit { start_ts: 0, commit_ts: 0, mutation: Mutation::Put(value) };
        Row { lock: None, writes: Records::from_iter([write]) }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.lock.is_none() && self.writes.is_empty()
    }

    /// Reads the snapshot at `ts`.
    pub(super) fn get(&self, ts: Timestamp, horizon: Horizon, rules: &mut Switches) -> KeyResponse {
        if ts <= horizon.safe_point && !rules.breaks(Rule::ReadBelowSafePoint) {
            return KeyResponse::TooOld { safe_point: horizon.safe_point };
        }
        // An older transaction may hold a commit timestamp below `ts` already. A younger one cannot, and a lock without
        // a value changes nothing (`check_ts_conflict_si` in TiKV's components/txn_types/src/lock.rs).
        if let Some(lock) = self.lock.filter(|lock| lock.start_ts <= ts && lock.mutation != Mutation::Lock)
            && !rules.breaks(Rule::IgnoreLocks)
        {
            return KeyResponse::Locked(lock);
        }
        let version = self.version_at(ts);
        KeyResponse::Value {
            value: version.and_then(Write::value).flatten(),
            commit_ts: version.map(Write::ts),
        }
    }

    pub(super) fn execute(
        &mut self,
        request: KeyRequest,
        limits: &Limits,
        rules: &mut Switches,
    ) -> KeyResponse {
        let start_ts = request.start_ts;
        let own_lock = self.lock.filter(|lock| lock.start_ts == start_ts);
        match (request.action, own_lock) {
            (Action::Get, _) => self.get(start_ts, limits.horizon, rules),
            (Action::Prewrite { .. }, Some(_)) => KeyResponse::Prewritten,
            (Action::Prewrite { primary, mutation, expires_us }, None) => {
                self.prewrite(Lock { start_ts, primary, mutation, expires_us }, limits, rules)
            }
            (
                Action::Commit { commit_ts } | Action::ResolveLock { commit_ts: Some(commit_ts) },
                Some(lock),
            ) => {
                self.lock = None;
                self.writes.insert(Write::Commit { start_ts, commit_ts, mutation: lock.mutation });
                KeyResponse::Status(TxnStatus::Committed { commit_ts })
            }
            (Action::CheckTxnStatus { now_us, .. }, Some(lock)) if now_us <= lock.expires_us => {
                KeyResponse::Status(TxnStatus::Pending)
            }
            (Action::Rollback | Action::ResolveLock { .. } | Action::CheckTxnStatus { .. }, Some(_)) => {
                self.lock = None;
                self.record_rollback(start_ts)
            }
            (Action::Rollback | Action::CheckTxnStatus { rollback_if_missing: true, .. }, None) => {
                match self.outcome(start_ts, limits.horizon) {
                    // The safe point already keeps the prewrite out.
                    TxnStatus::NotFound if start_ts <= limits.horizon.safe_point => {
                        KeyResponse::Status(TxnStatus::RolledBack)
                    }
                    TxnStatus::NotFound if !self.has_room(limits) => KeyResponse::Full,
                    TxnStatus::NotFound
                        if request.action != Action::Rollback && rules.breaks(Rule::OmitRollbackRecord) =>
                    {
                        KeyResponse::Status(TxnStatus::RolledBack)
                    }
                    TxnStatus::NotFound => self.record_rollback(start_ts),
                    status => KeyResponse::Status(status),
                }
            }
            (Action::Commit { .. } | Action::ResolveLock { .. } | Action::CheckTxnStatus { .. }, None) => {
                KeyResponse::Status(self.outcome(start_ts, limits.horizon))
            }
        }
    }

    /// Deletes the records that no snapshot above `safe_point` can see, and returns their number. The latest version at
    /// the safe point stays, unless it is a deletion (TiKV's gc.rs).
    pub(super) fn collect(&mut self, safe_point: Timestamp) -> usize {
        let kept = self.version_at(safe_point).filter(|write| write.value().flatten().is_some());
        let before = self.writes.len();
        let is_needed = |write: &Write| write.ts() > safe_point || Some(*write) == kept;
        self.writes = self.writes.iter().copied().filter(is_needed).collect();
        before - self.writes.len()
    }

    fn prewrite(&mut self, lock: Lock, limits: &Limits, rules: &mut Switches) -> KeyResponse {
        if let Some(status) = self.recorded(lock.start_ts) {
            return KeyResponse::Status(status);
        }
        // The record that would refuse this prewrite may have been collected.
        if lock.start_ts <= limits.horizon.safe_point {
            return KeyResponse::TooOld { safe_point: limits.horizon.safe_point };
        }
        if let Some(other) = self.lock
            && !rules.breaks(Rule::OverwriteLock)
        {
            return KeyResponse::Locked(other);
        }
        // First committer wins (`check_for_newer_version` in TiKV's prewrite.rs). TiKV also treats the rollback record of
        // a younger transaction as a conflict, because it may have replaced this transaction's own. Here none is replaced.
        let newest = self.writes.since(lock.start_ts).rfind(|write| matches!(write, Write::Commit { .. }));
        if let Some(commit_ts) = newest.map(|write| write.ts())
            && !rules.breaks(Rule::SkipConflictCheck)
        {
            return KeyResponse::WriteConflict { commit_ts };
        }
        if !self.has_room(limits) {
            return KeyResponse::Full;
        }
        self.lock = Some(lock);
        KeyResponse::Prewritten
    }

    /// The record refuses a prewrite that is still in flight (`check_txn_status_missing_lock` in TiKV's check_txn_status.rs).
    fn record_rollback(&mut self, start_ts: Timestamp) -> KeyResponse {
        self.writes.insert(Write::Rollback { start_ts });
        KeyResponse::Status(TxnStatus::RolledBack)
    }

    /// The status of a transaction that has no lock here.
    fn outcome(&self, start_ts: Timestamp, horizon: Horizon) -> TxnStatus {
        let missing = if start_ts <= horizon.collected { TxnStatus::Forgotten } else { TxnStatus::NotFound };
        self.recorded(start_ts).unwrap_or(missing)
    }

    fn recorded(&self, start_ts: Timestamp) -> Option<TxnStatus> {
        self.writes.since(start_ts).find(|write| write.start_ts() == start_ts).map(|write| match *write {
            Write::Commit { commit_ts, .. } => TxnStatus::Committed { commit_ts },
            Write::Rollback { .. } => TxnStatus::RolledBack,
        })
    }

    /// The latest put or deletion that was committed at or before `ts`.
    fn version_at(&self, ts: Timestamp) -> Option<Write> {
        self.writes.through(ts).copied().rfind(|write| write.value().is_some())
    }

    fn has_room(&self, limits: &Limits) -> bool {
        limits.may_exist && self.writes.len() < WRITES_MAX
    }
}
