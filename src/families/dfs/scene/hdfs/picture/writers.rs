//! The writers' cards: each one's pipeline, command and lease.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Card, Content, Fill, Label, Slots, Tile};
use lamplight_scene::{Portray, say, word};
use lamplight_sim::Address;

use super::{Moment, data_node_number};
use crate::protocol::Word;
use crate::protocol::hdfs::block::Lease;
use crate::protocol::hdfs::writer::{Task, Writer};
use crate::protocol::hdfs::{Answer, Hdfs, NAME_NODE, Role};
use crate::scene::parts::slot;

/// For each DataNode of a pipeline.
const NAME_CHARS_MAX: usize = 5;

pub(super) fn ids(moment: &Moment) -> impl Iterator<Item = NodeId> + use<> {
    (1..=moment.options().writers).map(NodeId)
}

fn writer<'a>(moment: &'a Moment, node: NodeId) -> Option<&'a Writer> {
    if let Role::Writer(writer) = &moment.cluster.node(node)?.0 { Some(writer) } else { None }
}

pub(super) fn is_wrong_read(moment: &Moment, node: NodeId) -> bool {
    let Some(Answer::Data(_, text)) = writer(moment, node).and_then(Writer::last_answer) else {
        return false;
    };
    is_corrupt(text) || moment.cluster.monitor().short_readers.contains(node)
}

/// Clients write only small letters.
fn is_corrupt(text: &str) -> bool {
    !text.bytes().all(|byte| byte.is_ascii_lowercase())
}

/// The file whose lease the NameNode records for this writer. A lease outlives a crash.
fn leased(moment: &Moment, node: NodeId) -> Option<Word> {
    let mut files = moment.state(NAME_NODE)?.name_node()?.files.iter();
    files
        .find(|(_, inode)| matches!(inode.lease, Lease::Held(holder, _) if holder == node))
        .map(|(name, _)| *name)
}

pub(super) fn cards(moment: &Moment) -> Vec<Block> {
    let count = moment.options().writers;
    if count <= 2 {
        return ids(moment)
            .map(|node| filled(moment, node, Card::new([Address::Node(node)], moment.name(node))))
            .collect();
    }
    // More writers share the card of the one that matters most.
    let weight = |&node: &NodeId| {
        (
            is_wrong_read(moment, node),
            writer(moment, node).and_then(Writer::task).is_some(),
            leased(moment, node).is_some(),
        )
    };
    let chosen = ids(moment).max_by_key(weight).unwrap_or(NodeId(1));
    let title = moment.name_or(chosen, format!("{}/{count}", moment.names().of(chosen)));
    vec![filled(moment, chosen, Card::new(ids(moment).map(Address::Node), title))]
}

fn filled(moment: &Moment, node: NodeId, card: Card) -> Block {
    let lang = moment.lang;
    let writer = writer(moment, node);
    let stream = writer.and_then(|writer| writer.stream.as_ref());
    let name = |&node: &NodeId| moment.brief_name(node, NAME_CHARS_MAX, data_node_number(moment, node));
    let route = Vec::from_iter(stream.iter().flat_map(|stream| stream.pipeline.iter()).map(name)).join("→");
    let status = match stream.map_or(0, |stream| stream.pipeline.len()) {
        _ if writer.is_none() => word!(lang, "crashed", "已崩溃").into(),
        _ if !moment.shows("pipeline") => Label::default(),
        0 => Label::default(),
        1..=3 => label!(lang, "pipeline {route}", "流水线 {route}", "{route}", "{route}"),
        _ => Label::or(route, ""),
    };
    // The padlock waits for the grant to arrive.
    let lease = match leased(moment, node).filter(|_| writer.is_none() || stream.is_some()) {
        Some(file) => slot(
            word!(lang, "lease", "租约"),
            Content::Lock(Tone::Member, say!(lang, "lease on {file}", "{file} 的租约")),
        ),
        None => slot("", Content::Nothing),
    };
    let command = writer
        .and_then(|writer| task(moment, writer).or_else(|| result(moment, node, writer.last_answer()?)));
    let row = vec![
        command.unwrap_or_else(|| slot("", None)).block(),
        moment.part("lease", lease.block().width(34)),
    ];
    card.status(status, Tone::Member).with(Block::row(row).gaps(4, 0)).block().width(170)
}

fn task(moment: &Moment, writer: &Writer) -> Option<Slots> {
    let lang = moment.lang;
    let (file, task) = writer.task()?;
    let (verb, object) = match task {
        Task::Append { .. } if writer.stream.as_ref().is_none_or(|stream| stream.file != file) => {
            (word!(lang, "open", "打开"), file)
        }
        Task::Append { text, .. } if !moment.shows("disk") => (word!(lang, "write", "写入"), text),
        Task::Append { text, sync } => (if sync { "hsync" } else { "hflush" }, text),
        Task::Close => (word!(lang, "close", "关闭"), file),
        Task::Read => (word!(lang, "read", "读取"), file),
        Task::Recover => (word!(lang, "recover", "恢复"), file),
        Task::Delete => (word!(lang, "delete", "删除"), file),
    };
    Some(slot(verb, Some(Tile::new(object.to_string(), Fill::Outlined, Tone::Good))))
}

fn result(moment: &Moment, node: NodeId, answer: &Answer) -> Option<Slots> {
    let lang = moment.lang;
    let (header, text) = match answer {
        Answer::Written { .. } => (word!(lang, "write", "写入"), "✓"),
        Answer::Done => (word!(lang, "done", "完成"), "✓"),
        Answer::Data(_, text) => (word!(lang, "read", "读到"), &**text),
        Answer::Failed(_) => (word!(lang, "failed", "失败"), "×"),
        Answer::Unavailable => return None,
    };
    let is_bad = matches!(answer, Answer::Failed(_)) || is_wrong_read(moment, node);
    let tile = Tile::new(text, Fill::Filled, if is_bad { Tone::Bad } else { Tone::Good });
    Some(slot(header, Some(tile.hint(Hdfs::answer_text(answer, &lang)))))
}
