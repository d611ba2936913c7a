//! Linearizability of a history with many timeouts.
//!
//! A write without a response stays concurrent with everything after it. The checker's work is exponential in the number of
//! those, and it holds at most 64. But such a write may never have happened, so a history is linearizable if it is so with
//! only some of them. A contradiction is always confirmed with all of them.

use lamplight_check::linearizability::{self, Model, OperationOf, Verdict, WORK_MAX, within_allowance};

/// The checker has two searches, and either may be far quicker. Rising budgets keep the first from using up the time.
const BUDGETS: [usize; 4] = [2_000, 20_000, 200_000, WORK_MAX];
/// Up to so many writes without a response are left to the checker.
const FEW: usize = 6;

pub(crate) fn check<M: Model>(model: &M, history: &[OperationOf<M>]) -> Verdict<M> {
    if history.iter().filter(|it| is_open_write(model, it)).count() > FEW {
        let Err(step) = linearizable_subset(model, history) else { return Verdict::Linearizable };
        if let found @ Verdict::Contradiction(_) = in_rounds(model, &prefix::<M>(history, step)) {
            return found;
        }
    }
    in_rounds(model, history)
}

/// The history with only the unanswered writes that it needs, or the step of a response that no single one explains.
pub(crate) fn linearizable_subset<M: Model>(
    model: &M,
    history: &[OperationOf<M>],
) -> Result<Vec<OperationOf<M>>, u32> {
    let (mut spare, mut kept): (Vec<_>, Vec<_>) =
        history.iter().cloned().partition(|it| is_open_write(model, it));
    // An allowance also skips minimizing each contradiction.
    let mut allowance = WORK_MAX;
    let mut attempt = |history: &[OperationOf<M>]| {
        let (verdict, work) = within_allowance(allowance, || in_rounds(model, history));
        allowance -= work;
        verdict
    };
    loop {
        let found = match attempt(&kept) {
            Verdict::Linearizable => return Ok(kept),
            Verdict::Undecided { .. } => return Err(0),
            Verdict::Contradiction(found) => found,
        };
        let before = prefix::<M>(&kept, found.at_step);
        let explains = |write: &OperationOf<M>| {
            write.asked <= found.at_step
                && model.part(&write.command) == found.part
                && matches!(attempt(&with::<M>(before.clone(), write.clone())), Verdict::Linearizable)
        };
        let needed = spare.iter().rposition(explains).ok_or(found.at_step)?;
        kept = with::<M>(kept, spare.remove(needed));
    }
}

fn in_rounds<M: Model>(model: &M, history: &[OperationOf<M>]) -> Verdict<M> {
    let [first, later @ ..] = BUDGETS;
    later.into_iter().fold(linearizability::check(model, history, first), |verdict, budget| match verdict {
        Verdict::Undecided { .. } => linearizability::check(model, history, budget),
        decided => decided,
    })
}

fn is_open_write<M: Model>(model: &M, operation: &OperationOf<M>) -> bool {
    operation.answered.is_none() && !model.is_read(&operation.command)
}

fn with<M: Model>(mut history: Vec<OperationOf<M>>, operation: OperationOf<M>) -> Vec<OperationOf<M>> {
    history.insert(history.partition_point(|it| it.asked < operation.asked), operation);
    history
}

/// The history as it was at this step.
fn prefix<M: Model>(history: &[OperationOf<M>], step: u32) -> Vec<OperationOf<M>> {
    let mut sent = Vec::from_iter(history.iter().filter(|it| it.asked <= step).cloned());
    for operation in &mut sent {
        operation.answered.take_if(|(at, _)| *at > step);
    }
    sent
}

#[cfg(test)]
mod tests {
    use lamplight_check::history::Operation;
    use lamplight_check::key_value::KeyValue;
    use lamplight_protocol::key_value::{Command, Outcome};
    use lamplight_protocol::{ClientId, RequestId};

    use super::*;

    /// Unanswered writes, and then reads of these values, one after another.
    fn verdict(writes: impl Iterator<Item = Command>, reads: &[&str]) -> Verdict<KeyValue> {
        let read =
            |value: &&str| (Command::Get { key: "k".into() }, Some(Outcome::Value(Some((*value).into()))));
        let all = writes.map(|write| (write, None)).chain(reads.iter().map(read));
        let history = (0..).zip(all).map(|(index, (command, outcome))| Operation {
            client: ClientId(0),
            request: RequestId(u64::from(index)),
            command,
            asked: 2 * index,
            reached: Vec::new(),
            answered: outcome.map(|outcome| (2 * index + 1, outcome)),
        });
        check(&KeyValue, &Vec::from_iter(history))
    }

    fn puts(count: u32) -> impl Iterator<Item = Command> {
        (0..count).map(|value| Command::Put { key: "k".into(), value: value.to_string().into() })
    }

    #[test]
    fn an_unanswered_write_takes_effect_once_or_never() {
        assert!(matches!(verdict(puts(200), &["150", "3", "3", "199"]), Verdict::Linearizable));
        assert!(matches!(verdict(puts(10), &["5", "3", "5"]), Verdict::Contradiction(_)));
        assert!(!matches!(verdict(puts(200), &["5", "3", "5"]), Verdict::Linearizable));
    }

    #[test]
    fn a_response_may_need_two_unanswered_writes() {
        let swap = Command::CompareAndSet { key: "k".into(), expected: Some("4".into()), value: "x".into() };
        assert!(matches!(verdict(puts(10).chain([swap]), &["x"]), Verdict::Linearizable));
    }
}
