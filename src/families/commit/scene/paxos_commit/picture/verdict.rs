//! The outcome of the transaction in focus, and what it follows from.

use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::{say, word};

use super::name;
use crate::protocol::paxos_commit::{PaxosCommit, Vote};
use crate::protocol::{AbortCause, Duty, Outcome};
use crate::scene::causes::outcome_text;
use crate::scene::picture::note::Verdict;

pub(super) fn verdict(moment: &Moment<'_, PaxosCommit>) -> Verdict {
    let (lang, quorum) = (moment.lang, moment.options().quorum());
    let rule = word!(
        lang,
        "It commits if Prepared (yes) is chosen for every bank.",
        "每家银行的票都选定为 Prepared（赞成）才能提交。"
    );
    let Some(watch) = moment.cluster.monitor().focus() else {
        let rule = word!(
            lang,
            "The acceptors store each bank's vote with a separate run of Paxos.",
            "接受者为每家银行的投票各运行一次 Paxos。"
        );
        return Verdict::new(say!(lang, "No transaction yet", "还没有事务"), Tone::Plain, rule);
    };
    let (t, running) = (watch.txn.id, || moment.cluster.nodes().iter().flatten());
    let chosen = |site| watch.chosen(site, quorum).next().map(|(_, is_prepared)| is_prepared);
    let all_prepared = watch.txn.participants.iter().all(|site| chosen(site) == Some(true));
    let Some((by, outcome)) = watch.decision else {
        let working = running().filter(|node| node.is_acceptor && !matches!(node.duty, Duty::Out(_))).count();
        if working < usize::from(quorum) {
            let reason = say!(
                lang,
                "Working acceptors: {working}. A new ballot needs {quorum}.",
                "正常的接受者有 {working} 个，新提案需要 {quorum} 个。"
            );
            return Verdict::blocked(t, reason, lang);
        }
        let learning = word!(
            lang,
            "Every chosen vote is Prepared (yes); a leader has yet to learn that.",
            "所有的票都已选定为 Prepared（赞成），但领导者还不知道。"
        );
        return Verdict::undecided(t, if all_prepared { learning } else { rule }, lang);
    };
    let opposite = Some((t, outcome.opposite()));
    let by_name = name(moment, by);
    if let Some(other) =
        running().find(|node| node.leader.last_decided == opposite || node.manager.last_ended == opposite)
    {
        let (first, second) = (outcome_text(outcome, lang), outcome_text(outcome.opposite(), lang));
        let other = name(moment, other.id);
        let reason = match outcome {
            Outcome::Abort if all_prepared => say!(
                lang,
                "Every chosen vote is Prepared and {other} committed, but {by_name} aborted.",
                "所有的票都选定为 Prepared，{other} 已提交，{by_name} 却中止了。"
            ),
            _ => say!(
                lang,
                "Decided {first} at {by_name}, but {second} at {other}.",
                "{by_name} 决定{first}，{other} 却决定{second}。"
            ),
        };
        return Verdict::violated(t, reason, lang);
    }
    let refused = watch.txn.participants.iter().find(|site| chosen(*site) == Some(false));
    let was_missing = |site| {
        let mut votes = running().filter_map(|node| node.acceptor.transactions.get(&t)?.vote_of(site));
        votes.any(|accepted| matches!(accepted.vote, Vote::Aborted(AbortCause::VoteTimeout { .. })))
    };
    let reason = match (outcome, refused) {
        (Outcome::Abort, Some(site)) if was_missing(site) => {
            say!(
                lang,
                "A leader found no vote from {}, so it proposed Aborted (no) in its place.",
                "领导者没有找到{} 的投票，于是代为提议 Aborted（反对）。",
                name(moment, site)
            )
        }
        (Outcome::Commit, _) if all_prepared && by != watch.leader => {
            say!(
                lang,
                "Every chosen vote is Prepared (yes); {by_name} took over and decided.",
                "所有的票都选定为 Prepared（赞成）；{by_name} 接任领导者并做出决定。"
            )
        }
        (Outcome::Commit, _) if all_prepared => {
            say!(lang, "Every chosen vote is Prepared (yes).", "所有的票都选定为 Prepared（赞成）。")
        }
        (Outcome::Abort, Some(site)) => {
            say!(
                lang,
                "The vote chosen for {} is Aborted (no).",
                "{} 的票选定为 Aborted（反对）。",
                name(moment, site)
            )
        }
        _ => say!(lang, "Decided by {by_name}.", "由{by_name} 决定。"),
    };
    Verdict::decided(t, outcome, reason, lang)
}
