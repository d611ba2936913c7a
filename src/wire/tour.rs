//! Returning to a tour, and resuming one from a link.

use serde::{Deserialize, Serialize};

use super::host::Host;
use crate::scene::playback::Tour;
use crate::scene::player::Change;
use crate::scene::{Command, Lang, Player, registry, source};

/// A place in the tour of the open script.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum TourPlace {
    /// A stop, counted from 0.
    Stop(usize),
    /// The run of this link, which left the tour at this cursor position.
    Fork {
        /// The stop whose caption showed then.
        stop: usize,
        /// The cursor position.
        step: u32,
        /// The link.
        link: String,
    },
}

impl Host {
    /// Runs the script again, because a fork has dropped the rest of it. Nothing changes if there is no such place.
    pub(super) fn resume_tour(&mut self, place: TourPlace, lang: Lang) -> Option<Change> {
        let (tour, player) = (Tour::new(&self.guide)?, self.player.as_mut()?);
        let (bench, stop, fork) = match place {
            // The script's own run is still open.
            TourPlace::Stop(stop) if player.tour().is_none_or(|tour| tour.fork().is_none()) => {
                player.begin_tour(tour, stop, None);
                return Some(Change { cursor: true, mode: true, ..Change::default() });
            }
            TourPlace::Stop(stop) => {
                (registry::run_script(self.protocols, self.script.as_ref()?, None, lang).run?, stop, None)
            }
            TourPlace::Fork { stop, step, link } => {
                let mut bench = source::finish(source::begin(self.protocols, &link, None)).ok()?;
                bench.set_names(&self.guide.names);
                (Some(bench).filter(|it| it.protocol() == player.bench().protocol())?, stop, Some(step))
            }
        };
        let change = player.replace_run(bench);
        player.begin_tour(tour, stop, fork);
        Some(change)
    }

    /// Returns from a fork if the command needs the tour. Returns the change, and whether the command is done with that.
    pub(super) fn return_for(&mut self, command: &Command, lang: Lang) -> Option<(Change, bool)> {
        let tour = self.player.as_ref().and_then(Player::tour)?;
        let (fork, stop) = (tour.fork()?, tour.index());
        let is_undone = match command {
            Command::Undo(step) if *step <= fork.saturating_add(1) => true,
            Command::SeekThousandth(_) | Command::First => false,
            _ => return None,
        };
        Some((self.resume_tour(TourPlace::Stop(stop), lang)?, is_undone))
    }
}
