//! Released items that the product no longer uses.

#![allow(deprecated, reason = "they are defined here")]

use crate::circle::Circle;
use crate::{DisplayList, Frame, StageLayout, View};

/// A selection of the stage's optional parts. Every part is always drawn.
#[deprecated(since = "0.2.0", note = "use `StageLayout::redraw`")]
#[derive(Clone, Copy, Debug)]
pub struct Painters(());

impl Painters {
    /// All parts.
    pub const ALL: Painters = Painters(());
}

impl StageLayout {
    /// The same as [`StageLayout::redraw`].
    #[deprecated(since = "0.2.0", note = "use `StageLayout::redraw`")]
    pub fn draw_with(
        &mut self,
        _: Painters,
        frame: &Frame,
        circle: Option<&Circle>,
        view: &View,
    ) -> DisplayList {
        self.redraw(frame, circle, view)
    }
}
