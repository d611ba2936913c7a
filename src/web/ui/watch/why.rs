//! The answer to *Why?* It lies over the stage, so that the picture with the evidence stays as it is.

use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use super::caption::{pressed, spans};
use crate::scene::commentary::{Press, WhyView};
use crate::ui::ask::{Ask, Ui};
use crate::ui::dom;
use crate::ui::icons::{Icon, icon};
use crate::word;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub ui: Ui,
    pub why: Rc<WhyView>,
    /// The causes and the source, which are one level deeper.
    pub children: Html,
}

#[component]
pub(crate) fn WhyCard(Props { ui, why, children }: &Props) -> Html {
    let (lang, card) = (ui.lang, use_node_ref());
    let is_at_start = use_state_eq(|| false);
    use_effect_with((why.clone(), card.clone()), {
        let is_at_start = is_at_start.setter();
        move |(_, card)| {
            let card = card.cast::<Element>();
            // The stage draws its marks in an effect of its own.
            let frame = gloo::render::request_animation_frame(move |_| {
                card.iter().for_each(|card| is_at_start.set(is_start_freer(card)));
            });
            move || drop(frame)
        }
    });
    html! {
        <section ref={card} class={classes!("aside", "aside-why", is_at_start.then_some("is-at-start"))} aria-label={word!(lang, "Why?", "为什么？")}>
            <div class="aside-tools">
                <button type="button" class="quiet" aria-label={word!(lang, "Close", "关闭")} onclick={ui.on(Ask::CloseAside)}>{ icon(Icon::Close) }</button>
            </div>
            <div aria-live="polite">
                <h2>{ why.title.clone() }</h2>
                for paragraph in &why.paragraphs { <p>{ spans(paragraph) }</p> }
            </div>
            if let Some((button, harm)) = &why.without_rule {
                <button type="button" class="repair" onclick={pressed(ui, Some(Press::WithoutRule))}>{ button.label.clone() }</button>
                <p class="why-harm">{ harm.clone() }</p>
            }
            <details class="why-deeper">
                <summary>
                    { word!(lang, "The causes and the code", "起因与代码") }
                    if let Some(citation) = &why.citation { { " " }<cite>{ citation.clone() }</cite> }
                </summary>
                { children.clone() }
            </details>
        </section>
    }
}

/// Whether the card would cover less of what is marked at the start of the stage than at its end.
fn is_start_freer(card: &Element) -> bool {
    let Some(stage) = dom::find(".stage-frame") else { return false };
    let (width, frame) = (card.get_bounding_client_rect().width(), stage.get_bounding_client_rect());
    let covered = |left: f64| -> f64 {
        let marks = dom::find_all(".stage-frame :is(.is-pointed, .evidence)");
        let boxes = marks.iter().map(Element::get_bounding_client_rect);
        boxes.map(|it| (it.right().min(left + width) - it.left().max(left)).max(0.0) * it.height()).sum()
    };
    covered(frame.left()) < covered(frame.right() - width)
}
