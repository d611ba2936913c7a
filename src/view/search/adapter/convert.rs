//! Converts setups and interventions between a protocol's types and their erased forms.

use std::rc::Rc;

use crate::protocol::Participant;
use crate::scene::scenario::json::value_of;
use crate::sim::{ClusterSetup, Intervention, InterventionOf, Scripted};
use crate::sorted::SortedMap;
use crate::subject::{Act, Payload, Run, Setup};

pub(super) fn erase_act<P: Participant>(act: &InterventionOf<P>) -> Act {
    let erased = act
        .clone()
        .try_map::<Payload, Payload, ()>(|command| Ok(Rc::new(command)), |operation| Ok(Rc::new(operation)));
    // Neither conversion fails.
    erased.unwrap_or(Intervention::Heal)
}

pub(super) fn typed_act<P: Participant>(act: &Act) -> Option<InterventionOf<P>> {
    let typed = act.clone().try_map(
        |command| command.downcast_ref::<P::Command>().cloned().ok_or(()),
        |operation| operation.downcast_ref::<P::Operation>().cloned().ok_or(()),
    );
    typed.ok()
}

pub(super) fn erase_scripted<P: Participant>(scripted: &Scripted<InterventionOf<P>>) -> Scripted<Act> {
    Scripted { at_us: scripted.at_us, from_leader: scripted.from_leader, act: erase_act::<P>(&scripted.act) }
}

pub(super) fn erase_setup<P: Participant>(setup: &ClusterSetup<P>) -> Setup {
    let ClusterSetup { nodes, clients, network, disk, client, workload, chaos, .. } = *setup;
    let script = setup.script.iter().map(erase_scripted::<P>).collect();
    let options = Rc::new(value_of(&setup.options));
    Setup { nodes, clients, options, network, disk, client, workload, chaos, script, given: Vec::new() }
}

pub(super) fn typed_setup<P: Participant>(setup: &Setup) -> Option<ClusterSetup<P>> {
    let Setup { nodes, clients, network, disk, client, workload, chaos, .. } = *setup;
    let mut script = Vec::new();
    for Scripted { at_us, from_leader, act } in &setup.script {
        script.push(Scripted { at_us: *at_us, from_leader: *from_leader, act: typed_act::<P>(act)? });
    }
    let options = serde::Deserialize::deserialize(&*setup.options).ok()?;
    Some(ClusterSetup { nodes, clients, options, network, disk, client, workload, chaos, script })
}

/// A `skipped` intervention is a step that changes nothing, so the run goes without it.
pub(super) fn erase_run<P: Participant>(
    setup: &ClusterSetup<P>,
    seed: u64,
    interventions: &SortedMap<u32, InterventionOf<P>>,
    skipped: &[u32],
    steps: u32,
) -> Run {
    let renumbered = |step: u32| step - skipped.partition_point(|other| *other < step) as u32;
    let mut run =
        Run { setup: erase_setup(setup), seed, interventions: Vec::new(), steps: renumbered(steps) };
    for (step, act) in interventions {
        if skipped.binary_search(step).is_err() {
            run.interventions.push((renumbered(*step), erase_act::<P>(act)));
        }
    }
    run
}
