//! Parameters that a reader changes while a run plays, as plain data. `Portray::sliders` returns them.

use std::ops::RangeInclusive;

use serde::{Deserialize, Serialize};

use crate::protocol::NodeId;

/// A numeric parameter. Moving it sends the operation `VERB VALUE` to each of its nodes, so links keep the change.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Slider {
    /// Its label.
    pub label: String,
    /// The unit that follows the value: `/s`, `ms`, `%`.
    pub unit: String,
    /// The first word of the operation, as `Portray::parse_operation` reads it.
    pub verb: String,
    /// The running nodes that receive the operation. Without any, the slider is disabled.
    pub nodes: Vec<NodeId>,
    /// The smallest value.
    pub min: u32,
    /// The largest value.
    pub max: u32,
    /// The distance between two positions.
    pub step: u32,
    /// The value at the cursor.
    pub value: u32,
}

impl Slider {
    /// A slider with a step of 1 and no unit.
    pub fn new(
        label: &str,
        verb: &str,
        nodes: Vec<NodeId>,
        range: RangeInclusive<u32>,
        value: u32,
    ) -> Slider {
        let (min, max) = range.into_inner();
        Slider {
            label: label.to_owned(),
            unit: String::new(),
            verb: verb.to_owned(),
            nodes,
            min,
            max,
            step: 1,
            value,
        }
    }

    /// The same slider with this step and unit.
    pub fn in_steps_of(self, step: u32, unit: &str) -> Slider {
        Slider { step: step.max(1), unit: unit.to_owned(), ..self }
    }
}
