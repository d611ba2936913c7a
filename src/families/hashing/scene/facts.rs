//! The facts of a node of the store of consistent hashing.

use std::collections::BTreeSet;

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::facts::{
    ClusterFactOf, FactInCluster, FactKind, FactName, FactOf, FactValue, Verb, VerbTest,
};
use lamplight_scene::lang::Caption;
use lamplight_scene::word;
use lamplight_sim::Cluster;

use crate::protocol::Placement;
use crate::protocol::store::{Options, Place, Server, Status};

fn status(status: Status) -> &'static str {
    match status {
        Status::Outside => "outside",
        Status::Joining => "joining",
        Status::Member => "member",
        Status::Leaving => "leaving",
    }
}

impl Server {
    pub(super) const NODE_FACTS: &'static [FactOf<Self>] = &[
        FactOf::new(
            "status",
            FactKind::Word(&["outside", "joining", "member", "leaving"]),
            |lang| word!(lang, "the node's membership status", "节点的成员状态"),
            |node, _| FactValue::Word(status(node.entry().status)),
        ),
        FactOf::new(
            "refilling",
            FactKind::Flag,
            |lang| {
                word!(
                    lang,
                    "whether the node is refilling a lost disk from other replicas",
                    "节点是否正在补齐丢失的数据"
                )
            },
            |node, _| FactValue::Flag(node.entry().refilling),
        ),
        FactOf::new(
            "keys",
            FactKind::Number,
            |lang| word!(lang, "the number of keys stored", "保存的键数"),
            |node, _| FactValue::number(node.data().len()),
        ),
        FactOf::new(
            "first_keys",
            FactKind::Number,
            |lang| word!(lang, "the number of stored keys for which it is the primary", "以它为主节点的键数"),
            |node, _| {
                let is_first = |place: &&Place| node.ring().walk(place, 1).first() == Some(&node.id());
                FactValue::number(node.data().map(|(place, _)| place).filter(is_first).count())
            },
        ),
        FactOf::new(
            "hints",
            FactKind::Number,
            |lang| word!(lang, "the number of hints awaiting handoff", "等待移交的提示数"),
            |node, _| FactValue::number(node.data().map(|(_, held)| held.hints.len()).sum::<usize>()),
        ),
        FactOf::new(
            "conflicts",
            FactKind::Number,
            |lang| word!(lang, "the number of keys with siblings", "有并发版本的键数"),
            |node, _| FactValue::number(node.data().filter(|(_, held)| held.siblings.len() > 1).count()),
        ),
        FactOf::new(
            "ring_version",
            FactKind::Number,
            |lang| word!(lang, "the version of the node's view of the ring", "节点的成员视图版本"),
            |node, _| FactValue::number(node.membership().era()),
        ),
        FactOf::new(
            "members",
            FactKind::Nodes,
            |lang| word!(lang, "the members in the node's view of the ring", "节点视图中的成员"),
            |node, _| FactValue::Nodes(node.ring().members().to_vec()),
        ),
        FactOf::new(
            "suspects",
            FactKind::Nodes,
            |lang| word!(lang, "the nodes it suspects have failed", "它怀疑已故障的节点"),
            |node, options: &Options| FactValue::Nodes(node.suspects(options)),
        ),
        FactOf::new(
            "coordinates",
            FactKind::Number,
            |lang| word!(lang, "the number of requests it is coordinating", "正在协调的请求数"),
            |node, _| FactValue::number(node.requests().count()),
        ),
        FactOf::new(
            "coordinated",
            FactKind::Number,
            |lang| {
                word!(
                    lang,
                    "the number of requests it has coordinated since it started",
                    "启动以来协调过的请求数"
                )
            },
            |node, _| FactValue::number(node.coordinated()),
        ),
    ];

    pub(super) const MONITOR_FACTS: &'static [ClusterFactOf<Self>] = &[
        ClusterFactOf {
            name: FactName {
                key: "lost",
                kind: FactKind::Number,
                says: Caption::new(|lang| {
                    word!(
                        lang,
                        "the number of acknowledged writes that no disk holds",
                        "已确认、却不在任何磁盘上的写入数"
                    )
                }),
            },
            read: |monitor, _| FactValue::number(monitor.lost_writes()),
        },
        ClusterFactOf {
            name: FactName {
                key: "overlap",
                kind: FactKind::Number,
                says: Caption::new(|lang| {
                    word!(
                        lang,
                        "the minimum overlap of strict read and write quorums: R + W − N, or 0",
                        "严格读写法定人数的最小交集：R + W − N，不小于 0"
                    )
                }),
            },
            read: |_, options: &Options| {
                let both = options.read_quorum.saturating_add(options.write_quorum);
                FactValue::number(both.saturating_sub(options.replicas))
            },
        },
        // `MOVED` reads it.
        ClusterFactOf {
            name: FactName {
                key: "moved",
                kind: FactKind::Number,
                says: Caption::new(|lang| {
                    word!(
                        lang,
                        "the number of stored keys that joins and leaves have given other replicas than the initial members would",
                        "因节点加入或离开，副本位置与初始成员下不同的键数"
                    )
                }),
            },
            read: |_, _| FactValue::None,
        },
    ];

    pub(super) const MOVED: FactInCluster<Self> = FactInCluster {
        key: "moved",
        read: |cluster, _| FactValue::number(Self::moved_keys(cluster).unwrap_or(0)),
    };

    /// The members are those of the node that has heard of the most changes.
    fn moved_keys(cluster: &Cluster<Self>) -> Option<usize> {
        let (options, nodes) = (&cluster.setup().options, cluster.setup().nodes);
        let running = || cluster.nodes().iter().flatten();
        let latest =
            running().filter(|node| node.knows_the_ring()).max_by_key(|node| node.membership().era())?;
        let initial = Vec::from_iter((0..nodes).map(NodeId).filter(|node| options.is_initial_member(*node)));
        let after = latest.ring().placement().filter(|_| latest.ring().members() != initial)?;
        let before = options.placement(&initial, nodes).ok()?;
        let keys = BTreeSet::from_iter(running().flat_map(|node| node.data().map(|(place, _)| &*place.key)));
        let replicas = |placement: &dyn Placement, key: &str| {
            NodeSet::from_iter(placement.preference_list(key.as_bytes(), options.replicas.into()))
        };
        Some(keys.into_iter().filter(|key| replicas(&*before, key) != replicas(after, key)).count())
    }
}

pub(super) const VERBS: &[Verb] = &[
    Verb { one: "joins", many: "join", fact: "status", test: VerbTest::Is("joining") },
    Verb { one: "is a member", many: "are members", fact: "status", test: VerbTest::Is("member") },
    Verb { one: "leaves", many: "leave", fact: "status", test: VerbTest::Is("leaving") },
    Verb { one: "is outside", many: "are outside", fact: "status", test: VerbTest::Is("outside") },
    Verb { one: "refills", many: "refill", fact: "refilling", test: VerbTest::Flag(true) },
    Verb { one: "suspects", many: "suspect", fact: "suspects", test: VerbTest::Object },
];
