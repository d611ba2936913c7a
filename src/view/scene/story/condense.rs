//! Reduces a selection to a few beats. It counts steps and not words, so that wording has no say in it.

use super::anchors::Goals;
use super::log::{Fault, Log, Record, Trigger};
use super::relations::{causes, is_telling};
use super::select::{Need, Pick, Selection};
use crate::protocol::Standing;

/// How many steps are told. A turning point has a longer passage, and counts twice.
const STEPS_MAX: usize = 13;
const FAULTS_MAX: usize = 3;
const CLIENT_STEPS_MAX: usize = 2;
/// Messages that no told step sends or receives are drawn only up to this total.
const MESSAGES_MAX: usize = 10;

/// Rates a step, given those that are told so far. `None` leaves it out.
type Score<'a> = &'a dyn Fn(&Record, Need, &[u32]) -> Option<u8>;

/// `topic` has the steps that concern the same things as the failure or the broken rule.
pub(super) fn condense(log: &Log, goals: &Goals, topic: &[u32], selection: &mut Selection) {
    let mut told = [&selection.rule_steps[..], &goals.failures, &[goals.end]].concat();
    let steps_max = STEPS_MAX.saturating_sub(told.len());
    let picks: Vec<(&Record, Pick)> =
        selection.picks.iter().filter_map(|(index, pick)| Some((log.get(*index)?, *pick))).collect();
    // Among equals, the later step is nearer to the failure.
    let mut tell = |most: usize, score: Score<'_>| {
        for _ in 0..most.min(steps_max.saturating_sub(told.len())) {
            let left = picks.iter().filter(|(it, pick)| pick.need > Need::None && !told.contains(&it.index));
            let best = left.filter_map(|(it, pick)| Some((score(it, pick.need, &told)?, it.index))).max();
            told.extend(best.map(|(_, index)| index));
        }
    };
    tell(FAULTS_MAX, &|record, _, _| match record.trigger {
        Trigger::Fault(Fault::Repair | Fault::Restart) => None,
        Trigger::Fault(Fault::Other) => Some(0),
        Trigger::Fault(Fault::Crash) => Some(2),
        _ => record.is_intervention().then_some(1),
    });
    let first_failure = goals.failures.first().copied().unwrap_or(goals.end);
    // The last passage quotes the command that fails. After the first failure, that command only reveals the damage.
    let end = log.get(goals.end).filter(|it| it.is_client() && it.is_arrival());
    let last_send = end.and_then(|end| log.first_attempt(end));
    tell(1, &|record, _, _| (Some(record.index) == last_send && record.index < first_failure).then_some(0));
    tell(CLIENT_STEPS_MAX, &|record, _, _| {
        let is_news = matches!(record.trigger, Trigger::Send | Trigger::Response { is_final: true })
            && !record.is_retry
            && Some(record.index) != last_send
            && (goals.related.is_empty() || goals.related.contains(&record.index));
        let is_request = goals.related.is_empty() && record.trigger == Trigger::Send;
        is_news.then_some(2 * u8::from(topic.contains(&record.index)) + u8::from(is_request))
    });
    tell(steps_max, &|record, need, told| {
        let may_matter = record.index < first_failure || topic.contains(&record.index);
        node_score(log, record, need, topic, told).filter(|_| may_matter)
    });
    // A node that was said to be down must not act again without a word.
    for (repair, _) in &picks {
        let is_repair = matches!(repair.trigger, Trigger::Fault(Fault::Repair | Fault::Restart));
        let fault = || {
            log.own_before(repair)
                .find(|it| matches!(it.trigger, Trigger::Fault(fault) if fault != Fault::Other))
        };
        told.extend(
            (is_repair && fault().is_some_and(|it| told.contains(&it.index))).then_some(repair.index),
        );
    }

    let is_told = |index: u32| told.contains(&index) || goals.related.contains(&index);
    // A replica group acts on a request several steps after it arrives.
    let prompts = Vec::from_iter(
        selection
            .rule_steps
            .iter()
            .filter_map(|index| Some(causes(log, *index).find(|it| it.is_drawable())?.index)),
    );
    let is_needed = |record: &Record| {
        let mut senders = causes(log, record.index).skip(1);
        let sender = senders.find(|it| it.trigger != Trigger::Synced || is_told(it.index));
        is_told(record.index) || prompts.contains(&record.index) || sender.is_some_and(|it| is_told(it.index))
    };
    let mut spare = Vec::from_iter(
        picks
            .iter()
            .filter(|(it, pick)| pick.has_arrow && !is_needed(it))
            .map(|(it, pick)| (pick.need, it.index)),
    );
    spare.sort_unstable();
    spare.truncate(selection.messages().saturating_sub(MESSAGES_MAX));
    for (record, pick) in picks {
        let has_arrow = pick.has_arrow && !spare.contains(&(pick.need, record.index));
        let need = if told.contains(&record.index) { Need::Always } else { Need::None };
        let is_drawn = has_arrow
            || record.is_intervention()
            || record.new_standing.is_some()
            || selection.losses.iter().any(|(at, _)| *at == record.index);
        selection.picks.remove(&record.index);
        if is_drawn || need > Need::None {
            selection.picks.insert(record.index, Pick { has_arrow, need });
        }
    }
}

/// How much a node's step adds to those that are told. `None` if nothing.
fn node_score(log: &Log, record: &Record, need: Need, topic: &[u32], told: &[u32]) -> Option<u8> {
    let alike =
        || told.iter().filter_map(|index| log.get(*index)).filter(|it| it.first_alike == record.first_alike);
    let is_decision = record.weight > 0 && !record.is_intervention() && record.trigger != Trigger::Other;
    let is_on_topic = topic.contains(&record.index);
    let leads = record.new_standing == Some(Standing::Leader) && need >= Need::Client;
    let matters =
        is_on_topic || record.is_milestone || is_telling(record) && topic.is_empty() || need >= Need::Client;
    let score = record.weight.min(10)
        + 6 * u8::from(is_on_topic || leads)
        + 2 * u8::from(need >= Need::Client)
        + 4 * u8::from(alike().next().is_none());
    (is_decision && matters && alike().all(|it| it.party != record.party)).then_some(score)
}
