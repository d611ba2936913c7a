//! The built-in scenarios. Each failure is followed by its fix.

mod setups;

use lamplight_scene::lang::Caption;
use lamplight_scene::scenario::{FieldKind, Preset, Presets};
use lamplight_scene::word;

use crate::protocol::{Detector, Swim};

impl Presets for Swim {
    const FIELD_KINDS: &'static [(&'static str, FieldKind)] = &[("detector", FieldKind::Choice)];

    const POINTS: &'static [(&'static str, &'static str)] = &[
        ("swim/crash", "cluster.detection_ms >= 0"),
        ("swim/leave", "n4.state = left and no node.members has n4"),
        ("swim/calm", "delivers Ack"),
        ("swim/heartbeats", "cluster.detection_ms >= 0"),
        ("swim/congestion", "cluster.false_positives >= 1"),
        ("swim/congestion-phi", "n4 is down and any node.dead has n4"),
        ("swim/one-way-cut", "cluster.false_suspicions >= 1"),
        ("swim/indirect-probes", "cluster.indirect_acks >= 1"),
        ("swim/no-suspicion", "cluster.false_positives >= 1"),
        ("swim/refutation", "n3.incarnation >= 1 and no node.suspects >= 1"),
        ("swim/slow-node", "at least 2 nodes.dead has n2"),
        ("swim/lifeguard", "n1.health = 7"),
        ("swim/partition", "time >= 1600ms and not cluster.split and cluster.hazard"),
        ("swim/partition-heals", "time >= 1600ms and no node.dead >= 1 and no node.suspects >= 1"),
    ];

    fn presets() -> Vec<Preset<Swim>> {
        vec![
            Preset {
                name: "crash",
                title: Caption::new(|lang| word!(lang, "SWIM detects a crash", "SWIM 检测到崩溃")),
                look_for: |lang| {
                    word!(
                        lang,
                        "A probe of n4 fails. Watch its column: the suspicion spreads from row to row, and then the verdict does.",
                        "对 n4 的一次探测失败。请看它那一列：怀疑逐行传开，随后死亡判定也逐行传开。"
                    )
                },
                seed: 1,
                setup: setups::crash,
            },
            Preset {
                name: "leave",
                title: Caption::new(|lang| word!(lang, "Leaving gracefully", "主动退出")),
                look_for: |lang| {
                    word!(
                        lang,
                        "n4 announces that it leaves, so no node has to wait for a timeout. Later it rejoins in a new incarnation.",
                        "n4 宣布退出，其他节点无需等待超时。之后它以新的 incarnation 重新加入。"
                    )
                },
                seed: 1,
                setup: setups::leave,
            },
            Preset {
                name: "calm",
                title: Caption::new(|lang| word!(lang, "SWIM without faults", "没有故障的 SWIM")),
                look_for: |lang| {
                    word!(
                        lang,
                        "Each node pings one member per period. Crash, isolate or slow down a node, and watch the matrix.",
                        "每个节点每个周期 ping 一个成员。试着让某个节点崩溃、被隔离或变慢，并观察矩阵。"
                    )
                },
                seed: 1,
                setup: setups::calm,
            },
            Preset {
                name: "heartbeats",
                title: Caption::new(|lang| word!(lang, "Heartbeats with a fixed timeout", "固定超时的心跳")),
                look_for: |lang| {
                    word!(
                        lang,
                        "Every node sends heartbeats to every other. After 150 ms of silence, each marks n4 dead by itself.",
                        "每个节点都向其他所有节点发送心跳。静默 150 ms 后，各节点独立地把 n4 标记为死亡。"
                    )
                },
                seed: 1,
                setup: setups::heartbeats,
            },
            Preset {
                name: "congestion",
                title: Caption::new(|lang| {
                    word!(lang, "Congestion defeats a fixed timeout", "拥塞使固定超时失效")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Jitter grows, and late heartbeats get healthy nodes marked dead. For the fix, see “φ accrual adapts to congestion”.",
                        "网络抖动增大，迟到的心跳使健康节点被标记为死亡。修正见“φ 累积检测器适应拥塞”。"
                    )
                },
                seed: 1,
                setup: || setups::congestion(Detector::Heartbeat),
            },
            Preset {
                name: "congestion-phi",
                title: Caption::new(|lang| {
                    word!(lang, "φ accrual adapts to congestion", "φ 累积检测器适应拥塞")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "The matrix shows φ. It allows for the growing jitter, and reaches the threshold only when n4 crashes.",
                        "矩阵显示 φ 值。它能适应不断增大的网络抖动，只有 n4 崩溃后才达到阈值。"
                    )
                },
                seed: 1,
                setup: setups::congestion_with_phi_alone,
            },
            Preset {
                name: "one-way-cut",
                title: Caption::new(|lang| {
                    word!(lang, "A one-way cut, with direct probes only", "单向断链，只有直接探测")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Messages from n1 to n2 are lost, so each keeps suspecting the other. For the fix, see “Indirect probes route around the cut”.",
                        "从 n1 到 n2 的消息丢失，于是两者反复怀疑对方。修正见“间接探测绕过断链”。"
                    )
                },
                seed: 1,
                setup: || setups::one_way_cut(0),
            },
            Preset {
                name: "indirect-probes",
                title: Caption::new(|lang| {
                    word!(lang, "Indirect probes route around the cut", "间接探测绕过断链")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "The direct probe fails, but other members reach the target and forward its Ack. No node is suspected.",
                        "直接探测失败，但其他成员能联系到目标并转发它的 Ack。没有节点被怀疑。"
                    )
                },
                seed: 1,
                setup: || setups::one_way_cut(3),
            },
            Preset {
                name: "no-suspicion",
                title: Caption::new(|lang| {
                    word!(lang, "A short outage, without suspicion", "短暂断网，没有怀疑机制")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "n3 is cut off for 200 ms. One failed probe is enough to mark a healthy node dead. For the fix, see “A suspect refutes the suspicion”.",
                        "n3 断网 200 ms。一次探测失败就足以把健康节点标记为死亡。修正见“被怀疑的节点自证存活”。"
                    )
                },
                seed: 1,
                setup: || setups::short_outage(0),
            },
            Preset {
                name: "refutation",
                title: Caption::new(|lang| {
                    word!(lang, "A suspect refutes the suspicion", "被怀疑的节点自证存活")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "After the same outage, n3 is only a suspect. It raises its incarnation number, and no node is marked dead.",
                        "同样的断网之后，n3 只是被怀疑。它提高自己的 incarnation，没有节点被标记为死亡。"
                    )
                },
                seed: 1,
                setup: || setups::short_outage(4),
            },
            Preset {
                name: "slow-node",
                title: Caption::new(|lang| {
                    word!(lang, "A slow node makes healthy ones flap", "慢节点反复误判健康节点")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "n1 handles messages only once a second. It declares healthy nodes dead, and others believe it. For the fix, see “Lifeguard contains the slow node”.",
                        "n1 每秒只处理一次消息。它宣告健康节点死亡，其他节点信以为真。修正见“Lifeguard 约束慢节点”。"
                    )
                },
                seed: 1,
                setup: || setups::slow_node(Detector::Swim),
            },
            Preset {
                name: "lifeguard",
                title: Caption::new(|lang| {
                    word!(lang, "Lifeguard contains the slow node", "Lifeguard 约束慢节点")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "n1 misses its Nacks too, so it probes less often. No node confirms its suspicions, so they are refuted in time.",
                        "n1 连 Nack 也收不到，于是降低探测频率。没有节点确认它的怀疑，这些怀疑都被及时反驳。"
                    )
                },
                seed: 1,
                setup: || setups::slow_node(Detector::Lifeguard),
            },
            Preset {
                name: "partition",
                title: Caption::new(|lang| {
                    word!(lang, "Broken: a partition that outlives its cause", "错误做法：网络恢复后仍然分裂")
                }),
                look_for: |lang| {
                    word!(
                        lang,
                        "Each side marks the other dead and never contacts it again, even after the network heals. For the fix, see “A partition heals”.",
                        "两侧互相标记为死亡，即使网络恢复也不再联系对方。修正见“网络分区恢复”。"
                    )
                },
                seed: 1,
                setup: || setups::partition(true),
            },
            Preset {
                name: "partition-heals",
                title: Caption::new(|lang| word!(lang, "A partition heals", "网络分区恢复")),
                look_for: |lang| {
                    word!(
                        lang,
                        "Push-pull also tries dead members. Once the network heals, they learn of their deaths and refute them.",
                        "push-pull 也会尝试已死亡的成员。网络恢复后，它们得知自己被判死亡并加以反驳。"
                    )
                },
                seed: 1,
                setup: || setups::partition(false),
            },
        ]
    }
}
