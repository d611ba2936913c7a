//! Runs a script under one seed after another. Its `when` lines and rules act at other steps under each seed, so the
//! interventions of one run cannot stand in for it.

use lamplight_scenario::overrides::Override;
use lamplight_scenario::script::{Expectation, Variation};

use crate::lang::Lang;
use crate::portray::Portray;
use crate::registry::{line, run_script_with};
use crate::say;
use crate::scenario::{Scenario, json};

/// The run of a script under one seed.
pub struct Seeded<P: Portray> {
    /// Its cursor is where the script ended.
    pub scenario: Scenario<P>,
    /// The time of its last step, in µs.
    pub end_us: u64,
    /// Why the script stopped before its last line.
    pub halt: Option<String>,
    /// The first operation that a node refused.
    refusal: Option<String>,
    pub expectations: Vec<Expectation>,
    /// Whether the script has more runs than this first one.
    pub has_later_runs: bool,
}

/// Runs a script with these settings after those of its header.
///
/// # Errors
/// The script is invalid with these settings.
pub fn run<P: Portray>(text: &str, seed: u64, changes: &[Override], lang: Lang) -> Result<Seeded<P>, String> {
    let variation = Variation { seed: Some(seed), changes, ..Variation::default() };
    let report = run_script_with(&[line::<P>()], text, variation, lang);
    let halt = report.error.map(|error| error.text);
    let Some(bench) = report.run else { return Err(halt.unwrap_or_default()) };
    let (scenario, _) = json::read_saved::<P>(&bench.json()).map_err(|error| error.to_string())?;
    Ok(Seeded {
        scenario,
        end_us: bench.now_us(),
        halt,
        refusal: report.warnings.into_iter().next(),
        expectations: report.expectations,
        has_later_runs: !report.later_runs.is_empty(),
    })
}

/// What went wrong in the runs of one script. The order in which they are added does not matter.
#[derive(Default)]
pub struct Warnings {
    runs: u64,
    halts: Tally,
    refusals: Tally,
    unmet: Tally,
}

#[derive(Default)]
struct Tally {
    runs: u64,
    /// The lowest seed, and its sentence.
    first: Option<(u64, String)>,
}

impl Tally {
    fn add(&mut self, seed: u64, text: Option<&String>) {
        let Some(text) = text else { return };
        self.runs += 1;
        if self.first.as_ref().is_none_or(|(first, _)| seed < *first) {
            self.first = Some((seed, text.clone()));
        }
    }
}

impl Warnings {
    pub fn add<P: Portray>(&mut self, seed: u64, run: &Result<Seeded<P>, String>) {
        self.runs += 1;
        match run {
            Ok(run) => {
                self.halts.add(seed, run.halt.as_ref());
                self.refusals.add(seed, run.refusal.as_ref());
                self.unmet.add(seed, run.expectations.iter().find(|it| !it.holds).map(|it| &it.message));
            }
            Err(text) => self.halts.add(seed, Some(text)),
        }
    }

    /// One line for each kind of problem, with its first example.
    pub fn lines(&self, lang: Lang) -> Vec<String> {
        let kinds = [
            (&self.halts, say!(lang, "The script stopped early", "脚本提前停止")),
            (&self.refusals, say!(lang, "A node refused an operation", "有节点拒绝了运维命令")),
            (&self.unmet, say!(lang, "An expectation failed", "有断言未通过")),
        ];
        let line = |(tally, what): (&Tally, String)| {
            let ((seed, text), count, runs) = (tally.first.as_ref()?, tally.runs, self.runs);
            Some(say!(
                lang,
                "{what} in {count} of {runs} runs. Seed {seed}: {text}",
                "{runs} 次运行中有 {count} 次{what}。种子 {seed}：{text}"
            ))
        };
        kinds.into_iter().filter_map(line).collect()
    }
}
