//! The placement driver: its latest timestamp, and the move or the safe point.

use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Card, CardStyle, Figure, Label, Text};
use lamplight_scene::{Lang, say, word};

use super::groups::Replicas;
use super::store::Store;
use crate::protocol::{GroupId, Rule, Timestamp};
use crate::scene::names;

pub(super) fn card(store: &Store<'_>) -> Card {
    let lang = store.lang;
    let unit = Label::or(word!(lang, "latest timestamp", "最新时间戳"), word!(lang, "timestamp", "时间戳"));
    let role = Label::or(
        word!(lang, "Issues timestamps, and assigns keys to shards.", "签发时间戳，并把键分配给分片。"),
        word!(lang, "Issues timestamps.", "签发时间戳。"),
    );
    let note = work(store).map_or_else(|| Text::new(role), |work| Text::new(work).tone(Tone::Contender));
    let replicas = Replicas::of(store, GroupId::Pd);
    let card = replicas.card(title(&replicas, lang)).style(CardStyle::Supporting);
    card.with(Figure::new(latest(store), unit, Tone::Plain)).with(note.lines(2))
}

/// PD in one line.
pub(super) fn strip(store: &Store<'_>) -> Card {
    let (lang, ts, replicas) = (store.lang, latest(store), Replicas::of(store, GroupId::Pd));
    let issued = say!(lang, "latest timestamp: {ts}", "最新时间戳：{ts}");
    let (status, tone) = match (replicas.trouble(), work(store)) {
        (Some((Label { text, short }, tone)), _) => {
            let brief = short.unwrap_or_else(|| text.clone());
            let brief = match replicas.has_leader() {
                true => say!(lang, "timestamp {ts} · {brief}", "时间戳 {ts} · {brief}"),
                false => brief,
            };
            (Label::or(format!("{issued} · {text}"), brief), tone)
        }
        (None, Some(Label { text, short })) => {
            (Label::or(format!("{issued} · {text}"), short.unwrap_or_default()), Tone::Contender)
        }
        (None, None) => (Label::or(issued, say!(lang, "timestamp {ts}", "时间戳 {ts}")), Tone::Plain),
    };
    replicas.card(title(&replicas, lang)).style(CardStyle::Supporting).status(status, tone)
}

/// A fault needs the room of the full name.
fn title(replicas: &Replicas<'_>, lang: Lang) -> Label {
    match replicas.trouble() {
        Some(_) => "PD".into(),
        None => Label::or(word!(lang, "placement driver (PD)", "调度中心（PD）"), "PD"),
    }
}

fn latest(store: &Store<'_>) -> Timestamp {
    match store.options().break_rules.breaks(Rule::ReuseTimestamps) {
        true => store.history.sent_ts,
        false => store.directory().map_or(0, |directory| directory.last_ts),
    }
}

fn work(store: &Store<'_>) -> Option<Label> {
    let lang = store.lang;
    if let Some(current) = store.directory()?.moving() {
        let (from, to, count) =
            (store.shard_name(current.from), store.shard_name(current.to), current.slots.iter().count());
        // One slot is known by its keys.
        let moved =
            if count == 1 { store.contents(current.slots) } else { names::slots(current.slots, lang) };
        return Some(Label::or(
            say!(lang, "moving {moved} from {from} to {to}", "正把 {moved} 从{from} 迁往{to}"),
            say!(lang, "moving {moved}", "迁移 {moved}"),
        ));
    }
    let shards = store.options().shard_ids().filter_map(|id| store.shard(id));
    let safe_point = shards.map(|shard| shard.horizon.safe_point).max().filter(|ts| *ts > 0)?;
    Some(Label::or(
        say!(lang, "garbage collection: safe point {safe_point}", "垃圾回收：安全点 {safe_point}"),
        say!(lang, "safe point {safe_point}", "安全点 {safe_point}"),
    ))
}
