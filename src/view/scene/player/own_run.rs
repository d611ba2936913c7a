//! The reader's own run as a tour. It has a stop where it leaves the script, and one for each move.

use std::rc::Rc;

use super::SavedRun;
use super::repairs::RepairSearch;
use crate::commentary::Span;
use crate::playback::Tour;
use crate::referee::{JudgedMove, Repair};
use crate::{Lang, Workbench};

/// Earlier moves stay in the run, but have no stop.
const MOVES_MAX: usize = 40;

#[derive(Clone)]
pub(super) struct OwnRun {
    /// The cursor position at which it leaves the script, and the script's stop at that time.
    pub from: u32,
    pub origin: usize,
    /// What began it, if that was no intervention: a new setup, or a broken rule.
    pub opening: Option<Rc<JudgedMove>>,
    /// The cursor position from which it plays to the harm of that rule.
    pub without_rule: Option<u32>,
    /// Whether the reader's command has taken the place of the script's.
    pub replaces_command: bool,
    /// Whether Next and Play go by beats, and not by stops.
    pub by_beats: bool,
    /// Whether a program has made the moves. It has its own words for them, so they get no verdicts.
    pub is_silent: bool,
    pub tour: Tour,
    stops: Vec<MoveStop>,
    /// The language of the stops, and whether the run has changed since they were found.
    lang: Option<Lang>,
    is_stale: bool,
}

#[derive(Clone)]
pub(super) struct MoveStop {
    pub judged: Rc<JudgedMove>,
    /// The cursor position of the verdict, or of the next move if that came first.
    pub step: u32,
    search: Option<RepairSearch>,
}

impl MoveStop {
    pub(super) fn is_interrupted(&self) -> bool {
        self.step < self.judged.verdict.step
    }

    pub(super) fn repairs(&self) -> &[Repair] {
        self.search.as_ref().and_then(RepairSearch::found).unwrap_or_default()
    }
}

impl OwnRun {
    pub(super) fn new(from: u32, origin: usize) -> OwnRun {
        OwnRun {
            from,
            origin,
            opening: None,
            without_rule: None,
            replaces_command: false,
            by_beats: false,
            is_silent: false,
            tour: Tour::of_moves([(from, String::new())]),
            stops: Vec::new(),
            lang: None,
            is_stale: true,
        }
    }

    pub(super) fn of_saved(&SavedRun { from, origin, by_beats, without_rule, .. }: &SavedRun) -> OwnRun {
        OwnRun { by_beats, without_rule, ..OwnRun::new(from, origin) }
    }

    /// Without its link.
    pub(super) fn saved(&self, is_shown: bool) -> SavedRun {
        let &OwnRun { from, origin, by_beats, without_rule, .. } = self;
        SavedRun { link: None, from, origin, is_shown, by_beats, without_rule }
    }

    pub(super) fn stops(&self) -> &[MoveStop] {
        &self.stops
    }

    /// The move whose stop is shown or approached.
    pub(super) fn current(&self) -> Option<&MoveStop> {
        self.stops.get(self.tour.index().checked_sub(1)?)
    }

    /// Whether it only shows a broken rule, and the reader has added nothing.
    pub(super) fn is_demonstration(&self) -> bool {
        self.stops.len() == 1 && self.without_rule.is_some()
    }

    /// Notes that the run differs from a cursor position on.
    pub(super) fn change_from(&mut self, cursor: u32) {
        if cursor < self.from {
            (self.from, self.opening, self.without_rule) = (cursor, None, None);
        }
        self.stops.retain(|stop| stop.judged.steps.end <= cursor);
        self.is_stale = true;
    }

    pub(super) fn forget(&mut self) {
        self.stops.clear();
        self.is_stale = true;
    }

    /// Judges the moves that have no verdict in this language yet.
    pub(super) fn refresh(&mut self, bench: &dyn Workbench, lang: Lang) {
        let is_due = (self.is_stale || self.lang != Some(lang)) && !self.is_silent;
        let Some(referee) = bench.referee().filter(|_| is_due) else { return };
        let mut known = std::mem::take(&mut self.stops);
        if self.lang != Some(lang) {
            known.clear();
            if let Some(start) = self.without_rule {
                self.opening = referee.harm(start, lang).map(Rc::new);
                self.without_rule.take_if(|_| self.opening.is_none());
            }
        }
        (self.lang, self.is_stale) = (Some(lang), false);
        let moves = referee.moves_from(self.from);
        let skipped = moves.len().saturating_sub(MOVES_MAX);
        let new = |judged: Rc<JudgedMove>| MoveStop { step: judged.verdict.step, judged, search: None };
        self.stops.extend(self.opening.clone().filter(|_| skipped == 0).map(new));
        for steps in moves.into_iter().skip(skipped) {
            if let Some(previous) = self.stops.last_mut() {
                previous.step = previous.judged.verdict.step.min(steps.start);
            }
            let kept = known.iter().find(|stop| stop.judged.steps == steps);
            let kept = kept.map(|stop| MoveStop { step: stop.judged.verdict.step, ..stop.clone() });
            self.stops.extend(kept.or_else(|| Some(new(Rc::new(referee.judge(steps, lang)?)))));
        }
        let start = self.stops.first().map_or(self.from, |stop| stop.judged.steps.start);
        let stops = self.stops.iter().map(|stop| (stop.step, Span::joined(&stop.judged.verdict.caption)));
        let index = self.tour.index();
        self.tour = Tour::of_moves([(start, String::new())].into_iter().chain(stops));
        self.tour.select(index, false);
        self.tour.follow(bench.cursor());
    }

    /// Tries one more repair for the current stop, or all that are left.
    pub(super) fn search_repairs(&mut self, bench: &dyn Workbench, finishes: bool) {
        let stop = self.tour.index().checked_sub(1).and_then(|index| self.stops.get_mut(index));
        let stop = stop.filter(|stop| stop.judged.verdict.is_blocked && !stop.is_interrupted());
        let (Some(stop), Some(referee), Some(lang)) = (stop, bench.referee(), self.lang) else { return };
        let search = stop.search.get_or_insert_with(|| RepairSearch::new(referee, &stop.judged, lang));
        while search.found().is_none() {
            search.advance(referee, &stop.judged, lang);
            if !finishes {
                break;
            }
        }
    }
}
