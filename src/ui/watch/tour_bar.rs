//! The controls of a tour, which take the place of the transport.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::what_if::WhatIf;
use crate::scene::Command;
use crate::scene::draw::DisplayList;
use crate::scene::draw::svg::{Theme, elements};
use crate::scene::draw::track::track;
use crate::scene::tour::{TRACK_END, TourView};
use crate::ui::ask::{Ask, Subject, Ui};
use crate::ui::dom;
use crate::ui::icons::{Icon, icon};
use crate::{say, word};

/// What the bar is drawn from.
#[derive(Properties, PartialEq)]
pub(crate) struct TourBarProps {
    /// Language and requests.
    pub ui: Ui,
    /// The reader's place.
    pub tour: TourView,
    /// Whether the run plays.
    pub is_playing: bool,
    /// What replaces the count at the last stop.
    pub onward: Option<Html>,
}

/// The bar.
#[component]
pub(crate) fn TourBar(TourBarProps { ui, tour, is_playing, onward }: &TourBarProps) -> Html {
    let lang = ui.lang;
    let (play, play_label) = if *is_playing {
        (Icon::Pause, word!(lang, "Pause", "暂停"))
    } else {
        (Icon::Play, word!(lang, "Play", "播放"))
    };
    let strip = tour.strip.as_ref();
    let shown = strip.filter(|strip| strip.is_relevant);
    let is_at_start = tour.fork.is_none() && tour.stop == 0;
    // A `disabled` button would lose the keyboard's focus.
    let step = |forward: bool, is_disabled: bool| {
        let (what, label, key) = match forward {
            true => (Icon::Next, word!(lang, "Next", "下一步"), "→"),
            false => (Icon::Previous, word!(lang, "Back", "上一步"), "←"),
        };
        html! {
            <button type="button" class={classes!("boxed", forward.then_some("tour-next"))} aria-label={label} title={format!("{label} ({key})")}
                aria-disabled={is_disabled.then_some("true")} onclick={(!is_disabled).then(|| ui.on(Ask::Next { forward }))}>
                if forward { <span>{ label }</span> }{ icon(what) }
            </button>
        }
    };
    // That button disappears, and the keyboard's focus would go with it. A key makes a click of 0 presses.
    let back_to_tour = ui.on(Ask::BackToTour).reform(|event: MouseEvent| {
        if let Some(next) = dom::find(".tour-next").filter(|_| event.detail() == 0) {
            dom::focus(&next);
        }
        event
    });
    html! {
        <section class={classes!("tour-bar", shown.map(|_| "has-strip"), shown.filter(|it| it.is_introduced).map(|_| "is-asking"))} aria-label={word!(lang, "Tour controls", "导览控制")}>
            <div class="tour-buttons" onclick={Callback::from(|event: MouseEvent| dom::let_go(&event))}>
                { step(false, is_at_start) }
                <button type="button" class="play" aria-label={play_label} title={play_label} onclick={ui.on_play(Command::PlayPause)}>{ icon(play) }</button>
                { step(true, tour.is_at_end()) }
            </div>
            <Track ui={ui.clone()} tour={tour.clone()} />
            <div class="tour-place">
                if tour.fork.is_some() {
                    <button type="button" class="strong" onclick={back_to_tour}>{ word!(lang, "Back to the tour", "回到导览") }</button>
                } else if let Some(onward) = onward.clone().filter(|_| tour.is_at_end()) {
                    { onward }
                } else {
                    <span>{ count(tour, ui) }</span>
                }
            </div>
            <button type="button" class="boxed fault-menu" aria-haspopup="menu" onclick={ui.on_menu(Subject::Faults)}>
                { word!(lang, "Fault", "故障") }
            </button>
            if let Some(strip) = strip { <WhatIf ui={ui.clone()} strip={strip.clone()} /> }
        </section>
    }
}

pub(super) fn still_picture(list: &DisplayList) -> Html {
    // The SVG back end escapes all text.
    let (width, height, content) = (list.width, list.height, elements(list, Theme::Themed));
    let markup = format!(r#"<svg viewBox="0 0 {width} {height}" aria-hidden="true">{content}</svg>"#);
    html! { <div>{ Html::from_html_unchecked(markup.into()) }</div> }
}

fn count(tour: &TourView, ui: &Ui) -> String {
    say!(ui.lang, "{} of {}", "{} / {}", tour.stop + 1, tour.stops)
}

#[derive(Properties, PartialEq)]
struct TrackProps {
    ui: Ui,
    tour: TourView,
}

/// An invisible range input lies over the picture, for dragging and for assistive technology.
#[component]
fn Track(TrackProps { ui, tour }: &TrackProps) -> Html {
    let frame = use_node_ref();
    let room = dom::use_room(frame.clone());
    let list = track(tour, (room.width / room.scale).max(80.0));
    let oninput = {
        let ui = ui.clone();
        Callback::from(move |event: InputEvent| {
            let position = event.target_dyn_into::<HtmlInputElement>().and_then(|it| it.value().parse().ok());
            position.into_iter().for_each(|position| ui.play(Command::SeekThousandth(position)));
        })
    };
    // A thousandth of the track would lead back to the same stop.
    let onkeydown = {
        let ui = ui.clone();
        Callback::from(move |event: KeyboardEvent| {
            let ask = match event.key().as_str() {
                "ArrowRight" | "ArrowUp" => Ask::Next { forward: true },
                "ArrowLeft" | "ArrowDown" => Ask::Next { forward: false },
                " " => Ask::Player(Command::PlayPause),
                _ => return,
            };
            event.prevent_default();
            ui.ask(ask);
        })
    };
    let chapter = tour.chapters.get(tour.chapter()).map_or("", |(title, _)| title);
    html! {
        <div class="tour-track" ref={frame}>
            { still_picture(&list) }
            <input type="range" min="0" max={TRACK_END.to_string()} value={tour.position.to_string()} {oninput} {onkeydown}
                aria-label={word!(ui.lang, "Position in the tour", "导览进度")} aria-valuetext={format!("{chapter} {}", count(tour, ui))} />
        </div>
    }
}
