//! Migrates what release 5588e95 saved. The protocols have changed since, so its runs take other steps today.

use serde_json::Value;

use super::Presets;
use super::json::value_of;
use crate::sim::{
    Cluster, ClusterSetup, EventId, Happening, InputKind, Intervention, Recording, Step, Watcher,
};

/// How many steps are examined for [`first_unreliable_event`].
const EXAMINED_STEPS_MAX: u32 = 500;

/// Whether that release wrote this scenario file. It has format 1 like later ones, but only that release wrote out the
/// rules that are not broken, along with every other field.
pub(super) fn wrote(file: &Value) -> bool {
    let rules = file.pointer("/setup/options/break_rules").and_then(Value::as_object);
    let is_complete = ["/cursor", "/seed", "/setup/chaos", "/setup/script", "/setup/workload"]
        .iter()
        .all(|path| file.pointer(path).is_some());
    is_complete
        && file.get("fingerprint").is_none()
        && rules.is_some_and(|rules| rules.len() >= 3 && rules.values().any(|broken| broken == false))
}

/// Makes a setup valid that only that release accepted: equal election timeouts move 1 µs apart, and scripted actions
/// on nodes that do not exist, which it ignored, are dropped.
pub(super) fn migrate<P: Presets>(setup: &mut ClusterSetup<P>) {
    let mut value = value_of(setup);
    let min = value.pointer("/options/election_timeout_us_min").and_then(Value::as_u64);
    if let Some((min, max)) = min.zip(value.pointer_mut("/options/election_timeout_us_max"))
        && *max == min
    {
        *max = min.saturating_add(1).into();
        if let Ok(migrated) = super::json::read_setup_value(&value) {
            *setup = migrated;
        }
    }
    let script = std::mem::take(&mut setup.script);
    setup.script = script.into_iter().filter(|line| setup.check_intervention(&line.act).is_ok()).collect();
}

/// The first event number that may have meant another event in that release; `None` if all so far are reliable.
///
/// Its links and files name a message only by number. Numbers agree until the first step that a later release changed.
pub(super) fn first_unreliable_event<P: Presets>(recording: &Recording<P>) -> Option<EventId> {
    let mut cluster = recording.at(0);
    for step in 1..=recording.steps() {
        let (next, mut unchanged) = (cluster.queue().next_id(), Unchanged(true));
        recording.run_on(&mut cluster, step, &mut unchanged);
        if !unchanged.0 || step > EXAMINED_STEPS_MAX {
            return Some(next);
        }
    }
    None
}

/// Whether that release took the watched steps in the same way.
struct Unchanged(bool);

impl<P: Presets> Watcher<P> for Unchanged {
    fn step(&mut self, _: &Cluster<P>, step: &Step<'_, P>) {
        // Timeouts, retries, duplicates, recovery and random faults have changed in every protocol.
        let is_plain = match step.happening {
            Happening::Input { kind, .. } => !matches!(kind, InputKind::Timer(_)),
            Happening::Ask { retries, .. } => *retries == 0,
            Happening::Intervention { act, by } => {
                *by != crate::sim::Doer::Chaos
                    && !matches!(act, Intervention::Restart { .. } | Intervention::Duplicate { .. })
            }
            Happening::Boot | Happening::Answered { .. } => true,
            Happening::Ignored { .. } | Happening::NotPossible { .. } => false,
        };
        self.0 &= is_plain && step.effects.iter().all(|effect| P::is_as_in_first_release(&effect.why));
    }
}
