//! A card that stands for several machines, and opens to show them while one of them is selected.

use super::card::{BODY_GAP, Heading};
use super::containers;
use super::machine::{self, CORNER, Look};
use super::rect::{Extent, Rect};
use super::sheet::{Machine, Sheet};
use crate::area::Area;
use crate::kit::picture::{Block, Card, Group};
use crate::list::Item;
use crate::palette::Paint;
use crate::{Selection, say};

/// The members of a card that is open. A selected message between them keeps it open, or it would vanish when clicked.
pub(super) fn open_members<'a>(sheet: &Sheet<'_>, card: &'a Card) -> Option<&'a Block> {
    let group = card.group.as_ref()?;
    let has = |address| card.addresses.contains(&address);
    let is_open = match sheet.view.selection? {
        Selection::Party(address) => has(address),
        Selection::Message(id) => {
            sheet.frame.stage.messages.iter().any(|it| it.id == id && has(it.from) && has(it.to))
        }
        Selection::Step(_) | Selection::Key(_) => false,
    };
    is_open.then_some(&group.members)
}

/// The height that the members add to a card.
pub(super) fn extent(sheet: &Sheet<'_>, card: &Card, width: f64) -> Extent {
    open_members(sheet, card)
        .map_or_else(Extent::default, |members| containers::extent(sheet, members, width))
}

/// Draws an open card. Its box is behind the messages, so that those between its members are visible.
pub(super) fn draw_open(
    sheet: &mut Sheet<'_>,
    card: &Card,
    members: &Block,
    area: Area,
    [head, mut inner]: [Rect; 2],
) {
    sheet.zones.push(area.item().class("zone is-open").fill(Paint::Raised).stroke(Paint::Ink, 1.0));
    let used = Heading::of(card).draw(sheet, head);
    sheet.occupy(Rect { width: used, ..head });
    let body = containers::column_extent(sheet, &card.body, BODY_GAP, inner.width);
    let share = (body + containers::extent(sheet, members, inner.width)).share(inner.height);
    containers::column(sheet, &card.body, BODY_GAP, inner.take_top(body.at(share)));
    containers::draw(sheet, members, inner);
    sheet.open_group = Some(Machine { addresses: card.addresses.clone(), area });
}

/// Draws a folded card as the target of one member. It has that member's key, so it keeps the focus when it opens.
pub(super) fn draw_folded(
    sheet: &mut Sheet<'_>,
    card: &Card,
    group: &Group,
    rect: Rect,
    look: Look,
    contents: impl FnOnce(&mut Sheet<'_>),
) {
    let (view, area) = (sheet.view, rect.area(CORNER));
    machine::draw(sheet, &card.addresses, area, look, contents);
    // The card of a single machine is a target already.
    let Some(party) = sheet.party(group.selects).filter(|_| card.addresses.len() > 1) else { return };
    let mut items: Vec<Item> = sheet.items.pop().into_iter().collect();
    let side_of = |address| sheet.sides.tag(address, view.lang);
    let side = side_of(group.selects)
        .filter(|side| card.addresses.iter().all(|at| side_of(*at).as_ref() == Some(side)));
    let tag = side.map(|(text, side)| machine::side_tag(&text, side, area, &items, &sheet.items));
    sheet.has_side_tags |= tag.is_some();
    items.extend(tag);
    let title = &card.title.text;
    let description = say!(view.lang, "{title}: select to open", "{title}：选中即可展开");
    let target = machine::target(view, party, description, items);
    // The widget lets a reader select it even where other machines cannot be selected.
    let class = format!("{} is-folded", target.class);
    sheet.push(target.class(class));
}
