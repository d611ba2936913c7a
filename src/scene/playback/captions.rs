//! A beat's text: an action, and then its outcome. Each is shown from the event that makes it true.

use super::Parties;
use super::log::{Event, EventKind, Flight, Log};
use super::plan::{Beat, Plan, Topic};
use super::traffic::Obstacle;
use super::waves::Rank;
use crate::sim::Address;
use crate::sim::cluster::kind_code;
use crate::{Lang, say, word};

/// A person reads about three words a second.
const WORD_US: u64 = 300_000;
const WORDS_MAX: u64 = 12;
/// A longer command or response is left to its token.
const QUOTE_CHARS_MAX: usize = 40;

/// A sentence, and how many events must have happened for it to be true.
#[derive(Default)]
pub(super) struct Line {
    pub text: String,
    pub after: usize,
    pub actor: Option<Address>,
}

/// How long a text takes to read, in µs.
pub fn reading_us(text: &str) -> u64 {
    words(text) * WORD_US
}

/// Two Chinese characters count as a word.
fn words(text: &str) -> u64 {
    let latin =
        text.split(|c: char| c == ' ' || !c.is_ascii()).filter(|word| word.contains(char::is_alphanumeric));
    let others = text.chars().filter(|c| !c.is_ascii() && c.is_alphabetic());
    (latin.count() + others.count().div_ceil(2)) as u64
}

/// The first sentence of a narration, and if that is long, without its explanation. *Why?* shows all of it.
fn brief(text: &str, lang: Lang) -> String {
    let cut = |text: &str, ends: &[&str]| {
        let starts = ends.iter().flat_map(|end| text.match_indices(end)).filter_map(|(at, _)| text.get(..at));
        // A user's value may contain any punctuation.
        let is_whole = |start: &&str| {
            let count = |marks: &[char]| start.matches(marks).count();
            words(start) >= 3
                && count(&['“', '(', '（', '[', '{']) == count(&['”', ')', '）', ']', '}'])
                && count(&['"']) % 2 == 0
        };
        starts
            .filter(is_whole)
            .min_by_key(|start| start.len())
            .map(|start| say!(lang, "{start}.", "{start}。"))
    };
    let first = cut(text, &[". ", "。"]).unwrap_or_else(|| text.to_owned());
    let clause = cut(
        &first,
        &["; ", ", because ", " because ", ", which ", ", so ", ", and ", "，因此", "，并", "；", "，因为"],
    );
    clause.filter(|_| words(&first) > WORDS_MAX).unwrap_or(first)
}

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

/// The action and the outcome of a beat whose wave has these flights.
pub(super) fn lines(plan: &Plan, beat: Beat, told: &[usize], lang: Lang) -> [Line; 2] {
    let log = &plan.log;
    match beat.topic {
        Topic::FastForward => {
            [Line { text: say!(lang, "Fast-forward", "快进"), ..Line::default() }, Line::default()]
        }
        Topic::Faults => {
            [Line::default(), Line { text: faults(log, beat, lang), after: beat.end, actor: None }]
        }
        Topic::Step => [Line::default(), step(log, beat.first, &[beat.first], lang)],
        Topic::Wave(wave) => [
            action(log, beat, told, is_retold(plan, beat, told), lang).unwrap_or_default(),
            outcome(plan, beat, wave, lang).unwrap_or_default(),
        ],
    }
}

/// Ends the caption of a beat that repeats earlier ones by saying so.
pub(super) fn as_repetition([action, outcome]: [Line; 2], beat: Beat, lang: Lang) -> [Line; 2] {
    let text = say!(lang, "{} The run now only repeats itself.", "{}此后运行只会不断重复。", outcome.text);
    [action, Line { text: text.trim_start().to_owned(), after: beat.end, ..outcome }]
}

/// Whether an earlier beat has already said that these messages were sent.
fn is_retold(plan: &Plan, beat: Beat, told: &[usize]) -> bool {
    let mut earlier = plan.beats.iter().filter(|other| other.topic == beat.topic && other.end <= beat.first);
    earlier.any(|other| {
        told.iter().filter_map(|at| plan.log.flights.get(*at)).all(|it| it.is_sent_before(other.first))
    })
}

fn faults(log: &Log, beat: Beat, lang: Lang) -> String {
    let events = log.events.get(beat.first..beat.end).unwrap_or_default();
    let all: Vec<usize> = (beat.first..beat.end).collect();
    let outcome = |event: usize| log.narrator.outcome(event, &[], lang);
    let is_one_operation =
        all.iter().skip(1).all(|at| outcome(*at).is_some() && outcome(*at) == outcome(beat.first));
    let sentence = |event| log.narrator.sentence(event, lang);
    log.narrator.write(lang, &|names| {
        let who = Parties::new(events.iter().filter_map(|event| event.party).collect(), names);
        let cuts: Option<Vec<_>> = (beat.first..beat.end).map(|event| log.narrator.cut(event)).collect();
        let is_long = || events.len() > 1 || words(&sentence(beat.first)) >= WORDS_MAX;
        if let Some(cuts @ [(first, _), ..]) = cuts.as_deref()
            && is_long()
        {
            let [from, to] = Parties::ends(cuts.to_vec(), names);
            return match cuts.iter().all(|(other, _)| other == first) || to.either(true, false) {
                true => say!(lang, "{from} can no longer reach {to}.", "{from} 发出的消息无法再到达 {to}。"),
                false => say!(lang, "Several links are cut.", "多条链路被切断。"),
            };
        }
        match events {
            [Event { kind: EventKind::Fault(kind_code::OPERATION), .. }, ..] if is_one_operation => {
                step(log, beat.first, &all, lang).text
            }
            [] | [_] => sentence(beat.first),
            [Event { kind: EventKind::Fault(kind_code::CRASH), .. }, ..] => {
                say!(lang, "{who} crash.", "{who} 崩溃。")
            }
            [Event { kind: EventKind::Fault(kind_code::RESTART), .. }, ..] => {
                say!(lang, "{who} restart.", "{who} 重启。")
            }
            [_, _] => [sentence(beat.first), sentence(beat.first + 1)].join(word!(lang, " ", "")),
            _ => say!(
                lang,
                "{} (One of {} changes.)",
                "{}（共 {} 项变更）",
                sentence(beat.end - 1),
                events.len()
            ),
        }
    })
}

fn action(log: &Log, beat: Beat, told: &[usize], is_retold: bool, lang: Lang) -> Option<Line> {
    let flights = told.iter().filter_map(|at| Some((*at, log.flights.get(*at)?)));
    let (indexes, flights): (Vec<usize>, Vec<&Flight>) =
        flights.filter(|(_, it)| it.is_sent_before(beat.first)).unzip();
    let kind = log.narrator.label(*indexes.first()?, lang)?.name;
    let after = flights.iter().filter_map(|flight| flight.sent).max().map_or(0, |sent| sent + 1);
    // A sender that has crashed or paused since cannot be said to send.
    let strikes_sender =
        |event: &Event| event.is_fault() && flights.iter().any(|flight| Some(flight.from) == event.party);
    let since = log.events.get(after..beat.first)?;
    let is_overtaken =
        flights.iter().any(|flight| log.is_slow(flight)) && since.iter().any(|event| event.is_stop);
    let is_old = is_retold
        || is_overtaken
        || flights.iter().any(|flight| flight.start > 0 || flight.has_lost_sender)
        || since.iter().any(strikes_sender);
    let text = log.narrator.action(&indexes, lang).filter(|_| !is_old).unwrap_or_else(|| {
        log.narrator.write(lang, &|names| {
            let [from, to] = Parties::ends(flights.iter().map(|it| (it.from, it.to)).collect(), names);
            let s = from.s();
            match is_old {
                true => {
                    say!(lang, "Earlier, {from} sent “{kind}” to {to}.", "{from} 此前向 {to} 发送了 {kind}。")
                }
                false => say!(lang, "{from} send{s} “{kind}” to {to}.", "{from} 向 {to} 发送 {kind}。"),
            }
        })
    });
    Some(Line { text, after, actor: None })
}

/// A milestone comes first, then a loss, and then the weightiest step that the family has a short sentence for.
fn outcome(plan: &Plan, beat: Beat, wave: usize, lang: Lang) -> Option<Line> {
    let log = &plan.log;
    let own: Vec<usize> =
        (beat.first..beat.end).filter(|at| plan.waves.of_event(log, *at) == Some(wave)).collect();
    let events = || own.iter().filter_map(|at| Some((*at, log.events.get(*at)?)));
    // The action has already said what a client receives.
    let steps = || events().filter(|(_, event)| matches!(event.party, Some(Address::Node(_))));
    let importance = |(at, event): &(usize, &Event)| (plan.waves.rank(*at), event.weight);
    let milestone = steps().filter(|(at, _)| plan.waves.rank(*at) >= Rank::Minor).max_by_key(importance);
    let loss = || {
        let (_, event) = events().rfind(|(_, event)| !event.is_step())?;
        let (last, _) = events().rfind(|(_, event)| log.outer_flight(event).is_some())?;
        let lost = || {
            events()
                .filter(|(_, other)| other.kind == event.kind)
                .filter_map(|(_, it)| log.flights.get(it.flight?))
        };
        let count = lost().count();
        // That a broadcast misses a crashed node goes without saying.
        let arrivals = || steps().filter_map(|(_, event)| log.flights.get(log.outer_flight(event)?));
        let is_broadcast = |flight: &Flight| arrivals().any(|other| other.from == flight.from);
        if lost().all(|flight| flight.obstacle == Some(Obstacle::CrashedReceiver) && is_broadcast(flight)) {
            return None;
        }
        let size = plan.waves.all.get(wave)?.size;
        let is_settled = count + arrivals().count() == size;
        let has_one_sender =
            lost().all(|it| arrivals().all(|other| other.from == it.from && other.to != it.to));
        let text = log.narrator.write(lang, &|names| {
            let to = Parties::new(lost().map(|flight| flight.to).collect(), names);
            let is = to.either("is", "are");
            match count {
                _ if event.kind == EventKind::Backlog => say!(lang, "{to} {is} paused.", "{to} 已暂停。"),
                1 if size == 1 => {
                    say!(lang, "The message is lost.", "消息丢失。")
                }
                1 if arrivals().any(|other| lost().all(|it| it.to == other.to)) => {
                    say!(lang, "One message is lost.", "1 条消息丢失。")
                }
                1 => say!(lang, "It never reaches {to}.", "发往 {to} 的消息丢失。"),
                _ if is_settled && matches!(arrivals().count(), 1 | 2) && has_one_sender => {
                    let to = Parties::new(arrivals().map(|flight| flight.to).collect(), names);
                    say!(lang, "It reaches only {to}.", "只有 {to} 收到。")
                }
                _ => say!(lang, "{count} messages are lost.", "{count} 条消息丢失。"),
            }
        });
        Some(Line { text, after: last + 1, actor: None })
    };
    let worded =
        || steps().filter(|(at, _)| log.narrator.outcome(*at, &[], lang).is_some()).max_by_key(importance);
    let line = |(at, _)| step(log, at, &own, lang);
    milestone.map(line).or_else(loss).or_else(|| worded().map(line))
}

/// The sentence of a step. It also names the parties of those `others` that have the same one.
fn step(log: &Log, event: usize, others: &[usize], lang: Lang) -> Line {
    let party = |event: &usize| log.events.get(*event)?.party;
    let Some(pattern) = log.narrator.outcome(event, &[], lang) else {
        return Line {
            text: brief(&log.narrator.sentence(event, lang), lang),
            after: event + 1,
            actor: party(&event),
        };
    };
    let alike: Vec<usize> = others
        .iter()
        .copied()
        .filter(|at| log.narrator.outcome(*at, &[], lang).as_ref() == Some(&pattern))
        .collect();
    let parties: Vec<Address> = alike.iter().filter_map(party).collect();
    Line {
        text: log.narrator.outcome(event, &parties, lang).unwrap_or_default(),
        after: alike.last().unwrap_or(&event) + 1,
        actor: party(&event).filter(|one| parties.iter().all(|other| other == one)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_brief_sentence_keeps_a_quoted_value_whole() {
        assert_eq!(brief("n1 now stores “a. b”. It waits for fsync.", Lang::En), "n1 now stores “a. b”.");
        let long = "n2 refuses its vote to n3, because the log of n3 is shorter than its own.";
        assert_eq!(brief(long, Lang::En), "n2 refuses its vote to n3.");
        assert_eq!(brief("n1 成为领导者。它追加条目。", Lang::Zh), "n1 成为领导者。");
    }

    #[test]
    fn words_are_counted_in_both_languages() {
        assert_eq!(words("n1 sends “put a” to n2."), 6);
        assert_eq!(words("n1 向 n2 发送请求。"), 5);
    }
}
