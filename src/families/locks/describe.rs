//! Timers and responses in words, for both findings and narration.

use lamplight_check::evidence::{Lang, say, word};
use lamplight_protocol::NodeId;

use crate::protocol::redis::Reply;
use crate::protocol::{Outcome, Timer};

pub(crate) fn timer_name(timer: Timer, lang: Lang) -> &'static str {
    match timer {
        Timer::Validity => word!(lang, "validity", "有效期"),
        Timer::Work => word!(lang, "work", "计算"),
        Timer::Backoff => word!(lang, "backoff", "退避"),
        Timer::LockRequest => word!(lang, "lock request", "加锁请求"),
        Timer::StorageRequest => word!(lang, "storage request", "存储请求"),
        Timer::KeepAlive => word!(lang, "keep-alive", "续租"),
        Timer::Expiry => word!(lang, "expiry", "过期检查"),
        Timer::Fsync => "fsync",
        Timer::Ping => word!(lang, "replication", "复制"),
        Timer::RestartDelay => word!(lang, "restart delay", "重启延迟"),
        Timer::Raft(_) => "Raft",
        Timer::Zab(_) => "ZooKeeper",
    }
}

pub(crate) fn outcome_text(outcome: Outcome, lang: Lang) -> String {
    match outcome {
        Outcome::Value(value) => say!(lang, "the counter is {value}", "计数器为 {value}"),
        Outcome::Written(value) => say!(lang, "wrote {value}", "已写入 {value}"),
        Outcome::Rejected(highest) => {
            say!(lang, "rejected, the highest token is {highest}", "已拒绝，最大令牌为 {highest}")
        }
    }
}

pub(crate) fn reply_text(reply: Reply, lang: Lang, name: impl Fn(NodeId) -> String) -> String {
    match reply {
        Reply::Nil => "nil".to_owned(),
        Reply::Ok => "OK".to_owned(),
        Reply::Value(owner) => owner.to_string(),
        Reply::Integer(number) => number.to_string(),
        Reply::ReadOnly(primary) => say!(lang, "the primary is {}", "主节点是 {}", name(primary)),
        Reply::Unavailable => say!(lang, "unavailable", "不可用"),
    }
}
