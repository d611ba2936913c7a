//! The rules that are checked at every step. The protocol's page states each of them.

use lamplight_check::rule::CheckedRule;

pub(crate) const DURABLE_RESPONSE: CheckedRule = CheckedRule::guarantee("dfs/durable-response");
pub(crate) const AT_MOST_ONCE: CheckedRule = CheckedRule::guarantee("dfs/at-most-once");
pub(crate) const LOG: CheckedRule = CheckedRule::model("dfs/log");
pub(crate) const NAMESPACE: CheckedRule = CheckedRule::guarantee("hdfs/namespace");
pub(crate) const NAME_NODE: CheckedRule = CheckedRule::model("hdfs/name-node");
pub(crate) const DATA_NODE: CheckedRule = CheckedRule::model("hdfs/data-node");
pub(crate) const WRITER: CheckedRule = CheckedRule::model("hdfs/writer");
pub(crate) const RECOVERY_ENDS: CheckedRule = CheckedRule::model("hdfs/recovery-ends");
pub(crate) const ACKNOWLEDGED_WRITE: CheckedRule = CheckedRule::guarantee("gluster/acknowledged-write");
pub(crate) const BRICK: CheckedRule = CheckedRule::model("gluster/brick");
pub(crate) const MOUNT: CheckedRule = CheckedRule::model("gluster/mount");
pub(crate) const SELF_HEAL: CheckedRule = CheckedRule::model("gluster/self-heal");
