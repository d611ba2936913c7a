//! Says why a few operations contradict each other.

use lamplight_lang::{Lang, say, word};

use crate::history::{Action, History, Operation, Outcome};
use crate::value::Value;
use crate::verdict::{Contradiction, Reason};

/// How much of two long strings is quoted where they differ.
const DIFFERENCE_CHARS: usize = 24;

pub(super) struct Explanation<'a> {
    history: &'a History,
    found: &'a Contradiction<'a>,
    lang: Lang,
    /// The most likely origin of the value that the culprit saw.
    source: Option<&'a Operation>,
    /// In the order of their invocations.
    pub cited: Vec<&'a Operation>,
}

impl<'a> Explanation<'a> {
    pub(super) fn new(history: &'a History, found: &'a Contradiction<'a>, lang: Lang) -> Self {
        let culprit = found.culprit;
        let writes = history.operations.iter().filter(|write| {
            write.key == culprit.key
                && write.start.event != culprit.start.event
                && write.start.event < culprit.deadline()
                && write.stores().is_some_and(|value| Some(value) == culprit.saw())
        });
        let source = writes
            .filter(|write| write.may_write() || found.reason == Reason::Unwritten)
            .max_by_key(|write| write.deadline());
        let mut cited = Vec::from_iter(found.others.iter().copied().chain([culprit]).chain(source));
        cited.sort_by_key(|operation| operation.start.event);
        cited.dedup_by_key(|operation| operation.start.event);
        Explanation { history, found, lang, source, cited }
    }

    pub(super) fn letter(&self, operation: &Operation) -> char {
        ('A'..='Z')
            .nth(self.cited.partition_point(|other| other.start.event < operation.start.event))
            .unwrap_or('?')
    }

    /// Such as "B wrote 2".
    fn did(&self, operation: &Operation) -> String {
        let (lang, name) = (self.lang, self.letter(operation));
        match &operation.action {
            Action::Other(label) => format!("{name} {label}"),
            Action::Read(value) => say!(lang, "{name} read {}", "{name} 读到了 {}", value.brief()),
            Action::Write(value) => say!(lang, "{name} wrote {}", "{name} 写入了 {}", value.brief()),
            Action::Append(value) => say!(lang, "{name} appended {}", "{name} 追加了 {}", value.brief()),
            Action::Cas { from, .. } if operation.outcome == Outcome::Mismatch => {
                say!(lang, "{name} saw a value other than {}", "{name} 看到的值不是 {}", from.brief())
            }
            Action::Cas { from, to } => {
                say!(lang, "{name} changed {} to {}", "{name} 把 {} 改成了 {}", from.brief(), to.brief())
            }
        }
    }

    pub(super) fn text(&self) -> String {
        let sentences =
            [Some(self.conflict()), self.origin(), self.lost_append().or_else(|| self.difference())];
        Vec::from_iter(sentences.into_iter().flatten()).join(word!(self.lang, " ", ""))
    }

    fn conflict(&self) -> String {
        let (lang, culprit) = (self.lang, self.found.culprit);
        let (name, result) = (self.letter(culprit), self.did(culprit));
        match (self.found.reason, self.found.others.as_slice()) {
            (Reason::Prefix, _) => say!(
                lang,
                "{result}, but no order that explains the earlier results allows that.",
                "{result}，但能解释此前结果的顺序都得不出这个结果。"
            ),
            (_, []) => say!(
                lang,
                "{result}, but nothing could have stored such a value before {name} completed.",
                "{result}，但在 {name} 完成之前，没有任何操作能存入这样的值。"
            ),
            (_, [other]) if other.deadline() < culprit.start.event => say!(
                lang,
                "{} and completed before {name} began. Yet {result}, and no write that could take effect between them explains that.",
                "{}，并且在 {name} 开始之前已经完成。然而 {result}，而任何可能在两者之间生效的写入都无法解释这一点。",
                self.did(other)
            ),
            (_, others) => {
                let mut results = Vec::from_iter(others.iter().map(|other| self.did(other)));
                results.sort();
                say!(
                    lang,
                    "{}, and {result}. No order that respects real time gives all these results, whichever other writes took effect.",
                    "{}，而 {result}。无论其他哪些写入生效，都没有一个符合实际先后关系的顺序能同时得出这些结果。",
                    results.join(word!(lang, ", ", "，"))
                )
            }
        }
    }

    fn origin(&self) -> Option<String> {
        let (lang, value) = (self.lang, self.found.culprit.saw()?.brief());
        let Some(source) = self.source else {
            return (self.found.reason == Reason::Stale).then(|| {
                say!(
                    lang,
                    "The value is stale: {value} is the initial value.",
                    "这个值已经过期：{value} 是初始值。"
                )
            });
        };
        let name = self.letter(source);
        Some(match (self.found.reason, self.found.others.first()) {
            (Reason::Unwritten, _) => say!(
                lang,
                "{name} tried to write {value}, but reported failure.",
                "{name} 曾尝试写入 {value}，但报告了失败。"
            ),
            (Reason::Stale, Some(newer)) => say!(
                lang,
                "The value is stale: {name}, the last write of {value}, completed before {} began.",
                "这个值已经过期：最后一次写入 {value} 的是 {name}，它在 {} 开始之前就已完成。",
                self.letter(newer)
            ),
            _ => say!(
                lang,
                "{name} is a write of {value}, but there is no moment at which it could take effect and explain every result.",
                "{name} 写入的是 {value}，但无论它在哪个时刻生效，都无法解释全部结果。"
            ),
        })
    }

    fn lost_append(&self) -> Option<String> {
        let culprit = self.found.culprit;
        let seen = culprit.saw()?.text().unwrap_or_default();
        let lost = self.found.others.iter().find(|other| match &other.action {
            Action::Append(Value::Text(suffix)) => {
                other.deadline() < culprit.start.event && !seen.contains(&**suffix)
            }
            _ => false,
        })?;
        let (append, read) = (self.letter(lost), self.letter(culprit));
        Some(say!(
            self.lang,
            "{append} completed before {read} began, but its text is missing from what {read} saw.",
            "{append} 在 {read} 开始之前已经完成，但 {read} 看到的值中没有它追加的内容。"
        ))
    }

    /// Long values are abbreviated, which can hide where they differ.
    fn difference(&self) -> Option<String> {
        let (culprit, other) =
            (self.found.culprit, self.found.others.iter().rfind(|other| other.left().is_some())?);
        let values = [other.left()?, culprit.saw()?];
        let [earlier, later] =
            values.map(|value| value.text().map_or_else(|| value.to_string(), str::to_owned));
        let shared = earlier.chars().zip(later.chars()).take_while(|(a, b)| a == b).count();
        if earlier == later || shared < DIFFERENCE_CHARS / 2 {
            return None;
        }
        let lang = self.lang;
        let rest = |operation, text: &str| {
            let (name, rest) =
                (self.letter(operation), String::from_iter(text.chars().skip(shared).take(DIFFERENCE_CHARS)));
            if rest.is_empty() {
                say!(lang, "{name}'s value ends", "{name} 的值到此为止")
            } else {
                say!(lang, "{name}'s value continues with {rest:?}", "{name} 的值接着是 {rest:?}")
            }
        };
        Some(say!(
            lang,
            "After {shared} equal characters, {} and {}.",
            "在 {shared} 个相同的字符之后，{}，而 {}。",
            rest(other, &earlier),
            rest(culprit, &later)
        ))
    }

    /// Points to the option that removes the contradiction if the test had other conventions.
    pub(super) fn hint(&self) -> Option<String> {
        let (lang, culprit) = (self.lang, self.found.culprit);
        if culprit.action == Action::Read(Value::Nil) {
            return Some(say!(
                lang,
                "Knossos accepts a read of nil in any state. To do the same, ignore reads of nil (--ignore-nil-reads).",
                "Knossos 在任何状态下都接受读到 nil。如需同样处理，请忽略读到 nil 的操作（--ignore-nil-reads）。"
            ));
        }
        let precedes = |other: &Operation| {
            other.key == culprit.key && other.outcome == Outcome::Ok && other.deadline() < culprit.start.event
        };
        let value = culprit
            .saw()
            .filter(|_| self.found.others.is_empty() && !self.history.operations.iter().any(precedes))?;
        Some(say!(
            lang,
            "The initial value was taken to be {}. If it was {}, set it (--initial).",
            "初始值按 {} 处理。如果实际为 {}，请设置初始值（--initial）。",
            self.history.initial.brief(),
            value.brief()
        ))
    }
}
