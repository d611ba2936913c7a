//! Each step checker fires when a step is doctored, and stays silent otherwise.

use std::sync::Arc;

use lamplight_balancing::Balancing;
use lamplight_balancing::protocol::{AttemptKind, Failure, Message, Outcome, Reason, Request, Timer};
use lamplight_check::Checkable;
use lamplight_check::step_checker::StepChecker;
use lamplight_protocol::{Effect, EffectBody};
use lamplight_scene::scenario::Presets;
use lamplight_sim::{Cluster, ClusterSetup, Scratch, Step, Watcher, Workload};

/// Changes an effect, and returns whether the checkers get to see it.
type Doctor = fn(&mut Effect<Balancing>) -> bool;

struct Doctored {
    doctor: Doctor,
    checkers: Vec<Box<dyn StepChecker<Balancing>>>,
    findings: Vec<String>,
}

impl Watcher<Balancing> for Doctored {
    fn wants_details(&self) -> bool {
        true
    }

    fn step(&mut self, cluster: &Cluster<Balancing>, step: &Step<'_, Balancing>) {
        let mut effects = step.effects.to_vec();
        effects.retain_mut(self.doctor);
        let step = Step { effects: &effects, ..*step };
        self.findings.extend(self.checkers.iter_mut().filter_map(|checker| checker.step(cluster, &step)));
    }
}

fn findings(scenario: &str, doctor: Doctor) -> Vec<String> {
    let preset = Balancing::presets().into_iter().find(|preset| preset.name == scenario).unwrap();
    findings_in((preset.setup)(), preset.seed, doctor)
}

fn findings_in(setup: ClusterSetup<Balancing>, seed: u64, doctor: Doctor) -> Vec<String> {
    let mut watcher = Doctored { doctor, checkers: Balancing::step_checkers(&setup), findings: Vec::new() };
    let (mut cluster, mut scratch) = (Cluster::new(Arc::new(setup), seed), Scratch::default());
    while cluster.steps() < 3_000 && cluster.step(&mut scratch, &mut watcher).is_ok() {}
    watcher.findings
}

#[track_caller]
fn assert_found(scenario: &str, expected: &str, doctor: Doctor) {
    assert_eq!(findings(scenario, |_| true), [""; 0]);
    let found = findings(scenario, doctor);
    assert!(found.iter().any(|finding| finding.contains(expected)), "{found:#?}");
}

fn is_timer(effect: &Effect<Balancing>, matches: fn(Timer) -> bool) -> bool {
    matches!(effect.body, EffectBody::SetTimer { timer, .. } if matches(timer))
}

#[test]
fn the_source_must_watch_its_deadline() {
    assert_found("round-robin", "n1 does not set its deadline timer", |it| {
        !is_timer(it, |timer| timer == Timer::Deadline)
    });
}

#[test]
fn a_balancer_must_cancel_the_loser_of_a_hedge() {
    assert_found("hedging", "n2 does not send “Cancel #", |it| {
        !matches!(it.body, EffectBody::Send { message: Message::Cancel(_), .. })
    });
}

#[test]
fn a_pick_must_follow_the_policy() {
    assert_found("round-robin", "n2 picks n5, but round robin prescribes n3", |effect| {
        if let EffectBody::Send { to, message: Message::Attempt(..) } = &mut effect.body {
            to.0 = 4;
        }
        true
    });
}

#[test]
fn failures_must_eject_a_server_and_open_the_breaker() {
    assert_found("outlier-ejection", "is an outlier", |it| {
        !is_timer(it, |timer| matches!(timer, Timer::Ejection(_)))
    });
    assert_found("circuit-breaker", "open its circuit breaker", |it| {
        !is_timer(it, |timer| timer == Timer::Breaker)
    });
}

#[test]
fn a_server_must_shed_what_has_waited_too_long() {
    assert_found("load-shedding", "has waited too long", |it| !matches!(it.why, Reason::Sheds { .. }));
}

#[test]
fn service_times_must_follow_their_distribution() {
    assert_found("log-normal", "for its service time", |effect| {
        if let EffectBody::SetTimer { timer: Timer::Service(_), after_us } = &mut effect.body {
            *after_us *= 10;
        }
        true
    });
}

#[test]
fn settings_must_be_synced() {
    assert_found("slow-server", "n3 does not sync its settings", |it| {
        !matches!(it.body, EffectBody::Sync { .. })
    });
}

#[test]
fn the_statistics_must_agree_with_a_recount() {
    assert_found("round-robin", "the monitor has 1 as its successes, but its inputs give 0", |it| {
        !matches!(it.why, Reason::Succeeds { .. })
    });
}

#[test]
fn each_guarantee_notices_a_doctored_effect() {
    assert_found("slow-server", "new settings durable", |it| !matches!(it.body, EffectBody::Rewrite { .. }));
    assert_found("round-robin", "without a response, a timeout", |it| {
        !is_timer(it, |timer| matches!(timer, Timer::Timeout(_)))
    });
    assert_found("round-robin", "its inputs do not justify", |effect| {
        if let EffectBody::Send { message: Message::Response(_, outcome), .. } = &mut effect.body {
            *outcome = Outcome::Failed(Failure::BreakerOpen);
        }
        true
    });
    assert_found("round-robin", "beyond its limit", |effect| {
        if let EffectBody::Send { message: Message::Attempt(.., kind), .. } = &mut effect.body {
            *kind = AttemptKind::Retry;
        }
        true
    });
}

#[test]
fn a_request_from_a_client_needs_a_timer() {
    let setup = || ClusterSetup { workload: Some(Workload::default()), ..ClusterSetup::default() };
    assert_eq!(findings_in(setup(), 1, |_| true), [""; 0]);
    let found = findings_in(setup(), 1, |it| {
        !is_timer(
            it,
            |timer| matches!(timer, Timer::Timeout(id) if matches!(id.request, Request::Client(..))),
        )
    });
    assert!(found.iter().any(|it| it.contains("without a response, a timeout")), "{found:#?}");
}

/// Shows the checkers a balancer that cancels the timeout of its previous attempt whenever it sends a new one.
struct WrongCancel(Doctored, Option<Effect<Balancing>>);

impl Watcher<Balancing> for WrongCancel {
    fn wants_details(&self) -> bool {
        true
    }

    fn step(&mut self, cluster: &Cluster<Balancing>, step: &Step<'_, Balancing>) {
        let mut effects = step.effects.to_vec();
        for effect in step.effects {
            if let EffectBody::SetTimer { timer: timer @ Timer::Timeout(_), .. } = effect.body {
                let cancel = Effect { body: EffectBody::CancelTimer { timer }, ..effect.clone() };
                effects.extend(self.1.replace(cancel));
            }
        }
        self.0.step(cluster, &Step { effects: &effects, ..*step });
    }
}

#[test]
fn a_step_must_not_cancel_the_last_timer_of_another_request() {
    let setup = lamplight_testkit::step_checkers::preset::<Balancing>("round-robin");
    let checkers = Balancing::step_checkers(&setup);
    let mut watcher = WrongCancel(Doctored { doctor: |_| true, checkers, findings: Vec::new() }, None);
    let (mut cluster, mut scratch) = (Cluster::new(Arc::new(setup), 1), Scratch::default());
    while cluster.steps() < 3_000 && cluster.step(&mut scratch, &mut watcher).is_ok() {}
    let found = watcher.0.findings;
    assert!(found.iter().any(|it| it.contains("without a response, a timeout")), "{found:#?}");
}

#[test]
fn a_hedge_without_its_own_timeout_departs_only_from_the_model() {
    let found = findings("hedging", |it| {
        !(matches!(it.why, Reason::Picks { kind: AttemptKind::Hedge, .. }) && is_timer(it, |_| true))
    });
    assert!(matches!(&found[..], [only] if only.contains("it has sent that attempt")), "{found:#?}");
}
