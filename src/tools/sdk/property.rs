//! What a protocol guarantees.

use lamplight_check::Judgement;
use lamplight_check::annotations::Annotations;

use crate::linearizability::{self, History};
use crate::{NodeId, Protocol, RequestId, Sequential};

/// The nodes that are up, in order.
pub type Nodes<'a, P> = [(NodeId, &'a P)];

/// `Err` says which facts contradict the property.
pub type Verdict = Result<(), String>;

/// One request, as its client saw it.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Operation<P: Protocol> {
    /// The client, and the request's number.
    pub id: RequestId,
    /// What the client sent.
    pub request: P::Request,
    /// The step at which it first sent that.
    pub sent_at: u32,
    /// Without a response, the request may have taken effect at any later time, or never.
    pub response: Option<P::Response>,
    /// The step at which the response arrived.
    pub returned_at: Option<u32>,
}

/// A guarantee, for [`Protocol::PROPERTIES`]. Most have a short name, and a statement of one sentence.
pub struct Property<P: Protocol> {
    pub(crate) name: &'static str,
    pub(crate) statement: &'static str,
    pub(crate) test: Test<P>,
}

pub(crate) enum Test<P: Protocol> {
    Always(fn(&Nodes<P>) -> Verdict),
    Transition(fn(&P, &P) -> Verdict),
    Converges(fn(&Nodes<P>) -> Verdict),
    History(fn(&[Operation<P>]) -> Verdict),
    Linearizable { judge: fn(&History<P>) -> Judgement, annotate: fn(&History<P>) -> Annotations },
}

impl<P: Protocol> Property<P> {
    /// An invariant, checked after every step of a node.
    pub const fn always(name: &'static str, statement: &'static str, test: fn(&Nodes<P>) -> Verdict) -> Self {
        Property { name, statement, test: Test::Always(test) }
    }

    /// Compares one node's state before and after each of its steps, except a restart. This clones the state each time.
    pub const fn transition(
        name: &'static str,
        statement: &'static str,
        test: fn(&P, &P) -> Verdict,
    ) -> Self {
        Property { name, statement, test: Test::Transition(test) }
    }

    /// What must come to hold once all faults are repaired and the clients have stopped.
    pub const fn converges(test: fn(&Nodes<P>) -> Verdict) -> Self {
        Property { name: "Convergence", statement: "", test: Test::Converges(test) }
    }

    /// A check of the clients' operations, in the order in which they were sent, without those that reached no node. It
    /// must accept every prefix of a correct run.
    pub const fn history(
        name: &'static str,
        statement: &'static str,
        test: fn(&[Operation<P>]) -> Verdict,
    ) -> Self {
        Property { name, statement, test: Test::History(test) }
    }

    /// To its clients, the cluster behaves like a single `S`.
    pub const fn linearizable<S: Sequential<P>>() -> Self {
        Property {
            name: "Linearizability",
            statement: "Each operation takes effect at one moment between its request and its response.",
            test: Test::Linearizable {
                judge: linearizability::judge::<P, S>,
                annotate: linearizability::annotate::<P, S>,
            },
        }
    }

    pub(crate) fn is_invariant(&self) -> bool {
        matches!(self.test, Test::Always(_) | Test::Transition(_))
    }

    pub(crate) fn is_about_clients(&self) -> bool {
        matches!(self.test, Test::History(_) | Test::Linearizable { .. })
    }
}
