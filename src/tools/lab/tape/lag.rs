//! How far the simulator fell behind a program that runs in real time, and what that means for the verdict.

use lamplight_scene::{Lang, say};
use lamplight_sim::Recording;
use serde::{Deserialize, Serialize};

use super::report::{Report, Status};
use crate::guest::output::ErrorKind;
use crate::node::Foreign;
use crate::node::monitor::property::Property;

/// From this much lost time, a program's own timeouts may expire, so that it retries or gives up.
const TIMEOUT_US: u64 = 1_000_000;
/// A pass survives this much lost time, or a quarter of the run if that is more.
const LOST_US_MAX: u64 = 3_000_000;

/// The simulator's own lag behind the wall clock.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Lag {
    /// The longest delay of a step.
    pub max_us: u64,
    /// The time that was never made up. It passed for the program, but not for the network and the clients.
    pub lost_us: u64,
}

impl Lag {
    /// Withdraws a verdict that the lag may have caused. A wrong response is wrong at any speed.
    pub(super) fn qualify(self, report: &mut Report, recording: &Recording<Foreign>, lang: Lang) {
        let head = recording.head();
        let mut errors = head.nodes().iter().flatten().filter_map(|it| it.error.as_ref());
        let is_late = errors
            .any(|it| matches!(it.kind, ErrorKind::Flood | ErrorKind::Hang | ErrorKind::Deaf))
            || matches!(head.monitor().violated(), Some(Property::Recovery | Property::Availability));
        let is_spoiled = match report.properties.iter().filter(|it| it.status == Status::Failed).count() {
            0 => report.failure.is_none() && self.lost_us > LOST_US_MAX.max(head.now_us() / 4),
            1 => is_late && self.lost_us > TIMEOUT_US,
            _ => false,
        };
        if !is_spoiled {
            return;
        }
        let lost_ms = self.lost_us / 1_000;
        report.spoiled_by_lag = true;
        report.failure = None;
        report.missing.clear();
        report.properties.iter_mut().for_each(|it| it.status = Status::Undecided);
        report.undecided = Some(say!(
            lang,
            "Lamplight fell {lost_ms} ms behind the program, which distorts its timeouts and latencies. Send fewer messages, or use a less busy machine.",
            "Lamplight 比程序落后了 {lost_ms} 毫秒，超时和延迟因此失真。请减少消息量，或换一台更空闲的机器。"
        ));
    }
}
