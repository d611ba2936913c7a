//! What the machines of 2PC and 3PC are called.

use lamplight_protocol::{NodeId, RuleSet};
use lamplight_scene::names::{Form, Names, with_article};
use lamplight_scene::{Lang, say, word};
use lamplight_sim::Address;

use crate::protocol::COORDINATOR;

pub(super) fn name(node: NodeId, lang: Lang) -> String {
    if node == COORDINATOR { say!(lang, "coordinator", "协调者") } else { bank(node, lang) }
}

/// The grammar of [`name`].
pub(super) fn form(node: NodeId, lang: Lang) -> Form {
    if node == COORDINATOR {
        Form::Definite
    } else {
        Form::Member { many: word!(lang, "banks", "家银行") }
    }
}

/// n2 is bank A. Banks after Z go by their address.
pub(super) fn bank(site: NodeId, lang: Lang) -> String {
    let letter = site.index().checked_sub(1).and_then(|at| ('A'..='Z').nth(at));
    let name = letter.map_or_else(|| site.to_string(), String::from);
    say!(lang, "bank {name}", "银行 {name}")
}

/// The names of [`name`], which do not depend on the options.
pub(super) struct ByRole(pub Lang);

impl Names for ByRole {
    fn lang(&self) -> Lang {
        self.0
    }

    fn of(&self, node: NodeId) -> String {
        name(node, self.0)
    }
}

/// Gives the coordinator the article that it needs in an English sentence.
pub(super) struct InSentence<'a>(pub &'a dyn Names);

impl Names for InSentence<'_> {
    fn lang(&self) -> Lang {
        self.0.lang()
    }

    fn of(&self, node: NodeId) -> String {
        with_article(Address::Node(node), self.0)
    }

    fn broken_rules(&self) -> RuleSet {
        self.0.broken_rules()
    }
}
