//! Labs: a learner's program as a participant of the simulator (`docs/internals/LABS.md`).

/// Formats a sentence in both languages, for a result that is computed before the reader's language is known.
macro_rules! both {
    ($en:literal, $zh:literal $(, $argument:expr)* $(,)?) => {
        $crate::text::Bilingual { en: format!($en $(, $argument)*), zh: format!($zh $(, $argument)*) }
    };
}

mod body;
#[cfg(not(target_arch = "wasm32"))]
pub mod external;
pub mod grader;
pub mod guest;
mod history;
mod kinds;
mod maelstrom;
mod node;
mod options;
mod presets;
mod request;
mod scene;
mod tape;
mod text;
mod timeline;

pub use maelstrom::{Missing, Workload, WorkloadOptions};
pub use node::Foreign;
pub use tape::lag::Lag;
pub use tape::report::{Report, Status};
pub use tape::{CLIENTS_MAX, NAME_BYTES_MAX};
