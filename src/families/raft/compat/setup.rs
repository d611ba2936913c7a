//! Conversions between the cluster setups of [`Raft`] and [`Server`].

use std::convert::Infallible;

use lamplight_sim::{ClusterSetup, Scripted};

use super::Raft;
use super::message::Operation;
use super::options::Options;
use crate::group::Server;

pub(super) fn widen(setup: &ClusterSetup<Raft>) -> ClusterSetup<Server> {
    let ClusterSetup { nodes, clients, options, network, disk, client, workload, chaos, script } =
        setup.clone();
    let script = script.into_iter().map(|Scripted { at_us, from_leader, act }| {
        let Ok(act) = act.try_map(Ok::<_, Infallible>, |operation: Operation| Ok(operation.into()));
        Scripted { at_us, from_leader, act }
    });
    let (options, script) = ((&options).into(), script.collect());
    ClusterSetup { nodes, clients, options, network, disk, client, workload, chaos, script }
}

/// Returns `None` if the options or the script use a feature that [`Raft`] lacks.
fn narrow(setup: ClusterSetup<Server>) -> Option<ClusterSetup<Raft>> {
    let ClusterSetup { nodes, clients, options, network, disk, client, workload, chaos, script } = setup;
    let script = script.into_iter().map(|Scripted { at_us, from_leader, act }| {
        let act = act.try_map(Ok, |operation| Operation::narrow(operation).ok_or(())).ok()?;
        Some(Scripted { at_us, from_leader, act })
    });
    let (options, script) = (Options::narrow(&options)?, script.collect::<Option<_>>()?);
    Some(ClusterSetup { nodes, clients, options, network, disk, client, workload, chaos, script })
}

/// Converts a built-in setup, for callers that cannot return an error. If there is none or it does not convert, the result
/// has no nodes, so that validation refuses it instead of running a different scenario.
pub(super) fn narrow_or_invalid(setup: Option<ClusterSetup<Server>>) -> ClusterSetup<Raft> {
    setup.and_then(narrow).unwrap_or_else(|| ClusterSetup { nodes: 0, ..ClusterSetup::default() })
}

#[cfg(test)]
mod tests {
    use lamplight_protocol::NodeId;
    use lamplight_sim::Intervention;

    use super::*;
    use crate::group;

    #[test]
    fn a_setup_with_a_newer_feature_is_refused_as_a_whole() {
        let changes: [fn(&mut ClusterSetup<Server>); 4] = [
            |setup| setup.options.follower_reads = true,
            |setup| setup.options.reads = group::ReadPolicy::Lease,
            |setup| setup.options.break_rules.count_learners = true,
            |setup| {
                let operation = group::Operation::RemoveServer { node: NodeId(1) };
                let act = Intervention::Operation { node: NodeId(0), operation };
                setup.script.push(Scripted { at_us: 0, from_leader: false, act });
            },
        ];
        assert!(narrow_or_invalid(Some(ClusterSetup::default())).validate().is_ok());
        for change in changes {
            let mut setup = ClusterSetup::default();
            change(&mut setup);
            assert!(narrow_or_invalid(Some(setup)).validate().is_err());
        }
    }
}
