//! Which stored keys a read can return.

use std::sync::Arc;

use lamplight_protocol::NodeSet;
use lamplight_scene::lang::plural;
use lamplight_scene::model::Tone;
use lamplight_scene::names::Names;
use lamplight_scene::situation::{Fact, Words};
use lamplight_scene::{Lang, say, word};

use super::reach::{common, those};
use super::{Absent, Blamed, Reach, Situation, quoted};
use crate::protocol::store::Server;

#[derive(PartialEq, Debug)]
pub enum Availability {
    Unavailable {
        keys: usize,
        all: usize,
        /// It has no nodes if the client reaches no server.
        absent: Absent,
        /// R and N. `None` if an absent server is not a replica, but has the only copy of a key that now belongs to others.
        quorum: Option<(u16, u16)>,
        are_all_down: bool,
        replicas: u16,
    },
    /// A read of these keys can get a quorum without reaching any server that has an acknowledged write.
    Stranded {
        keys: usize,
        first: Arc<str>,
        absent: Absent,
    },
    Available {
        has_lost: bool,
        basis: Basis,
    },
}

/// Why no key is unavailable.
#[derive(PartialEq, Debug)]
pub enum Basis {
    NoKeys,
    Whole,
    /// R and N.
    Quorum(u16, u16),
    Reached,
}

/// Collects the positions of the unavailable keys. Without a fault, a key waits only for a moment while it moves.
pub(super) fn outage(reach: &Reach<'_>, positions: &mut Vec<u64>) -> Blamed<Availability> {
    reach.faults.first()?;
    let (cluster, options) = (reach.moment.cluster, reach.moment.options());
    let up = those(NodeSet::all(cluster.setup().nodes), &|id| cluster.node(id).is_some());
    let (mut absent, mut stopped) = (Absent::default(), NodeSet::EMPTY);
    let (mut all, mut are_replicas, mut are_all_down) = (0, true, true);
    reach.each_key(&mut |place, holders| {
        all += 1;
        let is_stopped = common(holders, reach.running).is_empty();
        stopped = if is_stopped { stopped.union(holders) } else { stopped };
        let lack = match reach.quorum(place, true) {
            Ok(()) if !is_stopped => return,
            Ok(()) => {
                are_replicas = false;
                reach.sides.first().map(|side| (side.gate, holders))
            }
            Err(lack) => lack.map(|lack| (lack.gate, lack.nodes)),
        };
        if let Some((gate, nodes)) = lack.filter(|(_, nodes)| !nodes.without(absent.nodes).is_empty()) {
            absent = std::mem::take(&mut absent).with(reach, gate, nodes);
        }
        are_all_down &= common(holders, up).is_empty();
        positions.push(place.position);
    });
    positions.first()?;
    let mut faults = absent.blames(reach);
    faults.extend(reach.faults.iter().filter(|fault| stopped.contains(fault.node())));
    let (keys, replicas) = (positions.len(), options.replicas);
    let quorum = are_replicas.then_some((options.read_quorum, replicas));
    Some((Availability::Unavailable { keys, all, absent, quorum, are_all_down, replicas }, faults))
}

/// It describes the first side that is affected, and blames what hides a write from any side.
pub(super) fn stranded(reach: &Reach<'_>, unavailable: &[u64]) -> Blamed<Availability> {
    reach.faults.first()?;
    let (mut found, mut blamed) = (None, Absent::default());
    for side in &reach.sides {
        let (mut keys, mut first, mut nodes, mut hiding) = (0, None, NodeSet::EMPTY, NodeSet::EMPTY);
        for (place, versions) in reach.moment.cluster.monitor().keys() {
            let hidden =
                versions.filter(|it| it.is_acknowledged && common(it.holders, side.reached).is_empty());
            let holders = hidden.fold(NodeSet::EMPTY, |all, it| all.union(it.holders)).without(reach.wiped);
            hiding = hiding.union(holders);
            if !holders.is_empty()
                && unavailable.binary_search(&place.position).is_err()
                && reach.shortfall(side, place, true).is_none()
            {
                (keys, first, nodes) = (keys + 1, first.or(Some(place)), nodes.union(holders));
            }
        }
        blamed = blamed.with(reach, side.gate, hiding);
        if let (None, Some(first)) = (&found, first) {
            let absent = Absent::default().with(reach, side.gate, nodes);
            found = Some(Availability::Stranded { keys, first: first.key.clone(), absent });
        }
    }
    Some((found?, blamed.faults))
}

pub(super) fn available(now: &Situation<'_>) -> Option<Availability> {
    let (reach, options) = (&now.reach, now.reach.moment.options());
    let mut has_keys = false;
    reach.each_key(&mut |_, _| has_keys = true);
    let basis = match has_keys {
        _ if now.outage.is_some() => return None,
        false => Basis::NoKeys,
        true if reach.members().without(reach.running).is_empty() && !reach.is_split() => Basis::Whole,
        true if options.read_quorum < options.replicas => {
            Basis::Quorum(options.read_quorum, options.replicas)
        }
        true => Basis::Reached,
    };
    Some(Availability::Available { has_lost: now.loss.is_some(), basis })
}

pub(super) fn no_server(lang: Lang) -> String {
    say!(lang, "your client reaches no working server", "你的客户端连不上任何正常工作的服务器")
}

pub(super) fn too_few(
    request: &str,
    (needed, all): (u16, u16),
    absent: &Absent,
    names: &dyn Names,
) -> String {
    let (listed, state) = absent.described(names);
    say!(
        names.lang(),
        "a {request} needs {needed} of {all} replicas, and {listed} {state}",
        "{request}需要 {all} 个副本中的 {needed} 个，而 {listed} {state}"
    )
}

pub(super) fn why_unavailable(replicas: u16, lang: Lang) -> String {
    match replicas {
        1 => say!(
            lang,
            "Each key has one copy, so no other server can answer for it. A silent server keeps its keys, because it may be back soon.",
            "每个键只有一个副本，别的服务器无法代为响应。没有响应的服务器仍然保留它的键，因为它可能很快恢复。"
        ),
        _ => say!(
            lang,
            "A read waits for R replicas, and a write for W. With fewer, a read could miss the latest write, so the store keeps the client waiting.",
            "读取要等 R 个副本，写入要等 W 个。副本不够时，读取可能错过最新的写入，所以存储宁可让客户端等待。"
        ),
    }
}

pub(super) fn why_stale(lang: Lang) -> String {
    say!(
        lang,
        "A read is sure to see a write only if the two wait for a common server. That fails if the read and write quorums are too small to overlap, or if the write went to a fallback server or to one that has since been removed.",
        "只有读和写等到了同一台服务器，读取才一定能看到写入。如果读写法定人数太小而没有交集，或者写入落在了后备服务器或已被移除的服务器上，就做不到这一点。"
    )
}

impl Fact<Server> for Availability {
    fn words(&self, _: bool, names: &dyn Names) -> Words {
        let lang = names.lang();
        match self {
            &Availability::Unavailable { keys, all, ref absent, quorum, are_all_down, replicas } => {
                let (are, they_are, they_belong, it) = if keys == 1 {
                    ("is", "it is", "it belongs", "它")
                } else {
                    ("are", "they are", "they belong", "它们")
                };
                let (s, (listed, state)) = (plural(all), absent.described(names));
                let detail = match quorum {
                    _ if absent.nodes.is_empty() => no_server(lang),
                    None => say!(
                        lang,
                        "{they_are} only on {listed}, which {state}",
                        "{it}只存放在 {listed} 上，而该服务器{state}"
                    ),
                    Some((_, 1)) => {
                        say!(lang, "{they_belong} to {listed}, which {state}", "{it}所属的 {listed} {state}")
                    }
                    Some(quorum) => too_few(word!(lang, "read", "读取"), quorum, absent, names),
                };
                let headline = match are_all_down {
                    _ if all == 1 => say!(lang, "The only key is unavailable.", "唯一的键不可用。"),
                    true => say!(
                        lang,
                        "Every copy is down for {keys} of the {all} keys.",
                        "{all} 个键中有 {keys} 个没有可用副本。"
                    ),
                    false => say!(
                        lang,
                        "Reads fail for {keys} of the {all} keys.",
                        "{all} 个键中有 {keys} 个无法读取。"
                    ),
                };
                let sentence =
                    say!(lang, "{keys} of {all} key{s} {are} unavailable", "{all} 个键中有 {keys} 个不可用");
                Words::new(word!(lang, "unavailable", "不可用"), sentence)
                    .detail(detail)
                    .headline(headline, Tone::Bad)
                    .about(absent.nodes.iter())
                    .explained(why_unavailable(replicas, lang))
            }
            Availability::Stranded { keys, first, absent } => {
                let (key, (listed, state)) = (quoted(first, lang), absent.described(names));
                let (sentence, writes) = match keys {
                    1 => (
                        say!(lang, "Reads of {key} can miss a write", "读取{key}可能漏掉一次写入"),
                        "that write is",
                    ),
                    _ => (
                        say!(
                            lang,
                            "Reads of {keys} keys can miss writes",
                            "有 {keys} 个键的读取可能漏掉写入"
                        ),
                        "those writes are",
                    ),
                };
                Words::new(word!(lang, "may be stale", "可能过期"), sentence)
                    .detail(say!(
                        lang,
                        "{writes} only on {listed}, which {state}",
                        "存有写入的 {listed} {state}"
                    ))
                    .about(absent.nodes.iter())
                    .explained(why_stale(lang))
            }
            Availability::Available { has_lost, basis } => {
                let sentence = match (has_lost, basis) {
                    (_, Basis::NoKeys) => say!(lang, "No stored key is affected", "没有已存的键受到影响"),
                    (false, _) => say!(lang, "Every key can be read", "每个键都可以读取"),
                    (true, _) => say!(lang, "Every remaining key can be read", "剩下的每个键都可以读取"),
                };
                let detail = match basis {
                    Basis::NoKeys => say!(lang, "the store is empty", "存储是空的"),
                    Basis::Whole => {
                        say!(lang, "all members are up and connected", "所有成员都在运行，且彼此连通")
                    }
                    Basis::Quorum(needed, all) => {
                        say!(
                            lang,
                            "a read needs only {needed} of {all} copies",
                            "读取只需要 {all} 个副本中的 {needed} 个"
                        )
                    }
                    Basis::Reached => say!(
                        lang,
                        "your client still reaches the servers that have keys",
                        "你的客户端仍能连上存有键的服务器"
                    ),
                };
                let label = if *basis == Basis::NoKeys {
                    word!(lang, "no keys", "没有键")
                } else {
                    word!(lang, "available", "可用")
                };
                Words::new(label, sentence).detail(detail).explained(say!(
                    lang,
                    "The store has no leader. Each key depends only on its own replicas, so a fault matters only to the keys that it leaves with too few.",
                    "这个存储没有领导者。每个键只依赖它自己的副本，所以故障只影响那些因此而副本不足的键。"
                ))
            }
        }
    }
}
