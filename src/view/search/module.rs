//! A checker as a WebAssembly module. Each family's `bin/` has one for each of its protocols.

/// The whole checker module of a protocol: a class `Checker`, whose methods `api/` describes.
#[macro_export]
macro_rules! checker_module {
    ($protocol:ty) => {
        #[cfg(target_arch = "wasm32")]
        mod checker {
            use wasm_bindgen::prelude::{JsError, wasm_bindgen};

            fn refused(why: String) -> JsError {
                JsError::new(&why)
            }

            /// Searches and checks the runs of one protocol.
            #[wasm_bindgen]
            #[derive(Default)]
            pub struct Checker {
                search: $crate::Checker<$protocol>,
                analyzer: $crate::Analyzer<$protocol>,
            }

            #[wasm_bindgen]
            impl Checker {
                /// A checker with no job.
                #[wasm_bindgen(constructor)]
                pub fn new() -> Checker {
                    Checker::default()
                }

                /// The rules, example conditions, words and models.
                pub fn rules(&self, lang: &str) -> String {
                    self.search.rules(lang)
                }

                /// Starts a random search.
                #[wasm_bindgen(js_name = startSearch)]
                pub fn start_search(&mut self, request: &str, lang: &str) -> Result<(), JsError> {
                    self.search.start_search(request, lang).map_err(refused)
                }

                /// Starts an exhaustive exploration.
                #[wasm_bindgen(js_name = startExploration)]
                pub fn start_exploration(&mut self, request: &str, lang: &str) -> Result<(), JsError> {
                    self.search.start_exploration(request, lang).map_err(refused)
                }

                /// Starts to shrink a run.
                #[wasm_bindgen(js_name = startShrink)]
                pub fn start_shrink(&mut self, source: &str, lang: &str) -> Result<(), JsError> {
                    self.search.start_shrink(source, lang).map_err(refused)
                }

                /// Does one slice of work, and returns the progress.
                pub fn advance(&mut self, steps: u32, lang: &str) -> Result<String, JsError> {
                    self.search.advance(steps, lang).map_err(refused)
                }

                /// Ends the job early.
                pub fn stop(&self) {
                    self.search.stop();
                }

                /// A run as a script.
                pub fn script(&self, source: &str, lang: &str) -> Result<String, JsError> {
                    self.search.script(source, lang).map_err(refused)
                }
            }

            #[wasm_bindgen]
            impl Checker {
                /// The status of each property in a run, and its client history.
                pub fn properties(&mut self, request: &str) -> Result<String, JsError> {
                    self.analyzer.properties(request).map_err(refused)
                }

                /// The settings that a distribution can vary, and a measure to start from.
                #[wasm_bindgen(js_name = distributionForm)]
                pub fn distribution_form(&self, request: &str) -> Result<String, JsError> {
                    self.analyzer.distribution_form(request).map_err(refused)
                }

                /// Starts a distribution.
                #[wasm_bindgen(js_name = startDistribution)]
                pub fn start_distribution(&mut self, request: &str) -> Result<(), JsError> {
                    self.analyzer.start_distribution(request).map_err(refused)
                }

                /// Simulates about this many steps of it.
                #[wasm_bindgen(js_name = advanceDistribution)]
                pub fn advance_distribution(&mut self, steps: u32) -> Result<String, JsError> {
                    self.analyzer.advance_distribution(steps).map_err(refused)
                }

                /// The result of its finished runs.
                pub fn distribution(&self) -> Result<String, JsError> {
                    self.analyzer.distribution().map_err(refused)
                }
            }
        }

        fn main() {}
    };
}
