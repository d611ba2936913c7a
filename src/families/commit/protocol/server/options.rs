//! [`TwoPhaseOptions`] with the breakable rules of heuristic decisions.

use std::ops::{Deref, DerefMut};

use lamplight_protocol::rules::joined;
use lamplight_protocol::{RuleName, RuleSet, added_rules};
use serde::{Deserialize, Serialize};

use crate::protocol::options::TWO_PHASE_RULES;
use crate::protocol::{BreakRules, Presumption, ResourceOptions, Rule, TwoPhaseOptions};

added_rules! {
    /// A participant accepts a decision that contradicts its heuristic decision, and does not report the damage (violates X/Open
    /// XA 1991 §2.3.3).
    hide_heuristic_damage => HideHeuristicDamage,
}

pub(super) const RULES: &[RuleName] =
    &joined::<{ TWO_PHASE_RULES.len() + AddedRule::NAMES.len() }>(TWO_PHASE_RULES, AddedRule::NAMES);

/// The options of a [`Server`](super::Server). They dereference to [`TwoPhaseOptions`].
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(from = "Saved", into = "Saved")]
pub struct Options {
    base: TwoPhaseOptions,
    added_rules: RuleSet,
}

impl Options {
    pub(crate) fn broken_rules(&self) -> RuleSet {
        RuleSet(self.base.break_rules.rule_set().0 | self.added_rules.0)
    }

    pub(super) fn break_rule(&mut self, index: u8) {
        let rule = 1_u64.checked_shl(index.into()).unwrap_or(0);
        (self.base.break_rules, self.added_rules) = AllRules(RuleSet(self.broken_rules().0 | rule)).split();
    }
}

impl From<TwoPhaseOptions> for Options {
    fn from(base: TwoPhaseOptions) -> Options {
        Options { base, added_rules: RuleSet::default() }
    }
}

impl Deref for Options {
    type Target = TwoPhaseOptions;

    fn deref(&self) -> &TwoPhaseOptions {
        &self.base
    }
}

impl DerefMut for Options {
    fn deref_mut(&mut self) -> &mut TwoPhaseOptions {
        &mut self.base
    }
}

/// The options as files and links hold them. The order of the fields is part of a link's checksum.
#[derive(Serialize, Deserialize)]
#[serde(rename = "TwoPhaseOptions", default, deny_unknown_fields, expecting = "struct TwoPhaseOptions")]
struct Saved {
    presumption: Presumption,
    read_only_vote: bool,
    one_phase: bool,
    cooperative_termination: bool,
    vote_timeout_us: u64,
    decision_timeout_us: u64,
    resources: ResourceOptions,
    break_rules: AllRules,
}

impl Default for Saved {
    fn default() -> Saved {
        Options::default().into()
    }
}

impl From<Options> for Saved {
    fn from(options: Options) -> Saved {
        Saved {
            presumption: options.presumption,
            read_only_vote: options.read_only_vote,
            one_phase: options.one_phase,
            cooperative_termination: options.cooperative_termination,
            vote_timeout_us: options.vote_timeout_us,
            decision_timeout_us: options.decision_timeout_us,
            break_rules: AllRules(options.broken_rules()),
            resources: options.base.resources,
        }
    }
}

impl From<Saved> for Options {
    fn from(saved: Saved) -> Options {
        let (break_rules, added_rules) = saved.break_rules.split();
        let base = TwoPhaseOptions {
            presumption: saved.presumption,
            read_only_vote: saved.read_only_vote,
            one_phase: saved.one_phase,
            cooperative_termination: saved.cooperative_termination,
            vote_timeout_us: saved.vote_timeout_us,
            decision_timeout_us: saved.decision_timeout_us,
            resources: saved.resources,
            break_rules,
        };
        Options { base, added_rules }
    }
}

#[cfg(feature = "schema")]
impl schemars::JsonSchema for Options {
    fn schema_name() -> std::borrow::Cow<'static, str> {
        TwoPhaseOptions::schema_name()
    }

    fn json_schema(generator: &mut schemars::SchemaGenerator) -> schemars::Schema {
        let mut schema = TwoPhaseOptions::json_schema(generator);
        let all_rules = AllRules::json_schema(generator);
        if let Some(rules) = schema.pointer_mut("/properties/break_rules").and_then(|it| it.as_object_mut()) {
            rules.extend(
                all_rules.as_object().into_iter().flatten().map(|(key, it)| (key.clone(), it.clone())),
            );
        }
        schema
    }
}
