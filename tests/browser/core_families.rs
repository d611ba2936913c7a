//! Tests in headless Chromium, on the core families. `make test STAGES=browser` runs them.

#![cfg(target_arch = "wasm32")]
// A test stops at whatever it did not expect.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::indexing_slicing, clippy::panic)]

wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_browser);

#[path = "../../src/families/hashing/tests/hashing_digest.rs"]
mod hashing_digest;
mod mounted;
mod page;
mod run_digests;
mod subject;
mod watch;

fn subjects() -> impl Iterator<Item = &'static subject::Subject> {
    subject::CORE.iter()
}
