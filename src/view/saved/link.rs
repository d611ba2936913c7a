//! An exact run in the fragment of a link.
//!
//! A link is `run=4.` and then, in URL-safe base64 without padding, these compressed lines of JSON:
//!
//! 1. the protocol's name;
//! 2. the name of the built-in scenario that the run started from, or `null`;
//! 3. the setup, without the fields that have the defaults of [`FORMAT`];
//! 4. the seed, the cursor, and the fingerprint of the steps, a line each;
//! 5. the interventions, each with the steps since the one before and the event that it acts on.
//!
//! The most important lines come first, so that a part of a damaged link can be opened.
//!
//! Versions 1 to 3 have the defaults of format 1, and no setup if they name a scenario. Their second line also has a
//! checksum of that release's serialization, which is ignored. Versions 1 and 2 have no fingerprint and describe no events.
//!
//! People pass links on in sentences, mails and chats. What these add is skipped: a full stop or a bracket after the
//! link, `?utm_source=…`, `%3D` for `=`, a line break in the middle. The envelope's checksum says whether the run is whole.

use std::borrow::Cow;

use base64::Engine;
use base64::engine::general_purpose::{GeneralPurpose, NO_PAD};
use lamplight_protocol::OptionError;
use percent_encoding::percent_decode_str;
use serde::de::DeserializeOwned;
use serde_json::Value;

use crate::envelope;
use crate::format::FORMAT;

pub(crate) const BASE64: GeneralPurpose =
    GeneralPurpose::new(&base64::alphabet::URL_SAFE, NO_PAD.with_decode_allow_trailing_bits(true));

/// The version that is written, the one before the dot.
pub const VERSION: u32 = 4;
/// What a run's fragment begins with.
pub const PREFIX: &str = "run=";
/// The longest fragment that is read, in characters.
pub const LINK_CHARS_MAX: usize = 200_000;
/// How many times a link may have been percent-encoded, as by one mail filter after another.
const ENCODINGS_MAX: usize = 4;

/// Why a link is refused.
#[derive(Clone, PartialEq, Debug, thiserror::Error)]
pub enum LinkError {
    /// It is not a link to a run at all.
    #[error("this is not a link to a run")]
    NotALink,
    /// It is too long to be read.
    #[error("the link is {0} characters long; the limit is {LINK_CHARS_MAX}")]
    TooLong(usize),
    /// It was made by a later version.
    #[error("the link uses format version {0}; this version supports up to {VERSION}")]
    Newer(u32),
    /// Characters are missing or were changed.
    #[error("the link is damaged: characters are missing or were changed")]
    Damaged,
    /// It is about a protocol that is not built in.
    #[error("unknown protocol `{0}`")]
    Protocol(String),
    /// It names a preset that there is no longer.
    #[error("unknown scenario `{0}`")]
    Preset(String),
    /// It was made by an earlier version, and what it starts from cannot be read any more.
    #[error(
        "the link was created by an earlier version of Lamplight, and its settings are no longer supported"
    )]
    EarlierUnread,
    /// Its figures are not valid.
    #[error("{}", .0.iter().map(ToString::to_string).collect::<Vec<_>>().join("; "))]
    Invalid(Vec<OptionError>),
}

/// What a link holds, before the protocol is known.
#[derive(Clone, PartialEq, Debug)]
pub struct Unpacked {
    /// The protocol's name.
    pub protocol: String,
    /// The lines that follow, in that protocol's terms.
    rest: String,
    /// Whether the checksum was right.
    pub whole: bool,
    /// The version that made it.
    pub version: u32,
}

impl Unpacked {
    /// The lines of JSON after the protocol's name.
    pub fn lines(&self) -> &str {
        &self.rest
    }

    /// What the lines say, in today's terms.
    ///
    /// # Errors
    /// Not even the start of the run can be read.
    pub fn contents(&self) -> Result<Contents<'_>, LinkError> {
        let mut rest: &str = &self.rest;
        let (format, preset) = match self.version {
            ..4 => (1, take::<(Option<String>, u32)>(&mut rest).map(|(name, _checksum)| name)),
            _ => (FORMAT, take(&mut rest)),
        };
        let preset = preset.ok_or(LinkError::Damaged)?;
        let has_setup = self.version >= 4 || preset.is_none();
        let setup = has_setup.then(|| take(&mut rest).ok_or(LinkError::Damaged)).transpose()?;
        let seed = take(&mut rest);
        let cursor = take(&mut rest);
        let fingerprint = (self.version >= 3).then(|| take(&mut rest)).flatten().flatten();
        let is_outdated = self.version < 2;
        Ok(Contents { format, preset, setup, seed, cursor, fingerprint, is_outdated, interventions: rest })
    }
}

/// The run in a link. The seed and the cursor are `None` only in a damaged link.
pub struct Contents<'a> {
    /// The [format](crate::format) whose defaults and built-in scenarios it means.
    pub format: u32,
    /// The name of the built-in scenario.
    pub preset: Option<String>,
    /// `None` if it is that scenario's.
    pub setup: Option<Value>,
    /// The seed.
    pub seed: Option<u64>,
    /// The step at which it opens.
    pub cursor: Option<u32>,
    /// The number of steps that the fingerprint covers, and their hash.
    pub fingerprint: Option<(u32, u32)>,
    /// Whether the [first release](crate::first_release) saved it.
    pub is_outdated: bool,
    /// The remaining lines, for [`take`].
    pub interventions: &'a str,
}

/// The link with these lines, without the `#`.
pub fn pack(lines: &[String]) -> String {
    format!("{PREFIX}{VERSION}.{}", BASE64.encode(envelope::seal(&(lines.join("\n") + "\n"))))
}

/// The fragment of a link to a run, with or without what stands before it; `None` if the text is no such link.
pub fn fragment_of(text: &str) -> Option<Cow<'_, str>> {
    let begins = |text: &str, at: usize| text.get(at..).is_some_and(|rest| rest.starts_with(PREFIX));
    // One letter is looked for and no word, which takes much less code.
    let begin = |text: &str| {
        let mut behind = text.match_indices('#').map(|(at, _)| at + 1);
        behind.rfind(|at| begins(text, *at)).or(begins(text, 0).then_some(0))
    };
    let text = text.trim();
    let fragment = begin(text).and_then(|at| text.get(at..));
    // Some programs write `#` and `=` as `%23` and `%3D`.
    if text.len() > LINK_CHARS_MAX || !fragment.unwrap_or(text).contains('%') {
        return fragment.map(Cow::Borrowed);
    }
    let unescape = |text: String, _| percent_decode_str(&text).decode_utf8_lossy().into_owned();
    let text = (0..ENCODINGS_MAX).fold(fragment.unwrap_or(text).to_owned(), unescape);
    begin(&text).and_then(|at| text.get(at..)).map(|fragment| Cow::Owned(fragment.to_owned()))
}

/// Opens a link's envelope.
///
/// # Errors
/// It is no link, too long, of a later version, or so damaged that not even the protocol can be read.
pub fn unpack(text: &str) -> Result<Unpacked, LinkError> {
    if text.len() > LINK_CHARS_MAX {
        return Err(LinkError::TooLong(text.len()));
    }
    let fragment = fragment_of(text).ok_or(LinkError::NotALink)?;
    let rest = fragment.strip_prefix(PREFIX).ok_or(LinkError::NotALink)?;
    let (version, body) = rest.split_once('.').ok_or(LinkError::Damaged)?;
    let version: u32 = version.parse().map_err(|_| LinkError::Damaged)?;
    if version > VERSION {
        return Err(LinkError::Newer(version));
    }
    let first = open_body(body, version);
    if first.as_ref().is_ok_and(|unpacked| unpacked.whole) {
        return first;
    }
    // Mail breaks long lines, and what follows is then a part of the link.
    let joined: String = body.split_ascii_whitespace().collect();
    if joined == body {
        return first;
    }
    match open_body(&joined, version) {
        Ok(unpacked) if unpacked.whole || first.is_err() => Ok(unpacked),
        _ => first,
    }
}

/// Reads what stands behind the version.
fn open_body(body: &str, version: u32) -> Result<Unpacked, LinkError> {
    let (content, whole) = envelope::open(&decode(body), version).ok_or(LinkError::Damaged)?;
    // What was cut off in the middle of a character belongs to a line that is lost anyway.
    let content = String::from_utf8_lossy(&content);
    let mut rest: &str = &content;
    let protocol = take::<String>(&mut rest).ok_or(LinkError::Damaged)?;
    Ok(Unpacked { protocol, rest: rest.to_owned(), whole, version })
}

/// Decodes as many characters as can be. Whether that was all of the link is for its checksum to say: what follows may
/// be the end of the sentence in which it stood.
pub(crate) fn decode(text: &str) -> Vec<u8> {
    let is_coded = |c: &char| c.is_ascii_alphanumeric() || matches!(c, '-' | '_');
    let good: String = text.chars().take_while(is_coded).collect();
    // One character after the last group of four is no byte, and an added character may set bits that no encoder sets.
    let bytes = good.get(..good.len() - usize::from(good.len() % 4 == 1)).unwrap_or_default();
    BASE64.decode(bytes).unwrap_or_default()
}

/// Takes the first line. One that does not end was cut off, whatever it looks like.
pub fn take<T: DeserializeOwned>(rest: &mut &str) -> Option<T> {
    let (line, left) = rest.split_once('\n')?;
    *rest = left;
    serde_json::from_str(line).ok()
}
