//! The sentence of a step in which an fsync releases an acceptor's reply.
//!
//! The reply carries the reason of the decision behind it. That decision was made in an earlier step, and the acceptor may
//! have promised a higher ballot since, so the reason's own sentence would be untrue here.

use lamplight_protocol::{EffectBody, NodeId};
use lamplight_scene::detail::Detail;
use lamplight_scene::portray::Portray;
use lamplight_scene::telling::leading_effect;
use lamplight_scene::{Lang, say};
use lamplight_sim::{Happening, InputKind};

use crate::protocol::Ballot;

/// The node and the leading reason, if an fsync has finished and that reason belongs to a message.
pub(super) fn of<P: Portray>(detail: &Detail<P>) -> Option<(NodeId, P::Reason)> {
    let is_synced = matches!(detail.happening, Happening::Input { kind: InputKind::Synced, .. });
    let effect = leading_effect(&detail.effects).filter(|_| is_synced)?;
    // A reply to another role of the same node is a note.
    let is_message = matches!(effect.body, EffectBody::Send { .. } | EffectBody::Note);
    detail.party?.node().filter(|_| is_message).map(|node| (node, effect.why))
}

pub(super) fn promise(node: NodeId, ballot: Ballot, lang: Lang) -> String {
    say!(
        lang,
        "{node}'s fsync finishes, so it now replies Promise for ballot {ballot}.",
        "{node} 的 fsync 完成，现在对提案编号 {ballot} 回复 Promise。"
    )
}

pub(super) fn accepted(node: NodeId, ballot: Ballot, lang: Lang) -> String {
    say!(
        lang,
        "{node}'s fsync finishes, so it now replies Accepted for proposal {ballot}.",
        "{node} 的 fsync 完成，现在对提案 {ballot} 回复 Accepted。"
    )
}

pub(super) fn accepted_in_slot(node: NodeId, ballot: Ballot, slot: u64, lang: Lang) -> String {
    say!(
        lang,
        "{node}'s fsync finishes, so it now replies Accepted for proposal {ballot} in slot {slot}.",
        "{node} 的 fsync 完成，现在对槽位 {slot} 的提案 {ballot} 回复 Accepted。"
    )
}
