//! How a step departs from a rule, and the one place that puts it into words.

use super::action::{Action, Verb};
use super::value::Value;
use crate::evidence;
use crate::protocol::NodeId;

/// What a node did wrong. As a `String`, it is a sentence without its subject.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Evidence {
    Missing(Box<Action>),
    Unexpected(Box<Action>),
    Differs {
        actual: Box<Action>,
        due: Box<Action>,
    },
    /// A sentence from `require!` or `evidence!`.
    Text(String),
}

impl Evidence {
    pub fn missing(due: Action) -> Self {
        Evidence::Missing(due.into())
    }

    pub fn unexpected(actual: Action) -> Self {
        Evidence::Unexpected(actual.into())
    }

    pub fn differs(actual: Action, due: Action) -> Self {
        Evidence::Differs { actual: actual.into(), due: due.into() }
    }

    /// A part of the node's state is not what the rules derive.
    pub fn wrong_state(what: String, has: Value, derived: Value) -> Self {
        let verb = Verb::Hold(what);
        Evidence::differs(Action { verb: verb.clone(), value: has }, Action { verb, value: derived })
    }

    /// The sentence, with a clause that says why the rule applies.
    pub fn although(self, because: &str) -> String {
        let sentence = match self {
            Evidence::Unexpected(actual) => actual.predicate("s"),
            other => other.into(),
        };
        evidence!("{sentence}, although {because}", "{sentence}，尽管{because}")
    }

    /// The sentence with its subject.
    pub fn about(self, node: NodeId) -> String {
        format!("{node} {}", String::from(self))
    }
}

impl From<Evidence> for String {
    fn from(evidence: Evidence) -> String {
        match evidence {
            Evidence::Missing(due) => evidence!("does not {}", "没有{}", due.predicate("")),
            Evidence::Unexpected(actual) => {
                evidence!("{}, which no rule calls for", "{}，但没有规则要求这样做", actual.predicate("s"))
            }
            Evidence::Differs { mut actual, mut due } => {
                actual.value.keep_differences(&mut due.value);
                match &actual.verb {
                    Verb::Hold(what) => evidence!(
                        "has {} as {what}, but its inputs give {}",
                        "把“{what}”记为 {}，但按其输入应为 {}",
                        actual.value,
                        due.value
                    ),
                    // Serde skips the field that differs.
                    _ if actual == due => evidence!(
                        "{} with a wrong value in another field",
                        "{}，但其他字段的值不对",
                        actual.predicate("s")
                    ),
                    _ => evidence!(
                        "{}, but should {}",
                        "{}，但本应{}",
                        actual.predicate("s"),
                        due.predicate("")
                    ),
                }
            }
            Evidence::Text(sentence) => sentence,
        }
    }
}

fn mismatch(extra: Option<Action>, missing: Option<Action>) -> Result<(), Evidence> {
    match (extra, missing) {
        (None, None) => Ok(()),
        (Some(actual), None) => Err(Evidence::unexpected(actual)),
        (None, Some(due)) => Err(Evidence::missing(due)),
        (Some(actual), Some(due)) => Err(Evidence::differs(actual, due)),
    }
}

/// Requires exactly the `due` items, in their order. `action` is called only for the first pair that differs.
pub fn in_order<T: PartialEq>(
    actual: impl IntoIterator<Item = T>,
    due: impl IntoIterator<Item = T>,
    action: impl Fn(T) -> Action,
) -> Result<(), Evidence> {
    let (mut actual, mut due) = (actual.into_iter(), due.into_iter());
    loop {
        match (actual.next(), due.next()) {
            (Some(actual), Some(due)) if actual == due => {}
            (actual, due) => return mismatch(actual.map(&action), due.map(&action)),
        }
    }
}

/// Requires each item as often as it is `due`, in any order.
pub fn in_any_order<T: PartialEq>(
    actual: &[T],
    due: &[T],
    action: impl Fn(&T) -> Action,
) -> Result<(), Evidence> {
    let count = |all: &[T], one: &T| all.iter().filter(|other| *other == one).count();
    let surplus = |of: &[T], over: &[T]| of.iter().find(|it| count(of, it) > count(over, it)).map(&action);
    mismatch(surplus(actual, due), surplus(due, actual))
}
