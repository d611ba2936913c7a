//! One node's point of view. A node knows only its own disk and its own messages.
//!
//! Nothing here filters the whole cluster's picture, because a filter would let through what it forgets. The frame is built
//! from the node's process, its own steps and the names of the machines, and from nothing else.

mod journal;
mod picture;

use lamplight_draw::Frame;
use lamplight_scenario::script::Viewpoint;
use serde::Serialize;

use self::journal::History;
use crate::broken_rules::broken_rules;
use crate::names::{Names, RunNames};
use crate::picture::Block;
use crate::protocol::{NodeId, Participant};
use crate::scenario::json::value_of;
use crate::sim::{Address, Cluster, Recording, Step, Watcher};
use crate::{Lang, Portray};

/// A record in plain words, or `None` for bookkeeping.
type RecordText<P> = fn(&<P as Participant>::Record, &dyn Names) -> Option<String>;

/// How a protocol words and draws what one node knows. None of these functions can see another node.
pub struct Hints<P: Portray> {
    /// The parts of the node's card. Without any, the card has the node's portrait.
    pub state: fn(&P, NodeId, &P::Options, &dyn Names) -> Vec<Block>,
    /// Without it, a record has its usual text.
    pub record: Option<RecordText<P>>,
    /// A sentence with what a message's cue omits, if its receiver decides by that.
    pub content: fn(&P::Message, &dyn Names) -> Option<String>,
}

impl<P: Portray> Hints<P> {
    pub const NONE: Self = Hints { state: |_, _, _, _| Vec::new(), record: None, content: |_, _| None };
}

/// What a game's checks compare between its runs (`src/tools/site/package/figures/game.mjs`).
#[derive(Serialize)]
pub struct Evidence {
    /// As a script writes it.
    node: String,
    /// The node's inputs since its latest start, up to the one that it decides on.
    inputs: Vec<Compared>,
    disk: Vec<Compared>,
    /// Another node that has broken a rule, anywhere up to the cursor.
    rule_breaker: Option<String>,
    has_hazard: bool,
}

#[derive(Serialize)]
struct Compared {
    text: String,
    content: serde_json::Value,
}

/// What an open run says about its nodes' own steps.
pub trait Viewpoints {
    /// Whether the step before a cursor position happened to a node.
    fn is_own_step(&self, node: NodeId, cursor: u32) -> bool;

    /// The cursor position before the node's latest message, request or timeout.
    fn input_before(&self, node: NodeId, cursor: u32) -> Option<u32>;

    /// For the decision at a cursor position.
    fn evidence(&self, node: NodeId, decision: u32, lang: Lang) -> Option<Evidence>;
}

pub(crate) fn input_before<P: Portray>(recording: &Recording<P>, node: NodeId, cursor: u32) -> Option<u32> {
    let ignored = cursor.checked_sub(1).filter(|last| journal::ignored_at(recording, node, *last).is_some());
    ignored.or_else(|| {
        journal::own_steps(recording, node, cursor).find(journal::is_decided_on).map(|it| it.index)
    })
}

pub(crate) fn evidence<P: Portray>(
    now: &Cluster<P>,
    recording: &Recording<P>,
    node: NodeId,
    decision: u32,
    names: &RunNames,
) -> Evidence {
    let history = History::of(recording, decision, Viewpoint { node, is_deciding: true }, usize::MAX);
    let broken = broken_rules(P::RULES, &value_of(&now.setup().options));
    let rules = P::RULES.iter().filter(|rule| broken.iter().any(|it| it.name == rule.name));
    let mut search = RuleBreaker { rules: rules.map(|rule| rule.index).collect(), node, found: None };
    recording.run_on(&mut recording.at(0), now.steps(), &mut search);
    Evidence {
        node: node.to_string(),
        inputs: history.inputs(names),
        disk: journal::disk(&recording.at(decision), node, names),
        rule_breaker: search.found.map(|party| names.party(party)),
        has_hazard: P::hazard(now, names.lang()).is_some(),
    }
}

/// A broken rule applies to all nodes, but only the reader's may make use of it.
struct RuleBreaker {
    rules: Vec<u8>,
    node: NodeId,
    found: Option<Address>,
}

impl<P: Portray> Watcher<P> for RuleBreaker {
    fn step(&mut self, _: &Cluster<P>, step: &Step<'_, P>) {
        let breaks = step.rules.iter().any(|rule| self.rules.contains(&rule));
        self.found = self.found.or(step.party.filter(|party| breaks && *party != self.node.into()));
    }
}

/// The frame of a cluster as one of its nodes knows it.
pub(crate) fn frame<P: Portray>(
    cluster: &Cluster<P>,
    recording: &Recording<P>,
    viewpoint: Viewpoint,
    names: &RunNames,
) -> Frame {
    let history = History::of(recording, cluster.steps(), viewpoint, journal::STEPS_SHOWN_MAX);
    let (process, setup) = (cluster.node(viewpoint.node), cluster.setup());
    let unsynced = cluster.host(viewpoint.node).map_or(0, |host| journal::unsynced_records(&host.disk));
    let own = process.map(|process| picture::Own::of(process, viewpoint.node, &setup.options, names));
    let entries = if own.is_some() { history.entries(unsynced, names) } else { Vec::new() };
    let tokens = if own.is_some() { history.tokens(setup, names) } else { Vec::new() };
    let journal = picture::journal(entries, history.is_cut && own.is_some(), names.lang());
    picture::frame(viewpoint.node, setup.nodes, own, journal, tokens, names)
}
