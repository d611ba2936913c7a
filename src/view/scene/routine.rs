//! Which steps are routine, such as heartbeats, so that the command line's narration can skip them.
//!
//! A step is notable if it is worth watching (a milestone, an intervention, a violation or a served client), or if something
//! weighty happens that has not happened since the last such step.

use std::mem::{Discriminant, discriminant};
use std::panic::Location;

use super::portray::{Portray, USUAL_WEIGHT};
use super::telling::leading_effect;
use crate::sim::{Address, Cluster, Happening, InputKind, Recording, Step, Watcher};

/// From this weight on, an action is notable once for each party, as a vote is. A lighter one is notable once for all.
const WEIGHT_PER_PARTY: u8 = 7;
/// For how many steps an action counts as a repetition.
const REMEMBERED_STEPS: u32 = 300;

/// What a party did, without the values that differ between repetitions.
#[derive(PartialEq)]
enum Activity<Reason> {
    Request,
    /// The location tells apart reasons that are nested in one variant.
    Effect {
        reason: Discriminant<Reason>,
        weight: u8,
        at: Location<'static>,
    },
}

struct Seen<Reason> {
    party: Option<Address>,
    activity: Activity<Reason>,
    index: u32,
}

struct Classifier<'a, P: Portray> {
    recording: &'a Recording<P>,
    seen: Vec<Seen<P::Reason>>,
    /// The cursor positions after notable steps, in ascending order.
    notable: Vec<u32>,
}

impl<P: Portray> Watcher<P> for Classifier<'_, P> {
    fn step(&mut self, _: &Cluster<P>, step: &Step<'_, P>) {
        let Step { index, party, .. } = *step;
        let is_event = self.recording.info(index).is_some_and(|info| info.flags.is_worth_watching());
        self.seen.retain(|seen| !is_event && index.saturating_sub(seen.index) <= REMEMBERED_STEPS);
        let is_operation = matches!(step.happening, Happening::Input { kind: InputKind::Operation, .. });
        let mut is_new = is_operation || (P::PROGRAM.is_some() && !step.effects.is_empty());
        if let Some(activity) = activity(step) {
            let is_light = matches!(activity, Activity::Effect { weight, .. } if weight < WEIGHT_PER_PARTY);
            let party = party.filter(|_| !is_light);
            match self.seen.iter_mut().find(|seen| seen.party == party && seen.activity == activity) {
                Some(seen) => seen.index = index,
                None => {
                    self.seen.push(Seen { party, activity, index });
                    is_new = true;
                }
            }
        }
        if is_event || is_new {
            self.notable.push(index + 1);
        }
    }
}

fn activity<P: Portray>(step: &Step<'_, P>) -> Option<Activity<P::Reason>> {
    if matches!(step.happening, Happening::Ask { .. }) {
        return Some(Activity::Request);
    }
    let effect = leading_effect(step.effects)?;
    let weight = P::reason_weight(&effect.why);
    (weight >= USUAL_WEIGHT).then(|| Activity::Effect {
        reason: discriminant(&effect.why),
        weight,
        at: *effect.at,
    })
}

/// The cursor positions in `after + 1..=last` that follow a notable step.
pub(super) fn notable_between<P: Portray>(recording: &Recording<P>, after: u32, last: u32) -> Vec<u32> {
    let mut classifier = Classifier { recording, seen: Vec::new(), notable: Vec::new() };
    recording.run_on(&mut recording.at(after.saturating_sub(REMEMBERED_STEPS)), last, &mut classifier);
    classifier.notable.retain(|cursor| *cursor > after);
    classifier.notable
}
