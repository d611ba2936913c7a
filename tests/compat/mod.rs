//! Code and data written against a release keep working. Nothing recorded here is edited to make a test pass.

/// The example of release d06d5f3, byte for byte.
#[path = "adding_a_protocol/main.rs"]
mod adding_a_protocol;
mod bounds;
mod cli;
#[macro_use]
mod rust_api;
mod rust_api_09c41c5b;
mod rust_api_5588e95;
mod stored;
mod stored_cli;
mod tours;
