//! The writers' cards: each one's command, pipeline and latest result.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Card, Label};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use super::{Moment, data_nodes};
use crate::protocol::hdfs::writer::{Task, Writer};
use crate::protocol::hdfs::{Answer, Role};
use crate::scene::hdfs::messages::error_text;
use crate::scene::hdfs::roles;
use crate::scene::parts::{Note, card};

/// A read shows this many of its last bytes.
const BYTES_MAX: usize = 8;

fn ids(moment: &Moment) -> impl Iterator<Item = NodeId> + use<> {
    (1..=moment.options().writers).map(NodeId)
}

fn writer<'a>(moment: &'a Moment, node: NodeId) -> Option<&'a Writer> {
    if let Role::Writer(writer) = &moment.cluster.node(node)?.0 { Some(writer) } else { None }
}

/// The DataNodes that follow this one, if it is in a writer's pipeline.
pub(super) fn rest_of_pipeline<'a>(moment: &'a Moment, node: NodeId) -> Option<&'a [NodeId]> {
    ids(moment).find_map(|id| {
        let pipeline = &writer(moment, id)?.stream.as_ref()?.pipeline;
        pipeline.get(pipeline.iter().position(|other| *other == node)? + 1..)
    })
}

pub(super) fn has_wrong_read(moment: &Moment) -> bool {
    ids(moment).any(|node| is_wrong_read(moment, node))
}

fn is_wrong_read(moment: &Moment, node: NodeId) -> bool {
    let Some(Answer::Data(_, text)) = writer(moment, node).and_then(Writer::last_answer) else {
        return false;
    };
    is_corrupt(text) || moment.cluster.monitor().short_readers.contains(node)
}

/// Clients write only small letters.
fn is_corrupt(text: &str) -> bool {
    !text.bytes().all(|byte| byte.is_ascii_lowercase())
}

pub(super) fn cards(moment: &Moment) -> Vec<Block> {
    let one = |node| {
        let lines = [pipeline(moment, node), result(moment, node)];
        let lines = lines.map(|line| line.unwrap_or_else(Note::empty).text().block());
        let status = task(moment, node).unwrap_or_else(Note::empty);
        card(node, roles::name(node, moment.options(), moment.lang), status)
            .with(Block::column(lines.into()).gaps(0, 0))
            .block()
    };
    ids(moment).map(one).collect()
}

/// One card for several writers. It has the details of the one that matters most.
pub(super) fn summary(moment: &Moment) -> Block {
    let (lang, count) = (moment.lang, moment.options().writers);
    let weight = |node: &NodeId| {
        let is_busy = writer(moment, *node).map(|writer| (writer.task().is_some(), writer.stream.is_some()));
        (is_wrong_read(moment, *node), is_busy)
    };
    let chosen = ids(moment).max_by_key(weight).unwrap_or(NodeId(1));
    let down = ids(moment).filter(|node| writer(moment, *node).is_none()).count();
    let status = if down > 0 { say!(lang, "{down} crashed", "{down} 个已崩溃") } else { String::new() };
    // An idle writer's "no file open" would also speak for a crashed one, whose file may still be open.
    let is_idle = writer(moment, chosen).is_some_and(|it| it.task().is_none() && it.stream.is_none());
    let task = task(moment, chosen).filter(|_| down == 0 || !is_idle);
    let mut lines = [pipeline(moment, chosen).or(task), result(moment, chosen)];
    if let Some(first) = lines.iter_mut().flatten().next() {
        let name = roles::name(chosen, moment.options(), lang);
        let Label { text, short } = std::mem::take(&mut first.label);
        first.label = Label::or(say!(lang, "{name}: {text}", "{name}：{text}"), short.unwrap_or(text));
    }
    let lines = lines.map(|line| line.unwrap_or_else(Note::empty).text().block());
    let card = Card::new(ids(moment).map(Address::Node), say!(lang, "{count} writers", "{count} 个写入者"));
    card.status(status, Tone::Plain).with(Block::column(lines.into()).gaps(0, 0)).block()
}

fn task(moment: &Moment, node: NodeId) -> Option<Note> {
    let (lang, writer) = (moment.lang, writer(moment, node)?);
    let Some((file, task)) = writer.task() else {
        let label = match writer.stream.as_ref().map(|stream| stream.file) {
            Some(file) => {
                label!(lang, "open file: “{file}”", "已打开文件“{file}”", "file open", "文件已打开")
            }
            None => word!(lang, "no file open", "未打开文件").into(),
        };
        return Some(Note::new(label, Tone::Plain));
    };
    let label = match task {
        Task::Append { .. } if writer.stream.as_ref().is_none_or(|stream| stream.file != file) => {
            label!(lang, "waiting to open “{file}”", "等待打开文件“{file}”", "opening a file", "等待打开")
        }
        Task::Append { text, sync: true } => label!(
            lang,
            "writing “{text}” to disk (hsync)",
            "把“{text}”写入磁盘（hsync）",
            "writing to disk",
            "写入磁盘"
        ),
        Task::Append { text, sync: false } => label!(
            lang,
            "writing “{text}” to memory (hflush)",
            "把“{text}”写入内存（hflush）",
            "writing to memory",
            "写入内存"
        ),
        Task::Close => {
            label!(lang, "closing file “{file}”", "正在关闭文件“{file}”", "closing a file", "关闭文件")
        }
        Task::Read => {
            label!(lang, "reading file “{file}”", "正在读取文件“{file}”", "reading a file", "读取文件")
        }
        Task::Recover => {
            label!(lang, "recovering file “{file}”", "正在恢复文件“{file}”", "recovering a file", "恢复文件")
        }
        Task::Delete => {
            label!(lang, "deleting file “{file}”", "正在删除文件“{file}”", "deleting a file", "删除文件")
        }
    };
    Some(Note::new(label, Tone::Member))
}

fn pipeline(moment: &Moment, node: NodeId) -> Option<Note> {
    let nodes = &writer(moment, node)?.stream.as_ref()?.pipeline;
    let [route, short] = [" → ", "→"].map(|arrow| data_nodes(moment, nodes.iter().copied(), arrow));
    let short = if nodes.len() <= 3 {
        say!(moment.lang, "DataNode {short}", "DataNode {short}")
    } else {
        say!(moment.lang, "pipeline of {}", "{} 节点流水线", nodes.len())
    };
    let label = Label::or(say!(moment.lang, "pipeline: DataNode {route}", "流水线：DataNode {route}"), short);
    (!nodes.is_empty()).then(|| Note::new(label, Tone::Member))
}

fn result(moment: &Moment, node: NodeId) -> Option<Note> {
    let lang = moment.lang;
    Some(match writer(moment, node)?.last_answer()? {
        // Beside a newer write, it would read as that write's acknowledgment.
        Answer::Written { .. } if matches!(writer(moment, node)?.task(), Some((_, Task::Append { .. }))) => {
            return None;
        }
        Answer::Written { .. } => Note::new(
            label!(lang, "last write acknowledged", "上次写入已确认", "acknowledged", "写入已确认"),
            Tone::Good,
        ),
        Answer::Data(_, all) => {
            let start = all.len().saturating_sub(BYTES_MAX);
            let text =
                format!("{}{}", if start > 0 { "…" } else { "" }, all.get(start..).unwrap_or_default());
            if is_corrupt(all) {
                Note::new(
                    label!(
                        lang,
                        "read “{text}”: corrupt",
                        "读到“{text}”：已损坏",
                        "read corrupt data",
                        "读到损坏的数据"
                    ),
                    Tone::Bad,
                )
            } else if is_wrong_read(moment, node) {
                Note::new(
                    label!(
                        lang,
                        "read back “{text}”: too short",
                        "读到“{text}”：不完整",
                        "read too little",
                        "读到的不完整"
                    ),
                    Tone::Bad,
                )
            } else {
                Note::new(say!(lang, "read “{text}”", "读到“{text}”"), Tone::Plain)
            }
        }
        // Beside a newer command, it would read as that command's failure.
        Answer::Failed(_) if writer(moment, node)?.task().is_some() => return None,
        Answer::Failed(error) => {
            let error = error_text(*error, lang);
            Note::new(
                label!(lang, "failed: {error}", "失败：{error}", "command failed", "上个命令失败"),
                Tone::Bad,
            )
        }
        Answer::Done | Answer::Unavailable => return None,
    })
}
