//! How Zab is drawn and narrated. A family that embeds the server can use the public functions.

mod beats;
mod commands;
mod facts;
mod headline;
mod inspector;
mod messages;
mod picture;
mod properties;
mod reasons;
mod story;
mod violations;
mod znodes;

use lamplight_check::replay::{RunChecker, findings};
use lamplight_protocol::NodeId;
use lamplight_scene::facts::{FactOf, Verb};
use lamplight_scene::model::{Field, Outline, Prompt, Table, Tone};
use lamplight_scene::moment::Moment;
use lamplight_scene::names::{Names, Role};
use lamplight_scene::picture::Picture;
use lamplight_scene::playback::{Cue, Parties};
use lamplight_scene::portray::{Face, Portrait, Portray};
use lamplight_scene::property::Property;
use lamplight_scene::story::Hints;
use lamplight_scene::{Lang, Topic, say, turn, word};
use lamplight_sim::{Address, Cluster, ClusterSetup};
use serde_json::{Value, json};

pub use self::headline::Headline;
pub use self::messages::{face, message_fields, message_text};
pub use self::reasons::{reason_source, reason_weight};
use crate::protocol::{
    Answer, Label, Message, Options, Phase, Reason, Record, Request, Server, State, Timer, Violation, Zab,
};

/// How many transactions are drawn beside a server.
const TAIL_CELLS: u64 = 4;

/// A server's role, epoch and last transactions.
pub fn server_portrait(server: &Server, lang: Lang) -> Portrait {
    let is_serving = server.phase() == Some(Phase::Broadcast);
    let (role, tone) = match server.state() {
        None => (word!(lang, "quarantined", "已停用"), Tone::Bad),
        Some(State::Looking) => (word!(lang, "looking", "选举中"), Tone::Contender),
        Some(State::Leading) if is_serving => (word!(lang, "leader", "领导者"), Tone::Leader),
        Some(State::Leading) => (word!(lang, "elected", "已当选"), Tone::Contender),
        Some(State::Following) if is_serving => (word!(lang, "follower", "跟随者"), Tone::Member),
        Some(State::Following) => (word!(lang, "syncing", "同步中"), Tone::Member),
    };
    let txns = server.log().into_iter().flat_map(|log| log.tail(TAIL_CELLS));
    let tail = txns.map(|txn| inspector::txn_cell(server, txn, lang)).collect();
    Portrait { role: role.to_owned(), figure: Zab::era_text(server.current_epoch().into(), lang), tone, tail }
}

/// The name of a timer.
pub fn timer_name(timer: Timer, lang: Lang) -> String {
    match timer {
        Timer::Finalize => word!(lang, "finalize", "选举确认"),
        Timer::Timeout => word!(lang, "leader timeout", "领导者超时"),
        Timer::Tick => word!(lang, "tick", "tick"),
        Timer::Session => word!(lang, "session", "会话"),
    }
    .to_owned()
}

/// A record on disk, in short.
pub fn record_text(record: &Record, lang: Lang) -> String {
    match record {
        Record::AcceptedEpoch(epoch) => format!("acceptedEpoch {epoch}"),
        Record::CurrentEpoch(epoch) => format!("currentEpoch {epoch}"),
        Record::Txn(txn) => format!("{} {}", txn.zxid, Label::from(&txn.change)),
        Record::Truncate(zxid) => say!(lang, "truncate to {zxid}", "截断至 {zxid}"),
        Record::Snapshot(tree) => say!(lang, "snapshot to {}", "快照至 {}", tree.last_zxid()),
    }
}

impl Portray for Zab {
    type Headline = Headline;

    const FACTS: &'static [FactOf<Self>] = facts::FACTS;
    const VERBS: &'static [Verb] = facts::VERBS;
    const CHECKER: Option<RunChecker<Self>> = Some(findings);
    const STORY: Hints<Self> = Hints { topics: story::topics, harm: story::harm };

    fn title(_: Lang) -> &'static str {
        "Zab (ZooKeeper)"
    }

    fn topic() -> Topic {
        Topic::Coordination
    }

    fn primer(lang: Lang) -> &'static str {
        word!(
            lang,
            "The leader numbers each transaction (a write, even a failed one, or a new session) as epoch:counter, and commits it once a majority has stored it. A new leader first makes its followers' histories equal to its own. A client calls sync so that its next read sees every committed transaction.",
            "领导者用“纪元:计数”为每个事务（写入，包括失败的写入，或新建会话）编号，多数派存储后即提交。新领导者先使跟随者的历史与自己一致。客户端调用 sync，是为了让下一次读取看到所有已提交的事务。"
        )
    }

    fn summary(lang: Lang) -> &'static str {
        word!(
            lang,
            "Orders the writes, sessions and watches of ZooKeeper.",
            "为 ZooKeeper 的写入、会话和监视排序。"
        )
    }

    fn option_label(field: &str, lang: Lang) -> Option<&'static str> {
        Some(match field {
            "servers" => word!(lang, "Servers (other nodes are applications)", "服务器数（其余节点为应用）"),
            "tick_us" => word!(lang, "tickTime", "时钟周期 tickTime"),
            "init_limit" => word!(lang, "initLimit, ticks", "initLimit（tick 数）"),
            "sync_limit" => word!(lang, "syncLimit, ticks", "syncLimit（tick 数）"),
            "session_timeout_us" => word!(lang, "Session timeout", "会话超时"),
            "committed_log" => word!(lang, "Transactions kept for DIFF", "为 DIFF 保留的事务数"),
            "snapshot_every" => word!(lang, "Transactions between snapshots", "快照间隔（事务数）"),
            "initial_logs" => word!(lang, "Initial log lengths", "初始日志长度"),
            "snap_across_epochs" => {
                word!(lang, "SNAP instead of TRUNC across epochs", "跨纪元时用 SNAP 代替 TRUNC")
            }
            "join_by_quorum" => {
                word!(lang, "Join only a leader that a quorum names", "只加入法定人数认可的领导者")
            }
            "fail_queued_requests" => {
                word!(lang, "Fail queued requests if connecting fails", "连接失败时让排队的请求失败")
            }
            "separate_committed_log" => {
                word!(lang, "Make DIFF from a separate committedLog", "用单独的 committedLog 生成 DIFF")
            }
            _ => return None,
        })
    }

    /// A client stands at the edge, near its application.
    fn position(party: Address, nodes: u16, options: &Options) -> Option<(f32, f32)> {
        let Address::Client(client) = party else { return None };
        let home = Zab::application_of(client, nodes, options);
        let (x, y) = turn::at((0.5, 0.5), 0.66, (f64::from(home.0) + 0.35) / f64::from(nodes));
        Some((x.clamp(0.05, 0.95) as f32, y.clamp(0.05, 0.95) as f32))
    }

    fn outline_of(node: NodeId, options: &Options) -> Outline {
        if options.is_server(node) { Outline::Disc } else { Outline::Card }
    }

    /// The servers are equal peers.
    fn role(node: NodeId, _: Option<u16>, options: &Options, lang: Lang) -> Option<Role> {
        let number = u32::from(node.0.checked_sub(options.servers)?) + 1;
        Some(Role::member(say!(lang, "app {number}", "应用 {number}"), word!(lang, "apps", "个应用")))
    }

    fn picture(moment: &Moment<'_, Self>) -> Option<Picture> {
        Some(picture::of(moment))
    }

    fn cue(message: &Message, from: &Parties, to: &Parties, lang: Lang) -> Option<Cue> {
        beats::cue(message, from, to, lang)
    }

    fn outcome(why: &Reason, who: &Parties, lang: Lang) -> Option<String> {
        beats::outcome(why, who, lang)
    }

    fn message_gist(message: &Message, lang: Lang) -> String {
        picture::gist(message, lang)
    }

    fn elects_leaders() -> bool {
        true
    }

    fn face(kind: u8) -> Face {
        face(kind)
    }

    fn portrait(&self, _: NodeId, _: &Options, lang: Lang) -> Portrait {
        let session = match self {
            Zab::Server(server) => return server_portrait(server, lang),
            Zab::Application(application) => application.session(),
        };
        let (figure, tone) = match (session.server(), session.id()) {
            (Some(server), _) => (say!(lang, "at {server}", "连到 {server}"), Tone::Good),
            (None, None) if session.pending() == 0 => (say!(lang, "idle", "空闲"), Tone::Plain),
            (None, _) => (say!(lang, "offline", "未连接"), Tone::Contender),
        };
        Portrait { role: say!(lang, "app", "应用"), figure, tone, tail: Vec::new() }
    }

    fn durable_portrait(&self, node: NodeId, options: &Options, lang: Lang) -> Portrait {
        let portrait = self.portrait(node, options, lang);
        if options.is_server(node) { portrait } else { Portrait { figure: String::new(), ..portrait } }
    }

    fn headline(cluster: &Cluster<Self>) -> Headline {
        headline::of(cluster)
    }

    fn headline_text(headline: &Headline, names: &dyn Names) -> String {
        let lang = names.lang();
        headline::text(headline, &lang)
    }

    fn timer_name(timer: Timer, lang: Lang) -> String {
        timer_name(timer, lang)
    }

    fn message_text(message: &Message, names: &dyn Names) -> String {
        message_text(message, names.lang())
    }

    fn message_fields(message: &Message, lang: Lang) -> Vec<Field> {
        message_fields(message, lang)
    }

    fn reason_text(why: &Reason, node: NodeId, names: &dyn Names) -> String {
        reasons::reason_text(why, node, names)
    }

    fn reason_source(why: &Reason) -> &'static str {
        reason_source(why)
    }

    fn reason_weight(why: &Reason) -> u8 {
        reason_weight(why)
    }

    fn fields(&self, _: &Options, names: &dyn Names) -> Vec<Field> {
        let lang = names.lang();
        match self {
            Zab::Server(server) => inspector::server_fields(server, lang),
            Zab::Application(application) => inspector::application_fields(application, lang),
        }
    }

    fn tables(nodes: &[Option<Self>], options: &Options, lang: Lang) -> Vec<Table> {
        let servers = nodes.get(..options.servers.into()).unwrap_or(nodes);
        vec![inspector::logs(servers, lang), inspector::znodes(servers, lang)]
    }

    fn record_text(record: &Record, lang: Lang) -> String {
        record_text(record, lang)
    }

    fn command_text(request: &Request) -> String {
        commands::text(request)
    }

    fn parse_command(text: &str, lang: Lang) -> Result<Request, String> {
        commands::parse(text, lang)
    }

    fn commands(lang: Lang) -> Vec<Prompt> {
        commands::prompts(lang)
    }

    fn result_text(answer: &Answer) -> String {
        if let Answer::Done(done) = answer
            && let Ok(crate::protocol::Reply::Data { data, .. }) = &done.result
        {
            return data.to_string();
        }
        Self::answer_text(answer, &Lang::En)
    }

    fn answer_text(answer: &Answer, names: &dyn Names) -> String {
        let lang = names.lang();
        match answer {
            Answer::Done(done) => crate::describe::result_text(&done.result, lang),
            Answer::Redirect(node) => say!(lang, "ask {}", "请改问 {}", names.of(*node)),
        }
    }

    fn operation_text(request: &Request) -> String {
        commands::text(request)
    }

    fn refuses_operation(why: &Reason) -> bool {
        matches!(why, Reason::NotAnApplication)
    }

    fn parse_operation(text: &str, lang: Lang) -> Result<Request, String> {
        commands::parse(text, lang)
    }

    fn operations(&self, _: NodeId, _: u16, lang: Lang) -> Vec<Prompt> {
        self.application().map(|_| commands::prompts(lang)).unwrap_or_default()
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

    fn trace_state(&self, _: Option<&Self>) -> Value {
        let facts = self.facts(&Options::default());
        Value::Object(facts.into_iter().map(|fact| (fact.key.to_owned(), json!(fact.value))).collect())
    }

    fn era_text(era: u64, lang: Lang) -> String {
        say!(lang, "epoch {era}", "纪元 {era}")
    }
}
