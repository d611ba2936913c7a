//! A JSON Schema validator for the keywords that the scenario schema uses.

use serde_json::{Value, json};

/// What is wrong with a value, by the keywords that our schema uses; any other keyword is an error.
pub fn faults(root: &Value, schema: &Value, value: &Value, at: &str) -> Vec<String> {
    let mut found = Vec::new();
    let mut expect = |holds: bool, what: String| {
        if !holds {
            found.push(format!("{at}: {what}"));
        }
    };
    let is_valid = |schema: &Value| faults(root, schema, value, at).is_empty();
    let schemas = |list: &Value| list.as_array().unwrap().clone();
    let mut deeper = Vec::new();
    for (keyword, argument) in schema.as_object().unwrap() {
        match keyword.as_str() {
            "$schema" | "title" | "description" | "default" | "$defs" | "then" => {}
            "$ref" => {
                let pointer = argument.as_str().unwrap().strip_prefix('#').unwrap();
                deeper.extend(faults(root, root.pointer(pointer).unwrap(), value, at));
            }
            "const" => expect(equal(value, argument), format!("{value} is not {argument}")),
            "uniqueItems" => {
                let items = value.as_array().cloned().unwrap_or_default();
                let is_new =
                    |(at, item): (usize, &Value)| !items[..at].iter().any(|other| equal(other, item));
                expect(items.iter().enumerate().all(is_new), format!("{value} has something twice"));
            }
            "enum" if argument.as_array().unwrap().iter().any(Value::is_number) => {
                panic!("{at}: enum of numbers")
            }
            "enum" => {
                expect(argument.as_array().unwrap().contains(value), format!("{value} is none of {argument}"))
            }
            "type" => {
                let types = argument.as_array().map_or(std::slice::from_ref(argument), Vec::as_slice);
                let is = |name: &Value| match name.as_str().unwrap() {
                    "object" => value.is_object(),
                    "array" => value.is_array(),
                    "string" => value.is_string(),
                    "boolean" => value.is_boolean(),
                    "null" => value.is_null(),
                    // A number without a fraction is an integer, however it is written.
                    "integer" => {
                        value.is_u64() || value.is_i64() || value.as_f64().is_some_and(|f| f.fract() == 0.0)
                    }
                    other => panic!("type {other}"),
                };
                expect(types.iter().any(is), format!("{value} is no {argument}"));
            }
            "minimum" | "maximum" if !value.is_number() => {}
            "minimum" => expect(value.as_f64() >= argument.as_f64(), format!("{value} < {argument}")),
            "maximum" => expect(value.as_f64() <= argument.as_f64(), format!("{value} > {argument}")),
            "maxItems" => expect(
                value.as_array().is_none_or(|items| items.len() as u64 <= argument.as_u64().unwrap()),
                "too many".to_owned(),
            ),
            "required" => {
                for name in argument.as_array().unwrap() {
                    expect(value.get(name.as_str().unwrap()).is_some(), format!("no {name}"));
                }
            }
            "properties" => {
                for (name, property) in argument.as_object().unwrap() {
                    if let Some(inner) = value.get(name) {
                        deeper.extend(faults(root, property, inner, &format!("{at}/{name}")));
                    }
                }
            }
            "additionalProperties" => {
                assert_eq!(*argument, json!(false));
                let known = schema["properties"].as_object().unwrap();
                for name in value.as_object().into_iter().flatten().map(|(name, _)| name) {
                    expect(known.contains_key(name), format!("unknown {name}"));
                }
            }
            "items" => {
                for (number, item) in value.as_array().into_iter().flatten().enumerate() {
                    deeper.extend(faults(root, argument, item, &format!("{at}/{number}")));
                }
            }
            "oneOf" => {
                let valid = schemas(argument).iter().filter(|schema| is_valid(schema)).count();
                expect(valid == 1, format!("{value} fits {valid} of the forms"));
            }
            "not" => expect(!is_valid(argument), format!("{argument} is not allowed")),
            "anyOf" => expect(schemas(argument).iter().any(is_valid), format!("{value} fits no form")),
            "allOf" => {
                for schema in schemas(argument) {
                    deeper.extend(faults(root, &schema, value, at));
                }
            }
            "if" if is_valid(argument) => deeper.extend(faults(root, &schema["then"], value, at)),
            "if" => {}
            other => panic!("{at}: the test does not know {other}"),
        }
    }
    found.extend(deeper);
    found
}

/// JSON Schema compares numbers by value: 1 equals 1.0.
fn equal(a: &Value, b: &Value) -> bool {
    a == b || a.is_number() && a.as_f64() == b.as_f64()
}
