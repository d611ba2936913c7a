//! Splits a script into lines and words, and reports errors at their position.

use std::borrow::Cow;
use std::ops::Range;

use super::markup::MARKS;
use super::report::{Parsed, ScriptError};
use crate::lang::Lang;
use crate::overrides::Given;
use crate::sim::network::LATENCY_US_MAX;
use crate::spelling::{duration_us, same_name, whole_number};
use crate::{say, slips, word};

/// How many characters of the user's text an error repeats.
const ECHO_CHARS_MAX: usize = 80;

/// A line that is not blank.
#[derive(Clone)]
pub(super) struct Line<'t> {
    number: u32,
    raw: Cow<'t, str>,
    /// The line without its comment. Outside quotes, spaces and full-width characters are ASCII, one for one.
    text: String,
    /// In the order of their places.
    insertions: Vec<Insertion>,
}

/// What has replaced the name of a slot or a control in a line. Positions and lengths count characters.
#[derive(Clone)]
pub(super) struct Insertion {
    pub place: Range<usize>,
    /// The length of the name with its braces.
    pub replaced: usize,
    /// Whether it is a reader's word, none of whose characters is syntax.
    pub is_value: bool,
}

/// All lines of a script with their numbers, whatever ends them.
pub(super) fn numbered_lines(text: &str) -> impl Iterator<Item = (u32, &str)> {
    let lines = text.trim_start_matches('\u{feff}').split('\n');
    (1..).zip(lines.flat_map(|line| line.trim_end_matches('\r').split('\r')))
}

/// The lines of a script, without blank lines, comments and Markdown fences.
pub(super) fn raw_lines(text: &str) -> impl Iterator<Item = (u32, &str)> {
    numbered_lines(text).filter(|(_, line)| is_statement(line))
}

pub(super) fn is_statement(line: &str) -> bool {
    !matches!(line.chars().map(fold).find(|letter| *letter != ' '), None | Some('#' | '`'))
        && !line.trim_start().starts_with("//")
}

/// The same script without its comments, which may be the author's private notes. Its lines keep their numbers.
pub fn without_comments(script: &str) -> String {
    let statement =
        |(number, raw)| if is_statement(raw) { Line::new(number, raw).source() } else { String::new() };
    Vec::from_iter(numbered_lines(script).map(statement)).join("\n")
}

pub(super) fn fold(letter: char) -> char {
    match letter {
        '！'..='～' => char::from_u32(u32::from(letter) - 0xFEE0).unwrap_or(letter),
        '、' => ',',
        '\u{feff}' | '\u{200b}' | '\u{1a}' => ' ',
        _ if letter.is_whitespace() => ' ',
        _ => letter,
    }
}

/// Tracks whether characters are between double quotes.
#[derive(Default)]
pub(super) struct Quotes {
    closing: Option<char>,
    is_escaped: bool,
}

impl Quotes {
    /// Takes the next character, and says whether it is part of a quotation.
    pub(super) fn cover(&mut self, letter: char) -> bool {
        let was_inside = self.closing.is_some();
        match (self.closing, letter) {
            (None, '"') => self.closing = Some('"'),
            (None, '“') => self.closing = Some('”'),
            (Some(closing), _) if !self.is_escaped && (letter == closing || letter == '"') => {
                self.closing = None
            }
            _ => {}
        }
        self.is_escaped = was_inside && !self.is_escaped && letter == '\\';
        was_inside || self.closing.is_some()
    }
}

impl<'t> Line<'t> {
    pub(super) fn new(number: u32, raw: &'t str) -> Self {
        Line::with_insertions(number, raw.into(), Vec::new())
    }

    pub(super) fn with_insertions(number: u32, raw: Cow<'t, str>, insertions: Vec<Insertion>) -> Self {
        let mut line = Line { number, raw, text: String::new(), insertions };
        let mut quotes = Quotes::default();
        for (at, letter) in line.raw.chars().enumerate() {
            match fold(letter) {
                _ if quotes.cover(letter) => line.text.push(letter),
                '#' if line.text.ends_with(' ') && !line.is_value(at) => break,
                folded => line.text.push(folded),
            }
        }
        line
    }

    /// The line as it was typed, up to its comment.
    pub(super) fn source(&self) -> String {
        self.raw.chars().take(self.text.trim_end_matches(' ').chars().count()).collect()
    }

    fn is_value(&self, position: usize) -> bool {
        let next = self.insertions.partition_point(|it| it.place.end <= position);
        self.insertions.get(next).is_some_and(|it| it.is_value && it.place.start <= position)
    }

    /// The column, from 1, at which the author has written what is now at this position.
    fn column(&self, position: usize) -> u32 {
        let mut column = position + 1;
        for Insertion { place, replaced, .. } in
            self.insertions.iter().filter(|it| it.place.start <= position)
        {
            column = match place.contains(&position) {
                true => column - (position - place.start),
                false => column + replaced - place.len(),
            };
        }
        column as u32
    }

    pub(super) fn words(&self, lang: Lang) -> Words<'_> {
        Words { line: self, rest: self.text.trim_matches(' '), lang, example: "crash n1" }
    }
}

/// A position in a line. Copy it to look ahead.
#[derive(Clone, Copy)]
pub(super) struct Words<'t> {
    line: &'t Line<'t>,
    /// From the next word to the end of the line.
    pub rest: &'t str,
    pub lang: Lang,
    /// A valid statement of the kind that is being read, for errors.
    pub example: &'static str,
}

impl<'t> Words<'t> {
    /// The next word, or nothing at the end. `:`, `=` and `|` are words; quotes and brackets keep their content together.
    pub(super) fn peek(&self) -> &'t str {
        let (mut quotes, mut depth, mut previous) = (Quotes::default(), 0_u32, ' ');
        for (at, letter) in self.rest.char_indices() {
            let is_in_number =
                previous.is_ascii_digit() && self.rest.as_bytes().get(at + 1).is_some_and(u8::is_ascii_digit);
            previous = letter;
            match letter {
                _ if quotes.cover(letter) => {}
                '[' | '{' => depth += 1,
                ']' | '}' => depth = depth.saturating_sub(1),
                ':' | ',' if is_in_number => {}
                ' ' | ',' | ':' | '=' | '|' if depth == 0 => {
                    return self.rest.get(..at.max(1)).unwrap_or_default();
                }
                _ => {}
            }
        }
        self.rest
    }

    pub(super) fn take(&mut self) -> &'t str {
        let word = self.peek();
        self.rest = self.rest.get(word.len()..).unwrap_or_default().trim_start_matches([' ', ',']);
        word
    }

    /// Takes the next word if it is this keyword.
    pub(super) fn takes(&mut self, keyword: &str) -> bool {
        let is_next = self.peek().eq_ignore_ascii_case(keyword);
        if is_next {
            self.take();
        }
        is_next
    }

    /// Takes the text up to the first word at which `is_end` holds.
    pub(super) fn take_until(&mut self, is_end: fn(Words<'_>) -> bool) -> &'t str {
        let start = self.rest;
        while !self.rest.is_empty() && !is_end(*self) {
            self.take();
        }
        start.get(..start.len() - self.rest.len()).unwrap_or_default().trim_end_matches([' ', ','])
    }

    /// Takes the rest of the line exactly as it was typed, because keys and values are never changed.
    pub(super) fn take_raw(&mut self) -> String {
        let raw = self.line.raw.chars().skip(self.offset()).take(self.rest.chars().count()).collect();
        self.rest = "";
        raw
    }

    /// The rest of the line as it was typed, with a letter in place of each mark of a caption that a reader has typed.
    pub(super) fn raw_without_marks_of_values(&self) -> String {
        let letters = self.line.raw.chars().enumerate().skip(self.offset()).take(self.rest.chars().count());
        letters
            .map(|(at, letter)| if MARKS.contains(&letter) && self.line.is_value(at) { 'x' } else { letter })
            .collect()
    }

    /// The position so many characters later.
    pub(super) fn after(self, characters: usize) -> Self {
        let mut letters = self.rest.chars();
        letters.by_ref().take(characters).for_each(drop);
        Words { rest: letters.as_str(), ..self }
    }

    /// The number of characters before the next word.
    pub(super) fn offset(&self) -> usize {
        self.line.text.trim_end_matches(' ').chars().count() - self.rest.chars().count()
    }

    pub(super) fn with_example(self, example: &'static str) -> Self {
        Words { example, ..self }
    }

    pub(super) fn line(&self) -> u32 {
        self.line.number
    }

    pub(super) fn number(&mut self) -> Parsed<u64> {
        let number =
            whole_number(self.peek()).ok_or_else(|| self.expected(word!(self.lang, "an integer", "整数")))?;
        self.take();
        Ok(number)
    }

    /// A duration in one word (`500ms`) or in two (`500 ms`).
    pub(super) fn duration_us(&mut self) -> Parsed<u64> {
        let start = *self;
        let first = self.take();
        let us = duration_us(first).or_else(|| duration_us(&[first, " ", self.take()].concat()));
        us.ok_or_else(|| start.expected(word!(start.lang, "a time with a unit", "带单位的时间")))
    }

    /// A time by which the simulator can delay an event.
    pub(super) fn delay_us(&mut self) -> Parsed<u64> {
        let start = *self;
        match self.duration_us()? {
            us @ ..=LATENCY_US_MAX => Ok(us),
            _ => Err(start.expected(word!(start.lang, "a time of at most 60s", "不超过 60s 的时间"))),
        }
    }

    /// `name = value`, where the value is written as in a scenario file.
    pub(super) fn field(&mut self) -> Parsed<(&'t str, Given)> {
        let name = self.take();
        if !self.takes("=") {
            return Err(self.expected("`=`"));
        }
        let text = self.take_until(|mut words| {
            words.take();
            words.peek() == "="
        });
        if text.is_empty() {
            return Err(self.expected(word!(self.lang, "a value", "值")));
        }
        Ok((name, Given::Text(text.to_owned())))
    }

    pub(super) fn end(&self) -> Parsed<()> {
        if self.rest.is_empty() {
            Ok(())
        } else {
            Err(self.expected(word!(self.lang, "the end of the line", "行尾")))
        }
    }

    /// Takes the next word, which must be one of `known`, and returns its position there.
    pub(super) fn choose(&mut self, known: &[&str], wanted: &str) -> Parsed<usize> {
        let word = self.peek();
        let Some(index) = known.iter().position(|name| same_name(name, word)) else {
            let message = self.expected(wanted).message;
            return Err(self.error(message, self.suggest(word, known)));
        };
        self.take();
        Ok(index)
    }

    /// The name that was probably meant, or else all of them.
    pub(super) fn suggest(&self, word: &str, known: &[&str]) -> String {
        self.nearest(word, known)
            .unwrap_or_else(|| say!(self.lang, "Use one of: {}.", "可用：{}。", known.join(", ")))
    }

    pub(super) fn nearest(&self, word: &str, known: &[&str]) -> Option<String> {
        let meant = slips::nearest(echo(word), known.iter().copied())?;
        Some(say!(self.lang, "Did you mean `{}`?", "是否想写 `{}`？", meant))
    }

    /// The error for a next word that is not what the statement needs.
    pub(super) fn expected(&self, wanted: &str) -> Box<ScriptError> {
        self.invalid(match echo(self.peek()) {
            "" => say!(self.lang, "Expected {}.", "此处应为：{}。", wanted),
            found => say!(self.lang, "Found `{}`, expected {}.", "遇到 `{}`，此处应为：{}。", found, wanted),
        })
    }

    /// An error at the next word, with the statement's example as its suggestion.
    pub(super) fn invalid(&self, message: String) -> Box<ScriptError> {
        self.error(message, say!(self.lang, "For example: `{}`.", "示例：`{}`。", self.example))
    }

    /// An error at the next word.
    pub(super) fn error(&self, message: String, suggestion: String) -> Box<ScriptError> {
        ScriptError::new(self.line.number, self.line.column(self.offset()), message, suggestion, self.lang)
    }
}

/// The start of a text that may be long.
pub(super) fn echo(text: &str) -> &str {
    text.char_indices().nth(ECHO_CHARS_MAX).and_then(|(end, _)| text.get(..end)).unwrap_or(text)
}

/// The same for several words. It ends after a whole word, and marks what it leaves out.
pub(super) fn echo_words(text: &str) -> String {
    let start = echo(text);
    match text.get(start.len()..) {
        None | Some("") => text.to_owned(),
        Some(rest) if rest.starts_with(' ') => format!("{start} …"),
        _ => format!("{} …", start.rsplit_once(' ').map_or(start, |(whole, _)| whole)),
    }
}
