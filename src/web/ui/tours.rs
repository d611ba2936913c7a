//! The tours that the site has. The site build links each from the document.
//!
//! A protocol's five-minute tour is named after it, as `raft`. A scenario's story has the scenario's ID, as `raft/leader-crash`.

use web_sys::Element;

use super::dom;
use crate::scene::Lang;
use crate::scene::player::{SavedRun, TourPlace};
use crate::scene::script::Slot;
use crate::word;

const TOUR: &str = "tour";
const REVISION: &str = "rev";
const STOP: &str = "stop";
const FORK: &str = "fork";
const WHAT_IF: &str = "whatif";
const LINK: &str = "link";
/// These two stand in for `fork` and `stop` of the reader's run while the tour is shown.
const KEPT_FORK: &str = "kept";
const KEPT_STOP: &str = "kept-stop";
/// It is followed by a slot's name.
const SLOT_PREFIX: &str = "slot-";

fn number<T: std::str::FromStr>(parameter: &str) -> Option<T> {
    dom::query_parameter(parameter)?.parse().ok()
}

/// The name in the URL. `URLSearchParams` encodes its slash.
fn named() -> Option<String> {
    Some(dom::query_parameter(TOUR)?.replace("%2F", "/"))
}

/// The URL's revision. A URL without one means the first.
fn requested_revision() -> u32 {
    number(REVISION).unwrap_or(1)
}

fn revision(name: &str) -> Option<u32> {
    link(name)?.get_attribute("data-revision")?.parse().ok()
}

/// Whether the URL has a reader's run that left another revision of its tour. That run opens without the tour, whose
/// captions are about other steps.
pub(crate) fn has_outdated_fork() -> bool {
    let is_fork = number::<u32>(FORK).is_some() && number::<usize>(WHAT_IF).is_none();
    is_fork && named().and_then(|name| revision(&name)).is_some_and(|it| it != requested_revision())
}

/// The tour that the URL asks for.
pub(crate) fn requested() -> Option<String> {
    named().filter(|_| !has_outdated_fork())
}

/// The URL's place in today's revision of this tour.
pub(crate) fn requested_place(name: &str) -> TourPlace {
    let index = |parameter: &str, kind: &str| {
        let index = number::<usize>(parameter)?.saturating_sub(1);
        let asked = requested_revision();
        if revision(name) == Some(asked) {
            return Some(index);
        }
        let today = link(name)?.get_attribute(&format!("data-{kind}-{asked}"))?;
        today.split(' ').nth(index)?.parse::<usize>().ok()?.checked_sub(1)
    };
    let (stop, what_if) = (index(STOP, STOP).unwrap_or(0), index(WHAT_IF, WHAT_IF));
    let saved = |from, origin, is_shown| SavedRun { link: Some(dom::saved_link()), from, origin, is_shown };
    let shown =
        number(FORK).filter(|_| number::<usize>(WHAT_IF).is_none()).map(|from| saved(from, stop, true));
    let kept = number(KEPT_FORK).map(|from| saved(from, index(KEPT_STOP, STOP).unwrap_or(0), false));
    let slot = |(name, value): (String, String)| {
        Some(Slot { name: name.strip_prefix(SLOT_PREFIX)?.to_owned(), value })
    };
    TourPlace {
        stop,
        what_if,
        slots: dom::query_parameters().into_iter().filter_map(slot).collect(),
        replaced_run: replaced_run(name).filter(|_| shown.is_some() || kept.is_some()),
        own_run: shown.or(kept),
    }
}

/// The tab keeps a reader's replaced run across a reload. A link that they share has only the run that they see.
fn replaced_run(name: &str) -> Option<SavedRun> {
    let storage = dom::window().session_storage().ok()??;
    let field = |field| storage.get_item(&storage_key(name, field)?).ok()?;
    let (from, origin) = (field(FORK)?.parse().ok()?, field(STOP)?.parse().ok()?);
    Some(SavedRun { link: Some(field(LINK)?), from, origin, is_shown: false })
}

fn save_replaced_run(name: &str, run: Option<&SavedRun>) -> Option<()> {
    let storage = dom::window().session_storage().ok()??;
    let Some(SavedRun { link: Some(link), from, origin, .. }) = run else {
        return storage.remove_item(&storage_key(name, LINK)?).ok();
    };
    let fields = [(LINK, link.clone()), (FORK, from.to_string()), (STOP, origin.to_string())];
    fields
        .into_iter()
        .try_for_each(|(field, value)| storage.set_item(&storage_key(name, field)?, &value).ok())
}

fn storage_key(name: &str, field: &str) -> Option<String> {
    Some(format!("lamplight.replaced.{name}.{}.{field}", revision(name)?))
}

/// Writes the open tour and the reader's place into the URL's query. Stops and cells count from 1 there.
pub(crate) fn write_query(open: Option<(&str, &TourPlace)>) {
    let (name, place) = open.unzip();
    open.and_then(|(name, place)| save_replaced_run(name, place.replaced_run.as_ref()));
    let own_run = |is_shown| place?.own_run.as_ref().filter(|run| run.is_shown == is_shown);
    let numbers = [
        (STOP, place.filter(|place| place.stop > 0).map(|place| place.stop + 1)),
        (FORK, own_run(true).map(|run| run.from as usize)),
        (WHAT_IF, place.and_then(|place| Some(place.what_if? + 1))),
        (KEPT_FORK, own_run(false).map(|run| run.from as usize)),
        (KEPT_STOP, own_run(false).map(|run| run.origin + 1)),
    ];
    let revision = name.filter(|_| numbers.iter().any(|(_, number)| number.is_some())).and_then(revision);
    dom::set_query_parameter(TOUR, name);
    for (parameter, number) in [(REVISION, revision.map(|it| it as usize))].into_iter().chain(numbers) {
        dom::set_query_parameter(parameter, number.map(|it| it.to_string()).as_deref());
    }
    let slots = place.map_or(&[][..], |place| &place.slots);
    for (parameter, _) in dom::query_parameters() {
        if parameter.strip_prefix(SLOT_PREFIX).is_some_and(|name| slots.iter().all(|slot| slot.name != name))
        {
            dom::set_query_parameter(&parameter, None);
        }
    }
    for Slot { name, value } in slots {
        let value = String::from(js_sys::encode_uri_component(value));
        dom::set_query_parameter(&format!("{SLOT_PREFIX}{name}"), Some(&value));
    }
}

fn link(name: &str) -> Option<Element> {
    let is_name = name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-/".contains(&byte));
    dom::find(&format!("link[rel=tour][data-name=\"{name}\"]")).filter(|_| is_name)
}

/// The address to share: that of the open tour's static page if it has one, because a chat program previews that.
pub(crate) fn with_preview(address: String, lang: Lang) -> String {
    let page = || {
        let name = named().filter(|name| link(name).is_some_and(|it| it.has_attribute("data-has-page")))?;
        let place = address.get(address.find('?')?..)?;
        let path = format!("tours/{name}{}{place}", word!(lang, ".html", ".zh.html"));
        Some(web_sys::Url::new_with_base(&path, &address).ok()?.href())
    };
    page().unwrap_or(address)
}

pub(crate) fn exists(name: &str) -> bool {
    link(name).is_some()
}

/// Whether any of a protocol's scenarios has a story.
pub(crate) fn has_stories(protocol: &str) -> bool {
    dom::find(&format!("link[rel=tour][data-name^=\"{protocol}/\"]")).is_some()
}

/// Watch offers a protocol's first scenario and those that have a story, unless a newer scenario has replaced them.
pub(crate) fn is_offered(scenario: &str, is_first: bool) -> bool {
    let is_replaced = dom::find(&format!("meta[name=replaced-scenarios][content~={scenario:?}]")).is_some();
    !is_replaced && (is_first || exists(scenario))
}

/// The name of the tour that this one leads to.
pub(crate) fn after(name: &str) -> Option<String> {
    link(name)?.get_attribute("data-next")
}

/// The script of a tour.
pub(crate) async fn fetch(name: &str) -> Option<String> {
    dom::fetch_text(&link(name)?.get_attribute("href")?).await
}
