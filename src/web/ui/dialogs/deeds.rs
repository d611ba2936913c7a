//! What the reader did in this branch: where to find it, and how to take it out again.

use yew::prelude::*;

use super::DialogFrame;
use crate::lang::time;
use crate::scene::Command;
use crate::scene::model::Deed;
use crate::ui::ask::Ui;
use crate::ui::words;
use crate::word;

/// The dialog.
pub(crate) fn dialog(ui: &Ui, deeds: &[Deed]) -> Html {
    let lang = ui.lang;
    html! {
        <DialogFrame ui={ui.clone()} title={word!(lang, "Your interventions", "你的干预")}>
            <p class="hint">{ word!(lang,
                "Removing an intervention creates a branch without it. Later interventions are replayed where they still apply.",
                "移除一项干预会创建不含它的分支；之后的干预只要仍然适用就会重放。") }</p>
            <ul class="deeds">
                for deed in deeds {
                    <li key={deed.step}>
                        <button type="button" class="plain" onclick={ui.on_play(Command::SeekTo(deed.step))}>
                            <span class="figures">{ words::step(deed.step, lang) }{ " · " }{ time(deed.time_us, lang) }</span>
                            <span>{ deed.text.clone() }</span>
                        </button>
                        <button type="button" class="boxed" onclick={ui.on_play(Command::Undo(deed.step))}>
                            { word!(lang, "Remove", "移除") }
                        </button>
                    </li>
                }
            </ul>
            if deeds.is_empty() {
                <p class="empty">{ word!(lang, "You have not intervened in this branch yet.", "你还没有在这条分支中进行干预。") }</p>
            }
        </DialogFrame>
    }
}
