//! What must hold once all faults are repaired and the clients have stopped.

use lamplight_check::node_step::Verdict;
use lamplight_check::{evidence, require};
use lamplight_protocol::NodeId;
use lamplight_sim::Cluster;

use crate::protocol::gateway::Phase;
use crate::protocol::{GroupId, Machine, Options, Slots, Transactions};

/// Only garbage collection removes a lock that no transaction meets. A check does not wait for rarer rounds than this.
pub(super) const GC_LIFETIME_US_MAX: u64 = 10_000_000;

pub(super) fn groups(options: &Options) -> impl Iterator<Item = GroupId> + use<> {
    [GroupId::Pd].into_iter().chain(options.shard_ids().map(GroupId::Shard))
}

pub(super) fn check(cluster: &Cluster<Transactions>) -> Verdict {
    let options = &cluster.setup().options;
    for node in (0..options.gateways).map(NodeId) {
        let gateway = cluster.node(node).and_then(Transactions::gateway);
        require!(
            gateway.is_none_or(|gateway| gateway.rpc.calls.is_empty()),
            "{node} still has RPCs in flight",
            "{node} 仍有未完成的 RPC"
        );
    }
    // A transaction that its client has left open keeps garbage collection away from younger locks.
    let gateways = (0..options.gateways).filter_map(|node| cluster.node(NodeId(node))?.gateway());
    let open =
        gateways.flat_map(|gateway| gateway.transactions.values()).filter(|it| it.phase == Phase::Open);
    let held_ts = open.filter_map(|it| it.start_ts()).min().filter(|_| options.hold_safe_point);
    let (pd, machine) = agreed_state(cluster, GroupId::Pd)?;
    let directory = machine.directory().ok_or_else(|| not_bootstrapped(pd))?;
    for id in options.shard_ids() {
        let (leader, machine) = agreed_state(cluster, GroupId::Shard(id))?;
        let shard = machine.shard().ok_or_else(|| not_bootstrapped(leader))?;
        require!(
            shard.frozen == Slots::default()
                && [&directory.routes, &directory.wanted]
                    .iter()
                    .all(|routes| routes.slots_of(id) == shard.serving),
            "the slots of {leader} are not yet where {pd} wants them",
            "{leader} 的槽尚未按 {pd} 的要求迁移完毕"
        );
        let locked = shard
            .rows()
            .find(|(_, row)| row.lock.is_some_and(|lock| held_ts.is_none_or(|ts| lock.start_ts <= ts)));
        if let Some((key, _)) = locked.filter(|_| options.gc_lifetime_us <= GC_LIFETIME_US_MAX) {
            return Err(evidence!("{key} is still locked at {leader}", "{leader} 上的 {key} 仍被锁住"));
        }
    }
    Ok(())
}

fn not_bootstrapped(leader: NodeId) -> String {
    evidence!("{leader} has not bootstrapped its group", "{leader} 尚未初始化它的组")
}

/// A group's leader and its state, once every member has it.
fn agreed_state(cluster: &Cluster<Transactions>, group: GroupId) -> Result<(NodeId, &Machine), String> {
    let members = cluster.setup().options.members(group, cluster.setup().nodes);
    let replicas =
        || members.clone().map(NodeId).filter_map(|node| Some((node, cluster.node(node)?.raft()?)));
    let leader = replicas().filter(|(_, raft)| raft.is_ready()).max_by_key(|(_, raft)| raft.term());
    let (leader, known) = leader.ok_or_else(|| {
        evidence!("the group of {} has no leader", "{} 所在的组没有领导者", NodeId(members.start))
    })?;
    for (node, raft) in replicas() {
        require!(
            !raft.is_out() && raft.applied_index() >= known.applied_index(),
            "{node} has not caught up with {leader}",
            "{node} 尚未追上 {leader}"
        );
        require!(
            raft.state() == known.state(),
            "{node} and {leader} have different states",
            "{node} 和 {leader} 的状态不同"
        );
    }
    Ok((leader, known.state()))
}
