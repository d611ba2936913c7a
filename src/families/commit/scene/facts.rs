//! The facts of a node of two-phase or three-phase commit.

use std::marker::PhantomData;

use lamplight_protocol::NodeId;
use lamplight_scene::facts::{FactKind, FactOf, FactValue, Verb, VerbTest};
use lamplight_scene::{Lang, word};

use super::Drawn;
use super::picture::account::{self, Account};
use super::view::View;
use crate::protocol::{BranchState, COORDINATOR, Coordinator, Duty, Node, Outcome, Phase, Site, Vote};

/// The coordinator goes by its duty, too.
pub(super) const NAMED_NODES: &[(&str, NodeId)] = &[("coordinator", COORDINATOR)];

const PHASES: &[&str] = &[
    "working",
    "initiating",
    "one-phase",
    "voting",
    "pre-committing",
    "deciding-commit",
    "deciding-abort",
    "completing-commit",
    "completing-abort",
    "asking",
];

const STATES: &[&str] = &["working", "worked", "preparing", "prepared", "pre-committed", "committing"];

fn phase(phase: Phase) -> &'static str {
    match phase {
        Phase::Working => "working",
        Phase::Initiating => "initiating",
        Phase::OnePhase => "one-phase",
        Phase::Voting => "voting",
        Phase::PreCommitting => "pre-committing",
        Phase::Deciding(Outcome::Commit) => "deciding-commit",
        Phase::Deciding(Outcome::Abort) => "deciding-abort",
        Phase::Completing(Outcome::Commit) => "completing-commit",
        Phase::Completing(Outcome::Abort) => "completing-abort",
        Phase::Asking => "asking",
    }
}

fn state(state: BranchState) -> &'static str {
    match state {
        BranchState::Working => "working",
        BranchState::Worked => "worked",
        BranchState::Preparing => "preparing",
        BranchState::Prepared => "prepared",
        BranchState::PreCommitted => "pre-committed",
        BranchState::Committing => "committing",
    }
}

/// The coordinator's oldest open transaction.
fn first_book<'a>(node: &View<'a>) -> Option<&'a crate::protocol::Coordination> {
    node.coordinator.into_iter().flat_map(Coordinator::transactions).next().map(|(_, book)| book)
}

fn who_voted<V: Drawn>(node: &Node<V>, is: fn(&Vote) -> bool) -> FactValue {
    let votes = first_book(&node.into()).map(|book| &book.votes);
    let found = votes.into_iter().flatten().filter(|(_, vote)| is(vote)).map(|(site, _)| *site);
    FactValue::Nodes(found.collect())
}

/// The list, for each of the two protocols.
pub(super) struct FactsOf<V>(PhantomData<V>);

impl<V: Drawn> FactsOf<V> {
    /// All but the last two, which are about heuristic decisions.
    pub(super) const WITHOUT_HEURISTICS: &'static [FactOf<Node<V>>] =
        Self::FACTS.split_at(Self::FACTS.len() - 2).0;

    pub(super) const FACTS: &'static [FactOf<Node<V>>] = &[
        FactOf::new(
            "role",
            FactKind::Word(&["coordinator", "participant"]),
            |lang| {
                word!(lang, "whether the node is the coordinator or a participant", "节点是协调者还是参与者")
            },
            |node, _| match node.id() {
                COORDINATOR => FactValue::Word("coordinator"),
                _ => FactValue::Word("participant"),
            },
        ),
        FactOf::new(
            "state",
            FactKind::Word(STATES),
            |lang| {
                word!(
                    lang,
                    "the state of a participant's in-doubt transaction, or of its oldest transaction if none is in doubt",
                    "参与者上存疑事务的状态；没有存疑事务时取最早的事务"
                )
            },
            |node, _| FactValue::word(View::from(node).main_branch().map(|(_, branch)| state(branch.state))),
        ),
        FactOf::new(
            "phase",
            FactKind::Word(PHASES),
            |lang| {
                word!(lang, "the phase of the coordinator's oldest transaction", "协调者最早的事务所处的阶段")
            },
            |node, _| FactValue::word(first_book(&node.into()).map(|book| phase(book.phase))),
        ),
        FactOf::new(
            "open",
            FactKind::Names,
            |lang| word!(lang, "the node's active transactions", "节点上进行中的事务"),
            |node, _| {
                let coordinated = node.coordinator().into_iter().flat_map(Coordinator::transactions);
                let branches = node.site().into_iter().flat_map(Site::branches);
                let names = coordinated.map(|(t, _)| t).chain(branches.map(|(t, _)| t));
                FactValue::Names(names.map(|t| t.to_string()).collect())
            },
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
            |node, _| {
                let in_doubt = node.site().into_iter().flat_map(Site::in_doubt);
                FactValue::Names(in_doubt.map(|(t, _)| t.to_string()).collect())
            },
        ),
        FactOf::new(
            "outcome",
            FactKind::Word(&["committed", "aborted", "dropped-out"]),
            |lang| {
                word!(
                    lang,
                    "the outcome of a participant's most recent transaction",
                    "参与者最近一个事务的结果"
                )
            },
            |node, _| {
                FactValue::word(View::from(node).last_ended().map(|(_, outcome)| match outcome {
                    Some(Outcome::Commit) => "committed",
                    Some(Outcome::Abort) => "aborted",
                    None => "dropped-out",
                }))
            },
        ),
        FactOf::new(
            "yes_votes",
            FactKind::Nodes,
            |lang| {
                word!(
                    lang,
                    "participants that voted yes on the coordinator's oldest transaction",
                    "对协调者最早的事务投赞成票的参与者"
                )
            },
            |node, _| who_voted(node, |vote| *vote == Vote::Yes),
        ),
        FactOf::new(
            "no_votes",
            FactKind::Nodes,
            |lang| {
                word!(
                    lang,
                    "participants that voted no on the coordinator's oldest transaction",
                    "对协调者最早的事务投反对票的参与者"
                )
            },
            |node, _| who_voted(node, |vote| matches!(vote, Vote::No(_))),
        ),
        FactOf::new(
            "awaited",
            FactKind::Nodes,
            |lang| {
                word!(
                    lang,
                    "participants that have yet to acknowledge the coordinator's oldest transaction",
                    "尚未确认协调者最早事务的参与者"
                )
            },
            |node, _| {
                let book = first_book(&node.into());
                FactValue::Nodes(book.into_iter().flat_map(|book| book.awaited.iter().copied()).collect())
            },
        ),
        FactOf::new(
            "locked",
            FactKind::Number,
            |lang| word!(lang, "the number of locked keys", "被锁定的键数"),
            |node, _| {
                let locks = node.site().into_iter().flat_map(|site| site.locks().iter());
                FactValue::number(locks.filter(|(_, lock)| !lock.holders.is_empty()).count())
            },
        ),
        FactOf::new(
            "lock_waits",
            FactKind::Number,
            |lang| {
                word!(
                    lang,
                    "the number of transactions waiting for a lock at the node",
                    "在该节点上等待锁的事务数"
                )
            },
            |node, _| {
                let locks = node.site().into_iter().flat_map(|site| site.locks().iter());
                FactValue::number(locks.map(|(_, lock)| lock.waiters.len()).sum::<usize>())
            },
        ),
        FactOf::new(
            "starts",
            FactKind::Number,
            |lang| word!(lang, "the number of times the node has started", "节点的启动次数"),
            |node, _| FactValue::number(node.incarnation()),
        ),
        FactOf::new(
            "log_length",
            FactKind::Number,
            |lang| word!(lang, "the number of log records", "日志记录数"),
            |node, _| FactValue::number(node.log().len()),
        ),
        FactOf::new(
            "log_durable",
            FactKind::Number,
            |lang| word!(lang, "the number of durable log records", "已持久化的日志记录数"),
            |node, _| FactValue::number(node.log().durable()),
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
            |node, _| FactValue::Flag(matches!(node.duty(), Duty::Out(_))),
        ),
        FactOf::new("balance", FactKind::Number, balance_meaning, |node, _| {
            balance(node.site().and_then(account::of_site))
        }),
        FactOf::new(
            "heuristic",
            FactKind::Word(&["committed", "aborted"]),
            |lang| {
                word!(
                    lang,
                    "the oldest heuristic decision that a participant still remembers",
                    "参与者仍记得的最早的启发式决定"
                )
            },
            |node, _| {
                let oldest = node.site().and_then(|site| site.heuristics.values().next());
                FactValue::word(oldest.map(|heuristic| match heuristic.guessed {
                    Outcome::Commit => "committed",
                    Outcome::Abort => "aborted",
                }))
            },
        ),
        FactOf::new(
            "damaged",
            FactKind::Names,
            |lang| {
                word!(
                    lang,
                    "transactions that had a wrong heuristic decision, as far as the node knows",
                    "节点已知存在错误启发式决定的事务"
                )
            },
            |node, _| {
                let own = node.site().into_iter().flat_map(Site::damaged).map(|(t, _)| t);
                let reported =
                    node.coordinator().into_iter().flat_map(|it| it.damage.keys()).map(|(t, _)| *t);
                let mut names: Vec<String> = own.chain(reported).map(|t| t.to_string()).collect();
                names.dedup();
                FactValue::Names(names)
            },
        ),
    ];
}

pub(super) fn balance_meaning(lang: Lang) -> &'static str {
    word!(
        lang,
        "the committed balance of a participant's account; among several accounts, it uses a locked one, or the last one written if none is locked",
        "参与者账户的已提交余额；有多个账户时，取被锁定的账户，否则取最近写入的账户"
    )
}

pub(super) fn balance(account: Option<Account<'_>>) -> FactValue {
    account.map_or(FactValue::None, |account| FactValue::Number(account.committed))
}

pub(super) const VERBS: &[Verb] = &[
    Verb { one: "is in doubt", many: "are in doubt", fact: "in_doubt", test: VerbTest::Some },
    Verb { one: "committed", many: "committed", fact: "outcome", test: VerbTest::Is("committed") },
    Verb { one: "aborted", many: "aborted", fact: "outcome", test: VerbTest::Is("aborted") },
    Verb { one: "holds locks", many: "hold locks", fact: "locked", test: VerbTest::Some },
    Verb { one: "is kept out", many: "are kept out", fact: "kept_out", test: VerbTest::Flag(true) },
];
