//! The hooks of a layout that draws its own cards and links.

use std::fmt::{self, Debug, Formatter};

use super::layout::Slot;
use crate::area::Area;
use crate::frame::Frame;
use crate::lang::Lang;
use crate::list::Item;
use crate::model::{Cut, Party, Stage};
use crate::path::Point;

/// Replaces the mesh, the routes and the text of nodes.
pub(super) trait Arrangement {
    fn message_radius(&self) -> f64;

    /// The waypoints of a message.
    fn route(&self, from: &Slot, to: &Slot) -> Vec<Point>;

    /// The lines behind the parties.
    fn links(&self, stage: &Stage) -> Vec<Item>;

    /// The nearest link within `reach` of a point.
    fn link_at(&self, stage: &Stage, point: Point, reach: f64) -> Option<Cut>;

    /// What is inside a party's body, which is centered on the origin, and what that adds to its accessible name.
    fn contents(&self, party: &Party, body: Area, frame: &Frame, lang: Lang) -> (Vec<Item>, String);

    /// Text that belongs to no party.
    fn labels(&self) -> Vec<Item>;

    /// Its symbols with their names.
    fn legend(&self, frame: &Frame, lang: Lang) -> Vec<(Item, &'static str)>;
}

impl Debug for dyn Arrangement {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        f.write_str("Arrangement")
    }
}
