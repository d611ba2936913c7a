//! The key-value store as one copy that takes one command at a time. Each key is checked by itself.

mod commands;

use std::sync::Arc;

pub use self::commands::{count_shapes, draw_command, draw_unusual_text};
use super::Judgement;
use super::annotations::Annotations;
use super::history::Operation;
use super::linearizability::{self, Contradiction, Model, Verdict};
use crate::protocol::key_value::{Command, Outcome, Store};
use crate::{evidence, evidence_word};

/// The model of [`crate::protocol::key_value`].
#[derive(Clone, Copy, Debug)]
pub struct KeyValue;

impl Model for KeyValue {
    type Command = Command;
    type Answer = Outcome;
    type Part = Arc<str>;
    type State = Option<Arc<str>>;

    fn part(&self, command: &Command) -> Arc<str> {
        Arc::from(command.key())
    }

    fn initial(&self, _: &Arc<str>) -> Option<Arc<str>> {
        None
    }

    fn apply(
        &self,
        state: &Option<Arc<str>>,
        command: &Command,
        answer: Option<&Outcome>,
    ) -> impl IntoIterator<Item = Option<Arc<str>>> {
        let (next, outcome) = match command {
            Command::Get { .. } => (state.clone(), Outcome::Value(state.clone())),
            Command::Put { value, .. } => (Some(value.clone()), Outcome::Applied),
            Command::Delete { .. } => (None, Outcome::Applied),
            Command::CompareAndSet { expected, value, .. } if expected == state => {
                (Some(value.clone()), Outcome::Swapped(true))
            }
            Command::CompareAndSet { .. } => (state.clone(), Outcome::Swapped(false)),
        };
        answer.is_none_or(|answer| *answer == outcome).then_some(next)
    }

    fn is_read(&self, command: &Command) -> bool {
        command.is_read()
    }

    fn left_unchanged(&self, command: &Command, answer: &Outcome) -> bool {
        command.is_read() || *answer == Outcome::Swapped(false)
    }
}

/// [`KeyValue`] with the initial values of a store.
struct StartingFrom<'a>(&'a Store);

impl Model for StartingFrom<'_> {
    type Command = Command;
    type Answer = Outcome;
    type Part = Arc<str>;
    type State = Option<Arc<str>>;

    fn part(&self, command: &Command) -> Arc<str> {
        KeyValue.part(command)
    }

    fn initial(&self, key: &Arc<str>) -> Option<Arc<str>> {
        self.0.get(key)
    }

    fn apply(
        &self,
        state: &Option<Arc<str>>,
        command: &Command,
        answer: Option<&Outcome>,
    ) -> impl IntoIterator<Item = Option<Arc<str>>> {
        KeyValue.apply(state, command, answer)
    }

    fn is_read(&self, command: &Command) -> bool {
        KeyValue.is_read(command)
    }

    fn left_unchanged(&self, command: &Command, answer: &Outcome) -> bool {
        KeyValue.left_unchanged(command, answer)
    }
}

/// Judges a history of the key-value store; `outcome` says what an answer means for the store.
pub fn judge<A>(history: &[Operation<Command, A>], outcome: impl Fn(&A) -> Option<Outcome>) -> Judgement {
    judge_from(&Store::default(), history, outcome)
}

/// [`judge`] for a store that already has values when the history begins.
pub fn judge_from<A>(
    initial: &Store,
    history: &[Operation<Command, A>],
    outcome: impl Fn(&A) -> Option<Outcome>,
) -> Judgement {
    match linearizability::check(
        &StartingFrom(initial),
        &outcomes(history, outcome),
        linearizability::WORK_MAX,
    ) {
        Verdict::Linearizable => Judgement::Kept,
        Verdict::Undecided { part } => Judgement::Undecided(evidence!("key {}", "键 {}", quoted(&part))),
        Verdict::Contradiction(contradiction) => Judgement::Broken(tell(&contradiction)),
    }
}

/// A linearization of a history of the key-value store, or its contradiction.
pub fn annotate<A>(
    history: &[Operation<Command, A>],
    outcome: impl Fn(&A) -> Option<Outcome>,
) -> Annotations {
    linearizability::annotate(&KeyValue, &outcomes(history, outcome), linearizability::WORK_MAX)
}

fn outcomes<A>(
    history: &[Operation<Command, A>],
    outcome: impl Fn(&A) -> Option<Outcome>,
) -> Vec<Operation<Command, Outcome>> {
    history
        .iter()
        .map(|operation| Operation {
            client: operation.client,
            request: operation.request,
            command: operation.command.clone(),
            asked: operation.asked,
            reached: operation.reached.clone(),
            answered: operation.answered.as_ref().and_then(|(step, answer)| Some((*step, outcome(answer)?))),
        })
        .collect()
}

/// A key or value in quotes. Control characters are escaped, because users choose the text.
fn quoted(text: &str) -> String {
    format!("{text:?}")
}

/// A contradiction as a few lines that name each operation with its steps.
fn tell(contradiction: &Contradiction<StartingFrom<'_>>) -> String {
    let value =
        |value: &Option<Arc<str>>| value.as_deref().map_or_else(|| evidence!("nothing", "（无）"), quoted);
    let before: Vec<String> = contradiction.before.iter().map(value).collect();
    // These values date from where the explanation begins, which can be long after the start of the run.
    let mut text = evidence!(
        "not linearizable: key {} earlier held {}, and no sequential order explains these operations:",
        "不满足线性一致性：键 {} 先前的值为 {}，任何串行顺序都无法解释以下操作：",
        quoted(&contradiction.part),
        before.join(evidence_word!(" or ", " 或 "))
    );
    for Operation { client, command, asked, answered, .. } in &contradiction.operations {
        let command = match command {
            Command::Get { .. } => evidence!("get", "读取"),
            Command::Put { value, .. } => evidence!("put {}", "写入 {}", quoted(value)),
            Command::Delete { .. } => evidence!("delete", "删除"),
            Command::CompareAndSet { expected, value: new, .. } => {
                evidence!("compare {} and set {}", "若值为 {} 则设为 {}", value(expected), quoted(new))
            }
        };
        let answer = match answered.as_ref().map(|(_, outcome)| outcome) {
            Some(Outcome::Value(found)) => value(found),
            Some(Outcome::Applied) => evidence!("done", "完成"),
            Some(Outcome::Swapped(true)) => evidence!("swapped", "已替换"),
            Some(Outcome::Swapped(false)) => evidence!("not swapped", "未替换"),
            Some(Outcome::Stale) => evidence!("rejected as stale", "因过期而被拒绝"),
            None => evidence!("no response", "没有响应"),
        };
        let steps = match answered {
            Some((step, _)) => evidence!("steps {asked} to {step}", "第 {asked} 至 {step} 步"),
            None => evidence!("from step {asked}", "从第 {asked} 步起"),
        };
        text += &evidence!(
            "\n  {client}, {steps}: {command}: {answer}",
            "\n  {client}，{steps}：{command}：{answer}"
        );
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::evidence::{Lang, in_language};
    use crate::protocol::{ClientId, RequestId};

    #[test]
    fn a_contradiction_is_told_in_both_languages() {
        let history = [Operation {
            client: ClientId(0),
            request: RequestId(1),
            command: Command::Get { key: "a".into() },
            asked: 3,
            reached: Vec::new(),
            answered: Some((5, Outcome::Value(Some("x\u{1b}".into())))),
        }];
        let told = |lang| in_language(lang, || judge(&history, |outcome| Some(outcome.clone())));
        let english = "not linearizable: key \"a\" earlier held nothing, and no sequential order explains these \
                       operations:\n  c1, steps 3 to 5: get: \"x\\u{1b}\"";
        assert_eq!(told(Lang::En), Judgement::Broken(english.into()));
        assert!(matches!(told(Lang::Zh), Judgement::Broken(text) if text.contains("c1，第 3 至 5 步：读取")));
    }
}
