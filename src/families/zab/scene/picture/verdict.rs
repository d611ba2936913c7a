//! The headline. The first rule that applies decides.

use lamplight_scene::model::Tone;
use lamplight_scene::say;

use super::ensemble::{Ensemble, Flaw};
use crate::protocol::{Change, Phase, Request};
use crate::scene::headline::{self, Headline};
use crate::scene::znodes::shorten;

type Verdict = (String, Tone);

pub(super) fn of(ensemble: &Ensemble<'_>) -> Verdict {
    reused_epoch(ensemble).or_else(|| flaw(ensemble)).unwrap_or_else(|| progress(ensemble))
}

fn reused_epoch(ensemble: &Ensemble<'_>) -> Option<Verdict> {
    let (id, leader) = ensemble.authority()?;
    let epoch = leader.current_epoch();
    let first = ensemble.moment.cluster.monitor().first_leader(epoch).filter(|first| *first != id)?;
    let (id, first) = (ensemble.name(id), ensemble.name(first));
    let text = say!(
        ensemble.lang,
        "{id} reuses {first}'s epoch {epoch}.",
        "{id} 重复使用了 {first} 的纪元 {epoch}。"
    );
    Some((text, Tone::Bad))
}

fn flaw(ensemble: &Ensemble<'_>) -> Option<Verdict> {
    let (flaw, zxid, id) = ensemble.worst_flaw().filter(|(flaw, ..)| *flaw != Flaw::Surplus)?;
    Some((flaw.text(id, zxid, ensemble.moment.names()), Tone::Bad))
}

fn progress(ensemble: &Ensemble<'_>) -> Verdict {
    let (lang, names) = (ensemble.lang, ensemble.moment.names());
    let headline = headline::of(ensemble.moment.cluster);
    let text = match headline {
        Headline::NoQuorum { .. } => {
            return (
                say!(lang, "Too few servers are available for a quorum.", "可用的服务器未过半数。"),
                Tone::Bad,
            );
        }
        Headline::Leaderless => say!(
            lang,
            "No running server leads, so writes cannot commit.",
            "没有运行中的领导者，写入无法提交。"
        ),
        Headline::Recovering { leader, phase: Phase::Discovery } => {
            let leader = names.of(leader);
            say!(
                lang,
                "In discovery, {leader} collects promises for a new epoch.",
                "{leader} 处于发现阶段，正为新纪元收集承诺。"
            )
        }
        Headline::Recovering { leader, .. } => {
            let leader = names.of(leader);
            say!(
                lang,
                "{leader} must synchronize a quorum before it serves.",
                "{leader} 与过半节点同步后才能提供服务。"
            )
        }
        Headline::Leading { leader, deposed: Some(old), .. } => {
            let (leader, old) = (names.of(leader), names.of(old));
            say!(
                lang,
                "{old} still acts as leader, but {leader} has replaced it.",
                "{old} 已被 {leader} 取代，却仍自认是领导者。"
            )
        }
        Headline::Leading { leader, .. } => {
            let surplus = ensemble.worst_flaw().map(|(flaw, zxid, id)| flaw.text(id, zxid, names));
            let news = surplus.or_else(|| closed_session(ensemble)).or_else(|| spent_watch(ensemble));
            let calm = || match ensemble.moment.shows("epochs") {
                true => headline::text(&headline, names),
                false => say!(lang, "{} is the leader.", "{} 是领导者。", names.of(leader)),
            };
            return (news.unwrap_or_else(calm), Tone::Plain);
        }
    };
    (text, Tone::Contender)
}

/// The latest commit has ended a session that had an ephemeral znode.
fn closed_session(ensemble: &Ensemble<'_>) -> Option<String> {
    let (_, leader) = ensemble.leader?;
    let log = leader.log()?;
    let tree = leader.tree()?;
    let Change::CloseSession(session) = log.get(tree.last_zxid())?.change else { return None };
    let path = ensemble.zxids.iter().find_map(|zxid| match &log.get(*zxid)?.change {
        Change::Create { path, owner, .. } if *owner == Some(session) && tree.get(path).is_none() => {
            Some(shorten(path))
        }
        _ => None,
    })?;
    Some(say!(
        ensemble.lang,
        "Session {session} has ended, and its ephemeral {path} is gone.",
        "会话 {session} 已结束，其临时节点 {path} 已删除。"
    ))
}

/// An application was notified, and has not read again. Under a workload that would pass too quickly to read.
fn spent_watch(ensemble: &Ensemble<'_>) -> Option<String> {
    if ensemble.moment.cluster.setup().workload.is_some() {
        return None;
    }
    ensemble.applications().find_map(|(id, application)| {
        let event = application.notifications().1?;
        let done = application.completions().1.filter(|done| done.result.is_ok())?;
        let has_watched =
            matches!(&done.request, Request::GetData { path, watch: true } if *path == event.path);
        let session = application.session();
        (has_watched && session.pending() == 0 && session.watches().next().is_none()).then(|| {
            say!(
                ensemble.lang,
                "Its watch has fired, so {} must read again.",
                "监视已触发并失效，{} 须重新读取。",
                ensemble.name(id)
            )
        })
    })
}
