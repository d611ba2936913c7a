//! A tape's outputs, and their form in a file: JSON, compressed with zlib, in base64.

use std::fmt;
use std::sync::OnceLock;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::decompress_to_vec_zlib_with_limit;
use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::value::RawValue;

use crate::guest::chain::hash_of;

/// The size of the JSON.
pub(crate) const FRAMES_BYTES_MAX: usize = 256 * 1024 * 1024;
const COMPRESSION_LEVEL: u8 = 6;

/// The [`checksum`] of an input, and the output for it.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct Frame(pub u32, pub Box<RawValue>);

impl PartialEq for Frame {
    fn eq(&self, other: &Frame) -> bool {
        (self.0, self.1.get()) == (other.0, other.1.get())
    }
}

pub(crate) fn checksum(input: &str) -> u32 {
    hash_of(0, input) as u32
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Position {
    process: usize,
    frame: usize,
}

#[derive(Clone, Default)]
pub(crate) struct Frames {
    /// The frames of each process, from its start to its crash.
    pub processes: Vec<Vec<Frame>>,
    /// A file must be written back as it was read, even if the compressor has changed.
    pub packed: OnceLock<String>,
}

impl Frames {
    /// The next output of a process, if it was recorded for this input.
    pub(super) fn next(&self, position: &mut Option<Position>, input: &str) -> Option<&str> {
        let expected = checksum(input);
        let start =
            || self.processes.iter().position(|frames| frames.first().is_some_and(|it| it.0 == expected));
        let Position { process, frame } =
            position.or_else(|| Some(Position { process: start()?, frame: 0 }))?;
        *position = Some(Position { process, frame: frame + 1 });
        self.processes.get(process)?.get(frame).filter(|it| it.0 == expected).map(|it| it.1.get())
    }
}

impl PartialEq for Frames {
    fn eq(&self, other: &Frames) -> bool {
        std::ptr::eq(self, other) || self.processes == other.processes
    }
}

impl fmt::Debug for Frames {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Frames({} processes)", self.processes.len())
    }
}

impl Serialize for Frames {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let json = || serde_json::to_vec(&self.processes).unwrap_or_default();
        self.packed
            .get_or_init(|| STANDARD.encode(compress_to_vec_zlib(&json(), COMPRESSION_LEVEL)))
            .serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Frames {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Frames, D::Error> {
        let packed = String::deserialize(deserializer)?;
        let json = STANDARD
            .decode(&packed)
            .ok()
            .and_then(|it| decompress_to_vec_zlib_with_limit(&it, FRAMES_BYTES_MAX).ok());
        let processes = json.and_then(|json| serde_json::from_str(str::from_utf8(&json).ok()?).ok());
        let processes = processes
            .ok_or_else(|| D::Error::custom("the tape's frames are damaged, or larger than 256 MiB"))?;
        Ok(Frames { processes, packed: packed.into() })
    }
}
