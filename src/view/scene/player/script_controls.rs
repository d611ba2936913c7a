//! A script's controls: the reader changes one, the script runs again, and the figure shows the outcome.

use std::ops::RangeInclusive;

use lamplight_scenario::script::{Control, ControlKind, ControlValue, Guide, Mood};
use serde::Serialize;

use super::script::Script;
use super::{Change, Command, Place, Player, ScriptSource, Shown};
use crate::commentary::Span;
use crate::playback::Tour;
use crate::playback::tour::spans;
use crate::viewpoint::Evidence;
use crate::{Lang, say};

/// The most seeds of one request, so that the figure's other requests do not wait long.
const BATCH_MAX: usize = 50;

/// `src/web/embed/script-controls.ts` shows it.
#[derive(Serialize)]
pub struct ControlsView {
    controls: Vec<ControlView>,
    outcomes: Vec<OutcomeView>,
    /// The position of the outcome whose stop the picture shows.
    shown: Option<usize>,
    histogram: Option<HistogramView>,
    /// Set if the script is a game that the reader has yet to decide.
    decision: Option<DecisionView>,
}

#[derive(Serialize)]
struct DecisionView {
    question: String,
    choices: Vec<ChoiceView>,
    /// What the runs have in common, if there are two.
    likeness: Option<String>,
    runs: Vec<String>,
}

#[derive(Serialize)]
struct ChoiceView {
    label: String,
    explanation: Vec<Span>,
}

/// One of a game's runs, after a choice or before any.
#[derive(Serialize)]
pub struct GameRun {
    script: String,
    /// `None` before a choice.
    mood: Option<Mood>,
}

#[derive(Serialize)]
struct ControlView {
    kind: ControlKind,
    label: String,
    options: Vec<String>,
    value: ControlValue,
}

#[derive(Serialize)]
struct OutcomeView {
    label: String,
    mood: Mood,
    /// It only reserves room. The stop's own caption has the facts that it quotes.
    caption: String,
}

#[derive(Serialize)]
struct HistogramView {
    seeds: u64,
    title: String,
}

impl Player {
    /// `None` if the script has neither controls nor outcomes.
    pub fn controls_view(&self, lang: Lang) -> Option<ControlsView> {
        let tour = self.tour.as_ref()?;
        let Guide { controls, outcomes, .. } = tour.guide();
        let decision = self.game_control(ControlKind::Decision).filter(|control| control.is_undecided());
        let is_game = self.game_control(ControlKind::Decision).is_some();
        let controls = Vec::from_iter(controls.iter().filter(|_| !is_game).map(|control| ControlView {
            kind: control.kind,
            label: control.label.get(lang).to_owned(),
            options: control.options.iter().map(|option| option.label.get(lang).to_owned()).collect(),
            value: control.value.clone(),
        }));
        let all = Vec::from_iter(outcomes.all.iter().map(|outcome| OutcomeView {
            label: outcome.label.get(lang).to_owned(),
            mood: outcome.mood,
            caption: outcomes.caption(outcome, lang).unwrap_or_default().to_string(),
        }));
        let histogram = outcomes.histogram.as_ref().filter(|_| !all.is_empty());
        let is_shown = matches!(self.shown, Shown::Script(_)) && tour.is_at_end();
        (!controls.is_empty() || !all.is_empty() || is_game).then(|| ControlsView {
            decision: decision.map(|control| self.decision_view(control, lang)),
            controls,
            outcomes: all,
            shown: outcomes.reached.filter(|_| is_shown),
            histogram: histogram
                .map(|it| HistogramView { seeds: it.seeds, title: it.title.get(lang).to_owned() }),
        })
    }

    /// Runs the script with another value of a control. A slider and switches show the outcome at once, so that the reader
    /// can compare several. The other controls play the way there.
    ///
    /// # Errors
    /// A sentence, if the script does not work with this value. Nothing has changed then.
    pub fn set_control(
        &mut self,
        position: usize,
        value: &ControlValue,
        lang: Lang,
    ) -> Result<Change, String> {
        let control = self.script_tour().and_then(|tour| tour.guide().controls.get(position));
        let Some((control, source)) = control.zip(self.script_source()) else { return Ok(Change::default()) };
        if !control.accepts(value) {
            return Err(match control.kind {
                ControlKind::Number => say!(lang, "Type a whole number.", "请输入一个整数。"),
                _ => say!(lang, "Type one short word, without quotes.", "请输入一个不带引号的短词。"),
            });
        }
        let plays = !matches!(control.kind, ControlKind::Slider | ControlKind::Switches);
        let source = ScriptSource { text: control.script_with(&source.text, value).into(), ..source.clone() };
        self.run_again(source, plays, lang).map_err(|problem| match value {
            ControlValue::Text(text) => {
                say!(lang, "This example does not work with “{text}”.", "这个例子不能使用“{text}”。")
            }
            ControlValue::Options(_) => problem,
        })
    }

    /// Plays the script under another seed.
    ///
    /// # Errors
    /// A sentence, if the script does not work with this seed. Nothing has changed then.
    pub fn play_seed(&mut self, seed: u64, lang: Lang) -> Result<Change, String> {
        let Some(source) = self.script_source() else { return Ok(Change::default()) };
        self.run_again(ScriptSource { seed: Some(seed), ..source.clone() }, true, lang)
    }

    /// The position of the script's outcome under each of these seeds. `None` if it fails there.
    pub fn outcomes(&self, seeds: RangeInclusive<u64>) -> Vec<Option<usize>> {
        let outcome = |seed| {
            let source = ScriptSource { seed: Some(seed), ..self.script_source()?.clone() };
            source.run(Lang::En).passed().ok()?.tour?.guide().outcomes.reached
        };
        seeds.take(BATCH_MAX).map(outcome).collect()
    }

    /// A game's runs after a choice, or else up to its decision.
    ///
    /// # Errors
    /// A sentence, if one of them fails.
    pub fn game_runs(&self, choice: Option<usize>, lang: Lang) -> Result<Vec<GameRun>, String> {
        let Some((decision, source)) = self.game_control(ControlKind::Decision).zip(self.script_source())
        else {
            return Ok(Vec::new());
        };
        let decided =
            decision.script_with(&source.text, &ControlValue::Options(choice.into_iter().collect()));
        let runs = self.game_control(ControlKind::Runs);
        let run = |position| {
            let value = ControlValue::Options(vec![position]);
            let script = runs.map_or_else(|| decided.clone(), |runs| runs.script_with(&decided, &value));
            let report = ScriptSource { text: script.as_str().into(), ..source.clone() }.run(lang);
            let name = || runs?.options.get(position).map(|run| format!(" ({})", run.label.get(lang)));
            let outcomes =
                report.passed().map_err(|problem| problem + &name().unwrap_or_default())?.guide.outcomes;
            Ok(GameRun { script, mood: outcomes.reached.and_then(|at| Some(outcomes.all.get(at)?.mood)) })
        };
        (0..runs.map_or(1, |runs| runs.options.len())).map(run).collect()
    }

    /// What the node of a game knows at its decision, and what has happened up to the cursor.
    pub fn evidence(&self, lang: Lang) -> Option<Evidence> {
        let (node, decision) = self.script_tour()?.guide().decider?;
        self.bench.viewpoints()?.evidence(node, decision, lang)
    }

    fn game_control(&self, kind: ControlKind) -> Option<&Control> {
        self.script_tour()?.guide().controls.iter().find(|control| control.kind == kind)
    }

    fn decision_view(&self, decision: &Control, lang: Lang) -> DecisionView {
        let runs = self.game_control(ControlKind::Runs);
        let choices = decision.options.iter().map(|option| ChoiceView {
            label: option.label.get(lang).to_owned(),
            explanation: option.explanation.as_ref().map(|it| spans(it.get(lang))).unwrap_or_default(),
        });
        DecisionView {
            question: decision.label.get(lang).to_owned(),
            choices: choices.collect(),
            likeness: runs.map(|runs| runs.label.get(lang).to_owned()),
            runs: runs
                .iter()
                .flat_map(|runs| &runs.options)
                .map(|run| run.label.get(lang).to_owned())
                .collect(),
        }
    }

    fn run_again(&mut self, source: ScriptSource, plays: bool, lang: Lang) -> Result<Change, String> {
        let (report, slots) = (source.run(lang).passed()?, source.slots.clone());
        // A histogram is the outcome of a setting, and one run's would only distract from it.
        let ends = report.tour.as_ref().filter(|tour| plays || tour.guide().outcomes.histogram.is_none());
        let last = ends.map_or(0, Tour::last);
        let plays = plays && self.glides;
        self.script = Some(Script::new(source, report));
        let place = Place { slots, ..Place::at_stop(if plays { 0 } else { last }) };
        let mut change = self.open_place(place).unwrap_or_default();
        self.tour.iter_mut().for_each(|tour| tour.is_figure = self.figure.is_some());
        change.merge(plays.then(|| self.apply_to_tour(&Command::Play)).flatten().unwrap_or_default());
        Ok(change)
    }
}
