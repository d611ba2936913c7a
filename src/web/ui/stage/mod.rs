//! The stage: the cluster as a picture that can be touched. [`crate::scene::draw`] lays it out.
//!
//! To assistive technology it is a list of nodes and messages: one stop of the Tab key, arrow keys up and
//! down within it, Enter for what can be done. What moves is written by [`Motion`].

use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use super::ask::Ui;
use super::colours::Colours;
use super::dom;
use super::shared::Shared;
use crate::scene::Selection;
use crate::scene::circle::Circle;
use crate::scene::draw::{Frame, View};
use crate::sim::Address;
use command_box::CommandBox;
use input::Input;
use key_slider::KeySlider;
use motion::Motion;
use picture::{Inputs, Picture};
use picture_input::PictureInput;

mod command_box;
mod elements;
mod follow;
mod input;
mod key_slider;
pub(crate) mod motion;
mod picture;
mod picture_input;
mod surface;
pub(crate) mod svg;

/// What the stage is drawn from.
#[derive(Properties, PartialEq)]
pub(crate) struct StageProps {
    /// Language and wishes.
    pub ui: Ui,
    /// The cluster.
    pub frame: Frame,
    /// The circle of keys, where there is one.
    pub circle: Option<Rc<Circle>>,
    /// What is chosen.
    pub selection: Option<Selection>,
    /// Who acted in the current step.
    pub here: Option<Address>,
    /// Whether the run plays: then what moves is painted.
    pub is_playing: bool,
    /// The loop that moves what moves.
    pub motion: Shared<Motion>,
    /// The colours, for the canvas.
    pub colours: Rc<Colours>,
    /// Whether the picture has its own controls. Inspect has them around it.
    pub is_watch: bool,
}

/// The stage.
#[component]
pub(crate) fn StageView(props: &StageProps) -> Html {
    let (frame, slider) = (use_node_ref(), use_node_ref());
    let room = dom::use_room(frame.clone());
    let pressed = use_mut_ref(|| None);
    let drag = use_state_eq(|| None);
    let hovered_key = use_state_eq(|| None);
    // The layout places the controls, so they follow it.
    let controls = use_state_eq(|| (Vec::new(), Vec::new(), 1.0));

    let mut view = View::new(room.width, room.height, props.ui.lang);
    (view.selection, view.acting) = (props.selection, props.here);
    (view.composed, view.has_controls) = (true, props.is_watch);
    view.is_panel = !props.is_watch;
    view.moves_messages = props.is_playing && view.is_panel;
    if let Some(said) =
        props.frame.annotations.commentary.as_ref().filter(|it| !it.caption.is_empty() || it.why.is_some())
    {
        // What the sentence is about must be the only mark.
        view.acting = None;
        view.highlighted.clone_from(&said.highlighted);
        view.keeps_machines_clear = !said.caption.is_empty();
    }
    (view.partition_line, view.hovered_key) = (*drag, *hovered_key);
    let inputs = Inputs {
        frame: props.frame.clone(),
        view,
        colours: Rc::clone(&props.colours),
        is_playing: props.is_playing,
    };
    use_effect_with((frame.clone(), props.motion.clone()), |(frame, motion)| {
        motion.with(|motion| motion.picture = frame.cast::<Element>().as_ref().and_then(Picture::new));
    });
    let set_controls = controls.setter();
    use_effect_with((inputs, props.motion.clone(), frame.clone()), move |(inputs, motion, frame)| {
        let mut inputs = inputs.clone();
        if inputs.view.width <= 0.0 {
            (inputs.view.width, inputs.view.height) = first_size(frame);
        }
        let placed = motion.with(|motion| {
            motion.show(inputs);
            motion
                .picture
                .as_ref()
                .map(|picture| picture.surface.list())
                .map(|it| (it.controls.clone(), it.inputs.clone(), it.scale))
        });
        placed.flatten().into_iter().for_each(|placed| set_controls.set(placed));
    });

    let is_on_fork = props.frame.annotations.tour.as_ref().is_some_and(|tour| !tour.is_on_script());
    let class = classes!("stage", hovered_key.is_some().then_some("is-over-key"));
    let (ui, motion, selection) = (props.ui.clone(), props.motion.clone(), props.selection);
    let input = Rc::new(Input {
        ui,
        motion,
        frame,
        slider,
        selection,
        pressed,
        drag,
        hovered_key,
        is_watch: props.is_watch,
    });
    html! {
        <div class={classes!("stage-frame", (props.is_watch || props.frame.annotations.picture.is_some()).then_some("is-composed"))} ref={input.frame.clone()} onfocusin={on(&input, Input::focus_in)}>
            if let Some(circle) = &props.circle {
                <KeySlider ui={props.ui.clone()} circle={circle.clone()} {selection} node={input.slider.clone()} />
            }
            <svg class="stage-back" fill="none" aria-hidden="true" />
            <canvas class="moving is-empty" aria-hidden="true" />
            <svg {class} fill="none" role="listbox" onkeydown={on(&input, Input::key_down)}
                onpointerdown={on(&input, Input::pointer_down)} onpointermove={on(&input, Input::pointer_move)}
                onpointerup={on(&input, Input::pointer_up)} onpointerleave={on(&input, Input::pointer_leave)}
                onclick={on(&input, Input::click)} oncontextmenu={on(&input, Input::context_menu)} />
            for control in &controls.0 {
                <CommandBox key={control.client.0} ui={props.ui.clone()} control={control.clone()} scale={controls.2} {is_on_fork} />
            }
            for placed in &controls.1 {
                <PictureInput key={placed.key.clone()} ui={props.ui.clone()} placed={placed.clone()} scale={controls.2} />
            }
        </div>
    }
}

/// The frame's size before its observer has reported. With a guessed size, every element would be written twice.
fn first_size(frame: &NodeRef) -> (f64, f64) {
    let laid_out = frame.cast::<Element>().filter(|frame| frame.client_width() > 0);
    laid_out.map_or((300.0, 240.0), |frame| (frame.client_width().into(), frame.client_height().into()))
}

fn on<E: 'static>(input: &Rc<Input>, handler: fn(&Input, &E)) -> Callback<E> {
    let input = Rc::clone(input);
    Callback::from(move |event| handler(&input, &event))
}

/// A length or place as an attribute.
pub(crate) fn px(value: f64) -> AttrValue {
    AttrValue::from(svg::tenths(value))
}
