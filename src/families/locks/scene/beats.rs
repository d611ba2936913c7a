//! The short sentences of playback.

use lamplight_scene::model::Tone;
use lamplight_scene::playback::{Cue, Parties};
use lamplight_scene::{Lang, say};
use lamplight_zab::protocol as zab;

use super::messages;
use crate::protocol::etcd::Call;
use crate::protocol::redis::{Command, Reply};
use crate::protocol::{Access, Message, Outcome, Reason as R};

pub(super) fn cue(message: &Message, from: &Parties, lang: Lang) -> Option<Cue> {
    let cue = sentence(message, from, lang)?;
    Some(match message {
        Message::RedisReply(_, Reply::Value(_)) | Message::Replicate(_) => {
            cue.face(messages::gist(message, lang, |node| from.other(node)))
        }
        _ => cue,
    })
}

fn sentence(message: &Message, from: &Parties, lang: Lang) -> Option<Cue> {
    let s = from.s();
    let refusal = |action| Some(Cue::new(action).tone(Tone::Plain));
    Some(Cue::new(match message {
        Message::Access(Access { write: Some(value), .. }) => {
            say!(lang, "{from} ask{s} to write {value}.", "{from} 请求写入 {value}。")
        }
        Message::Access(_) => say!(lang, "{from} ask{s} to read the counter.", "{from} 请求读取计数器。"),
        Message::Outcome(_, Outcome::Value(value)) => {
            say!(lang, "{from} return{s} the counter: {value}.", "{from} 返回计数器的值 {value}。")
        }
        Message::Outcome(_, Outcome::Written(_)) => {
            say!(lang, "{from} acknowledge{s} the write.", "{from} 确认写入。")
        }
        Message::Outcome(_, Outcome::Rejected(_)) => {
            return refusal(say!(lang, "{from} reject{s} the fencing token.", "{from} 拒绝该令牌。"));
        }
        Message::Redis(_, Command::Get) => {
            say!(lang, "{from} ask{s} who holds the lock.", "{from} 询问谁持有锁。")
        }
        Message::Redis(_, Command::Set(_)) => say!(lang, "{from} request{s} the lock.", "{from} 请求加锁。"),
        Message::Redis(_, Command::Del) => {
            say!(lang, "{from} ask{s} to unlock unconditionally.", "{from} 请求无条件删除锁。")
        }
        Message::Redis(_, Command::DelIfEqual(_)) => {
            say!(lang, "{from} ask{s} to release the lock.", "{from} 请求释放锁。")
        }
        // What `Nil` and `Integer` mean depends on the command.
        Message::RedisReply(_, Reply::Ok) => {
            say!(lang, "{from} grant{s} the lock request.", "{from} 同意加锁。")
        }
        Message::RedisReply(..) | Message::EtcdReply(..) => {
            say!(lang, "{from} respond{s}.", "{from} 返回响应。")
        }
        Message::Replicate(_) => say!(lang, "{from} send{s} keys for replication.", "{from} 把键发给副本。"),
        Message::Etcd(_, Call::Grant, _) => say!(lang, "{from} request{s} a lease.", "{from} 申请租约。"),
        Message::Etcd(_, Call::Enqueue, _) => {
            say!(lang, "{from} ask{s} to join the queue.", "{from} 请求排队。")
        }
        Message::Etcd(_, Call::KeepAlive, _) => {
            say!(lang, "{from} ask{s} to renew the lease.", "{from} 请求续租。")
        }
        Message::Etcd(_, Call::Revoke, _) => {
            say!(lang, "{from} ask{s} to revoke the lease.", "{from} 请求撤销租约。")
        }
        Message::Zab(zab::Message::Notification(_)) => {
            say!(lang, "{from} vote{s} for a leader.", "{from} 投票选举领导者。")
        }
        Message::Zab(zab::Message::Client(segment)) => match segment.message()? {
            zab::ClientPacket::Connect { .. } => {
                say!(lang, "{from} ask{s} to connect.", "{from} 请求建立连接。")
            }
            zab::ClientPacket::Response { .. } => say!(lang, "{from} respond{s}.", "{from} 返回响应。"),
            zab::ClientPacket::Expired => {
                say!(lang, "{from} report{s} the expiry.", "{from} 告知会话已过期。")
            }
            zab::ClientPacket::Event(_) => say!(lang, "{from} fire{s} a watch.", "{from} 发出监听通知。"),
            _ => return None,
        },
        Message::Watch(_) => say!(lang, "{from} ask{s} to watch for deletion.", "{from} 请求监听键的删除。"),
        Message::Deleted(_) => say!(lang, "{from} report{s} a deleted key.", "{from} 通知键已删除。"),
        _ => return None,
    }))
}

pub(super) fn outcome(why: &R, who: &Parties, lang: Lang) -> Option<String> {
    let s = who.s();
    Some(match *why {
        R::Acquires { token: 0 } => say!(lang, "{who} acquire{s} the lock.", "{who} 获得锁。"),
        R::Acquires { token } => {
            say!(lang, "{who} lock{s} with token {token}.", "{who} 获得锁（令牌 {token}）。")
        }
        R::SendsGet => say!(lang, "{who} check{s} the lock.", "{who} 检查锁是否空闲。"),
        R::ReleasesEarly => say!(lang, "{who} unlock{s} before working.", "{who} 还没工作就解锁。"),
        R::LockIsTaken => say!(lang, "{who} fail{s} to lock.", "{who} 没有得到锁。"),
        R::Waits { .. } => say!(lang, "{who} wait{s} in the queue.", "{who} 排队等待。"),
        R::Works { .. } => say!(lang, "{who} start{s} to compute.", "{who} 开始计算。"),
        R::Finishes { .. } => say!(lang, "{who} leave{s} the critical section.", "{who} 离开临界区。"),
        R::GivesUpFenced => say!(lang, "{who} must start again.", "{who} 必须从头再来。"),
        R::Sets { .. } => say!(lang, "{who} set{s} the lock's key.", "{who} 设置锁的键。"),
        R::RefusesSet { .. } => say!(lang, "{who} find{s} the lock taken.", "{who} 发现锁已被占用。"),
        R::Deletes { worker, owner } if worker == owner => {
            say!(lang, "{who} delete{s} the lock's key.", "{who} 删除锁的键。")
        }
        R::Overwrites { .. } => say!(lang, "{who} overwrite{s} the owner's key.", "{who} 覆盖了持有者的键。"),
        R::Stores { value, .. } => say!(lang, "{who} store{s} {value}.", "{who} 存入 {value}。"),
        R::Notifies { waiters: 1 } => say!(lang, "One watch fires.", "触发了一个监听。"),
        R::Notifies { waiters } => say!(lang, "{waiters} watches fire.", "触发了 {waiters} 个监听。"),
        R::Zab(zab::Reason::ExpiresSession(_)) => {
            say!(lang, "{who} expire{s} a silent session.", "{who} 判定失联的会话过期。")
        }
        R::WakesUp => say!(lang, "{who} wake{s} up.", "{who} 被唤醒。"),
        R::KeyExpires { .. } => say!(lang, "{who}'s clock expires the lock.", "按 {who} 的时钟，锁已过期。"),
        R::Promoted { owner: None } => {
            say!(lang, "{who} become{s} primary, without locks.", "{who} 成为主节点，但没有锁的记录。")
        }
        R::Rejects { token, highest, .. } if token < highest => say!(
            lang,
            "{who} reject{s} token {token}, below {highest}.",
            "{who} 已见过令牌 {highest}，拒绝 {token}。"
        ),
        R::Rejects { token, .. } => {
            say!(lang, "{who} reject{s} reused token {token}.", "令牌 {token} 重复，被拒绝。")
        }
        _ => return None,
    })
}
