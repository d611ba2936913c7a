//! The controls that hide heartbeats and follow one request.

use yew::prelude::*;

use super::Diagram;
use crate::scene::Lang;
use crate::scene::draw::diagram::{Filter, RequestPath};
use crate::scene::lang::time;
use crate::ui::ask::{Ask, Ui};
use crate::ui::icons::{Icon, icon};
use crate::ui::shared::Shared;
use crate::{say, word};

/// What the controls show. The diagram is not part of Yew's state, so it reports each change.
#[derive(Clone, PartialEq, Default)]
pub(super) struct Status {
    pub filter: Filter,
    pub has_heartbeats: bool,
    pub has_clients: bool,
    pub request: Option<RequestPath>,
}

#[derive(Properties, PartialEq)]
pub(super) struct FiltersProps {
    pub ui: Ui,
    pub diagram: Shared<Diagram>,
}

#[component]
pub(super) fn Filters(props: &FiltersProps) -> Html {
    let status = use_state_eq(Status::default);
    {
        let (diagram, setter) = (props.diagram.clone(), status.setter());
        use_effect_with((), move |()| {
            diagram.with(|diagram| diagram.report_to(Callback::from(move |status| setter.set(status))));
        });
    }
    let lang = props.ui.lang;
    let change = |change: Box<dyn Fn(&mut Diagram)>| {
        let (diagram, ui) = (props.diagram.clone(), props.ui.clone());
        Callback::from(move |_: MouseEvent| {
            diagram.with(|diagram| change(diagram));
            ui.ask(Ask::DiagramMoved);
        })
    };
    let toggle = |text: &'static str, title: &'static str, is_on: bool, toggle: fn(&mut Diagram)| {
        html! {
            <button type="button" class="filter" {title} aria-pressed={is_on.to_string()}
                onclick={change(Box::new(toggle))}>{ text }</button>
        }
    };
    // A disabled button would lose the focus at the first or last request.
    let neighbour = |what: Icon, label: &'static str, step: Option<u32>| {
        let onclick = step.map(|step| change(Box::new(move |diagram| diagram.show_request(step))));
        html! {
            <button type="button" class="quiet" aria-label={label} title={label}
                aria-disabled={step.is_none().to_string()} {onclick}>{ icon(what) }</button>
        }
    };
    let (request, is_following) = (status.request.as_ref(), status.filter.request_at.is_some());
    let hides = word!(
        lang,
        "Hide periodic messages, such as heartbeats, pings and polls, and their responses",
        "隐藏心跳、ping、轮询等周期性消息及其响应"
    );
    let follows = word!(
        lang,
        "Show the messages that lead from a client's request to its response",
        "突出显示从客户端请求到其响应所经过的消息"
    );
    html! {
        <div class="diagram-filters">
            if status.has_heartbeats {
                { toggle(word!(lang, "Hide heartbeats", "隐藏心跳"), hides, status.filter.hides_heartbeats, Diagram::toggle_heartbeats) }
            }
            if status.has_clients {
                { toggle(word!(lang, "Trace a request", "追踪请求"), follows, is_following, Diagram::toggle_request) }
            }
            if is_following {
                { neighbour(Icon::Previous, word!(lang, "Earlier request", "上一个请求"), request.and_then(|it| it.previous)) }
                { neighbour(Icon::Next, word!(lang, "Later request", "下一个请求"), request.and_then(|it| it.next)) }
            }
            <span class="figures" aria-live="polite">{ is_following.then(|| request_text(request, lang)) }</span>
        </div>
    }
}

fn request_text(request: Option<&RequestPath>, lang: Lang) -> String {
    let Some(RequestPath { client, sent_us, answered_us, .. }) = request else {
        return word!(
            lang,
            "No client request is recorded near this step.",
            "此步骤附近尚未记录到客户端请求。"
        )
        .to_owned();
    };
    let sent = time(*sent_us, lang);
    match answered_us.map(|answered_us| time(answered_us.saturating_sub(*sent_us), lang)) {
        Some(took) => say!(
            lang,
            "{client} at {sent}: response after {took}",
            "{client} 于 {sent} 发出：{took} 后收到响应"
        ),
        None => {
            say!(lang, "{client} at {sent}: no final response yet", "{client} 于 {sent} 发出：尚无最终响应")
        }
    }
}
