//! Short remarks that come and go.

use yew::prelude::*;

use super::ask::{Ask, Ui};
use super::icons::{Icon, icon};
use crate::word;

/// A remark.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Toast {
    /// Its number.
    pub id: u32,
    /// What it says.
    pub text: String,
    /// What can be done about it: what each button says, and what it asks for.
    pub offers: Vec<(&'static str, Ask)>,
}

/// What the remarks are drawn from.
#[derive(Properties, PartialEq)]
pub(crate) struct ToastsProps {
    /// Language and wishes.
    pub ui: Ui,
    /// The remarks.
    pub toasts: Vec<Toast>,
    /// What a screen reader says next; empty while a run plays.
    pub announcement: AttrValue,
}

/// The remarks.
#[component]
pub(crate) fn Toasts(props: &ToastsProps) -> Html {
    let close = word!(props.ui.lang, "Close", "关闭");
    html! {
        <>
            <div class="toasts" role="status" aria-live="polite">
                // One at a time: the one before it is there again when it goes.
                if let Some(toast) = props.toasts.last() {
                    <p key={toast.id} class="toast">
                        <span>{ toast.text.clone() }</span>
                        for (label, ask) in &toast.offers {
                            <button key={*label} type="button" class="link-like" onclick={taken(&props.ui, toast.id, ask)}>{ *label }</button>
                        }
                        <button type="button" class="quiet" aria-label={close} onclick={props.ui.on(Ask::Hush(toast.id))}>
                            { icon(Icon::Close) }
                        </button>
                    </p>
                }
            </div>
            <p class="visually-hidden" aria-live="polite">{ props.announcement.clone() }</p>
        </>
    }
}

/// Does what a remark offers, and takes the remark away.
fn taken(ui: &Ui, toast: u32, ask: &Ask) -> Callback<MouseEvent> {
    let (ui, ask) = (ui.clone(), ask.clone());
    Callback::from(move |_| {
        ui.ask(Ask::Hush(toast));
        ui.ask(ask.clone());
    })
}
