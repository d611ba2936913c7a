//! Keyboard and screen-reader access to the keys of the hash ring: an invisible slider that goes through them clockwise.

use std::rc::Rc;

use yew::prelude::*;

use crate::scene::circle::Circle;
use crate::scene::{Command, Selection};
use crate::ui::ask::Ui;
use crate::word;

/// By how many keys Page Up and Page Down go on.
const PAGE: usize = 10;

/// Within how many ms the next press of a key goes on from the last one, whatever is shown.
const PRESSES_MS: f64 = 500.0;

#[derive(Properties, PartialEq)]
pub(super) struct KeySliderProps {
    pub ui: Ui,
    pub circle: Rc<Circle>,
    pub selection: Option<Selection>,
}

#[component]
pub(super) fn KeySlider(props: &KeySliderProps) -> Html {
    // The key that the keyboard selected last, and when, in ms.
    let pressed = use_mut_ref(|| (0, f64::NEG_INFINITY));
    let (placed, lang) = (&props.circle.placed, props.ui.lang);
    let count = placed.keys.len();
    if count == 0 {
        return Html::default();
    }
    let chosen =
        if let Some(Selection::Key(position)) = props.selection { placed.find(position) } else { None };
    let current = chosen.unwrap_or(0);
    let choose = {
        let (ui, circle) = (props.ui.clone(), Rc::clone(&props.circle));
        move |index: usize| {
            if let Some(key) = circle.placed.keys.get(index) {
                ui.play(Command::Select(Some(Selection::Key(key.position))));
            }
        }
    };
    let onfocus = {
        let (choose, is_chosen) = (choose.clone(), chosen.is_some());
        Callback::from(move |_: FocusEvent| {
            if !is_chosen {
                choose(current);
            }
        })
    };
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if event.ctrl_key() || event.alt_key() || event.meta_key() || event.shift_key() {
            return;
        }
        // Who presses faster than the engine answers goes on from the key before, and not from the one that is still shown.
        let (last, at_ms) = *pressed.borrow();
        let current = if event.time_stamp() - at_ms < PRESSES_MS { last } else { current };
        let to = match event.key().as_str() {
            "ArrowRight" | "ArrowDown" => (current + 1) % count,
            "ArrowLeft" | "ArrowUp" => (current + count - 1) % count,
            "PageDown" => (current + PAGE) % count,
            "PageUp" => (current + count - PAGE % count) % count,
            "Home" => 0,
            "End" => count - 1,
            _ => return,
        };
        // The same keys would step the run.
        event.prevent_default();
        *pressed.borrow_mut() = (to, event.time_stamp());
        choose(to);
    });
    let label = word!(lang, "Keys on the ring, clockwise", "哈希环上的键，顺时针");
    html! {
        <div class="circle-slider" role="slider" tabindex="0" aria-label={label} aria-valuemin="1"
            aria-valuemax={count.to_string()} aria-valuenow={(current + 1).to_string()}
            aria-valuetext={props.circle.key_text(current)} aria-description={props.circle.description(lang)} {onfocus} {onkeydown} />
    }
}
