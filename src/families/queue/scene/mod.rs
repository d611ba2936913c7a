//! How the queue is drawn and narrated.

mod beats;
mod facts;
mod messages;
mod picture;
mod properties;
mod reasons;
mod replicas;
mod roles;
mod story;

use lamplight_check::replay::{RunChecker, findings};
use lamplight_protocol::{NodeId, NodeSet, Standing, Watched};
use lamplight_scene::facts::{ClusterFactOf, FactOf, Verb};
use lamplight_scene::model::{Cell, Field, Outline, Prompt, Row, Table, Tone};
use lamplight_scene::moment::Moment;
use lamplight_scene::names::{self, Names, Roles};
use lamplight_scene::option_group::SetupForm;
use lamplight_scene::picture::Picture;
use lamplight_scene::playback::{Cue, Parties};
use lamplight_scene::portray::{Face, Portrait, Portray};
use lamplight_scene::property::Property;
use lamplight_scene::settings::SettingValue;
use lamplight_scene::story::Hints;
use lamplight_scene::{Lang, Topic, say, word};
use lamplight_sim::{Address, Cluster, ClusterSetup};
use serde_json::{Map, Value, json};

use crate::protocol::message::COUNT_MAX;
use crate::protocol::{
    Anomalies, Answer, Command, Message, Operation, Options, Queue, Reason, Record, Role, Timer, Violation,
};

/// How things stand.
#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub struct Headline {
    /// The leader and the ISR of each partition, in the latest committed metadata.
    pub partitions: Vec<(Option<NodeId>, NodeSet)>,
    /// The number of committed records.
    pub committed: u64,
    /// The number of offsets that the group has processed, if there are consumers.
    pub processed: Option<u64>,
    /// The number of lost records, as in the fact `cluster.lost`.
    pub lost: u64,
}

fn cell(text: String, tone: Tone, hint: String) -> Cell {
    Cell { text, tone, settled: true, changed: false, hint }
}

fn prompt(label: &str, example: &str) -> Prompt {
    Prompt { label: label.to_owned(), example: example.to_owned() }
}

impl Portray for Queue {
    type Headline = Headline;

    const ROUTINE_KINDS: &'static [&'static str] = &["Fetch", "FetchResponse"];

    const FACTS: &'static [FactOf<Self>] = facts::FACTS;
    const CLUSTER_FACTS: &'static [ClusterFactOf<Self>] = facts::CLUSTER_FACTS;
    const VERBS: &'static [Verb] = facts::VERBS;
    const CHECKER: Option<RunChecker<Self>> = Some(findings);
    const STORY: Hints<Self> = Hints { topics: story::topics, harm: story::harm };

    fn title(lang: Lang) -> &'static str {
        word!(lang, "Message queue", "消息队列")
    }

    fn counts_requests(fact: &str) -> bool {
        matches!(fact, "lost" | "duplicated" | "reordered" | "skipped" | "reprocessed")
    }

    fn topic() -> Topic {
        Topic::Storage
    }

    fn primer(lang: Lang) -> &'static str {
        word!(
            lang,
            "A producer sends records to the broker that leads a partition, and followers copy its log. A record is committed once all in-sync replicas (the ISR) have it, if there are at least the configured minimum. The high watermark is where the committed records end.",
            "生产者把记录发给该分区的领导者 broker，跟随者复制其日志。所有同步副本（ISR）都拥有某条记录，且其数量不低于配置的最小值时，该记录即已提交。高水位是已提交记录的末尾。"
        )
    }

    fn summary(lang: Lang) -> &'static str {
        word!(
            lang,
            "A Kafka-style log with producers and consumer groups.",
            "Kafka 风格的日志，带有生产者和消费者组。"
        )
    }

    fn setup_form(_: Lang) -> SetupForm {
        let omitted = vec![
            // The form would have no field for a `null`.
            ("auto_offset_reset", SettingValue::Word(String::new())),
            ("compare_offsets_only", SettingValue::Switch(false)),
        ];
        SetupForm { omitted, ..SetupForm::default() }
    }

    fn option_label(field: &str, lang: Lang) -> Option<&'static str> {
        Some(match field {
            "brokers" => word!(lang, "Brokers", "Broker 数"),
            "producers" => word!(lang, "Producers", "生产者数"),
            "consumers" => word!(lang, "Consumers", "消费者数"),
            "partitions" => word!(lang, "Partitions", "分区数"),
            "replication_factor" => word!(lang, "Replication factor", "副本因子"),
            "min_insync_replicas" => word!(lang, "Min in-sync replicas", "最少同步副本数"),
            "unclean_election" => word!(lang, "Unclean election", "非同步选举"),
            "acks" => word!(lang, "Acknowledgments (acks)", "确认级别（acks）"),
            "idempotent" => word!(lang, "Idempotent producers", "幂等生产者"),
            "max_in_flight" => word!(lang, "Max records in flight", "最多在途记录数"),
            "delivery" => word!(lang, "Delivery guarantee", "投递语义"),
            "assignor" => word!(lang, "Partition assignor", "分区分配策略"),
            "heartbeat_us" => word!(lang, "Heartbeat interval", "心跳间隔"),
            "session_us" => word!(lang, "Session timeout", "会话超时"),
            "replica_lag_us" => word!(lang, "Max replica lag", "副本最大落后时间"),
            "flush_us" => word!(lang, "Flush delay", "刷盘延迟"),
            "retry_us" => word!(lang, "Producer timeout", "生产者超时"),
            "work_us" => word!(lang, "Work per record", "每条记录的处理时长"),
            "auto_offset_reset" => {
                word!(lang, "Offset reset (auto.offset.reset)", "位移重置（auto.offset.reset）")
            }
            "elect_last_known_leader" => word!(lang, "Elect the last known leader", "选举最后已知的领导者"),
            "compare_offsets_only" => word!(
                lang,
                "Compare offsets only (with truncate_to_high_watermark)",
                "只比较位移（配合 truncate_to_high_watermark）"
            ),
            _ => return None,
        })
    }

    fn properties(setup: &ClusterSetup<Self>, lang: Lang) -> Vec<Property> {
        properties::properties(&setup.options, lang)
    }

    fn rule_text(name: &str, lang: Lang) -> Option<&'static str> {
        properties::rule_text(name, lang)
    }

    fn example_conditions(lang: Lang) -> Vec<Prompt> {
        vec![
            prompt(
                word!(lang, "An acknowledged or committed record is lost", "已确认或已提交的记录丢失"),
                "cluster.lost >= 1",
            ),
            prompt(word!(lang, "A follower truncates its log", "跟随者截断日志"), "cluster.truncations >= 1"),
            prompt(
                word!(lang, "Two brokers act as leaders", "两个 broker 同时充当领导者"),
                "at least 2 nodes lead",
            ),
        ]
    }

    /// Brokers are above. Below them are the producers, the controllers and the consumers, from left to right.
    fn position(party: Address, nodes: u16, options: &Options) -> Option<(f32, f32)> {
        let spread = |place: u16, places: u16| (f32::from(place) + 0.5) / f32::from(places.max(1));
        let (producers, first_controller) = (options.producer_nodes(), options.first_controller());
        let place = match party {
            Address::Client(client) => return Some((0.0, 0.3 - 0.15 * f32::from(client.0.min(2)))),
            Address::Node(NodeId(node)) if node < options.brokers => {
                let aside = spread(node, options.brokers) - 0.5;
                // In a bow, so that two brokers can talk past those between them.
                return Some((0.56 + 0.8 * aside, 0.18 + aside * aside));
            }
            Address::Node(NodeId(node)) if node < producers.end => node - producers.start,
            Address::Node(NodeId(node)) if node < first_controller => {
                node - producers.start + nodes.saturating_sub(first_controller)
            }
            Address::Node(NodeId(node)) => node - first_controller + options.producers,
        };
        Some((spread(place, nodes.saturating_sub(options.brokers)), 0.82))
    }

    fn outline_of(node: NodeId, options: &Options) -> Outline {
        if (options.brokers..options.first_controller()).contains(&node.0) {
            Outline::Disc
        } else {
            Outline::Card
        }
    }

    fn hazard(cluster: &Cluster<Self>, lang: Lang) -> Option<String> {
        let Anomalies { lost, duplicated, reordered, skipped, reprocessed } = cluster.monitor().anomalies();
        let anomalies = [
            (lost, word!(lang, "lost", "丢失")),
            (skipped, word!(lang, "skipped", "被跳过")),
            (reordered, word!(lang, "out of order", "乱序")),
            (duplicated, word!(lang, "duplicated in the log", "在日志中重复")),
            (reprocessed, word!(lang, "processed again", "被重复处理")),
        ];
        anomalies.iter().find(|(count, _)| *count > 0).map(|(count, what)| {
            let s = if *count == 1 { "" } else { "s" };
            say!(lang, "{count} record{s} {what}", "{count} 条记录{what}")
        })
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
        messages::gist(message, lang, roles::broker)
    }

    fn role(node: NodeId, _: Option<u16>, options: &Options, lang: Lang) -> Option<names::Role> {
        Some(roles::role(node, options, lang))
    }

    fn face(kind: u8) -> Face {
        messages::face(kind)
    }

    fn portrait(&self, _: NodeId, options: &Options, lang: Lang) -> Portrait {
        let (mut role, lane) = (facts::role(self, lang).1, self.lane());
        let (figure, mut tone) = match &self.0 {
            Role::Broker(broker) if broker.epoch.is_none() => (String::new(), Tone::Contender),
            Role::Broker(broker) if options.partitions > 1 => {
                let led = broker.replicas.iter().filter(|replica| replica.is_leader());
                (
                    led.map(|replica| format!("p{}", replica.partition)).collect::<Vec<_>>().join(" "),
                    Tone::Member,
                )
            }
            Role::Broker(_) => (say!(lang, "epoch {}", "纪元 {}", lane.era), Tone::Member),
            Role::Consumer(consumer) => (facts::partitions(consumer), Tone::Good),
            Role::Producer(_) => (String::new(), Tone::Good),
            Role::Controller(_) => (String::new(), Tone::Plain),
        };
        match lane.standing {
            Standing::Leader => tone = Tone::Leader,
            Standing::Contender => tone = Tone::Contender,
            Standing::Out => (role, tone) = (word!(lang, "quarantined", "已停用"), Tone::Bad),
            _ => {}
        }
        Portrait { role: role.to_owned(), figure, tone, tail: Vec::new() }
    }

    fn durable_portrait(&self, node: NodeId, options: &Options, lang: Lang) -> Portrait {
        // The epoch of a process that has not started yet says nothing about its disk.
        Portrait { figure: String::new(), ..self.portrait(node, options, lang) }
    }

    fn badge(&self, lang: Lang) -> Option<Cell> {
        let replica = self.broker()?.replicas.iter().find(|replica| replica.is_leader())?;
        let isr = facts::names(replica.state.isr);
        let (text, partition) = (format!("ISR {}", isr.replace('n', "")), replica.partition);
        // The hint is the accessible name, which must contain the visible text.
        let hint =
            say!(lang, "{text}: the in-sync replicas of p{partition}", "{text}：p{partition} 的同步副本");
        Some(cell(text, Tone::Leader, hint))
    }

    fn headline(cluster: &Cluster<Self>) -> Headline {
        let monitor = cluster.monitor();
        Headline {
            partitions: monitor.metadata.partitions.iter().map(|state| (state.leader, state.isr)).collect(),
            committed: monitor.committed(),
            processed: (cluster.setup().options.consumers > 0).then(|| monitor.processed()),
            lost: monitor.anomalies().lost,
        }
    }

    fn headline_text(headline: &Headline, names: &dyn Names) -> String {
        let (lang, mut text) = (names.lang(), String::new());
        if let lost @ 1.. = headline.lost {
            let verb = if lost == 1 { "record is" } else { "records are" };
            text += &say!(lang, "{lost} {verb} lost. ", "{lost} 条记录已丢失。");
        }
        for (partition, (leader, isr)) in headline.partitions.iter().enumerate() {
            let (leader, in_sync) = (leader.map(|leader| names.of(leader)), isr.len());
            text += &match (leader, headline.partitions.len()) {
                (Some(leader), 1) => say!(
                    lang,
                    "The leader is {leader}. Replicas in sync: {in_sync}. ",
                    "领导者是 {leader}。同步副本：{in_sync} 个。"
                ),
                (None, 1) => say!(lang, "The partition has no leader. ", "分区没有领导者。"),
                (Some(leader), _) => {
                    say!(lang, "Leader of p{partition}: {leader}. ", "p{partition} 的领导者：{leader}。")
                }
                (None, _) => say!(lang, "Leader of p{partition}: none. ", "p{partition} 没有领导者。"),
            };
        }
        if headline.lost > 0 {
            return text.trim_end().to_owned();
        }
        text += &say!(lang, "Committed: {}.", "已提交：{}。", headline.committed);
        if let Some(processed) = headline.processed {
            text += &say!(lang, " Processed: {processed}.", "已处理：{processed}。");
        }
        text
    }

    fn timer_rank(timer: Timer) -> Option<u8> {
        matches!(timer, Timer::Work | Timer::Retry).then_some(0)
    }

    fn timer_name(timer: Timer, lang: Lang) -> String {
        match timer {
            Timer::Tick => word!(lang, "heartbeat", "心跳"),
            Timer::Flush => word!(lang, "flush", "刷盘"),
            Timer::Retry => word!(lang, "retry", "重试"),
            Timer::Work => word!(lang, "work", "处理"),
            Timer::Raft(_) => "Raft",
        }
        .to_owned()
    }

    fn message_text(message: &Message, names: &dyn Names) -> String {
        messages::text(message, names)
    }

    fn message_fields(message: &Message, lang: Lang) -> Vec<Field> {
        vec![Field::shown(word!(lang, "content", "内容"), messages::content(message, &lang))]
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

    fn fields(&self, _: &Options, names: &dyn Names) -> Vec<Field> {
        facts::fields(self, names.lang())
    }

    fn tables(nodes: &[Option<Self>], options: &Options, lang: Lang) -> Vec<Table> {
        let latest = nodes.iter().flatten().map(Queue::metadata).max_by_key(|metadata| metadata.version);
        let list = |nodes| roles::list(nodes, &Roles::<Self>::new(options, lang));
        let row = |partition: u8| {
            let metadata = latest?;
            let (state, group) = (metadata.partition(partition), &metadata.group);
            let owners =
                group.members.iter().filter(|it| !it.has_joined && it.partitions.contains(&partition));
            let texts = [
                list(state.leader.into_iter().collect()),
                state.leader_epoch.to_string(),
                list(state.isr),
                list(state.elr),
                list(owners.map(|member| member.node).collect()),
                group.offset(partition).to_string(),
            ];
            let cells = texts.map(|text| Some(cell(text, Tone::Plain, String::new()))).into();
            Some(Row {
                name: format!("p{partition}"),
                address: None,
                faint: false,
                key: None,
                is_current: false,
                cells,
            })
        };
        let columns = [
            word!(lang, "leader", "领导者"),
            word!(lang, "epoch", "纪元"),
            "ISR",
            "ELR",
            word!(lang, "consumer", "消费者"),
            word!(lang, "offset", "位移"),
        ];
        vec![Table {
            title: say!(lang, "Partitions", "分区"),
            chart: None,
            note: say!(lang, "the latest metadata that any node has", "所有节点中最新的元数据"),
            columns: columns.map(str::to_owned).into(),
            rows: (0..options.partitions).filter_map(row).collect(),
        }]
    }

    fn record_text(record: &Record, lang: Lang) -> String {
        messages::record_text(record, lang)
    }

    fn command_text(&Command::Send { key, count }: &Command) -> String {
        if count == 1 { format!("send {key}") } else { format!("send {key} {count}") }
    }

    fn parse_command(text: &str, lang: Lang) -> Result<Command, String> {
        let mut words = text.split_whitespace();
        let mut parse = || {
            words.next().filter(|verb| verb.eq_ignore_ascii_case("send"))?;
            let (key, count) = (words.next()?.parse().ok()?, words.next().unwrap_or("1").parse().ok()?);
            (words.next().is_none() && (1..=COUNT_MAX).contains(&count))
                .then_some(Command::Send { key, count })
        };
        parse().ok_or_else(|| say!(lang, "Type “send KEY” or “send KEY COUNT”, with a key from 0 to 65535 and a count from 1 to {COUNT_MAX}.", "请输入 send 键 或 send 键 条数；键为 0 到 65535，条数为 1 到 {COUNT_MAX}。"))
    }

    fn commands(lang: Lang) -> Vec<Prompt> {
        vec![
            prompt(word!(lang, "Send a record with key 1", "发送一条键为 1 的记录"), "send 1"),
            prompt(word!(lang, "Send three records with key 2", "发送三条键为 2 的记录"), "send 2 3"),
        ]
    }

    fn answer_text(answer: &Answer, names: &dyn Names) -> String {
        let lang = names.lang();
        match answer {
            Answer::Stored(receipt) => {
                say!(lang, "p{}, offset {}", "p{}，位移 {}", receipt.partition, receipt.offset)
            }
            Answer::Sent => say!(lang, "sent", "已发送"),
            Answer::InvalidCount => say!(lang, "count must be 1 to {COUNT_MAX}", "条数须为 1 到 {COUNT_MAX}"),
            Answer::Unavailable => say!(lang, "unavailable", "不可用"),
        }
    }

    fn operation_text(operation: &Operation) -> String {
        match operation {
            Operation::Readmit => "readmit",
            Operation::Seek => "seek",
        }
        .to_owned()
    }

    fn refuses_operation(why: &Reason) -> bool {
        matches!(why, Reason::HasNothingToSeek | Reason::NotAController | Reason::NotActive | Reason::Ignores)
    }

    fn parse_operation(text: &str, lang: Lang) -> Result<Operation, String> {
        [Operation::Readmit, Operation::Seek]
            .into_iter()
            .find(|operation| text.trim().eq_ignore_ascii_case(&Self::operation_text(operation)))
            .ok_or_else(|| say!(lang, "Type “readmit” or “seek”.", "请输入 readmit 或 seek。"))
    }

    fn operations(&self, _: NodeId, _: u16, lang: Lang) -> Vec<Prompt> {
        if matches!(&self.0, Role::Consumer(consumer) if consumer.is_stopped()) {
            return vec![prompt(word!(lang, "Seek, and continue to read", "重新定位并继续读取"), "seek")];
        }
        let is_out = self.lane().standing == Standing::Out;
        Vec::from_iter(
            is_out.then(|| prompt(word!(lang, "Readmit to the Raft group", "重新加入 Raft 组"), "readmit")),
        )
    }

    fn violation_text(violation: &Violation, names: &dyn Names) -> (String, String) {
        properties::violation_text(violation, names)
    }

    fn trace_state(&self, _: Option<&Self>) -> Value {
        let facts = self.facts(&Options::default()).into_iter();
        Value::Object(Map::from_iter(facts.map(|fact| (fact.key.to_owned(), json!(fact.value)))))
    }

    fn era_text(era: u64, lang: Lang) -> String {
        say!(lang, "epoch {era}", "纪元 {era}")
    }
}
