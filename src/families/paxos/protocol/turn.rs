//! One input's turn: what the roles of a node share while they handle it.

use std::collections::VecDeque;

use lamplight_protocol::{Effects, NodeId, Participant, Setup, Surroundings};

/// What is handed in with an input, and where the effects go.
pub(super) struct Turn<'a, 'b, P: Participant> {
    pub setup: Setup<'a, P::Options>,
    pub surroundings: &'a mut Surroundings<'b>,
    pub effects: &'a mut Effects<P>,
    /// Messages from one role to another of the same node; they do not travel. There is rarely more than one, so the
    /// newest is kept apart, where it needs no allocation, and the queue is created on demand, so most turns drop none.
    newest_local: Option<P::Message>,
    earlier_local: Option<VecDeque<P::Message>>,
}

impl<'a, 'b, P: Participant> Turn<'a, 'b, P> {
    pub(crate) fn new(
        setup: Setup<'a, P::Options>,
        surroundings: &'a mut Surroundings<'b>,
        effects: &'a mut Effects<P>,
    ) -> Self {
        Turn { setup, surroundings, effects, newest_local: None, earlier_local: None }
    }

    pub(crate) fn me(&self) -> NodeId {
        self.setup.id
    }

    /// Says something to another node, or to another role of this one.
    // Inlined, so that the message is built in the list of effects instead of being copied there.
    #[inline(always)]
    #[track_caller]
    pub(crate) fn say(&mut self, to: NodeId, message: P::Message, why: P::Reason) {
        if to == self.me() {
            if let Some(earlier) = self.newest_local.replace(message) {
                self.earlier_local.get_or_insert_default().push_back(earlier);
            }
            // The fact is worth telling although nothing travels.
            self.effects.note(why);
        } else {
            self.effects.send(to, message, why);
        }
    }

    /// The next message from one role of this node to another.
    pub(crate) fn next_local(&mut self) -> Option<P::Message> {
        self.earlier_local.as_mut().and_then(VecDeque::pop_front).or_else(|| self.newest_local.take())
    }
}
