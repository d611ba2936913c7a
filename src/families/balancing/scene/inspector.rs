//! A node's portrait and fields, and the tables of what each balancer sees.

use lamplight_protocol::NodeId;
use lamplight_scene::lang::time;
use lamplight_scene::model::{Cell, Field, Row, Table, Tone};
use lamplight_scene::portray::Portrait;
use lamplight_scene::{Lang, meaning, say, word};
use lamplight_sim::Address;

use super::{facts, roles};
use crate::protocol::balancer::PICKS_KEPT;
use crate::protocol::balancer::breaker::Breaker;
use crate::protocol::balancer::peer::Peer;
use crate::protocol::{Balancing, Options, Policy, Role};

/// The number of recent picks on a balancer's card.
const PICKS_SHOWN: usize = 7;

fn cell(text: String, tone: Tone) -> Cell {
    Cell { text, tone, settled: true, changed: false, hint: String::new() }
}

fn pick(server: NodeId, options: &Options, lang: Lang) -> Cell {
    let number = roles::server_number(server, options).to_string();
    Cell { hint: roles::role(server, options, lang).name, ..cell(number, Tone::Owner(server.0)) }
}

pub(super) fn portrait(node: &Balancing, id: NodeId, options: &Options, lang: Lang) -> Portrait {
    let (normal, slow) = (facts::role(node, lang).1, node.settings.slow_percent);
    let mut tail = Vec::new();
    let ((role, tone), figure) = match &node.role {
        Role::Source(_) => ((normal, Tone::Plain), format!("{}/s", node.settings.rate)),
        Role::Balancer(balancer) => {
            tail.extend(
                balancer
                    .picks
                    .iter()
                    .skip(balancer.picks.len().saturating_sub(PICKS_SHOWN))
                    .map(|server| pick(*server, options, lang)),
            );
            let state = match balancer.breaker {
                Breaker::Open => (word!(lang, "tripped", "已熔断"), Tone::Bad),
                Breaker::HalfOpen { .. } => (word!(lang, "half-open", "半开"), Tone::Contender),
                _ if balancer.pool.is_in_panic(options.panic_percent) => {
                    (word!(lang, "panic", "恐慌"), Tone::Leader)
                }
                Breaker::Closed { .. } => (normal, Tone::Member),
            };
            (state, String::new())
        }
        Role::Server(server) if server.is_stopped => {
            ((word!(lang, "stopped", "已停止"), Tone::Bad), String::new())
        }
        Role::Server(server) if server.fail_percent > 0 => {
            ((word!(lang, "failing", "出错"), Tone::Bad), format!("{}%", server.fail_percent))
        }
        Role::Server(server) if !server.is_ready => {
            ((word!(lang, "not ready", "未就绪"), Tone::Contender), String::new())
        }
        Role::Server(_) if slow > 100 => ((word!(lang, "slow", "变慢"), Tone::Leader), format!("{slow}%")),
        Role::Server(_) if options.weights.is_empty() => ((normal, Tone::Plain), String::new()),
        Role::Server(_) => ((normal, Tone::Plain), say!(lang, "weight {}", "权重 {}", options.weight(id))),
    };
    Portrait { role: role.to_owned(), figure, tone, tail }
}

/// What a balancer knows about a server, as far as its options use it.
fn view(peer: &Peer, options: &Options, shows_in_flight: bool, lang: Lang) -> Cell {
    let mut parts =
        Vec::from_iter(shows_in_flight.then(|| say!(lang, "{} in flight", "在途 {}", peer.in_flight)));
    if options.load_reports {
        parts.push(say!(lang, "reported {}", "报告 {}", peer.reported_load));
    }
    match options.policy {
        Policy::Weighted => parts.push(say!(lang, "current weight {}", "当前权重 {}", peer.current_weight)),
        Policy::PeakEwma => parts.push(time(peer.latency.estimate_us, lang)),
        _ => {}
    }
    if peer.fails > 0 {
        parts.push(say!(lang, "fails {}", "失败 {}", peer.fails));
    }
    parts.extend((!peer.is_healthy).then(|| say!(lang, "unhealthy", "不健康")));
    parts.extend(peer.is_ejected.then(|| say!(lang, "ejected", "已摘除")));
    cell(parts.join(word!(lang, ", ", "，")), if peer.is_available() { Tone::Plain } else { Tone::Bad })
}

pub(super) fn fields(node: &Balancing, options: &Options, lang: Lang) -> Vec<Field> {
    let number = |key: &'static str, name: &str, value: u64| Field::new(key, name, value.to_string());
    let percent = |key: &'static str, name: &str, value: u32| Field::new(key, name, format!("{value}%"));
    let settings = node.settings;
    let mut fields = vec![Field::new("role", word!(lang, "role", "角色"), facts::role(node, lang).1)];
    match &node.role {
        Role::Source(source) => fields.extend([
            number("rate", word!(lang, "requests per second", "每秒请求数"), settings.rate.into())
                .hint(meaning!(lang, "open-loop")),
            number("sent", word!(lang, "sent", "已发出"), source.sent.into()),
            number("open", word!(lang, "without a response", "尚无响应"), source.open.len() as u64),
        ]),
        Role::Balancer(balancer) => {
            fields.extend([
                number(
                    "calls",
                    word!(lang, "requests in progress", "处理中的请求"),
                    balancer.calls.len() as u64,
                ),
                number(
                    "attempts",
                    word!(lang, "attempts sent", "已发出的尝试"),
                    balancer.attempts_sent.into(),
                ),
                Field::new("timeout", word!(lang, "timeout", "超时时间"), time(settings.timeout_us, lang)),
                number("retries", word!(lang, "max retries", "最大重试次数"), settings.retries.into()),
            ]);
            if settings.budget_percent > 0 {
                let tokens = balancer.budget.hundredths / 100;
                fields.push(
                    number("tokens", word!(lang, "retry tokens", "重试令牌"), tokens.into())
                        .hint(meaning!(lang, "retry-budget")),
                );
            }
            if options.breaker_percent > 0 {
                let state = facts::breaker(balancer.breaker, lang).1;
                fields.push(
                    Field::new("breaker", word!(lang, "circuit breaker", "熔断器"), state)
                        .hint(meaning!(lang, "circuit-breaker")),
                );
            }
            let field = |peer: &Peer| {
                Field::new(
                    peer.id.to_string(),
                    roles::role(peer.id, options, lang).name,
                    view(peer, options, true, lang).text,
                )
            };
            fields.extend(balancer.pool.peers.iter().map(field));
        }
        Role::Server(server) => fields.extend([
            number("busy", word!(lang, "in service", "处理中"), server.station.busy() as u64),
            number("queued", word!(lang, "queued", "排队中"), server.station.queue().len() as u64),
            number("attempts", word!(lang, "attempts received", "已收到的尝试"), server.received),
            number("executed", word!(lang, "executed", "已执行"), server.executed),
            percent("slow", word!(lang, "service time", "处理时间"), settings.slow_percent),
            percent("fail", word!(lang, "injected errors", "注入的错误"), server.fail_percent),
            Field::new(
                "ready",
                word!(lang, "health checks", "健康检查"),
                super::messages::verdict(server.is_ready, lang),
            )
            .hint(meaning!(lang, "health-check")),
        ]),
    }
    fields
}

pub(super) fn tables(nodes: &[Option<Balancing>], options: &Options, lang: Lang) -> Vec<Table> {
    let node = |id: NodeId| nodes.get(id.index())?.as_ref();
    let balancers = || options.balancers().map(NodeId);
    let row = |id: NodeId, cells| Row {
        name: id.to_string(),
        address: Some(Address::Node(id)),
        faint: node(id).is_none(),
        key: None,
        is_current: false,
        cells,
    };
    let server = |(index, id): (usize, u16)| {
        let server = node(NodeId(id)).and_then(Balancing::server);
        let truth = [server.map(|it| it.received), server.map(|it| it.station.queue().len() as u64)];
        let truth = truth.map(|count| Some(cell(count?.to_string(), Tone::Plain)));
        let views = balancers().map(|id| {
            // Several columns have no room for both numbers. The balancer's inspector shows both.
            let shows_in_flight = !options.load_reports || matches!(options.policy, Policy::PeakEwma);
            Some(view(node(id)?.balancer()?.pool.peers.get(index)?, options, shows_in_flight, lang))
        });
        row(NodeId(id), truth.into_iter().chain(views).collect())
    };
    let picks = |id| {
        let picks = node(id).and_then(Balancing::balancer).map(|balancer| &balancer.picks);
        row(
            id,
            (0..PICKS_KEPT)
                .map(|index| picks?.get(index).map(|server| pick(*server, options, lang)))
                .collect(),
        )
    };
    let truth = [say!(lang, "received", "已收到"), say!(lang, "queued", "排队中")];
    vec![
        Table {
            title: say!(lang, "Servers", "服务器"),
            chart: None,
            note: say!(
                lang,
                "as they are, and as each balancer sees them",
                "实际状态，以及各负载均衡器看到的状态"
            ),
            columns: truth
                .into_iter()
                .chain(
                    balancers()
                        .map(|id| say!(lang, "{}'s view", "{} 所见", roles::role(id, options, lang).name)),
                )
                .collect(),
            rows: options.servers(nodes.len() as u16).enumerate().map(server).collect(),
        },
        Table {
            title: say!(lang, "Picks", "选择记录"),
            chart: None,
            note: say!(
                lang,
                "the servers that each balancer picked last, oldest first",
                "各负载均衡器最近选中的服务器，从早到晚"
            ),
            columns: (1..=PICKS_KEPT).map(|number| number.to_string()).collect(),
            rows: balancers().map(picks).collect(),
        },
    ]
}
