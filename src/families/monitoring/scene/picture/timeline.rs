//! Scrapes, alert states and pages, on the chart's time axis.

use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Label, Part};
use lamplight_scene::timeline::{BarKind, BarStyle, Timeline, TimelineMark, TimelineRow};
use lamplight_scene::{say, word};

use super::{View, plot};
use crate::protocol::PROMETHEUS;
use crate::protocol::alerts::State;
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

/// The times at which a scrape failed, as periods of a chart.
pub(super) fn failures(view: &View) -> impl Iterator<Item = (u64, u64, Tone, String)> {
    row(view, "", |seen| (seen.failed? > 0).then_some(FAILED)).bars.into_iter().map(|(_, from_us, to_us)| {
        (from_us, to_us, Tone::Absent, say!(view.lang, "scrapes fail", "抓取失败"))
    })
}

pub(super) fn timeline(view: &View) -> Block {
    let lang = view.lang;
    let kind = |label, style, tone| BarKind::new(label, label, style, tone);
    let mut pages = row(view, word!(lang, "pages", "通知"), |_| None);
    let page = |at_us| {
        let hint = say!(lang, "The on-call engineer is paged.", "通知值班工程师。");
        TimelineMark::new(at_us, say!(lang, "paged", "已通知"), hint, Tone::Leader)
    };
    pages.marks = view.pages().map(page).collect();
    let mut timeline = Timeline::default();
    timeline.from_us = view.from_us;
    timeline.to_us = view.to_us;
    let rules = &view.options.alerts;
    let firing = word!(lang, "firing", "触发中");
    timeline.kinds = vec![
        kind(word!(lang, "scraped", "抓取成功"), BarStyle::Solid, Tone::Contender),
        kind(word!(lang, "failed", "抓取失败"), BarStyle::Hatched, Tone::Bad),
    ];
    timeline.kinds.extend((!rules.is_empty()).then(|| kind(firing, BarStyle::Solid, Tone::Bad)));
    if rules.iter().any(|rule| rule.for_us > 0) {
        let pending = word!(lang, "pending", "待定");
        timeline.kinds.push(kind(pending, BarStyle::Outlined, Tone::Leader));
    }
    let mut scrapes = row(view, word!(lang, "scrapes", "抓取"), |seen| {
        Some(if seen.failed? == 0 { SCRAPED } else { FAILED })
    });
    let outage = |(from_us, to_us, _, text): (u64, u64, Tone, String)| {
        TimelineMark::new(from_us.midpoint(to_us), text.clone(), text, Tone::Bad)
    };
    scrapes.marks.extend(plot::faults(view, |node| node == PROMETHEUS).into_iter().map(outage));
    let alert = row(view, word!(lang, "alert", "告警"), |seen| match seen.state {
        State::Inactive => None,
        State::Pending => Some(PENDING),
        State::Firing => Some(FIRING),
    });
    timeline.rows = vec![scrapes];
    timeline.rows.extend((!rules.is_empty()).then_some(alert));
    timeline.rows.extend((!rules.is_empty() || view.options.watchdog).then_some(pages));
    Part::Timeline(Label::default(), timeline).into()
}
