//! A reader's place among a script's stops. See `docs/internals/PLAYBACK.md`.

use std::ops::Range;
use std::rc::Rc;

use lamplight_draw::kit::tour::{Fork, Span, StripView, TRACK_END, TourView, TrackPosition};
use lamplight_scenario::script::{Guide, Piece, Stop, Style};

use super::strip::{self, Marker};
use super::{Goal, reading_us};
use crate::parts::Parts;
use crate::script::Forks;
use crate::{Lang, Workbench};

/// How long a stop stays at least.
pub(crate) const STOP_US: u64 = 2_000_000;

/// A script's stops, of which there is at least one.
#[derive(Clone)]
pub struct Tour {
    guide: Rc<Guide>,
    /// The script's `whatif`, after the index of the first stop of its run.
    forks: Option<(usize, Rc<Forks>)>,
    marker: Option<Marker>,
    /// The stop whose caption shows. The cursor cannot tell it, because stops can share a step.
    index: usize,
    /// Whether the picture is still on its way to that stop.
    is_ahead: bool,
    /// How long the caption has been shown on the way to the stop, and at it.
    played_us: u64,
    held_us: u64,
    /// The cursor position at which the reader has left the script.
    fork: Option<u32>,
    /// Whether the first stop follows the last.
    pub(crate) loops: bool,
}

impl Tour {
    /// At the first stop. `None` if there is none.
    pub fn new(guide: &Guide) -> Option<Tour> {
        let tour = || Tour {
            guide: Rc::new(guide.clone()),
            forks: None,
            marker: None,
            index: 0,
            is_ahead: false,
            played_us: 0,
            held_us: 0,
            fork: None,
            loops: false,
        };
        (!guide.stops.is_empty()).then(tour)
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
        let explanations = verdicts.filter_map(|verdict| Some(verdict.explanation.as_ref()?.get(lang)));
        let texts = self.guide.stops.iter().map(|stop| stop.text_in(lang)).chain(explanations);
        texts.map(Guide::plain).collect()
    }

    pub fn index(&self) -> usize {
        self.index
    }

    pub fn stop(&self) -> Option<&Stop> {
        self.guide.stops.get(self.index)
    }

    /// A fork keeps the parts of its stop, so that nothing moves. But it follows the reader's key.
    pub fn parts(&self) -> Option<Parts> {
        let stop = self.stop()?;
        Parts::new(stop, stop.followed.clone().filter(|_| self.fork().is_none()))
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

    pub fn fork(&self) -> Option<u32> {
        self.fork
    }

    pub(crate) fn leave(&mut self, cursor: u32) {
        self.fork = Some(self.fork.map_or(cursor, |fork| fork.min(cursor)));
        self.marker = None;
    }

    /// Leaves the tour for the fork of one of the strip's cells, and returns that run.
    pub(crate) fn mark(&mut self, cell: usize) -> Option<Box<dyn Workbench>> {
        let (first, forks) = self.forks.clone()?;
        let (run, verdicts) = forks.run(cell)?;
        self.select(first + forks.block.own_stop, false);
        (self.fork, self.marker) = (Some(run.cursor()), Some(Marker { cell, verdicts }));
        Some(run)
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
        if self.guide.chapters.is_empty() { Goal::Stop { from, to } } else { Goal::TourStop { from, to } }
    }

    /// Shows the caption of a stop, on the way there or at it.
    pub(crate) fn select(&mut self, index: usize, is_ahead: bool) {
        self.index = index.min(self.last());
        self.is_ahead = is_ahead && self.index > 0;
        (self.played_us, self.held_us) = (0, 0);
    }

    pub(crate) fn arrive(&mut self) {
        self.is_ahead = false;
    }

    pub(crate) fn pass(&mut self, elapsed_us: u64) {
        let shown_us = if self.is_ahead { &mut self.played_us } else { &mut self.held_us };
        *shown_us = shown_us.saturating_add(elapsed_us);
    }

    /// How much longer the stop must stay. A reader who watches the messages has read only a part of the caption.
    pub(crate) fn unread_us(&self, lang: Lang) -> u64 {
        let reading_us = self.stop().map_or(0, |stop| reading_us(stop.text_in(lang)));
        let pause_us = if self.index == self.last() { STOP_US } else { 0 };
        (reading_us.saturating_sub(self.played_us / 2).max(STOP_US) + pause_us).saturating_sub(self.held_us)
    }

    /// Finds the stop that a cursor position leads to. Beyond the last one, the script says nothing.
    pub(crate) fn follow(&mut self, cursor: u32) {
        let leg = self.leg();
        if self.fork.is_some() || (self.is_ahead && leg.contains(&cursor)) {
            return;
        }
        if cursor != leg.end {
            let ahead = self.own_stops().find(|(_, stop)| stop.step >= cursor);
            let index = ahead.or(self.own_stops().last()).map_or(0, |(index, _)| index);
            self.select(index, cursor < self.step_of(index));
        } else {
            self.arrive();
        }
        if cursor > self.leg().end {
            self.leave(self.leg().end);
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

    /// For a host that does not draw the reader's interventions on the track.
    pub fn view_without_marks(&self, cursor: u32, lang: Lang) -> TourView {
        self.view(cursor, self.fork.map(|step| Fork { step, marks: Vec::new() }), lang)
    }

    /// `fork` is that of [`Tour::fork`], with its marks.
    pub(crate) fn view(&self, cursor: u32, fork: Option<Fork>, lang: Lang) -> TourView {
        let (positions, leg) = (self.positions(), self.leg());
        let position = |index: usize| positions.get(index).copied().unwrap_or(0);
        let (from, to) = (position(self.index.saturating_sub(1)), position(self.index));
        let left_at = self.fork.unwrap_or(cursor).clamp(leg.start, leg.end);
        let way = u32::from(to - from) * (left_at - leg.start) / (leg.end - leg.start).max(1);
        let title =
            |at: usize| self.guide.chapters.get(at).map_or("", |chapter| chapter.title_in(lang)).to_owned();
        let text = match self.fork {
            Some(_) => self.explanation(cursor, lang),
            None => self.stop().map(|stop| stop.text_in(lang)),
        };
        let span = |Piece { text, style }| Span {
            text: text.to_owned(),
            is_strong: style == Style::Strong,
            is_code: style == Style::Code,
        };
        TourView {
            stop: self.index,
            stops: self.guide.stops.len(),
            is_ahead: self.is_ahead,
            caption: text.into_iter().flat_map(Guide::pieces).map(span).collect(),
            highlighted: self
                .stop()
                .filter(|_| fork.is_none())
                .map(|stop| stop.highlighted.clone())
                .unwrap_or_default(),
            chapters: self
                .chapter_starts()
                .into_iter()
                .enumerate()
                .map(|(at, stop)| (title(at), position(stop)))
                .collect(),
            position: if self.is_ahead { from + way as TrackPosition } else { to },
            fork,
            strip: self.strip(&positions, lang),
        }
    }

    /// The author's explanation of the verdict that the marker's fork reaches at this cursor position.
    fn explanation(&self, cursor: u32, lang: Lang) -> Option<&str> {
        let (_, id) = self.marker.as_ref()?.verdicts.iter().find(|(step, _)| *step == cursor)?;
        Some(self.forks.as_ref()?.1.block.verdict(*id)?.explanation.as_ref()?.get(lang))
    }

    fn strip(&self, positions: &[TrackPosition], lang: Lang) -> Option<StripView> {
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
        let is_relevant = self.marker.is_some() || (is_reached && self.fork.is_none());
        Some(StripView { is_relevant, is_introduced: self.index == first + forks.block.own_stop, ..view })
    }
}
