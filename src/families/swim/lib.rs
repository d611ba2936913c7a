//! Failure detection: fixed-timeout heartbeats, φ accrual, SWIM and Lifeguard. See `docs/reference/protocols/swim.md`.
//!
//! Without features, this crate is a protocol library with no I/O. `check` adds the checker, `scene` the scenarios and
//! narration, `schema` the JSON Schema of the options, and `engine` the WebAssembly entry points.

#[cfg(feature = "check")]
mod check;
#[cfg(feature = "check")]
mod describe;
pub mod protocol;
#[cfg(feature = "scene")]
mod scenario;
#[cfg(feature = "scene")]
mod scene;

pub use protocol::Swim;

#[cfg(feature = "scene")]
lamplight_scene::family_protocols!(Swim);
