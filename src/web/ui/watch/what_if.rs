//! The strip under a tour's track, with its question and its assumptions.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::tour_bar::still_picture;
use crate::scene::Command;
use crate::scene::commentary::Press;
use crate::scene::draw::strip::Strip;
use crate::scene::tour::{StripView, TRACK_END};
use crate::ui::ask::{Ask, Ui};
use crate::ui::dom;
use crate::word;

const ASSUMPTIONS_ID: &str = "what-if-assumptions";

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub ui: Ui,
    pub strip: StripView,
}

/// As on the track, an invisible range input lies over the picture.
#[component]
pub(super) fn WhatIf(Props { ui, strip: view }: &Props) -> Html {
    let (frame, lang) = (use_node_ref(), ui.lang);
    let room = dom::use_room(frame.clone());
    let width = (room.width / room.scale).max(80.0);
    let strip = Strip::new(view, width);
    let oninput = {
        let ui = ui.clone();
        Callback::from(move |event: InputEvent| {
            let value = event.target_dyn_into::<HtmlInputElement>().map_or(0.0, |it| it.value_as_number());
            ui.ask(Ask::Press(Press::DragMarker { position: value as u16, width: width as u16 }));
        })
    };
    let onkeydown = {
        let ui = ui.clone();
        Callback::from(move |event: KeyboardEvent| {
            let ask = match event.key().as_str() {
                "ArrowRight" | "ArrowUp" => Ask::Press(Press::MoveMarker { forward: true }),
                "ArrowLeft" | "ArrowDown" => Ask::Press(Press::MoveMarker { forward: false }),
                " " => Ask::Player(Command::PlayPause),
                _ => return,
            };
            event.prevent_default();
            ui.ask(ask);
        })
    };
    html! {
        <>
            <p class="what-if-question" aria-hidden="true">{ view.question.clone() }</p>
            <div class="what-if-strip" ref={frame}>
                { still_picture(&strip.list()) }
                <input type="range" min="0" max={TRACK_END.to_string()} value={strip.marker_position().to_string()} {oninput} {onkeydown}
                    aria-label={view.question.clone()} aria-valuetext={view.result(lang)} />
            </div>
            <div class="what-if-notes">
                <button type="button" class="quiet" popovertarget={ASSUMPTIONS_ID}>{ word!(lang, "Assumptions", "假设条件") }</button>
                <div id={ASSUMPTIONS_ID} popover="auto" tabindex="0" role="note">
                    for sentence in &view.assumptions { <p>{ sentence.clone() }</p> }
                    <pre lang="en">{ view.actions.join("\n") }</pre>
                </div>
            </div>
        </>
    }
}
