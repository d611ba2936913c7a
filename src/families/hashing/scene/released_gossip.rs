//! The sentence of a step in which an fsync releases the gossip about a membership change.
//!
//! That gossip carries the reason of the change, whose own sentence would tell a join or a leave a second time.

use lamplight_protocol::EffectBody;
use lamplight_scene::detail::Detail;
use lamplight_scene::telling::leading_effect;
use lamplight_scene::{Lang, say};
use lamplight_sim::{Happening, InputKind};

use crate::protocol::store::{Message, Reason, Server};

pub(super) fn text(detail: &Detail<Server>, lang: Lang) -> Option<String> {
    let is_synced = matches!(detail.happening, Happening::Input { kind: InputKind::Synced, .. });
    let leading = leading_effect(&detail.effects).filter(|_| is_synced)?;
    let is_gossip = matches!(leading.body, EffectBody::Send { message: Message::Gossip { .. }, .. });
    let is_change = !matches!(
        leading.why,
        Reason::Gossips { .. }
            | Reason::GossipsBack { .. }
            | Reason::TellsOfMembers { .. }
            | Reason::RemembersStanding { .. }
    );
    let node = detail.party?.node().filter(|_| is_gossip && is_change)?;
    Some(say!(
        lang,
        "{node}'s fsync finishes, so it now gossips the membership change to all other nodes.",
        "{node} 的 fsync 完成，现在通过 gossip 把成员变更通知其他所有节点。"
    ))
}
