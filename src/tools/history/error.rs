//! Why a file gets no verdict.

use lamplight_lang::{Lang, say};

use crate::options::{EVENT_BYTES_MAX, EVENTS_MAX, FILE_BYTES_MAX, Model};
use crate::transactions::{Consistency, Datatype, Doubt};
use crate::value::Value;

#[derive(Debug, PartialEq)]
pub(crate) enum Problem {
    TooLarge,
    Encoding,
    NoEvents,
    Syntax { notation: &'static str, near: String },
    Unclosed,
    EventTooLarge,
    InexactNumber,
    NotAnEvent(String),
    SecondHistory,
    MissingField(&'static str),
    RepeatedField(String),
    InvalidField { field: &'static str, found: String },
    NotAnInteger(&'static str),
    UnknownType(String),
    UnknownFunction(String),
    OutOfOrder(&'static str),
    NoInvocation { process: String },
    NoRealTimeOrder(Consistency),
    NoSessions(Consistency),
    StillPending { process: String, line: u32 },
    Differs { field: &'static str, line: u32 },
    AmbiguousModel,
    UnexpectedKey,
    MissingKey,
    CasShape,
    NotAString,
    Initial,
    UnsupportedWorkload(&'static str),
    OtherModel { asked: Model, found: Model },
    ForeignFunction { model: Model, found: String },
    IndependentKeys(Model),
    UnusedOption { flag: &'static str, model: Model },
    TransactionShape { datatype: Datatype, found: String },
    RepeatedWrite { key: Value, value: Value },
}

/// Why a file could not be read as a history.
#[derive(Debug, PartialEq)]
pub struct ReadError {
    pub(crate) line: Option<u32>,
    pub(crate) problem: Problem,
}

impl From<Problem> for ReadError {
    fn from(problem: Problem) -> ReadError {
        ReadError { line: None, problem }
    }
}

impl ReadError {
    /// The line and what is wrong with it.
    pub fn text(&self, lang: Lang) -> String {
        let place = self.line.map(|line| say!(lang, "Line {line}: ", "第 {line} 行："));
        place.unwrap_or_default() + &self.problem.text(lang)
    }
}

impl Problem {
    pub(crate) fn at(self, line: u32) -> ReadError {
        ReadError { line: Some(line), problem: self }
    }

    fn text(&self, lang: Lang) -> String {
        match self {
            Problem::TooLarge => say!(
                lang,
                "A history can have at most {} MiB and {EVENTS_MAX} events.",
                "历史记录最多只能有 {} MiB、{EVENTS_MAX} 个事件。",
                FILE_BYTES_MAX >> 20
            ),
            Problem::Encoding => say!(
                lang,
                "This is not UTF-8 or UTF-16 text. From a Jepsen test, use history.edn, history.txt or jepsen.log.",
                "这不是 UTF-8 或 UTF-16 文本。对于 Jepsen 测试，请使用 history.edn、history.txt 或 jepsen.log。"
            ),
            Problem::NoEvents => say!(
                lang,
                "The file has no operations. Expected Jepsen's EDN or text log, or NDJSON with the fields process, type, f and value.",
                "文件中没有操作。应为 Jepsen 的 EDN 或文本日志，或带有 process、type、f 和 value 字段的 NDJSON。"
            ),
            Problem::Syntax { notation, near } => say!(
                lang,
                "Cannot read the {notation} near `{near}`.",
                "无法解析 `{near}` 附近的 {notation}。"
            ),
            Problem::Unclosed => say!(
                lang,
                "What starts here is incomplete: a value, a closing bracket or a quote is missing.",
                "从这里开始的内容不完整：缺少值、右括号或引号。"
            ),
            Problem::EventTooLarge => say!(
                lang,
                "This event is not closed within {} KiB, or is nested too deeply.",
                "这个事件在 {} KiB 之内没有结束，或嵌套过深。",
                EVENT_BYTES_MAX >> 10
            ),
            Problem::InexactNumber => say!(
                lang,
                "A number is too large to compare exactly. Write it as a 64-bit integer or a string.",
                "数字过大，无法精确比较。请写成 64 位整数或字符串。"
            ),
            Problem::NotAnEvent(found) => say!(
                lang,
                "Expected an event with a process, type, function and value, but found `{found}`.",
                "应为包含进程、类型、函数和值的事件，实际为 `{found}`。"
            ),
            Problem::SecondHistory => say!(
                lang,
                "A second history starts here. Put each in its own file.",
                "第二份历史记录从这里开始。请把每份记录放在单独的文件中。"
            ),
            Problem::MissingField(field) => {
                say!(lang, "The field `{field}` is missing.", "缺少字段 `{field}`。")
            }
            Problem::RepeatedField(field) => {
                say!(lang, "The field `{field}` appears twice.", "字段 `{field}` 出现了两次。")
            }
            Problem::InvalidField { field, found } => {
                say!(lang, "The field `{field}` cannot be {found}.", "字段 `{field}` 不能是 {found}。")
            }
            Problem::NotAnInteger(field) => say!(
                lang,
                "The field `{field}` must be an integer, or be left out.",
                "字段 `{field}` 必须是整数，或者省略。"
            ),
            Problem::UnknownType(found) => say!(
                lang,
                "Unknown type {found}. Expected invoke, ok, fail or info.",
                "未知类型 {found}。应为 invoke、ok、fail 或 info。"
            ),
            Problem::UnknownFunction(found) => say!(
                lang,
                "Cannot check the function `{found}`. Registers and key-value stores have read, get, write, put, cas, append and delete.",
                "无法检查函数 `{found}`。寄存器和键值存储支持 read、get、write、put、cas、append 和 delete。"
            ),
            Problem::OutOfOrder(field) => say!(
                lang,
                "The `{field}` goes backward. The file must hold one history, sorted by `{field}`.",
                "`{field}` 出现倒退。文件只能包含一份历史记录，并按 `{field}` 排序。"
            ),
            Problem::NoInvocation { process } => say!(
                lang,
                "Process {process} completes an operation that it has not invoked.",
                "进程 {process} 完成了一个它未曾调用的操作。"
            ),
            Problem::NoRealTimeOrder(model) => say!(
                lang,
                "The history has no invocations, so it has no real-time order for {model}. Choose a model that needs none, as in --consistency-models serializable.",
                "历史记录中没有调用事件，因此缺少 {model} 所需的实时顺序。请选择不需要实时顺序的模型，例如 --consistency-models serializable。"
            ),
            Problem::NoSessions(model) => say!(
                lang,
                "The history names no processes, so it has no sessions for {model}. Choose a model that needs none, as in --consistency-models serializable.",
                "历史记录没有注明进程，因此缺少 {model} 所需的会话。请选择不需要会话的模型，例如 --consistency-models serializable。"
            ),
            Problem::StillPending { process, line } => say!(
                lang,
                "Process {process} invokes an operation before the one on line {line} has completed.",
                "进程 {process} 在第 {line} 行的操作完成之前又调用了新的操作。"
            ),
            Problem::Differs { field, line } => say!(
                lang,
                "The `{field}` differs from that of the invocation on line {line}.",
                "`{field}` 与第 {line} 行的调用不一致。"
            ),
            Problem::AmbiguousModel => say!(
                lang,
                "This value may include a key. Choose the model: kv for [key value] pairs, or register (--model).",
                "这个值可能包含键。请选择模型：[key value] 对选 kv，否则选 register（--model）。"
            ),
            Problem::UnexpectedKey => say!(
                lang,
                "This operation has a key, so the history is not about one register. Choose the model kv.",
                "这个操作带有键，因此这不是单个寄存器的历史记录。请选择 kv 模型。"
            ),
            Problem::MissingKey => say!(
                lang,
                "This operation has no key. The model kv needs a `key` field on every operation, or [key value] pairs throughout.",
                "这个操作没有键。kv 模型要求每个操作都有 `key` 字段，或全部使用 [key value] 对。"
            ),
            Problem::CasShape => say!(
                lang,
                "The value of a cas must be a pair: the expected value and the new one.",
                "cas 的值必须是一对值：期望值和新值。"
            ),
            Problem::NotAString => say!(
                lang,
                "In a history with append, all values must be strings, including the initial one.",
                "在含有 append 的历史记录中，所有值（包括初始值）都必须是字符串。"
            ),
            Problem::UnsupportedWorkload(name) => say!(
                lang,
                "This is a history of the {name} workload, which cannot be checked. The models are register, kv, list-append, rw-register, set and counter.",
                "这是 {name} 工作负载的历史记录，无法检查。支持的模型有 register、kv、list-append、rw-register、set 和 counter。"
            ),
            Problem::OtherModel { asked, found } => say!(
                lang,
                "This history fits the model {found}, not {asked} (--model).",
                "这份历史记录属于 {found} 模型，而不是 {asked}（--model）。"
            ),
            Problem::ForeignFunction { model, found } => {
                say!(lang, "The model {model} has no function `{found}`.", "{model} 模型没有函数 `{found}`。")
            }
            Problem::IndependentKeys(model) => say!(
                lang,
                "The model {model} cannot check independent keys. Put each key's history in its own file, without the key.",
                "{model} 模型不支持相互独立的多个键。请把每个键的历史记录放在单独的文件中，并去掉键。"
            ),
            Problem::UnusedOption { flag, model } => say!(
                lang,
                "The option {flag} does not apply to the model {model}.",
                "选项 {flag} 不适用于 {model} 模型。"
            ),
            Problem::TransactionShape { datatype, found } => say!(
                lang,
                "Expected a transaction such as {}, but found `{found}`.",
                "应为形如 {} 的事务，实际为 `{found}`。",
                match datatype {
                    Datatype::List => "[[:append 1 2] [:r 1 [2]]]",
                    Datatype::Register => "[[:w 1 2] [:r 1 2]]",
                }
            ),
            Problem::RepeatedWrite { key, value } => {
                Doubt::RepeatedWrite { key: key.clone(), value: value.clone() }.text(lang)
            }
            Problem::Initial => say!(
                lang,
                "The initial value must be one value, such as 0, nil or \"text\" with its quotes.",
                "初始值必须是单个值，例如 0、nil 或带引号的 \"text\"。"
            ),
        }
    }
}
