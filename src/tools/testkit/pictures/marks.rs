//! Finds marks that have neither an entry in the key nor a label of their own.

use lamplight_scene::draw::{DisplayList, Item};
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{
    Block, Content, Fill, Glyph, Lane, Part, Picture, Pointer, Replicas, Symbol, Tile,
};
use lamplight_scene::timeline::BarStyle;

/// The family's unexplained tiles, pointers and glyphs.
pub(super) fn of_family(picture: &Picture) -> Vec<String> {
    let mut bars = Vec::new();
    collect_bars(&picture.root, &mut bars);
    let key = Key(picture.key.iter().map(|(symbol, _)| symbol).chain(&bars).collect());
    let mut unexplained = Vec::new();
    key.check(&picture.root, &mut unexplained);
    unexplained.iter().map(|symbol| format!("{symbol:?} is not in the key and has no label")).collect()
}

/// The kinds of bar in a timeline join the key. An outlined bar looks like a filled tile.
fn collect_bars(block: &Block, bars: &mut Vec<Symbol>) {
    match &block.part {
        Part::Row(blocks) | Part::Column(blocks) => {
            blocks.iter().for_each(|block| collect_bars(block, bars));
        }
        Part::Timeline(_, timeline) => {
            bars.extend(timeline.kinds.iter().map(|kind| Symbol::Bar(kind.style, kind.tone)))
        }
        _ => {}
    }
}

/// The unexplained marks among those that the layout adds. The symbol of an entry has the name of its mark as its class.
pub(super) fn of_layout(list: &DisplayList) -> Vec<String> {
    let has = |layer: &str, class: &str| {
        let layers = list.layers.iter().filter(|candidate| candidate.key == layer);
        layers.flat_map(|layer| &layer.items).any(|item| has_class(item, class))
    };
    let marks = [
        ("arrows", "cross", "lost"),
        ("messages", "is-lost", "lost"),
        ("messages", "is-held", "held"),
        ("links", "is-cut", "cut"),
        ("parties", "side", "side"),
    ];
    let unexplained =
        marks.into_iter().filter(|(layer, class, entry)| has(layer, class) && !has("legend", entry));
    unexplained.map(|(.., entry)| format!("the mark {entry:?} is not in the key")).collect()
}

fn has_class(item: &Item, class: &str) -> bool {
    item.class.split(' ').any(|name| name == class)
        || item.children().iter().any(|child| has_class(child, class))
}

struct Key<'a>(Vec<&'a Symbol>);

impl Key<'_> {
    fn check(&self, block: &Block, found: &mut Vec<Symbol>) {
        match &block.part {
            Part::Row(blocks) | Part::Column(blocks) | Part::Wrap { blocks, .. } => {
                blocks.iter().for_each(|block| self.check(block, found));
            }
            Part::Card(card) => card.body.iter().for_each(|block| self.check(block, found)),
            Part::Lanes(lanes) | Part::Replicas(Replicas { logs: lanes, .. }) => {
                found.extend(lanes.lines.iter().flatten().filter_map(|pointer| self.pointer(pointer)));
                for lane in &lanes.rows {
                    found.extend(lane.tiles.iter().flatten().filter_map(|tile| self.tile(tile, Some(lane))));
                    found.extend(lane.pointers.iter().filter_map(|pointer| self.pointer(pointer)));
                    found.extend(
                        (lane.on_disk > 0).then_some(Symbol::Disk).filter(|disk| !self.0.contains(&disk)),
                    );
                }
            }
            Part::Slots(slots) => {
                // A header labels the slots from there on.
                for slot in slots
                    .slots
                    .iter()
                    .take_while(|slot| slot.header.as_ref().is_none_or(|header| header.is_empty()))
                {
                    if let Content::Tile(tile) = &slot.content {
                        found.extend(self.tile(tile, None));
                    }
                }
            }
            Part::KeyRing(ring) => {
                let tiles =
                    ring.servers.iter().flat_map(|server| &server.status).flat_map(|status| &status.tiles);
                found.extend(tiles.filter_map(|tile| self.tile(tile, None)));
            }
            Part::Sites(part) => {
                let hosts = part.sites.iter().flat_map(|site| &site.hosts);
                found.extend(
                    hosts
                        .flat_map(|host| host.cells.iter().flatten())
                        .filter_map(|tile| self.tile(tile, None)),
                );
            }
            Part::Queue(queue) => {
                let glyphs = queue.waiting.iter().chain(queue.serving.iter().flatten());
                let glyphs = glyphs.filter(|(glyph, _)| !self.has_glyph(*glyph));
                found.extend(glyphs.map(|(glyph, tone)| Symbol::Glyph(*glyph, *tone)));
            }
            _ => {}
        }
    }

    fn has_glyph(&self, glyph: Glyph) -> bool {
        self.0.iter().any(|symbol| matches!(symbol, Symbol::Glyph(known, _) if *known == glyph))
    }

    fn pointer(&self, pointer: &Pointer) -> Option<Symbol> {
        let is_known = self
            .0
            .iter()
            .any(|symbol| matches!(symbol, Symbol::Pointer(shape, _) if *shape == pointer.shape));
        (!is_known && pointer.label.is_empty()).then_some(Symbol::Pointer(pointer.shape, pointer.tone))
    }

    /// A tile is labeled by a word on it, by its row's note or status in the same color, or by the name of
    /// a row that holds outcomes, such as `chosen`. Gray and plain tiles have no
    /// color to explain.
    fn tile(&self, tile: &Tile, lane: Option<&Lane>) -> Option<Symbol> {
        let tone = general(tile.tone);
        let entries = || {
            self.0.iter().filter_map(|symbol| match symbol {
                Symbol::Bar(BarStyle::Outlined, tone) => Some((Fill::Filled, *tone)),
                Symbol::Tile(fill, tone) => Some((*fill, general(*tone))),
                _ => None,
            })
        };
        let is_word = |part: &str| part.len() >= 2 && part.chars().all(char::is_alphabetic);
        let has_word = tile.text.text.split([' ', '-', ':', ',', '：']).any(is_word);
        let is_named_by_row = lane.is_some_and(|lane| {
            (tile.fill == Fill::Solid && lane.address.is_none() && !lane.name.is_empty())
                || (lane.note_tone == tile.tone && !lane.note.is_empty())
                || (lane.tone == tile.tone && !lane.status.is_empty())
        });
        let knows_tone = matches!(tone, Tone::Plain | Tone::Absent) || entries().any(|entry| entry.1 == tone);
        let knows_fill = tile.fill == Fill::Filled || entries().any(|entry| entry.0 == tile.fill);
        let is_explained =
            tile.fill == Fill::Bare || has_word || is_named_by_row || (knows_tone && knows_fill);
        (!is_explained).then_some(Symbol::Tile(tile.fill, tone))
    }
}

/// One entry stands for all eras, and one for all owners.
fn general(tone: Tone) -> Tone {
    match tone {
        Tone::Era(_) => Tone::Era(0),
        Tone::Owner(_) => Tone::Owner(0),
        other => other,
    }
}
