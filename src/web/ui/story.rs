//! The Story view: numbered passages of text, each beside its strip of a sequence diagram.

use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use super::ask::{Ask, Dialog, Ui};
use super::dom;
use super::export::StoryFormat;
use super::icons::{Icon, icon};
use crate::scene::Command;
use crate::scene::draw::DisplayList;
use crate::scene::draw::svg::{Theme, elements};
use crate::scene::story::{Passage, PassageKind, Story, StoryRequest, layout};
use crate::{say, word};

/// Selects the view's root element.
pub(crate) const SELECTOR: &str = ".story-view";

/// A story that is open.
#[derive(Clone, PartialEq)]
pub(crate) struct Telling {
    /// What was asked for.
    pub request: StoryRequest,
    /// `None` if the run has no such step.
    pub story: Option<Rc<Story>>,
    /// Whether the request was for a failure and none was found. The story then explains the current step.
    pub found_no_failure: bool,
}

/// What the view is drawn from.
#[derive(Properties, PartialEq)]
pub(crate) struct StoryViewProps {
    /// Language and requests.
    pub ui: Ui,
    /// What is told.
    pub telling: Telling,
    /// The toasts.
    pub children: Html,
}

/// A display list as markup, with its text alternative.
struct Picture {
    label: AttrValue,
    markup: AttrValue,
}

impl Picture {
    fn of(list: &DisplayList) -> Picture {
        // The SVG back end escapes all text.
        let (width, height, content) = (list.width, list.height, elements(list, Theme::Themed));
        let markup = format!(
            r#"<svg viewBox="0 0 {width} {height}" width="{width}" height="{height}" aria-hidden="true">{content}</svg>"#
        );
        Picture { label: list.label.clone().into(), markup: markup.into() }
    }
}

#[derive(Default)]
struct Pictures {
    header: Option<Picture>,
    key: Option<Picture>,
    strips: Vec<Picture>,
}

/// The view. It takes the focus when it opens, so that the arrow keys scroll it.
#[component]
pub(crate) fn StoryView(props: &StoryViewProps) -> Html {
    let (ui, lang, telling) = (&props.ui, props.ui.lang, &props.telling);
    let (scroller, ruler) = (use_node_ref(), use_node_ref());
    let room = dom::use_room(ruler.clone());
    use_effect_with(scroller.clone(), |scroller| {
        if let Some(element) = scroller.cast::<Element>() {
            dom::focus(&element);
        }
    });
    let pictures =
        use_memo((telling.story.clone(), room.width / room.scale, lang), |(story, width, lang)| {
            let Some(story) = story.as_ref().filter(|_| *width > 0.0) else { return Pictures::default() };
            let layout = layout(story, *width, *lang);
            Pictures {
                header: Some(Picture::of(&layout.header)),
                key: (layout.key.height > 0.0).then(|| Picture::of(&layout.key)),
                strips: layout.strips.iter().map(Picture::of).collect(),
            }
        });
    let no_story = word!(lang, "The run has no such step to explain.", "这次运行没有这一步，无法复盘。");
    let story = telling.story.as_deref();
    let passages = story.map(|story| story.passages.as_slice()).unwrap_or_default();
    html! {
        <div class="story-view">
            <section class="story-scroller" ref={scroller} tabindex="0" aria-label={word!(lang, "Story", "复盘")}>
                <div class="story-head">
                    <div>
                        <h2>{ story.map_or(no_story, |story| story.headline.as_str()).to_owned() }</h2>
                        if let Some(story) = story.filter(|story| !story.cause.is_empty()) {
                            <p class="story-cause">{ story.cause.clone() }</p>
                        }
                        if let Some(story) = story { <p>{ story.summary.clone() }</p> }
                        if telling.found_no_failure {
                            <p>{ word!(lang,
                                "No failure was found in this run, so the story is about the current step.",
                                "这次运行中未发现失败，因此复盘的是当前这一步。") }</p>
                        }
                    </div>
                    { picture("story-key", pictures.key.as_ref()) }
                </div>
                <div class="story-lanes">
                    // It has the diagram's width and no height, so drawing the diagram does not resize it.
                    <div class="story-ruler" ref={ruler}></div>
                    { picture("story-strip", pictures.header.as_ref()) }
                </div>
                <ol class="passages">
                    for (index, one) in passages.iter().enumerate() {
                        { passage(ui, one, index + 1, pictures.strips.get(index)) }
                    }
                </ol>
                if let Some(restored) = story.and_then(|story| story.restored.as_ref()) {
                    <p class="story-outcome">{ restored.outcome.clone() }</p>
                }
            </section>
            { props.children.clone() }
            { actions(ui, telling) }
        </div>
    }
}

fn picture(class: &'static str, picture: Option<&Picture>) -> Html {
    let label = picture.map(|picture| picture.label.clone()).filter(|label| !label.is_empty());
    html! {
        <div {class} role={label.is_some().then_some("img")} aria-label={label.clone()}>
            { picture.map(|picture| Html::from_html_unchecked(picture.markup.clone())) }
        </div>
    }
}

fn passage(ui: &Ui, passage: &Passage, number: usize, strip: Option<&Picture>) -> Html {
    let kind = match passage.kind {
        PassageKind::Plain => None,
        PassageKind::Rule => Some("is-rule"),
        PassageKind::Failure => Some("is-failure"),
        PassageKind::Subject => Some("is-subject"),
    };
    let step = passage.step;
    let leads = say!(ui.lang, "Go to step {step}", "跳到第 {step} 步");
    let name = say!(ui.lang, "{number}: {leads}", "{number}：{leads}");
    html! {
        <li class={classes!("passage", kind)}>
            <div class="passage-text">
                <button type="button" aria-label={name} title={leads} onclick={ui.on_play(Command::SeekTo(step))}>{ number }</button>
                <p>
                    if !passage.label.is_empty() { <strong>{ passage.label.clone() }</strong>{ word!(ui.lang, " ", "") } }
                    { passage.text.clone() }
                </p>
            </div>
            { picture("story-strip", strip) }
        </li>
    }
}

fn actions(ui: &Ui, telling: &Telling) -> Html {
    let (lang, request) = (ui.lang, telling.request);
    let story = telling.story.as_deref();
    let toggled = StoryRequest { shows_all: !request.shows_all, ..request };
    html! {
        <div class="story-actions">
            <div>
                if let Some(story) = story {
                    <button type="button" class="boxed story-watch" onclick={ui.on(Ask::WatchRun(story.start_step, story.step))}>
                        { icon(Icon::Play) }{ word!(lang, "Watch this run", "演示这次运行") }
                    </button>
                }
                if story.is_some_and(|story| story.restored.is_some()) {
                    <button type="button" class="boxed" onclick={ui.on(Ask::ReplayRestored)}>
                        { word!(lang, "Replay with the rule restored", "恢复规则后重放") }
                    </button>
                }
                if request.step.is_none() && !telling.found_no_failure {
                    <button type="button" class="boxed story-another" aria-haspopup="dialog" onclick={ui.on(Ask::Dialog(Dialog::Analysis))}>
                        { word!(lang, "Find another", "再找一个") }
                    </button>
                }
            </div>
            if let Some(story) = story {
                <div>
                    <p role="status">{ story.footer.clone() }</p>
                    <button type="button" class="boxed" aria-pressed={request.shows_all.to_string()} onclick={ui.on(Ask::Story(toggled))}>
                        { word!(lang, "Show all", "显示全部") }
                    </button>
                    <button type="button" class="boxed" aria-label={word!(lang, "Export as SVG", "导出为 SVG")}
                        title={word!(lang, "Export as SVG", "导出为 SVG")} onclick={ui.on(Ask::ExportStory(StoryFormat::Svg))}>{ "SVG" }</button>
                    <button type="button" class="boxed" aria-label={word!(lang, "Export as Mermaid", "导出为 Mermaid")}
                        title={word!(lang, "Export as Mermaid", "导出为 Mermaid")} onclick={ui.on(Ask::ExportStory(StoryFormat::Mermaid))}>{ "Mermaid" }</button>
                </div>
            }
        </div>
    }
}
