//! The WebAssembly module of the labs. `runtime/engine.ts` gives it an interpreter.

lamplight_wire::engine_module!(lamplight_lab::Foreign);

#[cfg(target_arch = "wasm32")]
#[allow(unreachable_pub, reason = "JavaScript calls these")]
mod bindings {
    use lamplight_lab::{grader, guest};
    use lamplight_scene::Lang;
    use wasm_bindgen::prelude::{JsError, wasm_bindgen};

    #[wasm_bindgen]
    extern "C" {
        pub type QuickJs;

        #[wasm_bindgen(method)]
        fn load(this: &QuickJs, slot: u32, source: &str);

        #[wasm_bindgen(method)]
        fn call(this: &QuickJs, slot: u32, input: &str) -> Option<String>;
    }

    impl guest::Interpreter for QuickJs {
        fn load(&mut self, slot: u32, source: &str) {
            QuickJs::load(self, slot, source);
        }

        fn call(&mut self, slot: u32, input: &str) -> Option<String> {
            QuickJs::call(self, slot, input)
        }
    }

    #[wasm_bindgen]
    pub fn install(interpreter: QuickJs) {
        guest::install(Box::new(interpreter));
    }

    #[wasm_bindgen]
    pub fn grade(call: &str, lang: &str) -> Result<String, JsError> {
        grader::call(call, Lang::from_tag(lang)).map_err(|why| JsError::new(&why))
    }
}
