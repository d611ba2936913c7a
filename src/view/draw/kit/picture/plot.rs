//! A large chart with labeled line ends.

use super::Label;
use crate::kit::chart::Chart;
use crate::model::Tone;

/// It is 150 to 260 px high. Each line ends in its series' label and last value, and each shaded period is labeled with
/// its text where there is room.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Plot {
    /// The chart's own title and threshold are not used.
    pub chart: Chart,
    pub title: Label,
    /// The unit and the averaging window, such as `per second, over 2 s`. Shown after the title if there is room.
    pub subtitle: Label,
    /// Follows each last value, such as ` ms` or `%`.
    pub unit: String,
    pub thresholds: Vec<Threshold>,
}

impl Plot {
    pub fn new(chart: Chart) -> Plot {
        let (title, subtitle) = (chart.title.as_str().into(), Label::default());
        Plot { chart, title, subtitle, unit: String::new(), thresholds: Vec::new() }
    }
}

/// A horizontal line. The layout appends its value to its label.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Threshold {
    pub value: i64,
    pub label: String,
    pub tone: Tone,
}
