//! What became of a script's `expect` lines under the seeds of a check.

use std::collections::BTreeMap;
use std::io::{self, Write};

use serde::{Deserialize, Serialize};

use crate::scene::script::Expectation;

#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub(super) struct Claims {
    /// The number of runs that reached the script's last line.
    whole_runs: u64,
    /// By line number.
    expectations: BTreeMap<u32, Claim>,
}

#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
struct Claim {
    text: String,
    met: u64,
    failed: u64,
    /// The lowest seed under which it failed.
    failing_seed: Option<u64>,
}

impl Claims {
    /// Those of one run.
    pub(super) fn of(seed: u64, expectations: &[Expectation], is_whole: bool) -> Claims {
        let claim = |Expectation { line, text, holds, .. }: &Expectation| {
            let failing_seed = (!holds).then_some(seed);
            (*line, Claim { text: text.clone(), met: (*holds).into(), failed: (!holds).into(), failing_seed })
        };
        Claims { whole_runs: is_whole.into(), expectations: expectations.iter().map(claim).collect() }
    }

    pub(super) fn add(&mut self, more: Claims) {
        self.whole_runs = self.whole_runs.saturating_add(more.whole_runs);
        for (line, more) in more.expectations {
            let claim = self.expectations.entry(line).or_default();
            claim.text = more.text;
            claim.met = claim.met.saturating_add(more.met);
            claim.failed = claim.failed.saturating_add(more.failed);
            claim.failing_seed = claim.failing_seed.into_iter().chain(more.failing_seed).min();
        }
    }

    /// A claim such as `n3 leads` may be about the script's own seed, so it need not hold in every run.
    pub(super) fn have_evidence(&self) -> bool {
        self.whole_runs > 0 && self.expectations.values().all(|claim| claim.met > 0)
    }

    pub(super) fn print(&self, output: &mut dyn Write) -> io::Result<()> {
        if !self.expectations.is_empty() {
            writeln!(output, "expectations, in runs:")?;
        }
        for (line, Claim { text, met, failed, failing_seed }) in &self.expectations {
            let example = failing_seed.map(|seed| format!(", first with seed {seed}")).unwrap_or_default();
            writeln!(output, "  line {line}, `expect {text}`: {met} met, {failed} failed{example}")?;
        }
        for (line, _) in self.expectations.iter().filter(|(_, claim)| claim.met == 0) {
            writeln!(output, "failed: the expectation in line {line} was met in no run")?;
        }
        if self.whole_runs == 0 {
            writeln!(output, "undecided: the script reached its last line in no run")?;
        }
        Ok(())
    }
}
