//! The list of protocols. The CLI, the page, the widget and the JSON Schema all follow from it.

/// Expands to an array with `f::<P>()` for each protocol `P`, in the order in which the page lists them.
macro_rules! each_protocol {
    ($f:ident) => {
        [
            $f::<lamplight_raft::Server>(),
            $f::<lamplight_paxos::Synod>(),
            $f::<lamplight_commit::TwoPhaseCommit>(),
            $f::<lamplight_hashing::Server>(),
            $f::<lamplight_paxos::MultiPaxos>(),
            $f::<lamplight_commit::ThreePhaseCommit>(),
            $f::<lamplight_commit::PaxosCommit>(),
            #[cfg(feature = "zab")]
            $f::<lamplight_zab::Zab>(),
            #[cfg(feature = "locks")]
            $f::<lamplight_locks::Locks>(),
            #[cfg(feature = "swim")]
            $f::<lamplight_swim::Swim>(),
            #[cfg(feature = "queue")]
            $f::<lamplight_queue::Queue>(),
            #[cfg(feature = "dfs")]
            $f::<lamplight_dfs::Hdfs>(),
            #[cfg(feature = "dfs")]
            $f::<lamplight_dfs::Gluster>(),
            #[cfg(feature = "balancing")]
            $f::<lamplight_balancing::Balancing>(),
            #[cfg(feature = "cache")]
            $f::<lamplight_cache::Cache>(),
            #[cfg(feature = "monitoring")]
            $f::<lamplight_monitoring::Monitoring>(),
            #[cfg(feature = "transactions")]
            $f::<lamplight_transactions::Transactions>(),
        ]
    };
}

pub(crate) use each_protocol;
