//! The inspector: fields before and after the step, why it happened, and the code that ran.

use std::rc::Rc;

use yew::prelude::*;

use super::ask::Ui;
use super::narration::Why;
use super::source::Source;
use crate::protocol::NodeId;
use crate::scene::Command;
use crate::scene::model::{Cause, Field, Inspection, SourceSpot};
use crate::{say, word};

/// What the inspector is drawn from.
#[derive(Properties, PartialEq)]
pub(crate) struct InspectorProps {
    /// Language and wishes.
    pub ui: Ui,
    /// The fields.
    pub inspection: Option<Rc<Inspection>>,
    /// The node that they are of, if they are of one.
    pub node: Option<NodeId>,
    /// Why.
    pub causes: Rc<Vec<Cause>>,
    /// Where in the source.
    pub spots: Rc<Vec<SourceSpot>>,
    pub broken_rules: Vec<String>,
}

/// The inspector.
#[component]
pub(crate) fn Inspector(props: &InspectorProps) -> Html {
    html! {
        <div class="inspector">
            { fields(&props.ui, props.inspection.as_deref(), props.node) }
            <Why ui={props.ui.clone()} causes={props.causes.clone()} />
            <Source ui={props.ui.clone()} spots={props.spots.clone()} broken_rules={props.broken_rules.clone()} />
        </div>
    }
}

/// The fields of what is selected. `node` is the node that they are of, if any.
pub(crate) fn fields(ui: &Ui, inspection: Option<&Inspection>, node: Option<NodeId>) -> Html {
    let lang = ui.lang;
    html! {
        <section class="fields">
            if let Some(inspection) = inspection {
                <h2>{ inspection.title.clone() }</h2>
                <dl>
                    for field in &inspection.fields { { field_view(ui, field, node) } }
                </dl>
            } else {
                <p class="empty">{ word!(lang,
                    "Select a node or message to inspect it.",
                    "选择一个节点或消息，查看其内部状态。") }</p>
            }
        </section>
    }
}

/// A field. The name of a node's field leads to the step that gave it its value.
fn field_view(ui: &Ui, field: &Field, node: Option<NodeId>) -> Html {
    let title = (!field.hint.is_empty()).then(|| field.hint.clone());
    let leads = word!(ui.lang, "Go to the step that set this value", "跳到设置该值的步骤");
    let since = node.map(|node| Command::LastChange { node, key: field.key.clone() });
    html! {
        <>
            <dt title={title.clone()}>
                if let Some(since) = since {
                    <button type="button" class="field-name" title={title.is_none().then_some(leads)} onclick={ui.on_play(since)}
                        aria-label={say!(ui.lang, "{}: why this value?", "{}：为什么是这个值？", field.name)}>{ field.name.clone() }</button>
                } else { { field.name.clone() } }
            </dt>
            <dd>
                if let Some(before) = &field.before {
                    <mark><del>{ before.clone() }</del>{ " → " }<ins>{ field.value.clone() }</ins></mark>
                } else { { field.value.clone() } }
            </dd>
        </>
    }
}
