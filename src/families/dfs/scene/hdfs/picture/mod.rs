//! The picture of HDFS: the writers and the NameNode, above racks of DataNodes with their replicas.

mod blocks;
mod name_node;
mod racks;
mod writers;

use blocks::Blocks;
use lamplight_protocol::NodeId;
use lamplight_scene::lang::plural;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Fill, Label, Picture, Symbol};
use lamplight_scene::{Portray, say, word};

use crate::protocol::hdfs::Hdfs;
use crate::scene::parts::{Note, broken_rule, inset, numbers, spaced};

type Moment<'a> = lamplight_scene::moment::Moment<'a, Hdfs>;

pub(super) fn picture(moment: &Moment) -> Picture {
    let (lang, blocks) = (moment.lang, Blocks::of(moment));
    let (writers, name_node) = (writers::cards(moment), name_node::card(moment, &blocks));
    let narrow_top = match writers.as_slice() {
        [writer] => Block::row(vec![writer.clone(), name_node.clone()]),
        _ => Block::row(vec![writers::summary(moment), name_node.clone()]),
    };
    let wide_writers = if writers.len() > 2 { vec![writers::summary(moment)] } else { writers };
    let weight = wide_writers.len() as u8 * 2;
    let wide_writers = wide_writers.into_iter().map(|writer| writer.weight(weight));
    let is_single = wide_writers.len() == 1;
    let wide_top = spaced(wide_writers.chain([name_node.weight(weight + 1)]));
    let wide_top = if is_single { inset(wide_top, 8) } else { wide_top };
    let stage = Block::either(
        Block::column(vec![wide_top, racks::wide(moment, &blocks)]).gaps(0, 40),
        Block::column(vec![narrow_top.gaps(8, 0), racks::narrow(moment, &blocks)]).gaps(0, 10),
    );
    let mut column = vec![stage, verdict(moment, &blocks).text().bold().centered().block()];
    column.extend(broken_rule::<Hdfs>(&moment.options().break_rules, lang));
    let mut picture = Picture::new(Block::column(column).gaps(0, 4));
    let pipeline = if racks::has_wide_cards(moment) { Hdfs::pipeline(moment.cluster) } else { Vec::new() };
    for (from, to) in pipeline.iter().zip(pipeline.iter().skip(1)) {
        picture = picture.link(*from, [*to]);
    }
    picture
        .explain(
            Symbol::Sample("b1".to_owned()),
            label!(lang, "a block of a file", "文件的一个块", "HDFS block", "HDFS 块"),
        )
        .explain(
            Symbol::Tile(Fill::Outlined, Tone::Good),
            label!(lang, "byte not yet acknowledged", "尚未确认的字节", "not acknowledged", "未确认"),
        )
        .explain(Symbol::Tile(Fill::Filled, Tone::Good), word!(lang, "acknowledged", "已确认"))
        .explain(
            Symbol::Tile(Fill::Filled, Tone::Member),
            label!(lang, "finalized: block closed", "已定稿：块已关闭", "finalized", "已定稿"),
        )
        .explain(
            Symbol::Tile(Fill::Filled, Tone::Bad),
            label!(lang, "stale, corrupt or missing", "过时、损坏或缺失", "bad or missing", "有误或缺失"),
        )
        .explain(Symbol::Disk, word!(lang, "on disk", "已落盘"))
}

/// DataNodes by their numbers, from 1.
fn data_nodes(moment: &Moment, nodes: impl IntoIterator<Item = NodeId>, separator: &str) -> String {
    numbers(nodes, moment.options().writers + 1, separator)
}

/// The worst thing that is true now. If nothing is wrong, what has been repaired.
fn verdict(moment: &Moment, blocks: &Blocks) -> Note {
    let (monitor, lang) = (moment.cluster.monitor(), moment.lang);
    let (lost, s) = (monitor.lost(), plural(monitor.lost()));
    let is_short = |block: &blocks::Shown| {
        blocks::replicas(moment, block.id).iter().any(|replica| block.lacks(replica) > 0)
    };
    if lost > 0 {
        let text = say!(lang, "{lost} acknowledged byte{s} lost", "丢失了 {lost} 个已确认的字节");
        if monitor.lost_unsynced() < lost {
            return Note::new(text, Tone::Bad);
        }
        let label = if monitor.has_crash_loss() {
            label!(
                lang,
                "{text} in a crash: written to memory (hflush), not to disk",
                "崩溃导致{text}：hflush 只写入内存，不落盘",
                "A crash lost {lost} acknowledged byte{s}",
                "崩溃丢失了 {lost} 个已确认的字节"
            )
        } else {
            label!(
                lang,
                "{text}: written with hflush, which does not sync to disk",
                "{text}：它们由 hflush 写入，而 hflush 不落盘",
                "{text}",
                "{text}"
            )
        };
        return Note::new(label, Tone::Bad);
    }
    if writers::has_wrong_read(moment) {
        if let Some(source) = monitor.short_source.filter(|_| !monitor.short_readers.is_empty()) {
            let source = data_nodes(moment, [source], "");
            let label = label!(
                lang,
                "A read of the file went to DataNode {source}, and missed acknowledged bytes",
                "读取发往 DataNode {source}，却少了已确认的字节",
                "DataNode {source} returned too few bytes",
                "从 DataNode {source} 读到的字节不全"
            );
            return Note::new(label, Tone::Bad);
        }
        return Note::new(word!(lang, "A read returned wrong data", "读取返回了错误的数据"), Tone::Bad);
    }
    if blocks.shown.iter().any(is_short) {
        return Note::new(
            word!(lang, "A replica lacks acknowledged bytes", "有副本缺少已确认的字节"),
            Tone::Bad,
        );
    }
    if blocks.shown.iter().any(|block| block.holders == Some(0)) && !blocks.is_in_safe_mode {
        let text = word!(lang, "A block has no usable replica", "有数据块没有可用的副本");
        return Note::new(text, Tone::Bad);
    }
    let repairs = [
        (monitor.checksum_errors, word!(lang, "checksum errors caught", "发现校验和错误")),
        (monitor.pipeline_recoveries, word!(lang, "pipeline repairs", "流水线恢复")),
        (monitor.block_recoveries, word!(lang, "block recoveries", "块恢复")),
        (monitor.copies, word!(lang, "replicas re-created", "重建副本")),
    ];
    let repairs: Vec<_> = repairs
        .iter()
        .filter(|(count, _)| *count > 0)
        .map(|(count, name)| say!(lang, " · {name}: {count}", " · {name}：{count}"))
        .collect();
    let full = say!(lang, "No acknowledged byte lost{}", "已确认的字节均未丢失{}", repairs.concat());
    let short = say!(lang, "Nothing lost{}", "没有丢失{}", repairs.first().map_or("", String::as_str));
    // With a rule broken, another invariant may be violated, so this is no success.
    let is_sound = moment.options().break_rules == Default::default();
    Note::new(Label::or(full, short), if is_sound { Tone::Good } else { Tone::Plain })
}
