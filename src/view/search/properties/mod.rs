//! The status of each property at one step of a run, and the clients' history up to there (`docs/reference/PROPERTIES.md`).

mod history;
mod observer;
mod status;

use lamplight_scenario::attachment::Attachment;
use serde::Serialize;

use self::observer::Observer;
use crate::check::Checkable;
use crate::check::evidence::in_language;
use crate::lang::Lang;
use crate::scene::Portray;
use crate::scene::load::load;
use crate::scene::names::{MachineName, naming};
use crate::sim::Recording;

/// The most steps that are checked.
const STEPS_MAX: u32 = 200_000;
/// The most client operations that are checked. Several history checkers compare all pairs.
const OPERATIONS_MAX: usize = 5_000;

/// A step, counted from 1, and its time.
#[derive(Clone, Copy, Serialize)]
struct Moment {
    step: u32,
    time_us: u64,
}

/// `Properties` in `api/properties.d.ts`.
#[derive(Serialize)]
pub(crate) struct Properties {
    checked: Moment,
    note: Option<String>,
    properties: Vec<status::PropertyReport>,
    history: history::ClientHistory,
}

/// A run that is checked at any step. Moving forward continues from the previous step.
pub(crate) struct CheckedRun<P: Checkable> {
    saved_cursor: u32,
    recording: Recording<P>,
    observer: Observer<P>,
    given: Vec<MachineName>,
}

impl<P: Checkable + Portray> CheckedRun<P> {
    pub(crate) fn open(source: &str, lang: Lang) -> Result<Self, String> {
        let (scenario, recording) = load::<P>(source).map_err(|cause| cause.text(lang))?;
        let given = Attachment::names_in(source, &naming::<P>(scenario.setup.nodes, &scenario.setup.options));
        let observer = Observer::new(&recording, lang);
        Ok(CheckedRun { saved_cursor: scenario.cursor, observer, recording, given })
    }

    pub(crate) fn at(&mut self, cursor: Option<u32>, lang: Lang) -> Properties {
        let wanted = cursor.unwrap_or(self.saved_cursor);
        let end = wanted.min(STEPS_MAX);
        // At a limit of the simulator, the report covers the steps that there are.
        let _ = self.recording.record_until(u64::MAX, end.saturating_sub(self.recording.steps()));
        if self.observer.steps() > end || self.observer.lang() != lang {
            self.observer = Observer::new(&self.recording, lang);
        }
        in_language(lang, || self.observer.advance(&self.recording, end));
        let is_cut_short = wanted > self.observer.steps() && self.observer.is_at_limit();
        let findings =
            in_language(lang, || self.observer.findings(&self.recording, &self.given, is_cut_short));
        let moment = |step| Moment { step, time_us: self.recording.time_at(step) };
        Properties {
            checked: moment(findings.steps),
            note: status::note(&findings, lang),
            properties: status::reports(&findings, lang),
            history: history::excerpt(&findings, &moment, lang),
        }
    }
}
