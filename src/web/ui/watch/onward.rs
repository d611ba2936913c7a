//! Where to go at the end of one of the site's tours.

use std::rc::Rc;

use yew::prelude::*;

use crate::ui::ask::{Ask, Ui};
use crate::ui::catalogue::Card;
use crate::ui::{top_bar, tours};
use crate::{say, word};

const POPOVER_ID: &str = "tour-onward";

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub ui: Ui,
    /// The name of the tour that has ended.
    pub tour: AttrValue,
    pub cards: Rc<Vec<Card>>,
}

#[component]
pub(crate) fn Onward(Props { ui, tour, cards }: &Props) -> Html {
    let lang = ui.lang;
    let next = tours::after(tour).and_then(|name| {
        let card = cards.iter().find(|card| card.id == name || card.protocol == name)?;
        let label = match card.id == name {
            true => say!(lang, "Next scenario: {}", "下一个场景：{}", card.title),
            false => say!(lang, "Another tour: {}", "另一个导览：{}", card.protocol_title),
        };
        Some(html! { <button type="button" onclick={ui.on(Ask::Tour(name))}>{ label }</button> })
    });
    // A protocol's path continues from its tour to its first lesson.
    let lesson =
        top_bar::lesson_of(tour, lang).map(|href| match cards.iter().find(|card| card.protocol == **tour) {
            Some(card) => {
                let label = say!(lang, "Next: {}, lesson 1", "继续学习 {}：第 1 课", card.protocol_title);
                html! { <a {href}><strong>{ label }</strong></a> }
            }
            None => html! { <a {href}>{ word!(lang, "Go deeper in a lesson", "在课程中深入学习") }</a> },
        });
    html! {
        <>
            <button type="button" class="strong" popovertarget={POPOVER_ID}>{ word!(lang, "What next?", "接下来") }</button>
            <nav id={POPOVER_ID} popover="auto" aria-label={word!(lang, "What next?", "接下来")}>
                { for lesson }
                { for next }
                <a href={word!(lang, "./learn/questions/index.html", "./learn/questions/index.zh.html")}>
                    { word!(lang, "Questions that people ask", "常见问题") }
                </a>
            </nav>
        </>
    }
}
