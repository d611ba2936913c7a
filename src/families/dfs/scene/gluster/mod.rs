//! How GlusterFS is drawn and narrated.

mod beats;
mod copies;
mod facts;
mod messages;
mod picture;
mod reasons;
mod roles;
mod story;

use lamplight_check::replay::{RunChecker, findings};
use lamplight_protocol::sorted::SortedSet;
use lamplight_protocol::{NodeId, Watched};
use lamplight_scene::facts::{ClusterFactOf, FactOf, Verb};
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
use crate::describe::gluster as describe;
use crate::protocol::Word;
use crate::protocol::gluster::{
    Answer, Command, Gluster, Message, Operation, Options, Reason, Record, Role, Rule, Timer, Violation,
    placement_hash,
};

/// How things stand on the bricks that are up.
#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub struct GlusterHeadline {
    /// The number of files.
    pub files: usize,
    /// The files for which a brick blames another.
    pub pending: usize,
    /// The files in split brain.
    pub split: usize,
}

fn file_names(nodes: &[Option<Gluster>], only_pending: bool) -> SortedSet<Word> {
    let mut names = SortedSet::new();
    for (name, copy) in nodes.iter().flatten().flat_map(Gluster::files) {
        if !only_pending || copy.pending.iter().any(|count| *count > 0) {
            names.insert(name);
        }
    }
    names
}

fn invariant_names(lang: Lang) -> [&'static str; 2] {
    [word!(lang, "No Stale Read", "无过时读取"), word!(lang, "No Split Brain", "无脑裂")]
}

impl Portray for Gluster {
    type Headline = GlusterHeadline;

    const FACTS: &'static [FactOf<Self>] = facts::FACTS;
    const CLUSTER_FACTS: &'static [ClusterFactOf<Self>] = facts::CLUSTER_FACTS;
    const VERBS: &'static [Verb] = &[];
    const CHECKER: Option<RunChecker<Self>> = Some(findings);
    const STORY: Hints<Self> = Hints { topics: story::topics, ..Hints::NONE };

    fn title(_: Lang) -> &'static str {
        "Gluster"
    }

    fn counts_requests(fact: &str) -> bool {
        matches!(fact, "failures" | "stale_reads")
    }

    fn topic() -> Topic {
        Topic::Storage
    }

    fn primer(lang: Lang) -> &'static str {
        word!(
            lang,
            "A mount writes a file to all bricks of its replica set. Bricks record which of them missed a write: they blame it. Reads and healing use only a copy that is not blamed.",
            "挂载点把文件写入其副本集的所有 brick。各 brick 记录谁错过了写入，把它标记为待修复。读取和修复只使用未被标记的副本。"
        )
    }

    fn summary(lang: Lang) -> &'static str {
        word!(lang, "Replicates files without a metadata server.", "不依赖元数据服务器复制文件。")
    }

    fn option_label(field: &str, lang: Lang) -> Option<&'static str> {
        Some(match field {
            "mounts" => word!(lang, "Mounts", "挂载点数"),
            "replica" => word!(lang, "Bricks per set", "每个副本集的 brick 数"),
            "arbiter" => word!(lang, "Third brick is an arbiter", "第三个 brick 为仲裁 brick"),
            "quorum" => word!(lang, "Client quorum", "客户端法定人数"),
            "timeout_us" => word!(lang, "Timeout", "超时"),
            "blocking_locks" => word!(lang, "Wait on blocking locks", "等待阻塞锁"),
            "heal_us" => word!(lang, "Self-heal interval", "自愈间隔"),
            _ => return None,
        })
    }

    fn properties(setup: &ClusterSetup<Self>, lang: Lang) -> Vec<Property> {
        let [fresh, whole] = invariant_names(lang);
        let invariant = |name, statement| {
            let why = word!(
                lang,
                "without quorum, each brick can accept writes alone",
                "没有法定人数时，每个 brick 都能单独接受写入"
            );
            Property::invariant(name, statement).unless(!setup.options.quorum, why)
        };
        vec![
            invariant(
                fresh,
                word!(
                    lang,
                    "A read never returns an acknowledged write that a later one replaced before the read began.",
                    "读取不会返回在它开始前已被后续写入覆盖的已确认写入。"
                ),
            ).client_visible(),
            invariant(
                whole,
                word!(
                    lang,
                    "When all bricks of a set are up, each file has a source.",
                    "副本集的所有 brick 都在运行时，每个文件都有源。"
                ),
            ),
            Property::client_history(
                word!(lang, "Read Validity", "读取有效性"),
                word!(
                    lang,
                    "A read returns text that a client wrote to that file. With quorum, it finds every acknowledged file.",
                    "读取返回某个客户端写入该文件的文本；启用法定人数时，它能找到每个已确认的文件。"
                ),
            ),
        ]
    }

    fn rule_text(name: &str, lang: Lang) -> Option<&'static str> {
        let chinese = match name {
            "skip_dirty_mark" => "pre-op 不把文件标记为脏，中断的写入因此不留痕迹。",
            "skip_blame" => "post-op 不把错过写入的 brick 标记为待修复。",
            "read_blamed_brick" => "挂载点从最先响应的 brick 读取，即使它已被其他 brick 标记为待修复。",
            "write_without_source" => "即使可达的数据 brick 都被标记为待修复，挂载点仍然写入。",
            "ignore_locks" => "brick 无视锁，事务因此可能交错。",
            _ => return None,
        };
        let rule = Rule::NAMES.iter().find(|rule| rule.name == name)?;
        Some(if lang.language == Lang::Zh.language { chinese } else { rule.meaning.trim() })
    }

    fn example_conditions(lang: Lang) -> Vec<Prompt> {
        vec![
            prompt(word!(lang, "A file is in split brain", "某个文件发生脑裂"), "cluster.hazard"),
            prompt(word!(lang, "A read is stale", "读到过时的内容"), "cluster.stale_reads >= 1"),
            prompt(word!(lang, "A read or write fails", "读或写失败"), "cluster.failures >= 1"),
        ]
    }

    /// The clients, the mounts and the self-heal daemon are above the bricks.
    fn position(party: Address, nodes: u16, options: &Options) -> Option<(f32, f32)> {
        let bricks = options.bricks(nodes);
        Some(match party {
            Address::Node(node) if node.0 < options.mounts => {
                (0.2 + 0.55 * spread(node.0, options.mounts), 0.2)
            }
            Address::Node(node) if node == options.healer() => (0.88, 0.2),
            Address::Node(node) => (spread(node.0 - bricks.start, bricks.len() as u16), 0.8),
            Address::Client(client) => (0.06 * f32::from(client.0 / 2), 0.3 * f32::from(client.0 % 2)),
        })
    }

    fn outline_of(node: NodeId, options: &Options) -> Outline {
        if node > options.healer() { Outline::Card } else { Outline::Disc }
    }

    fn hazard(cluster: &Cluster<Self>, lang: Lang) -> Option<String> {
        cluster.monitor().split.first().map(|file| say!(lang, "{file} is in split brain", "{file} 发生脑裂"))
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

    fn portrait(&self, node: NodeId, options: &Options, lang: Lang) -> Portrait {
        let (role, tone) = match self.0 {
            Role::Lost => (word!(lang, "quarantined", "已停用"), Tone::Bad),
            Role::Brick(_) if options.is_arbiter(node) => (word!(lang, "arbiter", "仲裁"), Tone::Contender),
            Role::Brick(_) => (facts::role(self, lang).1, Tone::Member),
            Role::Mount(_) => (facts::role(self, lang).1, Tone::Good),
            Role::Healer(_) => (facts::role(self, lang).1, Tone::Plain),
        };
        Portrait {
            role: role.to_owned(),
            figure: facts::phase(self).unwrap_or_default().to_owned(),
            tone,
            tail: Vec::new(),
        }
    }

    fn headline(cluster: &Cluster<Self>) -> GlusterHeadline {
        let count = |only_pending| file_names(cluster.nodes(), only_pending).len();
        GlusterHeadline { files: count(false), pending: count(true), split: cluster.monitor().split.len() }
    }

    fn headline_text(
        GlusterHeadline { files, pending, split }: &GlusterHeadline,
        names: &dyn Names,
    ) -> String {
        say!(
            names.lang(),
            "Files on running bricks: {files}. With a blamed copy: {pending}. In split brain: {split}.",
            "运行中 brick 上的文件：{files}。有副本待修复：{pending}。脑裂：{split}。"
        )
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

    fn reason_weight(why: &Reason) -> u8 {
        match why {
            _ if Self::is_milestone(why) => 8,
            Reason::Counts(_) | Reason::NotesIndex(_) | Reason::Compacts => 2,
            _ => 5,
        }
    }

    fn fields(&self, _: &Options, names: &dyn Names) -> Vec<Field> {
        facts::fields(self, names.lang())
    }

    fn tables(nodes: &[Option<Self>], options: &Options, lang: Lang) -> Vec<Table> {
        let names = Roles::<Self>::new(options, lang);
        let file_row = |file: &Word| {
            let set = options.set_of(*file, nodes.len() as u16);
            row(
                file.to_string(),
                &[format!("{:08x}", placement_hash(file.bytes())), list(set.iter(), &names)],
            )
        };
        vec![Table {
            title: say!(lang, "Placement", "放置"),
            chart: None,
            note: say!(lang, "computed from each file's name", "由各文件的名称算出"),
            columns: vec![say!(lang, "hash", "哈希值"), say!(lang, "bricks", "brick")],
            rows: file_names(nodes, false).iter().map(file_row).collect(),
        }]
    }

    fn record_text(record: &Record, lang: Lang) -> String {
        match record {
            Record::VolumeId => say!(lang, "volume ID", "卷 ID"),
            Record::File(name, copy) => format!("{name}: {}", copies::copy_text(copy, lang)),
        }
    }

    fn command_text(command: &Command) -> String {
        match command {
            Command::Write { file, text } => format!("write {file} {text}"),
            Command::Read { file } => format!("read {file}"),
        }
    }

    fn parse_command(text: &str, lang: Lang) -> Result<Command, String> {
        let valid = |word: &str| Word::new(word).map(|word| word.to_string());
        let command = match *text.split_whitespace().collect::<Vec<_>>() {
            [verb, file, text] if verb.eq_ignore_ascii_case("write") => {
                valid(file).zip(valid(text)).map(|(file, text)| Command::Write { file, text })
            }
            [verb, file] if verb.eq_ignore_ascii_case("read") => {
                valid(file).map(|file| Command::Read { file })
            }
            _ => None,
        };
        command.ok_or_else(|| {
            say!(
                lang,
                "Type “write FILE TEXT” or “read FILE”. Names and text are 1 to 8 letters from a to z.",
                "请输入“write 文件 文本”或“read 文件”。文件名和文本为 1 到 8 个小写字母。"
            )
        })
    }

    fn commands(lang: Lang) -> Vec<Prompt> {
        vec![
            prompt(word!(lang, "Write", "写入"), "write doc new"),
            prompt(word!(lang, "Read", "读取"), "read doc"),
        ]
    }

    fn result_text(answer: &Answer) -> String {
        match answer {
            Answer::Data(text) if !text.bytes().is_empty() => text.to_string(),
            other => Self::answer_text(other, &Lang::En),
        }
    }

    fn answer_text(answer: &Answer, names: &dyn Names) -> String {
        describe::answer_text(answer, names.lang())
    }

    fn operation_text(Operation::Resolve { node }: &Operation) -> String {
        format!("resolve {node}")
    }

    fn refuses_operation(why: &Reason) -> bool {
        matches!(why, Reason::NotApplicable | Reason::DiskLost)
    }

    fn parse_operation(text: &str, lang: Lang) -> Result<Operation, String> {
        let number = text
            .trim()
            .to_ascii_lowercase()
            .strip_prefix("resolve n")
            .and_then(|rest| rest.parse::<u8>().ok());
        let node = number.and_then(|number| number.checked_sub(1)).map(|number| NodeId(number.into()));
        node.map(|node| Operation::Resolve { node }).ok_or_else(|| {
            say!(
                lang,
                "Type “resolve” and a brick, such as “resolve n4”.",
                "请输入 resolve 和一个 brick，例如 resolve n4。"
            )
        })
    }

    fn operations(&self, node: NodeId, nodes: u16, lang: Lang) -> Vec<Prompt> {
        let bricks = (node.0 + 1..nodes).map(NodeId).filter(|_| matches!(self.0, Role::Healer(_)));
        let resolve = |brick| {
            prompt(
                &say!(lang, "Resolve split brain from {brick}", "以 {brick} 为源解决脑裂"),
                &format!("resolve {brick}"),
            )
        };
        bricks.map(resolve).collect()
    }

    fn violation_text(violation: &Violation, names: &dyn Names) -> (String, String) {
        let lang = names.lang();
        let [fresh, whole] = invariant_names(lang);
        match violation {
            Violation::StaleRead(mount, file, text) if text.bytes().is_empty() => (
                fresh.to_owned(),
                say!(
                    lang,
                    "{} found no file {file}, but a write to it had been acknowledged.",
                    "{} 没有找到文件 {file}，但对它的一次写入已被确认。",
                    names.of(*mount)
                ),
            ),
            Violation::StaleRead(mount, file, text) => (
                fresh.to_owned(),
                say!(
                    lang,
                    "{} read “{text}” from {file}, but an acknowledged write had replaced that.",
                    "{} 从 {file} 读到“{text}”，但它已被一次已确认的写入覆盖。",
                    names.of(*mount)
                ),
            ),
            Violation::SplitBrain(file) => (
                whole.to_owned(),
                say!(
                    lang,
                    "quorum is on, but every data brick of {file} is blamed.",
                    "已启用法定人数，但 {file} 的每个数据 brick 都被标记为待修复。"
                ),
            ),
        }
    }

    fn trace_state(&self, _: Option<&Self>) -> Value {
        trace_of(self.facts(&Options::default()))
    }
}
