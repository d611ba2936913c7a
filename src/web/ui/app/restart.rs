//! Starts the open run again: as it is, under another seed, or with other settings.

use std::rc::Rc;

use super::Entry;
use super::page::Page;
use crate::scene::Command;
use crate::scene::settings::Setting;
use crate::ui::session::Wanted;
use crate::wire::{Rebuilt, Remote};

impl Page {
    /// The open run's name, if it is a built-in scenario.
    fn built_in_name(&self) -> Option<String> {
        Some(self.facts().scenario.clone())
            .filter(|name| self.cards.iter().any(|card| card.id == name.as_str()))
    }

    pub(super) async fn reopen(&mut self) -> bool {
        let Some(run) = self.run.clone() else { return false };
        if run.fault().is_some() {
            return self.open(Wanted::text(self.link.clone()), Entry::Same).await;
        }
        let wanted = match self.built_in_name() {
            Some(name) => Wanted { seed: Some(run.facts().seed), ..Wanted::text(name) },
            None => Wanted { from_start: true, ..Wanted::text(run.file().await) },
        };
        self.open(wanted, Entry::New).await
    }

    pub(super) async fn reseed(&mut self, seed: u64) -> bool {
        let Some(run) = self.saved_run().await else { return false };
        // A script may start from a built-in scenario, whose name its run then has.
        if let Some(name) = self.built_in_name()
            && run.script().await.is_none()
        {
            return self.open(Wanted { seed: Some(seed), ..Wanted::text(name) }, Entry::New).await;
        }
        let restarted = run.reseed(seed, self.ui.lang).await;
        self.show_restarted(run, restarted).await
    }

    pub(super) async fn rebuild(&mut self, changes: Vec<Setting>) -> bool {
        let Some(run) = self.saved_run().await else { return false };
        let restarted = run.rebuild(changes, self.ui.lang).await;
        self.show_restarted(run, restarted).await
    }

    /// The open run, once Back can return to it.
    async fn saved_run(&mut self) -> Option<Rc<Remote>> {
        self.command(Command::Pause).await;
        self.save().await;
        self.run.clone()
    }

    async fn show_restarted(&mut self, run: Rc<Remote>, restarted: Result<(), Rebuilt>) -> bool {
        self.wrong = Rc::default();
        self.refusal = None;
        match restarted {
            Ok(()) => {
                self.dialog = None;
                self.show(run).await;
                self.save_at(Entry::New).await;
            }
            Err(Rebuilt::Settings(wrong)) => self.wrong = Rc::new(wrong),
            Err(Rebuilt::Other(text)) => self.refusal = Some(text),
        }
        true
    }
}
