//! Which rules a setup breaks on purpose.

use crate::protocol::RuleName;

/// The field of every protocol's options that lists its broken rules.
pub(crate) const BREAK_RULES: &str = "break_rules";

/// The rules that some serialized options break.
pub(crate) fn broken_rules(
    rules: &'static [RuleName],
    options: &serde_json::Value,
) -> Vec<&'static RuleName> {
    let switch = |rule: &RuleName| options.get(BREAK_RULES)?.get(rule.name)?.as_bool();
    rules.iter().filter(|rule| switch(rule) == Some(true)).collect()
}
