//! The short sentences of playback.

use lamplight_scene::model::Tone;
use lamplight_scene::playback::{Cue, Parties};
use lamplight_scene::{Lang, say};

use super::messages;
use crate::protocol::{Kind, Message, Reason as R, State};

pub(super) fn cue(message: &Message, from: &Parties, to: &Parties, lang: Lang) -> Option<Cue> {
    let s = from.s();
    // The engine puts no names into quoted text, such as the gist's claim.
    let with_gist = |action| Cue::new(action).face(messages::gist(message, &|node| from.other(node), lang));
    let refusal = |action| Some(with_gist(action).tone(Tone::Plain));
    Some(with_gist(match message.kind {
        Kind::Heartbeat => say!(lang, "{from} send{s} a heartbeat.", "{from} 发送心跳。"),
        Kind::Ping(_) => say!(lang, "{from} probe{s} {to}.", "{from} 探测 {to}。"),
        Kind::PingReq(_, target) => {
            let target = from.other(target);
            let action =
                say!(lang, "{from} ask{s} for help probing {target}.", "{from} 请求代为探测 {target}。");
            return Some(Cue::new(action).face(format!("{target}?")));
        }
        // The sender is the target or a helper.
        Kind::Ack(_) => say!(lang, "{from} acknowledge{s} the probe.", "{from} 确认这次探测。"),
        Kind::Nack(_) => {
            return refusal(say!(lang, "{from} report{s} no Ack either.", "{from} 报告也没有收到 Ack。"));
        }
        Kind::Gossip => say!(lang, "{from} gossip{s} updates.", "{from} 传播成员更新。"),
        Kind::PushPull => {
            say!(lang, "{from} ask{s} to exchange membership lists.", "{from} 请求交换成员列表。")
        }
        Kind::PushPullResponse => {
            say!(lang, "{from} return{s} a membership list.", "{from} 回复自己的成员列表。")
        }
    }))
}

pub(super) fn outcome(why: &R, who: &Parties, lang: Lang) -> Option<String> {
    let s = who.s();
    Some(match *why {
        R::TimesOut { peer, phi: None, .. } => {
            let peer = who.other(peer);
            say!(lang, "{who} time{s} out, marking {peer} dead.", "{who} 等待超时，将 {peer} 记为死亡。")
        }
        R::TimesOut { peer, .. } => say!(
            lang,
            "φ reaches its threshold: {who} mark{s} {} dead.",
            "φ 达到阈值，{who} 将 {} 记为死亡。",
            who.other(peer)
        ),
        R::HearsAgain(peer) => {
            say!(lang, "{who} mark{s} {} alive again.", "{who} 重新将 {} 记为存活。", who.other(peer))
        }
        R::Acked { target, helper: None } => {
            say!(lang, "The probe of {} succeeds.", "对 {} 的探测成功。", who.other(target))
        }
        R::Acked { target, helper: Some(helper) } => {
            let (target, helper) = (who.other(target), who.other(helper));
            say!(lang, "{helper}'s Ack counts for {target}.", "{helper} 的 Ack 算作 {target} 的响应。")
        }
        R::AsksHelpers { target, .. } => {
            say!(lang, "{who} got no Ack from {}.", "{who} 没有收到 {} 的 Ack。", who.other(target))
        }
        R::Suspects(target) => {
            say!(
                lang,
                "The probe fails: {who} suspect{s} {}.",
                "探测失败，{who} 怀疑 {}。",
                who.other(target)
            )
        }
        R::Condemns(target) => say!(
            lang,
            "{who} mark{s} {} dead without suspicion.",
            "{who} 不经怀疑就将 {} 记为死亡。",
            who.other(target)
        ),
        R::Declares(suspect) => {
            let suspect = who.other(suspect);
            say!(
                lang,
                "The suspicion times out: {who} declare{s} {suspect} dead.",
                "怀疑超时，{who} 宣告 {suspect} 死亡。"
            )
        }
        R::Refutes(incarnation) => say!(
            lang,
            "{who} announce{s} incarnation {incarnation}.",
            "{who} 宣布以 incarnation {incarnation} 存活。"
        ),
        R::Learns { member, belief } => {
            let member = who.other(member);
            match belief.state {
                State::Alive => say!(lang, "{who} mark{s} {member} alive.", "{who} 将 {member} 记为存活。"),
                State::Suspect => say!(lang, "{who} now suspect{s} {member}.", "{who} 开始怀疑 {member}。"),
                State::Dead => say!(lang, "{who} mark{s} {member} dead.", "{who} 将 {member} 记为死亡。"),
                State::Left => {
                    say!(lang, "{who} learn{s} that {member} left.", "{who} 得知 {member} 已退出。")
                }
            }
        }
        R::Clears => say!(lang, "{who} drop{s} the last accusation.", "{who} 的列表中不再有可疑或死亡节点。"),
        R::Writes(own) if own.state == State::Left => {
            say!(lang, "{who} record{s} the departure on disk.", "{who} 把退出记入磁盘。")
        }
        R::Leaves => say!(lang, "{who} leave{s} the group.", "{who} 退出成员组。"),
        _ => return None,
    })
}
