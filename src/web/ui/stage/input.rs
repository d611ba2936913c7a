//! Pointer and keyboard input on the stage.

use std::cell::Cell;
use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::{Element, Event};
use yew::prelude::*;

use super::motion::Motion;
use super::picture::Picture;
use crate::scene::draw::Point;
use crate::scene::{Command, Selection};
use crate::ui::ask::{Ask, Gesture, Subject, Ui};
use crate::ui::dom;
use crate::ui::shared::Shared;
use crate::wire::Shown;

/// A shorter drag is a click, not a partition. In units of the stage.
const DRAG_MIN: f64 = 40.0;
/// How far outside a target a click still hits it.
const REACH: f64 = 6.0;

/// The state that the stage's event handlers share.
pub(super) struct Input {
    pub ui: Ui,
    pub motion: Shared<Motion>,
    pub frame: NodeRef,
    pub shown: Rc<Shown>,
    /// Whether the picture has a hash ring.
    pub has_keys: bool,
    pub pointer: Rc<Cell<Pointer>>,
}

/// What a pressed button has begun.
#[derive(Clone, Copy, Default)]
pub(super) enum Pointer {
    #[default]
    Up,
    /// The click opens this target's menu. In Inspect, the target must have been selected before.
    OnTarget(Selection),
    /// A partition line starts here.
    Dragging(Point),
}

impl Input {
    fn with<R>(&self, read: impl FnOnce(&mut Picture, u64) -> Option<R>) -> Option<R> {
        self.motion
            .with(|motion| {
                let time_us = motion.stage_us();
                read(motion.picture.as_mut()?, time_us)
            })
            .flatten()
    }

    /// The pointer's position in units of the stage.
    fn point(&self, event: &MouseEvent) -> Point {
        let point = self.with(|picture, _| {
            let frame = self.frame.cast::<Element>()?;
            let (bounds, scale) = (frame.get_bounding_client_rect(), picture.surface.list().scale);
            Some((
                (f64::from(event.client_x()) - bounds.left()) / scale,
                (f64::from(event.client_y()) - bounds.top() + f64::from(frame.scroll_top())) / scale,
            ))
        });
        point.unwrap_or_default()
    }

    /// The target whose element received an event.
    fn element_target(&self, event: &Event) -> Option<(Selection, Element)> {
        let element = event.target()?.dyn_into::<Element>().ok()?.closest("[role=option]").ok()??;
        let selection =
            self.with(|picture, _| Some(picture.surface.targets().find(|(_, known)| **known == element)?.0))?;
        Some((selection, element))
    }

    /// The target under the pointer, whether it is an element or painted on the canvas.
    fn target(&self, event: &MouseEvent) -> Option<Selection> {
        self.element_target(event).map(|(selection, _)| selection).or_else(|| {
            let point = self.point(event);
            self.with(|picture, time_us| {
                Some(picture.surface.list().hit(point, REACH, time_us)?.0.target.as_ref()?.selection)
            })
        })
    }

    fn report(&self, gesture: Gesture) {
        self.ui.ask(Ask::Stage(gesture));
    }

    fn select(&self, selection: Selection) {
        self.motion.with(|motion| {
            motion.picture.as_mut().map(|picture| picture.surface.set_tab_stop(Some(selection)))
        });
        self.ui.play(Command::Select(Some(selection)));
    }

    fn open_menu(&self, selection: Selection, (x, y): Point) {
        match selection {
            Selection::Party(address) => self.ui.ask(Ask::Menu(Subject::Party(address), x, y)),
            Selection::Message(id) => self.ui.ask(Ask::Menu(Subject::Message(id), x, y)),
            Selection::Step(_) | Selection::Key(_) => {}
        }
    }

    pub(super) fn focus_in(&self, event: &FocusEvent) {
        if let Some((selection, _)) = self.element_target(event) {
            self.select(selection);
        }
    }

    pub(super) fn key_down(&self, event: &KeyboardEvent) {
        let Some((selection, element)) = self.element_target(event) else { return };
        match event.key().as_str() {
            _ if event.ctrl_key() || event.alt_key() || event.meta_key() => return,
            "ArrowDown" => self.move_focus(selection, 1),
            "ArrowUp" => self.move_focus(selection, -1),
            "Enter" | "ContextMenu" if !event.repeat() => self.open_menu(selection, centre(element)),
            "F10" if event.shift_key() => self.open_menu(selection, centre(element)),
            _ => return,
        }
        event.prevent_default();
    }

    fn move_focus(&self, from: Selection, by: isize) {
        let next = self.with(|picture, _| {
            let targets: Vec<_> = picture.surface.targets().collect();
            let at = targets.iter().position(|(selection, _)| *selection == from)?;
            Some(targets.get((at + targets.len()).saturating_add_signed(by) % targets.len())?.1.clone())
        });
        next.iter().for_each(dom::focus);
    }

    pub(super) fn pointer_down(&self, event: &PointerEvent) {
        if event.button() != 0 {
            return;
        }
        let (point, is_touch) = (self.point(event), event.pointer_type() == "touch");
        let (target, is_watch) = (self.target(event), !self.shown.viewport.is_panel);
        let pressed = target.filter(|_| is_watch || target == self.shown.selection);
        self.pointer.set(pressed.map_or(Pointer::Up, Pointer::OnTarget));
        if is_watch && target.is_some() {
            self.ui.ask(Ask::Interrupt);
        }
        match target {
            // A touch selects when it ends, because a swipe that scrolls must select nothing.
            Some(_) if is_touch => {}
            Some(target) => self.select(target),
            None if is_touch => {}
            None => {
                // The line may end on a control of the picture, which is another element.
                let stage =
                    self.frame.cast::<Element>().and_then(|it| it.query_selector("svg.stage").ok()?);
                let _ = stage.map(|stage| stage.set_pointer_capture(event.pointer_id()));
                self.pointer.set(Pointer::Dragging(point));
            }
        }
    }

    pub(super) fn pointer_move(&self, event: &PointerEvent) {
        let point = self.point(event);
        if let Pointer::Dragging(from) = self.pointer.get() {
            return self.report(Gesture::Drag { from, to: point });
        }
        // One title on the frame serves elements and canvas alike, and costs nothing during a seek.
        let tooltip =
            self.with(|picture, time_us| Some(picture.surface.list().hit(point, 2.0, time_us)?.1.to_owned()));
        if let Some(frame) = self.frame.cast::<Element>() {
            dom::set_attribute(&frame, "title", tooltip.as_deref().unwrap_or_default());
        }
        if self.has_keys {
            self.report(if self.target(event).is_some() { Gesture::Leave } else { Gesture::Hover(point) });
        }
    }

    pub(super) fn pointer_up(&self, event: &PointerEvent) {
        let point = self.point(event);
        if event.pointer_type() == "touch" {
            return match self.target(event) {
                Some(target) => self.select(target),
                None => self.report(Gesture::Tap { point, is_touch: true }),
            };
        }
        let Pointer::Dragging(from) = self.pointer.get() else { return };
        self.pointer.set(Pointer::Up);
        self.report(match (point.0 - from.0).hypot(point.1 - from.1) < DRAG_MIN {
            true => Gesture::Tap { point, is_touch: false },
            false => Gesture::Release { from, to: point },
        });
    }

    pub(super) fn pointer_leave(&self, _: &PointerEvent) {
        // A touch leaves before its click.
        if matches!(self.pointer.get(), Pointer::Dragging(_)) {
            self.pointer.set(Pointer::Up);
        }
        self.report(Gesture::Leave);
    }

    pub(super) fn click(&self, event: &MouseEvent) {
        if let Pointer::OnTarget(target) = self.pointer.take()
            && self.target(event) == Some(target)
        {
            self.open_menu(target, (event.client_x().into(), event.client_y().into()));
        }
    }

    pub(super) fn context_menu(&self, event: &MouseEvent) {
        let in_window = (event.client_x().into(), event.client_y().into());
        if let Some(target) = self.target(event) {
            event.prevent_default();
            self.open_menu(target, in_window);
        } else if !self.shown.is_picture || !self.shown.stage.cuts.is_empty() {
            // The browser does not wait for the engine to say whether a link is there.
            event.prevent_default();
            self.report(Gesture::Menu { point: self.point(event), in_window });
        }
    }
}

/// The centre of a target's focus ring, in window coordinates.
fn centre(element: Element) -> Point {
    let bounds = element.query_selector(".ring").ok().flatten().unwrap_or(element).get_bounding_client_rect();
    (bounds.left() + bounds.width() / 2.0, bounds.top() + bounds.height() / 2.0)
}
