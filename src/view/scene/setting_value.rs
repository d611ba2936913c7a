//! The value of one field of the setup dialog.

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
