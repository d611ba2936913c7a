//! The picture of GlusterFS: the mounts, above replica sets whose bricks show their copy of a file and whom they blame.

mod file;
mod mounts;
mod sets;

use file::Set;
use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Fill, Label, Part, Picture, Symbol, Text};
use lamplight_scene::{say, word};

use crate::protocol::gluster::transaction::Transaction;
use crate::protocol::gluster::{Gluster, Role};
use crate::scene::parts::{broken_rule, comma, numbers, spaced};

type Moment<'a> = lamplight_scene::moment::Moment<'a, Gluster>;

const HEALER_WIDTH: u16 = 120;

pub(super) fn picture(moment: &Moment) -> Picture {
    let (options, lang) = (moment.options(), moment.lang);
    let sets: Vec<_> =
        (0..options.sets(moment.cluster.setup().nodes)).map(|set| Set::of(moment, set)).collect();
    let healer = mounts::healer(moment);
    // A margin as wide as the healer centers the mounts above the bricks.
    let margin = (options.mounts <= 2).then(|| Block::from(Part::Space).width(HEALER_WIDTH));
    let wide_top = margin.into_iter().chain(mounts::wide(moment, &sets)).chain([healer.width(HEALER_WIDTH)]);
    let stage = Block::either(
        Block::column(vec![spaced(wide_top), sets::wide(moment, &sets)]).gaps(0, 36),
        Block::column(vec![mounts::narrow(moment, &sets), sets::narrow(moment, &sets)])
            .gaps(0, if sets.len() == 1 { 32 } else { 8 }),
    );
    let mut column = vec![stage, Text::new(quorum(moment)).centered().block().secondary()];
    column.extend(broken_rule::<Gluster>(&options.break_rules, lang));
    let blame = word!(lang, "= says who is behind", "即称对方错过写入");
    // The bricks of a single set have room to say this themselves on a wide stage.
    let blame = Label::or(if sets.len() == 1 { "" } else { blame }, blame);
    Picture::new(Block::column(column).gaps(0, 4))
        .explain(
            Symbol::Tile(Fill::Filled, Tone::Good),
            label!(lang, "a brick's copy of the file", "brick 上的文件副本", "copy of the file", "文件副本"),
        )
        .explain(
            Symbol::Tile(Fill::Outlined, Tone::Good),
            label!(
                lang,
                "dirty: a write is unfinished",
                "脏：有写入未完成",
                "write unfinished",
                "写入未完成"
            ),
        )
        .explain(Symbol::Tile(Fill::Filled, Tone::Bad), word!(lang, "outdated or blamed", "过时或待修复"))
        .explain(Symbol::Sample(say!(lang, "blames", "标记")), blame)
}

/// The system, and what it requires of a write.
fn quorum(moment: &Moment) -> Label {
    let (options, lang) = (moment.options(), moment.lang);
    let (rule, brief) = match (options.quorum, options.replica) {
        (false, _) => (
            word!(
                lang,
                "Quorum is off: one brick can accept a write",
                "法定人数已关闭：单个 brick 即可接受写入"
            ),
            word!(lang, "one brick alone can accept a write", "单个 brick 即可接受写入"),
        ),
        (true, 2) => (
            word!(lang, "A write needs the first brick of its set", "写入需要副本集的第一个 brick"),
            word!(lang, "a write needs its set's first brick", "写入需要副本集的第一个 brick"),
        ),
        _ if options.arbiter => (
            word!(lang, "The arbiter stores no file data", "仲裁 brick 不存储文件数据"),
            word!(lang, "the arbiter stores no file data", "仲裁 brick 不存储文件数据"),
        ),
        _ => (
            word!(lang, "A write needs 2 of its set's 3 bricks", "写入需要副本集 3 个 brick 中的 2 个"),
            word!(lang, "a write needs 2 of 3 bricks", "写入需要 3 个 brick 中的 2 个"),
        ),
    };
    label!(
        lang,
        "A GlusterFS mount is a machine that uses the files. {rule}",
        "GlusterFS 的挂载点是使用文件的机器。{rule}",
        "GlusterFS: {brief}",
        "GlusterFS：{brief}"
    )
}

/// Bricks by their numbers, from 1.
fn bricks(moment: &Moment, bricks: NodeSet) -> String {
    numbers(bricks.iter(), moment.options().mounts + 1, comma(moment.lang))
}

/// What a running mount or self-heal daemon is doing.
fn transaction<'a>(moment: &'a Moment, node: NodeId) -> Option<&'a Transaction> {
    match &moment.cluster.node(node)?.0 {
        Role::Mount(mount) => mount.transaction.as_ref(),
        Role::Healer(healer) => healer.transaction.as_ref(),
        Role::Brick(_) | Role::Lost => None,
    }
}
