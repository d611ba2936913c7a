//! What commands mean, for the history checker and the model of a gateway.

use std::collections::BTreeMap;

use crate::protocol::{Command, Key, Statement};

/// A key's value, or `None` if the key does not exist.
pub(super) type Value = Option<i64>;
pub(super) type Values = BTreeMap<Key, Value>;

/// The most keys of a transaction, and the most statements of a command.
pub(super) const SIZE_MAX: usize = 16;

/// Whether the command is a step of an open transaction.
pub(super) fn continues(command: &Command) -> bool {
    use Command as C;
    matches!(command, C::Get { .. } | C::Put { .. } | C::Delete { .. } | C::Commit | C::Rollback)
}

/// The command's reads, and the writes that do not depend on them.
pub(super) fn statements(command: &Command) -> Vec<Statement> {
    let get = |key| Statement::Get { key };
    match command {
        Command::Transfer { from, to, .. } => vec![get(*from), get(*to)],
        Command::Withdraw { from, backed_by, .. } => vec![get(*from), get(*backed_by)],
        Command::Read { keys } => keys.iter().copied().map(get).collect(),
        Command::Run { statements } => statements.clone(),
        Command::Get { key } => vec![get(*key)],
        Command::Put { key, value } => vec![Statement::Put { key: *key, value: *value }],
        Command::Delete { key } => vec![Statement::Delete { key: *key }],
        Command::Begin | Command::Commit | Command::Rollback => Vec::new(),
    }
}

/// The balances that a command writes after reading this snapshot, or `None` if it must be declined.
pub(super) fn payment(command: &Command, snapshot: &Values) -> Option<Values> {
    let balance = |key| i128::from(snapshot.get(&key).copied().flatten().unwrap_or(0));
    let fits = |balance: i128| i64::try_from(balance).ok();
    let (funds, balances) = match *command {
        Command::Transfer { from, to, amount } => {
            let mut balances = BTreeMap::from([(from, balance(from) - i128::from(amount))]);
            *balances.entry(to).or_insert(balance(to)) += i128::from(amount);
            (balance(from) - i128::from(amount), balances)
        }
        Command::Withdraw { from, backed_by, amount } => {
            let left = balance(from) - i128::from(amount);
            (if backed_by == from { left } else { left + balance(backed_by) }, BTreeMap::from([(from, left)]))
        }
        _ => (0, BTreeMap::new()),
    };
    fits(funds).filter(|funds| *funds >= 0)?;
    balances.into_iter().map(|(key, balance)| Some((key, Some(fits(balance)?)))).collect()
}
