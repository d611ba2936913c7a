//! The system that is monitored, as it really is.

use lamplight_protocol::NodeId;
use lamplight_protocol::load::SLOWDOWN_PERCENT_NONE;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Card, CardStyle, Glyph, Label, Queue, Text};
use lamplight_scene::{say, word};
use lamplight_sim::{Address, Cluster, Intervention};

use super::{Subject, View};
use crate::protocol::episodes::Condition;
use crate::protocol::metrics::REJECTED;
use crate::protocol::{Monitoring, Role, SOURCE};

/// More servers than this do not each have a card.
const CARDS_MAX: usize = 3;
/// No tray has room for more log lines.
const LINES_MAX: usize = 32;

/// The servers that have a card of their own.
pub(super) fn shown(view: &View) -> impl Iterator<Item = NodeId> + use<> {
    view.servers().take(if view.servers().len() > CARDS_MAX { CARDS_MAX - 1 } else { CARDS_MAX })
}

fn role(cluster: &Cluster<Monitoring>, node: NodeId) -> Option<&Role> {
    cluster.node(node).map(|node| &node.role)
}

/// What is wrong with a server, or with its link to the machine that watches it.
fn fault(view: &View, node: NodeId) -> Option<Label> {
    let lang = view.lang;
    let Some(Role::Server(server)) = role(view.cluster, node) else {
        return Some(word!(lang, "crashed", "已崩溃").into());
    };
    let watcher = view.watcher();
    let (network, own) = (view.cluster.network(), Address::Node(node));
    let slow = server.station.slowdown_percent();
    Some(match (network.is_open(own, watcher), network.is_open(watcher, own)) {
        _ if !view.is_running(node) => word!(lang, "paused", "已暂停").into(),
        _ if slow > SLOWDOWN_PERCENT_NONE => Label::or(
            say!(lang, "{}× slower", "耗时 {} 倍", f64::from(slow) / 100.0),
            word!(lang, "slow", "变慢"),
        ),
        (true, true) => return None,
        (true, false) if view.subject == Subject::Logs => {
            Label::or(word!(lang, "replies are lost", "收不到确认"), word!(lang, "acks lost", "无确认"))
        }
        _ => {
            Label::or(word!(lang, "up, but cut off", "运行中，链路中断"), word!(lang, "cut off", "链路中断"))
        }
    })
}

fn card(view: &View, node: NodeId) -> Block {
    let (lang, options) = (view.lang, view.options);
    let server = match role(view.cluster, node) {
        Some(Role::Server(server)) => Some(server),
        _ => None,
    };
    let card = Card::new([Address::Node(node)], view.name(node));
    let has_restarted = view.history.episodes.finished.iter().any(|(episode, to_us)| {
        (episode.node, episode.condition) == (node, Condition::Crashed) && *to_us > view.from_us
    });
    let card = match fault(view, node) {
        Some(fault) => card.status(fault, Tone::Bad),
        None if has_restarted && view.subject == Subject::Logs && !options.log_spool => card.status(
            Label::or(word!(lang, "restarted empty", "重启后缓冲为空"), word!(lang, "restarted", "已重启")),
            Tone::Bad,
        ),
        None if has_restarted => card.status(word!(lang, "restarted", "已重启"), Tone::Leader),
        None => card.status(word!(lang, "running", "运行中"), Tone::Plain),
    };
    if view.subject == Subject::Logs {
        let lines = server.map_or(0, |server| server.shipper.buffer.len());
        let place = match (options.log_spool, server) {
            (true, None) => word!(lang, "kept on disk", "保留在磁盘").into(),
            (false, None) => word!(lang, "buffer lost", "缓冲已丢失").into(),
            (true, _) => Label::or(
                say!(lang, "{lines} on disk", "磁盘中 {lines} 行"),
                word!(lang, "on disk", "磁盘中"),
            ),
            (false, _) => Label::or(
                say!(lang, "{lines} in memory", "内存中 {lines} 行"),
                word!(lang, "in memory", "内存中"),
            ),
        };
        let (waiting, more) =
            (vec![(Glyph::Dot, Tone::Member); lines.min(LINES_MAX)], lines.saturating_sub(LINES_MAX) as u32);
        let buffer = Queue { waiting, more, capacity: options.log_buffer as u16, ..Queue::default() };
        return card.with(buffer).with(Text::new(place)).block();
    }
    if view.subject == Subject::Latency {
        return card.block();
    }
    let figure = server.map(|server| match (server.metrics.requests(), server.metrics.get(REJECTED)) {
        (_, rejected @ 1..) if view.subject == Subject::Rule => {
            Text::new(Label::or(say!(lang, "{rejected} rejected", "已拒绝 {rejected}"), rejected.to_string()))
                .tone(Tone::Bad)
        }
        (count, _) => Text::new(Label::or(
            say!(lang, "request count {count}", "请求计数 {count}"),
            if count < 10_000 { say!(lang, "count {count}", "计数 {count}") } else { count.to_string() },
        )),
    });
    card.with(figure.unwrap_or_else(|| Text::new(""))).block()
}

fn cards(view: &View) -> Vec<Block> {
    let lang = view.lang;
    let mut cards: Vec<Block> = shown(view).map(|node| card(view, node)).collect();
    let rest = view.servers().skip(cards.len());
    if rest.len() > 0 {
        let faulty = rest.clone().filter(|node| fault(view, *node).is_some()).count();
        let title = Label::or(
            say!(lang, "{} more servers", "另外 {} 个服务器", rest.len()),
            say!(lang, "{} more", "另 {} 个", rest.len()),
        );
        let card = Card::new(rest.map(Address::Node), title).style(CardStyle::Supporting);
        let tone = if faulty > 0 { Tone::Bad } else { Tone::Plain };
        cards.push(card.status(say!(lang, "{faulty} faulty", "{faulty} 个异常"), tone).block());
    }
    cards
}

/// The source, and the operator if the scenario has queries. Otherwise, a client that sends one shares the source's card.
pub(super) fn clients(view: &View, is_wide: bool) -> Vec<Block> {
    let (cluster, lang) = (view.cluster, view.lang);
    let rate = match role(cluster, SOURCE) {
        Some(Role::Source(source)) => source.rate,
        _ => 0,
    };
    let status = Label::or(say!(lang, "{rate} requests/s", "{rate} 请求/秒"), format!("{rate}/s"));
    let mut source = Card::new([Address::Node(SOURCE)], view.name(SOURCE))
        .style(CardStyle::Supporting)
        .status(status, Tone::Plain);
    let has_queries = cluster.setup().script.iter().any(|it| matches!(it.act, Intervention::Command { .. }));
    let operators =
        cluster.clients().iter().filter(|it| has_queries || it.issued > 0).map(|it| Address::Client(it.id));
    if !has_queries {
        source.addresses.extend(operators);
        return vec![source.block()];
    }
    // Beside the operator, the rate would take a line that the chart needs.
    source.status = source.status.filter(|_| is_wide);
    let name = word!(lang, "operator", "运维人员");
    let operator = if is_wide {
        Card::new(operators, name).status(word!(lang, "runs queries", "执行查询"), Tone::Plain)
    } else {
        Card::new(operators, Label::or(word!(lang, "operator: runs queries", "运维人员：执行查询"), name))
    };
    vec![source.block(), operator.style(CardStyle::Supporting).block().weight(2)]
}

pub(super) fn wide(view: &View) -> Block {
    Block::column(cards(view))
}

pub(super) fn narrow(view: &View) -> Block {
    Block::row(cards(view)).gaps(6, 0)
}
