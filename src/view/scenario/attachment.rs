//! The script behind a link, which has the names, groups and stops that a run lacks.
//!
//! It follows the run as `.script1.` and compressed JSON in URL-safe base64. A reader that does not know it takes the
//! full stop for the end of the link, and opens the same run with addresses for names.

use lamplight_saved::attachment::{appended, attached};
use lamplight_saved::format::with_first_format;
use serde::{Deserialize, Serialize};

use crate::json::text_of;
use crate::link::LinkError;
use crate::naming::{MachineName, Naming};
use crate::overrides::Override;
use crate::plan::Edition;

const MARKER: &str = ".script1.";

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
        appended(link, MARKER, &text_of(self))
    }

    /// The names that a link's script gives, in a cluster with these roles.
    pub fn names_in(link: &str, roles: &Naming) -> Vec<MachineName> {
        let attachment = Attachment::of(link).ok().flatten();
        attachment.map(|it| crate::script::given_names(&it.script, &it.slots, roles)).unwrap_or_default()
    }

    /// The attachment of a link, if it has one.
    ///
    /// # Errors
    /// Characters of it are missing or were changed.
    pub fn of(text: &str) -> Result<Option<Attachment>, LinkError> {
        Ok(attached(text, MARKER)?.map(|attachment: Attachment| match attachment.edition {
            Edition::First => Attachment { script: with_first_format(&attachment.script), ..attachment },
            _ => attachment,
        }))
    }
}
