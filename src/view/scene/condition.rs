//! Conditions over the run of a protocol. [`lamplight_scenario::condition`] describes the language.

use lamplight_scenario::condition::{self as language, FactTables, Names, Walk, of_every_node};
pub use lamplight_scenario::condition::{
    BYTES_MAX, CLAIMS_MAX, Condition, ConditionError, ConditionProblem, DEPTH_MAX, Wanted,
};

use super::facts::{self, Fact, FactName, OF_EVERY_CLIENT, OF_EVERY_NODE, Verb};
use super::names::Naming;
use super::portray::Portray;
use super::{Lang, Workbench};
use crate::protocol::NodeId;
use crate::sim::{Address, Cluster, Step, Watcher};

/// The names that a condition can use: those of a protocol, in a cluster of this size.
#[derive(Clone, Debug)]
pub struct Vocabulary {
    /// The facts of its nodes, without those that every node has.
    pub facts: Vec<FactName>,
    /// The facts of the whole cluster, without those that every cluster has.
    pub cluster: Vec<FactName>,
    /// Its verbs, without those that every node has.
    pub verbs: &'static [Verb],
    /// The kinds of its messages.
    pub kinds: &'static [&'static str],
    /// The nodes that go by another name, too.
    pub named: &'static [(&'static str, NodeId)],
    /// How many nodes there are.
    pub nodes: u16,
    /// How many clients there are.
    pub clients: u16,
}

impl Vocabulary {
    /// The names of a protocol.
    pub fn of<P: Portray>(nodes: u16, clients: u16) -> Vocabulary {
        let facts = P::FACTS.iter().map(|fact| fact.name).collect();
        let cluster = P::CLUSTER_FACTS.iter().map(|fact| fact.name).collect();
        let (verbs, kinds, named) = (P::VERBS, P::MESSAGE_KINDS, P::NAMED_NODES);
        Vocabulary { facts, cluster, verbs, kinds, named, nodes, clients }
    }

    /// The names in a cluster with this setup.
    pub(crate) fn in_cluster<P: Portray>(setup: &crate::sim::ClusterSetup<P>) -> Vocabulary {
        Vocabulary {
            kinds: P::message_kinds(&setup.options),
            ..Vocabulary::of::<P>(setup.nodes, setup.clients)
        }
    }

    pub(crate) fn names<'a>(&'a self, roles: &'a Naming) -> Names<'a> {
        let Vocabulary { ref facts, ref cluster, verbs, kinds, named, nodes, clients } = *self;
        Names { facts, cluster, verbs, kinds, named, roles, nodes, clients }
    }
}

/// Reads a condition. [`Workbench::condition`] also accepts role names, which depend on the setup.
///
/// # Errors
/// Where it is wrong, and why.
pub fn parse(text: &str, vocabulary: &Vocabulary) -> Result<Condition, ConditionError> {
    parse_with_roles(text, vocabulary, &Naming::default())
}

/// [`parse`] in a cluster whose nodes also have these names.
pub fn parse_with_roles(
    text: &str,
    vocabulary: &Vocabulary,
    roles: &Naming,
) -> Result<Condition, ConditionError> {
    language::parse(text, vocabulary.names(roles))
}

/// Reads a condition that a person typed. An error is a sentence, which lists the role names if a node is wanted.
pub fn read(bench: &dyn Workbench, text: &str, lang: Lang) -> Result<Condition, String> {
    bench.condition(text).map_err(|error| error.text_with_roles(&bench.naming(), lang))
}

pub(crate) fn tables<P: Portray>() -> FactTables<P> {
    FactTables {
        nodes: P::FACTS,
        in_cluster: P::FACTS_IN_CLUSTER,
        cluster: P::CLUSTER_FACTS,
        result_text: P::result_text,
        former_result_text: P::former_result_text,
        read_field: P::PROGRAM.and_then(|program| program.read_field),
    }
}

/// The facts of all parties: first the nodes, then the clients. Of a node that is down there are only those that every
/// node has.
pub(crate) fn facts<P: Portray>(cluster: &Cluster<P>) -> Vec<(Address, Vec<Fact>)> {
    let options = &cluster.setup().options;
    let nodes = (0..cluster.setup().nodes).map(NodeId).map(|node| {
        let common = OF_EVERY_NODE
            .iter()
            .filter_map(|name| Some(Fact { key: name.key, value: of_every_node(cluster, node, name.key)? }));
        let mut own = cluster.node(node).map(|process| process.facts(options)).unwrap_or_default();
        for fact in &mut own {
            if let Some(reader) = P::FACTS_IN_CLUSTER.iter().find(|reader| reader.key == fact.key) {
                fact.value = (reader.read)(cluster, node);
            }
        }
        (Address::Node(node), common.chain(own).collect())
    });
    let clients = cluster.clients().iter().map(|client| {
        let of_client = |name: &facts::FactName| Fact {
            key: name.key,
            value: facts::client_fact(cluster, client, name.key, P::result_text),
        };
        (Address::Client(client.id), OF_EVERY_CLIENT.iter().map(of_client).collect())
    });
    nodes.chain(clients).collect()
}

/// The facts of the whole cluster.
pub(crate) fn cluster_facts<P: Portray>(cluster: &Cluster<P>) -> Vec<Fact> {
    language::cluster_facts(cluster, &tables())
}

/// Evaluates a condition on a cluster that runs without a recording. Show it every step, and call [`Watch::holds`] after each.
pub struct Watch<'c, P: Portray>(Walk<'c, P>);

impl<'c, P: Portray> Watch<'c, P> {
    /// Starts to watch a cluster in which no invariant has been violated yet.
    pub fn new(condition: &'c Condition) -> Self {
        Watch(Walk::starting(condition, tables(), false))
    }

    /// Whether the condition holds now. `is_at_rest` says that the cluster has no further step to take.
    pub fn holds(&mut self, cluster: &Cluster<P>, is_at_rest: bool) -> bool {
        self.0.holds_now(cluster, is_at_rest)
    }
}

impl<P: Portray> Watcher<P> for Watch<'_, P> {
    fn wants_details(&self) -> bool {
        self.0.wants_details()
    }

    fn step(&mut self, cluster: &Cluster<P>, step: &Step<'_, P>) {
        self.0.step(cluster, step);
    }
}
