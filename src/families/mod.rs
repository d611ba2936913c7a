//! The list of protocols. The CLI, the page, the widget and the JSON Schema all follow from it.

/// Expands to an array with `f::<P>()` for each protocol `P`, in the order in which the page lists them.
/// `scripts/cli` sets `lamplight_without` for the families that it leaves out.
macro_rules! each_protocol {
    ($f:ident) => {
        [
            $f::<lamplight_raft::Server>(),
            $f::<lamplight_paxos::Synod>(),
            $f::<lamplight_paxos::MultiPaxos>(),
            $f::<lamplight_commit::TwoPhaseCommit>(),
            $f::<lamplight_commit::ThreePhaseCommit>(),
            $f::<lamplight_hashing::Server>(),
            $f::<lamplight_commit::PaxosCommit>(),
            #[cfg(not(lamplight_without = "zab"))]
            $f::<lamplight_zab::Zab>(),
            #[cfg(not(lamplight_without = "locks"))]
            $f::<lamplight_locks::Locks>(),
            #[cfg(not(lamplight_without = "swim"))]
            $f::<lamplight_swim::Swim>(),
            #[cfg(not(lamplight_without = "queue"))]
            $f::<lamplight_queue::Queue>(),
            #[cfg(not(lamplight_without = "dfs"))]
            $f::<lamplight_dfs::Hdfs>(),
            #[cfg(not(lamplight_without = "dfs"))]
            $f::<lamplight_dfs::Gluster>(),
            #[cfg(not(lamplight_without = "balancing"))]
            $f::<lamplight_balancing::Balancing>(),
            #[cfg(not(lamplight_without = "cache"))]
            $f::<lamplight_cache::Cache>(),
            #[cfg(not(lamplight_without = "monitoring"))]
            $f::<lamplight_monitoring::Monitoring>(),
            #[cfg(not(lamplight_without = "transactions"))]
            $f::<lamplight_transactions::Transactions>(),
        ]
    };
}

pub(crate) use each_protocol;
