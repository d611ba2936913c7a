//! The tours that the site has. The site build links each from the document.
//!
//! A protocol's five-minute tour is named after it, as `raft`. A scenario's story has the scenario's ID, as `raft/leader-crash`.

use web_sys::Element;

use super::dom;

/// The query parameter that names the open tour.
pub(crate) const PARAMETER: &str = "tour";

/// The name in the URL. `URLSearchParams` encodes its slash.
pub(crate) fn requested() -> Option<String> {
    Some(dom::query_parameter(PARAMETER)?.replace("%2F", "/"))
}

fn link(name: &str) -> Option<Element> {
    let is_name = name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-/".contains(&byte));
    dom::find(&format!("link[rel=tour][data-name=\"{name}\"]")).filter(|_| is_name)
}

pub(crate) fn exists(name: &str) -> bool {
    link(name).is_some()
}

/// Whether any of a protocol's scenarios has a story.
pub(crate) fn has_stories(protocol: &str) -> bool {
    dom::find(&format!("link[rel=tour][data-name^=\"{protocol}/\"]")).is_some()
}

/// The name of the tour that this one leads to.
pub(crate) fn after(name: &str) -> Option<String> {
    link(name)?.get_attribute("data-next")
}

/// The script of a tour.
pub(crate) async fn fetch(name: &str) -> Option<String> {
    dom::fetch_text(&link(name)?.get_attribute("href")?).await
}
