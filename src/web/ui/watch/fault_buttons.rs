//! The main interventions, beside the headline. The menus of nodes and messages have the others.

use yew::prelude::*;

use crate::scene::Command;
use crate::sim::Intervention;
use crate::ui::ask::{Ask, Dialog, Subject, Ui};
use crate::ui::icons::{Icon, icon};
use crate::word;

/// What the buttons are drawn from.
#[derive(Properties, PartialEq)]
pub(crate) struct FaultButtonsProps {
    /// Language and requests.
    pub ui: Ui,
    /// Whether a node is down.
    pub has_crashed_node: bool,
    /// Whether a link is cut.
    pub has_cut: bool,
    /// Whether there is a client to send a command.
    pub has_client: bool,
}

/// The buttons. Those that come and go are on the left, so that the others stay in place.
#[component]
pub(crate) fn FaultButtons(props: &FaultButtonsProps) -> Html {
    let (ui, lang) = (&props.ui, props.ui.lang);
    let crash = if props.has_crashed_node {
        word!(lang, "Crash or restart", "崩溃或重启")
    } else {
        word!(lang, "Crash", "崩溃")
    };
    html! {
        <div class="fault-buttons" role="group" aria-label={word!(lang, "Interventions", "干预")}>
            if props.has_cut {
                <button type="button" class="boxed" onclick={ui.on_play(Command::Act(Intervention::Heal))}
                    title={word!(lang, "Restore all links", "恢复所有链路")}>
                    { icon(Icon::Heal) }{ word!(lang, "Heal", "恢复") }
                </button>
            }
            <button type="button" class="boxed" aria-haspopup="menu" onclick={ui.on_menu(Subject::Nodes)}>
                { icon(Icon::Crash) }{ crash }
            </button>
            <button type="button" class="boxed" aria-haspopup="dialog" onclick={ui.on(Ask::Dialog(Dialog::Partition))}>
                { icon(Icon::CutOff) }{ word!(lang, "Partition", "分区") }
            </button>
            if props.has_client {
                <button type="button" class="boxed" aria-haspopup="dialog" onclick={ui.on(Ask::Dialog(Dialog::Command(0)))}>
                    { icon(Icon::Command) }{ word!(lang, "Send a command", "发送命令") }
                </button>
            }
        </div>
    }
}
