//! Commands, operations and sliders, and the labels of the options.

use std::ops::Range;

use lamplight_protocol::NodeId;
use lamplight_scene::model::Prompt;
use lamplight_scene::scenario::spelling::with_milliseconds;
use lamplight_scene::slider::Slider;
use lamplight_scene::{Lang, say, word};
use lamplight_sim::Cluster;

use crate::protocol::{Balancing, Command, Operation, Role, Settings};

const OPERATIONS: [fn(u32) -> Operation; 8] = [
    Operation::Rate,
    Operation::Timeout,
    Operation::Retries,
    Operation::Budget,
    Operation::Slow,
    Operation::Fail,
    Operation::Ready,
    Operation::Running,
];

/// Splits `VERB NUMBER`.
fn words(text: &str) -> Option<(&str, Option<u32>)> {
    let mut words = text.split_whitespace();
    let (verb, number) = (words.next()?, words.next().and_then(|number| number.parse().ok()));
    Some((verb, number.filter(|_| words.next().is_none())))
}

pub(super) fn parse_command(text: &str, lang: Lang) -> Result<Command, String> {
    let key = words(text).filter(|(verb, _)| verb.eq_ignore_ascii_case("get")).and_then(|(_, key)| key);
    key.and_then(|key| key.try_into().ok()).map(Command::Get).ok_or_else(|| {
        say!(
            lang,
            "Type “get” and a key from 0 to 65535, such as “get 7”.",
            "请输入 get 和 0 到 65535 之间的键，例如 get 7。"
        )
    })
}

pub(super) fn operation_text(operation: Operation) -> String {
    let (verb, value, _) = operation.parts();
    format!("{verb} {value}")
}

pub(super) fn parse_operation(text: &str, lang: Lang) -> Result<Operation, String> {
    let text = with_milliseconds(text, "timeout");
    let (verb, value) = words(&text).unwrap_or_default();
    let Some(make) = OPERATIONS.into_iter().find(|make| verb.eq_ignore_ascii_case(make(0).parts().0)) else {
        return Err(say!(
            lang,
            "Type rate, timeout, retries, budget, slow, fail, ready or running, and a number.",
            "请输入 rate、timeout、retries、budget、slow、fail、ready 或 running，后跟一个数字。"
        ));
    };
    value.map(make).filter(|operation| operation.is_in_range()).ok_or_else(|| {
        let (verb, _, range) = make(0).parts();
        let (low, high) = range.into_inner();
        say!(
            lang,
            "“{verb}” takes a whole number from {low} to {high}.",
            "{verb} 需要一个 {low} 到 {high} 之间的整数。"
        )
    })
}

pub(super) fn operations(node: &Balancing, lang: Lang) -> Vec<Prompt> {
    use Operation as O;
    let prompt =
        |label: &str, operation| Prompt { label: label.to_owned(), example: operation_text(operation) };
    let Settings { rate, timeout_us, budget_percent, slow_percent, .. } = node.settings;
    let either = |is_normal: bool, (label, operation): (&str, O), (back, undo): (&str, O)| {
        if is_normal { prompt(label, operation) } else { prompt(back, undo) }
    };
    let within = |make: fn(u32) -> Operation, value: u32| {
        let (low, high) = make(0).parts().2.into_inner();
        make(value.clamp(low, high))
    };
    match &node.role {
        Role::Source(_) => vec![
            prompt(word!(lang, "Double the load", "负载加倍"), within(O::Rate, (rate * 2).max(1))),
            prompt(word!(lang, "Halve the load", "负载减半"), O::Rate(rate / 2)),
        ],
        Role::Balancer(_) => vec![
            prompt(
                word!(lang, "Double the timeout", "超时时间加倍"),
                within(O::Timeout, (timeout_us / 500) as u32),
            ),
            prompt(
                word!(lang, "Halve the timeout", "超时时间减半"),
                within(O::Timeout, (timeout_us / 2_000) as u32),
            ),
            either(
                budget_percent == 0,
                (word!(lang, "Limit retries to 10%", "把重试限制在 10%"), O::Budget(10)),
                (word!(lang, "Remove the retry budget", "取消重试预算"), O::Budget(0)),
            ),
        ],
        Role::Server(server) => vec![
            either(
                slow_percent == 100,
                (word!(lang, "Slow down fivefold", "处理时间变为五倍"), O::Slow(500)),
                (word!(lang, "Restore normal speed", "恢复正常速度"), O::Slow(100)),
            ),
            either(
                server.fail_percent == 0,
                (word!(lang, "Fail every request", "让所有请求失败"), O::Fail(100)),
                (word!(lang, "Stop failing requests", "不再让请求失败"), O::Fail(0)),
            ),
            either(
                server.is_ready,
                (word!(lang, "Fail health checks", "让健康检查失败"), O::Ready(0)),
                (word!(lang, "Pass health checks", "通过健康检查"), O::Ready(1)),
            ),
            either(
                !server.is_stopped,
                (word!(lang, "Stop the process", "停止进程"), O::Running(0)),
                (word!(lang, "Start the process", "启动进程"), O::Running(1)),
            ),
        ],
    }
}

pub(super) fn sliders(cluster: &Cluster<Balancing>, lang: Lang) -> Vec<Slider> {
    let (options, nodes) = (&cluster.setup().options, cluster.setup().nodes);
    let slider =
        |label: &str, verb: &str, among: Range<u16>, min: u32, max: u32, read: fn(&Settings) -> u32| {
            let is_running = |node: &NodeId| {
                cluster.node(*node).is_some() && cluster.host(*node).is_some_and(|host| !host.paused)
            };
            let first = among.clone().find_map(|node| cluster.node(NodeId(node)));
            let value = read(&first.map_or_else(|| Settings::of(options), |node| node.settings));
            Slider::new(
                label,
                verb,
                among.map(NodeId).filter(is_running).collect(),
                min.min(value)..=max.max(value),
                value,
            )
        };
    let most = Operation::Rate(0).parts().2.into_inner().1;
    let rate_max = (3 * super::charts::capacity(options, nodes)).clamp(10, most.into()) as u32;
    let server = NodeId(options.servers(nodes).start);
    let speed = say!(lang, "Service time of {}", "{} 的耗时", super::roles::role(server, options, lang).name);
    vec![
        slider(word!(lang, "Load", "负载"), "rate", 0..1, 0, rate_max, |it: &Settings| it.rate)
            .in_steps_of(1, "/s"),
        slider(&speed, "slow", server.0..server.0 + 1, 10, 1_000, |it: &Settings| it.slow_percent)
            .in_steps_of(10, "%"),
        slider(
            word!(lang, "Retries", "重试次数"),
            "retries",
            options.balancers(),
            0,
            5,
            |it: &Settings| it.retries,
        ),
        slider(
            word!(lang, "Retry budget (0 = off)", "重试预算（0 为不限）"),
            "budget",
            options.balancers(),
            0,
            100,
            |it: &Settings| it.budget_percent,
        )
        .in_steps_of(5, "%"),
    ]
}

pub(super) fn option_label(field: &str, lang: Lang) -> Option<&'static str> {
    Some(match field {
        "balancers" => word!(lang, "Balancers", "负载均衡器数"),
        "policy" => word!(lang, "Policy", "均衡策略"),
        "load_reports" => word!(lang, "Use reported load", "使用服务器报告的负载"),
        "ewma_decay_us" => word!(lang, "EWMA decay", "EWMA 衰减时间"),
        "rate" => word!(lang, "Requests per second", "每秒请求数"),
        "arrivals" => word!(lang, "Gaps between arrivals", "到达间隔的分布"),
        "keys" => word!(lang, "Keys", "键的数量"),
        "zipf_keys" => word!(lang, "Skewed keys (Zipf)", "键的分布倾斜（Zipf）"),
        "deadline_us" => word!(lang, "Source's deadline", "流量源的截止时间"),
        "service_us" => word!(lang, "Mean service time", "平均处理时间"),
        "service" => word!(lang, "Service times", "处理时间的分布"),
        "slots" => word!(lang, "Slots per server", "每台服务器的并发数"),
        "queue_capacity" => word!(lang, "Queue capacity", "队列容量"),
        "discipline" => word!(lang, "Queue discipline", "排队规则"),
        "shed_after_us" => word!(lang, "Shed after waiting", "等待多久后丢弃"),
        "warmup_us" => word!(lang, "Warm-up", "预热时长"),
        "timeout_us" => word!(lang, "Timeout per attempt", "每次尝试的超时"),
        "retries" => word!(lang, "Max retries", "最大重试次数"),
        "backoff_us" => word!(lang, "First backoff", "首次退避时长"),
        "backoff_jitter" => word!(lang, "Backoff jitter", "退避抖动"),
        "retry_budget_percent" => word!(lang, "Retry budget, %", "重试预算（%）"),
        "hedge_us" => word!(lang, "Hedge after", "多久后对冲"),
        "concurrency_max" => word!(lang, "Concurrency limit", "并发上限"),
        "breaker_percent" => word!(lang, "Breaker threshold, %", "熔断阈值（%）"),
        "breaker_us" => word!(lang, "Breaker open for", "熔断时长"),
        "check_us" => word!(lang, "Health check interval", "健康检查间隔"),
        "check_fall" => word!(lang, "Checks until unhealthy", "判为不健康的检查次数"),
        "check_rise" => word!(lang, "Checks until healthy", "判为健康的检查次数"),
        "max_fails" => word!(lang, "nginx max_fails", "nginx 的 max_fails"),
        "fail_timeout_us" => word!(lang, "nginx fail_timeout", "nginx 的 fail_timeout"),
        "eject_after" => word!(lang, "Failures until ejection", "触发摘除的失败次数"),
        "ejection_us" => word!(lang, "First ejection", "首次摘除时长"),
        "ejected_percent_max" => word!(lang, "Max ejected, %", "摘除比例上限（%）"),
        "check_ends_ejection" => word!(lang, "A passed check ends an ejection", "通过健康检查即结束摘除"),
        "panic_percent" => word!(lang, "Panic threshold, %", "恐慌阈值（%）"),
        "slow_start_us" => word!(lang, "Slow start", "慢启动时长"),
        _ => return None,
    })
}
