//! The guards of a line: `if {NAME} is A B:` keeps it only if a slot or a control stands for one of these words.

use super::labels::is_reserved;
use super::report::Parsed;
use super::slots::{Meaning, SLOTS_MAX, Variable, variable, without_quotes};
use super::words::{Line, Quotes, Words};
use crate::lang::Lang;
use crate::{say, word};

/// The number of characters before a line's statement, or `None` if one of its guards does not hold.
pub(super) fn statement_position(
    line: &Line<'_>,
    variables: &[Variable],
    lang: Lang,
) -> Parsed<Option<usize>> {
    let mut words = line.words(lang).with_example("if {move} is abort: crash n1");
    let mut holds = true;
    let mut guards = 0;
    while starts_with_guard(words) {
        guards += 1;
        if guards > SLOTS_MAX {
            return Err(words.invalid(say!(
                lang,
                "A line has at most {SLOTS_MAX} `if`.",
                "一行最多有 {SLOTS_MAX} 个 `if`。"
            )));
        }
        holds &= read_guard(&mut words, variables)?;
    }
    Ok(holds.then(|| if guards == 0 { 0 } else { words.offset() }))
}

fn starts_with_guard(mut words: Words<'_>) -> bool {
    words.takes("if") && words.rest.starts_with('{')
}

/// Reads one guard, and returns whether it holds.
fn read_guard(words: &mut Words<'_>, variables: &[Variable]) -> Parsed<bool> {
    words.take();
    let meaning = read_subject(words, variables)?;
    if !words.takes("is") {
        return Err(words.expected("`is`"));
    }
    // As in a command, a value is taken as it was typed, and may contain a colon: `user:42`.
    let typed = { *words }.take_raw();
    let mut quotes = Quotes::default();
    let mut position = 0;
    let mut holds = false;
    for typed_word in typed.split_inclusive(|letter: char| !quotes.cover(letter) && letter.is_whitespace()) {
        let last = before_colon(typed_word.trim_end(), meaning);
        let value = last.unwrap_or(typed_word).trim_end().trim_end_matches([',', '，', '、']);
        if !value.is_empty() {
            let value = variable(variables, value)
                .map_or_else(|| without_quotes(value).to_owned(), |it| it.meaning.text());
            check_option(meaning, &value, || words.after(position))?;
            holds |= meaning.stands_for(&value);
        }
        if let Some(last) = last {
            *words = words.after(position + last.chars().count());
            words.take();
            return Ok(holds);
        }
        position += typed_word.chars().count();
    }
    Err(words.after(position).expected(word!(words.lang, "`:` and a space", "`:` 和一个空格")))
}

fn read_subject<'v>(words: &mut Words<'_>, variables: &'v [Variable]) -> Parsed<&'v Meaning> {
    let lang = words.lang;
    if let Some(Variable { meaning, .. }) = variable(variables, words.peek()) {
        words.take();
        return Ok(meaning);
    }
    if variables.is_empty() {
        return Err(words.error(
            say!(lang, "No control is declared above this line.", "这一行之前没有声明任何控件。"),
            say!(lang, "Move the line below its control.", "请把这一行移到它的控件之后。"),
        ));
    }
    let names = Vec::from_iter(variables.iter().map(|it| format!("{{{}}}", it.name)));
    let names = Vec::from_iter(names.iter().map(String::as_str));
    let cause = words.expected(word!(lang, "a control or a slot", "控件或槽位")).message;
    Err(words.error(cause, words.suggest(words.peek(), &names)))
}

/// What precedes the colon that ends the guard, if that is in this word.
fn before_colon<'w>(word: &'w str, meaning: &Meaning) -> Option<&'w str> {
    let mut quotes = Quotes::default();
    let mut colons =
        word.char_indices().filter(|(_, letter)| !quotes.cover(*letter) && matches!(letter, ':' | '：'));
    let (at, colon) = colons.next()?;
    let (before, after) = (word.get(..at)?, word.get(at + colon.len_utf8()..)?);
    let has_statement = match meaning {
        _ if colon == '：' => true,
        Meaning::Options { all, .. } => !has_word(all, word.trim_end_matches([':', '：', ','])),
        Meaning::Value(_) => is_reserved(after) || ["if", "say"].contains(&after),
    };
    if has_statement { Some(before) } else { word.strip_suffix([':', '：']) }
}

/// A misspelled option would silently switch the line off.
fn check_option<'t>(meaning: &Meaning, value: &str, position: impl Fn() -> Words<'t>) -> Parsed<()> {
    match meaning {
        Meaning::Options { all, .. } if !has_word(all, value) => {
            let at = position();
            let cause = at.expected(word!(at.lang, "an option's text", "某个选项的文本")).message;
            Err(at.error(cause, at.suggest(value, &Vec::from_iter(all.iter().map(String::as_str)))))
        }
        _ => Ok(()),
    }
}

/// Whether it is one of these texts, or one of their words.
fn has_word(texts: &[String], word: &str) -> bool {
    texts.iter().any(|text| text == word || text.split(' ').any(|own| own == word))
}

impl Meaning {
    fn stands_for(&self, word: &str) -> bool {
        match self {
            Meaning::Value(value) => value == word,
            Meaning::Options { chosen, .. } => has_word(chosen, word),
        }
    }
}
