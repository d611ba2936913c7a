//! The reasons of Multi-Paxos in sentences: what a node did, and the rule that made it do so.

use lamplight_protocol::{NodeId, Watched};
use lamplight_scene::Lang;
use lamplight_scene::lang::time;
use lamplight_scene::say;

use super::super::broken_rules::promise_not_kept;
use super::super::invariant_text;
use super::{ballot_text, value_text};
use crate::protocol::multi::{MultiPaxos, Reason, Violation};

/// How much a reader wants to hear this reason, of all those of a step.
pub(super) fn weight(why: &Reason) -> u8 {
    use Reason as R;
    match why {
        R::TakenOver { .. } | R::GapFilled { .. } | R::AcceptedValueIgnored { .. } => 8,
        _ if MultiPaxos::is_milestone(why) => 9,
        // Always milestones. They are named so that a new reason does not compile without a rank.
        R::DiskLost | R::DiskDamaged | R::PromiseForgotten { .. } | R::BallotBegun { .. } => 9,
        R::Unheard { .. } | R::Leads { .. } | R::Preempted { .. } | R::SnapshotInstalled { .. } => 9,
        R::Chosen { .. }
        | R::Refused { .. }
        | R::OutbidAtOnce { .. }
        | R::ReadConfirmed { .. }
        | R::Trimmed { .. } => 8,
        R::Canvassed { .. } | R::LeaderIsHeard { .. } | R::PhaseOneGivenUp { .. } | R::DiskBehind => 7,
        R::PromiseBeyondKnown { .. } => 7,
        R::WouldPromise { .. } | R::SnapshotGoesOn { .. } | R::SnapshotPart { .. } => 6,
        R::WillingnessCounted { .. } => 5,
        R::CatchUp { .. } | R::SnapshotTold { .. } | R::DecisionsTold { .. } | R::AlreadyChosen { .. } => 7,
        R::Prepare { .. }
        | R::Promised { .. }
        | R::Proposed { .. }
        | R::ReadWaits { .. }
        | R::NotLeader { .. } => 7,
        R::Accepted { .. } | R::ChosenHeard { .. } | R::CommandWaits { .. } | R::AnsweredFromSession => 6,
        R::PromiseCounted { .. } | R::AcceptanceCounted { .. } | R::AskedAgain { .. } | R::OperatorAsks => 5,
        R::Applied { .. }
        | R::ClientAnswered { .. }
        | R::StillFollowing { .. }
        | R::KeepsOut
        | R::Started { .. } => 4,
        R::Heartbeat { .. } | R::LeaderHeard { .. } => 3,
        R::AwaitLeader { .. } => 1,
        R::BallotsUsedUp | R::AlreadyUnderWay | R::Overloaded => 2,
    }
}

/// A reason as a sentence about `node`.
#[expect(clippy::too_many_lines, reason = "one sentence for each rule, side by side")]
pub(super) fn text(why: &Reason, node: NodeId, lang: Lang) -> String {
    use Reason as R;
    match *why {
        R::Started { promised: None, .. } => {
            say!(lang, "{node} starts with no promise on disk.", "{node} 启动，磁盘上没有承诺记录。")
        }
        R::Started { promised, applied } => {
            let promised = ballot_text(promised);
            say!(
                lang,
                "{node} starts and recovers from disk: promised {promised}, applied up to slot {applied}.",
                "{node} 启动并从磁盘恢复：已承诺 {promised}，已应用至槽位 {applied}。"
            )
        }
        R::DiskLost => say!(
            lang,
            "{node} finds its disk empty. It may have forgotten a promise, so it is quarantined and acts only as a learner.",
            "{node} 发现磁盘为空。它可能丢失了承诺记录，因此被隔离停用，只担任学习者。"
        ),
        R::DiskDamaged => say!(
            lang,
            "{node} finds a corrupt record that may have been a promise, so it is quarantined and acts only as a learner.",
            "{node} 发现一条损坏的记录，其中可能含有承诺，因此被隔离停用，只担任学习者。"
        ),
        R::PromiseForgotten { promised } => say!(
            lang,
            "{node} forgets its promise for ballot {promised}: this rule is broken on purpose.",
            "{node} 忘记了对提案编号 {promised} 的承诺：这条规则被故意打破。"
        ),
        R::KeepsOut => say!(
            lang,
            "{node} is quarantined and cannot promise or accept.",
            "{node} 已被隔离停用，不能承诺或接受提案。"
        ),
        R::Trimmed { through, snapshot } => say!(
            lang,
            "{node} takes a snapshot up to slot {snapshot} and compacts its log up to slot {through}.",
            "{node} 生成截至槽位 {snapshot} 的快照，并将日志压缩到槽位 {through}。"
        ),
        R::AwaitLeader { wait_us } => {
            let wait = time(wait_us, lang);
            say!(
                lang,
                "{node} waits {wait} to hear from a leader before trying to become one.",
                "{node} 等待领导者的消息，{wait} 后仍未收到则尝试成为领导者。"
            )
        }
        R::BallotBegun { ballot, above: None } => say!(
            lang,
            "{node} starts ballot {ballot} and persists it before sending Prepare.",
            "{node} 选用提案编号 {ballot}，先持久化，再发送 Prepare。"
        ),
        R::BallotBegun { ballot, above: Some(above) } if !above.is_real() => say!(
            lang,
            "{node} forgot its last ballot when it restarted and reuses {ballot}.",
            "{node} 重启时丢失了上一个提案编号，重复使用了 {ballot}。"
        ),
        R::BallotBegun { ballot, above: Some(above) } => say!(
            lang,
            "{node} starts ballot {ballot}, higher than {above}, and persists it before sending Prepare.",
            "{node} 选用高于 {above} 的提案编号 {ballot}，先持久化，再发送 Prepare。"
        ),
        R::Canvassed { ballot } => say!(
            lang,
            "{node} has not heard from a leader. It runs a pre-election to check whether a quorum would promise ballot {ballot}.",
            "{node} 没有收到领导者的消息，于是发起预选，探询愿意承诺 {ballot} 的接受者是否达到法定人数。"
        ),
        R::WouldPromise { ballot } => say!(
            lang,
            "{node} has not heard from another leader recently and would promise ballot {ballot}.",
            "{node} 近期没有收到其他领导者的消息，愿意承诺 {ballot}。"
        ),
        R::LeaderIsHeard { ballot, leader } if leader == node => say!(
            lang,
            "{node} is the leader and ignores the pre-election for ballot {ballot}.",
            "{node} 是领导者，忽略提案编号 {ballot} 的预选。"
        ),
        R::LeaderIsHeard { ballot, leader } => say!(
            lang,
            "{node} recently heard from leader {leader} and ignores the pre-election for ballot {ballot}.",
            "{node} 刚收到领导者 {leader} 的消息，忽略提案编号 {ballot} 的预选。"
        ),
        R::WillingnessCounted { ballot, count, needed } => say!(
            lang,
            "{count} of the {needed} acceptors that {node} needs would promise {ballot}.",
            "{node} 需要 {needed} 个接受者愿意承诺 {ballot}，现有 {count} 个。"
        ),
        R::Unheard { ballot, heard, needed } => say!(
            lang,
            "{node} steps down from ballot {ballot}: only {heard} of the {needed} acceptors it needs responded.",
            "{node} 退位并放弃提案编号 {ballot}：只有 {heard} 个接受者响应，需要 {needed} 个。"
        ),
        R::PhaseOneGivenUp { ballot } => say!(
            lang,
            "{node} times out in phase 1 and abandons ballot {ballot}.",
            "{node} 在阶段一超时，放弃提案编号 {ballot}。"
        ),
        R::PromiseBeyondKnown { ballot, trimmed } => say!(
            lang,
            "{node} cannot count this Promise for {ballot} yet: the acceptor has compacted its log up to slot {trimmed}, so {node} must catch up first.",
            "{node} 暂不能计入这个对 {ballot} 的 Promise：该接受者已将日志压缩到槽位 {trimmed}，{node} 必须先追上。"
        ),
        R::SnapshotGoesOn { through, sent, total } => say!(
            lang,
            "{node} sends the next chunk of its snapshot up to slot {through}, at offset {sent} of {total} bytes.",
            "{node} 发送快照（截至槽位 {through}）的下一个分块，偏移量 {sent}，共 {total} 字节。"
        ),
        R::SnapshotPart { through, received, total } => say!(
            lang,
            "{node} has {received} of {total} bytes of the snapshot up to slot {through} and requests the next chunk.",
            "{node} 已收到快照（截至槽位 {through}）的 {received} / {total} 字节，请求下一个分块。"
        ),
        R::DiskBehind => say!(
            lang,
            "{node} drops this response because too many are waiting for fsync. The sender will retry.",
            "{node} 丢弃这条响应：等待 fsync 的响应过多。对方会重试。"
        ),
        R::BallotsUsedUp => say!(lang, "{node} has run out of ballot numbers.", "{node} 的提案编号已用尽。"),
        R::OperatorAsks => say!(lang, "{node} is asked to run for leader.", "{node} 被要求竞选领导者。"),
        R::Prepare { ballot, from } => say!(
            lang,
            "Phase 1: {node} sends Prepare with ballot {ballot}, covering every slot from {from} onward.",
            "阶段一：{node} 发送提案编号为 {ballot} 的 Prepare，覆盖从 {from} 起的所有槽位。"
        ),
        R::PromiseCounted { ballot, count, needed } => say!(
            lang,
            "{node} has {count} of the {needed} promises it needs for ballot {ballot}.",
            "{node} 的提案编号 {ballot} 已获得 {count} 个承诺，需要 {needed} 个。"
        ),
        R::Leads { ballot, next: 1 } => say!(
            lang,
            "{node} becomes leader with ballot {ballot}. No acceptor in its quorum reported a value, so commands start at slot 1.",
            "{node} 以提案编号 {ballot} 成为领导者。作出承诺的接受者都没有报告值，因此命令从槽位 1 开始。"
        ),
        R::Leads { ballot, next } => say!(
            lang,
            "{node} becomes leader with ballot {ballot}. It completes any open slots below {next}; new commands start at slot {next}.",
            "{node} 以提案编号 {ballot} 成为领导者。它补全槽位 {next} 之前未完成的槽位，新命令从槽位 {next} 开始。"
        ),
        R::AskedAgain { ballot, silent } => say!(
            lang,
            "{node} resends its request for ballot {ballot} to the acceptors that have not responded ({silent}).",
            "{node} 向 {silent} 个未响应的接受者重发提案编号 {ballot} 的请求。"
        ),
        R::Preempted { ballot, by } => say!(
            lang,
            "{node} abandons ballot {ballot}: it was preempted by ballot {by}.",
            "{node} 放弃提案编号 {ballot}：它已被更高的 {by} 抢占。"
        ),
        R::OutbidAtOnce { above } => say!(
            lang,
            "{node} immediately retries with a ballot above {above}: backoff is disabled.",
            "{node} 立即用高于 {above} 的提案编号重试：退避已关闭。"
        ),
        R::Heartbeat { ballot } => say!(
            lang,
            "{node} sends heartbeats as the leader of ballot {ballot}.",
            "领导者 {node} 发送提案编号 {ballot} 的心跳。"
        ),
        R::LeaderHeard { ballot } => say!(
            lang,
            "{node} hears from the leader of ballot {ballot}.",
            "{node} 收到提案编号 {ballot} 的领导者的消息。"
        ),
        R::Promised { ballot, reported: 0 } => say!(
            lang,
            "{node} promises ballot {ballot} for all slots and has no values to report.",
            "{node} 对所有槽位承诺提案编号 {ballot}，没有需要报告的值。"
        ),
        R::Promised { ballot, reported: 1 } => say!(
            lang,
            "{node} promises ballot {ballot} for all slots and reports its value for one slot.",
            "{node} 对所有槽位承诺提案编号 {ballot}，并报告一个槽位的值。"
        ),
        R::Promised { ballot, reported } => say!(
            lang,
            "{node} promises ballot {ballot} for all slots and reports its values for {reported} slots.",
            "{node} 对所有槽位承诺提案编号 {ballot}，并报告 {reported} 个槽位的值。"
        ),
        R::Accepted { slot, ballot } => say!(
            lang,
            "{node} accepts proposal {ballot} for slot {slot} and persists it before replying Accepted.",
            "{node} 在槽位 {slot} 接受提案 {ballot}，先持久化，再回复 Accepted。"
        ),
        R::Refused { ballot, promised } => say!(
            lang,
            "{node} rejects ballot {ballot}: it has promised the higher ballot {promised}.",
            "{node} 拒绝提案编号 {ballot}：它已承诺更高的 {promised}。"
        ),
        R::AlreadyChosen { slot } => say!(
            lang,
            "{node} replies with the value already chosen for slot {slot}.",
            "{node} 回复槽位 {slot} 已选定的值。"
        ),
        R::Proposed { slot, ballot } => say!(
            lang,
            "Phase 2: {node} assigns the command to slot {slot} and sends Accept with ballot {ballot}.",
            "阶段二：{node} 将命令分配到槽位 {slot}，并发送提案编号为 {ballot} 的 Accept。"
        ),
        R::TakenOver { slot, ballot, from } => say!(
            lang,
            "The value from ballot {from} may have been chosen for slot {slot}, so {node} proposes it again with ballot {ballot}.",
            "提案 {from} 的值可能已在槽位 {slot} 被选定，因此 {node} 用提案编号 {ballot} 重新提议该值。"
        ),
        R::GapFilled { slot, ballot } => say!(
            lang,
            "No acceptor in the quorum reported a value for slot {slot}, so {node} fills the gap with a no-op in ballot {ballot}.",
            "作出承诺的接受者都没有报告槽位 {slot} 的值，因此 {node} 用提案编号 {ballot} 提议空操作来填补空缺。"
        ),
        R::AcceptedValueIgnored { slot, ballot, from } => say!(
            lang,
            "{node} ignores ballot {from}'s value for slot {slot} and proposes a no-op with ballot {ballot}: this rule is broken on purpose.",
            "{node} 忽略槽位 {slot} 中提案 {from} 的值，用提案编号 {ballot} 提议空操作：这条规则被故意打破。"
        ),
        R::AcceptanceCounted { slot, count, needed } => say!(
            lang,
            "{node} has {count} of the {needed} Accepted responses it needs for slot {slot}.",
            "{node} 已收到槽位 {slot} 的 {count} 个 Accepted，需要 {needed} 个。"
        ),
        R::Chosen { slot, ballot, count } => say!(
            lang,
            "{node} counts a quorum ({count}) of Accepted responses for slot {slot} in ballot {ballot} and announces the value as chosen.",
            "{node} 统计到槽位 {slot} 的提案 {ballot} 有 {count} 个 Accepted，达到法定人数，于是宣布该值已选定。"
        ),
        R::ChosenHeard { slot } => {
            say!(lang, "{node} learns the value chosen for slot {slot}.", "{node} 得知槽位 {slot} 选定的值。")
        }
        R::Applied { from, through } if from == through => {
            say!(lang, "{node} applies slot {through}.", "{node} 应用槽位 {through}。")
        }
        R::Applied { from, through } => say!(
            lang,
            "{node} applies slots {from} to {through}, in order.",
            "{node} 按顺序应用槽位 {from} 至 {through}。"
        ),
        R::CatchUp { from, through } if from == through => {
            say!(lang, "{node} is missing slot {from} and requests it.", "{node} 缺少槽位 {from}，请求补发。")
        }
        R::CatchUp { from, through } => say!(
            lang,
            "{node} is missing slots {from} to {through} and requests them.",
            "{node} 缺少槽位 {from} 至 {through}，请求补发。"
        ),
        R::DecisionsTold { from, through } if from == through => say!(
            lang,
            "{node} sends the value chosen for slot {from}.",
            "{node} 发送槽位 {from} 已选定的值。"
        ),
        R::DecisionsTold { from, through } => say!(
            lang,
            "{node} sends the values chosen for slots {from} to {through}.",
            "{node} 发送槽位 {from} 至 {through} 已选定的值。"
        ),
        R::SnapshotTold { through } => say!(
            lang,
            "{node} has compacted the requested slots, so it sends a snapshot up to slot {through} instead.",
            "请求的槽位已被压缩，{node} 改为发送截至槽位 {through} 的快照。"
        ),
        R::SnapshotInstalled { through } => say!(
            lang,
            "{node} installs a snapshot, which brings its state machine to slot {through}.",
            "{node} 安装快照，状态机更新到槽位 {through}。"
        ),
        R::NotLeader { hint: Some(leader) } => say!(
            lang,
            "{node} is not the leader and redirects the client to {leader}.",
            "{node} 不是领导者，将客户端重定向到 {leader}。"
        ),
        R::NotLeader { hint: None } => say!(
            lang,
            "{node} is not the leader and does not know which node is.",
            "{node} 不是领导者，也不知道谁是领导者。"
        ),
        R::CommandWaits { waiting } => say!(
            lang,
            "{node} has reached its limit of slots in flight and queues the command ({waiting} waiting).",
            "{node} 的在途槽位已达上限；{waiting} 条命令在排队。"
        ),
        R::AlreadyUnderWay => {
            say!(lang, "{node} is already processing this request.", "{node} 已在处理这个请求。")
        }
        R::AnsweredFromSession => say!(
            lang,
            "{node} has already applied this request and returns the cached result.",
            "{node} 已应用过该请求，直接返回缓存的结果。"
        ),
        R::Overloaded => {
            say!(lang, "{node} is overloaded and rejects the request.", "{node} 已过载，拒绝请求。")
        }
        R::ClientAnswered { slot } => say!(
            lang,
            "{node} has applied slot {slot} and replies to the client.",
            "{node} 已应用槽位 {slot}，并响应客户端。"
        ),
        R::ReadWaits { slot, .. } => say!(
            lang,
            "{node} holds the read until a quorum confirms its leadership and slot {slot} is applied. Reads do not use a slot.",
            "{node} 暂存读请求，直到达到法定人数的接受者确认其领导权，且槽位 {slot} 已应用。读请求不占用槽位。"
        ),
        R::StillFollowing { ballot } => say!(
            lang,
            "{node} confirms that it has not promised a ballot above {ballot}.",
            "{node} 确认自己没有承诺过高于 {ballot} 的提案编号。"
        ),
        R::ReadConfirmed { slot, count } => say!(
            lang,
            "A quorum ({count}) confirms that {node} is still the leader, so it serves the read from its state at slot {slot}.",
            "{count} 个接受者确认 {node} 仍是领导者，于是它用槽位 {slot} 处的状态响应读请求。"
        ),
    }
}

/// A violation: the invariant's name, and the two facts that contradict each other.
pub(super) fn violation(violation: &Violation, lang: Lang) -> (String, String) {
    let facts = match violation {
        Violation::Agreement { slot, first, second, node } => {
            let (first, second) = (value_text(&first.value, &lang), value_text(second, &lang));
            say!(
                lang,
                "{first} was chosen for slot {slot}, but {node} shows that {second} was also chosen.",
                "槽位 {slot} 已选定 {first}，而 {node} 表明 {second} 也被选定。"
            )
        }
        Violation::Unproposed { slot, node, proposal } => {
            let value = value_text(&proposal.value, &lang);
            say!(
                lang,
                "{node} adopts {value} for slot {slot}, but that value was never proposed.",
                "{node} 在槽位 {slot} 沿用 {value}，但该值从未被提议过。"
            )
        }
        Violation::TwoValues { slot, ballot, first, second } => {
            let (first, second) = (value_text(first, &lang), value_text(second, &lang));
            say!(
                lang,
                "{first} and {second} were both proposed for slot {slot} in ballot {ballot}.",
                "槽位 {slot} 的提案编号 {ballot} 同时用于 {first} 和 {second}。"
            )
        }
        Violation::LearnedOnlyIfChosen { slot, node, value } => {
            let value = value_text(value, &lang);
            say!(
                lang,
                "{node} learned {value} for slot {slot}, but no quorum has reported accepting that value in one ballot.",
                "{node} 认为槽位 {slot} 选定了 {value}，但报告在同一提案编号下接受该值的接受者未达到法定人数。"
            )
        }
        Violation::PromisesKept { node, promised, now } => promise_not_kept(*node, *promised, *now, lang),
        Violation::AcceptedNeverGoesBack { slot, node, accepted, now: None } => say!(
            lang,
            "{node} accepted proposal {accepted} for slot {slot}, but now holds no accepted proposal for it.",
            "{node} 曾在槽位 {slot} 接受提案 {accepted}，现在该槽位却没有已接受的提案。"
        ),
        Violation::AcceptedNeverGoesBack { slot, node, accepted, now } => {
            let now = ballot_text(*now);
            say!(
                lang,
                "{node}'s accepted ballot for slot {slot} went back from {accepted} to {now}.",
                "{node} 在槽位 {slot} 已接受的提案编号从 {accepted} 退回到 {now}。"
            )
        }
        Violation::P2c { slot, chosen, proposed } => {
            let (chosen, proposed) = (value_text(&chosen.value, &lang), value_text(&proposed.value, &lang));
            say!(
                lang,
                "{chosen} was chosen for slot {slot}, but a higher ballot proposes {proposed}.",
                "槽位 {slot} 已选定 {chosen}，但编号更高的提案却提议 {proposed}。"
            )
        }
        Violation::StaleRead { node, applied, answered } => say!(
            lang,
            "{node} served a stale read at slot {applied}; slot {answered} had been acknowledged to a client before the read arrived.",
            "{node} 用槽位 {applied} 处的过时状态响应了读请求，而槽位 {answered} 在该请求到达之前已向客户端确认。"
        ),
    };
    (invariant_text(violation.invariant(), lang), facts)
}
