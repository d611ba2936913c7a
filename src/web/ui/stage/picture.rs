//! The stage as it is currently shown: its inputs, its layout and its surface.

use std::rc::Rc;

use web_sys::Element;

use super::follow::Follower;
use super::surface::Surface;
use crate::scene::draw::{Frame, StageLayout, View};
use crate::scene::model::Message;
use crate::ui::colours::Colours;

/// Everything that the picture depends on, except the time.
#[derive(Clone, PartialEq, Default)]
pub(super) struct Inputs {
    pub frame: Frame,
    pub view: View,
    pub colours: Rc<Colours>,
    pub is_playing: bool,
}

pub(super) struct Picture {
    pub inputs: Inputs,
    pub layout: StageLayout,
    pub surface: Surface,
    follower: Follower,
    /// Messages that are newer than those of the frame. A crowded stage refreshes them more often than its nodes.
    traffic: Option<Vec<Message>>,
}

impl Picture {
    pub(super) fn new(element: &Element) -> Option<Picture> {
        let surface = Surface::new(element)?;
        let follower = Follower::new(element.clone());
        Some(Picture {
            inputs: Inputs::default(),
            layout: StageLayout::default(),
            surface,
            follower,
            traffic: None,
        })
    }

    pub(super) fn show(&mut self, inputs: Inputs) {
        let Inputs { frame, view, colours, is_playing } = &inputs;
        let traffic = self.traffic.take().filter(|_| Rc::ptr_eq(&frame.stage, &self.inputs.frame.stage));
        self.surface.show(self.layout.redraw(frame, view), colours, *is_playing);
        self.follower.follow(&self.surface, frame, view);
        self.inputs = inputs;
        if let Some(messages) = traffic {
            self.set_traffic(messages);
        }
    }

    pub(super) fn set_traffic(&mut self, messages: Vec<Message>) {
        let layer = self.layout.messages(&messages, &self.inputs.view);
        self.surface.replace(layer);
        self.traffic = Some(messages);
    }
}
