//! Tests of step checkers: they notice a doctored step or a broken rule, and raise no false alarm.

use std::sync::Arc;

use lamplight_check::Checkable;
use lamplight_check::judge::DiskReader;
use lamplight_check::run::{Finding, Plan, Subject, run};
use lamplight_check::step_checker::{Checkers, StepChecker};
use lamplight_protocol::{Effect, EffectBody, NodeId};
use lamplight_scene::registry::{line, run_script};
use lamplight_scene::{Lang, Portray};
use lamplight_sim::random::Stream;
use lamplight_sim::{Chaos, Cluster, ClusterSetup, Doer, Intervention, Scratch, Step, Watcher};

const STEPS: u32 = 4_000;

/// The first finding of each kind in a run.
#[derive(Debug, Default)]
pub struct Findings {
    /// What the disk checker or a step checker found, and at which step.
    pub checkers: Option<(u32, String)>,
    /// Whether the monitor reported a violation.
    pub has_violation: bool,
}

struct Observer<P: Checkable> {
    checkers: DiskReader<Checkers<P>, P::Record>,
    findings: Findings,
}

impl<P: Checkable> Watcher<P> for Observer<P> {
    fn wants_details(&self) -> bool {
        true
    }

    fn step(&mut self, cluster: &Cluster<P>, step: &Step<'_, P>) {
        self.findings.has_violation |= step.violation.is_some();
        if let Some(found) = self.checkers.step(cluster, step) {
            self.findings.checkers.get_or_insert((step.index, found));
        }
    }
}

/// Runs a setup with its own script, and no further faults, for at most this many steps.
pub fn findings<P: Checkable>(setup: ClusterSetup<P>, seed: u64, steps: u32) -> Findings {
    let (mut cluster, mut scratch) = (Cluster::new(Arc::new(setup), seed), Scratch::default());
    let mut observer = Observer { checkers: DiskReader::new(&cluster), findings: Findings::default() };
    while cluster.steps() < steps && cluster.step(&mut scratch, &mut observer).is_ok() {}
    observer.findings
}

/// Runs the built-in scenarios, whose setups `check` does not draw.
///
/// A scenario may have a finding only if it breaks a rule, or shows a violation anyway.
pub fn accept_the_scenarios<P: Checkable + Portray>() {
    let false_alarms = P::presets().into_iter().filter_map(|preset| {
        let setup = (preset.setup)();
        let options = serde_json::to_value(&setup.options).unwrap();
        let breaks_rule = options["break_rules"].as_object().is_some_and(|rules| !rules.is_empty());
        let found = findings(setup, preset.seed, STEPS);
        let alarm = found.checkers.filter(|_| !breaks_rule && !found.has_violation)?;
        Some((preset.name, alarm))
    });
    let false_alarms: Vec<_> = false_alarms.collect();
    assert!(false_alarms.is_empty(), "{}: {false_alarms:#?}", P::NAME);
}

/// Runs a script that makes a step checker stop following a node. The review must be undecided for that reason.
#[track_caller]
pub fn expect_undecided<P: Portray>(script: &str) {
    let report = run_script(&[line::<P>()], script, None, Lang::En);
    assert_eq!(report.error.map(|error| error.text), None);
    let run = report.run.unwrap();
    let review = run.review(run.cursor(), Lang::En);
    let has_paused = review.undecided.iter().any(|gap| gap.contains("lost track of a node"));
    assert!(has_paused && review.verdicts.is_empty(), "{review:#?}");
}

/// Alters an effect, or removes it by returning false.
pub type Doctor<P> = fn(&mut Effect<P>) -> bool;

/// Shows the checkers each step with doctored effects. The run itself is unaffected.
pub struct Doctored<P: Checkable, D> {
    checkers: DiskReader<Checkers<P>, P::Record>,
    doctor: D,
    /// The first finding of each step that has one.
    pub findings: Vec<String>,
}

impl<P: Checkable, D: Fn(&mut Effect<P>) -> bool> Doctored<P, D> {
    /// Watches a cluster from its first step. `doctor` works like a [`Doctor`].
    pub fn new(cluster: &Cluster<P>, doctor: D) -> Self {
        Doctored { checkers: DiskReader::new(cluster), doctor, findings: Vec::new() }
    }
}

impl<P: Checkable, D: Fn(&mut Effect<P>) -> bool> Watcher<P> for Doctored<P, D> {
    fn wants_details(&self) -> bool {
        true
    }

    fn step(&mut self, cluster: &Cluster<P>, step: &Step<'_, P>) {
        let mut effects = step.effects.to_vec();
        effects.retain_mut(&self.doctor);
        self.findings.extend(self.checkers.step(cluster, &Step { effects: &effects, ..*step }));
    }
}

/// The first finding when the checkers do not see the chosen effects, or an empty string if there is none.
pub fn finding_without<P: Checkable>(setup: ClusterSetup<P>, is_removed: fn(&Effect<P>) -> bool) -> String {
    let (mut cluster, mut scratch) = (Cluster::new(Arc::new(setup), 1), Scratch::default());
    let mut observer = Doctored::new(&cluster, |effect| !is_removed(effect));
    while observer.findings.is_empty() && cluster.steps() < STEPS {
        cluster.step(&mut scratch, &mut observer).unwrap();
    }
    observer.findings.pop().unwrap_or_default()
}

/// The first finding in a run. If `meddles`, events are also reordered and delayed, and clocks drift far.
pub fn first_finding<P: Checkable>(
    setup: ClusterSetup<P>,
    seed: u64,
    doctor: Doctor<P>,
    meddles: bool,
) -> Option<String> {
    let (mut cluster, mut scratch) = (Cluster::new(Arc::new(setup), seed), Scratch::default());
    let mut observer = Doctored::new(&cluster, doctor);
    let mut stream = Stream::new(seed, 1 << 50);
    while cluster.steps() < 3_000
        && observer.findings.is_empty()
        && cluster.step(&mut scratch, &mut observer).is_ok()
    {
        if !meddles || !stream.chance(40_000) {
            continue;
        }
        let events: Vec<_> = cluster.queue().iter().map(|entry| entry.id).collect();
        let Some(&event) = events.get(stream.between(0, events.len() as u64) as usize) else { continue };
        let node = NodeId(stream.between(0, u64::from(cluster.setup().nodes) - 1) as u16);
        let (skew_us, drift_ppm) = (stream.between(0, 2_000_000) as i64, stream.between(0, 1_000_000) as i32);
        let act = match stream.between(0, 4) {
            0 => Intervention::Clock { node, skew_us: skew_us - 1_000_000, drift_ppm: drift_ppm - 500_000 },
            1 => Intervention::Delay { event, by_us: stream.between(0, 1_000_000) },
            2 => Intervention::Choose { event },
            _ => Intervention::DeliverNow { event },
        };
        drop(cluster.intervene(&act, Doer::Person, &mut scratch, &mut observer));
    }
    observer.findings.into_iter().next()
}

/// The setup of a built-in scenario.
pub fn preset<P: Portray>(name: &str) -> ClusterSetup<P> {
    (P::presets().into_iter().find(|preset| preset.name == name).unwrap().setup)()
}

/// Each case is a built-in scenario, a doctor, and text that the first finding must contain.
pub fn assert_found<P: Checkable + Portray>(cases: &[(&str, Doctor<P>, &str)]) {
    let results = cases.iter().map(|&(name, doctor, expected)| {
        (name, expected, first_finding(preset::<P>(name), 1, doctor, false))
    });
    let missed: Vec<_> = results
        .filter(|(_, expected, found)| !found.as_ref().is_some_and(|found| found.contains(expected)))
        .collect();
    assert!(missed.is_empty(), "{missed:#?}");
}

/// Doubles a timer.
pub fn doubles<P: Checkable>(effect: &mut Effect<P>, wanted: P::Timer) -> bool {
    if let EffectBody::SetTimer { timer, after_us } = &mut effect.body
        && *timer == wanted
    {
        *after_us *= 2;
    }
    true
}

/// Breaks a rule, and expects a step checker to name the step that breaks it.
#[track_caller]
pub fn expect_finding<P: Checkable>(rule: &str, finding: &str) {
    let broken = Some(P::RULES.iter().find(|known| known.name == rule).unwrap().index);
    let subject = Subject::<P>::Protocol { nodes: 5, adjust: |_| {}, broken };
    let mut failures = (0..200).filter_map(|seed| run(&subject, seed, Plan::of::<P>()).failure);
    let is_found =
        failures.any(|failure| matches!(failure.finding, Finding::Disk(text) if text.contains(finding)));
    assert!(is_found, "{}: {rule} never leads to {finding:?}", P::NAME);
}

struct NoFindings<P: Checkable>(Vec<Box<dyn StepChecker<P>>>);

impl<P: Checkable> Watcher<P> for NoFindings<P> {
    fn wants_details(&self) -> bool {
        true
    }

    fn step(&mut self, cluster: &Cluster<P>, step: &Step<'_, P>) {
        for checker in &mut self.0 {
            assert_eq!(
                checker.step(cluster, step),
                None,
                "{}, seed {}, step {}",
                P::NAME,
                cluster.seed(),
                step.index
            );
        }
    }
}

/// Runs under every kind of fault, and also delivers messages, timers and syncs in any order, as a user can.
pub fn expect_no_false_alarm<P: Checkable>() {
    for seed in 0..crate::soak::count(60, 600) {
        let mut stream = Stream::new(seed, 0);
        let setup =
            ClusterSetup { chaos: Some(Chaos::default()), ..P::draw_setup(3 + seed as u16 % 3, &mut stream) };
        let mut checkers = NoFindings(P::step_checkers(&setup));
        let (mut cluster, mut scratch) = (Cluster::new(setup.into(), seed), Scratch::default());
        while cluster.steps() < 2_000 && cluster.step(&mut scratch, &mut checkers).is_ok() {
            if stream.chance(200_000) {
                let pending = cluster.queue().in_order();
                let event =
                    pending.get(stream.between(0, pending.len() as u64) as usize).map(|entry| entry.id);
                if let Some(event) = event {
                    let _ = cluster.intervene(
                        &Intervention::DeliverNow { event },
                        Doer::Person,
                        &mut scratch,
                        &mut checkers,
                    );
                }
            }
        }
    }
}
