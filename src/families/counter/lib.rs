//! A grow-only counter: the example of `docs/internals/ADDING_A_PROTOCOL.md`. It is tested, but not registered.
//!
//! Without features, this crate is a protocol library with no I/O. `check` adds the checker, `scene` the scenarios and
//! narration, `schema` the JSON Schema of the options, and `engine` the WebAssembly entry points.

#[cfg(feature = "check")]
mod check;
#[cfg(feature = "scene")]
mod properties;
pub mod protocol;
#[cfg(feature = "scene")]
mod scenario;
#[cfg(feature = "scene")]
mod scene;

pub use protocol::Counter;

#[cfg(feature = "scene")]
lamplight_scene::family_protocols!(Counter);
