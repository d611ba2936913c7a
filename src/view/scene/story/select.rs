//! Chooses the steps and messages that matter.
//!
//! Each anchor is followed back along its recorded causes, and messages are taken nearest first until the diagram is full.

use lamplight_draw::sort::CompactSort;

use super::anchors::{self, Anchor, Goals};
use super::log::{Fault, Log, Record, Trigger};
use super::relations::{causes, is_telling};
use crate::sim::step::Loss;
use crate::sorted::SortedMap;

/// How many messages a story shows, and how many if the reader asks for all.
const MESSAGES_MAX: usize = 20;
const ALL_MESSAGES_MAX: usize = 400;
const LOST_SIBLINGS_MAX: usize = 3;

/// How much a step's sentence is needed. A passage tells its most needed ones.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub(super) enum Need {
    #[default]
    None,
    Link,
    Landmark,
    Client,
    Always,
}

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Pick {
    /// Whether the message that arrives in it is drawn.
    pub has_arrow: bool,
    pub need: Need,
}

#[derive(Default)]
pub(super) struct Selection {
    /// By step index.
    pub picks: SortedMap<u32, Pick>,
    /// The lost messages that are drawn, each with the step after which it is.
    pub losses: Vec<(u32, Loss)>,
    /// The steps at which a broken rule is shown to act.
    pub rule_steps: Vec<u32>,
}

impl Selection {
    pub(super) fn messages(&self) -> usize {
        self.picks.iter().filter(|(_, pick)| pick.has_arrow).count() + self.losses.len()
    }

    fn mark(&mut self, index: u32, need: Need, has_arrow: bool) {
        let old = self.picks.get(&index).copied().unwrap_or_default();
        self.picks.insert(index, Pick { has_arrow: old.has_arrow || has_arrow, need: old.need.max(need) });
    }
}

/// `topic` has the steps that concern the same things as the failure or the broken rule.
pub(super) fn select(
    log: &Log,
    goals: &Goals,
    rule_steps: Vec<u32>,
    topic: &[u32],
    shows_all: bool,
) -> Selection {
    let mut selection = Selection { rule_steps, ..Selection::default() };
    let anchors = match log.is_busy {
        true => anchors::under_load(log, goals),
        false => anchors::find(log, goals, topic, &mut selection),
    };
    follow_causes(log, &anchors, &mut selection);
    add_requests(log, &mut selection);
    add_short_run(log, &mut selection);
    add_lost_siblings(log, goals, &mut selection);
    if shows_all {
        add_all_messages(log, &mut selection);
    }
    selection
}

fn follow_causes(log: &Log, anchors: &[Anchor], selection: &mut Selection) {
    let mut arrows: Vec<(u8, u32)> = Vec::new();
    for anchor in anchors {
        selection.mark(anchor.index, anchor.need, false);
        let chain = causes(log, anchor.index).take_while(|record| {
            let is_heartbeat = record.trigger == Trigger::Message { is_heartbeat: true };
            let continues = record.is_arrival()
                || record.trigger == Trigger::Synced
                || log.is_busy && record.trigger == Trigger::Timer;
            continues && (record.index == anchor.index || !is_heartbeat || record.is_internal)
        });
        let arrivals =
            chain.filter(|record| record.is_drawable()).take(usize::from(anchor.messages_max) * log.detail());
        arrows.extend((anchor.rank..).step_by(2).zip(arrivals.map(|record| record.index)));
    }
    // Among equals, the later message is nearer to the failure.
    arrows.compact_sort_by_key(|(rank, index)| (*rank, u32::MAX - index));
    for (_, index) in arrows {
        if selection.messages() >= MESSAGES_MAX * log.detail() {
            return;
        }
        selection.mark(index, Need::None, true);
        // The sender's step says why the message was sent. After an fsync, the step before it does.
        let senders = causes(log, index).skip(1).take(2);
        for sender in senders {
            let need = match sender.trigger {
                Trigger::Send => Need::Client,
                _ if is_telling(sender) => Need::Link,
                _ => Need::None,
            };
            selection.mark(sender.index, need, false);
            if sender.trigger != Trigger::Synced {
                break;
            }
        }
    }
}

/// A client's request that is told is also drawn, while there is room.
fn add_requests(log: &Log, selection: &mut Selection) {
    for request in log.records.iter().rev().filter(|record| record.trigger == Trigger::Request) {
        let send = request.cause.and_then(|cause| selection.picks.get(&cause));
        if send.is_some_and(|pick| pick.need > Need::None)
            && selection.messages() < MESSAGES_MAX * log.detail() + 2
        {
            selection.mark(request.index, Need::None, true);
        }
    }
}

/// In a run that has been shrunk this far, little is left that does not matter.
fn add_short_run(log: &Log, selection: &mut Selection) {
    let is_needed = |it: &&Record| it.is_drawable() && it.trigger != Trigger::Message { is_heartbeat: true };
    let is_drawn = |it: &&Record| selection.picks.get(&it.index).is_some_and(|pick| pick.has_arrow);
    let missing: Vec<&Record> = log
        .records
        .iter()
        .filter(is_needed)
        .filter(|it| !is_drawn(it))
        .take(MESSAGES_MAX * log.detail() + 1)
        .collect();
    if selection.messages() + missing.len() <= MESSAGES_MAX * log.detail() {
        for record in missing {
            selection.mark(record.index, if is_telling(record) { Need::Link } else { Need::None }, true);
        }
    }
}

/// A step that is told also shows which of its messages never arrived, while there is room.
fn add_lost_siblings(log: &Log, goals: &Goals, selection: &mut Selection) {
    let most = (selection.messages() + LOST_SIBLINGS_MAX * log.detail()).min(MESSAGES_MAX * log.detail() + 2);
    let start = selection.picks.iter().next().filter(|_| log.is_busy).map_or(0, |(index, _)| *index);
    let mut losses = Vec::from_iter(log.losses.iter().rev());
    // Under load, most losses concern other values than the evidence does.
    if log.is_busy && !goals.evidence.is_empty() {
        let responder = causes(log, goals.end).nth(1).and_then(|it| it.party);
        losses.retain(|(loss, _)| goals.evidence.contains(&loss.cause));
        let nearest = losses.iter().position(|(loss, _)| Some(loss.to) == responder);
        losses.rotate_left(nearest.unwrap_or(0));
    }
    for (loss, is_routine) in losses {
        let is_told = selection.picks.get(&loss.cause).is_some_and(|pick| pick.need > Need::None);
        let is_known = selection.losses.iter().any(|(_, known)| {
            known.event == loss.event || (known.from, known.to, known.kind) == (loss.from, loss.to, loss.kind)
        });
        // A program's last retry shows when it gave up.
        let is_wanted = is_told || log.is_program && loss.cause >= start;
        if is_wanted && !is_routine && !is_known && selection.messages() < most {
            if log.is_program {
                selection.mark(loss.cause, Need::Client, false);
            }
            selection.losses.push((step_of_loss(log, selection, loss), *loss));
        }
    }
}

/// A message that is lost to a later partition or crash is drawn after that fault, and any other after its sending.
fn step_of_loss(log: &Log, selection: &Selection, loss: &Loss) -> u32 {
    let in_transit = log.since(loss.cause).iter().take_while(|record| record.time_us <= loss.time_us);
    let mut faults = in_transit.filter(|record| match record.trigger {
        Trigger::Fault(Fault::Crash) => record.party == Some(loss.to),
        trigger => matches!(trigger, Trigger::Fault(Fault::Partition | Fault::Cut)),
    });
    faults.find(|fault| selection.picks.get(&fault.index).is_some()).map_or(loss.cause, |fault| fault.index)
}

fn add_all_messages(log: &Log, selection: &mut Selection) {
    let mut start = 0;
    for record in log.records.iter().rev().filter(|record| record.is_arrival()).take(ALL_MESSAGES_MAX) {
        selection.mark(record.index, Need::None, true);
        start = record.index;
    }
    for (loss, _) in log.losses.iter().rev().filter(|(loss, _)| loss.cause >= start).take(ALL_MESSAGES_MAX) {
        if selection.losses.iter().all(|(_, known)| known.event != loss.event) {
            selection.mark(loss.cause, Need::None, false);
            selection.losses.push((loss.cause, *loss));
        }
    }
}
