//! Compiles the JSON readers of the types that all protocols have in common.
//!
//! Below opt-level 2, and when it optimizes for size, rustc reuses a dependency's instances of generic functions. Without
//! these, each family would compile its own, which are a sixth of its code. No behavior depends on this file.

use serde_json::Value;

use crate::sim::{ClientOptions, Intervention};

type Common = (Intervention<Value, Value>, ClientOptions);

/// The two ways in which [`crate::json`] reads a setup: from text, and from a value.
fn is_readable(text: &str, value: &Value) -> bool {
    serde_json::from_str::<Common>(text).is_ok()
        && serde_path_to_error::deserialize::<_, Common>(value).is_ok()
}

#[allow(dead_code, reason = "a static is compiled even if nothing uses it, and the linker discards it")]
static INSTANTIATE: fn(&str, &Value) -> bool = is_readable;
