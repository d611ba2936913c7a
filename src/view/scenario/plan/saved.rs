//! The plan of a saved run.

use super::{Action, Party, Pattern, Pending, Plan, Statement, Treatment, pending, settings};
use crate::Scenario;
use crate::protocol::{Commands, Watched};
use crate::sim::{Cluster, Doer, InterventionOf, Scratch};

impl Plan {
    /// The plan that repeats a scenario's interventions and runs to its cursor. `written` turns commands and operations
    /// into text. An intervention that is impossible is included, and the plan then halts there.
    pub fn of<P: Watched + Commands>(
        scenario: &Scenario<P>,
        written: fn(InterventionOf<P>) -> Action,
    ) -> Plan {
        let mut sequence = Vec::new();
        let (mut cluster, mut scratch) =
            (Cluster::new(scenario.setup.clone(), scenario.seed), Scratch::default());
        for (step, act) in &scenario.interventions {
            while cluster.steps() < *step && cluster.step(&mut scratch, &mut ()).is_ok() {}
            let action = written(act.clone());
            let pending = if act.event().is_some() { pending(&cluster, 0) } else { Vec::new() };
            sequence.push(Statement::UntilStep((*step).into()));
            let current = settings::unchanged(&cluster, &action, cluster.now_us());
            let fields = settings::fields_to_name(&current, &action);
            sequence.push(by_pattern(&action, &pending).unwrap_or(Statement::act(action).only(&fields)));
            let _ = cluster.intervene(act, Doer::Person, &mut scratch, &mut ());
        }
        let last = cluster.steps();
        while cluster.steps() < scenario.cursor && cluster.step(&mut scratch, &mut ()).is_ok() {}
        if cluster.steps() > last {
            sequence.push(Statement::UntilStep(cluster.steps().into()));
        }
        Plan { timed: Vec::new(), sequence }
    }
}

/// An action on an event, with the event named by its kind and parties. An ID means nothing under another seed.
fn by_pattern(action: &Action, pending: &[Pending]) -> Option<Statement> {
    let (treatment, id) = Treatment::of(action)?;
    let Pending { kind, from, to, .. } =
        *pending.iter().find(|event| event.id == id && treatment.suits(event))?;
    let pattern = Pattern {
        is_message: from.is_some(),
        kind,
        from: from.into_iter().map(Party::Fixed).collect(),
        to: vec![Party::Fixed(to)],
    };
    let earlier =
        pending.iter().filter(|other| other.id < id && pattern.matches(other) && treatment.suits(other));
    Some(Statement::Once { treatment, position: earlier.count(), pattern })
}
