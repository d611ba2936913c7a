//! The rules that the step checkers report. The protocol's page states each.

use lamplight_check::rule::CheckedRule;

pub(crate) const REPLICATION: CheckedRule = CheckedRule::guarantee("queue/replication");
pub(crate) const DURABLE_METADATA: CheckedRule = CheckedRule::guarantee("queue/durable-metadata");
pub(crate) const RECOVERY: CheckedRule = CheckedRule::guarantee("queue/recovery");
pub(crate) const CLEAN_ELECTIONS: CheckedRule = CheckedRule::guarantee("queue/clean-elections");
pub(crate) const FENCING: CheckedRule = CheckedRule::guarantee("queue/fencing");
pub(crate) const COMMIT_FIRST: CheckedRule = CheckedRule::guarantee("queue/commit-first");
pub(crate) const CLIENT_RESPONSES: CheckedRule = CheckedRule::guarantee("queue/client-responses");

pub(crate) const DISKS: CheckedRule = CheckedRule::model("queue/disks");
pub(crate) const HEARTBEATS: CheckedRule = CheckedRule::model("queue/heartbeats");
pub(crate) const BROKERS: CheckedRule = CheckedRule::model("queue/brokers");
pub(crate) const CONTROLLERS: CheckedRule = CheckedRule::model("queue/controllers");
pub(crate) const GROUP: CheckedRule = CheckedRule::model("queue/group");
pub(crate) const PRODUCERS: CheckedRule = CheckedRule::model("queue/producers");
pub(crate) const CONSUMERS: CheckedRule = CheckedRule::model("queue/consumers");
