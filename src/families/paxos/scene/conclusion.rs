//! What the verdicts of both protocols have in common: which acceptors a proposer reaches, and what follows if they are few.

use lamplight_protocol::{ClientId, NodeId, NodeSet, Participant};
use lamplight_scene::conclusion::{Conclusion, Move, State};
use lamplight_scene::names::as_name;
use lamplight_scene::{Lang, Portray, say, word};
use lamplight_sim::{Address, Cluster, Intervention};

use super::picture::few;

/// The most nodes that a verdict lists by name.
pub(super) const NAMES_MAX: u16 = 3;
/// Proposers that have used up this many rounds since a move, and still compete, are in a livelock.
pub(super) const DUEL_ROUNDS: u32 = 3;

/// The nodes that are up and not paused, with their processes.
pub(super) fn running<P: Participant>(cluster: &Cluster<P>) -> impl Iterator<Item = (NodeId, &P)> {
    let up = (0..).map(NodeId).zip(cluster.nodes()).filter_map(|(id, node)| Some((id, node.as_ref()?)));
    up.filter(|(id, _)| cluster.host(*id).is_some_and(|host| !host.paused))
}

/// Whether a request and its response can both pass.
pub(super) fn are_linked<P: Participant>(cluster: &Cluster<P>, one: Address, other: Address) -> bool {
    one == other || (cluster.network().is_open(one, other) && cluster.network().is_open(other, one))
}

/// The clients that have a command without a response.
pub(super) fn waiting<P: Participant>(cluster: &Cluster<P>) -> impl Iterator<Item = ClientId> {
    let busy =
        cluster.clients().iter().filter(|client| client.outstanding.is_some() || !client.waiting.is_empty());
    busy.map(|client| client.id)
}

/// The nodes among these that are linked to a node.
pub(super) fn reached<P: Participant>(cluster: &Cluster<P>, from: NodeId, among: NodeSet) -> NodeSet {
    among.iter().filter(|node| are_linked(cluster, from.into(), (*node).into())).collect()
}

/// The node whose disk a move wipes or corrupts.
pub(super) fn damaged<P: Portray>(made: &Move<'_, P>) -> Option<NodeId> {
    made.actions.iter().find_map(|action| match action {
        Intervention::LoseDisk { node } | Intervention::CorruptTail { node } => Some(*node),
        _ => None,
    })
}

pub(super) fn accepted_by(count: u16, acceptors: u16, lang: Lang) -> String {
    say!(lang, "{count} of {acceptors} acceptors accepted it", "{acceptors} 个接受者中有 {count} 个接受了它")
}

pub(super) fn listed<P: Portray>(nodes: NodeSet, made: &Move<'_, P>) -> String {
    if nodes.len() <= NAMES_MAX { made.listed(nodes.iter()) } else { as_name(&few(nodes, made.names)) }
}

/// A pronoun that is spaced like a name.
pub(super) fn it(lang: Lang) -> String {
    as_name(word!(lang, "it", "它"))
}

/// Compares the acceptors that a proposer reaches with those that it needs.
pub(super) fn reach_clause(proposer: &str, count: u16, acceptors: u16, needed: u16, lang: Lang) -> String {
    if count >= needed {
        return say!(
            lang,
            "{proposer} reaches {count} of {acceptors} acceptors, and needs only {needed}",
            "{proposer} 能联系到 {acceptors} 个接受者中的 {count} 个，而只需要 {needed} 个"
        );
    }
    say!(
        lang,
        "{proposer} reaches {count} of {acceptors} acceptors, but needs {needed}",
        "{proposer} 需要 {needed} 个接受者，而 {acceptors} 个中只能联系到 {count} 个"
    )
}

pub(super) fn no_quorum(outcome: String, cause: String, lang: Lang) -> Conclusion {
    Conclusion::new(State::Stuck, word!(lang, "too few", "人数不足"), outcome).because(cause).explained(say!(
        lang,
        "A proposer needs replies from enough acceptors to overlap with any group that may have chosen a value. With fewer, it could miss that value and get another chosen. So Paxos waits.",
        "提议者必须得到足够多接受者的回复，才能与任何可能已选定值的那组接受者重叠。人数不够，它就可能漏掉那个值，让另一个值被选定。所以 Paxos 宁可等待。"
    ))
}

pub(super) fn no_proposer(outcome: String, lang: Lang) -> Conclusion {
    Conclusion::new(State::Stuck, word!(lang, "no proposer", "没有提议者"), outcome)
        .because(say!(lang, "no proposer is available", "没有可用的提议者"))
        .explained(say!(
            lang,
            "Acceptors only reply to requests. It takes a running proposer with an intact disk to start a ballot.",
            "接受者只会回复请求。要发起提案，必须有一个正在运行且磁盘完好的提议者。"
        ))
}

pub(super) fn client_cut_off(outcome: String, lang: Lang) -> Conclusion {
    Conclusion::new(State::Stuck, word!(lang, "cut off", "连不上"), outcome).because(say!(
        lang,
        "the request cannot reach a node that could answer",
        "请求到不了能够答复的节点"
    ))
}

/// "Paxos Made Simple" §2.4.
pub(super) fn livelock<P: Portray>(outcome: String, rivals: NodeSet, made: &Move<'_, P>) -> Conclusion {
    let (lang, names) = (made.names.lang(), made.listed(rivals.iter()));
    Conclusion::new(State::Stuck, word!(lang, "livelock", "活锁"), outcome)
        .because(say!(lang, "{names} keep preempting each other", "{names} 不断互相抢占"))
        .note(say!(lang, "This duel is a livelock.", "这种竞争就是活锁。"))
        .about(rivals.iter())
        .explained(say!(
            lang,
            "Each retries at once with a higher ballot, so the acceptors refuse its rival. Nothing wrong is chosen, but nothing finishes either. Random backoff or a single proposer would end the duel.",
            "每一方都立即用更大的编号重试，使接受者拒绝对手。不会选错值，但谁也完不成。随机退避，或者只留一个提议者，都能结束竞争。"
        ))
}

/// "Paxos Made Live" §5.1.
pub(super) fn quarantined(node: NodeId, name: &str, lang: Lang) -> Conclusion {
    let label = say!(lang, "{name} stays out", "{name} 被排除");
    Conclusion::new(State::Done, label, say!(lang, "{name} stays out of every ballot", "{name} 不再参与任何提案"))
        .because(say!(lang, "it has lost data on its disk", "它丢失了磁盘上的数据"))
        .about([node])
        .explained(say!(
            lang,
            "Its disk held the ballots that it used or promised, and the values that it accepted. Without them, it could break a promise or hide a chosen value, so it may not take part again.",
            "它的磁盘上存着用过或承诺过的编号，以及接受过的值。丢了这些，它就可能违背承诺，或者漏报已选定的值，所以不能再参与。"
        ))
}

/// `outcome` says what is on no disk any more.
pub(super) fn lost(outcome: String, lang: Lang) -> Conclusion {
    Conclusion::new(State::Harmed, word!(lang, "value lost", "值已丢失"), outcome)
        .because(say!(lang, "every node that stored it has lost its data", "存有它的节点都丢失了数据"))
        .explained(say!(
            lang,
            "A chosen value is on the disks of the acceptors that chose it. It survives any crash, but not the loss of all those disks.",
            "选定的值存放在选定它的那些接受者的磁盘上。它经得起任何崩溃，但经不起这些磁盘全部丢失。"
        ))
}
