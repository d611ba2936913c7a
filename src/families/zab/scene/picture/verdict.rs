//! The note that says what is going right or wrong. The first rule that applies decides.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::Label;
use lamplight_scene::say;

use super::ensemble::{Ensemble, Flaw};
use super::system;
use crate::protocol::{Change, Phase, Request, Server, SessionId, State, Zab, Zxid};
use crate::scene::headline::{self, Headline};

type Verdict = (Label, Tone);

pub(super) fn of(ensemble: &Ensemble<'_>) -> Verdict {
    let (label, tone) = reused_epoch(ensemble)
        .or_else(|| flaw(ensemble))
        .or_else(|| no_quorum(ensemble))
        .or_else(|| deposed(ensemble))
        .unwrap_or_else(|| progress(ensemble));
    // With a rule broken, a healthy moment can follow a violation.
    let has_bug = system::bug(ensemble.moment.options(), ensemble.lang).is_some();
    (label, if tone == Tone::Good && has_bug { Tone::Plain } else { tone })
}

fn reused_epoch(ensemble: &Ensemble<'_>) -> Option<Verdict> {
    let (id, leader) = ensemble.authority()?;
    let epoch = leader.current_epoch();
    let first = ensemble.moment.cluster.monitor().first_leader(epoch).filter(|first| *first != id)?;
    let text = say!(
        ensemble.lang,
        "One epoch, two leaders: {id} has taken epoch {epoch}, which {first} already used.",
        "一个纪元，两个领导者：{id} 采用了 {first} 已用过的纪元 {epoch}。"
    );
    Some((text.into(), Tone::Bad))
}

fn flaw(ensemble: &Ensemble<'_>) -> Option<Verdict> {
    let lang = ensemble.lang;
    let flaws =
        ensemble.shown.iter().filter_map(|id| Some((ensemble.worst_flaw(ensemble.server(*id)?)?, *id)));
    // A crashed server's surplus does not matter until it returns.
    let ((flaw, zxid), id) =
        flaws.filter(|((flaw, _), id)| *flaw != Flaw::Surplus || ensemble.is_up(*id)).min()?;
    let text = |what: &str| match flaw {
        Flaw::Missing => say!(
            lang,
            "{what} was committed, but {id} has gone on without it.",
            "{what} 已提交，但 {id} 缺少它却继续运行。"
        ),
        Flaw::Kept => say!(
            lang,
            "Histories diverge: {id} kept {what}, which the leader does not have.",
            "历史出现分歧：{id} 保留了领导者没有的 {what}。"
        ),
        Flaw::Surplus => say!(
            lang,
            "The leader does not have {what}, so {id} must truncate it.",
            "领导者没有 {what}，因此 {id} 必须截断它。"
        ),
    };
    let tone = if flaw == Flaw::Surplus { Tone::Contender } else { Tone::Bad };
    let (long, short) = (text(&described(ensemble, zxid)), text(&zxid.to_string()));
    let is_leader =
        ensemble.server(id).is_some_and(|it| it.is_established_leader() && it.current_epoch() > zxid.epoch);
    let long = if flaw == Flaw::Missing && is_leader {
        say!(
            lang,
            "{long} A leader must have every earlier commit (primary integrity).",
            "{long}领导者必须拥有此前所有的提交（PrimaryIntegrity）。"
        )
    } else {
        long
    };
    Some((Label::or(long, short), tone))
}

/// `1:2 (create /b)`.
fn described(ensemble: &Ensemble<'_>, zxid: Zxid) -> String {
    ensemble.change(zxid).map_or_else(|| zxid.to_string(), |change| format!("{zxid} ({change})"))
}

fn no_quorum(ensemble: &Ensemble<'_>) -> Option<Verdict> {
    let headline = headline::of(ensemble.moment.cluster);
    matches!(headline, Headline::NoQuorum { .. })
        .then(|| (headline::text(&headline, ensemble.lang).into(), Tone::Bad))
}

fn deposed(ensemble: &Ensemble<'_>) -> Option<Verdict> {
    let (lang, nodes, (id, leader)) = (ensemble.lang, ensemble.moment.cluster.nodes(), ensemble.authority()?);
    let (old, server) = headline::servers(nodes).find(|(_, server)| ensemble.is_deposed(server))?;
    let (epoch, committed) = (leader.current_epoch(), leader.tree()?.last_zxid());
    let stale_sync = nodes.iter().flatten().filter_map(Zab::application).find_map(|application| {
        let done = application.completions().1.filter(|_| application.session().server() == Some(old))?;
        let is_stale = done.zxid < committed && done.zxid.epoch == server.current_epoch();
        (done.request == Request::Sync && done.result.is_ok() && is_stale).then_some(done.zxid)
    });
    let text = match stale_sync {
        Some(zxid) => say!(
            lang,
            "The old leader {old} answered a sync as of {zxid}, but {id} has committed up to {committed}.",
            "旧领导者 {old} 以 {zxid} 的状态响应了 sync，但 {id} 已提交至 {committed}。"
        ),
        None => say!(
            lang,
            "{id} leads epoch {epoch}, but {old} still acts as leader. Its data may be stale.",
            "{id} 领导纪元 {epoch}，但 {old} 仍自认是领导者，其数据可能已过时。"
        ),
    };
    Some((text.into(), Tone::Bad))
}

fn progress(ensemble: &Ensemble<'_>) -> Verdict {
    let (lang, quorum, size) = (ensemble.lang, ensemble.moment.options().quorum(), ensemble.size());
    let text = match ensemble.leader {
        Some((id, leader)) if leader.is_established_leader() => return broadcast(ensemble, id, leader),
        Some((id, leader)) if leader.phase() == Some(Phase::Discovery) => say!(
            lang,
            "Discovery: {id} needs {quorum} of {size} servers to promise a new epoch.",
            "发现阶段：{id} 需要 {size} 台服务器中的 {quorum} 台承诺新纪元。"
        ),
        Some((id, _)) => say!(
            lang,
            "Synchronization: {id} serves once {quorum} of {size} servers have stored its history.",
            "同步阶段：{size} 台服务器中的 {quorum} 台保存 {id} 的历史后，它才提供服务。"
        ),
        None => say!(
            lang,
            "No leader, so no write can commit. An election needs {quorum} of {size} servers.",
            "没有领导者，写入无法提交。选举需要 {size} 台服务器中的 {quorum} 台。"
        ),
    };
    (text.into(), Tone::Contender)
}

fn broadcast(ensemble: &Ensemble<'_>, id: NodeId, leader: &Server) -> Verdict {
    let (lang, epoch) = (ensemble.lang, leader.current_epoch());
    let last = leader.log().map_or(Zxid::ZERO, |log| log.last_zxid());
    let leads = say!(lang, "{id} leads epoch {epoch}.", "{id} 领导纪元 {epoch}。");
    let is_joining = |server: &Server| {
        server.state() == Some(State::Following)
            && server.phase() < Some(Phase::Broadcast)
            && server.vote().is_some_and(|(_, vote)| vote.leader == id)
    };
    let joining = headline::servers(ensemble.moment.cluster.nodes()).find(|(_, server)| is_joining(server));
    let change = leader.log().and_then(|log| log.get(last)).map(|txn| &txn.change);
    let (quorum, size, what) =
        (ensemble.moment.options().quorum(), ensemble.size(), described(ensemble, last));
    let applied = leader.tree().map(|tree| tree.last_zxid());
    let (text, tone) = if let Some(applied) = applied.filter(|applied| *applied < last) {
        // Proposals commit in order, so the oldest one is next.
        let is_pending =
            |zxid: &Zxid| *zxid > applied && leader.log().is_some_and(|log| log.get(*zxid).is_some());
        let what =
            ensemble.zxids.iter().copied().find(is_pending).map_or(what, |next| described(ensemble, next));
        let text = say!(
            lang,
            "{leads} {what} commits once {quorum} of {size} servers have ACKed it.",
            "{leads}{size} 台服务器中的 {quorum} 台确认 {what} 后即可提交。"
        );
        (text, Tone::Plain)
    } else if let Some((follower, _)) = joining {
        let text = say!(
            lang,
            "{leads} {follower} serves clients once its sync phase ends.",
            "{leads}{follower} 在同步阶段结束后才服务客户端。"
        );
        (text, Tone::Plain)
    } else if let Some(Change::CloseSession(session)) = change {
        return (closed_session(ensemble, leader, *session), Tone::Good);
    } else if last == Zxid::ZERO {
        (leads.clone(), Tone::Good)
    } else {
        (say!(lang, "{leads} It has committed up to {what}.", "{leads}已提交至 {what}。"), Tone::Good)
    };
    (Label::or(text, leads), tone)
}

fn closed_session(ensemble: &Ensemble<'_>, leader: &Server, session: SessionId) -> Label {
    let (lang, opened) = (ensemble.lang, session.0);
    let general = say!(
        lang,
        "Session {opened} has ended, and its ephemeral znodes with it.",
        "会话 {opened} 已结束，随会话存亡的临时 znode 随之删除。"
    );
    let gone = ensemble.zxids.iter().find_map(|zxid| match &leader.log()?.get(*zxid)?.change {
        Change::Create { path, owner, .. }
            if *owner == Some(session) && leader.tree()?.get(path).is_none() =>
        {
            Some(path)
        }
        _ => None,
    });
    let Some(path) = gone else { return general.into() };
    let text = say!(
        lang,
        "Session {opened} has ended, so its ephemeral (temporary) {path} is deleted.",
        "会话 {opened} 已结束。它的 {path} 已删除：临时 znode 随会话存亡。"
    );
    Label::or(text, general)
}
