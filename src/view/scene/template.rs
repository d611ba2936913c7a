//! A saved run under other seeds.

use serde::{Deserialize, Serialize};

use crate::lang::Lang;
use crate::say;

/// A saved run as a scenario for any seed. Its interventions have become timed actions.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Template {
    /// The scenario file.
    pub file: String,
    /// The number of interventions on single messages or timers, which another seed does not have.
    pub omitted: usize,
}

impl Template {
    /// A sentence about the omitted interventions, if there are any.
    pub fn warning(&self, lang: Lang) -> Option<String> {
        let count = self.omitted;
        (count > 0).then(|| {
            say!(
                lang,
                "Interventions on single messages and timers belong to one seed, so they are left out ({count} in all). A script runs whole under every seed.",
                "针对单条消息或单个定时器的干预只适用于特定的种子，因此不包含它们（共 {count} 个）。脚本则会在每个种子下完整运行。"
            )
        })
    }
}
