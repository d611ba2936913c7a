//! Slots: the words of a script that a reader may replace with their own. `slot key = x` declares one, and `{key}` uses it.

use serde::{Deserialize, Serialize};

use super::report::Parsed;
use super::words::Line;
use crate::lang::Lang;
use crate::{say, word};

const SLOTS_MAX: usize = 8;
const VALUE_CHARS_MAX: usize = 32;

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

/// A script's slots, and its text with their values filled in. The lines keep their numbers.
///
/// `chosen` replaces the declared values, unless a slot would not [accept](Slot::accepts) it.
pub(super) fn fill(text: &str, chosen: &[Slot], lang: Lang) -> Parsed<(Vec<Slot>, String)> {
    let mut slots: Vec<Slot> = Vec::new();
    let mut filled = String::new();
    for (number, raw) in (1..).zip(text.split_inclusive('\n')) {
        let line = Line::new(number, raw.trim_end());
        let start = line.words(lang).with_example("slot key = x");
        let mut words = start;
        let (is_slot, name) = (words.takes("slot"), words.take());
        if !(is_slot && words.takes("=")) {
            let replace =
                |line: String, slot: &Slot| line.replace(&format!("{{{}}}", slot.name), &slot.value);
            filled += &slots.iter().fold(raw.to_owned(), replace);
            continue;
        }
        let is_name = name.chars().all(|letter| letter.is_alphanumeric() || letter == '_');
        if !is_name || slots.iter().any(|slot| slot.name == name) {
            return Err(start.expected(word!(lang, "a slot with a new name", "使用新名称的槽位")));
        }
        if slots.len() == SLOTS_MAX {
            let cause =
                say!(lang, "A script has at most {SLOTS_MAX} slots.", "一个脚本最多有 {SLOTS_MAX} 个槽位。");
            return Err(start.error(cause, String::new()));
        }
        let declared = { words }.take_raw();
        if !Slot::accepts(&declared) {
            return Err(words.expected(&say!(
                lang,
                "one word of at most {VALUE_CHARS_MAX} characters",
                "一个不超过 {VALUE_CHARS_MAX} 个字符的词"
            )));
        }
        let own = chosen.iter().find(|slot| slot.name == name && Slot::accepts(&slot.value));
        slots.push(own.cloned().unwrap_or(Slot { name: name.to_owned(), value: declared }));
        filled.push('\n');
    }
    Ok((slots, filled))
}

#[cfg(test)]
mod tests {
    use super::*;

    const SCRIPT: &str = "c1 put {key} 1\nslot key = x # a comment\nc1 put {key} {other}\n";

    fn filled(value: &str) -> String {
        fill(SCRIPT, &[Slot { name: "key".to_owned(), value: value.to_owned() }], Lang::En).unwrap().1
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
