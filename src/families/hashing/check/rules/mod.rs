//! Holds every process of the store to the rules of the protocol, at the step at which each applies.
//!
//! [`Facts`] computes what a process knows from its disk, its inputs and the records that it writes. Each set of [`Rules`] then sees
//! the step's input, each effect with the facts as they were just before it, and the end of the step. The reason of an effect only
//! tells which rule the node claims to follow.

mod anti_entropy;
mod coordination;
mod facts;
mod gate;
mod handoff;
mod log;
mod membership;
mod placement;
mod replica;
mod requests;
mod transfer;
mod versions;

use std::rc::Rc;

use lamplight_check::audit::Audit;
use lamplight_check::step_checker::StepChecker;
use lamplight_protocol::{Effect, Input, NodeId};
use lamplight_sim::{Cluster, ClusterSetup, Happening, Intervention, Step};

use self::facts::{Facts, Shared};
use crate::protocol::store::Dynamo;

/// The name of the property in a report.
const STORE_RULES: &str = "store rules";
/// A node sheds load at 1,024 requests or 4,096 actions that wait for its disk. The rules do not describe that.
const BACKLOG_MAX: usize = 1_000;

/// `Err` describes the broken rule, as a predicate whose subject is the node.
type Verdict = Result<(), String>;

/// The rules of one mechanism, for one process.
trait Rules {
    fn input(&mut self, input: &Input<Dynamo>, facts: &Facts) -> Verdict;

    fn effect(&mut self, effect: &Effect<Dynamo>, facts: &Facts) -> Verdict;

    fn finish(&mut self, node: &Dynamo, facts: &Facts) -> Verdict;

    /// How many requests or responses are outstanding.
    fn backlog(&self) -> usize {
        0
    }
}

struct Process {
    facts: Facts,
    rules: [Box<dyn Rules>; 6],
}

impl Process {
    fn new(facts: Facts) -> Process {
        let rules: [Box<dyn Rules>; 6] = [
            Box::<membership::MembershipRules>::default(),
            Box::<requests::RequestRules>::default(),
            Box::<replica::ReplicaRules>::default(),
            Box::new(handoff::HandoffRules::new(&facts)),
            Box::<transfer::TransferRules>::default(),
            Box::new(anti_entropy::AntiEntropyRules::new(&facts)),
        ];
        Process { facts, rules }
    }

    fn step(&mut self, input: Option<&Input<Dynamo>>, effects: &[Effect<Dynamo>], node: &Dynamo) -> Verdict {
        let Process { facts, rules } = self;
        if let Some(input) = input {
            facts.input(input);
            rules.iter_mut().try_for_each(|rules| rules.input(input, facts))?;
        }
        for effect in effects {
            rules.iter_mut().try_for_each(|rules| rules.effect(effect, facts))?;
            facts.effect(effect)?;
        }
        facts.compare(node)?;
        rules.iter_mut().try_for_each(|rules| rules.finish(node, facts))
    }

    fn is_overloaded(&self, node: &Dynamo) -> bool {
        let syncs = self.facts.log.syncs_outstanding();
        self.rules.iter().any(|rules| rules.backlog() >= BACKLOG_MAX)
            || syncs >= BACKLOG_MAX
            || syncs > 0 && node.held_for_disk().nth(BACKLOG_MAX).is_some()
    }
}

pub(super) struct RuleChecker {
    shared: Rc<Shared>,
    /// `None` while a node is down, and from a finding or an overload until it restarts.
    processes: Vec<Option<Process>>,
    was_overloaded: bool,
}

impl RuleChecker {
    pub(super) fn new(setup: &ClusterSetup<Dynamo>) -> RuleChecker {
        let processes = (0..setup.nodes).map(|_| None).collect();
        RuleChecker { shared: Rc::new(Shared::new(setup)), processes, was_overloaded: false }
    }

    fn check(&mut self, id: NodeId, cluster: &Cluster<Dynamo>, step: &Step<'_, Dynamo>) -> Verdict {
        let (Some(slot), Some(host)) = (self.processes.get_mut(id.index()), cluster.host(id)) else {
            return Ok(());
        };
        let Some(node) = cluster.node(id) else {
            *slot = None;
            return Ok(());
        };
        let input = match step.happening {
            Happening::Input { input: Some(input), .. } => Some(input),
            Happening::Boot | Happening::Intervention { act: Intervention::Restart { .. }, .. } => {
                *slot = None;
                *slot = Some(Process::new(Facts::start(id, self.shared.clone(), &host.disk, step.effects)?));
                None
            }
            _ => return Ok(()),
        };
        let Some(process) = slot else { return Ok(()) };
        process.facts.now_us = host.process_us(step.time_us);
        let verdict = process.step(input, step.effects, node);
        let is_overloaded = process.is_overloaded(node);
        self.was_overloaded |= is_overloaded;
        if verdict.is_err() || is_overloaded {
            *slot = None;
        }
        verdict
    }
}

impl StepChecker<Dynamo> for RuleChecker {
    fn checks_disks(&self) -> bool {
        true
    }

    fn step(&mut self, cluster: &Cluster<Dynamo>, step: &Step<'_, Dynamo>) -> Option<String> {
        let id = step.party?.node()?;
        self.check(id, cluster, step).err().map(|finding| format!("{id} {finding}"))
    }

    fn audit(&self, audit: &mut Audit) {
        if self.was_overloaded {
            audit.paused(STORE_RULES, "a node had a backlog of 1,000 requests or disk operations");
        } else {
            audit.checked(STORE_RULES);
        }
    }
}
