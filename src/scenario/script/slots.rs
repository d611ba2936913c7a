//! Slots: the words of a script that a reader may replace with their own. `slot key = x` declares one, and `{key}` uses it.

use serde::{Deserialize, Serialize};

use super::BYTES_MAX;
use super::controls::Control;
use super::report::Parsed;
use super::words::{Line, Words};
use crate::lang::Lang;
use crate::{say, word};

const SLOTS_MAX: usize = 8;
const VALUE_CHARS_MAX: usize = 32;
const SLOT_EXAMPLE: &str = "slot key = x";

/// A slot with its value.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Slot {
    pub name: String,
    pub value: String,
}

impl Slot {
    /// Whether a value is one word wherever it stands: in a command, in a condition and in a caption.
    pub fn accepts(value: &str) -> bool {
        let is_plain = |letter: char| letter.is_alphanumeric() || "_-+.:/@!?$%&'".contains(letter);
        (1..=VALUE_CHARS_MAX).contains(&value.chars().count()) && value.chars().all(is_plain)
    }
}

/// A script whose slots and controls are filled in.
#[derive(Default)]
pub(super) struct Filled {
    pub slots: Vec<Slot>,
    pub controls: Vec<Control>,
    /// The lines keep their numbers.
    pub text: String,
    /// Each name in its braces, with what it stands for.
    replacements: Vec<(String, String)>,
}

/// Fills in a script's slots and controls.
///
/// `chosen` replaces the slots' declared values, unless a slot would not [accept](Slot::accepts) it.
pub(super) fn fill(text: &str, chosen: &[Slot], lang: Lang) -> Parsed<Filled> {
    let mut filled = Filled::default();
    let mut lines = (1..).zip(text.split_inclusive('\n')).peekable();
    while let Some((number, raw)) = lines.next().filter(|_| filled.text.len() <= BYTES_MAX) {
        let line = Line::new(number, raw.trim_end());
        let start = line.words(lang);
        if let Some(slot) = read_slot(start, chosen)? {
            filled.declare(start, &slot.name, &slot.value)?;
            filled.slots.push(slot);
        } else if let Some(mut control) = Control::read(start)? {
            while let Some((number, raw)) = lines.peek() {
                let replaced = filled.replaced(raw.trim_end());
                let line = Line::new(*number, &replaced);
                let is_comment = replaced.trim_start().starts_with('#');
                if !is_comment && !control.read_more(line.words(lang))? {
                    break;
                }
                lines.next();
                filled.text.push('\n');
            }
            filled.declare(start, &control.name, &control.text(start)?)?;
            filled.controls.push(control);
        } else {
            filled.text += &filled.replaced(&filled.unguarded(start, raw)?);
        }
    }
    Ok(filled)
}

impl Filled {
    fn replaced(&self, line: &str) -> String {
        self.replacements.iter().fold(line.to_owned(), |line, (name, value)| line.replace(name, value))
    }

    /// A line without its `if {NAME} is A B:`, or an empty one if the name stands for none of those words.
    fn unguarded(&self, start: Words<'_>, raw: &str) -> Parsed<String> {
        let mut words = start.with_example("if {move} is abort: crash n1");
        if !(words.takes("if") && words.rest.starts_with('{')) {
            return Ok(raw.to_owned());
        }
        let names = Vec::from_iter(self.replacements.iter().map(|(name, _)| name.as_str()));
        if names.is_empty() {
            let cause =
                say!(words.lang, "No control is declared above this line.", "这一行之前没有声明任何控件。");
            return Err(words.error(
                cause,
                say!(words.lang, "Move the line below its control.", "请把这一行移到它的控件之后。"),
            ));
        }
        let position = words.choose(&names, word!(words.lang, "a control or a slot", "控件或槽位"))?;
        if !words.takes("is") {
            return Err(words.expected("`is`"));
        }
        let chosen = self.replacements.get(position).map_or("", |(_, value)| value);
        let mut holds = false;
        while !words.takes(":") {
            if words.rest.is_empty() {
                return Err(words.expected("`:`"));
            }
            let at = words;
            let word = words.take();
            holds |= chosen.split(' ').any(|own| own == word);
            // A misspelled word would silently switch the line off.
            let control =
                self.controls.iter().find(|it| names.get(position) == Some(&&*format!("{{{}}}", it.name)));
            let known = control.map(Control::texts).unwrap_or_default();
            if !known.is_empty() && !known.contains(&word) {
                return Err(at.error(
                    at.expected(word!(at.lang, "an option's text", "某个选项的文本")).message,
                    at.suggest(word, &known),
                ));
            }
        }
        // Spaces keep the columns of errors.
        let guard = raw.chars().position(|letter| matches!(letter, ':' | '：')).map_or(0, |at| at + 1);
        let rest = raw.chars().enumerate().map(|(at, letter)| if at < guard { ' ' } else { letter });
        let rest = String::from_iter(rest);
        if holds { self.unguarded(words, &rest) } else { Ok("\n".to_owned()) }
    }

    fn declare(&mut self, start: Words<'_>, name: &str, value: &str) -> Parsed<()> {
        let (lang, braced) = (start.lang, format!("{{{name}}}"));
        let is_name = name.chars().all(|letter| letter.is_alphanumeric() || letter == '_');
        if !is_name || self.replacements.iter().any(|(other, _)| *other == braced) {
            let start = start.with_example(SLOT_EXAMPLE);
            return Err(start.expected(word!(lang, "a slot with a new name", "使用新名称的槽位")));
        }
        if self.replacements.len() == SLOTS_MAX {
            let cause =
                say!(lang, "A script has at most {SLOTS_MAX} slots.", "一个脚本最多有 {SLOTS_MAX} 个槽位。");
            return Err(start.error(cause, String::new()));
        }
        self.replacements.push((braced, value.to_owned()));
        self.text.push('\n');
        Ok(())
    }
}

/// Reads a `slot` line, if this is one.
fn read_slot(start: Words<'_>, chosen: &[Slot]) -> Parsed<Option<Slot>> {
    let mut words = start.with_example(SLOT_EXAMPLE);
    let (is_slot, name) = (words.takes("slot"), words.take());
    if !(is_slot && words.takes("=")) {
        return Ok(None);
    }
    let declared = { words }.take_raw();
    if !Slot::accepts(&declared) {
        return Err(words.expected(&say!(
            words.lang,
            "one word of at most {VALUE_CHARS_MAX} characters",
            "一个不超过 {VALUE_CHARS_MAX} 个字符的词"
        )));
    }
    let own = chosen.iter().find(|slot| slot.name == name && Slot::accepts(&slot.value));
    Ok(Some(own.cloned().unwrap_or(Slot { name: name.to_owned(), value: declared })))
}

#[cfg(test)]
mod tests {
    use super::*;

    const SCRIPT: &str = "c1 put {key} 1\nslot key = x # a comment\nc1 put {key} {other}\n";

    fn filled(value: &str) -> String {
        fill(SCRIPT, &[Slot { name: "key".to_owned(), value: value.to_owned() }], Lang::En).unwrap().text
    }

    #[test]
    fn only_a_declared_slot_is_filled() {
        assert_eq!(filled("宠物"), "c1 put {key} 1\n\nc1 put 宠物 {other}\n");
    }

    #[test]
    fn a_value_cannot_become_script_text() {
        for value in ["", "a b", "a\ncrash n1", "#", "\"", "*a*", "{key}", "a，b"] {
            assert_eq!(filled(value), "c1 put {key} 1\n\nc1 put x {other}\n", "{value}");
        }
    }
}
