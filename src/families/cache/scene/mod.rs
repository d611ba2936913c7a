//! How the cache is drawn and narrated.

mod beats;
mod entries;
mod facts;
mod input;
mod load;
mod messages;
mod picture;
mod properties;
mod reasons;
mod roles;
mod story;

use lamplight_check::replay::{RunChecker, findings};
use lamplight_protocol::NodeId;
use lamplight_scene::facts::{ClusterFactOf, FactOf, Verb};
use lamplight_scene::lang::plural;
use lamplight_scene::model::{Field, Outline, Prompt, Table, Tone};
use lamplight_scene::moment::Moment;
use lamplight_scene::names::{self, Names};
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

use crate::describe;
use crate::protocol::database::State;
use crate::protocol::{
    Answer, Cache, Command, Guarantee, Message, Operation, Options, Reason, Record, Role, Timer, Violation,
};

/// The totals of a run so far.
#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub struct Headline {
    /// The reads that have returned.
    pub reads: u64,
    /// Those that missed a write that was committed when they began.
    pub stale_reads: u64,
    /// The reads of single rows that the database has served.
    pub queries: u64,
    /// The requests that have failed.
    pub failures: u64,
    /// The acknowledged writes that write-behind has lost.
    pub lost_writes: u64,
    /// The reads of single rows that have arrived at the database, including those that wait or were rejected.
    pub queries_received: u64,
    /// The queries of any kind that the database has rejected because its queue was full.
    pub rejections: u64,
}

fn guarantee_name(guarantee: Guarantee, lang: Lang) -> &'static str {
    match guarantee {
        Guarantee::Expiry => word!(lang, "Expiry", "按时过期"),
        Guarantee::ReadAfterInvalidation => word!(lang, "Read After Invalidation", "失效后读一致"),
        Guarantee::ReadAfterWrite => word!(lang, "Read After Write", "写后读一致"),
        Guarantee::ReadAfterWriteUnlessLost => {
            word!(lang, "Read After Write Unless Lost", "写后读一致（丢失的写入除外）")
        }
    }
}

impl Portray for Cache {
    type Headline = Headline;

    const FACTS: &'static [FactOf<Self>] = facts::FACTS;
    const CLUSTER_FACTS: &'static [ClusterFactOf<Self>] = facts::CLUSTER_FACTS;
    const VERBS: &'static [Verb] = &[];
    const CHECKER: Option<RunChecker<Self>> = Some(findings);
    const STORY: Hints<Self> = Hints { topics: story::topics, harm: story::harm };
    const SHOWS_LOAD: bool = true;
    const ARRIVAL_TIMER: Option<Timer> = Some(Timer::Arrival);

    fn counts_requests(_fact: &str) -> bool {
        true
    }

    fn open_requests(&self) -> Vec<u64> {
        if let Role::App(app) = &self.role { app.open_ids() } else { Vec::new() }
    }

    fn title(lang: Lang) -> &'static str {
        word!(lang, "Distributed cache", "分布式缓存")
    }

    fn topic() -> Topic {
        Topic::Serving
    }

    fn primer(lang: Lang) -> &'static str {
        word!(
            lang,
            "Application servers use a cache in front of a database. Each write gives its key a higher version, so v1 is stale once v2 exists, even if their values are equal.",
            "应用服务器先查缓存，再查数据库。每次写入都使键的版本递增，因此一旦有了 v2，v1 就是陈旧的，即使两者的值相同。"
        )
    }

    fn summary(lang: Lang) -> &'static str {
        word!(lang, "Stale entries, stampedes and their fixes.", "陈旧数据、缓存击穿及其解决办法。")
    }

    fn setup_form(lang: Lang) -> SetupForm {
        let omitted = vec![
            ("zipf_keys", SettingValue::Switch(false)),
            ("service", SettingValue::Word("constant".to_owned())),
        ];
        let option_groups = vec![
            OptionGroup::new(
                word!(lang, "Caching strategy", "缓存策略"),
                "mode invalidation leases single_flight negative_caching flush_us",
            ),
            OptionGroup::new(
                word!(lang, "Cache nodes", "缓存节点"),
                "placement capacity ttl_us ttl_jitter_percent eject_us cache_timeout_us",
            ),
            OptionGroup::new(
                word!(lang, "Traffic", "流量"),
                "apps rate write_percent missing_percent zipf_keys",
            ),
            OptionGroup::new(
                word!(lang, "Database", "数据库"),
                "keys slots queue_capacity query_us service timeout_us",
            ),
        ];
        SetupForm { omitted, option_groups, ..SetupForm::default() }
    }

    fn option_label(field: &str, lang: Lang) -> Option<&'static str> {
        Some(match field {
            "mode" => word!(lang, "Caching pattern", "缓存模式"),
            "invalidation" => word!(lang, "Invalidation", "失效方式"),
            "leases" => word!(lang, "Leases", "租约"),
            "single_flight" => word!(lang, "Single flight", "请求合并"),
            "negative_caching" => word!(lang, "Negative caching", "缓存空值"),
            "placement" => word!(lang, "Key placement", "键的分配方式"),
            "apps" => word!(lang, "Application servers", "应用服务器数"),
            "capacity" => word!(lang, "Entries per cache node", "每个缓存节点的条目数"),
            "ttl_us" => word!(lang, "TTL (0: none)", "TTL（0 为不过期）"),
            "ttl_jitter_percent" => word!(lang, "TTL jitter, %", "TTL 抖动（%）"),
            "flush_us" => word!(lang, "Flush interval", "回写间隔"),
            "eject_us" => word!(lang, "Ejection time (0: off)", "摘除时长（0 为不摘除）"),
            "timeout_us" => word!(lang, "Query timeout and lease", "查询超时与租期"),
            "cache_timeout_us" => word!(lang, "Cache timeout", "缓存超时"),
            "keys" => word!(lang, "Initial rows", "初始行数"),
            "rate" => word!(lang, "Requests/s per application server", "每台应用服务器每秒请求数"),
            "write_percent" => word!(lang, "Writes, %", "写入比例（%）"),
            "missing_percent" => word!(lang, "Reads of missing rows, %", "读取不存在的行的比例（%）"),
            "slots" => word!(lang, "Database slots", "数据库并发数"),
            "queue_capacity" => word!(lang, "Max database queue", "数据库队列上限"),
            "service" => word!(lang, "Distribution of query times", "查询耗时的分布"),
            "zipf_keys" => word!(lang, "Skewed keys (Zipf)", "键的分布倾斜（Zipf）"),
            "query_us" => word!(lang, "Query time", "查询耗时"),
            _ => return None,
        })
    }

    fn outline() -> Outline {
        Outline::Card
    }

    fn hazard(cluster: &Cluster<Self>, lang: Lang) -> Option<String> {
        match (cluster.monitor().lost_writes, cluster.monitor().stale_entries) {
            (0, 0) => None,
            (0, 1) => Some(say!(lang, "1 stale entry", "1 个陈旧条目")),
            (0, stale) => Some(say!(lang, "{stale} stale entries", "{stale} 个陈旧条目")),
            (1, _) => Some(say!(lang, "1 acknowledged write lost", "丢失 1 次已确认的写入")),
            (lost, _) => Some(say!(lang, "{lost} acknowledged writes lost", "丢失 {lost} 次已确认的写入")),
        }
    }

    fn picture(moment: &Moment<'_, Self>) -> Option<Picture> {
        Some(picture::picture(moment))
    }

    fn cue(message: &Message, from: &Parties, to: &Parties, lang: Lang) -> Option<Cue> {
        beats::cue(message, from, to, lang)
    }

    fn outcome(why: &Reason, who: &Parties, lang: Lang) -> Option<String> {
        beats::outcome(why, who, lang)
    }

    fn message_gist(message: &Message, lang: Lang) -> String {
        describe::gist(message, lang)
    }

    fn sliders(cluster: &Cluster<Self>, lang: Lang) -> Vec<Slider> {
        load::sliders(cluster, lang)
    }

    fn role(node: NodeId, nodes: Option<u16>, options: &Options, lang: Lang) -> Option<names::Role> {
        Some(roles::role(node, nodes?, options, lang))
    }

    fn face(kind: u8) -> Face {
        messages::face(kind)
    }

    fn portrait(&self, _: NodeId, options: &Options, lang: Lang) -> Portrait {
        let mut role = facts::role(self, lang).1;
        let (figure, tone) = match &self.role {
            Role::App(app) if app.settings.rate > 0 => (format!("{}/s", app.settings.rate), Tone::Plain),
            Role::App(_) => (String::new(), Tone::Plain),
            Role::Server(server) if server.is_stopped => {
                role = word!(lang, "stopped", "已停止");
                (String::new(), Tone::Bad)
            }
            Role::Server(server) => {
                let is_dirty = !server.through.dirty.is_empty();
                if is_dirty {
                    role = word!(lang, "dirty", "有脏数据");
                }
                (entries::summary(server, lang), if is_dirty { Tone::Contender } else { Tone::Member })
            }
            Role::Database(database) if database.state == State::Lost => {
                role = word!(lang, "data lost", "数据丢失");
                (String::new(), Tone::Bad)
            }
            Role::Database(database) => match (database.rows.iter().next(), database.rows.len()) {
                (Some((key, (row, _))), 1) if options.keys == 1 => (format!("{key} {row}"), Tone::Good),
                (_, rows) => (say!(lang, "{rows} row{}", "{rows} 行{:.0}", plural(rows)), Tone::Good),
            },
        };
        Portrait { role: role.to_owned(), figure, tone, tail: Vec::new() }
    }

    fn headline(cluster: &Cluster<Self>) -> Headline {
        let statistics = &cluster.monitor().statistics;
        Headline {
            reads: statistics.reads.total,
            stale_reads: statistics.stale_reads.total,
            queries: statistics.queries,
            queries_received: statistics.database_reads.total,
            rejections: statistics.rejections,
            failures: statistics.failures.total,
            lost_writes: cluster.monitor().lost_writes,
        }
    }

    fn headline_text(
        &Headline { reads, stale_reads, queries, failures, lost_writes, queries_received, rejections }: &Headline,
        names: &dyn Names,
    ) -> String {
        let lang = names.lang();
        let mut text = say!(
            lang,
            "Reads answered: {reads} ({stale_reads} stale). Database reads: {queries_received} received, {queries} served.",
            "已完成读取 {reads} 次（陈旧 {stale_reads} 次）。数据库收到 {queries_received} 次读取，完成 {queries} 次。"
        );
        if rejections > 0 {
            text += &say!(lang, " Rejected queries: {rejections}.", "{rejections} 个查询被拒绝。");
        }
        if failures > 0 {
            text += &say!(lang, " Failed requests: {failures}.", "{failures} 个请求失败。");
        }
        if lost_writes > 0 {
            let s = plural(lost_writes);
            text += &say!(lang, " {lost_writes} write{s} lost.", "丢失 {lost_writes} 次写入。");
        }
        text
    }

    fn timer_rank(timer: Timer) -> Option<u8> {
        match timer {
            Timer::Flush => Some(0),
            Timer::Expiry => Some(1),
            _ => None,
        }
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
        reasons::text(*why, node, names)
    }

    fn reason_source(why: &Reason) -> &'static str {
        reasons::source(*why)
    }

    fn reason_weight(why: &Reason) -> u8 {
        reasons::weight(*why)
    }

    fn fields(&self, options: &Options, names: &dyn Names) -> Vec<Field> {
        facts::fields(self, options, names.lang())
    }

    fn tables(nodes: &[Option<Self>], options: &Options, lang: Lang) -> Vec<Table> {
        vec![entries::table(nodes, options, lang)]
    }

    fn record_text(record: &Record, lang: Lang) -> String {
        describe::record_text(record, lang)
    }

    fn command_text(command: &Command) -> String {
        input::command_text(*command)
    }

    fn parse_command(text: &str, lang: Lang) -> Result<Command, String> {
        input::parse_command(text).ok_or_else(|| {
            say!(
                lang,
                "Type “read k1” or “write k1 42”. Keys are k0 to k255, and values 0 to 65535.",
                "请输入 read k1 或 write k1 42。键为 k0 到 k255，值为 0 到 65535。"
            )
        })
    }

    fn commands(lang: Lang) -> Vec<Prompt> {
        vec![
            input::prompt(word!(lang, "Read a row", "读取一行"), "read k1"),
            input::prompt(word!(lang, "Write a row", "写入一行"), "write k1 42"),
        ]
    }

    fn result_text(answer: &Answer) -> String {
        match answer {
            Answer::Row(row) if row.exists() => row.value.to_string(),
            other => Self::answer_text(other, &Lang::En),
        }
    }

    fn answer_text(answer: &Answer, names: &dyn Names) -> String {
        let lang = names.lang();
        match answer {
            Answer::Row(row) => describe::row_text(*row, lang),
            Answer::Unavailable => say!(lang, "unavailable", "不可用"),
        }
    }

    fn operation_text(operation: &Operation) -> String {
        input::operation_text(*operation)
    }

    fn refuses_operation(why: &Reason) -> bool {
        matches!(why, Reason::RefusesOperation | Reason::Ignores)
    }

    fn parse_operation(text: &str, lang: Lang) -> Result<Operation, String> {
        input::parse_operation(text).ok_or_else(|| {
            say!(
                lang,
                "Type “rate N” (0 to 500), “writes N” (0 to 100), “ttl N” (0 to 60000 ms), “slow N” (1 to 65535%), “warm”, “stop” or “start”.",
                "请输入 rate N（0 到 500）、writes N（0 到 100）、ttl N（0 到 60000 ms）、slow N（1 到 65535%）、warm、stop 或 start。"
            )
        })
    }

    fn operations(&self, _: NodeId, _: u16, lang: Lang) -> Vec<Prompt> {
        input::operations(self, lang)
    }

    fn properties(setup: &ClusterSetup<Self>, lang: Lang) -> Vec<Property> {
        properties::list(&setup.options, lang)
    }

    fn rule_text(name: &str, lang: Lang) -> Option<&'static str> {
        properties::rule_text(name, lang)
    }

    fn example_conditions(lang: Lang) -> Vec<Prompt> {
        properties::examples(lang)
    }

    fn violation_text(violation: &Violation, names: &dyn Names) -> (String, String) {
        properties::violation_text(violation, names.lang())
    }

    fn trace_state(&self, _: Option<&Self>) -> Value {
        let facts = self.facts(&Options::default()).into_iter();
        Value::Object(Map::from_iter(facts.map(|fact| (fact.key.to_owned(), json!(fact.value)))))
    }
}
