//! Play, pause, step, seek; how fast; where in the run.

use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::ask::{Ask, Dialog, Subject, Ui};
use super::dom;
use super::icons::{Icon, icon};
use super::scrubber::Scrubber;
use super::scrubber_labels::Names;
use super::shared::Shared;
use super::snapshot::Figures;
use super::stage::motion::Motion;
use super::words;
use crate::lang::time;
use crate::scene::Command;
use crate::scene::model::{BranchView, Tape};
use crate::scene::player::SLOWDOWNS;
use crate::{say, word};

/// What the transport is drawn from.
#[derive(Properties, PartialEq)]
pub(crate) struct TransportProps {
    /// Language and wishes.
    pub ui: Ui,
    /// The figures.
    pub figures: Figures,
    /// The scrubber's paint.
    pub tape: Rc<Tape>,
    /// The branches.
    pub branches: Rc<Vec<BranchView>>,
    /// How many things the reader did in this branch.
    pub deeds: usize,
    /// The loop that moves the needle.
    pub motion: Shared<Motion>,
    /// Whether the step buttons move by beats.
    pub skips_routine: bool,
    /// In Watch, the slowdown at which beats have their planned pace.
    pub normal_slowdown: Option<u32>,
    /// In Watch, the names with which the scrubber labels its markers.
    pub names: Option<Names>,
}

/// The transport.
#[component]
pub(crate) fn Transport(props: &TransportProps) -> Html {
    let (ui, lang, figures) = (&props.ui, props.ui.lang, props.figures);
    let label = word!(lang, "Playback controls", "播放控制");
    html! {
        <section class="transport" aria-label={label}>
            <Buttons ui={ui.clone()} is_playing={figures.playing} is_at_start={figures.cursor == 0 && !figures.playing}
                is_at_end={figures.cursor == figures.recorded && !figures.playing} skips_routine={props.skips_routine} />
            <SpeedMenu ui={ui.clone()} slowdown={figures.slowdown} normal={props.normal_slowdown} />
            // On a small screen, what one can do and the panels lie further down.
            <button type="button" class="boxed to-panels" onclick={Callback::from(|_| dom::scroll_to_panels())}
                aria-label={word!(lang, "Panels", "面板")} title={word!(lang, "Scroll to the tools and panels, or back", "滚动到下方的工具和面板，或返回")}>
                { icon(Icon::Below) }
            </button>
            <Scrubber ui={ui.clone()} tape={props.tape.clone()} branches={props.branches.clone()}
                cursor={figures.cursor} recorded={figures.recorded} now_us={figures.now_us}
                recorded_us={figures.recorded_us} deeds={props.deeds} motion={props.motion.clone()} names={props.names.clone()} />
            if props.names.is_some() {
                <button type="button" class="boxed fault-menu" aria-haspopup="menu" onclick={ui.on_menu(Subject::Faults)}>
                    { word!(lang, "Fault", "故障") }
                </button>
            }
            <div class="transport-aside">
                <div class="transport-figures figures">
                    <span>
                        <strong>{ words::step(figures.cursor, lang) }</strong>
                        { say!(lang, " of {}", " / {}", figures.recorded) }
                    </span>
                    <span>
                        { time(figures.now_us, lang) }<span class="separator">{ " · " }</span>
                        <button type="button" class="link-like" aria-haspopup="dialog" onclick={ui.on(Ask::Dialog(Dialog::Seed))}
                            title={word!(lang, "Change the seed or start over", "更换种子，或从头开始")}>
                            { say!(lang, "seed {}", "种子 {}", figures.seed) }
                        </button>
                        <button type="button" class="quiet" onclick={ui.on(Ask::Reopen)}
                            aria-label={word!(lang, "Start over", "重新开始")} title={word!(lang, "Start over", "重新开始")}>
                            { icon(Icon::Reset) }
                        </button>
                    </span>
                </div>
            </div>
        </section>
    }
}

#[derive(Properties, PartialEq)]
struct ButtonsProps {
    ui: Ui,
    is_playing: bool,
    is_at_start: bool,
    /// Whether the cursor is after the last recorded step. Next records more.
    is_at_end: bool,
    skips_routine: bool,
}

/// The buttons: they stay while the figures beside them change with every step.
#[component]
fn Buttons(props: &ButtonsProps) -> Html {
    let (ui, lang) = (&props.ui, props.ui.lang);
    let button = |what: Icon, label: &'static str, keys: &'static str, ask: Ask| {
        let is_disabled = match what {
            Icon::First | Icon::MilestoneBack | Icon::Previous => props.is_at_start,
            Icon::Last => props.is_at_end,
            _ => false,
        };
        // A `disabled` button would lose the keyboard's focus.
        html! {
            <button type="button" class="boxed" aria-label={label} title={format!("{label} ({keys})")}
                aria-disabled={is_disabled.then_some("true")} onclick={(!is_disabled).then(|| ui.on(ask))}>{ icon(what) }</button>
        }
    };
    let (play, play_label) = if props.is_playing {
        (Icon::Pause, word!(lang, "Pause", "暂停"))
    } else {
        (Icon::Play, word!(lang, "Play", "播放"))
    };
    let (back, forward) = if props.skips_routine {
        (word!(lang, "Previous event", "上一个事件"), word!(lang, "Next event", "下一个事件"))
    } else {
        (word!(lang, "One step back", "后退一步"), word!(lang, "One step forward", "前进一步"))
    };
    let space = word!(lang, "Space", "空格");
    html! {
        <div class="transport-buttons" onclick={Callback::from(|event: MouseEvent| dom::let_go(&event))}>
            { button(Icon::First, word!(lang, "First step", "第一步"), "Home", Ask::Player(Command::First)) }
            { button(Icon::MilestoneBack, word!(lang, "Previous milestone", "上一个关键步骤"), "Shift+←", Ask::Player(Command::Milestone { forward: false })) }
            { button(Icon::Previous, back, "←", Ask::Next { forward: false }) }
            <button type="button" class="play" aria-label={play_label} title={format!("{play_label} ({space})")}
                onclick={ui.on_play(Command::PlayPause)}>{ icon(play) }</button>
            { button(Icon::Next, forward, "→", Ask::Next { forward: true }) }
            { button(Icon::MilestoneOn, word!(lang, "Next milestone", "下一个关键步骤"), "Shift+→", Ask::Player(Command::Milestone { forward: true })) }
            { button(Icon::Last, word!(lang, "Last step", "最后一步"), "End", Ask::Player(Command::Last)) }
        </div>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct SpeedProps {
    pub ui: Ui,
    pub slowdown: u32,
    pub normal: Option<u32>,
}

#[component]
pub(crate) fn SpeedMenu(props: &SpeedProps) -> Html {
    let lang = props.ui.lang;
    let onchange = {
        let ui = props.ui.clone();
        Callback::from(move |event: Event| {
            let select = event.target().and_then(|target| target.dyn_into::<HtmlSelectElement>().ok());
            if let Some(slowdown) = select.and_then(|select| select.value().parse().ok()) {
                ui.play(Command::Slowdown(slowdown));
            }
        })
    };
    let is_offered = |slowdown: &u32| {
        *slowdown == props.slowdown
            || props.normal.is_none_or(|normal| (normal / 10..=normal * 5).contains(slowdown))
    };
    let name = |slowdown| match props.normal {
        Some(normal) => format!("{} ×", f64::from(normal) / f64::from(slowdown)),
        None => words::speed(slowdown),
    };
    let title = match props.normal {
        Some(_) => word!(lang, "Playback speed (j slower, l faster)", "播放速度（j 减速，l 加速）"),
        None => word!(
            lang,
            "Speed relative to virtual time (j slower, l faster)",
            "相对虚拟时间的速度（j 减速，l 加速）"
        ),
    };
    let list = use_node_ref();
    dom::use_choice(&list, &props.slowdown.to_string());
    html! {
        <label class="speed">
            <span class="visually-hidden">{ word!(lang, "Speed", "速度") }</span>
            <select ref={list} {onchange} {title}>
                for slowdown in SLOWDOWNS.into_iter().filter(is_offered) {
                    <option key={slowdown} value={slowdown.to_string()} selected={slowdown == props.slowdown}>{ name(slowdown) }</option>
                }
            </select>
        </label>
    }
}
