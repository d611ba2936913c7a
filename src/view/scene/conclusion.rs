//! What a family says about the result of a reader's move. See `docs/internals/PLAYBACK.md`.

pub use lamplight_draw::kit::commentary::State;

use crate::names::{Names, as_name};
use crate::protocol::{ClientId, NodeId};
use crate::sim::{Address, Cluster, Intervention, InterventionOf};
use crate::{Lang, Portray, narration, say, telling, word};

/// A note cuts a longer command or response.
const QUOTED_CHARS_MAX: usize = 28;

/// What the reader has done.
#[non_exhaustive]
pub struct Move<'a, P: Portray> {
    /// The cluster just before it.
    pub before: &'a Cluster<P>,
    /// Its interventions, which have no step between them.
    pub actions: &'a [InterventionOf<P>],
    /// The command that it sends, or else an earlier one of the reader that had no response yet.
    pub request: Option<Request<'a, P>>,
    /// The reader's commands that were queued ahead of that one, with their responses.
    pub(crate) earlier: Vec<(&'a P::Command, &'a P::Answer)>,
    /// Whether an invariant was violated before it. The engine then says so in place of the note.
    pub follows_violation: bool,
    /// The names for the conclusion. The engine gives them capitals and spaces afterward.
    pub names: &'a dyn Names,
}

/// One of the reader's commands.
#[non_exhaustive]
pub struct Request<'a, P: Portray> {
    pub client: ClientId,
    pub command: &'a P::Command,
    /// Whether the client still waits. One that has given up has no response either.
    pub is_waiting: bool,
    pub response: Option<&'a P::Answer>,
}

impl<P: Portray> Move<'_, P> {
    /// Its last operator command, with the node that received it.
    pub fn operation(&self) -> Option<(NodeId, &P::Operation)> {
        self.actions.iter().rev().find_map(|action| match action {
            Intervention::Operation { node, operation } => Some((*node, operation)),
            _ => None,
        })
    }

    /// Whether it sends a command itself.
    pub fn sends_command(&self) -> bool {
        self.actions.iter().any(|action| matches!(action, Intervention::Command { .. }))
    }

    /// The names of some nodes: `n1, n2 and n3`.
    pub fn listed(&self, nodes: impl IntoIterator<Item = NodeId>) -> String {
        joined(nodes.into_iter().map(|node| self.names.of(node)).collect(), self.names.lang())
    }

    /// Replaces the note with the responses to the reader's queued commands, because the client's card keeps only the last.
    pub fn with_earlier_responses(&self, conclusion: Conclusion) -> Conclusion {
        if self.earlier.is_empty() || conclusion.state == State::Harmed {
            return conclusion;
        }
        let lang = self.names.lang();
        let quoted = |text: String| match text.char_indices().nth(QUOTED_CHARS_MAX) {
            Some((end, _)) => format!("“{}…”", text.get(..end).unwrap_or_default()),
            None => format!("“{text}”"),
        };
        let clauses = Vec::from_iter(self.earlier.iter().map(|(command, response)| {
            let command = quoted(P::command_text(command));
            let response = quoted(narration::answer::<P>(response, &lang));
            say!(lang, "{command} got {response}", "{command}得到{response}")
        }));
        let clauses = clauses.join(word!(lang, ", ", "，"));
        conclusion.note(say!(lang, "Before it, {clauses}.", "在它之前，{clauses}。"))
    }

    /// The nodes that it restarts or resumes.
    pub fn revived(&self) -> impl Iterator<Item = NodeId> {
        self.actions.iter().filter_map(|action| match action {
            Intervention::Restart { node } | Intervention::Resume { node } => Some(*node),
            _ => None,
        })
    }
}

/// It reads "OUTCOME, because CAUSE. NOTE"
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Conclusion {
    pub state: State,
    /// Two or three words for the track, and for the card of a client that still waits.
    pub label: String,
    /// A sentence without its full stop.
    pub outcome: String,
    /// A clause.
    pub cause: String,
    /// A whole sentence that says what is lost, or that nothing is.
    pub note: String,
    /// The answer to *Why?*: the rule behind the cause, in two or three sentences.
    pub explanation: String,
    /// The machines that the picture highlights.
    pub parties: Vec<Address>,
    /// Whether this harm may soon lead to a worse one. The engine then looks beyond the violation, and tells that one.
    pub may_worsen: bool,
}

impl Conclusion {
    pub fn new(state: State, label: impl Into<String>, outcome: impl Into<String>) -> Conclusion {
        let (label, outcome) = (label.into(), outcome.into());
        let (cause, note, explanation) = Default::default();
        Conclusion { state, label, outcome, cause, note, explanation, parties: Vec::new(), may_worsen: false }
    }

    /// The cluster is still at work, so the engine looks further ahead.
    pub fn undecided() -> Conclusion {
        Conclusion::new(State::Undecided, "", "")
    }

    pub fn because(self, cause: impl Into<String>) -> Conclusion {
        Conclusion { cause: cause.into(), ..self }
    }

    pub fn note(self, note: impl Into<String>) -> Conclusion {
        Conclusion { note: note.into(), ..self }
    }

    pub fn explained(self, explanation: impl Into<String>) -> Conclusion {
        Conclusion { explanation: explanation.into(), ..self }
    }

    pub fn about(self, parties: impl IntoIterator<Item = impl Into<Address>>) -> Conclusion {
        Conclusion { parties: parties.into_iter().map(Into::into).collect(), ..self }
    }
}

pub(crate) fn joined(mut items: Vec<String>, lang: Lang) -> String {
    let last = items.pop().unwrap_or_default();
    match items.is_empty() {
        true => last,
        false => [telling::listed(&items, lang), as_name(word!(lang, " and ", "和")), last].concat(),
    }
}
