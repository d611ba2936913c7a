//! Commands and operations as people type them, and responses as people read them.

use lamplight_scene::model::Prompt;
use lamplight_scene::{Lang, say, word};

use super::names::{self, assignment};
use crate::describe::abort_text;
use crate::protocol::options::SHARDS_MAX;
use crate::protocol::{Answer, Command, Key, Operation, Read, ShardId, Statement};

const COMMAND_FORMS: &str = "transfer FROM TO AMOUNT, withdraw FROM BACKED_BY AMOUNT, read KEY…, run STATEMENT…, \
    begin, get KEY, put KEY VALUE, delete KEY, commit, rollback";

fn statement_text(statement: &Statement) -> String {
    match statement {
        Statement::Get { key } => format!("get {key}"),
        Statement::Put { key, value } => format!("put {key} {value}"),
        Statement::Delete { key } => format!("delete {key}"),
    }
}

pub(super) fn text(command: &Command) -> String {
    match *command {
        Command::Transfer { from, to, amount } => format!("transfer {from} {to} {amount}"),
        Command::Withdraw { from, backed_by, amount } => format!("withdraw {from} {backed_by} {amount}"),
        Command::Read { ref keys } => {
            keys.iter().fold("read".to_owned(), |text, key| format!("{text} {key}"))
        }
        Command::Run { ref statements } => {
            let statements: Vec<_> = statements.iter().map(statement_text).collect();
            format!("run {}", statements.join(", ")).trim_end().to_owned()
        }
        Command::Begin => "begin".to_owned(),
        Command::Get { key } => statement_text(&Statement::Get { key }),
        Command::Put { key, value } => statement_text(&Statement::Put { key, value }),
        Command::Delete { key } => statement_text(&Statement::Delete { key }),
        Command::Commit => "commit".to_owned(),
        Command::Rollback => "rollback".to_owned(),
    }
}

/// The first word in lower case, and the other words. Commas only separate words.
fn split(text: &str) -> (String, Vec<&str>) {
    let is_separator = |letter: char| letter.is_whitespace() || matches!(letter, ',' | '，');
    let mut words = text.split(is_separator).filter(|word| !word.is_empty());
    (words.next().unwrap_or_default().to_ascii_lowercase(), words.collect())
}

fn parse_key(word: &str, lang: Lang) -> Result<Key, String> {
    word.parse().map_err(|_| {
        say!(
            lang,
            "“{word}” is not a key. Use 1 to 12 ASCII letters, digits or underscores.",
            "“{word}”不是有效的键。请使用 1 到 12 个 ASCII 字母、数字或下划线。"
        )
    })
}

/// Two-phase commit writes an account as `alice@n2`. Here a key's hash decides where it is stored.
fn without_node(account: &str) -> &str {
    account
        .split_once("@n")
        .filter(|(_, number)| number.parse::<u16>().is_ok())
        .map_or(account, |(key, _)| key)
}

fn parse_amount(word: &str, lang: Lang) -> Result<u32, String> {
    word.parse().map_err(|_| {
        say!(
            lang,
            "“{word}” is not an amount. Use a whole number from 0 to {}.",
            "“{word}”不是有效的金额。请使用 0 到 {} 之间的整数。",
            u32::MAX
        )
    })
}

fn parse_value(word: &str, lang: Lang) -> Result<i64, String> {
    word.parse().map_err(|_| {
        say!(
            lang,
            "“{word}” is not a value. Use a 64-bit integer.",
            "“{word}”不是有效的值。请使用 64 位整数。"
        )
    })
}

fn parse_statements(mut words: &[&str], lang: Lang) -> Result<Vec<Statement>, String> {
    let mut statements = Vec::new();
    while let [verb, arguments @ ..] = words {
        let (statement, rest) = match (verb.to_ascii_lowercase().as_str(), arguments) {
            ("get", [key, rest @ ..]) => (Statement::Get { key: parse_key(key, lang)? }, rest),
            ("put", [key, value, rest @ ..]) => {
                (Statement::Put { key: parse_key(key, lang)?, value: parse_value(value, lang)? }, rest)
            }
            ("delete", [key, rest @ ..]) => (Statement::Delete { key: parse_key(key, lang)? }, rest),
            _ => {
                return Err(say!(
                    lang,
                    "A statement is get KEY, put KEY VALUE or delete KEY, as in “run get alice, put bob 5”.",
                    "语句可以是 get KEY、put KEY VALUE 或 delete KEY，例如“run get alice, put bob 5”。"
                ));
            }
        };
        statements.push(statement);
        words = rest;
    }
    Ok(statements)
}

pub(super) fn parse(text: &str, lang: Lang) -> Result<Command, String> {
    let (verb, words) = split(text);
    let (key, amount) = (|word: &str| parse_key(word, lang), |word: &str| parse_amount(word, lang));
    Ok(match (verb.as_str(), words.as_slice()) {
        // The second form is that of two-phase commit.
        ("transfer", [from, to, sum] | [sum, "from", from, "to", to]) => Command::Transfer {
            from: key(without_node(from))?,
            to: key(without_node(to))?,
            amount: amount(sum)?,
        },
        ("withdraw", [from, other, sum]) => {
            Command::Withdraw { from: key(from)?, backed_by: key(other)?, amount: amount(sum)? }
        }
        ("read", keys) => {
            Command::Read { keys: keys.iter().map(|word| key(word)).collect::<Result<_, _>>()? }
        }
        ("run", statements) => Command::Run { statements: parse_statements(statements, lang)? },
        ("begin", []) => Command::Begin,
        ("get", [word]) => Command::Get { key: key(word)? },
        ("put", [word, value]) => Command::Put { key: key(word)?, value: parse_value(value, lang)? },
        ("delete", [word]) => Command::Delete { key: key(word)? },
        ("commit", []) => Command::Commit,
        ("rollback", []) => Command::Rollback,
        _ => {
            return Err(say!(lang, "Type one of: {COMMAND_FORMS}.", "请输入以下命令之一：{COMMAND_FORMS}。"));
        }
    })
}

pub(super) fn prompt(label: &str, example: &str) -> Prompt {
    Prompt { label: label.to_owned(), example: example.to_owned() }
}

pub(super) fn prompts(lang: Lang) -> Vec<Prompt> {
    vec![
        prompt(word!(lang, "Transfer", "转账"), "transfer alice bob 30"),
        prompt(word!(lang, "Read one snapshot", "读取同一快照"), "read alice bob"),
        prompt(
            word!(lang, "Withdraw against two accounts", "凭两个账户的总额取款"),
            "withdraw alice bob 150",
        ),
        prompt(
            word!(lang, "Run statements as one transaction", "在一个事务中执行多条语句"),
            "run get alice, put bob 5",
        ),
        prompt(word!(lang, "Begin a transaction", "开启事务"), "begin"),
        prompt(word!(lang, "Read in the open transaction", "在当前事务中读取"), "get alice"),
        prompt(word!(lang, "Write in the open transaction", "在当前事务中写入"), "put alice 5"),
        prompt(word!(lang, "Delete in the open transaction", "在当前事务中删除"), "delete alice"),
        prompt(word!(lang, "Commit", "提交"), "commit"),
        prompt(word!(lang, "Roll back", "回滚"), "rollback"),
    ]
}

pub(super) fn operation_text(operation: &Operation) -> String {
    match *operation {
        Operation::Move { key, shard } => format!("move {key} {}", names::shard_number(shard)),
        Operation::Rebalance { shards } => format!("rebalance {shards}"),
        Operation::Readmit => "readmit".to_owned(),
    }
}

pub(super) fn parse_operation(text: &str, lang: Lang) -> Result<Operation, String> {
    let number = |word: &str| {
        word.parse::<u8>().ok().filter(|number| (1..=SHARDS_MAX).contains(number)).ok_or_else(|| {
            say!(
                lang,
                "Shards are numbered from 1 to {SHARDS_MAX}, so “{word}” is not valid.",
                "分片的编号为 1 到 {SHARDS_MAX}，因此“{word}”无效。"
            )
        })
    };
    let (verb, words) = split(text);
    match (verb.as_str(), words.as_slice()) {
        ("move", [key, shard]) => {
            Ok(Operation::Move { key: parse_key(key, lang)?, shard: ShardId(number(shard)? - 1) })
        }
        ("rebalance", [shards]) => Ok(Operation::Rebalance { shards: number(shards)? }),
        ("readmit", []) => Ok(Operation::Readmit),
        _ => Err(say!(
            lang,
            "Type “move KEY SHARD” or “rebalance SHARDS” for a gateway, or “readmit” for a replica.",
            "对网关请输入“move KEY SHARD”或“rebalance SHARDS”，对副本请输入“readmit”。"
        )),
    }
}

fn reads_text(reads: &[Read], lang: Lang) -> String {
    names::list(reads.iter().map(|read| assignment(read.key, read.value, lang)), lang)
}

pub(super) fn answer_text(answer: &Answer, lang: Lang) -> String {
    match answer {
        Answer::Begun { start_ts } => say!(lang, "began T{start_ts}", "已开启 T{start_ts}"),
        Answer::Value(read) => assignment(read.key, read.value, lang),
        Answer::Buffered => say!(lang, "buffered", "已缓存"),
        Answer::Committed { commit_ts: None, reads, .. } if !reads.is_empty() => reads_text(reads, lang),
        Answer::Committed { start_ts, reads, .. } if !reads.is_empty() => {
            say!(
                lang,
                "T{start_ts} committed (it read {})",
                "T{start_ts} 已提交（读到 {}）",
                reads_text(reads, lang)
            )
        }
        Answer::Committed { start_ts, .. } => say!(lang, "T{start_ts} committed", "T{start_ts} 已提交"),
        Answer::Declined { reads, .. } => {
            say!(lang, "declined ({})", "已拒绝（{}）", reads_text(reads, lang))
        }
        Answer::Aborted(cause) => say!(lang, "aborted ({})", "已中止（{}）", abort_text(*cause, lang)),
        Answer::NoTransaction => say!(lang, "refused (no open transaction)", "未执行（没有已开启的事务）"),
        Answer::Unknown => say!(lang, "outcome unknown", "结果未知"),
    }
}

/// What a condition compares with `c1.result`: one word, or else the values that were read, as in `70 130`.
pub(super) fn result_text(answer: &Answer) -> String {
    let value = |read: &Read| read.value.map_or_else(|| "no value".to_owned(), |value| value.to_string());
    match answer {
        Answer::Value(read) => value(read),
        Answer::Committed { commit_ts: None, reads, .. } if !reads.is_empty() => {
            Vec::from_iter(reads.iter().map(value)).join(" ")
        }
        Answer::Begun { .. } => "begun".to_owned(),
        Answer::Buffered => "buffered".to_owned(),
        Answer::Committed { .. } => "committed".to_owned(),
        Answer::Declined { .. } => "declined".to_owned(),
        Answer::Aborted(_) => "aborted".to_owned(),
        Answer::NoTransaction => "refused".to_owned(),
        Answer::Unknown => "unknown".to_owned(),
    }
}
