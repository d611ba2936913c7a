//! How the transactional store is drawn and narrated.

mod beats;
mod commands;
mod executions;
mod facts;
mod headline;
mod inspector;
mod messages;
mod names;
mod picture;
mod properties;
mod reasons;
mod story;

pub use headline::{Headline, LockHolder};
use lamplight_check::replay::{RunChecker, findings};
use lamplight_protocol::{NodeId, Participant, RuleSet, Standing, Watched};
use lamplight_scene::facts::{ClusterFactOf, FactOf, Verb};
use lamplight_scene::model::{Field, Outline, Prompt, Table, Tone};
use lamplight_scene::moment::Moment;
use lamplight_scene::names::{Names, Role};
use lamplight_scene::picture::Picture;
use lamplight_scene::playback::traffic::TokenLabel;
use lamplight_scene::playback::{Cue, Parties};
use lamplight_scene::portray::{Face, Portrait, Portray};
use lamplight_scene::property::Property;
use lamplight_scene::story::Hints;
use lamplight_scene::{Lang, Topic, say, word};
use lamplight_sim::step::Body;
use lamplight_sim::{Address, Cluster, ClusterSetup};
use serde_json::{Map, Value, json};

use crate::protocol::{Answer, Command, GroupId, Message, Operation, Options, Reason, Record, Timer};
use crate::protocol::{Transactions, Violation};

impl Portray for Transactions {
    type Headline = Headline;

    const FACTS: &'static [FactOf<Self>] = facts::FACTS;
    const CLUSTER_FACTS: &'static [ClusterFactOf<Self>] = facts::CLUSTER_FACTS;
    const VERBS: &'static [Verb] = facts::VERBS;
    const CHECKER: Option<RunChecker<Self>> = Some(findings);
    const STORY: Hints<Self> = Hints { topics: story::topics, harm: story::harm };

    fn title(lang: Lang) -> &'static str {
        word!(lang, "Distributed transactions", "分布式事务")
    }

    fn topic() -> Topic {
        Topic::Consensus
    }

    fn summary(lang: Lang) -> &'static str {
        word!(
            lang,
            "Percolator transactions across Raft-replicated shards, as in TiKV.",
            "跨 Raft 分片的 Percolator 事务，与 TiKV 的做法相同。"
        )
    }

    fn primer(lang: Lang) -> &'static str {
        word!(
            lang,
            "A transaction, such as T5, is named by its start timestamp from the placement driver (PD), and reads the snapshot at that timestamp. To commit, its gateway locks the keys that it writes (prewrite), gets a commit timestamp, and commits one of them, the primary key. That record decides the transaction, so any other that meets its locks can finish it, or roll it back if it is undecided when its locks expire.",
            "事务以调度中心（PD）分配的开始时间戳命名，例如 T5，并读取该时间戳处的快照。提交时，网关先锁住要写的键（预写），再获取提交时间戳，然后提交其中的一个键，即主键。这条记录决定事务的结果，因此任何遇到它的锁的事务都能替它收尾；若锁过期时它仍无定论，则可以将它回滚。"
        )
    }

    /// Only moves change the routes. Every other fact changes only if transactions run.
    fn counts_requests(fact: &str) -> bool {
        matches!(
            fact,
            "write_skews" | "locked" | "timestamp" | "safe_point" | "alice" | "bob" | "carol" | "dave"
        )
    }

    fn option_label(field: &str, lang: Lang) -> Option<&'static str> {
        Some(match field {
            "isolation" => word!(lang, "Isolation level", "隔离级别"),
            "gateways" => word!(lang, "Gateways", "网关数"),
            "shards" => word!(lang, "Shards", "分片数"),
            "spare_shards" => word!(lang, "Spare shards among them", "其中的备用分片数"),
            "accounts" => word!(lang, "Accounts", "账户数"),
            "balance" => word!(lang, "Initial balance", "初始余额"),
            "lock_ttl_us" => word!(lang, "Lock TTL", "锁的 TTL"),
            "gc_lifetime_us" => word!(lang, "Lifetime of old versions", "旧版本保留时长"),
            "rpc_timeout_us" => word!(lang, "RPC timeout", "RPC 超时"),
            "snapshot_every_entries" => {
                word!(lang, "Entries between Raft snapshots", "Raft 快照间隔（条目数）")
            }
            "hold_safe_point" => {
                word!(lang, "Open transactions hold the safe point", "未结束的事务阻止安全点推进")
            }
            "probe_destination" => word!(lang, "Probe the destination before a move", "迁移前探测目标分片"),
            _ => return None,
        })
    }

    fn properties(setup: &ClusterSetup<Self>, lang: Lang) -> Vec<Property> {
        properties::list(&setup.options, lang)
    }

    fn rule_text(name: &str, lang: Lang) -> Option<&'static str> {
        properties::rule_text(name, lang)
    }

    fn broken_rules(options: &Options) -> RuleSet {
        reasons::broken_rules(options)
    }

    fn example_conditions(lang: Lang) -> Vec<Prompt> {
        properties::examples(lang)
    }

    /// Clients and gateways are at the top. Below them, each Raft group is a column.
    fn position(party: Address, nodes: u16, options: &Options) -> Option<(f32, f32)> {
        let spread = |place: u16, places: u16| (f32::from(place) + 0.5) / f32::from(places.max(1));
        let rows = options.replicas(nodes) + 1;
        let node = match party {
            Address::Node(node) => node,
            Address::Client(client) => {
                return Some((f32::from(client.0 % 2), spread(0, rows) + 0.12 * f32::from(client.0 / 2)));
            }
        };
        let Some(group) = options.group_of(node, nodes) else {
            return Some((0.2 + 0.6 * spread(node.0, options.gateways), spread(0, rows)));
        };
        let column = match group {
            GroupId::Pd => 0,
            GroupId::Shard(shard) => names::shard_number(shard),
        };
        let row = node.0.saturating_sub(options.members(group, nodes).start) + 1;
        Some((spread(column, u16::from(options.shards) + 1), spread(row, rows)))
    }

    fn outline() -> Outline {
        Outline::Card
    }

    fn role(node: NodeId, nodes: Option<u16>, options: &Options, lang: Lang) -> Option<Role> {
        Some(names::role(node, nodes?, options, lang))
    }

    fn face(kind: u8) -> Face {
        messages::face(kind)
    }

    fn replica_group(node: NodeId, nodes: u16, options: &Options) -> Option<u16> {
        options.group_of(node, nodes).map(|group| options.members(group, nodes).start)
    }

    fn portrait(&self, _: NodeId, _: &Options, lang: Lang) -> Portrait {
        let (role, figure, tone) = if self.gateway().is_some() {
            let latest = facts::latest(self);
            let phase = latest.map(|it| it.phase);
            let name = latest.and_then(|it| it.start_ts()).map(names::transaction);
            (facts::phase(phase, lang).1, name, phase.map_or(Tone::Plain, inspector::phase_tone))
        } else {
            let (role, lane) = (facts::role(self, lang).1, self.lane());
            let (role, tone) = match lane.standing {
                Standing::Out => (word!(lang, "quarantined", "已隔离"), Tone::Bad),
                Standing::Leader => (role, Tone::Leader),
                Standing::Contender => (role, Tone::Contender),
                Standing::Member | Standing::Blocked => (role, Tone::Plain),
            };
            (role, Some(say!(lang, "term {}", "任期 {}", lane.era)), tone)
        };
        Portrait { role: role.to_owned(), figure: figure.unwrap_or_default(), tone, tail: Vec::new() }
    }

    fn is_locked(&self) -> bool {
        facts::shard(self).is_some_and(|shard| shard.rows().any(|(_, row)| row.lock.is_some()))
    }

    fn headline(cluster: &Cluster<Self>) -> Headline {
        headline::of(cluster)
    }

    fn headline_text(headline: &Headline, names: &dyn Names) -> String {
        headline::text(headline, names.lang())
    }

    /// Raft's timers always run, so only the wait for a response is drawn.
    fn timer_rank(timer: Timer) -> Option<u8> {
        matches!(timer, Timer::Retry(_)).then_some(0)
    }

    fn timer_name(timer: Timer, lang: Lang) -> String {
        messages::timer_name(timer, lang).to_owned()
    }

    fn picture(moment: &Moment<'_, Self>) -> Option<Picture> {
        Some(picture::picture(moment))
    }

    fn pill(body: &Body<Self>, _: &ClusterSetup<Self>, names: &dyn Names) -> Option<TokenLabel> {
        // With the values that a transaction has read, its outcome is too long for a token.
        let Body::Answer { answer: Answer::Committed { start_ts, commit_ts: Some(_), .. }, .. } = body else {
            return None;
        };
        let name = say!(names.lang(), "T{start_ts} committed", "T{start_ts} 已提交");
        Some(TokenLabel { name, face: String::new(), tone: Tone::Plain })
    }

    fn cue(message: &Message, from: &Parties, _to: &Parties, lang: Lang) -> Option<Cue> {
        beats::cue(message, from, lang)
    }

    fn outcome(why: &Reason, who: &Parties, lang: Lang) -> Option<String> {
        beats::outcome(why, who, lang)
    }

    fn message_gist(message: &Message, lang: Lang) -> String {
        messages::gist(message, lang)
    }

    fn message_text(message: &Message, names: &dyn Names) -> String {
        messages::text(Self::message_kind(message), message, names)
    }

    fn message_fields(message: &Message, lang: Lang) -> Vec<Field> {
        messages::fields(message, &lang)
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

    fn fields(&self, _: &Options, names: &dyn Names) -> Vec<Field> {
        inspector::fields(self, names.lang())
    }

    fn tables(nodes: &[Option<Self>], options: &Options, lang: Lang) -> Vec<Table> {
        inspector::tables(nodes, options, lang)
    }

    fn record_text(record: &Record, lang: Lang) -> String {
        messages::record_text(record, lang)
    }

    fn command_text(command: &Command) -> String {
        commands::text(command)
    }

    fn parse_command(text: &str, lang: Lang) -> Result<Command, String> {
        commands::parse(text, lang)
    }

    fn commands(lang: Lang) -> Vec<Prompt> {
        commands::prompts(lang)
    }

    fn answer_text(answer: &Answer, names: &dyn Names) -> String {
        commands::answer_text(answer, names.lang())
    }

    fn result_text(answer: &Answer) -> String {
        commands::result_text(answer)
    }

    fn refuses_operation(why: &Reason) -> bool {
        matches!(why, Reason::RefusesOperation)
    }

    fn operation_text(operation: &Operation) -> String {
        commands::operation_text(operation)
    }

    fn parse_operation(text: &str, lang: Lang) -> Result<Operation, String> {
        commands::parse_operation(text, lang)
    }

    fn operations(&self, _: NodeId, _: u16, lang: Lang) -> Vec<Prompt> {
        match self.raft() {
            None => vec![
                commands::prompt(
                    word!(lang, "Move a key's slot to a shard", "把键所在的槽位迁到某个分片"),
                    "move alice 2",
                ),
                commands::prompt(
                    word!(lang, "Rebalance over this many shards", "在指定数量的分片上重新均衡"),
                    "rebalance 2",
                ),
            ],
            Some(raft) if raft.is_out() => {
                vec![commands::prompt(word!(lang, "Readmit", "重新加入"), "readmit")]
            }
            Some(_) => Vec::new(),
        }
    }

    fn violation_text(violation: &Violation, names: &dyn Names) -> (String, String) {
        properties::violation_text(violation, names)
    }

    fn trace_state(&self, _: Option<&Self>) -> Value {
        let facts = self.facts(&Options::default()).into_iter();
        Value::Object(Map::from_iter(facts.map(|fact| (fact.key.to_owned(), json!(fact.value)))))
    }
}
