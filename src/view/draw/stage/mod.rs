//! Lays out the stage: a system's own picture, or a plain network of its nodes.

mod accessible_name;
mod annex;
mod composed;
mod glyphs;
mod layout;
mod legend;
mod links;
mod marks;
mod messages;
mod numbers;
mod parties;
mod routes;
mod screen_time;

pub use layout::StageLayout;

pub(crate) use self::composed::painted;
pub(crate) use self::glyphs::alert;
use super::list::{DisplayList, Layer};
use super::view::View;
use crate::defect::Defect;
use crate::frame::Frame;
use crate::kit::picture::Subject;
use crate::word;

/// Draws one moment of a cluster.
pub fn stage(frame: &Frame, view: &View) -> DisplayList {
    StageLayout::default().redraw(frame, view)
}

impl StageLayout {
    /// Lays out a frame and draws it. Message routes are kept from the previous frame where the layout is the same.
    pub fn redraw(&mut self, frame: &Frame, view: &View) -> DisplayList {
        self.update_for(frame, view);
        self.draw(frame, view)
    }

    /// Draws the frame that this layout was computed for.
    pub fn draw(&self, frame: &Frame, view: &View) -> DisplayList {
        let layers = match &self.composed {
            Some(composed) => composed.layers(frame, view),
            None => self.network(frame, view),
        };
        let label = word!(view.lang, "Cluster: nodes, clients and messages", "集群：节点、客户端与消息");
        let shot = frame.annotations.traffic.shot.as_ref();
        DisplayList {
            scale: self.scale,
            now_us: shot.map_or(frame.stage.now_us, |shot| shot.from.screen_us),
            layers,
            scales: self.composed.as_ref().map_or_else(Vec::new, |composed| composed.scales.clone()),
            controls: self.composed.as_ref().map_or_else(Vec::new, |composed| composed.controls.clone()),
            inputs: self.composed.as_ref().map_or_else(Vec::new, |composed| composed.inputs.clone()),
            ..DisplayList::new(self.size.0, self.size.1, label)
        }
    }

    /// What is wrong with the system's own picture of the frame that this layout was computed for.
    pub fn defects(&self, frame: &Frame, view: &View) -> Vec<Defect> {
        self.composed.as_ref().map(|it| it.defects(&it.layers(frame, view), view)).unwrap_or_default()
    }

    /// Whether that picture shows something.
    pub fn draws(&self, subject: &Subject) -> bool {
        self.composed.as_ref().is_some_and(|composed| composed.draws(subject))
    }

    /// The layers of a stage that shows the network.
    fn network(&self, frame: &Frame, view: &View) -> Vec<Layer> {
        let stage = &frame.stage;
        let mut messages = self.messages(&stage.messages, view);
        let mut timers = Layer::new("timers", parties::timers(self, stage));
        for layer in [&mut messages, &mut timers] {
            screen_time::retime(&mut layer.items, &frame.annotations.traffic);
        }
        // Messages are behind all text, so they cannot hide a label even where no free route exists.
        vec![
            Layer::new("links", links::links(self, stage)),
            Layer::new("quorums", links::quorums(self, stage, &frame.annotations.quorum_names)),
            Layer { animated: true, dense: messages.dense, ..timers },
            messages,
            Layer::new("parties", parties::parties(self, frame, view)),
            Layer::new("labels", Vec::from_iter(view.partition_line.map(marks::partition_line))),
            Layer::new("legend", legend::legend(self, frame, view.lang)),
        ]
    }
}
