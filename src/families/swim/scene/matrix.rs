//! The belief matrix: each row is what one node believes, and each column is what is believed about one node.

use lamplight_protocol::NodeId;
use lamplight_scene::model::{Cell, Row, Table, Tone};
use lamplight_scene::names::Names;
use lamplight_scene::{Lang, say};
use lamplight_sim::{Address, Cluster};

use super::words;
use crate::protocol::{Belief, Options, State, Swim};

/// Cells have room for a word in clusters up to this size.
const WORDS_NODES_MAX: usize = 5;

fn tone(state: State) -> Tone {
    match state {
        State::Alive => Tone::Good,
        State::Suspect => Tone::Leader,
        State::Dead => Tone::Bad,
        State::Left => Tone::Absent,
    }
}

/// The state is always in the text too, so that color is not the only cue.
pub(super) fn mark(state: State) -> &'static str {
    match state {
        State::Alive => "✓",
        State::Suspect => "?",
        State::Dead => "✗",
        State::Left => "–",
    }
}

pub(super) fn text(belief: Belief, has_room: bool, lang: Lang) -> String {
    let state = if has_room && !belief.state.is_member() {
        words::state(belief.state, lang)
    } else {
        mark(belief.state)
    };
    if belief.incarnation == 0 { state.to_owned() } else { format!("{state} {}", belief.incarnation) }
}

pub(super) fn hint(id: NodeId, of: NodeId, belief: Belief, options: &Options, names: &dyn Names) -> String {
    let (lang, id, of) = (names.lang(), names.of(id), names.of(of));
    let entry = match options.detector.probes() {
        true => words::belief(belief, lang),
        false => words::state(belief.state, lang).to_owned(),
    };
    say!(lang, "{id} lists {of} as {entry}", "{id} 将 {of} 记为{entry}")
}

/// The φ that `id` has for `of` by its own clock, with one decimal.
pub(super) fn phi(cluster: &Cluster<Swim>, id: NodeId, of: NodeId) -> Option<String> {
    let clock_us = cluster.host(id)?.process_us(cluster.now_us());
    let tenths = ((cluster.node(id)?.phi(of, clock_us, &cluster.setup().options)? * 10.0) as u32).min(9_999);
    Some(format!("{}.{}", tenths / 10, tenths % 10))
}

/// A node's own entry is hollow. The heartbeat detectors have none.
fn cells(id: NodeId, node: Option<&Swim>, options: &Options, lang: Lang) -> Vec<Option<Cell>> {
    let view = node.map(Swim::view).unwrap_or_default();
    let cell = |(of, &belief): (NodeId, &Belief)| {
        let is_shown = if of == id { options.detector.probes() } else { node.is_some_and(Swim::is_active) };
        is_shown.then(|| Cell {
            text: text(belief, view.len() <= WORDS_NODES_MAX, lang),
            tone: tone(belief.state),
            settled: of != id,
            changed: false,
            hint: hint(id, of, belief, options, &lang),
        })
    };
    (0..).map(NodeId).zip(view).map(cell).collect()
}

fn columns(nodes: &[Option<Swim>]) -> Vec<String> {
    (0..).map(NodeId).take(nodes.len()).map(|node| node.to_string()).collect()
}

pub(super) fn table(nodes: &[Option<Swim>], options: &Options, lang: Lang) -> Table {
    let row = |(id, node): (NodeId, &Option<Swim>)| {
        let mut cells = cells(id, node.as_ref(), options, lang);
        cells.resize(nodes.len(), None);
        let address = Some(Address::Node(id));
        Row { name: id.to_string(), address, faint: node.is_none(), key: None, is_current: false, cells }
    };
    Table {
        title: say!(lang, "Membership", "成员列表"),
        chart: None,
        note: say!(
            lang,
            "each row is one node's list; numbers are incarnations",
            "每行是一个节点的列表；数字是 incarnation"
        ),
        columns: columns(nodes),
        rows: (0..).map(NodeId).zip(nodes).map(row).collect(),
    }
}
