//! The native input over a picture's command box.

use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use crate::scene::Command;
use crate::scene::control::Control;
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
}

/// It shows the suggestion until the reader types. Their text stays until a command is accepted, which changes the suggestion.
#[component]
pub(super) fn CommandBox(Props { ui, control, scale }: &Props) -> Html {
    let (form, input) = (use_node_ref(), use_node_ref());
    // The text that the reader has not sent yet.
    let is_edited = use_mut_ref(|| false);
    use_effect_with((form.clone(), control.at, control.size, *scale), |(form, at, size, scale)| {
        let Some(form) = form.cast::<Element>() else { return };
        for (name, units) in [("left", at.0), ("top", at.1), ("width", size.0), ("height", size.1)] {
            dom::set_property(&form, name, &format!("{}px", units * scale));
        }
    });
    use_effect_with((input.clone(), control.suggestion.clone()), {
        let is_edited = is_edited.clone();
        move |(input, suggestion)| {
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
        let (ui, input, client) = (ui.clone(), input.clone(), control.client);
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let Some(input) = input.cast::<HtmlInputElement>() else { return };
            *is_edited.borrow_mut() = false;
            ui.play(Command::Act(Intervention::Command { client, command: input.value() }));
        })
    };
    html! {
        <form class="command-box" ref={form} {onsubmit}>
            <input ref={input} type="text" name="command" aria-label={word!(ui.lang, "Your command", "你的命令")} {oninput}
                autocomplete="off" autocapitalize="off" spellcheck="false" enterkeyhint="send" />
            <button type="submit" aria-label={word!(ui.lang, "Send", "发送")} title={word!(ui.lang, "Send (Enter)", "发送（Enter）")}>
                <span aria-hidden="true">{ "↵" }</span>
            </button>
        </form>
    }
}
