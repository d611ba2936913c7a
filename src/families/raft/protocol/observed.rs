//! A node's effects as the monitor and the checker read them, whatever the payload type of its log.

use std::borrow::Cow;
use std::sync::Arc;

use lamplight_protocol::key_value::Store;
use lamplight_protocol::{ClientId, Effect, EffectBody, NodeId, RequestId};

use super::log::{EntryOf, Index};
use super::server::Answer;
use super::{MessageOf, Payload, Reason, RecordOf, Server};

/// What an effect does, as far as any property depends on it.
#[cfg_attr(not(feature = "check"), expect(dead_code, reason = "only the checker reads messages"))]
pub(crate) enum Observed<'a, P: Clone> {
    Send { to: NodeId, message: Cow<'a, MessageOf<P>> },
    AppendEntry { index: Index, entry: &'a Arc<EntryOf<P>> },
    Rewrite,
    Reply { client: ClientId, request: RequestId, answer: &'a Answer },
    CancelTimer,
    Note,
    Other,
}

/// The effects of one step in order, each with its reason.
pub(crate) trait StepEffects<'a, P: Clone + 'a>:
    Iterator<Item = (Observed<'a, P>, Reason)> + Clone
{
}

impl<'a, P: Clone + 'a, I: Iterator<Item = (Observed<'a, P>, Reason)> + Clone> StepEffects<'a, P> for I {}

pub(crate) fn observed(effects: &[Effect<Server>]) -> impl StepEffects<'_, Payload<Store>> {
    effects.iter().map(|effect| {
        let body = match &effect.body {
            EffectBody::Send { to, message } => Observed::Send { to: *to, message: Cow::Borrowed(message) },
            EffectBody::Append { record: RecordOf::Entry { index, entry } } => {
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
        (body, effect.why)
    })
}
