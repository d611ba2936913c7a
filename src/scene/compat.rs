//! The released functions that open runs, and conversions between today's errors and the released ones.

use super::open_error::{OpenCause, OpenError, Rejected, SourceError};
use super::registry::{Begun, Opened, Protocol, finish};
use super::settings::{self, Setting};
use super::source;
use super::workbench::Workbench;
use crate::protocol::Invalid;
use crate::protocol::compat::to_invalid;
use crate::scenario::Presets;
use crate::scenario::json::JsonError;
use crate::scenario::link::LinkError;
use crate::sim::ClusterSetup;

impl From<SourceError> for OpenCause {
    fn from(error: SourceError) -> OpenCause {
        match error {
            SourceError::File(error) => JsonError::from(error).into(),
            SourceError::LinkSetup(errors) => LinkError::Invalid(to_invalid(errors)).into(),
            // It has no variant for these, so they are errors of form.
            SourceError::Script(_) | SourceError::Command(_) => {
                JsonError::Form(error.to_string().trim_end_matches('.').to_owned()).into()
            }
            SourceError::Other(cause) => cause,
        }
    }
}

impl From<Rejected> for OpenError {
    fn from(Rejected { cause, salvaged }: Rejected) -> OpenError {
        OpenError { cause: cause.into(), salvaged }
    }
}

impl From<OpenError> for Rejected {
    fn from(OpenError { cause, salvaged }: OpenError) -> Rejected {
        Rejected { cause: cause.into(), salvaged }
    }
}

/// Opens a scenario like `lamplight::scene::open_with_seed`, where only these protocols are at hand.
///
/// # Errors
/// What is wrong, with what could be saved.
pub fn open_among(among: &[Protocol], source: &str, seed: Option<u64>) -> Opened {
    finish(begin_among(among, source, seed))
}

/// Begins to open it; what is opened has yet to be recorded.
///
/// # Errors
/// What is wrong with it.
pub fn begin_among(among: &[Protocol], source: &str, seed: Option<u64>) -> Begun {
    Ok(source::begin(among, source, seed)?)
}

/// Begins to open a file like `lamplight::scene::open_file`, where only these protocols are at hand.
///
/// # Errors
/// What is wrong with it.
pub fn begin_file_among(among: &[Protocol], bytes: &[u8], length: u64, seed: Option<u64>) -> Begun {
    Ok(source::begin_file(among, bytes, length, seed)?)
}

/// Why a run cannot start from changed settings.
#[derive(Clone, PartialEq, Debug)]
pub enum SettingsError {
    /// These are not valid, each by its place in the setup.
    Invalid(Vec<Invalid>),
    /// Something else is wrong.
    Other(OpenCause),
}

fn settings_error(error: SourceError) -> SettingsError {
    match error.into() {
        OpenCause::Json(JsonError::Invalid(wrong)) => SettingsError::Invalid(wrong),
        other => SettingsError::Other(other),
    }
}

/// Opens the run of a scenario file with other settings, from its start and without what was done to it, where these
/// protocols are at hand.
///
/// # Errors
/// What is wrong with them.
pub fn open_with(
    among: &[Protocol],
    file: &str,
    changes: &[Setting],
) -> Result<Box<dyn Workbench>, SettingsError> {
    settings::rebuild(among, file, changes).map_err(settings_error)
}

/// The setup of a scenario file with other settings.
///
/// # Errors
/// What is wrong with them.
pub fn setup_with<P: Presets>(file: &str, changes: &[Setting]) -> Result<ClusterSetup<P>, SettingsError> {
    settings::changed_setup(file, changes).map_err(settings_error)
}
