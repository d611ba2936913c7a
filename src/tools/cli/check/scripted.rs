//! `lamplight check SCRIPT`: each seed runs the whole script, and then the random faults.

use std::sync::{Arc, Mutex, PoisonError};

use lamplight_scenario::overrides::{Given, Override};
use lamplight_scene::seeded::{self, Warnings};

use super::claims::Claims;
use crate::check::Checkable;
use crate::check::audit::Audit;
use crate::check::run::{Plan, Prologue, Run, Scope};
use crate::cli::notices::warn_all;
use crate::lang::Lang;
use crate::scenario::json::value_of;
use crate::scene::Portray;
use crate::sim::ClusterSetup;
use crate::sorted::SortedMap;

/// A script with the settings of a check.
pub(super) struct Script<'a> {
    text: &'a str,
    changes: Vec<Override>,
    warnings: Mutex<Warnings>,
    claims: Mutex<Claims>,
}

impl<'a> Script<'a> {
    /// `setup` is that of the script, with what the flags have changed.
    ///
    /// # Errors
    /// The script is invalid with this setup.
    pub(super) fn new<P: Portray>(
        text: &'a str,
        settings: &[Override],
        setup: &ClusterSetup<P>,
    ) -> Result<Self, String> {
        let changes = [
            ("nodes", setup.nodes.into()),
            ("clients", setup.clients.into()),
            ("options", value_of(&setup.options)),
        ];
        let changes =
            changes.map(|(path, value)| Override { path: path.to_owned(), value: Given::Value(value) });
        let changes = [settings, &changes].concat();
        if seeded::run::<P>(text, 0, &changes, Lang::En)?.has_later_runs {
            return Err("a check covers one run, and this script has several; give it the header and one of the parts between the `---` lines".to_owned());
        }
        Ok(Script { text, changes, warnings: Mutex::default(), claims: Mutex::default() })
    }

    /// Checks one seed. If the script yields no run, the check starts from `setup`, and its report says so.
    pub(super) fn check<P: Portray + Checkable>(
        &self,
        setup: &ClusterSetup<P>,
        seed: u64,
        plan: Plan,
        scope: Scope,
    ) -> (Run<P>, Audit) {
        let mut run = seeded::run::<P>(self.text, seed, &self.changes, Lang::En);
        let expectations = run.as_mut().map(|run| std::mem::take(&mut run.expectations)).unwrap_or_default();
        let is_whole = run.as_ref().is_ok_and(|run| run.halt.is_none());
        self.claims.lock().unwrap_or_else(PoisonError::into_inner).add(Claims::of(
            seed,
            &expectations,
            is_whole,
        ));
        self.warnings.lock().unwrap_or_else(PoisonError::into_inner).add(seed, &run);
        let prologue = match run {
            Ok(run) => Prologue {
                is_whole,
                steps: run.scenario.cursor,
                setup: run.scenario.setup,
                interventions: run.scenario.interventions,
            },
            Err(_) => Prologue {
                is_whole: false,
                steps: 0,
                setup: Arc::new(setup.clone()),
                interventions: SortedMap::new(),
            },
        };
        prologue.check(seed, plan, scope)
    }

    /// Prints the warnings about its runs, and returns what became of its claims.
    pub(super) fn finish(self) -> Claims {
        warn_all(&self.warnings.into_inner().unwrap_or_else(PoisonError::into_inner).lines(Lang::En));
        self.claims.into_inner().unwrap_or_else(PoisonError::into_inner)
    }
}
