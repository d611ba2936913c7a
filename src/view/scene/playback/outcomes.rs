//! What a wave or a step leads to.

use super::Parties;
use super::captions::Line;
use super::log::{Event, EventKind, Flight, Log};
use super::plan::{Beat, Plan};
use super::traffic::Obstacle;
use super::waves::Rank;
use crate::sim::Address;
use crate::{Lang, say};

/// A milestone comes first, then a loss, and then the weightiest step that the family has a short sentence for.
pub(super) fn of_wave(plan: &Plan, beat: Beat, wave: usize, lang: Lang) -> Option<Line> {
    let log = &plan.log;
    let own: Vec<usize> =
        (beat.first..beat.end).filter(|at| plan.waves.of_event(log, *at) == Some(wave)).collect();
    let importance = |(at, event): &(usize, &Event)| (plan.waves.rank(*at), event.weight);
    let milestones = || steps(log, &own).filter(|(at, _)| plan.waves.rank(*at) >= Rank::Minor);
    // A node that decides and then announces it has its reason in the first of those steps.
    let milestone = milestones().max_by_key(importance).map(|top| {
        let has_reason = |(at, _): &(usize, &Event)| log.narrator.reason_of_step(*at, lang).is_some();
        let reasoned = milestones().filter(|(_, event)| event.party == top.1.party).filter(has_reason);
        reasoned.max_by_key(importance).unwrap_or(top)
    });
    let worded = || {
        steps(log, &own)
            .filter(|(at, _)| log.narrator.outcome(*at, &[], true, lang).is_some())
            .max_by_key(importance)
    };
    let line = |(at, _)| of_step(log, beat, at, &own, lang);
    let loss = || loss(log, &own, plan.waves.all.get(wave)?.size, lang);
    milestone.map(line).or_else(loss).or_else(|| worded().map(line))
}

/// The sentence of a step. It also names the parties of those `others` that have the same one.
pub(super) fn of_step(log: &Log, beat: Beat, event: usize, others: &[usize], lang: Lang) -> Line {
    let party = |event: &usize| log.events.get(*event)?.party;
    let trigger = log.events.get(log.root(event)).and_then(|root| root.flight);
    let Some(pattern) = log.narrator.outcome(event, &[], true, lang) else {
        return Line {
            text: log.narrator.sentence(event, lang),
            after: event + 1,
            actor: party(&event),
            trigger,
            reason: None,
        };
    };
    let alike: Vec<usize> = others
        .iter()
        .copied()
        .filter(|at| log.narrator.outcome(*at, &[], true, lang).as_ref() == Some(&pattern))
        .collect();
    let parties: Vec<Address> = alike.iter().filter_map(party).collect();
    Line {
        text: log.narrator.outcome(event, &parties, beat.has_reasons, lang).unwrap_or_default(),
        after: alike.last().unwrap_or(&event) + 1,
        actor: party(&event).filter(|one| parties.iter().all(|other| other == one)),
        trigger,
        reason: log.narrator.reason_of_step(event, lang),
    }
}

fn events<'a>(log: &'a Log, own: &'a [usize]) -> impl DoubleEndedIterator<Item = (usize, &'a Event)> {
    own.iter().filter_map(|at| Some((*at, log.events.get(*at)?)))
}

/// The steps of nodes. The action has already said what a client receives.
fn steps<'a>(log: &'a Log, own: &'a [usize]) -> impl Iterator<Item = (usize, &'a Event)> {
    events(log, own).filter(|(_, event)| matches!(event.party, Some(Address::Node(_))))
}

/// Which messages of a wave of `size` do not arrive, and why.
fn loss(log: &Log, own: &[usize], size: usize, lang: Lang) -> Option<Line> {
    let (_, event) = events(log, own).rfind(|(_, event)| !event.is_step())?;
    let (last, _) = events(log, own).rfind(|(_, event)| log.outer_flight(event).is_some())?;
    let alike = events(log, own).filter(|(_, other)| other.kind == event.kind);
    let lost: Vec<&Flight> = alike.filter_map(|(_, it)| log.flight_of(it)).collect();
    let arrived: Vec<&Flight> =
        steps(log, own).filter_map(|(_, event)| log.flights.get(log.outer_flight(event)?)).collect();
    // That a broadcast misses a crashed node goes without saying.
    let is_broadcast = |flight: &Flight| arrived.iter().any(|other| other.from == flight.from);
    if lost.iter().all(|flight| flight.obstacle == Some(Obstacle::CrashedReceiver) && is_broadcast(flight)) {
        return None;
    }
    let count = lost.len();
    let has_one_sender =
        lost.iter().all(|it| arrived.iter().all(|other| other.from == it.from && other.to != it.to));
    let reaches_few = count + arrived.len() == size && matches!(arrived.len(), 1 | 2) && has_one_sender;
    let text = log.narrator.write(lang, &|names| {
        let receivers = |flights: &[&Flight]| Parties::new(flights.iter().map(|it| it.to).collect(), names);
        let to = receivers(&lost);
        let is = to.either("is", "are");
        let are_all = |obstacle| lost.iter().all(|flight| flight.obstacle == Some(obstacle));
        let is_only_one_to_receiver =
            count == 1 && arrived.iter().all(|other| lost.iter().all(|it| it.to != other.to));
        match count {
            _ if event.kind == EventKind::Backlog => {
                say!(lang, "It waits while {to} {is} paused.", "{to} 处于暂停状态，消息等待处理。")
            }
            2.. if reaches_few => {
                let reached = receivers(&arrived);
                say!(lang, "It reaches only {reached}.", "只有 {reached} 收到。")
            }
            _ if are_all(Obstacle::CrashedReceiver) => {
                let s = to.s();
                say!(lang, "{to} {is} down and receive{s} nothing.", "{to} 已宕机，收不到消息。")
            }
            1 if are_all(Obstacle::Wall) && size == 1 => {
                say!(lang, "A cut link stops it.", "链路不通，消息丢失。")
            }
            1 if are_all(Obstacle::Wall) && is_only_one_to_receiver => {
                say!(lang, "A cut link keeps it from {to}.", "链路不通，{to} 收不到。")
            }
            2.. if are_all(Obstacle::Wall) => {
                say!(lang, "Cut links stop {count} messages.", "链路不通，{count} 条消息丢失。")
            }
            1 if size == 1 => say!(lang, "The network loses it.", "消息在网络中丢失。"),
            1 if is_only_one_to_receiver => say!(lang, "It never reaches {to}.", "发往 {to} 的消息丢失。"),
            1 => say!(lang, "One message is lost.", "1 条消息丢失。"),
            _ => say!(lang, "{count} messages are lost.", "{count} 条消息丢失。"),
        }
    });
    Some(Line { text, after: last + 1, ..Line::default() })
}
