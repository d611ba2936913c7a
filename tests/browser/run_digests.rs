//! Every protocol produces the same bytes in wasm as it does natively.

use gloo::timers::callback::Timeout;
use js_sys::Promise;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::JsFuture;

/// For each protocol, `# NAME` and then the contents of its digest file. `build.rs` collects them.
const COMMITTED: &str = include_str!(concat!(env!("OUT_DIR"), "/digests.txt"));

/// The runs are sampled unless `SOAK` is set. `tests/engines.mjs` always checks all of them.
const EVERY: usize = if option_env!("SOAK").is_some() { 1 } else { 25 };

#[wasm_bindgen_test::wasm_bindgen_test]
async fn runs_of_each_protocol_have_the_native_digests() {
    for subject in crate::subjects() {
        let name = subject.protocol.name;
        let heading = format!("{name}\n");
        let committed = COMMITTED.split("# ").find_map(|section| section.strip_prefix(&heading)).unwrap();
        assert_eq!(committed.lines().count(), 500, "{name}");
        for (seed, expected) in (0..).zip(committed.split_inclusive('\n')).step_by(EVERY) {
            assert_eq!((subject.digest_line)(seed), expected, "{name}");
            // ChromeDriver gives up on a page that does not respond for 30 seconds.
            let next_task = Promise::new(&mut |resolve, _| {
                Timeout::new(0, move || drop(resolve.call0(&JsValue::NULL))).forget();
            });
            JsFuture::from(next_task).await.unwrap();
        }
    }
}
