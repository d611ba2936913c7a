//! Why a node has acted, for the captions of playback. No clause claims more than the step's narration does.

use lamplight_scene::playback::Because::{self, Fact, Narration, Own};
use lamplight_scene::playback::Decision;
use lamplight_scene::say;

use super::broken_reasons;
use crate::protocol::{ChangeStep, Reason, Server, Tally};

pub(super) fn of(decision: &Decision<'_, Server>) -> Option<Because> {
    bug(decision).or_else(|| clause(decision.why, decision))
}

fn clause(why: &Reason, decision: &Decision<'_, Server>) -> Option<Because> {
    let (who, lang) = (decision.who, decision.lang);
    let (s, is, has) = (who.s(), who.either("is", "are"), who.either("has", "have"));
    let is_majority = |tally: Tally| tally.count >= tally.needed();
    Some(match *why {
        Reason::ElectionTimedOut { .. }
        | Reason::AsksForPreVote { .. }
        | Reason::StandsForElection { .. }
            if decision.is_timeout =>
        {
            Own(say!(lang, "{who} time{s} out without a heartbeat", "{who} 等待心跳超时"))
        }
        Reason::BecameLeader { votes, nodes, .. } if votes > nodes / 2 => {
            Own(say!(lang, "{who} {has} a majority", "{who} 获得多数票"))
        }
        Reason::ElectionLost { .. } => Fact(say!(lang, "Too many nodes have refused", "拒绝的节点太多")),
        Reason::LostQuorum { .. } => {
            Own(say!(lang, "{who} no longer hear{s} from a majority", "{who} 联系不上多数派"))
        }
        Reason::SteppedDown { .. } => {
            let is_cause =
                |why: &&Reason| matches!(why, Reason::HigherTerm { .. } | Reason::LostQuorum { .. });
            return clause(decision.reasons.iter().find(is_cause)?, decision);
        }
        Reason::HigherTerm { term, .. } => {
            Own(say!(lang, "{who} see{s} the higher term {term}", "{who} 发现了更高的任期 {term}"))
        }
        Reason::RefusedVotedAlready { term, .. } => {
            Own(say!(lang, "{who} already voted in term {term}", "{who} 在任期 {term} 已投过票"))
        }
        Reason::RefusedOldTerm { own_term, .. } => {
            Own(say!(lang, "{who} {is} already in term {own_term}", "{who} 已进入任期 {own_term}"))
        }
        Reason::RefusedOlderLastTerm { .. } | Reason::RefusedShorterLog { .. } => {
            Own(say!(lang, "{who} {has} a more up-to-date log", "{who} 的日志比候选人的新"))
        }
        Reason::IgnoredLeaderAlive { leader, .. } if leader == decision.node => {
            Own(say!(lang, "{who} {is} still the leader", "{who} 仍是领导者"))
        }
        Reason::IgnoredLeaderAlive { leader, .. } => {
            let leader = decision.name(leader);
            Own(say!(
                lang,
                "{who} recently heard from leader {leader}",
                "{who} 刚收到过领导者 {leader} 的消息"
            ))
        }
        Reason::AnsweredFromSession { .. } => {
            Own(say!(lang, "{who} already applied this request", "{who} 已经执行过该请求"))
        }
        Reason::RemovedConflict { .. } => {
            Fact(say!(lang, "The leader's log takes precedence", "日志以领导者为准"))
        }
        Reason::Committed { .. } => Fact(say!(lang, "A majority stores it", "多数派已有副本")),
        Reason::NotCommittedByCounting { index, .. } => {
            Fact(say!(lang, "Entry {index} is from an earlier term", "条目 {index} 属于旧任期"))
        }
        Reason::ReadConfirmed { .. } => {
            Fact(say!(lang, "A majority confirms the leader", "多数派确认了领导权"))
        }
        Reason::ToldToTimeOutNow { .. } => {
            Fact(say!(lang, "The leader is handing over", "领导者正在移交领导权"))
        }
        Reason::OnlyLeaderServes { .. } => Own(say!(lang, "{who} {is} not the leader", "{who} 不是领导者")),
        Reason::InstalledSnapshot { .. } => {
            Fact(say!(lang, "The leader has compacted the missing entries", "缺少的条目已被领导者压缩"))
        }
        Reason::JointElected { old, new, .. } if is_majority(old) && is_majority(new) => Own(say!(
            lang,
            "{who} {has} a majority of both old and new voters",
            "{who} 同时获得新旧两组成员的多数票"
        )),
        Reason::JointCommitted { old, new, .. } if is_majority(old) && is_majority(new) => {
            Fact(say!(lang, "Old and new majorities store it", "新旧两组多数派都已有副本"))
        }
        Reason::LeaseRead { .. } => {
            Own(say!(lang, "{who} hold{s} a lease by the local clock", "{who} 按本地时钟判断租约仍有效"))
        }
        Reason::FollowerRead { .. } => {
            Own(say!(lang, "{who} {has} applied up to the read index", "{who} 已应用到读索引"))
        }
        Reason::IgnoredNonVoter { candidate } => {
            let candidate = decision.name(candidate);
            Fact(say!(lang, "{candidate} is not a voter", "{candidate} 不是投票成员"))
        }
        Reason::ConfigurationAppended { step: ChangeStep::Learners, .. } => {
            let adds_voters = |why: &Reason| matches!(why, Reason::ChangeAccepted { newcomers: 1.. });
            decision.reasons.iter().find(|why| adds_voters(why))?;
            Fact(say!(lang, "New voters must catch up first", "新的投票成员必须先追上日志"))
        }
        Reason::ConfigurationAppended { step: ChangeStep::Joint, .. } => {
            Fact(say!(lang, "Old and new voters must not decide separately", "新旧两组成员不能各自做决定"))
        }
        Reason::ConfigurationAppended { step: ChangeStep::Final, .. } => {
            Fact(say!(lang, "The joint configuration is committed", "联合配置已提交"))
        }
        Reason::ConfigurationAppended { step: ChangeStep::Single, .. } => {
            Fact(say!(lang, "Old and new majorities always overlap", "新旧多数派总有交集"))
        }
        Reason::ChangeAwaitsOwnCommit { term } => Own(say!(
            lang,
            "{who} {has} committed nothing in term {term}",
            "{who} 在任期 {term} 还没有提交过条目"
        )),
        Reason::ForcedNewCluster { .. } => {
            Fact(say!(lang, "An operator overrides the majority rule", "运维人员绕过了多数派规则"))
        }
        Reason::JoinedCluster { .. } => Own(say!(lang, "{who} {has} no state yet", "{who} 还没有任何状态")),
        Reason::OtherCluster { is_accepted: false, .. } => {
            Own(say!(lang, "{who} {is} in another cluster", "{who} 属于另一个集群"))
        }
        Reason::ConfigurationCommitted { .. } => {
            let is_commit = |why: &&Reason| matches!(why, Reason::Committed { .. });
            decision.reasons.iter().find(is_commit)?;
            Fact(say!(lang, "A majority stores it", "多数派已有副本"))
        }
        Reason::RemovedLeaderStepsDown { .. } => {
            Own(say!(lang, "{who} {is} no longer a voter", "{who} 已不是投票成员"))
        }
        _ => return None,
    })
}

/// What a broken rule has done, or may have done.
fn bug(decision: &Decision<'_, Server>) -> Option<Because> {
    let (why, who, lang) = (decision.why, decision.who, decision.lang);
    let s = who.s();
    if broken_reasons::text(why, decision.node, decision.names.broken_rules(), lang).is_some() {
        return Some(Narration);
    }
    Some(match *why {
        Reason::Committed { term, own_term, .. } if term != own_term => Own(say!(
            lang,
            "{who} wrongly count{s} copies of an earlier term's entry",
            "{who} 误以为旧任期的条目可按副本数提交"
        )),
        Reason::ReadConfirmed { round: 0, .. } => {
            Own(say!(lang, "{who} wrongly skip{s} the leadership check", "{who} 误以为不必确认领导权"))
        }
        Reason::LeaseRead { remaining_us: 0, .. } => {
            Own(say!(lang, "{who} wrongly trust{s} an expired lease", "{who} 错误地信任已过期的租约"))
        }
        Reason::ConfigurationAppended { step: ChangeStep::Direct, .. } => {
            Own(say!(lang, "{who} wrongly skip{s} joint consensus", "{who} 错误地跳过了联合共识"))
        }
        Reason::ChangedBeforeOwnCommit { term, .. } => Own(say!(
            lang,
            "{who} wrongly skip{s} the wait for a commit in term {term}",
            "{who} 误以为不必先提交任期 {term} 的条目"
        )),
        Reason::TimerResetAgainstRule { .. } => Own(say!(
            lang,
            "{who} wrongly take{s} any request for a heartbeat",
            "{who} 误把任何请求都当作心跳"
        )),
        Reason::FollowerRead { read_index, applied } if applied < read_index => Narration,
        _ => return None,
    })
}
