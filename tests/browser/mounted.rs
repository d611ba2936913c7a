//! Mounts the workbench on a real engine, and drives it through the DOM.

use std::cell::RefCell;
use std::rc::Rc;

use gloo::timers::callback::Timeout;
use js_sys::Promise;
use lamplight_scene::Lang;
use lamplight_scene::registry::Protocol;
use lamplight_ui::{App, AppProps};
use lamplight_wire::{Host, Remote, Source};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Element, HtmlElement, KeyboardEvent, KeyboardEventInit};
use yew::AppHandle;

/// Ends a wait that will never succeed, with a message. A passing test never depends on it.
const POLLS_MAX: u32 = 6_000;

/// How Watch plays.
#[derive(Clone, Copy)]
#[allow(dead_code, reason = "only the core families' tests use Watch")]
pub(crate) enum Playback {
    /// With reduced motion, so each beat is shown at once.
    Still,
    Fast,
    /// Slowly enough for a test to read every caption.
    Slow,
}

/// The workbench in an element of its own. The body belongs to the test runner.
pub(crate) struct Mounted {
    pub(crate) run: Rc<Remote>,
    root: Element,
    app: Option<AppHandle<App>>,
}

impl Mounted {
    /// Opens a scenario in Inspect, paused at a step.
    pub(crate) async fn at(registry: &'static [Protocol], scenario: &str, step: u32) -> Mounted {
        Mounted::open(registry, &format!("{scenario}?step={step}&format=3"), ["inspect", "system"], None)
            .await
    }

    /// Opens a run in Watch, paused.
    #[allow(dead_code, reason = "only the core families' tests use Watch")]
    pub(crate) async fn watching(registry: &'static [Protocol], run: &str, playback: Playback) -> Mounted {
        let (motion, slowdown) = match playback {
            Playback::Still => ("reduced", None),
            Playback::Fast => ("full", Some(5)),
            Playback::Slow => ("full", Some(1_000)),
        };
        Mounted::open(registry, run, ["watch", motion], slowdown).await
    }

    async fn open(
        registry: &'static [Protocol],
        source: &str,
        [view, motion]: [&str; 2],
        slowdown: Option<u32>,
    ) -> Mounted {
        let storage = gloo::utils::window().local_storage().unwrap().unwrap();
        storage.set_item("lamplight.view", view).unwrap();
        storage.set_item("lamplight.motion", motion).unwrap();
        let root = gloo::utils::document().create_element("div").unwrap();
        gloo::utils::body().append_child(&root).unwrap();
        let run = Rc::new(Remote::new(Box::new(RefCell::new(Host::new(registry, || 0.0)))));
        run.open(Source::Text(source.to_owned()), None, slowdown, Lang::En).await.unwrap();
        let app =
            yew::Renderer::<App>::with_root_and_props(root.clone(), AppProps::of(run.clone()).await).render();
        Mounted { run, root, app: Some(app) }
    }

    pub(crate) fn all(&self, selector: &str) -> Vec<Element> {
        let found = self.root.query_selector_all(selector).unwrap();
        (0..found.length()).map(|index| found.get(index).unwrap().unchecked_into()).collect()
    }

    pub(crate) fn text(&self) -> String {
        self.root.text_content().unwrap_or_default()
    }

    /// Waits until the condition holds.
    pub(crate) async fn until(&self, what: &str, holds: impl Fn() -> bool) {
        for _ in 0..POLLS_MAX {
            if holds() {
                return;
            }
            let poll = Promise::new(&mut |resolve, _| {
                Timeout::new(10, move || drop(resolve.call0(&JsValue::NULL))).forget();
            });
            JsFuture::from(poll).await.unwrap();
        }
        panic!("{}: the page never showed {what}. It shows: {}", self.run.facts().scenario, self.text());
    }

    /// Clicks the button with this accessible name once it is enabled, and returns its tooltip.
    pub(crate) async fn click(&self, name: &str) -> String {
        let is_named = |button: &Element| {
            button.get_attribute("aria-label").or(button.text_content()).as_deref() == Some(name)
        };
        let find = || self.all("button:enabled").into_iter().find(is_named);
        self.until(name, || find().is_some()).await;
        let button: HtmlElement = find().unwrap().unchecked_into();
        let tooltip = button.title();
        button.click();
        tooltip
    }

    pub(crate) fn press(&self, key: &str) {
        send(&self.root, "keydown", key);
    }
}

/// Sends a bubbling event. Listeners for other events than keys ignore the key.
pub(crate) fn send(target: &Element, kind: &str, key: &str) {
    let init = KeyboardEventInit::new();
    init.set_key(key);
    init.set_bubbles(true);
    target.dispatch_event(&KeyboardEvent::new_with_keyboard_event_init_dict(kind, &init).unwrap()).unwrap();
}

impl Drop for Mounted {
    fn drop(&mut self) {
        if let Some(app) = self.app.take() {
            app.destroy();
        }
        self.root.remove();
    }
}
