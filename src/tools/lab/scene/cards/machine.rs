//! A node's card.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Card, Content, Fill, Label, Slot, Slots, Tile};
use lamplight_scene::{Portray, word};
use lamplight_sim::Address;
use serde_json::Value;

use super::{CARD_WIDTH, Scene, values};
use crate::guest::figure::Shape;
use crate::guest::view::Shown;
use crate::node::{opening, reopening};
use crate::text::plain;

const FIELDS_MAX: usize = 6;
const TILES_MAX: usize = 5;

pub(super) fn card(scene: &Scene, id: NodeId) -> Block {
    let moment = scene.moment;
    let node = moment.cluster.node(id);
    let portrait = node.map(|node| node.portrait(id, moment.options(), scene.lang));
    // The word for a pause takes the role's place.
    let portrait =
        portrait.filter(|it| !it.role.is_empty() && moment.cluster.host(id).is_some_and(|it| !it.paused));
    let title = portrait.as_ref().map_or_else(|| id.to_string(), |it| format!("{id} {}", it.role));
    let mut card = Card::new([Address::Node(id)], Label::or(title, id.to_string()));
    card.tone = portrait.map_or(Tone::Plain, |it| it.tone);
    card.shows_timer = moment.shows("timers");

    // The fields that it starts with decide the card's size, so that a crash moves nothing.
    let opening = opening(moment.cluster.setup(), id);
    let fields = opening.iter().flat_map(|entry| &entry.view.0);
    let fields =
        fields.filter_map(|(name, first)| Some((name, first, *scene.figure.cards.as_ref()?.get(name)?)));
    let recovered = if node.is_none() { reopening(moment.cluster, id) } else { None };
    let mut scalars = Vec::new();
    let mut scalar_width = 0;
    for (name, first, shape) in fields.take(FIELDS_MAX) {
        // What an empty disk gives too is the program's default, and was not saved.
        let saved = recovered.as_ref().and_then(|entry| entry.view.get(name)).filter(|it| *it != first);
        let items =
            node.and_then(|node| node.view().get(name)).or(saved).map(values::items).unwrap_or_default();
        let slots = match (shape, items.first().and_then(|(_, value)| value.as_i64())) {
            (Shape::Channels, _) => continue,
            (Shape::Tally, _) => tally(scene, name, &items),
            (Shape::Number, Some(number)) if items.len() == 1 => {
                Slots::new(CARD_WIDTH, [Content::Number(number).under(scene.label(name))])
            }
            _ if scene.is_about_cap() && items.len() == 1 => {
                let bare = Vec::from_iter(items.iter().map(|&(_, item)| (None, values::bare(item))));
                tiles(scene, name, &bare)
            }
            _ => tiles(scene, name, &items),
        };
        let block = moment.part(name, slots.block());
        if matches!(first, Shown::Value(_)) {
            let label_width = scene.label(name).chars().map(|c| if c.is_ascii() { 7 } else { 12 }).sum();
            scalar_width = scalar_width.max(label_width).max(38);
            scalars.push(block);
        } else {
            // A node without a client seldom gathers a quorum.
            let is_idle = shape == Shape::Tally && id.index() >= moment.cluster.clients().len();
            card = card.with(if is_idle { block.secondary() } else { block });
        }
    }
    if !scalars.is_empty() {
        card.body.insert(0, Block::wrap(scalar_width, scalars).gaps(4, 4));
    }
    card.block()
}

fn tiles(scene: &Scene, field: &str, items: &[(Option<&Value>, &Value)]) -> Slots {
    let title = scene.label(field);
    let skipped = items.len().saturating_sub(TILES_MAX);
    let more = (skipped > 0).then(|| Content::Tile(Tile::new("…", Fill::Bare, Tone::Plain)).into());
    let slots = items.iter().skip(skipped).map(|(key, item)| {
        let tile = values::tile(scene.figure, item, field, scene.lang);
        match key.map(|key| scene.label(&plain(key))) {
            None => Slot::from(Content::Tile(tile)),
            // Without a title, the key needs no line of its own.
            Some(key) if title.is_empty() => {
                let short = tile.text.short.as_ref().map(|short| format!("{key}:{short}"));
                let text = Label { text: format!("{key}: {}", tile.text.text), short, ..Label::default() };
                Content::Tile(Tile { text, ..tile }).into()
            }
            Some(key) => Content::Tile(tile).under(Label::or(format!("{title} {key}"), key)),
        }
    });
    let empty = items.is_empty().then(|| Content::Empty.into());
    let slots = Slots::new(CARD_WIDTH, more.into_iter().chain(slots).chain(empty));
    if title.is_empty() || items.iter().any(|(key, _)| key.is_some()) { slots } else { slots.titled(title) }
}

/// A box for each node, filled from the left toward a majority.
fn tally(scene: &Scene, field: &str, items: &[(Option<&Value>, &Value)]) -> Slots {
    let nodes = scene.moment.cluster.setup().nodes;
    let vote = |&(key, item): &(Option<&Value>, &Value)| {
        let tone = key.map_or(Tone::Good, |_| scene.figure.tone(values::bare(item)));
        Tile::new(plain(key.unwrap_or(item)), Fill::Filled, tone).hint(values::text(
            scene.figure,
            item,
            scene.lang,
        ))
    };
    let slots = (0..usize::from(nodes)).map(|at| Content::from(items.get(at).map(vote)).into());
    let threshold = Some((nodes / 2 + 1, word!(scene.lang, "majority", "过半线").into()));
    Slots { threshold, ..Slots::new(CARD_WIDTH, slots).titled(scene.label(field)) }
}
