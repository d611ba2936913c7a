//! Every protocol produces the same bytes in wasm as it does natively.

#[path = "../../src/testkit/digests.rs"]
#[allow(unreachable_pub, reason = "the file belongs to the testkit, which is native only")]
mod digests;

use lamplight::protocol::{Commands, Watched};

/// For each protocol, `# NAME` and then the contents of its digest file. `build.rs` collects them.
const COMMITTED: &str = include_str!(concat!(env!("OUT_DIR"), "/digests.txt"));

fn name_if_different<P: Watched + Commands>() -> Option<&'static str> {
    let found = format!("{}\n{}", P::NAME, digests::lines::<P>());
    COMMITTED.split("# ").all(|section| section != found).then_some(P::NAME)
}

#[wasm_bindgen_test::wasm_bindgen_test]
fn five_hundred_runs_of_each_protocol_have_the_native_digests() {
    let different: Vec<_> =
        crate::families::each_protocol!(name_if_different).into_iter().flatten().collect();
    assert_eq!(different, [""; 0]);
}
