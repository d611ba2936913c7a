//! The rules that are checked at every step. The protocol pages state them.

use lamplight_check::rule::CheckedRule;

pub(crate) const WRITE_AHEAD: CheckedRule = CheckedRule::guarantee("commit/write-ahead");
pub(crate) const ATOMICITY: CheckedRule = CheckedRule::guarantee("commit/atomicity");
pub(crate) const HEURISTIC_DAMAGE: CheckedRule = CheckedRule::guarantee("two-phase-commit/heuristic-damage");
pub(crate) const NONBLOCKING: CheckedRule = CheckedRule::guarantee("three-phase-commit/nonblocking");
pub(crate) const COORDINATOR: CheckedRule = CheckedRule::model("commit/coordinator");
pub(crate) const PARTICIPANT: CheckedRule = CheckedRule::model("commit/participant");
pub(crate) const LOCKS: CheckedRule = CheckedRule::model("commit/locks");
pub(crate) const TERMINATION: CheckedRule = CheckedRule::model("commit/termination");
pub(crate) const NODE: CheckedRule = CheckedRule::model("commit/node");
pub(crate) const PAXOS_DURABLE_STATE: CheckedRule = CheckedRule::guarantee("paxos-commit/durable-state");
pub(crate) const PAXOS_QUORUMS: CheckedRule = CheckedRule::guarantee("paxos-commit/quorums");
pub(crate) const PAXOS_PARTICIPANT: CheckedRule = CheckedRule::model("paxos-commit/participant");
pub(crate) const PAXOS_ACCEPTOR: CheckedRule = CheckedRule::model("paxos-commit/acceptor");
pub(crate) const PAXOS_LEADER: CheckedRule = CheckedRule::model("paxos-commit/leader");
pub(crate) const PAXOS_NODE: CheckedRule = CheckedRule::model("paxos-commit/node");
