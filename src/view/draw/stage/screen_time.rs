//! Moves what is laid out in virtual time onto the clock of a beat.

use crate::Selection;
use crate::kit::traffic::{Shot, Traffic, Travel, fraction};
use crate::list::{Item, Shape};

/// A message follows its token, if it has one. Everything else follows the shot's virtual clock.
pub(super) fn retime(items: &mut [Item], traffic: &Traffic) {
    let Some(shot) = &traffic.shot else { return };
    for item in items {
        let token = item
            .target
            .as_ref()
            .and_then(|it| traffic.tokens.iter().find(|token| it.selection == Selection::Message(token.id)));
        retime_item(item, shot, token.map(|token| token.travel));
    }
}

fn retime_item(item: &mut Item, shot: &Shot, travel: Option<Travel>) {
    item.motion = item.motion.take().map(|mut motion| {
        let span = match travel {
            Some(travel) => (fraction(travel.from), fraction(travel.to)),
            None => (motion.progress(shot.from.virtual_us), motion.progress(shot.to.virtual_us)),
        };
        motion.from_us = travel.map_or(shot.from.screen_us, |travel| travel.from_us);
        motion.to_us = travel.map_or(shot.to.screen_us, |travel| travel.to_us);
        motion.between(span)
    });
    if let Shape::Group { items } = &mut item.shape {
        items.iter_mut().for_each(|child| retime_item(child, shot, travel));
    }
}
