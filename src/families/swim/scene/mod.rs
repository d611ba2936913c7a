//! How the failure detectors are drawn and narrated.

mod beats;
mod controls;
mod facts;
mod matrix;
mod messages;
mod picture;
mod properties;
mod reasons;
mod story;
mod words;

use lamplight_check::replay::{RunChecker, findings};
use lamplight_protocol::{NodeId, NodeSet, Watched};
use lamplight_scene::facts::{ClusterFactOf, FactOf, Verb};
use lamplight_scene::lang::time;
use lamplight_scene::model::{Field, Prompt, Table, Tone};
use lamplight_scene::moment::Moment;
use lamplight_scene::names::Names;
use lamplight_scene::picture::Picture;
use lamplight_scene::playback::{Cue, Parties};
use lamplight_scene::portray::{Face, Portrait, Portray};
use lamplight_scene::property::Property;
use lamplight_scene::slider::Slider;
use lamplight_scene::story::Hints;
use lamplight_scene::{Lang, Topic, say, word};
use lamplight_sim::{Cluster, ClusterSetup};
use serde_json::{Map, Value, json};

use self::controls::prompt;
use crate::protocol::{
    Answer, Belief, Command, Message, Operation, Options, Reason, State, Swim, Timer, Violation,
};

/// How things stand. Only the lists of nodes that take part are counted.
#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub struct Headline {
    /// The nodes that some node lists as dead.
    pub dead: NodeSet,
    /// The other nodes that some node lists as suspect.
    pub suspected: NodeSet,
    /// The time that the latest crash took to detect, in µs.
    pub detection_us: Option<u64>,
    /// How often a healthy node was marked dead.
    pub false_positives: u64,
}

impl Portray for Swim {
    type Headline = Headline;

    const FACTS: &'static [FactOf<Self>] = facts::FACTS;
    const CLUSTER_FACTS: &'static [ClusterFactOf<Self>] = facts::CLUSTER_FACTS;
    const VERBS: &'static [Verb] = &[];
    const CHECKER: Option<RunChecker<Self>> = Some(findings);
    const STORY: Hints<Self> = Hints { topics: story::topics, ..Hints::NONE };

    fn title(lang: Lang) -> &'static str {
        word!(lang, "Failure detection", "故障检测")
    }

    fn topic() -> Topic {
        Topic::Coordination
    }

    fn primer(lang: Lang) -> &'static str {
        word!(
            lang,
            "Each node keeps a list of the nodes that it believes to be alive. In SWIM, it probes one in each period, and suspects it unless an Ack with that probe's sequence number arrives in time; a late Ack belongs to an earlier probe. A live node refutes a suspicion with a higher incarnation number.",
            "每个节点维护一份它认为存活的节点列表。在 SWIM 中，它每个周期探测一个节点，若没有及时收到带有该次探测序号的 Ack，就怀疑对方；迟到的 Ack 属于更早的探测。存活的节点用更高的 incarnation 反驳怀疑。"
        )
    }

    fn summary(lang: Lang) -> &'static str {
        word!(
            lang,
            "Detects failures with heartbeats, φ accrual or SWIM.",
            "用心跳、φ 累积检测或 SWIM 发现故障。"
        )
    }

    fn option_label(field: &str, lang: Lang) -> Option<&'static str> {
        controls::option_label(field, lang)
    }

    fn properties(_: &ClusterSetup<Self>, lang: Lang) -> Vec<Property> {
        properties::all(lang)
    }

    fn rule_text(name: &str, lang: Lang) -> Option<&'static str> {
        properties::rule(name, lang)
    }

    fn example_conditions(lang: Lang) -> Vec<Prompt> {
        vec![
            prompt(
                word!(lang, "A healthy node is marked dead", "健康节点被标记为死亡"),
                "cluster.false_positives >= 1",
            ),
            prompt(
                word!(lang, "Two nodes mark each other dead", "两个节点互相标记为死亡"),
                "n1.dead has n2 and n2.dead has n1",
            ),
            prompt(
                word!(lang, "Detecting a crash takes over a second", "检测崩溃用时超过一秒"),
                "cluster.detection_ms > 1000",
            ),
        ]
    }

    fn hazard(cluster: &Cluster<Self>, lang: Lang) -> Option<String> {
        let nodes = cluster.monitor().wrongly_dead();
        Some(match (nodes.first()?, nodes.len()) {
            (node, 1) => say!(lang, "{node} is wrongly marked dead", "{node} 被误判为死亡"),
            (_, count) => say!(lang, "{count} nodes are wrongly marked dead", "{count} 个节点被误判为死亡"),
        })
    }

    fn sliders(cluster: &Cluster<Self>, lang: Lang) -> Vec<Slider> {
        vec![controls::slider(cluster, lang)]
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
        messages::gist(message, &|node| node.to_string(), lang)
    }

    fn face(kind: u8) -> Face {
        messages::face(kind)
    }

    fn portrait(&self, id: NodeId, _: &Options, lang: Lang) -> Portrait {
        let (role, tone) = match self.slow_ms() {
            _ if !self.is_active() => (facts::state(self, lang).1, Tone::Plain),
            0 => (facts::state(self, lang).1, Tone::Member),
            _ => (word!(lang, "slow", "缓慢"), Tone::Contender),
        };
        // Like the matrix, the caption shows a new incarnation only once it is durable and announced.
        let announced = self.own().and(self.view().get(id.index()));
        let figure = match (announced, self.health()) {
            (None, _) => String::new(),
            (Some(own), 0) => say!(lang, "inc. {}", "inc. {}", own.incarnation),
            (_, health) => say!(lang, "LHM {health}", "乘数 {health}"),
        };
        Portrait { role: role.to_owned(), figure, tone, tail: Vec::new() }
    }

    fn headline(cluster: &Cluster<Self>) -> Headline {
        let listed = |test: fn(State) -> bool| {
            let active = cluster.nodes().iter().flatten().filter(|node| node.is_active());
            active.fold(NodeSet::EMPTY, |all, node| all.union(node.listed(test)))
        };
        let (dead, quality) = (listed(|state| state == State::Dead), &cluster.monitor().quality);
        Headline {
            dead,
            suspected: listed(|state| state == State::Suspect).without(dead),
            detection_us: quality.detection_us,
            false_positives: quality.false_positives,
        }
    }

    fn headline_text(headline: &Headline, names: &dyn Names) -> String {
        let lang = names.lang();
        let Headline { dead, suspected, detection_us, false_positives } = *headline;
        let mut text = String::new();
        if !dead.is_empty() {
            text += &say!(lang, "Marked dead: {}. ", "被标记为死亡：{}。", words::names(dead, &lang));
        }
        if !suspected.is_empty() {
            text += &say!(lang, "Suspected: {}. ", "被怀疑：{}。", words::names(suspected, &lang));
        }
        if text.is_empty() {
            text += word!(lang, "No node is suspected or marked dead. ", "没有节点被怀疑或被标记为死亡。");
        }
        if let Some(us) = detection_us {
            text += &say!(lang, "Last detection: {}. ", "最近一次检测用时：{}。", time(us, lang));
        }
        text + &say!(lang, "False positives so far: {false_positives}.", "累计误报：{false_positives} 次。")
    }

    fn timer_rank(timer: Timer) -> Option<u8> {
        match timer {
            Timer::Stall => Some(0),
            Timer::Suspicion(_) => Some(1),
            Timer::Period => Some(2),
            _ => None,
        }
    }

    fn timer_name(timer: Timer, lang: Lang) -> String {
        crate::describe::timer_name(timer, lang)
    }

    fn message_text(message: &Message, names: &dyn Names) -> String {
        messages::text(message, names.lang())
    }

    fn message_fields(message: &Message, lang: Lang) -> Vec<Field> {
        messages::fields(message, lang)
    }

    fn reason_text(why: &Reason, node: NodeId, names: &dyn Names) -> String {
        reasons::text(why, node, names.lang())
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
        vec![matrix::table(nodes, options, lang)]
    }

    /// A crashed node has no list, apart from its own entry on disk.
    fn omit_recovery(tables: &mut [Table], crashed: NodeId) {
        let row = tables.first_mut().and_then(|table| table.rows.get_mut(crashed.index()));
        for cell in row.into_iter().flat_map(|row| &mut row.cells) {
            cell.take_if(|cell| cell.settled);
        }
    }

    fn record_text(record: &Belief, lang: Lang) -> String {
        words::belief(*record, lang)
    }

    fn command_text(Command::Members: &Command) -> String {
        "members".to_owned()
    }

    fn parse_command(text: &str, lang: Lang) -> Result<Command, String> {
        let is_members = text.trim().eq_ignore_ascii_case("members");
        is_members
            .then_some(Command::Members)
            .ok_or_else(|| say!(lang, "Type “members”.", "请输入 members。"))
    }

    fn commands(lang: Lang) -> Vec<Prompt> {
        vec![prompt(word!(lang, "List the members", "列出成员"), "members")]
    }

    fn answer_text(answer: &Answer, names: &dyn Names) -> String {
        match answer {
            Answer::Members(_, members) => words::names(*members, names),
            Answer::Unavailable => say!(names.lang(), "unavailable", "不可用"),
        }
    }

    fn operation_text(operation: &Operation) -> String {
        controls::operation_text(*operation)
    }

    fn refuses_operation(why: &Reason) -> bool {
        matches!(why, Reason::Refuses)
    }

    fn parse_operation(text: &str, lang: Lang) -> Result<Operation, String> {
        controls::parse_operation(text, lang)
    }

    fn operations(&self, _: NodeId, _: u16, lang: Lang) -> Vec<Prompt> {
        controls::operations(self, lang)
    }

    fn violation_text(violation: &Violation, names: &dyn Names) -> (String, String) {
        properties::violation(violation, names.lang())
    }

    fn trace_state(&self, _: Option<&Self>) -> Value {
        let facts = self.facts(&Options::default()).into_iter();
        Value::Object(Map::from_iter(facts.map(|fact| (fact.key.to_owned(), json!(fact.value)))))
    }
}
