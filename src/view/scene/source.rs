//! Opens any source: the name of a built-in scenario, a link, a scenario file, a script or a trace.

use std::sync::Arc;

use lamplight_scenario::overrides::{self, Override};
use lamplight_scenario::saved::Evidence;
use lamplight_scenario::{SavedReplay, aliases, format, starts_with_object};

use super::open_run::OpenRun;
use super::portray::Portray;
use super::registry::{Begun, OpenCause, OpenError, Opening, Progress, Protocol, run_script};
use super::workbench::{Action, Workbench};
use super::{Lang, script, trace};
use crate::scenario::json::{self, FileError};
use crate::scenario::link::{self, LinkError, Unpacked};
use crate::scenario::{Scenario, text};
use crate::sim::{ClusterSetup, Intervention, InterventionOf, Recording, Scripted, limits};

/// How a run differs from the scenario file that it is opened from.
#[derive(Clone, Copy)]
pub enum Variation<'a> {
    /// The same interventions under another seed.
    Seed(u64),
    /// A changed setup, from the start and without the interventions.
    Setup(&'a [Override]),
    /// The same, without the scenario's actions on nodes and clients that no longer exist.
    AdaptedSetup(&'a [Override]),
    /// The timed actions of a fault plan in place of the interventions.
    Timed { timed: &'a [Scripted<Action>], seed: u64, cursor: u32, lang: Lang },
}

/// Opens a run that is already recorded.
pub fn recorded<P: Portray>(scenario: &Scenario<P>, recording: Recording<P>) -> Box<dyn Workbench> {
    Box::new(OpenRun::new(scenario, recording))
}

/// Begins to open a file. `bytes` is its start, and `length` its whole length.
///
/// # Errors
/// What is wrong with it.
pub fn begin_file(among: &[Protocol], bytes: &[u8], length: u64, seed: Option<u64>) -> Begun {
    let is_cut = length > bytes.len() as u64;
    let text = text::decode(bytes, is_cut).map_err(|error| refused(FileError::from(error)))?;
    let is_ours = starts_with_object(&text)
        || link::fragment_of(&text).is_some()
        || script::protocol_of(&text).is_some();
    if !is_ours {
        return Err(refused(FileError::NotAScenario));
    }
    if is_cut && trace::link_of(&text).is_none() {
        return Err(refused(FileError::TooLong(usize::try_from(length).unwrap_or(usize::MAX))));
    }
    begin(among, &text, seed)
}

/// Begins to open a text. `seed` replaces that of a built-in scenario or a script.
///
/// # Errors
/// What is wrong with it.
pub fn begin(among: &[Protocol], source: &str, seed: Option<u64>) -> Begun {
    if script::protocol_of(source).is_some() {
        return begin_script(run_script(among, source, seed, Lang::En));
    }
    let source = source.trim_start_matches('\u{feff}').trim();
    if link::fragment_of(source).is_some() {
        let unpacked = link::unpack(source).map_err(refused)?;
        return match find(among, &unpacked.protocol) {
            Some(protocol) => (protocol.open_link)(&unpacked),
            None => Err(refused(LinkError::Protocol(unpacked.protocol))),
        };
    }
    if let Some(link) = trace::link_of(source) {
        return begin(among, &link, seed);
    }
    if starts_with_object(source) {
        return begin_json(among, source, None);
    }
    let (protocol, preset) = source.split_once('/').unwrap_or((source, ""));
    match find(among, protocol) {
        Some(protocol) => (protocol.open_preset)(preset, seed),
        None => Err(refused(OpenCause::Unknown(source.chars().take(80).collect()))),
    }
}

/// Begins to open a variation of a scenario file.
pub fn vary(among: &[Protocol], file: &str, variation: Variation<'_>) -> Begun {
    begin_json(among, file, Some(variation))
}

fn begin_json(among: &[Protocol], file: &str, variation: Option<Variation<'_>>) -> Begun {
    let name = json::protocol_of(file).map_err(refused)?;
    match find(among, &name) {
        Some(protocol) => (protocol.open_json)(file, variation),
        None => {
            let known: Vec<&str> = among.iter().map(|protocol| protocol.name).collect();
            Err(refused(FileError::Protocol(name, known.join(", "))))
        }
    }
}

fn find<'a>(among: &'a [Protocol], name: &str) -> Option<&'a Protocol> {
    aliases::find(among, name, |protocol| protocol.name)
}

pub(crate) fn open_preset<P: Portray>(name: &str, seed: Option<u64>) -> Begun {
    open_scenario::<P>(preset_at(name, seed).map_err(refused)?, Evidence::default(), None)
}

/// A built-in scenario from the part of its address after `raft/`, such as `calm?seed=7&step=40&format=3`.
pub(crate) fn preset_at<P: Portray>(name: &str, seed: Option<u64>) -> Result<Scenario<P>, OpenCause> {
    let (name, place) = name.split_once('?').unwrap_or((name, ""));
    let figure = |key: &str| {
        let parts = place.split('&').filter_map(|part| part.split_once('='));
        parts.filter(|(name, _)| *name == key).find_map(|(_, figure)| figure.parse::<u64>().ok())
    };
    let preset = P::preset(name).ok_or_else(|| OpenCause::Unknown(format!("{}/{name}", P::NAME)))?;
    let named_format = figure("format").and_then(|format| u32::try_from(format).ok());
    let (setup, own_seed) =
        preset.in_format(named_format.unwrap_or_else(|| format::of_address(figure("step").is_some())));
    let mut scenario = Scenario::of_setup(setup, seed.or_else(|| figure("seed")).unwrap_or(own_seed));
    scenario.preset = Some(preset.name);
    let step = figure("step").unwrap_or(0).min(limits::STEPS_MAX.into());
    scenario.cursor = u32::try_from(step).unwrap_or(0);
    Ok(scenario)
}

pub(crate) fn open_json<P: Portray>(text: &str, variation: Option<Variation<'_>>) -> Begun {
    let (mut scenario, mut evidence) = json::read_saved::<P>(text).map_err(refused)?;
    let mut left_out = 0;
    match variation {
        None => {}
        Some(Variation::Seed(seed)) => (scenario.seed, evidence.fingerprint) = (seed, None),
        Some(variation @ (Variation::Setup(changes) | Variation::AdaptedSetup(changes))) => {
            let mut base = Arc::unwrap_or_clone(scenario.setup);
            let adapts = matches!(variation, Variation::AdaptedSetup(_));
            let script = if adapts { std::mem::take(&mut base.script) } else { Vec::new() };
            let mut setup = overrides::apply(Some(&json::value_of(&base)), changes).map_err(refused)?;
            left_out = add_possible_actions(&mut setup, script);
            scenario = Scenario { about: scenario.about, ..Scenario::of_setup(setup, scenario.seed) };
            evidence = Evidence::default();
        }
        Some(Variation::Timed { timed, seed, cursor, lang }) => {
            scenario = Scenario { cursor, ..Scenario::of_setup(Arc::unwrap_or_clone(scenario.setup), seed) };
            script::schedule(&mut scenario, timed, lang).map_err(|why| refused(OpenCause::Command(why)))?;
            evidence = Evidence::default();
        }
    }
    Ok(Box::new(OpeningOf { left_out, ..OpeningOf::new(scenario, evidence, None)? }))
}

/// Adds the actions whose nodes and clients exist, and returns how many others there are.
fn add_possible_actions<P: Portray>(
    setup: &mut ClusterSetup<P>,
    script: Vec<Scripted<InterventionOf<P>>>,
) -> usize {
    let mut left_out = 0;
    for mut action in script {
        if let Intervention::Partition { groups } = &mut action.act {
            groups.iter_mut().for_each(|group| group.retain(|node| node.0 < setup.nodes));
            groups.retain(|group| !group.is_empty());
        }
        let is_empty = matches!(&action.act, Intervention::Partition { groups } if groups.is_empty());
        if is_empty || setup.problem_of_scripted(&action.act).is_some() {
            left_out += 1;
        } else {
            setup.script.push(action);
        }
    }
    left_out
}

pub(crate) fn open_link<P: Portray>(unpacked: &Unpacked) -> Begun {
    let read = link::read::<P>(unpacked);
    let cause = read.error.map(OpenCause::Link);
    match (read.scenario, cause) {
        (Some(scenario), cause) => open_scenario(scenario, read.evidence, cause),
        (None, cause) => Err(refused(cause.unwrap_or(OpenCause::Link(LinkError::Damaged)))),
    }
}

fn refused(cause: impl Into<OpenCause>) -> OpenError {
    OpenError { cause: cause.into(), salvaged: None }
}

/// Begins to record a scenario up to its cursor.
fn open_scenario<P: Portray>(scenario: Scenario<P>, evidence: Evidence, wrong: Option<OpenCause>) -> Begun {
    Ok(Box::new(OpeningOf::new(scenario, evidence, wrong)?))
}

/// The opening of a run of one protocol.
struct OpeningOf<P: Portray> {
    scenario: Scenario<P>,
    replay: SavedReplay<P>,
    /// What is known to be wrong with it already. It is reported together with the run that could be saved.
    wrong: Option<OpenCause>,
    /// See [`Variation::AdaptedSetup`].
    left_out: usize,
}

impl<P: Portray> OpeningOf<P> {
    fn new(scenario: Scenario<P>, evidence: Evidence, wrong: Option<OpenCause>) -> Result<Self, OpenError> {
        scenario.setup.check().map_err(|invalid| refused(FileError::Invalid(invalid)))?;
        let replay = SavedReplay::new(&scenario, evidence);
        Ok(OpeningOf { scenario, replay, wrong, left_out: 0 })
    }
}

impl<P: Portray> Opening for OpeningOf<P> {
    fn go_on(mut self: Box<Self>, steps: u32) -> Progress {
        let stopped = match self.replay.go_on(steps) {
            Ok(false) => return Progress::OnItsWay(self),
            Ok(true) => None,
            Err((step, problem)) => Some(OpenCause::Run { step, problem }),
        };
        let (recording, differences) = self.replay.finish();
        let mut run = OpenRun::new(&self.scenario, recording);
        run.differences = differences;
        run.left_out = self.left_out;
        let run: Box<dyn Workbench> = Box::new(run);
        Progress::There(match self.wrong.or(stopped) {
            None => Ok(run),
            Some(cause) => Err(OpenError { cause, salvaged: Some(run) }),
        })
    }
}

fn begin_script(report: script::Report) -> Begun {
    match (report.run, report.error) {
        (salvaged, Some(error)) => Err(OpenError { cause: OpenCause::Script(Box::new(error)), salvaged }),
        (Some(run), None) => Ok(Box::new(Finished(run))),
        (None, None) => Err(refused(FileError::NotAScenario)),
    }
}

/// The opening of a run that is already recorded.
struct Finished(Box<dyn Workbench>);

impl Opening for Finished {
    fn go_on(self: Box<Self>, _: u32) -> Progress {
        Progress::There(Ok(self.0))
    }
}
