//! The rules that are checked at every step. The protocol pages state them.

use lamplight_check::rule::CheckedRule;

pub(crate) const DURABLE_STATE: CheckedRule = CheckedRule::guarantee("paxos/durable-state");
pub(crate) const SAFE_PROPOSAL: CheckedRule = CheckedRule::guarantee("paxos/safe-proposal");
pub(crate) const CHOSEN_LOG: CheckedRule = CheckedRule::guarantee("multi-paxos/chosen-log");
pub(crate) const CONFIRMED_READS: CheckedRule = CheckedRule::guarantee("multi-paxos/confirmed-reads");
pub(crate) const ACCEPTOR: CheckedRule = CheckedRule::model("paxos/acceptor");
pub(crate) const PROPOSER: CheckedRule = CheckedRule::model("paxos/proposer");
pub(crate) const LEARNER: CheckedRule = CheckedRule::model("paxos/learner");
pub(crate) const LEADER: CheckedRule = CheckedRule::model("multi-paxos/leader");
