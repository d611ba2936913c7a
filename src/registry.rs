//! Opens scenarios, links and files of any registered protocol.

pub use lamplight_scene::registry::*;

use crate::families::each_protocol;
use crate::lang::Lang;

/// All protocols, in the order in which the page offers them.
pub static PROTOCOLS: &[Protocol] = &each_protocol!(line);

/// All built-in scenarios.
pub fn catalogue(lang: Lang) -> Vec<ScenarioCard> {
    PROTOCOLS.iter().flat_map(|protocol| protocol.scenarios(lang)).collect()
}

/// The protocols' names with what people call them.
pub fn protocols(lang: Lang) -> Vec<(&'static str, &'static str)> {
    PROTOCOLS.iter().map(|protocol| (protocol.name, protocol.title(lang))).collect()
}

/// Opens what stands in a file: a scenario, a trace, or a link that somebody kept. `bytes` are the first
/// [`FILE_BYTES_READ`] bytes of it, or all that there are, and `length` is how many it has.
///
/// # Errors
/// What is wrong, with what could be saved.
pub fn open_file(bytes: &[u8], length: u64, seed: Option<u64>) -> Opened {
    finish(begin_file_among(PROTOCOLS, bytes, length, seed))
}

/// Opens a built-in scenario by its name (`raft/calm`, or `raft/calm?seed=7&step=420`), a link or its fragment, or the text of
/// a scenario file, a script or a trace.
///
/// # Errors
/// What is wrong, with what could be saved.
pub fn open(source: &str) -> Opened {
    open_with_seed(source, None)
}

/// Opens a scenario like [`open`]; a built-in one with this seed instead of its own.
///
/// # Errors
/// What is wrong, with what could be saved.
pub fn open_with_seed(source: &str, seed: Option<u64>) -> Opened {
    open_among(PROTOCOLS, source, seed)
}
