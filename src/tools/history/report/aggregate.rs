//! The report on a set or a counter.

use std::collections::BTreeSet;

use lamplight_lang::{Lang, say};

use super::{Cited, Conclusion, Report};
use crate::aggregate::{CounterAnomaly, Freshness, Read, SetAnomaly, check_counter, check_set};
use crate::evidence::{self, Lack};
use crate::history::{Aggregate, History};
use crate::value::Value;

pub(super) fn set(history: &History, set: &Aggregate<Value, BTreeSet<Value>>, lang: Lang) -> Report {
    let reads = Vec::from_iter(set.reads.iter().map(|it| Read {
        value: &it.value,
        start: it.start,
        end: it.end,
        freshness: it.freshness,
    }));
    match check_set(&set.adds, &reads) {
        Some(SetAnomaly::Unexpected { read, value, failed_add }) => {
            let value = value.brief();
            let text = match failed_add {
                Some(_) => say!(
                    lang,
                    "B read {value}, although A failed to add it.",
                    "A 添加 {value} 失败，B 却读到了它。"
                ),
                None => say!(
                    lang,
                    "A read {value}, which no process had added.",
                    "A 读到了 {value}，但此前没有进程添加过它。"
                ),
            };
            set.invalid(history, failed_add, read, text, lang)
        }
        Some(SetAnomaly::Lost { read, value, add, count }) => {
            let text = say!(
                lang,
                "The final read B lacks {}, although A added it before B began. Number of values lost: {count}.",
                "A 在最终读取 B 开始之前已添加 {}，但 B 没有读到它。共丢失 {count} 个值。",
                value.brief()
            );
            set.invalid(history, Some(add), read, text, lang)
        }
        None => unrefuted(history, evidence::of_set(set), lang),
    }
}

pub(super) fn counter(history: &History, counter: &Aggregate<i64, i64>, lang: Lang) -> Report {
    let (read, text) = match check_counter(&counter.adds, &counter.reads) {
        Some(CounterAnomaly::OutOfRange { read, low, high }) => (
            read,
            say!(
                lang,
                "The adds allow A to read only {low} to {high}.",
                "按已有的增量，A 读到的值应在 {low} 到 {high} 之间。"
            ),
        ),
        Some(CounterAnomaly::WrongSum { read, acknowledged, .. }) => (
            read,
            say!(
                lang,
                "The acknowledged deltas add up to {acknowledged}, and no others explain the final read A.",
                "已确认的增量之和为 {acknowledged}，其余增量也无法解释最终读取 A 的结果。"
            ),
        ),
        None => return unrefuted(history, evidence::of_counter(&counter.adds, &counter.reads), lang),
    };
    let mut report = counter.invalid(history, None, read, text, lang);
    if counter.reads.iter().any(|read| read.freshness == Freshness::Current) {
        report.notes.push(say!(
            lang,
            "If the counter is only eventually consistent, mark its final reads with the field `final?`.",
            "如果计数器只保证最终一致性，请用 `final?` 字段标出最终读取。"
        ));
    }
    report
}

fn unrefuted(history: &History, evidence: Result<(), Lack>, lang: Lang) -> Report {
    let text = say!(lang, "The reads show no lost or unexpected add.", "读取结果中没有丢失或多出的 add。");
    Report::unrefuted(history, evidence.map(|()| Conclusion::Valid), text, lang)
}

impl<A, R> Aggregate<A, R> {
    /// Cites the add, if any, and then the read.
    fn invalid(
        &self,
        history: &History,
        add: Option<usize>,
        read: usize,
        text: String,
        lang: Lang,
    ) -> Report {
        let add = add.and_then(|index| self.adds.get(index)).map(|add| add.start);
        let read = self.reads.get(read).map(|read| read.start);
        let cited = ('A'..).zip(add.into_iter().chain(read)).filter_map(|(letter, start)| {
            let operation = history.operations.iter().find(|operation| operation.start.event == start)?;
            Some(Cited::new(letter.into(), operation, Some(start) == read, lang))
        });
        let mut report = Report::new(history, Conclusion::Invalid, text, lang);
        report.cite(history, cited.collect(), lang);
        report
    }
}
