//! Reads and writes saved runs of one protocol without a workbench, for code that draws nothing.

use lamplight_scenario::saved::Evidence;

use super::portray::Portray;
use super::registry::OpenCause;
use crate::scenario::{Scenario, link};
use crate::sim::Recording;

/// Reads a link, a JSON scenario or the address of a built-in scenario, and records it up to its cursor or its last
/// intervention, whichever is later. The scenario has the interventions as they were recorded.
///
/// # Errors
/// What is wrong with the source. Nothing is salvaged from a damaged one.
pub fn load<P: Portray>(source: &str) -> Result<(Scenario<P>, Recording<P>), OpenCause> {
    Ok(super::source::load(source)?)
}

/// The link to a scenario, without the `#`. Its fingerprint and targets come from `recording`, which is the scenario's own.
pub fn link_of<P: Portray>(scenario: &Scenario<P>, recording: &Recording<P>) -> String {
    link::write_saved(scenario, &Evidence::of(recording, scenario.cursor))
}
