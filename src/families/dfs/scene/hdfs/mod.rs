//! How HDFS is drawn and narrated.

mod beats;
mod facts;
mod guarantees;
mod messages;
mod picture;
mod reasons;
mod roles;
mod story;

use lamplight_check::replay::{RunChecker, findings};
use lamplight_protocol::NodeId;
use lamplight_scene::facts::{ClusterFactOf, FactOf, Verb};
use lamplight_scene::lang::plural;
use lamplight_scene::model::{Field, Outline, Prompt, Table, Tone};
use lamplight_scene::moment::Moment;
use lamplight_scene::names::{self, Names, Roles};
use lamplight_scene::picture::Picture;
use lamplight_scene::playback::{Cue, Parties};
use lamplight_scene::portray::{Face, Portrait, Portray};
use lamplight_scene::property::Property;
use lamplight_scene::story::Hints;
use lamplight_scene::{Lang, Topic, say, word};
use lamplight_sim::{Address, Cluster, ClusterSetup};
use serde_json::Value;

use super::{content_field, list, prompt, row, spread, trace_of};
use crate::describe::hdfs as describe;
use crate::protocol::Word;
use crate::protocol::hdfs::{
    Answer, Command, Hdfs, Message, NAME_NODE, Operation, Options, Reason, Record, Role, Timer, Violation,
};

/// How things stand.
#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub struct HdfsHeadline {
    /// The number of blocks in the namespace, if the NameNode is running.
    pub blocks: Option<usize>,
    /// Whether the NameNode is in safe mode.
    pub safe_mode: bool,
    /// The complete blocks of which the NameNode knows no good replica.
    pub missing: usize,
    /// Those of which it knows some, but too few.
    pub under_replicated: usize,
    /// Acknowledged bytes that are no longer in their file.
    pub lost: u64,
}

impl Portray for Hdfs {
    type Headline = HdfsHeadline;

    const FACTS: &'static [FactOf<Self>] = facts::FACTS;
    const CLUSTER_FACTS: &'static [ClusterFactOf<Self>] = facts::CLUSTER_FACTS;
    const VERBS: &'static [Verb] = &[];
    const CHECKER: Option<RunChecker<Self>> = Some(findings);
    const STORY: Hints<Self> = Hints { topics: story::topics, harm: story::harm };
    const ROUTINE_KINDS: &'static [&'static str] = &["RenewLease"];
    const NAMED_NODES: &'static [(&'static str, NodeId)] = &[("namenode", NAME_NODE)];

    fn title(_: Lang) -> &'static str {
        "HDFS"
    }

    fn topic() -> Topic {
        Topic::Storage
    }

    fn primer(lang: Lang) -> &'static str {
        word!(
            lang,
            "A file is split into blocks on DataNodes; each letter here is one byte. “hsync log ab” appends ab to the file log, and succeeds once that is on disk. One writer holds a file's lease. When another takes over, recovery stops the old writer and fixes the last block's length.",
            "文件被切分成数据块存放在 DataNode 上；这里每个字母是一个字节。“hsync log ab”向文件 log 追加 ab，落盘后才算成功。文件的租约由一个写入者持有。另一个写入者接管时，恢复过程会阻止原写入者，并确定最后一个数据块的长度。"
        )
    }

    fn summary(lang: Lang) -> &'static str {
        word!(lang, "Writes blocks through a pipeline across racks.", "通过跨机架的流水线写入数据块。")
    }

    fn option_label(field: &str, lang: Lang) -> Option<&'static str> {
        Some(match field {
            "writers" => word!(lang, "Writers", "写入者数"),
            "racks" => word!(lang, "Racks", "机架数"),
            "replication" => word!(lang, "Replication factor", "副本因子"),
            "min_replication" => word!(lang, "Min pipeline length", "流水线最小长度"),
            "block_size" => word!(lang, "Block size, bytes", "块大小（字节）"),
            "heartbeat_us" => word!(lang, "Heartbeat interval", "心跳间隔"),
            "timeout_us" => word!(lang, "Timeout", "超时"),
            "replace_datanode" => word!(lang, "Replace failed DataNodes", "替换故障的 DataNode"),
            "close_without_sync" => word!(lang, "Close without fsync", "关闭时不调用 fsync"),
            "lease_us" => word!(lang, "Lease soft limit", "租约软限制"),
            _ => return None,
        })
    }

    fn properties(_: &ClusterSetup<Self>, lang: Lang) -> Vec<Property> {
        guarantees::properties(lang)
    }

    fn rule_text(name: &str, lang: Lang) -> Option<&'static str> {
        guarantees::rule_text(name, lang)
    }

    fn example_conditions(lang: Lang) -> Vec<Prompt> {
        vec![
            prompt(word!(lang, "Acknowledged bytes are lost", "已确认的字节丢失"), "cluster.lost >= 1"),
            prompt(
                word!(lang, "A pipeline loses a DataNode", "流水线失去一个 DataNode"),
                "cluster.pipeline_recoveries >= 1",
            ),
            prompt(word!(lang, "A block has no known replica", "某个块没有已知副本"), "n1.missing >= 1"),
        ]
    }

    /// The clients, the writers and the NameNode are above the racks.
    fn position(party: Address, nodes: u16, options: &Options) -> Option<(f32, f32)> {
        let data_nodes = options.data_nodes(nodes);
        let writer = |number: u16| 0.2 + 0.55 * spread(number, options.writers);
        Some(match party {
            Address::Node(NAME_NODE) => (0.88, 0.2),
            Address::Node(node) if node.0 <= options.writers => (writer(node.0 - 1), 0.2),
            Address::Node(node) => (spread(node.0 - data_nodes.start, data_nodes.len() as u16), 0.8),
            Address::Client(client) => (0.06 * f32::from(client.0 / 2), 0.3 * f32::from(client.0 % 2)),
        })
    }

    fn outline_of(node: NodeId, options: &Options) -> Outline {
        if (1..=options.writers).contains(&node.0) { Outline::Disc } else { Outline::Card }
    }

    fn hazard(cluster: &Cluster<Self>, lang: Lang) -> Option<String> {
        let count = cluster.monitor().unsynced();
        (count > 0).then(|| {
            let bytes = say!(lang, "{count} byte{}", "{count} 个字节{:.0}", plural(count));
            say!(lang, "{bytes} acknowledged without fsync", "{bytes}已确认但未 fsync")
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
        messages::gist(message, lang)
    }

    fn role(node: NodeId, _: Option<u16>, options: &Options, lang: Lang) -> Option<names::Role> {
        Some(roles::role(node, options, lang))
    }

    fn face(kind: u8) -> Face {
        messages::face(kind)
    }

    fn portrait(&self, _: NodeId, _: &Options, lang: Lang) -> Portrait {
        let (figure, tone) = match &self.0 {
            Role::NameNode(node) if node.safe_mode.is_some() => {
                (say!(lang, "safe mode", "安全模式"), Tone::Contender)
            }
            Role::NameNode(_) => (String::new(), Tone::Leader),
            Role::Lost => (say!(lang, "lost", "已丢失"), Tone::Bad),
            Role::Writer(writer) => {
                (writer.stream.as_ref().map(|stream| stream.file.to_string()).unwrap_or_default(), Tone::Good)
            }
            Role::DataNode(_) => (String::new(), Tone::Member),
        };
        Portrait { role: facts::role(self, lang).1.to_owned(), figure, tone, tail: Vec::new() }
    }

    fn headline(cluster: &Cluster<Self>) -> HdfsHeadline {
        let name_node = cluster.node(NAME_NODE).and_then(Hdfs::name_node);
        let below = |replicas| name_node.map_or(0, |node| node.blocks_below(replicas));
        HdfsHeadline {
            blocks: name_node.map(|node| node.files.values().map(|inode| inode.blocks.len()).sum()),
            safe_mode: name_node.is_some_and(|node| node.safe_mode.is_some()),
            missing: below(1),
            under_replicated: below(cluster.setup().options.replication) - below(1),
            lost: cluster.monitor().lost(),
        }
    }

    fn headline_text(headline: &HdfsHeadline, names: &dyn Names) -> String {
        let lang = names.lang();
        let HdfsHeadline { missing, under_replicated, lost, .. } = *headline;
        let mut text = match headline.blocks {
            None => say!(lang, "The NameNode is not running.", "NameNode 未在运行。"),
            Some(_) if headline.safe_mode => {
                say!(lang, "The NameNode is in safe mode.", "NameNode 处于安全模式。")
            }
            Some(blocks) => say!(
                lang,
                "Blocks: {blocks}. Under-replicated: {under_replicated}. Missing: {missing}.",
                "块：{blocks}。副本不足：{under_replicated}。缺失：{missing}。"
            ),
        };
        if lost > 0 {
            text += &say!(lang, " Acknowledged bytes lost: {lost}.", "丢失的已确认字节：{lost}。");
        }
        text
    }

    fn timer_rank(timer: Timer) -> Option<u8> {
        matches!(timer, Timer::Retry | Timer::Recovery).then_some(0)
    }

    fn timer_name(timer: Timer, lang: Lang) -> String {
        describe::timer_name(timer, lang).to_owned()
    }

    fn message_text(message: &Message, names: &dyn Names) -> String {
        messages::text(message, names)
    }

    fn message_fields(message: &Message, lang: Lang) -> Vec<Field> {
        content_field(messages::content(message, &lang), lang)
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
        facts::fields(self, options, names.lang())
    }

    fn tables(nodes: &[Option<Self>], options: &Options, lang: Lang) -> Vec<Table> {
        let names = Roles::<Self>::new(options, lang);
        let mut rows = Vec::new();
        if let Some(Some(Hdfs(Role::NameNode(node)))) = nodes.first() {
            for (name, inode) in node.files.iter() {
                rows.push(row(
                    name.to_string(),
                    &[
                        String::new(),
                        describe::lease_text(inode.lease, lang, &|node| names.of(node)),
                        String::new(),
                    ],
                ));
                for block in &inode.blocks {
                    let (state, holders) = if inode.under_construction() == Some(*block) {
                        (say!(lang, "under construction", "写入中"), inode.pipeline.clone())
                    } else {
                        (say!(lang, "length {}", "长度 {}", block.length), node.holders(*block))
                    };
                    rows.push(row(
                        block.id.to_string(),
                        &[block.stamp.to_string(), state, list(holders, &names)],
                    ));
                }
            }
        }
        vec![Table {
            title: say!(lang, "Namespace", "命名空间"),
            chart: None,
            note: say!(
                lang,
                "each file and its blocks, as the NameNode has them",
                "NameNode 记录的各文件及其块"
            ),
            columns: vec![say!(lang, "stamp", "世代戳"), say!(lang, "state", "状态"), "DataNode".to_owned()],
            rows,
        }]
    }

    fn record_text(record: &Record, lang: Lang) -> String {
        describe::record_text(record, lang)
    }

    fn command_text(command: &Command) -> String {
        match command {
            Command::Hflush { file, text } => format!("hflush {file} {text}"),
            Command::Hsync { file, text } => format!("hsync {file} {text}"),
            Command::Close { file } => format!("close {file}"),
            Command::Read { file } => format!("read {file}"),
            Command::Recover { file } => format!("recover {file}"),
            Command::Delete { file } => format!("delete {file}"),
        }
    }

    fn parse_command(text: &str, lang: Lang) -> Result<Command, String> {
        let words: Vec<_> = text.split_whitespace().collect();
        let word = |at: usize| words.get(at).map(|word| (*word).to_owned()).unwrap_or_default();
        let (file, text) = (word(1), word(2));
        let command = match (word(0).to_ascii_lowercase().as_str(), words.len()) {
            ("hflush", 3) => Some(Command::Hflush { file, text }),
            ("hsync", 3) => Some(Command::Hsync { file, text }),
            ("close", 2) => Some(Command::Close { file }),
            ("read", 2) => Some(Command::Read { file }),
            ("recover", 2) => Some(Command::Recover { file }),
            ("delete", 2) => Some(Command::Delete { file }),
            _ => None,
        };
        command.filter(|_| words.iter().skip(1).all(|word| Word::new(word).is_some())).ok_or_else(|| {
            say!(
                lang,
                "Type “hflush FILE TEXT”, “hsync FILE TEXT”, or close, read, recover or delete with a file. Names and text are 1 to 8 letters from a to z.",
                "请输入“hflush 文件 文本”“hsync 文件 文本”，或 close、read、recover、delete 加文件名。文件名和文本为 1 到 8 个小写字母。"
            )
        })
    }

    fn commands(lang: Lang) -> Vec<Prompt> {
        vec![
            prompt(word!(lang, "Append and hflush", "追加并 hflush"), "hflush log x"),
            prompt(word!(lang, "Append and hsync", "追加并 hsync"), "hsync log y"),
            prompt(word!(lang, "Read", "读取"), "read log"),
            prompt(word!(lang, "Close", "关闭"), "close log"),
            prompt(word!(lang, "Recover the lease", "恢复租约"), "recover log"),
            prompt(word!(lang, "Delete", "删除"), "delete log"),
        ]
    }

    fn result_text(answer: &Answer) -> String {
        match answer {
            Answer::Data(_, text) => text.to_string(),
            other => Self::answer_text(other, &Lang::En),
        }
    }

    fn answer_text(answer: &Answer, names: &dyn Names) -> String {
        describe::answer_text(answer, names.lang())
    }

    fn operation_text(operation: &Operation) -> String {
        if *operation == Operation::Corrupt { "corrupt" } else { "leave-safe-mode" }.to_owned()
    }

    fn refuses_operation(why: &Reason) -> bool {
        matches!(why, Reason::NotApplicable | Reason::MetadataLost)
    }

    fn parse_operation(text: &str, lang: Lang) -> Result<Operation, String> {
        let mut all = [Operation::Corrupt, Operation::LeaveSafeMode].into_iter();
        all.find(|operation| text.trim().eq_ignore_ascii_case(&Self::operation_text(operation))).ok_or_else(
            || say!(lang, "Type “corrupt” or “leave-safe-mode”.", "请输入 corrupt 或 leave-safe-mode。"),
        )
    }

    fn operations(&self, _: NodeId, _: u16, lang: Lang) -> Vec<Prompt> {
        match &self.0 {
            Role::NameNode(node) if node.safe_mode.is_some() => {
                vec![prompt(word!(lang, "Leave safe mode", "退出安全模式"), "leave-safe-mode")]
            }
            Role::DataNode(_) => {
                vec![prompt(word!(lang, "Corrupt a finalized replica", "损坏一个已定稿的副本"), "corrupt")]
            }
            _ => Vec::new(),
        }
    }

    fn violation_text(violation: &Violation, names: &dyn Names) -> (String, String) {
        guarantees::violation_text(violation, names)
    }

    fn trace_state(&self, _: Option<&Self>) -> Value {
        // The count of under-replicated blocks depends on the options, which a trace has in its header.
        let facts = self.facts(&Options::default()).into_iter();
        trace_of(facts.filter(|fact| fact.key != "under_replicated").collect())
    }
}
