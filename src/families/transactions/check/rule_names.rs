//! The rules that are checked at every step. The protocol's page states each of them.

use lamplight_check::rule::CheckedRule;

pub(crate) const DURABLE_MAJORITY: CheckedRule = CheckedRule::guarantee("transactions/durable-majority");
pub(crate) const GATEWAY: CheckedRule = CheckedRule::model("transactions/gateway");
pub(crate) const RPCS: CheckedRule = CheckedRule::model("transactions/rpcs");
pub(crate) const REPLICA: CheckedRule = CheckedRule::model("transactions/replica");
pub(crate) const STATE_MACHINE: CheckedRule = CheckedRule::model("transactions/state-machine");
pub(crate) const LEADER_DUTIES: CheckedRule = CheckedRule::model("transactions/leader-duties");
