//! The code that ran: the very file that was compiled, fetched when it is wanted, with the lines marked.

use std::borrow::Cow;
use std::cell::Cell;
use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::ask::Ui;
use super::{dom, lab};
use crate::scene::model::SourceSpot;
use crate::support::excerpt::excerpt;
use crate::support::highlight::{Kind, line as highlight};
use crate::word;

/// Files that were fetched already; the page has few of them.
const FILES_KEPT: usize = 16;

/// What the code is shown from.
#[derive(Properties, PartialEq)]
pub(crate) struct SourceProps {
    /// Language and wishes.
    pub ui: Ui,
    /// The lines that ran.
    pub spots: Rc<Vec<SourceSpot>>,
    pub broken_rules: Vec<String>,
}

/// A fetched file, or that it could not be fetched.
type Fetched = Option<Rc<str>>;

/// The code that ran.
#[component]
pub(crate) fn Source(props: &SourceProps) -> Html {
    let lang = props.ui.lang;
    let files = use_state(Vec::<(Cow<'static, str>, Fetched)>::new);
    let file = props.spots.first().map(|spot| spot.file.clone());
    {
        let files = files.clone();
        use_effect_with(file.clone(), move |file| {
            // A late response for an earlier file must not replace the list that holds the current one.
            let is_wanted = Rc::new(Cell::new(true));
            if let Some(file) = file
                .clone()
                .filter(|file| !lab::is_program(file) && files.iter().all(|(known, _)| known != file))
            {
                let is_wanted = Rc::clone(&is_wanted);
                spawn_local(async move {
                    let text = dom::fetch_text(&format!("source/{file}")).await;
                    if is_wanted.get() {
                        let mut known: Vec<_> =
                            files.iter().rev().take(FILES_KEPT - 1).rev().cloned().collect();
                        known.push((file, text.map(Rc::from)));
                        files.set(known);
                    }
                });
            }
            move || is_wanted.set(false)
        });
    }
    let program = file
        .clone()
        .filter(|file| lab::is_program(file))
        .and_then(|file| Some((file, Some(Rc::from(lab::program()?)))));
    let fetched =
        file.as_ref().and_then(|file| files.iter().chain(&program).find(|(known, _)| known == file));
    let name = file.as_ref().and_then(|file| file.rsplit('/').next()).unwrap_or_default();
    html! {
        <section class="source">
            <header class="panel-head">
                <h2>{ word!(lang, "The code that ran", "本步执行的代码") }</h2>
                <span class="panel-note" title={file.clone().map(Cow::into_owned)}>{ name }</span>
            </header>
            { match (&file, fetched) {
                (None, _) => html! { <p class="empty">{ word!(lang, "No protocol code ran in this step.", "这一步没有运行协议代码。") }</p> },
                (_, None) => html! { <p class="empty">{ word!(lang, "Loading the source …", "正在加载源代码……") }</p> },
                (_, Some((_, None))) => html! { <p class="empty">{ word!(lang, "This site does not include the source of this file.", "此站点没有该文件的源代码。") }</p> },
                (Some(file), Some((_, Some(text)))) => lines(text, file, props),
            } }
        </section>
    }
}

fn lines(text: &str, file: &str, SourceProps { spots, broken_rules, .. }: &SourceProps) -> Html {
    let marked: Vec<usize> =
        spots.iter().filter(|spot| spot.file == file).map(|spot| spot.line as usize).collect();
    let shown = excerpt(text, &marked, broken_rules);
    let indent = shown.iter().filter(|(_, line)| !line.trim().is_empty());
    let indent = indent.map(|(_, line)| line.len() - line.trim_start().len()).min().unwrap_or(0);
    html! {
        <pre tabindex="0"><code>
            for (number, line) in shown {
                <span key={number} class={classes!("line", marked.contains(&number).then_some("is-marked"))}>
                    <span class="line-number">{ number }</span>
                    <span class="line-text">{ tokens(line.get(indent..).unwrap_or_default()) }</span>
                </span>
            }
        </code></pre>
    }
}

fn tokens(line: &str) -> Html {
    let token = |(kind, text): (Kind, &str)| {
        let text = text.to_owned();
        match kind {
            Kind::Plain => html! { { text } },
            Kind::Keyword => html! { <span class="code-keyword">{ text }</span> },
            Kind::Literal => html! { <span class="code-literal">{ text }</span> },
            Kind::Comment => html! { <span class="code-comment">{ text }</span> },
            Kind::Type => html! { <span class="code-type">{ text }</span> },
        }
    };
    highlight(line).into_iter().map(token).collect()
}
