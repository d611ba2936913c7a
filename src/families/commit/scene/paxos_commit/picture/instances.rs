//! What each acceptor holds in each instance, and what the instances have chosen.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{Fill, Label, Lane, Lanes, Text, Tile};
use lamplight_scene::{Lang, say, word};
use lamplight_sim::Address;

use super::{bank_status, is_split, name, title};
use crate::protocol::Duty;
use crate::protocol::paxos_commit::leader::Phase;
use crate::protocol::paxos_commit::monitor::Watch;
use crate::protocol::paxos_commit::{Message, PaxosCommit};
use crate::scene::causes::outcome_text;
use crate::scene::paxos_commit::messages::vote_name;
use crate::scene::picture::parts;

/// With more acceptors than this, a narrow table has no room for ballots.
const NARROW_BALLOTS_MAX: u16 = 3;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Form {
    /// Each acceptor is a card.
    Cards,
    Table,
    NarrowTable,
}

/// A no is not red, because an abort that everyone agrees on is a correct outcome.
fn vote_tone(is_prepared: bool) -> Tone {
    if is_prepared { Tone::Good } else { Tone::Plain }
}

pub(super) fn lanes(moment: &Moment<'_, PaxosCommit>, form: Form) -> Lanes {
    let (lang, quorum) = (moment.lang, moment.options().quorum());
    let acceptors = moment.options().acceptors(moment.cluster.setup().nodes);
    let watch = moment.cluster.monitor().focus();
    let is_narrow = form == Form::NarrowTable;
    let has_ballots = !is_narrow || acceptors.len() <= NARROW_BALLOTS_MAX;
    let per_instance = |tile: &dyn Fn(&Watch, NodeId) -> Option<Tile>| -> Vec<Option<Tile>> {
        watch.iter().flat_map(|watch| watch.txn.participants.iter().map(|site| tile(watch, site))).collect()
    };
    let nothing = || Some(Tile::new(word!(lang, "nothing", "无"), Fill::Bare, Tone::Plain));
    let mut rows = Vec::new();
    for id in acceptors.iter() {
        let tiles = per_instance(&|watch, site| vote(moment, watch, id, site, has_ballots).or_else(nothing));
        let (status, tone) = match form {
            Form::Cards => status(moment, watch, id),
            Form::Table => table_status(moment, watch, id),
            Form::NarrowTable => ("", Tone::Plain),
        };
        // A narrow row has no status, and would look alive without this note.
        let (note, note_tone) = match note(moment, watch, id) {
            _ if is_narrow && has_crashed(moment, id) => (say!(lang, "crashed", "已崩溃"), Tone::Bad),
            note => note,
        };
        let lane = Lane::new(Some(Address::Node(id)), name(moment, id), tiles);
        rows.push(lane.status(status, tone).note(Label::or(note, ""), note_tone));
    }
    let rule = say!(lang, "needs {quorum} of {} acceptors", "需要 {quorum} / {} 个接受者", acceptors.len());
    let rule = Label::or(rule, say!(lang, "needs {quorum}", "需要 {quorum} 个"));
    let chosen = per_instance(&|watch, site| {
        Some(match watch.chosen(site, quorum).next() {
            Some((_, is_prepared)) => Tile::new(vote_name(is_prepared), Fill::Solid, vote_tone(is_prepared)),
            None => {
                let count = say!(lang, "not yet: {} of {quorum}", "尚未：{} / {quorum}", watch.support(site));
                Tile::new(Label::or(count, word!(lang, "not yet", "尚未")), Fill::Bare, Tone::Plain)
            }
        })
    });
    let chosen = Lane::new(None, word!(lang, "chosen", "已选定"), chosen).note(rule, Tone::Plain);
    rows.push(Lane { rule_above: true, ..chosen });
    let header = |site| match name(moment, site) {
        bank if is_narrow => bank,
        bank => say!(lang, "{bank}'s vote", "{bank} 的票"),
    };
    let columns = match watch {
        Some(watch) => watch.txn.participants.iter().map(header).collect(),
        None => vec!["–".to_owned()],
    };
    Lanes {
        title: if form == Form::Cards { title(lang) } else { Label::default() },
        axis: Label::default(),
        columns,
        focus: Some(0),
        rows,
        machines: form == Form::Cards,
        name_width: if is_narrow { 82 } else { 120 },
        tile_width: if is_narrow { 66 } else { 92 },
        note_width: 150,
        lines: None,
    }
}

/// Which acceptors lead, are down or are cut off, for a table whose rows are too low to say so.
pub(super) fn statuses(moment: &Moment<'_, PaxosCommit>) -> Text {
    let (lang, watch) = (moment.lang, moment.cluster.monitor().focus());
    let acceptors = moment.options().acceptors(moment.cluster.setup().nodes);
    let all = acceptors.iter().map(|id| (id, table_status(moment, watch, id)));
    let unusual: Vec<_> = all.filter(|(_, (text, _))| !text.is_empty()).collect();
    let is_split = watch.is_some_and(|watch| is_split(moment, watch.txn.id));
    let texts: Vec<String> = unusual
        .iter()
        .map(|(id, (text, _))| say!(lang, "{}: {text}", "{}：{text}", name(moment, *id)))
        .collect();
    let separator = word!(lang, "; ", "；");
    let short = texts.first().map_or_else(String::new, |first| {
        say!(lang, "{first}, and {} more", "{first}，另有 {} 个", texts.len() - 1)
    });
    Text::new(Label::or(texts.join(separator), short)).tone(if is_split { Tone::Bad } else { Tone::Plain })
}

fn vote(
    moment: &Moment<'_, PaxosCommit>,
    watch: &Watch,
    id: NodeId,
    site: NodeId,
    has_ballot: bool,
) -> Option<Tile> {
    let instances = moment.state(id)?.acceptor.transactions.get(&watch.txn.id)?;
    let accepted = instances.vote_of(site)?;
    let (ballot, is_prepared) = (accepted.ballot, accepted.vote.is_prepared());
    let is_chosen =
        watch.chosen(site, moment.options().quorum()).any(|chosen| chosen == (ballot, is_prepared));
    if !instances.settled.contains(site) {
        let text = word!(moment.lang, "received, not saved", "已收到，尚未落盘");
        return Some(Tile::new(
            Label::or(text, word!(moment.lang, "unsaved", "未落盘")),
            Fill::Bare,
            Tone::Plain,
        ));
    }
    let (fill, tone) =
        if is_chosen { (Fill::Filled, vote_tone(is_prepared)) } else { (Fill::Outlined, Tone::Plain) };
    let tile = Tile::new(vote_name(is_prepared), fill, tone).hint(say!(
        moment.lang,
        "ballot {ballot}",
        "提案 {ballot}"
    ));
    Some(if has_ballot { tile.corner(ballot.round) } else { tile })
}

fn has_crashed(moment: &Moment<'_, PaxosCommit>, id: NodeId) -> bool {
    moment.cluster.node(id).is_none() && moment.cluster.host(id).is_some_and(|host| host.life > 0)
}

fn status(moment: &Moment<'_, PaxosCommit>, watch: Option<&Watch>, id: NodeId) -> (&'static str, Tone) {
    let lang = moment.lang;
    let Some(node) = moment.cluster.node(id) else {
        return if has_crashed(moment, id) {
            (word!(lang, "crashed", "已崩溃"), Tone::Bad)
        } else {
            ("", Tone::Plain)
        };
    };
    let led = watch.filter(|watch| {
        node.leader.open.contains_key(&watch.txn.id)
            || node.leader.last_decided.is_some_and(|(t, _)| t == watch.txn.id)
    });
    let conflicting = node.leader.last_decided.filter(|(t, _)| is_split(moment, *t));
    if let Some((_, outcome)) = conflicting {
        return parts::ended(outcome, true, lang);
    }
    match (node.duty, led) {
        (Duty::Out(_), _) => (word!(lang, "quarantined", "已停用"), Tone::Bad),
        (_, Some(watch)) if watch.leader == id => (word!(lang, "leader", "领导者"), Tone::Leader),
        (_, Some(_)) => (word!(lang, "new leader", "新领导者"), Tone::Leader),
        _ => ("", Tone::Plain),
    }
}

/// The layout tags a card that is cut off, but not a table's row.
fn table_status(moment: &Moment<'_, PaxosCommit>, watch: Option<&Watch>, id: NodeId) -> (&'static str, Tone) {
    let (lang, network) = (moment.lang, moment.cluster.network());
    let reaches = |other| other != id && network.is_open(Address::Node(id), Address::Node(other));
    let is_cut_off = !network.is_whole() && !moment.node_ids().any(reaches);
    match status(moment, watch, id) {
        ("", tone) if is_cut_off => (word!(lang, "cut off", "已隔离"), tone),
        (_, Tone::Leader) if is_cut_off => (word!(lang, "leads, cut off", "领导者，已隔离"), Tone::Leader),
        status => status,
    }
}

fn phase_text(phase: &Phase, round: u32, lang: Lang) -> String {
    match phase {
        Phase::Executing(_) | Phase::Voting => say!(lang, "leads, and waits for votes", "领导中，等待投票"),
        Phase::Promising { .. } => {
            say!(lang, "leads: starts ballot {round}", "领导中，发起提案 {round}")
        }
        Phase::Proposing(_) => {
            say!(lang, "leads: proposes in ballot {round}", "领导中，在提案 {round} 中提议")
        }
        Phase::BackingOff => say!(lang, "lost to a higher ballot", "被更高的提案抢占"),
    }
}

fn note(moment: &Moment<'_, PaxosCommit>, watch: Option<&Watch>, id: NodeId) -> (String, Tone) {
    let lang = moment.lang;
    let Some((watch, node)) = watch.zip(moment.cluster.node(id)) else {
        let was_first = watch.is_some_and(|watch| watch.leader == id);
        return (
            if was_first {
                say!(lang, "was the first leader", "曾是最初的领导者")
            } else {
                String::new()
            },
            Tone::Plain,
        );
    };
    let t = watch.txn.id;
    if let Some(lead) = node.leader.open.get(&t) {
        return (phase_text(&lead.phase, lead.ballot.round, lang), Tone::Plain);
    }
    if let Some((_, outcome)) = node.leader.last_decided.filter(|(other, _)| *other == t) {
        return (
            say!(lang, "as leader, decided to {}", "作为领导者决定{}", outcome_text(outcome, lang)),
            parts::ended(outcome, is_split(moment, t), lang).1,
        );
    }
    if watch.txn.participants.contains(id) {
        let (status, tone) = bank_status(moment, node);
        return (say!(lang, "also a bank: {}", "兼作银行：{}", status.text), tone);
    }
    // A vote in the promised ballot shows the promise already.
    let promised = node.acceptor.transactions.get(&t).filter(|instances| {
        instances.promised.round > 0 && instances.votes.iter().all(|vote| vote.ballot != instances.promised)
    });
    let note = promised.map(|instances| {
        say!(lang, "will refuse ballots below {}", "将拒绝低于 {} 的提案", instances.promised.round)
    });
    (note.or_else(|| incoming_votes(moment, watch, id)).unwrap_or_default(), Tone::Plain)
}

/// Arrows end at the edge of the table, so they do not show which acceptor a vote is for.
fn incoming_votes(moment: &Moment<'_, PaxosCommit>, watch: &Watch, id: NodeId) -> Option<String> {
    let votes = moment.in_flight().filter(|&(from, to, message)| {
        to == id
            && matches!(message, Message::Phase2a { .. })
            && watch.txn.participants.contains(from)
            && moment.cluster.network().is_open(Address::Node(from), Address::Node(to))
    });
    let count = votes.count();
    (count > 0).then(|| say!(moment.lang, "votes on the way: {count}", "{count} 张票在途"))
}
