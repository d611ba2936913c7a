//! Lock resolution: any node that meets a lock can finish its transaction, because the primary key alone decides it.
//!
//! This follows client-go's txnkv/txnlock/lock_resolver.go.

use super::rpc::{Client, Purpose, Task};
use super::{Action, Context, Key, KeyRequest, KeyResponse, Lock, Reason, Rule, TxnStatus};

/// How far the resolution of a lock has come.
pub(super) enum Progress {
    /// Another RPC is in flight.
    Continues,
    /// The lock's transaction is undecided, and may still commit.
    Undecided(TxnStatus),
    /// The lock is gone.
    Resolved,
}

/// Asks for the status of the lock's transaction. `now_us` is the time on the oracle's clock.
pub(super) fn start(key: Key, lock: Lock, now_us: u64, task: Task, rpc: &mut Client, cx: &mut Context) {
    let purpose = Purpose { task, resolves: Some((key, lock)) };
    let has_expired = now_us > lock.expires_us;
    if has_expired && key != lock.primary && cx.breaks(Rule::RollBackWithoutPrimary) {
        return resolve(key, lock, None, purpose, rpc, cx);
    }
    // Keys are prewritten in parallel, so a missing primary lock may just be late. It gets as long as this lock lives.
    let action = Action::CheckTxnStatus { now_us, rollback_if_missing: has_expired };
    let request = KeyRequest { key: lock.primary, start_ts: lock.start_ts, action };
    rpc.call_key(request, purpose, 0, Reason::ChecksPrimary { key, lock }, cx);
}

pub(super) fn on_response(
    purpose: Purpose,
    request: KeyRequest,
    response: KeyResponse,
    rpc: &mut Client,
    cx: &mut Context,
) -> Progress {
    let (Some((key, lock)), Action::CheckTxnStatus { .. }) = (purpose.resolves, request.action) else {
        return Progress::Resolved;
    };
    match response {
        KeyResponse::Status(status @ (TxnStatus::Pending | TxnStatus::NotFound)) => {
            Progress::Undecided(status)
        }
        // CheckTxnStatus has dealt with the primary lock itself.
        KeyResponse::Status(_) if key == lock.primary => Progress::Resolved,
        KeyResponse::Status(status) => {
            resolve(key, lock, Some(status), purpose, rpc, cx);
            Progress::Continues
        }
        // There was no room for the rollback record.
        _ => Progress::Undecided(TxnStatus::NotFound),
    }
}

fn resolve(
    key: Key,
    lock: Lock,
    status: Option<TxnStatus>,
    purpose: Purpose,
    rpc: &mut Client,
    cx: &mut Context,
) {
    // After `Forgotten` the rollback finds nothing, because garbage collection has resolved the lock in the meantime.
    let commit_ts =
        if let Some(TxnStatus::Committed { commit_ts }) = status { Some(commit_ts) } else { None };
    let request = KeyRequest { key, start_ts: lock.start_ts, action: Action::ResolveLock { commit_ts } };
    rpc.call_key(request, purpose, 0, Reason::ResolvesLock { key, lock, status }, cx);
}
