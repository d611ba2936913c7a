//! Why a scenario, a link or a file cannot be opened.

use super::script::ScriptError;
use super::workbench::Workbench;
use super::{Lang, problems, telling};
use crate::scenario::json::FileError;
use crate::scenario::link::LinkError;
use crate::scenario::text::NotText;
use crate::{say, word};

/// Why something could not be opened, and what could be saved of it.
pub struct OpenError {
    /// What was wrong, in technical terms.
    pub cause: OpenCause,
    /// What could be saved, paused.
    pub salvaged: Option<Box<dyn Workbench>>,
}

/// Why something could not be opened.
#[derive(Clone, PartialEq, Debug, thiserror::Error)]
pub enum OpenCause {
    /// There is no built-in scenario of this name.
    #[error("unknown scenario `{0}`")]
    Unknown(String),
    /// The link is wrong.
    #[error("{0}")]
    Link(#[from] LinkError),
    /// The file is wrong.
    #[error("{0}")]
    File(#[from] FileError),
    /// The script does not run to its end.
    #[error("{0}")]
    Script(Box<ScriptError>),
    /// The protocol cannot read a command of a fault plan, for this reason.
    #[error("{0}")]
    Command(String),
    /// Something that was done in the run cannot be done.
    #[error("at step {step}: {problem}")]
    Run {
        /// Where the run ends.
        step: u32,
        /// Why.
        problem: crate::sim::Problem,
    },
}

impl OpenCause {
    /// What was wrong and what to do, for a person.
    pub fn text(&self, lang: Lang) -> String {
        let plain = |text: &'static str| text.to_owned();
        match self {
            OpenCause::Unknown(name)
            | OpenCause::Link(LinkError::Preset(name))
            | OpenCause::File(FileError::Preset(name)) => {
                say!(
                    lang,
                    "Unknown scenario “{name}”. Choose one from the list.",
                    "未知场景“{name}”。请从列表中选择。"
                )
            }
            OpenCause::Link(LinkError::Protocol(name)) | OpenCause::File(FileError::Protocol(name, _)) => {
                say!(lang, "Unknown protocol “{name}”.", "未知协议“{name}”。")
            }
            OpenCause::Link(LinkError::NotALink) => plain(word!(
                lang,
                "This is not a link to a run. Copy the whole URL.",
                "这不是运行链接。请复制完整的地址。"
            )),
            OpenCause::Link(LinkError::TooLong(_)) => {
                plain(word!(lang, "The link is too long.", "链接过长。"))
            }
            OpenCause::Link(LinkError::Newer(_)) | OpenCause::File(FileError::Newer(_)) => plain(word!(
                lang,
                "This run was saved by a newer version of Lamplight. Reload the page to update.",
                "这次运行由更新版本的 Lamplight 保存。请刷新页面以更新。"
            )),
            OpenCause::Link(LinkError::Damaged) => plain(word!(
                lang,
                "The link is damaged: characters are missing or were changed. Ask the sender for a new copy.",
                "链接已损坏：字符缺失或被改动。请让发送者重新发送。"
            )),
            OpenCause::Link(LinkError::EarlierUnread) => plain(word!(
                lang,
                "The link was created by an earlier version of Lamplight, and its settings are no longer supported.",
                "该链接由较早版本的 Lamplight 生成，其设置已不再受支持。"
            )),
            OpenCause::Link(LinkError::Invalid(invalid)) | OpenCause::File(FileError::Invalid(invalid)) => {
                let list = problems::errors_text(invalid, lang);
                say!(lang, "Invalid settings: {list}.", "设置无效：{list}。")
            }
            OpenCause::File(FileError::TooLong(_)) => {
                plain(word!(lang, "The file is too large.", "文件过大。"))
            }
            OpenCause::File(FileError::NotAScenario) => plain(word!(
                lang,
                "This is not a scenario file. If it is a script, start it with a `protocol` or `scenario` line.",
                "这不是场景文件。如果它是脚本，请以 `protocol` 或 `scenario` 行开头。"
            )),
            OpenCause::File(FileError::NotText(NotText { at, byte })) => say!(
                lang,
                "This is not a scenario file: byte 0x{byte:02X} at position {at} is not UTF-8. Save the file as UTF-8.",
                "这不是场景文件：位置 {at} 处的字节 0x{byte:02X} 不是 UTF-8。请将文件保存为 UTF-8。"
            ),
            OpenCause::File(FileError::Form(error)) => {
                let what = error.text(lang);
                say!(lang, "Cannot read the scenario file: {what}.", "无法读取此场景文件：{what}。")
            }
            OpenCause::Script(_) | OpenCause::Command(_) => self.to_string(),
            OpenCause::Run { step, problem } => {
                let problem = telling::problem_text(problem, &lang);
                say!(lang, "The run ends at step {step}: {problem}", "运行在第 {step} 步中断：{problem}")
            }
        }
    }
}
