//! Commands and operations as people type them, and the sliders that send operations.

use lamplight_protocol::NodeId;
use lamplight_protocol::load::SLOWDOWN_PERCENT_NONE;
use lamplight_scene::model::Prompt;
use lamplight_scene::slider::Slider;
use lamplight_scene::{Lang, say, word};
use lamplight_sim::Cluster;

use crate::protocol::options::FIRST_SERVER;
use crate::protocol::promql::Expr;
use crate::protocol::{Command, Monitoring, Operation, Role, SOURCE, search};

fn split_verb(text: &str) -> (String, &str) {
    let (verb, rest) = text.trim().split_once(char::is_whitespace).unwrap_or((text.trim(), ""));
    (verb.to_ascii_lowercase(), rest.trim())
}

pub(super) fn command_text(command: &Command) -> String {
    match command {
        Command::Query(text) => format!("query {text}"),
        Command::Search(text) => format!("search {text}"),
    }
}

pub(super) fn parse_command(text: &str, lang: Lang) -> Result<Command, String> {
    let (verb, rest) = split_verb(text);
    match verb.as_str() {
        "query" => Expr::parse(rest).map(|_| Command::Query(rest.to_owned())).map_err(|error| {
            let (english, chinese) = (error.english, error.chinese);
            say!(lang, "Invalid or unsupported PromQL: {english}.", "PromQL 无效或不受支持：{chinese}。")
        }),
        "search" if !rest.trim().is_empty() => search::parse(rest).map(|_| Command::Search(rest.to_owned())).ok_or_else(|| {
            say!(lang, "A search is * or up to 300 bytes of terms such as host:n5, request:17, status:503 or level:warn (info, warn, error).", "搜索条件为 *，或不超过 300 字节的词项，例如 host:n5、request:17、status:503 或 level:warn（info、warn、error）。")
        }),
        _ => Err(say!(lang, "Type “query PROMQL” or “search FIELD:VALUE”.", "请输入 query PROMQL 或 search 字段:值。")),
    }
}

fn prompt(label: &str, example: &str) -> Prompt {
    Prompt { label: label.to_owned(), example: example.to_owned() }
}

pub(super) fn commands(lang: Lang) -> Vec<Prompt> {
    vec![
        prompt(
            word!(lang, "Query the request rate", "查询请求速率"),
            "query sum by (instance) (rate(http_requests_total[5s]))",
        ),
        prompt(word!(lang, "Query which targets are up", "查询目标是否在线"), "query up"),
        prompt(word!(lang, "Search the logs", "搜索日志"), "search host:n5 status:200"),
    ]
}

pub(super) fn operation_text(operation: Operation) -> String {
    match operation {
        Operation::Rate(rate) => format!("rate {rate}"),
        Operation::Slow(percent) => format!("slow {percent}"),
    }
}

pub(super) fn parse_operation(text: &str, lang: Lang) -> Result<Operation, String> {
    let (verb, rest) = split_verb(text);
    let operation = match verb.as_str() {
        "rate" => rest.parse().ok().map(Operation::Rate),
        "slow" => rest.parse().ok().map(Operation::Slow),
        _ => None,
    };
    operation.filter(|operation| operation.is_valid()).ok_or_else(|| {
        say!(
            lang,
            "Type “rate N” (0 to 1,000 requests per second) or “slow N” (1 to 100,000 percent).",
            "请输入 rate N（每秒 0 到 1,000 个请求）或 slow N（百分比，1 到 100,000）。"
        )
    })
}

pub(super) fn operations(node: &Monitoring, lang: Lang) -> Vec<Prompt> {
    match node.role {
        Role::Source(_) => vec![prompt(word!(lang, "Set the load", "设置负载"), "rate 30")],
        Role::Server(_) => {
            vec![prompt(word!(lang, "Set the service time, %", "设置服务时间（%）"), "slow 500")]
        }
        _ => Vec::new(),
    }
}

pub(super) fn sliders(cluster: &Cluster<Monitoring>, lang: Lang) -> Vec<Slider> {
    let setting = |id: NodeId| match &cluster.node(id)?.role {
        Role::Source(source) => Some(source.rate),
        Role::Server(server) => Some(server.station.slowdown_percent()),
        _ => None,
    };
    // Where the nodes differ, a slider shows the lowest of their settings.
    let slider = |label, verb, numbers: std::ops::Range<u16>, (min, max, normal): (u32, u32, u32)| {
        let nodes: Vec<NodeId> = numbers.map(NodeId).filter(|id| cluster.node(*id).is_some()).collect();
        let value = nodes.iter().copied().filter_map(setting).min().unwrap_or(normal);
        Slider::new(label, verb, nodes, min.min(value)..=max.max(value), value)
    };
    let (rate, slowdown) = ((0, 100, cluster.setup().options.rate), (50, 1_000, SLOWDOWN_PERCENT_NONE));
    let (all, first) = (FIRST_SERVER..cluster.setup().nodes, FIRST_SERVER..FIRST_SERVER + 1);
    vec![
        slider(word!(lang, "Load", "负载"), "rate", SOURCE.0..SOURCE.0 + 1, rate).in_steps_of(1, "/s"),
        slider(word!(lang, "Service time", "服务时间"), "slow", all, slowdown).in_steps_of(50, "%"),
        slider(word!(lang, "Service time of server 1", "服务器 1 的服务时间"), "slow", first, slowdown)
            .in_steps_of(50, "%"),
    ]
}
