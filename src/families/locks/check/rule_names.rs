//! The rules of the step checkers. The protocol's page states each one.

use lamplight_check::rule::CheckedRule;

pub(crate) const FENCING: CheckedRule = CheckedRule::guarantee("locks/fencing");
pub(crate) const SESSION_TIMEOUT: CheckedRule = CheckedRule::guarantee("locks/session-timeout");
pub(crate) const WORKER: CheckedRule = CheckedRule::model("locks/worker");
pub(crate) const STORAGE: CheckedRule = CheckedRule::model("locks/storage");
pub(crate) const REDIS: CheckedRule = CheckedRule::model("locks/redis");
pub(crate) const ETCD: CheckedRule = CheckedRule::model("locks/etcd");
pub(crate) const ZOOKEEPER: CheckedRule = CheckedRule::model("locks/zookeeper");
