//! What a transaction has read and will write, and the meaning of commands in those terms.

use lamplight_protocol::sorted::{SortedMap, SortedSet};

use crate::protocol::command::KEYS_MAX;
use crate::protocol::{Command, Key, Mutation, Read, Statement};

/// Writes stay here until the commit, so no other transaction can see or be blocked by them (optimistic transactions).
#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct Buffer {
    /// The values that were read from the snapshot.
    pub snapshot: SortedMap<Key, Option<i64>>,
    pub mutations: SortedMap<Key, Mutation>,
}

/// The result of a whole transaction's logic.
pub(super) struct Evaluation {
    pub reads: Vec<Read>,
    pub is_declined: bool,
}

impl Buffer {
    /// The transaction's own write, or else its snapshot's value. `None` if the key has to be fetched.
    pub(super) fn read(&self, key: Key) -> Option<Read> {
        let value = match self.mutations.get(&key) {
            Some(Mutation::Put(value)) => Some(*value),
            Some(Mutation::Delete) => None,
            _ => *self.snapshot.get(&key)?,
        };
        Some(Read { key, value })
    }

    pub(super) fn write(&mut self, key: Key, value: Option<i64>) {
        self.mutations.insert(key, value.map_or(Mutation::Delete, Mutation::Put));
    }

    /// Whether the transaction stays within its limits with this command.
    pub(super) fn has_room_for(&self, command: &Command) -> bool {
        match command {
            Command::Read { keys } => keys.len() <= KEYS_MAX,
            Command::Run { statements } => statements.len() <= KEYS_MAX,
            Command::Get { key } | Command::Put { key, .. } | Command::Delete { key } => {
                let keys = self.snapshot.keys().chain(self.mutations.keys()).chain([key]);
                keys.collect::<SortedSet<_>>().len() <= KEYS_MAX
            }
            _ => true,
        }
    }

    /// The keys that the command reads before it writes them, and that have not been fetched.
    pub(super) fn missing(&self, command: &Command) -> SortedSet<Key> {
        let (mut written, mut missing) = (SortedSet::default(), SortedSet::default());
        for statement in statements(command) {
            match statement {
                Statement::Get { key } if written.contains(&key) || self.read(key).is_some() => false,
                Statement::Get { key } => missing.insert(key),
                write => written.insert(write.key()),
            };
        }
        missing
    }

    /// Executes a whole transaction, once its missing keys have been fetched.
    pub(super) fn evaluate(&mut self, command: &Command) -> Evaluation {
        let mut reads = Vec::new();
        for statement in statements(command) {
            match statement {
                Statement::Get { key } => reads.extend(self.read(key)),
                Statement::Put { key, value } => self.write(key, Some(value)),
                Statement::Delete { key } => self.write(key, None),
            }
        }
        let is_declined = self.pay(command).is_none();
        Evaluation { reads, is_declined }
    }

    /// Writes the new balances, or returns `None` and writes nothing.
    fn pay(&mut self, command: &Command) -> Option<()> {
        let balance = |key| self.read(key).and_then(|read| read.value).unwrap_or(0);
        match *command {
            Command::Transfer { from, to, amount } => {
                let debited = balance(from).checked_sub(amount.into()).filter(|left| *left >= 0)?;
                let credited = if to == from { debited } else { balance(to) }.checked_add(amount.into())?;
                self.write(from, Some(debited));
                self.write(to, Some(credited));
            }
            Command::Withdraw { from, backed_by, amount } => {
                let debited = balance(from).checked_sub(amount.into())?;
                let cover = if backed_by == from { 0 } else { balance(backed_by) };
                debited.checked_add(cover).filter(|left| *left >= 0)?;
                self.write(from, Some(debited));
            }
            _ => {}
        }
        Some(())
    }

    /// Adds a lock for each key that was only read, and returns their number.
    /// If all locks are taken without a conflict, the reads are still current at the commit timestamp.
    pub(super) fn lock_reads(&mut self) -> usize {
        let written = self.mutations.len();
        for key in self.snapshot.keys() {
            self.mutations.entry(*key).or_insert(Mutation::Lock);
        }
        self.mutations.len() - written
    }
}

/// The command's reads, and those writes that do not depend on them.
fn statements(command: &Command) -> Vec<Statement> {
    let gets = |keys: &[Key]| keys.iter().map(|key| Statement::Get { key: *key }).collect();
    match *command {
        Command::Transfer { from, to: other, .. } | Command::Withdraw { from, backed_by: other, .. } => {
            gets(&[from, other])
        }
        Command::Read { ref keys } => gets(keys),
        Command::Get { key } => gets(&[key]),
        Command::Run { ref statements } => statements.clone(),
        _ => Vec::new(),
    }
}
