//! The released functions on scenario files, and conversions between today's errors and the released ones.

use super::form_error::{FormCause, FormError};
use super::json::{self, FileError, JsonError};
use super::link::{LinkError, Read};
use super::normalize::{self, FieldKinds};
use super::{FieldKind, Presets, Scenario};
use crate::lang::Lang;
use crate::protocol::OptionError;
use crate::protocol::compat::to_invalid;

/// Reads a scenario of this protocol, in canonical form or as people type it (`docs/reference/SCENARIOS.md`).
///
/// # Errors
/// What is wrong with it, and where.
pub fn read<P: Presets>(text: &str) -> Result<Scenario<P>, JsonError> {
    Ok(json::read_saved(text)?.0)
}

/// The protocol that a scenario file is about.
///
/// # Errors
/// The text is too long, not of this form, or of a later version.
pub fn protocol_of(text: &str) -> Result<String, JsonError> {
    Ok(json::read_protocol_with(text, RELEASED_FIELDS)?)
}

/// Rewrites JSON as people type it (`docs/reference/SCENARIOS.md`) into strict JSON, for a file that may contain a scenario.
///
/// # Errors
/// A scripted action names a node although it counts nodes from the leader.
pub fn canonical(text: &str) -> Result<String, String> {
    normalize::canonical(text, RELEASED_FIELDS).map_err(|error| error.to_released())
}

/// The fields that [`canonical`] was released with. It is not told the protocol, so it cannot ask for them.
const RELEASED_FIELDS: FieldKinds = {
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

pub(crate) fn invalid_link<P: Presets>(errors: Vec<OptionError>) -> Read<P> {
    Read { scenario: None, error: Some(LinkError::Invalid(to_invalid(errors))) }
}

impl From<FileError> for JsonError {
    fn from(error: FileError) -> JsonError {
        match error {
            FileError::Form(error) => JsonError::Form(error.to_released()),
            FileError::Invalid(errors) => JsonError::Invalid(to_invalid(errors)),
            FileError::Other(error) => error,
        }
    }
}

const SYNTAX: &str = "invalid JSON: ";
const WRITTEN_AS: &str = " is written as ";

impl FormError {
    /// The string of a [`JsonError::Form`]: `PATH: MESSAGE at line L column C`.
    fn to_released(&self) -> String {
        let mut text = if self.path.is_empty() { String::new() } else { format!("{}: ", self.path) };
        text += &match &self.cause {
            FormCause::Syntax(message) => format!("{SYNTAX}{message}"),
            FormCause::Data(message) => message.clone(),
            FormCause::WrittenAs { given, read } => format!("{given}{WRITTEN_AS}{read}"),
            fixed => fixed.text("", Lang::En),
        };
        match (self.line, self.column) {
            (Some(line), Some(column)) => format!("{text} at line {line} column {column}"),
            (Some(line), None) => format!("{text} at line {line}"),
            (None, _) => text,
        }
    }

    /// Reads the string of a [`JsonError::Form`], which still has to be shown in either language.
    pub fn from_released(text: &str) -> FormError {
        let (path, rest) =
            text.split_once(": ").filter(|(path, _)| !path.contains(' ')).unwrap_or(("", text));
        let placed = rest.rsplit_once(" at line ").and_then(|(message, position)| {
            let (line, column) = position.split_once(" column ").unwrap_or((position, ""));
            Some((message, Some(line.parse().ok()?), column.parse().ok()))
        });
        let (message, line, column) = placed.unwrap_or((rest, None, None));
        let fixed = [
            FormCause::PresetAndSetup,
            FormCause::SameStep,
            FormCause::FormatZero,
            FormCause::NameFromLeader,
        ];
        let cause = match (message.strip_prefix(SYNTAX), message.split_once(WRITTEN_AS)) {
            (Some(syntax), _) => FormCause::Syntax(syntax.to_owned()),
            (_, Some((given, read))) => {
                FormCause::WrittenAs { given: given.to_owned(), read: read.to_owned() }
            }
            _ => fixed
                .into_iter()
                .find(|cause| cause.text("", Lang::En) == message)
                .unwrap_or_else(|| FormCause::Data(message.to_owned())),
        };
        FormError { path: path.to_owned(), cause, line, column }
    }
}
