//! What a fault plan needs of a condition: its labels replaced by nodes, and the times at which it can change.

use super::{Condition, Operand, Operator, Tree, Who};
use crate::facts::FactValue;
use crate::protocol::{ClientId, NodeId};

/// How a label is printed. Plans number their labels, and do not keep the names that a script gave them.
pub(crate) fn label_name(label: u8) -> String {
    format!("label{}", u16::from(label) + 1)
}

impl Condition {
    /// Replaces each label with the node at its position.
    pub(crate) fn resolve_labels(&mut self, nodes: &[NodeId]) {
        let resolve = |who: &mut Who| {
            if let Who::Label(label) = *who
                && let Some(node) = nodes.get(usize::from(label))
            {
                *who = Who::One(node.0);
            }
        };
        self.tree.for_each_subject(&resolve);
        for test in &mut self.tests {
            if let Operand::Node(who) | Operand::Fact { who, .. } = &mut test.value {
                resolve(who);
            }
        }
        for letter in &mut self.letters {
            letter.from.iter_mut().chain(&mut letter.to).for_each(resolve);
        }
    }

    /// The same condition with the texts that it looks for in lowercase, if that changes any.
    pub(crate) fn in_lowercase(&self) -> Option<Condition> {
        let mut lowercase = self.clone();
        for test in
            lowercase.tests.iter_mut().filter(|test| matches!(test.operator, Operator::Is | Operator::Has))
        {
            if let Operand::Value(FactValue::Text(text)) = &mut test.value {
                text.make_ascii_lowercase();
            }
        }
        (lowercase != *self).then_some(lowercase)
    }

    /// The client, if this is just `c1 was answered`.
    pub(crate) fn answered_client(&self) -> Option<ClientId> {
        let Tree::Parties { who: Who::One(index), test } = self.tree else { return None };
        (self.tests.get(test)?.value == Operand::Response).then_some(ClientId(index))
    }

    /// The first time after `now_us` at which a claim about the time can change, in µs.
    pub(crate) fn next_time_us(&self, now_us: u64) -> Option<u64> {
        self.tree.next_time_us(now_us)
    }
}

impl Tree {
    fn for_each_subject(&mut self, change: &dyn Fn(&mut Who)) {
        match self {
            Tree::All(parts) | Tree::Any(parts) => {
                parts.iter_mut().for_each(|part| part.for_each_subject(change));
            }
            Tree::Not(part) => part.for_each_subject(change),
            Tree::Parties { who, .. } => change(who),
            _ => {}
        }
    }

    fn next_time_us(&self, now_us: u64) -> Option<u64> {
        match self {
            Tree::All(parts) | Tree::Any(parts) => {
                parts.iter().filter_map(|part| part.next_time_us(now_us)).min()
            }
            Tree::Not(part) => part.next_time_us(now_us),
            // `>=` and `<` change at the time itself, and `>` and `<=` one microsecond later.
            Tree::Time(_, us) => [*us, us.saturating_add(1)].into_iter().find(|us| *us > now_us),
            _ => None,
        }
    }
}
