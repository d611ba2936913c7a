//! The native input over a picture's command box.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::picture_input::use_place;
use crate::scene::Command;
use crate::scene::control::{Adjustment, Control, Value};
use crate::sim::Intervention;
use crate::ui::ask::{Ask, Ui};
use crate::ui::dom;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub ui: Ui,
    pub control: Control,
    /// CSS pixels per unit of the control.
    pub scale: f64,
    /// Whether the reader has left a tour. On their return, the box offers the tour's command again.
    pub is_on_fork: bool,
}

fn adjust(setting: &str, text: String, is_final: bool) -> Ask {
    Ask::Adjust(Adjustment { setting: setting.to_owned(), value: Value::Text(text), is_final })
}

/// Whether the text has the box's format. If not, it says what the box takes, because the browser's own message would be in
/// the browser's language.
fn validate(input: &HtmlInputElement, control: &Control) -> bool {
    input.set_custom_validity("");
    if !input.check_validity() {
        let hint = control.format.as_ref().map(|format| &format.hint).filter(|hint| !hint.is_empty());
        input.set_custom_validity(hint.unwrap_or(&control.label));
    }
    input.report_validity()
}

/// It shows the suggestion until the reader types. Their text stays until a command is accepted, which changes the suggestion.
#[component]
pub(super) fn CommandBox(Props { ui, control, scale, is_on_fork }: &Props) -> Html {
    let (form, input) = (use_node_ref(), use_node_ref());
    let second = use_node_ref();
    // The text that the reader has not sent yet.
    let is_edited = use_mut_ref(|| false);
    use_place(&form, control.at, control.size, *scale);
    // A text that the picture no longer follows must go, even if the suggestion is the same.
    let has_text = control.live.as_ref().is_some_and(|live| live.has_text);
    use_effect_with(has_text, {
        let is_edited = is_edited.clone();
        move |has_text| *is_edited.borrow_mut() &= *has_text
    });
    use_effect_with((input.clone(), control.suggestion.clone(), (*is_on_fork, has_text)), {
        let is_edited = is_edited.clone();
        move |(input, suggestion, _)| {
            if let Some(input) = input.cast::<HtmlInputElement>().filter(|_| !*is_edited.borrow()) {
                input.set_value(suggestion);
                input.set_custom_validity("");
                if input.matches(":focus").unwrap_or(false) {
                    input.select();
                }
            }
        }
    });
    let oninput = {
        let (is_edited, ui, input, live) =
            (is_edited.clone(), ui.clone(), input.clone(), control.live.clone());
        Callback::from(move |_: InputEvent| {
            *is_edited.borrow_mut() = true;
            let Some(input) = input.cast::<HtmlInputElement>() else { return };
            input.set_custom_validity("");
            if let Some(live) = &live {
                ui.ask(adjust(&live.setting, input.value(), false));
            }
        })
    };
    let onsubmit = {
        let (ui, input, control) = (ui.clone(), input.clone(), control.clone());
        let second = second.clone();
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let Some(input) = input.cast::<HtmlInputElement>().filter(|it| validate(it, &control)) else {
                return;
            };
            *is_edited.borrow_mut() = false;
            // A phone's keyboard would cover the result.
            if dom::matches_media("(pointer: coarse)") {
                let _ = input.blur();
            }
            if let Some(live) = control.live.as_ref().filter(|live| live.is_setting) {
                return ui.ask(adjust(&live.setting, input.value(), true));
            }
            let is_second = event.submitter().is_some_and(|button| Some(button) == second.cast());
            let Some(button) = control.buttons.get(usize::from(is_second)) else { return };
            let command = button.command(&input.value());
            ui.play(Command::Act(Intervention::Command { client: control.client, command }));
        })
    };
    // The reader types in place of a suggestion or a key, but may return to their own command to correct it.
    let onfocus = {
        let (input, control) = (input.clone(), control.clone());
        Callback::from(move |_: FocusEvent| {
            let Some(input) = input.cast::<HtmlInputElement>() else { return };
            if control.live.is_some() || input.value() == control.suggestion {
                input.select();
            }
        })
    };
    let format = control.format.as_ref();
    html! {
        <form class={classes!("command-box", control.is_stacked.then_some("is-stacked"))} ref={form} novalidate=true {onsubmit}>
            <input ref={input} type="text" name="command" aria-label={control.label.clone()} {oninput} {onfocus}
                required={format.is_some()} pattern={format.map(|it| it.pattern.clone())} title={format.map(|it| it.hint.clone())} inputmode={format.map(|it| it.keyboard.clone())}
                placeholder={control.live.as_ref().map(|live| live.placeholder.clone())} autocomplete="off" autocapitalize="off" spellcheck="false" enterkeyhint="send" />
            if let Some(button) = control.buttons.first() { <button type="submit">{ button.label.clone() }</button> }
            if let Some(button) = control.buttons.get(1) { <button ref={second} type="submit">{ button.label.clone() }</button> }
        </form>
    }
}
