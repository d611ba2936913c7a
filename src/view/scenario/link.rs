//! A scenario as a link. `lamplight_saved::link` defines the bytes.

use std::sync::Arc;

use lamplight_saved::link::{Contents, pack, take};
pub use lamplight_saved::link::{LINK_CHARS_MAX, LinkError, PREFIX, Unpacked, VERSION, fragment_of, unpack};
use lamplight_saved::{first_release, format};
use serde::Deserialize;
use serde_json::Value;

use super::json::{setup_of, text_of, value_of};
use super::saved::{Evidence, Fingerprint};
use super::{About, Presets, Scenario};
use crate::sim::{ClusterSetup, InterventionOf, Target, limits};
use crate::sorted::SortedMap;

/// A scenario that was read, in full or in part.
#[derive(Clone, PartialEq, Debug)]
pub struct Read<P: Presets> {
    /// What could be read; `None` where not even the start of the run could.
    pub scenario: Option<Scenario<P>>,
    /// What the link says about the run that was saved.
    pub evidence: Evidence,
    /// What is missing.
    pub error: Option<LinkError>,
}

/// An intervention in a link: the steps since the one before, the intervention, and its target.
#[derive(Deserialize)]
struct Line<I>(u32, I, #[serde(default)] Option<String>);

/// Reads what an unpacked link says about a run of this protocol. What cannot be read is left out, and reported.
pub fn read<P: Presets>(unpacked: &Unpacked) -> Read<P> {
    read_run(unpacked).unwrap_or_else(|error| Read {
        scenario: None,
        evidence: Evidence::default(),
        error: Some(error),
    })
}

fn read_run<P: Presets>(unpacked: &Unpacked) -> Result<Read<P>, LinkError> {
    let Contents { format, preset: name, setup, seed, cursor, fingerprint, is_outdated, mut interventions } =
        unpacked.contents()?;
    let preset = name.as_deref().and_then(P::preset);
    let mut setup = match (setup, &preset) {
        (Some(mut setup), _) => {
            format::add_former_defaults(P::NAME, format, &mut setup);
            let is_unsupported = is_outdated && unpacked.whole;
            setup_of(&setup).ok_or(if is_unsupported {
                LinkError::EarlierUnread
            } else {
                LinkError::Damaged
            })?
        }
        (None, Some(preset)) => preset.in_format(format).0,
        (None, None) => return Err(LinkError::Preset(name.unwrap_or_default())),
    };
    if is_outdated {
        first_release::migrate(&mut setup);
    }
    setup.check().map_err(LinkError::Invalid)?;
    let fingerprint = fingerprint.map(|(steps, hash)| Fingerprint { steps, hash });
    let mut evidence = Evidence { fingerprint, is_outdated, ..Evidence::default() };
    let mut scenario = Scenario {
        preset: preset.map(|preset| preset.name),
        setup: Arc::new(setup),
        seed: seed.unwrap_or(1),
        interventions: SortedMap::new(),
        cursor: cursor.unwrap_or(0).min(limits::STEPS_MAX),
        about: About::default(),
    };
    let mut is_whole = unpacked.whole && seed.is_some() && cursor.is_some();
    let mut step = 0_u32;
    while !interventions.is_empty() {
        let line = take::<Line<InterventionOf<P>>>(&mut interventions);
        let Some(Line(steps_since, act, target)) =
            line.filter(|_| scenario.interventions.len() < limits::INTERVENTIONS_MAX)
        else {
            is_whole = false;
            break;
        };
        step = step.saturating_add(steps_since);
        scenario.interventions.insert(step, act);
        if let Some(target) = target {
            evidence.targets.insert(step, Target::from(target.as_str()));
        }
        // Each intervention is a step, so the next one is at least one later.
        step = step.saturating_add(1);
    }
    Ok(Read { scenario: Some(scenario), evidence, error: (!is_whole).then_some(LinkError::Damaged) })
}

/// Leaves out of a setup, and of its options, what is the same as by default: both are read with their defaults.
fn leave_out_defaults(setup: &mut Value, default: &Value) {
    let (Some(fields), Some(known)) = (setup.as_object_mut(), default.as_object()) else { return };
    fields.retain(|name, field| known.get(name) != Some(field));
    let options = fields.get_mut("options").and_then(Value::as_object_mut);
    if let Some((options, known)) = options.zip(known.get("options").and_then(Value::as_object)) {
        options.retain(|name, option| known.get(name) != Some(option));
    }
}

/// Writes a run as a fragment, without the `#`. It has no fingerprint and no targets, because those need a recording:
/// prefer `Workbench::link`.
pub fn write<P: Presets>(scenario: &Scenario<P>) -> String {
    write_saved(scenario, &Evidence::default())
}

/// Like [`write()`], with what lets a later version verify the run.
pub fn write_saved<P: Presets>(scenario: &Scenario<P>, evidence: &Evidence) -> String {
    let mut setup = value_of(&*scenario.setup);
    leave_out_defaults(&mut setup, &value_of(&ClusterSetup::<P>::default()));
    let mut lines = vec![text_of(P::NAME), text_of(&scenario.preset), setup.to_string()];
    lines.extend([text_of(&scenario.seed), text_of(&scenario.cursor)]);
    lines.push(text_of(
        &evidence.fingerprint.as_ref().map(|fingerprint| (fingerprint.steps, fingerprint.hash)),
    ));
    let mut next = 0;
    for (step, act) in &scenario.interventions {
        let mut line = vec![Value::from(step - next), value_of(act)];
        line.extend(evidence.targets.get(step).map(|target| Value::from(target.to_string())));
        lines.push(Value::Array(line).to_string());
        next = step + 1;
    }
    pack(&lines)
}
