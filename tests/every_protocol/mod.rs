//! Tests of the shared crates that cover every protocol, or that use a family other than the four core ones.
//! `tests/shared/` has the rest.

#[path = "../shared/common.rs"]
mod common;
mod condition;
mod inspect;
mod rendering;
mod role_names;
mod script;
mod script_language;
mod settings;
mod stage;
mod typed_input;
mod wire;

use lamplight::scene::open;
use lamplight::scene::registry::PROTOCOLS;
