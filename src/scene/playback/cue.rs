//! What a family supplies for beats.

use std::fmt::{self, Display, Formatter};

use lamplight_scenario::names::as_name;

use crate::model::Tone;
use crate::names::Names;
use crate::say;
use crate::sim::Address;

/// How a message is shown while its beat plays.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Cue {
    /// A sentence of about six words that is true once the message is sent, whether or not it arrives.
    pub action: String,
    /// What its token shows besides the message's kind.
    pub face: Option<String>,
    /// Its token's color.
    pub tone: Tone,
}

impl Cue {
    /// A cue with the default token.
    pub fn new(action: String) -> Cue {
        Cue { action, face: None, tone: Tone::Member }
    }

    /// Sets what the token shows.
    pub fn face(self, face: impl Into<String>) -> Cue {
        Cue { face: Some(face.into()), ..self }
    }

    /// Sets the token's color.
    pub fn tone(self, tone: Tone) -> Cue {
        Cue { tone, ..self }
    }
}

/// Parties as a sentence names them: `n1`, `n1 and n2`, or `3 banks`.
#[derive(Clone, Debug)]
pub struct Parties {
    text: String,
    is_one: bool,
}

impl Parties {
    pub(crate) fn new(mut all: Vec<Address>, names: &dyn Names) -> Parties {
        all.sort();
        all.dedup();
        let lang = names.lang();
        let count = all.len();
        let text = match all.as_slice() {
            [one] => names.party(*one),
            [first, second] => say!(lang, "{} and {}", "{} 和 {}", names.party(*first), names.party(*second)),
            [Address::Client(_), ..] => as_name(&say!(lang, "{count} clients", "{count} 个客户端")),
            _ => {
                let noun = shared_role(&all, names).unwrap_or_else(|| say!(lang, "node", "节点"));
                let gap = if noun.is_ascii() { " " } else { "" };
                as_name(&say!(lang, "{count}{gap}{noun}s", "{count} 个{gap}{noun}"))
            }
        };
        // One node can stand for many, as `clients` does.
        let role = all.first().and_then(|party| names.role(party.node()?));
        let is_plural = role.is_some_and(|role| crate::names::is_plural(&role));
        Parties { text, is_one: count == 1 && !is_plural }
    }

    /// The senders and the receivers of some messages. Two lists that overlap would not say who sends to whom.
    pub(super) fn ends(links: Vec<(Address, Address)>, names: &dyn Names) -> [Parties; 2] {
        let (from, to): (Vec<Address>, Vec<Address>) = links.into_iter().unzip();
        let overlap = from.iter().any(|party| to.contains(party));
        let [from, mut to] = [from, to].map(|parties| Parties::new(parties, names));
        if overlap && !from.is_one && !to.is_one {
            to.text = as_name(&say!(names.lang(), "peers", "其他节点"));
        }
        [from, to]
    }

    /// The ending of an English verb that has them as its subject.
    pub fn s(&self) -> &'static str {
        self.either("s", "")
    }

    /// Chooses between a singular and a plural form.
    pub fn either<T>(&self, singular: T, plural: T) -> T {
        if self.is_one { singular } else { plural }
    }
}

/// The noun of a series such as `bank A` and `bank B`, if its plural is regular.
fn shared_role(parties: &[Address], names: &dyn Names) -> Option<String> {
    let mut nouns = parties.iter().map(|party| {
        let role = names.role(party.node()?)?;
        role.rsplit_once(' ').filter(|(_, mark)| mark.len() == 1).map(|(noun, _)| noun.to_owned())
    });
    let first = nouns.next()?;
    nouns.all(|noun| noun == first).then_some(first?).filter(|noun| !noun.ends_with(['s', 'y']))
}

impl Display for Parties {
    fn fmt(&self, formatter: &mut Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.text)
    }
}
