//! Scrapes, alert states and pages, on the chart's time axis.

use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Label, Part};
use lamplight_scene::timeline::{BarKind, BarStyle, Timeline, TimelineMark, TimelineRow};
use lamplight_scene::{say, word};

use super::{View, plot};
use crate::protocol::PROMETHEUS;
use crate::protocol::alerts::State;
use crate::protocol::episodes::Condition;
use crate::protocol::history::Seen;

/// Positions in [`Timeline::kinds`].
const SCRAPED: u8 = 0;
const FAILED: u8 = 1;
const FIRING: u8 = 2;
const PENDING: u8 = 3;

/// A bar for each run of evaluations of one kind.
fn row(view: &View, name: &str, kind: fn(&Seen) -> Option<u8>) -> TimelineRow {
    let mut changes: Vec<(u64, Option<u8>)> = view.seen().map(|seen| (seen.at_us, kind(seen))).collect();
    changes.dedup_by_key(|(_, kind)| *kind);
    let ends = changes.iter().skip(1).map(|(at_us, _)| *at_us).chain([view.cluster.now_us()]);
    let mut row = TimelineRow::default();
    name.clone_into(&mut row.name);
    row.bars = changes
        .iter()
        .zip(ends)
        .filter_map(|(&(from_us, kind), to_us)| Some((kind?, from_us, to_us)))
        .collect();
    row
}

/// The start and end of each run of failed scrapes.
pub(super) fn failed(view: &View) -> impl Iterator<Item = (u64, u64)> {
    let bars = row(view, "", |seen| (seen.failed? > 0).then_some(FAILED)).bars;
    bars.into_iter().map(|(_, from_us, to_us)| (from_us, to_us))
}

/// Whether no crash or pause explains the scrapes that failed in this time. A scrape is sent up to an interval before it
/// is known to have failed.
pub(super) fn is_network_fault(view: &View, from_us: u64, to_us: u64) -> bool {
    let episodes = &view.history.episodes;
    let from_us = from_us.saturating_sub(2 * view.options.scrape_interval_us);
    let ended = episodes.finished.iter().filter(|(_, end_us)| *end_us >= from_us).map(|(it, _)| it);
    ended.chain(episodes.open.iter()).all(|it| it.condition == Condition::Slow || it.from_us > to_us)
}

/// The times at which a scrape failed, as periods of a chart.
pub(super) fn failures(view: &View) -> impl Iterator<Item = (u64, u64, Tone, String)> {
    failed(view)
        .map(|(from_us, to_us)| (from_us, to_us, Tone::Absent, say!(view.lang, "scrapes fail", "抓取失败")))
}

pub(super) fn timeline(view: &View) -> Block {
    let lang = view.lang;
    let kind = |label, style, tone| BarKind::new(label, label, style, tone);
    let mut pages = row(view, word!(lang, "on call", "值班"), |_| None);
    let page = |at_us| {
        let hint = say!(lang, "The on-call engineer is paged.", "呼叫值班工程师。");
        TimelineMark::new(at_us, say!(lang, "paged", "已呼叫"), hint, Tone::Leader)
    };
    pages.marks = view.pages().map(page).collect();
    let mut timeline = Timeline::default();
    (timeline.from_us, timeline.to_us) = (view.from_us, view.to_us);
    let (rules, firing) = (&view.options.alerts, word!(lang, "firing", "触发中"));
    timeline.kinds = vec![
        kind(word!(lang, "last scrape succeeded", "上次抓取成功"), BarStyle::Solid, Tone::Contender),
        kind(word!(lang, "last scrape failed", "上次抓取失败"), BarStyle::Hatched, Tone::Bad),
    ];
    timeline.kinds.extend((!rules.is_empty()).then(|| kind(firing, BarStyle::Solid, Tone::Bad)));
    if rules.iter().any(|rule| rule.for_us > 0) {
        let pending = word!(lang, "pending: waits to fire", "待定：等待触发");
        timeline.kinds.push(kind(pending, BarStyle::Outlined, Tone::Leader));
    }
    let mut scrapes = row(view, word!(lang, "scrapes", "抓取"), |seen| {
        Some(if seen.failed? == 0 { SCRAPED } else { FAILED })
    });
    let cause = |(from_us, to_us): (u64, u64)| {
        let hint = say!(
            lang,
            "The servers ran, but their replies did not arrive in time.",
            "服务器在运行，但回复未能按时到达。"
        );
        TimelineMark::new(from_us.midpoint(to_us), say!(lang, "unreachable", "联系不上"), hint, Tone::Bad)
    };
    scrapes.marks =
        failed(view).filter(|(from_us, to_us)| is_network_fault(view, *from_us, *to_us)).map(cause).collect();
    let outage = |(from_us, to_us, _, text): (u64, u64, Tone, String)| {
        TimelineMark::new(from_us.midpoint(to_us), text.clone(), text, Tone::Bad)
    };
    scrapes.marks.extend(plot::faults(view, |node| node == PROMETHEUS).into_iter().map(outage));
    scrapes.marks.sort_by_key(|mark| mark.at_us);
    let mut alert = row(view, word!(lang, "alert", "告警"), |seen| match seen.state {
        State::Inactive => None,
        State::Pending => Some(PENDING),
        State::Firing => Some(FIRING),
    });
    // The bar of an alert that has just begun to fire is too short to see.
    let newest =
        alert.bars.last().filter(|(kind, _, to_us)| *kind == FIRING && *to_us == view.cluster.now_us());
    alert.marks.extend(
        newest.map(|(.., to_us)| TimelineMark::new(*to_us, firing.to_owned(), firing.to_owned(), Tone::Bad)),
    );
    timeline.rows = vec![scrapes];
    timeline.rows.extend((!rules.is_empty()).then_some(alert));
    timeline.rows.extend((!rules.is_empty() || view.options.watchdog).then_some(pages));
    Part::Timeline(Label::default(), timeline).into()
}
