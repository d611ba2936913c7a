//! The stage as it is currently painted.

use std::rc::Rc;

use web_sys::Element;

use super::follow::Follower;
use super::surface::Surface;
use crate::ui::colours::Colours;
use crate::wire::Shown;

pub(super) struct Picture {
    pub shown: Rc<Shown>,
    pub surface: Surface,
    follower: Follower,
}

impl Picture {
    pub(super) fn new(element: &Element) -> Option<Picture> {
        Some(Picture {
            shown: Rc::default(),
            surface: Surface::new(element)?,
            follower: Follower::new(element.clone()),
        })
    }

    pub(super) fn show(&mut self, shown: &Rc<Shown>, colours: &Rc<Colours>) {
        self.surface.show(Rc::clone(&shown.list), colours, shown.is_playing);
        self.follower.follow(&self.surface, shown);
        self.shown = Rc::clone(shown);
    }
}
