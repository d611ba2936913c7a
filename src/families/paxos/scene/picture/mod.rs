//! What the pictures of Paxos and Multi-Paxos have in common.

mod bug;

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{
    Block, Card, CardStyle, Fill, Label, Lanes, Picture, Symbol, Tally, Text, Vote, VoteState,
};
use lamplight_scene::{Lang, Portray, say, telling, word};
use lamplight_sim::client::Client;
use lamplight_sim::{Address, Cluster, Intervention, InterventionOf};

pub(super) use self::bug::bug_note;
use crate::protocol::{Ballot, Quorums};

/// The most rows of nodes, including the row that summarizes the others.
const ROWS_MAX: u16 = 5;
/// The most cards of clients, including the card that summarizes the others.
const CLIENTS_MAX: usize = 4;

/// A remark and its color.
#[derive(Clone, Debug)]
pub(super) struct Note {
    pub label: Label,
    pub tone: Tone,
}

impl Note {
    pub(super) fn new(label: impl Into<Label>, tone: Tone) -> Note {
        Note { label: label.into(), tone }
    }

    pub(super) fn or(text: String, short: String, tone: Tone) -> Note {
        Note::new(Label::or(text, short), tone)
    }

    pub(super) fn none() -> Note {
        Note::new("", Tone::Plain)
    }

    pub(super) fn text(self) -> Text {
        // Plum marks a contender beside its name. On a sentence, it would be a color without a meaning.
        Text::new(self.label).tone(if self.tone == Tone::Contender { Tone::Plain } else { self.tone })
    }
}

/// Competing ballots often share their round, so the color follows the proposer.
pub(super) fn ballot_tone(ballot: Ballot) -> Tone {
    Tone::Era(u64::from(ballot.node.0))
}

/// A narrow stage has no room to explain the colors of the ballots, so its tiles all have the same one.
pub(super) fn in_one_color(mut lanes: Lanes) -> Lanes {
    let tiles = lanes.rows.iter_mut().flat_map(|row| row.tiles.iter_mut().flatten());
    tiles.filter(|tile| matches!(tile.tone, Tone::Era(_))).for_each(|tile| tile.tone = Tone::Member);
    lanes
}

/// A picture with its key. `filled` and `outlined` say what such tiles mean. Each has one entry for wide
/// stages and another for narrow ones; see [`in_one_color`].
pub(super) fn with_key(root: Block, system: &str, filled: Label, outlined: &str, lang: Lang) -> Picture {
    let ballot = Label::or(
        word!(lang, "ballot: round 1, proposer n1", "提案编号：第 1 轮，提议者 n1"),
        say!(lang, "{system} ballot", "{system} 编号"),
    );
    let colored = say!(lang, "{}; color: proposer", "{}；颜色表示提议者", filled.text);
    Picture::new(root)
        .explain(Symbol::Corner("1.n1".to_owned()), ballot)
        .explain(Symbol::Tile(Fill::Filled, Tone::Era(0)), Label::or(colored, ""))
        .explain(Symbol::Tile(Fill::Filled, Tone::Member), Label::or("", filled.short.unwrap_or(filled.text)))
        .explain(Symbol::Tile(Fill::Outlined, Tone::Era(0)), Label::or(outlined, ""))
        .explain(Symbol::Tile(Fill::Outlined, Tone::Member), Label::or("", outlined))
}

/// Leaves out the middle of a client's long text, so that a note that cites it still fits.
pub(super) fn clipped(text: &str) -> String {
    const WIDTH_MAX: usize = 9;
    let width = |c: char| if c.is_ascii() { 1 } else { 2 };
    if text.chars().map(width).sum::<usize>() <= WIDTH_MAX {
        return text.to_owned();
    }
    let mut used = 0;
    let fits = |c: &char| {
        used += width(*c);
        used <= WIDTH_MAX - 3
    };
    text.chars().take_while(fits).chain(['…']).chain(text.chars().next_back()).collect()
}

/// A client's value, which could otherwise read as part of the sentence.
pub(super) fn quoted(value: &str) -> String {
    format!("“{}”", clipped(value))
}

/// Up to three names, or else their number.
pub(super) fn names(nodes: NodeSet, lang: Lang) -> String {
    match nodes.len() {
        count @ 4.. => say!(lang, "{count} nodes", "{count} 个节点"),
        _ => telling::listed(&nodes.iter().map(|node| node.to_string()).collect::<Vec<_>>(), lang),
    }
}

/// The nodes that get a row. In a large cluster, the last of these rows goes to the node in charge.
pub(super) fn with_rows(nodes: u16, in_charge: Option<NodeId>) -> NodeSet {
    if nodes <= ROWS_MAX {
        return NodeSet::all(nodes);
    }
    let mut shown = NodeSet::all(ROWS_MAX - 2);
    shown.insert(in_charge.filter(|node| !shown.contains(*node)).unwrap_or(NodeId(ROWS_MAX - 2)));
    shown
}

/// Whether messages pass between two nodes in both directions.
fn is_linked<P: Portray>(cluster: &Cluster<P>, one: NodeId, other: NodeId) -> bool {
    let (network, here, there) = (cluster.network(), Address::Node(one), Address::Node(other));
    one == other || (network.is_open(here, there) && network.is_open(there, here))
}

/// The nodes among `others` that are up and can exchange messages with `node`.
pub(super) fn reachable<P: Portray>(cluster: &Cluster<P>, node: NodeId, others: NodeSet) -> NodeSet {
    others.iter().filter(|other| cluster.node(*other).is_some() && is_linked(cluster, node, *other)).collect()
}

/// The note of a proposer that reaches too few acceptors.
pub(super) fn stuck(reached: u16, needed: u16, lang: Lang) -> Option<Note> {
    (reached < needed).then(|| {
        Note::or(
            say!(
                lang,
                "can get {reached} of the {needed} responses it needs",
                "连通 {reached} 个接受者，需要 {needed} 个"
            ),
            say!(lang, "reaches {reached}, needs {needed}", "连通 {reached} 个，需 {needed} 个"),
            Tone::Bad,
        )
    })
}

/// The name of the row or card that stands for this many others.
pub(super) fn others_name(count: usize, lang: Lang) -> Label {
    Label::or(say!(lang, "{count} more", "另外 {count} 个"), format!("+{count}"))
}

pub(super) fn quarantined(lang: Lang) -> Note {
    Note::or(
        say!(lang, "lost its data, so it may not vote", "数据已丢失，不能投票"),
        say!(lang, "lost its data", "数据已丢失"),
        Tone::Bad,
    )
}

/// What is unusual about the quorum sizes, if anything is.
pub(super) fn quorum_note(quorums: Quorums, acceptors: u16, lang: Lang) -> Option<Note> {
    let Quorums { phase_1, phase_2 } = quorums;
    if !quorums.intersect(acceptors) {
        return Some(Note::or(
            say!(
                lang,
                "Deliberate bug: phase 1 needs {phase_1} of {acceptors} acceptors and phase 2 needs {phase_2}, so the quorums need not overlap.",
                "故意引入的缺陷：{acceptors} 个接受者中，阶段一的 {phase_1} 个与阶段二的 {phase_2} 个可能不相交。"
            ),
            say!(
                lang,
                "Bug: quorums of {phase_1} and {phase_2} may not overlap.",
                "缺陷：法定人数 {phase_1} 与 {phase_2} 可能不相交。"
            ),
            Tone::Bad,
        ));
    }
    (quorums != Quorums::new(acceptors, None, None)).then(|| {
        Note::or(
            say!(
                lang,
                "Flexible quorums: phase 1 needs {phase_1} of {acceptors} and phase 2 needs {phase_2}, so they always overlap.",
                "灵活法定人数：{acceptors} 个中阶段一需 {phase_1} 个，阶段二需 {phase_2} 个，必然相交。"
            ),
            say!(
                lang,
                "Phase 1 needs {phase_1} of {acceptors}; phase 2 needs {phase_2}.",
                "{acceptors} 个中阶段一需 {phase_1} 个，阶段二需 {phase_2} 个。"
            ),
            Tone::Plain,
        )
    })
}

pub(super) fn duel_note(rivals: NodeSet, back_off: bool, lang: Lang) -> Note {
    let rivals = names(rivals, lang);
    if back_off {
        let text = say!(lang, "{rivals} compete: the higher ballot wins.", "{rivals} 在竞争：编号高者胜出。");
        return Note::new(text, Tone::Contender);
    }
    Note::or(
        say!(
            lang,
            "{rivals} compete without backoff, so they can preempt each other forever.",
            "{rivals} 在竞争且没有退避，可能永远互相抢占。"
        ),
        say!(lang, "No backoff: {rivals} may duel forever.", "没有退避：{rivals} 可能一直抢占。"),
        Tone::Bad,
    )
}

pub(super) fn vote(node: NodeId, state: VoteState, note: impl Into<Label>) -> Vote {
    Vote { name: node.to_string().into(), state, note: note.into() }
}

/// The vote of an acceptor that has not agreed to `ballot`. `promised` is its promise.
pub(super) fn missing_vote<P: Portray>(
    cluster: &Cluster<P>,
    node: NodeId,
    ballot: Option<Ballot>,
    promised: Option<Ballot>,
    lang: Lang,
) -> Vote {
    let Some(ballot) = ballot else { return vote(node, VoteState::Silent, "") };
    let (state, note) = match promised.filter(|promised| *promised > ballot) {
        _ if cluster.node(node).is_none() => (VoteState::Silent, say!(lang, "down", "已停机")),
        _ if !is_linked(cluster, node, ballot.node) => (VoteState::Silent, say!(lang, "cut off", "不连通")),
        Some(higher) => (VoteState::No, say!(lang, "promised {higher}", "已承诺 {higher}")),
        None => (VoteState::Silent, String::new()),
    };
    vote(node, state, Label::or(note, ""))
}

pub(super) fn reply_in_flight(lang: Lang) -> Label {
    Label::or(word!(lang, "reply in flight", "响应在途"), "")
}

/// The promises that are still in flight, if the proposer has its quorum without them. Otherwise they are duplicates.
pub(super) fn uncounted(promised: NodeSet, in_flight: NodeSet, needed: u16) -> NodeSet {
    let counted = promised.without(in_flight);
    if counted.len() >= needed { promised.without(counted) } else { NodeSet::EMPTY }
}

pub(super) fn tally(title: Label, votes: Vec<Vote>, needed: u16, tone: Tone, lang: Lang) -> Tally {
    let all = votes.len();
    let threshold = Label::or(
        say!(lang, "quorum: {needed} of {all}", "法定人数：{needed}/{all}"),
        format!("{needed}/{all}"),
    );
    Tally { title, votes, needed, threshold, tone }
}

/// A small card for each client that sends anything. `request_text` says what a client asks for.
pub(super) fn clients<P: Portray>(
    cluster: &Cluster<P>,
    request_text: impl Fn(&P::Command) -> String,
    lang: Lang,
) -> Vec<Block> {
    let is_used = |client: &&Client<P>| {
        let is_its = |act: &InterventionOf<P>| matches!(act, Intervention::Command { client: id, .. } if *id == client.id);
        cluster.workload().is_some()
            || client.issued > 0
            || cluster.setup().script.iter().any(|scripted| is_its(&scripted.act))
    };
    let used: Vec<&Client<P>> = cluster.clients().iter().filter(is_used).collect();
    let single = if used.len() > CLIENTS_MAX { CLIENTS_MAX - 1 } else { CLIENTS_MAX };
    let card = |client: &&Client<P>| {
        let status = match &client.outstanding {
            Some(outstanding) => {
                Label::or(request_text(&outstanding.command), word!(lang, "waiting", "等待中"))
            }
            None if client.done > 0 => word!(lang, "answered", "已获响应").into(),
            None => word!(lang, "idle", "空闲").into(),
        };
        let title = Label::or(say!(lang, "client {}", "客户端 {}", client.id), client.id.to_string());
        Card::new([Address::Client(client.id)], title).status(status, Tone::Plain)
    };
    let mut cards: Vec<Card> = used.iter().take(single).map(card).collect();
    if let Some(rest) = used.get(single..).filter(|rest| !rest.is_empty()) {
        let title = others_name(rest.len(), lang);
        let addresses = rest.iter().map(|client| Address::Client(client.id));
        cards.push(Card::new(addresses, title).status(word!(lang, "clients", "客户端"), Tone::Plain));
    }
    cards.into_iter().map(|card| card.style(CardStyle::Supporting).block()).collect()
}

/// The clients to the left of the nodes, with room for messages. The place is kept even if no client sends yet.
pub(super) fn beside_clients(clients: Vec<Block>, nodes: Block) -> Block {
    Block::row(vec![Block::column(clients).gaps(0, 16).width(124), nodes]).gaps(112, 0)
}
