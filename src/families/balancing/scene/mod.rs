//! How load balancing is drawn and narrated.

mod beats;
mod charts;
mod controls;
mod facts;
mod inspector;
mod messages;
mod picture;
mod properties;
mod reasons;
mod roles;
mod story;
mod violations;

use lamplight_check::replay::{RunChecker, findings};
use lamplight_protocol::NodeId;
use lamplight_scene::facts::{ClusterFactOf, FactOf, Verb};
use lamplight_scene::lang::time;
use lamplight_scene::model::{Field, Outline, Prompt, Table, Tone};
use lamplight_scene::moment::Moment;
use lamplight_scene::names::{Names, Role};
use lamplight_scene::option_group::{OptionGroup, SetupForm};
use lamplight_scene::picture::Picture;
use lamplight_scene::playback::{Cue, Parties};
use lamplight_scene::portray::{Face, Portrait, Portray};
use lamplight_scene::property::Property;
use lamplight_scene::settings::SettingValue;
use lamplight_scene::slider::Slider;
use lamplight_scene::story::Hints;
use lamplight_scene::{Lang, Topic, say, word};
use lamplight_sim::{Cluster, ClusterSetup};
use serde_json::{Map, Value, json};

use crate::protocol::{
    Balancing, Command, Message, Operation, Options, Outcome, Reason, SOURCE, Settings, Summary, Timer,
    Violation,
};

impl Portray for Balancing {
    /// The recent traffic, and the number of queued requests.
    type Headline = (Summary, u32);

    const ROUTINE_KINDS: &'static [&'static str] = &["Check", "Health"];

    const FACTS: &'static [FactOf<Self>] = facts::FACTS;
    const CLUSTER_FACTS: &'static [ClusterFactOf<Self>] = facts::CLUSTER_FACTS;
    const VERBS: &'static [Verb] = facts::VERBS;
    const CHECKER: Option<RunChecker<Self>> = Some(findings);
    const STORY: Hints<Self> = Hints { topics: story::topics, harm: story::harm };
    const SHOWS_LOAD: bool = true;
    const ARRIVAL_TIMER: Option<Timer> = Some(Timer::Arrival);

    fn counts_requests(_fact: &str) -> bool {
        true
    }

    fn open_requests(&self) -> Vec<u64> {
        if let crate::protocol::Role::Source(source) = &self.role { source.open_ids() } else { Vec::new() }
    }

    fn title(lang: Lang) -> &'static str {
        word!(lang, "Load balancing", "负载均衡")
    }

    fn topic() -> Topic {
        Topic::Serving
    }

    fn primer(lang: Lang) -> &'static str {
        word!(
            lang,
            "A load balancer sends each request to one of its servers, and may retry one that fails. Health checks and circuit breakers, if enabled, keep requests away from failing servers.",
            "负载均衡器把每个请求发给一台服务器，失败的请求可能被重试。启用健康检查和熔断器后，请求会避开出故障的服务器。"
        )
    }

    fn summary(lang: Lang) -> &'static str {
        word!(
            lang,
            "Picks a server for each request, and handles overload.",
            "为每个请求选择服务器，并应对过载。"
        )
    }

    fn setup_form(lang: Lang) -> SetupForm {
        let omitted = vec![("zipf_keys", SettingValue::Switch(false))];
        let option_groups = vec![
            OptionGroup::new(
                word!(lang, "Balancing", "负载均衡"),
                "balancers policy load_reports ewma_decay_us slow_start_us",
            ),
            OptionGroup::new(word!(lang, "Traffic", "流量"), "rate arrivals keys zipf_keys deadline_us"),
            OptionGroup::new(
                word!(lang, "Servers", "服务器"),
                "service_us service slots queue_capacity discipline shed_after_us warmup_us",
            ),
            OptionGroup::new(
                word!(lang, "Timeouts and retries", "超时与重试"),
                "timeout_us retries backoff_us backoff_jitter retry_budget_percent hedge_us",
            ),
            OptionGroup::new(
                word!(lang, "Overload protection", "过载保护"),
                "concurrency_max breaker_percent breaker_us",
            ),
            OptionGroup::new(
                word!(lang, "Health checks", "健康检查"),
                "check_us check_fall check_rise max_fails fail_timeout_us panic_percent",
            ),
            OptionGroup::new(
                word!(lang, "Outlier ejection", "异常实例摘除"),
                "eject_after ejection_us ejected_percent_max check_ends_ejection",
            ),
        ];
        SetupForm { omitted, option_groups, ..SetupForm::default() }
    }

    fn option_label(field: &str, lang: Lang) -> Option<&'static str> {
        controls::option_label(field, lang)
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

    fn outline() -> Outline {
        Outline::Card
    }

    fn hazard(cluster: &Cluster<Self>, lang: Lang) -> Option<String> {
        let is_wasted = cluster.monitor().metrics().summary(cluster.now_us()).is_mostly_wasted();
        is_wasted.then(|| say!(lang, "Most work is wasted", "大部分工作被浪费"))
    }

    fn sliders(cluster: &Cluster<Self>, lang: Lang) -> Vec<Slider> {
        controls::sliders(cluster, lang)
    }

    fn role(node: NodeId, _: Option<u16>, options: &Options, lang: Lang) -> Option<Role> {
        Some(roles::role(node, options, lang))
    }

    fn face(kind: u8) -> Face {
        messages::face(kind)
    }

    fn portrait(&self, node: NodeId, options: &Options, lang: Lang) -> Portrait {
        inspector::portrait(self, node, options, lang)
    }

    /// A crashed source keeps its rate on disk, but sends nothing.
    fn durable_portrait(&self, node: NodeId, options: &Options, lang: Lang) -> Portrait {
        let portrait = self.portrait(node, options, lang);
        if node == SOURCE { Portrait { figure: String::new(), ..portrait } } else { portrait }
    }

    fn headline(cluster: &Cluster<Self>) -> Self::Headline {
        let metrics = cluster.monitor().metrics();
        (metrics.summary(cluster.now_us()), metrics.queued)
    }

    fn headline_text((recent, queued): &Self::Headline, names: &dyn Names) -> String {
        let lang = names.lang();
        let mut text = String::new();
        if let Some(percent) = recent.success_percent {
            text += &say!(lang, "Success rate over 2 s: {percent}%. ", "2 秒内的成功率 {percent}%。");
        }
        if let Some(ms) = recent.latency_ms {
            text += &say!(lang, "Mean latency: {ms} ms. ", "平均延迟 {ms} ms。");
        }
        text + &say!(lang, "Queued: {queued}.", "排队 {queued} 个。")
    }

    fn timer_rank(timer: Timer) -> Option<u8> {
        matches!(timer, Timer::Breaker).then_some(0)
    }

    fn timer_name(timer: Timer, lang: Lang) -> String {
        messages::timer_name(timer, lang).to_owned()
    }

    fn message_text(message: &Message, names: &dyn Names) -> String {
        messages::message(message, &|id| names.of(id), names.lang())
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
        reasons::weight(why)
    }

    fn fields(&self, options: &Options, names: &dyn Names) -> Vec<Field> {
        inspector::fields(self, options, names.lang())
    }

    fn tables(nodes: &[Option<Self>], options: &Options, lang: Lang) -> Vec<Table> {
        inspector::tables(nodes, options, lang)
    }

    fn record_text(settings: &Settings, lang: Lang) -> String {
        let Settings { rate, retries, budget_percent, slow_percent, .. } = settings;
        say!(
            lang,
            "rate {rate}, timeout {}, retries {retries}, budget {budget_percent}%, service time {slow_percent}%",
            "速率 {rate}，超时 {}，重试 {retries} 次，预算 {budget_percent}%，处理时间 {slow_percent}%",
            time(settings.timeout_us, lang)
        )
    }

    fn command_text(Command::Get(key): &Command) -> String {
        format!("get {key}")
    }

    fn parse_command(text: &str, lang: Lang) -> Result<Command, String> {
        controls::parse_command(text, lang)
    }

    fn commands(lang: Lang) -> Vec<Prompt> {
        vec![Prompt {
            label: say!(lang, "Send a request", "发送一个请求"), example: "get 7".to_owned()
        }]
    }

    fn answer_text(outcome: &Outcome, names: &dyn Names) -> String {
        messages::outcome(*outcome, &|id| names.of(id), names.lang())
    }

    fn operation_text(operation: &Operation) -> String {
        controls::operation_text(*operation)
    }

    fn refuses_operation(why: &Reason) -> bool {
        matches!(why, Reason::OutOfRange(_) | Reason::WrongRole(_))
    }

    fn parse_operation(text: &str, lang: Lang) -> Result<Operation, String> {
        controls::parse_operation(text, lang)
    }

    fn operations(&self, _: NodeId, _: u16, lang: Lang) -> Vec<Prompt> {
        controls::operations(self, lang)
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
        let (name, facts) = violations::text(violation, names);
        (name.to_owned(), facts)
    }

    /// Leaves out `panic`, which depends on the options.
    fn trace_state(&self, _: Option<&Self>) -> Value {
        let facts = self.facts(&Options::default()).into_iter().filter(|fact| fact.key != "panic");
        Value::Object(Map::from_iter(facts.map(|fact| (fact.key.to_owned(), json!(fact.value)))))
    }
}
