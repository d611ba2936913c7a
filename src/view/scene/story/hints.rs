//! What a family supplies for stories.

use serde::Serialize;
use serde_json::Value;

use crate::names::Names;
use crate::protocol::{Monitor, Participant};
use crate::scenario::json::value_of;
use crate::sim::Address;

/// See `Portray::STORY`.
pub struct Hints<P: Participant> {
    /// What a piece of a step is about. A story prefers steps with topics, so bookkeeping should have none.
    pub topics: fn(Clue<'_, P>) -> Vec<Topic>,
    /// A failure in the clients' terms, as one sentence, where the picture's headline does not give that.
    pub harm: fn(Harm<'_, P>, &dyn Names) -> Option<String>,
}

impl<P: Participant> Hints<P> {
    /// A story then follows only recorded causes.
    pub const NONE: Self = Hints { topics: |_| Vec::new(), harm: |_, _| None };
}

/// A piece of a step. A message is represented by the reasons of its sender and its receiver.
pub enum Clue<'a, P: Participant> {
    Reason(P::Reason),
    Command(&'a P::Command),
    Violation(&'a <P::Monitor as Monitor<P>>::Violation),
}

/// One key, transaction or other thing that several steps can concern.
#[derive(Clone, PartialEq, Debug)]
pub struct Topic(Kind, Value);

/// Topics of different kinds differ, even if their IDs are equal.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Kind {
    /// Also a file or an alert.
    Key,
    Transaction,
    /// A position in a log.
    Index,
    /// A term, epoch or ballot.
    Term,
    Block,
    Request,
    Node,
}

impl Kind {
    pub fn of(self, id: &(impl Serialize + ?Sized)) -> Topic {
        Topic(self, value_of(id))
    }
}

/// The failure that a story ends in.
pub enum Harm<'a, P: Participant> {
    Violation(&'a <P::Monitor as Monitor<P>>::Violation),
    Response(WrongResponse<'a, P>),
}

/// A client's command, with the indexes of its first attempt and its response.
pub(super) struct Operation<P: Participant> {
    pub client: Address,
    pub command: P::Command,
    pub sent: u32,
    pub response: Option<(u32, P::Answer)>,
}

/// The response that makes the clients' history wrong.
pub struct WrongResponse<'a, P: Participant> {
    pub client: Address,
    pub command: &'a P::Command,
    pub answer: &'a P::Answer,
    sent: u32,
    history: &'a [Operation<P>],
}

impl<'a, P: Participant> WrongResponse<'a, P> {
    pub(super) fn at(index: u32, history: &'a [Operation<P>]) -> Option<Self> {
        history.iter().rev().find_map(|Operation { client, command, sent, response }| {
            let (_, answer) = response.as_ref().filter(|(at, _)| *at == index)?;
            Some(WrongResponse { client: *client, command, answer, sent: *sent, history })
        })
    }

    /// All responses so far.
    pub fn responses(&self) -> impl Iterator<Item = &'a P::Answer> {
        self.history.iter().filter_map(|it| it.response.as_ref().map(|(_, answer)| answer))
    }

    /// The write that this command had to see. `None` if concurrent writes leave that open.
    pub fn last_write(
        &self,
        may_write: impl Fn(&P::Command, Option<&P::Answer>) -> bool,
    ) -> Option<(&'a P::Command, &'a P::Answer)> {
        let answer = |it: &'a Operation<P>| it.response.as_ref().map(|(_, answer)| answer);
        let ends_before = |it: &Operation<P>, index| it.response.as_ref().is_some_and(|(at, _)| *at < index);
        let mut writes =
            self.history.iter().rev().filter(|it| it.sent != self.sent && may_write(&it.command, answer(it)));
        let last = writes.next().filter(|it| ends_before(it, self.sent))?;
        writes.all(|it| ends_before(it, last.sent)).then_some((&last.command, answer(last)?))
    }
}
