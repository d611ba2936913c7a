//! Parses one value of EDN or JSON.

use clojure_reader::error::Code;

use crate::error::Problem;
use crate::options::EVENT_BYTES_MAX;
use crate::value::Value;

/// How much text an error quotes on each side of its position.
const EXCERPT_BYTES: usize = 20;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Notation {
    Edn,
    Json,
}

impl Notation {
    /// The first value of `text`, and what follows it.
    pub(super) fn parse(self, text: &str) -> Result<(Value, &str), Problem> {
        let head = text.get(..text.floor_char_boundary(EVENT_BYTES_MAX)).unwrap_or(text);
        let parsed = match self {
            Notation::Edn => edn(head),
            Notation::Json => json(head),
        };
        match parsed {
            Ok((value, length)) => Ok((value, text.get(length..).unwrap_or_default())),
            Err(Problem::Unclosed) if head.len() < text.len() => Err(Problem::EventTooLarge),
            Err(problem) => Err(problem),
        }
    }
}

fn edn(text: &str) -> Result<(Value, usize), Problem> {
    let (edn, rest) = clojure_reader::edn::read(text).map_err(|error| match error.code {
        Code::UnexpectedEOF | Code::UnmatchedDelimiter(_) => Problem::Unclosed,
        _ => Problem::Syntax { notation: "EDN", near: excerpt(text, error.ptr.unwrap_or(0)) },
    })?;
    Ok((Value::from_edn(&edn, 0).ok_or(Problem::EventTooLarge)?, text.len() - rest.len()))
}

fn json(text: &str) -> Result<(Value, usize), Problem> {
    let mut values = serde_json::Deserializer::from_str(text).into_iter();
    match values.next().ok_or(Problem::Unclosed)? {
        Ok(value) => Ok((value, values.byte_offset())),
        Err(error) if error.is_eof() => Err(Problem::Unclosed),
        Err(error) if error.is_data() => Err(Problem::InexactNumber),
        Err(error) => {
            let before: usize =
                text.split_inclusive('\n').take(error.line().saturating_sub(1)).map(str::len).sum();
            Err(Problem::Syntax { notation: "JSON", near: excerpt(text, before + error.column()) })
        }
    }
}

fn excerpt(text: &str, at: usize) -> String {
    let [from, to] =
        [at.saturating_sub(EXCERPT_BYTES), at + EXCERPT_BYTES].map(|at| text.floor_char_boundary(at));
    Vec::from_iter(text.get(from..to).unwrap_or_default().split_whitespace()).join(" ")
}
