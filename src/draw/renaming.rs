//! Puts an author's names for the machines into a frame, before it is laid out.
//!
//! A machine's own card, circle and row are found by address. Other labels mention it by its address or role name.

use std::rc::Rc;
use std::sync::Arc;

use crate::frame::Frame;
use crate::kit::picture::{Block, Content, Label, Lanes, Part, Tile};
use crate::list::Font;
use crate::sim::Address;

/// How much width a name can claim, in pixels.
const NAME_ROOM_MAX: f64 = 96.0;

/// One machine's new name.
#[derive(Clone, Debug)]
pub struct Alias {
    pub address: Address,
    /// What the protocol calls it.
    pub usual: Vec<String>,
    pub name: String,
}

/// The names of one figure.
#[derive(Clone, Debug, Default)]
pub struct Renaming(pub Vec<Alias>);

/// A name for a narrow box: its number, or else the start of its last word.
pub(crate) fn abbreviated(name: &str) -> &str {
    let word = name.rsplit([' ', '-', '_']).find(|word| !word.is_empty()).unwrap_or(name);
    let number = word.trim_start_matches(char::is_alphabetic);
    let end = word.char_indices().nth(if word.is_ascii() { 2 } else { 1 });
    if number.is_empty() { end.and_then(|(end, _)| word.get(..end)).unwrap_or(word) } else { number }
}

impl Renaming {
    /// Replaces each mention of a machine. A longer word, such as `n12` for `n1`, is not one.
    pub fn text(&self, text: &mut String) {
        *text = self.replaced(text, &|alias| &alias.name);
    }

    fn replaced<'a>(&'a self, text: &str, name: &dyn Fn(&'a Alias) -> &'a str) -> String {
        let joins = |before: &str, after: &str| {
            let is_word = |letter: char| letter.is_ascii_alphanumeric();
            before.ends_with(is_word) && after.starts_with(is_word)
        };
        let mut renamed = String::new();
        let mut rest = text;
        while let Some(letter) = rest.chars().next() {
            let usual = self.0.iter().flat_map(|alias| alias.usual.iter().map(move |usual| (alias, usual)));
            let mentions = usual.filter_map(|(alias, usual)| {
                let (word, after) = rest.split_at_checked(usual.len().max(1))?;
                (word.eq_ignore_ascii_case(usual) && !joins(&renamed, word) && !joins(word, after))
                    .then_some((alias, after))
            });
            if let Some((alias, after)) = mentions.min_by_key(|(_, after)| after.len()) {
                // A role has an article, and a proper name or a host name has none.
                let is_noun = alias.name.chars().all(|letter| letter == ' ' || letter.is_lowercase());
                let before = renamed.strip_suffix("the ").or(renamed.strip_suffix("The "));
                if let Some(before) = before.filter(|before| !joins(before, "the") && !is_noun) {
                    renamed.truncate(before.len());
                }
                renamed.push_str(name(alias));
                rest = after;
            } else {
                renamed.push(letter);
                rest = rest.get(letter.len_utf8()..).unwrap_or_default();
            }
        }
        renamed
    }

    /// The abbreviation, unless another name shares it.
    fn brief<'a>(&self, alias: &'a Alias) -> &'a str {
        let is_unique =
            self.0.iter().filter(|other| abbreviated(&other.name) == abbreviated(&alias.name)).count() == 1;
        if is_unique { abbreviated(&alias.name) } else { &alias.name }
    }

    fn of(&self, address: Address) -> Option<&Alias> {
        self.0.iter().find(|alias| alias.address == address)
    }

    fn label(&self, label: &mut Label) {
        // The usual short form, such as `A` for `bank A`, would no longer be recognized.
        if self.0.iter().any(|alias| alias.usual.contains(&label.text)) {
            label.short = None;
        }
        let short = self.replaced(label.short.as_ref().unwrap_or(&label.text), &|alias| self.brief(alias));
        self.text(&mut label.text);
        label.short = Some(short).filter(|short| *short != label.text);
    }

    fn title(&self, address: Option<Address>, label: &mut Label) {
        match address.and_then(|address| self.of(address)) {
            // A title has room for more than two letters, so a single word is cut to fit instead.
            Some(alias) if alias.name.starts_with(self.brief(alias)) => *label = alias.name.as_str().into(),
            Some(alias) => *label = Label::or(&alias.name, self.brief(alias)),
            None => self.label(label),
        }
    }

    /// Renames the machines in everything that is drawn of a frame.
    pub fn frame(&self, frame: &mut Frame) {
        if self.0.is_empty() {
            return;
        }
        let stage = Rc::make_mut(&mut frame.stage);
        self.text(&mut stage.headline);
        stage.parties.iter_mut().for_each(|party| self.text(&mut party.name));
        stage.messages.iter_mut().for_each(|message| self.text(&mut message.description));
        let tokens = &mut Arc::make_mut(&mut frame.annotations.traffic).tokens;
        tokens.iter_mut().flat_map(|token| &mut token.label).for_each(|label| self.text(&mut label.face));
        let Some(picture) = frame.annotations.picture.as_mut().map(Arc::make_mut) else { return };
        if let Some(headline) = &mut picture.headline {
            let Label { text, short } = &mut headline.label;
            [text, &mut headline.detail].into_iter().chain(short).for_each(|text| self.text(text));
        }
        let key = picture.key.iter_mut().map(|(_, meaning)| meaning);
        key.chain(&mut picture.faults).for_each(|label| self.label(label));
        self.block(&mut picture.root);
    }

    /// The width of a card or a row's header with a machine's new name.
    fn room(&self, address: Address) -> Option<u16> {
        Some((Font::bold(14.0).width(&self.of(address)?.name) + 20.0).min(NAME_ROOM_MAX) as u16)
    }

    fn room_for_cards(&self, block: &Block) -> Option<u16> {
        match &block.part {
            Part::Card(card) => self.room(*card.addresses.first()?),
            Part::Column(blocks) => blocks.iter().filter_map(|block| self.room_for_cards(block)).max(),
            _ => None,
        }
    }

    fn block(&self, block: &mut Block) {
        block.width = block.width.map(|width| width.max(self.room_for_cards(block).unwrap_or(0)));
        match &mut block.part {
            Part::Row(blocks) | Part::Column(blocks) | Part::Wrap { blocks, .. } => {
                blocks.iter_mut().for_each(|block| self.block(block));
            }
            Part::Card(card) => {
                self.title(
                    card.addresses.first().copied().filter(|_| card.addresses.len() == 1),
                    &mut card.title,
                );
                card.status.iter_mut().for_each(|status| self.label(status));
                let members = card.group.iter_mut().map(|group| &mut group.members);
                card.body.iter_mut().chain(members).for_each(|block| self.block(block));
            }
            Part::Text(text) => self.label(&mut text.label),
            Part::Figure(figure) => self.label(&mut figure.unit),
            Part::Lanes(lanes) => self.lanes(lanes),
            Part::Slots(slots) => {
                for slot in &mut slots.slots {
                    slot.header.iter_mut().for_each(|header| self.label(header));
                    if let Content::Tile(tile) = &mut slot.content {
                        self.tile(tile);
                    }
                }
            }
            Part::Peers(peers) => {
                for peer in peers {
                    self.text(&mut peer.name);
                    [&mut peer.role, &mut peer.detail, &mut peer.tag]
                        .into_iter()
                        .for_each(|label| self.label(label));
                }
            }
            Part::Plot(plot) => {
                self.label(&mut plot.title);
                self.label(&mut plot.subtitle);
                plot.chart.series.iter_mut().for_each(|series| self.text(&mut series.label));
                plot.chart.periods.iter_mut().for_each(|(.., label)| self.text(label));
            }
            Part::Timeline(_, timeline) => timeline.rows.iter_mut().for_each(|row| self.text(&mut row.name)),
            Part::Ring(ring) => {
                ring.center.iter_mut().for_each(|(label, _)| self.label(label));
                for stop in &mut ring.stops {
                    self.text(&mut stop.name);
                    self.label(&mut stop.caption);
                }
            }
            Part::Space | Part::Queue(_) | Part::Tree(_) | Part::Keys | Part::SpaceTime(_) => {}
        }
    }

    fn lanes(&self, lanes: &mut Lanes) {
        self.label(&mut lanes.title);
        for column in &mut lanes.columns {
            *column = self.replaced(column, &|alias| self.brief(alias));
        }
        for row in &mut lanes.rows {
            self.title(row.address.filter(|_| lanes.machines), &mut row.name);
            lanes.name_width = lanes.name_width.max(row.address.and_then(|it| self.room(it)).unwrap_or(0));
            self.label(&mut row.status);
            self.label(&mut row.note);
            row.pointers.iter_mut().for_each(|pointer| self.label(&mut pointer.label));
            row.tiles.iter_mut().flatten().for_each(|tile| self.tile(tile));
        }
    }

    fn tile(&self, tile: &mut Tile) {
        self.label(&mut tile.text);
        self.text(&mut tile.hint);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::NodeId;

    fn renaming() -> Renaming {
        let alias = |node, usual: [&str; 2], name: &str| Alias {
            address: Address::Node(NodeId(node)),
            usual: usual.map(str::to_owned).into(),
            name: name.to_owned(),
        };
        Renaming(vec![alias(0, ["n1", "broker 1"], "old n2"), alias(1, ["n2", "数据库"], "db-west")])
    }

    #[test]
    fn only_whole_mentions_are_replaced_and_only_once() {
        let mut text = "Broker 1, broker 12, n1's, n12, in1, 向数据库写".to_owned();
        renaming().text(&mut text);
        assert_eq!(text, "old n2, broker 12, old n2's, n12, in1, 向db-west写");
    }

    #[test]
    fn a_label_gets_a_short_form() {
        let mut label = Label::from("voted n2");
        renaming().label(&mut label);
        assert_eq!(label, Label::or("voted db-west", "voted we"));
    }
}
