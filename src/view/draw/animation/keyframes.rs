//! Writes visibility and motions as CSS animations. Every element with a `style` attribute has one.
//! The GIF export (`src/web/analysis/animation/rasterizer.ts`) knows the three properties that are animated here.

use std::ops::Range;

use super::{Numbered, ms};
use crate::motion::{Effect, Motion, along};
use crate::path::{Number, Point, distance, lerp};

/// How far a simplified motion may stray, in pixels.
const TOLERANCE: f64 = 0.4;
/// The length that a ring or a trail is taken to have for that purpose.
const STROKE: f64 = 400.0;
/// Bounds the work of simplifying.
const SKIPPED_MAX: usize = 200;

/// A motion during a part of the image's time.
pub(super) struct Move {
    pub motion: Motion,
    pub lag_ms: i64,
    pub times: Range<i64>,
}

#[derive(Clone, Copy)]
struct Sample {
    time: i64,
    /// A position, or a dash offset along [`STROKE`] and 0.
    value: Point,
}

impl Move {
    /// The motion is linear between these.
    fn samples(&self) -> impl Iterator<Item = Sample> {
        let Move { motion, lag_ms, times } = self;
        let start = ms(motion.from_us) + lag_ms;
        let end = ms(motion.to_us) + lag_ms;
        let (from, to) = motion.span.unwrap_or((0.0, 1.0));
        let legs = motion.points.len().saturating_sub(1);
        let shares = (1..legs).map(|leg| (leg as f64 / legs as f64 - from) / (to - from));
        let waypoints = shares
            .filter(|share| (0.0..1.0).contains(share))
            .map(|share| start + (share * (end - start) as f64) as i64);
        let mut all: Vec<i64> = waypoints
            .chain([start, end, times.start, times.end - 1])
            .filter(|time| times.contains(time))
            .collect();
        all.sort_unstable();
        all.dedup();
        all.into_iter()
            .map(move |time| Sample { time, value: value(motion, (time - lag_ms).max(0) as u64 * 1_000) })
    }
}

fn value(motion: &Motion, time_us: u64) -> Point {
    let progress = motion.progress(time_us);
    match motion.effect {
        Effect::Travel => along(&motion.points, progress),
        // Slightly more, because a round cap would leave a dot where the stroke has no length.
        Effect::Countdown => ((STROKE + TOLERANCE) * progress, 0.0),
        Effect::Trail => {
            let legs =
                motion.points.iter().zip(motion.points.iter().skip(1)).map(|(from, to)| distance(*from, *to));
            let passed = progress * legs.len() as f64;
            let drawn: f64 = (0..)
                .zip(legs.clone())
                .map(|(leg, length)| length * (passed - f64::from(leg)).clamp(0.0, 1.0))
                .sum();
            (STROKE - STROKE * drawn / legs.sum::<f64>().max(1.0), 0.0)
        }
    }
}

/// The dash offset of a countdown or a trail, on a path of length 1.
pub(super) fn dash_offset(motion: &Motion, time_us: u64) -> String {
    thousandths(value(motion, time_us).0 / STROKE)
}

/// Drops the samples that interpolation restores.
fn simplified(samples: impl Iterator<Item = Sample>) -> Vec<Sample> {
    let mut kept: Vec<Sample> = Vec::new();
    let mut skipped: Vec<Sample> = Vec::new();
    for next in samples {
        let Some(&start) = kept.last() else {
            kept.push(next);
            continue;
        };
        let is_restored = |sample: &Sample| {
            let share = (sample.time - start.time) as f64 / (next.time - start.time) as f64;
            distance(lerp(start.value, next.value, share), sample.value) <= TOLERANCE
        };
        if skipped.len() >= SKIPPED_MAX || !skipped.iter().all(is_restored) {
            kept.extend(skipped.drain(..).next_back());
        }
        skipped.push(next);
    }
    kept.extend(skipped.pop());
    kept
}

fn waypoints(motion: &Motion) -> Vec<Sample> {
    simplified((0..).zip(&motion.points).map(|(time, point)| Sample { time, value: *point }))
}

/// The waypoints at which a route turns.
pub(super) fn corners(motion: &Motion) -> impl Iterator<Item = Point> {
    waypoints(motion).into_iter().map(|sample| sample.value)
}

/// Everything that distinguishes a repeating motion.
pub(super) fn cycle(motion: &Motion) -> String {
    cycle_frames(motion) + &cycle_timing(motion)
}

fn cycle_frames(motion: &Motion) -> String {
    frames(&waypoints(motion), motion.effect, motion.points.len() as i64 - 1)
}

fn cycle_timing(motion: &Motion) -> String {
    let period_ms = ms(motion.to_us.saturating_sub(motion.from_us));
    format!(
        ";animation-duration:{period_ms}ms;--phase:-{}ms",
        (motion.phase.unwrap_or(0.0) * period_ms as f64) as i64
    )
}

fn frames(samples: &[Sample], effect: Effect, duration: i64) -> String {
    let frame = |(index, Sample { time, value: (x, y) }): (usize, &Sample)| {
        // Without these, the browser would interpolate from and to the element's own value.
        let first = if index == 0 && *time > 0 { "0%," } else { "" };
        let last = if index + 1 == samples.len() && *time < duration { ",to" } else { "" };
        let rule = match effect {
            Effect::Travel => format!("translate:{}px {}px", Number(*x), Number(*y)),
            Effect::Trail | Effect::Countdown => format!("stroke-dashoffset:{}", thousandths(x / STROKE)),
        };
        format!("{first}{}{last}{{{rule}}}", percent(*time, duration))
    };
    samples.iter().enumerate().map(frame).collect()
}

/// A number that is not negative, with at most three decimals.
pub(super) fn thousandths(value: f64) -> String {
    decimal(value, 3)
}

fn decimal(value: f64, digits: u32) -> String {
    let unit = 10_u64.pow(digits);
    let scaled = (value * unit as f64).round() as u64;
    let text = format!("{}.{:02$}", scaled / unit, scaled % unit, digits as usize);
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

/// It has enough decimals to tell any two times apart.
fn percent(time: i64, duration: i64) -> String {
    let duration = duration.max(1);
    decimal(100.0 * time as f64 / duration as f64, duration.ilog10().max(3) - 1) + "%"
}

pub(super) struct Keyframes {
    duration_ms: i64,
    /// The image's class, and the start of its animations' names.
    scope: String,
    rules: Numbered,
}

impl Keyframes {
    pub(super) fn new(duration_ms: i64, scope: String) -> Keyframes {
        Keyframes { duration_ms, scope, rules: Numbered::default() }
    }

    pub(super) fn reaches_end(&self, shown: &[Range<i64>]) -> bool {
        shown.last().is_some_and(|last| last.end == self.duration_ms)
    }

    /// The attributes of a group that shows in these intervals. Animating `opacity` leaves ghosts in Chromium after a seek.
    pub(super) fn visibility(&mut self, shown: &[Range<i64>]) -> String {
        let duration = self.duration_ms;
        let list = |times: &mut dyn Iterator<Item = i64>| {
            Vec::from_iter(times.map(|time| percent(time, duration))).join(",")
        };
        let start = shown.first().is_some_and(|first| first.start > 0).then_some(0);
        let hidden =
            list(&mut start.into_iter().chain(shown.iter().map(|it| it.end).filter(|end| *end < duration)));
        if hidden.is_empty() {
            return String::new();
        }
        let visible = list(&mut shown.iter().map(|it| it.start));
        let number =
            self.rules.number(format!("{visible}{{visibility:visible}}{hidden}{{visibility:hidden}}"));
        let class = if self.reaches_end(shown) { "" } else { r#" class="h""# };
        format!(r#"{class} style="--k:{}{number}""#, self.scope)
    }

    /// The attributes of a group that makes these moves.
    pub(super) fn motion(&mut self, moves: &[Move]) -> Option<String> {
        let motion = &moves.first()?.motion;
        let (frames, timing) = if motion.phase.is_some() {
            (cycle_frames(motion), cycle_timing(motion))
        } else {
            (
                frames(&simplified(moves.iter().flat_map(Move::samples)), motion.effect, self.duration_ms),
                String::new(),
            )
        };
        let number = self.rules.number(frames);
        Some(format!(r#" class="m" style="--k:{}{number}{timing}""#, self.scope))
    }

    /// The tests show one moment with `style="--time:2s;--play:paused"` on the root. With reduced motion,
    /// or `#still` in the image's URL, nothing is animated, which leaves the last frame.
    pub(super) fn css(&self, real_ms: i64) -> String {
        let scope = &self.scope;
        let rules =
            self.rules.0.iter().map(|(frames, number)| format!("@keyframes {scope}{number}{{{frames}}}\n"));
        format!(
            ".{scope} .h{{visibility:hidden}}.{scope}:target g{{animation:none!important}}\
             @media (prefers-reduced-motion:reduce){{.{scope}:not([style]) g{{animation:none!important}}}}\
             .{scope} g[style]{{animation:var(--k) {}ms step-end calc(var(--phase,0s) - var(--time,0s)) infinite var(--play,running)}}\
             .{scope} g.m{{animation-timing-function:linear}}\n{}",
            real_ms,
            String::from_iter(rules)
        )
    }
}
