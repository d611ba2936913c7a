//! A chaos experiment on the open scenario. It runs in an engine of its own, so the reader's run is untouched.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlSelectElement;
use yew::html::Scope;
use yew::prelude::*;

use super::{DialogFrame, value};
use crate::scene::Lang;
use crate::ui::ask::{Ask, Ui};
use crate::ui::{dom, engines, words};
use crate::wire::Remote;
use crate::wire::experiment::{Experiment, Field, Form, Report, SUGGESTED_CONDITIONS, Verdict};
use crate::{say, word};

/// How often a running experiment lets the page draw, in ms. Without a worker, it shares the page's thread.
const YIELD_MS: f64 = 25.0;

const RESULT_ID: &str = "experiment-result";

thread_local! {
    /// The form as it was last closed, with its protocol.
    static LAST: RefCell<Option<(String, Form)>> = const { RefCell::new(None) };
}

/// What the dialog needs to know about the open run.
#[derive(Clone, PartialEq, Default)]
pub(crate) struct Target {
    protocol: String,
    /// A built-in scenario's name, or the text of a scenario file or a script.
    scenario: String,
    steady_state: &'static str,
}

impl Target {
    pub(crate) async fn of(run: &Remote, lang: Lang) -> Target {
        let facts = run.facts();
        let scenario = match run.script().await {
            Some(script) => script,
            None if facts.scenario == "custom" => run.file().await,
            None => facts.scenario.clone(),
        };
        let mut steady_state = "";
        for &condition in SUGGESTED_CONDITIONS {
            steady_state = condition;
            if run.find(condition, 0, lang).await.is_ok() {
                break;
            }
        }
        Target { protocol: facts.protocol.clone(), scenario, steady_state }
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct ExperimentProps {
    pub ui: Ui,
    pub target: Target,
}

/// The path of the invalid field (empty if there is none), and what is wrong.
type Wrong = (String, String);

/// One execution of an experiment, shared with the task that drives it.
#[derive(Default)]
pub(crate) struct Job {
    planned: u64,
    finished: Cell<u32>,
    is_canceled: Cell<bool>,
    yielded_ms: Cell<f64>,
}

pub(crate) enum Msg {
    Typed(&'static str, String),
    Preset(usize),
    /// Starts the experiment, or cancels the one that is running.
    Submit,
    Download,
    Progress,
    Done(Rc<Job>, Result<Report, Wrong>),
}

pub(crate) struct ExperimentDialog {
    form: Form,
    job: Option<Rc<Job>>,
    result: Option<Result<Report, Wrong>>,
    /// Whether the result or the invalid field gets the focus after the next render.
    shows_result: bool,
}

impl Component for ExperimentDialog {
    type Message = Msg;
    type Properties = ExperimentProps;

    fn create(context: &Context<Self>) -> Self {
        let target = &context.props().target;
        let last = LAST.take().filter(|(protocol, _)| *protocol == target.protocol);
        let form = last.map_or_else(|| Form::new(target.steady_state), |(_, form)| form);
        ExperimentDialog { form, job: None, result: None, shows_result: false }
    }

    fn update(&mut self, context: &Context<Self>, message: Msg) -> bool {
        let ExperimentProps { ui, target } = context.props();
        match message {
            Msg::Typed(path, text) => {
                self.reset();
                self.form.set(path, &text);
            }
            Msg::Preset(preset) => {
                self.reset();
                self.form.choose(preset);
            }
            Msg::Submit => match &self.job {
                Some(job) => job.is_canceled.set(true),
                None => {
                    if let Some(experiment) = self.experiment(context) {
                        let job = Rc::new(Job {
                            planned: experiment.seeds.end - experiment.seeds.start,
                            ..Job::default()
                        });
                        (self.job, self.result) = (Some(Rc::clone(&job)), None);
                        spawn_local(drive(
                            experiment,
                            target.protocol.clone(),
                            ui.lang,
                            job,
                            context.link().clone(),
                        ));
                    }
                }
            },
            Msg::Download => {
                if self.experiment(context).is_some() {
                    dom::download("experiment.json", "application/json", &self.form.file(&target.scenario));
                }
            }
            Msg::Progress => {}
            Msg::Done(job, result) => {
                if self.job.take_if(|current| Rc::ptr_eq(current, &job)).is_some() {
                    (self.result, self.shows_result) = (Some(result), true);
                }
            }
        }
        true
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        if std::mem::take(&mut self.shows_result)
            && let Some(element) =
                dom::document().get_element_by_id(self.invalid_field().unwrap_or(RESULT_ID))
        {
            dom::focus(&element);
            element.scroll_into_view();
        }
    }

    fn destroy(&mut self, context: &Context<Self>) {
        self.reset();
        LAST.set(Some((context.props().target.protocol.clone(), self.form.clone())));
    }

    fn view(&self, context: &Context<Self>) -> Html {
        let (ui, link) = (&context.props().ui, context.link());
        let lang = ui.lang;
        let onsubmit = link.callback(|event: SubmitEvent| {
            event.prevent_default();
            Msg::Submit
        });
        let onchange = link.callback(|event: Event| {
            let select = event.target().and_then(|target| target.dyn_into::<HtmlSelectElement>().ok());
            Msg::Preset(select.map_or(0, |select| select.selected_index() as usize))
        });
        let submit = match self.job {
            Some(_) => word!(lang, "Cancel", "取消"),
            None => word!(lang, "Run the experiment", "运行实验"),
        };
        let progress = self.job.as_ref().map(|job| {
            let (finished, planned) = (job.finished.get(), job.planned);
            html! {
                <progress max={planned.to_string()} value={finished.to_string()}
                    aria-label={say!(lang, "{finished} of {planned} runs", "已运行 {finished}/{planned} 次")} />
            }
        });
        html! {
            <DialogFrame ui={ui.clone()} title={word!(lang, "Chaos experiment", "混沌实验")}>
                <p>{ word!(lang,
                    "Runs this scenario once per seed, without your interventions. The steady state is a condition that must hold after the warm-up and again after the recovery period.",
                    "用每个种子各运行一次本场景，不含你的干预。稳态是一个条件，它必须在预热结束时和恢复期结束时都成立。") }</p>
                <form class="experiment" {onsubmit}>
                    <div class="field is-code">
                        <label for="experiment-preset">{ word!(lang, "Preset", "预设") }</label>
                        <select id="experiment-preset" {onchange}>
                            for (index, name) in Form::presets(lang).enumerate() {
                                <option selected={index == self.form.preset()}>{ name }</option>
                            }
                        </select>
                    </div>
                    for (title, fields) in self.form.groups(lang) {
                        <fieldset>
                            <legend>{ title }</legend>
                            for field in fields { { self.field(field, link, lang) } }
                        </fieldset>
                    }
                    <div id={RESULT_ID} tabindex="-1">{ self.result(ui) }</div>
                    <div class="button-row">
                        <span>{ progress.unwrap_or_default() }</span>
                        <button type="button" class="boxed" onclick={link.callback(|_| Msg::Download)}
                            title={word!(lang, "Save the file for “lamplight experiment”", "保存供“lamplight experiment”使用的文件")}>
                            { word!(lang, "Download", "下载") }
                        </button>
                        <button type="submit" class="strong">{ submit }</button>
                    </div>
                </form>
            </DialogFrame>
        }
    }
}

impl ExperimentDialog {
    /// Abandons the running experiment and the result, which no longer match the form.
    fn reset(&mut self) {
        if let Some(job) = self.job.take() {
            job.is_canceled.set(true);
        }
        self.result = None;
    }

    /// The experiment in the form. If a field is invalid, shows its error instead.
    fn experiment(&mut self, context: &Context<Self>) -> Option<Experiment> {
        let ExperimentProps { ui, target } = context.props();
        let read = self.form.experiment(&target.scenario, ui.lang);
        read.map_err(|error| (self.result, self.shows_result) = (Some(Err((error.field, error.text))), true))
            .ok()
    }

    /// The path of the field that the error is about, if the form has that field.
    fn invalid_field(&self) -> Option<&'static str> {
        let Some(Err((path, _))) = &self.result else { return None };
        let groups = self.form.groups(Lang::En);
        groups.iter().flat_map(|(_, fields)| fields).map(|field| field.path).find(|other| other == path)
    }

    fn field(&self, field: Field<'_>, link: &Scope<Self>, lang: Lang) -> Html {
        let path = field.path;
        let wrong = match &self.result {
            Some(Err((invalid, text))) if invalid == path => Some(text.clone()),
            _ => None,
        };
        let hint = (path == "faults[0].do").then_some(word!(
            lang,
            "If a node refuses the command, the run is inconclusive. List below only the nodes that accept it.",
            "如果节点拒绝该命令，这次运行就没有结论。请在下方只列出接受该命令的节点。"
        ));
        html! {
            <div class={if field.is_code { "field is-code" } else { "field" }}>
                <label for={path}>{ field.label }</label>
                <input id={path} type="text" autocomplete="off" autocapitalize="off" spellcheck="false" value={field.value.to_owned()}
                    oninput={link.callback(move |event: InputEvent| Msg::Typed(path, value(&event)))}
                    aria-invalid={wrong.is_some().then_some("true")} aria-describedby={wrong.is_some().then_some("experiment-wrong")} />
                if let Some(wrong) = wrong { <span class="wrong" id="experiment-wrong" role="alert">{ wrong }</span> }
                if let Some(hint) = hint { <span class="hint">{ hint }</span> }
            </div>
        }
    }

    fn result(&self, ui: &Ui) -> Html {
        let lang = ui.lang;
        let report = match &self.result {
            Some(Ok(report)) => report,
            Some(Err((_, text))) if self.invalid_field().is_none() => {
                return html! { <p class="wrong" role="alert">{ text.clone() }</p> };
            }
            _ => return Html::default(),
        };
        let example = report.example();
        let (class, open) = match report.verdict() {
            Verdict::Passed => ("verdict is-passed", ""),
            Verdict::Failed => ("verdict is-failed", word!(lang, "Open the failing run", "打开失败的运行")),
            _ => ("verdict", word!(lang, "Open this run", "打开这次运行")),
        };
        let mut lines = report.summary(lang);
        lines.extend(example.map(|run| run.text(lang)));
        lines.extend(report.warnings.iter().cloned());
        html! {
            <div {class} role="status">
                for line in lines { <p>{ line }</p> }
                if let Some(link) = example.and_then(|run| run.link.as_ref()) {
                    <div class="button-row is-start">
                        <button type="button" class="boxed" onclick={ui.on(Ask::Open(link.clone()))}>{ open }</button>
                        <a class="boxed" href={dom::address_with(link)} target="_blank">{ word!(lang, "Open in a new tab", "在新标签页中打开") }</a>
                    </div>
                }
            </div>
        }
    }
}

/// Runs an experiment in a new engine, which is freed at the end.
async fn drive(
    experiment: Experiment,
    protocol: String,
    lang: Lang,
    job: Rc<Job>,
    link: Scope<ExperimentDialog>,
) {
    let Some(engine) = engines::start(&protocol, false).await else {
        return link.send_message(Msg::Done(job, Err((String::new(), words::no_engine(lang).to_owned()))));
    };
    let result = experiment
        .run(&engine, lang, &|finished| {
            if job.finished.replace(finished) != finished {
                link.send_message(Msg::Progress);
            }
            let job = Rc::clone(&job);
            Box::pin(async move {
                if dom::now_ms() - job.yielded_ms.get() >= YIELD_MS {
                    dom::next_task().await;
                    job.yielded_ms.set(dom::now_ms());
                }
                !job.is_canceled.get()
            })
        })
        .await;
    link.send_message(Msg::Done(job, result.map_err(|error| (error.field, error.text))));
}
