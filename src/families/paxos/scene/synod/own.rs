//! What one node knows, for its point of view.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::names::Names;
use lamplight_scene::picture::{Block, Content, Fill, Slots, Tile};
use lamplight_scene::viewpoint::Hints;
use lamplight_scene::{Portray, say, word};

use super::ballot_tone;
use crate::protocol::synod::{Message, Options, Record, Synod};
use crate::scene::picture::{ballot_name, quoted};

pub(super) const HINTS: Hints<Synod> = Hints { state, record: Some(record), content };

fn state(node: &Synod, id: NodeId, options: &Options, names: &dyn Names) -> Vec<Block> {
    let (lang, acceptor) = (names.lang(), node.acceptor());
    let name = |ballot| ballot_name(ballot, names.of_run());
    let ballot = |ballot| Tile::new(name(ballot), Fill::Filled, ballot_tone(ballot));
    let value = |value: &str| Tile::new(value, Fill::Outlined, Tone::Plain);
    let mut slots = Vec::new();
    if options.proposers.is_none_or(|proposers| proposers.contains(id)) {
        let proposer = node.proposer();
        slots.push(
            Content::from(proposer.wish.as_ref().map(|it| value(it))).under(word!(lang, "wants", "想要")),
        );
        slots.push(
            Content::from(proposer.tally.as_ref().map(|tally| ballot(tally.ballot)))
                .under(word!(lang, "ballot", "编号")),
        );
    }
    if options.acceptors.is_none_or(|acceptors| acceptors.contains(id)) {
        let accepted = acceptor
            .accepted
            .as_ref()
            .map(|it| Tile { tone: ballot_tone(it.ballot), ..value(&it.value) }.corner(name(it.ballot)));
        slots.push(Content::from(acceptor.promised.map(ballot)).under(word!(lang, "promised", "已承诺")));
        slots.push(Content::from(accepted).under(word!(lang, "accepted", "已接受")));
    }
    vec![Slots { is_tall: true, ..Slots::new(110, slots) }.block()]
}

fn record(record: &Record, names: &dyn Names) -> Option<String> {
    let (lang, name) = (names.lang(), |ballot| ballot_name(ballot, names.of_run()));
    Some(match record {
        Record::Formatted { .. } => return None,
        Record::Tried { ballot } if ballot.is_real() => {
            say!(lang, "your ballot {}", "你的编号 {}", name(*ballot))
        }
        Record::Promised { ballot } => {
            say!(lang, "a promise for ballot {}", "对编号 {} 的承诺", name(*ballot))
        }
        Record::Accepted(it) => {
            say!(lang, "{} in ballot {}", "{}，编号 {}", quoted(&it.value), name(it.ballot))
        }
        _ => Synod::record_text(record, lang),
    })
}

fn content(message: &Message, names: &dyn Names) -> Option<String> {
    let (lang, name) = (names.lang(), |ballot| ballot_name(ballot, names.of_run()));
    match message {
        Message::Promise { accepted: Some(it), .. } => Some(say!(
            lang,
            "It accepted that value in ballot {}.",
            "该值是在编号 {} 下接受的。",
            name(it.ballot)
        )),
        Message::Promise { accepted: None, .. } => {
            Some(say!(lang, "No value is reported.", "没有报告任何值。"))
        }
        Message::Accept(it) => Some(say!(lang, "Its ballot is {}.", "编号为 {}。", name(it.ballot))),
        _ => None,
    }
}
