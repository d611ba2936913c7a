//! The properties that the paper proves (Raft Figure 3), checked after every step.

use std::borrow::Cow;

use lamplight_protocol::{Effect, EffectBody, Monitor, Observation};

use super::Raft;
use super::log::Payload;
use super::options::Options;
use super::storage::Record;
pub use crate::group::monitor::{MonitorOf, Violation};
use crate::group::observed::{Observed, StepEffects};

/// The monitor of [`Raft`].
pub type RaftMonitor = MonitorOf<Payload>;

impl Monitor<Raft> for RaftMonitor {
    type Violation = Violation;

    fn new(nodes: u16, options: &Options) -> Self {
        Self::for_cluster(nodes, &options.widen_without_logs())
    }

    fn observe(&mut self, step: &Observation<'_, Raft>) -> Option<Violation> {
        self.check_step(step.node, step.subject(), observed(step.effects))
    }
}

pub(super) fn observed(effects: &[Effect<Raft>]) -> impl StepEffects<'_, Payload> {
    effects.iter().map(|effect| {
        let body = match &effect.body {
            EffectBody::Send { to, message } => {
                Observed::Send { to: *to, message: Cow::Owned(message.clone().widen()) }
            }
            EffectBody::Append { record: Record::Entry { index, entry } } => {
                Observed::AppendEntry { index: *index, entry }
            }
            EffectBody::Rewrite { .. } => Observed::Rewrite,
            EffectBody::Reply { client, request, answer } => {
                Observed::Reply { client: *client, request: *request, answer }
            }
            EffectBody::CancelTimer { .. } => Observed::CancelTimer,
            EffectBody::Note => Observed::Note,
            EffectBody::Append { .. } | EffectBody::SetTimer { .. } | EffectBody::Sync { .. } => {
                Observed::Other
            }
        };
        (body, effect.why.into())
    })
}
