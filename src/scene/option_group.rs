//! Headings in the setup dialog and in the list of breakable rules.

use serde::{Deserialize, Serialize};

/// Options, or the switches of `break_rules`, that a dialog shows under one heading.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct OptionGroup {
    /// The heading.
    pub heading: String,
    /// The field names, in display order.
    pub fields: Vec<String>,
}

impl OptionGroup {
    /// A group of the fields in a space-separated list.
    pub fn new(heading: &str, fields: &str) -> OptionGroup {
        OptionGroup {
            heading: heading.to_owned(),
            fields: fields.split_whitespace().map(str::to_owned).collect(),
        }
    }
}
