//! Scripts as scenario arguments (`docs/reference/SCRIPTS.md`).

use lamplight_scenario::overrides::Override;
use lamplight_scenario::script::Variation;

use super::notices::{warn, warn_all};
use super::progress::Progress;
use super::{CliError, Source};
use crate::lang::Lang;
use crate::scene::Workbench;
use crate::scene::registry::{run_script_with, text_of_file};
use crate::scene::script::{Report, protocol_of};
use lamplight::scene::registry::PROTOCOLS;

/// The text of a source that is a script. A `.lamp` file is one even without a header, so that the error says what is missing.
pub(super) fn text_of(argument: &str, source: &Source) -> Option<String> {
    let Source::File(bytes, length) = source else { return None };
    text_of_file(bytes, *length).filter(|text| argument.ends_with(".lamp") || protocol_of(text).is_some())
}

/// Runs a script to its end.
pub(super) fn run(
    argument: &str,
    text: &str,
    seed: Option<u64>,
    changes: &[Override],
    lang: Lang,
) -> Result<(Box<dyn Workbench>, Report), CliError> {
    let progress = Progress::count("steps of the script");
    let on_step = || progress.advance(1);
    let variation = Variation { seed, changes, on_step: Some(&on_step), ..Variation::default() };
    let mut report = run_script_with(PROTOCOLS, text, variation, lang);
    drop(progress);
    warn_all(&report.all_hints(lang));
    match (report.run.take(), report.error.take()) {
        (Some(bench), None) => Ok((bench, report)),
        (_, error) => {
            warn_all(&report.warnings);
            report
                .expectations
                .iter()
                .filter(|expectation| !expectation.holds)
                .for_each(|failed| warn(&failed.message));
            let text = error.map(|error| error.text).unwrap_or_default();
            Err(CliError::Input(match (argument, changes) {
                ("-", []) => text,
                (_, []) => format!("{argument}: {text}"),
                _ => format!("{argument}, with --set or --break: {text}"),
            }))
        }
    }
}
