//! The seed: another one is another run of the same scenario.

use yew::prelude::*;

use super::{DialogFrame, NumberField, on_submit};
use crate::ui::ask::{Ask, Ui};
use crate::word;

/// The largest seed that is offered; any link may have a larger one.
const SEEDS_OFFERED: f64 = 100_000.0;

/// What the dialog is drawn from.
#[derive(Properties, PartialEq)]
pub(crate) struct SeedProps {
    /// Language and wishes.
    pub ui: Ui,
    /// The seed of the open run.
    pub seed: u64,
    /// Why the run did not work with the last seed.
    pub refusal: Option<String>,
}

/// The dialog.
#[component]
pub(crate) fn SeedDialog(props: &SeedProps) -> Html {
    let (ui, lang) = (&props.ui, props.ui.lang);
    let text = use_state(|| props.seed.to_string());
    let seed = text.trim().parse::<u64>().ok();
    let onsubmit = {
        let ui = ui.clone();
        on_submit(move || {
            if let Some(seed) = seed {
                ui.ask(Ask::Reseed(seed));
            }
        })
    };
    let oninput = {
        let text = text.clone();
        Callback::from(move |typed| text.set(typed))
    };
    let dice = {
        let text = text.clone();
        // Outside of a run, chance is allowed: the page picks the seed.
        Callback::from(move |_: MouseEvent| {
            text.set(((js_sys::Math::random() * SEEDS_OFFERED) as u64).to_string())
        })
    };
    let wrong = seed
        .is_none()
        .then(|| word!(lang, "The seed must be a non-negative integer.", "种子必须是非负整数。").to_owned());
    html! {
        <DialogFrame ui={ui.clone()} title={word!(lang, "Run with another seed", "更换种子运行")}>
            <p>{ word!(lang,
                "The seed determines all randomness: the same scenario and seed always produce the same run.",
                "所有随机性都由种子决定：相同的场景和种子总是产生相同的运行。") }</p>
            <form {onsubmit}>
                <NumberField id="seed" label={word!(lang, "Seed", "种子")} value={(*text).clone()} {wrong} {oninput} />
                if let Some(refusal) = &props.refusal { <p class="wrong" role="alert">{ refusal.clone() }</p> }
                <div class="button-row">
                    <button type="button" class="boxed" onclick={dice}>{ word!(lang, "Randomize", "随机生成") }</button>
                    <button type="submit" class="strong">{ word!(lang, "Start the run", "开始运行") }</button>
                </div>
            </form>
        </DialogFrame>
    }
}
