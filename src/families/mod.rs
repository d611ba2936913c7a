//! The list of protocols. The CLI, the page, the widget and the JSON Schema all follow from it.

/// Expands to an array with `f::<P>()` for each protocol `P`, in the order in which the page lists them.
macro_rules! each_protocol {
    ($f:ident) => {
        [
            $f::<lamplight_raft::Server>(),
            $f::<lamplight_paxos::Synod>(),
            $f::<lamplight_paxos::MultiPaxos>(),
            $f::<lamplight_commit::TwoPhaseCommit>(),
            $f::<lamplight_commit::ThreePhaseCommit>(),
            $f::<lamplight_hashing::Dynamo>(),
            $f::<lamplight_commit::PaxosCommit>(),
            $f::<lamplight_zab::Zab>(),
            $f::<lamplight_locks::Locks>(),
            $f::<lamplight_swim::Swim>(),
            $f::<lamplight_queue::Queue>(),
            $f::<lamplight_dfs::Hdfs>(),
            $f::<lamplight_dfs::Gluster>(),
            $f::<lamplight_balancing::Balancing>(),
            $f::<lamplight_cache::Cache>(),
            $f::<lamplight_monitoring::Monitoring>(),
            $f::<lamplight_transactions::Transactions>(),
        ]
    };
}

pub(crate) use each_protocol;
