//! Facts for conditions.

use lamplight_protocol::NodeId;
use lamplight_scene::facts::{ClusterFactOf, FactKind, FactName, FactOf, FactValue, Verb, VerbTest};
use lamplight_scene::lang::Caption;
use lamplight_scene::{Lang, word};

use crate::protocol::balancer::breaker::Breaker;
use crate::protocol::balancer::peer::Peer;
use crate::protocol::{Balancing, BalancingMonitor, Options, Role};

/// The role's name in conditions, and in the reader's language.
pub(super) fn role(node: &Balancing, lang: Lang) -> (&'static str, &'static str) {
    match node.role {
        Role::Source(_) => ("source", word!(lang, "source", "流量源")),
        Role::Balancer(_) => ("balancer", word!(lang, "balancer", "均衡器")),
        Role::Server(_) => ("server", word!(lang, "server", "服务器")),
    }
}

pub(super) fn breaker(breaker: Breaker, lang: Lang) -> (&'static str, &'static str) {
    match breaker {
        Breaker::Closed { .. } => ("closed", word!(lang, "closed", "关闭")),
        Breaker::Open => ("open", word!(lang, "open", "打开")),
        Breaker::HalfOpen { .. } => ("half-open", word!(lang, "half-open", "半开")),
    }
}

fn number(value: Option<impl Into<u64>>) -> FactValue {
    value.map_or(FactValue::None, |value| FactValue::number(value.into()))
}

fn peers(node: &Balancing, matches: fn(&Peer) -> bool) -> FactValue {
    let peers = node.balancer().map_or(&[][..], |balancer| balancer.pool.peers.as_slice());
    FactValue::Nodes(peers.iter().filter(|peer| matches(peer)).map(|peer| peer.id).collect::<Vec<NodeId>>())
}

pub(super) const FACTS: &[FactOf<Balancing>] = &[
    FactOf::new(
        "role",
        FactKind::Word(&["source", "balancer", "server"]),
        |lang| word!(lang, "its role", "它的角色"),
        |node, _| FactValue::Word(role(node, Lang::En).0),
    ),
    FactOf::new(
        "rate",
        FactKind::Number,
        |lang| word!(lang, "the source's configured requests per second", "流量源设定的每秒请求数"),
        |node, _| number(matches!(node.role, Role::Source(_)).then_some(node.settings.rate)),
    ),
    FactOf::new(
        "attempts",
        FactKind::Number,
        |lang| {
            word!(
                lang,
                "the attempts that a balancer has sent, or a server has received, since it started",
                "启动以来负载均衡器发出的、或服务器收到的尝试数"
            )
        },
        |node, _| {
            number(
                node.balancer().map(|it| u64::from(it.attempts_sent)).or(node.server().map(|it| it.received)),
            )
        },
    ),
    FactOf::new(
        "unhealthy",
        FactKind::Nodes,
        |lang| {
            word!(
                lang,
                "the servers that a balancer's health checks have marked unhealthy",
                "被负载均衡器的健康检查判为不健康的服务器"
            )
        },
        |node, _| peers(node, |peer| !peer.is_healthy),
    ),
    FactOf::new(
        "ejected",
        FactKind::Nodes,
        |lang| {
            word!(
                lang,
                "the servers that a balancer has ejected as outliers",
                "被负载均衡器作为异常实例摘除的服务器"
            )
        },
        |node, _| peers(node, |peer| peer.is_ejected),
    ),
    FactOf::new(
        "panic",
        FactKind::Flag,
        |lang| word!(lang, "whether it is a balancer in panic mode", "它是否为处于恐慌模式的负载均衡器"),
        |node: &Balancing, options: &Options| {
            FactValue::Flag(node.balancer().is_some_and(|it| it.pool.is_in_panic(options.panic_percent)))
        },
    ),
    FactOf::new(
        "breaker",
        FactKind::Word(&["closed", "open", "half-open"]),
        |lang| word!(lang, "the state of a balancer's circuit breaker", "负载均衡器的熔断器状态"),
        |node, _| FactValue::word(node.balancer().map(|it| breaker(it.breaker, Lang::En).0)),
    ),
    FactOf::new(
        "tokens",
        FactKind::Number,
        |lang| {
            word!(
                lang,
                "the whole tokens in a balancer's retry budget, if it has one",
                "负载均衡器的重试预算（如有）中完整的令牌数"
            )
        },
        |node, _| {
            number(
                node.balancer()
                    .filter(|_| node.settings.budget_percent > 0)
                    .map(|it| it.budget.hundredths / 100),
            )
        },
    ),
    FactOf::new(
        "queued",
        FactKind::Number,
        |lang| word!(lang, "the length of a server's queue", "服务器的队列长度"),
        |node, _| number(node.queued()),
    ),
    FactOf::new(
        "executed",
        FactKind::Number,
        |lang| {
            word!(
                lang,
                "the attempts that a server has executed since it started",
                "服务器启动以来执行完的尝试数"
            )
        },
        |node, _| number(node.server().map(|it| it.executed)),
    ),
];

const fn figure(
    key: &'static str,
    says: fn(Lang) -> &'static str,
    read: fn(&BalancingMonitor, &Options) -> FactValue,
) -> ClusterFactOf<Balancing> {
    ClusterFactOf { name: FactName { key, kind: FactKind::Number, says: Caption::new(says) }, read }
}

pub(super) const CLUSTER_FACTS: &[ClusterFactOf<Balancing>] = &[
    figure(
        "offered",
        |lang| {
            word!(
                lang,
                "the source's requests per second, over the last two whole seconds",
                "最近两个整秒内流量源每秒发出的请求数"
            )
        },
        |it, _| FactValue::number(it.metrics().recent.offered),
    ),
    figure(
        "attempt_rate",
        |lang| {
            word!(
                lang,
                "attempts per second over the last two whole seconds, including retries and hedges",
                "最近两个整秒内每秒的尝试数，含重试和对冲"
            )
        },
        |it, _| FactValue::number(it.metrics().recent.attempts),
    ),
    figure(
        "goodput",
        |lang| {
            word!(
                lang,
                "successful requests per second over the last two whole seconds",
                "最近两个整秒内每秒成功的请求数"
            )
        },
        |it, _| FactValue::number(it.metrics().recent.goodput),
    ),
    figure(
        "success_percent",
        |lang| {
            word!(
                lang,
                "the percentage of requests that succeeded, of those that ended in the last two whole seconds (or since the start, during the run's first second)",
                "最近两个整秒内（第一秒内为迄今）结束的请求中成功的百分比"
            )
        },
        |it, _| number(it.metrics().success_percent()),
    ),
    figure(
        "latency_ms",
        |lang| {
            word!(
                lang,
                "the mean latency of successful requests in the last two whole seconds",
                "最近两个整秒内成功请求的平均延迟"
            )
        },
        |it, _| number(it.metrics().recent.latency_ms),
    ),
    figure(
        "latency_p50_ms",
        |lang| {
            word!(
                lang,
                "the 50th percentile of the latency of successful requests in the last two whole seconds",
                "最近两个整秒内成功请求延迟的第 50 百分位数"
            )
        },
        |it, _| number(it.metrics().latencies.recent.map(|recent| recent.p50_ms)),
    ),
    figure(
        "latency_p95_ms",
        |lang| {
            word!(
                lang,
                "the 95th percentile of the latency of successful requests in the last two whole seconds",
                "最近两个整秒内成功请求延迟的第 95 百分位数"
            )
        },
        |it, _| number(it.metrics().latencies.recent.map(|recent| recent.p95_ms)),
    ),
    figure(
        "latency_p99_ms",
        |lang| {
            word!(
                lang,
                "the 99th percentile of the latency of successful requests in the last two whole seconds",
                "最近两个整秒内成功请求延迟的第 99 百分位数"
            )
        },
        |it, _| number(it.metrics().latencies.recent.map(|recent| recent.p99_ms)),
    ),
    figure(
        "latency_max_ms",
        |lang| {
            word!(
                lang,
                "the highest latency of a successful request in the last two whole seconds",
                "最近两个整秒内成功请求的最大延迟"
            )
        },
        |it, _| number(it.metrics().recent.latency_max_ms),
    ),
    figure(
        "worst_latency_ms",
        |lang| word!(lang, "the highest latency of a successful request so far", "迄今成功请求的最大延迟"),
        |it, _| FactValue::number(it.metrics().worst_latency_ms),
    ),
    figure(
        "backlog",
        |lang| word!(lang, "the requests in all queues", "所有队列中的请求总数"),
        |it, _| FactValue::number(it.metrics().queued),
    ),
    figure(
        "succeeded",
        |lang| word!(lang, "the source's successful requests so far", "迄今流量源成功的请求数"),
        |it, _| FactValue::number(it.metrics().succeeded),
    ),
    figure(
        "failed",
        |lang| word!(lang, "the source's failed requests so far", "迄今流量源失败的请求数"),
        |it, _| FactValue::number(it.metrics().failed),
    ),
    figure(
        "retries",
        |lang| word!(lang, "the retries sent so far", "迄今发出的重试数"),
        |it, _| FactValue::number(it.metrics().retries),
    ),
    figure(
        "hedges",
        |lang| word!(lang, "the hedges sent so far", "迄今发出的对冲请求数"),
        |it, _| FactValue::number(it.metrics().hedges),
    ),
    ClusterFactOf {
        name: FactName {
            key: "hazard",
            kind: FactKind::Flag,
            says: Caption::new(|lang| {
                word!(
                    lang,
                    "whether balancers discarded over half of the successful results in the last two whole seconds, at a rate above two per second",
                    "最近两个整秒内，被负载均衡器丢弃的成功结果是否多于流量源收到的，且每秒超过两个"
                )
            }),
        },
        read: |it, _| FactValue::Flag(it.metrics().recent.is_mostly_wasted()),
    },
];

pub(super) const VERBS: &[Verb] =
    &[Verb { one: "panics", many: "panic", fact: "panic", test: VerbTest::Flag(true) }];
