//! Measures how much virtual time a row of the diagram should stand for.

use crate::diagram;
use crate::draw::diagram::{Activity, TimeScale};
use crate::portray::Portray;
use crate::sim::Recording;

/// How many steps after the start of the nodes are measured.
const SAMPLE_STEPS: u32 = 300;

/// The row of a run that sends no messages, or whose messages take no time.
const FALLBACK_US: u64 = 3_000;

/// The lengths of a row to try, in half flights of a message.
const HALF_FLIGHTS: [u64; 4] = [1, 2, 3, 4];

/// With fewer messages in a row, the diagram would be mostly empty.
const MESSAGES_PER_ROW_MIN: f64 = 0.7;

/// Half the median flight of a message, or longer where traffic is sparse. The start of the run is measured whether or not
/// it is recorded yet, so that the result does not depend on the cursor.
pub(crate) fn row_us<P: Portray>(recording: &Recording<P>) -> u64 {
    let steps = u32::from(recording.head().setup().nodes) + SAMPLE_STEPS;
    let trial = (recording.steps() < steps).then(|| {
        let mut trial = recording.fork(recording.steps());
        // A run that reaches a limit is measured as far as it got.
        let _ = trial.record_until(u64::MAX, steps - recording.steps());
        trial
    });
    let sample = trial.as_ref().unwrap_or(recording);
    let end_us = sample.time_at(steps.min(sample.steps()));
    let received = diagram::arrows(sample, 0, end_us, end_us).filter(|arrow| arrow.received_step.is_some());
    let flights: Vec<_> =
        received.map(|arrow| Activity { from_us: arrow.sent_us, to_us: arrow.end_us }).collect();
    let mut lengths: Vec<u64> = flights.iter().map(|flight| flight.to_us - flight.from_us).collect();
    lengths.sort_unstable();
    let Some(median_us) = lengths.get(lengths.len() / 2).filter(|us| **us > 0) else { return FALLBACK_US };
    let start_us = flights.first().map_or(0, |first| first.from_us);
    let mut row_us = FALLBACK_US;
    for halves in HALF_FLIGHTS {
        row_us = median_us.saturating_mul(halves).div_ceil(2);
        let scale = TimeScale::new(row_us, flights.clone()).ending_at(end_us);
        let rows = (scale.fold(end_us) - scale.fold(start_us)) / scale.row_us();
        if flights.len() as f64 >= MESSAGES_PER_ROW_MIN * rows {
            break;
        }
    }
    row_us
}
