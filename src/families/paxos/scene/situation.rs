//! What the facts of both protocols have in common: which acceptors a proposer reaches, duels, and lost disks.

use lamplight_protocol::{ClientId, NodeId, NodeSet};
use lamplight_scene::moment::Moment;
use lamplight_scene::names::{Names, as_name};
use lamplight_scene::situation::{Cause, Fact, Facts, Fault, Kind, Move, Words, listed, reached, running};
use lamplight_scene::{Lang, Portray, say, word};
use lamplight_sim::Cluster;

use super::picture::few;
use crate::protocol::{Ballot, Quorums};

/// The most nodes that a verdict lists by name.
pub(super) const NAMES_MAX: u16 = 3;
/// Proposers that have used up this many rounds since a move, and still compete, are in a livelock.
const DUEL_ROUNDS: u32 = 3;

/// Either kind of Paxos.
pub trait Paxos: Portray {
    /// The proposers, the acceptors and their quorums.
    fn roles(options: &Self::Options, nodes: u16) -> (NodeSet, NodeSet, Quorums);
    fn is_quarantined(&self) -> bool;
    /// The highest round that the node has heard of.
    fn round(&self) -> u32;
    /// The ballot that has preempted the node's own, if that is the reason.
    fn preempted_by(reason: &Self::Reason) -> Option<Ballot>;
}

pub(super) struct Now<'a, P: Paxos> {
    pub moment: &'a Moment<'a, P>,
    pub cluster: &'a Cluster<P>,
    pub proposers: NodeSet,
    pub acceptors: NodeSet,
    pub quorums: Quorums,
    /// The nodes that run, and are not quarantined.
    pub available: NodeSet,
}

impl<'a, P: Paxos> Now<'a, P> {
    pub(super) fn of(moment: &'a Moment<'a, P>) -> Self {
        let cluster = moment.cluster;
        let (proposers, acceptors, quorums) = P::roles(moment.options(), cluster.setup().nodes);
        let available =
            running(cluster).filter(|(_, node)| !node.is_quarantined()).map(|(id, _)| id).collect();
        Now { moment, cluster, proposers, acceptors, quorums, available }
    }

    /// The nodes of a set that are up and pass a test.
    pub(super) fn those(&self, among: NodeSet, test: impl Fn(NodeId, &P) -> bool) -> NodeSet {
        among.iter().filter(|id| self.cluster.node(*id).is_some_and(|node| test(*id, node))).collect()
    }

    pub(super) fn available(&self, among: NodeSet) -> NodeSet {
        among.without(among.without(self.available))
    }

    /// The available acceptors that are linked to a node.
    pub(super) fn reached(&self, from: NodeId) -> NodeSet {
        reached(self.cluster, from, self.available(self.acceptors))
    }

    pub(super) fn reach(&self, node: NodeId, needed: u16) -> Reach {
        Reach { node, count: self.reached(node).len(), acceptors: self.acceptors.len(), needed }
    }

    /// How many acceptors a new ballot needs for both phases.
    pub(super) fn needed(&self) -> u16 {
        self.quorums.phase_1.max(self.quorums.phase_2)
    }

    /// Everything that keeps these proposers from the acceptors' replies.
    pub(super) fn faults(&self, proposers: NodeSet) -> Vec<Fault> {
        let of = |id| Fault::among(self.moment, id, self.acceptors.union(NodeSet::of(id)));
        proposers.iter().flat_map(of).collect()
    }

    /// The clients that have a command without a response.
    pub(super) fn waiting(&self) -> impl Iterator<Item = ClientId> {
        let busy =
            self.cluster.clients().iter().filter(|it| it.outstanding.is_some() || !it.waiting.is_empty());
        busy.map(|client| client.id)
    }
}

/// Compares the acceptors that a proposer reaches with those that it needs.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Reach {
    pub node: NodeId,
    pub count: u16,
    pub acceptors: u16,
    pub needed: u16,
}

impl Reach {
    pub(super) fn clause(self, proposer: &str, lang: Lang) -> String {
        let Reach { count, acceptors, needed, .. } = self;
        match count >= needed {
            true => say!(
                lang,
                "{proposer} reaches {count} of {acceptors} acceptors, and needs only {needed}",
                "{proposer} 能联系到 {acceptors} 个接受者中的 {count} 个，而只需要 {needed} 个"
            ),
            false => say!(
                lang,
                "{proposer} reaches {count} of {acceptors} acceptors, but needs {needed}",
                "{proposer} 需要 {needed} 个接受者，而 {acceptors} 个中只能联系到 {count} 个"
            ),
        }
    }
}

#[derive(PartialEq, Debug)]
pub enum Setback {
    /// "Paxos Made Simple" §2.4.
    Livelock { rivals: NodeSet, prevents: Progress },
    /// Gives that duel its name.
    IsLivelock,
    /// These nodes could answer the client.
    ClientCutOff { client: ClientId, servers: NodeSet },
    /// "Paxos Made Live" §5.1. `is_back` is true of an acceptor that the move has restarted.
    Quarantined { node: NodeId, is_back: bool },
}

/// What an obstacle prevents.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Progress {
    Choice,
    Learning,
    Slots,
}

impl Progress {
    pub(super) fn denied(self, lang: Lang) -> String {
        match self {
            Progress::Choice => say!(lang, "Nothing is chosen", "没有值能被选定"),
            Progress::Learning => say!(lang, "No proposer learns the result", "没有提议者能得知结果"),
            Progress::Slots => say!(lang, "No new slot can be chosen", "无法选定新的槽位"),
        }
    }
}

/// Returns whether some of these proposers, which do not back off, are in a livelock.
pub(super) fn find_livelock<P: Paxos>(
    made: &Move<'_, P>,
    now: &Now<'_, P>,
    busy: NodeSet,
    prevents: Progress,
    facts: &mut Facts<P>,
) -> bool {
    let round = |cluster: &Cluster<P>| cluster.nodes().iter().flatten().map(P::round).max().unwrap_or(0);
    let latest = round(now.cluster);
    let rivals = now.those(busy, |_, node| node.round().saturating_add(1) >= latest);
    let is_livelock = rivals.len() > 1 && latest.saturating_sub(round(made.before.cluster)) >= DUEL_ROUNDS;
    if is_livelock {
        facts.add(Kind::Blocked, Setback::Livelock { rivals, prevents });
        facts.add(Kind::Noted, Setback::IsLivelock);
    }
    is_livelock
}

pub(super) fn add_cut_off<P: Paxos>(client: ClientId, servers: NodeSet, facts: &mut Facts<P>) {
    facts.blame(Kind::Blocked, Setback::ClientCutOff { client, servers }, servers.iter().map(Fault::CutOff));
}

/// Returns whether a node that the move has wiped or restarted is quarantined.
pub(super) fn find_quarantined<P: Paxos>(made: &Move<'_, P>, now: &Now<'_, P>, facts: &mut Facts<P>) -> bool {
    let is_out = |id: &NodeId| now.moment.state(*id).is_some_and(P::is_quarantined);
    let out: NodeSet = made.damaged().chain(made.revived()).filter(is_out).collect();
    for node in out.iter() {
        let is_back = now.acceptors.contains(node) && now.cluster.node(node).is_some();
        facts.blame(Kind::Noted, Setback::Quarantined { node, is_back }, [Fault::LostDisk(node)]);
    }
    !out.is_empty()
}

impl<P: Paxos> Fact<P> for Setback {
    fn words(&self, _: bool, names: &dyn Names) -> Words {
        let lang = names.lang();
        match *self {
            Setback::Livelock { rivals, prevents } => Words::new(word!(lang, "livelock", "活锁"), prevents.denied(lang))
                .detail(duel(rivals, names))
                .about(rivals.iter())
                .explained(say!(
                    lang,
                    "Each retries at once with a higher ballot, so the acceptors refuse its rival. Nothing wrong is chosen, but nothing finishes either. Random backoff or a single proposer would end the duel.",
                    "每一方都立即用更大的编号重试，使接受者拒绝对手。不会选错值，但谁也完不成。随机退避，或者只留一个提议者，都能结束竞争。"
                )),
            Setback::IsLivelock => Words::note(say!(lang, "This duel is a livelock", "这种竞争就是活锁")),
            Setback::ClientCutOff { .. } => Words::new(word!(lang, "cut off", "连不上"), unanswered(lang))
                .detail(say!(lang, "the request cannot reach a node that could answer", "请求到不了能够答复的节点")),
            Setback::Quarantined { node, is_back } => {
                let id = names.of(node);
                let text = match is_back {
                    true => say!(lang, "{id} is back but may not vote", "{id} 已恢复运行，却不能投票"),
                    false => say!(lang, "{id} stays out of every ballot", "{id} 不再参与任何提案"),
                };
                Words::new(say!(lang, "{id} stays out", "{id} 被排除"), text)
                    .detail(say!(lang, "it has lost data on its disk", "它丢失了磁盘上的数据"))
                    .about([node])
                    .explained(say!(
                        lang,
                        "Its disk held the ballots that it used or promised, and the values that it accepted. Without them, it could break a promise or hide a chosen value, so it may not take part again.",
                        "它的磁盘上存着用过或承诺过的编号，以及接受过的值。丢了这些，它就可能违背承诺，或者漏报已选定的值，所以不能再参与。"
                    ))
            }
        }
    }

    fn cause(&self, node: NodeId, reason: &P::Reason, names: &dyn Names) -> Option<Cause> {
        let (&Setback::Livelock { rivals, .. }, by) = (self, P::preempted_by(reason)?) else { return None };
        (rivals.contains(node) && rivals.contains(by.node)).then(|| Cause::new(duel(rivals, names)))
    }
}

fn duel(rivals: NodeSet, names: &dyn Names) -> String {
    say!(names.lang(), "{} keep preempting each other", "{} 不断互相抢占", listed(rivals.iter(), names))
}

/// The names of some nodes, or their number if they are many.
pub(super) fn some(nodes: NodeSet, names: &dyn Names) -> String {
    if nodes.len() <= NAMES_MAX { listed(nodes.iter(), names) } else { as_name(&few(nodes, names)) }
}

/// A pronoun that is spaced like a name.
pub(super) fn it(lang: Lang) -> String {
    as_name(word!(lang, "it", "它"))
}

pub(super) fn unanswered(lang: Lang) -> String {
    say!(lang, "The proposal gets no answer", "提议得不到答复")
}

pub(super) fn no_quorum(sentence: String, detail: String, lang: Lang) -> Words {
    Words::new(word!(lang, "too few", "人数不足"), sentence).detail(detail).explained(say!(
        lang,
        "A proposer needs replies from enough acceptors to overlap with any group that may have chosen a value. With fewer, it could miss that value and get another chosen. So Paxos waits.",
        "提议者必须得到足够多接受者的回复，才能与任何可能已选定值的那组接受者重叠。人数不够，它就可能漏掉那个值，让另一个值被选定。所以 Paxos 宁可等待。"
    ))
}

pub(super) fn no_proposer(sentence: String, lang: Lang) -> Words {
    Words::new(word!(lang, "no proposer", "没有提议者"), sentence)
        .detail(say!(lang, "no proposer is available", "没有可用的提议者"))
        .explained(say!(
            lang,
            "Acceptors only reply to requests. It takes a running proposer with an intact disk to start a ballot.",
            "接受者只会回复请求。要发起提案，必须有一个正在运行且磁盘完好的提议者。"
        ))
}

/// `sentence` says what is on no disk any more.
pub(super) fn erased(sentence: String, lang: Lang) -> Words {
    Words::new(word!(lang, "value lost", "值已丢失"), sentence)
        .detail(say!(lang, "every node that stored it has lost its data", "存有它的节点都丢失了数据"))
        .explained(say!(
            lang,
            "A chosen value is on the disks of the acceptors that chose it. It survives any crash, but not the loss of all those disks.",
            "选定的值存放在选定它的那些接受者的磁盘上。它经得起任何崩溃，但经不起这些磁盘全部丢失。"
        ))
}
