//! The native input over a picture's command box.

use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use crate::scene::Command;
use crate::scene::control::Control;
use crate::scene::picture::Argument;
use crate::sim::Intervention;
use crate::ui::ask::Ui;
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

/// It shows the suggestion until the reader types. Their text stays until a command is accepted, which changes the suggestion.
#[component]
pub(super) fn CommandBox(Props { ui, control, scale, is_on_fork }: &Props) -> Html {
    let (form, input) = (use_node_ref(), use_node_ref());
    // The text that the reader has not sent yet.
    let is_edited = use_mut_ref(|| false);
    use_effect_with((form.clone(), control.at, control.size, *scale), |(form, at, size, scale)| {
        let Some(form) = form.cast::<Element>() else { return };
        for (name, units) in [("left", at.0), ("top", at.1), ("width", size.0), ("height", size.1)] {
            dom::set_property(&form, name, &format!("{}px", units * scale));
        }
    });
    use_effect_with((input.clone(), control.suggestion.clone(), *is_on_fork), {
        let is_edited = is_edited.clone();
        move |(input, suggestion, _)| {
            if let Some(input) = input.cast::<HtmlInputElement>().filter(|_| !*is_edited.borrow()) {
                input.set_value(suggestion);
            }
        }
    });
    let oninput = {
        let is_edited = is_edited.clone();
        Callback::from(move |_: InputEvent| *is_edited.borrow_mut() = true)
    };
    let onsubmit = {
        let (ui, input, control) = (ui.clone(), input.clone(), control.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let Some(input) = input.cast::<HtmlInputElement>() else { return };
            *is_edited.borrow_mut() = false;
            let command = match &control.argument {
                Some(Argument { before, after, .. }) => format!("{before}{}{after}", input.value().trim()),
                None => input.value(),
            };
            ui.play(Command::Act(Intervention::Command { client: control.client, command }));
        })
    };
    let (lang, argument) = (ui.lang, control.argument.as_ref());
    let label = argument.map_or(word!(lang, "Your command", "你的命令"), |it| &it.label).to_owned();
    // The browser explains a wrong argument, because the protocol's hint would be about whole commands.
    let (pattern, hint, keyboard) = match argument.map(|it| it.is_number) {
        Some(true) => {
            (Some(r"\s*\d{1,9}\s*"), Some(word!(lang, "A whole number", "一个整数")), Some("numeric"))
        }
        Some(false) => (Some(r"\s*\S+\s*"), Some(word!(lang, "One word", "一个词，不含空格")), None),
        None => (None, None, None),
    };
    html! {
        <form class="command-box" ref={form} {onsubmit}>
            <input ref={input} type="text" name="command" aria-label={label} {oninput} {pattern} title={hint} inputmode={keyboard}
                required={argument.is_some()} autocomplete="off" autocapitalize="off" spellcheck="false" enterkeyhint="send" />
            if let Some(argument) = argument {
                <button type="submit" class="has-word">{ argument.button.clone() }</button>
            } else {
                <button type="submit" aria-label={word!(lang, "Send", "发送")} title={word!(lang, "Send (Enter)", "发送（Enter）")}>
                    <span aria-hidden="true">{ "↵" }</span>
                </button>
            }
        </form>
    }
}
