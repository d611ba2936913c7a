//! What happened, in words: the current step in one sentence, and the steps before it as a list.

use std::rc::Rc;

use yew::prelude::*;

use super::ask::{Ask, Ui};
use super::words;
use crate::lang::{Lang, time};
use crate::scene::Command;
use crate::scene::model::{Cause, Sentence};
use crate::scene::story::StoryRequest;
use crate::{say, word};

/// The current sentence.
#[derive(Properties, PartialEq)]
pub(crate) struct NarrationProps {
    /// Language and wishes.
    pub ui: Ui,
    /// What happened in the current step.
    pub sentence: Option<Rc<Sentence>>,
    /// Whether the reader did it.
    pub is_deed: bool,
    /// Whether nothing has happened but that the nodes were started.
    pub is_fresh: bool,
    /// Whether there is only one column.
    pub is_narrow: bool,
}

/// The sentence under the stage.
#[component]
pub(crate) fn Narration(props: &NarrationProps) -> Html {
    let lang = props.ui.lang;
    let label = word!(lang, "What happened", "发生了什么");
    html! {
        <section class="narration" aria-label={label}>
            <div class="narration-inside">
                if let Some(sentence) = props.sentence.as_ref().filter(|_| !props.is_fresh) {
                    <span class="narration-step figures">{ sentence.step }</span>
                    <p>
                        { sentence.text.clone() }
                        if let Some(source) = &sentence.source { { " " }<cite>{ source.clone() }</cite> }
                        if props.is_deed {
                            { " " }
                            <button type="button" class="link-like" onclick={props.ui.on_play(Command::Undo(sentence.step))}>
                                { word!(lang, "Remove this", "移除此干预") }
                            </button>
                        }
                    </p>
                } else {
                    <span class="narration-step figures">{ props.sentence.as_ref().map_or(0, |sentence| sentence.step) }</span>
                    <p>{ words::how_to_begin(lang, props.is_narrow) }</p>
                }
            </div>
        </section>
    }
}

/// The list of past sentences.
#[derive(Properties, PartialEq)]
pub(crate) struct StoryProps {
    /// Language and wishes.
    pub ui: Ui,
    /// The last steps, the latest first.
    pub story: Rc<Vec<Sentence>>,
}

/// The story so far: the text alternative to all pictures.
#[component]
pub(crate) fn Story(props: &StoryProps) -> Html {
    let (ui, lang) = (&props.ui, props.ui.lang);
    let has_more = props.story.last().is_some_and(|sentence| sentence.step > 1);
    html! {
        <div class="story">
            if props.story.is_empty() {
                <p class="empty">{ word!(lang, "Events appear here after the first step.", "运行第一步后，事件会显示在这里。") }</p>
            }
            <ol>
                for (at, sentence) in props.story.iter().enumerate() {
                    <StoryLine key={sentence.step} ui={ui.clone()} sentence={sentence.clone()} is_current={at == 0} />
                }
            </ol>
            if has_more {
                <button type="button" class="plain" onclick={ui.on(Ask::MoreStory)}>
                    { word!(lang, "Show earlier steps", "显示更早的步骤") }
                </button>
            }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct StoryLineProps {
    ui: Ui,
    sentence: Sentence,
    is_current: bool,
}

#[component]
fn StoryLine(props: &StoryLineProps) -> Html {
    let sentence = &props.sentence;
    let class = classes!(
        "story-line",
        props.is_current.then_some("is-current"),
        sentence.intervention.then_some("is-intervention")
    );
    html! {
        <li {class}>
            <button type="button" aria-current={props.is_current.then_some("step")}
                onclick={props.ui.on_play(Command::SeekTo(sentence.step))}>
                <span class="story-when figures">{ sentence.step }{ " · " }{ time(sentence.time_us, props.ui.lang) }</span>
                <span>{ sentence.text.clone() }</span>
            </button>
        </li>
    }
}

/// The chain of causes.
#[derive(Properties, PartialEq)]
pub(crate) struct WhyProps {
    /// Language and wishes.
    pub ui: Ui,
    /// The step itself first.
    pub causes: Rc<Vec<Cause>>,
}

/// How often a timer had run out before, and been set again.
fn rounds(earlier: u32, lang: Lang) -> String {
    match earlier {
        1 => word!(lang, "also once before", "此前已有一次").to_owned(),
        _ => say!(lang, "also {earlier} times before", "此前已有 {earlier} 次"),
    }
}

/// Why the step happened.
#[component]
pub(crate) fn Why(props: &WhyProps) -> Html {
    let lang = props.ui.lang;
    // The fields above may be those of a node that is chosen; this is about the step.
    let title = match props.causes.first() {
        Some(last) => say!(lang, "Why did step {} happen?", "第 {} 步为何发生？", last.sentence.step),
        None => word!(lang, "Why?", "为什么？").to_owned(),
    };
    html! {
        <section class="why">
            <h2>{ title }</h2>
            if let Some(last) = props.causes.first() {
                <button type="button" class="to-story"
                    onclick={props.ui.on(Ask::Story(StoryRequest { step: Some(last.sentence.step), shows_all: false }))}>
                    { word!(lang, "How did we get here?", "查看来龙去脉") }
                </button>
            }
            if props.causes.is_empty() {
                <p class="empty">{ word!(lang, "Nothing has happened yet.", "还没有发生任何事。") }</p>
            }
            <ol>
                for (at, Cause { sentence: cause, earlier }) in props.causes.iter().enumerate() {
                    <li key={cause.step} class={classes!((at == 0).then_some("is-current"))}>
                        <button type="button" onclick={props.ui.on_play(Command::SeekTo(cause.step))}>
                            <span class="why-text">{ cause.text.clone() }</span>
                            <span class="why-when figures">
                                { words::step(cause.step, lang) }{ " · " }
                                { time(cause.time_us, lang) }
                                if *earlier > 0 { { " · " }{ rounds(*earlier, lang) } }
                            </span>
                        </button>
                    </li>
                }
            </ol>
        </section>
    }
}
