//! The vertical scale of a chart, which two stages share when they are compared.

use serde::{Deserialize, Serialize};

/// The range of one chart's own values and thresholds.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Scale {
    /// The chart's title, which pairs it with a chart of the other stage.
    pub title: String,
    /// The lowest value, or 0.
    pub lowest: i64,
    /// The highest value, or 1.
    pub highest: i64,
}

impl Scale {
    /// The lowest and the highest value of this chart and of those with its title.
    pub(crate) fn range_with(&self, others: &[Scale]) -> (i64, i64) {
        let peers = others.iter().filter(|other| other.title == self.title);
        peers.fold((self.lowest, self.highest), |(low, high), peer| {
            (low.min(peer.lowest), high.max(peer.highest))
        })
    }
}
