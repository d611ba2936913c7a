//! Entries, messages and responses as they appear in findings.

use lamplight_check::evidence;

use crate::describe;
use crate::protocol::{Answer, Belief, Kind};

pub(super) fn belief(belief: Belief) -> String {
    describe::belief(belief, evidence::language())
}

pub(super) fn kind(kind: Kind) -> String {
    let name = kind.name();
    match kind {
        Kind::Ping(sequence) | Kind::Ack(sequence) | Kind::Nack(sequence) => {
            evidence!("{name} (sequence number {sequence})", "{name}（序列号 {sequence}）")
        }
        Kind::PingReq(sequence, target) => {
            evidence!(
                "{name} (target {target}, sequence number {sequence})",
                "{name}（目标 {target}，序列号 {sequence}）"
            )
        }
        Kind::Heartbeat | Kind::Gossip | Kind::PushPull | Kind::PushPullResponse => name.to_owned(),
    }
}

pub(super) fn answer(answer: Answer) -> String {
    match answer {
        Answer::Members(_, members) => {
            let names: Vec<_> = members.iter().map(|node| node.to_string()).collect();
            evidence!("the members [{}]", "成员列表 [{}]", names.join(", "))
        }
        Answer::Unavailable => evidence!("“unavailable”", "“不可用”"),
    }
}
