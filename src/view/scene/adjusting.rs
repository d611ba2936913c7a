//! The settings that a reader changes in a picture. A preview changes only the picture, and a final value may start a new run.

use crate::control::{Adjustment, Value};
use crate::names::Names;
use crate::protocol::Participant;
use crate::scenario::Scenario;
use crate::sim::{Cluster, ClusterSetup, Recording};
use crate::sorted::SortedMap;
use crate::{Lang, Portray, say};

/// A new run is recorded this far at a time until it has settled, and no further than this.
const STRIDE_US: u64 = 20_000;
const SETTLING_US_MAX: u64 = 30_000_000;
const SETTLING_STEPS_MAX: u32 = 100_000;
/// Bounds what a host can make the engine keep.
const PREVIEWS_MAX: usize = 8;
const TEXT_BYTES_MAX: usize = 100_000;

/// The setup of a new run, or `None` if the setting belongs only to the picture. The error is a sentence.
pub type Restated<P> = Result<Option<ClusterSetup<P>>, String>;

/// It also gets each node's process. For a crashed node, that is the one that would start from its disk.
type Restate<P> = fn(&Cluster<P>, &[Option<P>], &Adjustment, &Previews, Lang) -> Restated<P>;

/// It gets the options of the old run, and the setup of the new one.
type Compare<P> =
    fn(&<P as Participant>::Options, &ClusterSetup<P>, &Adjustment, &dyn Names) -> Option<String>;

/// How a protocol's picture is adjusted.
pub struct Adjuster<P: Portray> {
    /// A setup with the new value, whose timed actions lead to a state like this cluster's.
    pub restate: Restate<P>,
    /// Whether those actions have had their effect.
    pub is_settled: fn(&Cluster<P>) -> bool,
    /// The caption after an adjustment.
    pub explain: fn(&Adjustment, &dyn Names) -> Option<String>,
    /// A caption in its place, which says what a new run has changed.
    pub compare: Compare<P>,
}

/// The values that a picture shows, and the run does not have.
#[derive(Clone, Default, Debug)]
pub struct Previews {
    values: SortedMap<String, Value>,
    /// The latest adjustment, and the cursor position at which its caption holds.
    latest: Option<(u32, Adjustment)>,
    /// What that adjustment has changed.
    comparison: Option<(Lang, String)>,
}

impl Previews {
    /// What the reader has typed, dragged or chosen for a setting.
    pub fn get(&self, setting: &str) -> Option<&Value> {
        self.values.get(setting)
    }

    pub(crate) fn set(&mut self, adjustment: Adjustment, cursor: u32) {
        let is_known = self.values.contains_key(&adjustment.setting);
        let is_short = !matches!(&adjustment.value, Value::Text(text) if text.len() > TEXT_BYTES_MAX);
        if is_short && (is_known || self.values.len() < PREVIEWS_MAX) {
            self.values.insert(adjustment.setting.clone(), adjustment.value.clone());
            (self.latest, self.comparison) = (Some((cursor, adjustment)), None);
        }
    }

    /// A slider returns to the run's own value. A text stays, so that the reader can correct it.
    pub(crate) fn refuse(&mut self, adjustment: &Adjustment) {
        if matches!(adjustment.value, Value::Number(_)) {
            self.values.remove(&adjustment.setting);
        }
    }

    /// Those of a new run, which has the adjusted value itself.
    pub(crate) fn after(
        &self,
        adjustment: Adjustment,
        cursor: u32,
        comparison: Option<(Lang, String)>,
    ) -> Previews {
        let mut previews = self.clone();
        previews.forget_text();
        previews.values.remove(&adjustment.setting);
        Previews { latest: Some((cursor, adjustment)), comparison, ..previews }
    }

    /// The picture follows the run again, instead of what was typed.
    pub(crate) fn forget_text(&mut self) {
        self.values.retain(|_, value| !matches!(value, Value::Text(_)));
        self.latest = None;
    }

    pub(crate) fn comparison(&self, lang: Lang) -> Option<String> {
        self.comparison.as_ref().filter(|(known, _)| *known == lang).map(|(_, text)| text.clone())
    }

    pub(crate) fn latest_at(&self, cursor: u32) -> Option<&Adjustment> {
        self.latest.as_ref().filter(|(at, _)| *at == cursor).map(|(_, adjustment)| adjustment)
    }
}

/// Records a new run until it has settled.
pub(crate) fn settle<P: Portray>(
    scenario: &Scenario<P>,
    is_settled: fn(&Cluster<P>) -> bool,
    lang: Lang,
) -> Result<Recording<P>, String> {
    let impossible = || say!(lang, "This cluster cannot run with that value.", "该集群无法使用这个值运行。");
    scenario.setup.check().map_err(|_| impossible())?;
    let mut recording = scenario.record().map_err(|_| impossible())?;
    for until_us in (STRIDE_US..=SETTLING_US_MAX).step_by(STRIDE_US as usize) {
        let left = SETTLING_STEPS_MAX.saturating_sub(recording.steps());
        if recording.record_until(until_us, left).is_err() || left == 0 || is_settled(recording.head()) {
            break;
        }
    }
    Ok(recording)
}
