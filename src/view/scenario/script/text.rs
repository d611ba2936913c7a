//! An author's texts in quotes, and their translations.

use serde::{Serialize, Serializer};

use super::markup::Caption;
use super::report::Parsed;
use super::words::Words;
use crate::lang::{Lang, Language};
use crate::{say, word};

/// A label or a [`Caption`], with its translation.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Text<T = String> {
    pub(super) original: T,
    pub(super) chinese: Option<T>,
}

impl<T> Text<T> {
    pub(super) fn new(original: T) -> Self {
        Text { original, chinese: None }
    }

    fn in_language(&self, lang: Lang) -> &T {
        self.chinese.as_ref().filter(|_| lang.language == Language::Zh).unwrap_or(&self.original)
    }
}

impl Text {
    pub fn get(&self, lang: Lang) -> &str {
        self.in_language(lang)
    }
}

impl Text<Caption> {
    pub fn get(&self, lang: Lang) -> &Caption {
        self.in_language(lang)
    }

    pub(super) fn in_all_languages(&mut self) -> impl Iterator<Item = &mut Caption> {
        std::iter::once(&mut self.original).chain(&mut self.chinese)
    }
}

impl Serialize for Text<Caption> {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.collect_str(&self.original)
    }
}

/// What the rest of a line can be read as, if it is text in quotes.
pub(super) trait Quoted: Sized {
    fn take(words: &mut Words<'_>, chars_max: usize) -> Parsed<Self>;
}

impl Quoted for String {
    fn take(words: &mut Words<'_>, chars_max: usize) -> Parsed<String> {
        quoted(words, chars_max)
    }
}

impl Quoted for Caption {
    fn take(words: &mut Words<'_>, chars_max: usize) -> Parsed<Caption> {
        let syntax = unquoted(&words.raw_without_marks_of_values(), *words, chars_max)?;
        Ok(Caption::read(&quoted(words, chars_max)?, &syntax))
    }
}

/// Reads the `zh` line at `start` as the translation of `text`.
pub(super) fn translate<T: Quoted>(
    text: Option<&mut Text<T>>,
    start: Words<'_>,
    chars_max: usize,
) -> Parsed<()> {
    let Some(text) = text.filter(|text| text.chinese.is_none()) else {
        return Err(start.error(
            say!(start.lang, "This `zh` has nothing to translate.", "这条 `zh` 没有可翻译的内容。"),
            say!(start.lang, "Put it below a `say` or a `chapter`.", "请将它放在 `say` 或 `chapter` 之后。"),
        ));
    };
    let mut words = start.with_example(r#"zh "提交""#);
    words.take();
    text.chinese = Some(T::take(&mut words, chars_max)?);
    Ok(())
}

/// Takes a text in quotes that more words follow.
pub(super) fn first_quoted(words: &mut Words<'_>, chars_max: usize) -> Parsed<String> {
    let at = *words;
    let raw: String = { at }.take_raw().chars().take(words.take().chars().count()).collect();
    unquoted(&raw, at, chars_max)
}

/// Takes the rest of the line, which is text in quotes. Only the outermost quotes delimit it.
pub(super) fn quoted(words: &mut Words<'_>, chars_max: usize) -> Parsed<String> {
    let at = *words;
    unquoted(&words.take_raw(), at, chars_max)
}

pub(super) fn unquoted(raw: &str, at: Words<'_>, chars_max: usize) -> Parsed<String> {
    let inner = raw
        .trim()
        .strip_prefix(['"', '“'])
        .ok_or_else(|| at.expected(word!(at.lang, "text in double quotes", "双引号中的文本")))?;
    let inner = inner.strip_suffix(['"', '”']).ok_or_else(|| {
        at.invalid(say!(at.lang, "The line must end with the closing quote.", "这一行必须以右引号结尾。"))
    })?;
    let text = inner.replace("\\\"", "\"").replace(is_unprintable, " ").trim().to_owned();
    match text.chars().count() {
        count if (1..=chars_max).contains(&count) => Ok(text),
        count => Err(at.error(
            say!(at.lang, "The text has {count} characters.", "文本有 {count} 个字符。"),
            say!(at.lang, "Use 1 to {chars_max}.", "长度应为 1 到 {chars_max}。"),
        )),
    }
}

/// Sentences mark the names in them with noncharacters.
pub(super) fn is_unprintable(letter: char) -> bool {
    letter.is_control() || matches!(letter, '\u{fdd0}'..='\u{fdef}')
}
