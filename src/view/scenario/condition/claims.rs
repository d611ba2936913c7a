//! What a condition says about single facts, so that a picture can show it.

use super::{Condition, Operand, Operator, Tree, Who, Whom};
use crate::facts::FactValue;
use crate::protocol::NodeId;

/// A fact that has a value.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Claim {
    /// `None` if it is about a client, the cluster, or nodes that it does not name.
    pub node: Option<NodeId>,
    /// The fact's name.
    pub fact: &'static str,
    /// What it equals or contains.
    pub value: FactValue,
}

impl Condition {
    /// The claims that must be true if the condition is.
    pub(crate) fn equalities(&self) -> Vec<Claim> {
        let mut claims = Vec::new();
        self.collect_claims(&self.tree, &mut claims);
        claims
    }

    fn collect_claims(&self, tree: &Tree, claims: &mut Vec<Claim>) {
        match tree {
            Tree::All(parts) => parts.iter().for_each(|part| self.collect_claims(part, claims)),
            Tree::Parties { who: Who::Count(Operator::AtMost, _) | Who::Count(Operator::Is, 0), .. } => {}
            Tree::Parties { who, test } => claims.extend(self.tests.get(*test).and_then(|test| {
                let (Operator::Is | Operator::Has, Operand::Value(value)) = (test.operator, &test.value)
                else {
                    return None;
                };
                let node = match (who, test.of) {
                    (Who::One(index), Whom::Nodes) => Some(NodeId(*index)),
                    _ => None,
                };
                Some(Claim { node, fact: test.fact, value: value.clone() })
            })),
            _ => {}
        }
    }
}
