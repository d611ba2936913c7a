//! A beat's text: an action, and then its outcome. Each is shown from the event that makes it true.

use super::plan::{Beat, Plan, Topic};
use super::{Because, actions, faults, outcomes};
use crate::sim::Address;
use crate::{Lang, say};

/// A person reads about three words a second.
const WORD_US: u64 = 300_000;

/// A sentence, and how many events must have happened for it to be true.
#[derive(Default)]
pub(super) struct Line {
    pub text: String,
    pub after: usize,
    pub actor: Option<Address>,
    /// The flight whose arrival has led to it.
    pub trigger: Option<usize>,
    /// The reason that it gives, in a form that is equal for other actors.
    pub reason: Option<Because>,
}

/// How long a text takes to read, in µs.
pub fn reading_us(text: &str) -> u64 {
    words(text) * WORD_US
}

/// Two Chinese characters count as a word.
pub(super) fn words(text: &str) -> u64 {
    let latin =
        text.split(|c: char| c == ' ' || !c.is_ascii()).filter(|word| word.contains(char::is_alphanumeric));
    let others = text.chars().filter(|c| !c.is_ascii() && c.is_alphabetic());
    (latin.count() + others.count().div_ceil(2)) as u64
}

/// The action and the outcome of a beat whose wave has these flights.
pub(super) fn lines(plan: &Plan, beat: Beat, told: &[usize], lang: Lang) -> [Line; 2] {
    let log = &plan.log;
    match beat.topic {
        Topic::FastForward => {
            [Line { text: say!(lang, "Fast-forward", "快进"), ..Line::default() }, Line::default()]
        }
        Topic::Faults => [
            Line::default(),
            Line { text: faults::text(log, beat, lang), after: beat.end, ..Line::default() },
        ],
        Topic::Step => [Line::default(), outcomes::of_step(log, beat, beat.first, &[beat.first], lang)],
        Topic::Wave(wave) => {
            let outcome = outcomes::of_wave(plan, beat, wave, lang).unwrap_or_default();
            [actions::line(plan, beat, wave, told, &outcome, lang).unwrap_or_default(), outcome]
        }
    }
}

/// Ends the caption of a beat that repeats earlier ones by saying so.
pub(super) fn as_repetition([action, outcome]: [Line; 2], beat: Beat, lang: Lang) -> [Line; 2] {
    let text = say!(lang, "{} The run now only repeats itself.", "{}此后运行只会不断重复。", outcome.text);
    [action, Line { text: text.trim_start().to_owned(), after: beat.end, ..outcome }]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_are_counted_in_both_languages() {
        assert_eq!(words("n1 sends “put a” to n2."), 6);
        assert_eq!(words("n1 向 n2 发送请求。"), 5);
    }
}
