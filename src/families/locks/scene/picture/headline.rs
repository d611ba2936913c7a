//! The most important fact about the lock.

use lamplight_protocol::NodeId;
use lamplight_scene::lang::plural;
use lamplight_scene::model::Tone;
use lamplight_scene::say;

use super::{Moment, about, workers};
use crate::protocol::Locks;
use crate::protocol::history::{Event, State};
use crate::protocol::worker::{Phase, Worker};

pub(super) fn headline(moment: &Moment) -> (String, Tone) {
    let lang = moment.lang;
    let monitor = moment.cluster.monitor();
    let access = last_access(moment);
    if let count @ 2.. = monitor.believers.len() {
        let text = match access {
            Some((_, Event::Rejected { .. })) => say!(
                lang,
                "{count} workers claim the lock, but fencing stopped one.",
                "{count} 个工作节点都自认持锁，防护令牌拦下了一个。"
            ),
            _ => {
                say!(lang, "{count} workers believe they hold the lock.", "{count} 个工作节点都自认持有锁。")
            }
        };
        return (text, Tone::Bad);
    }
    if let Some((worker, Event::Rejected { token, highest })) = access {
        let text = about(moment, worker, |worker| match token < highest {
            true => say!(
                lang,
                "Fencing stopped {worker}: token {token} is older than {highest}.",
                "{worker} 被拦下：令牌 {token} 小于 {highest}。"
            ),
            false => say!(
                lang,
                "Fencing stopped {worker}: token {token} was issued twice.",
                "{worker} 被拦下：令牌 {token} 签发了两次。"
            ),
        });
        return (text, Tone::Good);
    }
    if let lost @ 1.. = monitor.lost_updates {
        let s = plural(lost);
        return (
            say!(lang, "The counter has lost {lost} update{s}.", "计数器丢失了 {lost} 次更新。"),
            Tone::Bad,
        );
    }
    match monitor.believers.first().and_then(|id| Some(workers::loss(moment, id)?.sentence(moment, id))) {
        Some(text) => (text, Tone::Bad),
        None => (late_write(moment).unwrap_or_else(|| ownership(moment)), Tone::Plain),
    }
}

/// The storage's last write or rejection, unless a critical section has begun since.
fn last_access(moment: &Moment) -> Option<(NodeId, Event)> {
    let history = &moment.cluster.monitor().history;
    let &(at_us, worker, event) = history
        .events
        .iter()
        .rfind(|(.., event)| matches!(event, Event::Stored { .. } | Event::Rejected { .. }))?;
    let mut periods = history.closed.iter().chain(&history.open);
    periods
        .all(|period| period.state != State::Believes || period.from_us <= at_us)
        .then_some((worker, event))
}

fn late_write(moment: &Moment) -> Option<String> {
    let phase = |id| Some(moment.cluster.node(id)?.worker()?.phase);
    let worker = moment.node_ids().find(|id| phase(*id) == Some(Phase::Unconfirmed))?;
    Some(about(moment, worker, |worker| {
        say!(
            moment.lang,
            "{worker} noticed the timeout only after sending its write.",
            "{worker} 发出写入后才发现锁已过期。"
        )
    }))
}

fn ownership(moment: &Moment) -> String {
    let lang = moment.lang;
    let monitor = moment.cluster.monitor();
    let Some(holder) = monitor.holder else {
        return say!(lang, "No worker holds the lock.", "没有工作节点持有锁。");
    };
    let worker = moment.cluster.node(holder).and_then(Locks::worker);
    let held = monitor.history.open.iter().find(|period| period.state == State::Holds);
    let events =
        monitor.history.events.iter().filter(|(at_us, ..)| held.is_some_and(|held| held.from_us <= *at_us));
    let woken = events.clone().filter(|(.., event)| *event == Event::Woken).count();
    let has_crashed =
        worker.is_none() || events.clone().any(|(_, id, event)| *id == holder && *event == Event::Crashed);
    about(moment, holder, |holder| {
        if has_crashed {
            say!(lang, "{holder} crashed and left its lock behind.", "{holder} 崩溃后，它的锁没有释放。")
        } else if !worker.is_some_and(|worker| worker.believes() || worker.is_waiting()) {
            say!(lang, "{holder} is no longer using the lock it owns.", "{holder} 已不再用锁，但锁仍属于它。")
        } else if woken > 0 && moment.options().workers > 2 {
            let s = plural(woken);
            say!(
                lang,
                "{holder} has the lock, after {woken} wake-up{s}.",
                "锁交给了 {holder}，唤醒了 {woken} 次。"
            )
        } else if worker.is_some_and(Worker::believes) {
            say!(lang, "Only {holder} holds the lock.", "只有 {holder} 持有锁。")
        } else {
            say!(lang, "The lock is granted to {holder}.", "锁已授予 {holder}。")
        }
    })
}
