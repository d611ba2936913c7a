//! Sentences about broken rules and violations that both kinds of Paxos share.

use lamplight_protocol::NodeId;
use lamplight_scene::{Lang, say};

use crate::protocol::Ballot;

/// A node that trusts a corrupt disk gives the same reason as one whose disk is empty. That one is still quarantined,
/// unless it `trusts_empty_disks`.
pub(super) fn disk_trusted(node: NodeId, trusts_empty_disks: bool, lang: Lang) -> String {
    if trusts_empty_disks {
        say!(
            lang,
            "{node} has lost data on its disk and may have forgotten a promise, but it is not quarantined.",
            "{node} 丢失了磁盘数据，其中可能含有承诺，却没有被隔离停用。"
        )
    } else {
        say!(
            lang,
            "{node} has lost data on its disk and may have forgotten a promise.",
            "{node} 丢失了磁盘数据，其中可能含有承诺。"
        )
    }
}

pub(super) fn ballot_not_awaited(node: NodeId, ballot: Ballot, lang: Lang) -> String {
    say!(
        lang,
        "{node} starts ballot {ballot} and sends Prepare without waiting for fsync.",
        "{node} 选用提案编号 {ballot}，不等待 fsync 就发送 Prepare。"
    )
}

pub(super) fn promises_of_any_ballot(
    node: NodeId,
    ballot: Ballot,
    (count, needed): (u16, u16),
    lang: Lang,
) -> String {
    say!(
        lang,
        "{node} counts {count} of the {needed} promises it needs for ballot {ballot}, including any for its earlier ballots.",
        "{node} 为提案编号 {ballot} 统计到 {count} 个承诺，需要 {needed} 个；针对它较早编号的承诺也计算在内。"
    )
}

/// Accepting a ballot binds an acceptor as a promise does, and the monitor does not record which of the two it saw.
pub(super) fn promise_not_kept(node: NodeId, promised: Ballot, now: Option<Ballot>, lang: Lang) -> String {
    match now {
        None => say!(
            lang,
            "{node} promised or accepted ballot {promised}, but now holds no promise.",
            "{node} 曾承诺或接受提案编号 {promised}，现在却不持有任何承诺。"
        ),
        Some(now) => say!(
            lang,
            "{node} promised or accepted ballot {promised}, but allows the lower ballot {now}.",
            "{node} 曾承诺或接受提案编号 {promised}，却允许更低的 {now}。"
        ),
    }
}
