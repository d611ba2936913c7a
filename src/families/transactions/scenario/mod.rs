//! The built-in scenarios.

mod setups;

use lamplight_scene::lang::Caption;
use lamplight_scene::scenario::{FieldKind, Preset, Presets};
use lamplight_scene::word;

use crate::protocol::{Isolation, Transactions};

/// It elects the first replica of PD and of up to three shards, which is the one that a gateway tries first.
const SEED: u64 = 3;

impl Presets for Transactions {
    const CLIENT_TIMEOUT_US: Option<u64> = Some(10_000_000);

    const FIELD_KINDS: &'static [(&'static str, FieldKind)] = &[
        ("isolation", FieldKind::Choice),
        ("from", FieldKind::Text),
        ("to", FieldKind::Text),
        ("backed_by", FieldKind::Text),
        ("keys", FieldKind::Text),
    ];

    const POINTS: &'static [(&'static str, &'static str)] = &[
        ("transactions/transfer", "cluster.bob = 130"),
        ("transactions/crash-before-commit", "gateway 2.phase = read-only"),
        ("transactions/crash-after-commit", "cluster.bob = 130 and gateway 2.phase = read-only"),
        ("transactions/leader-crash", "gateway 1 committed"),
        ("transactions/late-prewrite", "any node.rollback_records >= 1 and sends KeyResponse to gateway 1"),
        ("transactions/write-conflict", "gateway 2 aborted"),
        ("transactions/write-skew", "cluster.write_skews >= 1"),
        ("transactions/serializable", "gateway 2 aborted"),
        ("transactions/move", "gateway 1 committed"),
        ("transactions/rebalance", "cluster.epoch = 2"),
        ("transactions/garbage-collection", "gateway 2 aborted"),
        ("transactions/bank", "any node.commit_records >= 2"),
    ];

    fn default_nodes(options: &Self::Options) -> Option<u16> {
        Some(options.nodes(3))
    }

    fn presets() -> Vec<Preset<Transactions>> {
        vec![
            Preset {
                name: "transfer",
                title: Caption::new(|lang| word!(lang, "A transfer across two shards", "跨两个分片的转账")),
                look_for: |lang| {
                    word!(
                        lang,
                        "Gateway 1 locks alice and bob, then commits the primary key, alice. That one record commits the whole transfer.",
                        "网关 1 先锁住 alice 和 bob，再提交主键 alice。这一条记录就提交了整笔转账。"
                    )
                },
                seed: SEED,
                setup: setups::transfer,
            },
            Preset {
                name: "crash-before-commit",
                title: Caption::new(|lang| {
                    word!(lang, "The gateway crashes before the commit", "网关在提交之前崩溃")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Gateway 1 dies with both keys locked. A reader on gateway 2 waits for the locks to expire, rolls the transfer back, and sees the old balances.",
                        "网关 1 在两个键都被锁住时崩溃。网关 2 上的读事务等锁过期后回滚这笔转账，读到原来的余额。"
                    )
                },
                seed: SEED,
                setup: || setups::gateway_crash(60),
            },
            Preset {
                name: "crash-after-commit",
                title: Caption::new(|lang| {
                    word!(lang, "The gateway crashes after the commit", "网关在提交之后崩溃")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Gateway 1 dies after the primary key commits, with bob still locked. A reader on gateway 2 checks the primary key, and commits bob itself.",
                        "主键提交之后网关 1 崩溃，bob 仍被锁住。网关 2 上的读事务检查主键，然后代为提交 bob。"
                    )
                },
                seed: SEED,
                setup: || setups::gateway_crash(86),
            },
            Preset {
                name: "leader-crash",
                title: Caption::new(|lang| {
                    word!(lang, "A shard's leader crashes in mid-commit", "分片的领导者在提交途中崩溃")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Shard 1a dies after it has replicated the primary key's commit. The new leader applies that entry, and the gateway's retry succeeds.",
                        "分片 1a 复制完主键的提交条目后崩溃。新的领导者应用该条目，网关的重试随即成功。"
                    )
                },
                seed: SEED,
                setup: setups::leader_crash,
            },
            Preset {
                name: "late-prewrite",
                title: Caption::new(|lang| {
                    word!(lang, "A prewrite arrives after the rollback", "预写在回滚之后才到达")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "The prewrite of alice is delayed, and a reader rolls the transfer back. The rollback record then refuses the late prewrite.",
                        "alice 的预写被延迟，一个读事务回滚了这笔转账。随后回滚记录拒绝了迟到的预写。"
                    )
                },
                seed: SEED,
                setup: setups::late_prewrite,
            },
            Preset {
                name: "write-conflict",
                title: Caption::new(|lang| {
                    word!(lang, "Two transfers spend the same money", "两笔转账争用同一笔钱")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Both transfers read alice = 100. The first to lock alice commits, and the other aborts with a write conflict.",
                        "两笔转账都读到 alice = 100。先锁住 alice 的提交成功，另一笔因写冲突而中止。"
                    )
                },
                seed: SEED,
                setup: setups::write_conflict,
            },
            Preset {
                name: "write-skew",
                title: Caption::new(|lang| {
                    word!(lang, "Write skew under snapshot isolation", "快照隔离下的写偏斜")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Alice and Bob have 200 together, and each withdraws 150. They write different keys, so both commit. For the fix, see “Serializable: lock the reads too”.",
                        "Alice 和 Bob 共有 200，两人各取 150。他们写的是不同的键，于是都提交了。修正见“可串行化：读过的键也加锁”。"
                    )
                },
                seed: SEED,
                setup: || setups::withdrawals(Isolation::Snapshot),
            },
            Preset {
                name: "serializable",
                title: Caption::new(|lang| {
                    word!(lang, "Serializable: lock the reads too", "可串行化：读过的键也加锁")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Each withdrawal also locks the key that it only read. The two now conflict, and the second aborts.",
                        "每笔取款也锁住它只读未写的键。两者因此发生冲突，第二笔被中止。"
                    )
                },
                seed: SEED,
                setup: || setups::withdrawals(Isolation::Serializable),
            },
            Preset {
                name: "move",
                title: Caption::new(|lang| {
                    word!(lang, "A slot moves under a transaction", "槽位在事务进行中迁移")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "The slot of alice moves to shard 2 while it is locked. The lock moves with it, and the gateway follows the new routes to commit there.",
                        "alice 所在的槽位在被锁住时迁往分片 2。锁随之迁移，网关按新的路由在那里完成提交。"
                    )
                },
                seed: SEED,
                setup: setups::move_slot,
            },
            Preset {
                name: "rebalance",
                title: Caption::new(|lang| word!(lang, "A spare shard joins the ring", "备用分片加入哈希环")),
                look_for: |lang| {
                    word!(
                        lang,
                        "Shard 3 takes slots from both other shards, carol and dave among them. No slot moves between the old shards.",
                        "分片 3 从另外两个分片各接手一部分槽位，其中包括 carol 和 dave。原有分片之间没有槽位迁移。"
                    )
                },
                seed: SEED,
                setup: setups::rebalance,
            },
            Preset {
                name: "garbage-collection",
                title: Caption::new(|lang| {
                    word!(lang, "Garbage collection ends an old snapshot", "垃圾回收使旧快照失效")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "T1 stays open while a transfer commits. Garbage collection then deletes the versions that T1 would see, so its read is refused.",
                        "一笔转账提交时 T1 仍未结束。随后垃圾回收删除了 T1 本应看到的版本，它的读取因此被拒绝。"
                    )
                },
                seed: SEED,
                setup: setups::garbage_collection,
            },
            Preset {
                name: "bank",
                title: Caption::new(|lang| word!(lang, "A bank on three shards", "三个分片上的银行")),
                look_for: |lang| {
                    word!(
                        lang,
                        "Two clients transfer money and audit the balances continuously. Some transfers abort, but every snapshot adds up to 400.",
                        "两个客户端不停地转账、核对余额。有些转账会中止，但每个快照的总额都是 400。"
                    )
                },
                seed: SEED,
                setup: setups::bank,
            },
        ]
    }
}
