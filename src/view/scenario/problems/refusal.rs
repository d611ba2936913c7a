//! Why the cluster refuses an intervention, in the reader's language.

use crate::lang::Lang;
use crate::names::{Names, sentence};
use crate::sim::Problem;
use crate::{say, word};

/// Translates what a [`Problem::Full`] counts.
fn unit(what: &str, lang: Lang) -> &str {
    match what {
        "steps" => word!(lang, "steps", "步"),
        "branches" => word!(lang, "branches", "个分支"),
        "events" => word!(lang, "events", "个事件"),
        "pending events" => word!(lang, "pending events", "个待处理事件"),
        other => other,
    }
}

/// Why something could not be done, as the end of a sentence.
pub fn hindrance_text(problem: &Problem, names: &dyn Names) -> String {
    let lang = names.lang();
    match problem {
        Problem::NoSuchParty { address } => say!(lang, "{address} does not exist", "{address} 不存在"),
        Problem::NoSuchEvent { event } => {
            say!(lang, "event {} is not pending", "事件 {} 不在待处理队列中", event.0)
        }
        Problem::Down { node } => say!(lang, "{} is not running", "{} 未在运行", names.of(*node)),
        Problem::Running { node } => say!(lang, "{} is already running", "{} 已在运行", names.of(*node)),
        Problem::OutOfBounds(error) => super::bound_text(error, lang),
        Problem::Full { what, limit } => {
            say!(lang, "the limit of {limit} {} has been reached", "已达上限：{limit} {}", unit(what, lang))
        }
        Problem::AtRest => word!(lang, "nothing is pending", "没有待处理的事件").to_owned(),
    }
}

/// Why the cluster refuses something, and what to do.
pub fn problem_text(problem: &Problem, names: &dyn Names) -> String {
    sentence(names, &|names| advice(problem, names))
}

fn advice(problem: &Problem, names: &dyn Names) -> String {
    let lang = names.lang();
    match problem {
        Problem::NoSuchParty { address } => say!(lang, "{address} does not exist.", "{address} 不存在。"),
        Problem::NoSuchEvent { .. } => word!(
            lang,
            "That event is no longer pending. Step back to act on it.",
            "该事件已不在待处理队列中。请先后退再操作。"
        )
        .to_owned(),
        Problem::Down { node } => say!(
            lang,
            "{} is not running. Restart or resume it first.",
            "{} 没有在运行。请先重启或恢复它。",
            names.of(*node)
        ),
        Problem::Running { node } => {
            say!(
                lang,
                "{} is running. Crash or pause it first.",
                "{} 正在运行。请先让它崩溃或暂停。",
                names.of(*node)
            )
        }
        Problem::OutOfBounds(_) => say!(lang, "{}.", "{}。", hindrance_text(problem, names)),
        Problem::Full { what, limit } => say!(
            lang,
            "The run has reached its limit of {limit} {}. Start over or step back.",
            "运行已达到上限：{limit} {}。请重新开始或后退。",
            unit(what, lang)
        ),
        Problem::AtRest => {
            word!(lang, "No events are pending: the run is idle.", "没有待处理的事件：集群已空闲。")
                .to_owned()
        }
    }
}
