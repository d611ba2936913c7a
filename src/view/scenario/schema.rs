//! Generates the JSON Schema of scenario files from the types that parse them.

use schemars::generate::SchemaSettings;
use schemars::transform::{RecursiveTransform, Transform};
use schemars::{Schema, SchemaGenerator, json_schema};
use serde_json::{Value, json};

use super::Presets;
use super::json::File;
use crate::protocol::HasSchema;

/// One protocol's part of the schema.
pub struct Part {
    name: &'static str,
    presets: Vec<String>,
    file: fn(&mut SchemaGenerator) -> Schema,
}

/// The part for protocol `P`.
pub fn part<P: Presets + HasSchema>() -> Part {
    let presets = P::presets();
    let short = presets.iter().map(|preset| preset.name.to_owned());
    let full = presets.iter().map(|preset| format!("{}/{}", P::NAME, preset.name));
    Part {
        name: P::NAME,
        presets: short.chain(full).collect(),
        file: SchemaGenerator::subschema_for::<File<P>>,
    }
}

/// The schema of a scenario file for any of these protocols.
pub fn document(parts: &[Part]) -> Value {
    let mut generator = SchemaSettings::draft2020_12().into_generator();
    let mut cases = Vec::new();
    for Part { name, presets, file } in parts {
        let mut file = file(&mut generator);
        if let Some(Value::Object(preset)) = file.pointer_mut("/properties/preset") {
            preset.insert("enum".to_owned(), json!(presets));
        }
        let applies = json!({ "properties": { "protocol": { "const": name } }, "required": ["protocol"] });
        cases.push(json!({ "if": applies, "then": file }));
    }
    let names: Vec<_> = parts.iter().map(|part| part.name).collect();
    let mut schema = json_schema!({
        "$schema": "https://json-schema.org/draft/2020-12/schema",
        "title": "A Lamplight scenario",
        "description": "The canonical form of a scenario file, which Lamplight writes. It also reads the looser forms listed in docs/reference/SCENARIOS.md, such as \"500ms\" and \"n1\". Give `preset` or `setup`, or neither for the default cluster. An integer may be written as 7, 7.0 or 7e0.",
        "type": "object",
        "properties": { "protocol": { "enum": names } },
        "required": ["format", "protocol"],
        "not": { "required": ["preset", "setup"] },
        "allOf": cases,
        "$defs": generator.take_definitions(true),
    });
    RecursiveTransform(bound_integer).transform(&mut schema);
    schema.to_value()
}

/// Replaces a format such as `uint32`, which validators do not know, with the range that it stands for.
fn bound_integer(schema: &mut Schema) {
    let (min, max): (i64, u64) = match schema.get("format").and_then(Value::as_str) {
        Some("uint8") => (0, u8::MAX.into()),
        Some("uint16") => (0, u16::MAX.into()),
        Some("uint32") => (0, u32::MAX.into()),
        Some("uint64") => (0, u64::MAX),
        Some("int32") => (i32::MIN.into(), i32::MAX.unsigned_abs().into()),
        Some("int64") => (i64::MIN, i64::MAX.unsigned_abs()),
        _ => return,
    };
    let keywords = schema.ensure_object();
    keywords.remove("format");
    keywords.entry("minimum").or_insert(min.into());
    keywords.entry("maximum").or_insert(max.into());
}
