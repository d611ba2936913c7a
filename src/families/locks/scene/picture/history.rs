//! The timeline, with its events in words.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::timeline::{Timeline, TimelineMark, TimelineRow};
use lamplight_scene::{Lang, say};

use super::loss::Loss;
use crate::protocol::history::{Event, History, Period, State};
use crate::protocol::{Locks, Options, Service};
use crate::scene::{roles, timeline, token_text};

/// With more workers than this, the last row stands for several.
const ROWS_MAX: usize = 5;

pub(super) fn timeline(moment: &Moment<'_, Locks>) -> Timeline {
    let (lang, history) = (moment.lang, &moment.cluster.monitor().history);
    let mut timeline = timeline::timeline(moment.cluster, mark, lang);
    if let Some(belief) = timeline.kinds.get_mut(State::Believes as usize) {
        belief.label = say!(lang, "believes it holds", "自认持有");
    }
    for (worker, row) in (0..).map(NodeId).zip(&mut timeline.rows) {
        row.name = roles::worker(worker, lang);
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
                row.marks.push(loss_mark(held.to_us, loss, tone, moment));
            }
        }
        flag_unlocked_writes(row, worker, history, lang);
        if shows_tokens(moment.options()) {
            mark_tokens(row, worker, moment);
        }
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

/// With more workers, the tokens would hide the wake-ups.
pub(super) fn shows_tokens(options: &Options) -> bool {
    options.fencing && options.workers <= 2
}

/// Labels the start of each belief with its token. The history has a past token only if a write carried it.
fn mark_tokens(row: &mut TimelineRow, worker: NodeId, moment: &Moment<'_, Locks>) {
    let (lang, history) = (moment.lang, &moment.cluster.monitor().history);
    let is_belief = |period: &&Period| period.worker == worker && period.state == State::Believes;
    let mut beliefs = history.closed.iter().chain(&history.open).filter(is_belief).peekable();
    let believer = moment.cluster.node(worker).and_then(Locks::worker).filter(|it| it.believes());
    while let Some(belief) = beliefs.next() {
        let next_us = beliefs.peek().map(|next| next.from_us);
        let span = belief.from_us..next_us.unwrap_or(u64::MAX);
        let events = history.events.iter().filter(|(at_us, by, _)| *by == worker && span.contains(at_us));
        let written = events.filter_map(|(.., event)| match *event {
            Event::Stored { token, .. } | Event::Rejected { token, .. } => Some(token),
            Event::Woken | Event::Crashed => None,
        });
        let current = believer.filter(|_| next_us.is_none()).map(|it| it.token);
        if let Some(token) = current.or_else(|| written.max()).filter(|token| *token > 0) {
            let hint = say!(lang, "The fencing token of this grant", "这次授予的防护令牌");
            row.marks.push(TimelineMark::new(belief.from_us, token_text(token, lang), hint, Tone::Plain));
        }
    }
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
            mark.text = say!(lang, "wrote {value} without lock", "无锁写入 {value}");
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

fn loss_mark(at_us: u64, loss: Loss, tone: Tone, moment: &Moment<'_, Locks>) -> TimelineMark {
    let lang = moment.lang;
    let text = match loss {
        Loss::Expired => say!(lang, "expired", "已过期"),
        Loss::Overwritten(_) => say!(lang, "lock stolen", "锁被抢走"),
        Loss::ReleasedEarly => say!(lang, "unlocked", "已解锁"),
        Loss::Other if moment.options().service == Service::Redlock => {
            say!(lang, "majority lost", "失去多数")
        }
        Loss::Other => say!(lang, "lock lost", "锁丢失"),
    };
    let hint = say!(
        lang,
        "The lock service no longer lists the worker as the owner",
        "锁服务不再把该工作节点记为持有者"
    );
    TimelineMark::new(at_us, text, hint, tone)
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
