//! The script behind a tour, and the reader's values for its slots.

use std::rc::Rc;

use lamplight_scenario::overrides::Override;
use lamplight_scenario::plan::Edition;
use lamplight_scenario::script::{Slot, Variation};

use super::{Action, Motion, Place, Player, SavedRun, Shown};
use crate::playback::Tour;
use crate::registry::{self, Protocol};
use crate::script::{Guide, Report};
use crate::{Lang, Workbench, source};

/// Everything that running a script again takes.
#[derive(Clone)]
pub struct ScriptSource {
    pub protocols: &'static [Protocol],
    pub text: Rc<str>,
    /// Replaces the script's own seed.
    pub seed: Option<u64>,
    /// Settings that follow those of the script's header.
    pub settings: Vec<Override>,
    /// The reader's values.
    pub slots: Vec<Slot>,
    pub edition: Edition,
}

impl ScriptSource {
    pub fn new(protocols: &'static [Protocol], text: &str, seed: Option<u64>) -> ScriptSource {
        ScriptSource {
            protocols,
            text: text.into(),
            seed,
            settings: Vec::new(),
            slots: Vec::new(),
            edition: Edition::default(),
        }
    }

    /// The same script with these settings too. Each replaces an earlier one for its field.
    pub fn with_settings(mut self, changes: Vec<Override>) -> ScriptSource {
        self.settings.retain(|setting| changes.iter().all(|change| change.path != setting.path));
        self.settings.extend(changes);
        self
    }

    pub fn run(&self, lang: Lang) -> Report {
        let variation = Variation {
            seed: self.seed,
            changes: &self.settings,
            slots: &self.slots,
            edition: self.edition,
            ..Variation::default()
        };
        registry::run_script_with(self.protocols, &self.text, variation, lang)
    }
}

/// A script that has run. The player shows copies of its runs, so the reader can always return to them.
pub(super) struct Script {
    /// `None` if it is only played, and never run again.
    source: Option<ScriptSource>,
    /// The names of its first run.
    guide: Guide,
    runs: Vec<Box<dyn Workbench>>,
    tour: Option<Tour>,
    /// The cursor position after which a figure leaves the stops out.
    pub end: Option<u32>,
}

impl Script {
    pub(super) fn new(source: ScriptSource, report: Report) -> Script {
        let runs = report.run.into_iter().chain(report.later_runs).collect();
        Script { source: Some(source), guide: report.guide, runs, tour: report.tour, end: None }
    }

    /// `None` unless the story holds with these values: every claim is met, and the stops are the same.
    fn with_slots(&self, slots: Vec<Slot>) -> Option<Script> {
        let source = ScriptSource { slots, ..self.source.clone()? };
        let report = source.run(Lang::En).passed().ok()?;
        let stops = |tour: &Option<Tour>| tour.as_ref().map(|tour| tour.guide().stops.len());
        let has_same_stops = stops(&report.tour) == stops(&self.tour);
        has_same_stops.then(|| Script { end: self.end, ..Script::new(source, report) })
    }

    fn new_tour(&self) -> Option<Tour> {
        let tour = self.tour.as_ref()?;
        self.end.map_or_else(|| Some(tour.clone()), |end| tour.until(end))
    }

    pub(super) fn copy_of_run(&self, run: usize) -> Option<Box<dyn Workbench>> {
        self.runs.get(run)?.copy()
    }
}

impl Player {
    /// A player at the start of a script's first run. `None` if the script has none.
    pub fn of_script(source: ScriptSource, report: Report) -> Option<Player> {
        let script = Script::new(source, report);
        let mut bench = script.copy_of_run(0)?;
        // Like a built-in scenario, it begins when its nodes have started.
        bench.seek(bench.nodes().into());
        Some(Player { script: Some(script), shown: Shown::Script(0), ..Player::new(bench) })
    }

    /// A player at the first stop of a tour through these runs, or else at the cursor of the first.
    pub(crate) fn of_runs(runs: &[Box<dyn Workbench>], tour: Option<&Tour>) -> Option<Player> {
        let runs = runs.iter().filter_map(|run| run.copy()).collect();
        let script = Script { source: None, guide: Guide::default(), runs, tour: tour.cloned(), end: None };
        let mut player = Player::new(script.copy_of_run(0)?);
        player.script = Some(script);
        player.open_place(Place::at_stop(0));
        Some(player)
    }

    /// Keeps the script that a link carries. The link's run stays open.
    pub fn attach_script(&mut self, source: ScriptSource, report: Report) {
        self.script = Some(Script::new(source, report));
    }

    pub fn script_source(&self) -> Option<&ScriptSource> {
        self.script.as_ref()?.source.as_ref()
    }

    /// The stops of the whole script.
    pub fn script_tour(&self) -> Option<&Tour> {
        self.script.as_ref()?.tour.as_ref()
    }

    /// What an export shows: copies of the script's runs with its stops, or else of the run that is shown.
    pub fn runs(&self) -> (Vec<Box<dyn Workbench>>, Option<&Tour>) {
        match self.script.as_ref().filter(|script| script.tour.is_some() && self.shown != Shown::Own) {
            Some(script) => (script.runs.iter().filter_map(|run| run.copy()).collect(), script.tour.as_ref()),
            None => (self.bench.copy().into_iter().collect(), None),
        }
    }

    /// Takes up the script's tour, with the reader's values if the story holds with them. `None` if there is no tour.
    pub(super) fn enter_tour(&mut self, slots: Vec<Slot>) -> Option<()> {
        let script = self.script.as_mut()?;
        if script.source.as_ref().is_some_and(|source| source.slots != slots)
            && let Some(filled) = script.with_slots(slots)
        {
            *script = filled;
        }
        self.tour = Some(script.new_tour()?);
        self.undo.clear();
        // The workbench has none of the script's runs until a stop is shown.
        self.shown = Shown::WhatIf;
        Some(())
    }

    pub(super) fn open_saved(&self, saved: &SavedRun) -> Option<Box<dyn Workbench>> {
        let Some(link) = &saved.link else { return self.bench.copy() };
        let script = self.script.as_ref()?;
        let mut bench =
            registry::finish(source::begin(script.source.as_ref()?.protocols, link, None)).ok()?;
        bench.open_branches(link).ok()?;
        bench.name_after(&script.guide);
        Some(bench).filter(|it| it.protocol() == self.bench.protocol())
    }

    /// The stop of the script that the shown run has reached or left, and the cursor position at which it left.
    pub fn script_place(&self) -> Option<(usize, Option<u32>)> {
        let tour = self.tour.as_ref()?;
        Some(match self.own.as_ref().filter(|_| self.shown == Shown::Own) {
            Some(own) => (own.origin, Some(own.from)),
            None => (tour.index(), tour.marked_step()),
        })
    }

    /// On the reader's run, the commands that the script would have sent. Those have the reader's values.
    pub(super) fn planned_commands(&self) -> Vec<Action> {
        let planned = || {
            let (own, tour) = (self.own_run()?, self.tour.as_ref()?);
            let run = self.script.as_ref()?.runs.get(tour.guide().stops.get(own.origin)?.run)?;
            Some(run.referee()?.requests(own.from..u32::MAX))
        };
        planned().unwrap_or_default()
    }

    /// Runs the script again with the reader's words in its slots, if their command differs from the script's next one
    /// only there. Returns whether the tour has taken them.
    pub(super) fn fill_slots(&mut self, action: &Action) -> bool {
        let filled = self.filled_script(action);
        let Some((script, mut tour, bench)) = filled else { return false };
        tour.take_place_of(self.tour.as_ref());
        (self.script, self.tour, self.bench) = (Some(script), Some(tour), bench);
        self.motion = Motion::Still;
        true
    }

    fn filled_script(&mut self, action: &Action) -> Option<(Script, Tour, Box<dyn Workbench>)> {
        let (script, tour) = (self.script.as_ref()?, self.tour.as_ref()?);
        let next = self.bench.next_scripted(action).filter(|next| next.step < tour.next_step())?;
        let changed = changed_slots(&tour.guide().slots, &next.scripted, &next.typed)?;
        let chosen = &self.script_source()?.slots;
        let fill = |changed: &[Slot]| {
            let kept = chosen.iter().filter(|slot| changed.iter().all(|it| it.name != slot.name));
            script.with_slots(kept.chain(changed).cloned().collect())
        };
        let filled = fill(&changed).or_else(|| fill(&swapped_slots(&tour.guide().slots, &changed)?))?;
        let mut bench = filled.copy_of_run(tour.run())?;
        bench.seek(self.bench.cursor());
        // A slot that the run has used already would change the past that the reader has seen.
        let is_same_past = bench.cursor() == self.bench.cursor() && bench.digest() == self.bench.digest();
        let is_next = bench.next_scripted(action).is_some_and(|next| next.scripted == next.typed);
        let tour = filled.new_tour()?;
        (is_same_past && is_next).then_some((filled, tour, bench))
    }
}

/// The values that turn the script's command into the reader's, word by word.
fn changed_slots(slots: &[Slot], scripted: &str, typed: &str) -> Option<Vec<Slot>> {
    let (scripted, typed) = (Vec::from_iter(scripted.split(' ')), Vec::from_iter(typed.split(' ')));
    if scripted.len() != typed.len() {
        return None;
    }
    let mut unused = Vec::from_iter(slots);
    let mut changed = Vec::new();
    for (scripted, typed) in scripted.into_iter().zip(typed) {
        let slot = unused.iter().position(|slot| slot.value == scripted).map(|at| unused.remove(at));
        if scripted != typed {
            let name = slot.filter(|_| Slot::accepts(typed))?.name.clone();
            changed.push(Slot { name, value: typed.to_owned() });
        }
    }
    Some(changed)
}

/// A story may need different values in two slots. So a slot whose value the reader has taken gets the one that they
/// have replaced. `None` if there is no such slot.
fn swapped_slots(slots: &[Slot], changed: &[Slot]) -> Option<Vec<Slot>> {
    let swapped = |other: &Slot| {
        let taker = changed.iter().find(|it| it.value == other.value)?;
        let value = slots.iter().find(|slot| slot.name == taker.name)?.value.clone();
        changed.iter().all(|it| it.name != other.name).then(|| Slot { name: other.name.clone(), value })
    };
    let others = Vec::from_iter(slots.iter().filter_map(swapped));
    (!others.is_empty()).then(|| [changed, &others].concat())
}
