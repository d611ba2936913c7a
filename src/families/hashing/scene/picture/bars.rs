//! The two panels. The first counts what the servers have on disk, and the second what another algorithm would give them.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::circle::ratio_text;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::key_ring::{Bar, Bars};
use lamplight_scene::picture::{Block, Label, Part};
use lamplight_scene::{Lang, say, word};

use super::assignment::{Assignment, virtual_nodes};
use super::spread::{Focus, Spread};
use super::{inputs, ring};
use crate::protocol::Algorithm;
use crate::protocol::store::Options;
use crate::scene::tables::algorithm_text;

/// `compared` has the options of the second panel, and `other` its assignment if that algorithm can place the members.
pub(super) fn panels(
    spread: &Spread<'_>,
    compared: Option<&Options>,
    other: Option<&Assignment>,
) -> Vec<Block> {
    let moment = spread.moment;
    let mut panels = vec![panel(spread, &spread.own.options, Some((&spread.own, &spread.holders)))];
    if let Some(options) = compared {
        let planned = Vec::from_iter(other.iter().flat_map(|it| &it.keys).map(|key| key.after));
        let list = moment.shows("controls").then(|| inputs::comparison(spread, options.algorithm));
        panels.push(Bars { list, has_servers: false, ..panel(spread, options, other.zip(Some(&planned))) });
    }
    // Room for the longest bar before or after the change, and for twice the mean, keeps the scale still.
    let assignments = || [Some(&*spread.own), other].into_iter().flatten();
    let longest =
        assignments().flat_map(|it| [loads(spread, it, true), loads(spread, it, false)]).flatten().max();
    let twice_the_mean = 2 * spread.own.copies() / u32::from(spread.own.change.after.len().max(1));
    let scale = longest.unwrap_or(0).max(twice_the_mean);
    panels.into_iter().map(|panel| Part::Bars(Bars { scale, ..panel }).into()).collect()
}

fn loads(spread: &Spread<'_>, assignment: &Assignment, is_after: bool) -> Vec<u32> {
    let mut loads = vec![0; spread.moment.cluster.nodes().len()];
    for node in assignment.keys.iter().flat_map(|key| if is_after { key.after } else { key.before }.iter()) {
        loads.get_mut(node.index()).into_iter().for_each(|load| *load += 1);
    }
    loads
}

fn panel(spread: &Spread<'_>, options: &Options, contents: Option<(&Assignment, &Vec<NodeSet>)>) -> Bars {
    let (moment, members) = (spread.moment, spread.own.change.after);
    let bar = |node: NodeId| Bar { is_member: members.contains(node), ..Bar::default() };
    let has_servers = moment.cluster.setup().nodes > ring::SERVERS_MAX;
    let last = if has_servers { moment.node_ids().next_back() } else { spread.drawn().iter().last() };
    let mut bars = Vec::from_iter(moment.node_ids().take_while(|node| Some(*node) <= last).map(bar));
    // An old replica keeps serving its copies until the whole change is complete.
    let is_leaving = !spread.has_arrived();
    for (key, holders) in contents.into_iter().flat_map(|(it, holders)| it.keys.iter().zip(holders)) {
        for node in key.before.union(key.after).iter() {
            let Some(bar) = bars.get_mut(node.index()) else { continue };
            match (key.before.contains(node), key.after.contains(node), holders.contains(node)) {
                (true, true, true) => bar.kept += 1,
                (false, _, true) => bar.moved += 1,
                (_, false, true) => bar.moved += u32::from(is_leaving),
                (_, true, false) => bar.awaited += 1,
                (_, false, false) => {}
            }
        }
    }
    let impossible =
        (Label::default(), word!(moment.lang, "cannot place these", "无法放置").into(), Tone::Plain);
    let (figure, figure_note, figure_tone) = contents.map_or(impossible, |(it, _)| figure(spread, it));
    let shows_figure = moment.shows("summary");
    Bars {
        title: title(spread, options),
        list: None,
        figure: if shows_figure { figure } else { Label::default() },
        figure_note: if shows_figure { figure_note } else { Label::default() },
        figure_tone,
        bars,
        scale: 0,
        mean: contents.filter(|_| moment.shows("mean")).map(|(it, _)| (it.copies(), members.len())),
        has_servers,
    }
}

/// What a sentence calls an algorithm.
pub(super) fn name(algorithm: Algorithm, lang: Lang) -> &'static str {
    match algorithm {
        Algorithm::Modulo => word!(lang, "Mod N", "取模"),
        Algorithm::Ring => word!(lang, "The ring", "哈希环"),
        other => algorithm_text(other, lang),
    }
}

fn title(spread: &Spread<'_>, options: &Options) -> Label {
    let (moment, lang) = (spread.moment, spread.moment.lang);
    let name = match options.algorithm {
        Algorithm::Modulo => {
            say!(lang, "Hash mod {}", "哈希 mod {}", spread.own.change.after.len())
        }
        Algorithm::KetamaLibmemcached => "libmemcached".to_owned(),
        other => algorithm_text(other, lang).to_owned(),
    };
    let mut forms = vec![name.clone()];
    let count = virtual_nodes(options).filter(|_| moment.shows("virtual-nodes"));
    let has_inputs = moment.shows("controls");
    forms.extend(
        count
            .filter(|_| !has_inputs)
            .map(|count| say!(lang, "{name}, virtual nodes: {count}", "{name}，虚拟节点：{count}")),
    );
    if moment.shows("scale") && options.replicas > 1 {
        forms.push(say!(lang, "{}, counting copies", "{}，按副本计", forms.last().unwrap_or(&name)));
    }
    forms.reverse();
    Label::of_forms(forms)
}

/// The number that answers the focus, and its meaning.
fn figure(spread: &Spread<'_>, assignment: &Assignment) -> (Label, Label, Tone) {
    let (moment, lang) = (spread.moment, spread.moment.lang);
    match spread.focus {
        Focus::Key { name, .. } => {
            let Some(primary) = assignment.placement.node_for_key(name.as_bytes()) else {
                return (Label::default(), Label::default(), Tone::Plain);
            };
            let members = assignment.change.after;
            let rule = match assignment.options.algorithm {
                _ if !assignment.ranges.is_empty() => say!(lang, "next clockwise", "顺时针第一个"),
                Algorithm::Modulo => {
                    say!(
                        lang,
                        "remainder {}",
                        "余数 {}",
                        members.iter().take_while(|it| *it != primary).count()
                    )
                }
                _ => String::new(),
            };
            (moment.name(primary), rule.into(), Tone::Owner(primary.0))
        }
        Focus::Change => {
            let tone = if assignment.moves_needlessly() { Tone::Bad } else { Tone::Plain };
            let copies = assignment.copies();
            let note = Label::or(
                say!(lang, "of {copies} move", "个迁移（共 {copies}）"),
                word!(lang, "move", "个迁移"),
            );
            (assignment.moved().to_string().into(), note, tone)
        }
        Focus::Balance => {
            let Some((_, peak)) = assignment.fullest() else {
                return (Label::default(), Label::default(), Tone::Plain);
            };
            let (copies, members) = (assignment.copies(), assignment.change.after.len());
            // With weights, the servers are meant to differ.
            let is_uneven =
                assignment.options.weights.is_empty() && 2 * peak * u32::from(members) > 3 * copies;
            let ratio = ratio_text(peak as usize, copies as usize, members.into());
            let note = Label::or(word!(lang, "peak to mean", "峰均比"), word!(lang, "mean", "均值"));
            (format!("{ratio}×").into(), note, if is_uneven { Tone::Bad } else { Tone::Plain })
        }
    }
}
