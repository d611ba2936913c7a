//! The rules that the step checkers report. The protocol's page states each.

use lamplight_check::rule::CheckedRule;

pub(crate) const JUSTIFIED_RESPONSES: CheckedRule = CheckedRule::guarantee("balancing/justified-responses");
pub(crate) const LIMITS: CheckedRule = CheckedRule::guarantee("balancing/limits");
pub(crate) const DURABLE_SETTINGS: CheckedRule = CheckedRule::guarantee("balancing/durable-settings");

pub(crate) const SOURCE: CheckedRule = CheckedRule::model("balancing/source");
pub(crate) const BALANCER: CheckedRule = CheckedRule::model("balancing/balancer");
pub(crate) const SERVER: CheckedRule = CheckedRule::model("balancing/server");
pub(crate) const SETTINGS: CheckedRule = CheckedRule::model("balancing/settings");
pub(crate) const OUTPUTS: CheckedRule = CheckedRule::model("balancing/outputs");
pub(crate) const STATISTICS: CheckedRule = CheckedRule::model("balancing/statistics");
