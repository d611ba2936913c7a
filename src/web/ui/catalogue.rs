//! What there is to choose from, in the reader's language. The build wrote it down, so that no engine is asked.

use js_sys::{Array, JSON, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use yew::AttrValue;

use super::engines;
use crate::lang::Language;
use crate::scene::Lang;

/// What `lamplight manifest` wrote, without what an engine says of its own run (`build.rs`).
const MANIFEST: &str = include_str!(concat!(env!("OUT_DIR"), "/titles.json"));

/// A built-in scenario, to choose from.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Card {
    /// `raft/calm`.
    pub id: AttrValue,
    /// `raft`.
    pub protocol: AttrValue,
    /// What the protocol is called.
    pub protocol_title: AttrValue,
    /// The heading that the protocol is listed under.
    pub topic: AttrValue,
    /// What the scenario is called.
    pub title: AttrValue,
    /// The seed that it is shown with.
    pub seed: u64,
    /// The step at which that is seen, with this seed.
    pub point: u32,
}

/// The scenarios of the users' engines and the built-in ones, in the order in which they are offered.
pub(crate) fn cards(lang: Lang) -> Vec<Card> {
    // The browser reads JSON anyway, so the page need not bring along what does.
    let manifest = JSON::parse(MANIFEST).unwrap_or_default();
    let get = |value: &JsValue, name: &str| Reflect::get(value, &JsValue::from_str(name)).unwrap_or_default();
    let list = |value: &JsValue, name: &str| get(value, name).dyn_into::<Array>().unwrap_or_default();
    let text =
        |value: &JsValue, name: &str| AttrValue::from(get(value, name).as_string().unwrap_or_default());
    let figure = |value: &JsValue, name: &str| get(value, name).as_f64().unwrap_or(0.0);
    let tongue = match lang.language {
        Language::En => "en",
        Language::Zh => "zh",
    };
    let mut cards = Vec::new();
    for protocol in engines::added_protocols().unwrap_or_default().concat(&list(&manifest, "protocols")) {
        let (name, protocol_title) = (text(&protocol, "name"), text(&get(&protocol, "title"), tongue));
        cards.extend(list(&protocol, "scenarios").iter().map(|card| Card {
            id: text(&card, "id"),
            protocol: name.clone(),
            protocol_title: protocol_title.clone(),
            topic: text(&get(&get(&protocol, "topic"), "title"), tongue),
            title: text(&get(&card, "title"), tongue),
            seed: figure(&card, "seed") as u64,
            point: figure(&card, "point") as u32,
        }));
    }
    cards
}
