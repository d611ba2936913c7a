//! What the run starts from: how many nodes, and the options of the protocol. What is invalid is explained at the
//! field.

use std::collections::BTreeMap;
use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::{DialogFrame, figures, on_submit, value};
use crate::scene::Lang;
use crate::scene::option_group::OptionGroup;
use crate::scene::settings::{Setting, SettingValue, is_duration};
use crate::ui::ask::{Ask, Ui};
use crate::ui::option_names::{Labels, with_plain_names};
use crate::wire::WrongSetting;
use crate::{say, word};

/// What the dialog is drawn from.
#[derive(Properties, PartialEq)]
pub(crate) struct SetupProps {
    /// Language and wishes.
    pub ui: Ui,
    /// What the run starts from.
    pub known: Vec<Setting>,
    /// The labels of those settings.
    pub labels: Labels,
    /// The headings that they are grouped under.
    pub groups: Vec<OptionGroup>,
    /// What was wrong with the last attempt.
    pub wrong: Rc<Vec<WrongSetting>>,
    /// What else was wrong.
    pub refusal: Option<String>,
}

/// The dialog.
#[component]
pub(crate) fn SetupDialog(props: &SetupProps) -> Html {
    let (ui, lang) = (&props.ui, props.ui.lang);
    let known = &props.known;
    // The text of each changed field, with its value if it can be read. A number keeps its text, so that "1." stays.
    let typed = use_state(BTreeMap::<String, (String, Option<SettingValue>)>::new);
    let changes: Option<Vec<Setting>> = typed
        .iter()
        .map(|(path, (_, value))| Some(Setting { path: path.clone(), value: value.clone()? }))
        .collect();
    let is_readable = changes.is_some();
    let onsubmit = {
        let ui = ui.clone();
        on_submit(move || changes.iter().for_each(|changes| ui.ask(Ask::Rebuild(changes.clone()))))
    };
    let set = {
        let typed = typed.clone();
        move |path: &str, text: String, value: Option<SettingValue>| {
            let mut all = (*typed).clone();
            all.insert(path.to_owned(), (text, value));
            typed.set(all);
        }
    };
    let field = |setting: &Setting| {
        let path = &setting.path;
        let (text, value) = typed.get(path).cloned().unzip();
        let wrong = match value {
            Some(None) if is_duration(path) => {
                Some(word!(lang, "Enter a number of milliseconds.", "请输入毫秒数。").to_owned())
            }
            Some(None) => Some(word!(lang, "Enter an integer.", "请输入整数。").to_owned()),
            _ => problems(&props.wrong, path, &props.labels, lang),
        };
        let value = value.flatten().unwrap_or_else(|| setting.value.clone());
        row(path, &value, text, wrong, set.clone(), &props.labels, lang)
    };
    let is_field = |setting: &Setting, name: &String| setting.path.strip_prefix("options.") == Some(name);
    let is_grouped =
        |setting| props.groups.iter().flat_map(|group| &group.fields).any(|name| is_field(setting, name));
    let basics = props.groups.iter().find(|group| group.is_basic);
    let (cluster, ungrouped): (Vec<_>, Vec<_>) = known
        .iter()
        .filter(|setting| !is_grouped(setting))
        .partition(|setting| !setting.path.starts_with("options."));
    let members = |group: &OptionGroup| {
        Vec::from_iter(
            group.fields.iter().filter_map(|name| known.iter().find(|setting| is_field(setting, name))),
        )
    };
    let (first, folded) = match basics {
        Some(basics) => ([cluster, members(basics)].concat(), ungrouped),
        None => ([cluster, ungrouped].concat(), Vec::new()),
    };
    let has_folded_error = props.wrong.iter().any(|wrong| folded.iter().any(|it| it.path == wrong.path));
    let group = |group: &OptionGroup| {
        html! {
            <fieldset class="settings-group">
                <legend>{ group.heading.clone() }</legend>
                <div class="settings">{ for members(group).into_iter().map(&field) }</div>
            </fieldset>
        }
    };
    // What was wrong and has no field of its own, such as two options that do not fit together.
    let paths: Vec<&str> = known.iter().map(|setting| setting.path.as_str()).collect();
    let is_said = |wrong: &WrongSetting| {
        paths.iter().any(|path| path == &wrong.path || wrong.path == format!("options.{path}"))
    };
    let others = props.wrong.iter().filter(|wrong| !is_said(wrong));
    html! {
        <DialogFrame ui={ui.clone()} title={word!(lang, "Cluster setup", "集群配置")}>
            <form class="conditions" {onsubmit}>
                <div class="settings">{ for first.into_iter().map(&field) }</div>
                if !folded.is_empty() {
                    <details class="more-settings" open={has_folded_error}>
                        <summary>{ say!(lang, "{} more options", "另外 {} 个选项", folded.len()) }</summary>
                        <div class="settings">{ for folded.into_iter().map(&field) }</div>
                    </details>
                }
                { for props.groups.iter().filter(|it| !it.is_basic).map(group) }
                for other in others {
                    <p class="wrong" role="alert">{ with_plain_names(&other.text_with_name, &props.labels) }</p>
                }
                if let Some(refusal) = &props.refusal { <p class="wrong" role="alert">{ refusal.clone() }</p> }
                <p class="hint">{ word!(lang,
                    "The run restarts with the same seed. Use “Conditions” to change the network, disks and clients at any step.",
                    "运行将以相同的种子重新开始。网络、磁盘与客户端在“环境”中设置，可随时更改。") }</p>
                <div class="button-row">
                    <button type="button" class="boxed" onclick={ui.on(Ask::Close)}>{ word!(lang, "Cancel", "取消") }</button>
                    <button type="submit" class="strong" disabled={!is_readable}>{ word!(lang, "Start the run", "开始运行") }</button>
                </div>
            </form>
        </DialogFrame>
    }
}

fn problems(wrong: &[WrongSetting], path: &str, labels: &Labels, lang: Lang) -> Option<String> {
    let of_path = wrong.iter().filter(|wrong| wrong.path == path);
    let texts: Vec<&str> = of_path.map(|wrong| wrong.text.as_str()).collect();
    (!texts.is_empty()).then(|| with_plain_names(&texts.join(word!(lang, "; ", "；")), labels))
}

/// A field. Its name in scenario files, by which it can be looked up, is its tooltip.
fn row(
    path: &str,
    value_now: &SettingValue,
    text: Option<String>,
    wrong: Option<String>,
    set: impl Fn(&str, String, Option<SettingValue>) + 'static,
    labels: &Labels,
    lang: Lang,
) -> Html {
    let name = path.rsplit('.').next().unwrap_or(path).to_owned();
    let id = format!("setting-{name}");
    let wrong_id = format!("{id}-wrong");
    let described = wrong.is_some().then(|| wrong_id.clone());
    let (path, is_time) = (path.to_owned(), is_duration(path));
    let input = match value_now {
        SettingValue::Switch(on) => {
            let onchange = Callback::from(move |event: Event| {
                let input = event.target().and_then(|target| target.dyn_into::<HtmlInputElement>().ok());
                set(
                    &path,
                    String::new(),
                    Some(SettingValue::Switch(input.is_some_and(|input| input.checked()))),
                );
            });
            html! { <input id={id.clone()} type="checkbox" checked={*on} {onchange} aria-describedby={described} /> }
        }
        SettingValue::Figure(figure) => {
            let oninput = Callback::from(move |event: InputEvent| {
                let text = value(&event);
                let number = match is_time {
                    true => {
                        figures::decimal(&text).filter(|ms| *ms >= 0.0).map(|ms| (ms * 1000.0).round() as u64)
                    }
                    false => text.trim().parse().ok(),
                };
                set(&path, text, number.map(SettingValue::Figure));
            });
            let shown =
                text.unwrap_or_else(|| if is_time { figures::ms(*figure) } else { figure.to_string() });
            html! {
                <input id={id.clone()} type="text" inputmode={if is_time { "decimal" } else { "numeric" }} autocomplete="off" value={shown} {oninput}
                    aria-invalid={wrong.is_some().then_some("true")} aria-describedby={described} />
            }
        }
        SettingValue::Word(word) => {
            let oninput = Callback::from(move |event: InputEvent| {
                set(&path, value(&event), Some(SettingValue::Word(value(&event))));
            });
            html! {
                <input id={id.clone()} type="text" autocomplete="off" value={word.clone()} {oninput}
                    aria-invalid={wrong.is_some().then_some("true")} aria-describedby={described} />
            }
        }
    };
    let label = match labels.get(&name) {
        Some(plain) if is_time => html! { say!(lang, "{plain}, ms", "{plain}（ms）") },
        Some(plain) => html! { plain.clone() },
        None => html! { <code>{ name.replace('_', "_\u{200b}") }</code> },
    };
    let is_labeled = labels.contains_key(&name);
    let switch = matches!(value_now, SettingValue::Switch(_));
    let code = name.ends_with("query").then_some("is-code");
    html! {
        <div class={classes!("field", switch.then_some("switch"), code)}>
            <label for={id} title={name}>{ label }</label>
            <span class="field-input">{ input }if is_time && !is_labeled { <span class="unit">{ "ms" }</span> }</span>
            if let Some(wrong) = wrong { <span class="wrong" id={wrong_id}>{ wrong }</span> }
        </div>
    }
}
