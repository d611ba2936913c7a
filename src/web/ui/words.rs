//! Sentences that more than one component says.

use super::branches::branch_name;
use crate::lang::time;
use crate::scene::Lang;
use crate::scene::model::BranchView;
use crate::scene::player::Notice;
use crate::scene::telling::problem_text;
use crate::{say, word};

/// A span of time: `84.1 – 96.4 ms`.
pub(crate) fn range(from_us: u64, to_us: u64, lang: Lang) -> String {
    let (from, to) = (time(from_us, lang), time(to_us, lang));
    match (from.rsplit_once(' '), to.rsplit_once(' ')) {
        (Some((figure, unit)), Some((_, other))) if unit == other => format!("{figure} – {to}"),
        _ => format!("{from} – {to}"),
    }
}

/// How slowly the run is shown: `1/50 ×`.
pub(crate) fn speed(slowdown: u32) -> String {
    if slowdown == 1 { "1 ×".to_owned() } else { format!("1/{slowdown} ×") }
}

/// What happened by the way.
pub(crate) fn notice(notice: &Notice, branches: &[BranchView], lang: Lang) -> String {
    match notice {
        Notice::Stopped(reason) => problem_text(reason, &lang),
        Notice::NothingThere => word!(lang, "Nothing more in this direction.", "已经到头了。").to_owned(),
        Notice::GaveValue { .. } => {
            word!(lang, "This step set the value.", "该值是在这一步设置的。").to_owned()
        }
        Notice::AlwaysSo => {
            word!(lang, "The value has not changed since the start.", "该值从一开始就没有变过。").to_owned()
        }
        Notice::NoMilestone => word!(
            lang,
            "No more milestones: the run is in a steady state.",
            "没有更多关键步骤：运行已进入稳定状态。"
        )
        .to_owned(),
        Notice::NothingMore => word!(
            lang,
            "Paused because nothing new happens from here on. Press Play to continue.",
            "之后不再有新情况，播放已暂停。点击播放可以继续。"
        )
        .to_owned(),
        Notice::Branched { left } => {
            let name = branches.iter().find(|branch| branch.id == *left);
            let name = name.map(|branch| branch_name(branch, lang)).unwrap_or_default();
            say!(
                lang,
                "Created a new branch. The previous one is kept as “{}”.",
                "已创建新分支。原分支保留为“{}”。",
                name
            )
        }
        Notice::NotFound => word!(lang, "No other step matches.", "没有其他匹配的步骤。").to_owned(),
        Notice::Deleted { branch, name } if name.is_empty() => {
            say!(lang, "Deleted branch {}.", "分支 {} 已删除。", branch + 1)
        }
        Notice::Deleted { name, .. } => say!(lang, "Deleted “{}”.", "“{}”已删除。", name),
        Notice::Undone { not_repeated: 0 } => {
            word!(lang, "Removed the intervention.", "已移除该干预。").to_owned()
        }
        Notice::Undone { not_repeated } => say!(
            lang,
            "Created a branch without that intervention. Of the later ones, {} could not be replayed.",
            "已创建不含该干预的分支。之后的干预中有 {} 项无法重放。",
            not_repeated
        ),
    }
}

/// What a newcomer needs to know; where there is one column, the panels are below the stage.
pub(crate) fn how_to_begin(lang: Lang, is_narrow: bool) -> &'static str {
    if is_narrow {
        return word!(
            lang,
            "Press Play to start. Tap a node, then ⌄ to inspect it. Tap it again to inject a fault.",
            "点击播放开始。点击节点后再点 ⌄ 可查看状态；再点一次节点可注入故障。"
        );
    }
    word!(
        lang,
        "Press Play or the space bar to start. Click a node to inspect it, and again to inject a fault.",
        "点击播放或按空格键开始。点击节点可查看状态，再点一次可注入故障。"
    )
}

/// What is missing where the browser refuses storage.
pub(crate) fn forgets(lang: Lang) -> &'static str {
    word!(
        lang,
        "Browser storage is blocked, so your language, theme and last run will not be saved. Links to runs still work.",
        "浏览器存储被禁用，语言、主题和上次的运行不会被保存。运行链接仍然有效。"
    )
}

/// Said while the engine of a protocol is being fetched, where that takes long.
pub(crate) fn fetches_engine(lang: Lang) -> &'static str {
    word!(lang, "Loading the protocol engine …", "正在加载协议引擎……")
}

/// Said where the engine of a protocol cannot be fetched or started.
pub(crate) fn no_engine(lang: Lang) -> &'static str {
    word!(
        lang,
        "The protocol engine could not be loaded: its file is missing, truncated or blocked.",
        "无法加载协议引擎：文件缺失、不完整或被拦截。"
    )
}

/// Said where a tour's script cannot be fetched.
pub(crate) fn no_tour(lang: Lang) -> &'static str {
    word!(lang, "The tour could not be loaded. Check your connection.", "无法加载导览。请检查网络连接。")
}

/// The button beside a failure that may pass.
pub(crate) fn try_again(lang: Lang) -> &'static str {
    word!(lang, "Try again", "再试一次")
}

/// Said where an engine has stopped.
pub(crate) fn engine_stopped(lang: Lang) -> &'static str {
    word!(
        lang,
        "The protocol engine stopped because of an internal error. You can reopen your run.",
        "协议引擎因内部错误而停止。你可以重新打开这次运行。"
    )
}

/// Said while the engine has been at work for some seconds.
pub(crate) fn engine_at_work(lang: Lang) -> &'static str {
    word!(lang, "The engine is still working.", "引擎仍在计算。")
}

/// What somebody can do who does not want to wait for it.
pub(crate) fn stop_engine(lang: Lang) -> &'static str {
    word!(lang, "Stop engine", "停止引擎")
}

/// Said where somebody has stopped it.
pub(crate) fn engine_given_up(lang: Lang) -> &'static str {
    word!(
        lang,
        "You stopped the engine. You can reopen your run as it was before.",
        "你已停止引擎。可以重新打开之前的运行。"
    )
}

/// What is missing where the browser gives the page no worker.
pub(crate) fn paints_itself(lang: Lang) -> &'static str {
    word!(
        lang,
        "This browser cannot render in a background worker, so large runs may be less smooth.",
        "此浏览器无法在后台线程中绘图，运行规模较大时动画可能不够流畅。"
    )
}

/// Said in a frame, where a browser may refuse to save a file without telling the page.
pub(crate) fn may_not_save(lang: Lang) -> &'static str {
    word!(
        lang,
        "Download requested. If no file appears, the enclosing frame blocks downloads: open this page in its own tab.",
        "已请求下载。如果没有收到文件，说明外层框架禁止下载：请在单独的标签页中打开本页面。"
    )
}

/// Said where the browser refuses.
pub(crate) fn no_full_screen(lang: Lang) -> &'static str {
    word!(lang, "The browser does not allow full screen here.", "浏览器不允许页面在这里全屏显示。")
}

/// `step 212`.
pub(crate) fn step(step: u32, lang: Lang) -> String {
    say!(lang, "step {}", "第 {} 步", step)
}

/// How to begin in Watch.
pub(crate) fn how_to_watch(lang: Lang, is_narrow: bool) -> &'static str {
    if !is_narrow {
        return word!(
            lang,
            "Press Play or the space bar to start. Click a node or a message to inject a fault.",
            "点击播放或按空格键开始。点击节点或消息可注入故障。"
        );
    }
    word!(
        lang,
        "Press Play to start. Tap a node or a message to inject a fault.",
        "点击播放开始。点击节点或消息可注入故障。"
    )
}
