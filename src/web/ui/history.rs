//! The page's side of the history dialog, a script that loads on demand (`src/tools/history/page/`).

use js_sys::Reflect;
use wasm_bindgen::JsValue;
use web_sys::File;

use super::ask::Ask;
use super::dom;

/// Asks for a file to be checked if it is a history, and otherwise to be opened as a run.
pub(crate) fn open_or_check(file: File, ask: impl FnOnce(Ask) + 'static) {
    dom::read_file(file.clone(), move |bytes, length| {
        let is_history = file.name().ends_with(".edn") || lamplight_history::is_history(&bytes);
        ask(if is_history { Ask::CheckHistory(file) } else { Ask::OpenFile(bytes, length) });
    });
}

/// Gives a file to the dialog. Returns whether that is there to take it.
pub(crate) fn deliver(file: &File) -> bool {
    dom::find("lamplight-history")
        .is_some_and(|element| Reflect::set(&element, &JsValue::from_str("file"), file).is_ok())
}
