//! The generated JSON Schema accepts the files that the parser accepts, and no others.

use std::collections::BTreeMap;

use lamplight_protocol::{HasSchema, Problem};
use lamplight_scene::Portray;
use lamplight_scene::scenario::Presets;
use lamplight_scene::scenario::form_error::FormCause;
use lamplight_scene::scenario::json::{self, FileError};
use lamplight_scene::scenario::schema::{document, part};
use lamplight_scene::settings::{self, SettingValue};
use lamplight_sim::random::Stream;
use serde_json::{Value, json};

use crate::validator::Validator;
use crate::{open, scenarios};

/// Checks the schema of `P` against its built-in scenarios, mutations of them, and the bounds of its options.
pub fn check<P: Portray + HasSchema>() {
    let schema = document(&[part::<P>()]);
    let (validator, mut files) = (Validator::new(&schema), Vec::new());
    for id in scenarios::<P>() {
        let file = serde_json::from_str(&open::<P>(&id).json()).unwrap();
        assert_eq!(validator.faults(&file), [""; 0], "{id}");
        files.push(file);
    }
    let (allowed, refused) = agrees_on_mutations(&validator, &files, verdict_of::<P>, 300);
    assert!(allowed > 20 && refused > 20, "{allowed} allowed, {refused} refused");
    option_bounds_agree::<P>(&schema);
    the_setup_dialog_offers_every_option::<P>(&schema);
}

/// The name and the schema of each option.
fn options(schema: &Value) -> impl Iterator<Item = (&String, &Value)> {
    let options = &schema["allOf"][0]["then"]["properties"]["setup"]["properties"]["options"];
    let options = options["$ref"].as_str().map_or(options, |path| schema.pointer(&path[1..]).unwrap());
    options["properties"].as_object().into_iter().flatten()
}

/// A switch or number that files leave out at its default is in the dialog, with that default.
fn the_setup_dialog_offers_every_option<P: Portray>(schema: &Value) {
    let run = open::<P>(&scenarios::<P>().into_iter().next().unwrap());
    let mut form = settings::form(&*run);
    for (name, option) in options(schema) {
        let is_scalar = matches!(option["type"].as_str(), Some("boolean" | "integer"));
        let is_offered = form.iter().any(|setting| setting.path == format!("options.{name}"));
        assert!(is_offered || !is_scalar, "{name} is missing from `omitted_options`");
    }
    // An empty word stands for an unset choice.
    form.retain(|setting| setting.value != SettingValue::Word(String::new()));
    let setup = |changes| json::value_of(&settings::changed_setup::<P>(&run.json(), changes).unwrap());
    assert_eq!(setup(&form), setup(&[]));
}

/// The `schemars(range)` attributes repeat what `validate` checks, so the two are compared at each bound.
fn option_bounds_agree<P: Presets>(schema: &Value) {
    for (name, option) in options(schema) {
        let (Some(min), Some(max)) = (option["minimum"].as_u64(), option["maximum"].as_u64()) else {
            continue;
        };
        let read = |value: u64| {
            let file = json!({ "format": 1, "protocol": P::NAME, "setup": { "options": { name: value } } });
            json::read::<P>(&file.to_string())
        };
        for outside in [min.checked_sub(1), max.checked_add(1)].into_iter().flatten() {
            assert!(read(outside).is_err(), "only the schema refuses {name} = {outside}");
        }
        // An upper bound may depend on another option, as a quorum does on the number of replicas. A lower one may not.
        if let Err(FileError::Invalid(invalid)) = read(min) {
            let mut own = invalid.iter().filter(|invalid| invalid.field == format!("options.{name}"));
            assert!(
                !own.any(|invalid| matches!(invalid.problem, Problem::OutOfRange { .. })),
                "only the parser refuses {name} = {min}"
            );
        }
    }
}

/// What becomes of a file.
#[derive(PartialEq, Debug)]
pub enum Verdict {
    /// It is accepted.
    Read,
    /// Its form is right, and its figures are out of bounds or do not fit each other: a script names a node that the
    /// cluster does not have, a longest time is less than the shortest. The latter is beyond a schema.
    Invalid,
    /// It is malformed.
    Refused(json::FileError),
}

/// Parses a file of protocol `P`.
pub fn verdict_of<P: Presets>(text: &str) -> Verdict {
    match json::read::<P>(text) {
        Ok(_) => Verdict::Read,
        Err(FileError::Invalid(_)) => Verdict::Invalid,
        Err(FileError::Form(error)) if error.cause == FormCause::SameStep => Verdict::Invalid,
        Err(error) => Verdict::Refused(error),
    }
}

/// Every place in a file.
fn places(value: &Value, at: &str, found: &mut Vec<String>) {
    found.push(at.to_owned());
    match value {
        Value::Object(fields) => {
            for (name, field) in fields {
                places(field, &format!("{at}/{}", name.replace('~', "~0").replace('/', "~1")), found);
            }
        }
        Value::Array(items) => {
            for (number, item) in items.iter().enumerate() {
                places(item, &format!("{at}/{number}"), found);
            }
        }
        _ => {}
    }
}

/// One change to one place of a file.
fn changed(file: &Value, stream: &mut Stream) -> Value {
    let mut file = file.clone();
    let mut all = Vec::new();
    places(&file, "", &mut all);
    let at = all[stream.between(0, all.len() as u64 - 1) as usize].clone();
    let values = [
        json!(null),
        json!(true),
        json!(false),
        json!(0),
        json!(1),
        json!(-1),
        json!(7.0),
        json!(-0.0),
        json!(1e3),
        json!(1.5),
        json!(u64::MAX),
        json!(u32::MAX),
        json!(i64::MIN),
        json!(1e300),
        json!(1_000_001),
        json!(""),
        json!("heal"),
        json!("torn"),
        json!([]),
        json!({}),
        json!([[]]),
        json!([0]),
        json!({ "node": 0 }),
        json!({ "heal": null }),
        json!("calm"),
        json!("raft/calm"),
    ];
    let any = values[stream.between(0, values.len() as u64 - 1) as usize].clone();
    let place = file.pointer_mut(&at).unwrap();
    match (stream.between(0, 9), &mut *place) {
        (0..=2, Value::Object(fields)) if !fields.is_empty() => {
            let number = stream.between(0, fields.len() as u64 - 1) as usize;
            let name = fields.keys().nth(number).unwrap().clone();
            fields.remove(&name);
        }
        (3..=5, Value::Object(fields)) => {
            let names =
                ["colour", "node", "preset", "seed", "unsent", "$schema", "description", "options", "to"];
            fields.insert(names[stream.between(0, names.len() as u64 - 1) as usize].to_owned(), any);
        }
        (6, Value::Object(fields)) => *place = Value::Array(fields.values().cloned().collect()),
        (0..=4, Value::Array(items)) if !items.is_empty() => {
            items.remove(stream.between(0, items.len() as u64 - 1) as usize);
        }
        (5, Value::Array(items)) => items.push(any),
        (0..=3, Value::String(name)) => *place = json!({ (name.clone()): null }),
        (4, Value::String(name)) => *place = json!({ (name.clone()): {} }),
        (0..=3, Value::Number(number)) => {
            let whole = number.as_f64().unwrap();
            *place = json!(whole);
        }
        _ => *place = any,
    }
    file
}

/// Compares schema and parser on `count` mutated files. Returns how many the schema allowed and refused.
pub fn agrees_on_mutations(
    validator: &Validator,
    files: &[Value],
    verdict: fn(&str) -> Verdict,
    count: u64,
) -> (u32, u32) {
    let (mut allowed, mut refused, mut wrong) = (0, 0, BTreeMap::new());
    for number in 0..count {
        let mut stream = Stream::new(number, 11);
        let mut file = files[stream.between(0, files.len() as u64 - 1) as usize].clone();
        for _ in 0..1 + stream.bits().trailing_zeros().min(2) {
            file = changed(&file, &mut stream);
        }
        let text = file.to_string();
        let faults = validator.faults(&file);
        let verdict = verdict(&text);
        let shown = || text.chars().take(3_000).collect::<String>();
        if faults.is_empty() {
            allowed += 1;
            if let Verdict::Refused(why) = verdict {
                let why = why.to_string();
                wrong
                    .entry(why.clone())
                    .or_insert_with(|| format!("allowed, and refused: {why}: {}", shown()));
            }
        } else {
            refused += 1;
            if verdict == Verdict::Read {
                let why = faults[0].split(": ").last().unwrap_or_default().to_owned();
                wrong.entry(why).or_insert_with(|| format!("refused, and read: {faults:?}: {}", shown()));
            }
        }
    }
    let wrong: Vec<String> = wrong.into_values().take(12).collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n\n"));
    (allowed, refused)
}
