//! Extracts the scenario titles that the page lists from the catalogue, and orders the protocols by topic.

use serde_json::Value;

fn main() -> Result<(), Box<dyn std::error::Error>> {
    println!("cargo::rerun-if-changed=build.rs");
    println!("cargo::rerun-if-changed=../../../static/catalogue.json");

    // The page lists scenarios by their titles. What to look for in one is for its engine to say.
    let mut titles: Value =
        serde_json::from_str(&std::fs::read_to_string("../../../static/catalogue.json")?)?;
    for protocol in list(&mut titles, "protocols") {
        for scenario in list(protocol, "scenarios").iter_mut().filter_map(Value::as_object_mut) {
            scenario.remove("look_for");
        }
    }
    list(&mut titles, "protocols")
        .sort_by_key(|protocol| protocol.pointer("/topic/order").and_then(Value::as_u64));
    // The labs are not in the catalogue, because the native CLI cannot run them.
    println!("cargo::rerun-if-changed=../../tools/lab/labs/index.json");
    let labs: Value = serde_json::from_str(&std::fs::read_to_string("../../tools/lab/labs/index.json")?)?;
    titles
        .get_mut("protocols")
        .and_then(Value::as_array_mut)
        .ok_or("the catalogue has no protocols")?
        .push(labs);
    let out = std::path::PathBuf::from(std::env::var("OUT_DIR")?);
    Ok(std::fs::write(out.join("titles.json"), titles.to_string())?)
}

/// The list of this name.
fn list<'a>(value: &'a mut Value, name: &str) -> &'a mut [Value] {
    value.get_mut(name).and_then(Value::as_array_mut).map_or(&mut [], Vec::as_mut_slice)
}
