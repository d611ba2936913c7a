//! The cluster at one moment as shapes.

use lamplight_draw::sort::CompactSort;

use super::Lang;
use super::model::{Cut, Fate, Message, Outline, Party, Pending, Stage, TimerArc, Tone};
use super::names::{Names, Roles, RunNames, phrase, run_names, sentence};
use super::portray::{Face, Layout, Portray};
use super::turn;
use crate::lang::{Units, time};
use crate::narration;
use crate::protocol::NodeId;
use crate::sim::cluster::kind_code;
use crate::sim::queue::Entry;
use crate::sim::step::{Body, Event};
use crate::sim::{Address, Cluster, EventId, Intervention, InterventionOf};
use crate::{say, word};

/// How far from the middle the nodes stand, as a part of the stage.
const RING_RADIUS: f32 = 0.36;
/// How far from the middle the clients stand.
const CLIENT_RADIUS: f32 = 0.47;
/// Closer than this a client would lie over a node.
const CLIENT_TO_NODE: f32 = 0.085;
/// So many clients are all drawn, whatever they do.
const CLIENTS_ALL_MAX: usize = 6;

/// The cluster, drawn.
pub fn stage<P: Portray>(cluster: &Cluster<P>, lang: Lang) -> Stage {
    with_names(cluster, &run_names(cluster.setup(), lang))
}

/// [`stage`] with the names of an open run.
pub(crate) fn with_names<P: Portray>(cluster: &Cluster<P>, names: &RunNames) -> Stage {
    let setup = cluster.setup();
    let mut parties: Vec<Party> =
        (0..setup.nodes).map(|node| node_party(cluster, NodeId(node), names)).collect();
    let clients = (0..cluster.clients().len()).filter(|at| takes_part(cluster, *at));
    parties.extend(clients.map(|at| client_party(cluster, at, names)));
    for party in &mut parties {
        if let Some(name) = names.given(party.address) {
            name.clone_into(&mut party.name);
        }
        let position = P::position(party.address, setup.nodes, &setup.options);
        if let Some(position) = position.filter(|(x, y)| x.is_finite() && y.is_finite()) {
            (party.x, party.y) = position;
        }
    }
    let mut messages = traffic(cluster);
    for entry in cluster.queue().iter() {
        // A search among those that are drawn, which stand in the order of their numbers.
        let at = messages.binary_search_by_key(&entry.id, |message| message.id);
        if let Some(message) = at.ok().and_then(|at| messages.get_mut(at)) {
            message.description = phrase(names, &|names| description(entry, message.fate, names));
        }
    }
    Stage {
        headline: sentence(names, &|names| narration::headline::<P>(&P::headline(cluster), names)),
        parties,
        cuts: cuts(cluster),
        quorums: P::quorums(cluster.nodes(), &setup.options),
        messages,
        now_us: cluster.now_us(),
    }
}

/// The names of the quorums on the stage, one for each tone that has a name.
pub(crate) fn quorum_names<P: Portray>(cluster: &Cluster<P>, lang: Lang) -> Vec<(Tone, String)> {
    let mut names: Vec<(Tone, String)> = Vec::new();
    for quorum in P::quorums(cluster.nodes(), &cluster.setup().options) {
        if names.iter().all(|(tone, _)| *tone != quorum.tone) {
            names.extend(P::quorum_name(quorum.tone, lang).map(|name| (quorum.tone, name.to_owned())));
        }
    }
    names
}

/// Whether a client is drawn. Of many, those are left out that have never asked for anything and will not by themselves.
fn takes_part<P: Portray>(cluster: &Cluster<P>, at: usize) -> bool {
    let clients = cluster.clients();
    if clients.len() <= CLIENTS_ALL_MAX || cluster.workload().is_some() {
        return true;
    }
    let has_asked = clients.get(at).is_some_and(|client| client.issued > 0 || !client.waiting.is_empty());
    let is_told =
        |act: &InterventionOf<P>| matches!(act, Intervention::Command { client, .. } if client.index() == at);
    has_asked || cluster.setup().script.iter().any(|scripted| is_told(&scripted.act))
}

/// The messages under way, without their descriptions.
pub fn traffic<P: Portray>(cluster: &Cluster<P>) -> Vec<Message> {
    let mut messages: Vec<Message> =
        cluster.queue().iter().filter_map(|entry| message(cluster, entry)).collect();
    messages.compact_sort_by_key(|item| item.id);
    messages
}

/// Where a node stands.
fn node_place(layout: Layout, node: u16, nodes: u16) -> (f32, f32) {
    match layout {
        Layout::Ring => on_ring(f32::from(node) / f32::from(nodes.max(1)), RING_RADIUS),
        Layout::CoordinatorAbove if node == 0 => (0.5, 0.2),
        Layout::CoordinatorAbove => {
            let others = f32::from(nodes.saturating_sub(1).max(1));
            let aside = (f32::from(node) - 0.5) / others - 0.5;
            // In a bow, so that what two of them say to each other passes above those between them.
            (0.5 + 0.9 * aside, 0.72 - 1.12 * aside * aside)
        }
    }
}

/// A place on a ring around the middle; a turn begins at the top and goes clockwise.
fn on_ring(turn: f32, radius: f32) -> (f32, f32) {
    let (x, y) = turn::at((0.5, 0.5), radius.into(), turn.into());
    (x as f32, y as f32)
}

/// Where a client stands: in the corners for the first four, then between them.
fn client_place(layout: Layout, client: u16, clients: u16, nodes: u16) -> (f32, f32) {
    match layout {
        Layout::Ring => {
            let turn = match clients {
                // Below an even number of nodes there is one of them already, so it stands beside it.
                1 if nodes.is_multiple_of(2) => 0.5 + 0.5 / f32::from(nodes.max(1)),
                // Two at the sides would stand on nodes of the ring.
                2 => 0.375 + f32::from(client) * 0.25,
                _ => (f32::from(client) + 0.5) / f32::from(clients.max(1)),
            };
            // A client that would cover a node moves aside.
            let aside = [0.0, 0.02, -0.02, 0.035, -0.035].map(|aside| at_the_edge(turn + aside));
            let is_free = |client: &&(f32, f32)| {
                (0..nodes).all(|node| distance(**client, node_place(layout, node, nodes)) >= CLIENT_TO_NODE)
            };
            aside.iter().find(is_free).copied().unwrap_or_else(|| at_the_edge(turn))
        }
        Layout::CoordinatorAbove => (0.08 + 0.84 * f32::from(client) / f32::from(clients.max(2) - 1), 0.06),
    }
}

/// A place at the edge of the stage.
fn at_the_edge(turn: f32) -> (f32, f32) {
    let (x, y) = on_ring(turn, CLIENT_RADIUS * std::f32::consts::SQRT_2);
    (x.clamp(0.05, 0.95), y.clamp(0.05, 0.95))
}

/// How far apart two places are, as a part of the width of the stage, which is mostly wider than high.
fn distance((ax, ay): (f32, f32), (bx, by): (f32, f32)) -> f32 {
    let (across, down) = (ax - bx, (ay - by) * 0.7);
    (across * across + down * down).sqrt()
}

fn node_party<P: Portray>(cluster: &Cluster<P>, node: NodeId, names: &RunNames) -> Party {
    let (setup, lang) = (cluster.setup(), names.lang());
    let (x, y) = node_place(P::layout(&setup.options), node.0, setup.nodes);
    let name = P::name_of(node, &setup.options, lang);
    let host = cluster.host(node);
    let paused = host.is_some_and(|host| host.paused);
    let unsynced = host.is_some_and(|host| host.disk.has_unsynced());
    let mut party = Party {
        address: Address::Node(node),
        name: name.clone(),
        x,
        y,
        outline: P::outline_of(node, &setup.options),
        tone: Tone::Absent,
        role: match host {
            Some(host) if host.life == 0 => word!(lang, "starting", "启动中"),
            _ => word!(lang, "crashed", "已崩溃"),
        }
        .to_owned(),
        figure: String::new(),
        up: false,
        paused,
        timer: None,
        tail: Vec::new(),
        badge: None,
        is_locked: false,
        unsynced,
        description: String::new(),
    };
    if let Some(process) = cluster.node(node) {
        let portrait = process.portrait(node, &setup.options, lang);
        party.up = true;
        party.tone = portrait.tone;
        party.role = portrait.role;
        if let (Some(since_us), Some(host)) = (process.stands_since_us(), host) {
            party.role.push(' ');
            party
                .role
                .push_str(&short_time(host.process_us(cluster.now_us()).saturating_sub(since_us), lang));
        }
        party.figure = portrait.figure;
        party.tail = portrait.tail;
        party.badge = process.badge(lang);
        let cells = party.tail.iter_mut().chain(&mut party.badge);
        let texts = cells.flat_map(|cell| [&mut cell.text, &mut cell.hint]).chain([&mut party.figure]);
        texts.for_each(|text| narration::name_ballots(text, names));
        party.is_locked = process.is_locked();
        let timers = host.map(|host| host.timers.as_slice()).unwrap_or_default();
        let drawn = timers
            .iter()
            .filter_map(|running| Some((P::timer_rank(running.timer)?, running)))
            .min_by_key(|(rank, running)| (*rank, running.due_us));
        party.timer = drawn.map(|(_, running)| TimerArc { set_us: running.set_us, due_us: running.due_us });
    }
    let mut description = match names.role(node).filter(|role| *role != name) {
        Some(role_name) if role_name != party.role => format!("{role_name}: {name}, {}", party.role),
        _ => format!("{name}, {}", party.role),
    };
    for part in [
        party.figure.as_str(),
        party.badge.as_ref().map_or("", |badge| badge.hint.as_str()),
        if paused { word!(lang, "paused", "已暂停") } else { "" },
        if unsynced { word!(lang, "writes not yet durable", "有未持久化的写入") } else { "" },
    ] {
        if !part.is_empty() {
            description.push_str(", ");
            description.push_str(part);
        }
    }
    party.description = description;
    party
}

/// A time with as many digits as a reader takes in while it grows.
pub(crate) fn short_time(us: u64, lang: Lang) -> String {
    match us {
        _ if lang.units != Units::Auto => time(us, lang),
        0..1_000_000 => format!("{} ms", us / 1_000),
        _ => format!("{}.{} s", us / 1_000_000, us / 100_000 % 10),
    }
}

fn client_party<P: Portray>(cluster: &Cluster<P>, at: usize, names: &RunNames) -> Party {
    let (setup, lang) = (cluster.setup(), names.lang());
    let number = at as u16;
    let (x, y) = client_place(P::layout(&setup.options), number, setup.clients, setup.nodes);
    let client = cluster.clients().get(at);
    let waits = client.and_then(|client| client.outstanding.as_ref());
    let address = Address::Client(crate::protocol::ClientId(number));
    let name = names.party(address);
    let role = match waits {
        Some(outstanding) => {
            let command = narration::command::<P>(&outstanding.command, names);
            say!(lang, "sent “{command}”", "已发送“{command}”")
        }
        None => word!(lang, "idle", "空闲").to_owned(),
    };
    let done = client.map_or(0, |client| client.done);
    Party {
        address,
        description: say!(lang, "client {name}, {role}, {done} done", "客户端 {name}，{role}，已完成 {done}"),
        name,
        x,
        y,
        outline: Outline::Client,
        tone: Tone::Plain,
        role,
        figure: say!(lang, "{done} done", "已完成 {done}"),
        up: true,
        paused: false,
        timer: None,
        tail: Vec::new(),
        badge: None,
        is_locked: false,
        unsynced: false,
    }
}

/// How a message of this body looks.
pub(super) fn face<P: Portray>(body: &Body<P>) -> (Face, &'static str) {
    match body {
        Body::Peer(message) => {
            let kind = P::message_kind(message);
            (P::face(kind), P::message_kind_name(message))
        }
        Body::Request { .. } => (Face { letter: '?', tone: Tone::Plain, answer: false }, "Request"),
        Body::Answer { .. } => (Face { letter: '!', tone: Tone::Plain, answer: true }, "Answer"),
    }
}

/// The colour of a kind of message, by its code in the recording.
pub(super) fn tone_of_code<P: Portray>(code: u8) -> Tone {
    match code {
        kind_code::REQUEST | kind_code::ANSWER => Tone::Plain,
        kind => P::face(kind - kind_code::MESSAGE).tone,
    }
}

/// What a message says, without who says it to whom.
pub(super) fn body_text<P: Portray>(body: &Body<P>, names: &dyn Names) -> String {
    let lang = names.lang();
    match body {
        Body::Peer(message) => narration::message::<P>(message, names),
        Body::Request { command, .. } => {
            let command = narration::command::<P>(command, names);
            say!(lang, "request: {command}", "请求：{command}")
        }
        Body::Answer { answer, .. } => {
            let answer = narration::answer::<P>(answer, names);
            say!(lang, "response: {answer}", "响应：{answer}")
        }
    }
}

fn message<P: Portray>(cluster: &Cluster<P>, entry: &Entry<Event<P>>) -> Option<Message> {
    let Event::Message(envelope) = &entry.event else { return None };
    let (face, kind) = face(&envelope.body);
    let fate = match (entry.held, cluster.would_lose(entry.id, envelope)) {
        (true, _) => Fate::Held,
        (false, true) => Fate::Lost,
        (false, false) => Fate::Flying,
    };
    Some(Message {
        id: entry.id,
        from: envelope.from,
        to: envelope.to,
        kind: kind.into(),
        letter: face.letter,
        tone: face.tone,
        answer: face.answer,
        sent_us: envelope.sent_us,
        due_us: entry.due_us,
        fate,
        description: String::new(),
    })
}

/// A message as a sentence; nothing for what is no message.
fn description<P: Portray>(entry: &Entry<Event<P>>, fate: Fate, names: &dyn Names) -> String {
    let Event::Message(envelope) = &entry.event else { return String::new() };
    let (lang, from, to) = (names.lang(), names.party(envelope.from), names.party(envelope.to));
    let text = body_text(&envelope.body, names);
    let fate = match fate {
        Fate::Flying => "",
        Fate::Lost => word!(lang, ", will be lost", "，将丢失"),
        Fate::Held => word!(lang, ", held", "，已扣留"),
    };
    say!(lang, "{text}, from {from} to {to}{fate}", "{text}，从 {from} 到 {to}{fate}")
}

fn cuts<P: Portray>(cluster: &Cluster<P>) -> Vec<Cut> {
    let network = cluster.network();
    if network.is_whole() {
        return Vec::new();
    }
    let setup = cluster.setup();
    let nodes = (0..setup.nodes).map(|node| Address::Node(NodeId(node)));
    let clients = (0..setup.clients).map(|client| Address::Client(crate::protocol::ClientId(client)));
    let all: Vec<Address> = nodes.chain(clients).collect();
    let mut cuts = Vec::new();
    for (at, a) in all.iter().enumerate() {
        for b in all.iter().skip(at + 1) {
            match (network.is_open(*a, *b), network.is_open(*b, *a)) {
                (true, true) => {}
                (false, false) => cuts.push(Cut { from: *a, to: *b, both_ways: true }),
                (false, true) => cuts.push(Cut { from: *a, to: *b, both_ways: false }),
                (true, false) => cuts.push(Cut { from: *b, to: *a, both_ways: false }),
            }
        }
    }
    cuts
}

/// When an event really is due: a timer that was set anew keeps an early place in the queue.
fn due_us<P: Portray>(cluster: &Cluster<P>, entry: &Entry<Event<P>>) -> Option<u64> {
    match &entry.event {
        Event::Timer { node, timer } => {
            let running = cluster.host(*node)?.timer(*timer)?;
            (running.event == entry.id).then_some(running.due_us)
        }
        Event::Sync { node, life, .. } => {
            cluster.host(*node).is_some_and(|host| host.life == *life).then_some(entry.due_us)
        }
        Event::Wake { client, .. } => {
            cluster.clients().get(client.index())?.wakes_by(entry.id).then_some(entry.due_us)
        }
        Event::Boot(_) | Event::Message(_) => Some(entry.due_us),
        Event::Script(_) | Event::Chaos => None,
    }
}

/// When the next step is due.
pub fn next_due_us<P: Portray>(cluster: &Cluster<P>) -> Option<u64> {
    let due = |entry: &Entry<Event<P>>| match entry.event {
        _ if entry.held => None,
        Event::Script(_) | Event::Chaos => Some(entry.due_us),
        _ => due_us(cluster, entry),
    };
    cluster.queue().iter().filter_map(due).min()
}

/// What a person can choose to happen next, the earliest first.
pub fn pending<P: Portray>(cluster: &Cluster<P>, count: usize, lang: Lang) -> Vec<Pending> {
    named_pending(cluster, count, &Roles::in_cluster(cluster.setup(), lang))
}

pub(crate) fn named_pending<P: Portray>(
    cluster: &Cluster<P>,
    count: usize,
    names: &dyn Names,
) -> Vec<Pending> {
    let mut due: Vec<(u64, EventId, &Event<P>)> = cluster
        .queue()
        .iter()
        .filter_map(|entry| Some((due_us(cluster, entry)?, entry.id, &entry.event)))
        .collect();
    due.sort_by(|(a_us, a, _), (b_us, b, _)| (a_us, a).cmp(&(b_us, b)));
    due.truncate(count);
    due.into_iter().filter_map(|(due_us, id, event)| pending_view(due_us, id, event, names)).collect()
}

fn pending_view<P: Portray>(
    due_us: u64,
    id: EventId,
    event: &Event<P>,
    names: &dyn Names,
) -> Option<Pending> {
    let address = match event {
        Event::Message(envelope) => envelope.to,
        Event::Timer { node, .. } | Event::Sync { node, .. } | Event::Boot(node) => Address::Node(*node),
        Event::Wake { client, .. } => Address::Client(*client),
        Event::Script(_) | Event::Chaos => return None,
    };
    let text = phrase(names, &|names| {
        let (lang, who) = (names.lang(), names.party(address));
        match event {
            Event::Message(envelope) => {
                format!("{} → {who}: {}", names.party(envelope.from), body_text(&envelope.body, names))
            }
            Event::Timer { timer, .. } => {
                let timer = P::timer_name(*timer, lang);
                say!(lang, "{who}: {timer} timer", "{who}：{timer}定时器")
            }
            Event::Sync { .. } => say!(lang, "{who}: fsync completes", "{who}：fsync 完成"),
            Event::Wake { .. } => say!(lang, "{who} sends a request", "{who} 发送请求"),
            Event::Boot(_) => say!(lang, "{who} starts", "{who} 启动"),
            Event::Script(_) | Event::Chaos => String::new(),
        }
    });
    Some(Pending { id, due_us, address, text, message: matches!(event, Event::Message(_)) })
}
