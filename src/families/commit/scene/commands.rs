//! Transactions as people type and read them.

use std::sync::Arc;

use lamplight_protocol::NodeId;
use lamplight_scene::Lang;
use lamplight_scene::model::Prompt;
use lamplight_scene::names::{Names, is_for_picture};
use lamplight_scene::{say, word};

use super::beats::transaction_text;
use crate::protocol::{Answer, Command, Operation, Place, Reading, TransactionId};
use crate::scenario::ACCOUNTS;

/// Reads a command.
pub(super) fn parse(text: &str, lang: Lang) -> Result<Command, String> {
    read(text).ok_or_else(|| {
        word!(
            lang,
            "Enter a transfer (transfer 30 from alice@n2 to bob@n3) or operations separated by semicolons (read alice@n2; write bob@n3 5; add carol@n4 -10). The coordinator, n1, has no accounts.",
            "请输入转账命令（transfer 30 from alice@n2 to bob@n3），或以分号分隔的操作（read alice@n2; write bob@n3 5; add carol@n4 -10）。协调者 n1 上没有账户。"
        )
        .to_owned()
    })
}

fn read(text: &str) -> Option<Command> {
    let words: Vec<&str> = text.split_whitespace().collect();
    // The second form is that of `transactions`.
    if let ["transfer", amount, "from", from, "to", to] | ["transfer", from, to, amount] = words.as_slice() {
        return Some(Command::Transfer {
            from: account(from)?,
            to: account(to)?,
            amount: amount.parse().ok()?,
        });
    }
    let parts = text.split(';').map(str::trim).filter(|part| !part.is_empty());
    let operations: Vec<Operation> = parts.map(operation).collect::<Option<_>>()?;
    (!operations.is_empty()).then_some(Command::Transaction { operations })
}

fn operation(text: &str) -> Option<Operation> {
    let words: Vec<&str> = text.split_whitespace().collect();
    match words.as_slice() {
        ["read", at] => Some(Operation::Read { at: place(at)? }),
        ["write", at, value] => Some(Operation::Write { at: place(at)?, value: value.parse().ok()? }),
        ["add", at, amount] => Some(Operation::Add { at: place(at)?, amount: amount.parse().ok()? }),
        _ => None,
    }
}

/// An account of a transfer. Those of the built-in scenarios need no node.
fn account(text: &str) -> Option<Place> {
    let known = ACCOUNTS.into_iter().find(|(key, _)| *key == text);
    known.map(|(key, site)| Place::new(NodeId(site), key)).or_else(|| place(text))
}

/// `alice@n2`: people count nodes from 1.
fn place(text: &str) -> Option<Place> {
    let (key, site) = text.rsplit_once("@n")?;
    let number: u16 = site.parse().ok()?;
    (!key.is_empty()).then_some(Place::new(NodeId(number.checked_sub(1)?), key))
}

/// Commands to start from.
pub(super) fn prompts(lang: Lang) -> Vec<Prompt> {
    let prompt = |label: &str, example: &str| Prompt { label: label.to_owned(), example: example.to_owned() };
    vec![
        prompt(
            word!(lang, "transfer between two nodes", "跨节点转账"),
            "transfer 30 from alice@n2 to bob@n3",
        ),
        prompt(word!(lang, "overdraw an account", "透支账户"), "transfer 1000 from alice@n2 to bob@n3"),
        prompt(word!(lang, "read-only transaction", "只读事务"), "read alice@n2; read bob@n3"),
        prompt(word!(lang, "update a single node", "只更新一个节点"), "add alice@n2 5"),
        prompt(word!(lang, "write on two nodes", "在两个节点上写入"), "write alice@n2 7; write bob@n3 9"),
    ]
}

/// An answer in short.
pub(super) fn answer_text(answer: &Answer, names: &dyn Names) -> String {
    let lang = names.lang();
    match answer {
        Answer::Committed { transaction, readings } if readings.is_empty() => {
            let transaction = transaction_text(*transaction, names);
            say!(lang, "{transaction} committed, without any result", "{transaction} 已提交，但没有任何结果")
        }
        Answer::Committed { transaction, readings } => {
            let (transaction, list) = (transaction_text(*transaction, names), readings_text(readings, names));
            say!(lang, "{transaction} committed: {list}", "{transaction} 已提交：{list}")
        }
        Answer::Aborted { transaction, why } => {
            let transaction = transaction_text(*transaction, names);
            let why = super::causes::abort_text(*why, names);
            say!(lang, "{transaction} aborted: {why}", "{transaction} 已中止：{why}")
        }
        Answer::Refused { why } => {
            let why = super::causes::refusal_text(*why, names);
            say!(lang, "rejected: {why}", "被拒绝：{why}")
        }
        Answer::Redirected { to } => {
            let to = names.of(*to);
            say!(lang, "redirected to {to}", "请改发给 {to}")
        }
        Answer::NotReady => word!(lang, "not ready; try again", "尚未就绪；请重试").to_owned(),
    }
}

pub(super) fn outcome_text(answer: &Answer, names: &dyn Names) -> Option<String> {
    let lang = names.lang();
    let name = |transaction: &TransactionId| transaction_text(*transaction, names);
    match answer {
        Answer::Committed { transaction, .. } => {
            Some(say!(lang, "{} committed", "{} 已提交", name(transaction)))
        }
        Answer::Aborted { transaction, .. } => Some(say!(lang, "{} aborted", "{} 已中止", name(transaction))),
        Answer::Refused { .. } => Some(say!(lang, "rejected", "被拒绝")),
        Answer::Redirected { .. } | Answer::NotReady => None,
    }
}

/// The values of a committed transaction that only read, as in `70 130`.
pub(super) fn values_read(answer: &Answer) -> Option<String> {
    let Answer::Committed { transaction, readings } = answer else { return None };
    let is_read_only = !readings.is_empty() && readings.iter().all(|it| it.written_by != Some(*transaction));
    is_read_only.then(|| Vec::from_iter(readings.iter().map(|it| it.value.to_string())).join(" "))
}

pub(super) fn readings_text(readings: &Arc<[Reading]>, names: &dyn Names) -> String {
    let text = |Reading { at, value, .. }: &Reading| match is_for_picture(names) {
        true => format!("{} {value}", at.key),
        false => format!("{at} {value}"),
    };
    lamplight_scene::telling::listed(&Vec::from_iter(readings.iter().map(text)), names.lang())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_shown_can_be_typed() {
        let examples = [
            "transfer 30 from alice@n2 to bob@n3",
            "read alice@n2; write bob@n3 5; add carol@n4 -10",
            "add a@b@n2 1",
        ];
        for example in examples {
            assert_eq!(read(example).map(|command| command.to_string()).as_deref(), Some(example));
        }
        for prompt in prompts(Lang::En) {
            assert!(read(&prompt.example).is_some(), "{}", prompt.example);
        }
    }

    #[test]
    fn a_transfer_can_be_typed_as_in_transactions() {
        let meant = read("transfer 30 from alice@n2 to bob@n3");
        for text in ["transfer alice@n2 bob@n3 30", "transfer alice bob 30", "transfer 30 from alice to bob"]
        {
            assert!(meant.is_some() && read(text) == meant, "{text}");
        }
        assert_eq!(read("transfer alice zoe 30"), None);
    }

    #[test]
    fn what_makes_no_sense_is_refused_with_an_example() {
        for wrong in
            ["", ";", "transfer 30 alice bob", "read alice", "read @n2", "read alice@n0", "add alice@n2"]
        {
            assert!(parse(wrong, Lang::En).is_err_and(|error| error.contains("transfer 30 from")), "{wrong}");
        }
    }
}
