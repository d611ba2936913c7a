//! JSON Schemas of the types that have hand-written serde implementations.

use std::borrow::Cow;
use std::collections::BTreeMap;

use schemars::json_schema;
pub use schemars::{JsonSchema, Schema, SchemaGenerator};

use crate::{NODES_MAX, NodeId, NodeSet, Participant, RuleName};

/// A protocol whose options, commands and operations derive [`JsonSchema`].
pub trait HasSchema: Participant<Options: JsonSchema, Command: JsonSchema, Operation: JsonSchema> {}

impl<P: Participant<Options: JsonSchema, Command: JsonSchema, Operation: JsonSchema>> HasSchema for P {}

impl JsonSchema for NodeSet {
    fn schema_name() -> Cow<'static, str> {
        "NodeSet".into()
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        let node = generator.subschema_for::<NodeId>();
        json_schema!({ "type": "array", "items": node, "uniqueItems": true, "maxItems": NODES_MAX })
    }
}

/// The schema of a `BreakRules`: one optional switch per rule.
pub fn of_rules(rules: &[RuleName]) -> Schema {
    let switch = |rule: &RuleName| json_schema!({ "type": "boolean", "default": false, "description": rule.meaning.trim() });
    let switches: BTreeMap<_, _> = rules.iter().map(|rule| (rule.name, switch(rule))).collect();
    json_schema!({ "type": "object", "properties": switches, "additionalProperties": false })
}

/// The part of `rules!` that depends on this crate's `schema` feature. A `cfg` inside `rules!` would test the caller's.
#[macro_export]
macro_rules! rules_schema {
    () => {
        impl $crate::schema::JsonSchema for BreakRules {
            fn schema_name() -> ::std::borrow::Cow<'static, str> {
                concat!(module_path!(), "::", "BreakRules").into()
            }

            fn inline_schema() -> bool {
                true
            }

            fn json_schema(_: &mut $crate::schema::SchemaGenerator) -> $crate::schema::Schema {
                $crate::schema::of_rules(Rule::NAMES)
            }
        }
    };
}
