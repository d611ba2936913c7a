//! Which runs change their membership or read in other ways, and what the operators in those runs ask for.

use lamplight_check::FaultModel;
use lamplight_protocol::{NodeId, NodeSet};
use lamplight_sim::random::Stream;
use lamplight_sim::{Cluster, ClusterSetup, Intervention, InterventionOf};

use crate::protocol::{Configuration, Operation, ReadPolicy, Server};

type Setup = ClusterSetup<Server>;

/// The number of voters from which leaders begin competing single-server changes.
pub(super) const COMPETING_VOTERS: u16 = 4;

/// The fewest voters that a drawn change leaves. Large clusters keep enough to survive a failure; small ones shrink to one.
fn drawn_voters_min(nodes: u16) -> u16 {
    if nodes >= 5 { 3 } else { 1 }
}

/// How many failures every configuration of the run survives.
pub(super) fn minority(setup: &Setup) -> u16 {
    let is_change = |act: &Intervention<_, Operation>| match act {
        Intervention::Operation { operation, .. } => {
            !matches!(operation, Operation::TransferLeadership { .. } | Operation::Readmit)
        }
        _ => false,
    };
    let fewest = match setup.options.voters {
        _ if setup.script.iter().any(|scripted| is_change(&scripted.act)) => 1,
        Some(voters) => voters.len().min(drawn_voters_min(setup.nodes)),
        None => setup.nodes,
    };
    fewest.saturating_sub(1) / 2
}

pub(super) fn forces_recovery(setup: &Setup) -> bool {
    let mut acts = setup.script.iter().map(|scripted| &scripted.act);
    acts.any(|act| matches!(act, Intervention::Operation { operation: Operation::ForceNewCluster, .. }))
}

/// Fits the faults to the options.
pub(super) fn adapt_faults(setup: &Setup, faults: &mut FaultModel) {
    let options = &setup.options;
    // A node that lost its disk needs a majority of others to come back.
    faults.chaos.disks_lost_max = minority(setup);
    if options.voters.is_some() {
        faults.operators_ppm = 6_000;
    }
    if options.reads == ReadPolicy::Lease {
        // Random clock faults ignore the bound on drift. The script has the drift that leases tolerate.
        faults.chaos.clock = 0;
    }
}

/// [`adapt_faults`] must suit every configuration that `check` might draw. A run that exists has only its own.
pub(super) fn tolerates(cluster: &Cluster<Server>, fault: &InterventionOf<Server>) -> Option<bool> {
    let options = &cluster.setup().options;
    match *fault {
        Intervention::LoseDisk { .. } | Intervention::CorruptTail { .. } => Some(keeps_quorum(cluster)),
        Intervention::Clock { drift_ppm, .. } => Some(
            options.reads != ReadPolicy::Lease || drift_ppm.unsigned_abs() <= options.clock_drift_ppm_max,
        ),
        _ => None,
    }
}

/// Whether the nodes with an intact disk can still commit in the newest cluster, which readmitting the others takes.
fn keeps_quorum(cluster: &Cluster<Server>) -> bool {
    let is_intact = |node: &NodeId| cluster.host(*node).is_some_and(|host| !host.harmed);
    let intact: NodeSet = NodeSet::all(cluster.setup().nodes).iter().filter(is_intact).collect();
    let (newest, committed) = cluster.monitor().newest_configuration();
    let members = intact.iter().filter_map(|node| cluster.node(node)).filter(|node| node.cluster() == newest);
    let mut uncommitted = members.filter(|node| node.is_leader()).map(Server::configuration);
    committed.is_quorum(intact) && uncommitted.all(|configuration| configuration.is_quorum(intact))
}

/// Gives about a third of the runs membership changes, a fifth lease reads, and a fifth follower reads.
pub(super) fn draw_features(setup: &mut Setup, stream: &mut Stream) {
    let options = &mut setup.options;
    if stream.chance(350_000) {
        options.voters = Some(draw_voters(setup.nodes, stream));
    }
    if stream.chance(200_000) {
        options.reads = ReadPolicy::Lease;
    }
    options.follower_reads = stream.chance(200_000);
}

fn draw_voters(nodes: u16, stream: &mut Stream) -> NodeSet {
    let fewest = drawn_voters_min(nodes);
    // Small sets are the likeliest to have majorities that do not intersect.
    let most = if stream.chance(500_000) { fewest } else { nodes.max(fewest) };
    let count = stream.between(fewest.into(), most.into()) as u16;
    let mut voters = NodeSet::EMPTY;
    while voters.len() < count.min(nodes) {
        voters.insert(draw_node(nodes, stream));
    }
    voters
}

pub(crate) fn draw_node(nodes: u16, stream: &mut Stream) -> NodeId {
    NodeId(stream.between(0, u64::from(nodes).saturating_sub(1)) as u16)
}

/// A change of one voter other than the leader, which keeps the cluster at [`COMPETING_VOTERS`] or next to that.
pub(super) fn draw_single_change(leader: &Server, nodes: u16, stream: &mut Stream) -> Option<Operation> {
    let voters = leader.configuration().voters;
    let grows = voters.len() < COMPETING_VOTERS;
    let choices = if grows { NodeSet::all(nodes).without(voters) } else { voters };
    let choices = choices.without(NodeSet::of(leader.id()));
    let node = choices.iter().nth(draw_node(choices.len(), stream).index())?;
    // A demoted voter stays up to date, so it can be promoted again at once.
    Some(if grows { Operation::AddVoter { node } } else { Operation::AddLearner { node } })
}

/// Any change that leaves enough voters, including some that the leader refuses.
pub(super) fn draw_change(current: &Configuration, nodes: u16, stream: &mut Stream) -> Operation {
    let node = draw_node(nodes, stream);
    let may_lose_vote = current.voters.without(NodeSet::of(node)).len() >= drawn_voters_min(nodes);
    match stream.between(0, 7) {
        0 => Operation::TransferLeadership { to: node },
        1 => Operation::AddVoter { node },
        2 | 3 if may_lose_vote => Operation::AddLearner { node },
        4 if may_lose_vote => Operation::RemoveServer { node },
        _ => Operation::ChangeVoters { voters: draw_voters(nodes, stream).iter().collect() },
    }
}

/// Raft's own limit: a lost voter leaves a candidate needing the vote of a server whose promotion never committed. That server
/// refuses if its log is newer, and as a learner it starts no election. Only a forced recovery helps.
pub(super) fn waits_for_learner(nodes: &[Option<Server>]) -> bool {
    let members = || nodes.iter().flatten().filter(|node| !node.is_out());
    let end = |node: &Server| (node.log().last_term(), node.log().last_index());
    let wins = |candidate: &Server, with_learners: bool| {
        let grants =
            |voter: &&Server| end(voter) <= end(candidate) || (with_learners && !voter.may_campaign());
        candidate.configuration().is_quorum(members().filter(grants).map(Server::id).collect())
    };
    let candidates = || members().filter(|node| node.may_campaign());
    nodes.iter().all(Option::is_some)
        && members().count() < nodes.len()
        && !candidates().any(|candidate| wins(candidate, false))
        && candidates().any(|candidate| wins(candidate, true))
}
