//! The properties of each workload, in words.

use lamplight_scene::{Lang, word};
use serde::Serialize;

use crate::options::Workload;
use crate::text::Bilingual;

pub(crate) type Checked = Result<(), Violation>;

/// Only the property is part of a run's digest.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct Violation {
    pub(crate) property: Property,
    #[serde(skip)]
    pub(crate) facts: Bilingual,
    /// The line of a program error, or 0.
    #[serde(skip)]
    pub(crate) line: u32,
}

#[derive(Clone, Copy, PartialEq, Debug, Serialize)]
pub enum Property {
    NoErrors,
    ValidResponses,
    Progress,
    Validity,
    ExactlyOnce,
    Uniqueness,
    NoDuplicates,
    Delivery,
    CausalOrder,
    Counter,
    OrSet,
    Convergence,
    Snapshot,
    Atomicity,
    Termination,
    Agreement,
    TruthfulView,
    ElectionSafety,
    MajorityVote,
    StableLeader,
    StateMachineSafety,
    LeaderCompleteness,
    CommitBeforeReply,
    ElectionTimeout,
    Recovery,
    Availability,
    Linearizability,
    BoundedLog,
    MessageGoal,
    LatencyGoal,
    Conservation,
    Compensation,
}

impl Property {
    pub(crate) fn fails(self, facts: Bilingual) -> Checked {
        Err(Violation { property: self, facts, line: 0 })
    }

    pub(crate) fn all_of(workload: Workload) -> Vec<Property> {
        use Property as P;
        let own: &[Property] = match workload {
            Workload::None => return vec![P::NoErrors],
            Workload::Echo => &[P::Validity, P::ExactlyOnce],
            Workload::UniqueIds => &[P::Uniqueness],
            Workload::Broadcast => &[P::Validity, P::NoDuplicates, P::Delivery],
            Workload::Causal => &[P::Validity, P::NoDuplicates, P::Delivery, P::CausalOrder],
            Workload::Crdt => &[P::Counter, P::OrSet, P::Convergence],
            Workload::Snapshot => &[P::Snapshot],
            Workload::Register => &[],
            Workload::Commit => &[P::Atomicity, P::Validity, P::Termination],
            Workload::Paxos => &[P::Validity, P::Agreement],
            Workload::Election => {
                &[P::TruthfulView, P::ElectionSafety, P::MajorityVote, P::StableLeader, P::ElectionTimeout]
            }
            Workload::Replication => &[
                P::TruthfulView,
                P::ElectionSafety,
                P::MajorityVote,
                P::StateMachineSafety,
                P::LeaderCompleteness,
                P::CommitBeforeReply,
            ],
            Workload::Kv => {
                return [
                    P::all_of(Workload::Replication),
                    vec![P::ExactlyOnce, P::Linearizability, P::BoundedLog],
                ]
                .concat();
            }
            Workload::Gossip => &[P::Validity, P::NoDuplicates, P::Delivery, P::MessageGoal, P::LatencyGoal],
            Workload::Saga => &[P::Atomicity, P::Conservation, P::Compensation, P::Validity, P::Termination],
        };
        [&[P::NoErrors, P::ValidResponses, P::Progress], own].concat()
    }

    /// Whether it concerns only what the nodes show, and no client.
    pub(crate) fn is_internal(self) -> bool {
        use Property as P;
        matches!(
            self,
            P::TruthfulView
                | P::ElectionSafety
                | P::MajorityVote
                | P::ElectionTimeout
                | P::StateMachineSafety
                | P::LeaderCompleteness
                | P::CommitBeforeReply
                | P::BoundedLog
                | P::MessageGoal
        )
    }

    pub(crate) fn name(self, lang: Lang) -> &'static str {
        match self {
            Property::NoErrors => word!(lang, "No program errors", "程序无错误"),
            Property::ValidResponses => word!(lang, "Valid responses", "响应格式正确"),
            Property::Progress => word!(lang, "Progress", "进展"),
            Property::Validity => word!(lang, "Validity", "有效性"),
            Property::ExactlyOnce => word!(lang, "Exactly once", "恰好一次"),
            Property::Uniqueness => word!(lang, "Uniqueness", "唯一性"),
            Property::NoDuplicates => word!(lang, "No duplicates", "不重复"),
            Property::Delivery => word!(lang, "Reliable delivery", "可靠交付"),
            Property::CausalOrder => word!(lang, "Causal order", "因果顺序"),
            Property::Counter => word!(lang, "Counter value", "计数器的值"),
            Property::OrSet => word!(lang, "Observed remove", "只删除已见插入"),
            Property::Convergence => word!(lang, "Convergence", "收敛"),
            Property::Snapshot => word!(lang, "Consistent snapshot", "一致的快照"),
            Property::Atomicity => word!(lang, "Atomicity", "原子性"),
            Property::Termination => word!(lang, "Termination", "终止性"),
            Property::Agreement => word!(lang, "Agreement", "一致性"),
            Property::TruthfulView => word!(lang, "Truthful view", "如实显示"),
            Property::ElectionSafety => word!(lang, "Election Safety", "选举安全性"),
            Property::MajorityVote => word!(lang, "Majority vote", "多数票"),
            Property::StableLeader => word!(lang, "Stable leader", "领导者稳定"),
            Property::ElectionTimeout => word!(lang, "Election timeout", "选举超时"),
            Property::StateMachineSafety => word!(lang, "State Machine Safety", "状态机安全性"),
            Property::LeaderCompleteness => word!(lang, "Leader Completeness", "领导者完整性"),
            Property::CommitBeforeReply => word!(lang, "Commit before reply", "先提交再响应"),
            Property::Recovery => word!(lang, "Final progress", "最终进展"),
            Property::Availability => word!(lang, "Availability", "可用性"),
            Property::Linearizability => word!(lang, "Linearizability", "线性一致性"),
            Property::BoundedLog => word!(lang, "Bounded log", "日志有界"),
            Property::MessageGoal => word!(lang, "Message goal", "消息数目标"),
            Property::LatencyGoal => word!(lang, "Latency goal", "延迟目标"),
            Property::Conservation => word!(lang, "Conservation", "库存守恒"),
            Property::Compensation => word!(lang, "Compensation", "补偿"),
        }
    }

    pub(crate) fn statement(self, lang: Lang) -> &'static str {
        match self {
            Property::NoErrors => word!(
                lang,
                "The program throws no exception and stays within its limits.",
                "程序不抛出异常，也不超出各项限制。"
            ),
            Property::ValidResponses => word!(
                lang,
                "Every response has the type and the fields that its request needs.",
                "每个响应都具有其请求所需的类型和字段。"
            ),
            Property::Progress => word!(
                lang,
                "A request succeeds unless a fault prevents it.",
                "只要不受故障影响，请求就会成功。"
            ),
            Property::Validity => word!(
                lang,
                "Every result follows from the clients' requests.",
                "每个结果都源于客户端的请求。"
            ),
            Property::ExactlyOnce => {
                word!(lang, "Each acknowledged request is counted once.", "每个已确认的请求都恰好计数一次。")
            }
            Property::Uniqueness => word!(lang, "No ID is returned twice.", "同一个 ID 不会返回两次。"),
            Property::NoDuplicates => {
                word!(lang, "A node delivers each message at most once.", "节点对每条消息至多交付一次。")
            }
            Property::Delivery => word!(
                lang,
                "A message that one running node has reaches all running nodes.",
                "只要一个运行中的节点持有某条消息，所有运行中的节点都会得到它。"
            ),
            Property::CausalOrder => word!(
                lang,
                "A message is delivered after those that its sender had delivered.",
                "交付一条消息之前，必须先交付发送方在发送它之前已交付的消息。"
            ),
            Property::Counter => word!(
                lang,
                "The counter is the sum of the deltas that a node has seen.",
                "计数器等于节点已看到的增量之和。"
            ),
            Property::OrSet => word!(
                lang,
                "A remove cancels exactly the inserts that its node has seen.",
                "删除会抵消本节点已看到的插入，其他插入不受影响。"
            ),
            Property::Convergence => word!(
                lang,
                "Nodes that have seen the same updates return the same set.",
                "看到相同更新的节点返回相同的集合。"
            ),
            Property::Snapshot => word!(
                lang,
                "A snapshot is a state that the transfers can have produced.",
                "快照必须是执行这些转账时可能出现的状态。"
            ),
            Property::Atomicity => word!(
                lang,
                "A transaction commits at every participant or at none.",
                "事务要么在所有参与者上提交，要么都不提交。"
            ),
            Property::Termination => word!(
                lang,
                "Once the faults end, every prepared participant learns the decision.",
                "故障结束后，每个已准备的参与者都会得知决定。"
            ),
            Property::Agreement => word!(lang, "All clients get the same value.", "所有客户端得到同一个值。"),
            Property::TruthfulView => word!(
                lang,
                "A node shows the role and the term that it acts on.",
                "节点显示的角色和任期与其行为一致。"
            ),
            Property::ElectionSafety => {
                word!(lang, "At most one leader is elected in a term.", "每个任期至多选出一个领导者。")
            }
            Property::MajorityVote => word!(
                lang,
                "A leader has heard from a majority in its term.",
                "领导者在其任期内收到过多数节点的消息。"
            ),
            Property::StableLeader => word!(
                lang,
                "Without faults, all nodes stay in one term.",
                "没有故障时，所有节点保持在同一任期。"
            ),
            Property::ElectionTimeout => word!(
                lang,
                "A follower that receives no message of its term starts an election.",
                "跟随者收不到本任期的消息时，会发起选举。"
            ),
            Property::StateMachineSafety => word!(
                lang,
                "No two nodes commit different entries at one index.",
                "不同节点不会在同一索引处提交不同的条目。"
            ),
            Property::LeaderCompleteness => word!(
                lang,
                "A leader has every entry that was committed in an earlier term.",
                "领导者拥有先前任期中已提交的所有条目。"
            ),
            Property::CommitBeforeReply => word!(
                lang,
                "A write is acknowledged only after its entry is committed.",
                "写入只有在其条目提交之后才被确认。"
            ),
            Property::Recovery => word!(
                lang,
                "At the end, when no fault remains, the cluster serves requests.",
                "运行结束时故障已全部消除，集群能够处理请求。"
            ),
            Property::Availability => word!(
                lang,
                "At least the required fraction of the requests succeeds.",
                "请求成功率不低于规定值。"
            ),
            Property::Linearizability => word!(
                lang,
                "Each operation takes effect at one moment between its request and its response.",
                "每个操作都在其请求与响应之间的某一时刻生效。"
            ),
            Property::BoundedLog => word!(
                lang,
                "A snapshot replaces the committed entries, in memory and on disk.",
                "内存和磁盘中已提交的条目都会被快照取代。"
            ),
            Property::MessageGoal => word!(
                lang,
                "Under load and without faults, a broadcast costs at most 3 messages.",
                "高负载且无故障时，平均每次广播至多花费 3 条消息。"
            ),
            Property::LatencyGoal => word!(
                lang,
                "Without faults, every node delivers a broadcast within 200 ms.",
                "无故障时，每个节点都在 200 ms 内交付广播的消息。"
            ),
            Property::Conservation => word!(
                lang,
                "Each unit of stock is either available, reserved or sold.",
                "每件库存都恰好处于可用、已预留、已售出三种状态之一。"
            ),
            Property::Compensation => word!(
                lang,
                "A canceled order holds no stock, and an ended reservation never returns.",
                "已取消的订单不占用库存，已结束的预留不会再次出现。"
            ),
        }
    }
}
