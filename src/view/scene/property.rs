//! The properties that a protocol guarantees, for readers. [`crate::Portray::properties`] lists them.

/// What decides whether a property holds.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum PropertyKind {
    /// The protocol's monitor, at every step.
    Invariant,
    /// The judge of what the clients saw.
    ClientHistory,
    /// The stale reads that the protocol finds in the clients' history.
    FreshReads,
    /// The work that operational nodes have not finished. This is a liveness property.
    NonBlocking,
}

/// A property of one protocol. Durability, progress and convergence are the same for all protocols, and are not listed.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Property {
    /// What decides it.
    pub kind: PropertyKind,
    /// Its standard name. For an invariant, exactly the name that [`crate::Portray::violation_text`] returns.
    pub name: &'static str,
    /// What it says, in one sentence.
    pub statement: &'static str,
    /// Why it is not guaranteed with these options, if it is not. A broken rule is no such reason.
    pub not_guaranteed: Option<&'static str>,
    /// Whether a violation is harm that a client sees, such as a lost acknowledged write, and not only an inconsistency
    /// between nodes.
    pub is_client_visible: bool,
}

impl Property {
    fn new(kind: PropertyKind, name: &'static str, statement: &'static str) -> Property {
        let is_client_visible = kind != PropertyKind::Invariant;
        Property { kind, name, statement, not_guaranteed: None, is_client_visible }
    }

    /// An invariant that the monitor checks.
    pub fn invariant(name: &'static str, statement: &'static str) -> Property {
        Property::new(PropertyKind::Invariant, name, statement)
    }

    /// The guarantee to clients, such as linearizability.
    pub fn client_history(name: &'static str, statement: &'static str) -> Property {
        Property::new(PropertyKind::ClientHistory, name, statement)
    }

    /// That a read sees the writes acknowledged before it began. `Checkable::annotate` finds the reads that do not.
    pub fn fresh_reads(name: &'static str, statement: &'static str) -> Property {
        Property::new(PropertyKind::FreshReads, name, statement)
    }

    /// That operational nodes finish without the crashed ones. `Checkable::unfinished` says what is pending.
    pub fn non_blocking(name: &'static str, statement: &'static str) -> Property {
        Property::new(PropertyKind::NonBlocking, name, statement)
    }

    /// The same invariant, whose violation is harm that a client sees.
    #[must_use]
    pub fn client_visible(self) -> Property {
        Property { is_client_visible: true, ..self }
    }

    /// The same property, not guaranteed for the reason `why` if `applies`. The first reason that applies is kept.
    #[must_use]
    pub fn unless(self, applies: bool, why: &'static str) -> Property {
        Property { not_guaranteed: self.not_guaranteed.or(applies.then_some(why)), ..self }
    }
}
