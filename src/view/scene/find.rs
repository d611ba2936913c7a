//! Finding a step: by what it says, or by what it changed.

use std::cell::RefCell;

use super::Lang;
use super::detail::Detail;
use super::names::{self, Names, Naming, RunNames, run_names};
use super::portray::Portray;
use super::telling::{named_happening, named_sentence};
use crate::lang::{Language, Units};
use crate::narration;
use crate::protocol::NodeId;
use crate::sim::{Address, Recording};

/// How far back a change is looked for, in steps.
const CHANGE_STEPS_MAX: u32 = 100_000;

/// How many steps are run again at a time while looking back.
const STRETCH_STEPS: u32 = 1_024;

/// How values are written where only a change counts: the same for every reader, and times with every digit.
const TO_COMPARE: Lang = Lang { language: Language::En, units: Units::Us };

/// What people type, and the word that sentences have for it.
const OTHER_WORDS: [(&str, &str); 12] = [
    ("rejected", "reject"),
    ("reject", "refuse"),
    ("deny", "refuse"),
    ("denied", "refuse"),
    ("refuse", "reject"),
    ("deny", "reject"),
    ("denied", "reject"),
    ("fail", "crash"),
    ("reboot", "restart"),
    ("宕机", "崩溃"),
    ("重启", "重新启动"),
    ("重新启动", "重启"),
];

/// Whether a text has this word, or ours for it.
fn says(text: &str, word: &str) -> bool {
    let ours = |(theirs, ours): &(&str, &str)| word.starts_with(theirs) && text.contains(ours);
    text.contains(word) || OTHER_WORDS.iter().any(ours)
}

/// A word of a query, or the words that spell a role name.
struct Term {
    typed: String,
    /// The role name as sentences write it, in small letters.
    role: Option<String>,
}

impl Term {
    fn is_in(&self, text: &str) -> bool {
        says(text, &self.typed) || self.role.as_ref().is_some_and(|role| text.contains(role))
    }
}

fn terms(query: &str, roles: &Naming, lang: Lang) -> Vec<Term> {
    let (mut words, mut terms) = (query.split_whitespace(), Vec::new());
    while words.clone().next().is_some() {
        let found = roles.longest(&mut words.clone());
        let typed: Vec<&str> = words.by_ref().take(found.map_or(1, |(_, count)| count)).collect();
        let role = found.and_then(|(node, _)| roles.get(node, lang)).map(str::to_lowercase);
        terms.push(Term { typed: typed.join(" ").to_lowercase(), role });
    }
    terms
}

/// Names nodes by role and notes which, so that a step is also found by their addresses.
struct Mentions<'a> {
    names: &'a RunNames,
    nodes: RefCell<Vec<NodeId>>,
}

impl Names for Mentions<'_> {
    fn lang(&self) -> Lang {
        self.names.lang()
    }

    fn role(&self, node: NodeId) -> Option<String> {
        let name = self.names.role(node)?;
        self.nodes.try_borrow_mut().ok()?.push(node);
        Some(name)
    }

    fn form(&self, node: NodeId) -> crate::names::Form {
        self.names.form(node)
    }

    fn broken_rules(&self) -> crate::protocol::RuleSet {
        self.names.broken_rules()
    }

    fn of_run(&self) -> Option<&RunNames> {
        Some(self.names)
    }
}

/// A step that says all words of a query, among the cursor positions from one to another, both included. `forward`
/// asks for the first one, else it is the last. A query that is empty is found nowhere.
pub fn find<P: Portray>(
    recording: &Recording<P>,
    query: &str,
    positions: (u32, u32),
    forward: bool,
    lang: Lang,
) -> Option<u32> {
    with_names(recording, query, positions, forward, &run_names(recording.head().setup(), lang))
}

pub(crate) fn with_names<P: Portray>(
    recording: &Recording<P>,
    query: &str,
    (from, to): (u32, u32),
    forward: bool,
    names: &RunNames,
) -> Option<u32> {
    let terms = terms(query, names.naming(), names.lang());
    let to = to.min(recording.steps());
    if terms.is_empty() || from == 0 || from > to {
        return None;
    }
    let mut cluster = recording.at(from - 1);
    let mut found = None;
    for cursor in from..=to {
        let detail = Detail::next(recording, &mut cluster)?;
        let said = everything_said(&detail, &Mentions { names, nodes: RefCell::default() });
        if terms.iter().all(|term| term.is_in(&said)) {
            found = Some(cursor);
            if forward {
                break;
            }
        }
    }
    found
}

/// All that can be said of a step, in small letters: who, what, and each reason.
fn everything_said<P: Portray>(detail: &Detail<P>, names: &Mentions<'_>) -> String {
    let mut said = named_happening(&detail.happening, detail.party, names);
    let mut say = |more: &str| {
        said.push(' ');
        said.push_str(more);
    };
    say(&named_sentence(detail, names).text);
    if let Some(party) = detail.party {
        say(&names.party(party));
    }
    for effect in &detail.effects {
        if let Some(node) = detail.party.and_then(Address::node) {
            say(&names::phrase(names, &|names| narration::reason(&effect.why, node, detail, names)));
        }
        say(P::reason_source(&effect.why));
        if let crate::protocol::EffectBody::Send { message, .. } = &effect.body {
            say(P::message_kind_name(message));
        }
    }
    for node in names.nodes.take() {
        say(&node.to_string());
    }
    said.to_lowercase()
}

/// The last step at or before this cursor position that gave the field of a node with this key the value that it has.
pub fn last_change<P: Portray>(
    recording: &Recording<P>,
    node: NodeId,
    key: &str,
    cursor: u32,
) -> Option<u32> {
    let oldest = cursor.saturating_sub(CHANGE_STEPS_MAX);
    let mut end = cursor.min(recording.steps());
    while end > oldest {
        let start = end.saturating_sub(STRETCH_STEPS).max(oldest);
        let mine = (start..end).filter(|index| {
            recording.info(*index).is_some_and(|info| info.party == Some(Address::Node(node)))
        });
        let details = Detail::of_all(recording, &mine.collect::<Vec<_>>());
        let options = &recording.head().setup().options;
        let value = |process: &Option<P>| {
            let fields = process.as_ref()?.fields(options, &TO_COMPARE);
            fields.into_iter().find(|field| field.key == key).map(|field| field.value)
        };
        let changed = details.iter().rev().find(|detail| value(&detail.before) != value(&detail.after));
        if let Some(detail) = changed {
            return Some(detail.index + 1);
        }
        end = start;
    }
    None
}
