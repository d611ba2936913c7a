//! The most important fact about now. Rates cover whole seconds, so that it does not flicker.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::names::{Form, given_or, sentence};
use lamplight_scene::picture::Headline;
use lamplight_scene::{say, word};

use super::{Moment, View, balancers, servers};
use crate::protocol::balancer::Balancer;
use crate::protocol::balancer::breaker::Breaker;
use crate::protocol::episodes::Condition;
use crate::protocol::metrics::SECOND_US;
use crate::protocol::{Message, Outcome, SOURCE};
use crate::scene::charts::WINDOW_US;

type Line = (String, Tone);

/// A queue of this length beside a much shorter one shows that the load is uneven.
const LONG_QUEUE: i64 = 12;

pub(super) fn headline(view: &View, moment: &Moment) -> Headline {
    let outage = outage(view);
    let failures = failures(view, moment);
    let detail = outage.as_ref().and(failures.clone()).map(|(text, _)| text).unwrap_or_default();
    let (text, tone) = outage
        .or(failures)
        .or_else(|| safeguard(view))
        .or_else(|| faulty_server(view))
        .or_else(|| overload(view))
        .unwrap_or_else(|| latency(view, moment));
    Headline { label: text.into(), tone, detail }
}

fn any_balancer(view: &View, holds: impl Fn(&Balancer) -> bool) -> bool {
    view.balancers().filter_map(|node| balancers::balancer(view, node)).any(holds)
}

fn is_storm_after_spike(view: &View) -> bool {
    let episodes = &view.cluster.monitor().metrics().episodes;
    let from_us = view.cluster.now_us().saturating_sub(WINDOW_US);
    episodes.finished.iter().any(|(it, to_us)| it.condition == Condition::Spike && *to_us > from_us)
        && episodes.open.iter().all(|it| it.condition != Condition::Spike)
        && view.settings.retries > 0
        && view.recent.attempts > 2 * view.recent.offered
}

fn outage(view: &View) -> Option<Line> {
    let lang = view.lang;
    let is_wasted = view.recent.is_mostly_wasted();
    let is_open = any_balancer(view, |it| it.breaker == Breaker::Open);
    let down = view.balancers().filter(|node| !view.is_running(*node)).count();
    let text = if is_wasted && is_open {
        say!(lang, "The breaker is open; most recent work was wasted.", "熔断器已打开，此前的工作大多白费。")
    } else if is_wasted && is_storm_after_spike(view) {
        say!(
            lang,
            "The spike is over, but retries still waste work.",
            "高峰已过，服务器却仍因重试而做无用功。"
        )
    } else if is_wasted {
        say!(
            lang,
            "Results came too late, so most recent work was wasted.",
            "结果来得太晚，最近的工作大多白费。"
        )
    } else if is_open {
        say!(lang, "The open breaker refuses requests.", "熔断器已打开，请求被拒绝。")
    } else if view.cluster.now_us() == 0 {
        return None;
    } else if !view.is_running(SOURCE) {
        sentence(view.names, &|names| {
            let source = given_or(SOURCE, names, word!(lang, "The clients", "客户端"));
            let has = if names.form(SOURCE) == Form::Plural { "have" } else { "has" };
            say!(lang, "{source} {has} stopped sending.", "{source}已停止发送请求。")
        })
    } else if down == view.balancers().len() {
        say!(lang, "No balancer is running.", "没有均衡器在运行。")
    } else if down > 0 {
        say!(lang, "Not every balancer is running.", "部分均衡器未运行。")
    } else {
        return None;
    };
    Some((text, Tone::Bad))
}

/// The first faulty server that is still in rotation, with a clause that says what is wrong.
fn suspect(view: &View) -> Option<(NodeId, String)> {
    view.servers().find_map(|server| {
        let (fault, _) = servers::fault(view, server)?;
        let fault = fault.short.unwrap_or(fault.text);
        let is_used = view.balancers().any(|node| balancers::avoidance(view, node, server).is_none());
        let clause = || {
            sentence(view.names, &|names| say!(view.lang, "{} is {fault}", "{} {fault}", names.of(server)))
        };
        is_used.then(|| (server, clause()))
    })
}

fn failures(view: &View, moment: &Moment) -> Option<Line> {
    let lang = view.lang;
    // The rates do not cover the current second yet.
    let is_new = view.cluster.monitor().metrics().failures.latest(view.cluster.now_us() + SECOND_US)
        > Some(0)
        || moment
            .in_flight()
            .any(|(.., message)| matches!(message, Message::Response(_, Outcome::Failed(_))));
    let text = match (view.recent.success_percent.map_or(0, |percent| 100 - percent), suspect(view)) {
        (0, _) if is_new => say!(lang, "A request has just failed.", "刚刚有请求失败。"),
        (0, _) => return None,
        (percent, Some((_, fault))) => say!(
            lang,
            "{fault}, and {percent}% of recent requests failed.",
            "{fault}，最近 {percent}% 的请求失败。"
        ),
        (percent, None) => {
            say!(lang, "{percent}% of recent requests failed.", "最近 {percent}% 的请求失败。")
        }
    };
    Some((text, Tone::Bad))
}

fn safeguard(view: &View) -> Option<Line> {
    let lang = view.lang;
    let recent = view.recent;
    let avoided: Vec<_> = view
        .servers()
        .filter_map(|server| {
            view.balancers().find_map(|node| Some((node, balancers::avoidance(view, node, server)?, server)))
        })
        .collect();
    let text = match avoided.as_slice() {
        _ if any_balancer(view, |it| it.pool.is_in_panic(view.options.panic_percent)) => say!(
            lang,
            "Too few servers are healthy, so health is ignored.",
            "健康的服务器太少，均衡器不再理会健康状态。"
        ),
        [(balancer, how, server)] => sentence(view.names, &|names| {
            let balancer = given_or(*balancer, names, word!(lang, "The balancer", "均衡器"));
            let server = names.of(*server);
            say!(lang, "{balancer} has {how} {server}.", "{balancer}已{how}{server}。")
        }),
        [_, ..] => say!(lang, "{} servers are out of rotation.", "{} 台服务器已被停用。", avoided.len()),
        [] => {
            let has_hedged = view.cluster.monitor().metrics().hedges > 0 && recent.attempts > recent.offered;
            let ms = recent
                .latency_max_ms
                .filter(|ms| has_hedged && Some(i64::from(*ms)) < servers::slow_service_ms(view))?;
            say!(
                lang,
                "With hedges, the slowest request takes {ms} ms.",
                "有了对冲，最慢的请求只需 {ms} ms。"
            )
        }
    };
    Some((text, Tone::Plain))
}

fn faulty_server(view: &View) -> Option<Line> {
    let lang = view.lang;
    let (server, fault) = suspect(view)?;
    let slow = view.servers().filter(|node| servers::is_slow(view, *node)).count();
    if slow > 1 && servers::is_slow(view, server) {
        return Some((say!(lang, "{slow} servers are slow.", "有 {slow} 台服务器较慢。"), Tone::Plain));
    }
    // Until the fault's first second ends, the share is from before it.
    let mut episodes = view.cluster.monitor().metrics().episodes.open.iter();
    let is_new =
        episodes.any(|it| it.node == server && it.from_us / SECOND_US == view.cluster.now_us() / SECOND_US);
    Some(match servers::share(view, server).filter(|_| !is_new) {
        None => (say!(lang, "{fault}.", "{fault}。"), Tone::Plain),
        // Three quarters of an equal share.
        Some(share) if share * view.servers().len() as u64 > 75 => (
            say!(lang, "{fault}, yet gets {share}% of attempts.", "{fault}，却仍分到 {share}% 的尝试。"),
            Tone::Bad,
        ),
        Some(share) => (
            say!(lang, "{fault}, and gets only {share}% of attempts.", "{fault}，只分到 {share}% 的尝试。"),
            Tone::Plain,
        ),
    })
}

fn overload(view: &View) -> Option<Line> {
    let lang = view.lang;
    if u64::from(view.recent.offered) > servers::capacity(view) {
        return Some((
            say!(lang, "Recent requests exceeded the capacity.", "最近的请求量超出了容量。"),
            Tone::Bad,
        ));
    }
    let gauges = view.cluster.monitor().metrics().server_queues.iter();
    let lengths = gauges.map(|(server, gauge)| (gauge.latest(view.cluster.now_us()).unwrap_or(0), *server));
    let (shortest, _) = lengths.clone().min()?;
    let (_, server) = lengths.max().filter(|(longest, _)| *longest >= LONG_QUEUE.max(3 * shortest))?;
    let text = sentence(view.names, &|names| {
        let name = names.of(server);
        if view.options.load_reports {
            say!(lang, "Stale reports have piled up requests at {name}.", "负载报告过时，请求堆积在{name}。")
        } else {
            say!(lang, "Requests pile up at {name}.", "请求堆积在{name}。")
        }
    });
    Some((text, Tone::Bad))
}

fn latency(view: &View, moment: &Moment) -> Line {
    let lang = view.lang;
    let metrics = view.cluster.monitor().metrics();
    let now_us = view.cluster.now_us();
    let spread =
        metrics.p99_ms.latest(now_us).and_then(|p99| p99.checked_div(metrics.p50_ms.latest(now_us)?));
    let text = match (view.recent.latency_ms, spread) {
        (Some(_), Some(times @ 3..)) if !view.options.load_reports && moment.shows("latency-chart") => say!(
            lang,
            "The slowest requests take {times}× the median.",
            "最慢请求的耗时是中位数的 {times} 倍。"
        ),
        (Some(ms), _) => {
            say!(lang, "Requests succeed in {ms} ms on average.", "近期请求均成功，平均 {ms} ms。")
        }
        (None, _) if now_us < SECOND_US => {
            say!(lang, "A balancer picks a server for each request.", "均衡器为每个请求选择服务器。")
        }
        (None, _) => say!(lang, "No request finished in the last whole second.", "上一整秒内没有请求完成。"),
    };
    (text, Tone::Plain)
}
