//! The rules that are checked at every step. The protocol's page states each of them.

use lamplight_check::rule::CheckedRule;

pub(crate) const DURABLE_WRITES: CheckedRule = CheckedRule::guarantee("consistent-hashing/durable-writes");
pub(crate) const CAUSALITY: CheckedRule = CheckedRule::guarantee("consistent-hashing/causality");
pub(crate) const FRESH_READS: CheckedRule = CheckedRule::guarantee("consistent-hashing/fresh-reads");
pub(crate) const SAFE_COLLECTION: CheckedRule = CheckedRule::guarantee("consistent-hashing/safe-collection");
pub(crate) const MONOTONIC_MEMBERSHIP: CheckedRule =
    CheckedRule::guarantee("consistent-hashing/monotonic-membership");
pub(crate) const DISK: CheckedRule = CheckedRule::model("consistent-hashing/disk");
pub(crate) const REQUESTS: CheckedRule = CheckedRule::model("consistent-hashing/requests");
pub(crate) const REPLICA: CheckedRule = CheckedRule::model("consistent-hashing/replica");
pub(crate) const HANDOFF: CheckedRule = CheckedRule::model("consistent-hashing/handoff");
pub(crate) const ANTI_ENTROPY: CheckedRule = CheckedRule::model("consistent-hashing/anti-entropy");
pub(crate) const MEMBERSHIP: CheckedRule = CheckedRule::model("consistent-hashing/membership");
pub(crate) const TRANSFERS: CheckedRule = CheckedRule::model("consistent-hashing/transfers");
