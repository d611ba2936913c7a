//! What the `format` of a scenario file or a script means.
//!
//! | Format | Defaults | Built-in scenarios | Since |
//! |---|---|---|---|
//! | 1 | the former ones | the former ones | 5588e95 |
//! | 2 | today's, except in `locks` | the former ones | a3181632 |
//! | 3 | today's | today's | 0.6.0 |
//!
//! `former/PROTOCOL.json` has what differs from today. `tests/compat/setups.rs` fails if a default or a built-in scenario
//! changes and such a file does not supply the old value.

use serde_json::Value;

/// The format that is written, and that a script without a `format` line has.
pub const FORMAT: u32 = 3;

/// Each file has `defaults`, which are fields of a setup, and hold up to its `last_format`, or in format 1. The former
/// built-in scenarios had those of the `options` too, unless `presets` gives a scenario's own `setup` fields or `seed`.
const FORMER: &[(&str, &str)] = &[
    ("balancing", include_str!("former/balancing.json")),
    ("gluster", include_str!("former/gluster.json")),
    ("hdfs", include_str!("former/hdfs.json")),
    ("locks", include_str!("former/locks.json")),
    ("monitoring", include_str!("former/monitoring.json")),
    ("queue", include_str!("former/queue.json")),
    ("swim", include_str!("former/swim.json")),
    ("transactions", include_str!("former/transactions.json")),
    ("zab", include_str!("former/zab.json")),
];

fn former(protocol: &str) -> Option<Value> {
    FORMER.iter().find(|(name, _)| *name == protocol)?.1.parse().ok()
}

/// Whether this protocol's runs depend on the format.
pub fn matters_to(protocol: &str) -> bool {
    FORMER.iter().any(|(name, _)| *name == protocol)
}

/// Sets the fields that a setup of this format leaves out, where today's defaults are other ones.
pub fn add_former_defaults(protocol: &str, format: u32, setup: &mut Value) {
    let Some(former) = former(protocol) else { return };
    let last_format = former.get("last_format").and_then(Value::as_u64).unwrap_or(1);
    if let Some(defaults) = former.get("defaults").filter(|_| u64::from(format) <= last_format) {
        merge(setup, defaults, Existing::Keep);
    }
}

/// Turns today's built-in scenario into the one that this format means by its name.
pub fn restore_preset(protocol: &str, name: &str, format: u32, setup: &mut Value, seed: &mut u64) {
    let Some(former) = former(protocol).filter(|_| format < 3) else { return };
    if let Some((options, defaults)) = setup.get_mut("options").zip(former.pointer("/defaults/options")) {
        merge(options, defaults, Existing::Replace);
    }
    let own = |field| former.get("presets")?.get(name)?.get(field);
    if let Some(fields) = own("setup") {
        merge(setup, fields, Existing::Replace);
    }
    *seed = own("seed").and_then(Value::as_u64).unwrap_or(*seed);
}

/// The format of an address such as `queue/calm?seed=7&step=40`, if it names none. Pages wrote such addresses for runs
/// that readers shared, and a step belongs to the run that its reader saw.
pub fn of_address(has_step: bool) -> u32 {
    if has_step { 2 } else { FORMAT }
}

/// A script from the time when a missing `format` line meant format 1, with that line.
pub fn with_first_format(script: &str) -> String {
    let script = script.trim_start_matches('\u{feff}');
    let is_format =
        |line: &str| line.trim_start().get(..6).is_some_and(|word| word.eq_ignore_ascii_case("format"));
    if script.split(['\n', '\r']).any(is_format) { script.to_owned() } else { format!("format 1\n{script}") }
}

#[derive(Clone, Copy, PartialEq)]
enum Existing {
    Keep,
    Replace,
}

/// Unlike in a JSON merge patch, `null` is a value.
fn merge(target: &mut Value, fields: &Value, existing: Existing) {
    match (target, fields) {
        (Value::Object(target), Value::Object(fields)) => {
            for (name, field) in fields {
                merge(target.entry(name).or_insert_with(|| field.clone()), field, existing);
            }
        }
        (target, value) if existing == Existing::Replace => target.clone_from(value),
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn only_format_1_gets_former_defaults_and_only_where_it_is_silent() {
        let setup = |format| {
            let mut setup = json!({ "options": { "replace_datanode": true } });
            add_former_defaults("hdfs", format, &mut setup);
            setup["options"].take()
        };
        assert_eq!(setup(1), json!({ "replace_datanode": true, "close_without_sync": false }));
        assert_eq!(setup(2), json!({ "replace_datanode": true }));
    }

    #[test]
    fn a_script_keeps_its_own_format() {
        assert_eq!(with_first_format("protocol zab"), "format 1\nprotocol zab");
        assert_eq!(with_first_format("protocol zab\r\n Format 2"), "protocol zab\r\n Format 2");
    }
}
