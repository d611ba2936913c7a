//! The headline and its explanation: what is chosen, what is in the way, and why the proposer uses the value that it does.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::model::Tone;
use lamplight_scene::names::sentence;
use lamplight_scene::{say, situation};

use super::Decree;
use crate::protocol::synod::{Phase, Proposal};
use crate::scene::picture::{cited, duel_note, quorum_note, quoted};
use crate::scene::situation::some;
use crate::scene::synod::situation::all_stuck;

pub(super) fn headline(decree: &Decree) -> (String, Tone) {
    let lang = decree.lang;
    if let Some(loss) = situation::headline(decree.moment) {
        return loss;
    }
    let Some(chosen) = decree.chosen else {
        if let Some(stuck) = all_stuck(decree.moment) {
            let text = sentence(decree.moment.names(), &|names| {
                let (ids, is) = (some(stuck, names), if stuck.len() == 1 { "is" } else { "are" });
                say!(lang, "No value is chosen, and {ids} {is} stuck.", "尚未选定任何值，{ids} 卡住了。")
            });
            return (text, Tone::Bad);
        }
        let holders = |proposal| {
            let states = decree.acceptors.iter().filter_map(|id| decree.moment.state(id));
            states.filter(|node| node.acceptor().accepted.as_ref() == Some(proposal)).count()
        };
        let looks_chosen = decree.votes().any(|(it, _)| holders(it) >= usize::from(decree.quorums.phase_2));
        let text = if looks_chosen && decree.acceptors.iter().any(|id| decree.is_saving(id)) {
            say!(lang, "No value is chosen until enough votes are saved.", "足够多的投票落盘后，值才算选定。")
        } else if rivals(decree).len() > 1 {
            say!(lang, "Proposers compete, and no value is chosen yet.", "提议者相互竞争，尚未选定任何值。")
        } else {
            say!(lang, "No value is chosen yet.", "尚未选定任何值。")
        };
        return (text, Tone::Plain);
    };
    let value = cited(&chosen.value);
    let adopter = decree.moment.node_ids().find_map(|id| {
        let proposer = decree.moment.cluster.node(id)?.proposer();
        let Phase::Proposing { proposal, .. } = &proposer.phase else { return None };
        Some((
            id,
            proposer
                .wish
                .as_deref()
                .filter(|wish| proposal.value == chosen.value && *wish != &*chosen.value)?,
        ))
    });
    if let Some((id, wish)) = adopter {
        let text = sentence(decree.moment.names(), &|names| {
            let (id, wish) = (names.of(id), cited(wish));
            say!(
                lang,
                "{id} wanted {wish}, but must propose {value}.",
                "{id} 想要{wish}，却必须提议{value}。"
            )
        });
        return (text, Tone::Good);
    }
    let mut running = decree.moment.cluster.nodes().iter().flatten();
    let text = match running.any(|node| node.chosen().is_some_and(|learned| learned.value == chosen.value)) {
        true => say!(lang, "{value} is chosen.", "{value}已被选定。"),
        false if decree.moment.cluster.nodes().iter().all(Option::is_some) => {
            say!(lang, "{value} is chosen, but no node knows it yet.", "{value}已被选定，但还没有节点知道。")
        }
        false => say!(
            lang,
            "{value} is chosen, but no running node knows it.",
            "{value}已被选定，但运行中的节点都不知道。"
        ),
    };
    (text, Tone::Good)
}

fn rivals(decree: &Decree) -> NodeSet {
    let is_busy = |id: &NodeId| decree.moment.cluster.node(*id).is_some_and(|node| node.proposer().is_busy());
    decree.moment.node_ids().filter(is_busy).collect()
}

pub(super) fn cause(decree: &Decree) -> String {
    let (moment, lang) = (decree.moment, decree.lang);
    if let Some((id, ballot)) = decree.acceptors.iter().find_map(|id| Some((id, decree.forgotten(id)?))) {
        let (id, ballot) = (moment.names().of(id), decree.name(ballot));
        return say!(
            lang,
            "{id} no longer refuses ballots below {ballot}, which endangers agreement.",
            "{id} 不再拒绝低于 {ballot} 的提案，可能破坏一致性。"
        );
    }
    let rivals = rivals(decree);
    if decree.chosen.is_none() && rivals.len() > 1 {
        return duel_note(rivals, moment.options().back_off, moment.names());
    }
    quorum_note(decree.quorums, decree.acceptors.len(), lang)
}

/// Why the highest ballot carries its value.
pub(super) fn adoption(decree: &Decree) -> String {
    let lang = decree.lang;
    let Some(ballot) = decree.highest() else { return String::new() };
    if let Some(proposal) = decree.proposal(ballot) {
        return proposed(decree, proposal);
    }
    let proposer = decree.moment.names().of(ballot.node);
    match decree.moment.cluster.node(ballot.node).map(|node| &node.proposer().phase) {
        Some(Phase::Preparing { highest: Some(reported), .. }) => {
            let (value, from) = (quoted(&reported.value), decree.name(reported.ballot));
            say!(
                lang,
                "Highest report so far: {value} from {from}. {proposer} waits for a quorum, then adopts the highest.",
                "目前最高的报告是 {from} 的 {value}。{proposer} 凑齐承诺后沿用最高者。"
            )
        }
        Some(Phase::Preparing { .. } | Phase::Recording { .. }) => say!(
            lang,
            "{proposer} may propose its own value only if no promise reports an accepted one.",
            "只有当承诺都没有报告已接受的值时，{proposer} 才能提议自己的值。"
        ),
        _ => String::new(),
    }
}

fn proposed(decree: &Decree, proposal: &Proposal) -> String {
    let lang = decree.lang;
    let (proposer, value) = (decree.moment.names().of(proposal.ballot.node), quoted(&proposal.value));
    let is_lower = |other: &Proposal| other.ballot < proposal.ballot;
    if let Some(chosen) = decree.chosen.filter(|chosen| is_lower(chosen) && chosen.value != proposal.value) {
        let (other, ballot) = (quoted(&chosen.value), decree.name(chosen.ballot));
        return say!(
            lang,
            "{proposer} proposed {value}, although the lower ballot {ballot} has chosen {other}.",
            "{proposer} 提议了 {value}，但更低的编号 {ballot} 已选定 {other}。"
        );
    }
    let accepted =
        || decree.votes().filter(|(other, by)| is_lower(other) && !by.is_empty()).map(|(other, _)| other);
    if let Some(from) =
        accepted().filter(|other| other.value == proposal.value).last().map(|it| decree.name(it.ballot))
    {
        return say!(
            lang,
            "{proposer} proposed {value} again, as in {from}: it must adopt the value of the highest ballot reported.",
            "{proposer} 再次提议 {from} 的值 {value}：提议者必须沿用承诺所报告的编号最高的值。"
        );
    }
    // With this rule broken, the state does not tell whether a promise reported a value.
    if decree.moment.options().break_rules.ignore_accepted_value && accepted().next().is_some() {
        return say!(
            lang,
            "{proposer} proposed its own value, {value}. It ignores what promises report.",
            "{proposer} 提议了自己的值 {value}。它不理会承诺报告的值。"
        );
    }
    say!(
        lang,
        "The promises that {proposer} counted reported no value, so it proposed its own: {value}.",
        "{proposer} 计入的承诺都没有报告值，因此它提议了自己的值 {value}。"
    )
}
