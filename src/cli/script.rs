//! Scripts as scenario arguments (`docs/reference/SCRIPTS.md`).

use super::notices::{warn, warn_all};
use super::{CliError, Source};
use crate::lang::Lang;
use crate::scene::Workbench;
use crate::scene::registry::{PROTOCOLS, run_script, text_of_file};
use crate::scene::script::{Expectation, protocol_of};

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
) -> Result<(Box<dyn Workbench>, Vec<Expectation>), CliError> {
    let report = run_script(PROTOCOLS, text, seed, Lang::En);
    match (report.run, report.error) {
        (Some(bench), None) => Ok((bench, report.expectations)),
        (_, error) => {
            warn_all(&report.warnings);
            report
                .expectations
                .iter()
                .filter(|expectation| !expectation.holds)
                .for_each(|failed| warn(&failed.message));
            let text = error.map(|error| error.text).unwrap_or_default();
            Err(CliError::Input(if argument == "-" { text } else { format!("{argument}: {text}") }))
        }
    }
}
