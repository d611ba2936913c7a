//! The built-in scenarios of three-phase commit.

use lamplight_protocol::NodeId;
use lamplight_scene::lang::{Caption, Lang};
use lamplight_scene::scenario::Preset;
use lamplight_scene::word;
use lamplight_sim::{ClusterSetup, Intervention, Scripted, Unsynced};

use super::{FIRST_US, Staged, ask, at, collection, crash, resources, restart, slow, steady};
use crate::protocol::three_phase::ThreePhase;
use crate::protocol::{ThreePhaseCommit, ThreePhaseOptions};

type Setup = ClusterSetup<ThreePhaseCommit>;

impl Staged for ThreePhase {
    const POINTS: &'static [(&'static str, &'static str)] = &[
        ("three-phase-commit/commit", "3 nodes committed"),
        ("three-phase-commit/where-two-phase-blocks", "n1 is down and 3 nodes aborted"),
        ("three-phase-commit/committable", "n1 is down and 3 nodes committed"),
        ("three-phase-commit/half-told", "n1 is down and 3 nodes committed"),
        ("three-phase-commit/half-told-and-gone", "n2 aborted"),
        ("three-phase-commit/partition", "violated"),
        ("three-phase-commit/late", "violated"),
        ("three-phase-commit/total-failure", "any node aborted"),
    ];

    fn presets() -> Vec<Preset<ThreePhaseCommit>> {
        vec![
            preset("commit", |l| word!(l, "A commit in three phases", "分三个阶段提交"), commit_text, commit),
            preset(
                "where-two-phase-blocks",
                |l| word!(l, "Where two-phase commit blocks", "两阶段提交会阻塞的情形"),
                where_two_phase_blocks_text,
                where_two_phase_blocks,
            ),
            preset(
                "committable",
                |l| word!(l, "Crash after pre-commit", "预提交之后崩溃"),
                committable_text,
                committable,
            ),
            preset(
                "half-told",
                |l| word!(l, "Crash while sending pre-commit", "发送预提交途中崩溃"),
                half_told_text,
                half_told,
            ),
            preset(
                "half-told-and-gone",
                |l| word!(l, "The only committable node crashes", "唯一可提交的节点崩溃"),
                half_told_and_gone_text,
                half_told_and_gone,
            ),
            preset(
                "partition",
                |l| word!(l, "A partition breaks atomicity", "网络分区破坏原子性"),
                partition_text,
                partition,
            ),
            preset("late", |l| word!(l, "A delay breaks atomicity", "消息延迟破坏原子性"), late_text, late),
            preset(
                "total-failure",
                |l| word!(l, "Total failure", "全部节点崩溃"),
                total_failure_text,
                total_failure,
            ),
        ]
    }
}

fn preset(
    name: &'static str,
    title: fn(Lang) -> &'static str,
    look_for: fn(Lang) -> &'static str,
    setup: fn() -> Setup,
) -> Preset<ThreePhaseCommit> {
    Preset { name, title: Caption::new(title), look_for, seed: 7, setup }
}

/// Ten from each of alice and bob to carol, and what is done to the cluster meanwhile.
fn with(script: Vec<Scripted<super::Act>>) -> Setup {
    let options = ThreePhaseOptions { resources: resources(4), ..ThreePhaseOptions::default() };
    let first = ask(FIRST_US, collection());
    steady(4, options, std::iter::once(first).chain(script).collect())
}

fn commit_text(lang: Lang) -> &'static str {
    word!(
        lang,
        "Between the votes and the decision, pre-commit tells each participant that all voted yes. No node commits while an operational one is uncertain.",
        "在投票与决定之间，预提交告知各参与者已全票赞成。只要还有正常运行的节点不确定，就没有节点会提交。"
    )
}

fn commit() -> Setup {
    with(Vec::new())
}

fn where_two_phase_blocks_text(lang: Lang) -> &'static str {
    word!(
        lang,
        "This coordinator crash would block two-phase commit. Here the participants elect a backup coordinator and abort.",
        "协调者此时崩溃会使两阶段提交阻塞。在这里，参与者选出备份协调者并中止事务。"
    )
}

fn where_two_phase_blocks() -> Setup {
    with(vec![crash(39_000, 0, Unsynced::Lost), restart(600_000, 0)])
}

fn committable_text(lang: Lang) -> &'static str {
    word!(
        lang,
        "The coordinator crashes after sending pre-commit. The backup coordinator finds committable participants and commits.",
        "协调者发出预提交后崩溃。备份协调者发现有参与者处于可提交状态，于是提交。"
    )
}

fn committable() -> Setup {
    with(vec![crash(46_500, 0, Unsynced::Lost), restart(600_000, 0)])
}

fn half_told_text(lang: Lang) -> &'static str {
    word!(
        lang,
        "The coordinator crashes after sending pre-commit to bank A only. Bank A takes over and sends pre-commit to bank B and bank C before it commits.",
        "协调者只向银行 A 发出预提交就崩溃了。银行 A 接管后先向银行 B 和银行 C 发送预提交，然后才提交。"
    )
}

/// The step that sends the pre-commits is at 42 ms; of its three messages the last two never left.
fn half_told() -> Setup {
    let dies = Intervention::Crash { node: NodeId(0), unsynced: Unsynced::Lost, unsent: 2 };
    with(vec![at(42_500, dies), restart(600_000, 0)])
}

fn half_told_and_gone_text(lang: Lang) -> &'static str {
    word!(
        lang,
        "Only bank A receives pre-commit, and then it crashes too. Bank B and bank C are uncertain, so they abort. After recovering, bank A adopts their decision.",
        "只有银行 A 收到预提交，随后它也崩溃了。银行 B 和银行 C 都不确定，于是中止。银行 A 恢复后采用它们的决定。"
    )
}

fn half_told_and_gone() -> Setup {
    let dies = Intervention::Crash { node: NodeId(0), unsynced: Unsynced::Lost, unsent: 2 };
    with(vec![at(42_500, dies), crash(47_000, 1, Unsynced::Lost), restart(300_000, 1), restart(600_000, 0)])
}

fn partition_text(lang: Lang) -> &'static str {
    word!(
        lang,
        "3PC does not tolerate network partitions. Each side assumes that the other has crashed, so one commits and the other aborts.",
        "三阶段提交不能容忍网络分区。两侧都认为对方已崩溃，结果一侧提交，另一侧中止。"
    )
}

/// The network parts while the pre-commits are on their way: `n2` hears, `n3` and `n4` do not.
fn partition() -> Setup {
    let groups = vec![vec![NodeId(0), NodeId(1)], vec![NodeId(2), NodeId(3)]];
    with(vec![at(43_000, Intervention::Partition { groups }), at(900_000, Intervention::Heal)])
}

fn late_text(lang: Lang) -> &'static str {
    word!(
        lang,
        "No message is lost and no node crashes, but pre-commit arrives after the timeout. The participants abort while the coordinator commits.",
        "没有消息丢失，也没有节点崩溃，只是预提交在超时之后才到达。结果参与者中止，协调者却提交了。"
    )
}

fn late() -> Setup {
    with((1..4).map(|site| slow(40_000, 0, site, 250_000)).collect())
}

fn total_failure_text(lang: Lang) -> &'static str {
    word!(
        lang,
        "All four nodes crash after the vote. None can decide until the last one recovers, because it may have logged a decision.",
        "四个节点在投票后全部崩溃。最后一个节点的日志里可能有决定，因此必须等它恢复后才能决定。"
    )
}

fn total_failure() -> Setup {
    let crashes = (0..4).map(|node| crash(39_000, node, Unsynced::Lost));
    let returns = (0..4).map(|node| restart(200_000 + 150_000 * u64::from(node), node));
    with(crashes.chain(returns).collect())
}
