//! The balancers' cards: their policy, their safeguards and their recent picks.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Card, Content, Fill, Label, Slots, Tile};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use super::{Moment, View, servers};
use crate::describe;
use crate::protocol::balancer::Balancer;
use crate::protocol::balancer::breaker::Breaker;
use crate::protocol::balancer::budget::Budget;
use crate::protocol::metrics::GAUGED_SERVERS_MAX;
use crate::protocol::{Balancing, Policy};
use crate::scene::roles;

/// More balancers than this share one card.
const CARDS_MAX: usize = 3;
const PICKS_SHOWN: usize = 7;
const HEADER_CHARS_MAX: usize = 3;

pub(super) fn balancer<'a>(view: &View<'a>, node: NodeId) -> Option<&'a Balancer> {
    view.cluster.node(node).and_then(Balancing::balancer)
}

fn policy(view: &View, moment: &Moment) -> &'static str {
    if moment.shows("policy") { describe::policy(view.options.policy, view.lang) } else { "" }
}

/// How a balancer has taken a server out of rotation, if it has.
pub(super) fn avoidance(view: &View, node: NodeId, server: NodeId) -> Option<&'static str> {
    let options = view.options;
    let pool = &balancer(view, node)?.pool;
    let peer = pool.peers.get(usize::from(roles::server_number(server, options)).checked_sub(1)?)?;
    let now_us = view.cluster.host(node)?.process_us(view.cluster.now_us());
    if (1..=peer.fails).contains(&options.max_fails) && now_us <= peer.checked_us + options.fail_timeout_us {
        Some(word!(view.lang, "suspended", "停用"))
    } else if (peer.is_healthy && !peer.is_ejected) || pool.is_in_panic(options.panic_percent) {
        None
    } else if peer.is_ejected {
        Some(word!(view.lang, "ejected", "摘除"))
    } else {
        Some(word!(view.lang, "skipped", "跳过"))
    }
}

/// A line from each of several balancers to each server would be a tangle, so those show only their last pick.
pub(super) fn linked_servers(view: &View, node: NodeId) -> Vec<NodeId> {
    if view.options.balancers == 1 {
        return view.servers().filter(|server| avoidance(view, node, *server).is_none()).collect();
    }
    balancer(view, node).and_then(|it| it.picks.back().copied()).into_iter().collect()
}

fn row(title: &str, tiles: impl IntoIterator<Item = Option<Tile>>) -> Slots {
    Slots::new(140, tiles.into_iter().map(|tile| Content::from(tile).into())).titled(title)
}

/// The servers that a balancer picked last, oldest first.
fn picks(view: &View, moment: &Moment, state: Option<&Balancer>) -> Slots {
    // Numbers with two digits need wider tiles.
    let shown = if view.servers().len() < 10 { PICKS_SHOWN } else { PICKS_SHOWN - 2 };
    let tile = |at| {
        let picks = &state?.picks;
        let server = *picks.get(picks.len().saturating_sub(shown) + at)?;
        let number = roles::server_number(server, view.options).to_string();
        Some(Tile::new(moment.name_or(server, number), Fill::Filled, Tone::Plain).hint(view.name(server)))
    };
    row(word!(view.lang, "picks", "最近选中"), (0..shown).map(tile))
}

/// Each server's share of the attempts, or that it is out of rotation.
fn shares(view: &View, moment: &Moment, node: NodeId) -> Slots {
    let slot = |server| {
        let tile = match avoidance(view, node, server) {
            Some(how) => Some(
                Tile::new(Label::or(word!(view.lang, "out", "停用"), "×"), Fill::Solid, Tone::Leader)
                    .hint(how),
            ),
            None => servers::share(view, server).map(|share| {
                let hint = say!(
                    view.lang,
                    "{share}% of the attempts in the last 2 s",
                    "最近 2 秒内 {share}% 的尝试"
                );
                Tile::new(
                    Label::or(
                        format!("{share}%"),
                        if share < 100 { share.to_string() } else { "•".to_owned() },
                    ),
                    Fill::Filled,
                    Tone::Plain,
                )
                .hint(hint)
            }),
        };
        let number = roles::server_number(server, view.options).to_string();
        Content::from(tile).under(format!("→{}", moment.brief_name(server, HEADER_CHARS_MAX, number)))
    };
    Slots::new(80, view.servers().take(GAUGED_SERVERS_MAX).map(slot))
}

/// The load that each server last reported. The last pick stands out.
fn reports(view: &View, state: Option<&Balancer>) -> Slots {
    let tile = |(at, server)| {
        let peers = &state?.pool.peers;
        let load = peers.get::<usize>(at)?.reported_load;
        let fill = if state?.picks.back() == Some(&server) { Fill::Solid } else { Fill::Filled };
        let hint = say!(view.lang, "{} reported {load}", "{} 报告的负载：{load}", view.name(server));
        Some(Tile::new(Label::or(load.to_string(), "+"), fill, Tone::Plain).hint(hint))
    };
    row(
        word!(view.lang, "load reports", "负载报告"),
        view.servers().take(GAUGED_SERVERS_MAX).enumerate().map(tile),
    )
}

fn breaker(view: &View, state: Option<&Balancer>) -> Slots {
    let lang = view.lang;
    let tile = state.map(|state| match state.breaker {
        Breaker::Open => Tile::new(word!(lang, "open", "打开"), Fill::Solid, Tone::Bad),
        Breaker::HalfOpen { .. } => Tile::new(word!(lang, "half-open", "半开"), Fill::Outlined, Tone::Leader),
        Breaker::Closed { .. } => Tile::new(word!(lang, "closed", "关闭"), Fill::Filled, Tone::Good),
    });
    row(word!(lang, "breaker", "熔断器"), [tile])
}

/// A box for each token.
fn budget(view: &View, state: Option<&Balancer>) -> Slots {
    let token =
        |number| (state?.budget.hundredths >= number * 100).then(|| Tile::new("", Fill::Solid, Tone::Plain));
    row(word!(view.lang, "retry budget", "重试预算"), (1..=Budget::FULL.hundredths / 100).map(token))
}

/// The first `count` rows of a balancer's state, starting with what the options are about, and any that a lesson has chosen.
fn rows(view: &View, moment: &Moment, node: NodeId, count: usize) -> impl Iterator<Item = Block> {
    let options = view.options;
    let state = balancer(view, node);
    let takes_turns = matches!(options.policy, Policy::RoundRobin | Policy::Weighted);
    let can_avoid = options.check_us > 0 || options.max_fails > 0 || options.eject_after > 0;
    let mut routing = [("picks", picks(view, moment, state)), ("shares", shares(view, moment, node))];
    // The shares cover all balancers together.
    if (can_avoid || !takes_turns) && options.balancers == 1 {
        routing.reverse();
    }
    let optional = [
        (options.breaker_percent > 0).then(|| ("breaker", breaker(view, state))),
        (view.settings.budget_percent > 0).then(|| ("budget", budget(view, state))),
        options.load_reports.then(|| ("reports", reports(view, state))),
    ];
    let all = optional.into_iter().flatten().chain(routing).enumerate();
    all.filter(move |(rank, (name, _))| *rank < count || moment.is_chosen(name))
        .map(|(_, (name, row))| moment.part(name, row.block()))
}

/// One card for all balancers, with the state of the first.
pub(super) fn shared(view: &View, moment: &Moment, is_wide: bool) -> Block {
    let first = NodeId(view.options.balancers().start);
    let title = match view.options.balancers {
        1 => view.name(first),
        count => say!(view.lang, "{count} balancers", "{count} 个均衡器"),
    };
    let card =
        Card::new(view.balancers().map(Address::Node), title).status(policy(view, moment), Tone::Plain);
    rows(view, moment, first, if is_wide { 2 } else { 1 }).fold(card, Card::with).block()
}

pub(super) fn wide(view: &View, moment: &Moment) -> Block {
    if !(2..=CARDS_MAX).contains(&view.balancers().len()) {
        return shared(view, moment, true);
    }
    let card = |node| {
        let card =
            Card::new([Address::Node(node)], view.name(node)).status(policy(view, moment), Tone::Plain);
        rows(view, moment, node, 1).fold(card, Card::with).block()
    };
    Block::column(view.balancers().map(card).collect())
}
