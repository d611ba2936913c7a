//! The picture of single-decree Paxos: what each node remembers, and what each proposer has counted.

mod nodes;
mod notes;

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{Block, Fill, Picture, Symbol, Text};
use lamplight_scene::{Lang, say, word};

use self::nodes::Form;
use super::held_by_quorum;
use crate::protocol::synod::{Message, Proposal, Synod};
use crate::protocol::{Ballot, Quorums};
use crate::scene::picture::quoted;

/// The most cards of nodes, including the one that stands for the others.
const CARDS_MAX: usize = 5;

/// The facts that several parts of the picture need.
struct Decree<'a> {
    moment: &'a Moment<'a, Synod>,
    lang: Lang,
    proposers: NodeSet,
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
            proposers: moment.options().proposers(nodes),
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

    fn proposal(&self, ballot: Ballot) -> Option<&'a Proposal> {
        self.votes().map(|(proposal, _)| proposal).filter(|proposal| proposal.ballot == ballot).last()
    }

    /// Whether a running acceptor is still writing its vote to disk.
    fn is_saving(&self, id: NodeId) -> bool {
        let cluster = self.moment.cluster;
        let accepted = cluster.node(id).and_then(|node| node.acceptor().accepted.as_ref());
        let is_announced = |own| self.votes().any(|(proposal, by)| proposal == own && by.contains(id));
        accepted.is_some_and(|own| !is_announced(own))
            && cluster.host(id).is_some_and(|host| host.disk.has_unsynced())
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
}

pub(super) fn picture(moment: &Moment<'_, Synod>) -> Picture {
    let (decree, lang) = (Decree::of(moment), moment.lang);
    let (headline, tone) = notes::headline(&decree);
    let detail = [notes::cause(&decree), notes::adoption(&decree)].join(word!(lang, " ", ""));
    let mut picture =
        Picture::new(Block::either(wide(&decree), narrow(&decree))).headline(headline, tone, detail);
    if moment.shows("accepted") {
        picture = picture
            .explain(Symbol::Tile(Fill::Solid, Tone::Good), word!(lang, "chosen", "已选定"))
            .explain(Symbol::Tile(Fill::Outlined, Tone::Era(0)), word!(lang, "not chosen", "未选定"));
    }
    match moment.shows("promised") || moment.shows("accepted") {
        true => picture.explain(Symbol::Sample("1.n1".to_owned()), word!(lang, "ballot", "编号")),
        false => picture,
    }
}

/// The cards of the first two proposers, and those of the other nodes.
fn cards(decree: &Decree, is_wide: bool) -> [Vec<Block>; 2] {
    let mut all: Vec<NodeId> = decree.moment.node_ids().collect();
    all.sort_by_key(|id| !decree.proposers.contains(*id));
    let rest = if all.len() > CARDS_MAX { all.split_off(CARDS_MAX - 1) } else { Vec::new() };
    let (main, others) = all.split_at(usize::from(decree.proposers.len()).min(2).min(all.len()));
    let first_acceptor = others.iter().find(|id| decree.acceptors.contains(**id));
    let form = |id| if is_wide && Some(id) != first_acceptor { Form::Stacked } else { Form::Small };
    let others = others.iter().map(|id| nodes::card(decree, *id, form(id)));
    let main = main.iter().map(|id| nodes::card(decree, *id, Form::Large)).collect();
    [main, others.chain((!rest.is_empty()).then(|| nodes::summary(decree, &rest))).collect()]
}

/// Proposers face each other across the acceptors, below their clients.
fn wide(decree: &Decree) -> Block {
    let clients = nodes::clients(decree);
    let [main, others] = cards(decree, true);
    let sides = main.len().max(1);
    let mut columns: Vec<Block> = Vec::new();
    for (side, card) in main.into_iter().enumerate() {
        let mut own: Vec<Block> = clients.iter().skip(side).step_by(sides).cloned().collect();
        own.resize(own.len().max(2), Text::new("").lines(3).block());
        columns.push(Block::column(vec![Block::row(own).gaps(6, 0), card]).gaps(0, 56).width(280));
    }
    // Messages between the proposers pass below the others.
    let middle = others.into_iter().chain([Text::new("").lines(2).block().aside()]).collect();
    columns.insert(columns.len().min(1), Block::column(middle).gaps(0, 10).width(240));
    Block::row(columns).gaps(240, 0)
}

fn narrow(decree: &Decree) -> Block {
    let [main, others] = cards(decree, false);
    let mut clients = decree.moment.client_cards(2);
    clients.resize(2, Text::new("").lines(3).block());
    let clients = Block::column(clients).gaps(0, 8).width(44);
    let others = Block::row(others).gaps(4, 0);
    // The clients join the row that has room.
    let rows = match main.len() {
        2 => vec![Block::row(main).gaps(36, 0), Block::row(vec![clients, others]).gaps(20, 0)],
        _ => vec![Block::row([clients].into_iter().chain(main).collect()).gaps(80, 0), others],
    };
    Block::column(rows).gaps(0, 80)
}

pub(super) fn gist(message: &Message, lang: Lang) -> String {
    match message {
        Message::Prepare { ballot } => say!(lang, "ballot {ballot}", "编号 {ballot}"),
        Message::Promise { accepted: None, .. } => say!(lang, "no value yet", "未接受过值"),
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
