//! Finds the `word` lines that replace nothing, and tells their author which labels there are.

use lamplight_draw::kit::traffic::TokenLabel;
use lamplight_scenario::naming::LabelWords;

use super::Guide;
use crate::draw::Frame;
use crate::parts::Parts;
use crate::picture::Label;
use crate::picture::own_labels::{ADDED_BY_LAYOUT, Kind, OwnLabels};
use crate::{Lang, Workbench, say};

/// Each step of the search composes a picture.
const STEPS_MAX: usize = 2_000;
const LISTED_MAX: usize = 60;

/// The labels of a run's pictures, as they are without the author's words.
#[derive(Default)]
struct Seen {
    labels: Vec<(Label, Kind)>,
    messages: Vec<TokenLabel>,
}

impl Seen {
    fn add(&mut self, frame: &Frame) {
        if let Some(mut picture) = frame.annotations.picture.as_deref().cloned() {
            picture.visit_labels(&mut |label, kind| {
                if !label.is_empty() && !self.labels.iter().any(|(known, _)| known == label) {
                    self.labels.push((label.clone(), kind));
                }
            });
        }
        for label in frame.annotations.traffic.tokens.iter().filter_map(|token| token.label.as_ref()) {
            if !self.messages.contains(label) {
                self.messages.push(label.clone());
            }
        }
    }

    fn has(&self, words: &str) -> bool {
        let own = OwnLabels::new([(words, "\0")].into_iter());
        // `word ? ""` asks for the list.
        if words == "?" {
            return false;
        }
        ADDED_BY_LAYOUT.as_flattened().contains(&words)
            || self.labels.iter().any(|(label, kind)| own.label(label, *kind) != *label)
            || self.messages.iter().any(|label| own.token(label) != *label)
    }

    /// One example of each label that differs in more than its numbers.
    fn listed(&self, lang: Lang) -> String {
        let texts = self
            .labels
            .iter()
            .map(|(label, _)| label.text.clone())
            .chain(self.messages.iter().map(|it| it.text()));
        // A named machine never shows its address.
        let (mut shapes, mut listed) = (vec!["n".to_owned()], Vec::new());
        let added = ADDED_BY_LAYOUT.map(|[english, chinese]| say!(lang, "{english}", "{chinese}"));
        for text in added.into_iter().chain(texts) {
            let shape = text.replace(|letter: char| letter.is_ascii_digit(), "");
            if !shapes.contains(&shape) && listed.len() < LISTED_MAX {
                shapes.push(shape);
                listed.push(format!("`{text}`"));
            }
        }
        listed.join(", ")
    }
}

/// The search through all runs of a script. Each has the same `word` lines.
#[derive(Default)]
pub(super) struct Search {
    /// `None` until the first run.
    unused: Option<Vec<LabelWords>>,
    seen: Seen,
}

impl Search {
    /// Looks through one run's pictures, in both languages, until every line has been found.
    pub(super) fn add(&mut self, run: &mut dyn Workbench, guide: &Guide, lang: Lang) {
        let unused =
            self.unused.get_or_insert_with(|| guide.deployment.labels.iter().rev().cloned().collect());
        if unused.is_empty() {
            return;
        }
        let mut plain = guide.clone();
        // A picture may keep a former label only while a script replaces it.
        plain.deployment.labels.iter_mut().for_each(|label| label.theirs.clone_from(&label.ours));
        plain.deployment.messages.clear();
        run.name_after(&plain);
        let (cursor, parts) = (run.cursor(), guide.stops.last().and_then(Parts::of_stop));
        let mut search = |language: Lang, seen: &mut Seen| {
            for step in guide.stops.iter().map(|stop| stop.step).chain((0..=cursor).take(STEPS_MAX)) {
                if unused.is_empty() {
                    break;
                }
                let count = seen.labels.len() + seen.messages.len();
                run.seek(step);
                seen.add(
                    &parts.as_ref().map_or_else(|| run.frame(language), |it| run.frame_with(it, language)),
                );
                if seen.labels.len() + seen.messages.len() > count {
                    unused.retain(|label| !seen.has(&label.ours));
                }
            }
        };
        search(lang, &mut self.seen);
        for other in Lang::ALL.into_iter().filter(|other| other.language != lang.language) {
            search(other, &mut Seen::default());
        }
        run.seek(cursor);
        run.name_after(guide);
    }

    pub(super) fn hint(self, lang: Lang) -> Option<String> {
        let unused = self.unused?;
        let line = unused.first()?.line;
        let words = Vec::from_iter(unused.iter().map(|label| format!("`{}`", label.ours))).join(", ");
        Some(say!(
            lang,
            "Line {line}: no label in the picture has {words}. Before any is replaced, its labels are: {}.",
            "第 {line} 行：图中没有含 {words} 的标签。替换之前，图中的标签有：{}。",
            self.seen.listed(lang)
        ))
    }
}
