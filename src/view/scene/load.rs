//! Reads and writes saved runs of one protocol without a workbench, for code that draws nothing.

use lamplight_scenario::saved::Evidence;
use lamplight_scenario::{SavedReplay, aliases, starts_with_object};

use super::portray::Portray;
use super::registry::OpenCause;
use super::source::preset_at;
use crate::scenario::link::{self, LinkError};
use crate::scenario::{Scenario, json, spelling};
use crate::sim::Recording;

/// Reads a link, a JSON scenario or the address of a built-in scenario, and records it up to its cursor or its last
/// intervention, whichever is later. The scenario has the interventions as they were recorded. Nothing is salvaged from
/// a damaged source.
pub fn load<P: Portray>(source: &str) -> Result<(Scenario<P>, Recording<P>), OpenCause> {
    let (mut scenario, evidence) = read::<P>(source.trim_start_matches('\u{feff}').trim())?;
    let mut replay = SavedReplay::new(&scenario, evidence);
    while !replay.go_on(u32::MAX).map_err(|(step, problem)| OpenCause::Run { step, problem })? {}
    let (recording, _) = replay.finish();
    scenario.interventions.clone_from(recording.interventions());
    scenario.cursor = scenario.cursor.min(recording.steps());
    Ok((scenario, recording))
}

fn read<P: Portray>(source: &str) -> Result<(Scenario<P>, Evidence), OpenCause> {
    if link::fragment_of(source).is_some() {
        let unpacked = link::unpack(source)?;
        if !spelling::same_name(&unpacked.protocol, P::NAME) {
            return Err(LinkError::Protocol(unpacked.protocol).into());
        }
        let read = link::read::<P>(&unpacked);
        return match (read.scenario, read.error) {
            (Some(scenario), None) => Ok((scenario, read.evidence)),
            (_, error) => Err(error.unwrap_or(LinkError::Damaged).into()),
        };
    }
    if starts_with_object(source) {
        return Ok(json::read_saved(source)?);
    }
    match source.trim_start_matches('#').split_once('/') {
        Some((protocol, name)) if aliases::names(protocol, P::NAME) => {
            Ok((preset_at(name, None)?, Evidence::default()))
        }
        _ => Err(OpenCause::Unknown(source.chars().take(80).collect())),
    }
}

/// The link to a scenario, without the `#`. Its fingerprint and targets come from `recording`, which is the scenario's own.
pub fn link_of<P: Portray>(scenario: &Scenario<P>, recording: &Recording<P>) -> String {
    link::write_saved(scenario, &Evidence::of(recording, scenario.cursor))
}
