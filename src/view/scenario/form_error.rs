//! Errors in the form of a scenario file: which field, what is wrong, and an example.

use std::fmt;

use super::normalize::has_word;
use super::scanner::{Kind, Scanner};
use super::slips;
use crate::lang::Lang;
use crate::{say, word};

/// A mistake in the syntax or the shape of a scenario file.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FormError {
    /// The field, such as `setup.script[0].at_us`. Empty if no single field is the cause.
    pub path: String,
    pub cause: FormCause,
    /// The line in the user's text, from 1.
    pub line: Option<usize>,
    /// The column in that line. Rewriting a text keeps its lines, but not its columns.
    pub column: Option<usize>,
}

/// What is wrong with the form.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum FormCause {
    /// The text is not JSON, in `serde_json`'s words.
    Syntax(String),
    /// A value does not fit its type, in serde's words. Serde has no structured errors.
    Data(String),
    /// Serde accepts a form that the schema does not. Both values are JSON.
    WrittenAs {
        given: String,
        read: String,
    },
    PresetAndSetup,
    SameStep,
    FormatZero,
    /// A scripted action names a node although it counts nodes from the leader.
    NameFromLeader,
}

/// How many characters of a wrong value are shown.
const SHOWN_CHARS: usize = 60;

/// Examples of values, by the ends of the paths that they suit. The first match counts.
const EXAMPLES: &[(&str, &str)] = &[
    (".format", "1"),
    (".protocol", r#""raft""#),
    (".setup", r#"{"nodes": 3}"#),
    (".script", r#"[{"at_us": "500ms", "act": "heal"}]"#),
    (".script[]", r#"{"at_us": "500ms", "act": "heal"}"#),
    (".interventions", r#"[{"step": 20, "act": "heal"}]"#),
    (".interventions[]", r#"{"step": 20, "act": "heal"}"#),
    (".act", r#"{"crash": {"node": "n1"}}"#),
    (".act.crash .act.restart .act.pause .act.resume .act.corrupt_tail .act.lose_disk", r#"{"node": "n1"}"#),
    (".act.partition", r#"{"groups": [["n1", "n2"]]}"#),
    (".act.cut", r#"{"from": "n1", "to": "n2", "both_ways": true}"#),
    (".groups", r#"[["n1", "n2"]]"#),
    (".groups[] .voters .proposers .acceptors .learners .spares", NODE_LIST),
    (".setup.client", r#"{"timeout_us": "400ms"}"#),
    (".setup.network", r#"{"latency_us_min": "3ms"}"#),
    (".setup.disk", r#"{"sync_us_max": "2ms"}"#),
    (".setup.workload", r#"{"keys": 4}"#),
    (".client", r#""c1""#),
    (".transfer.from .transfer.to .at", r#"{"site": "n2", "key": "alice"}"#),
    (
        ".node .site .from .to .groups[][] .voters[] .proposers[] .acceptors[] .learners[] .spares[]",
        r#""n1""#,
    ),
    (".initial_data", r#"[{"key": "a", "value": "1"}]"#),
    (".initial_data[]", r#"{"key": "a", "value": "1"}"#),
    (".key_tokens", r#"[{"key": "a", "token": 3}]"#),
    (".key_tokens[]", r#"{"key": "a", "token": 3}"#),
    (".balances", r#"[{"at": {"site": "n2", "key": "alice"}, "balance": 100}]"#),
    (".balances[]", r#"{"at": {"site": "n2", "key": "alice"}, "balance": 100}"#),
    (".alerts", r#"[{"alert": "Down", "expr": "up == 0"}]"#),
    (".alerts[]", r#"{"alert": "Down", "expr": "up == 0"}"#),
    (".resources", r#"{"opening_balance": 100}"#),
    (".racks .server_names", r#"["a", "b"]"#),
    (".weights .tokens", "[1, 2]"),
    (".initial_logs[]", "[1, 1]"),
    (".both_ways", "true"),
    (".key", r#""a""#),
    (".step .event .amount", "20"),
];

/// The path of the field that serde's error about the canonical JSON `text` concerns.
fn locate(text: &str, error: &serde_json::Error) -> String {
    let message = error.to_string();
    let lines_before = text.split_inclusive('\n').take(error.line().saturating_sub(1));
    let found = mismatch(&message).map(|(found, _)| found);
    // Serde stops before a bracket that it does not expect, and after any other token.
    let offset = lines_before.map(str::len).sum::<usize>() + error.column();
    let offset = offset + usize::from(matches!(found, Some("[…]" | "{…}")));
    // Commands and operations are parsed after their action has ended, so the value is looked for inside it.
    let unknown = message.starts_with("unknown ").then(|| message.split('`').nth(1)).flatten();
    let wanted = found.or(unknown).map(|value| value.trim_matches('"'));
    let mut inner = String::new();
    let mut scanner = Scanner::new(text);
    while let Some(token) = scanner.next_token() {
        let is_word = matches!(token.kind, Kind::Key | Kind::Value);
        if token.end() >= offset {
            let outer = scanner.path();
            return if !is_word && inner.starts_with(&outer) { inner } else { outer };
        }
        if is_word && Some(token.text.trim_matches('"')) == wanted {
            let path = scanner.path();
            if path.contains(".command.command") || path.contains(".operation.operation") {
                inner = path;
            }
        }
    }
    String::new()
}

/// The value and the expected type in a message such as ``invalid type: integer `3`, expected a string``.
fn mismatch(message: &str) -> Option<(&str, &str)> {
    let rest = message.strip_prefix("invalid type: ").or_else(|| message.strip_prefix("invalid value: "))?;
    let (found, expected) = rest.rsplit_once(", expected ")?;
    let found = match found {
        "sequence" => "[…]",
        "map" => "{…}",
        "unit value" => "null",
        _ => found.strip_prefix("string ").or_else(|| found.split('`').nth(1)).unwrap_or(found),
    };
    Some((found, expected))
}

impl FormError {
    /// An error without a position.
    pub fn new(path: impl Into<String>, cause: FormCause) -> Self {
        FormError { path: path.into(), cause, line: None, column: None }
    }

    /// Serde's error about the canonical JSON `text`.
    pub(super) fn in_text(text: &str, error: &serde_json::Error) -> Self {
        let (line, column) = (error.line(), error.column());
        let full = error.to_string();
        let message =
            full.strip_suffix(&format!(" at line {line} column {column}")).unwrap_or(&full).to_owned();
        let is_json = error.is_data() || serde_json::from_str::<serde::de::IgnoredAny>(text).is_ok();
        let unplaced = match is_json {
            true => FormError::new(locate(text, error), FormCause::Data(message)),
            false => FormError::new("", FormCause::Syntax(message)),
        };
        FormError { line: Some(line).filter(|line| *line > 0), column: Some(column), ..unplaced }
    }

    /// The same error with a path that starts inside `setup`, for a user who never saw a file.
    pub fn within_setup(self) -> Self {
        FormError::new(self.path.trim_start_matches("setup."), self.cause)
    }

    /// The names that would be valid, if the error is an unknown choice: `` `a` or `b` ``.
    pub fn known_choices(&self) -> Option<&str> {
        let FormCause::Data(message) = &self.cause else { return None };
        let (_, known) = message.strip_prefix("unknown variant")?.rsplit_once(", expected ")?;
        Some(known.trim_start_matches("one of "))
    }

    /// The error as a sentence for the user, without a full stop.
    pub fn text(&self, lang: Lang) -> String {
        let path = &self.path;
        let mut text = self.cause.text(path, lang);
        if !path.is_empty() {
            text = say!(lang, "{path}: {text}", "{path}：{text}");
        }
        match (self.line, self.column) {
            (Some(line), Some(column)) => {
                say!(lang, "{text} (line {line}, column {column})", "{text}（第 {line} 行，第 {column} 列）")
            }
            (Some(line), None) => say!(lang, "{text} (line {line})", "{text}（第 {line} 行）"),
            (None, _) => text,
        }
    }
}

impl fmt::Display for FormError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text(Lang::En))
    }
}

impl std::error::Error for FormError {}

impl FormCause {
    pub(super) fn text(&self, path: &str, lang: Lang) -> String {
        match self {
            FormCause::Syntax(message) if message.starts_with("EOF") => say!(
                lang,
                "the JSON ends too early: a closing bracket or quotation mark is missing",
                "JSON 不完整：缺少右括号或引号"
            ),
            FormCause::Syntax(message) => {
                say!(lang, "invalid JSON: {message}", "JSON 语法有误，请检查逗号、引号和括号")
            }
            FormCause::Data(message) => reword(path, message, lang),
            FormCause::WrittenAs { given, read } => {
                say!(lang, "write {given} as {read}", "请将 {given} 写成 {read}")
            }
            FormCause::PresetAndSetup => {
                say!(lang, "give either `preset` or `setup`, not both", "`preset` 和 `setup` 只能给出一个")
            }
            FormCause::SameStep => say!(
                lang,
                "two interventions are at the same step; give each its own `step`",
                "两个干预位于同一步，请为每个干预指定不同的 `step`"
            ),
            FormCause::FormatZero => {
                say!(lang, "format 0 is not valid; write \"format\": 1", "格式 0 无效，请写 \"format\": 1")
            }
            FormCause::NameFromLeader => say!(
                lang,
                "with `from_leader`, write nodes as numbers counted from the leader, such as 0 for the leader itself",
                "使用 `from_leader` 时，节点要写成从领导者起数的编号，例如 0 表示领导者本身"
            ),
        }
    }
}

/// All that `serde_json` says about an enum in the wrong shape.
const NO_ENUM: &str = "expected value";

/// Serde's message about the field at `path`, in the user's terms.
fn reword(path: &str, message: &str, lang: Lang) -> String {
    let mut quoted = message.split('`').skip(1).step_by(2);
    let name = quoted.next().unwrap_or_default();
    if let Some((found, expected)) = mismatch(message) {
        return wrong_value(path, found, expected, lang);
    }
    if message.starts_with("unknown ") {
        // A link has no upper bound, and its lower bound is not what the author wants.
        let is_link = message.contains("`jitter_us_mean`");
        let jitter = (is_link && name == "latency_us_max").then_some("jitter_us_mean");
        let meant = jitter.or_else(|| slips::nearest(name, quoted));
        let known = message.split_once(", expected ").map_or("", |(_, known)| known);
        let known = known.trim_start_matches("one of ").replace(" or ", ", ");
        let unknown = match message.starts_with("unknown field") {
            true => say!(lang, "unknown field `{name}`", "未知字段 `{name}`"),
            false => say!(lang, "unknown choice `{name}`", "未知选项 `{name}`"),
        };
        return match meant {
            Some(meant) => {
                say!(lang, "{unknown}: did you mean `{meant}`?", "{unknown}：是否想写 `{meant}`？")
            }
            None if known.is_empty() => unknown,
            None => say!(lang, "{unknown}, expected one of {known}", "{unknown}，应为以下之一：{known}"),
        };
    }
    if message.starts_with("missing field") {
        let missing = say!(lang, "missing field `{name}`", "缺少字段 `{name}`");
        return match example(&format!("{path}.{name}")) {
            Some(example) => say!(
                lang,
                "{missing}, such as \"{name}\": {example}",
                "{missing}，例如 \"{name}\": {example}"
            ),
            None => missing,
        };
    }
    match message {
        _ if message.starts_with("duplicate field") => {
            say!(lang, "the field `{name}` appears twice; keep one", "字段 `{name}` 出现了两次，请只保留一个")
        }
        NO_ENUM => wrong_value(path, "", "enum", lang),
        _ if message.starts_with("invalid length") => wrong_value(path, "[…]", "struct", lang),
        _ => message.to_owned(),
    }
}

/// What the field at `path` takes. `expected` is serde's name for its type, and `found` may be empty.
fn wrong_value(path: &str, found: &str, expected: &str, lang: Lang) -> String {
    let is_integer = matches!(expected, "u8" | "u16" | "u32" | "u64" | "usize" | "i32" | "i64");
    let example = example(&format!(".{path}"));
    let (kind, fallback) = match (expected, example) {
        (_, Some(DURATION)) => {
            (word!(lang, "a number of microseconds or a duration", "微秒数或带单位的时长"), DURATION)
        }
        (_, Some(r#""n1""#)) => (word!(lang, "a node", "节点"), ""),
        (_, Some(r#""c1""#)) => (word!(lang, "a client", "客户端"), ""),
        _ if is_integer => (word!(lang, "an integer", "整数"), "3"),
        ("a boolean", _) => (word!(lang, "a boolean", "布尔值"), "true"),
        ("a sequence", Some(NODE_LIST)) => (word!(lang, "a list of nodes", "节点列表"), ""),
        ("a sequence", _) => (word!(lang, "a list", "列表"), ""),
        ("enum" | "string or map" | "map with a single key", _) => {
            (word!(lang, "one choice", "一个选项"), "")
        }
        _ if expected.contains("string") || expected.contains("text") => {
            (word!(lang, "a string", "字符串"), r#""a""#)
        }
        _ => (word!(lang, "an object", "对象"), ""),
    };
    if found == "unit variant" {
        let example = r#"{"crash": {"node": "n1"}}"#;
        return say!(
            lang,
            "the action needs its fields, such as {example}",
            "该操作缺少字段，例如 {example}"
        );
    }
    // The JSON type of a list, an object or a choice does not tell which values the field accepts.
    let wanted = match example.unwrap_or(fallback) {
        "" => say!(lang, "expected {kind}", "应为{kind}"),
        example => say!(lang, "expected {kind}, such as {example}", "应为{kind}，例如 {example}"),
    };
    let shown: String = found.chars().take(SHOWN_CHARS).collect();
    let magnitude = found.trim_start_matches('-');
    let is_whole = magnitude.starts_with(|letter: char| letter.is_ascii_digit())
        && (magnitude.contains('e') && !magnitude.contains("e-") || !magnitude.contains(['.', 'e']));
    match found {
        "" => wanted,
        _ if is_integer && is_whole && magnitude != found => {
            say!(lang, "{shown} is too small; {wanted}", "{shown} 太小；{wanted}")
        }
        _ if is_integer && is_whole => say!(lang, "{shown} is too large; {wanted}", "{shown} 太大；{wanted}"),
        _ => say!(lang, "found {shown}; {wanted}", "不能是 {shown}；{wanted}"),
    }
}

const NODE_LIST: &str = r#"["n1", "n2"]"#;
const DURATION: &str = r#""500ms""#;

/// An example for the field at `path`, which has a full stop before every name.
fn example(path: &str) -> Option<&'static str> {
    if path.rsplit('.').next().is_some_and(|field| has_word(field, "us")) {
        return Some(DURATION);
    }
    let path: String = path.chars().filter(|letter| !letter.is_ascii_digit()).collect();
    EXAMPLES
        .iter()
        .find(|(ends, _)| ends.split(' ').any(|end| path.ends_with(end)))
        .map(|(_, example)| *example)
}
