//! How the locks are drawn and narrated.

mod beats;
mod embedded_zab;
mod facts;
mod messages;
mod picture;
mod properties;
mod reasons;
mod roles;
mod story;
mod timeline;

use lamplight_check::replay::{RunChecker, findings};
use lamplight_protocol::{NodeId, NodeSet, Standing, Watched};
use lamplight_scene::facts::{ClusterFactOf, FactOf, Verb};
use lamplight_scene::model::{Cell, Field, Outline, Prompt, Row, Table, Tone};
use lamplight_scene::moment::Moment;
use lamplight_scene::names::{self, Names, Roles};
use lamplight_scene::picture::Picture;
use lamplight_scene::playback::{Cue, Parties};
use lamplight_scene::portray::{Face, Portrait, Portray};
use lamplight_scene::property::Property;
use lamplight_scene::story::Hints;
use lamplight_scene::{Lang, Topic, say, word};
use lamplight_sim::{Address, Cluster, ClusterSetup};
use serde_json::{Map, Value, json};

use crate::protocol::{
    Answer, Command, Locks, Message, Operation, Options, Reason, Record, Role, Service, Timer, Violation,
};

/// How things stand.
#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub struct Headline {
    /// The workers that believe they hold the lock.
    pub believers: NodeSet,
    /// The worker that the lock service lists as the owner.
    pub holder: Option<NodeId>,
    /// The counter, if the storage node is up and has it.
    pub counter: Option<u64>,
    /// How often a watch has woken a waiter.
    pub wakeups: u64,
}

fn cell(text: String, tone: Tone, hint: String) -> Cell {
    Cell { text, tone, settled: true, changed: false, hint }
}

fn token_text(token: u64, lang: Lang) -> String {
    if token == 0 { String::new() } else { say!(lang, "token {token}", "令牌 {token}") }
}

impl Portray for Locks {
    type Headline = Headline;

    const FACTS: &'static [FactOf<Self>] = facts::FACTS;
    const CLUSTER_FACTS: &'static [ClusterFactOf<Self>] = facts::CLUSTER_FACTS;
    const VERBS: &'static [Verb] = facts::VERBS;
    const CHECKER: Option<RunChecker<Self>> = Some(findings);
    const STORY: Hints<Self> = Hints { topics: story::topics, harm: story::harm };

    fn title(lang: Lang) -> &'static str {
        word!(lang, "Distributed locks", "分布式锁")
    }

    fn counts_requests(fact: &str) -> bool {
        matches!(fact, "lost" | "rejections" | "hazard" | "hazards")
    }

    fn topic() -> Topic {
        Topic::Coordination
    }

    fn primer(lang: Lang) -> &'static str {
        word!(
            lang,
            "A worker takes a lock, reads a counter from storage, and writes it back plus one. If two workers do so at once, one overwrites the other's increment. A retry at another worker is a new increment. A lock normally expires after its TTL, and its holder must then stop.",
            "工作节点先加锁，从存储读取计数器，加一后写回。若两个工作节点同时这样做，一方就会覆盖另一方的递增。向另一个工作节点重试算作新的一次递增。锁通常在 TTL 之后过期，持有者届时必须停止。"
        )
    }

    fn summary(lang: Lang) -> &'static str {
        word!(
            lang,
            "Locks on Redis, etcd and ZooKeeper, and why they need fencing.",
            "基于 Redis、etcd 和 ZooKeeper 的锁，以及为何需要防护令牌。"
        )
    }

    fn option_label(field: &str, lang: Lang) -> Option<&'static str> {
        Some(match field {
            "service" => word!(lang, "Lock service", "锁服务"),
            "workers" => word!(lang, "Workers", "工作节点数"),
            "fencing" => word!(lang, "Fencing tokens", "防护令牌"),
            "ttl_us" => word!(lang, "TTL", "存活时间 TTL"),
            "work_us" => word!(lang, "Work under the lock", "持锁计算时长"),
            "retry_us" => word!(lang, "Timeout and backoff", "超时与退避"),
            "persistence" => word!(lang, "Redis persistence", "Redis 持久化方式"),
            "watch_all" => word!(lang, "Watch the whole queue", "监听整个队列"),
            "zab_defaults" => word!(lang, "Zab's defaults", "Zab 的默认值"),
            _ => return None,
        })
    }

    /// Lock servers are above. Below them, the storage node is in the middle of the workers.
    fn position(party: Address, nodes: u16, options: &Options) -> Option<(f32, f32)> {
        let spread = |place: u16, places: u16| (f32::from(place) + 0.5) / f32::from(places.max(1));
        let (middle, servers) = (options.workers.div_ceil(2), options.servers(nodes));
        let worker = |number: u16| spread(number + u16::from(number >= middle), options.workers + 1);
        Some(match party {
            Address::Node(node) if options.is_worker(node) => (worker(node.0), 0.7),
            Address::Node(node) if node == options.storage() => (spread(middle, options.workers + 1), 0.8),
            Address::Node(node) => {
                let aside = spread(node.0 - servers.start, servers.len() as u16) - 0.5;
                // In a bow, so that two servers can talk past those between them.
                (0.5 + 0.8 * aside, 0.2 + 0.8 * aside * aside)
            }
            Address::Client(client) => {
                let number = client.0 % options.workers.max(1);
                let rank = if number < middle { number } else { options.workers - 1 - number };
                (if number < middle { 0.0 } else { 1.0 }, 0.5 - 0.22 * f32::from(rank.min(2)))
            }
        })
    }

    fn outline_of(node: NodeId, options: &Options) -> Outline {
        if options.is_worker(node) { Outline::Disc } else { Outline::Card }
    }

    fn hazard(cluster: &Cluster<Self>, lang: Lang) -> Option<String> {
        let count = cluster.monitor().believers.len();
        (count > 1).then(|| say!(lang, "{count} workers claim the lock", "{count} 个工作节点自认持有锁"))
    }

    fn picture(moment: &Moment<'_, Self>) -> Option<Picture> {
        Some(picture::picture(moment))
    }

    fn cue(message: &Message, from: &Parties, _to: &Parties, lang: Lang) -> Option<Cue> {
        beats::cue(message, from, lang)
    }

    fn outcome(why: &Reason, who: &Parties, lang: Lang) -> Option<String> {
        beats::outcome(why, who, lang)
    }

    fn message_gist(message: &Message, lang: Lang) -> String {
        messages::gist(message, lang, |node| roles::worker(node, lang))
    }

    fn role(node: NodeId, _: Option<u16>, options: &Options, lang: Lang) -> Option<names::Role> {
        Some(roles::role(node, options, lang))
    }

    fn face(kind: u8) -> Face {
        messages::face(kind)
    }

    fn portrait(&self, _: NodeId, options: &Options, lang: Lang) -> Portrait {
        let mut role = facts::role(self, lang).1;
        let figure = match &self.role {
            Role::Worker(worker) => {
                role = facts::phase(worker.phase, lang).1;
                token_text(worker.token, lang)
            }
            Role::Storage(_) => self
                .register()
                .map(|register| say!(lang, "value {}", "值 {}", register.value))
                .unwrap_or_default(),
            Role::Redis(_) if options.service == Service::Redlock => String::new(),
            Role::Redis(_) => "Redis".to_owned(),
            Role::Etcd(_) => "etcd".to_owned(),
            Role::Zookeeper(_) => "ZK".to_owned(),
        };
        let tone = match self.lane().standing {
            Standing::Out if self.redis().is_some() => {
                role = word!(lang, "delayed", "延迟中");
                Tone::Plain
            }
            Standing::Out => {
                role = word!(lang, "quarantined", "已停用");
                Tone::Bad
            }
            Standing::Leader => Tone::Leader,
            Standing::Contender => Tone::Contender,
            Standing::Blocked => Tone::Member,
            Standing::Member if self.register().is_some() => Tone::Good,
            Standing::Member => Tone::Plain,
        };
        Portrait { role: role.to_owned(), figure, tone, tail: Vec::new() }
    }

    fn badge(&self, lang: Lang) -> Option<Cell> {
        if let Some(register) = self.register().filter(|register| register.token > 0) {
            let hint = say!(lang, "highest token {}", "最大令牌 {}", register.token);
            return Some(cell(format!("#{}", register.token), Tone::Good, hint));
        }
        let queue = self.queue();
        let owner = queue.first()?;
        let hint = say!(lang, "lists {owner} as the owner", "记录的持有者是 {owner}");
        Some(cell(roles::list(queue, " ", &lang), Tone::Member, hint))
    }

    fn is_locked(&self) -> bool {
        self.believes()
    }

    fn headline(cluster: &Cluster<Self>) -> Headline {
        let (monitor, storage) = (cluster.monitor(), cluster.node(cluster.setup().options.storage()));
        let counter = storage.and_then(Locks::register).map(|register| register.value);
        Headline { believers: monitor.believers, holder: monitor.holder, counter, wakeups: monitor.wakeups }
    }

    fn headline_text(headline: &Headline, names: &dyn Names) -> String {
        let (lang, name) = (names.lang(), |node| names.of(node));
        let mut text = match (headline.believers.first().map(name), headline.holder.map(name)) {
            _ if headline.believers.len() > 1 => {
                let all = roles::list(headline.believers.iter(), word!(lang, " and ", "、"), names);
                say!(lang, "{all} each believe they hold the lock.", "{all} 都认为自己持有锁。")
            }
            (Some(worker), Some(holder)) if worker == holder => {
                say!(lang, "{worker} holds the lock.", "{worker} 持有锁。")
            }
            (Some(worker), _) => {
                say!(
                    lang,
                    "{worker} believes it holds the lock, but does not.",
                    "{worker} 自认持有锁，实际上并未持有。"
                )
            }
            (None, Some(holder)) => {
                say!(
                    lang,
                    "The lock belongs to {holder}, which is not using it.",
                    "锁属于 {holder}，但它没有在使用。"
                )
            }
            (None, None) => say!(lang, "No worker holds the lock.", "没有工作节点持有锁。"),
        };
        if let Some(counter) = headline.counter {
            text += &say!(lang, " Counter: {counter}.", "计数器：{counter}。");
        }
        if headline.wakeups > 0 {
            text += &say!(lang, " Wake-ups: {}.", "唤醒次数：{}。", headline.wakeups);
        }
        text
    }

    fn timer_rank(timer: Timer) -> Option<u8> {
        match timer {
            Timer::Work | Timer::Backoff | Timer::RestartDelay => Some(0),
            Timer::Validity => Some(1),
            _ => None,
        }
    }

    fn timer_name(timer: Timer, lang: Lang) -> String {
        crate::describe::timer_name(timer, lang).to_owned()
    }

    fn message_text(message: &Message, names: &dyn Names) -> String {
        messages::text(message, names)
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

    fn tells_reason(why: &Reason, step: &lamplight_scene::detail::Detail<Self>) -> Option<bool> {
        let releases = step.effects.iter().any(|effect| matches!(effect.why, Reason::ReleasesEarly));
        (releases && matches!(why, Reason::Acquires { .. })).then_some(false)
    }

    fn fields(&self, _: &Options, names: &dyn Names) -> Vec<Field> {
        facts::fields(self, names.lang())
    }

    fn tables(nodes: &[Option<Self>], options: &Options, lang: Lang) -> Vec<Table> {
        let servers = (0..).map(NodeId).zip(nodes).skip(options.storage().index() + 1);
        let names = Roles::<Self>::new(options, lang);
        let row = |(id, server): (NodeId, &Option<Locks>)| {
            let queue = server.as_ref().map(Locks::queue).unwrap_or_default();
            let key = server.as_ref().and_then(|server| server.redis()?.keys.lock);
            let last = match key {
                Some(key) => messages::expiry_text(&key, lang),
                None => roles::list(queue.iter().skip(1).copied(), word!(lang, ", ", "、"), &names),
            };
            let cells = [roles::list(queue.first().copied(), "", &names), last]
                .map(|text| (!text.is_empty()).then(|| cell(text, Tone::Member, String::new())));
            let (name, address) = (id.to_string(), Some(Address::Node(id)));
            Row { name, address, faint: server.is_none(), key: None, is_current: false, cells: cells.into() }
        };
        let last = if options.uses_redis() {
            word!(lang, "expires at", "过期时间")
        } else {
            word!(lang, "waiters", "等待者")
        };
        vec![Table {
            title: say!(lang, "Lock", "锁"),
            chart: None,
            note: say!(lang, "as each server has it", "各服务器上的记录"),
            columns: vec![say!(lang, "owner", "持有者"), last.to_owned()],
            rows: servers.map(row).collect(),
        }]
    }

    fn record_text(record: &Record, lang: Lang) -> String {
        messages::record_text(record, lang)
    }

    fn command_text(command: &Command) -> String {
        match command {
            Command::Increment => "increment",
            Command::Read => "read",
        }
        .to_owned()
    }

    fn parse_command(text: &str, lang: Lang) -> Result<Command, String> {
        match text.trim().to_ascii_lowercase().as_str() {
            "increment" => Ok(Command::Increment),
            "read" => Ok(Command::Read),
            _ => Err(say!(lang, "Type “increment” or “read”.", "请输入 increment 或 read。")),
        }
    }

    fn commands(lang: Lang) -> Vec<Prompt> {
        vec![
            Prompt {
                label: say!(lang, "Increment under the lock", "持锁加一"),
                example: "increment".to_owned(),
            },
            Prompt { label: say!(lang, "Read under the lock", "持锁读取"), example: "read".to_owned() },
        ]
    }

    fn answer_text(answer: &Answer, names: &dyn Names) -> String {
        match answer {
            Answer::Value(value) => value.to_string(),
            Answer::Unavailable => say!(names.lang(), "unavailable", "不可用"),
        }
    }

    fn operation_text(Operation::Promote: &Operation) -> String {
        "promote".to_owned()
    }

    fn refuses_operation(why: &Reason) -> bool {
        matches!(why, Reason::NotPromotable)
    }

    fn parse_operation(text: &str, lang: Lang) -> Result<Operation, String> {
        let is_promote = text.trim().eq_ignore_ascii_case("promote");
        is_promote
            .then_some(Operation::Promote)
            .ok_or_else(|| say!(lang, "Type “promote”.", "请输入 promote。"))
    }

    fn operations(&self, _: NodeId, _: u16, lang: Lang) -> Vec<Prompt> {
        let promote = Prompt {
            label: say!(lang, "Promote to primary", "提升为主节点"),
            example: "promote".to_owned(),
        };
        Vec::from_iter(self.redis().filter(|server| !server.is_primary).map(|_| promote))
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
        properties::violation_text(violation, names)
    }

    fn trace_state(&self, _: Option<&Self>) -> Value {
        let facts = self.facts(&Options::default()).into_iter();
        Value::Object(Map::from_iter(facts.map(|fact| (fact.key.to_owned(), json!(fact.value)))))
    }
}
