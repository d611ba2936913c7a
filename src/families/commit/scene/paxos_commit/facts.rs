//! The facts that conditions can test, and the state in a trace.

use lamplight_scene::facts::{ClusterFactOf, FactKind, FactName, FactOf, FactValue};
use lamplight_scene::lang::Caption;
use lamplight_scene::word;
use serde_json::{Value, json};

use crate::protocol::paxos_commit::{Accepted, PaxosCommit};
use crate::protocol::{Duty, Outcome};
use crate::scene::facts::{balance, balance_meaning};

fn names<T: ToString>(items: impl Iterator<Item = T>) -> FactValue {
    FactValue::Names(items.map(|item| item.to_string()).collect())
}

/// The participants for which an acceptor has accepted this kind of vote, in any stored transaction.
fn accepted(node: &PaxosCommit, prepared: bool) -> FactValue {
    let sites = node.acceptor.transactions.values().flat_map(|instances| {
        let votes = instances.votes.iter().filter(move |accepted| accepted.vote.is_prepared() == prepared);
        votes.map(|accepted| accepted.site).filter(|site| instances.settled.contains(*site))
    });
    FactValue::Nodes(sites.collect::<lamplight_protocol::NodeSet>().iter().collect())
}

pub(super) const FACTS: &[FactOf<PaxosCommit>] = &[
    FactOf::new(
        "acceptor",
        FactKind::Flag,
        |lang| {
            word!(
                lang,
                "whether the node is an acceptor, and so can lead",
                "节点是否为接受者（因而可以担任领导者）"
            )
        },
        |node, _| FactValue::Flag(node.is_acceptor),
    ),
    FactOf::new(
        "open",
        FactKind::Names,
        |lang| word!(lang, "the node's active transactions as a participant", "节点作为参与者正在进行的事务"),
        |node, _| names(node.manager.branches.keys()),
    ),
    FactOf::new(
        "in_doubt",
        FactKind::Names,
        |lang| {
            word!(
                lang,
                "prepared transactions whose outcome the node does not know",
                "已准备但尚不知道结果的事务"
            )
        },
        |node, _| names(node.manager.in_doubt()),
    ),
    FactOf::new(
        "outcome",
        FactKind::Word(&["committed", "aborted"]),
        |lang| {
            word!(
                lang,
                "the outcome of the participant's last finished transaction",
                "参与者最近结束的事务的结果"
            )
        },
        |node, _| {
            let word = |(_, outcome)| if outcome == Outcome::Commit { "committed" } else { "aborted" };
            FactValue::word(node.manager.last_ended.map(word))
        },
    ),
    FactOf::new(
        "locked",
        FactKind::Names,
        |lang| word!(lang, "the locked accounts", "被锁住的账户"),
        |node, _| names(node.manager.locks.iter().map(|(key, _)| key)),
    ),
    FactOf::new(
        "leading",
        FactKind::Names,
        |lang| word!(lang, "the transactions that the node leads", "由该节点担任领导者的事务"),
        |node, _| names(node.leader.open.keys()),
    ),
    FactOf::new(
        "decided",
        FactKind::Word(&["commit", "abort"]),
        |lang| {
            word!(
                lang,
                "the node's last decision as a leader since it started",
                "节点启动以来作为领导者做出的最近一次决定"
            )
        },
        |node, _| {
            let word = |(_, outcome)| if outcome == Outcome::Commit { "commit" } else { "abort" };
            FactValue::word(node.leader.last_decided.map(word))
        },
    ),
    FactOf::new(
        "promised",
        FactKind::Ballot,
        |lang| {
            word!(
                lang,
                "the highest ballot above 0 that the acceptor has promised in a stored transaction",
                "接受者在所存事务中承诺过的大于 0 的最高提案编号"
            )
        },
        |node, _| {
            let highest = node.acceptor.transactions.values().map(|instances| instances.promised).max();
            let highest = highest.filter(|ballot| ballot.round > 0);
            highest.map_or(FactValue::None, |ballot| FactValue::Ballot(ballot.round, ballot.leader))
        },
    ),
    FactOf::new(
        "accepted_prepared",
        FactKind::Nodes,
        |lang| {
            word!(
                lang,
                "the participants for which the acceptor has accepted Prepared in a stored transaction",
                "接受者在所存事务中为哪些参与者接受了 Prepared"
            )
        },
        |node, _| accepted(node, true),
    ),
    FactOf::new(
        "accepted_aborted",
        FactKind::Nodes,
        |lang| {
            word!(
                lang,
                "the participants for which the acceptor has accepted Aborted in a stored transaction",
                "接受者在所存事务中为哪些参与者接受了 Aborted"
            )
        },
        |node, _| accepted(node, false),
    ),
    FactOf::new(
        "stored",
        FactKind::Names,
        |lang| word!(lang, "the transactions that the acceptor stores", "接受者保存的事务"),
        |node, _| names(node.acceptor.transactions.keys()),
    ),
    FactOf::new(
        "kept_out",
        FactKind::Flag,
        |lang| {
            word!(
                lang,
                "whether the node is quarantined because it cannot trust its disk",
                "节点是否因磁盘不可信被隔离停用"
            )
        },
        |node, _| FactValue::Flag(matches!(node.duty, Duty::Out(_))),
    ),
    FactOf::new("balance", FactKind::Number, balance_meaning, |node, _| {
        balance(super::picture::account(&node.manager))
    }),
];

pub(super) const CLUSTER_FACTS: &[ClusterFactOf<PaxosCommit>] = &[
    ClusterFactOf {
        name: FactName {
            key: "messages",
            kind: FactKind::Number,
            says: Caption::new(|lang| {
                word!(
                    lang,
                    "the commit protocol's messages for the transaction that the picture shows",
                    "图中事务的提交协议消息数"
                )
            }),
        },
        read: |monitor, _| FactValue::number(monitor.focus().map_or(0, |watch| watch.cost.messages)),
    },
    ClusterFactOf {
        name: FactName {
            key: "forced_writes",
            kind: FactKind::Number,
            says: Caption::new(|lang| {
                word!(
                    lang,
                    "the forced writes for the transaction that the picture shows",
                    "图中事务的强制写次数"
                )
            }),
        },
        read: |monitor, _| FactValue::number(monitor.focus().map_or(0, |watch| watch.cost.forced_writes)),
    },
    ClusterFactOf {
        name: FactName {
            key: "chosen",
            kind: FactKind::Nodes,
            says: Caption::new(|lang| {
                word!(
                    lang,
                    "the participants whose instance has chosen a vote in the transaction that the picture shows",
                    "图中事务中，实例已选定投票的参与者"
                )
            }),
        },
        read: |monitor, options| {
            let sites = monitor.focus().into_iter().flat_map(|watch| {
                watch
                    .txn
                    .participants
                    .iter()
                    .filter(|site| watch.chosen(*site, options.quorum()).next().is_some())
            });
            FactValue::Nodes(sites.collect())
        },
    },
];

pub(super) fn trace_state(node: &PaxosCommit) -> Value {
    let vote = |accepted: &Accepted| {
        let vote = if accepted.vote.is_prepared() { "prepared" } else { "aborted" };
        json!({ "instance": accepted.site.to_string(), "ballot": accepted.ballot.to_string(), "vote": vote })
    };
    let stored = node.acceptor.transactions.iter().map(|(t, instances)| {
        let votes: Value = instances.votes.iter().map(vote).collect();
        json!({ "transaction": t.to_string(), "promised": instances.promised.to_string(), "votes": votes })
    });
    json!({
        "open": node.manager.branches.keys().map(ToString::to_string).collect::<Value>(),
        "in_doubt": node.manager.in_doubt().map(|t| t.to_string()).collect::<Value>(),
        "leading": node.leader.open.keys().map(ToString::to_string).collect::<Value>(),
        "instances": stored.collect::<Value>(),
    })
}
