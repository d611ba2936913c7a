//! The sentence below the stage, with its source and the *Undo* and *Why?* buttons.

use std::rc::Rc;

use yew::prelude::*;

use crate::scene::Command;
use crate::scene::model::{Deed, Sentence};
use crate::scene::playback::traffic::Shot;
use crate::scene::tour::TourView;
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
    /// The stop of a tour, whose caption replaces both.
    pub stop: Option<TourView>,
    /// The intervention that *Undo* removes.
    pub last_intervention: Option<Deed>,
    /// Whether the causes are shown.
    pub is_why_open: bool,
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
    let text = props.stop.as_ref().map_or(text, |stop| {
        html! {
            <p class={classes!("stop", stop.is_ahead.then_some("is-ahead"))}>
                for span in &stop.caption {
                    if span.is_strong { <strong>{ span.text.clone() }</strong> } else if span.is_code { <code>{ span.text.clone() }</code> } else { { span.text.clone() } }
                }
            </p>
        }
    });
    html! {
        <section class="narration caption" aria-label={word!(lang, "What happened", "发生了什么")}
            onclick={Callback::from(|event: MouseEvent| dom::let_go(&event))}>
            <div class="caption-text" tabindex="0">{ text }</div>
            if let Some(Deed { step, text, .. }) = &props.last_intervention {
                <button type="button" class="boxed undo" onclick={ui.on_play(Command::Undo(*step))}
                    title={say!(lang, "Undo: {text}", "撤销：{text}")}>
                    { icon(Icon::Undo) }<span>{ word!(lang, "Undo", "撤销") }</span>
                </button>
            }
            <button type="button" id={WHY_ID} class="boxed" aria-expanded={props.is_why_open.to_string()} onclick={ui.on(Ask::ToggleWhy)}
                title={word!(lang, "Show what caused this step, and the code that ran", "显示这一步的起因和执行的代码")}>
                { word!(lang, "Why?", "为什么？") }
            </button>
        </section>
    }
}
