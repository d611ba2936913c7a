//! A fact in the reader's language.

use std::cell::Cell;

use super::{Fact, Facts, Kind};
use crate::model::Tone;
use crate::moment::Moment;
use crate::names::{Names, WithArticles, as_name, phrase, sentence};
use crate::protocol::NodeId;
use crate::sim::Address;
use crate::{Lang, Portray, say, telling, word};

/// The engine gives the names in these texts their capitals and spaces.
#[derive(Clone, Default, Debug)]
pub struct Words {
    /// Two or three words for the track, and for the card of a client that still waits.
    pub(crate) label: String,
    /// A sentence without its full stop.
    pub(crate) sentence: String,
    pub(crate) detail: String,
    pub(crate) explanation: String,
    pub(crate) parties: Vec<Address>,
    headline: Option<(String, Tone)>,
}

/// What a recorded reason adds to a fact.
#[derive(Clone, Debug)]
pub struct Cause {
    pub(crate) clause: String,
    pub(crate) explanation: String,
}

impl Words {
    pub fn new(label: impl Into<String>, sentence: impl Into<String>) -> Words {
        Words { label: label.into(), sentence: sentence.into(), ..Words::default() }
    }

    /// For a fact that only ever follows another.
    pub fn note(sentence: impl Into<String>) -> Words {
        Words::new("", sentence)
    }

    /// A clause that the fact itself makes true. It follows "because" if a fork confirms the faults that the fact blames,
    /// and otherwise a colon. A recorded cause takes its place.
    pub fn detail(self, clause: impl Into<String>) -> Words {
        Words { detail: clause.into(), ..self }
    }

    /// The answer to *Why?*: the rule behind the fact, in two or three sentences.
    pub fn explained(self, explanation: impl Into<String>) -> Words {
        Words { explanation: explanation.into(), ..self }
    }

    /// The machines that the picture highlights.
    pub fn about(self, parties: impl IntoIterator<Item = impl Into<Address>>) -> Words {
        Words { parties: parties.into_iter().map(Into::into).collect(), ..self }
    }

    /// Replaces the sentence above the picture, where it stands without its detail.
    pub fn headline(self, sentence: impl Into<String>, tone: Tone) -> Words {
        Words { headline: Some((sentence.into(), tone)), ..self }
    }
}

impl Cause {
    pub fn new(clause: impl Into<String>) -> Cause {
        Cause { clause: clause.into(), explanation: String::new() }
    }

    /// Replaces the fact's answer to *Why?*.
    pub fn explained(self, explanation: impl Into<String>) -> Cause {
        Cause { explanation: explanation.into(), ..self }
    }
}

/// Runs `write` with names that [`sentence`] and [`phrase`] can fit in afterward.
pub(crate) fn in_words<T: Default>(names: &dyn Names, write: &dyn Fn(&dyn Names) -> T) -> T {
    let written = Cell::default();
    phrase(&WithArticles(names), &|names| {
        written.set(write(names));
        String::new()
    });
    written.take()
}

/// The first loss or obstacle of [`Portray::situation`], as the line above the picture.
pub fn headline<P: Portray>(moment: &Moment<'_, P>) -> Option<(String, Tone)> {
    let facts = Facts::at(moment);
    let first =
        facts.entries.iter().find(|it| matches!(it.kind, Kind::Lost | Kind::Endangered | Kind::Blocked))?;
    Some(stated(&*first.fact, moment))
}

/// A loss or an obstacle as the line above the picture.
pub fn stated<P: Portray>(fact: &dyn Fact<P>, moment: &Moment<'_, P>) -> (String, Tone) {
    let Words { sentence: text, headline, .. } = in_words(moment.names(), &|names| fact.words(true, names));
    let (text, tone) = headline.unwrap_or((text + word!(moment.lang, ".", "。"), Tone::Bad));
    (sentence(moment.names(), &|_| text.clone()), tone)
}

/// The names of some nodes: `n1, n2 and n3`.
pub fn listed(nodes: impl IntoIterator<Item = NodeId>, names: &dyn Names) -> String {
    joined(nodes.into_iter().map(|node| names.of(node)).collect(), names.lang())
}

pub(crate) fn joined(mut items: Vec<String>, lang: Lang) -> String {
    let last = items.pop().unwrap_or_default();
    match items.is_empty() {
        true => last,
        false => [telling::listed(&items, lang), as_name(word!(lang, " and ", "和")), last].concat(),
    }
}

/// The usual reassurance, for [`Kind::Intact`].
#[derive(PartialEq, Debug)]
pub struct NothingLost;

impl<P: Portray> Fact<P> for NothingLost {
    fn words(&self, _: bool, names: &dyn Names) -> Words {
        Words::note(say!(names.lang(), "Nothing is lost", "没有丢失任何数据"))
    }
}
