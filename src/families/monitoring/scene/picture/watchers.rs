//! Prometheus, the pager and the log index.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Card, CardStyle, Figure, Fill, Label, Lane, Lanes, Text, Tile};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use super::{Subject, View, duration, servers};
use crate::protocol::alerts::State;
use crate::protocol::{AlertRule, INDEX, Monitoring, Name, PAGER, PROMETHEUS, Role, Round};
use crate::scene::{facts, names};

const ROUNDS_SHOWN: usize = 4;
const RULES_SHOWN: usize = 2;
/// The length of a name and a state that fit the narrowest card.
const RULE_BYTES_MAX: usize = 20;

/// A server's request counter in one round of scrapes, marked if it has fallen since the previous sample.
fn sample(view: &View, server: NodeId, round: &Round, earlier: &[&Round]) -> Tile {
    let lang = view.lang;
    let Some(count) = round.metrics(server).map(|metrics| metrics.requests()) else {
        let hint = word!(lang, "The scrape failed: up = 0.", "抓取失败：up = 0。");
        return Tile::new(Label::or(word!(lang, "failed", "失败"), "×"), Fill::Outlined, Tone::Bad)
            .hint(hint);
    };
    let text = Label::or(count.to_string(), format!("{}k", count / 1_000));
    if earlier.iter().rev().find_map(|it| it.metrics(server)).is_some_and(|it| it.requests() > count) {
        return Tile::new(format!("↓{count}"), Fill::Solid, Tone::Leader).hint(word!(
            lang,
            "The counter was reset.",
            "计数器已重置。"
        ));
    }
    Tile::new(text, Fill::Filled, Tone::Plain)
}

fn scrapes(view: &View) -> Lanes {
    let lang = view.lang;
    let stored = view.cluster.node(PROMETHEUS).and_then(Monitoring::prometheus).into_iter();
    let mut rounds: Vec<&Round> =
        stored.flat_map(|it| it.tsdb.newest_first()).take(ROUNDS_SHOWN + 1).map(|it| &**it).collect();
    rounds.reverse();
    // The oldest round is only what the next one is compared with.
    let hidden = rounds.len().saturating_sub(ROUNDS_SHOWN);
    let time = |round: &&Round| match round.at_ms {
        ms @ ..100_000 => duration(ms / 100 * 100_000),
        ms => (ms / 1_000).to_string(),
    };
    let mut columns: Vec<String> = rounds.iter().skip(hidden).map(time).collect();
    columns.resize(ROUNDS_SHOWN, " ".to_owned());
    let row = |server| {
        let tile = |(at, round): (usize, &&Round)| Some(sample(view, server, round, rounds.get(..at)?));
        Lane::new(None, view.name(server), rounds.iter().enumerate().skip(hidden).map(tile).collect())
    };
    let rows: Vec<Lane> = servers::shown(view).map(row).collect();
    let has = |fill| rows.iter().flat_map(|row| &row.tiles).flatten().any(|tile| tile.fill == fill);
    let title = if view.cluster.node(PROMETHEUS).is_none() {
        say!(lang, "scrapes nothing while it is down", "宕机期间不抓取")
    } else if has(Fill::Solid) {
        say!(lang, "scraped counters (↓ reset)", "抓取到的计数（↓ 为重置）")
    } else if has(Fill::Outlined) {
        say!(lang, "counters, or a failed scrape", "抓取到的计数，或抓取失败")
    } else {
        say!(
            lang,
            "request counters, read every {}",
            "每 {} 抓取的请求计数",
            duration(view.options.scrape_interval_us)
        )
    };
    Lanes {
        title: Label::or(title, word!(lang, "recent scrapes", "最近的抓取")),
        columns,
        rows,
        name_width: 64,
        tile_width: 40,
        ..Lanes::default()
    }
}

/// What Prometheus does, as an introduction to its rules.
fn duty(view: &View) -> Text {
    let (lang, every) = (view.lang, duration(view.options.scrape_interval_us));
    let text = if view.is_running(PROMETHEUS) {
        say!(
            lang,
            "Scrapes (reads) the servers' metrics every {every}, and checks its alert rules:",
            "每 {every} 抓取（读取）服务器的指标，并检查告警规则："
        )
    } else {
        say!(
            lang,
            "It reads no metrics now, and checks none of its alert rules:",
            "现在不读取指标，也不检查告警规则："
        )
    };
    let short = word!(lang, "Alert rules:", "告警规则：");
    Text::new(Label::or(text, short)).lines(2)
}

fn rule(view: &View, rule: &AlertRule, state: Option<State>) -> Text {
    let (lang, name) = (view.lang, &rule.alert);
    let (_, text, tone) = facts::state(state.unwrap_or_default(), lang);
    let text = if state.is_some() { text } else { word!(lang, "unknown", "未知") };
    let setting = match (rule.keep_firing_for_us, rule.for_us) {
        _ if state.is_none() => String::new(),
        _ if rule.expr == "up == 0" => say!(lang, " (watches scrapes)", "（监视抓取）"),
        (0, 0) => String::new(),
        (0, for_us) if state == Some(State::Firing) => {
            say!(lang, " (after {} pending)", "（已待定 {}）", duration(for_us))
        }
        (0, for_us) => say!(lang, " (must last {})", "（须持续 {}）", duration(for_us)),
        (keep_us, _) => say!(lang, " (keeps firing {})", "（多保持 {}）", duration(keep_us)),
    };
    let long = say!(lang, "{name}: {text}{setting}", "{name}：{text}{setting}");
    let is_short = name.len() + text.len() <= RULE_BYTES_MAX;
    let short = if is_short {
        say!(lang, "{name}: {text}", "{name}：{text}")
    } else {
        say!(lang, "alert: {text}", "告警：{text}")
    };
    Text::new(Label::or(long, short)).tone(tone)
}

fn prometheus(view: &View, is_wide: bool) -> Card {
    let (lang, node) = (view.lang, view.cluster.node(PROMETHEUS).and_then(Monitoring::prometheus));
    let mut card = Card::new([Address::Node(PROMETHEUS)], view.name(PROMETHEUS));
    if view.subject == Subject::Logs {
        return card.style(CardStyle::Supporting);
    }
    let reached = node
        .and_then(|it| it.tsdb.last())
        .map(|round| (round.scrapes.len() - round.down().len(), round.scrapes.len()));
    card = match reached {
        Some((up, all)) => {
            let status = Label::or(
                say!(lang, "last scrape: {up} of {all} up", "上次抓取：{up}/{all} 可达"),
                say!(lang, "{up} of {all} up", "{up}/{all} 可达"),
            );
            card.status(status, if up < all { Tone::Bad } else { Tone::Plain })
        }
        None => card.status(word!(lang, "no samples", "没有样本"), Tone::Plain),
    };
    if is_wide {
        // Counters say nothing about latency, which the chart shows.
        card =
            if view.subject == Subject::Latency { card.with(duty(view)) } else { card.with(scrapes(view)) };
    }
    let state = |it: &AlertRule| node.map(|node| node.alerts.state(Name::new(&it.alert)));
    let mut rules: Vec<_> = view.options.alerts.iter().map(|it| (it, state(it))).collect();
    let shown = if is_wide { RULES_SHOWN } else { 1 };
    if rules.len() > shown {
        rules.sort_by_key(|(_, state)| std::cmp::Reverse(*state));
    }
    card.body.extend(rules.into_iter().take(shown).map(|(it, state)| rule(view, it, state).block()));
    card
}

/// The pager also does the work of Alertmanager: it turns repeated notifications into one page.
fn pager(view: &View) -> Card {
    let lang = view.lang;
    let (status, tone) = match view.cluster.node(PAGER).map(|node| &node.role) {
        Some(Role::Pager(pager)) if pager.misses_prometheus => (
            Label::or(
                word!(lang, "paged: Prometheus is silent", "已呼叫：Prometheus 无消息"),
                word!(lang, "paged", "已呼叫"),
            ),
            Tone::Leader,
        ),
        Some(Role::Pager(pager)) if !pager.firing.is_empty() => (
            Label::or(
                say!(lang, "paged: {}", "已呼叫：{}", names(&pager.firing)),
                word!(lang, "paged", "已呼叫"),
            ),
            Tone::Leader,
        ),
        _ => (word!(lang, "quiet", "无告警").into(), Tone::Plain),
    };
    let pages =
        say!(lang, "pages to the on-call engineer: {}", "呼叫值班工程师的次数：{}", view.history.pages);
    let figure = match (view.is_running(PROMETHEUS), view.options.watchdog) {
        (true, _) => Label::or(pages, say!(lang, "pages: {}", "呼叫：{}", view.history.pages)),
        (false, true) => Label::or(
            word!(lang, "its watchdog notices a silent Prometheus", "其看门狗能发现 Prometheus 无消息"),
            word!(lang, "has watchdog", "带有看门狗"),
        ),
        (false, false) => Label::or(
            word!(lang, "no watchdog checks on Prometheus", "没有看门狗监视 Prometheus"),
            word!(lang, "no watchdog", "没有看门狗"),
        ),
    };
    Card::new([Address::Node(PAGER)], view.name(PAGER)).status(status, tone).with(Text::new(figure))
}

fn index(view: &View, is_wide: bool) -> Card {
    let (lang, ledger) = (view.lang, &view.cluster.monitor().ledger);
    let card = Card::new([Address::Node(INDEX)], view.name(INDEX));
    let stored = match view.cluster.node(INDEX).map(|node| &node.role) {
        Some(Role::Index(index)) => Some(index.documents()),
        _ => None,
    };
    let lines = stored.map(|lines| say!(lang, "{lines} lines", "{lines} 行")).unwrap_or_default();
    if view.subject != Subject::Logs {
        return card.style(CardStyle::Supporting).status(lines, Tone::Plain);
    }
    let card = match ledger.duplicates {
        0 => card.status(word!(lang, "no duplicates", "没有重复"), Tone::Plain),
        copies => card.status(say!(lang, "duplicates: {copies}", "重复 {copies} 行"), Tone::Bad),
    };
    let policy = if view.options.log_ids {
        word!(lang, "skips resent lines by ID", "按 ID 跳过重发的行")
    } else {
        word!(lang, "gives each line a new ID", "每行都分配新 ID")
    };
    let figure = match stored {
        Some(stored) => Figure::new(stored, word!(lang, "lines stored", "行已存储"), Tone::Good),
        None => Figure::new("–", word!(lang, "accepts nothing", "无法接收日志"), Tone::Absent),
    };
    if is_wide { card.with(figure) } else { card }.with(Text::new(policy).block().aside())
}

/// The machine that the chart is about, and the others that are in use.
fn cards(view: &View, is_wide: bool) -> (Block, Vec<Block>) {
    let options = view.options;
    let pager = (options.watchdog || !options.alerts.is_empty()).then(|| pager(view).block());
    let (index, prometheus) = (index(view, is_wide).block(), prometheus(view, is_wide).block());
    match view.subject {
        Subject::Logs => (index, pager.into_iter().chain([prometheus]).collect()),
        _ => (prometheus, pager.into_iter().chain(options.logs.then_some(index)).collect()),
    }
}

pub(super) fn wide(view: &View) -> Block {
    let (main, others) = cards(view, true);
    Block::column(vec![main, Block::row(others)]).gaps(0, 30)
}

pub(super) fn narrow(view: &View) -> Block {
    let (main, mut others) = cards(view, false);
    let second = others.split_off(others.len().min(1));
    let first =
        Block::row([main.weight(3)].into_iter().chain(others.into_iter().map(|it| it.weight(2))).collect())
            .gaps(20, 0);
    if second.is_empty() { first } else { Block::column(vec![first, Block::row(second)]) }
}
