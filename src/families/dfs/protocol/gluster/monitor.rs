//! The invariants and the hazard, checked after every step. Without quorum, neither invariant is promised: a split brain
//! is then a hazard, and stale reads are only counted.

use lamplight_protocol::sorted::SortedMap;
use lamplight_protocol::{EffectBody, Monitor, NodeId, Observation};
use serde::Serialize;

use super::options::MOUNTS_MAX;
use super::transaction::Goal;
use super::{Answer, FileCopy, Gluster, Options, Reason, Record, Role};
use crate::protocol::Word;

/// How many acknowledged writes of each file are remembered, besides those that a brick may still have.
const WRITES_MAX: usize = 64;

/// A violated invariant.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub enum Violation {
    /// This mount read this file, and got this text, which an acknowledged write had replaced before the read began.
    StaleRead(NodeId, Word, Word),
    /// No brick is a source for this file.
    SplitBrain(Word),
}

#[derive(Clone, PartialEq, Debug, Default)]
struct History {
    /// The acknowledged writes, with the time of each acknowledgement.
    writes: Vec<(u32, u64)>,
    /// When the latest of them began. Writes that were acknowledged earlier have been replaced.
    replaced_before: u64,
    /// Each brick's last two writes. A crash can undo the newer one.
    stored: SortedMap<NodeId, [u32; 2]>,
}

impl History {
    fn on_stored(&mut self, brick: NodeId, write: u32) {
        let [newer, older] = self.stored.entry(brick).or_default();
        if *newer != write {
            *older = std::mem::replace(newer, write);
        }
    }

    fn on_acknowledged(&mut self, write: u32, began: u64, now: u64) {
        self.replaced_before = self.replaced_before.max(began);
        self.writes.insert(0, (write, now));
        let mut kept = 0;
        self.writes.retain(|(write, _)| {
            kept += 1;
            kept <= WRITES_MAX || self.stored.values().any(|writes| writes.contains(write))
        });
    }

    /// The writes that a read must not return if it begins now. The missing file counts as a write at time 0.
    fn replaced(&self) -> Vec<u32> {
        let replaced = self.writes.iter().chain(&[(0, 0)]).filter(|(_, at)| *at < self.replaced_before);
        replaced.map(|(write, _)| *write).collect()
    }
}

/// A mount's current read or write.
#[derive(Clone, PartialEq, Debug, Default)]
struct Access {
    /// When the write began.
    began: u64,
    /// The writes that had been replaced when the read began.
    replaced: Vec<u32>,
    goal: Option<Goal>,
}

/// How a mount's command ended.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Finished {
    pub(crate) file: Word,
    pub(crate) goal: Goal,
    pub(crate) answer: Answer,
    pub(crate) is_stale: bool,
}

/// Orders reads and writes, and reads the changelogs of whole replica sets. Its times count steps.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct GlusterMonitor {
    now: u64,
    files: SortedMap<Word, History>,
    mounts: [Access; MOUNTS_MAX as usize],
    /// The files that were in split brain when all their bricks were last up.
    pub(crate) split: Vec<Word>,
    /// The latest command that each mount finished.
    pub(crate) finished: SortedMap<NodeId, Finished>,
    pub(crate) split_brains: u64,
    pub(crate) stale_reads: u64,
    pub(crate) heals: u64,
    pub(crate) failures: u64,
}

impl Monitor<Gluster> for GlusterMonitor {
    type Violation = Violation;

    fn new(_: u16, _: &Options) -> Self {
        GlusterMonitor::default()
    }

    fn observe(&mut self, step: &Observation<'_, Gluster>) -> Option<Violation> {
        self.now += 1;
        let mut found = None;
        for effect in step.effects {
            match (effect.why, &effect.body, self.mounts.get_mut(step.node.index())) {
                (Reason::Locks(..), _, Some(access)) => access.began = self.now,
                (Reason::LooksUp(file, _), EffectBody::SetTimer { .. }, Some(access)) => {
                    access.replaced = self.files.get(&file).map(History::replaced).unwrap_or_default();
                }
                (Reason::Written { file, write, .. }, EffectBody::Reply { .. }, Some(access)) => {
                    self.files.entry(file).or_default().on_acknowledged(write, access.began, self.now);
                }
                (Reason::Returns(file, content), EffectBody::Reply { .. }, Some(access))
                    if access.replaced.contains(&content.write) =>
                {
                    self.stale_reads += 1;
                    found = Some(Violation::StaleRead(step.node, file, content.text));
                }
                (Reason::Fails(..), EffectBody::Reply { .. }, _) => self.failures += 1,
                (Reason::Healed(_), EffectBody::CancelTimer { .. }, _) => self.heals += 1,
                (_, EffectBody::Append { record: Record::File(file, copy) }, _) => {
                    self.files.entry(*file).or_default().on_stored(step.node, copy.content.write);
                    found = found.or(self.check(*file, step))
                }
                (Reason::Starts, ..) => {
                    for (file, copy) in step.subject().into_iter().flat_map(Gluster::files) {
                        self.files.entry(file).or_default().on_stored(step.node, copy.content.write);
                    }
                    // A brick also completes the set of a file that it has never stored.
                    for file in Vec::from_iter(self.files.keys().copied()) {
                        found = found.or(self.check(file, step));
                    }
                }
                _ => {}
            }
        }
        self.observe_mount(step, matches!(found, Some(Violation::StaleRead(..))));
        found.filter(|_| step.options.quorum)
    }
}

impl GlusterMonitor {
    /// Whether an acknowledged write has replaced the contents of this copy.
    #[cfg(feature = "scene")]
    pub(crate) fn is_replaced(&self, file: Word, copy: &FileCopy) -> bool {
        self.files.get(&file).is_some_and(|history| history.replaced().contains(&copy.content.write))
    }

    fn observe_mount(&mut self, step: &Observation<'_, Gluster>, is_stale: bool) {
        let Some(Gluster(Role::Mount(mount))) = step.subject() else { return };
        let Some(access) = self.mounts.get_mut(step.node.index()) else { return };
        for effect in step.effects {
            if let Reason::Written { file, .. } | Reason::Returns(file, _) | Reason::Fails(file, _) =
                effect.why
                && let (&EffectBody::Reply { answer, .. }, Some(goal)) = (&effect.body, access.goal)
            {
                self.finished.insert(step.node, Finished { file, goal, answer, is_stale });
            }
        }
        access.goal = mount.transaction.as_ref().map(|transaction| transaction.goal);
    }

    fn check(&mut self, file: Word, step: &Observation<'_, Gluster>) -> Option<Violation> {
        let copy = |brick: NodeId| Some((brick, step.nodes.get(brick.index())?.as_ref()?.copy(file)?));
        let set = step.options.set_of(file, step.nodes.len() as u16);
        let view: Vec<(NodeId, FileCopy)> = set.iter().map(copy).collect::<Option<_>>()?;
        if has_source(&view, step.options) {
            self.split.retain(|other| *other != file);
        } else if !self.split.contains(&file) {
            self.split.push(file);
            self.split_brains += 1;
            return Some(Violation::SplitBrain(file));
        }
        None
    }
}

/// Whether a whole set has a data brick with no accuser or, under a quorum of three, only one. This repeats the mounts' rule
/// instead of calling it, so that a mistake there cannot hide a split brain.
fn has_source(set: &[(NodeId, FileCopy)], options: &Options) -> bool {
    let tolerated = usize::from(options.quorum && set.len() == 3);
    let data_bricks = if options.arbiter { 2 } else { set.len() };
    (0..data_bricks).any(|place| {
        let others = set.iter().enumerate().filter(|(other, _)| *other != place);
        others.filter(|(_, (_, copy))| copy.pending.get(place).is_some_and(|count| *count > 0)).count()
            <= tolerated
    })
}
