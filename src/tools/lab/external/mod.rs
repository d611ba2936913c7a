//! Runs an external program as the nodes of a cluster, and records its tape (`docs/guides/PROGRAMS.md`).

#![expect(clippy::disallowed_types, reason = "a real process runs in the machine's time")]

mod directory;
mod driver;
mod lock_step;
mod nemesis;
mod paced;
mod pacer;
mod process;
mod recorder;
mod schedule;
mod services;
mod settings;
mod stderr;

use std::io;

use lamplight_scenario::{Scenario, link};
use lamplight_scene::registry::{Protocol, line, protocol_of};
use lamplight_scene::{Lang, Workbench, source};
use lamplight_sim::Recording;

pub use self::directory::is_reserved;
use self::driver::Take;
use self::schedule::Event;
pub use self::settings::{Printer, Settings, Topology};
pub use self::stderr::Stderr;
use crate::grader::minimize;
use crate::guest::output::ErrorKind;
pub use crate::maelstrom::faults::Nemesis;
use crate::node::Foreign;
use crate::tape::lag::Lag;
use crate::tape::report::{Report, judge};

/// The library for lock-step programs in Python.
pub const PYTHON_LIBRARY: &str = include_str!("../python/lamplight.py");
/// Each of these runs starts all processes again.
pub const SHRINK_RUNS_MAX: u32 = 150;

/// The protocols that open this file or link, if it is a tape. Other lab runs need the page's interpreter.
pub fn protocols_for(source: &str) -> Option<&'static [Protocol]> {
    static LAB: &[Protocol] = &[line::<Foreign>()];
    // Inside a program's source, the quotes would be escaped.
    let has_tape = |json: &str| json.contains(r#""tape""#);
    let is_tape = has_tape(source) || link::unpack(source).is_ok_and(|it| has_tape(it.lines()));
    (is_tape && protocol_of(source)? == "lab").then_some(LAB)
}

/// Receives the virtual time in µs, and returns whether to continue.
pub type Heartbeat<'a> = &'a dyn Fn(u64) -> bool;

/// A finished run. Its processes have ended.
pub struct Run {
    /// Its verdict.
    pub report: Report,
    /// That on the whole run, if the tape ends at a failure.
    whole: Option<Report>,
    events: Vec<Event>,
    take: Take,
    scenario: Scenario<Foreign>,
    recording: Recording<Foreign>,
}

impl Run {
    /// Runs the requests and faults of a seed.
    ///
    /// # Errors
    /// The command cannot be started.
    pub fn new(settings: &Settings, seed: u64, heartbeat: Heartbeat) -> io::Result<Run> {
        Run::of(settings, seed, schedule::draw(settings, seed), heartbeat)
    }

    fn of(settings: &Settings, seed: u64, events: Vec<Event>, heartbeat: Heartbeat) -> io::Result<Run> {
        let take = driver::record(settings, schedule::setup(settings, &events), seed, heartbeat)?;
        let replay = |until_us| {
            let scenario = Scenario::of_setup(take.setup(until_us), seed);
            judge(&scenario, settings.lang)
                .map(|(report, recording)| (report, recording, scenario))
                .ok_or_else(|| io::Error::other("the run has no tape"))
        };
        let (mut report, mut recording, mut scenario) = replay(take.end_us)?;
        let mut whole = None;
        // A shorter tape is more likely to fit into a link. A later refusal may be part of the evidence, though.
        if let Some(step) = report.failure.as_ref().map(|it| it.step) {
            let short = replay(recording.time_at(step))?;
            if short.0.failure.is_some() {
                whole = Some(report);
                (report, recording, scenario) = short;
            }
        }
        scenario.cursor = report.failure.as_ref().map_or(scenario.setup.nodes.into(), |it| it.step);
        Ok(Run { report, whole, events, take, scenario, recording })
    }

    /// The seed of its requests, faults and latencies.
    pub fn seed(&self) -> u64 {
        self.scenario.seed
    }

    /// How many requests and faults a lock-step run has, apart from the final requests.
    pub fn events(&self) -> usize {
        self.events.len()
    }

    /// The source of its statistics and history, which go on after a failure.
    pub fn whole(&self) -> &Report {
        self.whole.as_ref().unwrap_or(&self.report)
    }

    /// A lock-step run has none.
    pub fn lag(&self) -> Option<Lag> {
        self.take.lag
    }

    /// Each node's standard error.
    pub fn logs(&self) -> &[Stderr] {
        &self.take.logs
    }

    /// The limit that ended the run early.
    pub fn limit(&self) -> Option<&str> {
        self.take.limit.as_deref()
    }

    /// The name and the last lines of standard error of the node that stopped the run.
    pub fn stderr(&self) -> Option<(String, &str)> {
        let (node, text) = self.take.stderr.as_ref()?;
        Some((self.scenario.setup.options.tape.as_ref()?.name(*node, Lang::En), text))
    }

    /// Whether the program itself failed, so that its standard error says more than a story.
    pub fn has_halted(&self) -> bool {
        self.error().is_some()
    }

    /// Whether the program hung. Each further run would then take the whole timeout.
    pub fn has_hung(&self) -> bool {
        self.error() == Some(ErrorKind::Hang)
    }

    fn error(&self) -> Option<ErrorKind> {
        let nodes = self.recording.head().nodes().iter().flatten();
        nodes.filter(|it| !it.is_off_tape()).find_map(|it| Some(it.error.as_ref()?.kind))
    }

    /// Whether a lock-step program gives the same outputs again.
    ///
    /// # Errors
    /// The command cannot be started.
    pub fn repeats(&self, settings: &Settings, heartbeat: Heartbeat) -> io::Result<bool> {
        Ok(Run::of(settings, self.seed(), self.events.clone(), heartbeat)?.scenario == self.scenario)
    }

    /// Removes requests and faults from a lock-step run while it fails in the same way. `next_run` returns whether to continue.
    pub fn shrink(mut self, settings: &Settings, heartbeat: Heartbeat, next_run: &dyn Fn() -> bool) -> Run {
        let symptom = |run: &Run| (run.report.failure.as_ref().map(|it| it.property.clone()), run.error());
        let mut runs = 0..SHRINK_RUNS_MAX;
        minimize(self.events.clone(), |fewer| {
            runs.next().filter(|_| next_run())?;
            let run = Run::of(settings, self.seed(), fewer.to_vec(), heartbeat).ok()?;
            let fails = symptom(&run) == symptom(&self);
            if fails {
                self = run;
            }
            Some(fails)
        });
        self
    }

    /// The run at its failure, or else at its start.
    pub fn open(self) -> Box<dyn Workbench> {
        source::recorded(&self.scenario, self.recording)
    }
}
