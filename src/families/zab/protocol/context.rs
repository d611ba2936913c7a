//! What a server or a session needs from the participant that it is part of.

use lamplight_protocol::{Effects, NodeId, Participant, Surroundings, SyncId};

use super::{Message, Options, Reason, Record, Rule, Timer};

/// A participant that contains a [`Server`](super::Server) or a [`Session`](super::Session).
pub trait Embedding:
    Participant<Message: From<Message>, Timer: From<Timer>, Record: From<Record>, Reason: From<Reason>>
{
    /// The position of one of Zab's rules among the participant's own, if it lists that rule.
    fn rule(_rule: Rule) -> Option<u8> {
        None
    }
}

/// The [`Effects`] of any [`Embedding`], in Zab's types.
#[allow(missing_docs, reason = "each method is that of `Effects`")]
pub trait Host {
    #[track_caller]
    fn send(&mut self, to: NodeId, message: Message, why: Reason);
    #[track_caller]
    fn set_timer(&mut self, timer: Timer, after_us: u64, why: Reason);
    #[track_caller]
    fn cancel_timer(&mut self, timer: Timer, why: Reason);
    #[track_caller]
    fn append(&mut self, record: Record, why: Reason);
    #[track_caller]
    fn rewrite(&mut self, records: Vec<Record>, why: Reason);
    #[track_caller]
    fn sync(&mut self, sync: SyncId, why: Reason);
    #[track_caller]
    fn note(&mut self, why: Reason);
    fn reached(&mut self, rule: Rule);
}

impl<P: Embedding> Host for Effects<P> {
    fn send(&mut self, to: NodeId, message: Message, why: Reason) {
        Effects::send(self, to, message.into(), why.into());
    }

    fn set_timer(&mut self, timer: Timer, after_us: u64, why: Reason) {
        Effects::set_timer(self, timer.into(), after_us, why.into());
    }

    fn cancel_timer(&mut self, timer: Timer, why: Reason) {
        Effects::cancel_timer(self, timer.into(), why.into());
    }

    fn append(&mut self, record: Record, why: Reason) {
        Effects::append(self, record.into(), why.into());
    }

    fn rewrite(&mut self, records: Vec<Record>, why: Reason) {
        Effects::rewrite(self, records.into_iter().map(Into::into).collect(), why.into());
    }

    fn sync(&mut self, sync: SyncId, why: Reason) {
        Effects::sync(self, sync, why.into());
    }

    fn note(&mut self, why: Reason) {
        Effects::note(self, why.into());
    }

    fn reached(&mut self, rule: Rule) {
        if let Some(index) = P::rule(rule) {
            Effects::reached(self, index);
        }
    }
}

/// The surroundings of one input.
pub struct Context<'a> {
    pub(super) id: NodeId,
    pub(super) options: &'a Options,
    pub(super) now_us: u64,
    pub(super) random: &'a mut dyn rand::Rng,
    pub(super) host: &'a mut dyn Host,
}

impl<'a> Context<'a> {
    /// The context of node `id`.
    pub fn new(
        id: NodeId,
        options: &'a Options,
        surroundings: &'a mut Surroundings<'_>,
        host: &'a mut dyn Host,
    ) -> Self {
        Context { id, options, now_us: surroundings.now_us, random: &mut *surroundings.random, host }
    }

    /// Notes that a rule decides this step, and returns whether it is broken.
    pub(super) fn breaks(&mut self, rule: Rule) -> bool {
        self.host.reached(rule);
        self.options.break_rules.breaks(rule)
    }

    /// The other servers.
    pub(super) fn peers(&self) -> impl Iterator<Item = NodeId> + use<> {
        let id = self.id;
        (0..self.options.servers).map(NodeId).filter(move |peer| *peer != id)
    }

    /// The time since an earlier reading of the clock.
    pub(super) fn since(&self, then_us: u64) -> u64 {
        self.now_us.abs_diff(then_us)
    }
}
