//! Names the cause of a mistake that comes from the habits of other languages.

use super::header::protocol_of;
use super::report::ScriptError;
use super::statement::Origin;
use super::words::{Line, raw_lines};
use crate::lang::Lang;
use crate::plan::{Action, Refusal, Statement};
use crate::say;

const OTHER_QUOTES: [char; 4] = ['\'', '‘', '「', '『'];
const END_MARKS: [char; 2] = [';', ','];
/// How many lines of a title or of front matter are looked through.
const PREAMBLE_LINES_MAX: usize = 20;

/// The error with a better suggestion, if its line has such a mistake.
pub(super) fn explained(error: Box<ScriptError>, script: &str, lang: Lang) -> Box<ScriptError> {
    let mut lines = raw_lines(script).take(PREAMBLE_LINES_MAX);
    if let (Some((first, _)), None) = (lines.next(), protocol_of(script))
        && let Some((start, _)) = lines.find(|(_, line)| protocol_of(line).is_some())
    {
        let cause = say!(lang, "A script has no title or front matter.", "脚本不能有标题或 front matter。");
        let remedy = say!(
            lang,
            "Remove what is above line {start}, or make it a comment with `#`.",
            "请删除第 {start} 行之前的内容，或用 `#` 把它变成注释。"
        );
        return ScriptError::new(first, 1, cause, remedy, lang);
    }
    let Some((number, raw)) = raw_lines(script).find(|(number, _)| *number == error.line) else {
        return error;
    };
    let line = Line::new(number, raw);
    let text = line.words(lang).rest;
    let found = raw.chars().nth((error.column as usize).saturating_sub(1));
    let remedy = match (found.filter(|it| OTHER_QUOTES.contains(it)), text.chars().last()) {
        (Some(quote), _) => say!(lang, "Use double quotes instead of {quote}.", "请用双引号代替 {quote}。"),
        (_, Some(mark)) if END_MARKS.contains(&mark) => {
            say!(lang, "Remove the `{mark}` at the end of the line.", "请删除行尾的 `{mark}`。")
        }
        // There, it could be a user's key or value.
        _ if text.contains(" // ") => {
            say!(lang, "After a statement, start a comment with `#`.", "语句之后的注释请以 `#` 开头。")
        }
        _ => return error,
    };
    ScriptError::new(error.line, error.column, error.message, remedy, lang)
}

/// A command's words are the user's text, so a mark at its end is kept. It gets a hint.
pub(super) fn trailing_marks(statements: &[Statement], origins: &[Origin<'_>]) -> Vec<String> {
    let hint = |(statement, Origin { start, .. }): (&Statement, &Origin<'_>)| {
        let (Statement::Act { action: Action::Command { command, .. }, .. }
        | Statement::Request { command, .. }) = statement
        else {
            return None;
        };
        let mark = command.trim_end().chars().last().filter(|mark| END_MARKS.contains(mark))?;
        let (line, last) = (start.line(), command.split_whitespace().last()?);
        Some(say!(
            start.lang,
            "Line {line}: the `{mark}` at the end is part of the word `{last}`. Remove it unless you mean that.",
            "第 {line} 行：行尾的 `{mark}` 是 `{last}` 的一部分。如果不是有意的，请删除它。"
        ))
    };
    statements.iter().zip(origins).filter_map(hint).collect()
}

/// Outside an `expect`, `c1 was answered` stays true after the first response, so it cannot wait for a later command.
pub(super) fn repeated_answers(statements: &[Statement], origins: &[Origin<'_>]) -> Vec<String> {
    let (mut asked, mut asked_again, mut hints) = (Vec::new(), Vec::new(), Vec::new());
    for (statement, Origin { start, .. }) in statements.iter().zip(origins) {
        match statement {
            Statement::Act { action: Action::Command { client, .. }, .. } => {
                if asked.contains(client) { &mut asked_again } else { &mut asked }.push(*client);
            }
            Statement::Until { condition, .. } => {
                let Some(client) = condition.answered_client() else { continue };
                asked.push(client);
                let line = start.line();
                hints.extend(asked_again.contains(&client).then(|| say!(
                    start.lang,
                    "Line {line}: an earlier response is enough for this condition. To wait for the response to the latest command, write `expect {client} was answered`.",
                    "第 {line} 行：更早的响应就足以让这个条件成立。要等待最近一条命令的响应，请写 `expect {client} was answered`。"
                )));
            }
            _ => {}
        }
    }
    hints
}

/// Each message that a standing `delay` holds up is an intervention, and a run has a limited number of those.
pub(super) fn lasting_delay(origins: &[Origin<'_>]) -> Option<String> {
    let at = origins.iter().map(|origin| origin.start).find(|start| {
        let mut words = *start;
        words.takes("delay") && !words.takes("next")
    })?;
    let line = at.line();
    Some(say!(
        at.lang,
        "Line {line}: `delay` uses an intervention for each message. For a lasting latency, use `group` and `rtt`.",
        "第 {line} 行：`delay` 对每条消息都要用一次干预。要设置持续的延迟，请使用 `group` 和 `rtt`。"
    ))
}

/// Raft's leader refuses a membership change until the previous one is committed, which is later than it takes effect.
pub(super) fn unfinished_change(refusals: &[Refusal], origins: &[Origin<'_>]) -> Option<String> {
    let at = origins.get(refusals.iter().find(|refusal| refusal.is_too_early)?.statement)?.start;
    let line = at.line();
    Some(say!(
        at.lang,
        "Line {line}: to let the previous change finish, write `wait until not leader.changing` above this line.",
        "第 {line} 行：要等上一次变更完成，请在这一行之前写 `wait until not leader.changing`。"
    ))
}
