//! What a run starts from, as a form that knows no protocol: the figures, switches and choices of its scenario file.

use lamplight_scenario::json::FileError;
use lamplight_scenario::overrides::{Given, Override};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::registry::{OpenCause, Protocol, finish};
pub use super::setting_value::SettingValue;
use super::source::{self, Variation};
use super::workbench::Workbench;
use crate::protocol::{OptionError, Problem};
use crate::scenario::{Presets, json};
use crate::sim::ClusterSetup;
use crate::{Lang, word};

/// A setting, by its place in the setup: `nodes`, `options.election_timeout_us_min`.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Setting {
    /// Where it stands.
    pub path: String,
    /// What it is now.
    pub value: SettingValue,
}

/// Whether a field or a path names a time in µs, as `election_timeout_us_min` does. Its label has no unit.
pub fn is_duration(name: &str) -> bool {
    name.split('_').any(|word| word == "us")
}

/// The settings of a scenario file that can be changed in a form. Lists and what is made of parts are left out.
pub fn settings(file: &str) -> Vec<Setting> {
    let Ok(file) = serde_json::from_str::<Value>(file) else { return Vec::new() };
    let Some(setup) = file.get("setup").and_then(Value::as_object) else { return Vec::new() };
    let top = ["nodes", "clients"].into_iter().filter_map(|name| setting(name.to_owned(), setup.get(name)?));
    let options = setup.get("options").and_then(Value::as_object);
    let options = options.into_iter().flatten();
    top.chain(options.filter_map(|(name, value)| setting(format!("options.{name}"), value))).collect()
}

/// The fields of the setup dialog: the settings of a run's file, then the options that the file leaves out.
pub fn form(bench: &dyn Workbench) -> Vec<Setting> {
    let mut form = settings(&bench.json());
    for (field, value) in bench.omitted_options() {
        let path = format!("options.{field}");
        if !form.iter().any(|setting| setting.path == path) {
            form.push(Setting { path, value });
        }
    }
    form
}

/// The field name and label of each setting that has a label.
pub fn labels(bench: &dyn Workbench, settings: &[Setting], lang: Lang) -> Vec<(String, &'static str)> {
    let label = |field| match field {
        "nodes" => Some(word!(lang, "Nodes", "节点数")),
        "clients" => Some(word!(lang, "Clients", "客户端数")),
        option => bench.option_label(option, lang),
    };
    let fields = settings.iter().filter_map(|setting| setting.path.rsplit('.').next());
    fields.filter_map(|field| Some((field.to_owned(), label(field)?))).collect()
}

/// The setting with this JSON value, if a form can hold it.
pub fn setting(path: String, value: &Value) -> Option<Setting> {
    Some(Setting { path, value: SettingValue::of(value)? })
}

/// The settings of a JSON object such as `{"nodes": 7}`.
///
/// # Errors
/// The text is not such an object.
pub fn from_json(text: &str) -> Result<Vec<Setting>, String> {
    let fields: serde_json::Map<String, Value> =
        serde_json::from_str(text).map_err(|error| error.to_string())?;
    let read = |(path, value): (&String, &Value)| {
        setting(path.clone(), value).ok_or_else(|| format!("{path}: {value}"))
    };
    fields.iter().map(read).collect()
}

/// Opens the run of a scenario file with other settings, from its start and without its interventions.
pub fn rebuild(among: &[Protocol], file: &str, changes: &[Setting]) -> Result<Box<dyn Workbench>, OpenCause> {
    reopen(among, file, Variation::Setup(&overrides(changes)))
}

/// Like [`rebuild`], but a smaller cluster leaves out the actions that it cannot have, with a notice.
pub fn adapt(among: &[Protocol], file: &str, changes: &[Setting]) -> Result<Box<dyn Workbench>, OpenCause> {
    reopen(among, file, Variation::AdaptedSetup(&overrides(changes)))
}

fn reopen(among: &[Protocol], file: &str, variation: Variation<'_>) -> Result<Box<dyn Workbench>, OpenCause> {
    finish(source::vary(among, file, variation)).map_err(|rejected| match rejected.cause {
        OpenCause::File(error) => for_form(error),
        other => other,
    })
}

/// The setup of a scenario file with other settings.
pub fn changed_setup<P: Presets>(file: &str, changes: &[Setting]) -> Result<ClusterSetup<P>, OpenCause> {
    let base = json::value_of(&*json::read_saved::<P>(file)?.0.setup);
    lamplight_scenario::overrides::apply(Some(&base), &overrides(changes)).map_err(for_form)
}

/// The same changes for a setup or for the header of a script.
pub fn overrides(changes: &[Setting]) -> Vec<Override> {
    let change = |Setting { path, value }: &Setting| {
        let value = match value {
            SettingValue::Figure(figure) => json!(figure),
            SettingValue::Switch(on) => json!(on),
            SettingValue::Word(word) => json!(word),
        };
        Override { path: path.clone(), value: Given::Value(value) }
    };
    changes.iter().map(change).collect()
}

/// The error as a form shows it: an unknown choice belongs to its field, and no path mentions the file.
fn for_form(error: FileError) -> OpenCause {
    let FileError::Form(error) = error else { return error.into() };
    let error = error.within_setup();
    OpenCause::File(match error.known_choices() {
        Some(known) => FileError::Invalid(vec![OptionError::new(
            &error.path,
            Problem::UnknownWord { known: known.to_owned() },
        )]),
        None => error.into(),
    })
}
