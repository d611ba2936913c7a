//! The rules of the step checkers. The protocol's page states each one.

use lamplight_check::rule::CheckedRule;

pub(crate) const DURABILITY: CheckedRule = CheckedRule::guarantee("zab/durability");
pub(crate) const RESULTS: CheckedRule = CheckedRule::guarantee("zab/results");
pub(crate) const CLIENT_ORDER: CheckedRule = CheckedRule::guarantee("zab/client-order");
pub(crate) const WATCHES: CheckedRule = CheckedRule::guarantee("zab/watches");
pub(crate) const SESSION_TIMEOUT: CheckedRule = CheckedRule::guarantee("zab/session-timeout");
pub(crate) const DISK: CheckedRule = CheckedRule::model("zab/disk");
pub(crate) const ELECTION: CheckedRule = CheckedRule::model("zab/election");
pub(crate) const LEADER: CheckedRule = CheckedRule::model("zab/leader");
pub(crate) const FOLLOWER: CheckedRule = CheckedRule::model("zab/follower");
pub(crate) const SESSIONS: CheckedRule = CheckedRule::model("zab/sessions");
pub(crate) const CONNECTIONS: CheckedRule = CheckedRule::model("zab/connections");
