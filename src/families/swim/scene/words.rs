//! Names of states, entries and sets of nodes.

use lamplight_protocol::NodeSet;
use lamplight_scene::names::Names;
use lamplight_scene::{say, word};

pub(super) use crate::describe::{belief, state};

/// The first few names, and how many follow.
pub(super) fn names(nodes: NodeSet, names: &dyn Names) -> String {
    const SHOWN: u16 = 8;
    let lang = names.lang();
    let names: Vec<String> = nodes.iter().take(SHOWN.into()).map(|node| names.of(node)).collect();
    let names = names.join(word!(lang, ", ", "、"));
    match nodes.len().saturating_sub(SHOWN) {
        _ if nodes.is_empty() => "–".to_owned(),
        0 => names,
        more => say!(lang, "{names} and {more} more", "{names} 及另外 {more} 个"),
    }
}
