//! The sentence below the stage, with its source, the *Undo* and *Why?* buttons, and what a verdict offers.

use std::rc::Rc;

use yew::prelude::*;

use crate::scene::Command;
use crate::scene::commentary::{Button, Commentary, Press, Span};
use crate::scene::model::{Deed, Sentence};
use crate::scene::playback::traffic::Shot;
use crate::ui::ask::{Ask, Ui};
use crate::ui::icons::{Icon, icon};
use crate::ui::{dom, words};
use crate::{say, word};

/// The id of the *Why?* button.
pub(crate) const WHY_ID: &str = "why-button";

/// What the caption is drawn from.
#[derive(Properties, PartialEq)]
pub(crate) struct CaptionProps {
    /// Language and requests.
    pub ui: Ui,
    /// What happened in the current step. Before the run has begun there is none.
    pub sentence: Option<Rc<Sentence>>,
    /// The current beat, whose caption replaces that sentence.
    pub shot: Option<Shot>,
    /// Its caption replaces both.
    pub commentary: Commentary,
    /// The run's last intervention, outside a tour. *Undo* removes it even if the run was opened with it.
    pub last_intervention: Option<Deed>,
    /// Whether the row of offers has its room. It keeps that between verdicts, so that the stage does not jump.
    pub has_offers: bool,
    /// Whether the window is as narrow as a phone's.
    pub is_narrow: bool,
}

/// The caption. Its height is fixed, so a long sentence scrolls.
#[component]
pub(crate) fn Caption(props: &CaptionProps) -> Html {
    let (ui, lang) = (&props.ui, props.ui.lang);
    let text = match (&props.shot, &props.sentence) {
        (Some(Shot { caption, is_fast_forward, .. }), _) => html! {
            <p class={classes!("beat", is_fast_forward.then_some("is-fast-forward"))}>
                { caption.action.clone() }{ word!(lang, " ", "") }<strong>{ caption.outcome.clone() }</strong>
            </p>
        },
        (None, Some(sentence)) => html! {
            <>
                <p>{ sentence.text.clone() }</p>
                if let Some(source) = &sentence.source { { " " }<cite>{ source.clone() }</cite> }
            </>
        },
        (None, None) => html! { <p>{ words::how_to_watch(lang, props.is_narrow) }</p> },
    };
    let Commentary { caption, is_ahead, verdict, lead, offers, undo, why, .. } = &props.commentary;
    let text = match caption.is_empty() && lead.is_empty() {
        true => text,
        false => html! {
            <p class={classes!("stop", is_ahead.then_some("is-ahead"), verdict.map(|_| "is-verdict"))}>
                if !props.has_offers && !lead.is_empty() { <em class="lead">{ lead.clone() }</em>{ " " } }
                { spans(caption) }
            </p>
        },
    };
    let named = |Deed { text, .. }: &Deed| say!(lang, "Undo: {text}", "撤销：{text}");
    let undo = match (undo, &props.last_intervention) {
        (Some(Button { label, press }), last) => {
            Some((pressed(ui, *press), last.as_ref().map_or_else(|| label.clone(), named)))
        }
        (None, Some(last)) => Some((Some(ui.on_play(Command::Undo(last.step))), named(last))),
        (None, None) => None,
    };
    let offer = |Button { label, press }: &Button| {
        let class = if matches!(press, Some(Press::Repair(_))) { "repair" } else { "link-like" };
        html! { <button type="button" {class} onclick={pressed(ui, *press)}>{ label.clone() }</button> }
    };
    let let_go = Callback::from(|event: MouseEvent| dom::let_go(&event));
    html! {
        <>
            <section class="narration caption" aria-label={word!(lang, "What happened", "发生了什么")} onclick={let_go.clone()}>
                <div class="caption-text" tabindex="0">{ text }</div>
                if let Some((onclick, title)) = undo {
                    <button type="button" class="boxed undo" {onclick} {title}>
                        { icon(Icon::Undo) }<span>{ word!(lang, "Undo", "撤销") }</span>
                    </button>
                }
                <button type="button" id={WHY_ID} class="boxed" aria-expanded={why.is_some().to_string()} onclick={ui.on(Ask::ToggleWhy)}
                    title={word!(lang, "Explain this sentence", "解释这句话")}>
                    { word!(lang, "Why?", "为什么？") }
                </button>
            </section>
            if props.has_offers {
                <div class="offers" role="group" aria-label={word!(lang, "What you can do next", "接下来可以做什么")} onclick={let_go}>
                    if !lead.is_empty() { <span>{ lead.clone() }</span> }
                    { for offers.iter().map(offer) }
                </div>
            }
        </>
    }
}

pub(super) fn spans(spans: &[Span]) -> Html {
    html! {
        for span in spans {
            if span.is_strong { <strong>{ span.text.clone() }</strong> } else if span.is_code { <code>{ span.text.clone() }</code> } else { { span.text.clone() } }
        }
    }
}

/// The handler of a button that the engine describes. Such a button may disappear when it is pressed, so the keyboard's focus
/// moves to one that stays.
pub(super) fn pressed(ui: &Ui, press: Option<Press>) -> Option<Callback<MouseEvent>> {
    let stays = matches!(press, Some(Press::Next | Press::Back));
    Some(ui.on(Ask::Press(press?)).reform(move |event: MouseEvent| {
        // A key makes a click of 0 presses.
        if let Some(next) =
            dom::find(".tour-next, .transport .play").filter(|_| event.detail() == 0 && !stays)
        {
            dom::focus(&next);
        }
        event
    }))
}
