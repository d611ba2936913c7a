//! What the checkers other than the monitor find, in words. Replays and counterexamples share them.

use lamplight_check::fault_watch::{FaultKind, ForeignFault};
use lamplight_check::liveness::Liveness;
use lamplight_check::replay::{Checker, Gap, OPERATIONS_MAX, STEPS_MAX};
use lamplight_check::rule::{CheckedRule, RuleKind};

use crate::lang::Lang;
use crate::property::{Property, PropertyKind};
use crate::{say, word};

/// The name of the guarantee to clients among a protocol's properties.
pub fn history_name(properties: &[Property]) -> Option<&'static str> {
    let mut guarantees = properties.iter().filter(|property| property.kind == PropertyKind::ClientHistory);
    // The checker does not say which of several guarantees failed.
    guarantees.next().filter(|_| guarantees.next().is_none()).map(|property| property.name)
}

/// The name of the property that a checker decides. `history` is the result of [`history_name`].
pub fn property_name(checker: Checker, history: Option<&'static str>, lang: Lang) -> &'static str {
    match checker {
        Checker::Steps => word!(lang, "Durability and protocol rules", "持久性与协议规则"),
        Checker::History => history.unwrap_or(word!(lang, "Client history", "客户端历史")),
        Checker::Liveness(Liveness::AfterRepair) => word!(lang, "Liveness after repair", "修复后的活性"),
        Checker::Liveness(Liveness::UnderFailures) => {
            word!(lang, "Liveness under tolerated failures", "可容忍故障下的活性")
        }
        Checker::Liveness(Liveness::NonBlocking) => word!(lang, "Non-blocking", "非阻塞"),
        Checker::Liveness(Liveness::Convergence) => word!(lang, "Convergence", "收敛性"),
    }
}

/// A rule with its kind: `model rule raft/elections`.
pub fn rule_name(CheckedRule { name, kind, .. }: CheckedRule, lang: Lang) -> String {
    match kind {
        RuleKind::Model => say!(lang, "model rule {name}", "模型规则 {name}"),
        _ => say!(lang, "guarantee {name}", "保证 {name}"),
    }
}

/// The sentence that says that the property with this name is violated.
pub fn explanation(checker: Checker, rule: Option<CheckedRule>, name: &str, lang: Lang) -> String {
    let why = match checker {
        Checker::Steps => {
            let rule = rule.map(|rule| rule_name(rule, lang)).unwrap_or_default();
            &say!(lang, "a step breaks the {rule}.", "某一步不符合{rule}。")
        }
        Checker::History => word!(
            lang,
            "the responses that clients received break the protocol's guarantee.",
            "客户端收到的响应不符合协议的保证。"
        ),
        Checker::Liveness(Liveness::AfterRepair) => word!(
            lang,
            "no fault remains, but a client does not complete three commands before the deadline.",
            "故障已全部消除，但有客户端未能在期限内完成三条命令。"
        ),
        Checker::Liveness(Liveness::UnderFailures) => word!(
            lang,
            "only tolerated failures remain, but a client does not complete three commands before the deadline.",
            "只剩下可容忍的故障，但有客户端未能在期限内完成三条命令。"
        ),
        Checker::Liveness(Liveness::NonBlocking) => word!(
            lang,
            "an operational node does not finish its work while the crashed nodes stay down.",
            "崩溃的节点未恢复时，有正常节点无法完成工作。"
        ),
        Checker::Liveness(Liveness::Convergence) => word!(
            lang,
            "no fault remains and no new commands arrive, but the cluster does not settle before the deadline.",
            "故障已全部消除，也没有新命令，但集群未能在期限内收敛。"
        ),
    };
    say!(lang, "“{name}” is violated: {why}", "违反了“{name}”：{why}")
}

/// What is not known about a run, as a sentence.
pub fn gap_text(gap: Gap, lang: Lang) -> String {
    match gap {
        Gap::Steps => say!(
            lang,
            "After step {STEPS_MAX}, only the invariants were checked.",
            "第 {STEPS_MAX} 步之后只检查了不变式。"
        ),
        Gap::Operations { step } => say!(
            lang,
            "The client history was checked only up to step {step}: the limit is {OPERATIONS_MAX} operations.",
            "客户端历史只检查到第 {step} 步：上限是 {OPERATIONS_MAX} 个操作。"
        ),
        Gap::HistoryWork => say!(
            lang,
            "The client history is undecided: its checker reached the work limit.",
            "无法判定客户端历史：检查器达到了计算量上限。"
        ),
        Gap::ForeignFault(ForeignFault { step, kind }) => {
            let fault = fault_name(kind, lang);
            say!(
                lang,
                "At step {step}, {fault} takes the run outside the protocol's fault model. From there on, only the invariants and the client history were checked.",
                "第 {step} 步，{fault}使本次运行超出了协议的故障模型，此后只检查了不变式和客户端历史。"
            )
        }
        Gap::NoChecker => say!(
            lang,
            "The protocol has no checker, so only its invariants were checked.",
            "该协议没有检查器，因此只检查了不变式。"
        ),
        Gap::PausedChecker => say!(
            lang,
            "A checker of the protocol's rules lost track of a node or its data, so some steps were not checked.",
            "协议规则的某个检查器无法继续跟踪某个节点或其数据，因此部分步骤未经检查。"
        ),
    }
}

fn fault_name(kind: FaultKind, lang: Lang) -> String {
    match kind {
        FaultKind::LostDisk(node) => say!(lang, "the loss of {node}'s disk", "{node} 的磁盘丢失"),
        FaultKind::CorruptDisk(node) => say!(lang, "the corruption of {node}'s disk", "{node} 的磁盘损坏"),
        FaultKind::Crash(node) => say!(lang, "the crash of {node}", "{node} 的崩溃"),
        FaultKind::Pause(node) => say!(lang, "the pause of {node}", "{node} 的暂停"),
        FaultKind::Clock(node) => say!(lang, "the error of {node}'s clock", "{node} 的时钟误差"),
        FaultKind::Partition => say!(lang, "a partition", "网络分区"),
        FaultKind::Cut => say!(lang, "a cut link", "链路中断"),
        FaultKind::Drop => say!(lang, "a dropped message", "消息丢弃"),
        FaultKind::Hold => say!(lang, "a held message", "消息扣留"),
        FaultKind::Delay => say!(lang, "a delayed event", "事件延迟"),
        FaultKind::Duplicate => say!(lang, "a duplicated message", "消息重复"),
        FaultKind::DiskSpeed => say!(lang, "a change of fsync time", "fsync 耗时的变化"),
        FaultKind::Link => say!(lang, "a change to a link", "链路的变化"),
        FaultKind::Reordering => say!(lang, "an event out of turn", "提前处理的事件"),
    }
}
