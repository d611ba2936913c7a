//! An exact run in the fragment of a link.
//!
//! `run=3.` and then, in URL-safe base64 without padding, the compressed lines of: the protocol's name; the preset's
//! name (or `null`) and the checksum of the setup; where there is no preset, the setup as far as it is not the default;
//! the seed; the cursor; the fingerprint of the steps; the interventions, each with the steps since the one before and
//! the event that it acts on. Each line is JSON, as in a scenario file. The most telling things come first, so that
//! what is left of a damaged link can be saved.
//!
//! Versions 1 and 2 have no fingerprint and do not describe events. `docs/reference/SAVED_RUNS.md` says how they are replayed.
//!
//! People pass links on in sentences, mails and chats. What these add is read over: a full stop or a bracket behind
//! the link, `?utm_source=…`, `%3D` for `=`, a line break in the middle. The checksum says whether the run is whole.

use std::borrow::Cow;
use std::sync::Arc;

use base64::Engine;
use base64::engine::general_purpose::{GeneralPurpose, NO_PAD};
use percent_encoding::percent_decode_str;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

use super::envelope::{self, CHECKSUM};
use super::json::{text_of, value_of};
use super::saved::{Evidence, Fingerprint};
use super::{About, Presets, Scenario, first_release};
use crate::protocol::OptionError;
use crate::sim::{ClusterSetup, InterventionOf, Target, limits};
use crate::sorted::SortedMap;

pub(crate) const BASE64: GeneralPurpose =
    GeneralPurpose::new(&base64::alphabet::URL_SAFE, NO_PAD.with_decode_allow_trailing_bits(true));

/// The version that is written, the one before the dot.
pub const VERSION: u32 = 3;
/// What a run's fragment begins with.
pub const PREFIX: &str = "run=";
/// The longest fragment that is read, in characters.
pub const LINK_CHARS_MAX: usize = 200_000;
/// How many times a link may have been percent-encoded, as by one mail filter after another.
const ENCODINGS_MAX: usize = 4;

/// What is said of a link of an earlier version.
const EARLIER: &str = "the link was created by an earlier version of Lamplight";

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
    /// The preset has changed since the link was made, so the run would be another one.
    #[error("the scenario `{0}` has changed since the link was created")]
    PresetChanged(String),
    /// It was made by an earlier version.
    #[error("{EARLIER}, so the run may replay differently")]
    Earlier,
    /// It was made by an earlier version, and what it starts from cannot be read any more.
    #[error("{EARLIER}, and its settings are no longer supported")]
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
}

/// A scenario that was read, in full or in part.
#[derive(Clone, PartialEq, Debug)]
pub struct Read<P: Presets> {
    /// What could be read; `None` where not even the start of the run could.
    pub scenario: Option<Scenario<P>>,
    /// What the link says about the run that was saved.
    pub evidence: Evidence,
    /// What is missing.
    pub error: Option<LinkError>,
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

fn setup_checksum<P: Presets>(setup: &ClusterSetup<P>) -> u32 {
    CHECKSUM.checksum(text_of(setup).as_bytes())
}

/// An intervention in a link: the steps since the one before, the intervention, and its target.
#[derive(Deserialize)]
struct Line<I>(u32, I, #[serde(default)] Option<String>);

/// Reads what an unpacked link says about a run of this protocol. What cannot be read is left out, and said.
pub fn read<P: Presets>(unpacked: &Unpacked) -> Read<P> {
    let mut evidence = Evidence { is_first_release: unpacked.version < 2, ..Evidence::default() };
    let mut error = if unpacked.whole { None } else { Some(LinkError::Damaged) };
    let mut rest: &str = &unpacked.rest;
    let nothing = |error| Read { scenario: None, evidence: Evidence::default(), error: Some(error) };
    let is_earlier = unpacked.whole && evidence.is_first_release;
    if is_earlier {
        error = Some(LinkError::Earlier);
    }

    let Some((name, checksum)) = take::<(Option<String>, u32)>(&mut rest) else {
        return nothing(LinkError::Damaged);
    };
    let (preset, mut setup) = match &name {
        Some(name) => match P::preset(name) {
            Some(preset) => (Some(preset.name), (preset.setup)()),
            None => return nothing(LinkError::Preset(name.clone())),
        },
        None => match take::<ClusterSetup<P>>(&mut rest) {
            Some(setup) => (None, setup),
            None if is_earlier => return nothing(LinkError::EarlierUnread),
            None => return nothing(LinkError::Damaged),
        },
    };
    if setup_checksum(&setup) != checksum {
        error.get_or_insert(LinkError::PresetChanged(name.unwrap_or_else(|| "custom".to_owned())));
    }
    if evidence.is_first_release {
        first_release::migrate(&mut setup);
    }
    if let Err(errors) = setup.check() {
        return nothing(LinkError::Invalid(errors));
    }
    let seed = take::<u64>(&mut rest);
    let cursor = take::<u32>(&mut rest);
    if unpacked.version >= 3 {
        let fingerprint = take::<Option<(u32, u32)>>(&mut rest).flatten();
        evidence.fingerprint = fingerprint.map(|(steps, hash)| Fingerprint { steps, hash });
    }
    let mut scenario = Scenario {
        preset,
        setup: Arc::new(setup),
        seed: seed.unwrap_or(1),
        interventions: SortedMap::new(),
        cursor: cursor.unwrap_or(0).min(limits::STEPS_MAX),
        about: About::default(),
    };
    let mut step = 0_u32;
    while !rest.is_empty() && scenario.interventions.len() < limits::INTERVENTIONS_MAX {
        let Some(Line(steps_since, act, target)) = take::<Line<InterventionOf<P>>>(&mut rest) else {
            error.get_or_insert(LinkError::Damaged);
            break;
        };
        step = step.saturating_add(steps_since);
        scenario.interventions.insert(step, act);
        if let Some(target) = target {
            evidence.targets.insert(step, Target::from(target.as_str()));
        }
        // Each intervention is a step, so the next one stands at least one later.
        step = step.saturating_add(1);
    }
    if seed.is_none() || cursor.is_none() || !rest.is_empty() {
        error.get_or_insert(LinkError::Damaged);
    }
    Read { scenario: Some(scenario), evidence, error }
}

/// Takes the first line. One that does not end was cut off, whatever it looks like.
fn take<T: DeserializeOwned>(rest: &mut &str) -> Option<T> {
    let (line, left) = rest.split_once('\n')?;
    *rest = left;
    serde_json::from_str(line).ok()
}

/// Leaves out of a setup, and of its options, what is the same as by default: both are read with their defaults.
/// The checksum says if those ever change.
fn leave_out_defaults(setup: &mut Value, default: &Value) {
    let (Some(fields), Some(known)) = (setup.as_object_mut(), default.as_object()) else { return };
    fields.retain(|name, field| known.get(name) != Some(field));
    let options = fields.get_mut("options").and_then(Value::as_object_mut);
    if let Some((options, known)) = options.zip(known.get("options").and_then(Value::as_object)) {
        options.retain(|name, option| known.get(name) != Some(option));
    }
}

/// Writes a run as a fragment, without the `#`. It has no fingerprint and no targets, because those need a recording:
/// prefer `Workbench::link`.
pub fn write<P: Presets>(scenario: &Scenario<P>) -> String {
    write_saved(scenario, &Evidence::default())
}

/// Like [`write()`], with what lets a later version verify the run.
pub fn write_saved<P: Presets>(scenario: &Scenario<P>, evidence: &Evidence) -> String {
    let preset = scenario
        .preset
        .filter(|name| P::preset(name).is_some_and(|preset| (preset.setup)() == *scenario.setup));
    let mut lines = vec![text_of(P::NAME)];
    lines.push(text_of(&(preset, setup_checksum(&scenario.setup))));
    if preset.is_none() {
        let mut setup = value_of(&*scenario.setup);
        leave_out_defaults(&mut setup, &value_of(&ClusterSetup::<P>::default()));
        lines.push(setup.to_string());
    }
    lines.extend([text_of(&scenario.seed), text_of(&scenario.cursor)]);
    lines.push(text_of(
        &evidence.fingerprint.as_ref().map(|fingerprint| (fingerprint.steps, fingerprint.hash)),
    ));
    let mut next = 0;
    for (step, act) in &scenario.interventions {
        let mut line = vec![Value::from(step - next), value_of(act)];
        line.extend(evidence.targets.get(step).map(|target| Value::from(target.to_string())));
        lines.push(Value::Array(line).to_string());
        next = step + 1;
    }
    let packed = envelope::seal(&(lines.join("\n") + "\n"));
    format!("{PREFIX}{VERSION}.{}", BASE64.encode(packed))
}
