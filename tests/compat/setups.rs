//! Saved data names built-in scenarios and leaves out defaults, so neither may change without a migration.

use lamplight::scene::open;
use serde_json::Value;

/// The first place where today's setup differs from the pinned one. A field that came later must be off.
fn difference(pinned: Option<&Value>, today: &Value, path: &str) -> Option<String> {
    let is_off =
        today.is_null() || today == false || today == 0 || today.as_array().is_some_and(Vec::is_empty);
    match (pinned, today) {
        (None | Some(Value::Object(_)), Value::Object(fields)) => {
            let names =
                fields.keys().chain(pinned.and_then(Value::as_object).into_iter().flat_map(|it| it.keys()));
            names.into_iter().find_map(|name| {
                difference(pinned.and_then(|it| it.get(name)), &today[name], &format!("{path}.{name}"))
            })
        }
        (None, _) if is_off => None,
        (Some(pinned), _) if pinned == today => None,
        _ => Some(format!("{path} is {today}, and was {}", pinned.unwrap_or(&Value::from("absent")))),
    }
}

/// Each line has a scenario file, and the seed and the setup that 0.5.0 gave it.
#[test]
fn every_default_and_built_in_scenario_keeps_its_meaning_in_earlier_formats() {
    let pins = Vec::from_iter(include_str!("stored/e7be67d1/setups.jsonl").lines());
    assert_eq!(pins.len(), 308 + 2 * 17);
    let differences = Vec::from_iter(pins.iter().filter_map(|line| {
        let pin: Value = line.parse().unwrap();
        let today: Value =
            open(&pin["file"].to_string()).map_err(|it| it.cause).unwrap().json().parse().unwrap();
        let found =
            ["seed", "setup"].iter().find_map(|name| difference(pin.get(name), &today[name], name))?;
        Some(format!("{}: {found}", pin["file"]))
    }));
    assert!(
        differences.is_empty(),
        "A migration in src/view/saved/ must supply the former values:\n{}",
        differences.join("\n")
    );
}
