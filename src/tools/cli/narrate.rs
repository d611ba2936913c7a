//! What `lamplight run` tells in sentences: the steps of a run, and the checkers' verdicts.

use std::io::{self, Write};

use clap::ValueEnum;
use serde_json::{Value, json};

use super::progress::interrupted;
use crate::lang::{Lang, time};
use crate::scene::Workbench;
use crate::scene::verdict::{Review, Verdict};

/// How many steps are replayed at a time.
const BATCH_STEPS: u32 = 2_000;

/// Which steps are narrated.
#[derive(ValueEnum, Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Narration {
    /// Without routine steps, such as heartbeats
    Notable,
    /// Every step
    All,
}

/// Writes one line for each step up to the cursor. Ctrl-C ends it, unless Ctrl-C has already ended the run.
pub(super) fn write_steps(
    bench: &dyn Workbench,
    narration: Narration,
    lang: Lang,
    output: &mut dyn Write,
) -> io::Result<()> {
    let (cursor, was_interrupted) = (bench.cursor(), interrupted());
    for after in (0..cursor).step_by(BATCH_STEPS as usize).take_while(|_| interrupted() == was_interrupted) {
        let last = cursor.min(after + BATCH_STEPS);
        let notable = (narration == Narration::Notable).then(|| bench.notable_steps(after, last));
        for sentence in bench.sentences(after + 1, last, lang) {
            if notable.as_ref().is_none_or(|steps| steps.binary_search(&sentence.step).is_ok()) {
                let (step, now) = (sentence.step, time(sentence.time_us, Lang::En));
                writeln!(output, "step {step} ({now}): {}", one_line(&sentence.text))?;
            }
        }
    }
    Ok(())
}

/// Writes each verdict with its evidence, the hazards, and what could not be decided.
pub(super) fn write_review(review: &Review, output: &mut dyn Write) -> io::Result<()> {
    if !review.verdicts.is_empty() {
        writeln!(output, "properties_violated: {}", review.verdicts.len())?;
    }
    for verdict in &review.verdicts {
        writeln!(output, "violation: step {}: {}", verdict.step, one_line(&verdict.explanation))?;
        for line in verdict.evidence.iter().flat_map(|evidence| evidence.lines()) {
            writeln!(output, "evidence: {}", line)?;
        }
    }
    for hazard in &review.hazards {
        writeln!(output, "hazard: step {}: {}", hazard.step, one_line(&hazard.text))?;
    }
    review.undecided.iter().try_for_each(|sentence| writeln!(output, "undecided: {sentence}"))
}

/// The same as [`write_review`], as fields of a JSON summary.
pub(super) fn review_fields(review: &Review) -> [(&'static str, Value); 3] {
    let verdict = |verdict: &Verdict| {
        json!({
            "step": verdict.step,
            "property": verdict.property,
            "rule": verdict.rule,
            "explanation": verdict.explanation,
            "evidence": verdict.evidence,
        })
    };
    [
        ("violated", review.verdicts.iter().map(verdict).collect()),
        ("hazards", json!(review.hazards)),
        ("undecided", json!(review.undecided)),
    ]
}

/// A key or a value can hold a line break, which must not start a line of the output.
fn one_line(text: &str) -> String {
    text.replace('\n', "\\n")
}
