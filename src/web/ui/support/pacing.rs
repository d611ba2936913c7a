//! When the page draws which of its parts, so that every frame stays short.
//!
//! What moves is painted in every frame. Everything else takes longer, so it takes turns:
//!
//! * While a run plays, one [`Part`] of the page is drawn at a time. Where that makes frames late, it is done less often.
//! * At rest the stage follows every change at once, and the panels follow one frame later, together with why the step
//!   happened. While somebody drags the needle, the two columns of panels are drawn by turns, and nobody asks why.
//!
//! [`Pacing`] only decides. It draws nothing and has no clock: whoever draws tells it the time.

/// The time from one part to the next while a run plays, in ms.
const PART_MS: f64 = 60.0;

/// The least time from one search for causes to the next while a run plays, in ms.
const CAUSES_MS: f64 = 560.0;

/// A search for causes is done piece by piece. After a piece that took one ms it pauses for this time, in ms, and after
/// one that took `n` ms for `n * n` times as long: a piece that makes a frame late is followed by a long pause.
const ASK_PAUSE_MS: f64 = 4.0;

/// The plots wait for that search, so one stall of the browser must not stop them for long.
const ASK_PAUSE_MS_MAX: f64 = 2_000.0;

/// While a stage waits for its turn, its messages are painted without it. This is how often they are asked for anew, in
/// ms; in between, those that are known move on.
const CROWD_MS: f64 = 30.0;

/// A stage with more parties and messages than this is crowded: it takes too long to be drawn in every frame.
const CROWD: usize = 24;

/// A frame that took more ms than this was late.
const FRAME_MS_LATE: f64 = 21.0;

/// How much longer parts wait for their turn after a frame that one of them made late.
const LONGER: f64 = 1.25;

/// How much shorter they wait after any other frame. The two are in balance where about one frame in a hundred is late.
const SHORTER: f64 = 0.9977;

/// Parts wait at most so many times as long as usual.
const STRETCH_MAX: f64 = 4.0;

/// Where parts wait more than so many times as long as usual, every stage counts as crowded.
const STRETCH_CROWDED: f64 = 2.0;

/// A new stage is shown before its panels are drawn, but they wait for no more than so many frames in a row.
const FRAMES_WAITED_MAX: u8 = 3;

/// How often each panel is drawn while somebody drags the needle, in ms.
const PANELS_MS: f64 = 250.0;

/// Panels that took longer than so many ms, half a frame, are drawn less often meanwhile: whoever drags the needle waits for them,
/// and needs the other half.
const PANELS_SLOW_MS: f64 = 8.0;

/// How often those are drawn, in ms: so seldom that of twenty moves that follow each other quickly no more than one waits for
/// them. They are not left until the needle rests, because what takes long once, on a busy machine, need not take long again.
const SLOW_PANELS_MS: f64 = 2_000.0;

/// Whoever moves the cursor again within so many ms drags the needle. (Or holds a key down, which is the same here.)
const DRAG_MS: f64 = 80.0;

/// The time that panels take does not count for that: else the first ones that take long would make the next move look like one
/// that stands alone, for which all panels are drawn, and so on. At most so many ms do not count, because nobody tells when the
/// browser is done.
const UNCOUNTED_MS_MAX: f64 = 200.0;

/// If looking up why a step happened took more ms than this the last time, the panels are drawn first, and the reasons follow.
/// It is more than a frame, because the browser may show one meanwhile.
const EXPLAIN_MS_QUICK: f64 = 30.0;

/// One wish can move the cursor several times: all moves within so many ms count as one.
const WISH_MS: f64 = 8.0;

/// A part of the page that is drawn by turns while a run plays.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Part {
    /// The nodes of a crowded stage. (Any other stage is drawn whenever it changes.)
    Stage,
    /// The sentence, the scrubber and the diagram.
    Sentence,
    /// The table.
    Table,
    /// The panel at the side.
    Side,
    /// The chain of causes with the code, and the metrics.
    Causes,
}

/// The order of the turns. People watch the stage and the sentence, so these come round more often than the rest.
const TURNS: [Part; 10] = [
    Part::Stage,
    Part::Sentence,
    Part::Stage,
    Part::Table,
    Part::Sentence,
    Part::Stage,
    Part::Side,
    Part::Sentence,
    Part::Stage,
    Part::Causes,
];

/// Panels that are drawn together.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Columns {
    /// The diagram and the table.
    Middle,
    /// The panel at the side.
    Side,
    /// All panels.
    All,
}

/// What a frame at rest is used for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PanelsDue {
    /// All panels are up to date, so there is time to paint the diagram.
    None,
    /// Nothing: somebody drags the needle, and panels were drawn only a short time ago, or take long.
    Later,
    /// Nothing: a new stage is shown first, and the panels need another frame.
    NextFrame,
    /// These panels.
    Now(Columns),
}

/// Remembers what was drawn when, and decides what is drawn next.
#[derive(Clone, PartialEq, Debug)]
pub struct Pacing {
    /// When the last frame began, unless nothing has moved since.
    frame_ms: Option<f64>,
    /// Whether more than motion was drawn in it.
    was_drawn: bool,
    /// How many times as long as usual parts wait for their turn.
    stretch: f64,

    // While a run plays.
    /// Whether the stage waits for its turn, because it has changed since it was drawn.
    is_stage_old: bool,
    /// When its messages were last painted without it.
    crowd_ms: f64,
    /// Whose turn is next, as a position in [`TURNS`].
    turn: usize,
    /// When the last part was drawn.
    part_ms: f64,
    /// When the last search for causes began.
    causes_ms: f64,
    /// Until when it pauses.
    ask_after_ms: f64,

    // At rest.
    /// Whether the panels in the middle still show an earlier moment.
    is_middle_old: bool,
    /// Whether the panel at the side does.
    is_side_old: bool,
    /// Which of the two columns is next while somebody drags the needle.
    is_middle_next: bool,
    /// When the cursor was last moved.
    moved_ms: f64,
    /// Since when panels are being drawn, unless something else has had its turn since.
    drawing_since_ms: Option<f64>,
    /// How long panels took since the cursor was last moved, together with what the browser does to show them.
    drew_ms: f64,
    /// Whether somebody drags the needle.
    is_dragged: bool,
    /// When the page was last drawn while panels were old.
    page_ms: f64,
    /// When panels were last drawn.
    panels_ms: f64,
    /// How long that took.
    panels_took_ms: f64,
    /// For how many frames in a row they have let a new stage be shown first.
    frames_waited: u8,
    /// Whether the last frame was used for panels, and the page was not drawn since.
    has_drawn_panels: bool,
    /// How long it took to look up why a step happened.
    explaining_took_ms: f64,
}

impl Default for Pacing {
    fn default() -> Self {
        Pacing {
            frame_ms: None,
            was_drawn: false,
            stretch: 1.0,
            is_stage_old: false,
            crowd_ms: 0.0,
            turn: 0,
            part_ms: 0.0,
            causes_ms: 0.0,
            ask_after_ms: 0.0,
            is_middle_old: false,
            is_side_old: false,
            is_middle_next: true,
            moved_ms: f64::NEG_INFINITY,
            drawing_since_ms: None,
            drew_ms: 0.0,
            is_dragged: false,
            page_ms: 0.0,
            panels_ms: f64::NEG_INFINITY,
            panels_took_ms: 0.0,
            frames_waited: 0,
            has_drawn_panels: false,
            explaining_took_ms: 0.0,
        }
    }
}

/// Frames in which something moves.
impl Pacing {
    /// A frame begins. Returns how much time has passed since the last one, in µs, or 0 if nothing has moved since.
    pub fn begin_frame(&mut self, now_ms: f64) -> u64 {
        let elapsed_ms = self.frame_ms.map_or(0.0, |last_ms| (now_ms - last_ms).max(0.0));
        self.frame_ms = Some(now_ms);
        // A frame in which only motion was painted would have been late anyway.
        let is_late = std::mem::take(&mut self.was_drawn) && elapsed_ms > FRAME_MS_LATE;
        self.stretch = (self.stretch * if is_late { LONGER } else { SHORTER }).clamp(1.0, STRETCH_MAX);
        (elapsed_ms * 1000.0) as u64
    }

    /// The frame ends. `drawn` says whether more than motion was drawn in it.
    pub fn end_frame(&mut self, drawn: bool) {
        self.was_drawn = drawn;
    }

    /// Nothing moves any more, so the time until the next frame does not count.
    pub fn rest(&mut self) {
        self.frame_ms = None;
    }

    /// The stage has changed while its run plays; `crowd` is how many parties and messages it has. Returns whether it
    /// waits for its turn. Then all that changes until that time is drawn at once.
    pub fn defer_stage(&mut self, crowd: usize) -> bool {
        let is_deferred = crowd > CROWD || self.stretch > STRETCH_CROWDED;
        self.is_stage_old |= is_deferred;
        is_deferred
    }

    /// Whether the stage waits to be drawn.
    pub fn is_stage_old(&self) -> bool {
        self.is_stage_old
    }

    /// The stage was drawn as it is now.
    pub fn stage_drawn(&mut self) {
        self.is_stage_old = false;
    }

    /// Whether the messages of a stage that waits should be painted now. If so, they count as painted.
    pub fn next_crowd(&mut self, now_ms: f64) -> bool {
        let is_due = self.is_stage_old && now_ms - self.crowd_ms >= CROWD_MS;
        if is_due {
            self.crowd_ms = now_ms;
        }
        is_due
    }

    /// The part of the page that should be drawn now, if it is time for one. It counts as drawn.
    ///
    /// `is_asking` says whether the last search for causes still goes on: no other begins before it has ended.
    pub fn next_part(&mut self, now_ms: f64, is_asking: bool) -> Option<Part> {
        if now_ms - self.part_ms < PART_MS * self.stretch {
            return None;
        }
        let is_due = |part: Part| match part {
            Part::Stage => self.is_stage_old,
            Part::Causes => !is_asking && now_ms - self.causes_ms >= CAUSES_MS * self.stretch,
            Part::Sentence | Part::Table | Part::Side => true,
        };
        let mut turns = TURNS.into_iter().enumerate().cycle().skip(self.turn).take(TURNS.len());
        let (turn, part) = turns.find(|(_, part)| is_due(*part))?;
        self.turn = (turn + 1) % TURNS.len();
        self.part_ms = now_ms;
        match part {
            Part::Stage => self.is_stage_old = false,
            Part::Causes => self.causes_ms = now_ms,
            Part::Sentence | Part::Table | Part::Side => {}
        }
        Some(part)
    }

    /// Whether the search for causes may go on now.
    pub fn may_ask(&self, now_ms: f64) -> bool {
        now_ms >= self.ask_after_ms
    }

    /// The search went on, and that took so long.
    pub fn asked(&mut self, now_ms: f64, taken_ms: f64) {
        self.ask_after_ms = now_ms + (ASK_PAUSE_MS * taken_ms * taken_ms).min(ASK_PAUSE_MS_MAX);
    }
}

/// A page at rest.
impl Pacing {
    /// Something has changed. `has_moved` says whether the cursor has moved.
    pub fn changed(&mut self, now_ms: f64, has_moved: bool) {
        (self.is_middle_old, self.is_side_old) = (true, true);
        self.has_time(now_ms);
        let since_ms = now_ms - self.moved_ms;
        if since_ms > WISH_MS {
            self.is_dragged = since_ms - self.drew_ms < DRAG_MS;
            if has_moved {
                (self.moved_ms, self.drew_ms) = (now_ms, 0.0);
            }
        }
    }

    /// The browser has shown what was drawn before, and the page has its turn again.
    pub fn has_time(&mut self, now_ms: f64) {
        if let Some(since_ms) = self.drawing_since_ms.take() {
            self.drew_ms = (self.drew_ms + now_ms - since_ms).clamp(0.0, UNCOUNTED_MS_MAX);
        }
    }

    /// Whether the panels in the middle, and the one at the side, still show an earlier moment.
    pub fn old_columns(&self) -> [bool; 2] {
        [self.is_middle_old, self.is_side_old]
    }

    /// Whether any panel does.
    pub fn are_panels_old(&self) -> bool {
        self.is_middle_old || self.is_side_old
    }

    /// The page was drawn. Returns whether panels and diagram need a frame of their own: not if they just had one.
    pub fn page_drawn(&mut self, now_ms: f64) -> bool {
        if self.are_panels_old() {
            self.page_ms = now_ms;
        }
        let has_drawn_panels = std::mem::take(&mut self.has_drawn_panels);
        if has_drawn_panels {
            self.panels_took_ms = now_ms - self.panels_ms;
        }
        !has_drawn_panels
    }

    /// What the frame that began at this time is used for. `is_wide` says whether the panels stand in two columns.
    pub fn panels_due(&mut self, now_ms: f64, is_wide: bool) -> PanelsDue {
        let is_old = self.are_panels_old();
        // Two columns take turns, so that each of them is drawn as often as one would be.
        let each_ms = if self.panels_took_ms > PANELS_SLOW_MS { SLOW_PANELS_MS } else { PANELS_MS };
        let pause_ms = if is_wide { each_ms / 2.0 } else { each_ms };
        if is_old && self.is_dragged && now_ms - self.panels_ms < pause_ms {
            return PanelsDue::Later;
        }
        // What was drawn after this frame began is shown when it ends. Drawing panels now would delay that.
        let is_stage_new = self.page_ms > now_ms;
        if is_old && is_stage_new && self.frames_waited < FRAMES_WAITED_MAX {
            self.frames_waited += 1;
            return PanelsDue::NextFrame;
        }
        self.frames_waited = 0;
        self.has_drawn_panels = is_old;
        if !is_old {
            PanelsDue::None
        } else if !self.is_dragged || !is_wide {
            PanelsDue::Now(Columns::All)
        } else if self.is_middle_next {
            PanelsDue::Now(Columns::Middle)
        } else {
            PanelsDue::Now(Columns::Side)
        }
    }

    /// Whether why the step happened is looked up before the panels are drawn, so that all of it is shown at once. Not while
    /// somebody drags the needle, and not where it takes long.
    pub fn explains_at_once(&self) -> bool {
        !self.is_dragged && self.explaining_took_ms <= EXPLAIN_MS_QUICK
    }

    /// It was looked up why the step happened, and that took so long.
    pub fn explained(&mut self, taken_ms: f64) {
        self.explaining_took_ms = taken_ms;
    }

    /// These panels are drawn as things are now.
    pub fn panels_drawn(&mut self, columns: Columns, now_ms: f64) {
        self.panels_ms = now_ms;
        self.drawing_since_ms = Some(now_ms);
        match columns {
            Columns::Middle => (self.is_middle_old, self.is_middle_next) = (false, false),
            Columns::Side => (self.is_side_old, self.is_middle_next) = (false, true),
            Columns::All => (self.is_middle_old, self.is_side_old) = (false, false),
        }
    }
}

#[cfg(test)]
#[path = "pacing_tests.rs"]
mod tests;
