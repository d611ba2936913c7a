//! The contracts of the roles notice a step that omits, repeats or misdirects an effect.

use std::collections::BTreeSet;
use std::sync::Arc;

use lamplight_check::Checkable;
use lamplight_check::rule::RuleKind;
use lamplight_check::step_checker::StepChecker;
use lamplight_dfs::{Gluster, Hdfs};
use lamplight_protocol::{Effect, EffectBody, NodeId};
use lamplight_scene::Portray;
use lamplight_sim::{Cluster, Scratch, Step, Watcher};
use lamplight_testkit::step_checkers::{expect_undecided, findings};

const STEPS: u32 = 300;

/// Changes the effect at this position. Returns whether the change applies to it.
type Change<P> = fn(&mut Vec<Effect<P>>, usize) -> bool;

/// Shows the checkers a run in which one kind of effect is changed once.
struct Doctor<P: Checkable> {
    checkers: Vec<Box<dyn StepChecker<P>>>,
    change: Change<P>,
    /// The kinds of effect that earlier runs have changed.
    tried: BTreeSet<String>,
    changed: Option<String>,
    is_noticed: bool,
}

/// The source location of an effect, and the name of its variant.
fn kind<P: Checkable>(effect: &Effect<P>) -> String {
    format!("{} {}", effect.at, format!("{:?}", effect.body).split(' ').next().unwrap())
}

impl<P: Checkable> Watcher<P> for Doctor<P> {
    fn wants_details(&self) -> bool {
        true
    }

    fn step(&mut self, cluster: &Cluster<P>, step: &Step<'_, P>) {
        let mut effects = step.effects.to_vec();
        for (at, effect) in step.effects.iter().enumerate() {
            if self.changed.is_none()
                && !self.tried.contains(&kind(effect))
                && (self.change)(&mut effects, at)
            {
                self.changed = Some(kind(effect));
            }
        }
        for checker in self.checkers.iter_mut().filter(|checker| checker.rule().kind == RuleKind::Model) {
            let finding = checker.step(cluster, &Step { effects: &effects, ..*step });
            assert!(finding.is_none() || self.changed.is_some(), "{finding:?}");
            self.is_noticed |= finding.is_some();
        }
    }
}

/// Changes the first effect of each kind in the scenarios that break no rule, one per run.
fn is_always_noticed<P: Checkable + Portray>(change: Change<P>) {
    let mut tried = BTreeSet::new();
    for preset in P::presets() {
        let setup = Arc::new((preset.setup)());
        if findings((*setup).clone(), preset.seed, 2 * STEPS).checkers.is_some() {
            continue;
        }
        loop {
            let mut doctor = Doctor {
                checkers: P::step_checkers(&setup),
                change,
                tried,
                changed: None,
                is_noticed: false,
            };
            let (mut cluster, mut scratch) = (Cluster::new(setup.clone(), preset.seed), Scratch::default());
            while !doctor.is_noticed && cluster.steps() < STEPS * (1 + u32::from(doctor.changed.is_some())) {
                cluster.step(&mut scratch, &mut doctor).unwrap();
            }
            tried = doctor.tried;
            let Some(changed) = doctor.changed else { break };
            assert!(doctor.is_noticed, "{}: {changed}", preset.name);
            tried.insert(changed);
        }
    }
    assert!(tried.len() >= 5, "{tried:?}");
}

/// A sync at startup is needed only after a kill, and a timer need not be set just before it is canceled.
fn omit<P: Checkable>(effects: &mut Vec<Effect<P>>, at: usize) -> bool {
    let has = |is_kind: fn(&EffectBody<P>) -> bool| effects.iter().any(|effect| is_kind(&effect.body));
    let applies = match effects[at].body {
        EffectBody::Send { .. } | EffectBody::Reply { .. } | EffectBody::Append { .. } => true,
        EffectBody::Sync { .. } => has(|body| matches!(body, EffectBody::Append { .. })),
        EffectBody::SetTimer { .. } => !has(|body| matches!(body, EffectBody::CancelTimer { .. })),
        _ => false,
    };
    if applies {
        effects.remove(at);
    }
    applies
}

fn repeat<P: Checkable>(effects: &mut Vec<Effect<P>>, at: usize) -> bool {
    let applies = matches!(
        effects[at].body,
        EffectBody::Send { .. } | EffectBody::Reply { .. } | EffectBody::Append { .. }
    );
    if applies {
        effects.insert(at, effects[at].clone());
    }
    applies
}

#[expect(clippy::ptr_arg, reason = "the other changes resize the vector")]
fn misdirect<P: Checkable>(effects: &mut Vec<Effect<P>>, at: usize) -> bool {
    match &mut effects[at].body {
        EffectBody::Send { to, .. } => *to = NodeId(to.0 + 1),
        EffectBody::Reply { request, .. } => request.0 += 1,
        _ => return false,
    }
    true
}

#[test]
fn an_omitted_effect_is_noticed() {
    is_always_noticed::<Hdfs>(omit);
    is_always_noticed::<Gluster>(omit);
}

#[test]
fn a_repeated_effect_is_noticed() {
    is_always_noticed::<Hdfs>(repeat);
    is_always_noticed::<Gluster>(repeat);
}

#[test]
fn a_misdirected_message_is_noticed() {
    is_always_noticed::<Hdfs>(misdirect);
    is_always_noticed::<Gluster>(misdirect);
}

#[test]
fn a_name_node_that_drops_responses_leaves_the_run_undecided() {
    expect_undecided::<Hdfs>(
        r#"protocol hdfs
        nodes 8
        clients 4
        set options.writers = 4
        set workload = {"keys": 4, "think_us_mean": "10ms"}
        wait 100ms
        disk n1 sync_us_min=10s sync_us_max=10s
        wait 5s"#,
    );
}

#[test]
fn a_brick_that_drops_responses_leaves_the_run_undecided() {
    expect_undecided::<Gluster>(
        r#"protocol gluster
        nodes 8
        clients 4
        set options.mounts = 4
        set workload = {"keys": 4, "think_us_mean": "10ms"}
        wait 100ms
        disk n6 sync_us_min=10s sync_us_max=10s
        wait 8s"#,
    );
}
