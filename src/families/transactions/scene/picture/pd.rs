//! The placement driver: its latest timestamp, and the move or the safe point.

use lamplight_scene::lang::plural;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Card, CardStyle, Figure, Label, Text};
use lamplight_scene::{say, word};

use super::groups::Replicas;
use super::store::Store;
use crate::protocol::{GroupId, Rule, Timestamp};

pub(super) fn card(store: &Store<'_>) -> Card {
    let lang = store.lang;
    let unit = Label::or(word!(lang, "latest timestamp", "最新时间戳"), word!(lang, "timestamp", "时间戳"));
    let role = Label::or(
        word!(
            lang,
            "Placement driver: issues timestamps and assigns keys to shards.",
            "调度中心：签发时间戳，并把键分配给分片。"
        ),
        word!(lang, "Issues timestamps.", "签发时间戳。"),
    );
    let note = work(store).map_or_else(|| Text::new(role), |work| Text::new(work).tone(Tone::Contender));
    let card = Replicas::of(store, GroupId::Pd).card("PD").style(CardStyle::Supporting);
    card.with(Figure::new(latest(store), unit, Tone::Plain)).with(note.lines(2))
}

/// PD in one line.
pub(super) fn strip(store: &Store<'_>) -> Card {
    let (lang, ts, replicas) = (store.lang, latest(store), Replicas::of(store, GroupId::Pd));
    let issued = say!(lang, "timestamp oracle, now at {ts}", "时间戳服务，当前为 {ts}");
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
            let short = say!(lang, "timestamp {ts} · {}", "时间戳 {ts} · {}", short.unwrap_or_default());
            (Label::or(format!("{issued} · {text}"), short), Tone::Contender)
        }
        (None, None) => (issued.into(), Tone::Plain),
    };
    replicas.card("PD").style(CardStyle::Supporting).status(status, tone)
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
        let s = plural(count);
        return Some(Label::or(
            say!(lang, "moving {count} slot{s} from {from} to {to}", "正把 {count} 个槽位从{from} 迁往{to}"),
            say!(lang, "moving {count} slot{s}", "迁移 {count} 个槽位"),
        ));
    }
    let shards = store.options().shard_ids().filter_map(|id| store.shard(id));
    let safe_point = shards.map(|shard| shard.horizon.safe_point).max().filter(|ts| *ts > 0)?;
    Some(Label::or(
        say!(lang, "garbage collection: safe point {safe_point}", "垃圾回收：安全点 {safe_point}"),
        say!(lang, "safe point {safe_point}", "安全点 {safe_point}"),
    ))
}
