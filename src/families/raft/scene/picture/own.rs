//! What one server knows, for its point of view.

use lamplight_protocol::NodeId;
use lamplight_protocol::key_value::Store;
use lamplight_scene::model::Tone;
use lamplight_scene::names::Names;
use lamplight_scene::picture::{Block, Content, Fill, Label, Slots, Text, Tile};
use lamplight_scene::viewpoint::Hints;
use lamplight_scene::{Portray, say, word};

use super::data::assignment;
use crate::Server;
use crate::protocol::{Message, Options, Payload, Record};
use crate::scene::membership::configuration_text;
use crate::scene::{entry_hint, payload_text};

const ENTRIES_SHOWN: u64 = 4;

pub(in crate::scene) const HINTS: Hints<Server> = Hints { state, record: Some(record), content };

fn state(server: &Server, id: NodeId, _: &Options, names: &dyn Names) -> Vec<Block> {
    let (lang, log, term) = (names.lang(), server.log(), server.term());
    let vote = match server.voted_for() {
        Some(node) if node == id => say!(lang, "term {term}, voted for yourself", "任期 {term}，已投给自己"),
        Some(node) => say!(lang, "term {term}, voted for {}", "任期 {term}，已投给 {}", names.of(node)),
        None => say!(lang, "term {term}, no vote yet", "任期 {term}，尚未投票"),
    };
    let first = log.last_index().saturating_sub(ENTRIES_SHOWN - 1).max(1);
    let slot = |index: u64| {
        let tile = log.get(index).map(|entry| {
            let is_committed = index <= server.commit_index();
            let text = match &entry.payload {
                Payload::NoOp => word!(lang, "no-op", "空操作").to_owned(),
                payload => assignment(payload).unwrap_or_else(|| payload_text(&entry.payload, names)),
            };
            let fill = if is_committed { Fill::Filled } else { Fill::Outlined };
            let hint = entry_hint(index, entry.term, &entry.payload, is_committed, names);
            Tile::new(text, fill, Tone::Era(entry.term)).corner(entry.term.to_string()).hint(hint)
        });
        Content::from(tile).under(Label::or(say!(lang, "entry {index}", "条目 {index}"), index.to_string()))
    };
    let entries = Slots { is_tall: true, ..Slots::new(96, (first..first + ENTRIES_SHOWN).map(slot)) };
    vec![Text::new(vote).bold().block(), entries.block()]
}

fn record(record: &Record<Store>, names: &dyn Names) -> Option<String> {
    let lang = names.lang();
    match record {
        Record::Formatted { .. } | Record::Cluster(_) => None,
        // Every node starts with this one.
        Record::HardState { term: 0, .. } => None,
        Record::HardState { term, voted_for: Some(node) } => {
            Some(say!(lang, "a vote for {} in term {term}", "在任期 {term} 投给 {} 的选票", names.of(*node)))
        }
        Record::Entry { index, entry } => {
            Some(say!(lang, "entry {index} of term {}", "任期 {} 的条目 {index}", entry.term))
        }
        Record::Configuration { configuration, .. } => Some(configuration_text(configuration, names)),
        _ => Some(Server::record_text(record, lang)),
    }
}

fn content(message: &Message<Store>, names: &dyn Names) -> Option<String> {
    let (Message::RequestVote { last_log_index: index, last_log_term: term, .. }
    | Message::PreVote { last_log_index: index, last_log_term: term, .. }) = message.content()
    else {
        return None;
    };
    Some(match index {
        0 => say!(names.lang(), "Its log is empty.", "它的日志是空的。"),
        _ => say!(
            names.lang(),
            "Its log ends with entry {index} of term {term}.",
            "它的日志止于任期 {term} 的条目 {index}。"
        ),
    })
}
