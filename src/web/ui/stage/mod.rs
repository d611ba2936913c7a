//! The stage: the cluster as a picture that can be touched. The engine lays it out.
//!
//! To assistive technology it is a list of nodes and messages: one stop of the Tab key, arrow keys up and
//! down within it, Enter for what can be done. What moves is written by [`Motion`].

use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use super::ask::{Ask, Gesture, Ui};
use super::colours::Colours;
use super::dom;
use super::shared::Shared;
use crate::scene::circle::Circle;
use crate::wire::Shown;
use command_box::CommandBox;
use input::Input;
use key_slider::KeySlider;
use motion::Motion;
use picture::Picture;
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

/// Compared by identity, because comparing the shapes would take as long as painting them.
#[derive(Clone)]
pub(crate) struct Drawn(pub Rc<Shown>);

impl PartialEq for Drawn {
    fn eq(&self, other: &Drawn) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// What the stage is drawn from.
#[derive(Properties, PartialEq)]
pub(crate) struct StageProps {
    /// Language and wishes.
    pub ui: Ui,
    /// The cluster.
    pub shown: Drawn,
    /// The circle of keys, where there is one.
    pub circle: Option<Rc<Circle>>,
    /// The loop that moves what moves.
    pub motion: Shared<Motion>,
    /// The colours, for the canvas.
    pub colours: Rc<Colours>,
}

/// The stage.
#[component]
pub(crate) fn StageView(props: &StageProps) -> Html {
    let (frame, Drawn(shown)) = (use_node_ref(), &props.shown);
    let room = dom::use_room(frame.clone());
    let pointer = use_memo((), |()| Default::default());
    use_effect_with((frame.clone(), props.motion.clone()), |(frame, motion)| {
        motion.with(|motion| motion.picture = frame.cast::<Element>().as_ref().and_then(Picture::new));
    });
    let (ui, element) = (props.ui.clone(), frame.clone());
    // The page forgets the size when the view changes, and then needs it again.
    use_effect_with(((room.width, room.height), shown.viewport.size.0 > 0.0), move |&(size, _)| {
        ui.ask(Ask::Stage(Gesture::Resize(if size.0 > 0.0 { size } else { first_size(&element) })));
    });
    let painted = (props.shown.clone(), Rc::clone(&props.colours), props.motion.clone());
    use_effect_with(painted, |(Drawn(shown), colours, motion)| {
        motion.with(|motion| motion.show(shown, colours));
    });

    let list = &shown.list;
    let (selection, is_watch) = (shown.selection, !shown.viewport.is_panel);
    let is_on_fork = shown.tour.as_ref().is_some_and(|tour| !tour.is_on_script());
    let class = classes!("stage", shown.viewport.hovered_key.is_some().then_some("is-over-key"));
    let input = Rc::new(Input {
        ui: props.ui.clone(),
        motion: props.motion.clone(),
        frame,
        shown: Rc::clone(shown),
        has_keys: props.circle.is_some(),
        pointer,
    });
    html! {
        <div class={classes!("stage-frame", (is_watch || shown.is_picture).then_some("is-composed"))} ref={input.frame.clone()} onfocusin={on(&input, Input::focus_in)}>
            if let Some(circle) = &props.circle {
                <KeySlider ui={props.ui.clone()} circle={circle.clone()} {selection} />
            }
            <svg class="stage-back" fill="none" aria-hidden="true" />
            <canvas class="moving is-empty" aria-hidden="true" />
            <svg {class} fill="none" role="listbox" onkeydown={on(&input, Input::key_down)}
                onpointerdown={on(&input, Input::pointer_down)} onpointermove={on(&input, Input::pointer_move)}
                onpointerup={on(&input, Input::pointer_up)} onpointerleave={on(&input, Input::pointer_leave)}
                onclick={on(&input, Input::click)} oncontextmenu={on(&input, Input::context_menu)} />
            for control in &list.controls {
                <CommandBox key={control.client.0} ui={props.ui.clone()} control={control.clone()} scale={list.scale} {is_on_fork} />
            }
            for placed in &list.inputs {
                <PictureInput key={placed.key.clone()} ui={props.ui.clone()} placed={placed.clone()} scale={list.scale} />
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
