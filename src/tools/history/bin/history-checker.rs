//! The WebAssembly module that checks a history for the page. `page/worker.ts` calls it.

fn main() {}

#[cfg(target_arch = "wasm32")]
#[allow(unreachable_pub, reason = "JavaScript calls these")]
mod bindings {
    use lamplight_history::{BUDGET_DEFAULT, FILE_BYTES_MAX, History, Timeline};
    use lamplight_lang::Lang;
    use wasm_bindgen::prelude::{JsError, JsValue, wasm_bindgen};

    #[wasm_bindgen]
    pub struct Checker {
        history: History,
        lang: Lang,
    }

    #[wasm_bindgen]
    impl Checker {
        pub fn bytes_max() -> usize {
            FILE_BYTES_MAX
        }

        /// Throws a string if the file is not a valid history.
        #[wasm_bindgen(constructor)]
        pub fn new(bytes: &[u8], options: &str, lang: &str) -> Result<Checker, JsValue> {
            let (options, lang) =
                (serde_json::from_str(options).map_err(JsError::from)?, Lang::from_tag(lang));
            let history = lamplight_history::read(bytes, &options).map_err(|error| error.text(lang))?;
            Ok(Checker { history, lang })
        }

        pub fn timeline(&self) -> Result<String, JsError> {
            Ok(serde_json::to_string(&Timeline::of(&self.history))?)
        }

        /// `effort` multiplies the default budget.
        pub fn report(&self, effort: u32) -> Result<String, JsError> {
            let report =
                lamplight_history::check(&self.history, BUDGET_DEFAULT.saturating_mul(effort), self.lang);
            Ok(serde_json::to_string(&report)?)
        }
    }
}
