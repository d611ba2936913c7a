//! Settings and bugs, and their values in one run.

use std::marker::PhantomData;
use std::ops::RangeInclusive;

use lamplight_protocol::{RuleName, RuleSet};
use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::{Map, Value};

use crate::Protocol;
use crate::debug_text::{NAME_CHARS_MAX, clipped};
use crate::reflect::nth;

/// The option that lists the broken rules, in every protocol.
pub(crate) const BREAK_RULES: &str = "break_rules";
const BUGS_MAX: usize = 64;

/// A bug that can be switched on, to show why a rule is needed and to test the properties. The workbench and scripts
/// call this breaking a rule.
#[derive(Clone, Copy, Debug)]
pub struct Bug {
    pub(crate) name: &'static str,
    description: &'static str,
}

impl Bug {
    /// `name` is in snake case, and `description` is a sentence.
    pub const fn new(name: &'static str, description: &'static str) -> Bug {
        Bug { name, description }
    }
}

/// A number that is the same for all nodes of a run. Random checks use its default.
#[derive(Clone, Debug)]
pub struct Setting {
    pub(crate) name: &'static str,
    pub(crate) default: u64,
    pub(crate) range: RangeInclusive<u64>,
}

impl Setting {
    /// `name` is in snake case.
    pub const fn new(name: &'static str, default: u64, range: RangeInclusive<u64>) -> Setting {
        Setting { name, default, range }
    }
}

#[expect(clippy::indexing_slicing, reason = "evaluated at compile time")]
const fn rule_names(bugs: &[Bug]) -> [RuleName; BUGS_MAX] {
    assert!(bugs.len() <= BUGS_MAX, "a protocol has at most 64 bugs");
    let mut rules = [RuleName { index: 0, name: "", meaning: "" }; BUGS_MAX];
    let mut index = 0;
    while let Some(bug) = nth(bugs, index) {
        rules[index] = RuleName { index: index as u8, name: bug.name, meaning: bug.description };
        index += 1;
    }
    rules
}

#[derive(Clone, PartialEq, Debug)]
pub struct Options<P> {
    /// In the order of [`Protocol::SETTINGS`].
    pub(crate) values: Vec<u64>,
    pub(crate) bugs: RuleSet,
    protocol: PhantomData<fn() -> P>,
}

impl<P: Protocol> Options<P> {
    const PADDED_RULES: &[RuleName] = &rule_names(P::BUGS);
    pub(crate) const RULES: &[RuleName] = Self::PADDED_RULES.split_at(P::BUGS.len()).0;

    pub(crate) fn bug_index(name: &str) -> Result<u8, String> {
        position("bug", name, P::BUGS.iter().map(|bug| bug.name)).map(|index| index as u8)
    }

    pub(crate) fn setting_index(name: &str) -> Result<usize, String> {
        position("setting", name, P::SETTINGS.iter().map(|setting| setting.name))
    }

    fn set(&mut self, name: &str, value: &Value) -> Result<(), String> {
        if name == BREAK_RULES {
            for (bug, is_on) in value.as_object().ok_or("break_rules must be an object")? {
                let index = Self::bug_index(bug)?;
                if is_on.as_bool().ok_or_else(|| format!("{bug} must be true or false"))? {
                    self.bugs.insert(index);
                }
            }
        } else if let Some(slot) = self.values.get_mut(Self::setting_index(name)?) {
            *slot = value.as_u64().ok_or_else(|| format!("{name} must be a non-negative integer"))?;
        }
        Ok(())
    }
}

fn position(
    kind: &str,
    name: &str,
    known: impl Iterator<Item = &'static str> + Clone,
) -> Result<usize, String> {
    known.clone().position(|known| known == name).ok_or_else(|| {
        let (name, known) = (clipped(name, NAME_CHARS_MAX), Vec::from_iter(known).join("`, `"));
        // With serde's wording, errors in files and scripts suggest the nearest name.
        match known.is_empty() {
            true => format!("unknown {kind} `{name}`"),
            false => format!("unknown {kind} `{name}`, expected one of `{known}`"),
        }
    })
}

impl<P: Protocol> Default for Options<P> {
    fn default() -> Self {
        let values = P::SETTINGS.iter().map(|setting| setting.default).collect();
        Options { values, bugs: RuleSet::default(), protocol: PhantomData }
    }
}

impl<P: Protocol> Serialize for Options<P> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let bugs = self.bugs.iter().filter_map(|index| Some((P::BUGS.get(usize::from(index))?.name, true)));
        let settings = P::SETTINGS.iter().zip(&self.values).map(|(it, value)| (it.name, Value::from(*value)));
        serializer.collect_map(settings.chain([(BREAK_RULES, Value::from_iter(bugs))]))
    }
}

impl<'de, P: Protocol> Deserialize<'de> for Options<P> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let mut options = Options::default();
        for (name, value) in Map::deserialize(deserializer)? {
            options.set(&name, &value).map_err(D::Error::custom)?;
        }
        Ok(options)
    }
}
