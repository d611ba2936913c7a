//! Splits the text of a scenario file into tokens and tracks the field that each belongs to.
//!
//! It accepts more than JSON (comments, any quotation marks, bare words) and validates nothing: `serde_json` does that.
//!
//! `jsonc-parser` 0.35 cannot replace it. With every option on, its parser rejects unquoted values such as `5ms`, `n1` and
//! `yes`, and its scanner fails at `2%`, curly quotes, full-width punctuation and code fences. Repairing these first needs
//! a pass that knows where strings and comments end, which is this scanner.

use super::spelling::{closing_quotes, join_words};

/// Scanning ends at this depth of nesting, which no scenario reaches.
const DEPTH_MAX: usize = 24;
/// Longer keys, which name no field, are cut. With [`DEPTH_MAX`], this bounds the work for each token.
const KEY_CHARS_MAX: usize = 64;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    Open,
    Close,
    Comma,
    Colon,
    Key,
    Value,
}

#[derive(Clone, Copy)]
pub(super) struct Token<'t> {
    pub kind: Kind,
    /// The byte offset of its first character.
    pub start: usize,
    /// As written, with its quotation marks.
    pub text: &'t str,
}

impl Token<'_> {
    pub(super) fn end(&self) -> usize {
        self.start + self.text.len()
    }
}

/// The position in one object or array.
enum Level {
    /// The current key, in snake case.
    Field(String),
    Index(usize),
}

pub(super) struct Scanner<'t> {
    text: &'t str,
    levels: Vec<Level>,
    last: Option<Token<'t>>,
}

/// Full-width commas and colons come from Chinese input methods.
fn punctuation(letter: char) -> Option<Kind> {
    match letter {
        '{' | '[' => Some(Kind::Open),
        '}' | ']' => Some(Kind::Close),
        ',' | '，' => Some(Kind::Comma),
        ':' | '：' => Some(Kind::Colon),
        _ => None,
    }
}

/// The text after leading white space, comments and Markdown code fences.
pub(super) fn skip_blanks(mut text: &str) -> &str {
    loop {
        text = text.trim_start_matches(|letter: char| {
            letter.is_whitespace() || matches!(letter, '\u{feff}' | '\u{200b}' | '\u{1a}')
        });
        if text.starts_with("//") || text.starts_with("```") {
            text = text.trim_start_matches(|letter| !matches!(letter, '\n' | '\r'));
        } else if let Some(comment) = text.strip_prefix("/*") {
            text = comment.split_once("*/").map_or("", |(_, rest)| rest);
        } else {
            return text;
        }
    }
}

/// Whether a text starts like a scenario file.
pub fn starts_with_object(text: &str) -> bool {
    skip_blanks(text).starts_with('{')
}

/// The value of a field of the outermost object, if it is a name, whatever the rest of the text is.
pub(super) fn top_level_word<'t>(text: &'t str, field: &str) -> Option<&'t str> {
    let mut scanner = Scanner::new(text);
    while let Some(token) = scanner.next_token() {
        if token.kind == Kind::Value && scanner.levels.len() == 1 && scanner.field(0) == field {
            let word = super::spelling::unquote(token.text).trim();
            let is_name = word.chars().all(|letter| letter.is_ascii_alphanumeric() || "-_ ".contains(letter));
            return Some(word).filter(|word| is_name && (1..=KEY_CHARS_MAX).contains(&word.len()));
        }
    }
    None
}

/// The length in bytes of the quotation or bare word that `text` starts with. A bare word may hold spaces: `500 ms`.
fn word_length(text: &str, first: char) -> usize {
    let closing = closing_quotes(first);
    let mut letters = text.char_indices().skip(1);
    while let Some((at, letter)) = letters.next() {
        if closing.contains(&letter) {
            return at + letter.len_utf8();
        } else if !closing.is_empty() && letter == '\\' {
            letters.next();
        } else if closing.is_empty()
            && (punctuation(letter).is_some() || matches!(letter, '\n' | '\r' | '"' | '/'))
        {
            return text.get(..at).map_or(at, |word| word.trim_end().len());
        }
    }
    text.len()
}

impl<'t> Scanner<'t> {
    pub(super) fn new(text: &'t str) -> Self {
        Scanner { text, levels: Vec::new(), last: None }
    }

    /// A scanner for the value of the field at a path such as `setup.script.0.at_us`.
    pub(super) fn at(path: &str, text: &'t str) -> Self {
        let level =
            |name: &str| name.parse().map_or_else(|_| Level::Field(join_words(name, '_')), Level::Index);
        Scanner { text, levels: path.split('.').map(level).collect(), last: None }
    }

    /// The next token. A bracket belongs to the field that holds its object or array.
    pub(super) fn next_token(&mut self) -> Option<Token<'t>> {
        match self.last.map(|last| (last.kind, last.text)) {
            Some((Kind::Open, _)) if self.levels.len() >= DEPTH_MAX => return None,
            Some((Kind::Open, "{")) => self.levels.push(Level::Field(String::new())),
            Some((Kind::Open, _)) => self.levels.push(Level::Index(0)),
            _ => {}
        }
        let rest = skip_blanks(self.text.get(self.last.map_or(0, |last| last.end())..)?);
        let first = rest.chars().next()?;
        let mut kind = punctuation(first).unwrap_or(Kind::Value);
        let text =
            rest.get(..if kind == Kind::Value { word_length(rest, first) } else { first.len_utf8() })?;
        let starts_entry = self.last.is_some_and(|last| matches!(last.kind, Kind::Open | Kind::Comma));
        match (kind, self.levels.last_mut()) {
            (Kind::Close, _) => drop(self.levels.pop()),
            (Kind::Comma, Some(Level::Index(index))) => *index += 1,
            (Kind::Value, Some(Level::Field(key))) if starts_entry => {
                kind = Kind::Key;
                *key = join_words(super::spelling::unquote(text), '_').chars().take(KEY_CHARS_MAX).collect();
            }
            _ => {}
        }
        self.last = Some(Token { kind, start: self.text.len() - rest.len(), text });
        self.last
    }

    /// The name of the innermost field (0), of the field around it (1), and so on. Empty if there is none.
    pub(super) fn field(&self, outward: usize) -> &str {
        let mut names = self.levels.iter().rev().filter_map(|level| match level {
            Level::Field(name) => Some(name.as_str()),
            Level::Index(_) => None,
        });
        names.nth(outward).unwrap_or_default()
    }

    /// Where the last token is: `setup.script[0].at_us`. For a key, this is the object that holds it.
    pub(super) fn path(&self) -> String {
        let is_key = self.last.is_some_and(|last| last.kind == Kind::Key);
        let mut path = String::new();
        for level in self.levels.iter().take(self.levels.len().saturating_sub(usize::from(is_key))) {
            match level {
                Level::Field(name) if path.is_empty() => path.push_str(name),
                Level::Field(name) => path.extend([".", name]),
                Level::Index(index) => path.push_str(&format!("[{index}]")),
            }
        }
        path
    }
}
