//! One line on what is going right or wrong.

use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::Label;
use lamplight_scene::{Lang, say, word};

use super::workers::has_expired;
use crate::protocol::history::Event;
use crate::protocol::worker::Worker;
use crate::protocol::{Locks, Options, Rule};
use crate::scene::roles;

pub(super) fn verdict(moment: &Moment<'_, Locks>) -> (Label, Tone) {
    let (lang, options, wakeups) = (moment.lang, moment.options(), moment.cluster.monitor().wakeups);
    let (state, tone) = state(moment);
    // An update that was lost earlier stays lost.
    let tone =
        if tone == Tone::Good && moment.cluster.monitor().lost_updates > 0 { Tone::Plain } else { tone };
    let herd = match options.watch_all {
        true => say!(
            lang,
            "Every release wakes all waiters (wake-ups: {wakeups}).",
            "每次释放都唤醒所有等待者（已唤醒 {wakeups} 次）。"
        ),
        false => say!(lang, "A release wakes only the next waiter.", "每次释放只唤醒下一个等待者。"),
    };
    let label = match broken_rule(options, lang) {
        Some(rule) => {
            let bug = say!(lang, "Deliberate bug: {rule}.", "故意引入的缺陷：{rule}。");
            let tone = if tone == Tone::Good { Tone::Plain } else { tone };
            return (Label::or(say!(lang, "{state} {bug}", "{state}{bug}"), bug), tone);
        }
        None if wakeups > 0 => {
            let text = say!(lang, "{state} {herd}", "{state}{herd}");
            Label::or(text, if tone == Tone::Plain { herd } else { state })
        }
        None => state.into(),
    };
    (label, tone)
}

fn state(moment: &Moment<'_, Locks>) -> (String, Tone) {
    let (lang, monitor) = (moment.lang, moment.cluster.monitor());
    let access = monitor
        .history
        .events
        .iter()
        .rev()
        .find(|(.., event)| matches!(event, Event::Stored { .. } | Event::Rejected { .. }));
    let believer = monitor.believers.first();
    match (access.map(|(_, worker, event)| (roles::worker(*worker, lang), *event)), monitor.holder) {
        (Some((worker, Event::Stored { loses_update: true, .. })), _) => {
            let writes =
                monitor.history.events.iter().filter(|(.., event)| matches!(event, Event::Stored { .. }));
            let text = match writes
                .rev()
                .nth(1)
                .map(|(_, other, _)| roles::worker(*other, lang))
                .filter(|other| *other != worker)
            {
                Some(other) => say!(
                    lang,
                    "Lost update: {worker} overwrote {other}'s increment.",
                    "更新丢失：{worker} 覆盖了{other} 的加一。"
                ),
                None => say!(
                    lang,
                    "Lost update: {worker} overwrote an increment.",
                    "更新丢失：{worker} 覆盖了一次加一。"
                ),
            };
            (text, Tone::Bad)
        }
        (Some((worker, Event::Rejected { token, highest })), _) if token < highest => (
            say!(
                lang,
                "Fencing stopped {worker}: its token {token} is older than {highest}.",
                "防护令牌拦下了{worker}：令牌 {token} 比 {highest} 旧。"
            ),
            Tone::Good,
        ),
        (Some((worker, Event::Rejected { token, .. })), _) => (
            say!(
                lang,
                "Fencing stopped {worker}: token {token} was issued twice.",
                "防护令牌拦下了{worker}：令牌 {token} 被签发了两次。"
            ),
            Tone::Good,
        ),
        _ if monitor.believers.len() > 1 => (
            say!(
                lang,
                "{} workers believe they hold the lock.",
                "{} 个工作节点都自认持有锁。",
                monitor.believers.len()
            ),
            Tone::Bad,
        ),
        (_, holder) if believer.is_some() && believer != holder => (
            say!(lang, "A worker wrongly believes it holds the lock.", "有工作节点误以为自己持有锁。"),
            Tone::Bad,
        ),
        (_, Some(holder)) if believer.is_some() && has_expired(moment, holder) => (
            say!(lang, "The lock of {} has expired.", "{} 的锁已过期。", roles::worker(holder, lang)),
            Tone::Bad,
        ),
        (_, Some(holder)) if believer.is_some() => (
            say!(lang, "Only {} is using the lock.", "只有{} 在使用锁。", roles::worker(holder, lang)),
            Tone::Good,
        ),
        (_, Some(holder))
            if moment.cluster.node(holder).and_then(Locks::worker).is_some_and(Worker::is_waiting) =>
        {
            (
                say!(
                    lang,
                    "The lock has passed to {}, which does not know it yet.",
                    "锁已交给{}，但它尚未得知。",
                    roles::worker(holder, lang)
                ),
                Tone::Plain,
            )
        }
        (_, Some(holder)) => (
            say!(
                lang,
                "The lock belongs to {}, which is not using it.",
                "锁属于{}，但它没有在使用。",
                roles::worker(holder, lang)
            ),
            Tone::Plain,
        ),
        (_, None) => (say!(lang, "The lock is free.", "锁空闲。"), Tone::Plain),
    }
}

/// The first rule that is broken on purpose, in a few words.
fn broken_rule(options: &Options, lang: Lang) -> Option<&'static str> {
    let rules = [
        (Rule::ReleaseBeforeWork, word!(lang, "unlock before the work", "工作前就释放锁")),
        (
            Rule::CheckThenSet,
            word!(
                lang,
                "the lock is checked (GET) and taken (SET) in two steps",
                "检查锁（GET）和加锁（SET）分成两步"
            ),
        ),
        (Rule::SetWithoutNx, word!(lang, "SET overwrites a held lock", "SET 会覆盖已被持有的锁")),
        (Rule::SetWithoutExpiry, word!(lang, "the lock never expires", "锁永不过期")),
        (Rule::DeleteWithoutCompare, word!(lang, "DEL ignores the owner", "DEL 不检查持有者")),
        (Rule::IgnoreValidity, word!(lang, "workers ignore the expiry", "工作节点忽略有效期")),
        (Rule::RestartWithoutDelay, word!(lang, "no delay after a restart", "重启后没有延迟")),
        (Rule::IgnoreTokens, word!(lang, "storage ignores tokens", "存储忽略令牌")),
        (Rule::FenceWritesOnly, word!(lang, "reads are not fenced", "读取不检查令牌")),
        (Rule::AcceptReusedToken, word!(lang, "a token can be reused", "令牌可被重用")),
        (Rule::AcknowledgeBeforeSync, word!(lang, "storage replies before fsync", "存储在 fsync 前响应")),
    ];
    rules.into_iter().find(|(rule, _)| options.break_rules.breaks(*rule)).map(|(_, text)| text)
}
