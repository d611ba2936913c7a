//! How things stand in the store, as facts and as a line.

use lamplight_protocol::NodeId;
use lamplight_scene::lang::plural;
use lamplight_scene::names::Names;
use lamplight_scene::{say, word};
use lamplight_sim::Cluster;

use super::{role_text, tables};
use crate::protocol::Algorithm;
use crate::protocol::store::{Entry, Server, Status};

/// From so many requests on it is worth telling who serves them.
const BUSY_REQUESTS: u64 = 3;

/// So many nodes are named, those with the most requests.
const BUSIEST: usize = 5;

/// How things stand.
#[derive(Clone, PartialEq, Debug)]
pub enum Headline {
    /// No node runs.
    NoneRuns,
    /// A node joins, leaves or is filled anew.
    Changes {
        /// Which one.
        node: NodeId,
        /// How it stands to the ring.
        entry: Entry,
        /// How many members have sent it all that it fetches, and how many have to.
        fetched: Option<(usize, usize)>,
        /// How many keys it holds.
        keys: usize,
    },
    /// Clients ask.
    Serves {
        /// How many members the ring has.
        members: usize,
        /// How many requests the busiest nodes have coordinated since they started, those with none left out.
        requests: Vec<(NodeId, u64)>,
        /// How many the other nodes have.
        others: u64,
    },
    /// Nothing changes.
    Calm {
        /// How keys are placed.
        algorithm: Algorithm,
        /// How many members the ring has.
        members: usize,
        /// How many copies of each key there are.
        replicas: u16,
    },
}

/// How things stand in this cluster, as the node sees the ring that knows its latest version.
pub(super) fn of(cluster: &Cluster<Server>) -> Headline {
    let (nodes, options) = (cluster.nodes(), &cluster.setup().options);
    let Some(latest) = nodes.iter().flatten().max_by_key(|node| node.membership().era()) else {
        return Headline::NoneRuns;
    };
    let is_changing = |node: &&Server| {
        matches!(node.entry().status, Status::Joining | Status::Leaving) || node.entry().refilling
    };
    if let Some(node) = nodes.iter().flatten().find(is_changing) {
        return Headline::Changes {
            node: node.id(),
            entry: node.entry(),
            fetched: node.transfer().map(|transfer| {
                let (_, done, sources) = transfer.progress();
                (done, sources)
            }),
            keys: node.data().len(),
        };
    }
    let members = latest.ring().members().len();
    let requests = nodes.iter().flatten().map(|node| (node.id(), node.coordinated()));
    let mut requests: Vec<(NodeId, u64)> = requests.filter(|(_, count)| *count > 0).collect();
    let all: u64 = requests.iter().map(|(_, count)| count).sum();
    if all >= BUSY_REQUESTS {
        requests.sort_by_key(|(_, count)| std::cmp::Reverse(*count));
        requests.truncate(BUSIEST);
        requests.sort_by_key(|(node, _)| *node);
        let named: u64 = requests.iter().map(|(_, count)| count).sum();
        return Headline::Serves { members, requests, others: all - named };
    }
    Headline::Calm { algorithm: options.algorithm, members, replicas: options.replicas }
}

/// The same as a line.
pub(super) fn text(headline: &Headline, names: &dyn Names) -> String {
    let lang = names.lang();
    match headline {
        Headline::NoneRuns => word!(lang, "All nodes are down.", "所有节点均已宕机。").to_owned(),
        Headline::Changes { node, entry, fetched: Some((done, sources)), keys } => {
            let (node, role) = (names.of(*node), role_text(*entry, lang));
            say!(
                lang,
                "{node} is {role}: {done} of {sources} transfers complete. Keys so far: {keys}.",
                "{node} {role}：已有 {keys} 个键，{sources} 个数据源中 {done} 个已传完。"
            )
        }
        Headline::Changes { node, entry, fetched: None, keys } if entry.status == Status::Leaving => {
            let (node, s) = (names.of(*node), plural(*keys));
            say!(
                lang,
                "{node} is leaving and handing off its {keys} key{s}.",
                "{node} 正在离开，移交 {keys} 个键。"
            )
        }
        Headline::Changes { node, .. } => {
            let node = names.of(*node);
            say!(lang, "{node} is waiting to learn its membership status.", "{node} 正在等待成员信息。")
        }
        Headline::Serves { members, requests, others } => {
            let mut counts: Vec<String> =
                requests.iter().map(|(node, count)| format!("{} {count}", names.of(*node))).collect();
            if *others > 0 {
                counts.push(say!(lang, "others {others}", "其余 {others}"));
            }
            let counts = lamplight_scene::telling::listed(&counts, lang);
            say!(
                lang,
                "{members} members; requests coordinated so far: {counts}.",
                "{members} 个成员；已协调的请求：{counts}。"
            )
        }
        Headline::Calm { algorithm, members, replicas } => {
            let algorithm = tables::algorithm_text(*algorithm, lang);
            say!(
                lang,
                "{algorithm}, {members} members, replication factor {replicas}.",
                "{algorithm}，{members} 个成员，复制因子 {replicas}。"
            )
        }
    }
}
