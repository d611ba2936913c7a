//! The typed facts from which a headline, a verdict, its label and *Why?* are worded. See `docs/internals/PLAYBACK.md`.

mod faults;
mod words;

use std::any::Any;
use std::fmt::Debug;
use std::mem::discriminant;
use std::rc::Rc;

pub use lamplight_draw::kit::commentary::State;

pub use self::faults::{Fault, are_linked, reached, running};
pub use self::words::{Cause, NothingLost, Words, headline, listed, stated};
pub(crate) use self::words::{in_words, joined};
use crate::Portray;
use crate::moment::Moment;
use crate::names::Names;
use crate::protocol::{ClientId, NodeId};
use crate::sim::{Intervention, InterventionOf};

/// Something that is true of a cluster, or of what has happened since a move. It holds no text, and nothing that merely
/// repeats, such as the term of a candidate that cannot win.
pub trait Fact<P: Portray>: Comparable {
    /// `is_new` is false if the fact held before the move.
    fn words(&self, is_new: bool, names: &dyn Names) -> Words;

    /// The clause after "because", if this reason that a node has recorded is what made the fact true.
    fn cause(&self, _node: NodeId, _reason: &P::Reason, _names: &dyn Names) -> Option<Cause> {
        None
    }

    /// Whether it adds nothing to a fact that held before the move. An obstacle that repeats a consequence is not told.
    fn repeats(&self, earlier: &dyn Any) -> bool {
        self.equals(earlier)
    }
}

/// Compares facts of any types. Every type that derives `PartialEq` and `Debug` has it.
pub trait Comparable: Any + Debug {
    fn equals(&self, other: &dyn Any) -> bool;

    /// Whether both are the same variant of the same type.
    fn is_like(&self, other: &dyn Any) -> bool;
}

impl<T: Any + Debug + PartialEq> Comparable for T {
    fn equals(&self, other: &dyn Any) -> bool {
        other.downcast_ref() == Some(self)
    }

    fn is_like(&self, other: &dyn Any) -> bool {
        other.downcast_ref().map(discriminant::<T>) == Some(discriminant(self))
    }
}

/// The part that a fact plays in a verdict.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Kind {
    /// A guarantee is broken, or data is gone.
    Lost,
    /// A guarantee is broken, and a loss may follow. The engine looks beyond the violation for it.
    Endangered,
    /// What came of the move, or of the reader's request. A request that is `Stuck` gets its cause from the first obstacle.
    Outcome(State),
    /// It holds now, and is told only if it did not hold before the move.
    Holds,
    /// An obstacle: something cannot finish until a fault is repaired.
    Blocked,
    /// What became of the message that the reader has moved.
    Message,
    /// A lesser consequence of the move.
    Noted,
    /// How things stand. It is told if the move has changed nothing.
    Standing,
    /// A `Standing` fact that follows a response. Without it, the verdict would not mention the fault or the repair.
    Aftermath,
    /// A reassurance. It is told if nothing is lost, and the verdict has no other note or the move damages a disk.
    Intact,
}

/// A fact with its part in a verdict.
#[derive(Clone, Debug)]
pub struct Entry<P: Portray> {
    pub kind: Kind,
    pub fact: Rc<dyn Fact<P>>,
    /// The faults without which it would not hold.
    pub blames: Vec<Fault>,
    pub is_new: bool,
}

impl<P: Portray> PartialEq for Entry<P> {
    fn eq(&self, other: &Self) -> bool {
        (self.kind, &self.blames) == (other.kind, &other.blames) && self.fact.equals(other.any())
    }
}

impl<P: Portray> Entry<P> {
    pub(crate) fn new(kind: Kind, fact: impl Fact<P>) -> Self {
        Entry { kind, fact: Rc::new(fact), blames: Vec::new(), is_new: true }
    }

    pub fn any(&self) -> &dyn Any {
        &*self.fact
    }

    pub fn state(&self) -> State {
        match self.kind {
            Kind::Lost | Kind::Endangered => State::Harmed,
            Kind::Outcome(state) => state,
            Kind::Blocked => State::Stuck,
            _ => State::Done,
        }
    }

    pub(crate) fn is_new_harm(&self) -> bool {
        self.is_new && self.state() == State::Harmed
    }

    /// The lowest comes first. Among equals, the order in which they were added decides.
    pub(crate) fn rank(&self) -> u8 {
        match self.kind {
            Kind::Lost | Kind::Endangered if !self.is_new => 7,
            Kind::Lost => 0,
            Kind::Endangered => 1,
            Kind::Outcome(_) | Kind::Holds => 2,
            Kind::Blocked => 3,
            Kind::Message => 4,
            Kind::Noted => 5,
            Kind::Standing | Kind::Aftermath => 6,
            Kind::Intact => 8,
        }
    }
}

/// The facts that a family finds.
#[derive(Debug)]
pub struct Facts<P: Portray> {
    pub(crate) entries: Vec<Entry<P>>,
    pub(crate) is_open: bool,
}

impl<P: Portray> Facts<P> {
    pub(crate) fn none() -> Self {
        Facts { entries: Vec::new(), is_open: false }
    }

    /// What holds at a moment, whatever led to it.
    pub(crate) fn at(moment: &Moment<'_, P>) -> Self {
        let mut facts = Facts::none();
        P::situation(moment, &mut facts);
        facts
    }

    /// Has the first `Standing` fact told, if the request's outcome is the only fact that ranks above a note.
    pub(crate) fn tell_standing(&mut self) {
        let is_major = |it: &&Entry<P>| match it.kind {
            Kind::Holds => it.is_new,
            Kind::Noted | Kind::Standing | Kind::Intact => false,
            _ => true,
        };
        if self.entries.iter().filter(is_major).count() == 1
            && let Some(standing) = self.entries.iter_mut().find(|it| it.kind == Kind::Standing)
        {
            standing.kind = Kind::Aftermath;
        }
    }

    pub fn add(&mut self, kind: Kind, fact: impl Fact<P>) {
        self.entries.push(Entry::new(kind, fact));
    }

    /// Adds an obstacle or a loss. Its [`Words::detail`] follows "because" if a fork confirms that these faults cause it.
    pub fn blame(&mut self, kind: Kind, fact: impl Fact<P>, faults: impl IntoIterator<Item = Fault>) {
        let mut blames = Vec::from_iter(faults);
        blames.sort_unstable();
        blames.dedup();
        self.entries.push(Entry { blames, ..Entry::new(kind, fact) });
    }

    /// The cluster is still at work, so the engine looks further ahead, unless there is new harm to tell.
    pub fn leave_open(&mut self) {
        self.is_open = true;
    }
}

/// What the reader has done.
#[non_exhaustive]
pub struct Move<'a, P: Portray> {
    /// The moment just before it.
    pub before: &'a Moment<'a, P>,
    /// Its interventions, which have no step between them.
    pub actions: &'a [InterventionOf<P>],
    /// The command that it sends, or else an earlier one of the reader that had no response yet.
    pub request: Option<Request<'a, P>>,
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

    /// Whether the end of the reader's request is all that came of it. A response does not say what a fault, a repair or an
    /// operation has changed.
    pub fn ends_with_request(&self) -> bool {
        self.has_ended_request()
            && self
                .actions
                .iter()
                .all(|it| matches!(it, Intervention::Command { .. }) || it.event().is_some())
    }

    /// Whether the reader's client has got its response, or has given up.
    pub fn has_ended_request(&self) -> bool {
        self.request.as_ref().is_some_and(|request| !request.is_waiting)
    }

    /// The nodes that it restarts or resumes.
    pub fn revived(&self) -> impl Iterator<Item = NodeId> {
        self.actions.iter().filter_map(|action| match action {
            Intervention::Restart { node } | Intervention::Resume { node } => Some(*node),
            _ => None,
        })
    }

    /// The nodes whose disks it wipes or corrupts.
    pub fn damaged(&self) -> impl Iterator<Item = NodeId> {
        self.actions.iter().filter_map(|action| match action {
            Intervention::LoseDisk { node } | Intervention::CorruptTail { node } => Some(*node),
            _ => None,
        })
    }
}
