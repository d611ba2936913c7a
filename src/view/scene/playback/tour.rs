//! A reader's place among a script's stops. See `docs/internals/PLAYBACK.md`.

use std::ops::Range;
use std::rc::Rc;

use lamplight_draw::kit::tour::{StripView, TRACK_END, TourView, TrackPosition};
use lamplight_scenario::script::{Caption, Guide, Piece, Stop, Style, Verdict};

use super::strip::{self, Marker};
use super::{Goal, reading_us};
use crate::commentary::{Button, Press, Span};
use crate::script::Forks;
use crate::{Lang, Workbench, say, word};

/// How long a stop stays at least.
pub(crate) const STOP_US: u64 = 2_000_000;

/// The track of a reader's run has room for this many moves, so that their first ones do not rescale it.
const MOVES_ROOM: usize = 4;

/// The stops of a script or of a reader's run, of which there is at least one.
#[derive(Clone)]
pub struct Tour {
    guide: Rc<Guide>,
    /// The script's `whatif`, after the index of the first stop of its run.
    forks: Option<(usize, Rc<Forks>)>,
    marker: Option<Marker>,
    /// The stop that the reader has left for the marker's fork.
    left_at: Option<usize>,
    /// The stop that the picture shows or approaches. The cursor cannot tell it, because stops can share a step.
    index: usize,
    /// Whether the picture is still on its way to that stop.
    is_ahead: bool,
    /// How long the stop has been shown.
    held_us: u64,
    /// Whether its stops are the verdicts on a reader's moves.
    has_moves: bool,
    /// Whether the way to this stop has the script's command, after the reader has tried another.
    pub(crate) is_resumed: bool,
    /// Whether the first stop follows the last.
    pub(crate) loops: bool,
    pub(crate) is_figure: bool,
}

impl Tour {
    /// At the first stop. `None` if there is none.
    pub fn new(guide: &Guide) -> Option<Tour> {
        (!guide.stops.is_empty()).then(|| Tour::of(guide.clone()))
    }

    /// Each stop has its cursor position and its caption, which decides how long it stays.
    pub(crate) fn of_moves(stops: impl IntoIterator<Item = (u32, String)>) -> Tour {
        let mut guide = Guide::default();
        guide.stops.extend(stops.into_iter().map(|(step, text)| Stop::plain(step, text)));
        Tour { has_moves: true, ..Tour::of(guide) }
    }

    fn of(guide: Guide) -> Tour {
        Tour {
            guide: Rc::new(guide),
            forks: None,
            marker: None,
            left_at: None,
            index: 0,
            is_ahead: false,
            held_us: 0,
            has_moves: false,
            is_resumed: false,
            loops: false,
            is_figure: false,
        }
    }

    /// Goes to the stop of a tour that has the same stops.
    pub(crate) fn take_place_of(&mut self, other: Option<&Tour>) {
        (self.index, self.loops) = other.map_or((0, false), |other| (other.index, other.loops));
    }

    pub(crate) fn with_forks(self, forks: Option<(usize, Rc<Forks>)>) -> Tour {
        Tour { forks, ..self }
    }

    /// The tour of the first run's stops up to a cursor position. `None` if there is none.
    pub fn until(&self, end: u32) -> Option<Tour> {
        let mut guide = Guide::clone(&self.guide);
        guide.stops.retain(|stop| stop.run == 0 && stop.step <= end);
        guide.chapters.retain(|chapter| chapter.first_stop < guide.stops.len());
        let forks =
            self.forks.clone().filter(|(first, forks)| first + forks.block.to_stop < guide.stops.len());
        Some(Tour::new(&guide)?.with_forks(forks))
    }

    /// The stops and chapters of all runs.
    pub fn guide(&self) -> &Guide {
        &self.guide
    }

    /// The forks of its `whatif`.
    pub(crate) fn forks(&self) -> Option<&Forks> {
        self.forks.as_ref().map(|(_, forks)| forks.as_ref())
    }

    /// Every sentence of the author that may be shown, without emphasis.
    pub fn captions(&self, lang: Lang) -> Vec<String> {
        let verdicts = self.forks.iter().flat_map(|(_, forks)| forks.block.rows.iter().flatten());
        let explanations =
            verdicts.filter_map(|verdict| Some(verdict.explanation.as_ref()?.get(lang).to_string()));
        self.guide.stops.iter().map(|stop| stop.caption(lang).to_string()).chain(explanations).collect()
    }

    pub fn index(&self) -> usize {
        self.index
    }

    pub fn stop(&self) -> Option<&Stop> {
        self.guide.stops.get(self.index)
    }

    pub(crate) fn last(&self) -> usize {
        self.guide.stops.len().saturating_sub(1)
    }

    pub(crate) fn is_ahead(&self) -> bool {
        self.is_ahead
    }

    pub(crate) fn is_at_end(&self) -> bool {
        !self.is_ahead && self.index == self.last()
    }

    /// Whether nothing is left to play.
    pub(crate) fn is_over(&self) -> bool {
        self.is_at_end() && !self.loops
    }

    /// The cursor position of the last stop in the run that is shown.
    pub fn last_step(&self) -> u32 {
        self.own_stops().last().map_or(0, |(_, stop)| stop.step)
    }

    pub(crate) fn first_step(&self) -> u32 {
        self.step_of(0)
    }

    pub(crate) fn marked_cell(&self) -> Option<usize> {
        self.marker.as_ref().map(|marker| marker.cell)
    }

    /// The cursor position at which the marker's fork leaves the script.
    pub(crate) fn marked_step(&self) -> Option<u32> {
        self.forks()?.cursors.clone().nth(self.marked_cell()?)
    }

    pub(crate) fn unmark(&mut self) {
        self.marker = None;
    }

    /// The question of its `whatif`.
    pub(crate) fn question(&self, lang: Lang) -> Option<&str> {
        Some(self.forks()?.block.question.get(lang))
    }

    /// Leaves the tour for the fork of one of the strip's cells, and returns that run.
    pub(crate) fn mark(&mut self, cell: usize) -> Option<Box<dyn Workbench>> {
        let (first, forks) = self.forks.clone()?;
        let (run, verdicts) = forks.run(cell)?;
        let left_at = self.stop_to_return_to();
        self.select(first + forks.block.own_stop, false);
        self.left_at = Some(left_at);
        self.marker = Some(Marker { cell, verdicts });
        Some(run)
    }

    pub(crate) fn stop_to_return_to(&self) -> usize {
        self.left_at.unwrap_or(self.index)
    }

    /// The cursor position of the next verdict on that fork.
    pub(crate) fn next_verdict(&self, cursor: u32) -> Option<u32> {
        self.marker.as_ref()?.verdicts.iter().map(|(step, _)| *step).find(|step| *step > cursor)
    }

    /// Which of the script's runs the stop is in.
    pub(crate) fn run(&self) -> usize {
        self.stop().map_or(0, |stop| stop.run)
    }

    /// The stops of that run, with their indexes.
    fn own_stops(&self) -> impl Iterator<Item = (usize, &Stop)> {
        self.guide.stops.iter().enumerate().filter(|(_, stop)| stop.run == self.run())
    }

    fn step_of(&self, index: usize) -> u32 {
        self.guide.stops.get(index).map_or(0, |stop| stop.step)
    }

    /// The cursor positions of the previous stop and of this one. A run starts at its first stop.
    pub(crate) fn leg(&self) -> Range<u32> {
        let previous = self.own_stops().find(|(index, _)| index + 1 == self.index);
        previous.map_or(self.step_of(self.index), |(_, stop)| stop.step)..self.step_of(self.index)
    }

    /// Passes the stops that share this one's picture.
    pub(crate) fn skip_to_next_leg(&mut self) {
        let last = self.own_stops().filter(|(_, stop)| stop.step == self.leg().end).last();
        if let Some((index, _)) = last.filter(|_| !self.is_ahead) {
            self.select(index, false);
        }
    }

    /// The cursor position of the next stop that has another picture.
    pub(crate) fn next_step(&self) -> u32 {
        let here = self.leg().end;
        let later = self.own_stops().map(|(_, stop)| stop.step).find(|step| *step > here);
        later.filter(|_| !self.is_ahead).unwrap_or(here)
    }

    pub(crate) fn goal(&self) -> Goal {
        let Range { start: from, end: to } = self.leg();
        match self.guide.chapters.is_empty() {
            _ if self.has_moves => Goal::Verdict { from, to },
            true if self.is_figure => Goal::FigureStop { from, to },
            true => Goal::Stop { from, to },
            false => Goal::TourStop { from, to },
        }
    }

    /// Chooses a stop, on the way there or at it.
    pub(crate) fn select(&mut self, index: usize, is_ahead: bool) {
        self.index = index.min(self.last());
        self.is_ahead = is_ahead && self.index > 0;
        self.left_at = None;
        (self.held_us, self.is_resumed) = (0, false);
    }

    pub(crate) fn arrive(&mut self) {
        self.is_ahead = false;
    }

    pub(crate) fn pass(&mut self, elapsed_us: u64) {
        self.held_us = if self.is_ahead { 0 } else { self.held_us.saturating_add(elapsed_us) };
    }

    /// How much longer the stop must stay.
    pub(crate) fn unread_us(&self, lang: Lang) -> u64 {
        let reading_us = self.stop().map_or(0, |stop| reading_us(&stop.caption(lang).to_string()));
        let pause_us = if self.index == self.last() { STOP_US } else { 0 };
        (reading_us.max(STOP_US) + pause_us).saturating_sub(self.held_us)
    }

    /// Finds the stop that a cursor position leads to. Beyond the last stop, that one stays.
    pub(crate) fn follow(&mut self, cursor: u32) {
        let (cursor, leg) = (cursor.min(self.last_step()), self.leg());
        if self.is_ahead && leg.contains(&cursor) {
            return;
        }
        if cursor != leg.end {
            let ahead = self.own_stops().find(|(_, stop)| stop.step >= cursor);
            let index = ahead.or(self.own_stops().last()).map_or(0, |(index, _)| index);
            self.select(index, cursor < self.step_of(index));
        } else {
            self.arrive();
        }
    }

    /// Chooses a stop as [`Tour::select`] does, unless the cursor position is not on the way to it.
    pub(crate) fn resume(&mut self, index: usize, is_ahead: bool, cursor: u32) {
        self.select(index, is_ahead);
        if cursor != self.leg().end {
            self.follow(cursor);
        }
    }

    /// The first stop of each chapter.
    fn chapter_starts(&self) -> Vec<usize> {
        match self.guide.chapters.as_slice() {
            [] => (0..=self.last()).collect(),
            chapters => chapters.iter().map(|chapter| chapter.first_stop).collect(),
        }
    }

    /// The first stop of the next chapter, or of the previous one.
    pub(crate) fn chapter_stop(&self, forward: bool) -> usize {
        let mut starts = self.chapter_starts().into_iter();
        match forward {
            true => starts.find(|start| *start > self.index).unwrap_or(self.last()),
            false => starts.rfind(|start| *start < self.index).unwrap_or(0),
        }
    }

    /// Where each stop is on the track. Chapters are evenly spaced, and so are the stops within one.
    fn positions(&self) -> Vec<TrackPosition> {
        if self.has_moves {
            let room = self.last().max(MOVES_ROOM);
            return (0..=self.last())
                .map(|at| (usize::from(TRACK_END) * at / room) as TrackPosition)
                .collect();
        }
        let mut bounds = [vec![0], self.chapter_starts(), vec![self.last()]].concat();
        bounds.dedup();
        let parts = bounds.len().saturating_sub(1).max(1);
        let spans = bounds.iter().zip(bounds.iter().skip(1)).enumerate();
        let positions = spans.flat_map(|(part, (first, end))| {
            let count = end - first;
            (0..count).map(move |at| usize::from(TRACK_END) * (part * count + at) / (parts * count))
        });
        positions.map(|position| position as TrackPosition).chain([TRACK_END]).collect()
    }

    /// Selects the stop that a position of the track leads to, and returns its cursor position. A stop attracts what is near.
    pub(crate) fn seek(&mut self, position: TrackPosition) -> u32 {
        let positions = self.positions();
        let index = positions.iter().filter(|at| **at < position).count().min(self.last());
        let [from, to] =
            [index.saturating_sub(1), index].map(|at| u32::from(positions.get(at).copied().unwrap_or(0)));
        let tenths = 10 * u32::from(position).saturating_sub(from) / (to - from).max(1);
        self.select(if tenths == 0 { index.saturating_sub(1) } else { index }, (1..9).contains(&tenths));
        let leg = self.leg();
        if !self.is_ahead || leg.is_empty() {
            self.arrive();
            return leg.end;
        }
        leg.start + (leg.end - leg.start) * (u32::from(position) - from) / (to - from).max(1)
    }

    /// The bar, without the buttons that lead to other runs.
    pub fn view(&self, cursor: u32, lang: Lang) -> TourView {
        let (positions, leg) = (self.positions(), self.leg());
        let position = |index: usize| positions.get(index).copied().unwrap_or(0);
        let (from, to) = (position(self.index.saturating_sub(1)), position(self.index));
        let way = u32::from(to - from) * (cursor.clamp(leg.start, leg.end) - leg.start)
            / (leg.end - leg.start).max(1);
        let title =
            |at: usize| self.guide.chapters.get(at).map_or("", |chapter| chapter.title_in(lang)).to_owned();
        let (strip, stops) = (self.strip(&positions, cursor, lang), self.guide.stops.len());
        let is_at_end = self.marker.is_none() && self.is_at_end();
        let has_track = strip.is_some() || !self.guide.chapters.is_empty();
        TourView {
            stop: self.index,
            stops,
            is_ahead: self.is_ahead,
            is_at_end,
            is_own_run: false,
            has_track,
            script_has_track: has_track,
            chapters: self
                .chapter_starts()
                .into_iter()
                .enumerate()
                .map(|(at, stop)| (title(at), position(stop)))
                .collect(),
            results: Vec::new(),
            position: if self.is_ahead { from + way as TrackPosition } else { to },
            strip,
            count: say!(lang, "{} of {stops}", "{} / {stops}", self.index + 1),
            back: Button::new(
                word!(lang, "Back", "上一步"),
                (self.marker.is_some() || self.index > 0).then_some(Press::Back),
            ),
            next: Button::new(word!(lang, "Next", "下一步"), (!is_at_end).then_some(Press::Next)),
            swap: None,
        }
    }

    /// A stop's sentence is not true before the picture has arrived, so the previous one stays, without its invitation.
    pub(crate) fn caption(&self, lang: Lang) -> Vec<Span> {
        let text = match self.is_ahead {
            true => self
                .guide
                .stops
                .get(self.index.saturating_sub(1))
                .map(|stop| stop.narration.get(lang).clone()),
            false => self.stop().map(|stop| stop.caption(lang)),
        };
        text.as_ref().map(spans).unwrap_or_default()
    }

    /// The outcome that the marker's fork reaches at this cursor position.
    pub(crate) fn outcome(&self, cursor: u32) -> Option<&Verdict> {
        let (_, id) = self.marker.as_ref()?.verdicts.iter().find(|(step, _)| *step == cursor)?;
        self.forks()?.block.verdict(*id)
    }

    fn strip(&self, positions: &[TrackPosition], cursor: u32, lang: Lang) -> Option<StripView> {
        let (first, forks) = self.forks.as_ref().filter(|(_, forks)| !forks.verdicts().is_empty())?;
        let last = first + forks.block.to_stop;
        let position = |index: usize| u32::from(positions.get(index).copied().unwrap_or(TRACK_END));
        let on_track = |cursor: u32| {
            let index = (first + 1..last).find(|index| self.step_of(*index) >= cursor).unwrap_or(last);
            let (from, to) = (self.step_of(index.saturating_sub(1)), self.step_of(index));
            let (start, end) = (position(index.saturating_sub(1)), position(index));
            start + (end - start) * cursor.saturating_sub(from) / to.saturating_sub(from).max(1)
        };
        let edges = forks.cursors.clone().map(on_track).chain([position(last)]);
        let view =
            strip::view(forks, edges.map(|it| it as TrackPosition).collect(), self.marker.as_ref(), lang);
        let is_reached =
            self.index >= first + forks.block.from_stop && self.run() == self.guide.stops.get(last)?.run;
        let is_relevant = self.marker.is_some() || is_reached;
        let is_introduced = self.index == first + forks.block.own_stop;
        let present =
            forks.cursors.clone().position(|at| at == cursor).filter(|_| is_reached && self.marker.is_none());
        Some(StripView { present, is_relevant, is_introduced, ..view })
    }
}

/// An author's text with its emphasis.
pub(crate) fn spans(caption: &Caption) -> Vec<Span> {
    let span = |Piece { text, style }| Span {
        text,
        is_strong: style == Style::Strong,
        is_code: style == Style::Code,
    };
    caption.pieces().into_iter().map(span).collect()
}
