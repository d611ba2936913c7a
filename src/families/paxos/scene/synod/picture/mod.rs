//! The picture of single-decree Paxos: what each node remembers, beside the quorums of the highest ballot.

mod ballots;
mod nodes;
mod notes;

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{Block, Picture};
use lamplight_scene::{Lang, say, word};

use super::held_by_quorum;
use crate::protocol::synod::{BreakRules, Command, Message, Proposal, Synod};
use crate::protocol::{Ballot, Quorums};
use crate::scene::picture::{beside_clients, bug_note, clients, in_one_color, quoted, with_key};

/// On a widget with room for two such columns, the notes and tallies are beside the nodes instead of below them.
const NARROW_COLUMN_WIDTH: u16 = 300;

/// The facts that several parts of the picture need.
struct Decree<'a> {
    moment: &'a Moment<'a, Synod>,
    lang: Lang,
    acceptors: NodeSet,
    quorums: Quorums,
    /// The ballots that are remembered or in progress, in ascending order.
    ballots: Vec<Ballot>,
    chosen: Option<&'a Proposal>,
    /// A second chosen value, which violates agreement.
    also_chosen: Option<&'a Proposal>,
}

impl<'a> Decree<'a> {
    fn of(moment: &'a Moment<'a, Synod>) -> Decree<'a> {
        let (cluster, nodes) = (moment.cluster, moment.cluster.setup().nodes);
        let states = moment.node_ids().filter_map(|id| moment.state(id));
        let held = states.flat_map(|node| [node.acceptor().promised, node.proposer().ballot()]).flatten();
        let proposed = cluster.monitor().votes().map(|(proposal, _)| proposal.ballot);
        let mut ballots: Vec<Ballot> = held.chain(proposed).filter(Ballot::is_real).collect();
        ballots.sort_unstable();
        ballots.dedup();
        let chosen = held_by_quorum(cluster);
        let differs = |other: &&Proposal| chosen.is_some_and(|chosen| chosen.value != other.value);
        Decree {
            moment,
            lang: moment.lang,
            acceptors: moment.options().acceptors(nodes),
            quorums: moment.options().quorums(nodes),
            ballots,
            chosen,
            also_chosen: cluster.monitor().accepted_by_quorum().find(differs),
        }
    }

    fn highest(&self) -> Option<Ballot> {
        self.ballots.last().copied()
    }

    /// Every proposal in ascending order, with the acceptors that have announced accepting it.
    fn votes(&self) -> impl Iterator<Item = (&'a Proposal, NodeSet)> + use<'a> {
        self.moment.cluster.monitor().votes()
    }

    /// A ballot's proposal, with the acceptors that have accepted it durably or have announced it.
    fn proposal(&self, ballot: Ballot) -> Option<(&'a Proposal, NodeSet)> {
        let (proposal, announced) = self.votes().filter(|(proposal, _)| proposal.ballot == ballot).last()?;
        let cluster = self.moment.cluster;
        let holds = |id: &NodeId| {
            cluster.node(*id).is_some_and(|node| node.acceptor().accepted.as_ref() == Some(proposal))
                && cluster.host(*id).is_some_and(|host| !host.disk.has_unsynced())
        };
        Some((proposal, announced.union(self.acceptors.iter().filter(holds).collect())))
    }

    /// The senders of the matching messages in flight to a ballot's proposer.
    fn replying(&self, ballot: Ballot, matches: impl Fn(&Message) -> bool) -> NodeSet {
        let replies =
            self.moment.in_flight().filter(|(_, to, message)| *to == ballot.node && matches(message));
        replies.map(|(from, ..)| from).collect()
    }

    fn promised(&self, id: NodeId) -> Option<Ballot> {
        self.moment.state(id)?.acceptor().promised
    }

    /// The ballot that a running acceptor has accepted, if its promise is now lower.
    fn forgotten(&self, id: NodeId) -> Option<Ballot> {
        // With this rule broken, it may never have promised the ballot.
        if self.moment.options().break_rules.accept_without_promise {
            return None;
        }
        let node = self.moment.cluster.node(id).filter(|node| !node.is_out())?;
        let (proposal, _) = self.votes().filter(|(_, by)| by.contains(id)).last()?;
        (Some(proposal.ballot) > node.acceptor().promised).then_some(proposal.ballot)
    }

    /// The last proposal that an acceptor accepted below `ballot`, which is what its Promise reports.
    fn accepted_before(&self, id: NodeId, ballot: Ballot) -> Option<&'a Proposal> {
        match self.moment.state(id)?.acceptor().accepted.as_ref()? {
            held if held.ballot < ballot => Some(held),
            _ => {
                let earlier =
                    self.votes().filter(|(proposal, by)| proposal.ballot < ballot && by.contains(id));
                earlier.last().map(|(proposal, _)| proposal)
            }
        }
    }
}

pub(super) fn picture(moment: &Moment<'_, Synod>) -> Picture {
    let (decree, lang) = (Decree::of(moment), moment.lang);
    let wants = |Command::Propose { value }: &Command| say!(lang, "wants {}", "想要 {}", quoted(value));
    let clients = clients(moment.cluster, wants, lang);
    let nodes = nodes::lanes(&decree);
    let (verdict, cause) = (notes::verdict(&decree).text().bold(), notes::cause(&decree).text());
    let adoption = notes::adoption(&decree).text().lines(2);
    let phases = vec![ballots::phase_1(&decree).block(), ballots::phase_2(&decree).block()];
    let bug = bug_note::<Synod, _>(moment.options().break_rules, BreakRules::break_rule, lang);
    let mut summary = vec![verdict.clone().block(), cause.clone().block()];
    summary.extend(bug.clone().map(|bug| bug.text().lines(2).block()));
    let panel = Block::column(vec![
        Block::column(summary).gaps(0, 2),
        Block::row(phases.clone()).gaps(24, 0),
        adoption.clone().block(),
        ballots::history(&decree).block().secondary(),
    ]);
    let wide = Block::row(vec![
        beside_clients(clients, nodes.clone().block()).weight(4),
        panel.gaps(0, 14).weight(3),
    ]);
    let reason = bug.map_or(adoption, |bug| bug.text().lines(2));
    let notes = Block::column(vec![verdict.block(), cause.block(), reason.block()]).gaps(0, 0);
    let panel = Block::column(vec![notes.secondary(), Block::column(phases).aside()]);
    let narrow = Block::wrap(NARROW_COLUMN_WIDTH, vec![in_one_color(nodes).block(), panel]).gaps(36, 0);
    let (chosen, not_chosen) = (word!(lang, "chosen", "已选定"), word!(lang, "not chosen", "未选定"));
    with_key(Block::either(wide.gaps(32, 0), narrow), "Paxos", chosen.into(), not_chosen, lang)
}

pub(super) fn gist(message: &Message, lang: Lang) -> String {
    match message {
        Message::Prepare { ballot } => say!(lang, "ballot {ballot}", "编号 {ballot}"),
        Message::Promise { accepted: None, .. } => say!(lang, "no value", "没有值"),
        Message::Promise { accepted: Some(accepted), .. } => {
            say!(lang, "reports {}", "报告 {}", quoted(&accepted.value))
        }
        Message::Accept(proposal) | Message::Accepted(proposal) => {
            say!(lang, "{} in {}", "{}，编号 {}", quoted(&proposal.value), proposal.ballot)
        }
        Message::Chosen(proposal) => quoted(&proposal.value),
        Message::Refused { promised, .. } => say!(lang, "promised {promised}", "已承诺 {promised}"),
        Message::Ask { .. } => say!(lang, "for the result", "询问结果"),
    }
}
