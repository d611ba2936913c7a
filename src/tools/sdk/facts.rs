//! A node's fields, as text for the views and as facts for conditions.

use lamplight_scene::facts::{FactKind, FactOf, FactValue, Verb, VerbTest};
use lamplight_scene::word;

use crate::debug_text::{items, plain};
use crate::node::Node;
use crate::reflect::{for_each_index, nth};
use crate::{NodeId, Protocol};

const LEADS: &str = "considers_itself_leader";
pub(crate) const VERBS: &[Verb] =
    &[Verb { one: "leads", many: "lead", fact: LEADS, test: VerbTest::Flag(true) }];

#[derive(PartialEq)]
pub(crate) struct FieldText {
    pub name: &'static str,
    pub text: String,
}

impl<P: Protocol> Node<P> {
    const PADDED_FACTS: &[FactOf<Self>] = &for_each_index!(fact, P);
    pub(crate) const OWN_FACTS: &[FactOf<Self>] =
        match Self::PADDED_FACTS.split_at_checked(P::FIELDS.len() + 1) {
            Some((facts, _)) => facts,
            None => Self::PADDED_FACTS,
        };

    pub(crate) fn field_texts(&self) -> Vec<FieldText> {
        let fields = P::FIELDS.iter().enumerate();
        fields
            .filter_map(|(index, it)| Some(FieldText { name: it.name, text: self.field_text(index)? }))
            .collect()
    }

    pub(crate) fn field_text(&self, index: usize) -> Option<String> {
        Some(format!("{:?}", self.state.as_ref()?.field_at(index)))
    }

    fn field_fact(&self, index: usize) -> FactValue {
        let field = P::FIELDS.get(index).zip(self.field_text(index));
        field.and_then(|(field, text)| value(field.kind, &text)).unwrap_or(FactValue::None)
    }
}

/// The first fact is leadership, and the fields follow.
const fn fact<P: Protocol, const INDEX: usize>() -> FactOf<Node<P>> {
    match nth(P::FIELDS, INDEX.wrapping_sub(1)) {
        Some(field) => FactOf::new(
            field.name,
            field.kind,
            |lang| word!(lang, "a field of the node's state", "节点状态的一个字段"),
            |node, _| node.field_fact(INDEX.wrapping_sub(1)),
        ),
        None => FactOf::new(
            LEADS,
            FactKind::Flag,
            |lang| word!(lang, "whether it considers itself the leader", "它是否自认为是领导者"),
            |node, _| FactValue::Flag(node.term_led().is_some()),
        ),
    }
}

fn value(kind: FactKind, text: &str) -> Option<FactValue> {
    Some(match kind {
        _ if text == "None" => FactValue::None,
        FactKind::Flag => FactValue::Flag(plain(text).parse().ok()?),
        FactKind::Number => FactValue::number(plain(text).parse::<i128>().ok()?),
        FactKind::Node => FactValue::Node(NodeId::try_from(plain(text).to_owned()).ok()?.inner()),
        FactKind::Names => FactValue::Names(
            items(text).iter().map(|it| plain(it.key.unwrap_or(it.value)).to_owned()).collect(),
        ),
        _ => FactValue::Text(plain(text).to_owned()),
    })
}
