//! The viewport and interaction state that a stage is drawn for.

use super::path::Point;
use crate::sim::Address;
use crate::{Lang, Selection};

/// How a stage is viewed.
#[derive(Clone, PartialEq, Debug, Default)]
#[non_exhaustive]
pub struct View {
    /// The width in CSS pixels.
    pub width: f64,
    /// The height in CSS pixels.
    pub height: f64,
    /// The language of labels.
    pub lang: Lang,
    /// Whether the legend is drawn.
    pub legend: bool,
    /// What is selected.
    pub selection: Option<Selection>,
    /// The party that took the current step.
    pub acting: Option<Address>,
    /// Parties that a lesson points at.
    pub highlighted: Vec<Address>,
    /// The names of the events that it points at, in a space-time picture.
    pub pointed_events: Vec<String>,
    /// The position of the key under the pointer.
    pub hovered_key: Option<u64>,
    /// The ends of a partition line that the user is dragging, in units.
    pub partition_line: Option<(Point, Point)>,
    /// Whether to draw the system's own picture, if it has one, instead of its network.
    pub composed: bool,
    /// Whether that picture's messages fly in virtual time while no beat plays. Otherwise they rest.
    pub moves_messages: bool,
    /// Whether that picture shares the window with other panels, and is magnified from a smaller size on.
    pub is_panel: bool,
    /// Whether that picture draws its headline, because nothing around it does.
    pub draws_headline: bool,
    /// Whether the host lays native inputs over the list's controls. Otherwise a picture has none.
    pub has_controls: bool,
    /// Whether a still message does without its label rather than touch a machine with it.
    pub keeps_machines_clear: bool,
    /// Whether the stage will be as high as the picture asks, so that there is always room for a command box.
    pub can_grow: bool,
    /// The scales of a stage that this one is compared with. Each chart's axis also covers its counterpart.
    pub scales: Vec<crate::Scale>,
}

impl View {
    /// A viewport of this size with a legend and no selection.
    pub fn new(width: f64, height: f64, lang: Lang) -> View {
        View { width, height, lang, legend: true, ..View::default() }
    }
}
