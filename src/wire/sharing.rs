//! Links that open a script's run as it looked: with its names and groups, and at the reader's stop.

use lamplight_scenario::attachment::{Attachment, Place};

use super::host::Host;
use crate::scene::Lang;
use crate::scene::player::{Change, SavedRun, ScriptSource, TourPlace};

impl Host {
    /// The script that the run is one of, or whose names it has.
    pub(super) fn any_script(&self) -> Option<&ScriptSource> {
        self.player.as_ref()?.script_source().or(self.former_script.as_ref())
    }

    /// The run's link, with its script if that adds anything to the picture.
    pub(super) fn shared_link(&self) -> Option<String> {
        let player = self.player.as_ref()?;
        let link = player.bench().link();
        let Some(ScriptSource { text, seed, slots, .. }) =
            self.any_script().filter(|_| self.guide.changes_picture())
        else {
            return Some(link);
        };
        let place = player.script_place().map(|(stop, fork)| Place { stop, fork }).or(self.linked);
        Some(
            Attachment { script: text.to_string(), seed: *seed, slots: slots.clone(), place }
                .appended_to(link),
        )
    }

    /// Gives the run that a link has just opened the names of its script, and keeps the stops for the page.
    /// A script that no longer runs adds nothing.
    pub(super) fn attach(&mut self, Attachment { script, seed, slots, place }: Attachment, lang: Lang) {
        let source = ScriptSource { slots, ..ScriptSource::new(self.protocols, &script, seed) };
        let report = source.run(lang);
        let Some(player) = &mut self.player else { return };
        if report.error.is_some() || report.protocol != player.bench().protocol() {
            return;
        }
        player.bench_mut().name_after(&report.guide);
        self.guide = report.guide.clone();
        self.linked = place.filter(|_| report.tour.is_some());
        match self.linked {
            Some(_) => player.attach_script(source, report),
            None => self.former_script = Some(source),
        }
    }

    /// Goes to the place that the link has named, or else to the first stop.
    pub(super) fn enter_linked_tour(&mut self) -> Option<Change> {
        let (linked, player) = (self.linked.take(), self.player.as_mut()?);
        let (cursor, slots) = (player.bench().cursor(), player.script_source()?.slots.clone());
        let Place { stop, fork } = linked.unwrap_or(Place { stop: 0, fork: None });
        let own_run = fork.map(|from| SavedRun { link: None, from, origin: stop, is_shown: true });
        let change = player.enter_tour(TourPlace { stop, slots, own_run, ..TourPlace::default() });
        if linked.is_some() && fork.is_none() {
            player.follow_to(cursor);
        }
        change
    }
}
