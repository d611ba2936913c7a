//! The report on a history of transactions.

use std::fmt;

use lamplight_lang::{Lang, say, word};
use serde::Serialize;

use super::{Cited, Conclusion, Report};
use crate::history::History;
use crate::transactions::{Anomaly, Consistency, Datatype, Doubt, Evidence, Reason, Verdict};
use crate::value::Value;

#[derive(Debug, Serialize)]
pub(super) struct CitedAnomaly {
    name: String,
    text: String,
    transactions: Vec<Cited>,
    /// Empty unless it is a cycle.
    edges: Vec<Edge>,
}

#[derive(Debug, Serialize)]
struct Edge {
    /// Positions in the anomaly's transactions.
    from: usize,
    to: usize,
    #[serde(flatten)]
    reason: Reason,
    text: String,
}

pub(super) fn report(
    history: &History,
    verdict: Verdict,
    datatype: Datatype,
    models: &[Consistency],
    lang: Lang,
) -> Report {
    let list = |names: Vec<String>| names.join(word!(lang, ", ", "、"));
    let names = list(models.iter().map(Consistency::to_string).collect());
    let report =
        match verdict {
            Verdict::Valid => {
                let text = say!(
                    lang,
                    "The reads reveal no anomaly that is forbidden under {names}.",
                    "读取结果中没有发现 {names} 禁止的异常。"
                );
                let mut report = Report::new(history, Conclusion::Valid, text, lang);
                report.notes.extend((datatype == Datatype::Register).then(|| say!(lang,
                "Registers reveal only part of the order of writes. A list-append test can find more.",
                "寄存器只能反映部分写入顺序。list-append 测试能发现更多异常。")));
                report
            }
            Verdict::Undecided(doubt) => Report {
                budget_exhausted: doubt == Doubt::Budget,
                ..Report::new(history, Conclusion::Undecided, doubt.text(lang), lang)
            },
            Verdict::Invalid(anomalies) => {
                let text = say!(
                    lang,
                    "No execution under {names} gives these results.",
                    "满足 {names} 的执行不可能得到这些结果。"
                );
                let mut report = Report::new(history, Conclusion::Invalid, text, lang);
                report.headline +=
                    &say!(lang, ": {}", "：{}", list(anomalies.iter().map(Anomaly::name).collect()));
                report.budget_exhausted = anomalies
                    .iter()
                    .any(|it| matches!(it.evidence, Evidence::Cycle { is_smallest: false, .. }));
                report.notes.extend(report.budget_exhausted.then(|| {
                    say!(
                        lang,
                        "A larger budget may find a smaller cycle (--budget).",
                        "增大预算或许能找到更小的环（--budget）。"
                    )
                }));
                let is_renamed = history.initial != Value::Nil || !history.caveats.initial_values.is_empty();
                report.notes.extend(is_renamed.then(|| {
                    say!(lang, "The reasons call the initial value nil.", "以上说明用 nil 表示初始值。")
                }));
                report.anomalies =
                    anomalies.iter().map(|anomaly| cite(history, anomaly, datatype, lang)).collect();
                let first = report.anomalies.first().map(|first| first.transactions.clone());
                report.cite(history, first.unwrap_or_default(), lang);
                report
            }
        };
    Report { consistency_models: models.to_vec(), ..report }
}

fn cite(history: &History, anomaly: &Anomaly, datatype: Datatype, lang: Lang) -> CitedAnomaly {
    let is_cycle = matches!(anomaly.evidence, Evidence::Cycle { .. });
    let operations = anomaly.transactions.iter().filter_map(|index| history.operations.get(*index));
    let transaction = |(number, it)| Cited::new(format!("T{number}"), it, is_cycle || number == 1, lang);
    let edge = |(from, to, reason): (_, _, &Reason)| Edge {
        from,
        to,
        reason: reason.clone(),
        text: reason.text(from, to, datatype, lang),
    };
    CitedAnomaly {
        name: anomaly.name(),
        text: anomaly.meaning(lang),
        transactions: (1..).zip(operations).map(transaction).collect(),
        edges: anomaly.edges().map(edge).collect(),
    }
}

impl fmt::Display for CitedAnomaly {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        writeln!(f, "{}", self.text)?;
        self.transactions.iter().try_for_each(|cited| writeln!(f, "{cited}"))?;
        self.edges.iter().try_for_each(|edge| writeln!(f, "  {}", edge.text))
    }
}
