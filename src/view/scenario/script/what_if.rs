//! A `whatif` block: a fault that is tried after each step, and the outcomes that tell its results apart.

use std::ops::Range;

use super::guide::Guide;
use super::markup::Caption;
use super::outcomes::LABEL_CHARS_MAX;
use super::report::{Parsed, ScriptError};
use super::statement::Parser;
use super::text::{Quoted, Text, first_quoted, quoted, translate};
use super::words::{Line, Words, echo};
use crate::lang::Lang;
use crate::plan::{Plan, Statement};
use crate::{say, word};

/// The most steps after which a block is tried.
pub(super) const STEPS_MAX: u32 = 200;
/// The most steps that all forks of a block simulate together.
const WORK_MAX: u32 = 1_000_000;
const ALTERNATIVES_MAX: usize = 12;
const STATEMENTS_MAX: usize = 64;
const ROWS_MAX: usize = 2;
const QUESTION_CHARS_MAX: usize = 64;
const SENTENCE_CHARS_MAX: usize = 280;

/// A parsed block.
#[derive(Clone, PartialEq, Debug)]
pub struct WhatIf {
    pub question: Text,
    /// The author's summary of the actions.
    pub assumption: Option<Text>,
    /// The actions as they are written.
    pub actions: Vec<String>,
    /// It covers the steps between these two stops.
    pub from_stop: usize,
    pub to_stop: usize,
    /// The stop above it, which points the reader to it.
    pub own_stop: usize,
    /// Adjacent `outcome` lines form a row, in which the first that holds counts.
    pub rows: Vec<Vec<Verdict>>,
    pub line: u32,
    steps: Vec<Step>,
}

/// An `outcome` line.
#[derive(Clone, PartialEq, Debug)]
pub struct Verdict {
    pub label: Text,
    pub mood: Mood,
    /// Why it happens.
    pub explanation: Option<Text<Caption>>,
    /// The answer to *Why?* about that sentence.
    pub reason: Option<Text<Caption>>,
    /// Whether it stands for alternatives that end differently, and so has no condition.
    pub varies: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, serde::Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Mood {
    Good,
    Neutral,
    Bad,
}

impl Mood {
    pub(super) fn take(words: &mut Words<'_>) -> Mood {
        let moods = [("good", Mood::Good), ("bad", Mood::Bad)];
        moods.into_iter().find(|(word, _)| words.takes(word)).map_or(Mood::Neutral, |(_, mood)| mood)
    }
}

#[derive(Clone, PartialEq, Debug)]
enum Step {
    Statement(Statement),
    Alternatives(Vec<Vec<Statement>>),
    /// The condition of a verdict, by its row and its place there.
    Check(Statement, VerdictId),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct VerdictId {
    pub row: usize,
    pub place: usize,
}

/// One way through a block.
pub struct Trial {
    pub plan: Plan,
    /// The verdicts, each with the index of the statement that checks it.
    pub checks: Vec<(usize, VerdictId)>,
}

/// The text that a `zh` line would translate.
#[derive(Clone, Copy)]
enum Latest {
    Question,
    Assumption,
    Label,
    Explanation,
    Reason,
    Action,
}

impl WhatIf {
    /// A plan for each alternative, for a machine that has taken this many steps.
    pub fn trials(&self, steps: u32) -> Vec<Trial> {
        let count = self.alternatives().map_or(1, Vec::len);
        let trial = |alternative: usize| {
            let (mut sequence, mut checks) = (vec![Statement::UntilStep(steps.into())], Vec::new());
            for step in &self.steps {
                match step {
                    Step::Statement(statement) => sequence.push(statement.clone()),
                    Step::Alternatives(all) => {
                        sequence.extend(all.get(alternative).into_iter().flatten().cloned())
                    }
                    Step::Check(statement, verdict) => {
                        checks.push((sequence.len(), *verdict));
                        sequence.push(statement.clone());
                    }
                }
            }
            Trial { plan: Plan { timed: Vec::new(), sequence }, checks }
        };
        (0..count).map(trial).collect()
    }

    /// Whether its forks may simulate this many steps together.
    pub fn affords(&self, work: u32) -> bool {
        work <= WORK_MAX
    }

    /// The error for a block whose forks take more steps than it [affords](WhatIf::affords).
    pub fn budget_error(&self, lang: Lang) -> ScriptError {
        let cause = say!(
            lang,
            "This `whatif` exceeds its budget: its forks may simulate at most {WORK_MAX} steps in total.",
            "这条 `whatif` 超出了预算：它的所有分支合计最多模拟 {WORK_MAX} 步。"
        );
        let remedy = say!(
            lang,
            "Wait for a shorter time, use fewer alternatives, or cover fewer steps with `since` and `through`.",
            "请缩短等待时间、减少备选操作，或用 `since` 和 `through` 缩小覆盖范围。"
        );
        *ScriptError::new(self.line, 1, cause, remedy, lang)
    }

    pub fn verdict(&self, VerdictId { row, place }: VerdictId) -> Option<&Verdict> {
        self.rows.get(row)?.get(place)
    }

    fn alternatives(&self) -> Option<&Vec<Vec<Statement>>> {
        self.steps.iter().find_map(|step| if let Step::Alternatives(all) = step { Some(all) } else { None })
    }

    /// Whether a block starts here. Without a quotation after it, `whatif` is a machine's name.
    pub(super) fn starts(mut words: Words<'_>) -> bool {
        words.takes("whatif") && words.rest.starts_with(['"', '“'])
    }

    /// Reads a block from its first line to its `end`. The parser has no labels yet, because a fork has none.
    pub(super) fn read<'t>(
        start: Words<'t>,
        lines: &mut dyn Iterator<Item = &'t Line<'t>>,
        parser: &Parser<'_, 't>,
        guide: &Guide,
    ) -> Parsed<WhatIf> {
        let (mut words, lang) = (start.with_example(r#"whatif "What if n1 crashes here?""#), start.lang);
        let Some(own_stop) = guide.stops.len().checked_sub(1) else {
            let cause = say!(lang, "No `say` precedes this `whatif`.", "这条 `whatif` 之前没有 `say`。");
            let remedy =
                say!(lang, "Put it below the stop that introduces it.", "请将它放在介绍它的讲解点之后。");
            return Err(start.error(cause, remedy));
        };
        words.take();
        let mut block = WhatIf {
            question: Text::new(quoted(&mut words, QUESTION_CHARS_MAX)?),
            assumption: None,
            actions: Vec::new(),
            from_stop: 0,
            to_stop: own_stop,
            own_stop,
            rows: Vec::new(),
            line: start.line(),
            steps: Vec::new(),
        };
        let mut latest = Latest::Question;
        for line in lines.take(4 * STATEMENTS_MAX) {
            let mut words = line.words(lang);
            if !words.takes("end") {
                latest = block.read_line(words, latest, parser, guide)?;
            } else if block.rows.is_empty() {
                return Err(line
                    .words(lang)
                    .with_example(r#"outcome "commits" n2 committed"#)
                    .expected("`outcome`"));
            } else {
                return words.end().map(|()| block);
            }
        }
        let cause = say!(lang, "This `whatif` has no `end`.", "这条 `whatif` 没有对应的 `end`。");
        Err(start.error(
            cause,
            say!(lang, "Add one after its last `outcome`.", "请在最后一条 `outcome` 之后添加。"),
        ))
    }

    fn read_line<'t>(
        &mut self,
        mut words: Words<'t>,
        latest: Latest,
        parser: &Parser<'_, 't>,
        guide: &Guide,
    ) -> Parsed<Latest> {
        let (start, lang) = (words, words.lang);
        let is_in_row = matches!(latest, Latest::Label | Latest::Explanation | Latest::Reason);
        let verdict = self.rows.last_mut().and_then(|row| row.last_mut()).filter(|_| is_in_row);
        if words.takes("zh") {
            match latest {
                Latest::Question => translate(Some(&mut self.question), start, QUESTION_CHARS_MAX),
                Latest::Assumption => translate(self.assumption.as_mut(), start, SENTENCE_CHARS_MAX),
                Latest::Label => translate(verdict.map(|it| &mut it.label), start, LABEL_CHARS_MAX),
                Latest::Explanation => {
                    translate(verdict.and_then(|it| it.explanation.as_mut()), start, SENTENCE_CHARS_MAX)
                }
                Latest::Reason => {
                    translate(verdict.and_then(|it| it.reason.as_mut()), start, SENTENCE_CHARS_MAX)
                }
                Latest::Action => translate::<String>(None, start, 0),
            }?;
            Ok(latest)
        } else if words.takes("say") {
            let verdict = verdict.filter(|it| it.explanation.is_none());
            let verdict = verdict.ok_or_else(|| {
                start.expected(word!(lang, "an `outcome` to explain", "要解释的 `outcome`"))
            })?;
            verdict.explanation = Some(Text::new(Caption::take(&mut words, SENTENCE_CHARS_MAX)?));
            Ok(Latest::Explanation)
        } else if words.takes("why") && words.rest.starts_with(['"', '“']) {
            let verdict = verdict.filter(|it| it.explanation.is_some() && it.reason.is_none());
            let verdict =
                verdict.ok_or_else(|| start.expected(word!(lang, "a `say` to explain", "要解释的 `say`")))?;
            verdict.reason = Some(Text::new(Caption::take(&mut words, SENTENCE_CHARS_MAX)?));
            Ok(Latest::Reason)
        } else if words.takes("assuming") {
            self.assumption = Some(Text::new(quoted(&mut words, SENTENCE_CHARS_MAX)?));
            Ok(Latest::Assumption)
        } else if words.takes("since") {
            // The way to a chapter's first stop starts at the stop before it.
            self.from_stop = chapter_stops(words, guide)?.start.saturating_sub(1);
            Ok(Latest::Action)
        } else if words.takes("through") {
            self.to_stop = chapter_stops(words, guide)?.end.saturating_sub(1);
            Ok(Latest::Action)
        } else if words.takes("outcome") {
            self.read_verdict(words, is_in_row, parser).map(|()| Latest::Label)
        } else {
            self.read_action(start, parser).map(|()| Latest::Action)
        }
    }

    fn read_verdict<'t>(&mut self, start: Words<'t>, is_in_row: bool, parser: &Parser<'_, 't>) -> Parsed<()> {
        let mut words = start.with_example(r#"outcome good "commits" n2 committed"#);
        if !is_in_row && self.rows.len() >= ROWS_MAX {
            let wanted = say!(start.lang, "at most {ROWS_MAX} rows of outcomes", "最多 {ROWS_MAX} 行结果");
            return Err(words.expected(&wanted));
        }
        self.rows.extend((!is_in_row).then(Vec::new));
        let mood = Mood::take(&mut words);
        let label = Text::new(first_quoted(&mut words, LABEL_CHARS_MAX)?);
        let id =
            VerdictId { row: self.rows.len().saturating_sub(1), place: self.rows.last().map_or(0, Vec::len) };
        let varies = words.takes("varies");
        if !varies {
            let condition = parser.condition(&mut words)?;
            self.steps
                .push(Step::Check(Statement::Expect { condition, is_wanted: true, within_us: None }, id));
        }
        words.end()?;
        let verdict = Verdict { label, mood, explanation: None, reason: None, varies };
        self.rows.last_mut().into_iter().for_each(|row| row.push(verdict.clone()));
        Ok(())
    }

    fn read_action<'t>(&mut self, mut words: Words<'t>, parser: &Parser<'_, 't>) -> Parsed<()> {
        let start = words.with_example("either crash n1");
        let (opens, continues) = (words.takes("either"), words.takes("or"));
        let mut statements = Vec::new();
        while statements.is_empty() || !words.rest.is_empty() {
            statements.extend(parser.statements(&mut words)?);
        }
        let has_alternatives = self.alternatives().is_some();
        match (opens, continues, self.steps.last_mut()) {
            (false, false, _) => self.steps.extend(statements.into_iter().map(Step::Statement)),
            (true, false, _) if !has_alternatives => self.steps.push(Step::Alternatives(vec![statements])),
            (false, true, Some(Step::Alternatives(all))) if all.len() < ALTERNATIVES_MAX => {
                all.push(statements)
            }
            _ => {
                return Err(start.invalid(say!(
                    start.lang,
                    "A `whatif` has at most one `either`, directly followed by up to {} `or` lines.",
                    "一个 `whatif` 最多有一条 `either`，其后紧跟最多 {} 条 `or`。",
                    ALTERNATIVES_MAX - 1
                )));
            }
        }
        if self.steps.len() > STATEMENTS_MAX {
            return Err(start.expected("`end`"));
        }
        self.actions.push(start.rest.to_owned());
        Ok(())
    }
}

/// The stops so far of the chapter whose title comes next.
fn chapter_stops(at: Words<'_>, guide: &Guide) -> Parsed<Range<usize>> {
    let at = at.with_example(r#"since "Write""#);
    let title = quoted(&mut { at }, LABEL_CHARS_MAX)?;
    let chapters = guide.chapters.iter().skip_while(|chapter| chapter.title_in(Lang::En) != title);
    let mut starts = chapters.map(|chapter| chapter.first_stop);
    starts.next().map(|start| start..starts.next().unwrap_or(guide.stops.len())).ok_or_else(|| {
        let known: Vec<&str> = guide.chapters.iter().map(|chapter| chapter.title_in(Lang::En)).collect();
        let cause = say!(
            at.lang,
            "This run has no earlier chapter `{}`.",
            "本次运行此前没有 `{}` 这一章。",
            echo(&title)
        );
        if known.is_empty() { at.invalid(cause) } else { at.error(cause, at.suggest(&title, &known)) }
    })
}
