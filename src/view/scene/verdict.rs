//! The failures of a recorded run, whichever checker finds them.

mod failure;
pub mod wording;

use lamplight_check::evidence::in_language;
use lamplight_check::liveness::Liveness;
use lamplight_check::replay::{Checker, Finding, Findings, Gap};
pub use lamplight_check::rule::CheckedRule;

pub use self::failure::{Verdict, VerdictKind};
use super::names::{Names, Roles};
pub use super::narration::{named_evidence, named_findings};
use super::{Lang, Portray, telling};
use crate::sim::{Cluster, Recording};

/// What all checkers say about the beginning of a run.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct Review {
    /// The first failure of each property, in the order of their steps.
    pub verdicts: Vec<Verdict>,
    /// What could not be decided, as sentences. A run passes only if there are none of these either.
    pub undecided: Vec<String>,
    /// The first hazard, and the one at the end if that differs. The protocol allows them, so they do not fail a run.
    pub hazards: Vec<Hazard>,
}

impl Review {
    /// The `violations` of reports and metrics, given how many steps violate an invariant. Releases reported that number, so
    /// it stays unless it would hide what another checker found.
    pub fn violation_count(&self, violating_steps: u64) -> u64 {
        if violating_steps > 0 { violating_steps } else { self.verdicts.len() as u64 }
    }
}

/// A dangerous state that the protocol allows; see [`Portray::hazard`].
#[derive(Clone, PartialEq, Eq, Debug, serde::Serialize)]
#[non_exhaustive]
pub struct Hazard {
    /// The step at which it arises, counted from 1.
    pub step: u32,
    /// What it is, such as `1 record lost`.
    pub text: String,
}

/// Collects [`Review::hazards`].
#[derive(Default)]
pub struct HazardWatch {
    first: Option<Hazard>,
    current: Option<Hazard>,
}

impl HazardWatch {
    /// Call this after every step.
    pub fn step<P: Portray>(&mut self, cluster: &Cluster<P>, lang: Lang) {
        let text = P::hazard(cluster, lang);
        if text.as_ref() != self.current.as_ref().map(|hazard| &hazard.text) {
            self.current = text.map(|text| Hazard { step: cluster.steps(), text });
            self.first = self.first.take().or_else(|| self.current.clone());
        }
    }

    pub fn hazards(&self) -> Vec<Hazard> {
        let mut hazards: Vec<Hazard> = self.first.iter().chain(&self.current).cloned().collect();
        hazards.dedup();
        hazards
    }
}

/// The first failure of each property in the first `steps` steps, in the order of their steps. This replays the run.
pub fn verdicts<P: Portray>(recording: &Recording<P>, steps: u32, lang: Lang) -> Vec<Verdict> {
    review(recording, steps, lang).verdicts
}

/// Replays the first `steps` steps past all checkers.
pub fn review<P: Portray>(recording: &Recording<P>, steps: u32, lang: Lang) -> Review {
    named_review(recording, steps, &Roles::in_cluster(recording.head().setup(), lang))
}

/// [`review`] with these names for machines.
pub fn named_review<P: Portray>(recording: &Recording<P>, steps: u32, names: &dyn Names) -> Review {
    let (setup, lang) = (recording.head().setup(), names.lang());
    let properties = P::properties(setup, lang);
    let mut verdicts: Vec<Verdict> = Vec::new();
    for (index, violation) in recording.violations().take_while(|(index, _)| *index < steps) {
        let property = P::violation_text(violation, &lang).0;
        if verdicts.iter().all(|known| known.property != property) {
            verdicts.push(Verdict {
                kind: VerdictKind::Invariant,
                rule: None,
                step: index + 1,
                explanation: telling::named_violation::<P>(violation, names),
                evidence: None,
                is_harm: properties.iter().any(|known| known.name == property && known.is_client_visible),
                related_steps: Vec::new(),
                property,
            });
        }
    }
    let mut watch = HazardWatch::default();
    let check = P::CHECKER.unwrap_or(replay_unchecked);
    let findings = in_language(lang, || check(recording, steps, &mut |cluster| watch.step(cluster, lang)));
    let findings = named_findings(findings, setup.nodes, names);
    let history = wording::history_name(&properties);
    for finding in findings.found {
        // At the same step, an invariant comes first.
        let at = verdicts.partition_point(|known| known.step <= finding.step);
        verdicts.insert(at, Verdict::of(finding, history, lang));
    }
    Review {
        verdicts,
        undecided: findings
            .gaps
            .into_iter()
            .map(|gap| named_evidence(&wording::gap_text(gap, lang), setup.nodes, names))
            .collect(),
        hazards: watch.hazards(),
    }
}

/// For a protocol that has only a monitor.
fn replay_unchecked<P: Portray>(
    recording: &Recording<P>,
    steps: u32,
    after_step: &mut dyn FnMut(&Cluster<P>),
) -> Findings {
    let mut cluster = recording.at(0);
    for step in 1..=steps.min(recording.steps()) {
        recording.run_on(&mut cluster, step, &mut ());
        after_step(&cluster);
    }
    Findings { found: Vec::new(), gaps: vec![Gap::NoChecker] }
}

impl Verdict {
    fn of(finding: Finding, history: Option<&'static str>, lang: Lang) -> Verdict {
        let Finding { checker, rule, step, evidence, related_steps } = finding;
        let name = wording::property_name(checker, history, lang);
        let kind = match checker {
            Checker::Steps => VerdictKind::Durability,
            Checker::History => VerdictKind::History,
            Checker::Liveness(_) => VerdictKind::Liveness,
        };
        Verdict {
            kind,
            rule,
            step,
            property: name.to_owned(),
            explanation: wording::explanation(checker, rule, name, lang),
            evidence: Some(evidence),
            is_harm: !matches!(checker, Checker::Steps | Checker::Liveness(Liveness::Convergence)),
            related_steps,
        }
    }
}
