//! The sentence of a step in which an fsync releases an acceptor's reply.
//!
//! The reply carries the reason of the decision behind it. That decision was made in an earlier step, and the acceptor may
//! have promised a higher ballot since, so the reason's own sentence would be untrue here.

use lamplight_protocol::{Effect, EffectBody, NodeId};
use lamplight_scene::detail::Detail;
use lamplight_scene::portray::Portray;
use lamplight_scene::telling::leading_effect;
use lamplight_scene::{Lang, say};
use lamplight_sim::{Happening, InputKind};

use crate::protocol::Ballot;

pub(super) struct ReleasedReply<R> {
    pub(super) node: NodeId,
    pub(super) why: R,
    /// It goes only to the node's own proposer, so no message travels.
    is_local: bool,
}

impl<R: Copy + PartialEq> ReleasedReply<R> {
    /// `Some` if an fsync has finished, and the step's leading reason belongs to a message.
    pub(super) fn of<P: Portray<Reason = R>>(detail: &Detail<P>) -> Option<Self> {
        let is_synced = matches!(detail.happening, Happening::Input { kind: InputKind::Synced, .. });
        let leading = leading_effect(&detail.effects).filter(|_| is_synced)?;
        // A reply to another role of the same node is a note.
        if !matches!(leading.body, EffectBody::Send { .. } | EffectBody::Note) {
            return None;
        }
        let why = leading.why;
        let sends_it =
            |effect: &Effect<P>| effect.why == why && matches!(effect.body, EffectBody::Send { .. });
        Some(ReleasedReply {
            node: detail.party?.node()?,
            why,
            is_local: !detail.effects.iter().any(sends_it),
        })
    }

    pub(super) fn promise(&self, ballot: Ballot, lang: Lang) -> String {
        let node = self.node;
        if self.is_local {
            return say!(
                lang,
                "{node}'s fsync finishes, so its promise for its own ballot {ballot} is durable.",
                "{node} 的 fsync 完成，它对自己的提案编号 {ballot} 的承诺已持久化。"
            );
        }
        say!(
            lang,
            "{node}'s fsync finishes, so it now replies Promise for ballot {ballot}.",
            "{node} 的 fsync 完成，现在对提案编号 {ballot} 回复 Promise。"
        )
    }

    pub(super) fn accepted(&self, ballot: Ballot, slot: Option<u64>, lang: Lang) -> String {
        let node = self.node;
        let proposal = match slot {
            Some(slot) => say!(lang, "proposal {ballot} in slot {slot}", "槽位 {slot} 的提案 {ballot}"),
            None => say!(lang, "proposal {ballot}", "提案 {ballot}"),
        };
        if self.is_local {
            return say!(
                lang,
                "{node}'s fsync finishes, so its own vote for {proposal} is durable.",
                "{node} 的 fsync 完成，它自己对{proposal} 的投票已持久化。"
            );
        }
        say!(
            lang,
            "{node}'s fsync finishes, so it now replies Accepted for {proposal}.",
            "{node} 的 fsync 完成，现在对{proposal} 回复 Accepted。"
        )
    }
}
