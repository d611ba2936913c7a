//! Turns a panic in a user's code into text, so that its run can be shrunk. WebAssembly cannot catch one.

#[cfg(not(target_arch = "wasm32"))]
pub(crate) use native::catch;

#[cfg(not(target_arch = "wasm32"))]
mod native {
    use std::cell::Cell;
    use std::panic::{self, AssertUnwindSafe};
    use std::sync::Once;

    thread_local! {
        static IS_CATCHING: Cell<bool> = const { Cell::new(false) };
        static MESSAGE: Cell<Option<String>> = const { Cell::new(None) };
    }

    /// Shrinking repeats a panic thousands of times, so those that are caught here are not printed.
    fn install_hook() {
        let previous = panic::take_hook();
        panic::set_hook(Box::new(move |info| match cfg!(panic = "unwind") && IS_CATCHING.get() {
            true => MESSAGE.set(Some(info.to_string())),
            false => previous(info),
        }));
    }

    static HOOK: Once = Once::new();

    pub(crate) fn catch<T>(code: impl FnOnce() -> T) -> Result<T, String> {
        HOOK.call_once(install_hook);
        let was_catching = IS_CATCHING.replace(true);
        let result = panic::catch_unwind(AssertUnwindSafe(code));
        IS_CATCHING.set(was_catching);
        result.map_err(|_| MESSAGE.take().unwrap_or_else(|| "panicked".to_owned()))
    }
}

#[cfg(target_arch = "wasm32")]
pub(crate) fn catch<T>(code: impl FnOnce() -> T) -> Result<T, String> {
    Ok(code())
}

/// Writes the message of a panic to the console before the engine stops.
#[cfg(target_arch = "wasm32")]
pub fn log_panics() {
    #[wasm_bindgen::prelude::wasm_bindgen]
    extern "C" {
        #[wasm_bindgen(js_namespace = console)]
        fn error(text: &str);
    }
    std::panic::set_hook(Box::new(|info| error(&format!("The protocol {info}"))));
}
