//! A healthy leader keeps its term while nothing fails and heartbeats arrive in time (Raft §5.6).

use lamplight_check::audit::Audit;
use lamplight_check::calm::Calm;
use lamplight_check::evidence;
use lamplight_check::rule::CheckedRule;
use lamplight_check::step_checker::StepChecker;
use lamplight_protocol::{Input, NodeId};
use lamplight_sim::{Cluster, ClusterSetup, Happening, Step};

use super::quorum::members;
use crate::check::rule_names as rule;
use crate::protocol::{Role, Server, Term, Timer};

const PROPERTY: &str = "a healthy leader keeps its term";

#[derive(Default)]
pub(super) struct Stability {
    calm: Calm,
    healthy: Option<(NodeId, Term)>,
    was_checked: bool,
}

/// Whether every heartbeat arrives before an election timeout, and is acknowledged before the next CheckQuorum.
fn is_timely(setup: &ClusterSetup<Server>) -> bool {
    let (network, options) = (&setup.network, &setup.options);
    let delay_us = network.latency_us_min + 2 * network.jitter_us_mean;
    let gap_us = options.heartbeat_interval_us + delay_us;
    // On an ordered link, a message can wait behind one that was delayed and then dropped.
    network.reordering
        && gap_us < options.election_timeout_us_min
        && gap_us + delay_us + setup.disk.sync_us_max < options.election_timeout_us_max
}

/// Whether every node is in the leader's configuration and follows it, and no change or transfer is in progress.
fn is_established(cluster: &Cluster<Server>, leader: &Server) -> bool {
    let configuration = leader.configuration();
    let follows = |node: &Server| {
        (node.cluster(), node.term(), node.leader()) == (leader.cluster(), leader.term(), Some(leader.id()))
            && !node.is_out()
            && node.hard_state_is_durable()
            && members(configuration).contains(node.id())
    };
    leader.is_leader()
        && leader.configuration_index() <= leader.commit_index()
        && configuration.old_voters.is_empty()
        && leader.requested_configuration().is_none()
        && leader.transferring_to().is_none()
        && cluster.nodes().iter().all(|node| node.as_ref().is_some_and(follows))
}

impl StepChecker<Server> for Stability {
    fn rule(&self) -> CheckedRule {
        rule::STABILITY
    }

    fn step(&mut self, cluster: &Cluster<Server>, step: &Step<'_, Server>) -> Option<String> {
        self.calm.step(cluster, step);
        let input = match step.happening {
            Happening::Input { input, .. } => input.as_ref(),
            _ => None,
        };
        let calm_us = self.calm.duration_us(step.time_us);
        if calm_us < 2 * cluster.setup().options.election_timeout_us_max {
            self.healthy = None;
            return None;
        }
        let node = cluster.node(step.party?.node()?)?;
        let Some((leader, term)) = self.healthy else {
            let is_heartbeat = matches!(input, Some(Input::Timer(Timer::Heartbeat)));
            if is_heartbeat && is_timely(cluster.setup()) && is_established(cluster, node) {
                (self.healthy, self.was_checked) = (Some((node.id(), node.term())), true);
            }
            return None;
        };
        let id = node.id();
        if node.term() == term && node.role() == if id == leader { Role::Leader } else { Role::Follower } {
            return None;
        }
        self.healthy = None;
        Some(evidence!(
            "{id} gave up on {leader}'s leadership in term {term}, although nothing had failed for {calm_us} µs",
            "已有 {calm_us} µs 没有发生故障，{id} 却不再承认 {leader} 在任期 {term} 的领导权"
        ))
    }

    fn audit(&self, audit: &mut Audit) {
        match self.was_checked {
            true => audit.checked(PROPERTY),
            false => {
                audit.skipped(PROPERTY, "no leader had all nodes following it in a period without faults")
            }
        }
    }
}
