//! Why a node has acted, for the captions of playback. No clause claims more than the step's narration does.

use lamplight_scene::playback::Because::{self, Fact, Narration, Own};
use lamplight_scene::playback::Decision;
use lamplight_scene::say;

use super::broken_reasons;
use crate::protocol::store::{Reason as R, Server};

pub(super) fn of(decision: &Decision<'_, Server>) -> Option<Because> {
    let (why, who, lang) = (decision.why, decision.who, decision.lang);
    if decision.breaks_rule
        || broken_reasons::text(why, decision.node, decision.names.broken_rules(), lang).is_some()
    {
        return Some(Narration);
    }
    let (s, has) = (who.s(), who.either("has", "have"));
    let (does, its) = (who.either("does", "do"), who.either("its", "their"));
    Some(match *why {
        // A replica passes on only a write, and only if it is about to leave.
        R::PassesOn { .. } if !decision.is_timeout => {
            Own(say!(lang, "{who} {does} not serve this key", "{who} 不负责该键"))
        }
        R::ReadSpread { bound, .. } if !decision.is_timeout => {
            Fact(say!(lang, "No node may exceed a load of {bound}", "每个节点的负载不能超过 {bound}"))
        }
        R::KeepsHint { owner, .. } | R::WritesToStandIn { owner, .. } => {
            let owner = decision.name(owner);
            Fact(say!(lang, "Replica {owner} seems to be down", "副本 {owner} 疑似宕机"))
        }
        R::ReadAnswered { needed, .. } | R::ReadBeforeWrite { needed, .. } => {
            Own(say!(lang, "{who} {has} a read quorum of {needed}", "{who} 收齐所需的 {needed} 个响应"))
        }
        R::WriteAcknowledged { needed, .. } => {
            Own(say!(lang, "{who} {has} a write quorum of {needed}", "{who} 收齐所需的 {needed} 个确认"))
        }
        R::TooFewReplicas { have, needed } => Own(say!(
            lang,
            "{who} hear{s} from only {have} of {needed} replicas",
            "{who} 需要 {needed} 个响应却只有 {have} 个"
        )),
        R::NewVersion { siblings: 2.., .. } => {
            Fact(say!(lang, "The client had not read the stored version", "客户端没有读过已存的版本"))
        }
        R::ReadRepair { to, .. } => {
            let to = decision.name(to);
            Fact(say!(lang, "{to} returned stale data", "{to} 返回了过时的数据"))
        }
        R::FoundSilent { .. } => Fact(say!(lang, "A response is overdue", "响应超时")),
        R::FetchesAgain => Fact(say!(lang, "A chunk is overdue", "等待数据超时")),
        R::Joined { .. } => Own(say!(lang, "{who} {has} fetched {its} keys", "{who} 已拉取要接管的键")),
        R::Left { .. } => Own(say!(lang, "{who} {has} handed off every key", "{who} 已移交所有的键")),
        R::HintDelivered { .. } => Fact(say!(lang, "The replica now has the write", "副本已写入")),
        R::Dropped { .. } => Fact(say!(lang, "Those keys belong to other nodes", "这些键归其他节点负责")),
        _ => return None,
    })
}
