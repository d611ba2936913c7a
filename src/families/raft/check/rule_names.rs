//! The rules that are checked at every step. The protocol pages state them.

use lamplight_check::rule::CheckedRule;

pub(crate) const DURABLE_VOTE: CheckedRule = CheckedRule::guarantee("raft/durable-vote");
pub(crate) const DURABLE_LOG: CheckedRule = CheckedRule::guarantee("raft/durable-log");
pub(crate) const STATE_MACHINE: CheckedRule = CheckedRule::guarantee("raft/state-machine");
pub(crate) const MEMBERSHIP: CheckedRule = CheckedRule::guarantee("raft/membership");
pub(crate) const CONFIRMED_READS: CheckedRule = CheckedRule::guarantee("raft/confirmed-reads");
pub(crate) const LEASE_EXCLUSION: CheckedRule = CheckedRule::guarantee("raft/lease-exclusion");
pub(crate) const ELECTION_TIMER: CheckedRule = CheckedRule::guarantee("raft/election-timer");
pub(crate) const CLUSTER_ISOLATION: CheckedRule = CheckedRule::guarantee("raft/cluster-isolation");
pub(crate) const ELECTIONS: CheckedRule = CheckedRule::model("raft/elections");
pub(crate) const STORAGE: CheckedRule = CheckedRule::model("raft/storage");
pub(crate) const REPLICATION: CheckedRule = CheckedRule::model("raft/replication");
pub(crate) const SNAPSHOTS: CheckedRule = CheckedRule::model("raft/snapshots");
pub(crate) const CLIENTS: CheckedRule = CheckedRule::model("raft/clients");
pub(crate) const READS: CheckedRule = CheckedRule::model("raft/reads");
pub(crate) const OPERATOR_COMMANDS: CheckedRule = CheckedRule::model("raft/operator-commands");
pub(crate) const STABILITY: CheckedRule = CheckedRule::model("raft/stability");
