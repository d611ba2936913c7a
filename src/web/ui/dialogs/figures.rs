//! Figures as people type them: read with their bounds, and written back.

use crate::say;
use crate::scene::Lang;

/// The longest time that a field takes, in ms.
pub(crate) const MS_MAX: f64 = 60_000.0;

/// A time in ms.
pub(crate) fn ms(us: u64) -> String {
    (us as f64 / 1000.0).to_string()
}

/// A rate in percent.
pub(crate) fn percent(ppm: u32) -> String {
    (f64::from(ppm) / 10_000.0).to_string()
}

/// A finite decimal number.
pub(crate) fn decimal(text: &str) -> Option<f64> {
    text.trim().parse().ok().filter(|number: &f64| number.is_finite())
}

fn number(text: &str, least: f64, most: f64) -> Option<f64> {
    decimal(text).filter(|number| (least..=most).contains(number))
}

/// A typed time of so many ms, in µs.
pub(crate) fn us(text: &str, least_ms: f64) -> Option<u64> {
    number(text, least_ms, MS_MAX).map(|ms| (ms * 1000.0).round() as u64)
}

/// A typed percentage, in parts per million.
pub(crate) fn ppm(text: &str) -> Option<u32> {
    number(text, 0.0, 100.0).map(|percent| (percent * 10_000.0).round() as u32)
}

/// A typed whole number.
pub(crate) fn whole(text: &str, least: f64, most: f64) -> Option<f64> {
    number(text, least, most).filter(|number| number.fract() == 0.0)
}

/// What is said at a field whose number is none, or out of bounds.
pub(crate) fn out_of_bounds(lang: Lang, least: f64, most: f64) -> String {
    say!(lang, "Enter a number from {} to {}.", "请输入 {} 到 {} 之间的数字。", least, most)
}

/// What is wrong with a typed time.
pub(crate) fn wrong_ms(text: &str, least_ms: f64, lang: Lang) -> Option<String> {
    us(text, least_ms).is_none().then(|| out_of_bounds(lang, least_ms, MS_MAX))
}

/// What is wrong with a typed percentage.
pub(crate) fn wrong_percent(text: &str, lang: Lang) -> Option<String> {
    ppm(text).is_none().then(|| out_of_bounds(lang, 0.0, 100.0))
}

/// What is wrong with a typed whole number.
pub(crate) fn wrong_whole(text: &str, least: f64, most: f64, lang: Lang) -> Option<String> {
    whole(text, least, most).is_none().then(|| out_of_bounds(lang, least, most))
}
