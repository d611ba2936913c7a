//! What clients ask of the counter, how it is shown and told, and a scenario to begin with.

use lamplight::lang::{Caption, Lang, plural};
use lamplight::protocol::{ClientId, Commands, Lane, NodeId, Standing, Watched};
use lamplight::scenario::{Preset, Presets};
use lamplight::scene::facts::{FactKind, FactOf, FactValue, Verb};
use lamplight::scene::model::{Field, Prompt, Table, Tone};
use lamplight::scene::portray::{Face, Portrait, Portray};
use lamplight::sim::{Cluster, ClusterSetup, Workload};
use lamplight::{say, word};
use serde_json::{Value, json};

use super::counter::{Answer, Command, Counted, Counter, Figures, Forgotten, Options, Reason, Timer};

impl Commands for Counter {
    fn random_command(_: ClientId, _: u16, _: u16, random: &mut dyn rand::Rng) -> Command {
        if random.next_u32().is_multiple_of(4) { Command::Read } else { Command::Add }
    }
}

impl Watched for Counter {
    fn lane(&self) -> Lane {
        Lane { standing: if self.is_out() { Standing::Out } else { Standing::Member }, era: 0 }
    }

    fn is_milestone(why: &Reason) -> bool {
        matches!(why, Reason::Durable { .. } | Reason::LostItsDisk)
    }
}

impl Presets for Counter {
    fn presets() -> Vec<Preset<Counter>> {
        vec![Preset {
            name: "calm",
            title: Caption::new(|lang| word!(lang, "Three nodes count", "三个节点计数")),
            look_for: |lang| word!(lang, "All come to know the same sum.", "所有节点最终得到同一个和。"),
            seed: 1,
            setup: || ClusterSetup {
                nodes: 3,
                clients: 2,
                workload: Some(Workload { think_us_mean: 20_000, ..Workload::default() }),
                ..ClusterSetup::default()
            },
        }]
    }
}

impl Portray for Counter {
    /// The smallest and the largest sum that a node knows.
    type Headline = (u64, u64);

    const FACTS: &'static [FactOf<Self>] = &[FactOf::new(
        "sum",
        FactKind::Number,
        |lang| word!(lang, "as much as it knows to be counted", "它所知的总数"),
        |node, _| FactValue::number(node.sum()),
    )];
    const VERBS: &'static [Verb] = &[];

    fn title(lang: Lang) -> &'static str {
        word!(lang, "Counter", "计数器")
    }

    fn face(_: u8) -> Face {
        Face { letter: 'F', tone: Tone::Member, answer: false }
    }

    fn portrait(&self, node: NodeId, _: &Options, lang: Lang) -> Portrait {
        let (role, tone) = match self.is_out() {
            true => (word!(lang, "only listens", "只听不计"), Tone::Bad),
            false => (word!(lang, "counts", "计数"), Tone::Member),
        };
        let figure = format!("{} / {}", self.own(node), self.sum());
        Portrait { role: role.to_owned(), figure, tone, tail: Vec::new() }
    }

    fn headline(cluster: &Cluster<Self>) -> (u64, u64) {
        let sums = || cluster.nodes().iter().flatten().map(Counter::sum);
        (sums().min().unwrap_or_default(), sums().max().unwrap_or_default())
    }

    fn headline_text((least, most): &(u64, u64), lang: Lang) -> String {
        match least == most {
            true => say!(lang, "All nodes that run know of {most}.", "运行中的节点都知道 {most}。"),
            false => say!(lang, "The nodes know of {least} to {most}.", "各节点所知为 {least} 到 {most}。"),
        }
    }

    fn timer_rank(_: Timer) -> Option<u8> {
        Some(0)
    }

    fn timer_name(_: Timer, lang: Lang) -> String {
        word!(lang, "gossip", "传播").to_owned()
    }

    fn message_text(Figures(figures): &Figures, lang: Lang) -> String {
        say!(lang, "its figures {figures:?}", "它的数字 {figures:?}")
    }

    fn message_fields(Figures(figures): &Figures, lang: Lang) -> Vec<Field> {
        vec![Field::shown(word!(lang, "figures", "数字"), format!("{figures:?}"))]
    }

    fn reason_text(why: &Reason, node: NodeId, lang: Lang) -> String {
        match why {
            Reason::Starts { own } => {
                say!(lang, "{node} starts; it has counted {own}.", "{node} 启动；它已计 {own}。")
            }
            Reason::LostItsDisk => say!(
                lang,
                "{node} has lost its disk and counts no more: it would count up to a figure that others know already.",
                "{node} 丢失了磁盘，不再计数：否则它会再次数到别人已经知道的数字。"
            ),
            Reason::Counts { own } => {
                say!(lang, "{node} counts {own} and writes it down.", "{node} 计到 {own} 并写入磁盘。")
            }
            Reason::Durable { own } => {
                say!(
                    lang,
                    "{own} is durable, so {node} may say so.",
                    "{own} 已持久化，因此 {node} 可以答复。"
                )
            }
            Reason::Reads { sum } => say!(lang, "{node} knows of {sum}.", "{node} 所知的总数为 {sum}。"),
            Reason::Tells => {
                say!(lang, "{node} tells the others what it knows.", "{node} 把它所知的告诉其他节点。")
            }
            Reason::Learns { from, more } => {
                let s = plural(*more);
                say!(
                    lang,
                    "{node} learns of {more} addition{s} from {from}.",
                    "{node} 从 {from} 得知另外 {more} 次。"
                )
            }
            Reason::DiskBehind => say!(lang, "{node}'s disk is behind.", "{node} 的磁盘跟不上。"),
        }
    }

    fn reason_source(_: &Reason) -> &'static str {
        "Shapiro et al. §3.1.1"
    }

    fn reason_weight(_: &Reason) -> u8 {
        5
    }

    fn fields(&self, _: &Options, lang: Lang) -> Vec<Field> {
        vec![Field::new("sum", word!(lang, "sum", "总数"), self.sum().to_string())]
    }

    fn tables(_: &[Option<Self>], _: &Options, _: Lang) -> Vec<Table> {
        Vec::new()
    }

    fn record_text(Counted(own): &Counted, lang: Lang) -> String {
        say!(lang, "counted {own}", "已计 {own}")
    }

    fn command_text(command: &Command) -> String {
        match command {
            Command::Add => "add",
            Command::Read => "read",
        }
        .to_owned()
    }

    fn parse_command(text: &str, lang: Lang) -> Result<Command, String> {
        match text.trim() {
            "add" => Ok(Command::Add),
            "read" => Ok(Command::Read),
            _ => Err(word!(lang, "Write: add, or: read.", "请输入：add 或 read。").to_owned()),
        }
    }

    fn commands(lang: Lang) -> Vec<Prompt> {
        let label = word!(lang, "count one more", "再计一次").to_owned();
        vec![Prompt { label, example: "add".to_owned() }]
    }

    fn answer_text(answer: &Answer, lang: Lang) -> String {
        match answer {
            Answer::Added(own) => say!(lang, "counted as {own}", "计为第 {own} 次"),
            Answer::Sum(sum) => sum.to_string(),
            Answer::TryAnother => word!(lang, "try another node", "请找其他节点").to_owned(),
        }
    }

    fn operation_text((): &()) -> String {
        String::new()
    }

    fn parse_operation(_: &str, lang: Lang) -> Result<(), String> {
        Err(word!(lang, "There is nothing to ask of a node.", "没有可对节点执行的操作。").to_owned())
    }

    fn operations(&self, _: NodeId, _: u16, _: Lang) -> Vec<Prompt> {
        Vec::new()
    }

    fn violation_text(Forgotten { node, told, own }: &Forgotten, lang: Lang) -> (String, String) {
        let name = word!(lang, "What is acknowledged is counted", "已答复的必已计入");
        let facts = say!(
            lang,
            "{node} had told a client that it counted {told}, and has counted {own}.",
            "{node} 曾答复客户端已计到 {told}，如今却只计到 {own}。"
        );
        (name.to_owned(), facts)
    }

    fn trace_state(&self, _: Option<&Self>) -> Value {
        json!({ "sum": self.sum(), "member": !self.is_out() })
    }

    fn era_text(_: u64, _: Lang) -> String {
        String::new()
    }
}
