//! What a family supplies for beats.

use std::fmt::{self, Display, Formatter};

use lamplight_scenario::names::delimited;

use crate::model::Tone;
use crate::names::{Form, Names, RunNames, as_name, with_article};
use crate::sim::Address;
use crate::{Lang, say, word};

/// How a message is shown while its beat plays.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Cue {
    /// A sentence of about six words that is true once the message is sent, whether or not it arrives.
    pub action: String,
    /// What its token calls it, if the name of its kind is not plain language.
    pub name: Option<String>,
    /// What its token shows besides that name.
    pub face: Option<String>,
    /// Its token's color.
    pub tone: Tone,
}

impl Cue {
    /// A cue with the default token.
    pub fn new(action: String) -> Cue {
        Cue { action, name: None, face: None, tone: Tone::Member }
    }

    /// Sets what the token calls the message.
    pub fn name(self, name: impl Into<String>) -> Cue {
        Cue { name: Some(name.into()), ..self }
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

/// Parties as a sentence names them: `the coordinator`, `n1 and n2`, or `3 banks`.
#[derive(Clone, Debug)]
pub struct Parties {
    text: String,
    is_one: bool,
    first: Option<Address>,
    names: Option<RunNames>,
}

impl Parties {
    pub(crate) fn new(mut all: Vec<Address>, names: &dyn Names) -> Parties {
        all.sort();
        all.dedup();
        let lang = names.lang();
        let count = all.len();
        let name = |party: &Address| with_article(*party, names);
        let mut forms = all.iter().map(|party| party.node().map(|node| names.form(node)));
        let form = forms.next().flatten().filter(|first| forms.all(|form| form.as_ref() == Some(first)));
        let text = match (all.as_slice(), &form) {
            ([one], _) => name(one),
            ([first, second], _) => say!(lang, "{} and {}", "{} 和 {}", name(first), name(second)),
            ([Address::Client(_), ..], _) => as_name(&say!(lang, "{count} clients", "{count} 个客户端")),
            (_, Some(Form::Member { many })) => as_name(&format!("{count} {many}")),
            _ => as_name(&say!(lang, "{count} nodes", "{count} 个节点")),
        };
        let is_one = count == 1 && form != Some(Form::Plural);
        Parties { text, is_one, first: all.first().copied(), names: names.of_run().cloned() }
    }

    /// The senders and the receivers of some messages. Two lists that overlap would not say who sends to whom.
    pub(super) fn ends(links: Vec<(Address, Address)>, names: &dyn Names) -> [Parties; 2] {
        let (from, to): (Vec<Address>, Vec<Address>) = links.into_iter().unzip();
        let overlap = from.iter().any(|party| to.contains(party));
        let [from, mut to] = [from, to].map(|parties| Parties::new(parties, names));
        if overlap && !from.is_one && !to.is_one {
            to.text = as_name(word!(names.lang(), "their peers", "其他节点"));
        }
        [from, to]
    }

    /// The same parties in a later clause. Chinese leaves the subject out there.
    /// The node that the reader is.
    pub(crate) fn reader(node: crate::protocol::NodeId, is_subject: bool, names: &dyn Names) -> Parties {
        let you =
            if is_subject { word!(names.lang(), "You", "你") } else { word!(names.lang(), "you", "你") };
        Parties { text: as_name(you), is_one: false, ..Parties::new(vec![node.into()], names) }
    }

    pub(super) fn pronoun(&self, lang: Lang) -> Parties {
        let text = self.either(word!(lang, "it", ""), word!(lang, "they", ""));
        Parties { text: text.to_owned(), ..self.clone() }
    }

    /// The name of another machine in the same sentence, with its article.
    pub fn other(&self, machine: impl Into<Address>) -> String {
        let address = machine.into();
        self.names.as_ref().map_or_else(|| address.to_string(), |names| delimited(address, names))
    }

    /// The one with the lowest address.
    pub fn first(&self) -> Option<Address> {
        self.first
    }

    /// The names of their run.
    pub fn names(&self) -> Option<&RunNames> {
        self.names.as_ref()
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

impl Display for Parties {
    fn fmt(&self, formatter: &mut Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.text)
    }
}
