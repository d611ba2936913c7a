//! Keeps virtual time in step with the wall clock, which an unchanged program uses, and measures the lag.

use std::thread;
use std::time::{Duration, Instant};

use lamplight_protocol::NodeId;
use lamplight_sim::Cluster;
use lamplight_sim::step::Event;

use super::recorder::Recorder;
use super::{Lag, Settings};
use crate::node::Foreign;
use crate::tape::WAKE;

/// A reaction within this time belongs to the step that delivered the message, which gives a story its causes.
const PATIENCE: Duration = Duration::from_millis(5);
/// With more lag behind the wall clock, a step waits for no reaction.
const LAG_US_MAX: u64 = 20_000;
/// Further lag is never made up, or a client could time out before the program has had the time to respond.
const CATCH_UP_US_MAX: u64 = 100_000;
/// How soon an exit or Ctrl-C is noticed in an idle cluster.
const IDLE_US: u64 = 20_000;
/// A run may lose this much time, or its own length if that is more, before it is abandoned.
const LOST_US_MAX: u64 = 30_000_000;

pub(super) struct Pacer {
    /// When virtual time was 0.
    origin: Instant,
    /// The node that was woken last.
    last: NodeId,
    /// How many processes had started before the last step.
    processes: usize,
    /// When the requests begin.
    start_us: u64,
    lost_us_max: u64,
    pub lag: Lag,
}

impl Pacer {
    pub(super) fn new(settings: &Settings) -> Pacer {
        Pacer {
            origin: Instant::now(),
            last: NodeId(0),
            processes: 0,
            start_us: settings.start_us(),
            lost_us_max: LOST_US_MAX.max(settings.time_limit_us + settings.recovery_us),
            lag: Lag::default(),
        }
    }

    pub(super) fn has_given_up(&self) -> bool {
        self.lag.lost_us > self.lost_us_max
    }

    /// The time by which the next step is due. If none is due yet, it has waited a little.
    pub(super) fn prepare(&mut self, cluster: &mut Cluster<Foreign>, recorder: &mut Recorder) -> Option<u64> {
        let now_us = cluster.now_us();
        let due_us = cluster.next_due_us().unwrap_or(now_us);
        let mut wall_us = self.origin.elapsed().as_micros() as u64;
        let late_us = wall_us.saturating_sub(due_us);
        // The time that a process takes to start is not our lag.
        let has_started = std::mem::replace(&mut self.processes, recorder.tracks.len()) < self.processes;
        let lost_us = if has_started {
            wall_us.saturating_sub(now_us)
        } else {
            late_us.saturating_sub(CATCH_UP_US_MAX)
        };
        if !has_started {
            self.lag.max_us = self.lag.max_us.max(late_us);
            self.lag.lost_us += lost_us;
        }
        if lost_us > 0 {
            let lost = Duration::from_micros(lost_us);
            self.origin += lost;
            wall_us -= lost_us;
            recorder.starting().for_each(|paced| paced.deadline += lost);
        }
        // The requests wait for every `init_ok`, unless a node may need the network to get there.
        if now_us < self.start_us
            && recorder.starting().next().is_some()
            && !cluster.queue().iter().any(|it| matches!(it.event, Event::Message(_)))
        {
            self.origin += Duration::from_micros(wall_us.saturating_sub(now_us));
            wall_us = wall_us.min(now_us + 1);
        }
        recorder.patience = if wall_us > due_us + LAG_US_MAX { Duration::ZERO } else { PATIENCE };
        // A wake shares its microsecond with no other step. A replay sets its timer earlier, and would break a tie differently.
        if due_us > now_us + 1
            && let Some(node) = recorder.awake(self.last)
        {
            self.last = node;
            // A late wake leaves room for those of other nodes, yet moves time on.
            let after_us =
                if wall_us < due_us { wall_us.saturating_sub(now_us) } else { (due_us - now_us) / 8 };
            // If the queue is full, the next step says so.
            drop(cluster.set_timer(node, WAKE, after_us.max(1), 0));
            return Some(due_us);
        }
        if wall_us < due_us {
            thread::park_timeout(Duration::from_micros(IDLE_US.min(due_us - wall_us)));
        }
        (wall_us >= due_us).then_some(due_us)
    }
}
