//! The settings on the ring's stage. The store cannot change its placement while it runs, so most of them start a new run
//! with the same members and keys.

use std::sync::Arc;

use lamplight_protocol::key_value::TEXT_BYTES_MAX;
use lamplight_protocol::sorted::SortedMap;
use lamplight_scene::adjusting::{Adjuster, Restated};
use lamplight_scene::control::{Adjustment, Value};
use lamplight_scene::{Lang, say};
use lamplight_sim::step::Event;
use lamplight_sim::{Cluster, ClusterSetup};

use crate::protocol::Algorithm;
use crate::protocol::store::{Dynamo, Status, key_name};
use crate::scenario::{FRUIT, STAGING_US, staged};

pub(super) const ADJUSTER: Adjuster<Dynamo> = Adjuster { restate, is_settled, explain };

pub(super) const KEY: &str = "key";
pub(super) const KEYS: &str = "keys";
pub(super) const VIRTUAL_NODES: &str = "virtual-nodes";
pub(super) const REPLICAS: &str = "replicas";
pub(super) const COMPARISON: &str = "comparison";

pub(super) const MANY_KEYS: u32 = 1_000;
/// Each named key is one write in the new run, and a part of its link.
const NAMED_KEYS_MAX: usize = 200;
/// A larger cluster is never without gossip in flight.
const QUIET_NODES_MAX: u16 = 12;

/// The algorithms whose placement depends only on the members, except the store's own. The first is the default.
pub(super) fn compared_with(own: Algorithm) -> Vec<Algorithm> {
    use Algorithm::{Ketama, Maglev, Modulo, MultiProbe, Rendezvous, Ring};
    [Modulo, Ring, Rendezvous, Maglev, MultiProbe, Ketama].into_iter().filter(|it| *it != own).collect()
}

/// The keys in a pasted list.
pub(super) fn words(text: &str) -> Vec<&str> {
    text.split(|it: char| it.is_whitespace() || matches!(it, ',' | '，'))
        .filter(|it| !it.is_empty())
        .collect()
}

/// The stored keys that the setup does not generate, each with one of its values.
fn named_keys(cluster: &Cluster<Dynamo>, nodes: &[Option<Dynamo>]) -> SortedMap<Arc<str>, Arc<str>> {
    let generated = cluster.setup().options.initial_keys;
    let is_generated = |key: &Arc<str>| {
        let number = key.rsplit(':').next().and_then(|number| number.parse().ok());
        number.is_some_and(|number| number < generated && key_name(number) == *key)
    };
    let mut keys = SortedMap::new();
    for node in nodes.iter().flatten() {
        for (place, held) in node.data().filter(|(place, _)| !is_generated(&place.key)) {
            if let Some(version) = held.siblings.iter().find(|version| !version.is_deleted) {
                keys.insert(place.key.clone(), version.value.clone());
            }
        }
    }
    keys
}

fn restate(
    cluster: &Cluster<Dynamo>,
    nodes: &[Option<Dynamo>],
    adjustment: &Adjustment,
    lang: Lang,
) -> Restated<Dynamo> {
    let mut options = cluster.setup().options.clone();
    let mut keys = named_keys(cluster, nodes);
    let with_value = |key: &str| (Arc::from(key), Arc::from("1"));
    match (adjustment.setting.as_str(), &adjustment.value) {
        (VIRTUAL_NODES, Value::Number(count)) => options.virtual_nodes = *count,
        (REPLICAS, Value::Number(count)) => {
            options.replicas = u16::try_from(*count).unwrap_or(u16::MAX);
            (options.read_quorum, options.write_quorum) =
                (options.replicas / 2 + 1, options.replicas / 2 + 1);
        }
        (KEYS, Value::Number(MANY_KEYS)) => {
            // In small chunks, so many keys would take minutes to move.
            (options.initial_keys, options.chunk_keys) = (MANY_KEYS, options.chunk_keys.max(MANY_KEYS / 10));
            keys = SortedMap::new();
        }
        (KEYS, _) => (options.initial_keys, keys) = (0, FRUIT.into_iter().map(with_value).collect()),
        (KEY, Value::Text(text)) => {
            (options.initial_keys, keys) = (0, words(text).into_iter().map(with_value).collect())
        }
        _ => return Ok(None),
    }
    if keys.len() > NAMED_KEYS_MAX {
        let count = keys.len();
        return Err(say!(
            lang,
            "These are {count} keys, and the limit is {NAMED_KEYS_MAX}. For more, use `lamplight hash`.",
            "共有 {count} 个键，上限是 {NAMED_KEYS_MAX} 个。更多的键请使用 `lamplight hash`。"
        ));
    }
    if keys.keys().any(|key| key.len() > TEXT_BYTES_MAX) {
        return Err(say!(
            lang,
            "A key is limited to {TEXT_BYTES_MAX} bytes.",
            "键最多 {TEXT_BYTES_MAX} 字节。"
        ));
    }
    let latest = nodes.iter().flatten().max_by_key(|node| node.membership().era());
    let members = latest
        .map(|node| node.membership().nodes_with(|it| matches!(it.status, Status::Member | Status::Joining)));
    let members = members
        .filter(|it| !it.is_empty())
        .ok_or_else(|| say!(lang, "The ring has no members.", "环上没有成员。"))?;
    if members.len() < options.replicas.into() {
        let needed = options.replicas;
        return Err(say!(
            lang,
            "{needed} replicas need at least {needed} servers.",
            "{needed} 个副本至少需要 {needed} 台服务器。"
        ));
    }
    let setup = ClusterSetup { options, workload: None, chaos: None, ..ClusterSetup::clone(cluster.setup()) };
    Ok(Some(staged(setup, &members, keys)))
}

fn is_settled(cluster: &Cluster<Dynamo>) -> bool {
    let nodes = || cluster.nodes().iter().flatten();
    let is_done = |node: &Dynamo| match node.entry().status {
        Status::Member => true,
        Status::Outside => node.data().len() == 0,
        Status::Joining | Status::Leaving => false,
    };
    let is_quiet = || cluster.queue().iter().all(|entry| !matches!(entry.event, Event::Message(_)));
    cluster.now_us() > STAGING_US
        && nodes().all(is_done)
        && nodes().zip(nodes().skip(1)).all(|(one, next)| one.ring() == next.ring())
        && cluster.clients().iter().all(|client| client.outstanding.is_none() && client.waiting.is_empty())
        && (cluster.setup().nodes > QUIET_NODES_MAX || is_quiet())
}

fn explain(adjustment: &Adjustment, lang: Lang) -> Option<String> {
    Some(match (adjustment.setting.as_str(), &adjustment.value) {
        (KEY, Value::Text(text)) => match words(text).len() {
            0 => return None,
            _ if adjustment.is_final => {
                say!(lang, "The store has started again with your keys.", "已用你的键重新模拟。")
            }
            1 => say!(
                lang,
                "The hash alone fixes the place, so nobody needs a directory. Press Enter to send the request.",
                "哈希值本身就决定了位置，所以无需查表。按 Enter 发送请求。"
            ),
            _ => say!(
                lang,
                "Press Enter to replace the stored keys with these.",
                "按 Enter，用这些键替换已存储的键。"
            ),
        },
        (VIRTUAL_NODES, Value::Number(1)) => say!(
            lang,
            "Each server has one position, so chance alone decides how long its range is.",
            "每台服务器只有一个位置，所以它的区间有多长全凭运气。"
        ),
        (VIRTUAL_NODES, _) => say!(
            lang,
            "A server's share is the sum of several ranges, so long and short ones tend to even out.",
            "每台服务器的份额是多个区间之和，所以长短区间往往相互抵消。"
        ),
        (KEYS, _) => say!(
            lang,
            "The store has started again with these keys. The servers are the same, so they divide the hashes as before.",
            "已用这些键重新模拟。服务器没有变，所以哈希值的划分也没有变。"
        ),
        (REPLICAS, Value::Number(1)) => say!(
            lang,
            "Each key has one copy, so it is unavailable while its server is down.",
            "每个键只有一个副本，所以服务器宕机期间它就不可用。"
        ),
        (REPLICAS, _) => say!(
            lang,
            "Each key's copies are on different servers, so one crash takes only one copy.",
            "每个键的副本都在不同的服务器上，所以一次崩溃只影响一个副本。"
        ),
        _ => return None,
    })
}
