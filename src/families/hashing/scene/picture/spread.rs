//! All keys on the ring, beside each server's load under the store's algorithm and under another one.

use std::rc::Rc;

use lamplight_protocol::NodeSet;
use lamplight_scene::circle::Placed;
use lamplight_scene::control::Value;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{Block, Fill, Part, Picture, Subject, Symbol};
use lamplight_scene::{say, word};
use lamplight_sim::Intervention;

use super::assignment::{Assignment, Change, Replicas};
use super::{bars, buckets, groups, halves, headline, inputs, ring};
use crate::protocol::store::{Operation, Options, Server};
use crate::scene::adjusting::{self, COMPARISON, KEY, VIRTUAL_NODES};
use crate::scene::situation::Situation;

/// A ring with more nodes than this, and with more idle spares, draws only the next spare.
const NODES_MAX: u16 = 5;
const SPARES_MAX: u16 = 2;

/// What the picture answers.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Focus<'a> {
    Balance,
    /// Where a key belongs. The reader has sent a command for it, or is still typing it.
    Key {
        name: &'a str,
        is_sent: bool,
    },
    /// What the latest join or leave moves.
    Change,
}

pub(super) struct Spread<'a> {
    pub moment: &'a Moment<'a, Server>,
    pub placed: &'a Placed,
    pub focus: Focus<'a>,
    /// The key of the latest action, if that is a command. Its response is shown during a join or leave too.
    pub sent: Option<&'a str>,
    /// The store's own placement, or the one that the slider previews.
    pub own: Rc<Assignment>,
    /// For each key, the nodes that have it on disk. In a preview, these are its replicas.
    pub holders: Vec<NodeSet>,
    pub running: NodeSet,
    /// `None` in a preview, whose placement the store does not have.
    pub situation: Option<Situation<'a>>,
    /// All nodes but the idle spares that the run never mentions.
    pub involved: NodeSet,
    /// Whether *Why?* is open.
    is_explained: bool,
}

pub(super) fn picture(moment: &Moment<'_, Server>) -> Picture {
    let lang = moment.lang;
    let nothing = Placed::default();
    let Some(spread) = Spread::of(moment, moment.circle.map_or(&nothing, |circle| &circle.placed)) else {
        let text = say!(lang, "The ring has no members.", "环上没有成员。");
        let (text, tone) = headline::not_running(moment).unwrap_or((text, Tone::Bad));
        return Picture::new(Part::Space.into()).headline(text, tone, headline::detail(moment));
    };
    let compared = moment.shows("comparison").then(|| spread.compared_options());
    let other = compared.as_ref().and_then(|options| {
        Assignment::of(spread.placed, moment.cluster.setup().nodes, options, spread.own.change)
    });
    let panels = Block::row(bars::panels(&spread, compared.as_ref(), other.as_deref())).gaps(12, 0);
    let has_buckets = buckets::suit(moment);
    let keys = Block::from(match has_buckets {
        true => Part::Buckets(Box::new(buckets::of(&spread))),
        false => Part::KeyRing(Box::new(ring::of_spread(&spread))),
    });
    // Buckets show the loads themselves, so they need bars only for a figure or a comparison.
    let has_panels = !has_buckets || ["summary", "mean", "comparison"].iter().any(|it| moment.shows(it));
    let controls = moment.shows("controls").then(|| {
        let mut groups = inputs::groups(&spread);
        groups.truncate(if has_panels { groups.len() } else { 1 });
        Block::from(Part::Inputs(groups)).with_controls_or(Part::Space.into())
    });
    let column = |blocks: [Block; 2]| Block::column(blocks.into_iter().chain(controls).collect()).gaps(0, 4);
    let root = match has_panels {
        true => halves(keys, column([groups(moment), panels])),
        false => column([groups(moment), keys]),
    };
    let mut picture = Picture::new(root);
    // Buckets have only the stored keys.
    if let Focus::Key { name, is_sent: true } = spread.focus
        && (!has_buckets || spread.placed.keys.iter().any(|key| *key.name == *name))
    {
        picture.cited.push(Subject::Key(name.to_owned()));
    }
    // Spares gossip too, but only a client that asks them would make them matter.
    if moment.options().clients_ask_members {
        let drawn = if has_buckets { buckets::servers(&spread) } else { spread.drawn() };
        picture.idle = moment.node_ids().filter(|node| !drawn.contains(*node)).map(Into::into).collect();
    }
    if has_panels && (moment.shows("moves") || spread.focus == Focus::Change) {
        picture = picture
            .explain(Symbol::Tile(Fill::Solid, Tone::Leader), word!(lang, "moves", "迁移"))
            .explain(Symbol::Tile(Fill::Outlined, Tone::Leader), word!(lang, "yet to arrive", "尚未到达"));
    }
    let (text, tone) = headline::of_spread(&spread, other.as_deref());
    picture.headline(text, tone, headline::detail(moment))
}

impl<'a> Spread<'a> {
    fn of(moment: &'a Moment<'a, Server>, placed: &'a Placed) -> Option<Spread<'a>> {
        let mut options = moment.options().clone();
        let initial = moment.node_ids().filter(|node| options.is_initial_member(*node)).collect();
        let members =
            if moment.circle.is_some() { placed.members.then.iter().copied().collect() } else { initial };
        let (mut focus, before) = latest_action(moment, initial, members);
        let sent = if let Focus::Key { name, .. } = focus { Some(name) } else { None };
        if placed.members.now != placed.members.then && before != members {
            focus = Focus::Change;
        }
        if let Some(name) = moment.followed_key() {
            focus = Focus::Key { name, is_sent: true };
        }
        if let [name] = typed_words(moment)[..] {
            focus = Focus::Key { name, is_sent: false };
        }
        if let Some(Value::Number(count)) = moment.preview(VIRTUAL_NODES)
            && *count != options.virtual_nodes
        {
            (options.virtual_nodes, focus) = (*count, Focus::Balance);
        }
        let change = Change { before: if focus == Focus::Change { before } else { members }, after: members };
        let own = Assignment::of(placed, moment.cluster.setup().nodes, &options, change)?;
        let is_preview = options != *moment.options();
        let holders = match is_preview {
            false => holders(moment, placed),
            true => own.keys.iter().map(|key| key.after).collect(),
        };
        let running: NodeSet =
            moment.node_ids().filter(|node| moment.cluster.node(*node).is_some()).collect();
        let mentioned = moment.actions().filter_map(|action| match action {
            Intervention::Operation { node, .. }
            | Intervention::Crash { node, .. }
            | Intervention::Pause { node }
            | Intervention::LoseDisk { node } => Some(*node),
            _ => None,
        });
        let involved = mentioned.collect::<NodeSet>().union(initial).union(members);
        let is_explained = moment.explained().is_some();
        Some(Spread {
            moment,
            placed,
            focus,
            sent,
            own,
            holders,
            running,
            situation: (!is_preview).then(|| Situation::of(moment)),
            involved,
            is_explained,
        })
    }

    /// The servers on the ring.
    pub(super) fn drawn(&self) -> NodeSet {
        let spares = self.moment.node_ids().collect::<NodeSet>().without(self.involved);
        // A spare that a script is about to add is the next one.
        let has_next = self.involved.iter().last() > self.own.change.after.iter().last();
        let is_few = self.moment.cluster.setup().nodes <= NODES_MAX || spares.len() <= SPARES_MAX;
        // An idle spare matters only if the reader can add it, or if clients ask it.
        let needs_spares = self.moment.shows("controls") || !self.moment.options().clients_ask_members;
        match spares.first() {
            _ if !needs_spares => self.involved,
            _ if is_few => self.involved.union(spares),
            Some(next) if !has_next => self.involved.union(NodeSet::of(next)),
            _ => self.involved,
        }
    }

    /// Whether *Why?* points to a key: one that is unavailable, that the change moves, or that the reader follows.
    pub(super) fn is_evidence(&self, key: usize) -> bool {
        self.is_explained
            && match self.focus {
                Focus::Change => self.own.keys.get(key).is_some_and(|it| !it.new_ones().is_empty()),
                Focus::Key { name, .. } => self.placed.keys.get(key).is_some_and(|it| *it.name == *name),
                Focus::Balance => self.is_unavailable(key),
            }
    }

    fn compared_options(&self) -> Options {
        let choices = adjusting::compared_with(self.own.options.algorithm);
        let chosen = match self.moment.preview(COMPARISON) {
            Some(Value::Number(index)) => choices.get(*index as usize),
            _ => None,
        };
        let algorithm = chosen.or(choices.first()).copied().unwrap_or(self.own.options.algorithm);
        let mut options = self.own.options.clone();
        options.algorithm = algorithm;
        (options.tokens, options.key_tokens) = Default::default();
        options
    }

    /// Whether every copy that the change creates is on disk, and the members have changed.
    pub(super) fn has_arrived(&self) -> bool {
        let is_there = |(key, holders): (&Replicas, &NodeSet)| key.new_ones().without(*holders).is_empty();
        self.placed.members.now == self.placed.members.then
            && self.own.keys.iter().zip(&self.holders).all(is_there)
    }

    pub(super) fn is_unavailable(&self, key: usize) -> bool {
        self.situation
            .as_ref()
            .zip(self.placed.keys.get(key))
            .is_some_and(|(now, key)| now.is_unavailable(key.position))
    }
}

/// What is in the key box, unless that still has its suggestion.
pub(super) fn typed_words<'a>(moment: &'a Moment<'_, Server>) -> Vec<&'a str> {
    adjusting::words(moment.preview(KEY))
}

/// What the latest command or membership change is about, and the members before the latest change. An operation that
/// the store has refused does not lead to its present `members`, and is passed over.
fn latest_action<'a>(
    moment: &'a Moment<'_, Server>,
    initial: NodeSet,
    members: NodeSet,
) -> (Focus<'a>, NodeSet) {
    let mut latest = (Focus::Balance, members);
    let mut expected = initial;
    let mut changes = 0;
    for action in moment.past_actions() {
        let before = expected;
        match action {
            Intervention::Operation { node, operation: Operation::Join } => _ = expected.insert(*node),
            Intervention::Operation { operation: Operation::Leave, .. }
                if !moment.options().allows_leave(usize::from(expected.len()).saturating_sub(1)) => {}
            Intervention::Operation { node, operation: Operation::Leave }
            | Intervention::Operation { operation: Operation::Remove { node }, .. } => expected.remove(*node),
            Intervention::Command { command, .. } => {
                latest.0 = Focus::Key { name: command.key(), is_sent: true };
            }
            Intervention::Crash { .. }
            | Intervention::Pause { .. }
            | Intervention::LoseDisk { .. }
            | Intervention::Partition { .. }
            | Intervention::Cut { .. }
                if latest.0 == Focus::Change =>
            {
                latest.0 = Focus::Balance
            }
            _ => {}
        }
        changes += usize::from(before != expected);
        if before != expected && expected == members {
            latest = (Focus::Change, before);
        }
    }
    // Changes that overlap move the keys once, from the members that had them.
    let settled = (changes > 1 && latest.1 != members).then(|| members_at_last_operation(moment)).flatten();
    (latest.0, settled.filter(|settled| *settled != members).unwrap_or(latest.1))
}

fn members_at_last_operation(moment: &Moment<'_, Server>) -> Option<NodeSet> {
    let recording = moment.recording?;
    let mut earlier = recording.interventions().range(..moment.cluster.steps()).rev();
    let (step, _) = earlier.find(|(_, action)| matches!(action, Intervention::Operation { .. }))?;
    Some(recording.at(*step).monitor().ring().members().iter().copied().collect())
}

/// Each node's keys are sorted by position, so one pass finds them all.
fn holders(moment: &Moment<'_, Server>, placed: &Placed) -> Vec<NodeSet> {
    let mut holders = vec![NodeSet::default(); placed.keys.len()];
    let position = |index: &u32| placed.keys.get(*index as usize).map(|key| key.position);
    for (id, node) in moment.node_ids().filter_map(|id| Some((id, moment.state(id)?))) {
        let mut keys = placed.by_position.iter().peekable();
        // A crashed or recovering node has read its keys from disk, but has not marked them as durable.
        for (place, _) in node.data().filter(|(_, held)| node.is_recovering() || !held.durable.is_empty()) {
            while keys.next_if(|index| position(index) < Some(place.position)).is_some() {}
            let found = keys.peek().filter(|index| position(index) == Some(place.position));
            found
                .and_then(|index| holders.get_mut(**index as usize))
                .into_iter()
                .for_each(|it| _ = it.insert(id));
        }
    }
    holders
}
