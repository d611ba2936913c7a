//! Links that open a script's run as it looked: with its names and groups, and at the reader's stop.

use lamplight_scenario::attachment::{Attachment, Place};
use lamplight_scenario::script::without_comments;

use super::host::Host;
use crate::scene::player::{self, Change, SavedRun, ScriptSource};
use crate::scene::script::Report;
use crate::scene::{Lang, Workbench, say};

impl Host {
    /// The script that the run is one of, or whose names it has.
    pub(super) fn any_script(&self) -> Option<&ScriptSource> {
        self.player.as_ref()?.script_source().or(self.former_script.as_ref())
    }

    /// The run's link, with its script and its other branches.
    pub(super) fn shared_link(&self) -> Option<String> {
        Some(self.player.as_ref()?.bench().with_branches(self.link_with_script()?))
    }

    /// The run's link, with its script if that adds anything to the picture. The script's comments stay private.
    fn link_with_script(&self) -> Option<String> {
        let player = self.player.as_ref()?;
        let link = player.bench().link();
        let Some(ScriptSource { text, seed, settings, slots, edition, .. }) =
            self.any_script().filter(|_| self.guide.changes_picture())
        else {
            return Some(link);
        };
        let place = player.script_place().map(|(stop, fork)| Place { stop, fork }).or(self.linked);
        Some(
            Attachment {
                script: without_comments(text),
                seed: *seed,
                settings: settings.clone(),
                slots: slots.clone(),
                place,
                edition: *edition,
            }
            .appended_to(link),
        )
    }

    /// Gives the run that a link has just opened the names of its script, and keeps the stops for the page.
    /// A script that no longer runs adds nothing.
    pub(super) fn attach(&mut self, attachment: Attachment, lang: Lang) {
        let Attachment { script, seed, settings, slots, place, edition } = attachment;
        let source =
            ScriptSource { settings, slots, edition, ..ScriptSource::new(self.protocols, &script, seed) };
        let report = source.run(lang);
        let Some(player) = &mut self.player else { return };
        if report.error.is_some() || report.protocol != player.bench().protocol() {
            return;
        }
        player.bench_mut().name_after(&report.guide);
        self.guide = report.guide.clone();
        self.linked = place.filter(|_| report.tour.is_some());
        if let Some(Place { stop, fork: None }) = self.linked
            && !has_run(&report, stop, player.bench())
        {
            self.linked = None;
            player.bench_mut().add_notice(say!(
                lang,
                "The script in this link now leads to another run. This is the saved run, without the script's stops.",
                "此链接中的脚本现在会产生另一次运行。这里显示的是保存下来的运行，不含脚本的讲解点。"
            ));
        }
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
        let own_run = fork.map(|from| SavedRun { from, origin: stop, is_shown: true, ..SavedRun::default() });
        let change = player.open_place(player::Place { slots, own_run, ..player::Place::at_stop(stop) });
        if linked.is_some() && fork.is_none() {
            player.follow_to(cursor);
        }
        change
    }
}

/// Whether the script's run with this stop is the saved one. A correction may have changed what the script does.
fn has_run(report: &Report, stop: usize, saved: &dyn Workbench) -> bool {
    let stop = report.tour.as_ref().and_then(|tour| tour.guide().stops.get(stop));
    let run = report.run.iter().chain(&report.later_runs).nth(stop.map_or(0, |stop| stop.run));
    run.and_then(|run| run.copy()).is_some_and(|mut run| {
        run.seek(saved.cursor());
        run.link() == saved.link()
    })
}
