//! Shows a beat without playing the way to it, for Back and for links.

use super::Playback;
use super::schedule::Start;
use super::traffic::Bookmark;
use crate::Workbench;

impl Playback {
    /// Shows a moment of a beat again. If the run does not have it at its cursor, the still picture is shown.
    pub fn restore(&mut self, bench: &mut dyn Workbench, Bookmark { window, start, done }: Bookmark) {
        let cursor = bench.cursor();
        self.reset();
        if window > cursor || start > done {
            return;
        }
        self.plan_from(bench, window, cursor);
        let Some(plan) = self.plan.as_ref().filter(|plan| {
            plan.log.cursor_after(done) == cursor
                && plan.beat_at(bench, start, self.pace).is_some_and(|beat| done <= beat.end)
        }) else {
            return self.reset();
        };
        let number = self.earlier_number();
        // The caption may still be that of the beat before.
        let before = plan.start_of_last_told(bench, start).unwrap_or(0);
        self.show_end_of_beat(bench, before);
        while self.done < start && self.schedule.is_some() {
            self.show_end_of_beat(bench, self.done);
        }
        if self.done > start {
            self.schedule = None;
            self.move_to(bench, start);
        }
        let earlier = self.caption(bench);
        self.begin(bench, Start { event: start, earlier, ..Start::default() });
        match &self.schedule {
            Some(schedule) if done < schedule.events.end => {
                self.screen_us = schedule.time_after(done).midpoint(schedule.time_after(done + 1));
                self.move_to(bench, done);
            }
            _ => _ = self.settle(bench),
        }
        self.beats_played = number;
    }

    /// Shows the end of the previous beat that tells something.
    pub fn previous_beat(&mut self, bench: &mut dyn Workbench) {
        self.follow(bench);
        let cursor = bench.cursor();
        let number = self.earlier_number();
        // A beat that has only just begun still looks like the end of the one before.
        let is_unseen =
            self.shot().is_some_and(|shot| shot.keeps_caption && shot.bookmark.start == self.done);
        let mut limit = self
            .schedule
            .as_ref()
            .map(|schedule| schedule.events.start.saturating_sub(usize::from(is_unseen)));
        if limit.is_none() {
            self.plan_around(bench, cursor.saturating_sub(1));
            limit = self.plan.as_ref().map(|plan| plan.log.events_until(cursor).saturating_sub(1));
        }
        let from = self.plan.as_ref().map_or(0, |plan| plan.log.from);
        let mut start =
            self.plan.as_ref().and_then(|plan| plan.start_of_last_told(bench, limit.unwrap_or(0)));
        if start.is_none() && from > 0 {
            self.plan_around(bench, from - 1);
            start = self
                .plan
                .as_ref()
                .and_then(|plan| plan.start_of_last_told(bench, plan.log.events_until(from)));
        }
        if let Some(event) = start {
            self.show_end_of_beat(bench, event);
            self.beats_played = number;
        } else {
            self.reset();
            bench.seek(from);
        }
    }

    /// A lower number tells the picture that its previous frame is not the past of the beat that is shown.
    fn earlier_number(&self) -> u32 {
        self.beats_played.saturating_sub(1)
    }

    /// Jumps to the end of the beat that starts at an event.
    fn show_end_of_beat(&mut self, bench: &mut dyn Workbench, event: usize) {
        self.schedule = None;
        self.move_to(bench, event);
        let earlier = self.caption(bench);
        self.begin(bench, Start { event, earlier, ..Start::default() });
        self.settle(bench);
    }
}
