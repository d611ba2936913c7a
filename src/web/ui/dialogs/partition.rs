//! Groups of nodes that do not hear each other.

use std::rc::Rc;

use yew::prelude::*;

use super::{DialogFrame, on_submit};
use crate::protocol::NodeId;
use crate::scene::Command;
use crate::scene::model::{Party, Stage, Tone};
use crate::sim::{Address, Intervention};
use crate::ui::ask::Ui;
use crate::ui::dom;
use crate::{say, word};

/// How many groups there can be.
const GROUPS: u8 = 3;

/// What the dialog is drawn from.
#[derive(Properties, PartialEq)]
pub(crate) struct PartitionProps {
    /// Language and wishes.
    pub ui: Ui,
    /// The cluster.
    pub stage: Rc<Stage>,
    /// The machines that the picture leaves out. They join the largest group.
    pub spares: Vec<Address>,
    /// Why the last attempt was refused.
    pub refusal: Option<String>,
}

/// The dialog.
#[component]
pub(crate) fn PartitionDialog(props: &PartitionProps) -> Html {
    let (ui, lang) = (&props.ui, props.ui.lang);
    let drawn = props.stage.parties.iter().filter(|party| !props.spares.contains(&party.address));
    let nodes: Vec<(NodeId, &Party)> =
        drawn.filter_map(|party| Some((party.address.node()?, party))).collect();
    let leader = nodes.iter().enumerate().find(|(_, (_, party))| party.tone == Tone::Leader);
    let halves = |count: usize| (0..count).map(|at| u8::from(at >= count / 2)).collect::<Vec<u8>>();
    let groups = use_state(|| halves(nodes.len()));
    let onsubmit = {
        let (ui, groups) = (ui.clone(), groups.clone());
        let ids: Vec<NodeId> = nodes.iter().map(|(id, _)| *id).collect();
        let has_spares = !props.spares.is_empty();
        on_submit(move || {
            let members = |group: u8| -> Vec<NodeId> {
                ids.iter().zip(groups.iter()).filter(|(_, of)| **of == group).map(|(id, _)| *id).collect()
            };
            let mut groups: Vec<_> = (0..GROUPS).map(members).filter(|group| !group.is_empty()).collect();
            // The nodes that a partition does not list form one group.
            if has_spares {
                groups.sort_by_key(Vec::len);
                groups.pop();
            }
            ui.play(Command::Act(Intervention::Partition { groups }));
        })
    };
    let preset = |label: String, choice: Vec<u8>| {
        let groups = groups.clone();
        let onclick = Callback::from(move |_: MouseEvent| groups.set(choice.clone()));
        html! { <button type="button" class="boxed" {onclick}>{ label }</button> }
    };
    let count = nodes.len();
    let is_split = groups.iter().any(|group| Some(group) != groups.first());
    let alone = |who: usize| (0..count).map(|at| u8::from(at != who)).collect::<Vec<u8>>();
    let pair = |who: usize| {
        let other = (who + 1) % count.max(1);
        (0..count).map(|at| u8::from(at != who && at != other)).collect::<Vec<u8>>()
    };
    let line = |at: usize, party: &Party| {
        let own = groups.get(at).copied().unwrap_or(0);
        // Other roles may be about an earlier request, such as a bank's "aborted".
        let stands_out = !party.up || party.paused || matches!(party.tone, Tone::Leader | Tone::Contender);
        let shows_role = stands_out && party.role != party.name;
        let option = |group: u8| {
            let groups = groups.clone();
            let onclick = Callback::from(move |_: MouseEvent| {
                let mut next = (*groups).clone();
                if let Some(own) = next.get_mut(at) {
                    *own = group;
                }
                groups.set(next);
            });
            // A letter would read as the name of a bank.
            let number = group + 1;
            html! {
                <button type="button" class={format!("boxed group-{group}")} aria-pressed={(own == group).to_string()}
                    aria-label={say!(lang, "{} in group {number}", "{} 归入第 {number} 组", party.name)} {onclick}>{ number }</button>
            }
        };
        html! {
            <li>
                <span class="group-name"><strong>{ party.name.clone() }</strong>{ " " }if shows_role { <span>{ party.role.clone() }</span> }</span>
                <span class="choice">{ for (0..GROUPS).map(option) }</span>
            </li>
        }
    };
    html! {
        <DialogFrame ui={ui.clone()} title={word!(lang, "Partition the network", "网络分区")}>
            <p>
                { word!(lang, "Nodes in different groups cannot communicate. Clients can still reach every node.", "不同组的节点无法通信，客户端仍可访问所有节点。") }
                if dom::matches_media("(pointer: fine)") {
                    { word!(lang, " With a mouse, you can also drag a line across the stage.", "也可以用鼠标在集群图上拖出一条线来分区。") }
                }
            </p>
            <div class="button-row is-start">
                { preset(say!(lang, "Halves", "对半分"), halves(count)) }
                if let Some((leader, (_, Party { name, .. }))) = leader {
                    { preset(say!(lang, "Only {name}", "只隔离 {name}"), alone(leader)) }
                    if count > 3 { { preset(say!(lang, "{name} and one node", "{name} 加一个节点"), pair(leader)) } }
                }
            </div>
            <form {onsubmit}>
                <ul class="groups">{ for nodes.iter().enumerate().map(|(at, (_, party))| line(at, party)) }</ul>
                if let Some(refusal) = &props.refusal { <p class="wrong" role="alert">{ refusal.clone() }</p> }
                if !is_split { <p class="hint">{ word!(lang, "Put the nodes in at least two groups.", "请把节点分到至少两个组。") }</p> }
                <div class="button-row"><button type="submit" class="strong" disabled={!is_split}>{ word!(lang, "Apply partition", "应用分区") }</button></div>
            </form>
        </DialogFrame>
    }
}
