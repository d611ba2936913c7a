//! Finds the steps that concern the same key, transaction or version as a failure.
//!
//! Recorded causes lead from a message to its sender, but not from a read to the write that it saw. Sentences name such
//! things by identifiers, which are the same in every language, so those stand in for the missing links.

use super::log::{Log, Trigger};
use crate::detail::Detail;
use crate::names::Roles;
use crate::sim::Recording;
use crate::{Lang, Portray, telling};

/// How many of the last steps are compared with the failure.
const CANDIDATES_MAX: usize = 300;
/// A lighter step is bookkeeping. See [`Portray::reason_weight`].
const WEIGHT_MIN: u8 = 3;
/// An identifier scores this, divided by the number of steps that mention it.
const SCORE: usize = 10_000;
/// Words are compared by their first letters, so that "blamed" finds "blames". Shorter words say too little.
const STEM_CHARS: usize = 5;
const FILLERS: [&str; 12] = [
    "after", "altho", "anoth", "befor", "every", "inste", "still", "their", "those", "which", "while",
    "witho",
];
/// A word that more steps use does not single one out.
const MENTIONS_MAX: usize = 10;
const BACKGROUND_MAX: usize = 2;
const AFTERMATH_MAX: usize = 4;

/// In the order of the text. Such as `k4`, `T3`, `1:2`, `/a` or a quoted value. Plain numbers and the addresses of parties say too little.
fn identifiers(text: &str) -> Vec<&str> {
    let quoted = text.split('“').skip(1).filter_map(|rest| Some(rest.split_once('”')?.0));
    let words = text.split(|c: char| !c.is_ascii_alphanumeric() && !":./_".contains(c));
    let named = words.map(|word| word.trim_matches([':', '.'])).filter(|word| {
        let is_number = |digits: &str| digits.chars().all(|c| c.is_ascii_digit() || c == '.');
        let is_numbered = word.contains(|c: char| c.is_ascii_digit())
            && !is_number(word.strip_prefix(['n', 'c']).unwrap_or(word));
        is_numbered || word.starts_with('/')
    });
    let mut all: Vec<&str> = quoted.chain(named).filter(|it| !it.is_empty()).collect();
    all.sort_by_key(|name| (text.find(name), *name));
    all.dedup();
    all
}

/// The indexes of the steps that share identifiers with this text, best first.
pub(super) fn steps<P: Portray>(recording: &Recording<P>, log: &Log, failure: &str, lang: Lang) -> Vec<u32> {
    let wanted = identifiers(failure);
    if wanted.is_empty() {
        return Vec::new();
    }
    best_matches(&wanted, &sentences(recording, log, log.records.last().map_or(0, |it| it.index), lang))
}

/// The steps before this one whose sentences share the rarest words with the English description of a rule.
pub(super) fn background<P: Portray>(
    recording: &Recording<P>,
    log: &Log,
    index: u32,
    rule: &str,
) -> Vec<u32> {
    sharing_words(rule, &sentences(recording, log, index, Lang::En))
}

/// The most important later steps that name the subject of this one, such as its transaction. They tell what became of it.
pub(super) fn aftermath<P: Portray>(recording: &Recording<P>, log: &Log, index: u32) -> Vec<u32> {
    let all = sentences(recording, log, log.records.last().map_or(0, |it| it.index), Lang::En);
    let own =
        all.iter().find(|(at, _)| *at == index).and_then(|(_, text)| identifiers(text).first().copied());
    let later =
        all.iter().filter(|(at, text)| *at > index && own.is_some_and(|it| identifiers(text).contains(&it)));
    let mut ranked =
        Vec::from_iter(later.filter_map(|(at, _)| Some((std::cmp::Reverse(log.get(*at)?.weight), *at))));
    ranked.sort_unstable();
    ranked.into_iter().take(AFTERMATH_MAX).map(|(_, at)| at).collect()
}

/// The earlier steps that name a transaction or other thing that this step names, latest first.
pub(super) fn antecedents<P: Portray>(recording: &Recording<P>, log: &Log, index: u32) -> Vec<u32> {
    let all = sentences(recording, log, index + 1, Lang::En);
    let own = all.iter().find(|(at, _)| *at == index).map(|(_, text)| identifiers(text)).unwrap_or_default();
    let shares = |text: &str| identifiers(text).iter().any(|name| own.contains(name));
    all.iter().rev().filter(|(at, text)| *at < index && shares(text)).map(|(at, _)| *at).collect()
}

fn sharing_words(text: &str, sentences: &[(u32, String)]) -> Vec<u32> {
    let words = text.split(|c: char| !c.is_ascii_alphabetic());
    let mut latest: Vec<(usize, u32)> = Vec::new();
    for stem in words.filter_map(|word| word.get(..STEM_CHARS)).filter(|stem| !FILLERS.contains(stem)) {
        let mut mentions = sentences.iter().filter(|(_, sentence)| sentence.contains(stem));
        let count = mentions.clone().count();
        latest
            .extend(mentions.next_back().filter(|_| count <= MENTIONS_MAX).map(|(index, _)| (count, *index)));
    }
    latest.sort_unstable();
    latest.dedup();
    latest.into_iter().take(BACKGROUND_MAX).map(|(_, index)| index).collect()
}

/// The last steps before the index `end` that are more than bookkeeping, with their sentences.
fn sentences<P: Portray>(recording: &Recording<P>, log: &Log, end: u32, lang: Lang) -> Vec<(u32, String)> {
    let candidates = log.records.iter().rev().skip_while(|record| record.index >= end).filter(|record| {
        (record.weight >= WEIGHT_MIN || record.broken.0 != 0)
            && record.trigger != Trigger::Message { is_heartbeat: true }
    });
    let mut indexes: Vec<u32> = candidates.map(|record| record.index).take(CANDIDATES_MAX).collect();
    indexes.reverse();
    let names = Roles::in_cluster(recording.head().setup(), lang);
    let mut cluster = recording.at(indexes.first().copied().unwrap_or(0));
    let sentence = |index: u32| {
        recording.move_to(&mut cluster, index);
        let detail = Detail { violation: None, ..Detail::next(recording, &mut cluster)? };
        let mut text = telling::named_sentence(&detail, &names).text;
        // The story tells more of a broken rule's step than its sentence, which may not name the key.
        if log.get(index)?.broken.0 != 0 {
            text.extend(
                detail.effects.iter().map(|effect| format!(" {}", telling::named_effect(effect, &names))),
            );
        }
        Some((index, text))
    };
    indexes.into_iter().filter_map(sentence).collect()
}

fn best_matches(wanted: &[&str], sentences: &[(u32, String)]) -> Vec<u32> {
    let mentions: Vec<Vec<&str>> = sentences.iter().map(|(_, text)| identifiers(text)).collect();
    let mut scored: Vec<(usize, u32)> = sentences.iter().map(|(index, _)| (0, *index)).collect();
    for (place, name) in wanted.iter().enumerate() {
        // A failure names its subject first, and a busy key is still that subject.
        let rivals = if place == 0 { 1 } else { mentions.iter().filter(|it| it.contains(name)).count() };
        let score = SCORE / rivals.max(1);
        let mentioning = scored.iter_mut().zip(&mentions).filter(|(_, it)| it.contains(name));
        mentioning.for_each(|((sum, _), _)| *sum += score);
    }
    let best = scored.iter().map(|(score, _)| *score).max().unwrap_or(0);
    scored.retain(|(score, _)| *score > best * 2 / 5);
    scored.sort_unstable();
    scored.into_iter().rev().map(|(_, index)| index).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn identifiers_are_the_same_in_both_languages() {
        assert_eq!(
            identifiers("n2 gives c1 “tea” for k4 and /a after 2.5 ms, in 1:2."),
            ["tea", "k4", "/a", "1:2"]
        );
        assert_eq!(
            identifiers("2.5 ms 后，n2 在 1:2 中把 /a 和 k4 的“tea”交给 c1。"),
            ["1:2", "/a", "k4", "tea"]
        );
    }

    #[test]
    fn the_rarest_word_of_a_rule_comes_first_with_the_last_step_that_uses_it() {
        let texts = ["brick blames", "brick blames", "every brick", "brick locks", "brick reads"];
        let sentences: Vec<(u32, String)> = (0..).zip(texts.map(str::to_owned)).collect();
        assert_eq!(sharing_words("although every brick is blamed", &sentences), [1, 4]);
    }

    #[test]
    fn a_common_identifier_alone_does_not_make_a_step_relevant() {
        let texts = ["stores k1 v1", "lease on k4", "stores k2 v1", "stores k4 v1", "stores k3 v1", "idle"];
        let sentences: Vec<(u32, String)> = (0..).zip(texts.map(str::to_owned)).collect();
        assert_eq!(best_matches(&["k4", "v1"], &sentences), [3, 1]);
    }
}
