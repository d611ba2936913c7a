//! The native input over a picture's command box.

use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use super::picture_input::use_place;
use crate::scene::Command;
use crate::scene::control::{Adjustment, Control, Value};
use crate::scene::picture::Argument;
use crate::sim::Intervention;
use crate::ui::ask::{Ask, Ui};
use crate::ui::dom;
use crate::word;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub ui: Ui,
    pub control: Control,
    /// CSS pixels per unit of the control.
    pub scale: f64,
    /// Whether the reader has left a tour. On their return, the box offers the tour's command again.
    pub is_on_fork: bool,
}

/// The height of a box whose buttons are beside its text. A higher one has them below it.
const ROW_HEIGHT: f64 = 44.0;

fn adjust(setting: &str, text: String, is_final: bool) -> Ask {
    Ask::Adjust(Adjustment { setting: setting.to_owned(), value: Value::Text(text), is_final })
}

/// It shows the suggestion until the reader types. Their text stays until a command is accepted, which changes the suggestion.
#[component]
pub(super) fn CommandBox(Props { ui, control, scale, is_on_fork }: &Props) -> Html {
    let (form, input) = (use_node_ref(), use_node_ref());
    let (button, second_button) = (use_node_ref(), use_node_ref());
    let second = control.live.as_ref().and_then(|live| live.second.as_ref());
    let parts = [form.clone(), input.clone(), button.clone(), second_button.clone()];
    use_effect_with((parts, second.is_some(), control.size.1 > ROW_HEIGHT), |(parts, _, is_stacked)| {
        let [form, input, button, second] = parts;
        for (part, name, stacked, usual) in [
            (form, "flex-wrap", "wrap", ""),
            (input, "flex-basis", "100%", ""),
            (button, "flex", "1", ""),
            (second, "flex", "1", ""),
            (second, "margin-left", "1px", "1px"),
        ] {
            let value = if *is_stacked { stacked } else { usual };
            part.cast::<Element>().iter().for_each(|element| dom::set_property(element, name, value));
        }
    });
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
            }
        }
    });
    let oninput = {
        let (is_edited, ui, input, live) =
            (is_edited.clone(), ui.clone(), input.clone(), control.live.clone());
        Callback::from(move |_: InputEvent| {
            *is_edited.borrow_mut() = true;
            if let Some((live, input)) = live.as_ref().zip(input.cast::<HtmlInputElement>()) {
                ui.ask(adjust(&live.setting, input.value(), false));
            }
        })
    };
    let onsubmit = {
        let (ui, input, control) = (ui.clone(), input.clone(), control.clone());
        let (second, second_button) = (second.cloned(), second_button.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let Some(input) = input.cast::<HtmlInputElement>() else { return };
            *is_edited.borrow_mut() = false;
            // A phone's keyboard would cover the result.
            if dom::matches_media("(pointer: coarse)") {
                let _ = input.blur();
            }
            if let Some(live) = control.live.as_ref().filter(|live| live.is_setting) {
                return ui.ask(adjust(&live.setting, input.value(), true));
            }
            let is_second = event.submitter() == second_button.cast();
            let command = match second.as_ref().filter(|_| is_second).or(control.argument.as_ref()) {
                Some(Argument { before, after, .. }) => format!("{before}{}{after}", input.value().trim()),
                None => input.value(),
            };
            ui.play(Command::Act(Intervention::Command { client: control.client, command }));
        })
    };
    // A key is typed in place of the suggestion, and not into it.
    let onfocus = control.live.is_some().then(|| {
        let input = input.clone();
        Callback::from(move |_: FocusEvent| {
            input.cast::<HtmlInputElement>().iter().for_each(HtmlInputElement::select)
        })
    });
    let (lang, argument) = (ui.lang, control.argument.as_ref());
    let label = argument.map_or(word!(lang, "Your command", "你的命令"), |it| &it.label).to_owned();
    // The browser explains a wrong argument, because the protocol's hint would be about whole commands.
    let (pattern, hint, keyboard) = match argument.map(|it| it.is_number) {
        Some(true) => {
            (Some(r"\s*\d{1,9}\s*"), Some(word!(lang, "A whole number", "一个整数")), Some("numeric"))
        }
        Some(false) if control.live.is_none() => {
            (Some(r"\s*\S+\s*"), Some(word!(lang, "One word", "一个词，不含空格")), None)
        }
        _ => (None, None, None),
    };
    html! {
        <form class="command-box" ref={form} {onsubmit}>
            <input ref={input} type="text" name="command" aria-label={label} {oninput} {onfocus} {pattern} title={hint} inputmode={keyboard}
                placeholder={control.live.as_ref().map(|live| live.placeholder.clone())} required={argument.is_some()} autocomplete="off" autocapitalize="off" spellcheck="false" enterkeyhint="send" />
            if let Some(argument) = argument {
                <button ref={button} type="submit" class="has-word">{ argument.button.clone() }</button>
                if let Some(second) = second {
                    <button ref={second_button} type="submit" class="has-word">{ second.button.clone() }</button>
                }
            } else {
                <button type="submit" aria-label={word!(lang, "Send", "发送")} title={word!(lang, "Send (Enter)", "发送（Enter）")}>
                    <span aria-hidden="true">{ "↵" }</span>
                </button>
            }
        </form>
    }
}
