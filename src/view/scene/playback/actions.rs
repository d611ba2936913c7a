//! Who sends what to whom in a wave.

use super::Parties;
use super::captions::{Line, words};
use super::log::{Event, EventKind, Flight, Log};
use super::plan::{Beat, Plan};
use super::waves::Rank;
use crate::sim::cluster::kind_code;
use crate::{Lang, say, word};

/// A longer command or response is left to its token.
const QUOTE_CHARS_MAX: usize = 40;
/// Two kinds of content get a sentence each if the caption stays this short.
const MIXED_WORDS_MAX: u64 = 24;

pub(super) fn request(from: &Parties, to: &Parties, command: &str, lang: Lang) -> String {
    let s = from.s();
    match command.chars().count() {
        ..=QUOTE_CHARS_MAX => {
            say!(lang, "{from} send{s} “{command}” to {to}.", "{from} 向 {to} 发送“{command}”。")
        }
        _ => say!(lang, "{from} send{s} a request to {to}.", "{from} 向 {to} 发送请求。"),
    }
}

pub(super) fn response(from: &Parties, to: &Parties, answer: &str, lang: Lang) -> String {
    let s = from.s();
    match answer.chars().count() {
        1..=QUOTE_CHARS_MAX => {
            say!(lang, "{from} respond{s} to {to}: {answer}.", "{from} 响应 {to}：{answer}。")
        }
        _ => say!(lang, "{from} respond{s} to {to}.", "{from} 响应 {to}。"),
    }
}

/// The action of a beat. `told` has those flights of the wave that have not ended before it.
pub(super) fn line(
    plan: &Plan,
    beat: Beat,
    wave: usize,
    told: &[usize],
    outcome: &Line,
    lang: Lang,
) -> Option<Line> {
    let log = &plan.log;
    let is_sent = |at: &usize| log.flights.get(*at).is_some_and(|flight| flight.is_sent_before(beat.first));
    let (pending, later): (Vec<usize>, Vec<usize>) = told.iter().copied().partition(is_sent);
    let after = flights(log, &pending).map(after_send).max()?;
    if is_old(plan, beat, &pending) {
        return Some(Line { text: earlier(log, &pending, lang)?, after, ..Line::default() });
    }
    // The messages that have already landed were sent, too.
    let sent: Vec<usize> =
        (0..log.flights.len()).filter(|at| plan.waves.of_flight(*at) == Some(wave)).filter(is_sent).collect();
    let groups = log.narrator.alike(&sent, lang);
    // Refusals must not take the credit for what a later vote decides.
    if let Some(trigger) = outcome.trigger.filter(|trigger| later.contains(trigger))
        && log.narrator.alike(&[&sent[..], &[trigger]].concat(), lang).len() > groups.len()
    {
        return None;
    }
    let fits = |text: &String| words(text) + words(&outcome.text) <= MIXED_WORDS_MAX;
    let plain = |group: &Vec<usize>| log.narrator.action(group, false, lang);
    let is_unexplained = groups.len() == 1 && flights(log, &sent).all(|it| is_unexplained(plan, it, lang));
    let reason =
        sent.first().filter(|_| is_unexplained).and_then(|at| log.narrator.reason_to_send(*at, lang));
    // One reason is enough for a caption.
    let reason = reason.filter(|_| outcome.reason.is_none());
    let text = match groups.as_slice() {
        [all] => log.narrator.action(all, reason.is_some() && beat.has_reasons, lang),
        [first, second] => {
            let both =
                plain(first).zip(plain(second)).map(|(one, other)| [one, other].join(word!(lang, " ", "")));
            both.filter(fits)
        }
        _ => None,
    };
    let decisive =
        || plain(groups.iter().find(|group| outcome.trigger.is_some_and(|at| group.contains(&at)))?);
    let text = text.or_else(decisive).or_else(|| general(log, &sent, lang))?;
    let is_new = |flight: &Flight| flights(log, &sent).all(|it| (it.from, it.to) != (flight.from, flight.to));
    let has_more = flights(log, &later).any(is_new);
    let text =
        if has_more { say!(lang, "{text} More follow.", "{text}更多消息随后发出。") } else { text };
    Some(Line { text, after: flights(log, &sent).map(after_send).max()?, reason, ..Line::default() })
}

fn flights<'a>(log: &'a Log, indexes: &'a [usize]) -> impl Iterator<Item = &'a Flight> {
    indexes.iter().filter_map(|at| log.flights.get(*at))
}

/// How many events have happened once a message is sent.
fn after_send(flight: &Flight) -> usize {
    flight.sent.map_or(0, |sent| sent + 1)
}

/// Whether no caption tells the step that has sent a message. A timer has no beat unless it is a milestone.
fn is_unexplained(plan: &Plan, flight: &Flight, lang: Lang) -> bool {
    flight.sent.filter(|sent| plan.waves.rank(*sent) == Rank::Untold).is_some_and(|sent| {
        matches!(plan.log.events.get(sent), Some(Event { kind: EventKind::Timer(_), .. }))
            || plan.log.narrator.outcome(sent, &[], false, lang).is_none()
    })
}

/// Whether the present tense would put these messages after something that has happened since they were sent.
fn is_old(plan: &Plan, beat: Beat, pending: &[usize]) -> bool {
    let log = &plan.log;
    let mut earlier = plan.beats.iter().filter(|other| other.topic == beat.topic && other.end <= beat.first);
    let is_retold = earlier.any(|other| flights(log, pending).all(|it| it.is_sent_before(other.first)));
    let first = flights(log, pending).map(after_send).min().unwrap_or(beat.first);
    let since = log.events.get(first..beat.first).unwrap_or_default();
    let is_slow = flights(log, pending).any(|flight| log.is_slow(flight));
    let is_sender = |event: &Event| flights(log, pending).all(|flight| Some(flight.from) == event.party);
    // A receiver that has moved on, say to another ballot, only ignores them.
    let is_receiver =
        |event: &Event| flights(log, pending).all(|it| it.is_response && Some(it.to) == event.party);
    is_retold
        || since.iter().any(|event| {
            event.is_fault() || (event.is_stop && (is_slow || is_sender(event) || is_receiver(event)))
        })
        || flights(log, pending).any(|flight| flight.start > 0 || flight.has_lost_sender)
}

fn earlier(log: &Log, pending: &[usize], lang: Lang) -> Option<String> {
    let first = *pending.first()?;
    let content = |at: &usize| log.narrator.content(*at, lang);
    let shared = content(&first).filter(|it| {
        it.chars().count() <= QUOTE_CHARS_MAX && pending.iter().all(|at| content(at).as_ref() == Some(it))
    });
    let what = match (shared, log.flights.get(first)?.kind) {
        (Some(content), _) => format!("“{content}”"),
        (None, kind_code::REQUEST) => word!(lang, "a request", "请求").to_owned(),
        (None, kind_code::ANSWER) => word!(lang, "a response", "响应").to_owned(),
        (None, _) => format!("“{}”", log.narrator.label(first, lang)?.name),
    };
    Some(with_ends(log, pending, lang, &|from, to| {
        say!(lang, "Earlier, {from} sent {what} to {to}.", "{from} 此前向 {to} 发送了{what}。")
    }))
}

/// A sentence that is true of any messages of one kind.
fn general(log: &Log, sent: &[usize], lang: Lang) -> Option<String> {
    let name = log.narrator.label(*sent.first()?, lang)?.name;
    let flight = flights(log, sent).next()?;
    Some(with_ends(log, sent, lang, &|from, to| {
        let s = from.s();
        match flight.kind {
            kind_code::REQUEST => say!(lang, "{from} send{s} requests to {to}.", "{from} 向 {to} 发送请求。"),
            _ if flight.is_response => response(from, to, "", lang),
            _ => say!(lang, "{from} send{s} “{name}” to {to}.", "{from} 向 {to} 发送“{name}”。"),
        }
    }))
}

fn with_ends(
    log: &Log,
    indexes: &[usize],
    lang: Lang,
    write: &dyn Fn(&Parties, &Parties) -> String,
) -> String {
    log.narrator.write(lang, &|names| {
        let [from, to] = Parties::ends(flights(log, indexes).map(|it| (it.from, it.to)).collect(), names);
        write(&from, &to)
    })
}
