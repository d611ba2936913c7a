//! Which nodes hold which versions of a key.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{Block, Fill, Label, Lane, Lanes, Tile};
use lamplight_scene::{Lang, say, word};

use crate::protocol::store::{Held, Place, Ring, Server, Siblings, Version};

/// About this many characters fit above a column of the table.
const HEADER_CHARS_MAX: usize = 6;

pub(super) struct Copies<'a> {
    /// The preference list.
    pub replicas: Vec<NodeId>,
    /// The versions that no other version supersedes.
    pub latest: Siblings,
    held: Vec<(NodeId, &'a Held)>,
}

impl<'a> Copies<'a> {
    /// A crashed node's disk is read only if the node is one of `drawn`, because that is slow.
    pub(super) fn new(moment: &'a Moment<'_, Server>, ring: &Ring, place: &Place, drawn: &[NodeId]) -> Self {
        let held = |id| {
            let node = if drawn.contains(&id) { moment.state(id) } else { moment.cluster.node(id) };
            Some((id, node?.held(place).filter(|held| !held.siblings.is_empty())?))
        };
        let held: Vec<_> = moment.node_ids().filter_map(held).collect();
        let latest = held.iter().fold(Siblings::default(), |all, (_, held)| all.merge(&held.siblings));
        Copies { replicas: ring.owners(place, moment.options()), latest, held }
    }

    pub(super) fn on(&self, node: NodeId) -> Option<&'a Held> {
        self.held.iter().find(|(other, _)| *other == node).map(|(_, held)| *held)
    }

    /// Whether a node lacks one of the latest versions.
    pub(super) fn is_behind(&self, node: NodeId) -> bool {
        self.latest
            .iter()
            .any(|version| self.on(node).is_none_or(|held| !held.siblings.include(&version.dot)))
    }

    /// Whether a node holds a superseded version. Lacking a sibling does not make its own version stale.
    pub(super) fn is_stale(&self, node: NodeId) -> bool {
        self.on(node).is_some_and(|held| held.siblings.iter().any(|it| self.version_tone(it) == Tone::Bad))
    }

    pub(super) fn version_tone(&self, version: &Version) -> Tone {
        if self.latest.iter().any(|other| other.dot == version.dot) { Tone::Member } else { Tone::Bad }
    }

    /// The superseded versions that some node still holds, each once.
    pub(super) fn stale(&self) -> Vec<&'a Version> {
        let mut stale: Vec<&Version> = Vec::new();
        for version in self.held.iter().flat_map(|(_, held)| held.siblings.iter()) {
            if self.latest.iter().chain(stale.iter().copied()).all(|other| other.dot != version.dot) {
                stale.push(version);
            }
        }
        stale
    }

    /// Each fallback node with the replica that it keeps the key for.
    pub(super) fn hints(&self) -> impl Iterator<Item = (NodeId, NodeId)> {
        self.held.iter().flat_map(|(node, held)| held.hints.iter().map(|replica| (*node, *replica)))
    }

    pub(super) fn tone(&self, node: NodeId) -> Tone {
        match self.on(node) {
            Some(held) if !held.hints.is_empty() => Tone::Contender,
            _ if self.is_stale(node) => Tone::Bad,
            _ => Tone::Member,
        }
    }
}

pub(super) fn value(version: &Version, lang: Lang) -> &str {
    if version.is_deleted { word!(lang, "deleted", "已删除") } else { &version.value }
}

/// A row for each key, and a column for each node.
pub(super) fn table(moment: &Moment<'_, Server>, ring: &Ring, keys: &[Place], nodes: &[NodeId]) -> Block {
    let lang = moment.lang;
    let row = |place: &Place| {
        let copies = Copies::new(moment, ring, place, nodes);
        let tile = |&node: &NodeId| {
            let text: Label = match copies.on(node) {
                Some(Held { hints, .. }) if !hints.is_empty() => {
                    let replica = hints.first()?;
                    moment.label(|names| say!(lang, "for {}", "替 {}", names.of(*replica)))
                }
                Some(_) if copies.is_stale(node) => word!(lang, "stale", "过时").into(),
                Some(held) if copies.is_behind(node) => {
                    format!("{}/{}", held.siblings.len(), copies.latest.len()).into()
                }
                Some(_) => "✓".into(),
                None if !copies.replicas.contains(&node) => return None,
                None if copies.latest.is_empty() => return None,
                None => {
                    return Some(Tile::new(
                        Label::or(word!(lang, "missing", "缺失"), word!(lang, "none", "缺失")),
                        Fill::Outlined,
                        Tone::Bad,
                    ));
                }
            };
            Some(Tile::new(text, Fill::Filled, copies.tone(node)))
        };
        Lane::new(None, &*place.key, nodes.iter().map(tile).collect())
    };
    Lanes {
        title: word!(lang, "Copies", "副本").into(),
        columns: nodes.iter().map(|id| moment.brief_name(*id, HEADER_CHARS_MAX, id.to_string())).collect(),
        focus: Some(0),
        rows: keys.iter().map(row).collect(),
        name_width: 62,
        tile_width: 42,
        ..Lanes::default()
    }
    .block()
}
