//! A broker as its log, with a note on how that log differs from what it should be.

use lamplight_protocol::NodeId;
use lamplight_scene::lang::plural;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Fill, Label, Lane, Pointer, PointerShape, Tile};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use super::partition::Shown;
use super::{Note, listed, note};
use crate::protocol::broker::Replica;

use crate::protocol::{Acks, Append, Item};
use crate::scene::roles;

pub(super) fn lane(shown: &Shown<'_>, node: NodeId, labels_pointers: bool) -> Lane {
    let lang = shown.lang;
    let lane =
        Lane { labels_pointers, ..Lane::new(Some(Address::Node(node)), roles::broker(node), Vec::new()) };
    let Some(replica) = shown.replica(node) else {
        return lane.note(word!(lang, "no replica", "没有副本"), Tone::Plain);
    };
    let high_watermark = replica.high_watermark;
    let is_leader = shown.leader().is_some() && shown.state.leader == Some(node);
    let label = match is_leader {
        true => Label::or(say!(lang, "high watermark {high_watermark}", "高水位 {high_watermark}"), ""),
        false => Label::default(),
    };
    let line = |after| Pointer::new(after, PointerShape::Line, Tone::Plain, label);
    let (status, tone) = status(shown, node, replica);
    let empty = |offset| {
        let tile = Tile::new(Label::or(word!(lang, "empty", "空"), ""), Fill::Bare, Tone::Plain);
        (offset == 0 && replica.log.end() == 0).then_some(tile)
    };
    let tile = |offset| {
        tile(shown, replica, offset, is_leader)
            .or_else(|| lost_tile(shown, node, offset))
            .or_else(|| empty(offset))
    };
    let tiles: Vec<_> = shown.offsets().map(tile).collect();
    let (remark, remark_tone) = if is_leader {
        leader_note(shown, replica)
    } else {
        loss_note(shown, node, replica).unwrap_or_else(|| follower_note(shown, node, replica))
    };
    Lane {
        tiles,
        on_disk: shown.columns_before(replica.flushed),
        pointers: Vec::from_iter(shown.column(high_watermark).map(line)),
        ..lane.status(status, tone).note(remark, remark_tone)
    }
}

/// A record is red only in a row whose note says why.
fn tile(shown: &Shown<'_>, replica: &Replica, offset: u64, is_leader: bool) -> Option<Tile> {
    let entry = replica.log.get(offset)?;
    let (item, epoch) = (entry.item, entry.epoch);
    let fill = if offset < replica.high_watermark { Fill::Filled } else { Fill::Outlined };
    let is_harmful =
        diverges(shown, replica, offset) || (is_leader && misplacement(shown, replica, offset).is_some());
    let hint = say!(
        shown.lang,
        "offset {offset}: record {item}, epoch {epoch}",
        "位移 {offset}：记录 {item}，纪元 {epoch}"
    );
    let hint = match shown.options.idempotent {
        true => say!(shown.lang, "{hint}, sequence {}", "{hint}，序列号 {}", item.sequence),
        false => hint,
    };
    let tone = if is_harmful { Tone::Bad } else { Tone::Era(epoch.into()) };
    // Producers are idempotent by default, so the numbers are left out until a broker has needed them.
    let text = match shown.cluster.monitor().deduplications {
        0 => Label::from(item.to_string()),
        _ => Label::or(format!("{item} #{}", item.sequence), item.to_string()),
    };
    Some(Tile::new(text, fill, tone).corner(format!("e{epoch}")).hint(hint))
}

/// A lost record in the place where this broker had appended it.
fn lost_tile(shown: &Shown<'_>, node: NodeId, offset: u64) -> Option<Tile> {
    let lang = shown.lang;
    let item = shown.lost_places().find(|place| place.broker == node && place.offset == offset)?.item;
    let hint = say!(
        lang,
        "offset {offset} held record {item}, which is lost",
        "位移 {offset} 曾是记录 {item}，它已丢失"
    );
    Some(
        Tile::new(item.to_string(), Fill::Outlined, Tone::Bad).corner(word!(lang, "lost", "丢失")).hint(hint),
    )
}

/// Names the lost records that this broker appended and no longer has.
fn loss_note(shown: &Shown<'_>, node: NodeId, replica: &Replica) -> Option<Note> {
    let lang = shown.lang;
    let gone =
        shown.lost_places().filter(|place| place.broker == node && replica.log.get(place.offset).is_none());
    let items = listed(gone.map(|place| place.item), lang)?;
    Some(note(
        say!(lang, "had {items} as leader; now gone", "任领导者时曾有 {items}，现在已没有"),
        say!(lang, "had {items}", "曾有 {items}"),
        Tone::Bad,
    ))
}

fn diverges(shown: &Shown<'_>, replica: &Replica, offset: u64) -> bool {
    shown.leader().is_some_and(|leader| leader.log.get(offset) != replica.log.get(offset))
}

/// Whether a record in view differs from the leader's.
fn has_diverged(shown: &Shown<'_>, replica: &Replica) -> bool {
    shown.offsets().any(|offset| replica.log.get(offset).is_some() && diverges(shown, replica, offset))
}

enum Misplacement {
    Duplicate(Item),
    Late { item: Item, after: Item },
}

/// Compares a record with the same producer's earlier records in view.
fn misplacement(shown: &Shown<'_>, replica: &Replica, offset: u64) -> Option<Misplacement> {
    let item = replica.log.get(offset)?.item;
    let mut earlier =
        (shown.offsets().start..offset).filter_map(|offset| Some(replica.log.get(offset)?.item));
    if earlier.clone().any(|other| other == item) {
        return Some(Misplacement::Duplicate(item));
    }
    let after = earlier.find(|other| other.producer == item.producer && other.sequence > item.sequence)?;
    Some(Misplacement::Late { item, after })
}

fn status(shown: &Shown<'_>, node: NodeId, replica: &Replica) -> Note {
    let lang = shown.lang;
    let is_registered = shown.cluster.node(node).and_then(|it| it.broker()?.epoch).is_some();
    let (text, tone) = if shown.cluster.node(node).is_none() {
        (word!(lang, "not running", "未运行"), Tone::Absent)
    } else if replica.is_leader() && replica.state.leader_epoch == shown.state.leader_epoch {
        (word!(lang, "leader", "领导者"), Tone::Leader)
    } else if replica.is_leader() {
        return (
            Label::or(word!(lang, "stale leader", "过期的领导者"), word!(lang, "stale", "过期")),
            Tone::Bad,
        );
    } else if !is_registered {
        (word!(lang, "starting", "启动中"), Tone::Plain)
    } else if shown.state.leader == Some(node) {
        (word!(lang, "elected", "已当选"), Tone::Good)
    } else if shown.state.isr.contains(node) && has_diverged(shown, replica) {
        let text = word!(lang, "counts as in sync", "被当作同步");
        return (Label::or(text, word!(lang, "follower", "跟随者")), Tone::Bad);
    } else if shown.state.isr.contains(node) {
        let text = word!(lang, "in-sync follower", "同步的跟随者");
        return (Label::or(text, word!(lang, "in sync", "同步")), Tone::Good);
    } else {
        (word!(lang, "out of sync", "未同步"), Tone::Plain)
    };
    (text.into(), tone)
}

fn leader_note(shown: &Shown<'_>, replica: &Replica) -> Note {
    let (options, lang) = (shown.options, shown.lang);
    if let Some(lost) = listed(shown.lost(), lang) {
        let replaced =
            shown.lost_places().find_map(|place| Some((place, replica.log.get(place.offset)?.item)));
        let text = match replaced {
            Some((Append { item, offset, .. }, other)) => say!(
                lang,
                "lacks “{item}”: offset {offset} holds “{other}” instead",
                "缺少 {item}：位移 {offset} 处是 {other}"
            ),
            None => say!(lang, "leads without {lost}", "作为领导者却没有 {lost}"),
        };
        return note(text, say!(lang, "lacks {lost}", "缺少 {lost}"), Tone::Bad);
    }
    // The latest comes first, so that an earlier one does not hide it.
    match shown.offsets().rev().find_map(|offset| misplacement(shown, replica, offset)) {
        Some(Misplacement::Duplicate(item)) => {
            return note(
                say!(lang, "duplicate: “{item}” was appended again", "重复：{item} 被再次追加"),
                say!(lang, "duplicate {item}", "{item} 重复"),
                Tone::Bad,
            );
        }
        Some(Misplacement::Late { item, after }) => {
            return note(
                say!(
                    lang,
                    "out of order: “{item}” was sent before “{after}”",
                    "乱序：{item} 先于 {after} 发出"
                ),
                say!(lang, "“{item}” out of order", "{item} 乱序"),
                Tone::Bad,
            );
        }
        None => {}
    }
    let (in_sync, needed) = (replica.state.isr.len(), options.min_insync_replicas);
    if in_sync < needed && options.acks == Acks::All {
        return note(
            say!(
                lang,
                "refuses writes: {in_sync} in sync, {needed} required",
                "拒绝写入：{in_sync} 个同步，需要 {needed} 个"
            ),
            say!(lang, "refuses writes", "拒绝写入"),
            Tone::Bad,
        );
    }
    if in_sync < needed
        && !options.break_rules.commit_below_min_isr
        && replica.high_watermark < replica.log.end()
    {
        return note(
            say!(
                lang,
                "cannot commit: {in_sync} in sync, {needed} required",
                "无法提交：{in_sync} 个同步，需要 {needed} 个"
            ),
            say!(lang, "cannot commit", "无法提交"),
            Tone::Bad,
        );
    }
    let uncommitted = replica.log.iter_from(replica.high_watermark).map(|entry| entry.item);
    if let Some(items) = listed(uncommitted, lang) {
        // Without `acks=all`, only the commit waits, and the producer does not.
        let text = match options.acks {
            Acks::All => {
                say!(lang, "waits for in-sync replicas to fetch {items}", "等待同步副本拉取 {items}")
            }
            _ => say!(lang, "commit of {items} awaits in-sync copies", "同步副本拉取后才提交 {items}"),
        };
        return note(text, say!(lang, "awaits copies", "等待复制"), Tone::Plain);
    }
    let retries = shown.cluster.monitor().deduplications;
    if retries > 0 && options.partitions == 1 {
        return note(
            say!(
                lang,
                "retries recognized, not appended again: {retries}",
                "已识别、未重复追加的重试：{retries}"
            ),
            say!(lang, "repeats seen: {retries}", "已去重 {retries} 次"),
            Tone::Good,
        );
    }
    if in_sync == 1 && options.replication_factor > 1 {
        return note(
            say!(lang, "the only in-sync replica", "唯一的同步副本"),
            say!(lang, "only one in sync", "唯一同步"),
            Tone::Plain,
        );
    }
    if replica.log.end() == 0 {
        return (Label::default(), Tone::Plain);
    }
    note(
        say!(lang, "all committed and readable", "都已提交，消费者可以读取"),
        say!(lang, "all committed", "都已提交"),
        Tone::Plain,
    )
}

fn follower_note(shown: &Shown<'_>, node: NodeId, replica: &Replica) -> Note {
    let (rules, lang) = (&shown.options.break_rules, shown.lang);
    let Some(leader) = shown.leader() else { return leaderless_note(shown, node, replica) };
    let divergent = shown.offsets().filter(|offset| diverges(shown, replica, *offset));
    if let Some(items) = listed(divergent.filter_map(|offset| Some(replica.log.get(offset)?.item)), lang) {
        // With these rules broken, a follower may never notice.
        if rules.ignore_epoch_gaps || rules.truncate_to_high_watermark {
            return note(
                say!(lang, "diverges from the leader's log at {items}", "在 {items} 处与领导者的日志有分歧"),
                say!(lang, "diverged", "有分歧"),
                Tone::Bad,
            );
        }
        return note(
            say!(lang, "{items} will be truncated to match the leader", "{items} 将被截断，以与领导者一致"),
            say!(lang, "will be truncated", "将被截断"),
            Tone::Bad,
        );
    }
    if let Some(note) = undetected_crash(shown, node) {
        return note;
    }
    match leader.log.end().saturating_sub(replica.log.end()) {
        0 if leader.log.end() == 0 => (Label::default(), Tone::Plain),
        0 => note(
            say!(lang, "matches the leader", "与领导者一致"),
            say!(lang, "up to date", "已追上"),
            Tone::Plain,
        ),
        behind => note(
            say!(lang, "{behind} record{} behind", "落后 {behind} 条记录{:.0}", plural(behind)),
            say!(lang, "{behind} behind", "落后 {behind} 条"),
            Tone::Plain,
        ),
    }
}

/// Without a leader to compare with, what matters is whether this replica would be a safe choice.
fn leaderless_note(shown: &Shown<'_>, node: NodeId, replica: &Replica) -> Note {
    let lang = shown.lang;
    let partition = shown.cluster.monitor().partitions.get(usize::from(shown.number));
    let missing = partition.into_iter().flat_map(|(ledger, _)| ledger.committed.iter_from(replica.log.end()));
    if let Some(items) = listed(missing.map(|entry| entry.item), lang) {
        return note(
            say!(lang, "lacks committed {items}", "缺少已提交的 {items}"),
            say!(lang, "lacks {items}", "缺少 {items}"),
            Tone::Bad,
        );
    }
    if shown.state.elr.contains(node) {
        return note(
            say!(lang, "still eligible to lead", "仍有资格当选"),
            say!(lang, "eligible", "有资格"),
            Tone::Plain,
        );
    }
    undetected_crash(shown, node).unwrap_or((Label::default(), Tone::Plain))
}

/// The status of a crashed broker is `crashed`, so its note says whether it is still in the ISR.
fn undetected_crash(shown: &Shown<'_>, node: NodeId) -> Option<Note> {
    let lang = shown.lang;
    (shown.cluster.node(node).is_none() && shown.state.isr.contains(node)).then(|| {
        note(
            say!(lang, "the controller still lists it as in sync", "控制器仍把它列为同步副本"),
            say!(lang, "listed as in sync", "仍列为同步"),
            Tone::Plain,
        )
    })
}
