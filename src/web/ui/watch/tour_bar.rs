//! The controls of a tour, which take the place of the transport.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::caption::pressed;
use super::what_if::WhatIf;
use crate::scene::Command;
use crate::scene::commentary::{Button, Press};
use crate::scene::draw::DisplayList;
use crate::scene::draw::svg::{Theme, elements};
use crate::scene::draw::track::track;
use crate::scene::tour::{TRACK_END, TourView};
use crate::ui::ask::{Ask, Subject, Ui};
use crate::ui::dom;
use crate::ui::icons::{Icon, icon};
use crate::word;

/// What the bar is drawn from.
#[derive(Properties, PartialEq)]
pub(crate) struct TourBarProps {
    /// Language and requests.
    pub ui: Ui,
    /// The reader's place.
    pub tour: TourView,
    /// Whether the run plays.
    pub is_playing: bool,
    /// The menu of speeds.
    pub speed: Html,
    /// What replaces the count at the last stop.
    pub onward: Option<Html>,
}

/// The bar.
#[component]
pub(crate) fn TourBar(TourBarProps { ui, tour, is_playing, speed, onward }: &TourBarProps) -> Html {
    let lang = ui.lang;
    let (play, play_label) = if *is_playing {
        (Icon::Pause, word!(lang, "Pause", "暂停"))
    } else {
        (Icon::Play, word!(lang, "Play", "播放"))
    };
    let strip = tour.strip.as_ref();
    let shown = strip.filter(|strip| strip.is_relevant);
    // A `disabled` button would lose the keyboard's focus.
    let step = |Button { label, press }: &Button, forward: bool| {
        let (what, key) = if forward { (Icon::Next, "→") } else { (Icon::Previous, "←") };
        html! {
            <button type="button" class={classes!("boxed", forward.then_some("tour-next"))} aria-label={label.clone()} title={format!("{label} ({key})")}
                aria-disabled={press.is_none().then_some("true")} onclick={pressed(ui, *press)}>
                if forward { <span>{ label.clone() }</span> }{ icon(what) }
            </button>
        }
    };
    let class = classes!(
        "tour-bar",
        shown.map(|_| "has-strip"),
        shown.filter(|it| it.is_introduced).map(|_| "is-asking"),
        tour.is_own_run.then_some("is-own-run"),
    );
    html! {
        <section {class} aria-label={word!(lang, "Tour controls", "导览控制")}>
            <div class="tour-buttons" onclick={Callback::from(|event: MouseEvent| dom::let_go(&event))}>
                { step(&tour.back, false) }
                <button type="button" class="play" aria-label={play_label} title={play_label} onclick={ui.on_play(Command::PlayPause)}>{ icon(play) }</button>
                { step(&tour.next, true) }
            </div>
            <Track ui={ui.clone()} tour={tour.clone()} />
            { speed.clone() }
            <div class="tour-place">
                if let Some(Button { label, press }) = &tour.swap {
                    <button type="button" class={if tour.is_on_script() { "boxed" } else { "strong" }} onclick={pressed(ui, *press)}>{ label.clone() }</button>
                }
                if let Some(onward) = onward.clone().filter(|_| tour.is_at_end || (tour.is_own_run && tour.stop + 1 == tour.stops)) {
                    { onward }
                } else if tour.is_on_script() {
                    <span>{ tour.count.clone() }</span>
                }
            </div>
            <button type="button" class="boxed fault-menu" aria-haspopup="menu" onclick={ui.on_menu(Subject::Faults)}>
                { word!(lang, "Fault", "故障") }
            </button>
            if let Some(strip) = strip.filter(|_| !tour.is_own_run) { <WhatIf ui={ui.clone()} strip={strip.clone()} /> }
        </section>
    }
}

pub(super) fn still_picture(list: &DisplayList) -> Html {
    // The SVG back end escapes all text.
    let (width, height, content) = (list.width, list.height, elements(list, Theme::Themed));
    let markup = format!(r#"<svg viewBox="0 0 {width} {height}" aria-hidden="true">{content}</svg>"#);
    html! { <div>{ Html::from_html_unchecked(markup.into()) }</div> }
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
            position.into_iter().for_each(|position| ui.ask(Ask::Press(Press::Seek(position))));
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
    html! {
        <div class="tour-track" ref={frame}>
            { still_picture(&list) }
            <input type="range" min="0" max={TRACK_END.to_string()} value={tour.position.to_string()} {oninput} {onkeydown}
                aria-label={word!(ui.lang, "Position in the tour", "导览进度")} aria-valuetext={tour.spoken()} />
        </div>
    }
}
