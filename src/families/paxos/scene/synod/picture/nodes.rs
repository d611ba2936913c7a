//! A node's card: its promise and the proposal that it has accepted, above what it counts as a proposer.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::deployment::{Host, Seat};
use lamplight_scene::picture::{Block, Card, CardStyle, Content, Fill, Label, Slots, Text, Tile};
use lamplight_scene::{say, word};
use lamplight_sim::client::Client;
use lamplight_sim::{Address, Intervention, InterventionOf};

use super::{Decree, Evidence, proposer};
use crate::protocol::Ballot;
use crate::protocol::synod::{Command, Phase, Proposal, Synod};
use crate::scene::picture::{clipped, others_name, quoted, subject_of};
use crate::scene::synod::ballot_tone;

/// On a narrower card, the promise is above the accepted proposal.
const SLOT_WIDTH_MIN: u16 = 57;
const SLOT_WIDTH: u16 = 130;
/// The most cards of clients, including the card that summarizes the others.
const CLIENTS_MAX: usize = 4;

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Form {
    /// With the tallies of both phases, and perhaps the reader's box.
    Large { is_wide: bool, has_box: bool },
    /// With one tally at a time.
    Small,
}

pub(super) fn card(decree: &Decree, id: NodeId, form: Form) -> Block {
    let (moment, lang) = (decree.moment, decree.lang);
    let mut card = Card::new([Address::Node(id)], id.to_string());
    let learners = moment.options().learners(moment.cluster.setup().nodes);
    let is_out = moment.cluster.node(id).is_some_and(Synod::is_out);
    if is_out || decree.proposers.union(learners).contains(id) || moment.is_chosen("roles") {
        let (status, tone) =
            moment.cluster.node(id).map_or((Label::default(), Tone::Plain), |node| status(decree, id, node));
        card = card.status(status, tone);
    } else if decree.acceptors.iter().any(|other| has_slow_disk(decree, other)) {
        // The other cards keep the line for a status, so that their tiles stay level.
        let slow = Label::or(word!(lang, "slow disk", "磁盘很慢"), word!(lang, "slow", "慢"));
        card = card.status(if has_slow_disk(decree, id) { slow } else { Label::default() }, Tone::Plain);
    }
    if decree.acceptors.contains(id) {
        let slot = |part, tile, header: Label| {
            let slots = Slots::new(SLOT_WIDTH, [Content::from(tile).under(header)]);
            moment.part(part, Slots { is_tall: true, ..slots }.block())
        };
        let header = Label::or(word!(lang, "promised", "承诺的编号"), word!(lang, "promise", "承诺编号"));
        let slots = vec![
            slot("promised", promised(decree, id), header),
            slot("accepted", accepted(decree, id), word!(lang, "accepted", "接受的值").into()),
        ];
        card = card.with(Block::wrap(SLOT_WIDTH_MIN, slots).gaps(4, 2));
    }
    let Form::Large { is_wide, has_box } = form else {
        card.body.extend(
            proposer::tallies(decree, id, false, false).into_iter().filter(|_| decree.proposers.contains(id)),
        );
        return card.block();
    };
    let command_box =
        proposer::client(decree, id).filter(|_| has_box).map(|client| proposer::command_box(decree, client));
    let tallies = proposer::tallies(decree, id, is_wide, is_wide || command_box.is_none());
    match command_box {
        Some(command_box) if is_wide => {
            let tallies = Block::column(tallies).gaps(0, 4);
            card.body.push(Block::row(vec![tallies, command_box.width(super::BOX_WIDTH)]));
        }
        _ => card.body.extend(command_box.into_iter().chain(tallies)),
    }
    card.block()
}

fn has_slow_disk(decree: &Decree, id: NodeId) -> bool {
    let cluster = decree.moment.cluster;
    let usual_us = cluster.setup().disk.sync_us_max;
    cluster.node(id).is_some()
        && cluster.host(id).is_some_and(|host| host.disk.options().sync_us_min > usual_us)
}

/// A node with its promise and its accepted value.
pub(super) fn host(decree: &Decree, id: NodeId) -> Host {
    let moment = decree.moment;
    let (status, tone) =
        moment.cluster.node(id).map_or((Label::default(), Tone::Plain), |node| status(decree, id, node));
    // These cells have no headings.
    let promise = promised(decree, id).map(|tile| match tile.tone {
        Tone::Bad => tile,
        _ => Tile {
            text: Label::or(say!(decree.lang, "promised {}", "已承诺 {}", tile.text.text), tile.text.text),
            fill: Fill::Bare,
            tone: Tone::Plain,
            ..tile
        },
    });
    let cells = [("promised", promise), ("accepted", accepted(decree, id))];
    let cells = cells.into_iter().filter(|(part, _)| decree.acceptors.contains(id) && moment.shows(part));
    // The crown is for a leader, which this protocol does not have.
    let tone = if tone == Tone::Leader { Tone::Contender } else { tone };
    Host {
        seat: Seat::Member,
        address: Address::Node(id),
        name: id.to_string().into(),
        status,
        tone,
        cells: cells.map(|(_, cell)| cell).collect(),
        earlier: 0,
    }
}

fn status(decree: &Decree, id: NodeId, node: &Synod) -> (Label, Tone) {
    let lang = decree.lang;
    let with_value = |verb: &str, value: &str| Label::or(format!("{verb} {}", clipped(value)), verb);
    let names_role = decree.moment.is_chosen("roles");
    let wish = node.proposer().wish.as_deref();
    // A verdict about a second value names the harm, and no reason to wait.
    let is_contrary = matches!((&node.proposer().phase, decree.chosen), (Phase::Proposing { proposal, .. }, Some(chosen)) if proposal.ballot > chosen.ballot && proposal.value != chosen.value);
    let wait = proposer::client(decree, id)
        .filter(|_| !is_contrary)
        .and_then(|client| decree.moment.wait_of(client));
    match (&node.proposer().phase, node.chosen()) {
        _ if node.is_out() => (word!(lang, "lost data", "数据丢失").into(), Tone::Bad),
        _ if let Some(why) = wait => {
            (Label::or(say!(lang, "waiting: {why}", "等待中：{why}"), why), Tone::Bad)
        }
        (Phase::Proposing { proposal, .. }, _) if wish.is_some_and(|wish| *wish != *proposal.value) => {
            let (wish, value) = (clipped(wish.unwrap_or_default()), clipped(&proposal.value));
            let text = say!(lang, "wanted {wish}, proposes {value}", "本想要 {wish}，改提 {value}");
            (Label::or(text, format!("{wish} → {value}")), Tone::Leader)
        }
        (Phase::Proposing { proposal, .. }, _) => {
            (with_value(word!(lang, "proposes", "提议"), &proposal.value), Tone::Leader)
        }
        (Phase::Idle, Some(learned)) => {
            let is_right = decree.chosen.is_some_and(|chosen| chosen.value == learned.value)
                && decree.also_chosen.is_none();
            (
                with_value(word!(lang, "learned", "已获知"), &learned.value),
                if is_right { Tone::Good } else { Tone::Bad },
            )
        }
        (Phase::Idle, None) if decree.is_saving(id) => (
            Label::or(word!(lang, "saving to disk", "正在写盘"), word!(lang, "saving", "写盘中")),
            Tone::Contender,
        ),
        (Phase::Idle, None) if names_role && decree.proposers.contains(id) => {
            (word!(lang, "proposer", "提议者").into(), Tone::Plain)
        }
        (Phase::Idle, None) if names_role && decree.acceptors.contains(id) => {
            (word!(lang, "acceptor", "接受者").into(), Tone::Plain)
        }
        (Phase::Idle, None) => (Label::default(), Tone::Plain),
        (Phase::BackingOff, _) => (word!(lang, "backs off", "退避中").into(), Tone::Plain),
        _ => (
            wish.map(|wish| with_value(word!(lang, "wants", "想要"), wish)).unwrap_or_default(),
            ballot_tone(Ballot { round: 1, node: id }),
        ),
    }
}

fn promised(decree: &Decree, id: NodeId) -> Option<Tile> {
    let lang = decree.lang;
    let promised = decree.moment.state(id)?.acceptor().promised;
    if let Some(ballot) = decree.forgotten(id) {
        let text = promised.map_or_else(|| say!(lang, "forgot", "已遗忘"), |lower| decree.name(lower));
        let ballot = decree.name(ballot);
        return Some(Tile::new(text, Fill::Solid, Tone::Bad).hint(say!(
            lang,
            "forgot its promise for {ballot}",
            "丢失了对 {ballot} 的承诺"
        )));
    }
    let ballot = promised?;
    let name = decree.name(ballot);
    let hint = say!(lang, "rejects every ballot below {name}", "拒绝低于 {name} 的一切提案");
    let is_evidence = decree.evidence == Some(Evidence::Promises(ballot));
    Some(Tile {
        is_evidence,
        ..Tile::new(name, Fill::Filled, ballot_tone(ballot)).hint(hint).about(subject_of(ballot))
    })
}

fn accepted(decree: &Decree, id: NodeId) -> Option<Tile> {
    let (lang, node) = (decree.lang, decree.moment.state(id)?);
    if node.is_out() {
        let text = Label::or(word!(lang, "data lost", "数据丢失"), word!(lang, "lost", "丢失"));
        let hint =
            say!(lang, "has lost data on its disk, so it may not vote", "丢失了磁盘上的数据，不能再投票");
        return Some(Tile::new(text, Fill::Filled, Tone::Bad).hint(hint));
    }
    let held = node.acceptor().accepted.as_ref()?;
    let is = |chosen: Option<&Proposal>| chosen.is_some_and(|chosen| chosen.value == held.value);
    let fill = if is(decree.chosen) || is(decree.also_chosen) { Fill::Solid } else { Fill::Outlined };
    let tone = decree.value_tone(held);
    let ballot = decree.name(held.ballot);
    let hint = say!(decree.lang, "accepted “{}” in ballot {ballot}", "已接受“{}”，编号 {ballot}", held.value);
    let is_evidence = decree.evidence == Some(Evidence::Votes(held.ballot));
    Some(Tile { is_evidence, ..Tile::new(&*held.value, fill, tone).corner(ballot).hint(hint) })
}

/// Counts the nodes that have no card of their own.
pub(super) fn summary(decree: &Decree, rest: &[NodeId]) -> Block {
    let states = rest.iter().filter_map(|id| decree.moment.state(*id));
    let count = states.filter(|node| node.acceptor().accepted.is_some()).count();
    let card = Card::new(rest.iter().copied().map(Address::Node), others_name(rest.len(), decree.lang));
    let card = card.style(CardStyle::Supporting);
    match rest.iter().any(|id| decree.acceptors.contains(*id)) {
        true => card.with(Text::new(say!(decree.lang, "{count} voted", "{count} 个已投票")).lines(2)).block(),
        false => card.block(),
    }
}

/// A small card for each client that sends anything.
pub(super) fn clients(decree: &Decree) -> Vec<Block> {
    let cluster = decree.moment.cluster;
    let lang = decree.lang;
    let is_used = |client: &&Client<Synod>| {
        let is_its = |act: &InterventionOf<Synod>| matches!(act, Intervention::Command { client: id, .. } if *id == client.id);
        cluster.workload().is_some() || client.issued > 0 || decree.moment.actions().any(is_its)
    };
    let used: Vec<&Client<Synod>> = cluster.clients().iter().filter(is_used).collect();
    let single = if used.len() > CLIENTS_MAX { CLIENTS_MAX - 1 } else { CLIENTS_MAX };
    let card = |client: &&Client<Synod>| {
        let status = match &client.outstanding {
            Some(outstanding) => {
                let Command::Propose { value } = &outstanding.command;
                Label::or(quoted(value), word!(lang, "waits", "等待"))
            }
            None => Label::default(),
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
