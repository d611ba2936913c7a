//! Facts for conditions, and the inspector's fields.

use lamplight_protocol::NodeSet;
use lamplight_scene::facts::{ClusterFactOf, FactKind, FactName, FactOf, FactValue};
use lamplight_scene::lang::Caption;
use lamplight_scene::model::Field;
use lamplight_scene::{Lang, meaning, word};

use super::words;
use crate::protocol::{Detector, Options, State, Swim, SwimMonitor};

/// The node's state in conditions, and in the reader's language.
pub(super) fn state(node: &Swim, lang: Lang) -> (&'static str, &'static str) {
    match node.own() {
        _ if node.is_active() => ("member", word!(lang, "member", "成员")),
        Some(own) if own.state == State::Left => ("left", word!(lang, "left", "已退出")),
        _ => ("joining", word!(lang, "joining", "加入中")),
    }
}

fn list(nodes: NodeSet) -> FactValue {
    FactValue::Nodes(nodes.iter().collect())
}

fn suspects(node: &Swim) -> NodeSet {
    node.listed(|state| state == State::Suspect)
}

fn dead(node: &Swim) -> NodeSet {
    node.listed(|state| state == State::Dead)
}

pub(super) const FACTS: &[FactOf<Swim>] = &[
    FactOf::new(
        "state",
        FactKind::Word(&["joining", "member", "left"]),
        |lang| word!(lang, "whether it takes part in the group", "它是否参与成员组"),
        |node, _| FactValue::Word(state(node, Lang::En).0),
    ),
    FactOf::new(
        "incarnation",
        FactKind::Number,
        |lang| {
            word!(
                lang,
                "its incarnation number, with SWIM or Lifeguard",
                "它的 incarnation（SWIM 或 Lifeguard）"
            )
        },
        |node, _| node.own().map_or(FactValue::None, |own| FactValue::number(own.incarnation)),
    ),
    FactOf::new(
        "members",
        FactKind::Nodes,
        |lang| word!(lang, "the nodes that it lists as alive or suspect", "它记为存活或可疑的节点"),
        |node, _| list(node.listed(State::is_member)),
    ),
    FactOf::new(
        "suspects",
        FactKind::Nodes,
        |lang| word!(lang, "the nodes that it lists as suspect", "它记为可疑的节点"),
        |node, _| list(suspects(node)),
    ),
    FactOf::new(
        "dead",
        FactKind::Nodes,
        |lang| word!(lang, "the nodes that it lists as dead", "它记为死亡的节点"),
        |node, _| list(dead(node)),
    ),
    FactOf::new(
        "probing",
        FactKind::Node,
        |lang| word!(lang, "the member whose Ack it is waiting for", "它正在等待哪个成员的 Ack"),
        |node, _| FactValue::node(node.probe_target()),
    ),
    FactOf::new(
        "health",
        FactKind::Number,
        |lang| {
            word!(
                lang,
                "Lifeguard's local health multiplier, from 0 (healthy) to 7",
                "Lifeguard 的本地健康乘数，从 0（健康）到 7"
            )
        },
        |node, _| FactValue::number(node.health()),
    ),
    FactOf::new(
        "slow_ms",
        FactKind::Number,
        |lang| {
            word!(
                lang,
                "the length of its stalls in ms, or 0 if it is not slow",
                "它每次停滞的毫秒数；不是慢节点时为 0"
            )
        },
        |node, _| FactValue::number(node.slow_ms()),
    ),
];

const fn cluster_fact(
    key: &'static str,
    kind: FactKind,
    says: fn(Lang) -> &'static str,
    read: fn(&SwimMonitor, &Options) -> FactValue,
) -> ClusterFactOf<Swim> {
    ClusterFactOf { name: FactName { key, kind, says: Caption::new(says) }, read }
}

pub(super) const CLUSTER_FACTS: &[ClusterFactOf<Swim>] = &[
    cluster_fact(
        "false_positives",
        FactKind::Number,
        |lang| word!(lang, "how often a node has marked a healthy node dead", "健康节点被标记为死亡的次数"),
        |monitor, _| FactValue::number(monitor.quality.false_positives),
    ),
    cluster_fact(
        "false_suspicions",
        FactKind::Number,
        |lang| word!(lang, "how often a node has begun to suspect a healthy node", "健康节点被怀疑的次数"),
        |monitor, _| FactValue::number(monitor.quality.false_suspicions),
    ),
    cluster_fact(
        "indirect_acks",
        FactKind::Number,
        |lang| {
            word!(
                lang,
                "how many probes have succeeded through another member",
                "经由其他成员而成功的探测次数"
            )
        },
        |monitor, _| FactValue::number(monitor.quality.indirect_acks),
    ),
    cluster_fact(
        "detection_ms",
        FactKind::Number,
        |lang| {
            word!(
                lang,
                "the time from the latest crash until the last healthy node detected it; none before that",
                "所有健康节点检测到最近一次崩溃所用的毫秒数；全部检测到之后才有值"
            )
        },
        |monitor, _| monitor.quality.detection_us.map_or(FactValue::None, |us| FactValue::number(us / 1000)),
    ),
    cluster_fact(
        "converged",
        FactKind::Flag,
        |lang| {
            word!(
                lang,
                "whether every member lists exactly the running members, and marks each as alive with its current incarnation",
                "每个成员的列表是否恰好包含运行中的成员，且都以当前 incarnation 记为存活"
            )
        },
        |monitor, _| FactValue::Flag(monitor.is_converged()),
    ),
    cluster_fact(
        "hazard",
        FactKind::Flag,
        |lang| {
            word!(lang, "whether some member lists a healthy node as dead", "是否有成员把健康节点记为死亡")
        },
        |monitor, _| FactValue::Flag(!monitor.wrongly_dead().is_empty()),
    ),
];

pub(super) fn fields(node: &Swim, options: &Options, lang: Lang) -> Vec<Field> {
    let names = |key: &'static str, name: &str, nodes| Field::new(key, name, words::names(nodes, &lang));
    let mut fields = vec![
        Field::new("state", word!(lang, "state", "状态"), state(node, lang).1),
        names("members", word!(lang, "members", "成员"), node.listed(State::is_member)),
        names("dead", word!(lang, "dead", "死亡"), dead(node)),
    ];
    if let Some(own) = node.own() {
        fields.extend([
            names("suspects", word!(lang, "suspects", "可疑"), suspects(node))
                .hint(meaning!(lang, "suspicion")),
            Field::new("incarnation", word!(lang, "incarnation", "incarnation"), own.incarnation.to_string())
                .hint(meaning!(lang, "incarnation-number")),
            names("probing", word!(lang, "probing", "正在探测"), node.probe_target().into_iter().collect()),
        ]);
    }
    if options.detector == Detector::Lifeguard {
        let health =
            Field::new("health", word!(lang, "health multiplier", "健康乘数"), node.health().to_string());
        fields.push(health.hint(meaning!(lang, "local-health-multiplier")));
    }
    fields.push(Field::new("slow_ms", word!(lang, "stall, ms", "停滞（ms）"), node.slow_ms().to_string()));
    fields
}
