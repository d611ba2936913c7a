//! What a reader wants to stop at, each thing once.
//!
//! A busy leader commits hundreds of entries, and all participants of a transaction find out that all are in doubt. The
//! first time is worth a stop. What a person or a script does opens a new chapter: from there on each thing is told anew.

use std::mem::{Discriminant, discriminant};

use super::recording::happening_code;
use super::step::{Doer, Happening, Step, Watcher};
use super::{Address, Cluster};
use crate::protocol::{Disposition, Monitor, NodeId, Participant, Watched};

/// The node that told something, and the era in which it did; none where it told it for all.
type Place = Option<(NodeId, u64)>;

/// What has been told up to a step of a run.
#[derive(Clone, Debug)]
pub(super) struct Milestones<P: Participant> {
    /// Each kind of reason, and where it was told.
    reasons: Vec<(Place, P::Reason)>,
    violations: Vec<Discriminant<<P::Monitor as Monitor<P>>::Violation>>,
    /// Whether a client has been served.
    answered: bool,
    /// When the script acted last, and what it did: what it does at one moment is one thing.
    acted: Option<(u64, u8)>,
}

/// What is special about a step, as a reader sees it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(super) struct Told {
    /// The protocol has something new to tell.
    pub milestone: bool,
    /// It is worth stopping at, for whatever reason.
    pub stop: bool,
}

impl<P: Participant> Default for Milestones<P> {
    fn default() -> Self {
        Milestones { reasons: Vec::new(), violations: Vec::new(), answered: false, acted: None }
    }
}

impl<P: Watched> Milestones<P> {
    /// Takes the next step.
    pub(crate) fn take(&mut self, cluster: &Cluster<P>, step: &Step<'_, P>) -> Told {
        let acts = match step.happening {
            Happening::Intervention { by, .. } => self.is_new_act(step, *by),
            Happening::NotPossible { .. } => true,
            _ => false,
        };
        let mut milestone = false;
        for effect in step.effects.iter().filter(|effect| P::is_milestone(&effect.why)) {
            let node = step.party.and_then(Address::node).filter(|_| !P::is_told_for_all(&effect.why));
            let place = node.map(|node| (node, cluster.node(node).map_or(0, |node| P::lane(node).era)));
            if !self.reasons.iter().any(|(at, why)| *at == place && P::is_same_milestone(why, &effect.why)) {
                // What a node told in an earlier era does not come again.
                self.reasons.retain(|(other, _)| {
                    place.zip(*other).is_none_or(|(new, old)| new.0 != old.0 || new.1 == old.1)
                });
                self.reasons.push((place, effect.why));
                milestone = true;
            }
        }
        if !self.answered
            && let Happening::Answered { answer, .. } = step.happening
            && P::disposition(answer) == Disposition::Done
        {
            self.answered = true;
            milestone = true;
        }
        let violation = step.violation.map(discriminant).filter(|kind| !self.violations.contains(kind));
        self.violations.extend(violation);
        Told { milestone, stop: milestone || acts || step.chosen || violation.is_some() }
    }

    /// Whether what was done is something else than what was done just before it.
    fn is_new_act(&mut self, step: &Step<'_, P>, by: Doer) -> bool {
        let act = Some((step.time_us, happening_code(step.happening)));
        if by != Doer::Person && self.acted == act {
            return false;
        }
        if by != Doer::Chaos {
            self.reasons.clear();
            self.answered = false;
        }
        self.acted = act;
        true
    }
}

impl<P: Watched> Watcher<P> for Milestones<P> {
    fn step(&mut self, cluster: &Cluster<P>, step: &Step<'_, P>) {
        self.take(cluster, step);
    }
}
