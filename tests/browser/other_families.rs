//! The same tests as in `core_families.rs`, on every other registered protocol. `make test-all STAGES=browser` runs both.

#![cfg(target_arch = "wasm32")]
// A test stops at whatever it did not expect.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::indexing_slicing, clippy::panic)]

wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_browser);

#[path = "../../src/families/mod.rs"]
mod families;
mod mounted;
mod page;
mod run_digests;
mod subject;

use subject::{CORE, Subject, subject};

fn subjects() -> impl Iterator<Item = &'static Subject> {
    static ALL: &[Subject] = &families::each_protocol!(subject);
    ALL.iter().filter(|subject| CORE.iter().all(|core| core.protocol.name != subject.protocol.name))
}
