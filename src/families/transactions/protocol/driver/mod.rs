//! What the leader of PD does on its own: it keeps the oracle's clock, moves slots and collects garbage.
//!
//! All of this state is in memory. Each step is idempotent, so a new leader starts over, and a deposed one does no harm.

mod collection;
mod moves;

use collection::Collector;
use lamplight_protocol::NodeId;
use moves::Mover;

use super::rpc::{Client, Task};
use super::{CallId, Context, Directory, Entry, Reason, Response, Timer, Timestamp};

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Driver {
    pub rpc: Client,
    mover: Mover,
    collector: Collector,
    /// The oracle's clock and this node's clock when it took over.
    took_over_us: (u64, u64),
    /// The latest timestamp that it issued from memory. Only for the `reuse_timestamps` rule.
    unlogged_ts: Timestamp,
}

impl Driver {
    pub(super) fn start(directory: &Directory, wall_us: u64, cx: &mut Context) -> Driver {
        // Gateways have kept counting since the last logged reading. So a new leader takes the later of that and its wall
        // clock, like `SyncTimestamp` in PD's pkg/tso/tso.go. Before the first timestamp, no gateway has a reading.
        let oracle_us = if directory.last_ts == 0 { 0 } else { directory.clock_us.max(wall_us) };
        Driver {
            rpc: Client::new(directory.routes.clone(), cx),
            mover: Mover::default(),
            collector: Collector::start(directory, cx),
            took_over_us: (oracle_us, cx.now_us()),
            unlogged_ts: 0,
        }
    }

    pub(super) fn stop(mut self, cx: &mut Context) {
        cx.effects.cancel_timer(Timer::Collect, Reason::StopsDriving);
        self.rpc.cancel(|_| true, cx);
    }

    /// The oracle's clock does not jump with the wall clock during a term.
    pub(super) fn clock_us(&self, cx: &Context) -> u64 {
        let (oracle_us, local_us) = self.took_over_us;
        oracle_us + cx.since_us(local_us)
    }

    pub(super) fn issue_unlogged_timestamp(&mut self) -> Timestamp {
        self.unlogged_ts += 1;
        self.unlogged_ts
    }

    /// Follows the replicated state. Returns an entry to propose.
    pub(super) fn advance(&mut self, directory: &Directory, cx: &mut Context) -> Option<(Entry, Reason)> {
        if self.rpc.routes.epoch < directory.routes.epoch {
            self.rpc.routes = directory.routes.clone();
        }
        self.mover.advance(directory, &mut self.rpc, cx)
    }

    /// Raft has accepted the entry that [`Driver::advance`] returned.
    pub(super) fn on_proposed(&mut self) {
        self.mover.on_proposed();
    }

    pub(super) fn hold_safe_point(&mut self, start_ts: Timestamp, cx: &mut Context) {
        self.collector.hold(start_ts, cx);
    }

    pub(super) fn on_timer(&mut self, timer: Timer, directory: &Directory, cx: &mut Context) {
        match timer {
            Timer::Retry(id) => self.collector.on_retry(id, &mut self.rpc, cx),
            _ => self.collector.on_timer(directory, &mut self.rpc, cx),
        }
    }

    pub(super) fn on_response(
        &mut self,
        from: NodeId,
        id: CallId,
        response: Response,
        directory: &Directory,
        cx: &mut Context,
    ) {
        let Some(call) = self.rpc.on_response(from, id, &response, cx) else { return };
        match call.purpose.task {
            Task::Probe(shard) => self.mover.on_probed(shard, directory),
            Task::Move => self.mover.on_response(response, &mut self.rpc, cx),
            _ => self.collector.on_response(call, response, &mut self.rpc, cx),
        }
    }
}
