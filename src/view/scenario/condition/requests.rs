//! Whether a condition says anything in a run without requests.

use super::{Condition, Operand, Tree, Whom};

impl Condition {
    /// Whether it reads a fact of a client, `answers`, or a cluster fact that `counts_requests`.
    pub fn is_about_requests(&self, counts_requests: fn(&str) -> bool) -> bool {
        let is_meant =
            |of: Whom, fact: &str| of == Whom::Clients || (of == Whom::Cluster && counts_requests(fact));
        counts_answers(&self.tree)
            || self.tests.iter().any(|test| {
                is_meant(test.of, test.fact)
                    || matches!(test.value, Operand::Fact { of, fact, .. } if is_meant(of, fact))
            })
    }
}

fn counts_answers(tree: &Tree) -> bool {
    match tree {
        Tree::All(parts) | Tree::Any(parts) => parts.iter().any(counts_answers),
        Tree::Not(part) => counts_answers(part),
        other => matches!(other, Tree::Answers(..)),
    }
}
