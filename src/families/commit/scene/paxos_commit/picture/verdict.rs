//! The outcome of the transaction in focus, and what it follows from.

use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::{say, word};

use super::acceptor_name;
use crate::protocol::paxos_commit::{PaxosCommit, Vote};
use crate::protocol::{AbortCause, Duty, Outcome};
use crate::scene::causes::outcome_text;
use crate::scene::picture::parts::{self, Verdict};

pub(super) fn verdict(moment: &Moment<'_, PaxosCommit>) -> Verdict {
    let (lang, quorum) = (moment.lang, moment.options().quorum());
    let rule =
        word!(lang, "It commits if every instance chooses Prepared.", "所有实例都选定 Prepared 才能提交。");
    let Some(watch) = moment.cluster.monitor().focus() else {
        let rule = word!(
            lang,
            "Each bank's vote has its own Paxos instance.",
            "每家银行的投票各有一个 Paxos 实例。"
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
            return Verdict::new(
                parts::titled(say!(lang, "{t} is blocked", "{t} 被阻塞"), lang),
                Tone::Bad,
                reason,
            );
        }
        let learning = word!(
            lang,
            "All instances chose Prepared; a leader has yet to learn that.",
            "所有实例都已选定 Prepared，但领导者还不知道。"
        );
        return Verdict::new(
            parts::titled(say!(lang, "{t} is undecided", "{t} 尚未决定"), lang),
            Tone::Plain,
            if all_prepared { learning } else { rule },
        );
    };
    let opposite = Some((t, outcome.opposite()));
    let by_name = acceptor_name(moment, by);
    if let Some(other) =
        running().find(|node| node.leader.last_decided == opposite || node.manager.last_ended == opposite)
    {
        let (first, second) = (outcome_text(outcome, lang), outcome_text(outcome.opposite(), lang));
        let other = acceptor_name(moment, other.id);
        let reason = match outcome {
            Outcome::Abort if all_prepared => say!(
                lang,
                "Every instance chose Prepared and {other} committed, but {by_name} aborted.",
                "所有实例都选定 Prepared，{other} 已提交，{by_name} 却中止了。"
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
                "A leader found no vote from {}, so that instance chose Aborted.",
                "领导者没有找到{} 的投票，该实例因此选定 Aborted。",
                parts::bank(site, lang)
            )
        }
        (Outcome::Commit, _) if all_prepared && by != watch.leader => {
            say!(
                lang,
                "Every instance chose Prepared; {by_name} took over and finished.",
                "所有实例都选定了 Prepared；{by_name} 接管并完成了提交。"
            )
        }
        (Outcome::Commit, _) if all_prepared => {
            say!(lang, "Every instance chose Prepared.", "所有实例都选定了 Prepared。")
        }
        (Outcome::Abort, Some(site)) => {
            say!(
                lang,
                "The instance for {}'s vote chose Aborted.",
                "{} 的实例选定了 Aborted。",
                parts::bank(site, lang)
            )
        }
        _ => say!(lang, "Decided by {by_name}.", "由{by_name} 决定。"),
    };
    match outcome {
        Outcome::Commit => {
            Verdict::new(parts::titled(say!(lang, "{t} commits", "{t} 提交"), lang), Tone::Good, reason)
        }
        Outcome::Abort => {
            Verdict::new(parts::titled(say!(lang, "{t} aborts", "{t} 中止"), lang), Tone::Contender, reason)
        }
    }
}
