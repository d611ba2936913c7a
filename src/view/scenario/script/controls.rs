//! Controls: the parts of a script that a reader chooses. A `control` line declares one, and `{name}` stands for the text
//! of its chosen options (`docs/reference/SCRIPTS.md`, "Controls").

use serde::{Deserialize, Serialize};

use super::markup::Caption;
use super::report::Parsed;
use super::slots::{Meaning, Slot};
use super::text::{Quoted, Text, first_quoted, translate};
use super::words::{Words, numbered_lines};
use crate::{say, word};

const OPTIONS_MAX: usize = 12;
const LABEL_CHARS_MAX: usize = 120;
const EXPLANATION_CHARS_MAX: usize = 280;
const RUNS_MAX: usize = 2;
const TEXT_BYTES_MAX: usize = 200;

const KINDS: [(&str, ControlKind); 7] = [
    ("slider", ControlKind::Slider),
    ("choice", ControlKind::Choice),
    ("switches", ControlKind::Switches),
    ("word", ControlKind::Word),
    ("number", ControlKind::Number),
    ("decision", ControlKind::Decision),
    ("runs", ControlKind::Runs),
];

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum ControlKind {
    /// One of its options, which are in order.
    Slider,
    /// One of its options.
    Choice,
    /// Any number of its options.
    Switches,
    Word,
    Number,
    /// What the reader's node does at the `decide` line. Until the reader has decided, it has no value.
    Decision,
    /// The runs that the node cannot tell apart there.
    Runs,
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ControlValue {
    /// The positions of the chosen options, from 0.
    Options(Vec<usize>),
    Text(String),
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Control {
    pub kind: ControlKind,
    pub label: Text,
    pub options: Vec<ControlOption>,
    pub value: ControlValue,
    pub(super) name: String,
    pub(super) line: u32,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ControlOption {
    pub label: Text,
    /// Why a decision is safe, or is not.
    pub explanation: Option<Text<Caption>>,
    /// What the control's name stands for while this option is chosen.
    text: String,
}

impl Control {
    /// Reads a `control` line, if this is one. Without a kind after it, `control` is a machine's name.
    pub(super) fn read(start: Words<'_>) -> Parsed<Option<Control>> {
        let mut words = start.with_example(r#"control slider size "Quorum size" = 1"#);
        let kind = words.takes("control").then(|| KINDS.iter().find(|(word, _)| words.takes(word)));
        let Some(&(_, kind)) = kind.flatten() else { return Ok(None) };
        let name = words.take().to_owned();
        let label = Text::new(first_quoted(&mut words, LABEL_CHARS_MAX)?);
        let has_value = words.takes("=");
        let value = match kind {
            ControlKind::Word | ControlKind::Number => ControlValue::Text(Slot::take_value(&mut words)),
            ControlKind::Slider | ControlKind::Choice | ControlKind::Runs if !has_value => {
                ControlValue::Options(vec![0])
            }
            _ => {
                let mut positions = Vec::new();
                while has_value && !words.rest.is_empty() && positions.len() < OPTIONS_MAX {
                    positions.push(usize::try_from(words.number()?).unwrap_or(0).wrapping_sub(1));
                }
                ControlValue::Options(positions)
            }
        };
        words.end()?;
        Ok(Some(Control { kind, label, options: Vec::new(), value, name, line: start.line() }))
    }

    /// Reads one of its `option`, `why` or `zh` lines, and returns whether this is one.
    pub(super) fn read_more(&mut self, start: Words<'_>) -> Parsed<bool> {
        let (mut words, lang) = (start.with_example(r#"option "150 to 300 ms" = 300ms"#), start.lang);
        let verb = words.take().to_ascii_lowercase();
        if !["option", "why", "zh"].contains(&verb.as_str()) || !words.rest.starts_with(['"', '“']) {
            return Ok(false);
        }
        if verb == "zh" {
            return match self.options.last_mut() {
                Some(ControlOption { explanation: Some(explanation), .. }) => {
                    translate(Some(explanation), start, EXPLANATION_CHARS_MAX)
                }
                Some(option) => translate(Some(&mut option.label), start, EXPLANATION_CHARS_MAX),
                None => translate(Some(&mut self.label), start, EXPLANATION_CHARS_MAX),
            }
            .map(|()| true);
        }
        if verb == "why" {
            let option = self.options.last_mut().filter(|_| self.kind == ControlKind::Decision);
            let Some(option) = option.filter(|option| option.explanation.is_none()) else { return Ok(false) };
            option.explanation = Some(Text::new(Caption::take(&mut words, EXPLANATION_CHARS_MAX)?));
            return Ok(true);
        }
        let most = match self.kind {
            ControlKind::Word | ControlKind::Number => 0,
            ControlKind::Runs => RUNS_MAX,
            _ => OPTIONS_MAX,
        };
        if self.options.len() == most {
            let cause = say!(
                lang,
                "This kind of control has at most {most} options.",
                "这种控件最多有 {most} 个选项。"
            );
            return Err(start.error(cause, String::new()));
        }
        let label = first_quoted(&mut words, LABEL_CHARS_MAX)?;
        let (has_text, at) = (words.takes("="), words);
        let text = if has_text { words.take_raw() } else { label.clone() };
        words.end()?;
        if text.len() > TEXT_BYTES_MAX {
            return Err(at.expected(&say!(
                lang,
                "at most {TEXT_BYTES_MAX} bytes",
                "不超过 {TEXT_BYTES_MAX} 字节的文本"
            )));
        }
        self.options.push(ControlOption { label: Text::new(label), explanation: None, text });
        Ok(true)
    }

    /// What its name stands for, once all of its lines are read. `start` is its first line.
    pub(super) fn meaning(&self, start: Words<'_>) -> Parsed<Meaning> {
        let lang = start.lang;
        match &self.value {
            ControlValue::Text(text) if self.accepts(&self.value) => Ok(Meaning::Value(text.clone())),
            ControlValue::Options(chosen) if self.accepts(&self.value) && !self.options.is_empty() => {
                // All choices have the same run up to the decision.
                let positions = if self.is_undecided() { &[0] } else { chosen.as_slice() };
                let all = Vec::from_iter(self.options.iter().map(|option| option.text.clone()));
                let chosen = all.iter().enumerate().filter(|(at, _)| positions.contains(at));
                Ok(Meaning::Options { chosen: chosen.map(|(_, text)| text.clone()).collect(), all })
            }
            ControlValue::Text(_) => Err(start
                .with_example(r#"control number amount "Amount" = 30"#)
                .invalid(say!(lang, "This control lacks a valid value.", "这个控件缺少有效的初始值。"))),
            ControlValue::Options(_) => Err(start.error(
                say!(lang, "This control has no such option.", "这个控件没有这样的选项。"),
                word!(
                    lang,
                    "List its `option` lines directly below it. `= 2` chooses the second.",
                    "请紧接着它列出各条 `option`。`= 2` 表示选中第二项。"
                )
                .to_owned(),
            )),
        }
    }

    pub fn is_undecided(&self) -> bool {
        self.kind == ControlKind::Decision && self.value == ControlValue::Options(Vec::new())
    }

    pub fn accepts(&self, value: &ControlValue) -> bool {
        match (self.kind, value) {
            (ControlKind::Word, ControlValue::Text(text)) => Slot::accepts(text),
            (ControlKind::Number, ControlValue::Text(text)) => {
                text.bytes().all(|it| it.is_ascii_digit()) && Slot::accepts(text)
            }
            (ControlKind::Word | ControlKind::Number, _) | (_, ControlValue::Text(_)) => false,
            (kind, ControlValue::Options(chosen)) => {
                let counts = match kind {
                    ControlKind::Switches => 0..=self.options.len(),
                    ControlKind::Decision => 0..=1,
                    _ => 1..=1,
                };
                counts.contains(&chosen.len()) && chosen.iter().all(|at| *at < self.options.len())
            }
        }
    }

    /// Its script with another initial value, so that a link or a copy of that text has the reader's run.
    pub fn script_with(&self, script: &str, value: &ControlValue) -> String {
        let kind = KINDS.iter().find(|(_, kind)| *kind == self.kind).map_or("", |(word, _)| word);
        let label = self.label.get(crate::lang::Lang::En).replace('"', "\\\"");
        let value = match value {
            ControlValue::Text(text) => Slot::as_word(text),
            ControlValue::Options(chosen) => {
                Vec::from_iter(chosen.iter().map(|at| (at + 1).to_string())).join(" ")
            }
        };
        let own = format!("control {kind} {} \"{label}\" = {value}", self.name);
        let lines =
            numbered_lines(script).map(|(number, line)| if number == self.line { &own } else { line });
        Vec::from_iter(lines).join("\n")
    }
}
