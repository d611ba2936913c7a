//! The value of one field of the setup dialog.

use lamplight_scenario::{Presets, json, overrides};
use serde::{Deserialize, Serialize};
use serde_json::Value;

/// What a setting can be.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum SettingValue {
    /// A whole number.
    Figure(u64),
    /// On or off.
    Switch(bool),
    /// One of the words that the protocol knows.
    Word(String),
}

impl SettingValue {
    /// `None` if a form cannot hold it.
    pub(crate) fn of(value: &Value) -> Option<SettingValue> {
        match value {
            Value::Number(number) => number.as_u64().map(SettingValue::Figure),
            Value::Bool(on) => Some(SettingValue::Switch(*on)),
            Value::String(word) => Some(SettingValue::Word(word.clone())),
            _ => None,
        }
    }
}

/// The paths of the options whose defaults format 2 changes, with their values there.
pub(crate) fn real_defaults<P: Presets>() -> Vec<(String, SettingValue)> {
    let setup = overrides::apply_in_format::<P>(2, None, &[]);
    let options = setup.map(|setup| json::value_of(&setup.options)).unwrap_or_default();
    let value = |path: &str| SettingValue::of(options.get(path.strip_prefix("options.")?)?);
    P::FORMAT_2_DEFAULTS.iter().filter_map(|(path, _)| Some(((*path).to_owned(), value(path)?))).collect()
}
