//! Gives a story what only an open run knows: its script's failed expectation, and its scenario's point.

use crate::model::Tone;
use crate::open_run::OpenRun;
use crate::scenario::Scenario;
use crate::sim::Recording;
use crate::story::{self, Setback, Story, StoryRequest};
use crate::workbench::Layouts;
use crate::{Lang, Portray, Workbench, say};

impl<P: Portray> OpenRun<P> {
    pub(crate) fn tell_story(&self, request: StoryRequest, lang: Lang) -> Option<Story> {
        // An intervention before the script's end opens another branch, about which the script says nothing.
        let unmet =
            self.unmet.as_ref().filter(|it| it.step > 0 && self.history.current() == 0).map(|it| Setback {
                step: it.step,
                headline: say!(lang, "“expect {}” fails.", "“expect {}”未通过。", it.text),
                detail: it.message.clone(),
            });
        let scenario = self.to_scenario();
        let at_point = |recording: &Recording<P>| bad_outcome(&scenario, recording, lang);
        story::tell(&scenario, self.history.recording()?, request, unmet, &at_point, &self.names(lang))
    }
}

/// The headline at a built-in scenario's point, if the picture shows harm there.
fn bad_outcome<P: Portray>(scenario: &Scenario<P>, recording: &Recording<P>, lang: Lang) -> Option<Setback> {
    let mut run = OpenRun::new(scenario, recording.fork(recording.steps()));
    let (_, point) = P::POINTS.iter().find(|(name, _)| *name == run.scenario())?;
    let point = run.condition(point).ok()?;
    let step = run.until(&point, 1, recording.steps().saturating_sub(1))?;
    run.seek(step);
    let frame = run.frame_for(Layouts::Picture, lang);
    let headline = frame.annotations.picture.as_ref()?.headline.clone().filter(|it| it.tone == Tone::Bad)?;
    Some(Setback { step, headline: headline.label.text, detail: headline.detail })
}
