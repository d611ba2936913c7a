//! What the machines of 2PC and 3PC are called.

use lamplight_protocol::NodeId;
use lamplight_scene::names::{Names, Role, with_article};
use lamplight_scene::{Lang, say, word};
use lamplight_sim::Address;

use crate::protocol::COORDINATOR;

pub(super) fn role(node: NodeId, lang: Lang) -> Role {
    if node == COORDINATOR {
        Role::definite(word!(lang, "coordinator", "协调者"))
    } else {
        bank(node, lang)
    }
}

/// n2 is bank A. Banks after Z go by their address.
pub(super) fn letter(site: NodeId) -> String {
    let letter = site.index().checked_sub(1).and_then(|at| ('A'..='Z').nth(at));
    letter.map_or_else(|| site.to_string(), String::from)
}

pub(super) fn bank(site: NodeId, lang: Lang) -> Role {
    let name = letter(site);
    Role::member(say!(lang, "bank {name}", "银行 {name}"), word!(lang, "banks", "家银行"))
}

/// The coordinator with its article. It keeps its role even where the other nodes go by their addresses.
pub(super) fn coordinator(names: &dyn Names) -> String {
    let lang = names.lang();
    match names.role(COORDINATOR) {
        Some(_) => with_article(Address::Node(COORDINATOR), names),
        None => say!(lang, "the coordinator", "协调者"),
    }
}
