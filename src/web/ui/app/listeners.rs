//! What the page hears from window and document.

use gloo::events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{DragEvent, Element, KeyboardEvent};
use yew::html::Scope;

use super::{App, Msg};
use crate::ui::ask::Ask;
use crate::ui::{analysis, dom, history, keys, story};

/// Listens until the page is gone.
pub(crate) fn install(link: &Scope<App>) -> Vec<EventListener> {
    let (window, document) = (dom::window(), dom::document());
    let active = EventListenerOptions::enable_prevent_default;
    let mut listeners = Vec::new();

    let to = link.clone();
    listeners.push(EventListener::new_with_options(&document, "keydown", active(), move |event| {
        let Some(event) = event.dyn_ref::<KeyboardEvent>() else { return };
        if let Some(ask) = key(event) {
            event.prevent_default();
            to.send_message(Msg::Ask(ask));
        }
    }));
    let to = link.clone();
    listeners.push(EventListener::new(&window, "resize", move |_| to.send_message(Msg::Resized)));
    let to = link.clone();
    listeners.push(EventListener::new(&window, "hashchange", move |_| to.send_message(Msg::AddressChanged)));
    // Browsers send no `hashchange` between history entries whose queries differ too, as a story's and a run's do.
    let to = link.clone();
    dom::has_new_query();
    listeners.push(EventListener::new(&window, "popstate", move |_| {
        if dom::has_new_query() {
            to.send_message(Msg::QueryChanged);
        }
    }));
    for query in
        ["(prefers-color-scheme: dark)", "(prefers-reduced-motion: reduce)", "(forced-colors: active)"]
    {
        if let Ok(Some(list)) = window.match_media(query) {
            let to = link.clone();
            listeners.push(EventListener::new(&list, "change", move |_| to.send_message(Msg::SystemChanged)));
        }
    }

    let to = link.clone();
    listeners.push(EventListener::new(&document, analysis::EVENT, move |event| {
        to.send_message(Msg::Ask(analysis::request(event)));
    }));

    // A scenario file or a history can be dropped anywhere.
    listeners.push(EventListener::new_with_options(&document, "dragover", active(), |event| {
        event.prevent_default()
    }));
    let to = link.clone();
    listeners.push(EventListener::new_with_options(&document, "drop", active(), move |event| {
        event.prevent_default();
        let Some(event) = event.dyn_ref::<DragEvent>() else { return };
        if let Some(file) = event.data_transfer().and_then(|data| data.files()).and_then(|files| files.get(0))
        {
            let to = to.clone();
            history::open_or_check(file, move |ask| to.send_message(Msg::Ask(ask)));
        }
    }));
    listeners
}

/// What a key asks the page for, if it is meant for the page. With Ctrl, Alt or Meta it is meant for the browser; in a
/// field, a menu or a dialog, for that; and Space and Enter on a button press the button.
fn key(event: &KeyboardEvent) -> Option<Ask> {
    if event.default_prevented() || event.meta_key() || event.is_composing() {
        return None;
    }
    let key = event.key();
    // For some characters a keyboard needs AltGr (which Windows reports as Ctrl and Alt), or Option on a Mac. They are
    // still meant for the page.
    let makes =
        event.get_modifier_state("AltGraph") || (event.alt_key() && !event.ctrl_key() && dom::is_mac());
    if (event.ctrl_key() || event.alt_key()) && !(makes && keys::may_need_alt(&key)) {
        return None;
    }
    // The browser closes a popover only if the key's default action is not prevented.
    if key == "Escape" && dom::find(":popover-open").is_some() {
        return None;
    }
    if let Some(target) = event.target().and_then(|target| target.dyn_into::<Element>().ok()) {
        let is_in = |selector: &str| matches!(target.closest(selector), Ok(Some(_)));
        if is_in("input, select, textarea, dialog, [role=menu], [contenteditable]") {
            return None;
        }
        if matches!(key.as_str(), " " | "Enter") && is_in("button, a, summary") {
            return None;
        }
    }
    let ask = keys::ask_for(keys::Key { says: &key, place: &event.code(), shift: event.shift_key() })?;
    // A story has no playback, so those keys scroll it.
    (!matches!(ask, Ask::Player(_) | Ask::Next { .. }) || dom::find(story::SELECTOR).is_none()).then_some(ask)
}
