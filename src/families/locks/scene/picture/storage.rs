//! The storage that the lock protects: its counter, and the tokens that it accepts.

use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Card, Content, Fill, Label, Slots, Tile};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use super::{Moment, optional};
use crate::protocol::Locks;
use crate::protocol::history::Event;

pub(super) fn card(moment: &Moment) -> Block {
    let lang = moment.lang;
    let options = moment.options();
    let id = options.storage();
    let register = moment.state(id).and_then(Locks::register);
    let counter = register.map_or(Content::Empty, |register| Content::Number(register.value as i64));
    let mut slots =
        vec![counter.under(Label::or(word!(lang, "counter", "计数器"), word!(lang, "count", "计数")))];
    if options.fencing {
        let tile =
            register.map(|register| Tile::new(format!("≥{}", register.token), Fill::Filled, Tone::Plain));
        slots.extend(optional(moment, "tokens", Content::from(tile).under(word!(lang, "token", "令牌"))));
    }
    let lost = moment.cluster.monitor().lost_updates;
    let harm = match register.zip(correct_value(moment)) {
        Some((register, correct)) if register.value != correct => {
            let hint = say!(
                lang,
                "counter = {}, should be {correct}",
                "计数器 = {}，应为 {correct}",
                register.value
            );
            Tile::new(say!(lang, "not {correct}", "应为{correct}"), Fill::Solid, Tone::Bad).hint(hint)
        }
        _ => Tile::new(say!(lang, "{lost} lost", "丢 {lost} 次"), Fill::Solid, Tone::Bad),
    };
    slots.insert(1, if lost > 0 { Content::Tile(harm) } else { Content::Nothing }.into());
    let status = if !moment.shows("tokens") {
        ""
    } else if options.fencing {
        word!(lang, "fencing", "检查令牌")
    } else {
        word!(lang, "no checks", "不作检查")
    };
    let card = Card::new([Address::Node(id)], moment.name(id));
    card.status(status, Tone::Plain).with(Slots::new(68, slots)).block()
}

/// What the counter would be without lost updates, if the history still has all of them.
fn correct_value(moment: &Moment) -> Option<u64> {
    let monitor = moment.cluster.monitor();
    let mut writes = monitor.history.events.iter().filter_map(|(.., event)| match *event {
        Event::Stored { value, loses_update, .. } => Some((value, loses_update)),
        _ => None,
    });
    let (first, _) = writes.next()?;
    let (correct, lost) = writes.fold((first, 0), |(correct, lost), (_, loses_update)| {
        (correct.saturating_add(1), lost + u64::from(loses_update))
    });
    (lost > 0 && lost == monitor.lost_updates).then_some(correct)
}
