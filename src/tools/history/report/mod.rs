//! A verdict in words, for the CLI and the page.

mod aggregate;
mod explanation;
pub(crate) mod simulated;
mod transactions;

use std::collections::BTreeSet;
use std::fmt;

use lamplight_lang::{Lang, plural, say, word};
use serde::Serialize;

use self::explanation::Explanation;
use self::transactions::CitedAnomaly;
use crate::evidence::{self, Lack};
use crate::history::{Fault, History, Moment, Operation, Outcome, Workload};
use crate::options::Model;
use crate::transactions::Consistency;
use crate::value::Value;
use crate::verdict::{self, Contradiction, Limit, Verdict};

/// How many faults or undecided keys a report names.
const NAMED_MAX: usize = 5;

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "kebab-case")]
enum Conclusion {
    Linearizable,
    NotLinearizable,
    Valid,
    Invalid,
    Undecided,
}

/// The result of a check. It prints as text, and serializes as `docs/guides/HISTORIES.md` describes.
#[derive(Debug, Serialize)]
pub struct Report {
    verdict: Conclusion,
    model: Model,
    operations: usize,
    budget_exhausted: bool,
    /// The key of the contradiction.
    key: Option<String>,
    headline: String,
    summary: String,
    explanation: String,
    contradiction: Vec<Cited>,
    /// The faults that overlap the contradiction.
    faults: Vec<CitedFault>,
    notes: Vec<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    consistency_models: Vec<Consistency>,
    /// The contradiction repeats the transactions of the first.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    anomalies: Vec<CitedAnomaly>,
}

/// An operation that the explanation refers to by its letter.
#[derive(Clone, Debug, Serialize)]
struct Cited {
    letter: String,
    process: Box<str>,
    operation: String,
    outcome: Outcome,
    culprit: bool,
    start: Moment,
    end: Option<Moment>,
    text: String,
}

impl Cited {
    fn new(letter: String, operation: &Operation, culprit: bool, lang: Lang) -> Cited {
        Cited {
            letter,
            process: operation.process.clone(),
            operation: operation.label(),
            outcome: operation.outcome,
            culprit,
            start: operation.start,
            end: operation.end,
            text: describe(operation, lang),
        }
    }
}

impl fmt::Display for Cited {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        write!(f, "  {}  {}", self.letter, self.text)
    }
}

#[derive(Debug, Serialize)]
struct CitedFault {
    #[serde(flatten)]
    fault: Fault,
    text: String,
}

/// Checks a history. `budget` is in the unit of [`BUDGET_DEFAULT`](crate::BUDGET_DEFAULT).
pub fn check(history: &History, budget: u32, lang: Lang) -> Report {
    if history.operations.is_empty() {
        let text = say!(
            lang,
            "The history has no client operations, so there is nothing to check.",
            "历史记录中没有客户端操作，因此没有可检查的内容。"
        );
        return Report { notes: Vec::new(), ..Report::new(history, Conclusion::Undecided, text, lang) };
    }
    match &history.workload {
        Workload::Registers => linearizability(history, budget, lang),
        Workload::Transactions { transactions, datatype, models } => {
            let verdict = crate::transactions::check(transactions, *datatype, models, budget);
            transactions::report(history, verdict, *datatype, models, lang)
        }
        Workload::Set(set) => aggregate::set(history, set, lang),
        Workload::Counter(counter) => aggregate::counter(history, counter, lang),
    }
}

fn linearizability(history: &History, budget: u32, lang: Lang) -> Report {
    match verdict::decide(history, budget) {
        Verdict::Linearizable => {
            let text = say!(
                lang,
                "Every result fits one order in which each operation takes effect between its invocation and its completion.",
                "所有结果都符合同一个顺序，其中每个操作都在调用与完成之间生效。"
            );
            let evidence = evidence::of_registers(history).and_then(|()| evidence::of_functions(history));
            Report::unrefuted(history, evidence.map(|()| Conclusion::Linearizable), text, lang)
        }
        Verdict::Contradiction(found) => Report::of_contradiction(history, &found, lang),
        Verdict::Undecided { keys, limit } => Report {
            budget_exhausted: limit == Limit::Budget,
            ..Report::new(history, Conclusion::Undecided, why_undecided(history, &keys, limit, lang), lang)
        },
    }
}

impl Report {
    /// Whether the history passed its check. An undecided one did not.
    pub fn is_valid(&self) -> bool {
        matches!(self.verdict, Conclusion::Linearizable | Conclusion::Valid)
    }

    fn new(history: &History, verdict: Conclusion, explanation: String, lang: Lang) -> Report {
        Report {
            verdict,
            model: history.model,
            operations: history.operations.len(),
            budget_exhausted: false,
            key: None,
            headline: match verdict {
                Conclusion::Linearizable => say!(lang, "Linearizable", "满足线性一致性"),
                Conclusion::NotLinearizable => say!(lang, "Not linearizable", "不满足线性一致性"),
                Conclusion::Valid => say!(lang, "No anomalies found", "未发现异常"),
                Conclusion::Invalid => say!(lang, "Anomalies found", "发现异常"),
                Conclusion::Undecided => say!(lang, "Undecided", "无法判定"),
            },
            summary: summary(history, lang),
            explanation,
            contradiction: Vec::new(),
            faults: Vec::new(),
            notes: notes(history, lang),
            consistency_models: Vec::new(),
            anomalies: Vec::new(),
        }
    }

    /// The report on a history without an anomaly. `text` explains a pass.
    fn unrefuted(history: &History, pass: Result<Conclusion, Lack>, text: String, lang: Lang) -> Report {
        let text = match pass {
            Ok(conclusion) => return Report::new(history, conclusion, text, lang),
            Err(lack) if history.operations.iter().any(|it| it.outcome == Outcome::Ok) => lack.text(lang),
            Err(_) => say!(
                lang,
                "No operation succeeded, so there is nothing to check.",
                "没有任何操作成功，因此没有可检查的内容。"
            ),
        };
        Report::new(history, Conclusion::Undecided, text, lang)
    }

    fn of_contradiction(history: &History, found: &Contradiction, lang: Lang) -> Report {
        let explanation = Explanation::new(history, found, lang);
        let mut report = Report::new(history, Conclusion::NotLinearizable, explanation.text(), lang);
        if let Some(key) = history.keys.get(found.culprit.key).filter(|_| history.model == Model::Kv) {
            report.headline += &say!(lang, " at key {}", "：键 {}", key.brief());
            report.key = Some(key.to_string());
        }
        report.notes.extend(explanation.hint());
        let cite = |operation: &&Operation| {
            let is_culprit = operation.start.event == found.culprit.start.event;
            Cited::new(explanation.letter(operation).into(), operation, is_culprit, lang)
        };
        report.cite(history, explanation.cited.iter().map(cite).collect(), lang);
        report
    }

    /// Sets the contradiction, and the faults that overlap it.
    fn cite(&mut self, history: &History, cited: Vec<Cited>, lang: Lang) {
        let from = cited.iter().map(|it| it.start.event).min().unwrap_or(0);
        let to = cited
            .iter()
            .filter(|it| it.culprit)
            .filter_map(|it| Some(it.end?.event))
            .max()
            .unwrap_or(u32::MAX);
        self.contradiction = cited;
        let overlaps =
            |fault: &&Fault| fault.start.event < to && fault.end.is_none_or(|end| end.event > from);
        for fault in history.faults.iter().rev().filter(overlaps).take(NAMED_MAX) {
            let what = format!("{} {}", fault.name, fault.detail);
            let text = say!(
                lang,
                "Fault: {} ({})",
                "故障：{}（{}）",
                what.trim_end(),
                lines(fault.start, fault.end, lang)
            );
            self.faults.insert(0, CitedFault { fault: fault.clone(), text });
        }
    }
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        writeln!(f, "{}\n{}\n", self.headline, self.summary)?;
        match self.anomalies.first() {
            Some(first) => write!(f, "{first}")?,
            None => self.contradiction.iter().try_for_each(|cited| writeln!(f, "{cited}"))?,
        }
        self.faults.iter().try_for_each(|fault| writeln!(f, "     {}", fault.text))?;
        if !self.contradiction.is_empty() {
            writeln!(f)?;
        }
        self.anomalies.iter().skip(1).try_for_each(|anomaly| writeln!(f, "{anomaly}"))?;
        [&self.explanation].into_iter().chain(&self.notes).try_for_each(|text| writeln!(f, "{text}"))
    }
}

fn lines(start: Moment, end: Option<Moment>, lang: Lang) -> String {
    match (start.line, end.map(|end| end.line)) {
        (from, Some(to)) if from == to => say!(lang, "line {from}", "第 {from} 行"),
        (from, Some(to)) => say!(lang, "lines {from}–{to}", "第 {from}–{to} 行"),
        (from, None) => say!(lang, "from line {from}", "自第 {from} 行起"),
    }
}

fn describe(operation: &Operation, lang: Lang) -> String {
    let outcome = match operation.outcome {
        Outcome::Ok => "",
        Outcome::Failed => word!(lang, ", failed", "，失败"),
        Outcome::Mismatch => word!(lang, ", saw another value", "，值不匹配"),
        Outcome::Unknown => word!(lang, ", outcome unknown", "，结果未知"),
    };
    let lines = lines(operation.start, operation.end, lang);
    say!(
        lang,
        "process {}: {}{outcome} ({lines})",
        "进程 {}：{}{outcome}（{lines}）",
        operation.process,
        operation.label()
    )
}

fn summary(history: &History, lang: Lang) -> String {
    let count = |outcome| history.operations.iter().filter(|operation| operation.outcome == outcome).count();
    let (all, ok, unknown) = (history.operations.len(), count(Outcome::Ok), count(Outcome::Unknown));
    let (failed, keys, faults) = (all - ok - unknown, history.keys.len(), history.faults.len());
    let processes = BTreeSet::from_iter(history.operations.iter().map(|operation| &operation.process)).len();
    let [all_s, keys_s, faults_s] = [all, keys, faults].map(plural);
    let es = if processes == 1 { "" } else { "es" };
    let subject = match history.model {
        Model::Register => say!(lang, "one register", "1 个寄存器"),
        Model::Set => say!(lang, "one set", "1 个集合"),
        Model::Counter => say!(lang, "one counter", "1 个计数器"),
        Model::Kv | Model::ListAppend | Model::RwRegister => say!(lang, "{keys} key{keys_s}", "{keys} 个键"),
    };
    say!(
        lang,
        "{all} operation{all_s} by {processes} process{es} on {subject}: {ok} ok, {failed} failed, {unknown} unknown. {faults} fault{faults_s}.",
        "{processes} 个进程对 {subject}执行了 {all} 个操作：{ok} 个成功，{failed} 个失败，{unknown} 个结果未知。{faults} 次故障。"
    )
}

fn why_undecided(history: &History, keys: &[usize], limit: Limit, lang: Lang) -> String {
    let cause = match limit {
        Limit::Budget => say!(
            lang,
            "The search used up its budget without finding an order or a contradiction. A larger one may decide it (--budget).",
            "搜索用尽了预算，既没有找到合法顺序，也没有找到矛盾。增大预算或许可以判定（--budget）。"
        ),
        Limit::Concurrency => say!(
            lang,
            "More than 64 operations on one register are open at once, counting those of unknown outcome. Spread the test over more keys.",
            "同一个寄存器上同时有超过 64 个未结束的操作（包括结果未知的操作）。请把测试分散到更多的键上。"
        ),
    };
    if history.model == Model::Register {
        return cause;
    }
    let names = first_few(keys.iter().filter_map(|key| history.keys.get(*key)).map(Value::brief));
    say!(
        lang,
        "{cause} Undecided keys ({} of {}): {names}",
        "{cause}未判定的键（{} 个，共 {} 个）：{names}",
        keys.len(),
        history.keys.len()
    )
}

fn first_few(mut items: impl Iterator<Item = String>) -> String {
    let mut named = Vec::from_iter(items.by_ref().take(NAMED_MAX));
    named.extend(items.next().map(|_| "…".to_owned()));
    named.join(", ")
}

fn notes(history: &History, lang: Lang) -> Vec<String> {
    let caveats = &history.caveats;
    let (skipped, s) = (caveats.skipped_lines, plural(caveats.skipped_lines));
    let fields = Vec::from_iter(caveats.ignored_fields.iter().map(String::as_str)).join(", ");
    let notes = [
        (!caveats.initial_values.is_empty()).then(|| {
            let values = caveats.initial_values.iter();
            let values = first_few(values.map(|(key, value)| format!("{} = {}", key.brief(), value.brief())));
            say!(
                lang,
                "No transaction wrote these values, so they were checked as initial values: {values}. If you know the initial value, set it (--initial).",
                "没有任何事务写过这些值，因此将它们作为初始值来检查：{values}。如果已知初始值，请指定（--initial）。"
            )
        }),
        (skipped > 0).then(|| {
            say!(
                lang,
                "Skipped {skipped} log line{s} without an operation.",
                "已跳过 {skipped} 行不含操作的日志。"
            )
        }),
        (!fields.is_empty()).then(|| say!(lang, "Ignored fields: {fields}.", "已忽略的字段：{fields}。")),
        caveats.time_reversal.map(|line| {
            say!(
                lang,
                "The time goes backward on line {line}. The order of the file was used.",
                "时间在第 {line} 行出现倒退。检查以文件中的顺序为准。"
            )
        }),
        caveats
            .empty_is_nil
            .then(|| say!(lang, "The empty string counts as a missing value.", "空字符串视为值不存在。")),
    ];
    notes.into_iter().flatten().collect()
}
