//! The controls while the reader sees a run as one node. They have no track, whose marks are about all nodes.

use yew::prelude::*;

use crate::scene::commentary::Press;
use crate::ui::ask::{Ask, Ui};
use crate::word;

pub(crate) fn bar(ui: &Ui) -> Html {
    let (lang, press) = (ui.lang, |press| ui.on(Ask::Press(press)));
    html! {
        <section class="viewpoint-bar" aria-label={word!(lang, "This node's steps", "这个节点的步骤")}>
            <button type="button" class="boxed" onclick={press(Press::Back)}>{ word!(lang, "Back", "上一步") }</button>
            <button type="button" class="strong" onclick={press(Press::Next)}>{ word!(lang, "Next", "下一步") }</button>
            <button type="button" class="boxed" onclick={press(Press::Viewpoint(None))}>{ word!(lang, "Show all nodes", "显示所有节点") }</button>
        </section>
    }
}
