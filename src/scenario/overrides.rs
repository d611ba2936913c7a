//! Changes single fields of a setup, for the header of a script and the setup dialog.

use serde_json::Value;

use super::form_error::FormError;
use super::json::{self, FileError};
use super::normalize::{self, FieldKinds};
use super::{Presets, numbers};
use crate::protocol::{Cause, OptionError};
use crate::sim::ClusterSetup;

/// A new value for one field of a setup.
#[derive(Clone, Debug)]
pub struct Override {
    /// The field, such as `network.loss_ppm` or `script.0.at_us`.
    pub path: String,
    pub value: Given,
}

/// A value for a field.
#[derive(Clone, Debug)]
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
    let read = |resolve: Resolve| {
        Ok(json::read_setup_value::<P>(&changed(base, changes, P::FIELD_KINDS, resolve)?)?)
    };
    // As for a file, other spellings are tried only if the values cannot be read as they are.
    let setup = read(Given::as_given).or_else(|_: FileError| read(Given::canonical))?;
    setup.check().map_err(FileError::Invalid)?;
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
            let cause = Cause::custom("is not a setting", "不是一项设置");
            return Err(FileError::Invalid(vec![OptionError::new(shown, cause)]));
        }
    }
    Ok(setup)
}

/// How many characters of an unknown path an error repeats.
const PATH_CHARS_SHOWN: usize = 80;
