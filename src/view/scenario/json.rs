//! Scenarios as JSON files: readable, documented in `docs/scenario.schema.json`, refused with a clear error.

use std::sync::Arc;

pub use lamplight_saved::format::FORMAT;
use lamplight_saved::{first_release, format};
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::Value;

use super::form_error::{FormCause, FormError};
use super::normalize::{self, FieldKinds};
use super::saved::{Evidence, Fingerprint};
use super::text::NotText;
use super::{About, Preset, Presets, Scenario, aliases, numbers, slips, spelling};
use crate::protocol::{OptionError, Participant, Problem};
use crate::sim::{ClusterSetup, InterventionOf, Target, limits};
use crate::sorted::SortedMap;

/// The longest file that is read, in bytes.
pub const JSON_BYTES_MAX: usize = 4 * 1024 * 1024;
/// The same for a tape, which also holds all that an external program printed.
pub const TAPE_BYTES_MAX: usize = 64 * 1024 * 1024;

/// How many acts that cannot be are named, of many.
const WRONG_MAX: usize = 10;

/// How much of a value is shown where it is written in another way.
const SHOWN_CHARS: usize = 60;

/// Why a file is refused.
#[derive(Clone, PartialEq, Debug, thiserror::Error)]
pub enum FileError {
    /// It is too long to be read.
    #[error("the file is {0} bytes long; the limit is {JSON_BYTES_MAX}")]
    TooLong(usize),
    /// It is no text.
    #[error("this is not a scenario file: {0}")]
    NotText(#[from] NotText),
    /// It is some other text.
    #[error("this is not a scenario file; if it is a script, start it with a `protocol` or `scenario` line")]
    NotAScenario,
    /// It is not JSON, or not of this form.
    #[error("{0}")]
    Form(#[from] FormError),
    /// It was written by a later version.
    #[error("the file uses format {0}; this version supports up to {FORMAT}")]
    Newer(u32),
    /// It is about a protocol that is not built in. With those that are.
    #[error("unknown protocol `{0}`, expected one of: {1}")]
    Protocol(String, String),
    /// It names a preset that the protocol does not have.
    #[error("unknown scenario `{0}`")]
    Preset(String),
    /// Its figures are not valid.
    #[error("{}", .0.iter().map(ToString::to_string).collect::<Vec<_>>().join("; "))]
    Invalid(Vec<OptionError>),
}

/// What every scenario file begins with, whatever the protocol.
#[derive(Deserialize)]
struct Head {
    format: u32,
    protocol: String,
}

/// The protocol that a scenario file is about.
pub fn protocol_of(text: &str) -> Result<String, FileError> {
    match leniently(text, &[], protocol_of_plain) {
        // An unquoted word may be one of the protocol's own choices or nodes, so only its reader can find a real error.
        Err(FileError::Form(error)) if matches!(error.cause, FormCause::Syntax(_)) => {
            super::scanner::top_level_word(text, "protocol").map(str::to_owned).ok_or(error.into())
        }
        other => other,
    }
}

/// Reads a text as it is or, if its form is wrong, after [`normalize`] has rewritten it.
fn leniently<T>(
    text: &str,
    kinds: FieldKinds,
    mut read: impl FnMut(&str) -> Result<T, FileError>,
) -> Result<T, FileError> {
    let is_tape = || super::scanner::top_level_word(text, "protocol") == Some("lab");
    if text.len() > TAPE_BYTES_MAX || text.len() > JSON_BYTES_MAX && !is_tape() {
        return Err(FileError::TooLong(text.len()));
    }
    let error = match read(&numbers::plain(text)) {
        Err(FileError::Form(error)) => error,
        other => return other,
    };
    let canonical = normalize::canonical(text, kinds)?;
    if canonical == text.trim_end() {
        return Err(error.into());
    }
    read(&numbers::plain(&canonical)).map_err(|error| match error {
        FileError::Form(error) => FormError { column: None, ..error }.into(),
        other => other,
    })
}

/// The protocol of a canonical text in which whole numbers are written as digits.
fn protocol_of_plain(text: &str) -> Result<String, FileError> {
    let head: Head =
        serde_json::from_str(text).map_err(|error| match misspelt(text, &error.to_string()) {
            Some(message) => FormError::new("", FormCause::Data(message)),
            None => FormError::in_text(text, &error),
        })?;
    match head.format {
        1..=FORMAT => Ok(head.protocol),
        0 => Err(FormError::new("", FormCause::FormatZero).into()),
        newer => Err(FileError::Newer(newer)),
    }
}

/// What is said instead where a field of the head is not missing, but misspelt.
fn misspelt(text: &str, said: &str) -> Option<String> {
    let missing = said.strip_prefix("missing field `")?.split('`').next()?;
    let given: serde_json::Map<String, Value> = serde_json::from_str(text).ok()?;
    let name = slips::nearest(missing, given.keys().map(String::as_str))?;
    Some(format!("unknown field `{name}`, expected `{missing}`"))
}

#[derive(Serialize, Deserialize)]
#[cfg_attr(
    feature = "schema",
    derive(schemars::JsonSchema),
    schemars(inline, bound = "P: crate::protocol::HasSchema")
)]
#[serde(bound = "", deny_unknown_fields)]
pub(super) struct File<P: Participant> {
    /// The URL or path of this schema, for editors.
    #[serde(
        rename = "$schema",
        default,
        deserialize_with = "given",
        skip_serializing_if = "Option::is_none"
    )]
    #[cfg_attr(feature = "schema", schemars(with = "String"))]
    schema: Option<String>,
    /// A free-form description of the scenario.
    #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schema", schemars(with = "String"))]
    description: Option<String>,
    /// The version of the file format. Formats 1 and 2 keep earlier defaults and built-in scenarios, which can differ from
    /// those in this schema.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = FORMAT)))]
    format: u32,
    protocol: String,
    /// The built-in scenario to start from. Omit `setup` if you set this.
    #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schema", schemars(with = "String"))]
    preset: Option<String>,
    /// The seed. Defaults to the preset's seed, or to 1.
    #[serde(default)]
    seed: Option<u64>,
    #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schema", schemars(with = "ClusterSetup<P>"))]
    setup: Option<ClusterSetup<P>>,
    /// Interventions, at most one per step.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "schema", schemars(length(max = limits::INTERVENTIONS_MAX)))]
    interventions: Vec<Done<InterventionOf<P>>>,
    /// The step at which the run opens.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schemars(range(max = limits::STEPS_MAX)))]
    cursor: u32,
    /// Identifies the steps of the saved run, so that a different replay is reported. Remove it when you edit the file.
    #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schema", schemars(with = "Fingerprint"))]
    fingerprint: Option<Fingerprint>,
}

/// A field that may be left out, and is not `null` where it stands.
fn given<'de, D: Deserializer<'de>, T: Deserialize<'de>>(deserializer: D) -> Result<Option<T>, D::Error> {
    T::deserialize(deserializer).map(Some)
}

#[derive(Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(inline))]
#[serde(deny_unknown_fields)]
struct Done<I> {
    /// The number of steps that run before this intervention.
    #[cfg_attr(feature = "schema", schemars(range(max = limits::STEPS_MAX)))]
    step: u32,
    act: I,
    /// The message or other event that the intervention targets. If set, it applies only to that event.
    #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schema", schemars(with = "String"))]
    target: Option<String>,
    /// Whether the intervention was skipped when the run was saved. Each replay checks again.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    skipped: bool,
}

/// Reads a scenario of this protocol, in canonical form or as people type it (`docs/reference/SCENARIOS.md`).
pub fn read<P: Presets>(text: &str) -> Result<Scenario<P>, FileError> {
    Ok(read_saved(text)?.0)
}

/// Reads a scenario of this protocol, with what the file says about the run that was saved.
pub fn read_saved<P: Presets>(text: &str) -> Result<(Scenario<P>, Evidence), FileError> {
    leniently(text, P::FIELD_KINDS, read_plain::<P>)
}

/// Reads the `setup` of a scenario file from a value. It does not check the setup's bounds.
pub(crate) fn read_setup_value<P: Participant>(given: &Value) -> Result<ClusterSetup<P>, FormError> {
    let setup: ClusterSetup<P> = serde_path_to_error::deserialize(given).map_err(error_in_setup)?;
    misread(given, &value_of(&setup), "setup").map_or(Ok(setup), Err)
}

/// Reads a setup that a program has written. Reading from text shares its code with the files.
pub(crate) fn setup_of<P: Participant>(written: &Value) -> Option<ClusterSetup<P>> {
    serde_json::from_str(&written.to_string()).ok()
}

fn error_in_setup(error: serde_path_to_error::Error<serde_json::Error>) -> FormError {
    use serde_path_to_error::Segment;
    let message = error.inner().to_string();
    // As in a file, an unknown name is an error of the object that holds it.
    let length = error.path().iter().len().saturating_sub(message.starts_with("unknown field").into());
    let mut path = String::from("setup");
    for segment in error.path().iter().take(length) {
        path += &match segment {
            Segment::Seq { index } => format!("[{index}]"),
            name => format!(".{name}"),
        };
    }
    FormError::new(path, FormCause::Data(message))
}

/// Reads a canonical text in which whole numbers are written as digits.
fn read_plain<P: Presets>(text: &str) -> Result<(Scenario<P>, Evidence), FileError> {
    let protocol = protocol_of_plain(text)?;
    if !aliases::names(&protocol, P::NAME) {
        return Err(FileError::Protocol(protocol, P::NAME.to_owned()));
    }
    let form = |error: serde_json::Error| FormError::in_text(text, &error);
    let file: File<P> = serde_json::from_str(text).map_err(form)?;
    let given: Value = serde_json::from_str(text).map_err(form)?;
    if let Some(misread) = misread(&given, &value_of(&file), "") {
        return Err(misread.into());
    }
    let evidence = evidence_of(&file, &given);
    let (preset, mut setup, seed) = match (file.preset, file.setup) {
        (Some(name), None) => {
            let preset = preset_of::<P>(&name).ok_or(FileError::Preset(name))?;
            let (setup, seed) = preset.in_format(file.format);
            (Some(preset.name), setup, file.seed.unwrap_or(seed))
        }
        (None, _) if format::matters_to(P::NAME) => {
            let given = given.get("setup").cloned().unwrap_or_else(|| Value::Object(serde_json::Map::new()));
            (None, super::overrides::complete(file.format, given)?, file.seed.unwrap_or(1))
        }
        (None, setup) => (None, setup.unwrap_or_default(), file.seed.unwrap_or(1)),
        (Some(_), Some(_)) => {
            return Err(FormError::new("", FormCause::PresetAndSetup).into());
        }
    };
    if evidence.is_outdated {
        first_release::migrate(&mut setup);
    }
    setup.check().map_err(FileError::Invalid)?;
    let last = file.interventions.iter().map(|done| done.step).max().unwrap_or(0);
    for (field, step) in [("cursor", file.cursor), ("interventions[].step", last)] {
        if let Some(problem) = Problem::of_range(step.into(), 0, limits::STEPS_MAX.into()) {
            return Err(FileError::Invalid(vec![OptionError::new(field, problem)]));
        }
    }
    if file.interventions.len() > limits::INTERVENTIONS_MAX {
        let problem = Problem::TooMany { count: file.interventions.len(), most: limits::INTERVENTIONS_MAX };
        return Err(FileError::Invalid(vec![OptionError::new("interventions", problem)]));
    }
    let acts = file.interventions.iter().enumerate();
    let wrong = acts.filter_map(|(at, done)| {
        let problem = setup.check_intervention(&done.act).err()?;
        Some(OptionError::new(format!("interventions[{at}].act"), problem))
    });
    let wrong: Vec<OptionError> = wrong.take(WRONG_MAX).collect();
    if !wrong.is_empty() {
        return Err(FileError::Invalid(wrong));
    }
    let count = file.interventions.len();
    let interventions: SortedMap<u32, _> =
        file.interventions.into_iter().map(|done| (done.step, done.act)).collect();
    if interventions.len() != count {
        return Err(FormError::new("", FormCause::SameStep).into());
    }
    let about = About { schema: file.schema, description: file.description };
    Ok((
        Scenario { preset, setup: Arc::new(setup), seed, interventions, cursor: file.cursor, about },
        evidence,
    ))
}

fn evidence_of<P: Participant>(file: &File<P>, given: &Value) -> Evidence {
    let target = |done: &Done<_>| Some((done.step, Target::from(done.target.as_deref()?)));
    Evidence {
        is_outdated: first_release::wrote(given),
        fingerprint: file.fingerprint.clone(),
        targets: file.interventions.iter().filter_map(target).collect(),
        skipped: Vec::new(),
    }
}

/// The preset of this name, with or without the protocol's in front of it: `calm` and `raft/calm`.
pub(crate) fn preset_of<P: Presets>(name: &str) -> Option<Preset<P>> {
    let full = name.split_once('/').filter(|(protocol, _)| aliases::names(protocol, P::NAME));
    P::preset(full.map_or(name, |(_, own)| own))
}

/// The first place where a file says something else than what was read from it.
///
/// What reads JSON here is generous: it takes a list for an object, and `{"heal": null}` for `"heal"`. The schema allows
/// none of that. What is written again has to be what was given; only what has its default may be missing there.
fn misread(given: &Value, read: &Value, at: &str) -> Option<FormError> {
    match (given, read) {
        (Value::Object(given), Value::Object(read)) => given.iter().find_map(|(name, value)| {
            let at = if at.is_empty() { name.clone() } else { format!("{at}.{name}") };
            match read.get(name) {
                Some(read) => misread(value, read, &at),
                // It has its default. A field that is not known is refused where it is read.
                None => None,
            }
        }),
        // The order of a set says nothing.
        (Value::Array(given), Value::Array(read)) if is_same_set(given, read) => None,
        (Value::Array(given), Value::Array(read)) if given.len() == read.len() => {
            let pairs = given.iter().zip(read).enumerate();
            pairs
                .filter_map(|(number, (given, read))| misread(given, read, &format!("{at}[{number}]")))
                .next()
        }
        _ if given == read => None,
        _ => {
            let short = |value: &Value| value.to_string().chars().take(SHOWN_CHARS).collect::<String>();
            Some(FormError::new(at, FormCause::WrittenAs { given: short(given), read: short(read) }))
        }
    }
}

/// Whether a list of numbers is a set that was read from another order of them.
fn is_same_set(given: &[Value], read: &[Value]) -> bool {
    given.len() == read.len() && read.iter().all(|number| number.is_u64() && given.contains(number))
}

/// Writes a scenario. The setup is written out even where it is a preset's, so that the file stands alone.
pub fn write<P: Participant>(scenario: &Scenario<P>) -> String {
    write_saved(scenario, &Evidence::default())
}

/// Like [`write()`], with what lets a later version verify the run.
pub fn write_saved<P: Participant>(scenario: &Scenario<P>, evidence: &Evidence) -> String {
    let file = File::<P> {
        schema: scenario.about.schema.clone(),
        description: scenario.about.description.clone(),
        format: FORMAT,
        protocol: P::NAME.to_owned(),
        preset: None,
        seed: Some(scenario.seed),
        setup: Some((*scenario.setup).clone()),
        interventions: scenario
            .interventions
            .iter()
            .map(|(step, act)| Done {
                step: *step,
                act: act.clone(),
                target: evidence.targets.get(step).map(Target::to_string),
                skipped: evidence.skipped.binary_search(step).is_ok(),
            })
            .collect(),
        cursor: scenario.cursor,
        fingerprint: evidence.fingerprint.clone(),
    };
    serde_json::to_string_pretty(&value_of(&file)).unwrap_or_default()
}

/// Sets the field at a path such as `setup.nodes`. A missing field is added, so the reader refuses a misspelt name.
/// Returns false if the path leads into a number, a string or past the end of a list.
pub(crate) fn set(file: &mut Value, path: &str, value: Value) -> bool {
    let mut place = file;
    for name in path.split('.') {
        if place.is_null() {
            *place = Value::Object(serde_json::Map::new());
        }
        place = match place {
            Value::Object(fields) => {
                let name =
                    if fields.contains_key(name) { name.to_owned() } else { spelling::join_words(name, '_') };
                fields.entry(name).or_insert(Value::Null)
            }
            Value::Array(items) => match name.parse().ok().and_then(|index: usize| items.get_mut(index)) {
                Some(item) => item,
                None => return false,
            },
            _ => return false,
        };
    }
    *place = value;
    true
}

/// Anything as JSON. Plain data always has such a form.
///
/// All that is written goes through here, so that each type's serializer is compiled once.
pub fn value_of<T: Serialize + ?Sized>(data: &T) -> serde_json::Value {
    serde_json::to_value(data).unwrap_or_default()
}

/// Anything as one line of JSON.
pub fn text_of<T: Serialize + ?Sized>(data: &T) -> String {
    value_of(data).to_string()
}
