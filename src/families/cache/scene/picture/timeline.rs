//! One key over time: in the database, in the cache, and as the application servers saw it.

use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Part};
use lamplight_scene::timeline::{BarKind, BarStyle, Timeline, TimelineMark, TimelineRow};
use lamplight_scene::{Lang, say, word};

use super::{Moment, brief_name, cache_ids, database, name, sole_cache};
use crate::protocol::Mode;
use crate::protocol::history::{Event, Holding, Outcome};
use crate::scene::load::WINDOW_US;

/// The axis grows in steps, so that marks keep their places.
const STEP_US: u64 = 300_000;

#[derive(Clone, Copy, PartialEq)]
enum Place {
    Database,
    Cache,
    Apps,
}

/// `committed` is the newest version that the timeline has shown before the event.
fn describe(event: Event, committed: u32, lang: Lang) -> (Place, String, Tone) {
    match event {
        Event::Committed(row) => (Place::Database, say!(lang, "commit {row}", "提交 {row}"), Tone::Good),
        Event::Queried(row) => (Place::Database, say!(lang, "sends {row}", "返回 {row}"), Tone::Member),
        Event::Stored(row) => {
            let tone = if row.version < committed { Tone::Bad } else { Tone::Member };
            (Place::Cache, say!(lang, "set {row}", "存入 {row}"), tone)
        }
        Event::SetRefused(row) => (Place::Cache, say!(lang, "refuses {row}", "拒绝 {row}"), Tone::Good),
        Event::Deleted => (Place::Cache, say!(lang, "delete", "删除"), Tone::Plain),
        Event::Expired => (Place::Cache, say!(lang, "expires", "过期"), Tone::Plain),
        Event::Lost => (Place::Cache, say!(lang, "crash", "崩溃"), Tone::Bad),
        Event::Finished(Outcome::Read { row, is_stale: true, .. }) => {
            (Place::Apps, say!(lang, "stale {row}", "陈旧 {row}"), Tone::Bad)
        }
        Event::Finished(Outcome::Read { row, .. }) => {
            (Place::Apps, say!(lang, "read {row}", "读到 {row}"), Tone::Member)
        }
        Event::Finished(Outcome::Wrote(row)) => {
            (Place::Apps, say!(lang, "wrote {row}", "写入 {row}"), Tone::Member)
        }
        Event::Finished(Outcome::Failed) => (Place::Apps, say!(lang, "failed", "失败"), Tone::Bad),
    }
}

/// The holdings that the options can produce.
fn kinds(moment: &Moment) -> Vec<(Holding, BarKind)> {
    let lang = moment.lang;
    let options = moment.options();
    let kind = |holding, label, style, tone| (holding, BarKind::new(label, label, style, tone));
    let mut kinds = vec![
        kind(Holding::Current, word!(lang, "current", "最新"), BarStyle::Outlined, Tone::Good),
        kind(Holding::Stale, word!(lang, "stale", "陈旧"), BarStyle::Hatched, Tone::Bad),
    ];
    if options.mode == Mode::WriteBehind {
        kinds.push(kind(Holding::Dirty, word!(lang, "unsaved", "未回写"), BarStyle::Solid, Tone::Contender));
    } else if options.leases && options.mode == Mode::CacheAside {
        kinds.push(kind(Holding::Lease, word!(lang, "lease", "租约"), BarStyle::Dashed, Tone::Member));
    }
    kinds
}

pub(super) fn block(moment: &Moment) -> Block {
    let lang = moment.lang;
    let now_us = moment.cluster.now_us();
    let monitor = moment.cluster.monitor();
    let history = &monitor.history;
    let kinds = kinds(moment);
    let from_us = history.since_us.max(now_us.saturating_sub(WINDOW_US));
    let row = |place, name: String| {
        let mut row = TimelineRow::default();
        row.name = name;
        let mut committed = 0;
        for &(at_us, event) in history.events.iter().filter(|(at_us, _)| *at_us >= from_us) {
            if let Event::Committed(row) = event {
                committed = row.version;
            }
            // With cache-aside, the commit already marks a write.
            let is_implied = matches!(event, Event::Finished(Outcome::Wrote(_)))
                && moment.options().mode == Mode::CacheAside;
            if is_implied {
                continue;
            }
            let (at, text, tone) = describe(event, committed, lang);
            // A label would cover the bar that shows how long the read took.
            let is_read = matches!(event, Event::Finished(Outcome::Read { is_stale: false, .. }));
            let label = if is_read { String::new() } else { text.clone() };
            row.marks.extend((at == place).then(|| TimelineMark::new(at_us, label, text, tone)));
        }
        row
    };
    let mut database = row(Place::Database, brief_name(moment, database::id(moment)));
    let is_created =
        history.events.iter().any(|(_, event)| matches!(event, Event::Committed(row) if row.version == 1));
    let start_us = (monitor.committed(history.key) > 0 && !is_created).then_some(from_us);
    let commits = history
        .events
        .iter()
        .filter(|(at_us, event)| *at_us >= from_us && matches!(event, Event::Committed(_)));
    let starts: Vec<_> = start_us.into_iter().chain(commits.map(|(at_us, _)| *at_us)).collect();
    let ends = starts.iter().copied().skip(1).chain([now_us]);
    // As in the cache's row, a bar shows what was true at its time, so each version is current.
    database.bars.extend(starts.iter().zip(ends).map(|(start_us, end_us)| (0, *start_us, end_us)));
    let sole = sole_cache(moment).map(|node| brief_name(moment, node));
    let mut cache = row(Place::Cache, sole.unwrap_or_else(|| say!(lang, "cache", "缓存")));
    let ends = history.holdings.iter().skip(1).map(|(at_us, _)| *at_us).chain([now_us]);
    for (&(start_us, holding), end_us) in history.holdings.iter().zip(ends) {
        let kind = kinds.iter().position(|(other, _)| Some(*other) == holding);
        cache.bars.extend(kind.map(|kind| (kind as u8, start_us, end_us)));
    }
    let mut apps = row(Place::Apps, say!(lang, "apps", "应用"));
    for outage in history.outages.iter().filter(|outage| outage.node.0 < cache_ids(moment).start) {
        let [text, hint] = [brief_name(moment, outage.node), name(moment, outage.node)]
            .map(|app| say!(lang, "{app} crashes", "{app} 崩溃"));
        apps.marks.push(TimelineMark::new(outage.from_us, text, hint, Tone::Bad));
    }
    apps.marks.sort_by_key(|mark| mark.at_us);
    // The kind for reads is the last.
    apps.bars.extend(history.events.iter().filter_map(|&(at_us, event)| match event {
        Event::Finished(Outcome::Read { began_us, .. }) => Some((kinds.len() as u8, began_us, at_us)),
        _ => None,
    }));
    let mut timeline = Timeline::default();
    // The space after the present is for the text of the latest marks.
    timeline.to_us = from_us + (now_us.saturating_sub(from_us) * 9 / 8).max(1).next_multiple_of(STEP_US);
    timeline.from_us = from_us;
    timeline.kinds = kinds.into_iter().map(|(_, kind)| kind).collect();
    let reading = word!(lang, "reading", "读取中");
    timeline.kinds.push(BarKind::new(reading, reading, BarStyle::Solid, Tone::Member));
    timeline.rows = vec![database, cache, apps];
    let title = if moment.options().keys > 1 { history.key.to_string() } else { String::new() };
    Part::Timeline(title.into(), timeline).into()
}
