//! The player in Watch while it follows a script's stops.

use lamplight_draw::kit::tour::{Fork, TRACK_END, TourView};

use super::{Action, Change, Command, Motion, Player};
use crate::control::Adjustment;
use crate::playback::{Advance, Goal, Pace, Tour};
use crate::{Lang, Workbench};

impl Player {
    /// Follows a tour from one of its stops, or from the fork that left it at a cursor position.
    #[doc(hidden)]
    pub fn begin_tour(&mut self, mut tour: Tour, stop: usize, fork: Option<u32>) -> Change {
        tour.select(stop, false);
        if let Some(step) = fork {
            tour.follow(step);
            tour.leave(step);
        }
        self.tour = Some(tour);
        if fork.is_none() { self.jump_to_stop(stop) } else { Change::default() }
    }

    /// Keeps the runs of a script that follow the one that is shown.
    #[doc(hidden)]
    pub fn set_later_runs(&mut self, runs: Vec<Box<dyn Workbench>>) {
        self.other_runs = (1..).zip(runs).collect();
        self.run = 0;
    }

    /// All runs of the script, in their order.
    #[doc(hidden)]
    pub fn runs_mut(&mut self) -> Vec<&mut dyn Workbench> {
        let mut runs: Vec<&mut dyn Workbench> = Vec::new();
        let mut others = Vec::from_iter(self.other_runs.iter_mut());
        others.sort_by_key(|(run, _)| *run);
        runs.extend(others.into_iter().map(|(_, bench)| bench.as_mut() as &mut dyn Workbench));
        runs.insert(self.run.min(runs.len()), self.bench.as_mut());
        runs
    }

    /// Shows another run of the same cluster, and keeps the reader's settings.
    #[doc(hidden)]
    pub fn replace_run(&mut self, bench: Box<dyn Workbench>) -> Change {
        self.bench = bench;
        self.tour = None;
        self.leave_beat();
        self.settled_elsewhere()
    }

    /// Changes a setting of the picture. A new run is a fork of the tour.
    ///
    /// # Errors
    /// A sentence, if the value is refused.
    #[doc(hidden)]
    pub fn adjust(&mut self, adjustment: Adjustment, lang: Lang) -> Result<Change, String> {
        let Some(bench) = self.bench.adjust(adjustment, lang)? else {
            return Ok(Change { cursor: true, ..Change::default() });
        };
        self.leave_tour(self.bench.cursor());
        let tour = self.tour.take();
        let change = self.replace_run(bench);
        self.tour = tour;
        Ok(change)
    }

    /// Opens the fork of a cell of the tour's strip. `None` if there is no such cell.
    #[doc(hidden)]
    pub fn try_what_if(&mut self, mut tour: Tour, cell: usize, plays: bool) -> Option<Change> {
        let mut change = self.replace_run(tour.mark(cell)?);
        let verdict = tour.next_verdict(self.bench.cursor());
        self.tour = Some(tour);
        if plays {
            self.motion = Motion::Playing;
            change.merge(self.tick_beats(0));
            // The reader has not seen the step before the fork, so its narration would come out of nowhere.
            if let Some(strip) = self.tour_view(self.beats.unwrap_or_default()).and_then(|view| view.strip) {
                self.playback.open_with(strip.question);
            }
        } else {
            change.merge(self.go_to(verdict.unwrap_or(self.bench.cursor() + 1)));
        }
        Some(change)
    }

    /// On the fork of the strip's marker, the beats lead to the next verdict and stop there.
    pub(super) fn aim_at_verdict(&mut self) {
        let from = self.bench.cursor();
        let next = self.tour.as_ref().and_then(|tour| tour.next_verdict(from));
        self.end = self.end.or(next.map(|to| Goal::Paragraph { from, to }));
    }

    /// Shows the run that the tour's stop is in.
    fn switch_run(&mut self) -> Change {
        let wanted = self.tour.as_ref().map(Tour::run);
        let Some((run, bench)) = self.other_runs.iter_mut().find(|(run, _)| Some(*run) == wanted) else {
            return Change::default();
        };
        std::mem::swap(run, &mut self.run);
        std::mem::swap(bench, &mut self.bench);
        self.selection = None;
        Change::everything()
    }

    pub(super) fn find_stop(&mut self) {
        self.tour.iter_mut().for_each(|tour| tour.follow(self.bench.cursor()));
    }

    pub(super) fn leave_tour(&mut self, cursor: u32) {
        self.tour.iter_mut().for_each(|tour| tour.leave(cursor));
    }

    #[doc(hidden)]
    pub fn tour(&self) -> Option<&Tour> {
        self.tour.as_ref()
    }

    /// The tour, unless the reader has left it or inspects single steps.
    pub(super) fn touring(&self) -> Option<&Tour> {
        self.tour.as_ref().filter(|tour| tour.fork().is_none() && self.beats.is_some())
    }

    #[doc(hidden)]
    pub fn tour_view(&self, lang: Lang) -> Option<TourView> {
        let tour = self.tour.as_ref()?;
        let fork = tour.fork().map(|step| Fork { step, marks: self.bench.fork_marks(step, lang) });
        let mut view = tour.view(self.bench.cursor(), fork, lang);
        // On a fork, a beat has its own caption.
        if view.fork.is_some() && self.playback.shot().is_some() {
            view.caption.clear();
        }
        Some(view)
    }

    /// Does what a command means on a tour, if that differs from its usual meaning.
    pub(super) fn apply_to_tour(&mut self, command: &Command) -> Option<Change> {
        let tour = self.touring()?;
        let is_still = !self.is_moving() || self.motion == Motion::OneBeat;
        let stop = match command {
            Command::First => 0,
            Command::Last => tour.last(),
            Command::Milestone { forward } => tour.chapter_stop(*forward),
            Command::SeekThousandth(position) => {
                let cursor = self.tour.as_mut()?.seek((*position).min(TRACK_END.into()) as u16);
                return Some(self.show_still(cursor));
            }
            // A reader who presses Play has read the caption, and expects something to move.
            Command::Play | Command::PlayPause if is_still && !tour.is_ahead() => {
                return Some(self.play_on());
            }
            Command::Act(action) if self.is_next_in_script(action) => {
                self.tour.as_mut()?.skip_to_next_leg();
                // The reader's request must not be skipped, as it would be by a second press of Next.
                if self.is_moving() && self.touring()?.is_ahead() {
                    return Some(Change::default());
                }
                return Some(self.step_tour(true));
            }
            _ => return None,
        };
        Some(self.jump_to_stop(stop))
    }

    /// Whether the script gives this command or operation itself, before its next stop.
    fn is_next_in_script(&self, action: &Action) -> bool {
        let Some(tour) = self.touring() else { return false };
        self.bench.next_scripted(action).is_some_and(|step| step < tour.next_step())
    }

    /// Plays to the next stop, or goes back to the previous one. A second press skips the rest of the way.
    pub(super) fn step_tour(&mut self, forward: bool) -> Change {
        let Some(tour) = self.touring() else { return Change::default() };
        let (index, is_ahead) = (tour.index(), tour.is_ahead());
        if !forward {
            return self.jump_to_stop(index.saturating_sub(1));
        }
        if tour.is_at_end() || (is_ahead && (self.is_moving() || !self.glides)) {
            return self.jump_to_stop(index);
        }
        let change = if is_ahead { Change { mode: true, ..Change::default() } } else { self.set_out() };
        let is_on_its_way = self.touring().is_some_and(Tour::is_ahead);
        self.motion = if is_on_its_way { Motion::OneBeat } else { Motion::Still };
        change
    }

    /// Leaves a stop, and keeps playing. After the last one comes the first.
    fn play_on(&mut self) -> Change {
        if !self.touring().is_some_and(Tour::is_at_end) {
            self.motion = Motion::Playing;
            return self.set_out();
        }
        let change = self.jump_to_stop(0);
        self.motion = Motion::Playing;
        change
    }

    /// Starts the way to the next stop, or shows that at once if nothing would move.
    fn set_out(&mut self) -> Change {
        let Some(tour) = &mut self.tour else { return Change::default() };
        tour.select(tour.index() + 1, true);
        self.bench.forget_typing();
        if tour.leg().is_empty() || !self.glides {
            return self.arrive();
        }
        let mut change = self.tick_tour(0);
        change.merge(Change { cursor: true, mode: true, ..Change::default() });
        change
    }

    fn arrive(&mut self) -> Change {
        let Some(tour) = &mut self.tour else { return Change::default() };
        tour.arrive();
        let (step, plays_on) = (tour.leg().end, self.motion == Motion::Playing && !tour.is_over());
        let change = self.show_still(step);
        self.motion = if plays_on { Motion::Playing } else { Motion::Still };
        change
    }

    fn jump_to_stop(&mut self, stop: usize) -> Change {
        self.motion = Motion::Still;
        self.tour.iter_mut().for_each(|tour| tour.select(stop, false));
        self.arrive()
    }

    fn show_still(&mut self, cursor: u32) -> Change {
        self.motion = Motion::Still;
        self.leave_beat();
        self.bench.forget_typing();
        let mut change = self.switch_run();
        change.merge(Change { cursor: true, mode: true, ..self.go_to(cursor) });
        change
    }

    /// Lets screen time pass, on the way to a stop or while its caption is read.
    pub(super) fn tick_tour(&mut self, screen_us: u64) -> Change {
        let Some(tour) = &mut self.tour else { return Change::default() };
        tour.pass(screen_us);
        if !tour.is_ahead() {
            let is_read = tour.unread_us(self.beats.unwrap_or_default()) == 0;
            return match (tour.is_over(), is_read) {
                (true, _) => self.arrive(),
                (false, true) => self.play_on(),
                (false, false) => Change::default(),
            };
        }
        if !self.glides {
            return self.arrive();
        }
        self.playback.set_manner(self.manner());
        self.playback.set_pace(Pace::Play);
        let advance = self.playback.advance(self.bench.as_mut(), screen_us);
        self.time_us = self.playback.virtual_us().unwrap_or(self.bench.now_us());
        match advance {
            Advance::Over => self.arrive(),
            _ => Change { cursor: advance == Advance::NewShot, ..Change::default() },
        }
    }
}
