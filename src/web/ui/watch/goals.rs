//! The things to try at the end of a tour. A narrow window has room only for their count, which opens the list.

use yew::prelude::*;

use crate::scene::Lang;
use crate::scene::commentary::GoalView;
use crate::{say, word};

pub(crate) fn goals(goals: &[GoalView], lang: Lang) -> Html {
    let item = |GoalView { title, is_reached }: &GoalView| {
        html! {
            <li class={classes!(is_reached.then_some("is-reached"))}>
                { title.clone() }
                if *is_reached { <span class="visually-hidden">{ word!(lang, " (done)", "（已完成）") }</span> }
            </li>
        }
    };
    let list = html! { <ul aria-label={word!(lang, "Things to try", "试一试")} aria-live="polite">{ for goals.iter().map(item) }</ul> };
    let (reached, next) =
        (goals.iter().filter(|goal| goal.is_reached).count(), goals.iter().find(|goal| !goal.is_reached));
    html! {
        <>
            <div class="goals is-wide"><strong>{ word!(lang, "Try", "试一试") }</strong>{ list.clone() }</div>
            <details class="goals is-narrow">
                <summary>
                    <strong>{ say!(lang, "Try {reached}/{}", "试一试 {reached}/{}", goals.len()) }</strong>
                    <span>{ next.map(|goal| goal.title.clone()) }</span>
                </summary>
                { list }
            </details>
        </>
    }
}
