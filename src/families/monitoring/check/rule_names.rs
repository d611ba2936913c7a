//! The rules of the step checkers. The protocol's page states each one.

use lamplight_check::rule::CheckedRule;

pub(crate) const METRICS: CheckedRule = CheckedRule::guarantee("monitoring/metrics");
pub(crate) const QUERIES: CheckedRule = CheckedRule::guarantee("monitoring/queries");
pub(crate) const ALERTS: CheckedRule = CheckedRule::guarantee("monitoring/alerts");
pub(crate) const PAGES: CheckedRule = CheckedRule::guarantee("monitoring/pages");
pub(crate) const SPOOL: CheckedRule = CheckedRule::guarantee("monitoring/spool");
pub(crate) const SEARCH: CheckedRule = CheckedRule::guarantee("monitoring/search");
pub(crate) const DISK: CheckedRule = CheckedRule::model("monitoring/disk");
pub(crate) const REQUESTS: CheckedRule = CheckedRule::model("monitoring/requests");
pub(crate) const ROUNDS: CheckedRule = CheckedRule::model("monitoring/rounds");
pub(crate) const SHIPPING: CheckedRule = CheckedRule::model("monitoring/shipping");
