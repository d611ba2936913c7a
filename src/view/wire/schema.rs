//! Generates the JSON Schema of the JavaScript API's data. `scripts/lint/types.mjs` turns it into TypeScript.

use schemars::JsonSchema;
use schemars::generate::SchemaSettings;
use serde_json::{Value, json};

use crate::plain::Figure;
use crate::scene::Action;
use crate::scene::model::{Inspection, Table, Tape};

/// A schema whose definitions are the data types that `Cluster` takes and returns.
pub fn document(protocols: &[&str]) -> Value {
    // A field with a default is optional in an argument, but always present in a result.
    let mut arguments = SchemaSettings::draft2020_12().for_deserialize().into_generator();
    let mut results = SchemaSettings::draft2020_12().for_serialize().into_generator();
    let action = Action::json_schema(&mut arguments);
    results.subschema_for::<(Figure<'_>, Inspection, Table, Tape)>();

    let mut types = arguments.take_definitions(true);
    types.extend(results.take_definitions(true));
    types.insert("KnownIntervention".to_owned(), action.to_value());
    types.insert(
        "Protocol".to_owned(),
        json!({ "description": "The protocols in this package.", "enum": protocols }),
    );
    if let Some(protocol) = types.get_mut("Place").and_then(|place| place.pointer_mut("/properties/protocol"))
    {
        *protocol = json!({ "$ref": "#/$defs/Protocol" });
    }
    json!({ "$schema": "https://json-schema.org/draft/2020-12/schema", "$defs": types })
}
