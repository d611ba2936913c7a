//! What is wrong with the options of a run, in the reader's language.

pub mod refusal;

use crate::lang::{Lang, Language};
use crate::protocol::bound_error::{Bound, BoundError};
use crate::protocol::{OptionError, Problem};
use crate::say;

/// What is wrong with one option, as a sentence that follows the option's name.
pub fn problem_text(problem: &Problem, lang: Lang) -> String {
    use Problem as P;
    match lang.language {
        // English is also what the command line says, and stands beside each problem.
        Language::En => problem.to_string(),
        Language::Zh => match problem {
            P::OutOfRange { value, low, high } => format!("{value} 不在 {low} 到 {high} 之间"),
            P::UnknownWord { known } => format!("必须是以下之一：{known}"),
            P::Bound(error) => bound_text(error, lang),
            P::Custom { chinese, .. } => chinese.clone(),
            P::TooFarFromZero { most } => format!("必须在 ±{most} 之内"),
            P::TooMany { count, most } => format!("有 {count} 项，最多只能有 {most} 项"),
            P::MoreThanNodes => "项数多于节点数".to_owned(),
            P::LessThan { other } => format!("不能小于 {other}"),
            P::MoreThan { other } => format!("不能大于 {other}"),
            P::TimeoutsEqual { other } => {
                format!("必须大于 {other}：超时时间相同的节点会同时发起选举，反复瓜分选票")
            }
            P::LessThanTwice { other } => format!("至少应为 {other} 的两倍，以免丢失一条消息就引发选举"),
            P::HeartbeatTooSlow { other } => format!("必须小于 {other}，否则跟随者总会在心跳到达前超时"),
            P::LatencyTooLong { needed_us } => {
                format!("必须大于 {needed_us}，即心跳间隔与最长延迟之和")
            }
            P::TermsFall { node } => {
                format!("n{node}：任期至少为 1，不能递减，且须为后续任期留出余地")
            }
            P::LogsContradict { node, index, term } => {
                format!("n{node}：条目 {index}（任期 {term}）之前的条目在不同日志中不一致，违反日志匹配特性")
            }
            P::NobodyHasRole => "至少要有一个节点担任此角色".to_owned(),
            P::NoSuchNode { node, nodes } => {
                format!("节点 {node} 不存在：节点编号为 0 到 {}", nodes.saturating_sub(1))
            }
            P::NoSuchClient { client, clients } => {
                format!("客户端 {client} 不存在：共有 {clients} 个，从 0 开始编号")
            }
            P::CountsTooFar { offset, nodes } => {
                format!("相对领导者的偏移量 {offset} 过大，最大为 {}", nodes.saturating_sub(1))
            }
            P::QuorumsMiss { phase_1, phase_2, acceptors } => format!(
                "在 {acceptors} 个接受者中，阶段一的法定人数 {phase_1} 与阶段二的法定人数 {phase_2} 可能不相交，因而可能选定两个值；两者之和必须大于 {acceptors}，或者设置 break_rules.allow_disjoint_quorums"
            ),
            P::NobodyKeepsValues => "至少为 2：一个协调者和至少一个参与者".to_owned(),
            P::AnswerTimeoutTooShort { least_us } => {
                format!("至少应为 {least_us}：一次响应最多需要两次网络延迟加一次 fsync")
            }
            P::DecisionTimeoutTooShort { least_us } => {
                format!("至少应为 {least_us}：两次响应超时、一次 fsync 和一次网络延迟")
            }
            P::NoResourceManager => "该节点不是参与者，没有资源管理器".to_owned(),
            P::KeyLength { bytes_max } => format!("键的长度为 1 到 {bytes_max} 字节"),
            P::OnlyLastLeaves => "跳跃一致性哈希只能移除最后一个节点，而这里任何节点都可能离开".to_owned(),
            P::DependsOnOrder => {
                "AnchorHash 依赖成员变更的顺序，而各节点通过 gossip 得知的顺序可能不同".to_owned()
            }
            P::NeedsAllKeys => "有界负载需要知道所有键的位置，而没有节点掌握这些信息；请改用 read_load_factor_thousandths 限制读负载"
                .to_owned(),
            P::HasNoWeights => "不支持权重：每个节点的权重都必须为 1".to_owned(),
            P::TooManyPoints { points, most } => {
                format!("哈希环上需要 {points} 个虚拟节点，上限为 {most} 个；请降低权重或 virtual_nodes")
            }
            P::NoPlacement => "无法以这些权重在这些节点上放置键".to_owned(),
        },
    }
}

fn bound_text(error: &BoundError, lang: Lang) -> String {
    let BoundError { field, crossed, max } = error;
    match (lang.language, crossed) {
        (Language::En, _) => error.to_string(),
        (Language::Zh, Bound::Min(min)) => format!("{field} 太小（最小为 {min}）"),
        (Language::Zh, Bound::Max) => format!("{field} 超出范围（最大为 {max}）"),
        (Language::Zh, Bound::Magnitude) => format!("{field} 必须在 ±{max} 之内"),
        (Language::Zh, Bound::Field { name, value }) => {
            format!("{field} 大于 {name}（{value}）；请同时调大 {name}")
        }
    }
}

/// All errors, each with the name of its option.
pub fn errors_text(errors: &[OptionError], lang: Lang) -> String {
    let text =
        |error: &OptionError| say!(lang, "{}: {}", "{}：{}", error.field, problem_text(&error.problem, lang));
    errors.iter().map(text).collect::<Vec<_>>().join(crate::word!(lang, "; ", "；"))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// One of each. The `match` does not compile when a problem is added and not listed here.
    fn all() -> Vec<Problem> {
        use Problem as P;
        let other = "other_us";
        let all = vec![
            P::OutOfRange { value: 71, low: 72, high: 73 },
            P::UnknownWord { known: "`71`, `72`".to_owned() },
            P::Bound(BoundError::new("other_us", Bound::Max, 71)),
            P::custom("is odd", "是奇数"),
            P::TooFarFromZero { most: 71 },
            P::TooMany { count: 71, most: 72 },
            P::MoreThanNodes,
            P::LessThan { other },
            P::MoreThan { other },
            P::LessThanTwice { other },
            P::TimeoutsEqual { other },
            P::HeartbeatTooSlow { other },
            P::LatencyTooLong { needed_us: 71 },
            P::TermsFall { node: 71 },
            P::LogsContradict { node: 71, index: 72, term: 73 },
            P::NobodyHasRole,
            P::NoSuchNode { node: 71, nodes: 73 },
            P::NoSuchClient { client: 71, clients: 72 },
            P::CountsTooFar { offset: 71, nodes: 73 },
            P::QuorumsMiss { phase_1: 71, phase_2: 72, acceptors: 73 },
            P::NobodyKeepsValues,
            P::AnswerTimeoutTooShort { least_us: 71 },
            P::DecisionTimeoutTooShort { least_us: 71 },
            P::NoResourceManager,
            P::KeyLength { bytes_max: 71 },
            P::OnlyLastLeaves,
            P::DependsOnOrder,
            P::NeedsAllKeys,
            P::HasNoWeights,
            P::TooManyPoints { points: 71, most: 72 },
            P::NoPlacement,
        ];
        for problem in &all {
            match problem {
                P::OutOfRange { .. } | P::Bound(_) | P::Custom { .. } | P::TooFarFromZero { .. } => {}
                P::UnknownWord { .. } => {}
                P::TooMany { .. } | P::MoreThanNodes | P::LessThan { .. } | P::MoreThan { .. } => {}
                P::TimeoutsEqual { .. } => {}
                P::LessThanTwice { .. } | P::HeartbeatTooSlow { .. } | P::LatencyTooLong { .. } => {}
                P::TermsFall { .. } | P::LogsContradict { .. } | P::NobodyHasRole => {}
                P::NoSuchClient { .. } | P::CountsTooFar { .. } => {}
                P::NoSuchNode { .. } | P::QuorumsMiss { .. } | P::NobodyKeepsValues => {}
                P::AnswerTimeoutTooShort { .. } | P::DecisionTimeoutTooShort { .. } => {}
                P::NoResourceManager | P::KeyLength { .. } | P::OnlyLastLeaves | P::DependsOnOrder => {}
                P::NeedsAllKeys | P::HasNoWeights | P::TooManyPoints { .. } | P::NoPlacement => {}
            }
        }
        all
    }

    #[test]
    fn every_problem_is_said_in_both_languages_with_the_same_figures() {
        for problem in all() {
            let (en, zh) = (problem_text(&problem, Lang::En), problem_text(&problem, Lang::Zh));
            assert!(en.is_ascii() || en.contains('±'), "{en}");
            assert!(zh.chars().any(|letter| ('\u{4e00}'..='\u{9fff}').contains(&letter)), "{zh}");
            for figure in ["71", "72", "73", "other_us"] {
                assert_eq!(en.contains(figure), zh.contains(figure), "{en} / {zh}");
            }
        }
    }

    #[test]
    fn a_list_of_problems_is_one_sentence() {
        let wrong = [
            OptionError::new("nodes", Problem::OutOfRange { value: 0, low: 1, high: 100 }),
            OptionError::new("weights", Problem::MoreThanNodes),
        ];
        assert_eq!(
            errors_text(&wrong, Lang::En),
            "nodes: 0 is not between 1 and 100; weights: has more entries than there are nodes"
        );
        assert_eq!(errors_text(&wrong, Lang::Zh), "nodes：0 不在 1 到 100 之间；weights：项数多于节点数");
    }
}
