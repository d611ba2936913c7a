//! The balancers' cards: their policy, their safeguards and their recent picks.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Card, Figure, Fill, Label, Lane, Lanes, Text, Tile};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use super::{View, duration, servers};
use crate::protocol::balancer::Balancer;
use crate::protocol::balancer::breaker::Breaker;
use crate::protocol::{Balancing, Policy};
use crate::scene::roles;

/// More balancers than this share one card.
const CARDS_MAX: usize = 3;
const PICKS_SHOWN: usize = 7;

fn balancer<'a>(view: &View<'a>, node: NodeId) -> Option<&'a Balancer> {
    view.cluster.node(node).and_then(Balancing::balancer)
}

fn policy(view: &View) -> &'static str {
    let lang = view.lang;
    match view.options.policy {
        Policy::RoundRobin => word!(lang, "round robin", "轮询"),
        Policy::Weighted => word!(lang, "by weight, in turn", "加权轮询"),
        Policy::Random => word!(lang, "random", "随机"),
        Policy::LeastConnections => word!(lang, "least connections", "最少连接"),
        Policy::TwoChoices => word!(lang, "best of 2 at random", "随机两个中择优"),
        Policy::PeakEwma => word!(lang, "by recent latency", "按近期延迟"),
        Policy::ConsistentHash => word!(lang, "by hash of the key", "按键的哈希"),
    }
}

/// The most notable state of any balancer, or else the most notable option.
fn note(view: &View) -> Text {
    let (lang, options, settings) = (view.lang, view.options, view.settings);
    let any = |holds: &dyn Fn(&Balancer) -> bool| {
        view.balancers().filter_map(|node| balancer(view, node)).any(holds)
    };
    let down = view.balancers().filter(|node| !view.is_running(*node)).count();
    let (text, tone) = if down > 0 && options.balancers > 1 {
        (say!(lang, "{down} not running", "{down} 个未运行"), Tone::Bad)
    } else if any(&|it| it.breaker == Breaker::Open) {
        (say!(lang, "circuit breaker open", "熔断器已打开"), Tone::Bad)
    } else if any(&|it| matches!(it.breaker, Breaker::HalfOpen { .. })) {
        (say!(lang, "breaker half-open", "熔断器半开"), Tone::Leader)
    } else if any(&|it| it.pool.is_in_panic(options.panic_percent)) {
        (say!(lang, "panic: uses all", "恐慌：全部使用"), Tone::Leader)
    } else if any(&|it| !it.budget.allows(settings.budget_percent)) {
        (say!(lang, "retry budget spent", "重试预算已用完"), Tone::Leader)
    } else {
        (safeguard(view), Tone::Plain)
    };
    let is_polling = tone == Tone::Plain && options.load_reports;
    Text::new(if is_polling {
        Label::or(text, word!(lang, "uses load reports", "使用负载报告"))
    } else {
        text.into()
    })
    .tone(tone)
}

fn safeguard(view: &View) -> String {
    let (lang, options, settings) = (view.lang, view.options, view.settings);
    if settings.budget_percent > 0 {
        say!(lang, "retry budget {}%", "重试预算 {}%", settings.budget_percent)
    } else if options.breaker_percent > 0 {
        say!(lang, "breaker closed", "熔断器已关闭")
    } else if options.hedge_us > 0 {
        say!(lang, "2nd copy at {}", "{} 后发第二份", duration(options.hedge_us))
    } else if options.load_reports {
        say!(lang, "polls load every {}", "每 {} 获知负载", duration(options.check_us))
    } else if options.slow_start_us > 0 {
        say!(lang, "slow start {}", "慢启动 {}", duration(options.slow_start_us))
    } else if settings.retries > 0 {
        say!(lang, "max retries: {}", "最多重试 {} 次", settings.retries)
    } else if options.check_ends_ejection && options.eject_after > 0 && options.check_us > 0 {
        say!(lang, "a good check readmits", "通过检查即结束摘除")
    } else if options.check_us > 0 {
        say!(lang, "health checks on", "已启用健康检查")
    } else {
        say!(lang, "no health checks", "没有健康检查")
    }
}

/// The numbers of the servers that a balancer picked last, oldest first.
fn picks(view: &View, node: NodeId) -> Lanes {
    let tile = |server: &NodeId| {
        let number = roles::server_number(*server, view.options).to_string();
        Some(Tile::new(number, Fill::Filled, Tone::Plain).hint(view.name(*server)))
    };
    let recent =
        balancer(view, node).map(|it| it.picks.iter().skip(it.picks.len().saturating_sub(shown(view))));
    Lanes {
        title: word!(view.lang, "servers picked", "选中的服务器").into(),
        columns: vec![String::new(); shown(view)],
        rows: vec![Lane::new(None, "", recent.into_iter().flatten().map(tile).collect())],
        tile_width: 16,
        ..Lanes::default()
    }
}

/// A line from each of several balancers to each server would be a tangle, so those show only their last pick.
pub(super) fn linked_servers(view: &View, node: NodeId) -> Vec<NodeId> {
    if view.options.balancers == 1 {
        return view.servers().collect();
    }
    balancer(view, node).and_then(|it| it.picks.back().copied()).into_iter().collect()
}

/// A balancer's last pick, how often it has repeated it, and the load that this server last reported to it.
fn last_pick(view: &View, node: NodeId) -> Block {
    let (lang, state) = (view.lang, balancer(view, node));
    let describe = |state: &Balancer| {
        let last = *state.picks.back()?;
        let picked = Text::new(say!(lang, "picked {}", "选中{}", view.name(last))).bold();
        let same = state.picks.iter().rev().take(PICKS_SHOWN).take_while(|it| **it == last).count();
        let repeated = match same {
            ..=1 => Text::new(""),
            PICKS_SHOWN => Text::new(say!(lang, "{same}+ times in a row", "连续至少 {same} 次"))
                .tone(if servers::is_any_backed_up(view) { Tone::Bad } else { Tone::Plain }),
            _ => Text::new(say!(lang, "{same} times in a row", "连续 {same} 次")),
        };
        let peer = state.pool.peers.iter().find(|peer| peer.id == last).filter(|_| view.options.load_reports);
        let report =
            peer.map(|it| say!(lang, "last load report: {}", "上次报告的负载：{}", it.reported_load));
        Some([picked, repeated, Text::new(report.unwrap_or_default())])
    };
    let lines = state.and_then(describe).unwrap_or_else(|| ["", "", ""].map(Text::new));
    Block::column(lines.map(Text::block).into()).gaps(0, 0)
}

/// What adds to the first attempts, if the options allow anything to. A retry can belong to a request from before the
/// window of the rates, so attempts can exceed requests times the allowed tries.
fn repeats(view: &View) -> Option<Text> {
    let lang = view.lang;
    let text = match (view.options.hedge_us, view.options.retries) {
        (0, 0) => return None,
        (0, _) => word!(lang, "including retries of earlier requests", "包括对较早请求的重试"),
        (_, 0) => word!(lang, "including second copies (hedges)", "包括第二份请求（对冲）"),
        _ => word!(lang, "including retries and hedges", "包括重试和对冲"),
    };
    Some(Text::new(text).lines(2).tone(Tone::Contender))
}

/// Numbers with two digits need wider tiles.
fn shown(view: &View) -> usize {
    if view.servers().len() < 10 { PICKS_SHOWN } else { PICKS_SHOWN - 2 }
}

/// One card for all balancers.
fn shared_card(view: &View) -> Card {
    let title = match (view.balancers().next(), view.options.balancers) {
        (Some(only), 1) => view.name(only),
        (_, count) => say!(view.lang, "{count} balancers", "{count} 个均衡器"),
    };
    Card::new(view.balancers().map(Address::Node), title).status(policy(view), Tone::Plain)
}

pub(super) fn narrow(view: &View) -> Card {
    let card = shared_card(view);
    // Weights show only in the order of the picks.
    let is_weighted = view.options.policy == Policy::Weighted && !view.options.weights.is_empty();
    match view.balancers().next().filter(|_| is_weighted && view.options.balancers == 1) {
        Some(node) => card.with(note(view)).with(picks(view, node)),
        None => card.with(note(view)),
    }
}

pub(super) fn wide(view: &View) -> Block {
    let (lang, count) = (view.lang, view.balancers().len());
    if (2..=CARDS_MAX).contains(&count) {
        let card =
            |node| Card::new([Address::Node(node)], view.name(node)).with(last_pick(view, node)).block();
        let heading =
            Block::column(vec![Text::new(policy(view)).bold().block(), note(view).block()]).gaps(0, 0);
        return Block::column([heading].into_iter().chain(view.balancers().map(card)).collect()).gaps(0, 6);
    }
    let unit = Label::or(word!(lang, "attempts/s", "尝试/秒"), "/s");
    let mut card =
        shared_card(view).with(Figure::new(view.rate(view.recent.attempts), unit, Tone::Contender));
    let repeats = repeats(view);
    // Retries and hedges break the policy's order, so the picks would mislead.
    let picker = view.balancers().next().filter(|_| count == 1 && repeats.is_none());
    card.body.extend(repeats.map(Text::block));
    card = card
        .with(Text::new(say!(lang, "timeout {}", "超时 {}", duration(view.settings.timeout_us))))
        .with(note(view));
    card.body.extend(picker.map(|node| picks(view, node).block()));
    card.block()
}
