//! The facts of a node of the store of consistent hashing.

use lamplight_scene::facts::{ClusterFactOf, FactKind, FactName, FactOf, FactValue, Verb, VerbTest};
use lamplight_scene::lang::Caption;
use lamplight_scene::word;

use crate::protocol::store::{Dynamo, Place, Status};

fn status(status: Status) -> &'static str {
    match status {
        Status::Outside => "outside",
        Status::Joining => "joining",
        Status::Member => "member",
        Status::Leaving => "leaving",
    }
}

pub(super) const FACTS: &[FactOf<Dynamo>] = &[
    FactOf::new(
        "status",
        FactKind::Word(&["outside", "joining", "member", "leaving"]),
        |lang| word!(lang, "how it stands to the ring", "它与环的关系"),
        |node, _| FactValue::Word(status(node.entry().status)),
    ),
    FactOf::new(
        "refilling",
        FactKind::Flag,
        |lang| {
            word!(
                lang,
                "whether it lost its disk and fetches again what it owns",
                "是否丢了磁盘、正在取回自己的键"
            )
        },
        |node, _| FactValue::Flag(node.entry().refilling),
    ),
    FactOf::new(
        "keys",
        FactKind::Number,
        |lang| word!(lang, "how many keys it holds", "持有的键数"),
        |node, _| FactValue::number(node.data().len()),
    ),
    FactOf::new(
        "first_keys",
        FactKind::Number,
        |lang| word!(lang, "of how many of them it is the first owner", "其中首要拥有者是它的键数"),
        |node, _| {
            let is_first = |place: &&Place| node.ring().walk(place, 1).first() == Some(&node.id());
            FactValue::number(node.data().map(|(place, _)| place).filter(is_first).count())
        },
    ),
    FactOf::new(
        "hints",
        FactKind::Number,
        |lang| {
            word!(
                lang,
                "how many versions it keeps for nodes that seemed down",
                "替似乎停机的节点保管的版本数"
            )
        },
        |node, _| FactValue::number(node.data().map(|(_, held)| held.hints.len()).sum::<usize>()),
    ),
    FactOf::new(
        "conflicts",
        FactKind::Number,
        |lang| word!(lang, "how many of its keys have siblings", "有兄弟版本的键数"),
        |node, _| FactValue::number(node.data().filter(|(_, held)| held.siblings.len() > 1).count()),
    ),
    FactOf::new(
        "ring_version",
        FactKind::Number,
        |lang| word!(lang, "the version of the ring that it knows", "它所知的环的版本"),
        |node, _| FactValue::number(node.membership().era()),
    ),
    FactOf::new(
        "members",
        FactKind::Nodes,
        |lang| word!(lang, "the members of the ring as it knows it", "它所知的环的成员"),
        |node, _| FactValue::Nodes(node.ring().members().to_vec()),
    ),
    FactOf::new(
        "suspects",
        FactKind::Nodes,
        |lang| word!(lang, "whom it takes for down", "它认为谁停机了"),
        |node, options| FactValue::Nodes(node.suspects(options)),
    ),
    FactOf::new(
        "coordinates",
        FactKind::Number,
        |lang| word!(lang, "how many requests it coordinates", "正在协调的请求数"),
        |node, _| FactValue::number(node.requests().count()),
    ),
    FactOf::new(
        "coordinated",
        FactKind::Number,
        |lang| word!(lang, "how many requests it has coordinated since it started", "启动以来协调过的请求数"),
        |node, _| FactValue::number(node.coordinated()),
    ),
];

pub(super) const CLUSTER_FACTS: &[ClusterFactOf<Dynamo>] = &[
    ClusterFactOf {
        name: FactName {
            key: "lost",
            kind: FactKind::Number,
            says: Caption::new(|lang| {
                word!(
                    lang,
                    "how many writes that were acknowledged are on no disk any more",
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
                    "how many nodes a read and a write have in common at least: R + W − N, or 0",
                    "读与写至少共有几个节点：R + W − N，不小于 0"
                )
            }),
        },
        read: |_, options| {
            let both = options.read_quorum.saturating_add(options.write_quorum);
            FactValue::number(both.saturating_sub(options.replicas))
        },
    },
];

pub(super) const VERBS: &[Verb] = &[
    Verb { one: "joins", many: "join", fact: "status", test: VerbTest::Is("joining") },
    Verb { one: "is a member", many: "are members", fact: "status", test: VerbTest::Is("member") },
    Verb { one: "leaves", many: "leave", fact: "status", test: VerbTest::Is("leaving") },
    Verb { one: "is outside", many: "are outside", fact: "status", test: VerbTest::Is("outside") },
    Verb { one: "refills", many: "refill", fact: "refilling", test: VerbTest::Flag(true) },
    Verb { one: "suspects", many: "suspect", fact: "suspects", test: VerbTest::Object },
];
