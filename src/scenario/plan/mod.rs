//! Fault plans: what is done to a cluster, and when, as typed data that runs under any seed.
//!
//! | source | how it becomes a plan |
//! |---|---|
//! | a script | [`crate::script`] parses it into a sequence, with its `when` lines and standing rules |
//! | an experiment | [`crate::experiment`] draws timed faults for each seed |
//! | a file, a link, a counterexample | [`Plan::of`] names each intervention's event by its kind and parties |

mod events;
mod machine;
mod role_input;
mod run;
mod saved;

pub(crate) use events::{CLIENT_KINDS, OTHER_KINDS};
pub use events::{Pattern, Pending, Treatment, pending};
pub use machine::{Machine, Position};
pub use run::{Halt, HaltCause, Observation, Outcome};

use crate::condition::Condition;
use crate::protocol::NodeId;
use crate::sim::{Address, Intervention, Scripted};

/// The most steps of a plan's run.
pub const STEPS_MAX: u32 = 200_000;

/// An intervention as a person gives it: commands and operations are text until the protocol has read them.
pub type Action = Intervention<String, String>;

/// Everything that is done to a cluster, beyond what its setup says.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Plan {
    /// Actions whose times are known before the run. They join the setup's own script.
    pub timed: Vec<Scripted<Action>>,
    /// Statements that are executed in order.
    pub sequence: Vec<Statement>,
}

/// One statement of a plan's sequence.
#[derive(Clone, PartialEq, Debug)]
pub enum Statement {
    /// Run until this many steps have happened.
    UntilStep(u64),
    /// Run until this time, in µs.
    UntilTime(u64),
    /// Run for this long, in µs.
    Wait(u64),
    /// Run until a condition holds.
    Until { condition: Condition, within_us: u64 },
    /// Like `Until`, but the condition is expected to come true, or expected not to. Without a time, nothing runs.
    Expect { condition: Condition, is_wanted: bool, within_us: Option<u64> },
    /// Apply an action. `leader_at` has the positions in [`Intervention::parties`] that stand for the current leader.
    Act { action: Action, leader_at: Vec<usize> },
    /// Have a client send a command to this node.
    Request { node: Party, command: String },
    /// Wait for the matching event at this position, counted from 0, and treat it.
    Once { treatment: Treatment, pattern: Pattern, position: usize },
    /// Treat all matching messages, now and later.
    Rule { treatment: Treatment, pattern: Pattern },
}

/// A node or a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Party {
    /// This one.
    Fixed(Address),
    /// The node that leads when its statement begins.
    Leader,
}

impl Statement {
    /// An action that names no leader.
    pub fn act(action: Action) -> Statement {
        Statement::Act { action, leader_at: Vec::new() }
    }

    /// The same statement with this node as its leader. `None` if it names the leader and there is none.
    fn resolved(&self, leader: Option<NodeId>) -> Option<Statement> {
        let mut statement = self.clone();
        let parties = match &mut statement {
            Statement::Act { action, leader_at } => {
                let nodes = nodes_mut(action).into_iter().enumerate();
                for (_, node) in nodes.filter(|(at, _)| leader_at.contains(at)) {
                    *node? = leader?;
                }
                leader_at.clear();
                Vec::new()
            }
            Statement::Request { node, .. } => vec![node],
            Statement::Once { pattern, .. } | Statement::Rule { pattern, .. } => {
                pattern.from.iter_mut().chain(&mut pattern.to).collect()
            }
            _ => Vec::new(),
        };
        for party in parties.into_iter().filter(|party| **party == Party::Leader) {
            *party = Party::Fixed(Address::Node(leader?));
        }
        Some(statement)
    }
}

/// The nodes in the order of [`Intervention::parties`], with `None` for a client.
fn nodes_mut(action: &mut Action) -> Vec<Option<&mut NodeId>> {
    use Intervention as I;
    fn node_of(address: &mut Address) -> Option<&mut NodeId> {
        if let Address::Node(node) = address { Some(node) } else { None }
    }
    match action {
        I::Cut { from, to, .. } | I::Mend { from, to } | I::Link { from, to, .. } => {
            vec![node_of(from), node_of(to)]
        }
        I::Partition { groups } => groups.iter_mut().flatten().map(Some).collect(),
        I::Crash { node, .. }
        | I::Restart { node }
        | I::Pause { node }
        | I::Resume { node }
        | I::Clock { node, .. }
        | I::CorruptTail { node }
        | I::LoseDisk { node }
        | I::Operation { node, .. }
        | I::Disk { node: Some(node), .. } => vec![Some(node)],
        _ => Vec::new(),
    }
}
