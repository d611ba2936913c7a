//! What a link or a file records beside its scenario, so that a later version can tell whether it replays the same run.

use std::hash::Hasher;

use serde::{Deserialize, Serialize};
use siphasher::sip::SipHasher13;

use crate::protocol::Participant;
use crate::sim::{Address, InterventionOf, Recording, Scripted, Target};
use crate::sorted::SortedMap;

/// The target of an intervention whose event was never described. It fits no event.
pub const UNKNOWN_TARGET: &str = "unknown";

/// A hash of the time, party and input kind of a run's first steps.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(inline))]
#[serde(deny_unknown_fields)]
pub struct Fingerprint {
    /// The number of steps that the fingerprint covers.
    #[cfg_attr(feature = "schema", schemars(range(max = crate::sim::limits::STEPS_MAX)))]
    pub steps: u32,
    /// The hash of those steps.
    pub hash: u32,
}

impl Fingerprint {
    /// Of the first `steps` steps, or of all if there are fewer. Saved runs depend on these exact bytes.
    pub fn of<P: Participant>(recording: &Recording<P>, steps: u32) -> Fingerprint {
        let mut hasher = SipHasher13::new();
        for info in recording.infos(0).take(steps as usize) {
            let party = match info.party {
                None => 0,
                Some(Address::Node(node)) => 1 << 16 | u128::from(node.0),
                Some(Address::Client(client)) => 2 << 16 | u128::from(client.0),
            };
            hasher
                .write(&(u128::from(info.time_us) << 64 | party << 8 | u128::from(info.kind)).to_le_bytes());
        }
        Fingerprint { steps: steps.min(recording.steps()), hash: hasher.finish() as u32 }
    }
}

/// What is known of the run as it was when it was saved.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Evidence {
    /// Missing in hand-written files, and in links of versions 1 and 2.
    pub fingerprint: Option<Fingerprint>,
    /// The event that each intervention acted on, by step.
    pub targets: SortedMap<u32, Target>,
    /// The steps of the interventions that were skipped.
    pub skipped: Vec<u32>,
    /// Whether its protocol has changed since it was saved, so that it takes other steps.
    pub is_outdated: bool,
}

impl Evidence {
    /// Describes a recording up to the cursor or its last intervention, whichever is later.
    pub fn of<P: Participant>(recording: &Recording<P>, cursor: u32) -> Evidence {
        let mut evidence = Evidence::default();
        let mut steps = cursor;
        for (step, _) in recording.interventions() {
            steps = steps.max(step + 1);
            if let Some(target) = recording.target(*step) {
                evidence.targets.insert(*step, target.clone());
            }
        }
        evidence.skipped = recording.skipped().iter().map(|(step, _)| *step).collect();
        evidence.fingerprint = (steps > 0).then(|| Fingerprint::of(recording, steps));
        evidence
    }
}

/// How a replay differs from the run that was saved. Skipped interventions are in the recording itself.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Differences {
    /// See [`Evidence::is_outdated`].
    pub is_outdated: bool,
    /// The steps do not match the fingerprint.
    pub has_other_steps: bool,
    /// How many interventions found their event under another number.
    pub renumbered: u32,
    /// How many interventions were applied at an earlier step, because the run had come to rest.
    pub early: u32,
}

/// A run's interventions as timed actions, which mean the same under another seed. Those on single events do not, so they
/// are left out.
pub fn timed_interventions<P: Participant>(recording: &Recording<P>) -> Vec<Scripted<InterventionOf<P>>> {
    let mut timed = Vec::new();
    for (step, act) in recording.interventions() {
        if act.event().is_none()
            && recording.skipped().get(step).is_none()
            && let Some(info) = recording.info(*step)
        {
            timed.push(Scripted { at_us: info.time_us, from_leader: false, act: act.clone() });
        }
    }
    timed
}
