//! The short sentences of playback.

use lamplight_scene::key_value::{is_quotable, value_cue};
use lamplight_scene::model::Tone;
use lamplight_scene::playback::{Cue, Parties};
use lamplight_scene::{Lang, say, word};
use lamplight_sim::step::Body;

use crate::protocol::store::{Answer, Command, Message, Reason, Server};

pub(super) fn cue(message: &Message, from: &Parties, to: &Parties, lang: Lang) -> Cue {
    let cue = Cue::new(action(message, from, to, lang));
    let name = match message {
        // No paper names these messages, so they are translated.
        Message::Forward { .. } => word!(lang, "Forward", "转发"),
        Message::Read { .. } => word!(lang, "Read", "读取"),
        Message::Write { .. } => word!(lang, "Write", "写入"),
        Message::Offer { .. } => word!(lang, "Offer", "询问"),
        Message::Handoff { .. } => word!(lang, "Handoff", "移交"),
        Message::Fetch { .. } => word!(lang, "Fetch", "拉取"),
        Message::Range { .. } => word!(lang, "Range", "区间数据"),
        Message::Tree { .. } => word!(lang, "Tree", "哈希树"),
        Message::Leaves { .. } => word!(lang, "Leaves", "叶节点"),
        Message::ForwardAnswer { .. } => word!(lang, "Result", "结果"),
        Message::ReadAnswer { .. } => word!(lang, "Read reply", "读响应"),
        Message::WriteAnswer { .. } => word!(lang, "Write reply", "写响应"),
        Message::OfferAnswer { .. } => word!(lang, "Offer reply", "询问响应"),
        Message::HandoffAnswer { .. } => word!(lang, "Handoff reply", "移交响应"),
        Message::Gossip { .. } => return cue,
    };
    match message {
        Message::Range { items, .. } if items.is_empty() => cue.name(name).tone(Tone::Absent),
        _ => cue.name(name),
    }
}

fn action(message: &Message, from: &Parties, to: &Parties, lang: Lang) -> String {
    let s = from.s();
    match message {
        Message::Forward { .. } => {
            say!(lang, "{from} forward{s} the request to {to}.", "{from} 把请求转发给 {to}。")
        }
        Message::ForwardAnswer { .. } => {
            say!(lang, "{from} return{s} the result to {to}.", "{from} 把结果返回给 {to}。")
        }
        Message::Read { .. } => say!(lang, "{from} read{s} from {to}.", "{from} 从 {to} 读取该键。"),
        Message::ReadAnswer { .. } => {
            say!(lang, "{from} report{s} what is stored.", "{from} 返回本地的数据。")
        }
        Message::Write { .. } => say!(lang, "{from} write{s} to {to}.", "{from} 把写入发给 {to}。"),
        Message::WriteAnswer { .. } => say!(lang, "{from} acknowledge{s} the write.", "{from} 确认写入。"),
        Message::Offer { .. } => say!(lang, "{from} offer{s} keys to {to}.", "{from} 询问 {to} 缺少哪些键。"),
        Message::OfferAnswer { .. } => {
            say!(lang, "{from} respond{s} to the offer.", "{from} 答复缺少哪些键。")
        }
        Message::Handoff { .. } => say!(lang, "{from} hand{s} keys off to {to}.", "{from} 把键移交给 {to}。"),
        Message::HandoffAnswer { .. } => {
            say!(lang, "{from} acknowledge{s} the handoff.", "{from} 确认移交。")
        }
        Message::Fetch { .. } => {
            say!(lang, "{from} ask{s} {to} for copies of keys.", "{from} 从 {to} 拉取数据副本。")
        }
        Message::Range { items, .. } if items.is_empty() => {
            say!(lang, "{from} send{s} {to} no keys.", "{from} 没有键要发给 {to}。")
        }
        Message::Range { .. } => {
            say!(lang, "{from} send{s} copies to {to}.", "{from} 向 {to} 发送一批副本。")
        }
        Message::Tree { .. } => {
            say!(lang, "{from} send{s} Merkle hashes to {to}.", "{from} 向 {to} 发送 Merkle 哈希。")
        }
        Message::Gossip { .. } => {
            say!(lang, "{from} gossip{s} membership.", "{from} 传播成员列表。")
        }
        Message::Leaves { .. } => {
            say!(lang, "{from} send{s} {to} the ranges that differ.", "{from} 向 {to} 发送不一致的区间。")
        }
    }
}

pub(super) fn client_cue(body: &Body<Server>, from: &Parties, to: &Parties, lang: Lang) -> Option<String> {
    let s = from.s();
    match body {
        Body::Request {
            command: Command::Put { key, value, .. } | Command::Update { key, value }, ..
        } if is_quotable(key) && !is_quotable(value) => Some(say!(
            lang,
            "{from} send{s} a write of key {key} to {to}.",
            "{from} 向 {to} 发送对键 {key} 的写入。"
        )),
        Body::Answer { answer: Answer::Versions { siblings }, .. }
            if !siblings.is_empty() && !siblings.are_deleted() =>
        {
            Some(value_cue(&siblings.iter().map(super::version_text).collect::<Vec<_>>(), from, to, lang))
        }
        _ => None,
    }
}

pub(super) fn outcome(why: &Reason, who: &Parties, lang: Lang) -> Option<String> {
    let s = who.s();
    Some(match why {
        Reason::Coordinates { .. } => {
            say!(lang, "{who} coordinate{s} the request.", "{who} 负责协调该请求。")
        }
        Reason::KeepsHint { .. } => {
            say!(lang, "{who} hold{s} the write for it as a hint.", "{who} 代为暂存写入。")
        }
        Reason::ReadAnswered { .. } => say!(lang, "{who} complete{s} the read.", "{who} 完成读取。"),
        Reason::WriteAcknowledged { .. } => say!(lang, "{who} complete{s} the write.", "{who} 完成写入。"),
        Reason::ReadBeforeWrite { .. } => say!(lang, "{who} start{s} the write.", "{who} 开始写入。"),
        Reason::TooFewReplicas { .. } => say!(lang, "{who} fail{s} the request.", "{who} 判定请求失败。"),
        Reason::NewVersion { siblings: siblings @ 2.., .. } => {
            say!(lang, "{who} count{s} {siblings} siblings.", "{who} 得到 {siblings} 个并发版本。")
        }
        Reason::ReadRepair { .. } => say!(lang, "{who} start{s} a read repair.", "{who} 发起读修复。"),
        Reason::FoundSilent { node } => {
            say!(lang, "{who} suspect{s} {}.", "{who} 怀疑 {} 已宕机。", who.other(*node))
        }
        Reason::Joined { .. } => say!(lang, "{who} join{s} the cluster.", "{who} 加入集群。"),
        Reason::Left { .. } => say!(lang, "{who} leave{s} the cluster.", "{who} 离开集群。"),
        Reason::Joins { .. } => say!(lang, "{who} start{s} to join.", "{who} 开始加入。"),
        Reason::Leaves { .. } => say!(lang, "{who} start{s} to leave.", "{who} 开始离开。"),
        Reason::Removes { node } => {
            say!(lang, "{who} remove{s} {} from the cluster.", "{who} 把 {} 移出集群。", who.other(*node))
        }
        Reason::Filled { .. } | Reason::Refilled { .. } => {
            say!(lang, "{who} complete{s} the transfer.", "{who} 已补齐数据。")
        }
        Reason::HintDelivered { .. } => say!(lang, "{who} delete{s} the hint.", "{who} 删除暂存的数据。"),
        Reason::Dropped { .. } => say!(lang, "{who} delete{s} surplus copies.", "{who} 删除多余的副本。"),
        Reason::TreesAgree { .. } => say!(lang, "The hashes match.", "哈希一致。"),
        Reason::TreesDiffer { .. } => say!(lang, "Some hashes differ.", "部分哈希不一致。"),
        _ => return None,
    })
}
