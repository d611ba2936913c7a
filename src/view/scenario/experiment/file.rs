//! Experiment files: their syntax and the names of their fields. Only the command line reads them, so errors are in English.

use std::fmt;

use serde::de::{Deserialize, Deserializer, Error, MapAccess, SeqAccess, Visitor};
use serde_json::{Map, Value};

use super::definition::{ExperimentError, ExperimentFile, KINDS};
use crate::FieldKind;
use crate::json::JSON_BYTES_MAX;
use crate::lang::Lang;
use crate::normalize::{FieldKinds, canonical};
use crate::spelling::{same_name, whole_number};
use crate::{numbers, slips, text};

const TOP: &[&str] =
    &["format", "description", "scenario", "seeds", "steady_state", "blast_radius", "faults", "abort"];
const SECTIONS: [(&str, &[&str]); 2] = [
    ("steady_state", &["condition", "warmup", "tolerance", "recovery"]),
    ("blast_radius", &["nodes", "where", "max_at_once"]),
];
const EVERY_FAULT: &[&str] = &["kind", "at", "duration", "count"];

/// How much of an unknown name is repeated in an error.
const SHOWN_CHARS: usize = 60;

impl ExperimentFile {
    /// Reads an experiment file. It accepts the same encodings and relaxed JSON as a scenario file.
    ///
    /// # Errors
    /// The first invalid field, or the position of a syntax error.
    pub fn read(bytes: &[u8]) -> Result<ExperimentFile, ExperimentError> {
        let mut file = parse(bytes).map_err(|text| ExperimentError::new("", text))?;
        if file.get("protocol").is_some() {
            let text = "this is a scenario file; an experiment names or contains its scenario in `scenario`";
            return Err(ExperimentError::new("", text));
        }
        check_names(&mut file, "", TOP)?;
        let format =
            file.get("format").and_then(|format| format.as_u64().or_else(|| whole_number(format.as_str()?)));
        if format != Some(1) {
            return Err(ExperimentError::new("format", "this version reads only \"format\": 1"));
        }
        for (section, known) in SECTIONS {
            if let Some(value) = file.get_mut(section).filter(|value| !value.is_null()) {
                check_names(value, section, known)?;
            }
        }
        let faults = file.get_mut("faults").and_then(Value::as_array_mut);
        for (index, fault) in faults.into_iter().flatten().enumerate() {
            check_fault(fault, &format!("faults[{index}]"))?;
        }
        ExperimentFile::from_value(&file, Lang::En)
    }
}

/// The fields of an embedded scenario that need no quotes. Its protocol is not known before the file has been parsed.
const SCENARIO_FIELDS: FieldKinds = {
    use FieldKind::{Choice, HyphenatedChoice, Nodes};
    &[
        ("site", Nodes),
        ("proposers", Nodes),
        ("acceptors", Nodes),
        ("learners", Nodes),
        ("voters", Nodes),
        ("reads", Choice),
        ("deadlock", Choice),
        ("presumption", Choice),
        ("service", Choice),
        ("persistence", Choice),
        ("distribution", Choice),
        ("discipline", Choice),
        ("arrivals", Choice),
        ("policy", Choice),
        ("mode", Choice),
        ("invalidation", Choice),
        ("placement", Choice),
        ("guarantee", Choice),
        ("acks", Choice),
        ("delivery", Choice),
        ("assignor", Choice),
        ("detector", Choice),
        ("algorithm", HyphenatedChoice),
    ]
};

fn parse(bytes: &[u8]) -> Result<Value, String> {
    if bytes.len() > JSON_BYTES_MAX {
        return Err(format!("the file is longer than the limit of {JSON_BYTES_MAX} bytes"));
    }
    let mut text = text::decode(bytes, false).map_err(|error| error.to_string())?;
    if serde_json::from_str::<Value>(&text).is_err() {
        text = canonical(&text, SCENARIO_FIELDS).map_err(|error| error.to_string())?;
    }
    let text = numbers::plain(&text);
    let read = serde_json::from_str::<UniqueKeys>(&text).and_then(|UniqueKeys| serde_json::from_str(&text));
    read.map_err(|error| format!("invalid JSON: {error}"))
}

fn check_fault(fault: &mut Value, path: &str) -> Result<(), ExperimentError> {
    let of_any_kind = KINDS.iter().flat_map(|(_, own)| own.iter());
    check_names(fault, path, &EVERY_FAULT.iter().chain(of_any_kind).copied().collect::<Vec<_>>())?;
    let name = fault.get("kind").and_then(Value::as_str).unwrap_or_default();
    let Some((kind, own)) = KINDS.iter().find(|(kind, _)| same_name(kind, name)) else {
        let text = unknown("kind of fault", name, &KINDS.map(|(kind, _)| kind));
        return Err(ExperimentError::new(&format!("{path}.kind"), text));
    };
    let mut keys = fault.as_object().into_iter().flat_map(Map::keys);
    match keys.find(|key| !EVERY_FAULT.contains(&key.as_str()) && !own.contains(&key.as_str())) {
        Some(key) => Err(ExperimentError::new(path, format!("a `{kind}` fault has no field `{key}`"))),
        None => Ok(()),
    }
}

/// Refuses unknown fields of an object, and respells the others canonically.
fn check_names(value: &mut Value, path: &str, known: &[&str]) -> Result<(), ExperimentError> {
    let error = |text: String| ExperimentError::new(path, text);
    let Value::Object(fields) = value else {
        return Err(error(format!("expected an object with the fields {}", known.join(", "))));
    };
    for (key, value) in std::mem::take(fields) {
        let name = known.iter().find(|name| same_name(name, &key));
        let name = name.ok_or_else(|| error(unknown("field", &key, known)))?;
        if fields.insert((*name).to_owned(), value).is_some() {
            return Err(error(format!("duplicate field `{name}`")));
        }
    }
    Ok(())
}

fn unknown(what: &str, name: &str, known: &[&str]) -> String {
    let name: String = name.chars().take(SHOWN_CHARS).collect();
    match slips::nearest(&name, known.iter().copied()) {
        Some(meant) => format!("unknown {what} `{name}`: did you mean `{meant}`?"),
        None if name.is_empty() => format!("expected a {what}: {}", known.join(", ")),
        None => format!("unknown {what} `{name}`; expected one of {}", known.join(", ")),
    }
}

/// Any JSON in which no object repeats a key. [`Value`] would silently keep the last one.
struct UniqueKeys;

impl<'de> Deserialize<'de> for UniqueKeys {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(UniqueKeys)
    }
}

macro_rules! accept {
    ($($method:ident($($value:ty)?)),*) => {$(
        fn $method<E: Error>(self $(, _: $value)?) -> Result<Self, E> {
            Ok(self)
        }
    )*};
}

impl<'de> Visitor<'de> for UniqueKeys {
    type Value = UniqueKeys;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("JSON")
    }

    accept!(visit_unit(), visit_bool(bool), visit_i64(i64), visit_u64(u64), visit_f64(f64), visit_str(&str));

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<Self, A::Error> {
        while items.next_element::<UniqueKeys>()?.is_some() {}
        Ok(self)
    }

    fn visit_map<A: MapAccess<'de>>(self, mut fields: A) -> Result<Self, A::Error> {
        let mut seen = Map::new();
        while let Some((key, UniqueKeys)) = fields.next_entry::<String, UniqueKeys>()? {
            if seen.insert(key.clone(), Value::Null).is_some() {
                return Err(A::Error::custom(format_args!("duplicate field `{key:.SHOWN_CHARS$}`")));
            }
        }
        Ok(self)
    }
}
