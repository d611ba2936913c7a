//! Commands and operations as people type them.

use lamplight_scene::model::Prompt;
use lamplight_scene::scenario::spelling::with_milliseconds;
use lamplight_scene::{Lang, word};

use crate::protocol::{Cache, Command, Key, Operation, Role};

pub(super) fn prompt(label: &str, example: &str) -> Prompt {
    Prompt { label: label.to_owned(), example: example.to_owned() }
}

pub(super) fn command_text(command: Command) -> String {
    match command {
        Command::Read(key) => format!("read {key}"),
        Command::Write { key, value } => format!("write {key} {value}"),
    }
}

pub(super) fn parse_command(text: &str) -> Option<Command> {
    let parse_key = |word: &str| word.strip_prefix('k').unwrap_or(word).parse().ok().map(Key);
    match text.to_ascii_lowercase().split_whitespace().collect::<Vec<_>>().as_slice() {
        ["read", key] => parse_key(key).map(Command::Read),
        ["write", key, value] => Some(Command::Write { key: parse_key(key)?, value: value.parse().ok()? }),
        _ => None,
    }
}

pub(super) fn operation_text(operation: Operation) -> String {
    let (verb, number) = match operation {
        Operation::Rate(rate) => ("rate", rate),
        Operation::Writes(percent) => ("writes", percent),
        Operation::Ttl(ms) => ("ttl", ms),
        Operation::Slow(percent) => ("slow", percent),
        Operation::Warm => return "warm".to_owned(),
        Operation::Stop => return "stop".to_owned(),
        Operation::Start => return "start".to_owned(),
    };
    format!("{verb} {number}")
}

pub(super) fn parse_operation(text: &str) -> Option<Operation> {
    let text = with_milliseconds(text, "ttl").to_ascii_lowercase();
    let operation = match text.split_whitespace().collect::<Vec<_>>().as_slice() {
        ["rate", rate] => Operation::Rate(rate.parse().ok()?),
        ["writes", percent] => Operation::Writes(percent.parse().ok()?),
        ["ttl", ms] => Operation::Ttl(ms.parse().ok()?),
        ["slow", percent] => Operation::Slow(percent.parse().ok()?),
        ["warm"] => Operation::Warm,
        ["stop"] => Operation::Stop,
        ["start"] => Operation::Start,
        _ => return None,
    };
    operation.is_valid().then_some(operation)
}

pub(super) fn operations(node: &Cache, lang: Lang) -> Vec<Prompt> {
    let ttl = prompt(word!(lang, "Set the TTL of its fills, ms", "设置它回填时的 TTL（ms）"), "ttl 2000");
    match &node.role {
        Role::App(_) => vec![
            prompt(word!(lang, "Set requests per second", "设置每秒请求数"), "rate 20"),
            prompt(word!(lang, "Set the share of writes, %", "设置写入比例（%）"), "writes 10"),
            ttl,
        ],
        Role::Server(server) if server.is_stopped => {
            vec![prompt(word!(lang, "Start the process", "启动进程"), "start"), ttl]
        }
        Role::Server(_) => vec![
            prompt(word!(lang, "Warm from the database", "从数据库预热"), "warm"),
            ttl,
            prompt(word!(lang, "Stop the process", "停止进程"), "stop"),
        ],
        Role::Database(_) => {
            vec![prompt(word!(lang, "Set the service time, %", "设置服务时间（%）"), "slow 300")]
        }
    }
}
