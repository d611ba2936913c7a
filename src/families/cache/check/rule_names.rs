//! The rules of the step checkers. The protocol's page states each one.

use lamplight_check::rule::CheckedRule;

pub(crate) const DURABILITY: CheckedRule = CheckedRule::guarantee("cache/durability");
pub(crate) const HITS: CheckedRule = CheckedRule::guarantee("cache/hits");
pub(crate) const APPLICATION: CheckedRule = CheckedRule::model("cache/application");
pub(crate) const CACHE_NODE: CheckedRule = CheckedRule::model("cache/cache-node");
pub(crate) const DATABASE: CheckedRule = CheckedRule::model("cache/database");
pub(crate) const SYNC_ORDER: CheckedRule = CheckedRule::model("cache/sync-order");
pub(crate) const STATISTICS: CheckedRule = CheckedRule::model("cache/statistics");
