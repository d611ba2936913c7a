//! The faults of one beat.

use std::mem::discriminant;

use lamplight_draw::sort::CompactSort;

use super::captions::words;
use super::log::{Change, EventKind, Log};
use super::plan::Beat;
use super::{Parties, outcomes};
use crate::lang::plural;
use crate::sim::cluster::kind_code;
use crate::{Lang, say, word};

const WORDS_MAX: u64 = 18;
/// A single cut with a longer sentence is told as a group would be.
const CUT_WORDS_MAX: u64 = 11;

/// Tells as many faults as fit, and counts the rest. A setting is told only if nothing else is.
pub(super) fn text(log: &Log, beat: Beat, lang: Lang) -> String {
    let all: Vec<usize> = (beat.first..beat.end).collect();
    let is = |at: usize, code| log.events.get(at).is_some_and(|event| event.kind == EventKind::Fault(code));
    let change = |at: usize| log.narrator.change(at).map(|change| discriminant(&change));
    let outcome = |at: usize| log.narrator.outcome(at, &[], true, lang);
    let are_alike = |one: &usize, next: &usize| match is(*one, kind_code::OPERATION) {
        true => outcome(*one).is_some() && outcome(*one) == outcome(*next),
        false => {
            log.narrator.change(*one).is_some_and(|it| it != Change::Setting) && change(*one) == change(*next)
        }
    };
    let mut groups: Vec<&[usize]> = all.chunk_by(are_alike).collect();
    let is_setting =
        |group: &[usize]| group.iter().all(|at| log.narrator.change(*at) == Some(Change::Setting));
    groups.compact_sort_by_key(|group| is_setting(group));

    let mut told: Vec<(&[usize], String)> = Vec::new();
    let mut length = 0;
    for group in groups {
        let Some(&first) = group.first() else { continue };
        let text = match is(first, kind_code::OPERATION) {
            true => outcomes::of_step(log, beat, first, group, lang).text,
            false => of_group(log, first, group, lang),
        };
        length += words(&text);
        if !told.is_empty() && (length > WORDS_MAX || is_setting(group)) {
            break;
        }
        told.push((group, text));
    }
    told.sort();
    let others = all.len() - told.iter().map(|(group, _)| group.len()).sum::<usize>();
    let mut texts: Vec<String> = told.into_iter().map(|(_, text)| text).collect();
    let s = plural(others);
    texts.extend(
        (others > 0).then(|| say!(lang, "(And {others} other change{s}.)", "（另有 {others} 项变更）")),
    );
    texts.join(word!(lang, " ", ""))
}

fn of_group(log: &Log, first: usize, group: &[usize], lang: Lang) -> String {
    let change = log.narrator.change(first);
    if group.len() == 1 {
        let sentence = log.narrator.sentence(first, lang);
        if !matches!(change, Some(Change::Cut { .. })) || words(&sentence) <= CUT_WORDS_MAX {
            return sentence;
        }
    }
    log.narrator.write(lang, &|names| {
        let who = Parties::new(group.iter().filter_map(|at| log.events.get(*at)?.party).collect(), names);
        let cuts = group.iter().filter_map(|at| match log.narrator.change(*at)? {
            Change::Cut { from, to } => Some((from, to)),
            Change::Crash | Change::Restart | Change::Setting => None,
        });
        let [from, to] = Parties::ends(cuts.clone().collect(), names);
        let has_one_end = |one| cuts.clone().all(|(other, _)| other == one) || to.either(true, false);
        match change {
            Some(Change::Crash) => say!(lang, "{who} crash.", "{who} 崩溃。"),
            Some(Change::Restart) => say!(lang, "{who} restart.", "{who} 重启。"),
            Some(Change::Cut { from: one, .. }) if has_one_end(one) => {
                say!(lang, "{from} can no longer reach {to}.", "{from} 发出的消息无法再到达 {to}。")
            }
            _ => say!(lang, "Several links are cut.", "多条链路被切断。"),
        }
    })
}
