//! The ring itself: its servers, its keys, the followed key's walk, and the key box in its middle.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::model::Tone;
use lamplight_scene::picture::Label;
use lamplight_scene::picture::key_ring::{KeyRing, KeyState, RingKey, RingServer, RingWalk, Turn};
use lamplight_scene::say;
use lamplight_sim::Address;

use super::assignment::turn;
use super::inputs;
use super::spread::{Focus, Spread};
use crate::protocol::Algorithm;
use crate::protocol::store::ring::build;
use crate::protocol::store::{Options, Place};
use crate::scene::circle::{has_ranges, position_of};

/// More servers have only their ranges and bars.
pub(super) const SERVERS_MAX: u16 = 12;
/// More keys have no names.
const NAMED_KEYS_MAX: usize = 60;
/// The density band shows a sample of more keys than this.
const DRAWN_KEYS_MAX: usize = 1_500;
/// With more virtual nodes than this in all, only their ranges are drawn.
const VIRTUAL_NODES_MAX: usize = 20;

pub(super) fn of(spread: &Spread<'_>) -> KeyRing {
    let (moment, own) = (spread.moment, &spread.own);
    let followed = match spread.focus {
        Focus::Key { name, .. } => Some(name),
        _ => None,
    };
    let list = |name: &str| own.placement.preference_list(name.as_bytes(), own.options.replicas.into());
    let replicas = followed.map(list).unwrap_or_default();
    let nodes = moment.cluster.setup().nodes;
    let server = |node: NodeId| RingServer {
        node,
        position: home(node, nodes, &own.options),
        is_member: own.change.after.contains(node) || spread.placed.members.now.contains(&node),
        is_replica: replicas.contains(&node),
        button: moment.shows("controls").then(|| inputs::membership(spread, node)).flatten(),
    };
    let servers: Vec<RingServer> = moment.node_ids().filter(|_| nodes <= SERVERS_MAX).map(server).collect();
    let points =
        own.placement.points().filter(|_| !own.ranges.is_empty()).map(|it| it.points()).unwrap_or_default();
    let others =
        points.iter().filter(|_| points.len() <= VIRTUAL_NODES_MAX).map(|it| (turn(it.position), it.node));
    let is_home = |(position, node): &(Turn, NodeId)| {
        servers.iter().any(|it| (it.position, it.node) == (*position, *node))
    };
    let is_modulo = !has_ranges(own.options.algorithm)
        && moment.shows("buckets")
        && own.options.algorithm == Algorithm::Modulo;
    let rule = say!(moment.lang, "hash mod {}", "哈希 mod {}", own.change.after.len());
    let rule = Vec::from_iter(is_modulo.then(|| (rule.into(), Tone::Plain)));
    KeyRing {
        ranges: own.ranges.clone(),
        virtual_nodes: others.filter(|point| !is_home(point)).collect(),
        servers,
        keys: keys(spread),
        walk: followed.and_then(|name| walk(spread, name, replicas.len())),
        clients: moment.cluster.clients().iter().map(|client| Address::Client(client.id)).collect(),
        key_box: moment.shows("controls").then(|| inputs::key_box(spread)).flatten(),
        notes: followed.map_or(rule, |name| notes(spread, name)),
    }
}

/// Where a server is drawn: at its first virtual node. Ketama has no first one, so this picks one that spaces the servers out.
fn home(node: NodeId, nodes: u16, options: &Options) -> Turn {
    let even = ((2 * u64::from(node.0) + 1) * u64::from(Turn::MAX) / (2 * u64::from(nodes))) as Turn;
    let alone = Options { virtual_nodes: 1, weights: Vec::new(), ..options.clone() };
    let placement = has_ranges(options.algorithm).then(|| build(&[node], &alone).ok()).flatten();
    let point = placement.as_ref().and_then(|it| it.points()?.successor(u64::from(even) << 32).copied());
    point.map_or(even, |point| turn(point.position))
}

fn keys(spread: &Spread<'_>) -> Vec<RingKey> {
    let (placed, own) = (spread.placed, &spread.own);
    let keys =
        placed.keys.iter().zip(&own.keys).zip(&spread.holders).enumerate().filter(|_| !own.ranges.is_empty());
    let keys = keys.step_by(placed.keys.len().div_ceil(DRAWN_KEYS_MAX).max(1));
    keys.map(|(index, ((key, replicas), holders))| RingKey {
        name: if placed.keys.len() <= NAMED_KEYS_MAX { key.name.to_string() } else { String::new() },
        hash: key.position,
        position: (key.turn * (f64::from(Turn::MAX) + 1.0)) as Turn,
        // A key takes its new color when it lands.
        owner: if holders.contains(replicas.primary) { replicas.primary } else { replicas.old_primary },
        state: match replicas.new_ones().is_empty() {
            _ if spread.is_unavailable(index) => KeyState::Unavailable,
            true => KeyState::Kept,
            false => KeyState::Moved,
        },
    })
    .collect()
}

/// Dynamo §4.3: the walk skips a virtual node whose server it has met already.
fn walk(spread: &Spread<'_>, name: &str, replicas: usize) -> Option<RingWalk> {
    let own = &spread.own;
    let position = position_of(&Place::of(&name.into()), own.options.algorithm);
    let from = turn(position);
    let mut walk = RingWalk { name: name.to_owned(), from, to: from, hits: Vec::new(), skips: Vec::new() };
    let mut met = NodeSet::default();
    for point in own.placement.points().filter(|_| !own.ranges.is_empty())?.walk(position) {
        if walk.hits.len() == replicas {
            break;
        }
        walk.to = turn(point.position);
        if met.insert(point.node) { &mut walk.hits } else { &mut walk.skips }.push(walk.to);
    }
    Some(walk)
}

/// The key's hash with what follows from it, and the response to the reader's command.
fn notes(spread: &Spread<'_>, name: &str) -> Vec<(Label, Tone)> {
    let (lang, own) = (spread.moment.lang, &spread.own);
    let position = position_of(&Place::of(&name.into()), own.options.algorithm);
    let result = match own.options.algorithm {
        _ if !own.ranges.is_empty() => format!(" → {}°", (u64::from(turn(position)) * 360) >> 32),
        Algorithm::Modulo => {
            let members = u64::from(own.change.after.len());
            format!(" mod {members} = {}", position % members.max(1))
        }
        _ => String::new(),
    };
    let [long, short] = [8, 4].map(|digits| format!("{:0digits$x}…{result}", position >> (64 - 4 * digits)));
    let hash = Label::of_forms(vec![
        say!(lang, "hash {long}", "哈希 {long}"),
        say!(lang, "hash {short}", "哈希 {short}"),
        short,
        result.trim().to_owned(),
    ]);
    let is_sent = matches!(spread.focus, Focus::Key { is_sent: true, .. });
    let row = spread.moment.command_row(|_| name.to_owned()).filter(|row| is_sent && !row.stops_load);
    let response =
        row.filter(|row| spread.moment.last_command(row.client).is_some_and(|it| **it.key() == *name));
    let response =
        response.map(|row| (Label::or(format!("{} {}", row.command, row.response), row.response), row.tone));
    [(hash, Tone::Plain)].into_iter().chain(response).collect()
}
