//! What is asked of the browser. None of it fails loudly: a browser that lacks something does without.

use std::rc::Rc;

use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue, closure::Closure};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{Document, Element, HtmlElement, Window};
use yew::prelude::*;

use crate::scene::FILE_BYTES_READ;
use crate::scene::scenario::branches::without_branches;

#[wasm_bindgen(module = "/static/browser.js")]
extern "C" {
    #[wasm_bindgen(js_name = full_screen)]
    async fn ask_for_full_screen() -> JsValue;

    #[wasm_bindgen(js_name = retry_above_recording)]
    async fn ask_to_retry(text: &str, label: &str) -> JsValue;

    /// Dispatches an event, and returns whether a listener has prevented its default.
    pub(crate) fn is_prevented(target: &Element, event: &str) -> bool;

    #[wasm_bindgen(js_name = copy_figure)]
    async fn ask_to_copy_figure(markup: &str, protocol: &str, lang: &str) -> JsValue;
}

/// Shows a failure above a tour's recording, and returns true when the reader asks to try again. Returns false at once
/// if there is no recording.
pub(crate) async fn retry_above_recording(text: &str, label: &str) -> bool {
    ask_to_retry(text, label).await.is_truthy()
}

/// Copies a figure's markup together with the code that runs it. Returns a sentence that says what came of it, or
/// `None` if that code could not be loaded.
pub(crate) async fn copy_figure(markup: &str, protocol: &str, lang: &str) -> Option<String> {
    ask_to_copy_figure(markup, protocol, lang).await.as_string()
}

/// Whether only this computer can reach the site.
pub(crate) fn is_local() -> bool {
    let host = window().location().hostname().unwrap_or_default();
    match host.trim_matches(['[', ']']).parse::<std::net::IpAddr>() {
        Ok(address) => address.is_loopback() || address.is_unspecified(),
        Err(_) => host.rsplit('.').next() == Some("localhost"),
    }
}

/// Fills the screen with the page, or no longer. Returns whether the browser let it.
pub(crate) async fn full_screen() -> bool {
    ask_for_full_screen().await.as_bool().unwrap_or(false)
}

/// The window.
pub(crate) fn window() -> Window {
    gloo::utils::window()
}

/// The document.
pub(crate) fn document() -> Document {
    gloo::utils::document()
}

/// The first language that the browser prefers.
pub(crate) fn browser_language() -> String {
    window().navigator().language().unwrap_or_default()
}

/// Whether a media query holds.
pub(crate) fn matches_media(query: &str) -> bool {
    window().match_media(query).ok().flatten().is_some_and(|list| list.matches())
}

/// Whether the reader prefers that nothing moves.
pub(crate) fn reduced_motion() -> bool {
    matches_media("(prefers-reduced-motion: reduce)")
}

/// How many device pixels a CSS pixel has.
pub(crate) fn pixel_ratio() -> f64 {
    window().device_pixel_ratio().clamp(1.0, 3.0)
}

/// The browser's clock, in ms since the page was opened.
pub(crate) fn now_ms() -> f64 {
    window().performance().map_or(0.0, |performance| performance.now())
}

/// Lets the browser draw and answer the reader before what follows.
pub(crate) async fn next_task() {
    let next = js_sys::Promise::new(&mut |resolve, _| {
        if window().set_timeout_with_callback(&resolve).is_err() {
            let _ = resolve.call0(&JsValue::NULL);
        }
    });
    let _ = JsFuture::from(next).await;
}

/// The width and the height of the window in CSS pixels.
pub(crate) fn window_size() -> (f64, f64) {
    let pixels = |side: Result<JsValue, JsValue>, otherwise| {
        side.ok().and_then(|side| side.as_f64()).unwrap_or(otherwise)
    };
    (pixels(window().inner_width(), 1280.0), pixels(window().inner_height(), 800.0))
}

/// Whether this is a Mac, whose Option key makes characters.
pub(crate) fn is_mac() -> bool {
    window().navigator().platform().is_ok_and(|platform| platform.starts_with("Mac"))
}

/// Whether the page is in a frame of another one.
pub(crate) fn is_framed() -> bool {
    window().parent().ok().flatten().is_some_and(|parent| parent != window())
}

/// The size of type at which everything is drawn as it was designed, in pixels.
const TYPE_PIXELS: f64 = 14.0;

/// How much larger than designed the page's type is: it grows with the room.
fn type_scale() -> f64 {
    let style =
        document().document_element().and_then(|root| window().get_computed_style(&root).ok().flatten());
    let size = style.and_then(|style| style.get_property_value("font-size").ok());
    // The browser reads a number as far as it goes.
    let pixels = size.map(|size| js_sys::parse_float(&size)).filter(|pixels| pixels.is_finite());
    pixels.map_or(1.0, |pixels| (pixels / TYPE_PIXELS).clamp(1.0, 4.0))
}

/// Sets an attribute of an element.
pub(crate) fn set_attribute(element: &Element, name: &str, value: &str) {
    let _ = element.set_attribute(name, value);
}

/// Sets a CSS property of an element; the content security policy allows this, and no `style` attribute.
pub(crate) fn set_property(element: &Element, name: &str, value: &str) {
    if let Some(element) = element.dyn_ref::<HtmlElement>() {
        let _ = element.style().set_property(name, value);
    }
}

/// The part of the address after `#`.
pub(crate) fn fragment() -> String {
    let hash = window().location().hash().unwrap_or_default();
    hash.strip_prefix('#').unwrap_or(&hash).to_owned()
}

/// The fragment, with the run's other branches if this entry of the history has them.
pub(crate) fn saved_link() -> String {
    let fragment = fragment();
    let saved = window().history().and_then(|history| history.state()).ok().and_then(|it| it.as_string());
    saved.filter(|link| without_branches(link) == fragment).unwrap_or(fragment)
}

/// Writes a run's link after `#`, without a new entry in the history. Its other branches go into the entry's state,
/// which Back and a reload restore, and which nobody shares by copying the address.
pub(crate) fn replace_link(link: &str) {
    if let Ok(history) = window().history() {
        let address = address_with(without_branches(link));
        let _ = history.replace_state_with_url(&link.into(), "", Some(&address));
    }
}

/// The same as a new entry in the history: the browser's way back leads to what was there before.
pub(crate) fn push_link(link: &str) {
    if without_branches(link) == fragment() {
        return;
    }
    if let Ok(history) = window().history() {
        let address = address_with(without_branches(link));
        let _ = history.push_state_with_url(&link.into(), "", Some(&address));
    }
}

/// The undecoded value of a parameter in the URL's query.
pub(crate) fn query_parameter(name: &str) -> Option<String> {
    let search = window().location().search().ok()?;
    search.split(['?', '&']).find_map(|pair| Some(pair.strip_prefix(name)?.strip_prefix('=')?.to_owned()))
}

/// All parameters of the URL's query, with their values decoded.
pub(crate) fn query_parameters() -> Vec<(String, String)> {
    let search = window().location().search().unwrap_or_default();
    let decoded = |(name, value): (&str, &str)| {
        Some((name.to_owned(), js_sys::decode_uri_component(value).ok()?.into()))
    };
    search.split(['?', '&']).filter_map(|pair| decoded(pair.split_once('=')?)).collect()
}

thread_local! {
    /// The URL's query as the page has last written or noticed it.
    static KNOWN_QUERY: std::cell::RefCell<String> = const { std::cell::RefCell::new(String::new()) };
}

/// Whether something other than [`set_query_parameters`] has changed the URL's query since the last call.
pub(crate) fn has_new_query() -> bool {
    let search = window().location().search().unwrap_or_default();
    KNOWN_QUERY.replace(search.clone()) != search
}

/// Sets or removes parameters of the URL's query, without a new entry in the history. The values are not encoded.
pub(crate) fn set_query_parameters(parameters: &[(String, Option<String>)]) {
    // A path that begins with two slashes would be read as a host, so the whole URL is written.
    let url = window().location().href().and_then(|href| web_sys::Url::new(&href));
    let (Ok(url), Ok(history)) = (url, window().history()) else { return };
    let search = url.search();
    let is_named = |pair: &&str| parameters.iter().any(|(name, _)| pair.split('=').next() == Some(name));
    let (old, kept): (Vec<&str>, Vec<&str>) =
        search.split(['?', '&']).filter(|pair| !pair.is_empty()).partition(is_named);
    let new = Vec::from_iter(
        parameters.iter().filter_map(|(name, value)| Some(format!("{name}={}", value.as_ref()?))),
    );
    if new != old {
        url.set_search(&Vec::from_iter(kept.into_iter().chain(new.iter().map(String::as_str))).join("&"));
        let _ = history.replace_state_with_url(&history.state().unwrap_or_default(), "", Some(&url.href()));
        has_new_query();
    }
}

/// The first element that matches a selector.
pub(crate) fn find(selector: &str) -> Option<Element> {
    document().query_selector(selector).ok().flatten()
}

/// All elements that match a selector.
pub(crate) fn find_all(selector: &str) -> Vec<Element> {
    let Ok(found) = document().query_selector_all(selector) else { return Vec::new() };
    (0..found.length()).filter_map(|at| found.get(at)?.dyn_into().ok()).collect()
}

/// The whole address with this fragment.
pub(crate) fn address_with(fragment: &str) -> String {
    let href = window().location().href().unwrap_or_default();
    let page = href.split('#').next().unwrap_or_default();
    format!("{page}#{fragment}")
}

/// Copies a text. Returns whether the browser let it.
pub(crate) async fn copy(text: &str) -> bool {
    // In a page that is not served securely there is no clipboard, and `write_text` would throw.
    let navigator = window().navigator();
    if !js_sys::Reflect::get(&navigator, &"clipboard".into()).is_ok_and(|clipboard| clipboard.is_object()) {
        return false;
    }
    JsFuture::from(navigator.clipboard().write_text(text)).await.is_ok()
}

/// Fetches a text file of this site.
pub(crate) async fn fetch_text(path: &str) -> Option<String> {
    let response = JsFuture::from(window().fetch_with_str(path)).await.ok()?;
    let response: web_sys::Response = response.dyn_into().ok()?;
    if !response.ok() {
        return None;
    }
    JsFuture::from(response.text().ok()?).await.ok()?.as_string()
}

fn blob_of(kind: &str, text: &str) -> Option<web_sys::Blob> {
    let parts = js_sys::Array::of1(&JsValue::from_str(text));
    let options = web_sys::BlobPropertyBag::new();
    options.set_type(kind);
    web_sys::Blob::new_with_str_sequence_and_options(&parts, &options).ok()
}

/// Offers a text as a file to save.
pub(crate) fn download(name: &str, kind: &str, text: &str) -> Option<()> {
    save(name, &blob_of(kind, text)?)
}

/// Draws an SVG of this size and offers it as a file to save.
pub(crate) async fn save_as_png(name: &str, svg: &str, (width, height): (f64, f64)) -> Option<()> {
    /// How many points of the picture stand for one of the SVG.
    const SCALE: f64 = 2.0;
    let image = web_sys::HtmlImageElement::new().ok()?;
    let address = web_sys::Url::create_object_url_with_blob(&blob_of("image/svg+xml", svg)?).ok()?;
    image.set_src(&address);
    let drawn = JsFuture::from(image.decode()).await;
    let _ = web_sys::Url::revoke_object_url(&address);
    drawn.ok()?;
    let canvas: web_sys::HtmlCanvasElement = document().create_element("canvas").ok()?.dyn_into().ok()?;
    let (width, height) = (width * SCALE, height * SCALE);
    canvas.set_width(width as u32);
    canvas.set_height(height as u32);
    let context: web_sys::CanvasRenderingContext2d = canvas.get_context("2d").ok()??.dyn_into().ok()?;
    context.draw_image_with_html_image_element_and_dw_and_dh(&image, 0.0, 0.0, width, height).ok()?;
    let blob = js_sys::Promise::new(&mut |resolve, _| {
        // A canvas that is too large gives no picture at all: `null`, which is no blob.
        let _ = canvas.to_blob(&resolve);
    });
    save(name, &JsFuture::from(blob).await.ok()?.dyn_into().ok()?)
}

fn save(name: &str, blob: &web_sys::Blob) -> Option<()> {
    let address = web_sys::Url::create_object_url_with_blob(blob).ok()?;
    let link: web_sys::HtmlAnchorElement = document().create_element("a").ok()?.dyn_into().ok()?;
    link.set_href(&address);
    link.set_download(name);
    link.click();
    web_sys::Url::revoke_object_url(&address).ok()
}

/// Reads the beginning of a file that the reader chose or dropped, as much of it as can matter, and says how many bytes
/// the file has. A large one is not read any further than a small one. A folder, and a file that is gone or forbidden,
/// has nothing in it.
pub(crate) fn read_file(file: web_sys::File, then: impl FnOnce(Rc<[u8]>, u64) + 'static) {
    let length = file.size();
    let Ok(beginning) = file.slice_with_f64_and_f64(0.0, length.min(FILE_BYTES_READ as f64)) else {
        return then(Rc::default(), 0);
    };
    spawn_local(async move {
        match JsFuture::from(beginning.array_buffer()).await {
            Ok(buffer) => then(js_sys::Uint8Array::new(&buffer).to_vec().into(), length as u64),
            Err(_) => then(Rc::default(), 0),
        }
    });
}

/// Gives the focus to an element.
pub(crate) fn focus(element: &Element) {
    if let Some(element) = element.dyn_ref::<HtmlElement>() {
        let _ = element.focus();
    } else if let Some(element) = element.dyn_ref::<web_sys::SvgElement>() {
        let _ = element.focus();
    }
}

/// Takes the focus from a button that was pressed with a pointer: who then presses the space bar means Play, and not the same
/// button again.
pub(crate) fn let_go(event: &web_sys::MouseEvent) {
    // A key makes a click of 0 presses.
    let by_pointer = event.unchecked_ref::<web_sys::UiEvent>().detail() > 0;
    let pressed = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let button = pressed.and_then(|element| element.closest("button, summary").ok().flatten());
    if let Some(button) =
        button.filter(|_| by_pointer).and_then(|button| button.dyn_into::<web_sys::HtmlElement>().ok())
    {
        let _ = button.blur();
    }
}

/// Scrolls a list sideways, and nothing else, until one of its children is in view.
pub(crate) fn scroll_to_child(list: &Element, child: u32) {
    let Some(child) = list.children().item(child) else { return };
    let (list_box, child_box) = (list.get_bounding_client_rect(), child.get_bounding_client_rect());
    let beyond = (child_box.right() - list_box.right()).max(0.0);
    let before = (list_box.left() - child_box.left()).max(0.0);
    if beyond > 0.0 || before > 0.0 {
        list.set_scroll_left(list.scroll_left() + (beyond - before).round() as i32);
    }
}

/// Whether the page is not scrolled down to what lies below the stage.
pub(crate) fn is_at_the_stage() -> bool {
    let columns = document().query_selector(".columns").ok().flatten();
    columns.is_none_or(|columns| columns.scroll_top() == 0)
}

/// Scrolls the page down to what lies below the stage, or up again.
pub(crate) fn scroll_to_panels() {
    let find = |name: &str| document().query_selector(name).ok().flatten();
    let Some(columns) = find(".columns") else { return };
    if !is_at_the_stage() {
        columns.set_scroll_top(0);
        return;
    }
    let page = columns.get_bounding_client_rect();
    // Beside a low stage the tools are in view already.
    let below = [".hands", ".column-side"]
        .into_iter()
        .filter_map(find)
        .map(|part| part.get_bounding_client_rect().top());
    if let Some(top) = below.into_iter().find(|top| *top >= page.bottom() - 1.0) {
        columns.set_scroll_top((top - page.top()).round() as i32);
    }
}

/// Makes a drop-down list show this choice. To mark one of its options as selected is not enough: once somebody has
/// used the list, browsers ignore such marks.
#[hook]
pub fn use_choice(list: &NodeRef, choice: &str) {
    let (list, choice) = (list.clone(), choice.to_owned());
    use_effect(move || {
        if let Some(list) = list.cast::<web_sys::HtmlSelectElement>()
            && list.value() != choice
        {
            list.set_value(&choice);
        }
    });
}

/// The room that an element has.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub(crate) struct Room {
    /// Its width in CSS pixels.
    pub width: f64,
    /// Its height in CSS pixels.
    pub height: f64,
    /// How much larger than designed the type in it is.
    pub scale: f64,
}

/// The room of an element's content; it follows the element. Nothing before it is known.
#[hook]
pub fn use_room(node: NodeRef) -> Room {
    let size = use_state_eq(|| Room { scale: 1.0, ..Room::default() });
    {
        let size = size.clone();
        use_effect_with((), move |()| {
            let mut observed = None;
            if let Some(element) = node.cast::<Element>() {
                let measured = element.clone();
                let measure = move || {
                    // What is laid out for paper is still drawn for the screen.
                    if matches_media("print") {
                        return;
                    }
                    let (width, height) = (measured.client_width(), measured.client_height());
                    // On paper what was drawn for the screen is shown at another size, in the same proportions.
                    set_property(&measured, "--width", &width.to_string());
                    set_property(&measured, "--height", &height.to_string());
                    size.set(Room { width: width.into(), height: height.into(), scale: type_scale() });
                };
                let callback = Closure::<dyn FnMut()>::new(measure.clone());
                if let Ok(observer) = web_sys::ResizeObserver::new(callback.as_ref().unchecked_ref()) {
                    observer.observe(&element);
                    observed = Some((observer, callback));
                } else {
                    // A browser without observers shows it as large as it is now.
                    measure();
                }
            }
            move || {
                if let Some((observer, _callback)) = observed {
                    observer.disconnect();
                }
            }
        });
    }
    *size
}
