//! Alert Resolution has no breakable rule, so a second monitor is shown a run that contradicts what it expects.

use std::sync::Arc;

use lamplight_monitoring::Monitoring;
use lamplight_monitoring::protocol::{Observer, Options, Violation};
use lamplight_protocol::{EffectBody, Monitor, Observation};
use lamplight_sim::{Address, Cluster, ClusterSetup, Scratch, Step, Watcher};
use serde_json::json;

struct Second {
    monitor: Observer,
    options: Options,
    hides_sends: bool,
    violation: Option<Violation>,
}

impl Watcher<Monitoring> for Second {
    fn step(&mut self, cluster: &Cluster<Monitoring>, step: &Step<'_, Monitoring>) {
        assert_eq!(step.violation, None);
        let Some(Address::Node(node)) = step.party else { return };
        let shown = step
            .effects
            .iter()
            .take_while(|it| !(self.hides_sends && matches!(it.body, EffectBody::Send { .. })));
        let effects = &step.effects[..shown.count()];
        let found = self.monitor.observe(&Observation {
            node,
            nodes: cluster.nodes(),
            effects,
            options: &self.options,
        });
        self.violation = self.violation.or(found);
    }
}

/// The first violation in a run whose alert keeps firing for 2 s.
fn violation(expected_keep_us: u64, hides_sends: bool) -> Option<Violation> {
    let setup: ClusterSetup<Monitoring> = serde_json::from_value(json!({
        "options": { "logs": false, "alerts": [{ "alert": "Down", "expr": "up == 0", "keep_firing_for_us": 2_000_000 }] },
        "script": [
            { "at_us": 1_100_000, "act": { "crash": { "node": 4 } } },
            { "at_us": 3_600_000, "act": { "restart": { "node": 4 } } },
        ],
    }))
    .unwrap();
    let mut options = setup.options.clone();
    options.alerts[0].keep_firing_for_us = expected_keep_us;
    let mut second =
        Second { monitor: Observer::new(setup.nodes, &options), options, hides_sends, violation: None };
    let (mut cluster, mut scratch) = (Cluster::new(Arc::new(setup), 1), Scratch::default());
    while cluster.now_us() < 8_000_000 {
        cluster.step(&mut scratch, &mut second).unwrap();
    }
    second.violation
}

#[test]
fn an_alert_must_resolve_neither_early_nor_late_nor_silently() {
    assert_eq!(violation(2_000_000, false), None);
    assert!(matches!(
        violation(2_001_000, false),
        Some(Violation::AlertResolution { has_resolved: true, .. })
    ));
    assert!(matches!(
        violation(1_000_000, false),
        Some(Violation::AlertResolution { has_resolved: false, .. })
    ));
    assert!(matches!(violation(2_000_000, true), Some(Violation::ResolutionNotSent { .. })));
}
