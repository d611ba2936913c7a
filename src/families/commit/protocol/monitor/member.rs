//! What the monitor, the checker and the scene read from a [`Node`] and from a [`Server`](crate::protocol::server::Server) alike.

use lamplight_protocol::{NodeId, Participant};

use crate::protocol::node::{Operation, Settings};
use crate::protocol::{
    Answer, Command, CommitMonitor, Coordinator, Duty, Log, Message, Node, Reason, Record, Site, Timer,
    Variant,
};

/// A participant that is a [`Node`], or wraps one.
#[cfg_attr(not(feature = "scene"), allow(dead_code, reason = "the monitor needs only some of the methods"))]
pub(crate) trait Member:
    Participant<
        Message = Message,
        Timer = Timer,
        Record = Record,
        Command = Command,
        Answer = Answer,
        Monitor = CommitMonitor,
    >
{
    type Variant: Variant;

    fn base(&self) -> &Node<Self::Variant>;

    fn base_options(options: &Self::Options) -> &<Self::Variant as Variant>::Options;

    /// `None` for a reason that a [`Node`] does not have.
    fn base_reason(why: &Self::Reason) -> Option<&Reason>;

    fn is_checkpoint(operation: &Self::Operation) -> bool;

    fn settings(options: &Self::Options) -> Settings<'_> {
        Self::Variant::settings(Self::base_options(options))
    }

    fn id(&self) -> NodeId {
        self.base().id()
    }

    fn duty(&self) -> Duty {
        self.base().duty()
    }

    fn incarnation(&self) -> u32 {
        self.base().incarnation()
    }

    fn log(&self) -> &Log {
        self.base().log()
    }

    fn coordinator(&self) -> Option<&Coordinator> {
        self.base().coordinator()
    }

    fn site(&self) -> Option<&Site> {
        self.base().site()
    }
}

impl<V: Variant> Member for Node<V> {
    type Variant = V;

    fn base(&self) -> &Node<V> {
        self
    }

    fn base_options(options: &V::Options) -> &V::Options {
        options
    }

    fn base_reason(why: &Reason) -> Option<&Reason> {
        Some(why)
    }

    fn is_checkpoint(operation: &Operation) -> bool {
        *operation == Operation::Checkpoint
    }
}
