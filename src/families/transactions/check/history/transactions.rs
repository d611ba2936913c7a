//! Groups the clients' operations into transactions, and checks each one by itself.

use std::collections::BTreeMap;
use std::fmt;

use lamplight_check::history::OperationOf;
use lamplight_check::node_step::Verdict;
use lamplight_check::{evidence, require};
use lamplight_protocol::{ClientId, RequestId};

use super::text;
use crate::check::meaning::{Value, Values, continues, payment, statements};
use crate::protocol::{Answer, Command, Key, Read, Statement, Timestamp, Transactions};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Outcome {
    /// It was aborted, or its client never asked to commit it.
    NotCommitted,
    /// It has a commit timestamp if it wrote something.
    Committed(Option<Timestamp>),
    Unknown,
}

pub(super) struct Transaction {
    client: ClientId,
    first_request: RequestId,
    pub start_ts: Option<Timestamp>,
    /// The highest timestamp that any client had seen when it began.
    pub start_floor: Timestamp,
    /// The same when it asked to commit, or its start timestamp if that is higher.
    pub commit_floor: Timestamp,
    pub outcome: Outcome,
    /// What it read from its snapshot.
    pub reads: Values,
    /// Its last write to each key.
    pub writes: Values,
    /// The writes that it replaced itself.
    pub overwritten: Vec<(Key, Value)>,
    /// The keys that it would write with balances that no client saw.
    pub unseen_writes: Vec<Key>,
    /// Whether it would leave the sum of all values as it is.
    pub keeps_total: bool,
}

impl fmt::Display for Transaction {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (client, request) = (self.client, self.first_request.0);
        f.write_str(&match self.start_ts {
            Some(ts) => evidence!("{client}'s transaction T{ts}", "{client} 的事务（T{ts}）"),
            None => {
                evidence!("{client}'s transaction (request {request})", "{client} 的事务（请求 {request}）")
            }
        })
    }
}

fn latest_timestamp(answer: &Answer) -> Option<Timestamp> {
    match *answer {
        Answer::Committed { start_ts, commit_ts, .. } => commit_ts.max(Some(start_ts)),
        Answer::Begun { start_ts } | Answer::Declined { start_ts, .. } => Some(start_ts),
        _ => None,
    }
}

pub(super) fn assemble(history: &[OperationOf<Transactions>]) -> Result<Vec<Transaction>, String> {
    let answers = history.iter().filter_map(|operation| operation.answered.as_ref());
    let mut seen: BTreeMap<u32, Timestamp> =
        answers.filter_map(|(step, answer)| Some((*step, latest_timestamp(answer)?))).collect();
    let mut highest = 0;
    for ts in seen.values_mut() {
        highest = highest.max(*ts);
        *ts = highest;
    }
    let (mut open, mut ended) = (BTreeMap::<ClientId, Transaction>::new(), Vec::new());
    for operation in history {
        let (client, command) = (operation.client, &operation.command);
        let answer = operation.answered.as_ref().map_or(&Answer::Unknown, |(_, answer)| answer);
        let floor = seen.range(..operation.asked).next_back().map_or(0, |(_, ts)| *ts);
        let mut current = open.remove(&client);
        if !continues(command) {
            ended.extend(current.replace(Transaction::new(client, operation.request, floor)));
        }
        let Some(mut transaction) = current else {
            require!(
                matches!(answer, Answer::Aborted(_) | Answer::NoTransaction | Answer::Unknown),
                "{client} has no open transaction, but request {} succeeded",
                "{client} 没有进行中的事务，请求 {} 却成功了",
                operation.request.0
            );
            continue;
        };
        transaction.follow(command, answer, floor)?;
        let is_step = matches!(
            command,
            Command::Begin | Command::Get { .. } | Command::Put { .. } | Command::Delete { .. }
        );
        if is_step && !matches!(answer, Answer::Aborted(_) | Answer::NoTransaction) {
            open.insert(client, transaction);
        } else {
            ended.push(transaction);
        }
    }
    ended.extend(open.into_values());
    Ok(ended)
}

impl Transaction {
    fn new(client: ClientId, first_request: RequestId, start_floor: Timestamp) -> Transaction {
        Transaction {
            client,
            first_request,
            start_ts: None,
            start_floor,
            commit_floor: start_floor,
            outcome: Outcome::NotCommitted,
            reads: Values::new(),
            writes: Values::new(),
            overwritten: Vec::new(),
            unseen_writes: Vec::new(),
            keeps_total: true,
        }
    }

    pub(super) fn commit_ts(&self) -> Option<Timestamp> {
        if let Outcome::Committed(commit_ts) = self.outcome { commit_ts } else { None }
    }

    fn follow(&mut self, command: &Command, answer: &Answer, floor: Timestamp) -> Verdict {
        use Command as C;
        let commits = matches!(
            command,
            C::Transfer { .. } | C::Withdraw { .. } | C::Read { .. } | C::Run { .. } | C::Commit
        );
        let (start_ts, results) = match (command, answer) {
            (_, Answer::Aborted(_) | Answer::NoTransaction | Answer::Unknown)
            | (C::Put { .. } | C::Delete { .. }, Answer::Buffered) => (None, None),
            (C::Begin, Answer::Begun { start_ts }) => (Some(*start_ts), None),
            (C::Get { .. }, Answer::Value(read)) => (None, Some(std::slice::from_ref(read))),
            (_, Answer::Committed { start_ts, reads, .. } | Answer::Declined { start_ts, reads })
                if commits =>
            {
                (Some(*start_ts), Some(reads.as_slice()))
            }
            _ => return Err(self.misfit()),
        };
        if self.start_ts.zip(start_ts).is_some_and(|(first, later)| first != later) {
            return Err(self.misfit());
        }
        self.start_ts = self.start_ts.or(start_ts);
        self.commit_floor = floor.max(self.start_ts.unwrap_or(0));
        self.execute(command, results)?;
        self.keeps_total &= self.writes.is_empty() && !matches!(command, C::Withdraw { .. });
        match (answer, payment(command, &self.reads), command) {
            (Answer::Committed { commit_ts, .. }, Some(balances), _) => {
                self.writes.extend(balances);
                self.outcome = Outcome::Committed(*commit_ts);
                if commit_ts.is_some() == self.writes.is_empty() {
                    return Err(self.misfit());
                }
            }
            (Answer::Declined { .. }, None, _) => self.outcome = Outcome::Committed(None),
            (Answer::Committed { .. } | Answer::Declined { .. }, ..) => {
                return Err(evidence!(
                    "wrong decision: whether {self} paid contradicts the balances that it read",
                    "决定有误：{self}是否付款与它读到的余额不符"
                ));
            }
            (Answer::Unknown, _, command) if commits => {
                self.outcome = Outcome::Unknown;
                self.unseen_writes = match *command {
                    C::Transfer { from, to, .. } => vec![from, to],
                    C::Withdraw { from, .. } => vec![from],
                    _ => Vec::new(),
                };
            }
            _ => {}
        }
        Ok(())
    }

    fn misfit(&self) -> String {
        evidence!(
            "{self} received a response that does not fit its command",
            "{self}收到的响应与它的命令不符"
        )
    }

    /// `results` is `None` if the response has no reads to show.
    fn execute(&mut self, command: &Command, results: Option<&[Read]>) -> Verdict {
        let mut results = results.map(<[Read]>::iter);
        for statement in statements(command) {
            let (key, value) = match statement {
                Statement::Put { key, value } => (key, Some(value)),
                Statement::Delete { key } => (key, None),
                Statement::Get { key } => {
                    if let Some(results) = &mut results {
                        let read =
                            results.next().filter(|read| read.key == key).ok_or_else(|| self.misfit())?;
                        self.read(*read)?;
                    }
                    continue;
                }
            };
            self.overwritten.extend(self.writes.insert(key, value).map(|earlier| (key, earlier)));
        }
        if results.is_some_and(|mut left| left.next().is_some()) { Err(self.misfit()) } else { Ok(()) }
    }

    fn read(&mut self, Read { key, value }: Read) -> Verdict {
        if let Some(&own) = self.writes.get(&key) {
            require!(
                own == value,
                "own write not read: {self} set {key} to {}, and then read {}",
                "未读到自己的写入：{self}把 {key} 写为 {}，随后却读到 {}",
                text(own),
                text(value)
            );
        } else if let Some(first) = self.reads.insert(key, value) {
            require!(
                first == value,
                "non-repeatable read: {self} read {} for {key}, and then {}",
                "不可重复读：{self}读取 {key} 时先得到 {}，随后得到 {}",
                text(first),
                text(value)
            );
        }
        Ok(())
    }
}
