//! Stories and verdicts for scripts and for the widget. `src/web/embed/lamplight.d.ts` describes their JSON.

use serde::Serialize;

use super::host::Host;
use super::plain::{Why, json};
use crate::scene::draw::svg::Theme;
use crate::scene::export::story_mermaid;
use crate::scene::story::{self, Layout, Story, StoryRequest};
use crate::scene::verdict::{CheckedRule, Hazard, Verdict, VerdictKind};
use crate::scene::{Lang, Workbench};

#[derive(Serialize)]
struct VerdictJson<'a> {
    kind: &'static str,
    rule: Option<CheckedRule>,
    step: u32,
    property: &'a str,
    explanation: &'a str,
    evidence: Option<&'a str>,
    is_harm: bool,
    related_steps: &'a [u32],
}

#[derive(Serialize)]
struct ReviewJson<'a> {
    verdicts: Vec<VerdictJson<'a>>,
    undecided: &'a [String],
    hazards: &'a [Hazard],
}

#[derive(Serialize)]
struct DrawnStory {
    story: Story,
    layout: Layout,
}

fn verdict_json(verdict: &Verdict) -> VerdictJson<'_> {
    VerdictJson {
        kind: match verdict.kind {
            VerdictKind::Durability => "durability",
            VerdictKind::History => "history",
            VerdictKind::Liveness => "liveness",
            _ => "invariant",
        },
        rule: verdict.rule,
        step: verdict.step,
        property: &verdict.property,
        explanation: &verdict.explanation,
        evidence: verdict.evidence.as_deref(),
        is_harm: verdict.is_harm,
        related_steps: &verdict.related_steps,
    }
}

/// See [`super::Remote::checker_failure`]. A longer run would take too long to open; the Properties tab checks it.
pub(super) fn checker_failure(bench: &dyn Workbench, lang: Lang) -> Option<String> {
    const STEPS_MAX: u32 = 50_000;
    let step =
        Some(bench.cursor()).filter(|step| (u32::from(bench.nodes()) + 1..=STEPS_MAX).contains(step))?;
    let first_here = bench.review(step, lang).verdicts.into_iter().find(|verdict| verdict.step == step)?;
    (first_here.kind != VerdictKind::Invariant).then_some(first_here.property)
}

/// A story and its display lists for a diagram of this width, as JSON. It is `null` if there is no story.
pub(super) fn drawn(
    bench: &mut dyn Workbench,
    request: StoryRequest,
    width: f64,
    lang: Lang,
) -> Result<String, Why> {
    let draw = |story| DrawnStory { layout: story::layout(&story, width, lang), story };
    json(&bench.story(request, lang).map(draw))
}

impl Host {
    /// The story of a step or of the run's failure as `json`, `svg` or `mermaid`. `None` if there is no story.
    ///
    /// # Errors
    /// If no run is open, or the format is unknown.
    pub fn story_text(
        &mut self,
        format: &str,
        step: Option<u32>,
        shows_all: bool,
        lang: Lang,
    ) -> Result<Option<String>, Why> {
        let bench = self.player().map_err(|wrong| wrong.to_string())?.bench_mut();
        let story = bench.story(StoryRequest { step, shows_all }, lang);
        match format {
            "json" => story.as_ref().map(json).transpose(),
            "svg" => Ok(story.map(|story| story::svg(&story, Theme::Light, lang))),
            "mermaid" => Ok(story.map(|story| story_mermaid(&story, lang))),
            _ => Err(format!("Unknown format {format:?}. Use json, svg or mermaid.")),
        }
    }

    /// What all checkers say about the run up to the cursor, as JSON.
    ///
    /// # Errors
    /// If no run is open.
    pub fn verdicts_json(&mut self, lang: Lang) -> Result<String, Why> {
        let bench = self.player().map_err(|wrong| wrong.to_string())?.bench();
        let review = bench.review(bench.cursor(), lang);
        let verdicts = review.verdicts.iter().map(verdict_json).collect();
        json(&ReviewJson { verdicts, undecided: &review.undecided, hazards: &review.hazards })
    }
}
