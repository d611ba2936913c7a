//! The steps that point at a mistake in a user's program, which has no broken rule to blame.

use serde::Serialize;

use crate::Lang;
use crate::sim::Recording;
use crate::verdict::Verdict;

/// Returns the most telling step first, and no step twice.
pub type FindEvidence<P> = fn(&Recording<P>, &Verdict, Lang) -> Vec<Evidence>;

/// Something that a program did in a run that failed.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Evidence {
    /// Counted from 1.
    pub step: u32,
    /// The program's line, or 0.
    pub line: u32,
    /// It replaces the step's own sentence.
    pub text: String,
}

impl Evidence {
    pub(super) fn index(&self) -> u32 {
        self.step.saturating_sub(1)
    }
}

/// One line for each step.
pub(super) fn summary(all: &[Evidence]) -> Option<String> {
    (!all.is_empty()).then(|| Vec::from_iter(all.iter().map(|it| it.text.as_str())).join("\n"))
}
