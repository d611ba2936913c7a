//! After the first violation, looks for a run that shows better what the mistake leads to.

use super::{Ending, SHRINK_STEPS, Shared};
use crate::examine::examine;
use crate::finder::{CONTINUED_STEPS_MAX, DEADLINE_STEPS_MAX, Finder, Space};
use crate::protocol::RuleSet;
use crate::shrink::Shrinker;
use crate::subject::{Act, Finding, Kind, Liveness, Watching};
use crate::trial::{Found, Trace};

/// The further steps of work for each kind of consequence.
const HARM_STEPS: u64 = 2_000_000;
const SECOND_HARM_STEPS: u64 = 700_000;
const CONTINUED_HARM_STEPS: u64 = 300_000;
const DEADLINE_STEPS: u64 = 300_000;
const INVARIANT_STEPS: u64 = 2_000_000;

/// A reader does not follow a story with more faults and repairs than this.
const FAULTS_MAX: usize = 16;
/// In a longer run with random commands, a story cannot show those that matter.
const WORKLOAD_STEPS_MAX: u32 = 1_500;
/// A run of a greater [`length`] is worth a second search.
const LENGTH_MAX: usize = 450;

/// The steps of a run, with each intervention as many more.
fn length(trace: &Trace) -> usize {
    trace.steps as usize + 30 * trace.acts.len()
}

/// What a run can end in, gravest first.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Consequence {
    Harm,
    NoProgress,
    Invariant,
    NoConvergence,
}

impl Consequence {
    const ALL: [Consequence; 4] = [Self::Harm, Self::NoProgress, Self::Invariant, Self::NoConvergence];

    fn of(finding: &Finding) -> Option<Consequence> {
        match finding.kind {
            _ if finding.is_harm => Some(Self::Harm),
            Kind::Liveness(Liveness::Convergence) => Some(Self::NoConvergence),
            Kind::Liveness(_) => Some(Self::NoProgress),
            Kind::Invariant => Some(Self::Invariant),
            Kind::Durability | Kind::History | Kind::Condition => None,
        }
    }
}

impl Ending {
    fn length(&self) -> usize {
        match self {
            Ending::Found(verified) if self.burden() <= FAULTS_MAX => length(&verified.found.trace),
            _ => usize::MAX,
        }
    }

    /// How much a reader must take in. A run that may not be about the broken rules counts for more than any other.
    fn burden(&self) -> usize {
        let Ending::Found(verified) = self else { return usize::MAX };
        let trace = &verified.found.trace;
        let faults = trace.acts.iter().filter(|applied| !matches!(applied.act, Act::Command { .. })).count();
        let is_wait = matches!(verified.found.finding.kind, Kind::Liveness(_));
        let steps_max =
            if trace.has_workload() && !is_wait { WORKLOAD_STEPS_MAX } else { DEADLINE_STEPS_MAX };
        let is_hidden = trace.has_random_faults() || trace.steps > steps_max;
        if verified.fails_intact { usize::MAX - 1 } else { faults + usize::from(is_hidden) * 2 * FAULTS_MAX }
    }
}

impl Shared {
    /// Returns the gravest consequence that shrinks to a readable run, or else the most readable run.
    pub(super) async fn follow(
        &self,
        space: &Space,
        finder: &mut Finder<'_>,
        first: Found,
        steps_max: u64,
    ) -> Ending {
        if first.finding.kind == Kind::Condition || !space.is_for_story {
            let invariant = match first.finding.kind {
                Kind::Durability | Kind::Liveness(_) => {
                    self.seek(Consequence::Invariant, space, finder, &first, steps_max).await
                }
                _ => None,
            };
            return self.shrink(space, invariant.unwrap_or(first), SHRINK_STEPS).await;
        }
        let mut endings = Vec::new();
        for consequence in Consequence::ALL {
            let Some(found) = self.seek(consequence, space, finder, &first, steps_max).await else {
                continue;
            };
            let was_continued = found.trace.steps <= CONTINUED_STEPS_MAX;
            let mut ending = self.shrink(space, found, SHRINK_STEPS).await;
            if consequence == Consequence::Invariant && !was_continued {
                ending = self.continue_to_harm(space, finder, &ending, steps_max).await.unwrap_or(ending);
            }
            if consequence == Consequence::Harm && ending.length() > LENGTH_MAX {
                ending = self.shorter_harm(space, finder, ending, steps_max).await;
            }
            if ending.burden() <= FAULTS_MAX {
                return ending;
            }
            endings.push(ending);
        }
        if Consequence::of(&first.finding).is_none() {
            endings.push(self.shrink(space, first, SHRINK_STEPS).await);
        }
        endings.into_iter().min_by_key(Ending::burden).unwrap_or(Ending::NotFound)
    }

    /// The search for harm does not continue a long run. Once that run is shrunk, it can.
    async fn continue_to_harm(
        &self,
        space: &Space,
        finder: &mut Finder<'_>,
        ending: &Ending,
        steps_max: u64,
    ) -> Option<Ending> {
        let Ending::Found(verified) = ending else { return None };
        finder.seek_beyond(verified.found.trace.run(), Watching::Harm);
        let until = steps_max.min(self.meter.spent() + CONTINUED_HARM_STEPS);
        let found = self.find(finder, until, steps_max).await?;
        Some(self.shrink(space, found, SHRINK_STEPS).await).filter(|harm| harm.burden() <= FAULTS_MAX)
    }

    /// The shrinker can end in a local minimum, so this starts it again from the shortest of further runs.
    async fn shorter_harm(
        &self,
        space: &Space,
        finder: &mut Finder<'_>,
        ending: Ending,
        steps_max: u64,
    ) -> Ending {
        // A reader who opened a failing run wants the story of that run.
        if space.base.is_some() && finder.runs == 1 {
            return ending;
        }
        finder.seek(Watching::Harm);
        let (until, mut shortest) = (steps_max.min(self.meter.spent() + SECOND_HARM_STEPS), None);
        while let Some(found) = self.find(finder, until, steps_max).await {
            shortest = shortest.into_iter().chain([found]).min_by_key(|it| length(&it.trace));
        }
        let Some(found) = shortest else { return ending };
        std::cmp::min_by_key(ending, self.shrink(space, found, SHRINK_STEPS).await, Ending::length)
    }

    /// `first` if it has this consequence, and otherwise another run that does.
    async fn seek(
        &self,
        consequence: Consequence,
        space: &Space,
        finder: &mut Finder<'_>,
        first: &Found,
        steps_max: u64,
    ) -> Option<Found> {
        let until = |more: u64| steps_max.min(self.meter.spent() + more);
        match consequence {
            _ if Consequence::of(&first.finding) == Some(consequence) => Some(first.clone()),
            Consequence::Harm => {
                finder.seek_beyond(first.trace.run(), Watching::Harm);
                self.find(finder, until(HARM_STEPS), steps_max).await
            }
            Consequence::NoProgress | Consequence::NoConvergence => {
                finder.seek_beyond(first.trace.run(), Watching::Deadlines);
                finder.awaits_convergence = consequence == Consequence::NoConvergence;
                let until = until(DEADLINE_STEPS);
                loop {
                    let found = self.find(finder, until, steps_max).await?;
                    if Consequence::of(&found.finding) != Some(consequence) {
                        continue;
                    }
                    if space.broken == RuleSet::default()
                        || Shrinker::new(self.subject, &self.meter, space, &found).await.blames_rules()
                    {
                        return Some(found);
                    }
                }
            }
            Consequence::Invariant => {
                if let Some(run) = finder.passed_over.take() {
                    return examine(self.subject, &self.meter, &run, None).await;
                }
                finder.seek(Watching::Invariants);
                self.find(finder, until(INVARIANT_STEPS), steps_max).await
            }
        }
    }
}
