//! Counts the rare decisions, so that a report shows whether the runs have reached them.

use lamplight_check::audit::Audit;
use lamplight_check::rule::CheckedRule;
use lamplight_check::step_checker::StepChecker;
use lamplight_protocol::{Effect, EffectBody};
use lamplight_sim::{Cluster, Step};

use super::rule_names::REPLICATION;
use crate::protocol::{Election, Fetched, Message, Queue, Reason};

type Case = (&'static str, fn(&Effect<Queue>) -> bool);

const CASES: [Case; 9] = [
    ("elections from the ELR", |it| matches!(it.why, Reason::Elects { election: Election::Elr, .. })),
    (
        "elections that compared several logs",
        |it| matches!(it.why, Reason::Elects { election: Election::Recovery(among), .. } if among.len() > 1),
    ),
    ("elections of the last known leader", |it| {
        matches!(it.why, Reason::Elects { election: Election::LastKnownLeader, .. })
    }),
    ("unclean elections", |it| matches!(it.why, Reason::Elects { election: Election::Unclean, .. })),
    ("ISR changes refused", |it| matches!(it.why, Reason::RefusesIsr(_))),
    ("registrations refused", |it| matches!(it.why, Reason::RefusesRegistration(_))),
    ("damaged logs discarded", |it| matches!(it.why, Reason::DiscardsLog)),
    ("full fetch responses to followers", |it| matches!(it.why, Reason::Serves { count: 32, .. })),
    ("consumers whose last epoch was lost", |it| {
        matches!(&it.body, EffectBody::Send { message: Message::FetchResponse(fetch, Fetched::Diverged(epoch, 1..)), .. }
            if fetch.consumer.is_some_and(|epochs| epochs.last_fetched != *epoch))
    }),
];

#[derive(Default)]
pub(super) struct Coverage([u64; CASES.len()]);

impl StepChecker<Queue> for Coverage {
    /// It reports nothing, but must count with `--guarantees-only` too.
    fn rule(&self) -> CheckedRule {
        REPLICATION
    }

    fn step(&mut self, _: &Cluster<Queue>, step: &Step<'_, Queue>) -> Option<String> {
        for ((_, is_case), count) in CASES.iter().zip(&mut self.0) {
            *count += u64::from(step.effects.iter().any(is_case));
        }
        None
    }

    fn audit(&self, audit: &mut Audit) {
        for ((name, _), count) in CASES.iter().zip(self.0) {
            audit.count(name, count);
        }
    }
}
