//! One line about the transaction on the stage.

use lamplight_scene::lang::plural;
use lamplight_scene::{Lang, say};
use lamplight_sim::Cluster;

use crate::protocol::paxos_commit::{Cost, PaxosCommit};
use crate::protocol::{Duty, Outcome, TransactionId};
use crate::scene::causes::ended_text;

/// The state of the oldest transaction with an in-doubt participant, or else of the newest. `t` is that transaction.
#[derive(Clone, PartialEq, Eq, Debug)]
#[allow(missing_docs, reason = "each variant describes its fields")]
pub enum PaxosCommitHeadline {
    /// No transaction has started.
    Idle { acceptors: u16, quorum: u16 },
    /// No node has decided, and `chosen` of the instances have chosen a vote.
    Undecided { t: TransactionId, chosen: u16, instances: u16 },
    /// No node has decided, and only `working` acceptors run, which is less than a quorum.
    Blocked { t: TransactionId, working: u16, quorum: u16 },
    /// Some node has decided, and `in_doubt` running participants do not know it yet.
    Announcing { t: TransactionId, outcome: Outcome, in_doubt: u16 },
    /// Some node has decided, and no running participant is in doubt. `paper` is the cost that Gray and Lamport give for
    /// a commit without failures, if no participant shares a node with the first F + 1 acceptors.
    Finished { t: TransactionId, outcome: Outcome, cost: Cost, paper: Option<Cost> },
}

pub(super) fn of(cluster: &Cluster<PaxosCommit>) -> PaxosCommitHeadline {
    use PaxosCommitHeadline as H;
    let (options, nodes) = (&cluster.setup().options, cluster.setup().nodes);
    let quorum = options.quorum();
    let Some(watch) = cluster.monitor().focus() else {
        return H::Idle { acceptors: options.acceptors(nodes).len(), quorum };
    };
    let (t, participants) = (watch.txn.id, watch.txn.participants);
    let count = |is: &dyn Fn(&PaxosCommit) -> bool| {
        cluster.nodes().iter().flatten().filter(|node| is(node)).count() as u16
    };
    let Some((_, outcome)) = watch.decision else {
        let working = count(&|node| node.is_acceptor && !matches!(node.duty, Duty::Out(_)));
        if working < quorum {
            return H::Blocked { t, working, quorum };
        }
        let chosen =
            participants.iter().filter(|site| watch.chosen(*site, quorum).next().is_some()).count() as u16;
        return H::Undecided { t, chosen, instances: participants.len() };
    };
    let in_doubt = count(&|node| node.manager.in_doubt().any(|other| other == t));
    if in_doubt > 0 {
        return H::Announcing { t, outcome, in_doubt };
    }
    let is_separate = participants.without(options.first_quorum(watch.leader, nodes)) == participants;
    let paper = (is_separate && outcome == Outcome::Commit)
        .then(|| Cost::in_paper(participants.len(), options.faults));
    H::Finished { t, outcome, cost: watch.cost, paper }
}

pub(super) fn text(
    headline: &PaxosCommitHeadline,
    name: &dyn Fn(TransactionId) -> String,
    lang: Lang,
) -> String {
    use PaxosCommitHeadline as H;
    let ended = |t, outcome| format!("{} {}", name(t), ended_text(outcome, lang));
    match *headline {
        H::Idle { acceptors, quorum } => {
            let s = plural(acceptors);
            say!(
                lang,
                "No transaction yet. Choosing a vote takes {quorum} of {acceptors} acceptor{s}.",
                "还没有事务。选定一张票需要 {acceptors} 个接受者中的 {quorum} 个。"
            )
        }
        H::Undecided { t, chosen, instances } => {
            let (t, s) = (name(t), plural(instances));
            say!(
                lang,
                "{t} is undecided, with {chosen} of {instances} vote{s} chosen.",
                "{t} 尚未决定，{instances} 张票中已选定 {chosen} 张。"
            )
        }
        H::Blocked { t, working, quorum } => {
            let (t, s) = (name(t), plural(working));
            say!(
                lang,
                "{t} is undecided, with {working} working acceptor{s}. A new ballot needs {quorum}.",
                "{t} 尚未决定，正常工作的接受者有 {working} 个，而新一轮提案需要 {quorum} 个。"
            )
        }
        H::Announcing { t, outcome, in_doubt } => {
            let (ended, s) = (ended(t, outcome), plural(in_doubt));
            say!(
                lang,
                "{ended}, with {in_doubt} running participant{s} still in doubt.",
                "{ended}，仍有 {in_doubt} 个运行中的参与者存疑。"
            )
        }
        H::Finished { t, outcome, cost: Cost { messages, forced_writes: writes }, paper } => {
            let (ended, s, z) = (ended(t, outcome), plural(messages), plural(writes));
            let paper = paper.map_or_else(String::new, |Cost { messages, forced_writes }| {
                say!(
                    lang,
                    " (paper, without failures: {messages} and {forced_writes})",
                    "（论文中无故障时：{messages} 条、{forced_writes} 次）"
                )
            });
            say!(
                lang,
                "{ended}: {messages} message{s}, {writes} forced write{z}{paper}.",
                "{ended}：{messages} 条消息，{writes} 次强制写{paper}。"
            )
        }
    }
}
