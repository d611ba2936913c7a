//! Published ZooKeeper bugs, and a forgotten promise. Each runs twice under the same faults: with its rule kept, and with it broken.

use lamplight_scene::scenario::Preset;
use lamplight_scene::word;
use lamplight_sim::{Address, DiskOptions, Intervention};

use super::{Act, Setup, absent, at, command, crash, create, ensemble, get, node, preset, restart, set};
use crate::protocol::{Request, Rule, Zab};

pub(super) fn presets() -> [Preset<Zab>; 14] {
    [
        preset(
            "early-ack",
            |l| word!(l, "fsync, then acknowledge NEWLEADER", "先 fsync，再确认 NEWLEADER"),
            |l| {
                word!(
                    l,
                    "n2 crashes before the leader's history is durable. It has not acknowledged NEWLEADER, so 1:2 was never committed and may be lost.",
                    "领导者的历史尚未持久化，n2 就崩溃了。它还没有确认 NEWLEADER，所以 1:2 从未提交，丢失也无妨。"
                )
            },
            early_ack,
        ),
        preset(
            "early-ack-broken",
            |l| word!(l, "ZOOKEEPER-4646: an early acknowledgement", "ZOOKEEPER-4646：过早的确认"),
            |l| {
                word!(
                    l,
                    "n2 acknowledges NEWLEADER before its fsync, and n3 commits 1:2. Both crash, and the next leader lacks the committed transaction.",
                    "n2 在 fsync 之前确认 NEWLEADER，n3 于是提交 1:2。两者崩溃后，下一任领导者缺少这个已提交的事务。"
                )
            },
            || broken(early_ack(), Rule::AckNewleaderBeforeFsync),
        ),
        preset(
            "epoch-first",
            |l| word!(l, "History first, then currentEpoch", "先写历史，再写 currentEpoch"),
            |l| {
                word!(
                    l,
                    "n2 writes the leader's history before currentEpoch. It wins the next election with the higher epoch, and it has 1:2.",
                    "n2 先写领导者的历史，再写 currentEpoch。它凭更大的纪元赢得下一次选举，并且持有 1:2。"
                )
            },
            epoch_first,
        ),
        preset(
            "epoch-first-broken",
            |l| word!(l, "ZOOKEEPER-4643: an epoch without its history", "ZOOKEEPER-4643：有纪元而无历史"),
            |l| {
                word!(
                    l,
                    "n2 crashes with currentEpoch 2 on disk, but without 1:2. It wins the next election and truncates the committed 1:2 from n1.",
                    "n2 崩溃时磁盘上有 currentEpoch 2，却没有 1:2。它赢得下一次选举，并截断了 n1 上已提交的 1:2。"
                )
            },
            || broken(epoch_first(), Rule::EpochBeforeHistory),
        ),
        preset(
            "late-joiner",
            |l| word!(l, "An old leader rejoins", "旧领导者重新加入"),
            |l| {
                word!(
                    l,
                    "Only n3 logged 1:2, and the others have moved on. When n3 returns, the new leader sends TRUNC before the transactions that it missed.",
                    "只有 n3 记录了 1:2，其他服务器已继续前进。n3 回来时，新领导者先发送 TRUNC，再补上它错过的事务。"
                )
            },
            late_joiner,
        ),
        preset(
            "late-joiner-broken",
            |l| word!(l, "ZOOKEEPER-1154: a missing TRUNC", "ZOOKEEPER-1154：缺少 TRUNC"),
            |l| {
                word!(
                    l,
                    "n3's last zxid is lower than the leader's, so it gets only DIFF. It keeps the uncommitted 1:2, and /b exists on n3 alone.",
                    "n3 最后的 zxid 比领导者的小，因此只收到 DIFF。它保留了未提交的 1:2，于是只有 n3 上存在 /b。"
                )
            },
            || broken(late_joiner(), Rule::SkipTruncation),
        ),
        preset(
            "log-hole",
            |l| word!(l, "History passes from leader to leader", "历史在领导者之间传递"),
            |l| {
                word!(
                    l,
                    "n2 receives 1:2 and 1:3 by DIFF. When it becomes leader, it passes them on to n1.",
                    "n2 通过 DIFF 得到 1:2 和 1:3。它成为领导者后，又把它们传给 n1。"
                )
            },
            log_hole,
        ),
        preset(
            "log-hole-broken",
            |l| word!(l, "ZOOKEEPER-4925: a hole in the committed log", "ZOOKEEPER-4925：已提交日志中的空洞"),
            |l| {
                word!(
                    l,
                    "n2 applies 1:2 and 1:3, but leaves them out of the log that DIFF is made of. As leader, it never sends them to n1.",
                    "n2 应用了 1:2 和 1:3，却没有把它们放进用于 DIFF 的日志。成为领导者后，它不会把它们发给 n1。"
                )
            },
            || broken(log_hole(), Rule::HoleInCommittedLog),
        ),
        preset(
            "stale-sync",
            |l| word!(l, "sync through a quorum", "经多数派确认的 sync"),
            |l| {
                word!(
                    l,
                    "n1 wakes from a pause and still believes that it leads. It cannot commit app 1's sync, so app 1 moves to another server and reads the new value.",
                    "n1 从暂停中恢复，仍以为自己是领导者。它无法提交应用 1 的 sync，应用 1 于是改连另一台服务器，读到新值。"
                )
            },
            stale_sync,
        ),
        preset(
            "stale-sync-broken",
            |l| word!(l, "ZOOKEEPER-1675: a stale read after sync", "ZOOKEEPER-1675：sync 之后的陈旧读"),
            |l| {
                word!(
                    l,
                    "n1 wakes from a pause and answers app 1's sync without asking a quorum. App 1 then misses a write that has already completed.",
                    "n1 从暂停中恢复，未经多数派确认就响应应用 1 的 sync。应用 1 随后读不到一次早已完成的写入。"
                )
            },
            || broken(stale_sync(), Rule::SyncWithoutQuorum),
        ),
        preset(
            "committed-log",
            |l| word!(l, "DIFF comes from committedLog", "DIFF 来自 committedLog"),
            |l| {
                word!(
                    l,
                    "n2 adds every transaction that it applies to its committedLog, including 1:2 and 1:3 from synchronization. As leader, it sends them all to n1.",
                    "n2 把应用的每个事务都加入 committedLog，包括同步得到的 1:2 和 1:3。成为领导者后，它把这些事务全部发给 n1。"
                )
            },
            committed_log,
        ),
        preset(
            "committed-log-broken",
            |l| {
                word!(
                    l,
                    "ZOOKEEPER-4925: committedLog skips transactions",
                    "ZOOKEEPER-4925：committedLog 漏掉事务"
                )
            },
            |l| {
                word!(
                    l,
                    "n2 applies 1:2 and 1:3 during synchronization, but its committedLog jumps from 1:1 to 2:1. As leader, it passes this hole on to n1.",
                    "n2 在同步期间应用了 1:2 和 1:3，但它的 committedLog 从 1:1 直接跳到 2:1。成为领导者后，它把这个空洞传给了 n1。"
                )
            },
            || broken(committed_log(), Rule::HoleInCommittedLog),
        ),
        preset(
            "accepted-epoch",
            |l| word!(l, "A promise survives a crash", "承诺在崩溃后依然有效"),
            |l| {
                word!(
                    l,
                    "n2 promises epoch 2 to n3, and both crash. n2 finds acceptedEpoch 2 on its disk, so it leads epoch 3.",
                    "n2 向 n3 承诺纪元 2，随后两者都崩溃。n2 从磁盘读到 acceptedEpoch 2，因此它当选后使用纪元 3。"
                )
            },
            accepted_epoch,
        ),
        preset(
            "accepted-epoch-broken",
            |l| word!(l, "A forgotten acceptedEpoch", "被遗忘的 acceptedEpoch"),
            |l| {
                word!(
                    l,
                    "n2 promises epoch 2 to n3, and forgets this in a crash. It then leads epoch 2 itself, so one epoch has two leaders.",
                    "n2 向 n3 承诺纪元 2，却在崩溃后忘记了。随后它自己成为纪元 2 的领导者，于是同一纪元有了两个领导者。"
                )
            },
            || broken(accepted_epoch(), Rule::ForgetAcceptedEpoch),
        ),
    ]
}

fn broken(mut setup: Setup, rule: Rule) -> Setup {
    setup.options.break_rules.break_rule(rule.into());
    setup
}

fn fsync_takes(number: u16, ms: u64) -> Act {
    let options = DiskOptions { sync_us_min: ms * 1_000, sync_us_max: ms * 1_000 };
    Intervention::Disk { node: Some(node(number)), options }
}

/// n3 synchronizes n2, whose disk is slow, while n1 is down. Both crash at `crash_ms`, and n1 and n2 go on.
fn interrupted_synchronization(logs: &[u32], crash_ms: u64) -> Setup {
    let script = vec![
        absent(1),
        at(0, fsync_takes(2, 20)),
        at(crash_ms, crash(2)),
        at(crash_ms, crash(3)),
        at(crash_ms + 10, restart(1)),
        at(crash_ms + 10, restart(2)),
    ];
    ensemble(logs, 1, script)
}

fn early_ack() -> Setup {
    interrupted_synchronization(&[1, 1, 2], 68)
}

fn epoch_first() -> Setup {
    interrupted_synchronization(&[2, 1, 2], 76)
}

fn late_joiner() -> Setup {
    let script = vec![absent(3), at(50, command(1, create("/x", false))), at(120, restart(3))];
    let mut setup = ensemble(&[1, 1, 2], 1, script);
    // The TRUNC that ZOOKEEPER-1154 omits crosses an epoch boundary, where today's ZooKeeper sends SNAP instead.
    setup.options.snap_across_epochs = false;
    setup
}

fn log_hole() -> Setup {
    let script =
        vec![absent(1), at(55, crash(3)), at(140, restart(1)), at(205, command(1, get("/c", false)))];
    let mut setup = ensemble(&[1, 1, 3], 1, script);
    setup.options.sync_limit = 2;
    setup
}

fn committed_log() -> Setup {
    let script =
        vec![absent(1), at(50, command(2, create("/x", false))), at(110, crash(3)), at(195, restart(1))];
    let mut setup = ensemble(&[1, 1, 3], 2, script);
    setup.options.sync_limit = 2;
    setup
}

fn accepted_epoch() -> Setup {
    interrupted_synchronization(&[1, 1, 1], 68)
}

fn stale_sync() -> Setup {
    let cut = |other| Intervention::Cut {
        from: Address::Node(node(1)),
        to: Address::Node(node(other)),
        both_ways: true,
    };
    let script = vec![
        at(45, command(1, set("/a", "old"))),
        at(100, Intervention::Pause { node: node(1) }),
        at(100, cut(2)),
        at(100, cut(3)),
        at(245, command(2, set("/a", "new"))),
        at(310, Intervention::Resume { node: node(1) }),
        at(310, command(1, Request::Sync)),
        at(310, command(1, get("/a", false))),
    ];
    let mut setup = ensemble(&[1, 0, 0], 2, script);
    setup.options.sync_limit = 2;
    setup
}
