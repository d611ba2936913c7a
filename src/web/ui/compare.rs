//! Two branches side by side: where they part, and what differs at the cursor.

use wasm_bindgen::JsCast;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::ask::{Ask, Gesture, Ui};
use super::branches::branch_name;
use super::dom;
use crate::lang::time;
use crate::scene::compare::{Comparison, Difference};
use crate::scene::model::BranchView;
use crate::scene::{Command, Lang, Selection};
use crate::wire::BranchPicture;
use crate::{say, word};

/// How many differences are shown at first.
const DIFFERENCES_FIRST: usize = 8;

/// The height that a picture in the panel is laid out for, in pixels. It grows if the picture needs more.
const PANEL_PICTURE_HEIGHT: f64 = 480.0;

/// A comparison with the pictures of its two branches, in the same order.
pub(crate) struct Compared {
    pub comparison: Comparison,
    pub pictures: [BranchPicture; 2],
}

/// Where the two pictures are.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Place {
    /// In the panel.
    Panel,
    /// In place of the stage and the diagram.
    Columns,
}

/// The comparison of the branch that is shown with another one.
pub(crate) fn view(
    ui: &Ui,
    compared: Option<&Compared>,
    branches: &[BranchView],
    other: u32,
    place: Place,
) -> Html {
    let (lang, comparison) = (ui.lang, compared.map(|compared| &compared.comparison));
    if branches.len() < 2 {
        return html! {
            <div class="compare">
                <p class="empty">{ word!(lang,
                    "Go back to an earlier step and intervene to create a branch. This panel then compares the two branches.",
                    "回到较早的一步并进行干预，即可创建分支。此面板会对比两条分支。") }</p>
            </div>
        };
    }
    let names = names(branches, other, lang);
    // What tells most comes first; a long table in a narrow column hides it.
    let differences = comparison.map(|comparison| comparison.differences.as_slice()).unwrap_or_default();
    let (first, more) = differences.split_at(differences.len().min(DIFFERENCES_FIRST));
    html! {
        <div class="compare">
            { chooser(ui, branches, other) }
            if let Some(comparison) = comparison {
                <p>
                    { say!(lang, "The branches share {} steps and diverge at {}.", "两条分支的前 {} 步相同，在 {} 分叉。",
                        comparison.common_steps, time(comparison.parts_us, lang)) }
                </p>
                for (name, first) in names.iter().zip(&comparison.first).filter_map(|(name, first)| Some((name, first.as_ref()?))) {
                    <p class="compare-first"><strong>{ name.clone() }</strong>{ " " }{ first.text.clone() }</p>
                }
                <button type="button" class="plain" onclick={ui.on_play(Command::SeekTo(comparison.common_steps.saturating_add(1)))}>
                    { word!(lang, "Go to the divergence", "跳到分叉点") }
                </button>
                if let Some(compared) = compared.filter(|_| place == Place::Panel) {
                    { pictures(ui, compared, branches, other, place) }
                }
                <h2>{ say!(lang, "Differences at {}", "{} 时的差异", time(comparison.at_us, lang)) }</h2>
                if comparison.differences.is_empty() {
                    <p class="empty">{ word!(lang, "All nodes are in the same state.", "所有节点的状态相同。") }</p>
                } else {
                    { table(ui, &names, first) }
                    if !more.is_empty() {
                        <details>
                            <summary>{ say!(lang, "{} more", "另有 {} 项", more.len()) }</summary>
                            { table(ui, &names, more) }
                        </details>
                    }
                }
            }
        </div>
    }
}

fn table(ui: &Ui, names: &[String; 2], differences: &[Difference]) -> Html {
    html! {
        <table class="differences">
            <thead><tr>
                <td></td><th scope="col">{ names[0].clone() }</th><th scope="col">{ names[1].clone() }</th>
            </tr></thead>
            <tbody>{ for differences.iter().map(|one| difference(ui, one)) }</tbody>
        </table>
    }
}

fn chooser(ui: &Ui, branches: &[BranchView], other: u32) -> Html {
    let lang = ui.lang;
    let onchange = {
        let ui = ui.clone();
        Callback::from(move |event: Event| {
            let select = event.target().and_then(|target| target.dyn_into::<HtmlSelectElement>().ok());
            if let Some(branch) = select.and_then(|select| select.value().parse().ok()) {
                ui.ask(Ask::Compare(branch));
            }
        })
    };
    html! {
        <label class="compare-with">
            { word!(lang, "Compare with", "对比") }{ " " }
            <select {onchange}>
                for branch in branches.iter().filter(|branch| !branch.current) {
                    <option key={branch.id} value={branch.id.to_string()} selected={branch.id == other}>
                        { branch_name(branch, lang) }
                    </option>
                }
            </select>
        </label>
    }
}

/// The pictures of both branches, each below its name and headline.
pub(crate) fn pictures(
    ui: &Ui,
    compared: &Compared,
    branches: &[BranchView],
    other: u32,
    place: Place,
) -> Html {
    let sides = names(branches, other, ui.lang).into_iter().zip(&compared.pictures);
    html! {
        <div class="compare-pair">
            for (side, (name, BranchPicture { heading, svg })) in sides.enumerate() {
                <figure>
                    <figcaption>
                        <strong>{ name }</strong>{ " " }
                        <span class={classes!(heading.is_harm.then_some("is-violated"))} title={heading.text.clone()}>
                            { heading.text.clone() }
                        </span>
                    </figcaption>
                    <PictureBox ui={ui.clone()} svg={svg.clone()} {side} {place} />
                </figure>
            }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct PictureBoxProps {
    ui: Ui,
    svg: AttrValue,
    side: usize,
    place: Place,
}

/// It reports its size, for which the engine lays the picture out, so that text is never scaled.
#[component]
fn PictureBox(props: &PictureBoxProps) -> Html {
    let node = use_node_ref();
    let room = dom::use_room(node.clone());
    let fills = props.place == Place::Columns;
    let (ui, side) = (props.ui.clone(), props.side);
    use_effect_with((room.width, if fills { room.height } else { PANEL_PICTURE_HEIGHT }), move |&size| {
        ui.ask(Ask::Stage(Gesture::ResizeBranch { side, size }));
    });
    html! {
        <div class="compare-picture" ref={node} tabindex={fills.then_some("0")}>
            // The SVG back end escapes all text.
            if room.width > 0.0 { { Html::from_html_unchecked(props.svg.clone()) } }
        </div>
    }
}

/// The names of the branch that is shown and of the other one.
fn names(branches: &[BranchView], other: u32, lang: Lang) -> [String; 2] {
    let pair =
        [branches.iter().find(|branch| branch.current), branches.iter().find(|branch| branch.id == other)];
    pair.map(|branch| branch.map(|branch| branch_name(branch, lang)).unwrap_or_default())
}

fn difference(ui: &Ui, one: &Difference) -> Html {
    html! {
        <tr>
            <th scope="row">
                <button type="button" class="row-name" onclick={ui.on_select(Selection::Party(one.address))}>{ one.party.clone() }</button>
                { " " }{ one.field.clone() }
            </th>
            <td>{ one.values[0].clone() }</td>
            <td>{ one.values[1].clone() }</td>
        </tr>
    }
}
