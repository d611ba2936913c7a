//! Runs the exhaustive explorer on a protocol's models.

use std::rc::Rc;

use super::convert::{erase_act, erase_setup};
use crate::check::Checkable;
use crate::check::explore::{Counterexample, Happening, Model};
use crate::meter::Meter;
use crate::protocol::{NodeId, RuleSet};
use crate::scene::Portray;
use crate::scene::names::{Roles, naming};
use crate::scene::telling::named_violation;
use crate::sim::{ClusterSetup, Intervention};
use crate::subject::{Bounds, Explored, Move, Text};

/// States that are expanded between two looks at the meter.
const BATCH_STATES: usize = 64;
/// Expanding a state takes about as long as this many simulation steps.
const STATE_WORK: u64 = 24;

pub(super) fn bounds<P: Portray>(model: &Model<P>) -> Bounds {
    let plan = &model.plan;
    let nodes_where =
        |test: fn(NodeId) -> bool| (0..plan.nodes).map(NodeId).filter(|node| test(*node)).collect();
    Bounds {
        nodes: plan.nodes,
        roles: naming::<P>(plan.nodes, &plan.options),
        requests: plan
            .requests
            .iter()
            .map(|(node, _, _, command)| (*node, P::command_text(command)))
            .collect(),
        timer: model.timer,
        crashes: plan.crashes,
        may_crash: nodes_where(plan.may_crash),
        slow_disks: nodes_where(plan.slow_disk),
        states_max: plan.states_max as u64,
    }
}

pub(super) async fn explore<P: Checkable + Portray>(
    model: usize,
    rules: RuleSet,
    meter: &Meter,
    visited: &dyn Fn(u64),
) -> Option<Explored> {
    let mut model = P::models().into_iter().nth(model)?;
    rules.iter().for_each(|rule| P::break_rule(&mut model.plan.options, rule));
    let plan = &model.plan;
    let clients = plan.requests.iter().map(|(_, client, ..)| client.0 + 1).max().unwrap_or(0);
    let setup = ClusterSetup::<P> {
        nodes: plan.nodes,
        clients,
        options: plan.options.clone(),
        ..ClusterSetup::default()
    };
    setup.check().ok()?;

    let mut exploration = model.start();
    while !meter.is_stopped() && !exploration.advance(BATCH_STATES) {
        visited(exploration.states() as u64);
        meter.charge(BATCH_STATES as u64 * STATE_WORK);
        meter.pause().await;
    }
    let report = exploration.finish();
    visited(report.states as u64);

    let mut commands = Vec::new();
    for (_, client, _, command) in &plan.requests {
        commands.push(erase_act::<P>(&Intervention::Command { client: *client, command: command.clone() }));
    }
    let counterexample = report.counterexample.as_ref().map(|found| erase(found, &setup));
    Some(Explored { setup: erase_setup(&setup), commands, is_complete: report.complete, counterexample })
}

fn erase<P: Portray>(found: &Counterexample<P>, setup: &ClusterSetup<P>) -> (Vec<(NodeId, Move)>, Text) {
    let mut moves = Vec::new();
    for (at, (node, happening)) in found.steps.iter().enumerate() {
        let action = match happening {
            Happening::CrashAndRestart { kept } => Move::Crash { keeps_writes: *kept > 0 },
            Happening::Input(input) => {
                let mut later = found.steps.iter().skip(at + 1).filter(|(other, _)| other == node);
                let repeats =
                    later.any(|(_, again)| matches!(again, Happening::Input(again) if again == input));
                Move::Input { input: Rc::new((**input).clone()), repeats }
            }
        };
        moves.push((*node, action));
    }
    (moves, Text::of(&|lang| named_violation::<P>(&found.violation, &Roles::in_cluster(setup, lang))))
}
