//! The player in Watch, where time passes in beats.

use super::{Action, Change, Motion, Notice, Player, initial_slowdown};
use crate::Lang;
use crate::draw::Frame;
use crate::playback::{Advance, Goal, Manner};
use crate::sim::Problem;
use crate::workbench::Layouts;

impl Player {
    /// Plays in beats with captions in this language, or else in proportion to virtual time.
    #[doc(hidden)]
    pub fn set_beats(&mut self, lang: Option<Lang>) {
        if std::mem::replace(&mut self.beats, lang) != lang {
            self.leave_beat();
        }
    }

    /// Makes the beats lead from the cursor to this step, and stop there. A seek or an intervention cancels that.
    #[doc(hidden)]
    pub fn stop_at(&mut self, step: u32) {
        self.end = Some(Goal::End { from: self.bench.cursor(), to: step });
    }

    /// The frame at the cursor, with the current beat's tokens and caption.
    #[doc(hidden)]
    pub fn frame(&self, layouts: Layouts, lang: Lang) -> Frame {
        let mut frame = self.bench.frame_for(layouts, lang);
        self.playback.animate(&mut frame, self.bench.cursor());
        frame
    }

    /// The clock of that frame's motions while it shows a beat.
    #[doc(hidden)]
    pub fn screen_us(&self) -> u64 {
        self.playback.screen_us()
    }

    /// Plays the next beat, or shows the end of the previous one. A beat that was paused is completed first.
    #[doc(hidden)]
    pub fn step_beat(&mut self, forward: bool) -> Change {
        self.search = None;
        self.playback.set_manner(self.manner());
        let was_stepping = self.motion == Motion::OneBeat;
        self.motion = if forward && self.glides { Motion::OneBeat } else { Motion::Still };
        let change = self.follow_playback(|player| {
            let bench = player.bench.as_mut();
            if !forward {
                player.playback.previous_beat(bench);
                return Advance::NewShot;
            }
            if was_stepping {
                player.playback.settle(bench);
            }
            let advance = if player.playback.is_settled() {
                player.playback.next_beat(bench)
            } else {
                Advance::NewShot
            };
            player.end_single_beat(advance)
        });
        Change { mode: true, ..change }
    }

    /// Whether a message that the reader has just seen die could arrive after all.
    pub(super) fn would_undo_loss(&self, action: &Action) -> bool {
        matches!(
            action,
            Action::Heal | Action::Mend { .. } | Action::Partition { .. } | Action::Restart { .. }
        ) && self.playback.shot().is_some_and(|shot| shot.has_unrecorded_loss)
    }

    pub(super) fn manner(&self) -> Manner {
        Manner {
            goal: self.end.or(self.point.map(Goal::Point)),
            is_still: !self.glides,
            shows_every_step: false,
            omits_streams: false,
            lang: self.beats.unwrap_or_default(),
        }
    }

    /// Returns to the still picture of the step at the cursor.
    pub(super) fn leave_beat(&mut self) -> Change {
        let was_in_beat = self.playback.virtual_us().is_some();
        self.end = None;
        self.playback.reset();
        if self.motion == Motion::OneBeat {
            self.motion = Motion::Still;
        }
        if was_in_beat {
            self.time_us = self.bench.now_us();
        }
        Change { cursor: was_in_beat, ..Change::default() }
    }

    pub(super) fn tick_beats(&mut self, elapsed_us: u64) -> Change {
        let before = self.bench.cursor();
        let screen_us =
            elapsed_us * u64::from(initial_slowdown(self.bench.shows_load())) / u64::from(self.slowdown());
        self.playback.set_manner(self.manner());
        let mut change = self.follow_playback(|player| {
            let advance = player.playback.advance(player.bench.as_mut(), screen_us);
            if player.is_playing() { advance } else { player.end_single_beat(advance) }
        });
        if self.is_playing() && self.playback.is_idle() && self.end.is_none() {
            self.rest_where_nothing_comes(&mut change, before, elapsed_us);
            if !self.is_playing() {
                change.merge(self.leave_beat());
            }
        }
        change.mode |= !self.is_moving();
        change
    }

    /// Stops once a beat has settled. A fast-forward only leads to the beat after it.
    fn end_single_beat(&mut self, advance: Advance) -> Advance {
        if advance == Advance::Over || !self.playback.is_settled() {
            return advance;
        }
        if self.playback.is_idle() {
            self.playback.reset();
        } else if self.playback.is_fast_forward() {
            return self.playback.next_beat(self.bench.as_mut());
        }
        self.motion = Motion::Still;
        Advance::NewShot
    }

    fn follow_playback(&mut self, advance: impl FnOnce(&mut Player) -> Advance) -> Change {
        let recorded = self.bench.recorded();
        let advance = advance(self);
        let mut change = Change { cursor: advance != Advance::Motion, ..Change::default() };
        if advance == Advance::Over {
            self.playback.reset();
            self.motion = Motion::Still;
            if self.end.take().is_none() {
                change.notice =
                    Some(Notice::Stopped(self.bench.record(u64::MAX, 1).err().unwrap_or(Problem::AtRest)));
            }
        }
        self.time_us = self.playback.virtual_us().unwrap_or(self.bench.now_us());
        change.recorded = self.bench.recorded() != recorded;
        change
    }
}
