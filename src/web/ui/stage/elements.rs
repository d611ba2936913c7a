//! The keyed DOM back end: keeps SVG elements in step with the items of one layer.
//!
//! It bypasses Yew because almost every step changes the stage. Elements are reused, and only attributes that differ are
//! written.

use std::rc::Rc;

use web_sys::Element;

use super::svg::{self, tenths, thousandths, translate};
use crate::scene::draw::{DisplayList, Effect, Item, Paint, Point, Shape, Style};
use crate::support::reorder::staying;
use crate::ui::dom::{self, set_attribute as set};

/// How many detached subtrees an element keeps. Reusing one is much faster than creating it.
const SPARE_MAX: usize = 60;

/// The element of an item.
struct Node {
    element: Element,
    children: Vec<Node>,
    /// Detached children, with what they last showed.
    spare: Vec<(Node, Item)>,
    /// The progress of the item's motion when it was last written.
    progress: Option<f64>,
}

/// A layer of a shared list, by index. Sharing avoids a deep copy at every step. The default is empty.
#[derive(Default)]
pub(super) struct SharedLayer(pub Rc<DisplayList>, pub usize);

impl SharedLayer {
    fn items(&self) -> &[Item] {
        self.0.layers.get(self.1).map_or(&[], |layer| &layer.items)
    }
}

/// The elements of a layer.
pub(super) struct Elements {
    group: Node,
    /// What the children of the group show, in the same order.
    shown: SharedLayer,
}

impl Elements {
    /// Appends an empty layer to an `<svg>`.
    pub(super) fn new(parent: &Element, key: &str) -> Option<Elements> {
        let element =
            svg::element("g", &[("class", key), ("role", "presentation"), ("aria-hidden", "true")])?;
        parent.append_child(&element).ok()?;
        Some(Elements {
            group: Node { element, children: Vec::new(), spare: Vec::new(), progress: None },
            shown: SharedLayer::default(),
        })
    }

    pub(super) fn show(&mut self, layer: SharedLayer) {
        let (old, items) = (self.shown.items(), layer.items());
        let is_decoration = |items: &[Item]| items.iter().all(|item| item.target.is_none());
        if is_decoration(old) != is_decoration(items) {
            set_or_remove(&self.group.element, "aria-hidden", is_decoration(items).then_some("true"));
        }
        self.group.reconcile(old, items, true);
        self.shown = layer;
    }

    pub(super) fn animate(&mut self, time_us: u64) {
        self.group.animate(self.shown.items(), time_us);
    }

    /// The selectable items with their elements.
    pub(super) fn targets(&self) -> impl Iterator<Item = (&Item, &Element)> {
        let elements = self.group.children.iter().map(|node| &node.element);
        self.shown.items().iter().zip(elements).filter(|(item, _)| item.target.is_some())
    }
}

impl Drop for Elements {
    fn drop(&mut self) {
        self.group.element.remove();
    }
}

/// Whether the element of one item can show the other.
fn is_compatible(a: &Item, b: &Item) -> bool {
    let effect = |item: &Item| item.motion.as_ref().map(|motion| motion.effect);
    std::mem::discriminant(&a.shape) == std::mem::discriminant(&b.shape)
        && effect(a) == effect(b)
        && a.target.is_some() == b.target.is_some()
}

impl Node {
    fn new(item: &Item) -> Option<Node> {
        let element = svg::element(item.shape.tag(), &[])?;
        if item.target.is_some() {
            set(&element, "role", "option");
            set(&element, "tabindex", "-1");
        }
        if item.motion.as_ref().is_some_and(|motion| motion.effect == Effect::Countdown) {
            set(&element, "pathLength", "1");
            set(&element, "stroke-dasharray", "1 2");
        }
        let mut node = Node { element, children: Vec::new(), spare: Vec::new(), progress: None };
        node.update(None, item);
        Some(node)
    }

    /// Makes the children, which show `old`, show `new`. With `may_rekey`, an element may be reused for another key.
    fn reconcile(&mut self, old: &[Item], new: &[Item], may_rekey: bool) {
        let is_same = |a: &Item, b: &Item| a.key == b.key && is_compatible(a, b);
        if old.len() == new.len() && old.iter().zip(new).all(|(a, b)| is_same(a, b)) {
            for (node, (was, item)) in self.children.iter_mut().zip(old.iter().zip(new)) {
                node.update(Some(was), item);
            }
            return;
        }
        let mut free: Vec<_> = self.children.drain(..).zip(old).enumerate().collect();
        let mut take = |fits: &dyn Fn(&Node, &Item) -> bool| {
            free.iter().position(|(_, (node, was))| fits(node, was)).map(|at| free.remove(at))
        };
        let mut matches: Vec<_> = new.iter().map(|item| take(&|_, was| is_same(was, item))).collect();
        let focused = dom::document().active_element();
        if may_rekey {
            // The focused element must not silently become another item.
            for (found, item) in matches.iter_mut().zip(new).filter(|(found, _)| found.is_none()) {
                *found =
                    take(&|node, was| is_compatible(was, item) && Some(&node.element) != focused.as_ref());
            }
        }
        let places = Vec::from_iter(matches.iter().map(|found| Some(found.as_ref()?.0)));
        let has_focus = |(_, (node, _)): &&(usize, (Node, &Item))| Some(&node.element) == focused.as_ref();
        let staying = staying(&places, matches.iter().flatten().find(has_focus).map(|(at, _)| *at));
        for ((found, item), stays) in matches.into_iter().zip(new).zip(staying) {
            let node = match found {
                Some((_, (node, was))) => Some(node.updated(was, item)),
                None => {
                    let find =
                        |fits: &dyn Fn(&Item) -> bool| self.spare.iter().position(|(_, was)| fits(was));
                    let at = find(&|was| is_same(was, item))
                        .or_else(|| find(&|was| may_rekey && is_compatible(was, item)));
                    at.map(|at| self.spare.remove(at)).map(|(node, was)| node.updated(&was, item))
                }
            };
            let Some(node) = node.or_else(|| Node::new(item)) else { break };
            match (stays, self.children.last()) {
                (true, _) => {}
                (false, Some(previous)) => drop(previous.element.after_with_node_1(&node.element)),
                (false, None) => drop(self.element.prepend_with_node_1(&node.element)),
            }
            self.children.push(node);
        }
        for (_, (node, was)) in free {
            node.element.remove();
            if self.spare.len() < SPARE_MAX {
                self.spare.push((node, was.clone()));
            }
        }
    }

    fn updated(mut self, old: &Item, new: &Item) -> Node {
        self.update(Some(old), new);
        self
    }

    fn update(&mut self, old: Option<&Item>, new: &Item) {
        let element = &self.element;
        if old.map_or("", |old| &old.class) != new.class {
            set(element, "class", &new.class);
        }
        if let Some(target) = &new.target {
            let was = old.and_then(|old| old.target.as_ref());
            if old.is_none_or(|old| old.key != new.key) {
                set(element, "data-key", &new.key);
            }
            if was.is_none_or(|was| was.label != target.label) {
                set(element, "aria-label", &target.label);
            }
            if was.is_none_or(|was| was.selected != target.selected) {
                set(element, "aria-selected", if target.selected { "true" } else { "false" });
            }
        }
        let origin = old.map(|old| old.at).unwrap_or_default();
        if origin != new.at {
            write_origin(element, &new.shape, Some(origin), new.at);
        }
        write_style(element, &old.map(|old| old.style).unwrap_or_default(), &new.style);
        if old.is_some_and(|old| old.motion != new.motion) {
            self.progress = None;
        }
        match &new.shape {
            Shape::Group { items } => {
                self.reconcile(old.map(Item::children).unwrap_or_default(), items, false)
            }
            shape if old.is_some_and(|old| old.shape == *shape) => {}
            shape => write_shape(element, old.map(|old| &old.shape), shape),
        }
    }

    fn animate(&mut self, items: &[Item], time_us: u64) {
        for (node, item) in self.children.iter_mut().zip(items) {
            node.animate(item.children(), time_us);
            let Some(motion) = &item.motion else { continue };
            let progress = motion.progress(time_us);
            if node.progress.replace(progress) == Some(progress) {
                continue;
            }
            match motion.effect {
                Effect::Trail => set(&node.element, "d", &motion.trail(time_us).to_string()),
                Effect::Countdown => set(&node.element, "stroke-dashoffset", &thousandths(progress)),
                _ => write_origin(&node.element, &item.shape, None, item.origin(time_us)),
            }
        }
    }
}

/// Uses coordinates where an element has them, because browsers paint each transformed element separately.
fn write_origin(element: &Element, shape: &Shape, old: Option<Point>, (x, y): Point) {
    let names = match shape {
        Shape::Rect { .. } | Shape::Text { .. } => ("x", "y"),
        Shape::Circle { .. } => ("cx", "cy"),
        _ => return set(element, "transform", &translate((x, y))),
    };
    if old.is_none_or(|old| old.0 != x) {
        set(element, names.0, &tenths(x));
    }
    if old.is_none_or(|old| old.1 != y) {
        set(element, names.1, &tenths(y));
    }
}

fn write_shape(element: &Element, old: Option<&Shape>, new: &Shape) {
    match new {
        Shape::Rect { width, height, radius } => {
            let was = match old {
                Some(Shape::Rect { width, height, radius }) => [width, height, radius].map(Some),
                _ => [None; 3],
            };
            for ((name, value), was) in
                [("width", width), ("height", height), ("rx", radius)].into_iter().zip(was)
            {
                if was != Some(value) {
                    set(element, name, &tenths(*value));
                }
            }
        }
        Shape::Circle { radius } => set(element, "r", &tenths(*radius)),
        Shape::Path { d } => set(element, "d", &d.to_string()),
        Shape::Text { text, font, anchor } => {
            if !matches!(old, Some(Shape::Text { font: f, anchor: a, .. }) if (f, a) == (font, anchor)) {
                set(element, "font-size", &tenths(font.size));
                set(element, "font-weight", &font.weight.to_string());
                set(element, "text-anchor", anchor.name());
            }
            match element.first_child() {
                Some(node) => node.set_node_value(Some(text)),
                None => element.set_text_content(Some(text)),
            }
        }
        _ => {}
    }
}

/// The `<svg>` has `fill="none"`, so an element without attributes has the default style.
fn write_style(element: &Element, old: &Style, new: &Style) {
    let colour = |paint: Paint| ["var(--", paint.name(), ")"].concat();
    if old.fill != new.fill {
        set_or_remove(element, "fill", new.fill.map(colour).as_deref());
    }
    if old.stroke != new.stroke {
        set_or_remove(element, "stroke", new.stroke.map(colour).as_deref());
    }
    if old.width != new.width {
        set(element, "stroke-width", &tenths(new.width));
    }
    if old.dash != new.dash {
        let dash = new.dash.map(|(dash, gap)| format!("{} {}", tenths(dash), tenths(gap)));
        set_or_remove(element, "stroke-dasharray", dash.as_deref());
    }
    if old.round != new.round {
        set_or_remove(element, "stroke-linecap", new.round.then_some("round"));
    }
    if old.opacity != new.opacity {
        // Unlike `opacity`, these need no offscreen buffer, and they blend as the canvas does.
        for name in ["fill-opacity", "stroke-opacity"] {
            set_or_remove(element, name, new.opacity.map(thousandths).as_deref());
        }
    }
}

fn set_or_remove(element: &Element, name: &str, value: Option<&str>) {
    match value {
        Some(value) => set(element, name, value),
        None => drop(element.remove_attribute(name)),
    }
}
