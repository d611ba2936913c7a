//! The picture of HDFS: the writers, the NameNode, and racks of DataNodes with their replicas.

mod blocks;
mod headline;
mod name_node;
mod racks;
mod writers;

use blocks::Blocks;
use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Fill, Label, Picture, Symbol};
use lamplight_scene::{Portray, word};
use lamplight_sim::{Address, Cluster};
use racks::Racks;

use crate::protocol::hdfs::{BlockId, Hdfs};
use crate::scene::parts::spaced;

type Moment<'a> = lamplight_scene::moment::Moment<'a, Hdfs>;

pub(super) fn picture(moment: &Moment) -> Picture {
    let lang = moment.lang;
    let blocks = Blocks::of(moment);
    let racks = Racks::of(moment, &blocks);
    let mut top = writers::cards(moment);
    top.insert(top.len().min(1), name_node::card(moment, &blocks));
    let wide = match top.as_slice() {
        // The pipeline runs from left to right, and calls to the NameNode pass between the two rows.
        [writer, name_node] if racks.are_two_pairs() => {
            spaced([vec![writer.clone()], racks.upright(150), vec![name_node.clone()]].concat()).gaps(45, 0)
        }
        _ => Block::column(vec![Block::row(top.clone()).gaps(220, 0), racks.wide()]).gaps(0, 100),
    };
    let gap = if top.len() == 2 { 8 } else { 0 };
    let narrow = Block::column(vec![spaced(top).gaps(gap, 0), racks.narrow()]).gaps(0, 44);
    let (text, tone) = headline::headline(moment, &blocks);
    let mut picture = Picture::new(Block::either(wide, narrow)).headline(text, tone, Hdfs::primer(lang));
    if moment.shows("pipeline") && racks.have_cards() {
        let pipeline = pipeline(moment.cluster);
        picture.links.extend(pipeline.iter().copied().zip(pipeline.iter().copied().skip(1)));
    }
    picture = picture
        .explain(Symbol::Tile(Fill::Outlined, Tone::Good), word!(lang, "pending", "未确认"))
        .explain(Symbol::Tile(Fill::Filled, Tone::Good), word!(lang, "acknowledged", "已确认"))
        .explain(Symbol::Tile(Fill::Filled, Tone::Member), word!(lang, "finalized", "已定稿"))
        .explain(Symbol::Tile(Fill::Filled, Tone::Bad), word!(lang, "bad", "有误"));
    if moment.shows("disk") {
        picture.explain(Symbol::Disk, word!(lang, "on disk", "已落盘"))
    } else {
        picture
    }
}

fn stamped(moment: &Moment, id: BlockId, stamp: u32) -> Label {
    if !moment.shows("stamps") {
        return id.to_string().into();
    }
    label!(moment.lang, "{id} stamp {stamp}", "{id} 世代戳 {stamp}", "{id}", "{id}")
}

/// A DataNode's number, from 1.
fn data_node_number(moment: &Moment, node: NodeId) -> String {
    node.0.saturating_sub(moment.options().writers).to_string()
}

/// The pipeline of the writer with the newest stamp.
fn pipeline(cluster: &Cluster<Hdfs>) -> Vec<Address> {
    let streams = (0..)
        .map(NodeId)
        .zip(cluster.nodes())
        .filter_map(|(id, node)| Some((id, super::facts::stream(node.as_ref()?)?)));
    let open = streams.filter(|(_, stream)| !stream.pipeline.is_empty());
    let newest = open.max_by_key(|(_, stream)| stream.last.map(|block| block.stamp));
    newest
        .map(|(id, stream)| [id].iter().chain(&stream.pipeline).copied().map(Address::Node).collect())
        .unwrap_or_default()
}
