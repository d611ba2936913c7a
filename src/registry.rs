//! Opens scenarios, links and files of any registered protocol.

use lamplight_scene::registry::{Opened, Protocol, ScenarioCard, finish, line, open_among};
use lamplight_scene::{Lang, source};

use crate::families::each_protocol;

/// The built-in protocols, in the order in which the workbench lists them.
pub static PROTOCOLS: &[Protocol] = &each_protocol!(line);

/// All built-in scenarios.
pub fn catalogue(lang: Lang) -> Vec<ScenarioCard> {
    PROTOCOLS.iter().flat_map(|protocol| protocol.scenarios(lang)).collect()
}

/// Opens a built-in scenario by its name (`raft/calm`, or `raft/calm?seed=7&step=420&format=3`), a link or its fragment, or the text of
/// a scenario file, a script or a trace.
///
/// # Errors
/// What is wrong, with the part of the run that could be read.
pub fn open(source: &str) -> Opened {
    open_among(PROTOCOLS, source, None)
}

/// Like [`open`], for a file that may have a byte order mark or be UTF-16. `bytes` is the whole file, or at least its first
/// 64 MiB, and `length` is its whole length. `seed` replaces that of a script.
///
/// # Errors
/// What is wrong, with the part of the run that could be read.
pub fn open_file(bytes: &[u8], length: u64, seed: Option<u64>) -> Opened {
    finish(source::begin_file(PROTOCOLS, bytes, length, seed))
}
