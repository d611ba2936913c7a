//! The rules that the step checkers report. The protocol's page states each.

use lamplight_check::rule::CheckedRule;

pub(crate) const JUSTIFIED_LIST: CheckedRule = CheckedRule::guarantee("swim/justified-list");
pub(crate) const COMPLETENESS: CheckedRule = CheckedRule::guarantee("swim/completeness");
pub(crate) const FRESH_SEQUENCES: CheckedRule = CheckedRule::guarantee("swim/fresh-sequences");
pub(crate) const DURABLE_ENTRY: CheckedRule = CheckedRule::guarantee("swim/durable-entry");
pub(crate) const ACCURACY: CheckedRule = CheckedRule::guarantee("swim/accuracy");

pub(crate) const LIST: CheckedRule = CheckedRule::model("swim/list");
pub(crate) const PROBES: CheckedRule = CheckedRule::model("swim/probes");
pub(crate) const INCARNATIONS: CheckedRule = CheckedRule::model("swim/incarnations");
pub(crate) const HEARTBEATS: CheckedRule = CheckedRule::model("swim/heartbeats");
pub(crate) const OUTPUTS: CheckedRule = CheckedRule::model("swim/outputs");
