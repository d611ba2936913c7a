//! The built-in scenarios. Each failure is followed by its fix.

mod setups;

use lamplight_scene::lang::Caption;
use lamplight_scene::scenario::{FieldKind, Preset, Presets};
use lamplight_scene::word;

use crate::protocol::{Acks, Delivery, OffsetReset, Queue};

impl Presets for Queue {
    const FIELD_KINDS: &'static [(&'static str, FieldKind)] = &[
        ("acks", FieldKind::Choice),
        ("assignor", FieldKind::Choice),
        ("auto_offset_reset", FieldKind::Choice),
        ("delivery", FieldKind::Choice),
    ];

    const POINTS: &'static [(&'static str, &'static str)] = &[
        ("queue/replication", "cluster.processed = 1"),
        ("queue/acks-1", "cluster.lost = 1"),
        ("queue/acks-all", "cluster.committed = 1"),
        ("queue/min-isr-1", "cluster.lost = 1"),
        ("queue/min-isr-2", "cluster.committed = 1"),
        ("queue/unclean-election", "cluster.lost = 1"),
        ("queue/clean-election", "n1 leads and n1.epoch = 1"),
        ("queue/kip-101", "cluster.lost = 1"),
        ("queue/kip-101-fixed", "n3 leads"),
        ("queue/kip-279", "violated"),
        ("queue/kip-279-fixed", "cluster.truncations = 1 and n2.log_end = 1"),
        ("queue/retry-duplicates", "cluster.duplicated = 1"),
        ("queue/retry-deduplicated", "cluster.deduplications = 1 and c1 was answered"),
        ("queue/retry-reorders", "cluster.reordered = 1"),
        ("queue/retry-in-order", "cluster.committed = 2"),
        ("queue/commit-first", "cluster.skipped = 1"),
        ("queue/commit-last", "cluster.reprocessed = 1"),
        ("queue/zombie", "violated"),
        ("queue/zombie-fenced", "cluster.fenced_commits = 1"),
        ("queue/rebalance", "n4.assigned = 2 and cluster.processed = 3"),
        ("queue/kip-101-diverge", "violated"),
        ("queue/kip-101-converge", "cluster.truncations = 1 and n1.log_end = 1"),
        ("queue/truncation-missed", "cluster.skipped = 1"),
        ("queue/truncation-detected", "cluster.rewinds = 1 and cluster.processed = 1"),
        ("queue/reset-latest", "cluster.skipped = 1"),
        ("queue/reset-none", "cluster.stops = 1 and cluster.processed = 2"),
        ("queue/last-known-leader", "cluster.lost = 1"),
        ("queue/most-advanced-log", "n2 leads"),
        ("queue/failover", "cluster.truncations = 1"),
    ];

    fn presets() -> Vec<Preset<Queue>> {
        vec![
            Preset {
                name: "replication",
                title: Caption::new(|lang| {
                    word!(
                        lang,
                        "A record is replicated, committed and consumed",
                        "一条记录的复制、提交与消费"
                    )
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "The followers fetch A from broker 1. Once the whole ISR has it, the high watermark passes it, and the consumer may read it.",
                        "跟随者从 broker 1 拉取 A。整个 ISR 都有了它之后，高水位越过它，消费者才能读取。"
                    )
                },
                seed: 1,
                setup: setups::replication,
            },
            Preset {
                name: "acks-1",
                title: Caption::new(|lang| {
                    word!(lang, "acks=1: acknowledged, then lost", "acks=1：已确认，却丢失")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Broker 1 acknowledges A and crashes before a follower has it. The new leader lacks A. For the fix, see “acks=all: the producer retries”.",
                        "broker 1 确认 A 后崩溃，此时还没有跟随者拿到它。新的领导者缺少 A。修正见“acks=all：生产者重试”。"
                    )
                },
                seed: 1,
                setup: || setups::leader_crashes(Acks::One),
            },
            Preset {
                name: "acks-all",
                title: Caption::new(|lang| {
                    word!(lang, "acks=all: the producer retries", "acks=all：生产者重试")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Broker 1 crashes without acknowledging A, so the producer sends it again to the new leader.",
                        "broker 1 崩溃前没有确认 A，于是生产者把它重新发给新的领导者。"
                    )
                },
                seed: 1,
                setup: || setups::leader_crashes(Acks::All),
            },
            Preset {
                name: "min-isr-1",
                title: Caption::new(|lang| {
                    word!(lang, "acks=all with an ISR of one", "acks=all，但 ISR 只剩一个")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Broker 1 is the whole ISR, so it commits A alone. It loses power before it flushes. For the fix, see “min.insync.replicas=2 refuses the write”.",
                        "ISR 只剩 broker 1，它独自提交了 A，却在刷盘前断电。修正见“min.insync.replicas=2 拒绝写入”。"
                    )
                },
                seed: 1,
                setup: || setups::last_replica(1),
            },
            Preset {
                name: "min-isr-2",
                title: Caption::new(|lang| {
                    word!(lang, "min.insync.replicas=2 refuses the write", "min.insync.replicas=2 拒绝写入")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Broker 1 refuses A while it is alone in the ISR. The producer retries until two replicas can hold it.",
                        "ISR 只剩自己时，broker 1 拒绝 A。生产者不断重试，直到有两个副本能保存它。"
                    )
                },
                seed: 1,
                setup: || setups::last_replica(2),
            },
            Preset {
                name: "unclean-election",
                title: Caption::new(|lang| {
                    word!(lang, "An unclean election loses a committed record", "非同步选举丢失已提交的记录")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Broker 2 has dropped out of the ISR when broker 1 crashes. It is elected anyway, without A. For the fix, see “A clean election waits for the right replica”.",
                        "broker 1 崩溃时 broker 2 已掉出 ISR，却仍然当选，而它没有 A。修正见“同步选举等待正确的副本”。"
                    )
                },
                seed: 1,
                setup: || setups::no_replica_in_sync(true),
            },
            Preset {
                name: "clean-election",
                title: Caption::new(|lang| {
                    word!(lang, "A clean election waits for the right replica", "同步选举等待正确的副本")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "The partition has no leader until broker 1 returns with A.",
                        "在 broker 1 带着 A 回来之前，分区没有领导者。"
                    )
                },
                seed: 1,
                setup: || setups::no_replica_in_sync(false),
            },
            Preset {
                name: "kip-101",
                title: Caption::new(|lang| {
                    word!(lang, "Broken: truncating to the high watermark", "错误做法：截断到高水位")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Broker 3 has not heard that A is committed, and truncates it when broker 2 takes over. Then broker 3 is elected. For the fix, see “KIP-101: truncate by leader epoch”.",
                        "broker 3 还不知道 A 已提交，在 broker 2 接任时把它截断，随后自己当选。修正见“KIP-101：按领导者纪元截断”。"
                    )
                },
                seed: 1,
                setup: || setups::kip_101(true),
            },
            Preset {
                name: "kip-101-fixed",
                title: Caption::new(|lang| {
                    word!(lang, "KIP-101: truncate by leader epoch", "KIP-101：按领导者纪元截断")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Broker 3 truncates only where a leader's epochs say that the logs diverge, so it still has A when it is elected.",
                        "只有领导者的纪元表明日志有分歧时 broker 3 才截断，所以它当选时仍有 A。"
                    )
                },
                seed: 1,
                setup: || setups::kip_101(false),
            },
            Preset {
                name: "kip-279",
                title: Caption::new(|lang| {
                    word!(lang, "Broken: two records at one offset", "错误做法：同一位移上的两条记录")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "After two quick failovers, broker 1 has A and broker 2 has B at offset 0. Their end offsets match, so broker 2 keeps B. For the fix, see “KIP-279: compare the epochs too”.",
                        "两次快速的故障转移后，位移 0 在 broker 1 上是 A，在 broker 2 上是 B。两者末端位移相同，于是 broker 2 保留了 B。修正见“KIP-279：纪元也要比较”。"
                    )
                },
                seed: 1,
                setup: || setups::kip_279(true),
            },
            Preset {
                name: "kip-279-fixed",
                title: Caption::new(|lang| {
                    word!(lang, "KIP-279: compare the epochs too", "KIP-279：纪元也要比较")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Broker 1 has no record of broker 2's epoch 1 and says so. Broker 2 truncates B, which had only acks=1, and copies A.",
                        "broker 1 没有 broker 2 的纪元 1 的记录，并如实告知。broker 2 截断只按 acks=1 确认过的 B，再复制 A。"
                    )
                },
                seed: 1,
                setup: || setups::kip_279(false),
            },
            Preset {
                name: "retry-duplicates",
                title: Caption::new(|lang| word!(lang, "A retry duplicates a record", "重试造成重复")),
                look_for: |lang| {
                    word!(
                        lang,
                        "The acknowledgment of A is lost. The producer retries, and the log has A twice. For the fix, see “An idempotent producer's retry is recognized”.",
                        "A 的确认丢失了。生产者重试，日志里出现两个 A。修正见“幂等生产者的重试被识别”。"
                    )
                },
                seed: 1,
                setup: || setups::lost_acknowledgment(false),
            },
            Preset {
                name: "retry-deduplicated",
                title: Caption::new(|lang| {
                    word!(lang, "An idempotent producer's retry is recognized", "幂等生产者的重试被识别")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "The retry has the same producer ID and sequence number, so broker 1 only repeats the acknowledgment.",
                        "重试带有相同的生产者 ID 和序列号，于是 broker 1 只是重发确认。"
                    )
                },
                seed: 1,
                setup: || setups::lost_acknowledgment(true),
            },
            Preset {
                name: "retry-reorders",
                title: Caption::new(|lang| word!(lang, "A retry reorders records", "重试造成乱序")),
                look_for: |lang| {
                    word!(
                        lang,
                        "A is lost on its way, and B arrives. The retry puts A after B. For the fix, see “Sequence numbers keep the order”.",
                        "A 在途中丢失，B 顺利到达。重试把 A 排在了 B 之后。修正见“序列号保证顺序”。"
                    )
                },
                seed: 1,
                setup: || setups::lost_request(false),
            },
            Preset {
                name: "retry-in-order",
                title: Caption::new(|lang| word!(lang, "Sequence numbers keep the order", "序列号保证顺序")),
                look_for: |lang| {
                    word!(
                        lang,
                        "Broker 1 refuses B until it has A, so the log has A and then B.",
                        "broker 1 在拿到 A 之前拒绝 B，所以日志里先是 A，再是 B。"
                    )
                },
                seed: 1,
                setup: || setups::lost_request(true),
            },
            Preset {
                name: "commit-first",
                title: Caption::new(|lang| {
                    word!(lang, "Commit, then process: a record is skipped", "先提交后处理：记录被跳过")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Consumer 1 commits A and B, and crashes after it has processed A. Consumer 2 starts at C. For the fix, see “Process, then commit: a record is repeated”.",
                        "消费者 1 提交了 A 和 B，处理完 A 就崩溃。消费者 2 从 C 开始。修正见“先处理后提交：记录被重复处理”。"
                    )
                },
                seed: 1,
                setup: || setups::consumer_crashes(Delivery::AtMostOnce),
            },
            Preset {
                name: "commit-last",
                title: Caption::new(|lang| {
                    word!(lang, "Process, then commit: a record is repeated", "先处理后提交：记录被重复处理")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Consumer 1 crashes before it commits. Consumer 2 skips nothing, but processes A a second time.",
                        "消费者 1 在提交前崩溃。消费者 2 不会跳过记录，但会把 A 再处理一次。"
                    )
                },
                seed: 1,
                setup: || setups::consumer_crashes(Delivery::AtLeastOnce),
            },
            Preset {
                name: "zombie",
                title: Caption::new(|lang| {
                    word!(lang, "Broken: a zombie consumer commits", "错误做法：僵尸消费者提交位移")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Consumer 1 is paused, and consumer 2 takes over. When consumer 1 resumes, its commit moves the offset backward. For the fix, see “The generation fences a zombie consumer”.",
                        "消费者 1 暂停，消费者 2 接手。消费者 1 恢复后，它的提交让位移倒退。修正见“按代编号隔离僵尸消费者”。"
                    )
                },
                seed: 1,
                setup: || setups::zombie(false),
            },
            Preset {
                name: "zombie-fenced",
                title: Caption::new(|lang| {
                    word!(lang, "The generation fences a zombie consumer", "按代编号隔离僵尸消费者")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Consumer 1's commit names an old generation and is refused. A has still been processed twice.",
                        "消费者 1 的提交带着过期的代编号，被拒绝。但 A 仍然被处理了两次。"
                    )
                },
                seed: 1,
                setup: || setups::zombie(true),
            },
            Preset {
                name: "rebalance",
                title: Caption::new(|lang| word!(lang, "A rebalance moves a partition", "再均衡转移分区")),
                look_for: |lang| {
                    word!(
                        lang,
                        "Consumer 1 and consumer 2 read one partition each. After consumer 2 crashes, consumer 1 continues both from their committed offsets.",
                        "消费者 1 和消费者 2 各读一个分区。消费者 2 崩溃后，消费者 1 从已提交的位移继续读两个分区。"
                    )
                },
                seed: 1,
                setup: setups::rebalance,
            },
            Preset {
                name: "kip-101-diverge",
                title: Caption::new(|lang| {
                    word!(lang, "Broken: logs diverge after a power failure", "错误做法：断电后日志出现分歧")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Broker 2 loses A, is elected, and puts B at offset 0. Broker 1 returns with A below its high watermark, and keeps it. For the fix, see “KIP-101: epochs reveal the divergence”.",
                        "broker 2 丢失了 A 却当选，并把 B 放在位移 0。broker 1 回来时 A 在它的高水位以下，于是被保留。修正见“KIP-101：纪元揭示分歧”。"
                    )
                },
                seed: 1,
                setup: || setups::diverging_logs(true),
            },
            Preset {
                name: "kip-101-converge",
                title: Caption::new(|lang| {
                    word!(lang, "KIP-101: epochs reveal the divergence", "KIP-101：纪元揭示分歧")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Broker 2 has no record of epoch 0, so broker 1 truncates A and copies B. A is still lost, but the replicas agree.",
                        "broker 2 没有纪元 0 的记录，于是 broker 1 截断 A 并复制 B。A 仍然丢失，但各副本一致。"
                    )
                },
                seed: 1,
                setup: || setups::diverging_logs(false),
            },
            Preset {
                name: "truncation-missed",
                title: Caption::new(|lang| {
                    word!(lang, "A consumer misses a truncation", "消费者没有察觉截断")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Broker 1 loses A after the consumer has processed it, and B takes offset 0. The consumer waits at offset 1, and never reads B. For the fix, see “KIP-320: the consumer rewinds”.",
                        "消费者处理完 A 之后，broker 1 丢失了它，B 占用了位移 0。消费者在位移 1 等待，永远读不到 B。修正见“KIP-320：消费者回退”。"
                    )
                },
                seed: 1,
                setup: || setups::consumed_record_is_lost(None),
            },
            Preset {
                name: "truncation-detected",
                title: Caption::new(|lang| {
                    word!(lang, "KIP-320: the consumer rewinds", "KIP-320：消费者回退")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "The consumer's fetch carries the epoch of A, which broker 1 no longer has. The consumer returns to offset 0, and processes B.",
                        "消费者的拉取请求带着 A 的纪元，而 broker 1 已没有该纪元的记录。消费者回到位移 0，处理 B。"
                    )
                },
                seed: 1,
                setup: || setups::consumed_record_is_lost(Some(OffsetReset::Earliest)),
            },
            Preset {
                name: "reset-latest",
                title: Caption::new(|lang| {
                    word!(
                        lang,
                        "auto.offset.reset=latest skips older records",
                        "auto.offset.reset=latest 跳过较早的记录"
                    )
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "The group has no committed offset, so the consumer starts at the high watermark. It processes B, and never A.",
                        "消费者组没有已提交的位移，所以消费者从高水位开始。它处理 B，却永远不会处理 A。"
                    )
                },
                seed: 1,
                setup: || setups::new_group(OffsetReset::Latest),
            },
            Preset {
                name: "reset-none",
                title: Caption::new(|lang| {
                    word!(lang, "auto.offset.reset=none waits for a seek", "auto.offset.reset=none 等待 seek")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "The group has no committed offset, so the consumer reads nothing. After an operator's seek, it processes A and B.",
                        "消费者组没有已提交的位移，所以消费者什么也不读。运维人员执行 seek 之后，它处理 A 和 B。"
                    )
                },
                seed: 1,
                setup: || setups::new_group(OffsetReset::Manual),
            },
            Preset {
                name: "last-known-leader",
                title: Caption::new(|lang| {
                    word!(lang, "The last known leader has lost a record", "最后已知的领导者丢失了记录")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Both replicas restart, and only broker 2 still has A. The controller elects broker 1 because it led last. For the fix, see “Recovery elects the most advanced log”.",
                        "两个副本都重启了，只有 broker 2 还有 A。控制器却因为 broker 1 是上一任领导者而选了它。修正见“恢复时选出日志最新的副本”。"
                    )
                },
                seed: 1,
                setup: || setups::every_replica_restarts(true),
            },
            Preset {
                name: "most-advanced-log",
                title: Caption::new(|lang| {
                    word!(lang, "Recovery elects the most advanced log", "恢复时选出日志最新的副本")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "The controller waits until both replicas have reported their logs, and elects broker 2, which has A.",
                        "控制器等两个副本都报告了日志之后，选出拥有 A 的 broker 2。"
                    )
                },
                seed: 1,
                setup: || setups::every_replica_restarts(false),
            },
            Preset {
                name: "failover",
                title: Caption::new(|lang| {
                    word!(lang, "A failover, from producer to consumer", "故障转移：从生产者到消费者")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "With acks=1, broker 1 acknowledges D and E alone, and crashes. Broker 2 gives their offsets to F and G, so broker 1 must truncate when it returns.",
                        "acks=1 时，broker 1 独自确认 D 和 E 后崩溃。broker 2 把它们的位移分给 F 和 G，因此 broker 1 回来后必须截断。"
                    )
                },
                seed: 1,
                setup: setups::failover,
            },
        ]
    }
}
