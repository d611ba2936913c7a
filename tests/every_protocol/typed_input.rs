//! Scenario files as people type them, for the fields of each protocol.

use lamplight::scene::catalogue;
use lamplight_scene::lang::Lang;
use lamplight_scene::registry::protocol_of;
use serde_json::{Value, json};

use super::common::opened;

/// Every key and choice in capitals, every number in quotes, and every duration with a unit.
fn retyped(value: &Value, field: &str) -> Value {
    match value {
        Value::Object(fields) => Value::Object(
            fields.iter().map(|(name, value)| (name.to_uppercase(), retyped(value, name))).collect(),
        ),
        Value::Array(items) => items.iter().map(|item| retyped(item, field)).collect(),
        _ if [
            "key",
            "value",
            "expected",
            "path",
            "data",
            "alert",
            "expr",
            "traffic_query",
            "latency_query",
            "query",
            "search",
            "file",
            "text",
            "content",
        ]
        .contains(&field) =>
        {
            value.clone()
        }
        // The keys of a transaction are the user's text too.
        Value::String(_) if ["keys", "from", "to", "backed_by"].contains(&field) => value.clone(),
        Value::String(word) => json!(word.to_uppercase()),
        Value::Number(us) if field.contains("_us") => json!(format!("{us} µs")),
        Value::Number(_) | Value::Bool(_) => json!(value.to_string()),
        Value::Null => Value::Null,
    }
}

#[test]
fn a_key_that_looks_like_a_node_or_a_number_stays_text() {
    let file = "{format: 1, protocol: transactions, setup: {nodes: '11', script: [
        {at_us: 5ms, act: {command: {client: c1, command: {transfer: {from: 'yes', to: 'n2', amount: '5'}}}}},
        {at_us: 6ms, act: {command: {client: c1, command: {read: {keys: ['007']}}}}},
        {at_us: 7ms, act: {cut: {from: n1, to: n2, both_ways: yes}}},
    ]}}";
    let file: Value = serde_json::from_str(&opened(file).json()).unwrap();
    let act = |at: usize| &file["setup"]["script"][at]["act"];
    assert_eq!(act(0)["command"]["command"]["transfer"], json!({"from": "yes", "to": "n2", "amount": 5}));
    assert_eq!(act(1)["command"]["command"]["read"]["keys"], json!(["007"]));
    assert_eq!(act(2)["cut"]["to"], json!({"node": 1}));
}

#[test]
fn every_built_in_scenario_survives_retyping_and_has_no_warning() {
    for card in catalogue(Lang::En) {
        let run = opened(&card.id);
        assert_eq!(run.warnings(Lang::En), [""; 0], "{}", card.id);
        let file: Value = serde_json::from_str(&run.json()).unwrap();
        let typed = json!({
            "FORMAT": 1, "PROTOCOL": card.protocol.to_uppercase(), "SEED": card.seed.to_string(),
            "SETUP": retyped(&file["setup"], ""),
        });
        assert_eq!(opened(&typed.to_string()).json(), run.json(), "{}", card.id);
    }
}

/// The protocol is found before its own fields are known.
#[test]
fn a_protocols_own_choices_and_nodes_need_no_quotes() {
    for (protocol, typed, canonical) in [
        ("raft", "{reads: Read Index, voters: [n1, n2]}", json!({"reads": "read_index", "voters": [0, 1]})),
        ("queue", "{acks: All}", json!({"acks": "all"})),
        ("consistent-hashing", "{algorithm: Multi Probe}", json!({"algorithm": "multi-probe"})),
    ] {
        let file = |options: &str| {
            format!(
                r#"{{"format": 1, "protocol": "{protocol}", "setup": {{"nodes": 7, "options": {options}}}}}"#
            )
        };
        assert_eq!(protocol_of(&file(typed)).as_deref(), Some(protocol));
        assert_eq!(opened(&file(typed)).json(), opened(&file(&canonical.to_string())).json());
    }
}
