//! The latest faults and recoveries before the cursor. A picture lists them, because the present does not show its causes.

mod quality;
mod text;

use self::quality::Quality;
use super::detail::Detail;
use super::names::Names;
use super::picture::Label;
use super::portray::Portray;
use crate::protocol::NodeId;
use crate::sim::cluster::kind_code;
use crate::sim::recording::StepInfo;
use crate::sim::{Address, DiskOptions, Happening, Intervention, LinkOptions, Recording, Unsynced};

/// How many moments with a fault are listed. Each may cost a replay from a keyframe, once.
const MOMENTS_MAX: usize = 5;
/// How often a frame looks further back because the moments that it replayed had no fault, such as delays by chaos.
const ROUNDS_MAX: usize = 8;

/// A fault or a recovery.
#[derive(Clone, PartialEq, Eq, Debug)]
enum Fault {
    Node(NodeId, Change),
    Partition(Vec<Vec<NodeId>>),
    Cut { from: Address, to: Address, both_ways: bool },
    Mend { from: Address, to: Address },
    Heal,
    Drop,
    Network(Quality),
    Link { from: Address, to: Address, quality: Quality },
    Disks(Quality),
}

/// What happened to one node.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Change {
    Crash,
    /// A crash that loses all unsynced writes.
    PowerLoss,
    Restart,
    Pause,
    Resume,
    LoseDisk,
    CorruptTail,
    Clock,
    Disk(Quality),
}

/// The scenario's own settings.
#[derive(Clone, Copy)]
struct Usual {
    nodes: u16,
    network: LinkOptions,
    disk: DiskOptions,
}

impl Fault {
    fn of<C, O>(act: &Intervention<C, O>, Usual { nodes, network, disk }: Usual) -> Option<Fault> {
        use Intervention as I;
        Some(match *act {
            I::Crash { node, unsynced: Unsynced::Lost, .. } => Fault::Node(node, Change::PowerLoss),
            I::Crash { node, .. } => Fault::Node(node, Change::Crash),
            I::Restart { node } => Fault::Node(node, Change::Restart),
            I::Pause { node } => Fault::Node(node, Change::Pause),
            I::Resume { node } => Fault::Node(node, Change::Resume),
            I::LoseDisk { node } => Fault::Node(node, Change::LoseDisk),
            I::CorruptTail { node } => Fault::Node(node, Change::CorruptTail),
            I::Clock { node, .. } => Fault::Node(node, Change::Clock),
            I::Disk { node: Some(node), options } => {
                Fault::Node(node, Change::Disk(Quality::of_disk(options, disk)))
            }
            I::Disk { node: None, options } => Fault::Disks(Quality::of_disk(options, disk)),
            I::Partition { ref groups } => return Fault::partition(groups, nodes),
            I::Cut { from, to, both_ways } => Fault::Cut { from, to, both_ways },
            I::Mend { from, to } => Fault::Mend { from, to },
            I::Heal => Fault::Heal,
            I::Drop { .. } => Fault::Drop,
            I::Network { options } => Fault::Network(Quality::of_link(options, network)),
            I::Link { from, to, options } => {
                Fault::Link { from, to, quality: Quality::of_link(options.unwrap_or(network), network) }
            }
            _ => return None,
        })
    }

    fn partition(groups: &[Vec<NodeId>], nodes: u16) -> Option<Fault> {
        let mut groups: Vec<_> = groups.iter().filter(|group| !group.is_empty()).cloned().collect();
        // The nodes that are in no group form one more. A single group reads as "isolated", which implies them.
        let others: Vec<_> =
            (0..nodes).map(NodeId).filter(|node| !groups.iter().any(|group| group.contains(node))).collect();
        if groups.len() > 1 && !others.is_empty() {
            groups.push(others);
        }
        (!groups.is_empty()).then_some(Fault::Partition(groups))
    }
}

/// A step that may be a fault.
#[derive(Debug)]
struct Entry {
    index: u32,
    time_us: u64,
    /// A recording keeps only what a person did. What a script or chaos did is `None` until the step has been run again.
    fault: Option<Fault>,
}

/// The faults of one branch. Each step is looked at once, so a frame costs the same however long the run is.
#[derive(Debug, Default)]
pub(crate) struct FaultLog {
    branch: usize,
    /// How many steps have been looked at.
    scanned: u32,
    entries: Vec<Entry>,
}

impl FaultLog {
    /// The latest faults before the cursor, oldest first.
    pub(crate) fn labels<P: Portray>(
        &mut self,
        recording: &Recording<P>,
        branch: usize,
        cursor: u32,
        names: &dyn Names,
    ) -> Vec<Label> {
        let setup = recording.head().setup();
        let usual = Usual { nodes: setup.nodes, network: setup.network, disk: setup.disk };
        let by_person = |index| recording.interventions().get(&index).map(|act| Fault::of(act, usual));
        self.scan(branch, cursor, &|index| recording.info(index), &by_person);
        for _ in 0..ROUNDS_MAX {
            let unknown = self.unknown(cursor);
            if unknown.is_empty() {
                break;
            }
            for detail in Detail::of_all(recording, &unknown) {
                let fault = match &detail.happening {
                    // A link that is slow from the start belongs to the deployment.
                    Happening::Intervention { act: Intervention::Link { .. }, .. } if detail.time_us == 0 => {
                        None
                    }
                    Happening::Intervention { act, .. } => Fault::of(act, usual),
                    _ => None,
                };
                self.learn(detail.index, fault);
            }
        }
        self.text(cursor, names)
    }

    fn scan(
        &mut self,
        branch: usize,
        cursor: u32,
        info: &dyn Fn(u32) -> Option<StepInfo>,
        by_person: &dyn Fn(u32) -> Option<Option<Fault>>,
    ) {
        if self.branch != branch {
            *self = FaultLog { branch, ..FaultLog::default() };
        }
        for StepInfo { index, time_us, party, kind, .. } in (self.scanned..cursor).filter_map(info) {
            let is_command = matches!(party, Some(Address::Client(_)));
            if is_command || !(kind_code::CRASH..=kind_code::INTERVENTION).contains(&kind) {
                continue;
            }
            match by_person(index) {
                Some(None) => {}
                fault => self.entries.push(Entry { index, time_us, fault: fault.flatten() }),
            }
        }
        self.scanned = self.scanned.max(cursor);
    }

    /// The entries of each of the last moments before the cursor, oldest first.
    fn moments(&self, cursor: u32) -> Vec<&[Entry]> {
        let end = self.entries.partition_point(|entry| entry.index < cursor);
        let past = self.entries.get(..end).unwrap_or_default();
        let mut moments: Vec<_> =
            past.chunk_by(|one, next| one.time_us == next.time_us).rev().take(MOMENTS_MAX).collect();
        moments.reverse();
        moments
    }

    fn unknown(&self, cursor: u32) -> Vec<u32> {
        let entries = self.moments(cursor).into_iter().flatten();
        entries.filter(|entry| entry.fault.is_none()).map(|entry| entry.index).collect()
    }

    fn learn(&mut self, index: u32, fault: Option<Fault>) {
        let Ok(position) = self.entries.binary_search_by_key(&index, |entry| entry.index) else { return };
        match self.entries.get_mut(position) {
            Some(entry) if fault.is_some() => entry.fault = fault,
            _ => drop(self.entries.remove(position)),
        }
    }

    fn text(&self, cursor: u32, names: &dyn Names) -> Vec<Label> {
        let (mut labels, moments) = (Vec::new(), self.moments(cursor));
        for moment in &moments {
            let time_us = moment.first().map_or(0, |entry| entry.time_us);
            let faults: Vec<&Fault> = moment.iter().filter_map(|entry| entry.fault.as_ref()).collect();
            labels.extend(text::labels(time_us, &faults, names));
        }
        let oldest = moments.first().and_then(|moment| moment.first());
        let has_older =
            oldest.zip(self.entries.first()).is_some_and(|(oldest, first)| first.index < oldest.index);
        let latest = labels.split_off(labels.len().saturating_sub(MOMENTS_MAX));
        let is_cut = !latest.is_empty() && (has_older || !labels.is_empty());
        is_cut.then(|| "…".into()).into_iter().chain(latest).collect()
    }
}
