//! The most important fact about the queue: harm first, then what holds records up, and then their progress.

use lamplight_scene::model::Tone;
use lamplight_scene::names::{Names, sentence};
use lamplight_scene::{Lang, say, word};

use super::group;
use super::partition::{Misplacement, Shown};
use crate::protocol::{Acks, Item};

pub(super) fn of(shown: &Shown<'_>) -> (String, Tone) {
    let harm = harm(shown);
    let text = sentence(shown.moment.names(), &|names| {
        let fact = harm.clone().or_else(|| outage(shown, names)).or_else(|| stalled_member(shown, names));
        let mut text = fact.unwrap_or_else(|| progress(shown));
        // A name starts with a delimiter, so its case is left to `sentence`.
        if let Some(initial) = text.get_mut(..1).filter(|_| shown.lang == Lang::En) {
            initial.make_ascii_uppercase();
        }
        say!(shown.lang, "{text}.", "{text}。")
    });
    (text, if harm.is_some() { Tone::Bad } else { Tone::Plain })
}

/// The subject and verb for this many records. It has their names if they are few and all known.
fn records_are(count: u64, known: impl Iterator<Item = Item>, lang: Lang) -> String {
    match (count, Vec::from_iter(known.take(3)).as_slice()) {
        (1, [only]) => say!(lang, "record {only} is", "记录 {only} "),
        (2, [first, second]) if first != second => {
            say!(lang, "records {first} and {second} are", "记录 {first} 和 {second} ")
        }
        (1, _) => say!(lang, "a record is", "1 条记录"),
        _ => say!(lang, "{count} records are", "{count} 条记录"),
    }
}

/// The two worst anomalies, or the only one and what has limited it.
fn harm(shown: &Shown<'_>) -> Option<String> {
    let lang = shown.lang;
    let monitor = shown.cluster.monitor();
    let counts = monitor.anomalies();
    let log = shown.committed()?;
    let misplaced = |how| {
        let offsets = shown.offsets().filter(|offset| shown.misplacement(log, *offset) == Some(how));
        offsets.filter_map(|offset| Some(log.get(offset)?.item)).collect()
    };
    let processed = |matches: fn(u8) -> bool| {
        let records = shown.offsets().filter_map(|offset| shown.processed(offset));
        records.filter(|(_, times)| matches(*times)).map(|(entry, _)| entry.item).collect()
    };
    let anomalies = [
        (counts.lost, Vec::from_iter(shown.lost()), word!(lang, "lost", "已丢失")),
        (counts.skipped, processed(|times| times == 0), word!(lang, "skipped", "被跳过")),
        (counts.reordered, misplaced(Misplacement::Late), word!(lang, "out of order", "乱序")),
        (counts.duplicated, misplaced(Misplacement::Duplicate), word!(lang, "duplicated", "被重复写入")),
        (counts.reprocessed, processed(|times| times > 1), word!(lang, "processed again", "被重复处理")),
    ];
    let mut clauses = anomalies.into_iter().filter(|(count, ..)| *count > 0).map(|(count, items, what)| {
        say!(lang, "{} {what}", "{}{what}", records_are(count, items.into_iter(), lang))
    });
    let first = clauses.next()?;
    Some(match clauses.next() {
        Some(second) => say!(lang, "{first}; {second}", "{first}，{second}"),
        None if monitor.rewinds > 0 => {
            say!(lang, "{first}, and a consumer has rewound", "{first}，消费者已回退")
        }
        None if counts.lost > 0 && shown.options.acks == Acks::One => {
            say!(lang, "{first}; acks=1 waited only for the leader", "{first}；acks=1 只等领导者写入就确认")
        }
        None if counts.lost > 0 => {
            say!(lang, "{first} despite being {}", "{first}（此前{}）", promise(shown))
        }
        None if monitor.fenced_commits > 0 => {
            say!(lang, "{first}, but a zombie was fenced", "{first}，但僵尸消费者已被隔离")
        }
        None => first,
    })
}

/// With `acks=all`, a record can be committed and lost without an acknowledgment.
fn promise(shown: &Shown<'_>) -> &'static str {
    match shown.options.acks {
        Acks::Zero => word!(shown.lang, "sent", "已发送"),
        Acks::All if !shown.options.break_rules.acknowledge_before_commit => {
            word!(shown.lang, "committed", "已提交")
        }
        Acks::One | Acks::All => word!(shown.lang, "acknowledged", "已确认"),
    }
}

fn outage(shown: &Shown<'_>, names: &dyn Names) -> Option<String> {
    let lang = shown.lang;
    let partition = match shown.options.partitions {
        1 => say!(lang, "the partition", "分区"),
        _ => say!(lang, "partition p{}", "p{} 分区", shown.number),
    };
    let Some(node) = shown.state.leader else {
        return Some(say!(lang, "{partition} has no leader", "{partition}没有领导者"));
    };
    let leader = names.of(node);
    // A broker that has not booted yet is not down.
    if shown.cluster.node(node).is_none() && shown.cluster.now_us() > 0 {
        return Some(say!(lang, "{leader}, the leader, is down", "领导者 {leader} 已宕机"));
    }
    if shown.leader().is_none() && !shown.moment.shows("roles") {
        return Some(say!(lang, "{leader} is not ready yet", "{leader} 尚未就绪"));
    }
    if shown.leader().is_none() {
        return Some(say!(
            lang,
            "{leader} is named leader, but has not taken over",
            "{leader} 已被指定为领导者，但尚未接手"
        ));
    }
    let shortage = match shown.state.isr.len() {
        count if count < shown.options.min_insync_replicas => {
            say!(lang, "too few replicas are in sync", "同步副本不足")
        }
        1 if shown.options.replication_factor > 1 => {
            say!(lang, "only {leader} is in sync", "同步副本只剩 {leader}")
        }
        _ => return None,
    };
    let Some(log) = shown.committed().filter(|log| log.end() > 0) else { return Some(shortage) };
    let records = records_are(log.end(), log.iter_from(0).map(|entry| entry.item), lang);
    Some(say!(lang, "{records} committed, but {shortage}", "{records}已提交，但{shortage}"))
}

fn stalled_member(shown: &Shown<'_>, names: &dyn Names) -> Option<String> {
    let lang = shown.lang;
    group::members(shown).find_map(|(node, consumer)| {
        let name = names.of(node);
        if group::is_zombie(shown, consumer?) {
            return Some(say!(
                lang,
                "{name} does not know that it was replaced",
                "{name} 不知道自己已被取代"
            ));
        }
        consumer?
            .is_stopped()
            .then(|| say!(lang, "{name} waits for an operator's seek", "{name} 在等待运维人员执行 seek"))
    })
}

fn progress(shown: &Shown<'_>) -> String {
    let lang = shown.lang;
    let monitor = shown.cluster.monitor();
    let shows_commits = shown.moment.shows("watermark");
    let end = shown.committed().map_or(0, |log| log.end());
    if let Some(leader) = shown.leader().filter(|leader| leader.log.end() > end) {
        let records = records_are(leader.log.end() - end, leader.log.iter_from(end).map(|it| it.item), lang);
        return match shows_commits {
            true => say!(lang, "{records} appended, but not yet committed", "{records}已追加，但尚未提交"),
            false => say!(lang, "{records} in the leader's log", "{records}已写入领导者的日志"),
        };
    }
    let committed = monitor.committed();
    let unread = committed.saturating_sub(monitor.processed());
    let items = monitor.partitions.iter().flat_map(|(ledger, deliveries)| {
        let start = if unread > 0 { deliveries.counts.end() } else { 0 };
        ledger.committed.iter_from(start).map(|entry| entry.item)
    });
    let records = records_are(if unread > 0 { unread } else { committed }, items, lang);
    let stored = if shows_commits {
        word!(lang, "committed", "已提交")
    } else {
        word!(lang, "stored", "已写入")
    };
    match (shown.options.consumers, unread) {
        _ if committed == 0 => say!(lang, "no record is {stored} yet", "还没有{stored}的记录"),
        (0, _) if monitor.deduplications > 0 => {
            say!(lang, "{records} committed only once, despite a retry", "虽有重试，{records}只提交了一次")
        }
        (0, _) => say!(lang, "{records} {stored}", "{records}{stored}"),
        (_, 0) => say!(lang, "{records} {stored} and processed", "{records}{stored}并处理完毕"),
        _ => say!(lang, "{records} {stored}, but not yet processed", "{records}{stored}，但尚未处理"),
    }
}
