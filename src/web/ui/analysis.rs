//! The page's side of the analysis tools, which are scripts that load on demand (`src/web/analysis/`).
//!
//! The page describes the run in the attributes of a custom element, and the tools send their requests as events.

use js_sys::Reflect;
use wasm_bindgen::JsValue;
use yew::prelude::*;

use super::ask::{Ask, Dialog};
use super::snapshot::Figures;
use crate::scene::story::StoryRequest;
use crate::scene::{Command, Lang};
use crate::wire::Facts;

/// The event that carries a request.
pub(crate) const EVENT: &str = "lamplight-request";

/// The element that shows one view of the tools: `properties`, `rules` or `tools`.
pub(crate) fn element(view: &'static str, lang: Lang, facts: &Facts, link: &str, figures: Figures) -> Html {
    html! {
        <lamplight-analysis {view} lang={lang.tag()} protocol={facts.protocol.clone()} scenario={facts.scenario.clone()}
            link={link.to_owned()} cursor={figures.cursor.to_string()} />
    }
}

/// What an event asks for. Its `detail` is a step to go to, a link to open, or nothing to open the dialog.
/// `{ story: link }` opens a link as a story, and an empty link stands for the open run. `{ play: true }` plays.
/// `{ replace: link }` opens a link without a new history entry. `{ share: link }` opens a link and the Share dialog.
pub(crate) fn request(event: &Event) -> Ask {
    let detail = Reflect::get(event, &JsValue::from_str("detail")).unwrap_or_default();
    let text = |field| Reflect::get(&detail, &JsValue::from_str(field)).ok()?.as_string();
    if let Some(link) = text("replace") {
        return Ask::Replace(link);
    }
    if let Some(link) = text("share") {
        return Ask::OpenToShare(link);
    }
    if let Some(link) = text("story") {
        return if link.is_empty() { Ask::Story(StoryRequest::default()) } else { Ask::OpenStory(link) };
    }
    if Reflect::has(&detail, &JsValue::from_str("play")).unwrap_or(false) {
        return Ask::Player(Command::Play);
    }
    match (detail.as_f64(), detail.as_string()) {
        (Some(step), _) => Ask::Player(Command::SeekTo(step as u32)),
        (_, Some(link)) => Ask::Open(link),
        _ => Ask::Dialog(Dialog::Analysis),
    }
}
