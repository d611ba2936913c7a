//! The settings on the ring's stage. The store cannot change its placement while it runs, so most of them start a new run
//! with the same members and keys, in which the same servers are down.

use lamplight_protocol::NodeId;
use lamplight_protocol::key_value::TEXT_BYTES_MAX;
use lamplight_protocol::sorted::{SortedMap, SortedSet};
use lamplight_scene::adjusting::{Adjuster, Previews, Restated};
use lamplight_scene::circle::ratio_text;
use lamplight_scene::control::{Adjustment, Value};
use lamplight_scene::key_value::is_quotable;
use lamplight_scene::names::Names;
use lamplight_scene::telling::listed;
use lamplight_scene::{Lang, say};
use lamplight_sim::{Cluster, ClusterSetup, Intervention, Scripted, Unsynced};

use crate::protocol::Algorithm;
use crate::protocol::store::{INITIAL_DATA_MAX, KeyValue, NAME_CHARS_MAX, Options, Server, Status, key_name};
use crate::scenario::{FRUIT, GROCERIES, GROCERY_NODES, SERVER, data};

pub(super) const ADJUSTER: Adjuster<Server> = Adjuster { restate, is_settled, explain, compare };

pub(super) const KEY: &str = "key";
pub(super) const KEYS: &str = "keys";
/// Takes the words in the key box as the names of the servers.
pub(super) const SERVERS: &str = "servers";
pub(super) const VIRTUAL_NODES: &str = "virtual-nodes";
pub(super) const REPLICAS: &str = "replicas";
pub(super) const COMPARISON: &str = "comparison";

pub(super) const MANY_KEYS: u32 = 1_000;
/// With more, the bars have no room for their names.
const NAMED_SERVERS_MAX: usize = 20;
/// How many servers the reader can add at least to those that they have named.
const SPARES: u16 = 2;
/// When the servers that were down crash again. All have started by then.
const CRASH_US: u64 = 20_000;

/// The algorithms whose placement depends only on the members, except the store's own. The first is the default.
pub(super) fn compared_with(own: Algorithm) -> Vec<Algorithm> {
    use Algorithm::{Ketama, Maglev, Modulo, MultiProbe, Rendezvous, Ring};
    [Modulo, Ring, Rendezvous, Maglev, MultiProbe, Ketama].into_iter().filter(|it| *it != own).collect()
}

/// The few keys that were chosen for a cluster of this size.
pub(super) fn few_keys(nodes: u16) -> &'static [&'static str] {
    if nodes >= GROCERY_NODES { &GROCERIES } else { &FRUIT }
}

/// The distinct words in the key box, unless that still has its suggestion.
pub(super) fn words(typed: Option<&Value>) -> Vec<&str> {
    let Some(Value::Text(text)) = typed else { return Vec::new() };
    let mut seen = SortedSet::new();
    let words = text.split(|it: char| it.is_whitespace() || matches!(it, ',' | '，' | '、'));
    words.filter(|word| !word.is_empty() && seen.insert(*word)).collect()
}

/// The stored keys, each with one of its values, except those that the options generate.
fn stored_data(options: &Options, nodes: &[Option<Server>]) -> Vec<KeyValue> {
    let given: SortedSet<_> = options.initial_data.iter().map(|entry| &entry.key).collect();
    let mut values = SortedMap::new();
    for (place, held) in nodes.iter().flatten().flat_map(Server::data) {
        let Some(version) = held.siblings.iter().find(|version| !version.is_deleted) else { continue };
        // A replica that missed a write still has the initial value.
        if !version.dot.is_initial() || (given.contains(&place.key) && !values.contains_key(&place.key)) {
            values.insert(place.key.clone(), version.value.clone());
        }
    }
    values.into_iter().map(|(key, value)| KeyValue { key, value }).collect()
}

/// The setup of a run that starts where this cluster is.
fn restarted(cluster: &Cluster<Server>, nodes: &[Option<Server>]) -> Option<ClusterSetup<Server>> {
    let mut setup = ClusterSetup { workload: None, chaos: None, ..ClusterSetup::clone(cluster.setup()) };
    let latest = nodes.iter().flatten().max_by_key(|node| node.membership().era())?;
    let members = latest.membership().nodes_with(|it| matches!(it.status, Status::Member | Status::Joining));
    let options = &mut setup.options;
    options.initial_members = members.last()?.0 + 1;
    options.spares = (0..options.initial_members).map(NodeId).filter(|it| !members.contains(it)).collect();
    (options.initial_data, options.clients_ask_members) = (stored_data(options, nodes), true);
    let crash = |node| Scripted {
        at_us: CRASH_US,
        from_leader: false,
        act: Intervention::Crash { node, unsynced: Unsynced::Torn, unsent: 0 },
    };
    let has_crashed = |node: &NodeId| {
        cluster.node(*node).is_none() && cluster.host(*node).is_some_and(|host| host.life > 0)
    };
    setup.script = (0..setup.nodes).map(NodeId).filter(has_crashed).map(crash).collect();
    setup.clients = setup.clients.max(1);
    Some(setup)
}

fn name_servers(setup: &mut ClusterSetup<Server>, names: &[&str], lang: Lang) -> Result<(), String> {
    let count = names.len();
    if count > NAMED_SERVERS_MAX {
        return Err(say!(
            lang,
            "These are {count} servers, and the limit is {NAMED_SERVERS_MAX}. For more, use `lamplight hash`.",
            "共有 {count} 台服务器，上限是 {NAMED_SERVERS_MAX} 台。更多的服务器请使用 `lamplight hash`。"
        ));
    }
    (setup.nodes, setup.script) = ((count as u16 + SPARES).max(setup.nodes.min(GROCERY_NODES)), Vec::new());
    let options = &mut setup.options;
    (options.initial_members, options.spares, options.weights) = (count as u16, Vec::new(), Vec::new());
    options.server_names = names.iter().map(|name| (*name).into()).collect();
    (options.tokens, options.token_range, options.key_tokens, options.racks) = Default::default();
    match options.errors(setup.nodes).into_iter().find(|it| it.field == "server_names") {
        Some(_) => Err(say!(
            lang,
            "A server's name has at most {NAME_CHARS_MAX} characters, and is not another server's address, such as n2.",
            "服务器名称最多 {NAME_CHARS_MAX} 个字符，且不能是另一台服务器的地址（如 n2）。"
        )),
        None => Ok(()),
    }
}

fn restate(
    cluster: &Cluster<Server>,
    nodes: &[Option<Server>],
    adjustment: &Adjustment,
    previews: &Previews,
    lang: Lang,
) -> Restated<Server> {
    if adjustment.setting == COMPARISON {
        return Ok(None);
    }
    let mut setup =
        restarted(cluster, nodes).ok_or_else(|| say!(lang, "The ring has no members.", "环上没有成员。"))?;
    let options = &mut setup.options;
    match (adjustment.setting.as_str(), &adjustment.value) {
        (VIRTUAL_NODES, Value::Number(count)) => options.virtual_nodes = *count,
        (REPLICAS, Value::Number(count)) => {
            options.replicas = u16::try_from(*count).unwrap_or(u16::MAX);
            (options.read_quorum, options.write_quorum) =
                (options.replicas / 2 + 1, options.replicas / 2 + 1);
        }
        (KEYS, Value::Number(MANY_KEYS)) => {
            (options.initial_keys, options.initial_data) = (MANY_KEYS, Vec::new());
            // In small chunks, so many keys would take minutes to move.
            options.chunk_keys = options.chunk_keys.max(MANY_KEYS / 10);
        }
        (KEYS, _) => {
            (options.initial_keys, options.initial_data) = (0, data(few_keys(setup.nodes).iter().copied()))
        }
        (KEY, typed) => (options.initial_keys, options.initial_data) = (0, data(words(Some(typed)))),
        (SERVERS, _) => name_servers(&mut setup, &words(previews.get(KEY)), lang)?,
        _ => return Ok(None),
    }
    refusal(&setup, lang).map_or(Ok(Some(setup)), Err)
}

fn refusal(ClusterSetup { nodes, options, .. }: &ClusterSetup<Server>, lang: Lang) -> Option<String> {
    let (count, needed) = (options.initial_data.len(), options.replicas);
    if count > INITIAL_DATA_MAX {
        return Some(say!(
            lang,
            "These are {count} keys, and the limit is {INITIAL_DATA_MAX}. For more, use `lamplight hash`.",
            "共有 {count} 个键，上限是 {INITIAL_DATA_MAX} 个。更多的键请使用 `lamplight hash`。"
        ));
    }
    if options.initial_data.iter().any(|entry| entry.key.len() > TEXT_BYTES_MAX) {
        return Some(say!(
            lang,
            "A key is limited to {TEXT_BYTES_MAX} bytes.",
            "键最多 {TEXT_BYTES_MAX} 字节。"
        ));
    }
    let members = (0..*nodes).filter(|node| options.is_initial_member(NodeId(*node))).count();
    (members < needed.into()).then(|| {
        say!(
            lang,
            "{needed} replicas need at least {needed} servers.",
            "{needed} 个副本至少需要 {needed} 台服务器。"
        )
    })
}

fn is_settled(cluster: &Cluster<Server>) -> bool {
    let setup = cluster.setup();
    cluster.steps() >= setup.nodes.into()
        && setup.script.iter().all(|line| line.at_us <= cluster.now_us())
        && !cluster.nodes().iter().flatten().any(Server::is_recovering)
}

/// A crashed server's keys become available again only because the new run copies them before it crashes.
fn after_crashes(setup: &ClusterSetup<Server>, names: &dyn Names) -> Option<String> {
    let crashed = setup.script.iter().filter_map(|line| match line.act {
        Intervention::Crash { node, .. } => Some(names.of(node)),
        _ => None,
    });
    let (lang, count) = (names.lang(), setup.options.replicas);
    let crashed = Some(listed(&Vec::from_iter(crashed), lang)).filter(|it| count > 1 && !it.is_empty())?;
    Some(say!(
        lang,
        "The store has started again with {count} copies of each key, and then lost {crashed}. Replicas help only if they exist before the crash.",
        "已按每个键 {count} 个副本重新模拟，随后 {crashed} 再次崩溃。副本必须在崩溃之前就存在才有用。"
    ))
}

/// What the slider has changed: how many copies have another server, and how even the load is.
fn compare(
    old: &Options,
    setup: &ClusterSetup<Server>,
    adjustment: &Adjustment,
    names: &dyn Names,
) -> Option<String> {
    if adjustment.setting == REPLICAS {
        return after_crashes(setup, names);
    }
    let (lang, new) = (names.lang(), Some(&setup.options).filter(|_| adjustment.setting == VIRTUAL_NODES)?);
    let members = Vec::from_iter((0..setup.nodes).map(NodeId).filter(|node| new.is_initial_member(*node)));
    let generated = (0..new.initial_keys).map(key_name);
    let keys: SortedSet<_> = new.initial_data.iter().map(|it| it.key.clone()).chain(generated).collect();
    let place = |options: &Options| {
        let placement = options.placement(&members, setup.nodes).ok()?;
        let list =
            |key: &std::sync::Arc<str>| placement.preference_list(key.as_bytes(), options.replicas.into());
        Some(Vec::from_iter(keys.iter().map(list)))
    };
    let (before, after, count) = (place(old)?, place(new)?, new.virtual_nodes);
    let lead = say!(
        lang,
        "With {count} virtual node{} per {}",
        "每台{1}有 {count} 个虚拟节点时{0:.0}",
        lamplight_scene::lang::plural(count),
        SERVER.one(names)
    );
    if let ([old], [new], Some(key)) = (&before[..], &after[..], keys.iter().find(|key| is_quotable(key)))
        && new.len() == 1
    {
        let (from, to) = (names.of(*old.first()?), names.of(*new.first()?));
        return Some(match from == to {
            true => say!(
                lang,
                "{lead}, “{key}” stays on {to}, which still comes first on its walk.",
                "{lead}，“{key}”仍在 {to} 上，因为最先遇到的还是它。"
            ),
            false => say!(
                lang,
                "{lead}, “{key}” moves from {from} to {to}, which now comes first on its walk.",
                "{lead}，“{key}”从 {from} 迁到 {to}，因为现在最先遇到的是它。"
            ),
        });
    }
    let [was, is] = [&before, &after].map(|lists| {
        let load = |node: &NodeId| lists.iter().filter(|list| list.contains(node)).count();
        ratio_text(
            members.iter().map(load).max().unwrap_or(0),
            lists.iter().map(Vec::len).sum(),
            members.len(),
        )
    });
    let gained = |(old, new): (&Vec<NodeId>, &Vec<NodeId>)| new.iter().filter(|it| !old.contains(it)).count();
    let moved: usize = before.iter().zip(&after).map(gained).sum();
    let all: usize = after.iter().map(Vec::len).sum();
    // Both figures are for the final members, so `was` need not be what the picture showed.
    let former = old.virtual_nodes;
    let (server, copies) = (SERVER.one(names), usize::from(new.replicas));
    (all > 0).then(|| match copies {
        _ if copies >= members.len() => say!(
            lang,
            "{lead}, nothing moves, because every {server} has every key.",
            "{lead}，没有数据需要迁移，因为每台{server}都存有全部的键。"
        ),
        1 => say!(
            lang,
            "{lead}, the fullest has {is} times the mean, against {was} with {former}. The new positions move {moved} of {all} keys.",
            "{lead}，最满的一台是平均值的 {is} 倍，用 {former} 个时是 {was} 倍。位置变了，{all} 个键中有 {moved} 个随之迁移。"
        ),
        _ => say!(
            lang,
            "{lead}, the fullest has {is} times the mean, against {was} with {former}. The new positions move {moved} of {all} copies.",
            "{lead}，最满的一台是平均值的 {is} 倍，用 {former} 个时是 {was} 倍。位置变了，{all} 个副本中有 {moved} 个随之迁移。"
        ),
    })
}

fn explain(adjustment: &Adjustment, names: &dyn Names) -> Option<String> {
    let (lang, server, servers) = (names.lang(), SERVER.one(names), SERVER.many(names));
    Some(match (adjustment.setting.as_str(), &adjustment.value) {
        (KEY, typed) => match words(Some(typed)).len() {
            0 => return None,
            _ if adjustment.is_final => {
                say!(lang, "The store has started again with your keys.", "已用你的键重新模拟。")
            }
            1 => say!(
                lang,
                "The hash alone fixes the place, so nobody needs a directory. Press Read or Write to send a request.",
                "哈希值本身就决定了位置，所以无需查表。按“读取”或“写入”发送请求。"
            ),
            count => say!(
                lang,
                "These {count} words can replace the stored keys, or become the names of the {servers}.",
                "这 {count} 个词可以替换已存储的键，也可以用作{servers}的名称。"
            ),
        },
        (SERVERS, _) => say!(
            lang,
            "The store has started again with your {servers}. Their names are hashed, so other names give another placement.",
            "已用你的{servers}重新模拟。参与哈希的是名称，所以名称不同，键的分布也不同。"
        ),
        (VIRTUAL_NODES, Value::Number(1)) => say!(
            lang,
            "Each {server} has one position, so chance alone decides how long its range is.",
            "每台{server}只有一个位置，所以它的区间有多长全凭运气。"
        ),
        (VIRTUAL_NODES, _) => say!(
            lang,
            "Each {server}'s share is the sum of several ranges, so long and short ones tend to even out.",
            "每台{server}的份额是多个区间之和，所以长短区间往往相互抵消。"
        ),
        (KEYS, _) => say!(
            lang,
            "The store has started again with these keys. The {servers} are the same, so they divide the hashes as before.",
            "已用这些键重新模拟。各{servers}没有变，所以哈希值的划分也没有变。"
        ),
        (REPLICAS, Value::Number(1)) => say!(
            lang,
            "Each key has one copy, so it is unavailable while its {server} is down.",
            "每个键只有一个副本，所以{server}宕机期间它就不可用。"
        ),
        (REPLICAS, _) => say!(
            lang,
            "Each key's copies are on different {servers}, so one crash takes only one copy.",
            "每个键的副本都在不同的{servers}上，所以一次崩溃只影响一个副本。"
        ),
        _ => return None,
    })
}
