//! Runs one trial of a program, and says how it went. `runtime/checks.ts` combines trials into a lab's checks.

mod search;
mod trial;

use lamplight_protocol::Participant;
use lamplight_scenario::overrides::{Given, Override};
use lamplight_scenario::script::Variation;
use lamplight_scenario::{Presets, Scenario, json, link};
use lamplight_scene::registry::{line, run_script_with};
use lamplight_scene::{Lang, say};
use serde::Deserialize;

use self::trial::{Outcome, Trial};
use crate::node::Foreign;
use crate::options::Options;
use crate::presets;

/// `runtime/types.ts` has the same types.
#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum Call {
    /// The options of a link.
    Options {
        link: String,
    },
    /// The verdict on the tape of a link, and the recorded run as a file that opens at its failure.
    Tape {
        link: String,
    },
    /// A link to a workload's sample run.
    Sample {
        options: Options,
    },
    Script {
        options: Options,
        text: String,
        seed: u64,
    },
    /// `kept` repeats the run of an earlier failure.
    Random {
        options: Options,
        seed: u64,
        kept: Option<search::kept::Kept>,
        shrinks: bool,
    },
}

/// Takes and returns JSON.
///
/// # Errors
/// The call or its options are invalid.
pub fn call(call: &str, lang: Lang) -> Result<String, String> {
    let call = serde_json::from_str(call).map_err(|error| error.to_string())?;
    if let Call::Sample { options } | Call::Script { options, .. } | Call::Random { options, .. } = &call {
        presets::base(options.clone())
            .check()
            .map_err(|errors| lamplight_scenario::problems::errors_text(&errors, lang))?;
    }
    Ok(match call {
        Call::Options { link } => {
            let preset = || {
                Foreign::preset(link.strip_prefix("lab/")?.split('?').next()?).map(|it| (it.setup)().options)
            };
            json::text_of(&scenario_of(&link).map(|it| it.setup.options.clone()).or_else(preset))
        }
        Call::Tape { link } => {
            let judged =
                scenario_of(&link).and_then(|it| Some((crate::tape::report::judge(&it, lang)?.0, it)));
            let (report, scenario) = judged.ok_or("the run has no tape")?;
            let cursor = report.failure.as_ref().map_or(0, |it| it.step);
            json::text_of(&(
                report,
                json::write(&Scenario { cursor, interventions: Default::default(), ..scenario }),
            ))
        }
        Call::Sample { options } => {
            let setup = presets::sample(options);
            json::text_of(&link::write(&Scenario {
                cursor: setup.nodes.into(),
                ..Scenario::of_setup(setup, 1)
            }))
        }
        Call::Script { options, text, seed } => json::text_of(&script(&options, &text, seed, lang)),
        Call::Random { options, seed, kept, shrinks } => {
            json::text_of(&search::run(options, seed, kept, shrinks, lang))
        }
    })
}

/// A run that is too large for a link comes as a file.
fn scenario_of(link: &str) -> Option<Scenario<Foreign>> {
    if link.starts_with('{') {
        return json::read_saved(link).ok().map(|(scenario, _)| scenario);
    }
    link::read(&link::unpack(link).ok().filter(|it| it.protocol == Foreign::NAME)?).scenario
}

/// A script only sets up a situation, and the properties decide.
fn script(options: &Options, text: &str, seed: u64, lang: Lang) -> Outcome {
    let change = |path: &str, value| Override { path: path.to_owned(), value: Given::Value(value) };
    let changes = [change("options", json::value_of(options)), change("script", serde_json::json!([]))];
    let variation = Variation { seed: Some(seed), changes: &changes, ..Variation::default() };
    let report = run_script_with(&[line::<Foreign>()], text, variation, lang);
    let unmet = report.expectations.into_iter().find(|it| !it.holds).map(|it| it.message);
    let error = report.error.map(|it| {
        format!(
            "`{}`: {}",
            text.lines().nth((it.line as usize).saturating_sub(1)).unwrap_or_default(),
            it.message
        )
    });
    let unfinished = unmet.or(error).map(|why| {
        say!(lang, "The check could not set up its situation. {why}", "该检查未能构造出所需的情形。{why}")
    });
    let Some(scenario) = report.run.and_then(|run| scenario_of(&run.link())) else {
        return Outcome::Unreached { text: unfinished.unwrap_or_default(), link: None };
    };
    let trial = Trial::replay(scenario, false, lang);
    match unfinished.filter(|_| trial.has_passed()) {
        Some(text) => Outcome::Unreached { text, link: Some(link::write(&trial.scenario)) },
        None => trial.outcome(None),
    }
}

/// Delta debugging (Zeller and Hildebrandt 2002). `still_fails` returns `None` to stop.
pub(crate) fn minimize<T: Clone>(
    mut kept: Vec<T>,
    mut still_fails: impl FnMut(&[T]) -> Option<bool>,
) -> Vec<T> {
    let mut size = kept.len().div_ceil(2);
    while size > 0 {
        let length = kept.len();
        // From the end, because the runs then share a prefix, whose outputs are cached.
        for start in (0..length).step_by(size).rev() {
            let mut fewer = kept.clone();
            fewer.drain(start..(start + size).min(kept.len()));
            match still_fails(&fewer) {
                Some(true) => kept = fewer,
                Some(false) => {}
                None => return kept,
            }
        }
        size = if size == 1 { usize::from(kept.len() < length) } else { size.div_ceil(2) };
    }
    kept
}
