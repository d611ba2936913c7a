//! JSON that follows a link after a marker such as `.script1.`. A reader that does not know the marker takes its full
//! stop for the end of the link.

use base64::Engine;
use serde::de::DeserializeOwned;

use crate::envelope;
use crate::link::{self, BASE64, LINK_CHARS_MAX, LinkError};

/// The link with a marker and JSON after it, or the link alone if that would be too long to open.
pub fn appended(link: String, marker: &str, json: &str) -> String {
    // An envelope leaves its first line uncompressed.
    let packed = envelope::seal(&format!("\n{json}"));
    let whole = format!("{link}{marker}{}", BASE64.encode(packed));
    if whole.len() <= LINK_CHARS_MAX { whole } else { link }
}

/// The value that follows a marker in a link, if the link has that marker.
///
/// # Errors
/// Characters of it are missing or were changed.
pub fn attached<T: DeserializeOwned>(text: &str, marker: &str) -> Result<Option<T>, LinkError> {
    // Mail breaks long lines.
    let joined: String = link::fragment_of(text).unwrap_or_default().split_ascii_whitespace().collect();
    let Some((_, body)) = joined.split_once(marker) else { return Ok(None) };
    let whole = envelope::open(&link::decode(body), link::VERSION).filter(|(_, is_whole)| *is_whole);
    let json = whole.and_then(|(bytes, _)| String::from_utf8(bytes).ok());
    json.and_then(|json| serde_json::from_str(&json).ok()).ok_or(LinkError::Damaged)
}
