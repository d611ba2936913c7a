//! The runs of `lamplight check PROTOCOL`. `copy_for_sweep` in `scripts/env.sh` adds a test for each protocol.
//!
//! This crate compiles only protocol, simulator and checker, so an instrumented or mutated build is quick.

#![cfg(not(target_arch = "wasm32"))]

use lamplight_check::Checkable;
use lamplight_check::range::{Report, check, check_audited};
use lamplight_check::run::{Plan, Scope, Subject};

/// The number in this environment variable, or 0.
fn setting(name: &str) -> u64 {
    std::env::var(name).ok().and_then(|text| text.parse().ok()).unwrap_or(0)
}

/// At 3 and at 5 nodes, checks `SWEEP_SEEDS` seeds from `SWEEP_FIRST_SEED` on, and then `SWEEP_RULE_SEEDS` seeds with each
/// rule broken.
///
/// # Panics
/// A run with no rule broken has a violation.
pub fn sweep<P: Checkable>()
where
    Subject<P>: Sync,
    Report<P>: Send,
{
    let (first, seeds) = (setting("SWEEP_FIRST_SEED"), setting("SWEEP_SEEDS"));
    assert!(seeds > 0, "set SWEEP_SEEDS to the number of seeds");
    for nodes in [3, 5] {
        let subject = |broken| Subject::<P>::Protocol { nodes, adjust: |_| {}, broken };
        let (report, audit) = check_audited(
            &subject(None),
            first..first + seeds,
            Plan::of::<P>(),
            Scope::default(),
            3,
            &|| true,
        );
        let checked: Vec<_> = audit.properties().map(|(name, tally)| (name, tally.checked)).collect();
        println!("{} with {nodes} nodes, {} runs: {checked:?}", P::NAME, report.runs);
        let found: Vec<_> = report.failures.iter().map(|(seed, failure)| (seed, &failure.finding)).collect();
        assert!(found.is_empty(), "{} with {nodes} nodes: {found:?}", P::NAME);
        for rule in P::RULES {
            check(&subject(Some(rule.index)), 0..setting("SWEEP_RULE_SEEDS"), Plan::of::<P>(), u64::MAX);
        }
    }
}
