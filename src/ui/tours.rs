//! The tours that the site has. The site build links each from the document.
//!
//! A protocol's five-minute tour is named after it, as `raft`. A scenario's story has the scenario's ID, as `raft/leader-crash`.

use web_sys::Element;

use super::dom;
use crate::wire::TourPlace;

const TOUR: &str = "tour";
const REVISION: &str = "rev";
const STOP: &str = "stop";
const FORK: &str = "fork";
const WHAT_IF: &str = "whatif";

/// A place as a URL gives it. Stops and cells count from 1, in the revision of the script that the URL names.
#[derive(Clone, Copy, Default)]
pub(crate) struct UrlPlace {
    pub stop: Option<usize>,
    /// The cursor position at which the run in the URL's fragment left the tour.
    pub fork: Option<u32>,
    pub what_if: Option<usize>,
}

fn number<T: std::str::FromStr>(parameter: &str) -> Option<T> {
    dom::query_parameter(parameter)?.parse().ok()
}

/// The name in the URL. `URLSearchParams` encodes its slash.
fn named() -> Option<String> {
    Some(dom::query_parameter(TOUR)?.replace("%2F", "/"))
}

/// The URL's revision. Release 0.4.0 wrote none.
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
    let index = |parameter: &str| {
        let index = number::<usize>(parameter)?.saturating_sub(1);
        let asked = requested_revision();
        if revision(name) == Some(asked) {
            return Some(index);
        }
        let today = link(name)?.get_attribute(&format!("data-{parameter}-{asked}"))?;
        today.split(' ').nth(index)?.parse::<usize>().ok()?.checked_sub(1)
    };
    let stop = index(STOP).unwrap_or(0);
    match (index(WHAT_IF), number(FORK).filter(|_| number::<usize>(WHAT_IF).is_none())) {
        (Some(cell), _) => TourPlace::WhatIf { cell, plays: false },
        (None, Some(step)) => TourPlace::Fork { stop, step, link: dom::fragment() },
        (None, None) => TourPlace::Stop(stop),
    }
}

/// Writes the open tour and the reader's place into the URL's query.
pub(crate) fn write_query(name: Option<&str>, UrlPlace { stop, fork, what_if }: UrlPlace) {
    let has_place = stop.is_some() || fork.is_some() || what_if.is_some();
    let revision = name.filter(|_| has_place).and_then(revision);
    dom::set_query_parameter(TOUR, name);
    dom::set_query_parameter(REVISION, revision.map(|it| it.to_string()).as_deref());
    dom::set_query_parameter(STOP, stop.map(|it| it.to_string()).as_deref());
    dom::set_query_parameter(FORK, fork.map(|it| it.to_string()).as_deref());
    dom::set_query_parameter(WHAT_IF, what_if.map(|it| it.to_string()).as_deref());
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
