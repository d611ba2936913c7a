//! What the page remembers of its reader, in the browser's own storage.

use super::dom;
use crate::lang::Units;
use crate::scene::Lang;

/// Light, dark, or what the system says.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Theme {
    /// What the system says.
    #[default]
    System,
    /// Light.
    Light,
    /// Dark.
    Dark,
}

/// How much of the workbench is shown.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Mode {
    /// The stage, one sentence and the playback controls.
    #[default]
    Watch,
    /// The stage beside the diagram, the tables and the other panels.
    Inspect,
}

impl Mode {
    /// The mode that the URL asks for with `?view=`.
    pub(crate) fn requested() -> Option<Mode> {
        let asked = dom::query_parameter(MODE_PARAMETER)?;
        MODES.iter().find(|(_, name)| *name == asked).map(|(mode, _)| *mode)
    }

    /// That one, else the remembered one.
    pub(crate) fn load() -> Mode {
        Mode::requested().unwrap_or_else(|| load_choice(MODE, &MODES))
    }

    pub(crate) fn save(self) {
        save(MODE, self.name());
    }

    pub(crate) fn name(self) -> &'static str {
        name_of(self, &MODES)
    }
}

/// Whether what happens is shown as a movement.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Movement {
    /// What the system says.
    #[default]
    System,
    /// Messages jump, whatever the system says.
    Reduced,
    /// Messages move, whatever the system says.
    Full,
}

impl Movement {
    /// Whether messages jump.
    pub fn is_reduced(self) -> bool {
        match self {
            Movement::System => dom::reduced_motion(),
            Movement::Reduced => true,
            Movement::Full => false,
        }
    }
}

/// What is remembered.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Prefs {
    /// The language, and the unit of times.
    pub lang: Lang,
    /// Light or dark.
    pub theme: Theme,
    /// Whether messages move.
    pub movement: Movement,
    /// Whether stretches in which nothing happens pass quickly while a run plays.
    pub hurries: bool,
    /// Whether stepping in Watch skips routine steps.
    pub skips_routine: bool,
    /// Whether this is the first visit, or nobody was told yet where to start.
    pub first_visit: bool,
}

const LANG: &str = "lamplight.lang";
const THEME: &str = "lamplight.theme";
const MOVEMENT: &str = "lamplight.motion";
const PACE: &str = "lamplight.pace";
const UNITS: &str = "lamplight.units";
const MODE: &str = "lamplight.view";
pub(crate) const MODE_PARAMETER: &str = "view";
const STEPPING: &str = "lamplight.stepping";
const RUN: &str = "lamplight.run";
const PROTOCOL: &str = "lamplight.protocol";
const VISITED: &str = "lamplight.visited";

/// The names under which choices are remembered.
const THEMES: [(Theme, &str); 3] =
    [(Theme::System, "system"), (Theme::Light, "light"), (Theme::Dark, "dark")];
const MOVEMENTS: [(Movement, &str); 3] =
    [(Movement::System, "system"), (Movement::Reduced, "reduced"), (Movement::Full, "full")];
const MODES: [(Mode, &str); 2] = [(Mode::Watch, "watch"), (Mode::Inspect, "inspect")];
const EVERY_STEP: &str = "all";
/// The pace of whoever wants to see each stretch as long as it is.
const EVEN: &str = "even";
const ALL_UNITS: [(Units, &str); 3] = [(Units::Auto, "auto"), (Units::Ms, "ms"), (Units::Us, "us")];

/// The browser's storage: none where it is switched off (Firefox gives `null` then) or refused (it throws).
fn storage() -> Option<web_sys::Storage> {
    dom::window().local_storage().ok().flatten()
}

/// Whether the browser lets the page remember anything.
pub(crate) fn can_remember() -> bool {
    storage().is_some_and(|storage| storage.length().is_ok())
}

fn load(key: &str) -> Option<String> {
    storage()?.get_item(key).ok().flatten()
}

/// Remembers; a browser without storage forgets, which is no harm.
fn save(key: &str, value: &str) {
    if let Some(storage) = storage() {
        let _ = storage.set_item(key, value);
    }
}

/// What was remembered by its name, else what holds by default.
fn load_choice<T: Copy + Default>(key: &str, names: &[(T, &str)]) -> T {
    let name = load(key).unwrap_or_default();
    names.iter().find(|(_, known)| *known == name).map(|(choice, _)| *choice).unwrap_or_default()
}

fn name_of<T: PartialEq>(choice: T, names: &[(T, &'static str)]) -> &'static str {
    names.iter().find(|(known, _)| *known == choice).map_or("", |(_, name)| name)
}

impl Prefs {
    /// What was remembered, else what the browser says.
    pub(crate) fn load() -> Prefs {
        let lang = Lang::from_tag(&load(LANG).unwrap_or_else(dom::browser_language));
        Prefs {
            lang: lang.with_units(load_choice(UNITS, &ALL_UNITS)),
            theme: load_choice(THEME, &THEMES),
            movement: load_choice(MOVEMENT, &MOVEMENTS),
            hurries: load(PACE).is_none_or(|pace| pace != EVEN),
            skips_routine: load(STEPPING).is_none_or(|stepping| stepping != EVERY_STEP),
            first_visit: load(VISITED).is_none(),
        }
    }

    /// Tells the document the language and the theme.
    pub(crate) fn apply(&self) {
        let Some(root) = dom::document().document_element() else { return };
        let _ = root.set_attribute("lang", self.lang.tag());
        match self.theme {
            Theme::System => drop(root.remove_attribute("data-theme")),
            theme => drop(root.set_attribute("data-theme", name_of(theme, &THEMES))),
        }
    }

    /// Remembers what was chosen.
    pub(crate) fn save(&self) {
        save(LANG, self.lang.tag());
        save(THEME, name_of(self.theme, &THEMES));
        save(MOVEMENT, name_of(self.movement, &MOVEMENTS));
        save(PACE, if self.hurries { "quick" } else { EVEN });
        save(STEPPING, if self.skips_routine { "notable" } else { EVERY_STEP });
        save(UNITS, name_of(self.lang.units, &ALL_UNITS));
    }
}

/// Remembers that the person was told where to start.
pub(crate) fn remember_visit() {
    save(VISITED, "1");
}

/// The run that was open last.
pub(crate) fn last_run() -> Option<String> {
    load(RUN)
}

/// Remembers the run, and its protocol, so that the next visit can fetch its engine at once.
pub(crate) fn remember_run(link: &str, protocol: &str) {
    save(RUN, link);
    save(PROTOCOL, protocol);
}
