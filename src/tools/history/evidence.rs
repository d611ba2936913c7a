//! What a history must show before the absence of an anomaly means anything.
//!
//! The test is the same for every model: a system that ignored all updates must not be able to produce the history.
//! The checker of transactions applies it itself, because it already traces each read to its write.

use std::collections::BTreeSet;

use lamplight_lang::{Lang, say};

use crate::aggregate::{Add, Freshness, Read};
use crate::history::{Action, Aggregate, History, Operation, Outcome};
use crate::value::Value;

/// The evidence that a history lacks.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Lack {
    /// No read or compare-and-set succeeded.
    Read,
    /// Every read returned the initial value.
    Update,
    /// No read had to include the acknowledged adds.
    FinalRead,
    /// No operation of this function got a result.
    Result(&'static str),
}

impl Lack {
    pub(crate) fn text(self, lang: Lang) -> String {
        match self {
            Lack::Read => say!(
                lang,
                "No successful read or cas shows what a register held, so a lost write would go unnoticed.",
                "没有成功的读或 cas 能反映寄存器的值，因此即使写入丢失也无法发现。"
            ),
            Lack::Update => say!(
                lang,
                "The reads show only the initial value, so a system that ignores every update would give the same history.",
                "所有读取都只读到了初始值，即使系统忽略全部更新，也会得到同样的历史记录。"
            ),
            Lack::FinalRead => say!(
                lang,
                "To detect a loss, the history needs successful adds, and a successful final read after them.",
                "历史记录中需要有成功的 add，并且之后有一次成功的最终读取，才能判断是否丢失数据。"
            ),
            Lack::Result(function) => say!(
                lang,
                "No {function} succeeded, so the history does not show that {function} works.",
                "没有任何 {function} 操作成功，因此无法确认 {function} 是否正确。"
            ),
        }
    }
}

/// Some operation saw the result of an update.
pub(crate) fn of_registers(history: &History) -> Result<(), Lack> {
    let is_missing =
        |value: &Value| *value == Value::Nil || history.caveats.empty_is_nil && value.text() == Some("");
    let is_initial =
        |value: &Value| *value == history.initial || is_missing(value) && is_missing(&history.initial);
    let shows_update = |operation: &Operation| match (&operation.action, operation.outcome) {
        (Action::Read(Value::Nil), _) if history.ignores_nil_reads => None,
        (Action::Cas { from, .. }, Outcome::Mismatch) => Some(is_initial(from)),
        _ => Some(!is_initial(operation.saw()?)),
    };
    match history.operations.iter().filter_map(shows_update).max() {
        None => Err(Lack::Read),
        Some(false) => Err(Lack::Update),
        Some(true) => Ok(()),
    }
}

/// Each function that was tried has worked. A read can confirm a write that got no response, and a compare-and-set
/// that fails without an error may only have seen another value.
pub(crate) fn of_functions(history: &History) -> Result<(), Lack> {
    let operations = || history.operations.iter();
    let seen = BTreeSet::from_iter(operations().filter_map(|it| Some((it.key, it.saw()?))));
    let has_worked = |it: &&Operation| match it.outcome {
        Outcome::Ok | Outcome::Mismatch => true,
        Outcome::Failed => matches!(it.action, Action::Cas { .. }) && it.error.is_none(),
        Outcome::Unknown => it.stores().is_some_and(|value| seen.contains(&(it.key, value))),
    };
    let working = BTreeSet::from_iter(operations().filter(has_worked).map(|it| it.function));
    operations().find(|it| !working.contains(it.function)).map_or(Ok(()), |it| Err(Lack::Result(it.function)))
}

/// Some read had to include an add.
///
/// # Errors
/// What the history lacks.
pub fn of_adds<'a, A: 'a, R>(
    adds: impl IntoIterator<Item = &'a Add<A>>,
    reads: &[Read<R>],
) -> Result<(), Lack> {
    let last = reads.iter().filter(|read| read.freshness != Freshness::Stale).max_by_key(|read| read.start);
    last.filter(|read| adds.into_iter().any(|add| read.must_include(add))).map(drop).ok_or(Lack::FinalRead)
}

/// The final read has every acknowledged add, including those that ended after it began.
pub(crate) fn of_set(set: &Aggregate<Value, BTreeSet<Value>>) -> Result<(), Lack> {
    of_adds(&set.adds, &set.reads)?;
    let mut acknowledged = set.adds.iter().filter(|add| add.status.end().is_some());
    let last = set.reads.iter().rfind(|read| read.freshness != Freshness::Stale);
    last.filter(|read| acknowledged.all(|add| read.value.contains(&add.value)))
        .map(drop)
        .ok_or(Lack::FinalRead)
}

/// Some read had to include a delta other than 0, and some read shows that the counter has changed.
///
/// # Errors
/// What the history lacks.
pub fn of_counter(adds: &[Add<i64>], reads: &[Read<i64>]) -> Result<(), Lack> {
    of_adds(adds, reads)?;
    if reads.iter().all(|read| read.value == 0) {
        return Err(Lack::Update);
    }
    of_adds(adds.iter().filter(|add| add.value != 0), reads)
}
