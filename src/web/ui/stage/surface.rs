//! Shows a display list, choosing SVG elements or a canvas for each layer.
//!
//! From back to front: an `<svg>` with the layers behind the first animated one, a canvas
//! for animated layers (while the run plays, or when they are dense), and an `<svg>` with the rest.

use std::borrow::Cow;
use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlCanvasElement};

use super::elements::{Elements, SharedLayer};
use super::svg::tenths;
use crate::scene::Selection;
use crate::scene::draw::{DisplayList, Item, Layer};
use crate::ui::canvas::{Canvas, Sketch};
use crate::ui::colours::Colours;
use crate::ui::dom::set_attribute as set;

/// For how many frames elements stay after playback starts, until the worker has painted their replacement.
const HANDOVER_FRAMES: u8 = 3;

/// The elements that a display list is shown in.
pub(super) struct Surface {
    back: Element,
    moving: HtmlCanvasElement,
    front: Element,
    /// The canvas `moving`, while any layer is painted on it.
    canvas: Option<Canvas>,
    /// One for each layer of the list.
    planes: Vec<(Cow<'static, str>, Elements)>,
    list: Rc<DisplayList>,
    colours: Rc<Colours>,
    is_playing: bool,
    handover: u8,
    /// The one target that the Tab key stops at.
    tab_stop: Option<(Selection, Element)>,
}

impl Surface {
    pub(super) fn new(frame: &Element) -> Option<Surface> {
        let find = |selector| frame.query_selector(selector).ok().flatten();
        Some(Surface {
            back: find(".stage-back")?,
            moving: find(".moving")?.dyn_into().ok()?,
            front: find(".stage")?,
            canvas: None,
            planes: Vec::new(),
            list: Rc::default(),
            colours: Rc::default(),
            is_playing: false,
            handover: 0,
            tab_stop: None,
        })
    }

    pub(super) fn list(&self) -> &DisplayList {
        &self.list
    }

    /// Shows a list. Call [`Surface::animate`] afterwards.
    pub(super) fn show(&mut self, list: Rc<DisplayList>, colours: &Rc<Colours>, is_playing: bool) {
        let DisplayList { width, height, scale, .. } = *list;
        let is_resized = (width, height, scale) != (self.list.width, self.list.height, self.list.scale);
        if is_resized {
            for svg in [&self.back, &self.front] {
                set(svg, "viewBox", &format!("0 0 {} {}", tenths(width), tenths(height)));
                set(svg, "width", &tenths(width * scale));
                set(svg, "height", &tenths(height * scale));
            }
        }
        if list.label != self.list.label {
            set(&self.front, "aria-label", &list.label);
        }
        if is_playing != self.is_playing {
            self.handover = if is_playing { HANDOVER_FRAMES } else { 0 };
        }
        (self.list, self.colours, self.is_playing) = (list, Rc::clone(colours), is_playing);
        self.match_planes();
        for ((index, layer), (_, elements)) in self.list.layers.iter().enumerate().zip(&mut self.planes) {
            if !is_painted(layer, is_playing) {
                elements.show(SharedLayer(Rc::clone(&self.list), index));
            }
        }
        if !self.list.layers.iter().any(|layer| is_painted(layer, is_playing)) {
            if let Some(canvas) = self.canvas.take() {
                self.moving.set_class_name("moving is-empty");
                canvas.show(Sketch::new());
            }
        } else if is_resized || self.canvas.is_none() {
            self.moving.set_class_name("moving");
            self.canvas = Some(Canvas::of(self.moving.clone(), width, height, scale));
        }
        self.set_tab_stop(self.tab_stop.as_ref().map(|(selection, _)| *selection));
    }

    /// Creates and removes planes so that there is one per layer.
    fn match_planes(&mut self) {
        let mut old = std::mem::take(&mut self.planes);
        let mut svg = &self.back;
        for layer in &self.list.layers {
            if layer.animated {
                svg = &self.front;
            }
            let known = old.iter().position(|(key, _)| *key == layer.key).map(|at| old.remove(at).1);
            let Some(plane) = known.or_else(|| Elements::new(svg, &layer.key)) else { return };
            self.planes.push((layer.key.clone(), plane));
        }
    }

    /// Replaces a layer that is being painted on the moving canvas.
    pub(super) fn replace(&mut self, layer: Layer) {
        if let Some(shown) = Rc::make_mut(&mut self.list)
            .layers
            .iter_mut()
            .find(|shown| shown.key == layer.key && self.is_playing)
        {
            *shown = layer;
        }
    }

    /// Draws the animated layers as they are at this time.
    pub(super) fn animate(&mut self, time_us: u64) {
        self.handover = self.handover.saturating_sub(1);
        let mut sketch = Sketch::new();
        for (layer, (_, elements)) in
            self.list.layers.iter().zip(&mut self.planes).filter(|(it, _)| it.animated)
        {
            if is_painted(layer, self.is_playing) {
                sketch.items(&layer.items, time_us, &self.colours);
                if self.handover == 0 {
                    elements.show(SharedLayer::default());
                }
            }
            elements.animate(time_us);
        }
        if let Some(canvas) = &self.canvas {
            canvas.show(sketch);
        }
    }

    /// The targets that have an element, in keyboard order: the frontmost layer first.
    pub(super) fn targets(&self) -> impl Iterator<Item = (Selection, &Element)> {
        let layers = self.list.layers.iter().zip(&self.planes).rev();
        layers
            .filter(|(layer, _)| !is_painted(layer, self.is_playing))
            .flat_map(|(_, (_, elements))| elements.targets())
            .filter_map(|(item, element): (&Item, _)| Some((item.target.as_ref()?.selection, element)))
    }

    /// Makes this target the tab stop, or the first one if it is gone.
    pub(super) fn set_tab_stop(&mut self, wanted: Option<Selection>) {
        let found = self
            .targets()
            .find(|(selection, _)| Some(*selection) == wanted)
            .or_else(|| self.targets().next());
        let stop = found.map(|(selection, element)| (selection, element.clone()));
        if stop != self.tab_stop {
            for (stop, index) in [(&self.tab_stop, "-1"), (&stop, "0")] {
                stop.iter().for_each(|(_, element)| set(element, "tabindex", index));
            }
            self.tab_stop = stop;
        }
    }
}

/// Whether a layer is on the moving canvas.
fn is_painted(layer: &Layer, is_playing: bool) -> bool {
    layer.animated && (layer.dense || is_playing)
}
