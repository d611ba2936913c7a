//! Changes single fields of a setup, for the header of a script and the setup dialog.

use lamplight_saved::format::{FORMAT, add_former_defaults};
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::form_error::FormError;
use super::json::{self, FileError};
use super::naming::Naming;
use super::normalize::{self, FieldKinds};
use super::{Presets, numbers};
use crate::protocol::{OptionError, Problem};
use crate::sim::ClusterSetup;

/// A new value for one field of a setup. Links store it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Override {
    /// The field, such as `network.loss_ppm` or `script.0.at_us`.
    pub path: String,
    pub value: Given,
}

impl Override {
    /// The same change with an address for each value that is a node's name.
    pub(crate) fn with_addresses(&self, naming: &Naming) -> Override {
        let value = match &self.value {
            Given::Text(text) => Given::Text(naming.addressed_values(text)),
            value @ Given::Value(_) => value.clone(),
        };
        Override { path: self.path.clone(), value }
    }
}

/// A value for a field.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Given {
    Value(Value),
    /// As a user typed it. The field decides how a text such as `5ms`, `2%` or `n1` is read.
    Text(String),
}

impl Given {
    /// The value as it is, if it is JSON, and otherwise in canonical form.
    pub(crate) fn as_given(&self, path: &str, kinds: FieldKinds) -> Result<Value, FormError> {
        match self {
            Given::Value(value) => Ok(value.clone()),
            Given::Text(text) => numbers::plain(text).parse().or_else(|_| self.canonical(path, kinds)),
        }
    }

    /// The value in canonical form, even if it is JSON already: `"5ms"` is 5000 in a field for a time.
    fn canonical(&self, path: &str, kinds: FieldKinds) -> Result<Value, FormError> {
        let text = match self {
            Given::Value(Value::String(text)) | Given::Text(text) => text,
            Given::Value(value) => return Ok(value.clone()),
        };
        let canonical = normalize::canonical_at(path, text, kinds)?;
        Ok(numbers::plain(&canonical).parse().unwrap_or_else(|_| text.as_str().into()))
    }
}

/// A valid setup with these changes, in order. Without a `base`, fields that are not set have their defaults.
///
/// # Errors
/// A path names no field, a value does not fit its field, or the resulting setup is invalid.
pub fn apply<P: Presets>(base: Option<&Value>, changes: &[Override]) -> Result<ClusterSetup<P>, FileError> {
    apply_in_format(FORMAT, base, changes)
}

/// [`apply`] with the defaults of a script or file format.
pub fn apply_in_format<P: Presets>(
    format: u32,
    base: Option<&Value>,
    changes: &[Override],
) -> Result<ClusterSetup<P>, FileError> {
    let read = |resolve: Resolve| Ok(complete(format, changed(base, changes, P::FIELD_KINDS, resolve)?)?);
    // As for a file, other spellings are tried only if the values cannot be read as they are.
    let setup = read(Given::as_given).or_else(|_: FileError| read(Given::canonical))?;
    setup.check().map_err(FileError::Invalid)?;
    Ok(setup)
}

/// Reads a setup, and gives the fields that it leaves out the defaults of this format. It does not check the bounds.
pub(crate) fn complete<P: Presets>(format: u32, mut given: Value) -> Result<ClusterSetup<P>, FormError> {
    add_former_defaults(P::NAME, format, &mut given);
    let mut setup = json::read_setup_value::<P>(&given)?;
    if let Some(nodes) = P::default_nodes(&setup.options).filter(|_| given.get("nodes").is_none()) {
        setup.nodes = nodes;
    }
    if let Some(timeout_us) = P::CLIENT_TIMEOUT_US.filter(|_| given.pointer("/client/timeout_us").is_none()) {
        setup.client.timeout_us = timeout_us;
    }
    Ok(setup)
}

type Resolve = fn(&Given, &str, FieldKinds) -> Result<Value, FormError>;

fn changed(
    base: Option<&Value>,
    changes: &[Override],
    kinds: FieldKinds,
    resolve: Resolve,
) -> Result<Value, FileError> {
    let mut setup = base.cloned().unwrap_or_else(|| Value::Object(serde_json::Map::new()));
    for Override { path, value } in changes {
        if !json::set(&mut setup, path, resolve(value, &format!("setup.{path}"), kinds)?) {
            let shown: String = path.chars().take(PATH_CHARS_SHOWN).collect();
            let cause = Problem::custom("is not a setting", "不是有效的设置项");
            return Err(FileError::Invalid(vec![OptionError::new(shown, cause)]));
        }
    }
    Ok(setup)
}

/// How many characters of an unknown path an error repeats.
const PATH_CHARS_SHOWN: usize = 80;
