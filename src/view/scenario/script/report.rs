//! The result of running a script.

use serde::Serialize;

use crate::lang::Lang;
use crate::say;

/// The result of one `expect` line.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Expectation {
    /// The line number, from 1.
    pub line: u32,
    /// What follows `expect`.
    pub text: String,
    /// Whether the expectation was met.
    pub holds: bool,
    /// The step at which it was decided.
    pub step: u32,
    /// The time at which it was decided, in µs.
    #[serde(skip)]
    pub time_us: u64,
    /// The result as a sentence. After a failure, it says what was found instead.
    pub message: String,
}

/// A mistake in a script, or a line that could not be executed.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, thiserror::Error)]
#[error("{text}")]
#[non_exhaustive]
pub struct ScriptError {
    /// The line number, from 1.
    pub line: u32,
    /// The column in characters, from 1.
    pub column: u32,
    /// What is wrong.
    pub message: String,
    /// What to write instead.
    pub suggestion: Option<String>,
    /// The position, the message and the suggestion together.
    pub text: String,
}

impl ScriptError {
    pub(super) fn new(line: u32, column: u32, message: String, suggestion: String, lang: Lang) -> Box<Self> {
        let mut text = say!(
            lang,
            "Line {line}, column {column}: {message} {suggestion}",
            "第 {line} 行，第 {column} 列：{message}{suggestion}"
        );
        text.truncate(text.trim_end().len());
        let suggestion = Some(suggestion).filter(|suggestion| !suggestion.is_empty());
        Box::new(ScriptError { line, column, message, suggestion, text })
    }

    /// The same error with a further suggestion.
    pub(super) fn with_remedy(self: Box<Self>, remedy: Option<&str>, lang: Lang) -> Box<Self> {
        let Some(remedy) = remedy else { return self };
        let suggestion = say!(lang, "{} {remedy}", "{}{remedy}", self.suggestion.unwrap_or_default());
        ScriptError::new(self.line, self.column, self.message, suggestion.trim_start().to_owned(), lang)
    }
}

pub(super) type Parsed<T> = Result<T, Box<ScriptError>>;
