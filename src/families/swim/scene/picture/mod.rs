//! The picture of failure detection: the peers with their probes, and every node's beliefs above the truth.

mod beliefs;
mod notes;
mod peers;

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{Block, Fill, Label, Lanes, Part, Picture, Symbol, Text};
use lamplight_scene::{Lang, word};
use lamplight_sim::Cluster;

use crate::protocol::{Detector, Options, State, Swim};

/// The most rows of beliefs, including the row that summarizes the others.
const WIDE_ROWS: u16 = 8;
const NARROW_ROWS: u16 = 5;

/// What a node really does.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Truth {
    Up,
    Slow,
    Paused,
    Starting,
    Left,
    Down,
}

impl Truth {
    fn is_gone(self) -> bool {
        matches!(self, Truth::Left | Truth::Down)
    }

    fn text(self, lang: Lang) -> &'static str {
        match self {
            Truth::Up => word!(lang, "up", "运行中"),
            Truth::Slow => word!(lang, "slow", "缓慢"),
            Truth::Paused => word!(lang, "paused", "已暂停"),
            Truth::Starting => word!(lang, "joining", "加入中"),
            Truth::Left => word!(lang, "left", "已退出"),
            Truth::Down => word!(lang, "crashed", "已崩溃"),
        }
    }

    fn tone(self) -> Tone {
        match self {
            Truth::Up => Tone::Good,
            Truth::Slow | Truth::Paused => Tone::Contender,
            Truth::Starting | Truth::Left | Truth::Down => Tone::Absent,
        }
    }
}

/// A node's real state, and what the other members believe about it.
struct Subject {
    id: NodeId,
    truth: Truth,
    alive_for: NodeSet,
    suspected_by: NodeSet,
    dead_for: NodeSet,
}

/// The facts that several parts of the picture need.
struct Group<'a> {
    cluster: &'a Cluster<Swim>,
    options: &'a Options,
    lang: Lang,
    /// The nodes that keep a list now.
    observers: NodeSet,
    subjects: Vec<Subject>,
}

impl<'a> Group<'a> {
    fn of(moment: &'a Moment<'a, Swim>) -> Group<'a> {
        let cluster = moment.cluster;
        let observers: NodeSet =
            moment.node_ids().filter(|id| cluster.node(*id).is_some_and(Swim::is_active)).collect();
        let subject = |id: NodeId| {
            let none = NodeSet::EMPTY;
            Subject { id, truth: truth(cluster, id), alive_for: none, suspected_by: none, dead_for: none }
        };
        let mut subjects: Vec<Subject> = moment.node_ids().map(subject).collect();
        for observer in observers.iter() {
            let view = cluster.node(observer).map(Swim::view).unwrap_or_default();
            for (subject, belief) in subjects.iter_mut().zip(view).filter(|(it, _)| it.id != observer) {
                match belief.state {
                    State::Alive => subject.alive_for.insert(observer),
                    State::Suspect => subject.suspected_by.insert(observer),
                    State::Dead => subject.dead_for.insert(observer),
                    State::Left => continue,
                };
            }
        }
        Group { cluster, options: moment.options(), lang: moment.lang, observers, subjects }
    }

    /// The node about which there is most to say, if there is any.
    fn focus(&self) -> Option<&Subject> {
        let rank = |it: &Subject| match it.truth.is_gone() {
            false if !it.dead_for.is_empty() => (4 + u8::from(it.truth == Truth::Up), it.dead_for.len()),
            true if !it.alive_for.union(it.suspected_by).is_empty() => (3, 0),
            false if !it.suspected_by.is_empty() => (2, it.suspected_by.len()),
            is_gone => (u8::from(is_gone), 0),
        };
        self.subjects.iter().rev().filter(|it| rank(it).0 > 0).max_by_key(|it| rank(it))
    }
}

fn truth(cluster: &Cluster<Swim>, id: NodeId) -> Truth {
    let host = cluster.host(id);
    match cluster.node(id) {
        None if host.is_some_and(|host| host.life == 0) => Truth::Starting,
        None => Truth::Down,
        Some(node) if node.own().is_some_and(|own| own.state == State::Left) => Truth::Left,
        Some(_) if host.is_some_and(|host| host.paused) => Truth::Paused,
        Some(node) if !node.is_active() => Truth::Starting,
        Some(node) if node.slow_ms() > 0 => Truth::Slow,
        Some(_) => Truth::Up,
    }
}

pub(super) fn picture(moment: &Moment<'_, Swim>) -> Picture {
    let (group, lang) = (Group::of(moment), moment.lang);
    let peers = Block::from(Part::Peers(peers::all(&group)));
    let (verdict, cause) = (notes::verdict(&group).block(), notes::cause(&group).block());
    let detector = notes::bug(&group).unwrap_or_else(|| Text::new(notes::detector(&group))).block();
    let notes = Block::column(vec![verdict, cause.secondary(), detector]);
    let matrix = |rows: u16| beliefs::matrix(&group, rows);
    let beliefs =
        Block::column(vec![Lanes { tile_width: 64, ..matrix(WIDE_ROWS) }.block(), notes.clone().gaps(0, 2)])
            .gaps(0, 12);
    let wide = Block::row(vec![peers.clone().weight(5), beliefs.weight(6)]).gaps(24, 0);
    let beliefs = Block::column(vec![matrix(NARROW_ROWS).block(), notes.gaps(0, 0)]).gaps(0, 2);
    let narrow = Block::wrap(320, vec![peers, beliefs]).gaps(12, 2);
    let picture = Picture::new(Block::either(wide, narrow))
        .explain(
            Symbol::Tile(Fill::Solid, Tone::Bad),
            Label::or(
                word!(lang, "false alarm: it is healthy", "误报：它其实健康"),
                word!(lang, "false alarm", "误报"),
            ),
        )
        .explain(Symbol::Tile(Fill::Outlined, Tone::Bad), word!(lang, "outdated", "已过时"))
        .explain(
            Symbol::Timer,
            Label::or(
                word!(lang, "time left until its next send or timeout", "距下次发送或超时的时间"),
                word!(lang, "countdown", "倒计时"),
            ),
        );
    if group.options.detector == Detector::Phi {
        picture.explain(Symbol::Sample("φ".to_owned()), word!(lang, "suspicion level", "怀疑程度"))
    } else {
        picture
    }
}
