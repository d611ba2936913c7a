//! The matrix of who believes what. Each column ends in the truth about its node.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Fill, Label, Lane, Lanes, Tile};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use super::{Group, Subject, Truth};
use crate::protocol::State;
use crate::scene::{matrix, words};

/// About this many characters fit above a column.
const HEADER_CHARS_MAX: usize = 6;

pub(super) fn matrix(group: &Group, rows_max: u16) -> Lanes {
    let lang = group.lang;
    let nodes = group.cluster.setup().nodes;
    let shown = NodeSet::all(if nodes <= rows_max { nodes } else { rows_max - 1 });
    let mut rows: Vec<Lane> = shown.iter().map(|id| row(group, id)).collect();
    let rest = NodeSet::all(nodes).without(shown);
    rows.extend((!rest.is_empty()).then(|| summary(group, rest)));
    let truth = |it: &Subject| {
        let text = match it.truth {
            Truth::Up => matrix::mark(State::Alive).into(),
            Truth::Down => matrix::mark(State::Dead).into(),
            other => Label::or(other.text(lang), "~"),
        };
        Some(Tile::new(text, Fill::Solid, it.truth.tone()).hint(it.truth.text(lang)))
    };
    let truths = group.subjects.iter().map(truth).collect();
    rows.push(Lane { rule_above: true, ..Lane::new(None, word!(lang, "truth", "实际"), truths) });
    let header = |it: &Subject| group.moment.brief_name(it.id, HEADER_CHARS_MAX, it.id.to_string());
    Lanes {
        columns: group.subjects.iter().map(header).collect(),
        focus: Some(group.focus().map_or(0, |subject| subject.id.0)),
        rows,
        name_width: if nodes <= 5 { 62 } else { 70 },
        tile_width: 46,
        ..Lanes::default()
    }
}

fn row(group: &Group, id: NodeId) -> Lane {
    let name = group.moment.label(|names| {
        let name = names.of(id);
        Label::or(say!(group.lang, "{name} sees", "{name} 认为"), name)
    });
    Lane::new(Some(Address::Node(id)), name, group.subjects.iter().map(|of| tile(group, id, of)).collect())
}

/// How a belief compares with the truth.
fn style(state: State, truth: Truth) -> (Fill, Tone) {
    match (state, truth.is_gone()) {
        (State::Suspect, _) => (Fill::Filled, Tone::Leader),
        (State::Alive, false) => (Fill::Filled, Tone::Good),
        (State::Dead | State::Left, true) => (Fill::Filled, Tone::Absent),
        (State::Dead, false) if truth == Truth::Up => (Fill::Solid, Tone::Bad),
        // As in the count of false positives, a slow or paused node is not healthy.
        (State::Dead, false) if truth != Truth::Starting => (Fill::Filled, Tone::Absent),
        _ => (Fill::Outlined, Tone::Bad),
    }
}

fn tile(group: &Group, id: NodeId, subject: &Subject) -> Option<Tile> {
    let of = subject.id;
    let node = group.cluster.node(id).filter(|_| group.observers.contains(id) && of != id)?;
    let belief = *node.view().get(of.index())?;
    let phi = matrix::phi(group.cluster, id, of).filter(|_| belief.state == State::Alive);
    let text = phi.unwrap_or_else(|| {
        if group.shows_incarnations {
            matrix::text(belief, false, group.lang)
        } else {
            matrix::mark(belief.state).to_owned()
        }
    });
    let (fill, tone) = style(belief.state, subject.truth);
    let hint = matrix::hint(id, of, belief, group.options, group.moment.names());
    Some(Tile::new(Label::or(text, matrix::mark(belief.state)), fill, tone).hint(hint))
}

/// For each column, counts the gravest belief among the nodes that have no row of their own.
fn summary(group: &Group, rest: NodeSet) -> Lane {
    let lang = group.lang;
    let tile = |it: &Subject| {
        let beliefs =
            [(State::Dead, it.dead_for), (State::Suspect, it.suspected_by), (State::Alive, it.alive_for)];
        let counts = beliefs.map(|(state, by)| (state, by.len() - by.without(rest).len()));
        let (state, count) = counts.into_iter().find(|(_, count)| *count > 0)?;
        let (fill, tone) = style(state, it.truth);
        let text = format!("{count} {}", matrix::mark(state));
        Some(Tile::new(text, fill, tone).hint(format!("{count} {}", words::state(state, lang))))
    };
    let name = Label::or(say!(lang, "{} more", "另外 {} 个", rest.len()), format!("+{}", rest.len()));
    Lane::new(None, name, group.subjects.iter().map(tile).collect())
}
