//! The file that the picture shows for a replica set, and what its changelogs say together.

use lamplight_protocol::sorted::SortedSet;
use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::model::Tone;
use lamplight_scene::word;

use super::{Moment, transaction};
use crate::protocol::Word;
use crate::protocol::gluster::changelog::sources;
use crate::protocol::gluster::{FileCopy, Gluster};
use crate::scene::gluster::grid::blamed;
use crate::scene::parts::Note;

/// In the order of how much a file deserves to be shown.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Health {
    Equal,
    Dirty,
    Blamed,
    /// The copies differ, and no changelog says so.
    Diverged,
    Split,
}

pub(super) struct File {
    pub(super) name: Word,
    /// A crashed brick has what its disk holds, and one whose disk is lost has nothing.
    copies: Vec<(NodeId, FileCopy)>,
    pub(super) sources: NodeSet,
    health: Health,
}

pub(super) struct Set {
    pub(super) number: u16,
    pub(super) bricks: NodeSet,
    pub(super) file: Option<File>,
    pub(super) files: usize,
}

impl Set {
    pub(super) fn of(moment: &Moment, number: u16) -> Set {
        let bricks = moment.options().set(number);
        let mut names = SortedSet::new();
        for (name, _) in bricks.iter().filter_map(|brick| moment.state(brick)).flat_map(Gluster::files) {
            names.insert(name);
        }
        let active = moment.node_ids().filter_map(|node| transaction(moment, node)).map(|active| active.file);
        for name in
            active.filter(|name| moment.options().set_of(*name, moment.cluster.setup().nodes) == bricks)
        {
            names.insert(name);
        }
        let file = names.iter().map(|name| File::new(moment, *name, bricks)).max_by_key(|file| file.health);
        Set { number, bricks, file, files: names.len() }
    }

    /// A longer verdict with the cause, for a volume whose only set has the whole width.
    pub(super) fn explanation(&self, moment: &Moment) -> Option<Note> {
        let (lang, options) = (moment.lang, moment.options());
        let file = self.file.as_ref().filter(|_| options.sets(moment.cluster.setup().nodes) == 1)?;
        if file.health == Health::Split {
            let label = label!(
                lang,
                "Split brain: each brick missed a write that another accepted, so self-heal has no copy to trust",
                "脑裂：每个 brick 都错过了别的 brick 接受的写入，因此自愈没有可信的副本可用",
                "Split brain: each copy missed a write",
                "脑裂：每个副本都错过了写入"
            );
            return Some(Note::new(label, Tone::Bad));
        }
        let is_up = |brick| moment.cluster.node(brick).is_some();
        let is_vetoed = |brick| file.accusers(moment, brick).iter().any(|other| options.is_arbiter(other));
        let is_guarded = options.quorum
            && options.break_rules == Default::default()
            && !file.sources.is_empty()
            && !file.sources.iter().any(is_up)
            && self.bricks.iter().any(|brick| is_up(brick) && is_vetoed(brick));
        let label = label!(
            lang,
            "The trusted copy (the source) is down. Even with a quorum, writes are refused: that prevents a split brain",
            "可信的副本（源）已宕机。即使达到法定人数也拒绝写入，以防止脑裂",
            "Safe: no writes without a trusted copy",
            "安全：没有可信副本就拒绝写入"
        );
        is_guarded.then(|| Note::new(label, Tone::Plain))
    }

    pub(super) fn verdict(&self, moment: &Moment) -> Note {
        let lang = moment.lang;
        let Some(file) = &self.file else {
            return Note::new(word!(lang, "no files", "没有文件"), Tone::Plain);
        };
        let heals = moment.cluster.monitor().heals;
        let (label, tone) = match file.health {
            Health::Split => (
                label!(
                    lang,
                    "Split brain: every copy is blamed",
                    "脑裂：每个副本都待修复",
                    "split brain",
                    "脑裂"
                ),
                Tone::Bad,
            ),
            Health::Diverged => (
                label!(
                    lang,
                    "Copies differ, but no brick is blamed",
                    "副本不一致，却无待修复标记",
                    "copies differ",
                    "副本不一致"
                ),
                Tone::Bad,
            ),
            Health::Blamed if file.sources.iter().all(|brick| moment.cluster.node(brick).is_none()) => (
                label!(
                    lang,
                    "No trusted copy is on a running brick",
                    "运行中的 brick 上没有可信的副本",
                    "no trusted copy up",
                    "无可用的可信副本"
                ),
                Tone::Bad,
            ),
            Health::Blamed => (
                label!(
                    lang,
                    "Needs healing from a trusted copy",
                    "需要用可信的副本修复",
                    "needs healing",
                    "需要修复"
                ),
                Tone::Plain,
            ),
            Health::Dirty => (
                label!(lang, "A write is unfinished", "有写入未完成", "unfinished", "写入未完成"),
                Tone::Plain,
            ),
            Health::Equal if file.copies.iter().all(|(_, copy)| copy.content.text.bytes().is_empty()) => {
                (label!(lang, "No copy yet", "还没有副本", "no copy yet", "尚无副本"), Tone::Plain)
            }
            Health::Equal if heals > 0 => (
                label!(
                    lang,
                    "The copies agree (heals in the volume: {heals})",
                    "各副本一致（全卷已修复 {heals} 次）",
                    "copies agree",
                    "副本一致"
                ),
                Tone::Good,
            ),
            Health::Equal => {
                (label!(lang, "The copies agree", "各副本一致", "copies agree", "副本一致"), Tone::Good)
            }
        };
        Note::new(label, tone)
    }
}

impl File {
    fn new(moment: &Moment, name: Word, set: NodeSet) -> File {
        let options = moment.options();
        let copies: Vec<_> =
            set.iter().filter_map(|brick| Some((brick, moment.state(brick)?.copy(name)?))).collect();
        let sources = sources(&copies, options);
        let data = copies.iter().filter(|(brick, _)| !options.is_arbiter(*brick));
        let texts: Vec<_> = data.map(|(_, copy)| copy.content.text).collect();
        let health = if sources.is_empty() && copies.len() == usize::from(options.replica) {
            Health::Split
        } else if copies.iter().any(|(brick, copy)| !blamed(*brick, copy, options).is_empty()) {
            Health::Blamed
        } else if copies.iter().any(|(_, copy)| copy.dirty > 0) {
            Health::Dirty
        } else if texts.iter().any(|text| Some(text) != texts.first()) {
            Health::Diverged
        } else {
            Health::Equal
        };
        File { name, copies, sources, health }
    }

    pub(super) fn copy(&self, brick: NodeId) -> Option<&FileCopy> {
        self.copies.iter().find(|(other, _)| *other == brick).map(|(_, copy)| copy)
    }

    pub(super) fn accusers(&self, moment: &Moment, brick: NodeId) -> NodeSet {
        let accusers = self
            .copies
            .iter()
            .filter(|(other, copy)| *other != brick && copy.blames(brick, moment.options()));
        accusers.map(|(other, _)| *other).collect()
    }
}
