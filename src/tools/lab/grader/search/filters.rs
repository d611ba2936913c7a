//! Decides what happens to each message between nodes, and keeps those that are held.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_sim::{EventId, Intervention};

use super::dice::Dice;
use super::plan::{Act, Fate, Filter, MS, Release, Selection};

/// Beyond this, messages are no longer held. Releasing more at once would look like the program's own flood.
pub(super) const HELD_MAX: usize = 60;
/// The fewest messages of a step that count as a multicast.
const MULTICAST_MIN: usize = 2;

#[derive(Clone, Copy)]
pub(super) struct Sent {
    pub event: EventId,
    pub from: NodeId,
    pub to: NodeId,
    /// How many other kinds the run sent before the first of its kind.
    pub kind: u8,
}

/// A kind's bit in [`Selection::Link`]. Kinds beyond the last bit share it.
pub(super) fn bit_of(kind: u8) -> u8 {
    1 << u32::from(kind).min(u8::BITS - 1)
}

struct Held {
    message: Sent,
    is_for_next_round: bool,
    is_stalled: bool,
}

/// A filter's nodes are those that its targets named when it was added.
struct Active {
    filter: Filter,
    from: Option<NodeId>,
    to: Option<NodeId>,
    /// Each filter has its own, so that shrinking one away leaves the others' choices.
    dice: Dice,
    seen: u32,
}

impl Active {
    fn is_stalling(&self) -> bool {
        matches!(self.filter.selection, Selection::BeyondQuorum { phases } if self.seen > phases)
    }

    /// `missed` has the nodes that the last quorum left out.
    fn select(&mut self, sent: &[Sent], nodes: u16, missed: &mut NodeSet) -> Vec<Sent> {
        let mut selected = sent.to_vec();
        match self.filter.selection {
            Selection::Link { kinds, ppm, .. } => selected.retain(|it| {
                self.from.is_none_or(|from| from == it.from)
                    && self.to.is_none_or(|to| to == it.to)
                    && kinds & bit_of(it.kind) != 0
                    && self.dice.ppm(ppm)
            }),
            Selection::OwnCopy { node, kinds } => selected.retain(|it| {
                sent.len() >= MULTICAST_MIN && [it.from, it.to] == [node; 2] && kinds & bit_of(it.kind) != 0
            }),
            Selection::Nth(position) => selected.retain(|_| {
                self.seen += 1;
                self.seen == position + 1
            }),
            Selection::BeyondQuorum { .. } if sent.len() < MULTICAST_MIN => selected.clear(),
            Selection::BeyondQuorum { .. } => {
                self.seen += 1;
                let receivers = NodeSet::from_iter(sent.iter().map(|it| it.to));
                let sender = NodeSet::from_iter(sent.iter().filter(|it| it.from == it.to).map(|it| it.to));
                // A sender that does not write to itself counts itself anyway.
                let quorum = nodes / 2 + sender.len();
                let count =
                    if self.is_stalling() { (quorum - 1) * u16::from(self.dice.percent(65)) } else { quorum };
                let mut reached = NodeSet::default();
                for (preferred, percent) in [(sender, 40), (*missed, 60), (receivers, 100)] {
                    if self.dice.percent(percent) {
                        let candidates =
                            receivers.iter().filter(|it| preferred.contains(*it) && !reached.contains(*it));
                        reached =
                            reached.union(self.dice.subset(candidates.collect(), count - reached.len()));
                    }
                }
                *missed = receivers.without(reached);
                selected.retain(|it| !reached.contains(it.to));
            }
        }
        selected
    }
}

#[derive(Default)]
pub(super) struct Filters {
    active: Vec<Active>,
    held: Vec<Held>,
    missed: NodeSet,
}

impl Filters {
    pub(super) fn add(&mut self, filter: Filter, [from, to]: [Option<NodeId>; 2], dice: Dice) {
        let is_quorum = |it: Filter| matches!(it.selection, Selection::BeyondQuorum { .. });
        self.active.retain(|it| !(is_quorum(it.filter) && is_quorum(filter)));
        // The latest filter decides first.
        self.active.insert(0, Active { filter, from, to, dice, seen: 0 });
    }

    pub(super) fn clear(&mut self) {
        self.active.clear();
    }

    /// The interventions for the messages of one step. The simulator will give the next event `next_event`.
    pub(super) fn apply(&mut self, sent: &[Sent], nodes: u16, mut next_event: EventId) -> Vec<Act> {
        let mut acts = self.release_where(|held| {
            held.is_for_next_round
                && sent.iter().any(|it| (it.from, it.to) == (held.message.to, held.message.from))
        });
        for active in &mut self.active {
            for mut message in active.select(sent, nodes, &mut self.missed) {
                let event = message.event;
                let fate = active.filter.fate;
                // No task says that a node's messages to itself are unreliable, so those are only late.
                let is_exempt = message.from == message.to && !matches!(fate, Fate::Delay(_) | Fate::Hold);
                if is_exempt || acts.iter().any(|act| act.event() == Some(event)) {
                    continue;
                }
                match fate {
                    Fate::Drop => acts.push(Intervention::Drop { event }),
                    Fate::Delay(max_us) => {
                        acts.push(Intervention::Delay { event, by_us: active.dice.duration_us(max_us) })
                    }
                    Fate::Duplicate | Fate::PromptCopy | Fate::LateCopy => {
                        let after_us = match fate {
                            Fate::PromptCopy => 5 * MS,
                            Fate::LateCopy => active.dice.duration_us(12_000 * MS),
                            _ => active.dice.duration_us(12 * MS),
                        };
                        acts.push(Intervention::Duplicate { event, after_us });
                        next_event.0 += 1;
                    }
                    _ if self.held.len() == HELD_MAX => {}
                    Fate::Hold | Fate::NextRound | Fate::HoldCopy | Fate::CopyToNextRound => {
                        if matches!(fate, Fate::HoldCopy | Fate::CopyToNextRound) {
                            acts.push(Intervention::Duplicate { event, after_us: MS });
                            message.event = next_event;
                            next_event.0 += 1;
                        }
                        acts.push(Intervention::Hold { event: message.event });
                        let is_for_next_round = matches!(fate, Fate::NextRound | Fate::CopyToNextRound);
                        self.held.push(Held { message, is_for_next_round, is_stalled: active.is_stalling() });
                    }
                }
            }
        }
        acts
    }

    pub(super) fn release(&mut self, which: Release, dice: &mut Dice) -> Vec<Act> {
        let chosen = match which {
            Release::Stalled => self.held.iter().find(|it| it.is_stalled),
            _ => dice.pick(&self.held),
        };
        let Some(chosen) = chosen.map(|it| it.message) else { return Vec::new() };
        self.release_where(|Held { message, .. }| match which {
            Release::One => message.event == chosen.event,
            Release::Kind | Release::Stalled => (message.from, message.kind) == (chosen.from, chosen.kind),
            Release::SentBy(node) => message.from == node,
            Release::All => true,
        })
    }

    fn release_where(&mut self, is_due: impl Fn(&Held) -> bool) -> Vec<Act> {
        let due = self.held.extract_if(.., |held| is_due(held));
        due.map(|held| Intervention::Release { event: held.message.event }).collect()
    }
}
