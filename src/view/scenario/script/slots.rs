//! Reads a script's lines with their slots and controls. `slot key = x` declares a name, and `{key}` uses it on later lines.

use serde::{Deserialize, Serialize};

use super::controls::Control;
use super::markup::braced_ranges;
use super::report::Parsed;
use super::text::is_unprintable;
use super::words::{Insertion, Line, Quotes, Words, fold, is_statement, raw_lines};
use super::{BYTES_MAX, guard};
use crate::lang::Lang;
use crate::{say, word};

pub(super) const SLOTS_MAX: usize = 8;
const VALUE_CHARS_MAX: usize = 32;
const SLOT_EXAMPLE: &str = "slot key = x";

/// A slot with its value.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Slot {
    pub name: String,
    pub value: String,
}

impl Slot {
    /// Whether a value is one word, and cannot end the quotation that it is put into.
    pub fn accepts(value: &str) -> bool {
        let is_allowed = |letter| {
            fold(letter) != ' ' && !is_unprintable(letter) && !matches!(letter, '"' | '“' | '”' | '\\')
        };
        (1..=VALUE_CHARS_MAX).contains(&value.chars().count()) && value.chars().all(is_allowed)
    }

    /// A value as a word of a line. It is quoted if a statement could take any of its characters for syntax.
    pub(super) fn as_word(value: &str) -> String {
        let is_plain = |letter: char| letter.is_alphanumeric() || "_-+.:/@!?$%&'".contains(letter);
        if value.chars().all(is_plain) { value.to_owned() } else { format!("\"{value}\"") }
    }

    /// Takes the rest of the line as a value, which may be in double quotes.
    pub(super) fn take_value(words: &mut Words<'_>) -> String {
        without_quotes(&words.take_raw()).to_owned()
    }
}

pub(super) fn without_quotes(word: &str) -> &str {
    word.strip_prefix(['"', '“']).and_then(|rest| rest.strip_suffix(['"', '”'])).unwrap_or(word)
}

/// What the name of a slot or a control stands for.
pub(super) enum Meaning {
    /// A word that a reader may have typed.
    Value(String),
    /// The texts of a control's options, which are parts of statements.
    Options { chosen: Vec<String>, all: Vec<String> },
}

impl Meaning {
    pub(super) fn text(&self) -> String {
        match self {
            Meaning::Value(value) => value.clone(),
            Meaning::Options { chosen, .. } => chosen.join(" "),
        }
    }
}

/// A declared slot or control.
pub(super) struct Variable {
    pub name: String,
    pub meaning: Meaning,
}

/// A script's declarations, and the lines that they leave.
#[derive(Default)]
pub(super) struct Script<'t> {
    pub slots: Vec<Slot>,
    pub controls: Vec<Control>,
    pub lines: Vec<Line<'t>>,
    /// The lines below each `control` line.
    control_lines: Vec<Line<'t>>,
    variables: Vec<Variable>,
    /// The size of everything that has replaced a name.
    inserted_bytes: usize,
}

/// `chosen` replaces the slots' declared values, unless a slot would not [accept](Slot::accepts) it.
pub(super) fn read<'t>(text: &'t str, chosen: &[Slot], lang: Lang) -> Parsed<Script<'t>> {
    let mut script = Script::default();
    let mut lines = raw_lines(text).map(|(number, raw)| Line::new(number, raw)).peekable();
    while let Some(line) = lines.next() {
        let Some(skipped) = guard::statement_position(&line, &script.variables, lang)? else { continue };
        let Some(line) = script.filled(line, skipped, lang)? else { continue };
        let start = line.words(lang);
        if skipped > 0 {
            script.lines.push(line);
        } else if let Some(slot) = read_slot(start, chosen)? {
            script.declare(start, &slot.name, Meaning::Value(slot.value.clone()))?;
            script.slots.push(slot);
        } else if let Some(mut control) = Control::read(start)? {
            while let Some(next) = lines.peek()
                && let Some(next) = script.filled(next.clone(), 0, lang)?
                && control.read_more(next.words(lang))?
            {
                script.control_lines.push(next);
                lines.next();
            }
            script.declare(start, &control.name, control.meaning(start)?)?;
            script.controls.push(control);
        } else {
            script.lines.push(line);
        }
    }
    Ok(script)
}

/// The variable that a word such as `{key}` names.
pub(super) fn variable<'v>(variables: &'v [Variable], braced: &str) -> Option<&'v Variable> {
    variables.iter().find(|variable| is_use_of(braced, &variable.name))
}

fn is_use_of(braced: &str, name: &str) -> bool {
    braced
        .strip_prefix('{')
        .and_then(|it| it.strip_suffix('}'))
        .is_some_and(|it| it.eq_ignore_ascii_case(name))
}

impl<'t> Script<'t> {
    /// The line with a meaning in place of each declared name, and without its first `skipped` characters. `None` if no
    /// statement is left. What is inserted is not searched for names again.
    fn filled(&mut self, line: Line<'t>, skipped: usize, lang: Lang) -> Parsed<Option<Line<'t>>> {
        if self.variables.is_empty() {
            return Ok(Some(line));
        }
        let start = line.words(lang);
        let source = String::from_iter(line.source().chars().skip(skipped));
        let mut output = Output::default();
        // Spaces keep the columns of errors.
        output.push(&" ".repeat(skipped));
        let mut insertions = Vec::new();
        let mut copied = 0;
        for range in braced_ranges(&source) {
            let name = source.get(range.clone()).unwrap_or_default();
            let Some(Variable { meaning, .. }) = variable(&self.variables, name) else { continue };
            output.push(source.get(copied..range.start).unwrap_or_default());
            copied = range.end;
            let is_end_of_word =
                source.get(copied..).and_then(|rest| rest.chars().next()).is_none_or(char::is_whitespace);
            let text = match meaning {
                Meaning::Value(value) if output.is_between_words() && is_end_of_word => Slot::as_word(value),
                _ => meaning.text(),
            };
            self.inserted_bytes += text.len();
            if self.inserted_bytes > BYTES_MAX {
                let cause = say!(
                    lang,
                    "The slots and controls add more than 1 MiB to the script.",
                    "槽位和控件使脚本增加了超过 1 MiB。"
                );
                return Err(start.error(cause, String::new()));
            }
            let first = output.characters;
            output.push(&text);
            insertions.push(Insertion {
                place: first..output.characters,
                replaced: name.chars().count(),
                is_value: matches!(meaning, Meaning::Value(_)),
            });
        }
        output.push(source.get(copied..).unwrap_or_default());
        Ok(is_statement(&output.text)
            .then(|| Line::with_insertions(start.line(), output.text.into(), insertions)))
    }

    fn declare(&mut self, start: Words<'_>, name: &str, meaning: Meaning) -> Parsed<()> {
        let lang = start.lang;
        let is_name = name.chars().all(|letter| letter.is_alphanumeric() || letter == '_');
        if !is_name || self.variables.iter().any(|other| other.name.eq_ignore_ascii_case(name)) {
            let start = start.with_example(SLOT_EXAMPLE);
            return Err(start.expected(word!(lang, "a slot with a new name", "使用新名称的槽位")));
        }
        if self.variables.len() == SLOTS_MAX {
            let cause =
                say!(lang, "A script has at most {SLOTS_MAX} slots.", "一个脚本最多有 {SLOTS_MAX} 个槽位。");
            return Err(start.error(cause, String::new()));
        }
        // Otherwise that line would silently take the braces for a key or a value.
        let uses_it = |words: &Words<'_>| {
            braced_ranges(words.rest).any(|range| is_use_of(words.rest.get(range).unwrap_or_default(), name))
        };
        if let Some(earlier) =
            self.lines.iter().chain(&self.control_lines).map(|line| line.words(lang)).find(uses_it)
        {
            let line = earlier.line();
            return Err(start.error(
                say!(lang, "Line {line} already uses `{{{name}}}`.", "第 {line} 行已经使用了 `{{{name}}}`。"),
                say!(lang, "Move this declaration above that line.", "请将这条声明移到该行之前。"),
            ));
        }
        self.variables.push(Variable { name: name.to_owned(), meaning });
        Ok(())
    }
}

/// A line that is being written.
#[derive(Default)]
struct Output {
    text: String,
    characters: usize,
    quotes: Quotes,
    is_quoted: bool,
}

impl Output {
    fn push(&mut self, text: &str) {
        for letter in text.chars() {
            self.is_quoted = self.quotes.cover(letter);
            self.characters += 1;
        }
        self.text += text;
    }

    fn is_between_words(&self) -> bool {
        !self.is_quoted && self.text.chars().next_back().is_none_or(char::is_whitespace)
    }
}

/// Reads a `slot` line, if this is one.
fn read_slot(start: Words<'_>, chosen: &[Slot]) -> Parsed<Option<Slot>> {
    let mut words = start.with_example(SLOT_EXAMPLE);
    if !words.takes("slot") {
        return Ok(None);
    }
    let name = words.take();
    if !words.takes("=") {
        return Ok(None);
    }
    let declared = Slot::take_value(&mut { words });
    if !Slot::accepts(&declared) {
        return Err(words.expected(&say!(
            words.lang,
            "one word of at most {VALUE_CHARS_MAX} characters, without a backslash",
            "一个不超过 {VALUE_CHARS_MAX} 个字符、不含反斜杠的词"
        )));
    }
    let own = chosen.iter().find(|slot| slot.name.eq_ignore_ascii_case(name) && Slot::accepts(&slot.value));
    Ok(Some(Slot { name: name.to_owned(), value: own.map_or(declared, |slot| slot.value.clone()) }))
}
