//! Migrates what release 5588e95 saved. The protocols have changed since, so its runs take other steps today.

use lamplight_protocol::{Commands, Participant, Watched};
use lamplight_sim::{
    Cluster, ClusterSetup, Doer, EventId, Happening, InputKind, Intervention, Recording, Step, Watcher,
};
use serde_json::Value;

/// How many steps are examined for [`first_unreliable_event`].
const EXAMINED_STEPS_MAX: u32 = 500;

/// The reasons of a transaction that commits without a retry, which is the only run that is unchanged since that release.
const UNCHANGED_COMMIT_REASONS: &[&str] = &[
    "starts",
    "takes_part",
    "limits_work",
    "sends_work",
    "will_repeat",
    "limits_wait_for_prepare",
    "updates",
    "work_done",
    "forces_initiation",
    "asks_for_votes",
    "limits_voting",
    "forces_prepared",
    "limits_doubt",
    "votes_yes",
    "votes_read_only",
    "limits_pre_commit",
    "pre_commits",
    "acknowledges_pre_commit",
    "commits_after_pre_commit",
    "decides_commit",
    "tells_decision",
    "learns_decision",
    "acknowledges",
    "forgets",
    "forgets_by_presumption",
];

/// Whether that release wrote this scenario file. It has format 1 like later ones, but only that release wrote out the
/// rules that are not broken, along with every other field.
pub fn wrote(file: &Value) -> bool {
    let rules = file.pointer("/setup/options/break_rules").and_then(Value::as_object);
    let is_complete = ["/cursor", "/seed", "/setup/chaos", "/setup/script", "/setup/workload"]
        .iter()
        .all(|path| file.pointer(path).is_some());
    is_complete
        && file.get("format").is_some_and(|format| format == 1)
        && file.get("fingerprint").is_none()
        && rules.is_some_and(|rules| rules.len() >= 3 && rules.values().any(|broken| broken == false))
}

/// Makes a setup valid that only that release accepted: equal election timeouts move 1 µs apart, and scripted actions
/// on nodes that do not exist, which it ignored, are dropped.
pub fn migrate<P: Commands>(setup: &mut ClusterSetup<P>) {
    let mut value = serde_json::to_value(&*setup).unwrap_or_default();
    let min = value.pointer("/options/election_timeout_us_min").and_then(Value::as_u64);
    if let Some((min, max)) = min.zip(value.pointer_mut("/options/election_timeout_us_max"))
        && *max == min
    {
        *max = min.saturating_add(1).into();
        if let Ok(migrated) = serde_json::from_str(&value.to_string()) {
            *setup = migrated;
        }
    }
    let script = std::mem::take(&mut setup.script);
    setup.script = script.into_iter().filter(|line| setup.check_intervention(&line.act).is_ok()).collect();
}

/// The first event number that may have meant another event in that release; `None` if all so far are reliable.
///
/// Its links and files name a message only by number. Numbers agree until the first step that a later release changed.
pub fn first_unreliable_event<P: Watched + Commands>(recording: &Recording<P>) -> Option<EventId> {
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

impl<P: Watched + Commands> Watcher<P> for Unchanged {
    fn step(&mut self, _: &Cluster<P>, step: &Step<'_, P>) {
        // Timeouts, retries, duplicates, recovery and random faults have changed in every protocol.
        let is_plain = match step.happening {
            Happening::Input { kind, .. } => !matches!(kind, InputKind::Timer(_)),
            Happening::Ask { retries, .. } => *retries == 0,
            Happening::Intervention { act, by } => {
                *by != Doer::Chaos
                    && !matches!(act, Intervention::Restart { .. } | Intervention::Duplicate { .. })
            }
            Happening::Boot | Happening::Answered { .. } => true,
            Happening::Ignored { .. } | Happening::NotPossible { .. } => false,
        };
        self.0 &= is_plain && step.effects.iter().all(|effect| is_unchanged::<P>(&effect.why));
    }
}

/// Whether that release had the same effects for this reason, so that its event numbers still hold afterwards.
fn is_unchanged<P: Participant>(reason: &P::Reason) -> bool {
    if !matches!(P::NAME, "two-phase-commit" | "three-phase-commit") {
        return false;
    }
    let reason = serde_json::to_value(reason).unwrap_or_default();
    reason.pointer("/answers_client/outcome").is_some_and(|outcome| outcome == "commit")
        || UNCHANGED_COMMIT_REASONS.iter().any(|name| reason.get(name).is_some())
}
