//! Help: how to read the pictures, and the keys.

use yew::prelude::*;

use super::DialogFrame;
use crate::lang::Language;
use crate::ui::ask::Ui;
use crate::ui::keys;
use crate::ui::top_bar::{glossary, lessons};
use crate::word;

/// What the dialog is drawn from.
#[derive(Properties, PartialEq)]
pub(crate) struct HelpProps {
    /// Language and wishes.
    pub ui: Ui,
}

/// The dialog.
#[component]
pub(crate) fn Help(props: &HelpProps) -> Html {
    let lang = props.ui.lang;
    html! {
        <DialogFrame ui={props.ui.clone()} title={word!(lang, "Help and shortcuts", "帮助与快捷键")}>
            <p>{ word!(lang, "New to these protocols? The ", "初次接触这些协议？") }
                <a href={lessons(lang)}>{ word!(lang, "lessons", "课程") }</a>
                { word!(lang, " start from the basics. Terms are defined in the ", "从基础讲起。术语的定义见") }
                <a href={glossary(lang)}>{ word!(lang, "glossary", "术语表") }</a>
                { word!(lang, ", and every control is described in the ", "，各项操作的说明见") }
                <a href={word!(lang, "./manual/guides/workbench.html", "./manual/guides/workbench.zh.html")}>{ word!(lang, "manual", "手册") }</a>
                { word!(lang, ".", "。") }
            </p>
            <h3>{ word!(lang, "Reading the display", "图例说明") }</h3>
            <ul class="legend">
                <li>{ word!(lang,
                    "Amber marks the leader, the current step and the Play button.",
                    "琥珀色标出领导者、当前步骤和播放按钮。") }</li>
                <li>{ word!(lang,
                    "A disc with a letter is a message, and a hollow disc is a response. A dashed red line ending in a cross is a lost message.",
                    "带字母的圆是消息，空心圆是响应。以叉结尾的红色虚线表示丢失的消息。") }</li>
                <li>{ word!(lang,
                    "A filled log entry is committed; an outlined one is not.",
                    "实心的日志条目已提交，空心的尚未提交。") }</li>
                <li>{ word!(lang,
                    "The arc around a node shows the time left on its timer.",
                    "节点外圈的弧线表示定时器的剩余时间。") }</li>
                <li>{ word!(lang,
                    "To open the menu of a selected node or message, click it again, right-click it or press Enter. Drag across the stage with a mouse to partition the network.",
                    "再次点击或右键点击已选中的节点或消息，或按回车键，可打开操作菜单。用鼠标在集群图上拖动可制造网络分区。") }</li>
            </ul>
            <h3>{ word!(lang, "Keyboard shortcuts", "快捷键") }</h3>
            <dl class="keys">
                for (keys, english, chinese) in keys::LIST {
                    <dt>{ for keys.split(' ').map(|key| html! { <kbd>{ key }</kbd> }) }</dt>
                    <dd>{ match lang.language { Language::En => english, Language::Zh => chinese } }</dd>
                }
            </dl>
        </DialogFrame>
    }
}
