//! The script behind a link, which has the names, groups and stops that a run lacks.
//!
//! It follows the run as `.script1.` and compressed JSON in URL-safe base64. A reader that does not know it takes the
//! full stop for the end of the link, and opens the same run with addresses for names.

use base64::Engine;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::envelope;
use crate::link::{self, BASE64, LINK_CHARS_MAX, LinkError};
use crate::overrides::Override;
use crate::plan::Edition;

const MARKER: &str = ".script1.";
/// The link version whose envelope an attachment uses.
const ENVELOPE_VERSION: u32 = 3;

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Attachment {
    pub script: String,
    /// Replaces the script's own seed.
    pub seed: Option<u64>,
    /// Settings that follow those of the script's header.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub settings: Vec<Override>,
    /// The reader's values for the script's slots.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub slots: Vec<crate::script::Slot>,
    /// `None` if only the script's names apply to the run.
    pub place: Option<Place>,
    #[serde(default = "first_edition")]
    pub edition: Edition,
}

fn first_edition() -> Edition {
    Edition::First
}

/// The reader's place among the script's stops.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Place {
    /// Counted from 0.
    pub stop: usize,
    /// The cursor position at which the run has left the script.
    pub fork: Option<u32>,
}

impl Attachment {
    /// The link with this attachment, or without it if both together would be too long to open.
    pub fn appended_to(&self, link: String) -> String {
        appended(link, MARKER, self)
    }

    /// The attachment of a link, if it has one.
    ///
    /// # Errors
    /// Characters of it are missing or were changed.
    pub fn of(text: &str) -> Result<Option<Attachment>, LinkError> {
        attached(text, MARKER)
    }
}

/// The link with a marker and a value after it, or the link alone if that would be too long to open.
pub(crate) fn appended(link: String, marker: &str, value: &impl Serialize) -> String {
    // An envelope leaves its first line uncompressed.
    let packed = envelope::seal(&format!("\n{}", crate::json::text_of(value)));
    let whole = format!("{link}{marker}{}", BASE64.encode(packed));
    if whole.len() <= LINK_CHARS_MAX { whole } else { link }
}

/// The value that follows a marker in a link, if the link has that marker.
pub(crate) fn attached<T: DeserializeOwned>(text: &str, marker: &str) -> Result<Option<T>, LinkError> {
    // Mail breaks long lines.
    let joined: String = link::fragment_of(text).unwrap_or_default().split_ascii_whitespace().collect();
    let Some((_, body)) = joined.split_once(marker) else { return Ok(None) };
    let whole = envelope::open(&link::decode(body), ENVELOPE_VERSION).filter(|(_, is_whole)| *is_whole);
    let json = whole.and_then(|(bytes, _)| String::from_utf8(bytes).ok());
    json.and_then(|json| serde_json::from_str(&json).ok()).ok_or(LinkError::Damaged)
}
