//! What a figure plays. Its host keeps that apart from the player between requests, because the page's own calls move the
//! cursor and put it back.

use serde::{Deserialize, Serialize};

use super::{Action, Change, Command, Motion, Player};
use crate::Lang;
use crate::playback::{Goal, Playback, Tour};

#[derive(Default)]
pub struct Presentation {
    pub tour: Option<Tour>,
    pub playback: Playback,
    end: Option<Goal>,
    /// Where it has left the cursor.
    cursor: u32,
}

/// How far a figure plays by itself.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Reach {
    Paused,
    NextStop,
    End,
}

/// How a figure is set at the moment of a request.
#[derive(Clone, Copy, Debug, Deserialize)]
pub struct Setting {
    pub reach: Reach,
    /// False if the figure is out of view, or its reader prefers reduced motion.
    pub glides: bool,
    pub loops: bool,
}

#[doc(hidden)]
impl Player {
    /// Goes on with a presentation. It finds its stop again if something else has moved the cursor, or if `is_fresh`.
    pub fn present(&mut self, presentation: Presentation, setting: Setting, is_fresh: bool, lang: Lang) {
        let Presentation { tour, playback, end, cursor } = presentation;
        (self.tour, self.playback, self.end) = (tour, playback, end);
        (self.beats, self.glides) = (Some(lang), setting.glides);
        self.tour.iter_mut().for_each(|tour| tour.loops = setting.loops);
        if is_fresh || cursor != self.bench.cursor() {
            self.playback.reset();
            self.end = None;
            self.find_nearest_stop();
        }
        self.motion = match setting.reach {
            Reach::Paused => Motion::Still,
            Reach::NextStop => Motion::OneBeat,
            Reach::End => Motion::Playing,
        };
    }

    /// Hands the presentation back, and stands still.
    pub fn withdraw(&mut self) -> (Presentation, Reach) {
        let reach = match std::mem::replace(&mut self.motion, Motion::Still) {
            Motion::Playing => Reach::End,
            Motion::OneBeat => Reach::NextStop,
            _ => Reach::Paused,
        };
        self.beats = None;
        let (tour, playback) = (self.tour.take(), std::mem::take(&mut self.playback));
        (Presentation { tour, playback, end: self.end.take(), cursor: self.bench.cursor() }, reach)
    }

    /// A figure's `start` or `end` may lie beyond the last stop, whose caption then stays.
    pub fn find_nearest_stop(&mut self) {
        self.tour.iter_mut().for_each(|tour| tour.follow(self.bench.cursor().min(tour.last_step())));
    }

    pub fn end_tour(&mut self) {
        self.tour = None;
    }

    /// Lets any amount of screen time pass.
    pub fn play_for(&mut self, screen_us: u64) -> Change {
        if self.is_moving() { self.tick_beats(screen_us) } else { Change::default() }
    }

    /// Plays on if this is the script's own next command or operation. `None` if it is not.
    pub fn play_scripted(&mut self, action: Action) -> Option<Change> {
        self.apply_to_tour(&Command::Act(action))
    }
}
