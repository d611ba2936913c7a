//! A user's scenarios: scripts whose actions have fixed times, so that they fit into a setup and run under any seed.

use std::sync::Arc;

use lamplight_protocol::NodeId;
use lamplight_scenario::plan::{Party, Plan, Statement};
use lamplight_scene::registry::{line, run_script};
use lamplight_scene::{Lang, Workbench, load, script};
use lamplight_sim::{Address, ClusterSetup, Scripted};

use crate::Protocol;
use crate::node::Node;

const UNTIMED: &str = "Each action needs a fixed time and fixed parties, as in `at 100ms: crash n1`. \
    For `when`, `all`, labels and single messages, open the script as a file instead.";

/// An entry of the workbench's picker, for [`Protocol::SCENARIOS`].
#[derive(Clone, Copy, Debug)]
pub struct Scenario {
    pub(crate) name: &'static str,
    pub(crate) title: &'static str,
    pub(crate) look_for: &'static str,
    pub(crate) script: &'static str,
}

impl Scenario {
    /// `name` has lowercase letters, digits and hyphens. `script` is in the language of `docs/reference/SCRIPTS.md`,
    /// without the `protocol` line, and each of its actions has a fixed time. Its end is the scenario's key moment, and
    /// [`check()`](crate::check()) tests its `expect` lines.
    pub const fn new(name: &'static str, title: &'static str, script: &'static str) -> Scenario {
        Scenario { name, title, look_for: title, script }
    }

    /// Adds a sentence that tells the reader what to look for.
    #[must_use]
    pub const fn look_for(self, look_for: &'static str) -> Scenario {
        Scenario { look_for, ..self }
    }
}

#[derive(Clone)]
pub(crate) struct Compiled<P: Protocol> {
    pub setup: ClusterSetup<Node<P>>,
    pub seed: u64,
    /// The waits and expectations.
    pub rest: Plan,
    /// The `expect` lines, in order.
    pub expectations: Vec<String>,
}

pub(crate) fn compile<P: Protocol>(text: &str) -> Result<Compiled<P>, String> {
    // A scenario that starts from a scenario could start from itself.
    let has_source = |line: &str| script::protocol_of(line).is_some();
    if text.lines().any(has_source) {
        return Err("Leave out the `protocol` or `scenario` line.".to_owned());
    }
    let report = run_script(&[line::<Node<P>>()], text, None, Lang::En);
    let (Some(run), None) = (report.run, &report.error) else {
        return Err(report.error.map(|error| error.text).unwrap_or_default());
    };
    let Plan { timed, sequence } = with_fixed_times(report.plan.sequence).ok_or(UNTIMED)?;
    let (header, seed) = (ClusterSetup { script: Vec::new(), ..setup_of::<P>(&*run)? }, run.seed());
    let (scheduled, outcome) =
        script::run_plan(header, seed, &Plan { timed, sequence: Vec::new() }, Lang::En);
    if let Some(halt) = outcome.halt {
        return Err(format!("An action cannot be scheduled: {:?}", halt.cause));
    }
    let expectations = report.expectations.iter().map(|it| format!("Line {}: `expect {}`", it.line, it.text));
    let rest = Plan { timed: Vec::new(), sequence };
    Ok(Compiled { setup: setup_of(&*scheduled)?, seed, rest, expectations: expectations.collect() })
}

fn setup_of<P: Protocol>(run: &dyn Workbench) -> Result<ClusterSetup<Node<P>>, String> {
    let (scenario, _) = load::load(&run.json()).map_err(|error| error.text(Lang::En))?;
    Ok(Arc::unwrap_or_clone(scenario.setup))
}

/// Moves the actions out of the sequence. `None` if one depends on how the run goes.
fn with_fixed_times(sequence: Vec<Statement>) -> Option<Plan> {
    let (mut plan, mut now_us) = (Plan::default(), Some(0_u64));
    for statement in sequence {
        now_us = match statement {
            Statement::Act { action, variables } => {
                let from_leader =
                    variables == [(0, Party::Leader)] && action.parties() == [Address::Node(NodeId(0))];
                let at_us = now_us.filter(|_| from_leader || variables.is_empty())?;
                plan.timed.push(Scripted { at_us, from_leader, act: action });
                continue;
            }
            Statement::UntilTime(time_us) => Some(time_us),
            Statement::Wait(wait_us) => now_us.map(|now_us| now_us.saturating_add(wait_us)),
            Statement::ExpectViolation { .. }
            | Statement::Stop(_)
            | Statement::ExpectNoViolation
            | Statement::Expect { within_us: None, .. } => now_us,
            Statement::UntilStep(_) | Statement::Until { .. } | Statement::Expect { .. } => None,
            _ => return None,
        };
        plan.sequence.push(statement);
    }
    Some(plan)
}

#[cfg(test)]
mod tests {
    use lamplight_sim::Intervention;

    use super::*;

    #[test]
    fn an_action_needs_a_known_time() {
        let time_after = |waits: &[Statement]| {
            Some(with_fixed_times([waits, &[Statement::act(Intervention::Heal)]].concat())?.timed[0].at_us)
        };
        assert_eq!(time_after(&[]), Some(0));
        assert_eq!(
            time_after(&[Statement::UntilStep(9), Statement::UntilTime(5), Statement::Wait(2)]),
            Some(7)
        );
        assert_eq!(time_after(&[Statement::UntilStep(9), Statement::Wait(2)]), None);
    }
}
