//! Facts for conditions, and the inspector's fields.

use lamplight_protocol::{Standing, Watched};
use lamplight_scene::facts::{ClusterFactOf, FactKind, FactName, FactOf, FactValue, Verb, VerbTest};
use lamplight_scene::lang::Caption;
use lamplight_scene::model::Field;
use lamplight_scene::{Lang, meaning, word};

use super::messages::expiry_text;
use crate::protocol::worker::Phase;
use crate::protocol::{LockMonitor, Locks, Options, Role};

const ROLES: &[&str] = &["worker", "storage", "primary", "replica", "redlock", "leader", "follower"];
const PHASES: &[&str] = &["idle", "acquiring", "backoff", "reading", "working", "writing", "unconfirmed"];

/// The role's name in conditions, and in the reader's language.
pub(super) fn role(node: &Locks, lang: Lang) -> (&'static str, &'static str) {
    match &node.role {
        Role::Worker(_) => ("worker", word!(lang, "worker", "工作节点")),
        Role::Storage(_) => ("storage", word!(lang, "storage", "存储")),
        Role::Redis(server) if server.is_redlock => ("redlock", "Redis"),
        Role::Redis(server) if server.is_primary => ("primary", word!(lang, "primary", "主节点")),
        Role::Redis(_) => ("replica", word!(lang, "replica", "副本")),
        _ if node.lane().standing == Standing::Leader => ("leader", word!(lang, "leader", "领导者")),
        _ => ("follower", word!(lang, "follower", "跟随者")),
    }
}

pub(super) fn phase(phase: Phase, lang: Lang) -> (&'static str, &'static str) {
    match phase {
        Phase::Idle => ("idle", word!(lang, "idle", "空闲")),
        Phase::Acquiring => ("acquiring", word!(lang, "acquiring", "加锁中")),
        Phase::BackingOff => ("backoff", word!(lang, "backoff", "退避中")),
        Phase::Reading => ("reading", word!(lang, "reading", "读取中")),
        Phase::Working(_) => ("working", word!(lang, "working", "计算中")),
        Phase::Unconfirmed => ("unconfirmed", word!(lang, "unsure", "待确认")),
        Phase::Writing(_) => ("writing", word!(lang, "writing", "写入中")),
    }
}

fn token(node: &Locks) -> FactValue {
    let token = node.worker().map(|worker| worker.token).or(node.register().map(|register| register.token));
    token.filter(|token| *token > 0).map_or(FactValue::None, FactValue::number)
}

fn counter(node: &Locks) -> FactValue {
    node.register().map_or(FactValue::None, |register| FactValue::number(register.value))
}

pub(super) const FACTS: &[FactOf<Locks>] = &[
    FactOf::new(
        "role",
        FactKind::Word(ROLES),
        |lang| {
            word!(
                lang,
                "its role; an etcd or ZooKeeper server that does not lead is a follower",
                "它的角色；不是领导者的 etcd 或 ZooKeeper 服务器都算作跟随者"
            )
        },
        |node, _| FactValue::Word(role(node, Lang::En).0),
    ),
    FactOf::new(
        "phase",
        FactKind::Word(PHASES),
        |lang| word!(lang, "what a worker is doing", "工作节点正在做什么"),
        |node, _| FactValue::word(node.worker().map(|worker| phase(worker.phase, Lang::En).0)),
    ),
    FactOf::new(
        "believes",
        FactKind::Flag,
        |lang| {
            word!(
                lang,
                "whether it is a worker that believes it holds the lock",
                "它是否为自认持有锁的工作节点"
            )
        },
        |node, _| FactValue::Flag(node.believes()),
    ),
    FactOf::new(
        "token",
        FactKind::Number,
        |lang| {
            word!(
                lang,
                "a worker's fencing token, or the highest that the storage node has seen",
                "工作节点的防护令牌，或存储节点见过的最大令牌"
            )
        },
        |node, _| token(node),
    ),
    FactOf::new(
        "counter",
        FactKind::Number,
        |lang| word!(lang, "the value at the storage node", "存储节点上的值"),
        |node, _| counter(node),
    ),
    FactOf::new(
        "owner",
        FactKind::Node,
        |lang| word!(lang, "the owner of the lock in a lock server's data", "锁服务器的数据中锁的持有者"),
        |node, _| FactValue::node(node.queue().first().copied()),
    ),
    FactOf::new(
        "queue",
        FactKind::Nodes,
        |lang| {
            word!(
                lang,
                "the owner and the waiters in a lock server's data",
                "锁服务器的数据中的持有者和等待者"
            )
        },
        |node, _| FactValue::Nodes(node.queue()),
    ),
];

const fn cluster_fact(
    key: &'static str,
    kind: FactKind,
    says: fn(Lang) -> &'static str,
    read: fn(&LockMonitor, &Options) -> FactValue,
) -> ClusterFactOf<Locks> {
    ClusterFactOf { name: FactName { key, kind, says: Caption::new(says) }, read }
}

pub(super) const CLUSTER_FACTS: &[ClusterFactOf<Locks>] = &[
    cluster_fact(
        "holder",
        FactKind::Node,
        |lang| word!(lang, "the worker that really holds the lock", "实际持有锁的工作节点"),
        |monitor, _| FactValue::node(monitor.holder),
    ),
    cluster_fact(
        "hazard",
        FactKind::Flag,
        |lang| {
            word!(lang, "whether several workers believe they hold the lock", "是否有多个工作节点自认持有锁")
        },
        |monitor, _| FactValue::Flag(monitor.believers.len() > 1),
    ),
    cluster_fact(
        "hazards",
        FactKind::Number,
        |lang| word!(lang, "how often that hazard has arisen", "该隐患出现过的次数"),
        |monitor, _| FactValue::number(monitor.hazards),
    ),
    cluster_fact(
        "rejections",
        FactKind::Number,
        |lang| word!(lang, "how many accesses the storage node has rejected", "存储节点拒绝过的访问次数"),
        |monitor, _| FactValue::number(monitor.rejections),
    ),
    cluster_fact(
        "wakeups",
        FactKind::Number,
        |lang| word!(lang, "how often a watch has woken a waiter", "等待者被监听唤醒的次数"),
        |monitor, _| FactValue::number(monitor.wakeups),
    ),
];

pub(super) const VERBS: &[Verb] = &[
    Verb { one: "believes", many: "believe", fact: "believes", test: VerbTest::Flag(true) },
    Verb { one: "leads", many: "lead", fact: "role", test: VerbTest::Is("leader") },
];

pub(super) fn fields(node: &Locks, lang: Lang) -> Vec<Field> {
    let shown = |value: FactValue| value.to_string().replace("none", "–");
    let token = |name| Field::new("token", name, shown(token(node))).hint(meaning!(lang, "fencing-token"));
    let mut fields = vec![Field::new("role", word!(lang, "role", "角色"), role(node, lang).1)];
    match &node.role {
        Role::Worker(worker) => fields.extend([
            Field::new("phase", word!(lang, "phase", "阶段"), phase(worker.phase, lang).1),
            token(word!(lang, "token", "令牌")),
            Field::new(
                "commands",
                word!(lang, "unfinished commands", "未完成的命令"),
                worker.jobs().to_string(),
            ),
        ]),
        Role::Storage(_) => fields.extend([
            Field::new("counter", word!(lang, "counter", "计数器"), shown(counter(node))),
            token(word!(lang, "highest token", "最大令牌")),
        ]),
        Role::Redis(server) => {
            let expiry = server.keys.lock.map_or("–".to_owned(), |key| expiry_text(&key, lang));
            fields.extend([
                Field::new("owner", word!(lang, "owner", "持有者"), shown(FactValue::node(server.owner()))),
                Field::new("expires", word!(lang, "expires at", "过期时间"), expiry)
                    .hint(meaning!(lang, "ttl")),
                Field::new(
                    "issued",
                    word!(lang, "last token issued", "最近签发的令牌"),
                    server.keys.token.to_string(),
                ),
            ]);
        }
        Role::Etcd(_) | Role::Zookeeper(_) => fields.extend([
            Field::new("era", word!(lang, "term or epoch", "任期或纪元"), node.lane().era.to_string()),
            Field::new("queue", word!(lang, "queue", "队列"), shown(FactValue::Nodes(node.queue()))),
        ]),
    }
    fields
}
