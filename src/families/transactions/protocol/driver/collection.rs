//! Garbage collection: raise the safe point, resolve the locks below it, and only then delete old records
//! (`KVStore.GC` in client-go's tikv/gc.go). A secondary lock needs its primary's commit record, however old that is.

use crate::protocol::resolver::{self, Progress};
use crate::protocol::rpc::{Call, Client, Task};
use crate::protocol::{
    CallId, Context, Directory, GroupId, Key, Lock, Reason, Request, Response, Rule, Slots, Timer, Timestamp,
};

#[derive(Clone, PartialEq, Debug)]
pub(super) struct Collector {
    /// The latest timestamp when the timer was set, which is one lifetime old when it fires. Open transactions lower it.
    mark: Timestamp,
    /// The safe point of the last complete round.
    collected: Timestamp,
    round: Option<Round>,
}

#[derive(Clone, PartialEq, Debug)]
struct Round {
    safe_point: Timestamp,
    stage: Stage,
}

#[derive(Clone, PartialEq, Debug)]
enum Stage {
    Scanning { scanned: Slots, locks: Vec<(Key, Lock)> },
    Resolving,
    Collecting,
}

impl Collector {
    pub(super) fn start(directory: &Directory, cx: &mut Context) -> Collector {
        Collector { mark: Self::mark(directory, cx), collected: 0, round: None }
    }

    fn mark(directory: &Directory, cx: &mut Context) -> Timestamp {
        let ts = directory.last_ts;
        cx.effects.set_timer(Timer::Collect, cx.options.gc_lifetime_us, Reason::MarksTimestamp { ts });
        ts
    }

    pub(super) fn on_timer(&mut self, directory: &Directory, rpc: &mut Client, cx: &mut Context) {
        let safe_point = self.mark;
        if self.round.is_none() && safe_point > self.collected {
            let stage = Stage::Scanning { scanned: Slots::default(), locks: Vec::new() };
            self.round = Some(Round { safe_point, stage });
            call_shards(&Request::ScanLocks { safe_point }, Reason::StartsCollection { safe_point }, rpc, cx);
        }
        self.mark = Self::mark(directory, cx);
    }

    /// Like TiDB's store/gcworker/gc_worker.go, it stays one below the oldest start timestamp. A report counts for one
    /// round, so a dead gateway holds nothing back.
    pub(super) fn hold(&mut self, start_ts: Timestamp, cx: &mut Context) {
        self.mark = self.mark.min(start_ts.saturating_sub(1));
        cx.effects.note(Reason::HoldsSafePoint { start_ts });
    }

    /// Retries an RPC, unless the round can do without it. If the skipped shard has slots after all, the scan is incomplete
    /// and the round is postponed.
    pub(super) fn on_retry(&mut self, id: CallId, rpc: &mut Client, cx: &mut Context) {
        if let Some(call) = rpc.calls.get(&id).filter(|call| call.is_stalled())
            && matches!(call.request, Request::ScanLocks { .. } | Request::Collect { .. })
            && let GroupId::Shard(shard) = call.group
            && rpc.routes.slots_of(shard) == Slots::default()
            && let Some(call) = rpc.calls.remove(&id)
        {
            cx.effects.note(Reason::SkipsShard { shard });
            return self.on_response(call, Response::Done, rpc, cx);
        }
        rpc.on_timer(id, cx);
    }

    pub(super) fn on_response(&mut self, call: Call, response: Response, rpc: &mut Client, cx: &mut Context) {
        let Some(Round { safe_point, stage }) = &mut self.round else { return };
        let safe_point = *safe_point;
        match (&mut *stage, call.request, response) {
            (Stage::Scanning { scanned, locks }, _, Response::Locks { slots, locks: found }) => {
                *scanned = scanned.union(slots);
                locks.extend(found);
            }
            (_, Request::Key(request), Response::Key(response)) => {
                match resolver::on_response(call.purpose, request, response, rpc, cx) {
                    Progress::Continues => return,
                    Progress::Undecided(_) => return self.postpone(safe_point, rpc, cx),
                    Progress::Resolved => {}
                }
            }
            _ => {}
        }
        let remaining = rpc.count(Task::Collection) as u16;
        if remaining > 0 {
            return cx.effects.note(Reason::ContinuesCollection { safe_point, remaining });
        }
        let unresolved = match std::mem::replace(stage, Stage::Collecting) {
            // The shards answer at different times, so a moving slot and its locks can be missing from every answer.
            Stage::Scanning { scanned, .. } if scanned != Slots::ALL => {
                return self.postpone(safe_point, rpc, cx);
            }
            Stage::Scanning { locks, .. }
                if !locks.is_empty() && !cx.breaks(Rule::CollectBeforeResolving) =>
            {
                *stage = Stage::Resolving;
                // Whatever their TTL, these transactions cannot read or prewrite any more.
                for (key, lock) in locks {
                    resolver::start(key, lock, u64::MAX, Task::Collection, rpc, cx);
                }
                return;
            }
            Stage::Scanning { locks, .. } => locks.len() as u16,
            Stage::Resolving => 0,
            Stage::Collecting => {
                (self.collected, self.round) = (safe_point, None);
                return cx.effects.note(Reason::EndsCollection { safe_point });
            }
        };
        call_shards(
            &Request::Collect { safe_point },
            Reason::RequestsCollect { safe_point, unresolved },
            rpc,
            cx,
        );
    }

    fn postpone(&mut self, safe_point: Timestamp, rpc: &mut Client, cx: &mut Context) {
        self.round = None;
        cx.effects.note(Reason::PostponesCollection { safe_point });
        rpc.cancel(|task| task == Task::Collection, cx);
    }
}

#[track_caller]
fn call_shards(request: &Request, why: Reason, rpc: &mut Client, cx: &mut Context) {
    for shard in cx.options.shard_ids() {
        rpc.call(GroupId::Shard(shard), request.clone(), Task::Collection, why, cx);
    }
}
