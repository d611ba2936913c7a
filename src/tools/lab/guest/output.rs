//! What a program returns for one input. `runtime/guest/` writes it, but a program can interfere, so nothing is trusted.

use std::sync::Arc;

use lamplight_scene::{Lang, say};
use serde::{Deserialize, Serialize};

use super::figure::Declared;
use super::view::View;
use crate::text::clipped;

pub(crate) const OUTPUT_BYTES_MAX: usize = 256 * 1024;
pub(crate) const ACTIONS_MAX: usize = 1_000;
const ERROR_CHARS_MAX: usize = 200;

#[derive(Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Output {
    /// Each with the line that caused it.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub actions: Vec<(u32, Action)>,
    /// The lines that ran.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub lines: Vec<u32>,
    /// The timer that fired, if the input was one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub timer: Option<Timer>,
    /// Absent if it is unchanged.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub view: Option<Arc<View>>,
    /// Only the first output of a program has one, and no tape does.
    #[serde(skip_serializing)]
    pub figure: Option<Declared>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub error: Option<ProgramError>,
}

impl Output {
    pub(crate) fn parse(text: &str) -> Output {
        if text.len() > OUTPUT_BYTES_MAX {
            return Output::failed(ErrorKind::Output);
        }
        let output = serde_json::from_str(text).ok().filter(|it: &Output| it.actions.len() <= ACTIONS_MAX);
        if let Some(Output { figure: Some(Declared(Err(problem))), .. }) = &output {
            let error = ProgramError::new(ErrorKind::Usage, &format!("node.show(view, figure): {problem}"));
            return Output { error: Some(error), ..Output::default() };
        }
        output.unwrap_or_else(|| Output::failed(ErrorKind::Unreadable))
    }

    pub(crate) fn failed(kind: ErrorKind) -> Output {
        Output { error: Some(ProgramError::new(kind, "")), ..Output::default() }
    }
}

#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Timer {
    /// The line that set it.
    pub line: u32,
    /// The call that it ends.
    pub rpc: Option<Rpc>,
}

#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Rpc {
    pub dest: String,
    pub kind: String,
}

/// Bodies and records are JSON text.
#[derive(Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Action {
    Send { node: u16, kind: String, body: Arc<str> },
    Reply { client: u16, request: u64, body: Arc<str> },
    Timer { id: u32, after_us: u64 },
    Cancel { id: u32 },
    Append { record: Arc<str> },
    Rewrite { records: Vec<Arc<str>> },
    Sync { id: u64 },
    Log { text: String },
}

#[derive(Clone, Copy, PartialEq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum ErrorKind {
    Syntax,
    Exception,
    NoHandler,
    Usage,
    Loop,
    Memory,
    Stack,
    Output,
    Timers,
    Flood,
    Volume,
    Unreadable,
    Nondeterministic,
    Interpreter,
    Exit,
    /// With what it did not respond to.
    Hang,
    Deaf,
    NotJson,
    Protocol,
    /// Not the program's fault: the run has left its tape.
    OffTape,
}

/// It halts the node until its next restart.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct ProgramError {
    pub kind: ErrorKind,
    /// 0 if it is unknown.
    pub line: u32,
    pub text: String,
}

impl ProgramError {
    pub(crate) fn new(kind: ErrorKind, text: &str) -> ProgramError {
        ProgramError { kind, line: 0, text: clipped(text, ERROR_CHARS_MAX) }
    }

    pub(crate) fn sentence(&self, node: &str, lang: Lang) -> String {
        let (text, line) = (clipped(&self.text, ERROR_CHARS_MAX), self.line);
        let what = match self.kind {
            ErrorKind::Syntax => both!("the program has a syntax error: {text}", "程序有语法错误：{text}"),
            ErrorKind::Exception => both!("uncaught {text}", "未捕获的异常 {text}"),
            ErrorKind::NoHandler => both!(
                "it has no handler for “{text}”. Add one with node.on",
                "没有“{text}”的处理函数，请用 node.on 添加"
            ),
            ErrorKind::Usage => both!("invalid arguments. Expected {text}", "参数无效，应为 {text}"),
            ErrorKind::Loop => both!(
                "the step does not end. Look for an endless loop, or one that awaits no message, timer or sync",
                "这一步无法结束。请检查是否有死循环，或不等待消息、定时器、sync 的 await 循环"
            ),
            ErrorKind::Memory => both!("the program is out of memory", "程序耗尽了内存"),
            ErrorKind::Stack => both!(
                "the stack overflows. Look for endless recursion or deeply nested data",
                "栈溢出。请检查是否有无限递归或嵌套过深的数据"
            ),
            ErrorKind::Output => both!(
                "one step produces more than 1,000 messages, writes, timers and logs, or more than 256 KB",
                "一步之内产生了超过 1,000 个消息、写入、定时器和日志，或超过 256 KB 的数据"
            ),
            ErrorKind::Timers => {
                both!("more than 1,024 timers and RPCs are pending", "待处理的定时器和 RPC 超过 1,024 个")
            }
            ErrorKind::Flood => both!(
                "it floods the network with more than {text} messages in a second",
                "它在一秒内发送了超过 {text} 条消息"
            ),
            ErrorKind::Volume => both!(
                "it has sent, received, written and shown more than 32 MB",
                "它发送、接收、写入和显示的数据已超过 32 MB"
            ),
            ErrorKind::Unreadable => both!(
                "its output cannot be read. A shown value may be nested too deeply",
                "无法读取它的输出，显示的值可能嵌套过深"
            ),
            ErrorKind::Nondeterministic => both!(
                "the program is not deterministic: the same inputs gave another output",
                "程序不是确定性的：相同的输入产生了不同的输出"
            ),
            ErrorKind::Interpreter => {
                both!("the interpreter has stopped after an earlier error", "解释器已因先前的错误而停止")
            }
            ErrorKind::Exit => both!("the program ended ({text})", "程序已退出（{text}）"),
            ErrorKind::Hang => both!(
                "the program did not respond to {text} in time. It hangs, or does not flush its standard output",
                "程序未能及时响应 {text}。它可能已挂起，或没有刷新标准输出"
            ),
            ErrorKind::Deaf => both!("the program does not read its standard input", "程序没有读取标准输入"),
            ErrorKind::NotJson => both!(
                "the program printed “{text}”, which is not JSON. Write logs to standard error",
                "程序输出的“{text}”不是 JSON。请把日志写到标准错误"
            ),
            ErrorKind::Protocol => {
                both!("the program printed an invalid message: {text}", "程序输出了无效的消息：{text}")
            }
            ErrorKind::OffTape => both!(
                "the tape does not say what the program does here. A tape replays only the run that was recorded",
                "录制文件中没有程序在此处的行为。它只能重放录制时的那次运行"
            ),
        };
        let place =
            if line == 0 { String::new() } else { say!(lang, " at line {line}", "在第 {line} 行") };
        say!(lang, "{node} halts{place}: {}.", "{node} {place}停止运行：{}。", what.get(lang))
    }
}
