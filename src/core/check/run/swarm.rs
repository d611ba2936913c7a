//! Swarm testing (Groce et al., 2012): each run enables a random subset of the faults.
//!
//! Faults suppress one another. Crashes keep a backlog from growing, and lost messages keep a lease from being granted. A
//! bug that needs a long series of one fault appears only in a run without the others.

use super::aimed::{Planned, Tactic};
use super::one_sided::Filter;
use crate::check::faults::{FaultModel, LateMessages, pick};
use crate::sim::Chaos;
use crate::sim::random::Stream;

/// The share of a run's steps that aimed and one-sided faults may take. It leaves the protocol time to work, and keeps a
/// failure's link short.
pub(super) const BUDGET_DIVISOR: u32 = 8;

/// The overall character of a run's random faults.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Mixture {
    /// The weights that [`FaultModel::draw_chaos`] drew.
    Broad,
    /// No faults at all. Operators still act. Most guarantees about timing hold only in such a run.
    Calm,
    /// Only aimed and one-sided faults.
    AimedOnly,
    /// Up to three kinds, about ten times as often.
    Dense,
    /// Repairs are rare, so that faults outlast timeouts.
    Lasting,
    /// Only the sequences of the [`Adversary`](crate::adversary::Adversary), which makes its own repairs.
    Staged,
}

const MIXTURES: [Mixture; 12] = {
    use Mixture::{AimedOnly, Broad, Calm, Dense, Lasting};
    [Broad, Broad, Broad, Broad, Broad, Calm, AimedOnly, AimedOnly, Dense, Dense, Lasting, Lasting]
};

/// The faults that one run enables, and those in progress.
pub(super) struct Swarm {
    pub(super) stream: Stream,
    mixture: Mixture,
    /// Whether a crash may lose any subset of a broadcast, and not only its tail.
    pub(super) splits_broadcasts: bool,
    pub(super) tactics: Vec<Tactic>,
    /// The probability of a fault at a path's first use, in parts per million. At its nth use, it is an nth of this.
    pub(super) intensity_ppm: u32,
    pub(super) planned: Vec<Planned>,
    pub(super) has_filters: bool,
    pub(super) filter: Option<Filter>,
    /// How many more interventions it may make.
    pub(super) budget: u32,
}

impl Swarm {
    /// One that adds and changes nothing.
    pub(super) fn disabled(stream: Stream) -> Swarm {
        Swarm {
            stream,
            mixture: Mixture::Broad,
            splits_broadcasts: false,
            tactics: Vec::new(),
            intensity_ppm: 0,
            planned: Vec::new(),
            has_filters: false,
            filter: None,
            budget: 0,
        }
    }

    /// Draws the swarm of a run with this many steps under faults. It stays within `model`.
    pub(super) fn draw(model: &FaultModel, steps: u32, mut stream: Stream) -> Swarm {
        let mixture = pick(&MIXTURES, &mut stream).unwrap_or(Mixture::Broad);
        let is_aimed = match mixture {
            Mixture::Calm => false,
            Mixture::AimedOnly => true,
            _ => stream.chance(600_000),
        };
        let allowed: Vec<_> =
            Tactic::ALL.into_iter().filter(|tactic| is_aimed && tactic.fits(model)).collect();
        let mut tactics: Vec<_> = allowed.iter().copied().filter(|_| stream.chance(350_000)).collect();
        tactics.extend(pick(&allowed, &mut stream));
        Swarm {
            mixture,
            splits_broadcasts: true,
            tactics,
            intensity_ppm: pick(&[40_000, 120_000, 400_000], &mut stream).unwrap_or(0),
            has_filters: mixture != Mixture::Calm && Filter::fits(model) && stream.chance(300_000),
            budget: steps / BUDGET_DIVISOR,
            ..Swarm::disabled(stream)
        }
    }

    /// Leaves the faults to an adversary.
    pub(super) fn staged(stream: Stream) -> Swarm {
        Swarm { mixture: Mixture::Staged, ..Swarm::disabled(stream) }
    }

    /// Whether faults also strike at random times.
    pub(super) fn has_random_faults(&self) -> bool {
        !matches!(self.mixture, Mixture::Calm | Mixture::AimedOnly | Mixture::Staged)
    }

    /// Adapts the random faults that were drawn for the run to its mixture.
    pub(super) fn shape(&mut self, chaos: &mut Chaos, aimed_ppm: &mut u32, model: &mut FaultModel) {
        match self.mixture {
            Mixture::Broad => {}
            Mixture::Calm | Mixture::AimedOnly | Mixture::Staged => {
                faults_of(chaos).into_iter().for_each(|weight| *weight = 0);
                (chaos.loss_ppm, chaos.duplication_ppm, *aimed_ppm) = (0, 0, 0);
                model.late = LateMessages::default();
                model.stragglers = false;
                if self.mixture == Mixture::Staged {
                    chaos.restart = 0;
                    chaos.heal = 0;
                }
                if self.mixture != Mixture::AimedOnly {
                    // Concurrent operators come with a partition.
                    model.operators_ppm = 0;
                }
            }
            Mixture::Dense => {
                let mut most = model.chaos;
                let most = faults_of(&mut most).map(|weight| *weight);
                let allowed: Vec<_> = (0..).zip(most).filter(|(_, weight)| *weight > 0).collect();
                let kept = [(); 3].map(|()| pick(&allowed, &mut self.stream));
                for (index, weight) in (0..).zip(faults_of(chaos)) {
                    *weight =
                        kept.iter().flatten().find(|(kept, _)| *kept == index).map_or(0, |(_, most)| *most);
                }
                chaos.beat_us_mean = self.stream.between(2_000, 10_000);
            }
            Mixture::Lasting => {
                for weight in [&mut chaos.restart, &mut chaos.resume, &mut chaos.heal] {
                    *weight = weight.div_ceil(4);
                }
                chaos.beat_us_mean *= 2;
            }
        }
    }
}

/// The weights of the faults, without those of the repairs.
fn faults_of(chaos: &mut Chaos) -> [&mut u32; 12] {
    [
        &mut chaos.crash,
        &mut chaos.pause,
        &mut chaos.partition,
        &mut chaos.cut,
        &mut chaos.drop,
        &mut chaos.delay,
        &mut chaos.duplicate,
        &mut chaos.hold,
        &mut chaos.clock,
        &mut chaos.slow_disk,
        &mut chaos.corrupt_tail,
        &mut chaos.lose_disk,
    ]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_mixture_enables_a_fault_outside_the_model() {
        let mut model = FaultModel::asynchronous(5);
        (model.chaos.pause, model.chaos.drop, model.chaos.delay, model.chaos.lose_disk) = (0, 0, 0, 0);
        let mut mixtures = Vec::new();
        for seed in 0..200 {
            let mut swarm = Swarm::draw(&model, 1_000, Stream::new(seed, 0));
            let mut chaos = model.draw_chaos(5, &mut Stream::new(seed, 1));
            swarm.shape(&mut chaos, &mut 0, &mut model.clone());
            assert_eq!([chaos.pause, chaos.drop, chaos.delay, chaos.lose_disk], [0; 4]);
            let excluded = [Tactic::Pause, Tactic::Lose, Tactic::StaleMessage, Tactic::PauseAcrossRestart];
            assert!(!swarm.has_filters && swarm.tactics.iter().all(|tactic| !excluded.contains(tactic)));
            mixtures.push(swarm.mixture);
        }
        assert!(MIXTURES.iter().all(|mixture| mixtures.contains(mixture)));
    }
}
