//! The key-value commands that Raft and Multi-Paxos serve, as people type and read them.

use super::Lang;
use super::model::Prompt;
use super::model::{Cell, Row, Table, Tone};
use super::names::{Names, is_for_picture};
use super::playback::Parties;
use super::situation::{Fact, State, Words};
use crate::protocol::NodeId;
use crate::protocol::key_value::{Command, Outcome, Store, TEXT_BYTES_MAX};
use crate::sim::Address;
use crate::sorted::SortedSet;
use crate::{Portray, say, word};

/// A command as a person would type it.
pub fn command_text(command: &Command) -> String {
    match command {
        Command::Get { key } => format!("get {key}"),
        Command::Put { key, value } => format!("put {key} {value}"),
        Command::Delete { key } => format!("delete {key}"),
        Command::CompareAndSet { key, expected, value } => {
            format!("cas {key} {} {value}", expected.as_deref().unwrap_or("-"))
        }
    }
}

/// Reads a command.
///
/// # Errors
/// What is wrong and what would be right.
pub fn parse_command(text: &str, lang: Lang) -> Result<Command, String> {
    let words: Vec<&str> = text.split_whitespace().collect();
    if words.iter().any(|word| word.len() > TEXT_BYTES_MAX) {
        return Err(say!(
            lang,
            "Keys and values are limited to {TEXT_BYTES_MAX} bytes.",
            "键或值最多 {TEXT_BYTES_MAX} 字节。"
        ));
    }
    match words.as_slice() {
        ["get", key] => Ok(Command::Get { key: (*key).into() }),
        ["put" | "set", key, value] => Ok(Command::Put { key: (*key).into(), value: (*value).into() }),
        ["delete" | "del", key] => Ok(Command::Delete { key: (*key).into() }),
        ["cas", key, expected, value] => Ok(Command::CompareAndSet {
            key: (*key).into(),
            expected: (*expected != "-").then(|| (*expected).into()),
            value: (*value).into(),
        }),
        ["get" | "delete" | "del", _, _, ..] | ["put" | "set", _, _, _, ..] | ["cas", _, _, _, _, ..] => {
            Err(has_space(lang))
        }
        _ => Err(word!(
            lang,
            "Enter one of: get a; put a 1; delete a; cas a 1 2 (sets a to 2 if it is 1; - means no value).",
            "请输入：get a；put a 1；delete a；cas a 1 2（若 a 为 1 则设为 2；- 表示不存在）。"
        )
        .to_owned()),
    }
}

/// The error of a known command with too many words.
pub fn has_space(lang: Lang) -> String {
    say!(lang, "A key or a value must be one word, without spaces.", "键或值只能是一个词，不能含空格。")
}

/// Commands to start from.
pub fn prompts(lang: Lang) -> Vec<Prompt> {
    let prompt = |label: &str, example: &str| Prompt { label: label.to_owned(), example: example.to_owned() };
    vec![
        prompt(word!(lang, "write a key", "写入键"), "put a 1"),
        prompt(word!(lang, "read a key", "读取键"), "get a"),
        prompt(word!(lang, "compare and set", "比较并设置"), "cas a 1 2"),
        prompt(word!(lang, "delete a key", "删除键"), "delete a"),
    ]
}

/// An outcome in short.
pub fn outcome_text(outcome: &Outcome, lang: Lang) -> String {
    match outcome {
        Outcome::Value(Some(value)) => value.to_string(),
        Outcome::Value(None) => word!(lang, "no value", "无值").to_owned(),
        Outcome::Applied => word!(lang, "done", "完成").to_owned(),
        Outcome::Swapped(true) => word!(lang, "set", "已设置").to_owned(),
        Outcome::Swapped(false) => word!(lang, "not set: comparison failed", "未设置：比较失败").to_owned(),
        Outcome::Stale => {
            word!(lang, "stale: superseded by a later request", "过期：已被后续请求取代").to_owned()
        }
    }
}

/// The same without its cause, if it has one.
pub fn short_outcome_text(outcome: &Outcome, lang: Lang) -> Option<String> {
    match outcome {
        Outcome::Swapped(false) => Some(say!(lang, "not set", "未设置")),
        Outcome::Stale => Some(say!(lang, "stale", "过期")),
        _ => None,
    }
}

/// Whether the store has done what a command asked for.
pub fn state_of(outcome: &Outcome) -> State {
    if matches!(outcome, Outcome::Swapped(false) | Outcome::Stale) { State::Refused } else { State::Done }
}

/// What a verdict says of a command that has its response.
pub fn served(command: &Command, outcome: &Outcome, lang: Lang) -> Words {
    match outcome {
        Outcome::Value(value) => read(value.as_deref(), lang),
        Outcome::Applied | Outcome::Swapped(true) => {
            Words::new(word!(lang, "done", "完成"), say!(lang, "Your write is committed", "你的写入已提交"))
        }
        Outcome::Swapped(false) => {
            let text = say!(lang, "Your compare-and-set changes nothing", "你的比较并设置没有改变任何内容");
            Words::new(word!(lang, "not set", "未设置"), text).detail(say!(
                lang,
                "the key does not have the expected value",
                "该键的值与预期不符"
            ))
        }
        Outcome::Stale => Words::new(word!(lang, "stale", "已过期"), unanswered(command.is_read(), lang))
            .detail(say!(lang, "a later request has replaced it", "它已被后续请求取代")),
    }
}

/// What a verdict says of a read that returns at most one value.
pub fn read(value: Option<&str>, lang: Lang) -> Words {
    match value {
        Some(value) if is_quotable(value) => {
            Words::new(format!("“{value}”"), say!(lang, "Your read returns “{value}”", "你读到了“{value}”"))
        }
        Some(_) => Words::new(
            word!(lang, "found", "已找到"),
            say!(lang, "Your read returns a value", "你读到了一个值"),
        ),
        None => Words::new(
            word!(lang, "no value", "无值"),
            say!(lang, "Your read finds no value", "你读取的键没有值"),
        ),
    }
}

fn unanswered(is_read: bool, lang: Lang) -> String {
    match is_read {
        true => say!(lang, "Your read gets no answer", "你的读取得不到答复"),
        false => say!(lang, "Your write gets no answer", "你的写入得不到答复"),
    }
}

/// The reader's command waits.
#[derive(PartialEq, Debug)]
pub struct Unanswered {
    /// Whether it is a read.
    pub is_read: bool,
}

impl<P: Portray> Fact<P> for Unanswered {
    fn words(&self, _: bool, names: &dyn Names) -> Words {
        Words::new(word!(names.lang(), "no answer", "无答复"), unanswered(self.is_read, names.lang()))
    }
}

/// A longer value is left to its token.
const QUOTE_CHARS_MAX: usize = 24;

/// Whether a caption can quote a value.
pub fn is_quotable(value: &str) -> bool {
    !is_generated(value) && value.chars().count() <= QUOTE_CHARS_MAX
}

/// A workload's values, such as `c1.1203`, mean nothing to a reader.
pub fn is_generated(value: &str) -> bool {
    let numbers = value.strip_prefix('c').and_then(|rest| rest.split_once('.'));
    numbers.is_some_and(|(client, nonce)| [client, nonce].iter().all(|it| it.parse::<u32>().is_ok()))
}

/// A command as a caption mentions it: `“put a 1”`, or `a write of key a`.
pub fn command_phrase(command: &Command, lang: Lang) -> String {
    paraphrase(command, lang).unwrap_or_else(|| format!("“{}”", command_text(command)))
}

/// A command in the narration. Beside a picture, it has no generated value, like its cell in a log.
pub fn named_command(command: &Command, names: &dyn Names) -> String {
    let is_hidden = |value: &str| is_for_picture(names) && is_generated(value);
    match command {
        Command::Put { key, value } if is_hidden(value) => format!("put {key}"),
        Command::CompareAndSet { key, value, .. } if is_hidden(value) => format!("cas {key}"),
        _ => command_text(command),
    }
}

/// The same for a value.
pub fn named_value<'a>(value: &'a str, names: &dyn Names) -> &'a str {
    if is_for_picture(names) && is_generated(value) {
        word!(names.lang(), "a value", "一个值")
    } else {
        value
    }
}

/// The same for an outcome.
pub fn named_outcome(outcome: &Outcome, names: &dyn Names) -> String {
    match outcome {
        Outcome::Value(Some(value)) => named_value(value, names).to_owned(),
        _ => outcome_text(outcome, names.lang()),
    }
}

/// `None` if the command can be quoted.
fn paraphrase(command: &Command, lang: Lang) -> Option<String> {
    let (key, values) = match command {
        Command::Get { key } | Command::Delete { key } => (key, [None, None]),
        Command::Put { key, value } => (key, [Some(value), None]),
        Command::CompareAndSet { key, expected, value } => (key, [Some(value), expected.as_ref()]),
    };
    match (is_quotable(key), values.into_iter().flatten().all(|value| is_quotable(value))) {
        (true, true) => None,
        (true, false) => Some(say!(lang, "a write of key {key}", "对键 {key} 的写入")),
        (false, _) => Some(say!(lang, "a command", "一条命令")),
    }
}

/// The caption of a request, unless quoting it is enough.
pub fn request_cue(command: &Command, from: &Parties, to: &Parties, lang: Lang) -> Option<String> {
    let (s, command) = (from.s(), paraphrase(command, lang)?);
    Some(say!(lang, "{from} send{s} {command} to {to}.", "{from} 向 {to} 发送{command}。"))
}

/// The caption of a response, unless quoting it is enough.
pub fn response_cue(outcome: &Outcome, from: &Parties, to: &Parties, lang: Lang) -> Option<String> {
    let Outcome::Value(Some(value)) = outcome else { return None };
    Some(value_cue(&[&**value], from, to, lang))
}

/// The caption of a response with the values that were read.
pub fn value_cue(values: &[&str], from: &Parties, to: &Parties, lang: Lang) -> String {
    let s = from.s();
    let values = match values {
        [one] if is_quotable(one) => format!("“{one}”"),
        [_] => say!(lang, "the value", "读到的值"),
        [one, other] if is_quotable(one) && is_quotable(other) => {
            say!(lang, "both “{one}” and “{other}”", "“{one}”和“{other}”两个版本")
        }
        _ => say!(lang, "{} versions", " {} 个版本", values.len()),
    };
    say!(lang, "{from} return{s} {values} to {to}.", "{from} 向 {to} 返回{values}。")
}

/// The stores of all nodes side by side, a column for each key.
pub fn store_table(stores: &[Option<&Store>], lang: Lang) -> Table {
    let keys: SortedSet<&str> =
        stores.iter().flatten().flat_map(|store| store.entries().map(|(key, _)| &**key)).collect();
    let rows = (0..).map(NodeId).zip(stores).map(|(node, store)| Row {
        name: node.to_string(),
        address: Some(Address::Node(node)),
        faint: store.is_none(),
        key: None,
        is_current: false,
        cells: keys
            .iter()
            .map(|key| {
                let value = (*store)?.get(key)?;
                Some(Cell {
                    text: value.to_string(),
                    tone: Tone::Member,
                    settled: true,
                    changed: false,
                    hint: format!("{key} = {value}"),
                })
            })
            .collect(),
    });
    Table {
        chart: None,
        title: word!(lang, "State machine", "状态机").to_owned(),
        note: word!(lang, "what each node has applied", "各节点已应用的内容").to_owned(),
        columns: keys.iter().map(|key| (*key).to_owned()).collect(),
        rows: rows.collect(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_command_is_read_back_as_it_is_written() {
        for text in ["get a", "put a 1", "delete a", "cas a - 1", "cas a 1 2"] {
            assert_eq!(command_text(&parse_command(text, Lang::En).unwrap()), text);
        }
    }

    #[test]
    fn a_caption_quotes_only_what_a_person_would_type() {
        let phrase = |text| command_phrase(&parse_command(text, Lang::En).unwrap(), Lang::En);
        assert_eq!(phrase("put city c.d"), "“put city c.d”");
        assert_eq!(phrase("cas a c2.7 1"), "a write of key a");
    }

    #[test]
    fn what_is_no_command_is_refused_with_what_would_be() {
        for text in ["", "put a", "drop table", "get a b", &format!("get {}", "k".repeat(2_000))] {
            assert!(parse_command(text, Lang::Zh).is_err(), "{text}");
        }
    }
}
