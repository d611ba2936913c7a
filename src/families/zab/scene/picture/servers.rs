//! Each server's role, epochs, znodes and count toward a quorum.

use std::cmp::Reverse;

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Card, Content, Fill, Label, Peer, Slots, Tile};
use lamplight_scene::{Lang, say, word};
use lamplight_sim::Address;

use super::ensemble::Ensemble;
use super::histories;
use crate::protocol::{Phase, Question, Server, State};
use crate::scene::znodes::{shorten, znode_hint};

/// With more znodes, the last tile counts the rest.
const ZNODE_TILES: usize = 3;

pub(super) fn card(ensemble: &Ensemble<'_>, id: NodeId, is_wide: bool) -> Block {
    let (role, tone) = role(ensemble, id);
    let moment = ensemble.moment;
    let mut log = histories::slots(ensemble, id, is_wide);
    if moment.shows("epochs") {
        log = log.titled(epochs(ensemble, id).unwrap_or_default());
    } else if moment.is_chosen("epochs") {
        log = log.titled("");
    }
    Card::new([Address::Node(id)], id.to_string())
        .status(role, tone)
        .with(moment.part("log", log.block()))
        .with(state(ensemble, Some(id)))
        .block()
}

/// What a server has only in memory. Without a running server, it is blank but keeps its height.
pub(super) fn state(ensemble: &Ensemble<'_>, id: Option<NodeId>) -> Block {
    let znodes = id.and_then(|id| znodes(ensemble.running(id)?, ensemble.lang)).unwrap_or_default();
    let quorum = id.and_then(|id| quorum(ensemble, id)).unwrap_or_else(|| Slots::default().titled(""));
    let znodes = ensemble.moment.part("znodes", znodes.block());
    let quorum = ensemble.moment.part("quorum", quorum.block().secondary());
    Block::wrap(110, vec![znodes, quorum]).gaps(12, 4)
}

pub(super) fn peers(ensemble: &Ensemble<'_>) -> Vec<Peer> {
    let peer = |id: NodeId| {
        let (role, tone) = role(ensemble, id);
        // Replaying the disks of many crashed servers would be slow.
        let epoch = ensemble
            .running(id)
            .filter(|_| ensemble.moment.shows("epochs"))
            .map(|it| say!(ensemble.lang, "epoch {}", "纪元 {}", it.current_epoch()));
        Peer {
            address: Address::Node(id),
            name: Label::of_address(id),
            role: role.into(),
            detail: Label::or(epoch.unwrap_or_default(), ""),
            tone,
            tag: Label::default(),
            tag_tone: Tone::Plain,
        }
    };
    (0..ensemble.size()).map(NodeId).map(peer).collect()
}

fn role(ensemble: &Ensemble<'_>, id: NodeId) -> (&'static str, Tone) {
    let lang = ensemble.lang;
    let Some(server) = ensemble.running(id) else { return ("", Tone::Absent) };
    match (server.state(), server.phase()) {
        (None, _) => (word!(lang, "excluded", "已停用"), Tone::Bad),
        (Some(State::Looking), _) => (word!(lang, "electing", "选举中"), Tone::Contender),
        _ if ensemble.is_deposed(server) => (word!(lang, "old leader", "旧领导者"), Tone::Leader),
        (Some(State::Leading), Some(Phase::Broadcast)) => (word!(lang, "leader", "领导者"), Tone::Leader),
        (Some(State::Leading), _) => (word!(lang, "elected", "已当选"), Tone::Leader),
        (_, Some(Phase::Broadcast)) => (word!(lang, "follower", "跟随者"), Tone::Member),
        (_, Some(Phase::Discovery)) => (word!(lang, "joining", "加入中"), Tone::Member),
        _ => (word!(lang, "syncing", "同步中"), Tone::Member),
    }
}

fn epochs(ensemble: &Ensemble<'_>, id: NodeId) -> Option<Label> {
    let lang = ensemble.lang;
    let server = ensemble.server(id).filter(|server| server.state().is_some())?;
    let current = say!(lang, "epoch {}", "纪元 {}", server.current_epoch());
    Some(if server.accepted_epoch() > server.current_epoch() {
        let promised = say!(lang, "promised {}", "已承诺 {}", server.accepted_epoch());
        Label::or(format!("{current} · {promised}"), promised)
    } else if ensemble.is_up(id) && ensemble.moment.cluster.host(id)?.disk.has_unsynced() {
        Label::or(format!("{current} · fsync"), current)
    } else {
        current.into()
    })
}

/// The watched znodes and the most recently written ones, in the order of their creation.
fn znodes(server: &Server, lang: Lang) -> Option<Slots> {
    let is_watched = |path: &str| server.watches().any(|(_, watch)| *watch.path == *path);
    let mut znodes: Vec<_> = server.tree()?.znodes().filter(|(path, _)| &***path != "/").collect();
    let count = znodes.len();
    if count > ZNODE_TILES {
        znodes.sort_by_key(|(path, znode)| Reverse((is_watched(path), znode.stat.mzxid)));
        znodes.truncate(ZNODE_TILES - 1);
    }
    znodes.sort_by_key(|(_, znode)| znode.stat.czxid);
    let tiles = znodes.iter().map(|(path, znode)| {
        let text = Label::or(assignment(path, &znode.data), &***path);
        let hint = znode_hint(path, znode, lang);
        if is_watched(path) {
            Tile::new(text, Fill::Solid, Tone::Member).hint(say!(lang, "{hint}, watched", "{hint}，设有监视"))
        } else {
            Tile::new(text, Fill::Filled, Tone::Plain).hint(hint)
        }
    });
    let more = count - znodes.len();
    let more = (more > 0).then(|| Tile::new(format!("+{more}"), Fill::Bare, Tone::Plain));
    Some(Slots::new(96, tiles.chain(more).map(|tile| Content::Tile(tile).into())))
}

/// `/a=1`, or only the path if the znode has no data.
pub(super) fn assignment(path: &str, data: &str) -> String {
    if data.is_empty() { shorten(path) } else { format!("{}={}", shorten(path), shorten(data)) }
}

fn quorum(ensemble: &Ensemble<'_>, id: NodeId) -> Option<Slots> {
    let lang = ensemble.lang;
    let (question, supporters) = ensemble.running(id)?.tally(id)?;
    let (title, tone) = match question {
        Question::Leader(leader) => (
            ensemble.moment.label(|names| say!(lang, "for {}", "投给 {}", names.of(leader))),
            Tone::Contender,
        ),
        Question::Epoch => (word!(lang, "promises", "承诺").into(), Tone::Contender),
        Question::History => (word!(lang, "synced", "已同步").into(), Tone::Good),
        Question::Proposal(zxid) => (format!("ACK {zxid}").into(), Tone::Good),
    };
    let name = |id: NodeId| ensemble.moment.name_or(id, Label::or(id.to_string(), ""));
    let tiles = supporters.iter().map(|id| Content::Tile(Tile::new(name(id), Fill::Solid, tone)));
    let slots = tiles.chain(std::iter::repeat(Content::Empty)).take(ensemble.size().into());
    let threshold = (ensemble.moment.options().quorum() as u16, word!(lang, "quorum", "过半").into());
    Some(Slots { threshold: Some(threshold), ..Slots::new(28, slots.map(Into::into)).titled(title) })
}
