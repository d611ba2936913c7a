//! How the counter is drawn and narrated.

use lamplight_check::replay::{RunChecker, findings};
use lamplight_protocol::NodeId;
use lamplight_scene::facts::{FactKind, FactOf, FactValue};
use lamplight_scene::model::{Field, Prompt, Tone};
use lamplight_scene::names::Names;
use lamplight_scene::picture::{Label, Part, Peer, Picture, Symbol};
use lamplight_scene::portray::{Cue, Moment, Parties, Portrait, Portray};
use lamplight_scene::property::Property;
use lamplight_scene::{Lang, Topic, meaning, say, word};
use lamplight_sim::{Address, Cluster, ClusterSetup};
use serde_json::{Value, json};

use crate::protocol::{Command, Counter, Gossip, LostIncrement, Options, OwnCount, Reason, Reply};

impl Portray for Counter {
    /// The smallest and the largest sum among the nodes that are up.
    type Headline = Option<(u64, u64)>;

    const FACTS: &'static [FactOf<Self>] = &[FactOf::new(
        "sum",
        FactKind::Number,
        |lang| word!(lang, "the value of the counter at this node", "该节点上计数器的值"),
        |node, _| FactValue::number(node.sum()),
    )];
    const CHECKER: Option<RunChecker<Self>> = Some(findings);

    fn picture(moment: &Moment<'_, Self>) -> Option<Picture> {
        let lang = moment.lang;
        let peer = |id: NodeId| {
            let portrait = moment.state(id).map(|node| node.portrait(id, moment.options(), lang));
            Peer {
                address: Address::Node(id),
                name: Label::of_address(id),
                tone: portrait.as_ref().map_or(Tone::Absent, |it| it.tone),
                role: Label::or(portrait.as_ref().map_or("", |it| &it.role), ""),
                detail: Label::or(portrait.as_ref().map_or("", |it| &it.figure), ""),
                tag: Label::default(),
                tag_tone: Tone::Plain,
            }
        };
        let picture = Picture::new(Part::Peers(moment.node_ids().map(peer).collect()).into())
            .headline(Self::headline_text(&Self::headline(moment.cluster), &lang), Tone::Plain, "")
            .explain(Symbol::Timer, word!(lang, "gossip timer", "gossip 定时器"));
        Some(picture)
    }

    fn cue(Gossip(counts): &Gossip, from: &Parties, to: &Parties, lang: Lang) -> Option<Cue> {
        let s = from.s();
        let action = say!(lang, "{from} gossip{s} to {to}.", "{from} 向 {to} 传播计数。");
        Some(Cue::new(action).face(format!("{counts:?}")))
    }

    fn outcome(why: &Reason, who: &Parties, lang: Lang) -> Option<String> {
        let Reason::Merges(_, sum) = why else { return None };
        let s = who.s();
        Some(say!(lang, "{who} now read{s} {sum}.", "{who} 现在读到 {sum}。"))
    }

    fn title(lang: Lang) -> &'static str {
        word!(lang, "Counter", "计数器")
    }

    fn topic() -> Topic {
        Topic::Other
    }

    fn summary(lang: Lang) -> &'static str {
        word!(
            lang,
            "Counts increments on every node, and merges the counts by gossip.",
            "各节点分别计数，并通过 gossip 合并计数。"
        )
    }

    fn option_label(field: &str, lang: Lang) -> Option<&'static str> {
        (field == "gossip_us").then_some(word!(lang, "Gossip interval", "Gossip 间隔"))
    }

    fn portrait(&self, _: NodeId, _: &Options, lang: Lang) -> Portrait {
        let (role, tone) = match self.own() {
            Some(_) => (word!(lang, "replica", "副本"), Tone::Member),
            None => (word!(lang, "read-only", "只读"), Tone::Bad),
        };
        Portrait { role: role.to_owned(), figure: self.sum().to_string(), tone, tail: Vec::new() }
    }

    fn headline(cluster: &Cluster<Self>) -> Self::Headline {
        let sums = || cluster.nodes().iter().flatten().map(Counter::sum);
        sums().min().zip(sums().max())
    }

    fn headline_text(headline: &Self::Headline, names: &dyn Names) -> String {
        let lang = names.lang();
        match headline {
            None => say!(lang, "No replica is up.", "没有运行中的副本。"),
            Some((min, max)) if min == max => {
                say!(lang, "All live replicas read {max}.", "运行中的副本都读到 {max}。")
            }
            Some((min, max)) => say!(lang, "Replicas read {min} to {max}.", "各副本读到 {min} 到 {max}。"),
        }
    }

    fn message_text(Gossip(counts): &Gossip, names: &dyn Names) -> String {
        say!(names.lang(), "Gossip with the vector {counts:?}", "Gossip，向量 {counts:?}")
    }

    fn reason_text(why: &Reason, node: NodeId, names: &dyn Names) -> String {
        let lang = names.lang();
        match why {
            Reason::Starts(own) => {
                say!(lang, "{node} starts with count {own}.", "{node} 启动，计数为 {own}。")
            }
            Reason::ReadOnly => {
                say!(lang, "{node} lost its count and is read-only.", "{node} 丢失了计数，只能读取。")
            }
            Reason::Writes(own) => {
                say!(lang, "{node} writes count {own} to disk.", "{node} 将计数 {own} 写入磁盘。")
            }
            Reason::Durable(own) => say!(
                lang,
                "Count {own} is durable, so {node} acknowledges it.",
                "计数 {own} 已持久化，{node} 予以确认。"
            ),
            Reason::Reads(sum) => say!(lang, "{node} replies with {sum}.", "{node} 返回 {sum}。"),
            Reason::Gossips => {
                say!(lang, "{node} sends its vector to its peers.", "{node} 把向量发给其他节点。")
            }
            Reason::Merges(from, sum) => say!(
                lang,
                "{node} merges {from}'s vector and reads {sum}.",
                "{node} 合并 {from} 的向量，读到 {sum}。"
            ),
            Reason::Overloaded => say!(
                lang,
                "{node} refuses: too many writes await fsync.",
                "{node} 拒绝：等待 fsync 的写入过多。"
            ),
        }
    }

    fn fields(&self, _: &Options, names: &dyn Names) -> Vec<Field> {
        let lang = names.lang();
        vec![
            Field::new("sum", word!(lang, "sum", "总数"), self.sum().to_string())
                .hint(meaning!(lang, "g-counter")),
        ]
    }

    fn record_text(OwnCount(own): &OwnCount, lang: Lang) -> String {
        say!(lang, "count {own}", "计数 {own}")
    }

    fn command_text(command: &Command) -> String {
        match command {
            Command::Add => "add".to_owned(),
            Command::Read => "read".to_owned(),
        }
    }

    fn parse_command(text: &str, lang: Lang) -> Result<Command, String> {
        match text.trim() {
            "add" => Ok(Command::Add),
            "read" => Ok(Command::Read),
            _ => Err(say!(lang, "Type “add” or “read”.", "请输入 add 或 read。")),
        }
    }

    fn commands(lang: Lang) -> Vec<Prompt> {
        vec![Prompt { label: say!(lang, "Add one", "加一"), example: "add".to_owned() }]
    }

    fn answer_text(reply: &Reply, names: &dyn Names) -> String {
        let lang = names.lang();
        match reply {
            Reply::Added(node, own) => {
                say!(lang, "increment {own} at {}", "{} 的第 {own} 次递增", names.of(*node))
            }
            Reply::Sum(sum) => sum.to_string(),
            Reply::Unavailable => say!(lang, "unavailable", "不可用"),
        }
    }

    fn properties(_: &ClusterSetup<Self>, lang: Lang) -> Vec<Property> {
        crate::properties::list(lang)
    }

    fn rule_text(name: &str, lang: Lang) -> Option<&'static str> {
        crate::properties::rule_text(name, lang)
    }

    fn example_conditions(lang: Lang) -> Vec<Prompt> {
        crate::properties::examples(lang)
    }

    fn violation_text(
        LostIncrement { node, acknowledged, own }: &LostIncrement,
        names: &dyn Names,
    ) -> (String, String) {
        let lang = names.lang();
        let facts = say!(
            lang,
            "{node} acknowledged count {acknowledged}, but now has {own}.",
            "{node} 曾确认计数 {acknowledged}，现在却只有 {own}。"
        );
        (say!(lang, "Durability", "持久性"), facts)
    }

    fn trace_state(&self, _: Option<&Self>) -> Value {
        json!({ "sum": self.sum(), "own": self.own() })
    }
}
