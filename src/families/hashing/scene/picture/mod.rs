//! The store in Watch: one key's walk to its replicas, or how all keys are spread.
//!
//! The setup alone decides which, so that the picture keeps its structure during a run.

mod buckets;
mod copies;
mod shares;
mod walk;

use std::sync::Arc;

use lamplight_scene::circle::Placed;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{Block, Fill, Glyph, Label, Part, Picture, Symbol};
use lamplight_scene::word;
use lamplight_sim::{ClusterSetup, Intervention};

use super::circle::has_ranges;
use crate::protocol::store::{Dynamo, Place, key_name};

/// The most keys that are listed by name.
const NAMED_KEYS_MAX: usize = 6;

pub(super) fn picture(moment: &Moment<'_, Dynamo>) -> Picture {
    let setup = moment.cluster.setup();
    let scripted = scripted_keys(setup);
    let is_about_one_key =
        setup.options.initial_keys == 0 || (setup.workload.is_none() && !scripted.is_empty());
    if !is_about_one_key {
        return spread(moment);
    }
    let generated = setup.workload.map_or(u16::from(scripted.is_empty()), |workload| workload.keys.max(1));
    let generated = (0..u32::from(generated)).map(key_name).filter(|key| !scripted.contains(key));
    let keys = scripted.iter().cloned().chain(generated).take(NAMED_KEYS_MAX);
    walk::picture(moment, &keys.map(|key| Place::of(&key)).collect::<Vec<_>>())
}

/// The first distinct keys that the scenario's commands name.
fn scripted_keys(setup: &ClusterSetup<Dynamo>) -> Vec<Arc<str>> {
    let mut keys = Vec::new();
    for scripted in &setup.script {
        if let Intervention::Command { command, .. } = &scripted.act
            && keys.len() < NAMED_KEYS_MAX
            && !keys.contains(command.key())
        {
            keys.push(command.key().clone());
        }
    }
    keys
}

/// All keys, beside each node's share of them.
fn spread(moment: &Moment<'_, Dynamo>) -> Picture {
    let (lang, nothing) = (moment.lang, Placed::default());
    let placed = moment.circle.map_or(&nothing, |circle| &circle.placed);
    let is_ring = has_ranges(moment.options().algorithm);
    let keys = if is_ring { Part::Keys.into() } else { buckets::block(moment, placed) };
    let shares = shares::of_keys(moment, placed);
    let mut picture = Picture::new(Block::flow(vec![keys.weight(2), shares.weight(3)]).gaps(100, 8));
    if is_ring {
        let meaning = Label::or(
            word!(lang, "a key; each arc is a range of one node", "一个键；每段弧是一个节点的区间"),
            word!(lang, "a key", "一个键"),
        );
        picture = picture
            .explain(Symbol::Glyph(Glyph::Dot, Tone::Plain), meaning)
            .explain(Symbol::Glyph(Glyph::HollowDot, Tone::Plain), word!(lang, "virtual node", "虚拟节点"));
    }
    picture
        .explain(
            Symbol::Tile(Fill::Filled, Tone::Plain),
            Label::or(word!(lang, "keys that stay", "不迁移的键"), word!(lang, "stay", "不迁移")),
        )
        .explain(Symbol::Tile(Fill::Solid, Tone::Leader), word!(lang, "moved here", "已迁入"))
        .explain(Symbol::Tile(Fill::Outlined, Tone::Leader), word!(lang, "yet to arrive", "尚未到达"))
        .explain(Symbol::Tile(Fill::Outlined, Tone::Absent), word!(lang, "given up", "让出"))
}
