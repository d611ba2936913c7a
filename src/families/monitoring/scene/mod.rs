//! How monitoring is drawn and narrated.

mod beats;
mod charts;
mod commands;
mod facts;
mod messages;
mod picture;
mod properties;
mod reasons;
mod roles;
mod story;
mod tables;
mod violations;

use lamplight_check::replay::{RunChecker, findings};
use lamplight_protocol::{NodeId, Watched};
use lamplight_scene::facts::{ClusterFactOf, FactOf, Verb};
use lamplight_scene::model::{Cell, Field, Prompt, Table, Tone};
use lamplight_scene::moment::Moment;
use lamplight_scene::names::{Names, Role as NodeRole};
use lamplight_scene::picture::Picture;
use lamplight_scene::playback::{Cue, Parties};
use lamplight_scene::portray::{Face, Portrait, Portray};
use lamplight_scene::property::Property;
use lamplight_scene::slider::Slider;
use lamplight_scene::story::Hints;
use lamplight_scene::{Lang, Topic, say, word};
use lamplight_sim::{Cluster, ClusterSetup};
use serde_json::{Map, Value, json};

use crate::describe;
use crate::protocol::metrics::{all_series, decimal};
use crate::protocol::{
    Answer, Command, INDEX, Message, Monitoring, Name, Operation, Options, PROMETHEUS, Reason, Record, Role,
    Round, Timer, Violation,
};

/// How things stand.
#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub struct Headline {
    /// The rules that are firing, or `None` if Prometheus is down.
    pub firing: Option<Vec<Name>>,
    /// How many servers have `up = 0` in Prometheus's newest samples.
    pub unreachable: usize,
    /// How often the on-call engineer has been paged.
    pub pages: u64,
    /// The numbers of log lines lost before they reached the index and of duplicates, if logs are shipped.
    pub logs: Option<(u64, u64)>,
}

fn seconds(ms: u64) -> String {
    format!("{} s", decimal(ms.saturating_mul(1_000) as i64))
}

fn names(names: &[Name]) -> String {
    names.iter().map(Name::to_string).collect::<Vec<_>>().join(", ")
}

fn newest_round(node: &Monitoring) -> Option<&Round> {
    node.prometheus()?.tsdb.last()
}

impl Portray for Monitoring {
    type Headline = Headline;

    const FACTS: &'static [FactOf<Self>] = facts::FACTS;
    const CLUSTER_FACTS: &'static [ClusterFactOf<Self>] = facts::CLUSTER_FACTS;
    const VERBS: &'static [Verb] = &[];
    const CHECKER: Option<RunChecker<Self>> = Some(findings);
    const STORY: Hints<Self> = Hints { topics: story::topics, harm: story::harm };
    const SHOWS_LOAD: bool = true;
    const ARRIVAL_TIMER: Option<Timer> = Some(Timer::Arrival);

    fn counts_requests(fact: &str) -> bool {
        matches!(
            fact,
            "goodput" | "success_percent" | "latency_ms" | "slow_requests" | "seen_rate" | "seen_latency_ms"
        )
    }

    fn title(lang: Lang) -> &'static str {
        word!(lang, "Monitoring", "监控")
    }

    fn topic() -> Topic {
        Topic::Serving
    }

    fn primer(lang: Lang) -> &'static str {
        word!(
            lang,
            "Prometheus scrapes each target at an interval and evaluates alert rules on the samples. Alertmanager turns firing alerts into notifications. Log lines travel separately, from a shipper to a store.",
            "Prometheus 定期抓取每个目标，并根据样本计算告警规则。Alertmanager 把触发的告警变成通知。日志行则另由采集器发往存储。"
        )
    }

    fn summary(lang: Lang) -> &'static str {
        word!(lang, "Scrapes metrics, fires alerts and ships logs.", "抓取指标、触发告警并传送日志。")
    }

    fn option_label(field: &str, lang: Lang) -> Option<&'static str> {
        Some(match field {
            "rate" => word!(lang, "Requests per second", "每秒请求数"),
            "service_us" => word!(lang, "Mean service time", "平均服务时间"),
            "tail_percent" => word!(lang, "Very slow requests, %", "极慢请求的比例（%）"),
            "slots" => word!(lang, "Slots per server", "每台服务器的槽位数"),
            "queue" => word!(lang, "Queue capacity", "队列容量"),
            "scrape_interval_us" => word!(lang, "Scrape interval", "抓取间隔"),
            "traffic_query" => word!(lang, "Traffic chart's PromQL", "流量图的 PromQL"),
            "latency_query" => word!(lang, "Latency chart's PromQL", "延迟图的 PromQL"),
            "watchdog" => word!(lang, "Watchdog", "看门狗"),
            "logs" => word!(lang, "Ship logs", "采集日志"),
            "log_buffer" => word!(lang, "Log buffer, lines", "日志缓冲区（行）"),
            "log_spool" => word!(lang, "Log buffer on disk", "日志缓冲区存于磁盘"),
            "log_ids" => word!(lang, "Deduplicate logs by ID", "按 ID 对日志去重"),
            "log_flush_us" => word!(lang, "Log flush interval", "日志发送间隔"),
            "prometheus_3" => word!(lang, "Ranges as in Prometheus 3", "按 Prometheus 3 计算区间"),
            _ => return None,
        })
    }

    fn picture(moment: &Moment<'_, Self>) -> Option<Picture> {
        Some(picture::picture(moment))
    }

    fn fault_periods(cluster: &Cluster<Self>, lang: Lang) -> Option<Vec<(u64, u64, Tone, String)>> {
        Some(picture::fault_periods(cluster, lang))
    }

    fn cue(message: &Message, from: &Parties, to: &Parties, lang: Lang) -> Option<Cue> {
        beats::cue(message, from, to, lang)
    }

    fn outcome(why: &Reason, who: &Parties, lang: Lang) -> Option<String> {
        beats::outcome(why, who, lang)
    }

    fn message_gist(message: &Message, lang: Lang) -> String {
        messages::gist(message, lang)
    }

    fn sliders(cluster: &Cluster<Self>, lang: Lang) -> Vec<Slider> {
        commands::sliders(cluster, lang)
    }

    fn role(node: NodeId, _: Option<u16>, _: &Options, lang: Lang) -> Option<NodeRole> {
        Some(roles::role(node, lang))
    }

    fn face(kind: u8) -> Face {
        messages::face(kind)
    }

    fn portrait(&self, _: NodeId, options: &Options, lang: Lang) -> Portrait {
        let (figure, tone) = match &self.role {
            Role::Source(source) => (format!("{}/s", source.rate), Tone::Plain),
            Role::Prometheus(prometheus) => match facts::state(prometheus.alerts.worst(), lang) {
                (_, _, Tone::Plain) => (say!(lang, "no alert", "无告警"), Tone::Contender),
                (_, text, tone) => (text.to_owned(), tone),
            },
            Role::Index(index) if options.logs => {
                (say!(lang, "docs {}", "{} 条", index.documents()), Tone::Good)
            }
            Role::Index(_) => (say!(lang, "unused", "未启用"), Tone::Plain),
            Role::Pager(pager) if pager.firing.is_empty() && !pager.misses_prometheus => {
                (say!(lang, "quiet", "无告警"), Tone::Plain)
            }
            Role::Pager(_) => (say!(lang, "paged", "已通知"), Tone::Bad),
            Role::Server(server) => {
                (say!(lang, "count {}", "计数 {}", server.metrics.requests()), Tone::Member)
            }
        };
        Portrait { role: facts::role(self, lang).1.to_owned(), figure, tone, tail: Vec::new() }
    }

    /// Only the index's figure is on disk. The others describe a running process.
    fn durable_portrait(&self, node: NodeId, options: &Options, lang: Lang) -> Portrait {
        let portrait = self.portrait(node, options, lang);
        if node == INDEX { portrait } else { Portrait { figure: String::new(), ..portrait } }
    }

    fn badge(&self, lang: Lang) -> Option<Cell> {
        let Role::Server(server) = &self.role else { return None };
        let lines = server.shipper.buffer.len();
        let (text, hint) = (
            say!(lang, "log {lines}", "日志 {lines}"),
            say!(lang, "unacknowledged log lines", "尚未确认的日志行数"),
        );
        (lines > 0).then_some(Cell { text, tone: Tone::Good, settled: false, changed: false, hint })
    }

    fn headline(cluster: &Cluster<Self>) -> Headline {
        let (observer, prometheus) = (cluster.monitor(), cluster.node(PROMETHEUS));
        Headline {
            firing: prometheus.map(Monitoring::firing),
            unreachable: prometheus.and_then(newest_round).map_or(0, |round| round.down().len()),
            pages: observer.history.pages,
            logs: cluster.setup().options.logs.then_some((observer.ledger.lost, observer.ledger.duplicates)),
        }
    }

    fn headline_text(headline: &Headline, machines: &dyn Names) -> String {
        let lang = machines.lang();
        let mut text = match headline.firing.as_deref() {
            None => say!(lang, "{} is down.", "{} 未运行。", roles::prometheus(machines)),
            Some([]) => say!(lang, "No alert is firing.", "没有告警触发。"),
            Some(firing) => say!(lang, "Firing: {}.", "触发中：{}。", names(firing)),
        };
        if headline.unreachable > 0 {
            text +=
                &say!(lang, " Servers with up = 0: {}.", "up = 0 的服务器：{} 个。", headline.unreachable);
        }
        if headline.pages > 0 || headline.logs.is_none() {
            text += &say!(lang, " Pages: {}.", "通知次数：{}。", headline.pages);
        }
        if let Some((lost, copies)) = headline.logs {
            text += &say!(
                lang,
                " Log lines: {lost} lost in shipping, {copies} duplicated.",
                "日志：采集中丢失 {lost} 行，重复 {copies} 行。"
            );
        }
        text
    }

    fn timer_rank(timer: Timer) -> Option<u8> {
        matches!(timer, Timer::Scrape | Timer::Flush).then_some(0)
    }

    fn timer_name(timer: Timer, lang: Lang) -> String {
        describe::timer_name(timer, lang).to_owned()
    }

    fn message_text(message: &Message, names: &dyn Names) -> String {
        messages::text(message, names.lang())
    }

    fn message_fields(message: &Message, lang: Lang) -> Vec<Field> {
        messages::fields(message, lang)
    }

    fn reason_text(why: &Reason, node: NodeId, names: &dyn Names) -> String {
        reasons::text(why, node, names)
    }

    fn reason_source(why: &Reason) -> &'static str {
        reasons::source(why)
    }

    fn reason_weight(why: &Reason) -> u8 {
        reasons::weight(why, Self::is_milestone(why))
    }

    fn fields(&self, options: &Options, names: &dyn Names) -> Vec<Field> {
        facts::fields(self, options, names.lang())
    }

    fn tables(nodes: &[Option<Self>], options: &Options, lang: Lang) -> Vec<Table> {
        tables::tables(nodes, options, lang)
    }

    fn record_text(record: &Record, lang: Lang) -> String {
        messages::record_text(record, lang)
    }

    fn command_text(command: &Command) -> String {
        commands::command_text(command)
    }

    fn parse_command(text: &str, lang: Lang) -> Result<Command, String> {
        commands::parse_command(text, lang)
    }

    fn commands(lang: Lang) -> Vec<Prompt> {
        commands::commands(lang)
    }

    fn answer_text(answer: &Answer, names: &dyn Names) -> String {
        messages::answer_text(answer, names)
    }

    fn operation_text(operation: &Operation) -> String {
        commands::operation_text(*operation)
    }

    fn refuses_operation(why: &Reason) -> bool {
        matches!(why, Reason::RefusesOperation)
    }

    fn parse_operation(text: &str, lang: Lang) -> Result<Operation, String> {
        commands::parse_operation(text, lang)
    }

    fn operations(&self, _: NodeId, _: u16, lang: Lang) -> Vec<Prompt> {
        commands::operations(self, lang)
    }

    fn properties(_: &ClusterSetup<Self>, lang: Lang) -> Vec<Property> {
        properties::list(lang)
    }

    fn rule_text(name: &str, lang: Lang) -> Option<&'static str> {
        properties::rule_text(name, lang)
    }

    fn example_conditions(lang: Lang) -> Vec<Prompt> {
        properties::examples(lang)
    }

    fn violation_text(violation: &Violation, names: &dyn Names) -> (String, String) {
        violations::text(violation, names)
    }

    /// The facts, and the samples of each round of scrapes that has become durable in this step.
    fn trace_state(&self, before: Option<&Self>) -> Value {
        let facts = self.facts(&Options::default()).into_iter();
        let mut state = Map::from_iter(facts.map(|fact| (fact.key.to_owned(), json!(fact.value))));
        if let Some((before, prometheus)) = before.zip(self.prometheus()) {
            let known_ms = newest_round(before).map(|round| round.at_ms);
            let fresh = prometheus.tsdb.newest_first().take_while(|round| Some(round.at_ms) > known_ms);
            let mut rounds = Vec::new();
            for round in fresh {
                let series = all_series(&round.targets()).into_iter();
                let samples = Map::from_iter(
                    series.map(|(name, target, column)| (name, round.text(target, column).into())),
                );
                rounds.insert(0, json!({ "at_ms": round.at_ms, "samples": samples }));
            }
            state.insert("scraped".to_owned(), Value::Array(rounds));
        }
        Value::Object(state)
    }
}
