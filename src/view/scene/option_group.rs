//! Headings in the setup dialog and in the list of breakable rules.

use serde::{Deserialize, Serialize};

use crate::setting_value::SettingValue;
use crate::{Lang, word};

/// What a protocol says about its options besides their labels.
#[derive(Default)]
pub struct SetupForm {
    /// The options that a scenario file leaves out while they have these defaults. The setup dialog offers them too.
    pub omitted: Vec<(&'static str, SettingValue)>,
    /// Headings for a long setup dialog. Options that are in no group come first.
    pub option_groups: Vec<OptionGroup>,
    /// The breakable rules by topic, for a long list. Rules that are in no group come first.
    pub rule_groups: Vec<OptionGroup>,
}

impl SetupForm {
    /// A form that first shows only these options and rules, each in a space-separated list.
    pub fn with_basics(options: &str, rules: &str, lang: Lang) -> SetupForm {
        let basic =
            |heading, fields| vec![OptionGroup { is_basic: true, ..OptionGroup::new(heading, fields) }];
        SetupForm {
            omitted: Vec::new(),
            option_groups: basic("", options),
            rule_groups: basic(word!(lang, "Main rules", "主要规则"), rules),
        }
    }
}

/// Options, or the switches of `break_rules`, that a dialog shows under one heading.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct OptionGroup {
    /// The heading.
    pub heading: String,
    /// The field names, in display order.
    pub fields: Vec<String>,
    /// Whether it is the handful that a class needs. A dialog then folds all else away.
    pub is_basic: bool,
}

impl OptionGroup {
    /// A group of the fields in a space-separated list.
    pub fn new(heading: &str, fields: &str) -> OptionGroup {
        OptionGroup {
            heading: heading.to_owned(),
            fields: fields.split_whitespace().map(str::to_owned).collect(),
            is_basic: false,
        }
    }
}
