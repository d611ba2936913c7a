//! The current values of the facts in a condition, to say why it does not hold.

use super::{Condition, Operand, Tree, Who, Whom};
use crate::facts::{Fact, FactValue};
use crate::protocol::{ClientId, NodeId};
use crate::sim::Address;

/// How many values are listed.
const VALUES_MAX: usize = 10;

/// The facts of one moment.
struct Moment<'m> {
    parties: &'m [(Address, Vec<Fact>)],
    cluster: &'m [Fact],
    /// The name of the first invariant that was violated.
    violated: Option<&'m str>,
    name: &'m dyn Fn(Address) -> String,
}

impl Condition {
    /// The facts that it mentions, in the syntax of conditions: `n1.term = 2`, `n3 is down`.
    pub fn values(
        &self,
        parties: &[(Address, Vec<Fact>)],
        cluster: &[Fact],
        violated: Option<&str>,
        name: &dyn Fn(Address) -> String,
    ) -> Vec<String> {
        let mut values = Vec::new();
        self.collect(&self.tree, &Moment { parties, cluster, violated, name }, &mut |value| {
            if values.len() < VALUES_MAX && !values.contains(&value) {
                values.push(value);
            }
        });
        values
    }

    fn collect(&self, tree: &Tree, moment: &Moment<'_>, add: &mut dyn FnMut(String)) {
        let node_name = |node: &NodeId| (moment.name)((*node).into());
        let value = |name: &str, facts: &[Fact], key: &str| {
            let text = match facts.iter().find(|fact| fact.key == key).map(|fact| &fact.value) {
                Some(FactValue::Node(node)) => node_name(node),
                Some(FactValue::Nodes(nodes)) if !nodes.is_empty() => {
                    Vec::from_iter(nodes.iter().map(node_name)).join(" ")
                }
                Some(other) => other.to_string(),
                None => return format!("{name} is down"),
            };
            format!("{name}.{key} = {text}")
        };
        let mut of_parties = |of: Whom, who: Who, key: &str| {
            if of == Whom::Cluster {
                return add(value("cluster", moment.cluster, key));
            }
            let leader = moment.cluster.iter().find(|fact| fact.key == "leader").map(|fact| &fact.value);
            let who = match (who, leader) {
                (Who::Leader, Some(FactValue::Node(node))) => Who::One(node.0),
                (Who::Leader, _) => return add(value("cluster", moment.cluster, "leader")),
                _ => who,
            };
            for (party, facts) in moment.parties {
                let (kind, index) = match *party {
                    Address::Node(NodeId(index)) => (Whom::Nodes, index),
                    Address::Client(ClientId(index)) => (Whom::Clients, index),
                };
                let is_meant = match who {
                    Who::One(one) => one == index,
                    Who::LeaderOf(group) => group.contains(NodeId(index)),
                    _ => true,
                };
                if kind == of && is_meant {
                    add(value(&(moment.name)(*party), facts, key));
                }
            }
        };
        match tree {
            Tree::All(parts) | Tree::Any(parts) => {
                parts.iter().for_each(|part| self.collect(part, moment, add))
            }
            Tree::Not(part) => self.collect(part, moment, add),
            Tree::Parties { who, test } => {
                if let Some(test) = self.tests.get(*test) {
                    // This comes first, because the facts of many parties can fill the list.
                    match test.value {
                        Operand::Fact { who, of, fact, .. } => of_parties(of, who, fact),
                        Operand::Node(Who::Leader) => of_parties(Whom::Cluster, Who::One(0), "leader"),
                        _ => {}
                    }
                    if self.may_await_response(test) {
                        of_parties(test.of, *who, "waiting");
                    }
                    of_parties(test.of, *who, test.fact);
                }
            }
            Tree::Answers(..) => of_parties(Whom::Clients, Who::Every, "answered"),
            Tree::Violated => add(match moment.violated {
                Some(invariant) => format!("violated ({invariant})"),
                None => "not violated".to_owned(),
            }),
            _ => {}
        }
    }
}
