//! The protocol's parameters, as range inputs that the reader can move during playback.
//!
//! A slider shows the value at the cursor, except while the reader moves it. One drag, or one burst of key presses, becomes
//! one operation for each of its nodes.

use gloo::timers::callback::Timeout;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::ask::{Ask, Ui};
use crate::scene::slider::Slider;
use crate::scene::{Command, menu};
use crate::word;

/// A change by keyboard is sent once no other has followed for this long, in ms.
const SETTLE_MS: u32 = 300;
/// A sent value that the run has not adopted after this long, in ms, gives way to the run's own.
const ADOPTION_MS: u32 = 1_000;

/// The row of sliders; nothing if there are none.
pub(crate) fn row(ui: &Ui, sliders: &[Slider]) -> Html {
    if sliders.is_empty() {
        return Html::default();
    }
    html! {
        <div class="sliders" role="group" aria-label={word!(ui.lang, "Parameters", "参数")}>
            for (at, slider) in sliders.iter().enumerate() {
                // A browser clamps the value to the old range, so another range gets another element.
                <SliderInput key={format!("{at} {} {} {} {}", slider.verb, slider.min, slider.max, slider.step)}
                    ui={ui.clone()} slider={slider.clone()} />
            }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct Props {
    ui: Ui,
    slider: Slider,
}

#[derive(Clone, Copy, Default)]
enum Edit {
    #[default]
    None,
    Moving(u32),
    Sent(u32),
}

#[derive(Clone, Copy)]
enum Msg {
    Move(Option<u32>),
    CommitSoon,
    Commit,
    Revert,
}

#[derive(Default)]
struct SliderInput {
    edit: Edit,
    timer: Option<Timeout>,
}

impl SliderInput {
    fn schedule(&mut self, ctx: &Context<Self>, ms: u32, msg: Msg) {
        let link = ctx.link().clone();
        self.timer = Some(Timeout::new(ms, move || link.send_message(msg)));
    }
}

impl Component for SliderInput {
    type Message = Msg;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        SliderInput::default()
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let Props { ui, slider } = ctx.props();
        match (msg, self.edit) {
            (Msg::Move(Some(value)), _) => (self.edit, self.timer) = (Edit::Moving(value), None),
            (Msg::CommitSoon, Edit::Moving(_)) => self.schedule(ctx, SETTLE_MS, Msg::Commit),
            (Msg::Commit, Edit::Moving(value)) if value != slider.value => {
                ui.ask(Ask::Move(menu::setting(slider, value)));
                self.edit = Edit::Sent(value);
                self.schedule(ctx, ADOPTION_MS, Msg::Revert);
            }
            (Msg::Commit, Edit::Moving(_)) | (Msg::Revert, Edit::Sent(_)) => self.edit = Edit::None,
            _ => return false,
        }
        true
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        if matches!(self.edit, Edit::Sent(_)) && ctx.props().slider.value != old.slider.value {
            self.edit = Edit::None;
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (Props { ui, slider }, link) = (ctx.props(), ctx.link());
        let value = match self.edit {
            Edit::None => slider.value,
            Edit::Moving(value) | Edit::Sent(value) => value,
        };
        let space = if slider.unit.starts_with(char::is_alphabetic) { " " } else { "" };
        let text = format!("{value}{space}{}", slider.unit);
        let oninput = link.callback(|event: InputEvent| {
            Msg::Move(
                event.target_dyn_into::<HtmlInputElement>().and_then(|input| input.value().parse().ok()),
            )
        });
        // The page's shortcuts skip inputs, but a range has no use for Space.
        let ui = ui.clone();
        let onkeydown = Callback::from(move |event: KeyboardEvent| {
            if event.key() == " " {
                event.prevent_default();
                ui.play(Command::PlayPause);
            }
        });
        html! {
            <label class="slider">
                <span title={slider.label.clone()}>{ slider.label.clone() }</span>
                <b aria-hidden="true">{ text.clone() }</b>
                <input type="range" name={slider.verb.clone()} min={slider.min.to_string()} max={slider.max.to_string()}
                    step={slider.step.to_string()} value={value.to_string()} aria-valuetext={text}
                    disabled={slider.nodes.is_empty()} {oninput} {onkeydown} onchange={link.callback(|_| Msg::CommitSoon)}
                    onpointerup={link.callback(|_| Msg::Commit)} onblur={link.callback(|_| Msg::Commit)} />
            </label>
        }
    }
}
