//! Groups the selected steps into a few passages, and writes their text.

use lamplight_draw::sort::CompactSort;

use super::log::Trigger;
use super::narrate::Beat;
use super::select::Need;
use super::{EventKind, Passage, PassageKind, Row};
use crate::lang::time;
use crate::{Lang, say, word};

/// Including the setup.
const PASSAGES_MAX: usize = 8;
/// A passage tells this many steps, unless more are always needed.
const SENTENCES: usize = 4;
/// A cluster is still starting up to about this step.
const BOOT_STEPS_MAX: u32 = 20;
/// A shorter pause between two steps is not marked.
const GAP_US_MIN: u64 = 100_000;

/// A step that has a passage of its own.
pub(super) struct Turn {
    pub index: u32,
    pub kind: PassageKind,
    pub label: &'static str,
    /// What comes before and after the step's own sentence.
    pub before: String,
    pub after: String,
    /// The label in the diagram.
    pub warning: Option<String>,
    /// Whether it is about the time that has passed, and not about its step or that step's node.
    pub is_deadline: bool,
}

pub(super) fn join<'a>(sentences: impl IntoIterator<Item = &'a str>, lang: Lang) -> String {
    let sentences: Vec<&str> = sentences.into_iter().filter(|sentence| !sentence.is_empty()).collect();
    sentences.join(word!(lang, " ", ""))
}

/// A full stop in parentheses or in a quoted value does not end it.
pub(crate) fn first_sentence(text: &str) -> &str {
    let mut depth = 0_u32;
    let end = text.char_indices().find(|&(at, c)| {
        depth = (depth + u32::from("(（“".contains(c))).saturating_sub(")）”".contains(c).into());
        depth == 0 && (c == '。' || text.get(at..).is_some_and(|rest| rest.starts_with(". ")))
    });
    end.and_then(|(at, c)| text.get(..at + c.len_utf8())).unwrap_or(text)
}

/// Each turn has its own passage. Those of one step are told in their order in `turns`.
pub(super) fn passages(
    mut beats: Vec<Beat>,
    turns: &[Turn],
    introduction: &str,
    opening: Vec<Row>,
    detail: usize,
    lang: Lang,
) -> Vec<Passage> {
    mark_gaps(&mut beats, lang);
    let turn_of = |beat: &Beat| turns.iter().find(|turn| turn.index == beat.record.index);
    let mut passages: Vec<Passage> = Vec::new();
    passages.extend(beats.first().map(|first| Passage {
        kind: PassageKind::Plain,
        label: word!(lang, "Setup.", "初始状态。").into(),
        // Before anything has happened, the protocol's headline says nothing.
        text: join(
            [introduction, if first.record.index > BOOT_STEPS_MAX { &first.headline_before } else { "" }],
            lang,
        ),
        step: first.record.index.max(1),
        rows: opening,
    }));
    let repeated = turns.len().saturating_sub(beats.iter().filter_map(turn_of).count());
    let starts =
        starts(&beats, &|beat| turn_of(beat).is_some(), (PASSAGES_MAX * detail).saturating_sub(repeated));
    let mut rest = beats.as_slice();
    while let Some(first) = rest.first() {
        let length = rest.iter().skip(1).take_while(|beat| !starts.contains(&beat.record.index)).count();
        let Some((group, later)) = rest.split_at_checked(length + 1) else { break };
        rest = later;
        let mut passage = match turn_of(first) {
            Some(turn) => turning_point(first, turn, lang),
            None => plain(group, lang),
        };
        // Messages of which there is nothing to say belong to what they follow.
        let is_silent = turn_of(first).is_none() && group.iter().all(|beat| beat.need == Need::None);
        match passages.last_mut().filter(|_| is_silent) {
            Some(previous) => previous.rows.append(&mut passage.rows),
            None => passages.push(passage),
        }
        let further = turns.iter().filter(|turn| turn.index == first.record.index).skip(1);
        passages.extend(further.map(|turn| of_turn(turn, first, "", Vec::new(), lang)));
    }
    if introduction.is_empty()
        && let [setup, next, ..] = passages.as_mut_slice()
        && setup.step <= BOOT_STEPS_MAX
    {
        // There is nothing to say about it.
        setup.rows.append(&mut next.rows);
        next.rows = std::mem::take(&mut setup.rows);
        passages.remove(0);
    }
    passages
}

fn mark_gaps(beats: &mut [Beat], lang: Lang) {
    let mut previous_us = None;
    let end = beats.last().map(|beat| beat.record.index);
    for beat in beats
        .iter_mut()
        .filter(|beat| !beat.rows.is_empty() || beat.need > Need::None || Some(beat.record.index) == end)
    {
        let gap_us =
            beat.record.time_us - previous_us.replace(beat.record.time_us).unwrap_or(beat.record.time_us);
        if gap_us >= GAP_US_MIN {
            beat.rows.insert(0, Row::Gap { text: say!(lang, "{} later", "{} 之后", time(gap_us, lang)) });
        }
    }
}

/// The steps that start a passage: each turn, the step after it, and then the clearest breaks in the longest stretches.
fn starts(beats: &[Beat], is_turn: &dyn Fn(&Beat) -> bool, passages_max: usize) -> Vec<u32> {
    let pairs = || beats.iter().zip(beats.iter().skip(1));
    let first = beats.first().into_iter();
    let forced = pairs().filter(|(before, beat)| is_turn(before) || is_turn(beat)).map(|(_, beat)| beat);
    let mut starts: Vec<u32> = first.chain(forced).map(|beat| beat.record.index).collect();
    while starts.len() + 1 < passages_max {
        let stretches = beats.chunk_by(|_, beat| !starts.contains(&beat.record.index));
        let best = stretches.filter_map(best_break).max_by_key(|(score, _)| *score);
        let Some((_, index)) = best else { break };
        starts.push(index);
    }
    starts
}

/// Where a stretch with too much to tell is best split, and how much that gains.
fn best_break(stretch: &[Beat]) -> Option<(usize, u32)> {
    let told = |beats: &[Beat]| beats.iter().filter(|beat| beat.need >= Need::Link).count();
    let score = |at: usize| {
        let (before, after) = stretch.split_at_checked(at)?;
        let (last, first) = (before.last()?, after.first()?);
        let is_fault = |beat: &Beat| matches!(beat.record.trigger, Trigger::Fault(_));
        let has_gap = matches!(first.rows.first(), Some(Row::Gap { .. }));
        let clarity = match first.record.trigger {
            Trigger::Send | Trigger::Timer | Trigger::Operation => 3,
            _ if is_fault(first) && !is_fault(last) => 3,
            _ => 0,
        };
        let balance = told(before).min(told(after));
        (balance > 0).then_some((2 * balance + clarity + usize::from(has_gap), first.record.index))
    };
    (told(stretch) >= SENTENCES).then(|| (1..stretch.len()).filter_map(score).max()).flatten()
}

fn plain(group: &[Beat], lang: Lang) -> Passage {
    let mut by_need: Vec<&Beat> = group.iter().rev().filter(|beat| beat.need > Need::None).collect();
    by_need.compact_sort_by_key(|beat| std::cmp::Reverse(beat.need));
    let mut told: Vec<&Beat> = Vec::new();
    for beat in by_need {
        let has_room = told.len() + usize::from(beat.need == Need::Link)
            < SENTENCES + usize::from(beat.need >= Need::Client);
        let is_new = told.iter().all(|other| other.sentence != beat.sentence);
        told.extend((beat.need == Need::Always || has_room && is_new).then_some(beat));
    }
    told.compact_sort_by_key(|beat| beat.record.index);
    Passage {
        kind: PassageKind::Plain,
        label: String::new(),
        text: join(told.iter().map(|beat| beat.sentence.as_str()), lang),
        step: group.last().map_or(0, |beat| beat.record.index + 1),
        rows: group.iter().flat_map(|beat| beat.rows.iter().cloned()).collect(),
    }
}

fn turning_point(beat: &Beat, turn: &Turn, lang: Lang) -> Passage {
    let mut rows = beat.rows.clone();
    rows.retain(|row| !turn.is_deadline || matches!(row, Row::Gap { .. } | Row::Message(_)));
    if let Some(Row::Message(message)) = rows.iter_mut().find(|row| matches!(row, Row::Message(_))) {
        message.is_wrong =
            turn.kind == PassageKind::Failure && !turn.is_deadline && message.to.node().is_none();
    }
    of_turn(
        turn,
        beat,
        if beat.need == Need::None || turn.is_deadline { "" } else { &beat.sentence },
        rows,
        lang,
    )
}

fn of_turn(turn: &Turn, beat: &Beat, sentence: &str, mut rows: Vec<Row>, lang: Lang) -> Passage {
    let party = beat.record.party.filter(|_| !turn.is_deadline);
    rows.extend(turn.warning.clone().map(|text| Row::Event { party, kind: EventKind::Warning, text }));
    Passage {
        kind: turn.kind,
        label: turn.label.into(),
        text: join([turn.before.as_str(), sentence, &turn.after], lang),
        step: beat.record.index + 1,
        rows,
    }
}
