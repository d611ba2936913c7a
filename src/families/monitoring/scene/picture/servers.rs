//! The system that is monitored, as it really is.

use lamplight_protocol::NodeId;
use lamplight_protocol::load::SLOWDOWN_PERCENT_NONE;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{Block, Card, CardStyle, Content, Glyph, Label, Queue, Slots};
use lamplight_scene::{say, word};
use lamplight_sim::{Address, Cluster, Intervention};

use super::{Subject, View};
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
    let network = view.cluster.network();
    let own = Address::Node(node);
    let slow = server.station.slowdown_percent();
    Some(match (network.is_open(own, watcher), network.is_open(watcher, own)) {
        _ if !view.is_running(node) => word!(lang, "paused", "已暂停").into(),
        _ if slow > SLOWDOWN_PERCENT_NONE => Label::or(
            say!(lang, "{}× slower", "耗时 {} 倍", f64::from(slow) / 100.0),
            word!(lang, "slow", "变慢"),
        ),
        (true, true) => return None,
        (true, false) if view.subject == Subject::Logs => word!(lang, "acks lost", "确认丢失").into(),
        _ => word!(lang, "cut off", "链路中断").into(),
    })
}

/// A narrow card has one line below its name.
fn card(view: &View, moment: &Moment<'_, Monitoring>, node: NodeId, is_wide: bool) -> Card {
    let lang = view.lang;
    let server = match moment.state(node).map(|node| &node.role) {
        Some(Role::Server(server)) => Some(server),
        _ => None,
    };
    let fault = fault(view, node);
    let tone = if fault.is_some() { Tone::Bad } else { Tone::Plain };
    let mut card =
        Card::new([Address::Node(node)], view.name(node)).status(fault.clone().unwrap_or_default(), tone);
    if view.subject == Subject::Logs {
        let lines = server.map_or(0, |server| server.shipper.buffer.len());
        card.status = card.status.filter(|_| is_wide);
        return card.with(Queue {
            waiting: vec![(Glyph::Dot, Tone::Member); lines.min(LINES_MAX)],
            more: lines.saturating_sub(LINES_MAX) as u32,
            capacity: view.options.log_buffer as u16,
            ..Queue::default()
        });
    }
    if !moment.shows("counters") {
        return card;
    }
    let count = server.map_or(0, |server| server.metrics.requests());
    if !is_wide {
        let count = Label::or(say!(lang, "count {count}", "计数 {count}"), count.to_string());
        return card.status(fault.unwrap_or(count), tone);
    }
    let mut counters = vec![Content::Number(count as i64).under(word!(lang, "count", "计数"))];
    if view.subject == Subject::Rule {
        let rejected = server.map_or(0, |server| server.metrics.get(REJECTED));
        counters.push(Content::Number(rejected as i64).under(word!(lang, "errors", "错误")));
    }
    card.with(Slots::new(110, counters))
}

pub(super) fn column(view: &View, moment: &Moment<'_, Monitoring>, is_wide: bool) -> Block {
    let lang = view.lang;
    let mut cards: Vec<Block> = shown(view).map(|node| card(view, moment, node, is_wide).block()).collect();
    let rest = view.servers().skip(cards.len());
    if rest.len() > 0 {
        let faulty = rest.clone().filter(|node| fault(view, *node).is_some()).count();
        let title = say!(lang, "{} more", "另 {} 个", rest.len());
        let card = Card::new(rest.map(Address::Node), title).style(CardStyle::Supporting);
        let tone = if faulty > 0 { Tone::Bad } else { Tone::Plain };
        cards.push(card.status(say!(lang, "{faulty} faulty", "{faulty} 个异常"), tone).block());
    }
    Block::column(cards).gaps(0, 6)
}

/// Whether the scenario has queries, and so a card for the operator.
pub(super) fn has_operator(view: &View) -> bool {
    view.cluster.setup().script.iter().any(|it| matches!(it.act, Intervention::Command { .. }))
}

/// The source. Without an operator's card, a client that sends a query shares this one.
pub(super) fn clients(view: &View, moment: &Moment<'_, Monitoring>, is_wide: bool) -> Block {
    let rate = match role(view.cluster, SOURCE) {
        Some(Role::Source(source)) => source.rate,
        _ => 0,
    };
    let mut card = Card::new([Address::Node(SOURCE)], moment.name(SOURCE)).style(CardStyle::Supporting);
    card.status = is_wide.then(|| format!("{rate}/s").into());
    let senders = view.cluster.clients().iter().filter(|it| it.issued > 0 && !has_operator(view));
    card.addresses.extend(senders.map(|it| Address::Client(it.id)));
    card.block()
}
