//! The timeline, with its events in words.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::timeline::{Timeline, TimelineMark, TimelineRow};
use lamplight_scene::{Lang, say};

use super::Moment;
use super::loss::Loss;
use crate::protocol::history::{Event, History, Period, State};
use crate::scene::{roles, timeline};

/// With more workers than this, the last row stands for several.
const ROWS_MAX: usize = 5;
const NAME_CHARS_MAX: usize = 10;

pub(super) fn timeline(moment: &Moment) -> Timeline {
    let lang = moment.lang;
    let history = &moment.cluster.monitor().history;
    let mut timeline = timeline::timeline(moment.cluster, mark, lang);
    for (worker, row) in (0..).map(NodeId).zip(&mut timeline.rows) {
        row.name = moment.brief_name(worker, NAME_CHARS_MAX, roles::worker(worker, lang));
        let of_worker = |state| move |period: &&Period| period.worker == worker && period.state == state;
        for held in history.closed.iter().filter(of_worker(State::Holds)) {
            let mut beliefs = history.closed.iter().chain(&history.open).filter(of_worker(State::Believes));
            let is_unnoticed =
                beliefs.any(|belief| belief.from_us <= held.to_us && held.to_us < belief.to_us);
            let loss = Loss::of(held, history, moment.options());
            if held.to_us >= timeline.from_us
                && (is_unnoticed || matches!(loss, Loss::Expired | Loss::Overwritten(_)))
            {
                let tone = if is_unnoticed { Tone::Bad } else { Tone::Plain };
                row.marks.push(loss_mark(held.to_us, loss, tone, lang));
            }
        }
        flag_unlocked_writes(row, worker, history, lang);
        row.marks.sort_by_key(|mark| mark.at_us);
    }
    // Leave out the time before the first request, in which a replicated service elects its leader.
    let first_us =
        timeline.rows.iter().flat_map(|row| &row.bars).map(|(_, from_us, _)| *from_us).min().unwrap_or(0);
    let first_us = first_us.min(timeline.to_us.saturating_sub(1));
    timeline.from_us = timeline.from_us.max(first_us - first_us % timeline::STEP_US);
    if timeline.rows.len() > ROWS_MAX {
        let others = timeline.rows.split_off(ROWS_MAX - 1);
        timeline.rows.push(merged(others, lang));
    }
    timeline
}

/// A write during another worker's hold is not a success, even if it loses no update itself.
fn flag_unlocked_writes(row: &mut TimelineRow, worker: NodeId, history: &History, lang: Lang) {
    for (at_us, _, event) in history.events.iter().filter(|(_, by, _)| *by == worker) {
        let Event::Stored { value, loses_update: false, .. } = event else { continue };
        let Some(mark) = row.marks.iter_mut().find(|mark| mark.at_us == *at_us && mark.tone == Tone::Good)
        else {
            continue;
        };
        let mut periods = history.closed.iter().filter(|period| *at_us < period.to_us).chain(&history.open);
        if periods
            .any(|period| period.state == State::Holds && period.worker != worker && period.from_us < *at_us)
        {
            mark.hint = say!(lang, "Wrote {value} without the lock", "无锁写入 {value}");
            mark.tone = Tone::Bad;
        }
    }
}

fn merged(rows: Vec<TimelineRow>, lang: Lang) -> TimelineRow {
    let mut merged = TimelineRow::default();
    merged.name = say!(lang, "{} more", "另外 {} 个", rows.len());
    for row in rows {
        merged.bars.extend(row.bars);
        merged.marks.extend(row.marks);
    }
    merged.marks.sort_by_key(|mark| mark.at_us);
    merged
}

fn loss_mark(at_us: u64, loss: Loss, tone: Tone, lang: Lang) -> TimelineMark {
    let hint = say!(
        lang,
        "The lock service no longer lists the worker as the owner",
        "锁服务不再把该工作节点记为持有者"
    );
    TimelineMark::new(at_us, loss.word(lang).to_owned(), hint, tone)
}

fn mark(at_us: u64, event: Event, lang: Lang) -> TimelineMark {
    let mut mark = timeline::mark(at_us, event, lang);
    mark.text = match event {
        Event::Stored { value, loses_update: false, .. } => say!(lang, "wrote {value}", "写入 {value}"),
        Event::Stored { .. } => say!(lang, "overwrote", "覆盖写入"),
        Event::Rejected { .. } => say!(lang, "rejected", "被拒绝"),
        Event::Woken => say!(lang, "woken", "被唤醒"),
        Event::Crashed => mark.text,
    };
    mark.tone = match event {
        // The storage did its job.
        Event::Rejected { .. } => Tone::Good,
        Event::Woken => Tone::Plain,
        Event::Stored { .. } | Event::Crashed => mark.tone,
    };
    mark
}
