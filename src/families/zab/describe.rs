//! States and results in words, for both findings and narration.

use lamplight_check::evidence::{Lang, say, word};

use crate::protocol::{Error, Phase, Reply, Resolution, State};

pub(crate) fn state_text(state: State) -> &'static str {
    match state {
        State::Looking => "LOOKING",
        State::Following => "FOLLOWING",
        State::Leading => "LEADING",
    }
}

pub(crate) fn phase_text(phase: Phase, lang: Lang) -> &'static str {
    match phase {
        Phase::Election => word!(lang, "election", "选举"),
        Phase::Discovery => word!(lang, "discovery", "发现"),
        Phase::Synchronization => word!(lang, "synchronization", "同步"),
        Phase::Broadcast => word!(lang, "broadcast", "广播"),
    }
}

pub(crate) fn resolution_text(resolution: &Resolution, lang: Lang) -> &'static str {
    match resolution {
        Resolution::Resumed(_) => word!(lang, "session resumed", "会话已恢复"),
        Resolution::Expired => word!(lang, "session expired", "会话已过期"),
        Resolution::Synced => word!(lang, "synced", "已同步"),
        Resolution::Refused => word!(lang, "refused", "已拒绝"),
    }
}

/// Errors keep ZooKeeper's names in both languages.
pub(crate) fn result_text(result: &Result<Reply, Error>, lang: Lang) -> String {
    match result {
        Ok(Reply::Created { path, .. }) => say!(lang, "created {path}", "已创建 {path}"),
        Ok(Reply::Deleted) => say!(lang, "deleted", "已删除"),
        Ok(Reply::Stat(stat)) => say!(lang, "version {}", "版本 {}", stat.version),
        Ok(Reply::Absent) => say!(lang, "absent", "不存在"),
        Ok(Reply::Data { data, stat }) => {
            say!(lang, "“{data}”, version {}", "“{data}”，版本 {}", stat.version)
        }
        Ok(Reply::Children(names)) => format!("[{}]", names.join(", ")),
        Ok(Reply::Synced) => say!(lang, "synced", "已同步"),
        Ok(Reply::Closed) => say!(lang, "closed", "已关闭"),
        Err(error) => format!("{error:?}"),
    }
}
