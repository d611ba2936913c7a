//! A node takes a snapshot when it is due, and the snapshot shortens its log and its file (Raft §7).

use lamplight_check::require;

use super::Verdict;
use super::turn::Turn;
use crate::protocol::{Index, Message};

/// The entries that a leader keeps, in addition to the tail, for followers that are sent a snapshot.
#[derive(Clone, Copy, Default)]
pub(super) struct Retention {
    /// It must keep the entries after this index.
    pub(super) needed_after: Option<Index>,
    /// It may keep so many applied entries.
    pub(super) entries_max: u64,
}

pub(super) fn check(turn: &Turn, retention: Retention) -> Verdict {
    let (id, before, after) = (turn.id, &turn.before, &turn.after);
    let (commit, every) = (after.commit, u64::from(turn.options.snapshot_every_entries));
    let installs = commit > before.commit && matches!(turn.message(), Some((_, Message::InstallSnapshot(_))));
    let is_due = every > 0 && commit > before.commit && commit >= before.snapshot + every;
    if !installs && !is_due {
        require!(
            (after.snapshot, after.base) == (before.snapshot, before.base),
            "{id} compacted its log at entry {commit}, although no snapshot was due",
            "{id} 在条目 {commit} 处压缩了日志，但此时还不该生成快照"
        );
        return Ok(());
    }
    let snapshot = turn.node.snapshot();
    require!(
        (after.snapshot, snapshot.last_included_term) == (commit, turn.history.term(commit))
            && snapshot.machine == *turn.node.machine(),
        "{id} should now have a snapshot of its state at entry {commit}, but does not",
        "{id} 此时应有条目 {commit} 处状态的快照，实际却没有"
    );
    let tail = if installs { 0 } else { u64::from(turn.options.log_tail_entries) };
    let most = commit.saturating_sub(tail).min(retention.needed_after.unwrap_or(commit)).max(before.base);
    let least = commit.saturating_sub(tail.max(retention.entries_max)).max(before.base);
    let base = after.base;
    require!(
        base <= most,
        "{id} discarded the entries up to {base}, but must keep those after {most}",
        "{id} 丢弃了 {base} 及之前的条目，但必须保留 {most} 之后的条目"
    );
    require!(
        base >= least,
        "{id} kept the entries after {base}, but its snapshot should discard those up to {least}",
        "{id} 保留了 {base} 之后的条目，但生成快照后应丢弃 {least} 及之前的条目"
    );
    require!(
        turn.rewrites() || !after.persists() || (turn.is_rewriting && !installs),
        "{id} did not write its snapshot up to entry {commit} to its disk",
        "{id} 没有把截至条目 {commit} 的快照写入磁盘"
    );
    Ok(())
}
