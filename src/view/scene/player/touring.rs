//! The player while it follows stops: those of a script, or those of the reader's own run.

use std::ops::Range;

use lamplight_draw::kit::tour::TRACK_END;

use super::{Action, Change, Command, Motion, Player, Shown};
use crate::playback::{Advance, Goal, Pace, Tour};

impl Player {
    /// Shows a stop of the script. The reader's own run is kept for later.
    pub(super) fn show_stop(&mut self, stop: usize) -> Change {
        // A move that is still playing will show its verdict when the reader returns.
        let playing =
            self.touring().filter(|tour| self.shown == Shown::Own && self.is_moving() && tour.is_ahead());
        if let Some(verdict) = playing.map(Tour::index) {
            self.jump_to_stop(verdict);
        }
        let Some(tour) = &mut self.tour else { return Change::default() };
        tour.unmark();
        tour.select(stop, false);
        (self.waiting, self.awaited) = (None, None);
        let mut change = self.switch_run();
        change.merge(self.jump_to_stop(stop));
        change
    }

    /// Shows the script's run that the tour's stop is in.
    fn switch_run(&mut self) -> Change {
        let run = self.tour.as_ref().map_or(0, Tour::run);
        let bench = self.script.as_ref().filter(|_| self.shown != Shown::Script(run));
        bench
            .and_then(|script| script.copy_of_run(run))
            .map(|bench| self.show_run(bench, Shown::Script(run)))
            .unwrap_or_default()
    }

    /// Shows another run of the same cluster, and keeps the reader's settings.
    pub(super) fn show_run(&mut self, bench: Box<dyn crate::Workbench>, shown: Shown) -> Change {
        let left = std::mem::replace(&mut self.bench, bench);
        if std::mem::replace(&mut self.shown, shown) == Shown::Own
            && shown != Shown::Own
            && self.own.is_some()
        {
            self.parked = Some(left);
        }
        self.selection = None;
        let motion = self.motion;
        self.leave_beat();
        self.motion = motion;
        self.time_us = self.bench.now_us();
        Change::everything()
    }

    /// Opens the fork of a cell of the tour's strip. `None` if there is no such cell.
    pub(super) fn try_what_if(&mut self, cell: usize, plays: bool) -> Option<Change> {
        let bench = self.tour.as_mut()?.mark(cell)?;
        (self.motion, self.waiting) = (Motion::Still, None);
        let mut change = self.show_run(bench, Shown::WhatIf);
        if plays {
            self.motion = Motion::Playing;
            change.merge(self.tick_beats(0));
        } else {
            change.merge(self.go_to(self.next_verdict().unwrap_or(self.bench.cursor() + 1)));
        }
        Some(change)
    }

    fn next_verdict(&self) -> Option<u32> {
        let cursor = self.bench.cursor();
        match self.shown {
            Shown::WhatIf => self.tour.as_ref()?.next_verdict(cursor),
            Shown::Own => self.own.as_ref()?.stops().iter().map(|stop| stop.step).find(|step| *step > cursor),
            Shown::Script(_) => None,
        }
    }

    /// On a fork, the beats lead to the next verdict and stop there.
    pub(super) fn aim_at_verdict(&mut self) {
        let from = self.bench.cursor();
        self.end = self.end.or(self.next_verdict().map(|to| self.goal_of(from..to)));
    }

    pub(super) fn goal_of(&self, Range { start: from, end: to }: Range<u32>) -> Goal {
        if self.shown == Shown::WhatIf { Goal::Paragraph { from, to } } else { Goal::End { from, to } }
    }

    /// The stops of the run that is shown.
    pub(super) fn stops_mut(&mut self) -> Option<&mut Tour> {
        match self.shown {
            Shown::Script(_) => self.tour.as_mut(),
            Shown::Own => self.own.as_mut().map(|own| &mut own.tour),
            Shown::WhatIf => None,
        }
    }

    /// The same, unless the reader goes by beats or inspects single steps.
    pub(super) fn touring(&self) -> Option<&Tour> {
        self.beats?;
        match self.shown {
            Shown::Script(_) => self.tour.as_ref(),
            Shown::Own => self.own.as_ref().filter(|own| !own.by_beats).map(|own| &own.tour),
            Shown::WhatIf => None,
        }
    }

    pub(super) fn find_stop(&mut self) {
        let cursor = self.bench.cursor();
        self.stops_mut().into_iter().for_each(|tour| tour.follow(cursor));
    }

    /// Does what a command means among stops, if that differs from its usual meaning.
    pub(super) fn apply_to_tour(&mut self, command: &Command) -> Option<Change> {
        self.beats?;
        let is_seek = matches!(command, Command::First | Command::Last | Command::SeekThousandth(_));
        if self.tour.is_none() && !command.keeps_beat() {
            // Without a script, the controls are the ordinary ones.
            self.go_by_beats(true);
        } else if is_seek && self.shown == Shown::WhatIf {
            let mut change = self.show_stop(self.tour.as_ref()?.index());
            change.merge(self.apply_to_tour(command)?);
            return Some(change);
        } else if is_seek {
            self.go_by_beats(false);
        }
        let tour = self.touring()?;
        let is_still = !self.is_moving() || self.motion == Motion::OneBeat;
        let stop = match command {
            Command::First => 0,
            Command::Last => tour.last(),
            Command::Milestone { forward } => tour.chapter_stop(*forward),
            Command::SeekThousandth(position) => {
                self.waiting = None;
                let cursor = self.stops_mut()?.seek((*position).min(TRACK_END.into()) as u16);
                return Some(self.show_still(cursor));
            }
            // A reader who presses Play has read the caption, and expects something to move.
            Command::Play | Command::PlayPause if is_still && !tour.is_ahead() => {
                return Some(self.play_on());
            }
            _ => return None,
        };
        self.waiting = None;
        Some(self.jump_to_stop(stop))
    }

    /// Lets the tour take a command or an operation that its script gives next, with the reader's own words if the story
    /// holds with them. One that comes while the picture still moves waits for the stop.
    pub(super) fn obey(&mut self, action: &Action) -> Option<Change> {
        let is_request = matches!(action, Action::Command { .. } | Action::Operation { .. });
        let tour = self.touring().filter(|_| is_request && matches!(self.shown, Shown::Script(_)))?;
        let next = self.bench.next_scripted(action).filter(|next| next.step < tour.next_step());
        let is_next = next.is_some_and(|next| next.scripted == next.typed);
        // A figure that plays by itself must not wait for Next before the reader has their response.
        let awaited = self.request_of(action).filter(|_| tour.loops);
        if tour.is_ahead() {
            self.awaited = awaited.filter(|_| is_next);
            self.waiting = (!is_next).then(|| action.clone());
            let more = if self.is_moving() { Change::default() } else { self.step_tour(true) };
            return Some(Change { cursor: true, ..more });
        }
        let is_filled = !is_next && self.fill_slots(action);
        if !is_next && !is_filled {
            return None;
        }
        self.tour.as_mut()?.skip_to_next_leg();
        self.awaited = awaited;
        Some(Change { recorded: is_filled, branches: is_filled, ..self.step_tour(true) })
    }

    /// Plays to the next stop, or goes back to the previous one. A second press skips the rest of the way.
    pub(super) fn step_tour(&mut self, forward: bool) -> Change {
        let Some(tour) = self.touring() else { return Change::default() };
        let (index, is_ahead) = (tour.index(), tour.is_ahead());
        if !forward {
            self.waiting = None;
            return self.jump_to_stop(index.saturating_sub(1));
        }
        if tour.is_at_end() || (is_ahead && (self.is_moving() || !self.glides)) {
            return self.jump_to_stop(index);
        }
        self.motion = Motion::OneBeat;
        if is_ahead { Change { mode: true, ..Change::default() } } else { self.set_out() }
    }

    /// Leaves a stop, and keeps playing. After a script's last stop comes the first, and after a verdict the rest of the run.
    fn play_on(&mut self) -> Change {
        self.motion = Motion::Playing;
        if !self.touring().is_some_and(Tour::is_at_end) {
            return self.set_out();
        }
        if self.shown == Shown::Own {
            self.go_by_beats(true);
            return Change { mode: true, ..self.tick_beats(0) };
        }
        let change = self.jump_to_stop(0);
        self.motion = Motion::Playing;
        change
    }

    /// Starts the way to the next stop, or shows that at once if nothing would move.
    fn set_out(&mut self) -> Change {
        let glides = self.glides;
        let Some(tour) = self.stops_mut() else { return Change::default() };
        tour.select(tour.index() + 1, true);
        // How long the way takes would tell a node what the others do meanwhile.
        if tour.leg().is_empty() || !glides || tour.stop().is_some_and(|stop| stop.viewpoint.is_some()) {
            return self.arrive();
        }
        self.bench.forget_typing();
        let mut change = self.tick_tour(0);
        change.merge(Change { cursor: true, mode: true, ..Change::default() });
        change
    }

    pub(super) fn arrive(&mut self) -> Change {
        let (was_playing, goes_on) = (self.motion == Motion::Playing, self.goes_on_after_verdict());
        let Some(tour) = self.stops_mut() else { return Change::default() };
        tour.arrive();
        let (step, plays_on) = (tour.leg().end, was_playing && (goes_on || !tour.is_over()));
        let mut change = self.show_still(step);
        let is_serving = self.awaited.is_some() && matches!(self.shown, Shown::Script(_));
        let plays_on = if is_serving { self.is_awaited() } else { plays_on };
        self.motion = if plays_on { Motion::Playing } else { Motion::Still };
        if let Some(action) = self.waiting.take() {
            change.merge(self.act_in_turn(action));
        }
        change
    }

    pub(super) fn jump_to_stop(&mut self, stop: usize) -> Change {
        self.motion = Motion::Still;
        self.awaited.take_if(|_| self.shown != Shown::Own);
        self.stops_mut().into_iter().for_each(|tour| tour.select(stop, false));
        self.arrive()
    }

    pub(super) fn show_still(&mut self, cursor: u32) -> Change {
        self.motion = Motion::Still;
        self.leave_beat();
        self.bench.forget_typing();
        let mut change = if self.shown == Shown::Own { Change::default() } else { self.switch_run() };
        change.merge(Change { cursor: true, mode: true, ..self.go_to(cursor) });
        change
    }

    /// Lets screen time pass, on the way to a stop or while its caption is read.
    pub(super) fn tick_tour(&mut self, screen_us: u64) -> Change {
        let (lang, goes_on) = (self.beats.unwrap_or_default(), self.goes_on_after_verdict());
        let Some(tour) = self.stops_mut() else { return Change::default() };
        tour.pass(screen_us);
        if !tour.is_ahead() {
            return match (tour.is_over() && !goes_on, tour.unread_us(lang) == 0) {
                (true, _) => self.jump_to_stop(usize::MAX),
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
