//! Facts for conditions, and the inspector's fields.

use lamplight_protocol::gauges::Gauge;
use lamplight_scene::facts::{ClusterFactOf, FactKind, FactName, FactOf, FactValue};
use lamplight_scene::lang::Caption;
use lamplight_scene::model::{Field, Tone};
use lamplight_scene::{Lang, meaning, word};

use crate::protocol::alerts::State;
use crate::protocol::{Monitoring, Name, Observer, Options, Role};

const ROLES: &[&str] = &["source", "prometheus", "index", "pager", "server"];
/// Goodput covers this many whole seconds.
const RECENT_SECONDS: u64 = 3;

/// The role's name in conditions, and in the reader's language.
pub(super) fn role(node: &Monitoring, lang: Lang) -> (&'static str, &'static str) {
    match &node.role {
        Role::Source(_) => ("source", word!(lang, "source", "请求源")),
        Role::Prometheus(_) => ("prometheus", "Prometheus"),
        Role::Index(_) => ("index", word!(lang, "log index", "日志索引")),
        Role::Pager(_) => ("pager", word!(lang, "pager", "通知器")),
        Role::Server(_) => ("server", word!(lang, "server", "服务器")),
    }
}

/// The same for an alert's state, with its color.
pub(super) fn state(state: State, lang: Lang) -> (&'static str, &'static str, Tone) {
    match state {
        State::Inactive => ("inactive", word!(lang, "inactive", "未激活"), Tone::Plain),
        State::Pending => ("pending", word!(lang, "pending", "待定"), Tone::Leader),
        State::Firing => ("firing", word!(lang, "firing", "触发中"), Tone::Bad),
    }
}

fn name_list(names: Vec<Name>) -> FactValue {
    FactValue::Names(names.iter().map(Name::to_string).collect())
}

fn number(value: Option<i64>) -> FactValue {
    value.map_or(FactValue::None, FactValue::Number)
}

pub(super) const FACTS: &[FactOf<Monitoring>] = &[
    FactOf::new(
        "role",
        FactKind::Word(ROLES),
        |lang| word!(lang, "its role", "它的角色"),
        |node, _| FactValue::Word(role(node, Lang::En).0),
    ),
    FactOf::new(
        "requests",
        FactKind::Number,
        |lang| {
            word!(
                lang,
                "the requests that the source has sent, or a server has responded to, since it started",
                "启动以来请求源发出的请求数，或服务器响应的请求数"
            )
        },
        |node, _| match &node.role {
            Role::Source(source) => FactValue::number(source.sent),
            Role::Server(server) => FactValue::number(server.metrics.requests()),
            _ => FactValue::None,
        },
    ),
    FactOf::new(
        "buffered",
        FactKind::Number,
        |lang| {
            word!(
                lang,
                "the unacknowledged lines in a server's log buffer",
                "服务器日志缓冲区中尚未确认的行数"
            )
        },
        |node, _| {
            if let Role::Server(server) = &node.role {
                FactValue::number(server.shipper.buffer.len())
            } else {
                FactValue::None
            }
        },
    ),
    FactOf::new(
        "unreachable",
        FactKind::Nodes,
        |lang| {
            word!(
                lang,
                "the servers with up = 0 in Prometheus's newest samples",
                "Prometheus 最新样本中 up = 0 的服务器"
            )
        },
        |node, _| {
            FactValue::Nodes(
                node.prometheus().and_then(|it| it.tsdb.last()).map(|round| round.down()).unwrap_or_default(),
            )
        },
    ),
    FactOf::new(
        "pending",
        FactKind::Names,
        |lang| {
            word!(
                lang,
                "Prometheus's rules whose alerts are all pending",
                "Prometheus 中告警均处于待定状态的规则"
            )
        },
        |node, _| {
            name_list(node.prometheus().map(|it| it.alerts.in_state(State::Pending)).unwrap_or_default())
        },
    ),
    FactOf::new(
        "firing",
        FactKind::Names,
        |lang| {
            word!(
                lang,
                "the rules with a firing alert, as Prometheus or the pager knows them",
                "Prometheus 或通知器所知的正在触发的规则"
            )
        },
        |node, _| name_list(node.firing()),
    ),
    FactOf::new(
        "documents",
        FactKind::Number,
        |lang| word!(lang, "how many documents the log index has stored", "日志索引存储过的文档数"),
        |node, _| {
            if let Role::Index(index) = &node.role {
                FactValue::number(index.documents())
            } else {
                FactValue::None
            }
        },
    ),
];

const fn count(
    key: &'static str,
    says: fn(Lang) -> &'static str,
    read: fn(&Observer, &Options) -> FactValue,
) -> ClusterFactOf<Monitoring> {
    ClusterFactOf { name: FactName { key, kind: FactKind::Number, says: Caption::new(says) }, read }
}

fn recent_sum(gauge: &Gauge, observer: &Observer) -> i64 {
    (0..RECENT_SECONDS)
        .filter_map(|ago| gauge.latest(observer.history.now_us.checked_sub(ago * 1_000_000)?))
        .sum()
}

/// The value of a chart's query at Prometheus's last evaluation, rounded down to this many millionths.
fn seen(observer: &Observer, query: usize, unit: i64) -> Option<i64> {
    Some((*observer.history.seen.last()?.values.get(query)?)?.div_euclid(unit))
}

pub(super) const CLUSTER_FACTS: &[ClusterFactOf<Monitoring>] = &[
    count(
        "goodput",
        |lang| {
            word!(
                lang,
                "successful responses per second at the source, over the last three whole seconds",
                "最近三个整秒内请求源每秒收到的成功响应数"
            )
        },
        |observer, _| {
            FactValue::Number(recent_sum(&observer.history.succeeded, observer) / RECENT_SECONDS as i64)
        },
    ),
    count(
        "success_percent",
        |lang| {
            word!(
                lang,
                "the success percentage of the requests sent in the three whole seconds before the last whole second; 100 if none were sent",
                "最近一个整秒之前的三秒内发出的请求中，已成功的百分比；没有请求时为 100"
            )
        },
        |observer, _| FactValue::number(observer.history.success_percent()),
    ),
    count(
        "latency_ms",
        |lang| {
            word!(
                lang,
                "the real mean latency at the servers in the last whole second",
                "最近一个整秒内服务器上的实际平均延迟"
            )
        },
        |observer, _| {
            number(observer.history.mean_latency_us.latest(observer.history.now_us).map(|us| us / 1_000))
        },
    ),
    count(
        "slow_requests",
        |lang| word!(lang, "how many requests really took more than 500 ms", "实际耗时超过 500 ms 的请求数"),
        |observer, _| FactValue::number(observer.history.slow_requests),
    ),
    count(
        "seen_rate",
        |lang| {
            word!(
                lang,
                "Prometheus's value of the traffic query, rounded down; none in a gap",
                "Prometheus 算出的流量查询值（向下取整）；图中缺口处为 none"
            )
        },
        |observer, _| number(seen(observer, 0, 1_000_000)),
    ),
    count(
        "seen_latency_ms",
        |lang| {
            word!(
                lang,
                "Prometheus's value of the latency query, in ms; none in a gap",
                "Prometheus 算出的延迟查询值（ms）；图中缺口处为 none"
            )
        },
        |observer, _| number(seen(observer, 1, 1_000)),
    ),
    ClusterFactOf {
        name: FactName {
            key: "gap",
            kind: FactKind::Flag,
            says: Caption::new(|lang| {
                word!(
                    lang,
                    "whether Prometheus has no current value of the traffic query",
                    "Prometheus 当前是否没有流量查询的值"
                )
            }),
        },
        read: |observer, _| FactValue::Flag(seen(observer, 0, 1).is_none()),
    },
    count(
        "counter_resets",
        |lang| {
            word!(
                lang,
                "how often Prometheus has scraped a lower request count than before",
                "Prometheus 抓取到请求数变小的次数"
            )
        },
        |observer, _| FactValue::number(observer.history.counter_resets),
    ),
    count(
        "pages",
        |lang| word!(lang, "how often the on-call engineer has been paged", "值班工程师收到告警通知的次数"),
        |observer, _| FactValue::number(observer.history.pages),
    ),
    count(
        "logs_written",
        |lang| word!(lang, "how many log lines the servers have written", "服务器产生的日志行数"),
        |observer, _| FactValue::number(observer.ledger.written),
    ),
    count(
        "logs_lost",
        |lang| {
            word!(
                lang,
                "the log lines that a full buffer dropped or a restarted server lost",
                "因缓冲区已满或服务器重启而丢失的日志行数"
            )
        },
        |observer, _| FactValue::number(observer.ledger.lost),
    ),
    count(
        "logs_duplicated",
        |lang| {
            word!(
                lang,
                "the indexed documents that are duplicates of a log line, including those past retention",
                "已写入索引的重复日志行数，包括超出保留期的"
            )
        },
        |observer, _| FactValue::number(observer.ledger.duplicates),
    ),
];

pub(super) fn fields(node: &Monitoring, options: &Options, lang: Lang) -> Vec<Field> {
    let fact = |key: &'static str, name: &str| {
        let value = FACTS.iter().find(|fact| fact.name.key == key).map(|fact| (fact.read)(node, options));
        Field::new(
            key,
            name,
            value.filter(|it| !it.is(&FactValue::None)).map_or("–".to_owned(), |it| it.to_string()),
        )
    };
    let firing = || fact("firing", word!(lang, "firing", "触发中")).hint(meaning!(lang, "alerting-rule"));
    let mut fields = vec![Field::new("role", word!(lang, "role", "角色"), role(node, lang).1)];
    fields.extend(match &node.role {
        Role::Source(source) => vec![
            Field::new("rate", word!(lang, "requests per second", "每秒请求数"), source.rate.to_string()),
            fact("requests", word!(lang, "requests sent", "已发送的请求")),
        ],
        Role::Prometheus(_) => vec![
            fact("unreachable", "up = 0").hint(meaning!(lang, "scrape")),
            fact("pending", word!(lang, "pending", "待定")).hint(meaning!(lang, "pending-alert")),
            firing(),
        ],
        Role::Index(index) => vec![
            fact("documents", word!(lang, "documents", "文档")).hint(meaning!(lang, "inverted-index")),
            Field::new("duplicates", word!(lang, "duplicates", "重复文档"), index.duplicates().to_string()),
        ],
        Role::Pager(pager) => vec![
            firing(),
            Field::new("pages", word!(lang, "pages sent", "已通知次数"), pager.pages.to_string()),
        ],
        Role::Server(server) => vec![
            fact("requests", "http_requests_total").hint(meaning!(lang, "counter-metric")),
            Field::new(
                "queue",
                word!(lang, "queued requests", "排队的请求"),
                server.station.queue().len().to_string(),
            ),
            Field::new(
                "slow",
                word!(lang, "service time", "服务时间"),
                format!("{}%", server.station.slowdown_percent()),
            ),
            fact("buffered", word!(lang, "buffered log lines", "缓冲的日志行"))
                .hint(meaning!(lang, "log-shipper")),
        ],
    });
    fields
}
