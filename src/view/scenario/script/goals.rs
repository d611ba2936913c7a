//! The things that a tour's reader may try at its end. A `goal` line names one, and its `reach` lines say when it is done.

use super::guide::Guide;
use super::report::Parsed;
use super::statement::Parser;
use super::text::{Text, quoted};
use super::words::Words;
use crate::condition::Condition;
use crate::say;

const GOALS_MAX: usize = 3;
const CONDITIONS_MAX: usize = 4;
pub(super) const TITLE_CHARS_MAX: usize = 64;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ReaderGoal {
    pub title: Text,
    /// They must hold in this order, on the reader's own run.
    pub conditions: Vec<Condition>,
}

impl<'t> Parser<'_, 't> {
    /// Reads a `goal` line and its `reach` lines, one at each call. Returns whether one comes next.
    pub(super) fn goal(&self, words: &mut Words<'t>, guide: &mut Guide) -> Parsed<bool> {
        let (start, mut ahead, lang) = (*words, words.with_example(r#"goal "Stop the cluster""#), words.lang);
        if ahead.takes("goal") && ahead.rest.starts_with(['"', '“']) {
            if guide.goals.len() == GOALS_MAX {
                let cause = say!(
                    lang,
                    "A tour has at most {GOALS_MAX} goals.",
                    "一个导览最多有 {GOALS_MAX} 个目标。"
                );
                return Err(start.error(cause, String::new()));
            }
            let title = Text::new(quoted(&mut ahead, TITLE_CHARS_MAX)?);
            guide.add_goal(ReaderGoal { title, conditions: Vec::new() }, start.line());
            *words = ahead;
            return Ok(true);
        }
        let Some(goal) = guide.goals.last_mut().filter(|_| !self.is_party(start) && words.takes("reach"))
        else {
            return Ok(false);
        };
        if goal.conditions.len() == CONDITIONS_MAX {
            let cause = say!(
                lang,
                "A goal has at most {CONDITIONS_MAX} `reach` lines.",
                "一个目标最多有 {CONDITIONS_MAX} 条 `reach`。"
            );
            return Err(start.error(cause, String::new()));
        }
        words.example = "reach n1 is down";
        goal.conditions.push(self.condition(words)?);
        words.end().map(|()| true)
    }
}
