//! What the picture's charts have in common.

use lamplight_scene::Lang;
use lamplight_scene::model::Tone;

use crate::protocol::Options;
use crate::protocol::alerts::State;
use crate::protocol::history::History;
use crate::protocol::promql::Expr;

pub(super) const WINDOW_US: u64 = 30_000_000;
/// Values beyond this, such as infinity, leave a gap.
pub(super) const MILLIONTHS_MAX: i64 = 1 << 50;

/// Whether the slowest requests are the subject. Otherwise their line would only flatten the others.
pub(super) fn shows_tail(options: &Options, history: &History) -> bool {
    options.tail_percent > 0 || matches!(*history.queries, [_, Some(Expr::Quantile(..))])
}

/// When a rule was pending or firing.
pub(super) fn periods(
    history: &History,
    from_us: u64,
    now_us: u64,
    lang: Lang,
) -> Vec<(u64, u64, Tone, String)> {
    let mut changes: Vec<(u64, State)> =
        history.seen.iter_from(history.seen.start()).map(|seen| (seen.at_us, seen.state)).collect();
    changes.dedup_by_key(|(_, state)| *state);
    let ends = changes.iter().skip(1).map(|(at_us, _)| *at_us).chain([now_us]);
    let periods = changes
        .iter()
        .zip(ends)
        .filter(|((_, state), end_us)| *state != State::Inactive && *end_us > from_us);
    periods
        .map(|(&(start_us, state), end_us)| {
            let (_, text, tone) = super::facts::state(state, lang);
            (start_us.max(from_us), end_us, tone, text.to_owned())
        })
        .collect()
}
