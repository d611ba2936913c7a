//! Whether random choices have the stated probabilities.

use crate::protocol::load::Distribution;
use crate::{evidence, evidence_word, require};

/// Compares how often an event occurs with the sum of its probabilities.
#[derive(Clone, Copy, Debug, Default)]
pub struct Odds {
    trials: u32,
    occurred: u32,
    expected: f64,
    variance: f64,
}

impl Odds {
    /// `event` is a predicate in the current language, such as "picks the first server".
    ///
    /// By Freedman's inequality, a correct node exceeds the margin with a probability of about 10⁻¹⁰. The last term of
    /// the margin allows for the rounding of durations.
    pub fn observe(&mut self, occurs: bool, probability: f64, event: &str) -> Result<(), String> {
        let (is_impossible, is_certain) = (probability <= 0.0, probability >= 1.0);
        require!(
            !occurs || !is_impossible,
            "{event}, although the probability of that is 0",
            "{event}，但这样做的概率为 0"
        );
        require!(
            occurs || !is_certain,
            "acts otherwise, although the probability that it {event} is 1",
            "没有{event}，但这样做的概率为 1"
        );
        self.trials += 1;
        self.occurred += u32::from(occurs);
        self.expected += probability;
        self.variance += probability * (1.0 - probability);
        let Odds { trials, occurred, expected, variance } = *self;
        if (f64::from(occurred) - expected).abs() > 7.0 * variance.sqrt() + 16.0 + f64::from(trials) / 1_000.0
        {
            return Err(evidence!(
                "{event} in {occurred} of {trials} cases, but about {expected:.0} are expected",
                "在 {trials} 次中有 {occurred} 次{event}，但预期约为 {expected:.0} 次"
            ));
        }
        Ok(())
    }

    /// A constant duration equals its mean. Other distributions put a known share of their draws below it.
    pub fn observe_duration(
        &mut self,
        drawn_us: u64,
        mean_us: u64,
        distribution: Distribution,
        what: &str,
    ) -> Result<(), String> {
        let share_below_mean = match distribution {
            Distribution::Constant if drawn_us != mean_us.max(1) => {
                return Err(evidence!(
                    "takes {drawn_us} µs instead of {mean_us} µs as its {what}",
                    "的{what}为 {drawn_us} µs，而不是 {mean_us} µs"
                ));
            }
            Distribution::Exponential if mean_us >= 1_000 => 0.6321,
            Distribution::LogNormal if mean_us >= 1_000 => 0.6915,
            _ => return Ok(()),
        };
        self.observe(
            drawn_us < mean_us,
            share_below_mean,
            evidence_word!("draws a duration below the mean", "抽到低于均值的时长"),
        )
        .map_err(|predicate| evidence!("{predicate} for its {what}", "{predicate}（{what}）"))
    }
}

/// The probability of the most popular key.
pub fn top_key_probability(keys: u16, is_zipf: bool) -> f64 {
    1.0 / if is_zipf { (1..=keys).map(|rank| 1.0 / f64::from(rank)).sum() } else { f64::from(keys) }
}
