//! A verdict as data, and the one place that words it.

use std::cmp::Reverse;

use super::generic::Generic;
use crate::commentary::{Span, State};
use crate::names::{Names, RunNames, as_name, phrase, sentence};
use crate::protocol::NodeId;
use crate::sim::Address;
use crate::situation::{Entry, Kind, Words, in_words};
use crate::{Portray, word};

const NOTES_MAX: usize = 2;
/// A phone has four lines for a verdict.
const COLUMNS_MAX: usize = 170;

/// What came of a move.
#[derive(Clone, PartialEq, Debug)]
pub struct Judgment<P: Portray> {
    /// The most important fact.
    pub lead: Entry<P>,
    /// What blocks the lead, if that is a request without a response.
    pub obstacle: Option<Entry<P>>,
    /// What allows a "because".
    pub evidence: Option<Evidence<P>>,
    /// The other facts, by rank.
    pub others: Vec<Entry<P>>,
}

/// Why a verdict may name a cause.
#[derive(Clone, PartialEq, Debug)]
pub enum Evidence<P: Portray> {
    /// A node recorded a reason that the fact accepts as its cause.
    Reason {
        /// The index of its step.
        step: u32,
        /// The node.
        node: NodeId,
        /// The reason.
        reason: P::Reason,
    },
    /// The fact no longer holds on a fork in which the faults that it blames are repaired.
    Repaired,
    /// Only lost disks are left to blame, on such a fork or from the start.
    LostDisks,
}

/// A [`Judgment`] in the reader's language.
pub(super) struct Worded {
    pub label: String,
    pub outcome: String,
    pub caption: Vec<Span>,
    pub explanation: String,
    pub parties: Vec<Address>,
}

impl<P: Portray> Judgment<P> {
    /// `None` if the facts do not say what came of the move.
    pub(super) fn of(mut facts: Vec<Entry<P>>) -> Option<Self> {
        facts.retain(|it| it.is_new || it.kind != Kind::Holds);
        // What the move has changed comes first, but a waiting request takes its cause from the family's first obstacle.
        let waits = facts.iter().any(|it| it.kind == Kind::Outcome(State::Stuck));
        facts.sort_by_key(|it| (it.rank(), !waits && !it.is_new));
        facts.first().filter(|it| it.kind != Kind::Intact)?;
        if facts.iter().any(|it| it.state() == State::Harmed) {
            facts.retain(|it| it.kind != Kind::Intact);
        }
        let lead = facts.remove(0);
        let waits = lead.kind == Kind::Outcome(State::Stuck);
        let obstacle =
            facts.iter().position(|it| waits && it.kind == Kind::Blocked).map(|at| facts.remove(at));
        Some(Judgment { lead, obstacle, evidence: None, others: facts })
    }

    pub(super) fn only(lead: Entry<P>) -> Self {
        Judgment { lead, obstacle: None, evidence: None, others: Vec::new() }
    }

    /// Every fact, whether there is room to tell it or not.
    pub fn facts(&self) -> impl Iterator<Item = &Entry<P>> {
        [&self.lead].into_iter().chain(&self.obstacle).chain(&self.others)
    }

    /// The fact that the "because", the label and *Why?* are about.
    pub fn subject(&self) -> &Entry<P> {
        self.obstacle.as_ref().unwrap_or(&self.lead)
    }

    /// Whether a repair has something to do.
    pub fn is_blocked(&self) -> bool {
        self.facts().any(|it| it.state() == State::Stuck)
    }

    /// The facts that follow the lead. A loss is never left out, and a reader who has damaged a disk learns if the data is safe.
    fn notes(&self, has_damaged_disk: bool) -> Vec<&Entry<P>> {
        let reassurance = self.others.iter().find(|it| it.kind == Kind::Intact);
        let is_note = |it: &&Entry<P>| match it.kind {
            Kind::Standing => self.lead.kind == Kind::Message,
            Kind::Intact => false,
            _ => true,
        };
        let mut notes = Vec::from_iter(self.others.iter().filter(is_note));
        notes.sort_by_key(|it| Reverse(it.kind == Kind::Message));
        let reassurance = reassurance.filter(|_| notes.is_empty() || has_damaged_disk);
        let loss = notes.iter().skip(NOTES_MAX).copied().find(|it| it.state() == State::Harmed);
        let last = reassurance.or(loss);
        notes.truncate(NOTES_MAX - usize::from(last.is_some()));
        notes.extend(last);
        notes
    }

    /// It reads "LEAD, because CAUSE. NOTES"
    pub(super) fn worded(&self, has_damaged_disk: bool, names: &RunNames) -> Worded {
        let (lang, for_picture) = (names.lang(), names.for_picture());
        let words = |it: &Entry<P>| in_words(&for_picture, &|names| it.fact.words(it.is_new, names));
        // A step's narration and a violation come with their full stop.
        let ended =
            |text: String| if text.ends_with(['.', '。']) { text } else { text + word!(lang, ".", "。") };
        let whole = |text: &str| sentence(names, &|_| text.to_owned());
        let (lead, subject) = (whole(&words(&self.lead).sentence), self.subject());
        let mut about = words(subject);
        if let Some(Evidence::Reason { node, reason, .. }) = &self.evidence
            && let Some(cause) = in_words(&for_picture, &|names| subject.fact.cause(*node, reason, names))
        {
            about.detail = cause.clause;
            about.explanation =
                if cause.explanation.is_empty() { about.explanation } else { cause.explanation };
        }
        let (mark, because) = match self.evidence {
            Some(_) => (word!(lang, ", ", "，"), word!(lang, "because ", "因为")),
            None => (word!(lang, ": ", "："), ""),
        };
        let mut caption = match about.detail.is_empty() {
            true => vec![Span::strong(ended(lead.clone()))],
            false => vec![
                Span::plain(lead.clone() + mark),
                Span::strong(ended(phrase(names, &|_| as_name(because) + &about.detail))),
            ],
        };
        let spaced = |text: &str| word!(lang, " ", "").to_owned() + &ended(whole(text));
        let notes = self.notes(has_damaged_disk).into_iter().map(|it| (it, words(it)));
        let notes = Vec::from_iter(notes.map(|(note, words)| (note, spaced(&words.sentence), words)));
        let texts = caption.iter().map(|span| &span.text).chain(notes.iter().map(|(_, short, _)| short));
        let mut used: usize = texts.map(|text| columns(text)).sum();
        for (at, (note, short, Words { sentence, detail, .. })) in notes.into_iter().enumerate() {
            let long = spaced(&(sentence + word!(lang, ": ", "：") + &detail));
            let with_detail = used + columns(&long) - columns(&short);
            let needs_detail = note.kind == Kind::Aftermath || (note.kind == Kind::Blocked && note.is_new);
            if needs_detail && !detail.is_empty() && with_detail <= COLUMNS_MAX {
                used = with_detail;
                caption.push(Span::plain(long));
            } else if at == 0
                || used <= COLUMNS_MAX
                || note.kind == Kind::Intact
                || note.state() == State::Harmed
            {
                caption.push(Span::plain(short));
            }
        }
        let unchanged =
            self.others.iter().find(|it| matches!(it.any().downcast_ref(), Some(Generic::<P>::Unchanged)));
        let label = unchanged.map_or(about.label, |it| words(it).label);
        Worded {
            label: phrase(names, &|_| label.clone()),
            outcome: ended(lead),
            caption,
            explanation: whole(&about.explanation),
            parties: about.parties,
        }
    }
}

/// A Chinese character is as wide as two Latin ones.
fn columns(text: &str) -> usize {
    text.chars().map(|letter| if letter >= '\u{2e80}' { 2 } else { 1 }).sum()
}
