//! The picture of failure detection: the peers with their probes, and every node's beliefs above the truth.

mod beliefs;
mod peers;
mod verdict;

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{Block, Figure, Fill, Part, Picture, Symbol, Text};
use lamplight_scene::{Lang, say, word};
use lamplight_sim::Cluster;

use super::{matrix, words};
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
    moment: &'a Moment<'a, Swim>,
    cluster: &'a Cluster<Swim>,
    options: &'a Options,
    lang: Lang,
    /// The nodes that keep a list now.
    observers: NodeSet,
    subjects: Vec<Subject>,
    shows_suspicion: bool,
    shows_incarnations: bool,
    shows_periods: bool,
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
        Group {
            moment,
            cluster,
            options: moment.options(),
            lang: moment.lang,
            observers,
            subjects,
            shows_suspicion: moment.shows("suspicion"),
            shows_incarnations: moment.shows("incarnations"),
            shows_periods: moment.shows("periods"),
        }
    }

    fn name(&self, id: NodeId) -> String {
        self.moment.names().of(id)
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

fn duration(us: u64) -> String {
    match us / 1_000 {
        ms @ ..10_000 => format!("{ms} ms"),
        ms => format!("{} s", ms / 1_000),
    }
}

/// The option that sets this detector apart.
fn setting(options: &Options, lang: Lang) -> String {
    match options.detector {
        Detector::Heartbeat => say!(lang, "timeout {}", "超时 {}", duration(options.timeout_us)),
        Detector::Phi => say!(lang, "φ threshold {}", "φ 阈值 {}", options.phi_threshold),
        _ if options.indirect_probes == 0 => say!(lang, "no helpers", "无间接探测"),
        _ if options.suspicion_periods == 0 => say!(lang, "no suspicion", "无怀疑机制"),
        Detector::Swim => "SWIM".to_owned(),
        Detector::Lifeguard => "Lifeguard".to_owned(),
    }
}

/// The two measures that every detector trades against each other.
fn scores(group: &Group) -> Block {
    let (moment, lang) = (group.moment, group.lang);
    let quality = &group.cluster.monitor().quality;
    let count = quality.false_positives;
    let unit = if count == 1 {
        word!(lang, "false alarm", "次误报")
    } else {
        word!(lang, "false alarms", "次误报")
    };
    let mistakes = Figure::new(count, unit, if count > 0 { Tone::Bad } else { Tone::Plain });
    let detection = quality.detection_us.map_or(Part::Space, |us| {
        Part::Figure(Figure::new(us / 1_000, word!(lang, "ms to detect", "ms 检测用时"), Tone::Plain))
    });
    let row = Block::row(vec![
        moment.part("false-alarms", mistakes.block()),
        moment.part("detection-time", detection.into()),
    ]);
    if moment.is_chosen("false-alarms") || moment.is_chosen("detection-time") { row } else { row.secondary() }
}

pub(super) fn picture(moment: &Moment<'_, Swim>) -> Picture {
    let group = &Group::of(moment);
    let lang = moment.lang;
    let peers = Block::from(Part::Peers(peers::all(group)));
    let setting = Text::new(setting(group.options, lang)).block().wide_only();
    let beliefs =
        |rows| Block::column(vec![setting.clone(), beliefs::matrix(group, rows).block(), scores(group)]);
    let wide = Block::row(vec![peers.clone().weight(3), beliefs(WIDE_ROWS).weight(2)]).gaps(24, 0);
    let narrow = Block::wrap(320, vec![peers, beliefs(NARROW_ROWS).gaps(0, 2)]).gaps(12, 2);
    let (headline, tone) = verdict::of(group);
    let mut picture = Picture::new(Block::either(wide, narrow)).headline(headline, tone, "");
    let entry = |state, tone| {
        let mark = if state == State::Alive && group.options.detector == Detector::Phi {
            "φ"
        } else {
            matrix::mark(state)
        };
        (Symbol::Tile(Fill::Filled, tone), format!("{mark} {}", words::state(state, lang)).into())
    };
    picture.key.push(entry(State::Alive, Tone::Good));
    if group.options.detector.probes() && group.options.suspicion_periods > 0 {
        picture.key.push(entry(State::Suspect, Tone::Leader));
    }
    picture.key.push(entry(State::Dead, Tone::Absent));
    picture
        .explain(Symbol::Tile(Fill::Solid, Tone::Bad), word!(lang, "false alarm", "误报"))
        .explain(Symbol::Tile(Fill::Outlined, Tone::Bad), word!(lang, "outdated", "已过时"))
        .explain(Symbol::Timer, word!(lang, "timer", "定时器"))
}
