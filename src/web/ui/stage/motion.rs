//! What moves: written straight to the document in one animation loop, past Yew.
//!
//! Messages and timers are elements that are written here while the run rests, and painted while it plays.

use std::rc::Rc;

use web_sys::Element;

use super::picture::Picture;
use crate::scene::draw::Layer;
use crate::ui::colours::Colours;
use crate::ui::dom;
use crate::wire::Shown;

/// Everything that moves.
#[derive(Default)]
pub(crate) struct Motion {
    pub(super) picture: Option<Picture>,
    needle: Option<Needle>,
    time_us: u64,
    screen_us: u64,
}

/// The scrubber's needle.
struct Needle {
    element: Element,
    width: f64,
    end_us: u64,
    written: f64,
}

/// The needle moves at least by so many pixels: less is not seen, and a frame in which nothing is drawn anew costs
/// little.
const NEEDLE_STEP: f64 = 1.0;

impl Motion {
    /// Draws the stage at the current time.
    pub(super) fn show(&mut self, shown: &Rc<Shown>, colours: &Rc<Colours>) {
        if let Some(picture) = &mut self.picture {
            picture.show(shown, colours);
        }
        self.write(self.time_us, self.screen_us);
    }

    /// The moment that the next picture is of, so that it is not written for the last one first.
    pub(crate) fn set_time(&mut self, time_us: u64, screen_us: u64) {
        self.time_us = time_us;
        self.screen_us = screen_us;
    }

    /// The time on the stage's own clock. A beat can be shown before its first tick.
    pub(super) fn stage_us(&self) -> u64 {
        let shot = self.picture.as_ref().and_then(|picture| picture.shown.shot.as_ref());
        shot.map_or(self.time_us, |shot| shot.from.screen_us.max(self.screen_us))
    }

    /// Where messages are painted, other ones are under way.
    pub(crate) fn set_messages(&mut self, messages: Layer) {
        if let Some(picture) = &mut self.picture {
            picture.surface.replace(messages);
        }
    }

    /// The scrubber was drawn anew.
    pub(crate) fn attach_needle(&mut self, element: Element, width: f64, end_us: u64) {
        self.needle = Some(Needle { element, width, end_us, written: f64::NAN });
        self.write_needle();
    }

    /// Writes where everything is at this moment.
    pub(crate) fn write(&mut self, time_us: u64, screen_us: u64) {
        self.set_time(time_us, screen_us);
        let stage_us = self.stage_us();
        if let Some(picture) = &mut self.picture {
            picture.surface.animate(stage_us);
        }
        self.write_needle();
    }

    fn write_needle(&mut self) {
        let Some(needle) = &mut self.needle else { return };
        let part = (self.time_us as f64 / needle.end_us.max(1) as f64).min(1.0);
        let x = (part * needle.width / NEEDLE_STEP).round() * NEEDLE_STEP;
        if x != needle.written {
            dom::set_property(&needle.element, "transform", &format!("translateX({x}px)"));
            needle.written = x;
        }
    }
}
