//! The ring itself: its servers, its keys, the followed key's walk, and the key box in its middle.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::model::Tone;
use lamplight_scene::picture::Label;
use lamplight_scene::picture::key_ring::{KeyRing, KeyState, RingKey, RingServer, RingWalk, Turn};
use lamplight_scene::{Lang, say, word};
use lamplight_sim::Address;

use super::assignment::{Assignment, turn};
use super::inputs;
use super::spread::{Focus, Spread, typed_words};
use crate::protocol::Algorithm;
use crate::protocol::store::{Options, Place};
use crate::scene::circle::has_ranges;
use crate::scene::location::Locator;

/// More servers have only their ranges and bars.
pub(super) const SERVERS_MAX: u16 = 12;
/// More keys have no names.
const NAMED_KEYS_MAX: usize = 60;
/// The density band shows a sample of more keys than this.
const DRAWN_KEYS_MAX: usize = 1_500;
/// With more virtual nodes than this in all, only their ranges are drawn.
pub(super) const VIRTUAL_NODES_MAX: usize = 20;

/// The ranges, the virtual nodes and their tokens, and the walk of one key.
pub(super) fn with_servers(own: &Assignment, servers: Vec<RingServer>, followed: Option<&str>) -> KeyRing {
    let points = own.circle().map(|it| it.points()).filter(|it| it.len() <= VIRTUAL_NODES_MAX);
    let points = points.unwrap_or_default().iter().map(|it| (turn(it.position), it.node));
    let is_home = |(position, node): &(Turn, NodeId)| {
        servers.iter().any(|it| (it.position, it.node) == (*position, *node))
    };
    let options = &own.options;
    let key_token =
        followed.and_then(|name| options.token_of(name)).filter(|it| !options.tokens.contains(it));
    let tokens = options
        .tokens
        .iter()
        .chain(&key_token)
        .map(|token| (turn(options.token_position(*token)), token.to_string()));
    KeyRing {
        ranges: own.ranges.clone(),
        virtual_nodes: points.filter(|point| !is_home(point)).collect(),
        tokens: tokens.filter(|_| options.tokens.len() <= VIRTUAL_NODES_MAX).collect(),
        walk: followed.and_then(|name| walk(own, name)),
        servers,
        ..KeyRing::default()
    }
}

pub(super) fn of_spread(spread: &Spread<'_>) -> KeyRing {
    let (moment, own) = (spread.moment, &spread.own);
    let followed = match spread.focus {
        Focus::Key { name, .. } => Some(name),
        _ => None,
    };
    let list = |name: &str| own.placement.preference_list(name.as_bytes(), own.options.replicas.into());
    let replicas = followed.map(list).unwrap_or_default();
    let nodes = moment.cluster.setup().nodes;
    let has_list = typed_words(moment).len() > 1;
    let server = |node: NodeId| RingServer {
        node,
        position: home(node, nodes, &own.options),
        is_member: own.change.after.contains(node) || spread.placed.members.now.contains(&node),
        is_replica: replicas.contains(&node),
        // The button below a list is so close that a slip would remove a server.
        button: (moment.shows("controls") && !has_list).then(|| inputs::membership(spread, node)).flatten(),
        status: None,
    };
    let servers: Vec<RingServer> =
        spread.drawn().iter().filter(|_| nodes <= SERVERS_MAX).map(server).collect();
    let key_box = moment.shows("controls").then(|| inputs::key_box(spread)).flatten();
    let is_modulo = moment.shows("buckets") && own.options.algorithm == Algorithm::Modulo;
    let rule = say!(moment.lang, "hash mod {}", "哈希 mod {}", own.change.after.len());
    // Only the buttons that a list brings up say what it can be used as, because Enter takes it as keys.
    let hint = Label::or(word!(moment.lang, "or paste a list", "或粘贴列表"), "");
    KeyRing {
        keys: keys(spread),
        clients: moment.cluster.clients().iter().map(|client| Address::Client(client.id)).collect(),
        button: key_box.as_ref().and_then(|_| inputs::server_names(spread)),
        notes: match followed {
            _ if has_list => Vec::new(),
            Some(name) => notes(spread, name),
            None => is_modulo
                .then(|| (rule.into(), Tone::Plain))
                .into_iter()
                .chain(spread.sent.and_then(|name| response(spread, name)))
                .collect(),
        },
        hint,
        key_box,
        ..with_servers(own, servers, followed)
    }
}

/// Where a server is drawn: at its first virtual node. Ketama has no first one, so this picks one that spaces the servers out.
fn home(node: NodeId, nodes: u16, options: &Options) -> Turn {
    let even = ((2 * u64::from(node.0) + 1) * u64::from(Turn::MAX) / (2 * u64::from(nodes))) as Turn;
    let alone = Options { virtual_nodes: 1, weights: Vec::new(), ..options.clone() };
    let placement = has_ranges(options.algorithm).then(|| alone.placement(&[node], nodes).ok()).flatten();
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
        is_evidence: spread.is_evidence(index),
    })
    .collect()
}

/// Dynamo §4.3: the walk skips a virtual node whose server it has met already.
fn walk(own: &Assignment, name: &str) -> Option<RingWalk> {
    let replicas = usize::from(own.options.replicas.min(own.change.after.len()));
    let position = Locator::new(&own.options).position(&Place::of(&name.into()));
    let from = turn(position);
    let mut walk = RingWalk { name: name.to_owned(), from, to: from, hits: Vec::new(), skips: Vec::new() };
    let mut met = NodeSet::default();
    for point in own.circle()?.walk(position) {
        if walk.hits.len() == replicas {
            break;
        }
        walk.to = turn(point.position);
        if met.insert(point.node) { &mut walk.hits } else { &mut walk.skips }.push(walk.to);
    }
    Some(walk)
}

/// A key's hash, and the position or remainder that follows from it.
pub(super) fn hash_note(own: &Assignment, name: &str, lang: Lang) -> Label {
    let options = &own.options;
    if let Some(token) = options.token_of(name) {
        return say!(lang, "token {token}", "令牌 {token}").into();
    }
    let position = Locator::new(&own.options).position(&Place::of(&name.into()));
    let result = match own.options.algorithm {
        _ if !options.tokens.is_empty() => {
            // Rounding up keeps a key that is just past a token from seeming to be on it.
            let tenths = (u128::from(position) * u128::from(options.ring_size()) * 10).div_ceil(1 << 64);
            format!(" → {}.{}", tenths / 10, tenths % 10)
        }
        _ if !own.ranges.is_empty() => format!(" → {}°", (u64::from(turn(position)) * 360) >> 32),
        Algorithm::Modulo => {
            let members = u64::from(own.change.after.len());
            format!(" mod {members} = {}", position % members.max(1))
        }
        _ => String::new(),
    };
    let [long, short] = [8, 4].map(|digits| format!("{:0digits$x}…{result}", position >> (64 - 4 * digits)));
    Label::of_forms(vec![
        say!(lang, "hash {long}", "哈希 {long}"),
        say!(lang, "hash {short}", "哈希 {short}"),
        short,
        result.trim().to_owned(),
    ])
}

/// The key's hash, and the response to the reader's command.
fn notes(spread: &Spread<'_>, name: &str) -> Vec<(Label, Tone)> {
    let hash = hash_note(&spread.own, name, spread.moment.lang);
    let is_sent = matches!(spread.focus, Focus::Key { is_sent: true, .. });
    [(hash, Tone::Plain)].into_iter().chain(response(spread, name).filter(|_| is_sent)).collect()
}

/// The reader's last command with its response, if it is for this key.
pub(super) fn response(spread: &Spread<'_>, name: &str) -> Option<(Label, Tone)> {
    let row = spread.moment.command_row(|_| name.to_owned()).filter(|row| !row.stops_load)?;
    let is_for_key = spread.moment.last_command(row.client).is_some_and(|it| **it.key() == *name);
    let mut forms = vec![format!("{} {}", row.command.text, row.response.text), row.response.text];
    // A phone's ring has room only for the reason.
    forms.extend(spread.moment.wait_of(row.client).map(str::to_owned));
    is_for_key.then(|| (Label::of_forms(forms), row.tone))
}
