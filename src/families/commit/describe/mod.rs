//! Text that findings and narration share.

pub(crate) mod paxos_commit;

use lamplight_check::evidence::{Lang, say, word};

use crate::protocol::{BranchState, Outcome, ProcessState, Timer, Vote};

pub(crate) fn outcome_text(outcome: Outcome, lang: Lang) -> &'static str {
    match outcome {
        Outcome::Commit => word!(lang, "commit", "提交"),
        Outcome::Abort => word!(lang, "abort", "中止"),
    }
}

pub(crate) fn vote_text(vote: Vote, lang: Lang) -> &'static str {
    match vote {
        Vote::Yes => word!(lang, "yes", "赞成"),
        Vote::No(_) => word!(lang, "no", "反对"),
        Vote::ReadOnly => word!(lang, "read-only", "只读"),
    }
}

pub(crate) fn state_text(state: ProcessState, lang: Lang) -> &'static str {
    match state {
        ProcessState::Uncertain => word!(lang, "uncertain", "不确定"),
        ProcessState::Committable => word!(lang, "committable", "可提交"),
        ProcessState::Recovered => word!(lang, "recovered", "崩溃后恢复"),
    }
}

pub(crate) fn branch_text(state: BranchState, lang: Lang) -> &'static str {
    match state {
        BranchState::Working => word!(lang, "executing", "执行中"),
        BranchState::Worked => word!(lang, "executed", "已执行"),
        BranchState::Preparing => word!(lang, "preparing", "准备中"),
        BranchState::Prepared => word!(lang, "in doubt", "存疑"),
        BranchState::PreCommitted => word!(lang, "committable", "可提交"),
        BranchState::Committing => word!(lang, "committing", "提交中"),
    }
}

pub(crate) fn timer_name(timer: Timer, lang: Lang) -> String {
    let t = timer.transaction();
    match timer {
        Timer::Work(_) => say!(lang, "{t} execution", "{t} 执行"),
        Timer::Answers(_) => say!(lang, "{t} response", "{t} 响应"),
        Timer::Retransmit(_) => say!(lang, "{t} retry", "{t} 重试"),
        Timer::Prepare(_) => say!(lang, "{t} prepare", "{t} 等待准备"),
        Timer::Decision(_) => say!(lang, "{t} decision", "{t} 等待决定"),
        Timer::Election(_) => say!(lang, "{t} election", "{t} 选举"),
        Timer::Backup(_) => say!(lang, "{t} backup", "{t} 备份协调者"),
    }
}
