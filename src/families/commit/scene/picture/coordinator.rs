//! The coordinator's card: its phases, with the votes that it has and the decision in its log.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{Block, Card, CardStyle, Content, Fill, Label, Slots, Subject, Tile};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use super::evidence::Evidence;
use super::focus::Focus;
use super::{log, parts};
use crate::protocol::{
    AbortCause, COORDINATOR, CommitViolation, Duty, Ended, Node, Outcome, Phase, TransactionId, Vote,
};
use crate::scene::Drawn;
use crate::scene::beats::{number, transaction_tag};
use crate::scene::phase_text;

pub(super) fn card<V: Drawn>(moment: &Moment<'_, Node<V>>, focus: Option<&Focus<'_>>, is_wide: bool) -> Card {
    let lang = moment.lang;
    let status = match (moment.cluster.node(COORDINATOR).map(Node::duty), focus) {
        (Some(Duty::Starting), _) => say!(lang, "starting", "启动中"),
        (_, Some(Focus { book: Some(book), .. })) if book.phase == Phase::Working => {
            say!(lang, "executing", "执行中")
        }
        (_, Some(Focus { book: Some(book), .. })) => phase_text(book, lang),
        (_, Some(focus)) => match focus.decision_of(COORDINATOR) {
            Some(outcome) => parts::ended(outcome, focus.is_split(), lang).0.to_owned(),
            None => say!(lang, "not tracking {}", "无 {} 记录", transaction_tag(focus.t)),
        },
        (_, None) => String::new(),
    };
    let ended =
        focus.and_then(|focus| Some(parts::ended(focus.decision_of(COORDINATOR)?, focus.is_split(), lang)));
    let (status, tone) = match focus.is_some_and(|focus| focus.guesses.iter().any(|guess| guess.is_reported))
    {
        true => (
            Label::or(word!(lang, "damage reported", "已收到不一致报告"), word!(lang, "damage", "不一致")),
            Tone::Bad,
        ),
        false if matches!(moment.cluster.node(COORDINATOR).map(Node::duty), Some(Duty::Out(_))) => (
            Label::or(
                word!(lang, "quarantined: log lost", "已停用：日志丢失"),
                word!(lang, "quarantined", "已停用"),
            ),
            Tone::Bad,
        ),
        false if focus.is_some_and(|focus| has_forgotten_commit(moment, focus)) => (
            Label::or(
                word!(lang, "forgot its commit", "提交记录已丢失"),
                word!(lang, "forgot", "提交已丢失"),
            ),
            Tone::Bad,
        ),
        false => (with_numbering(moment, focus, status), ended.map_or(Tone::Plain, |(_, tone)| tone)),
    };
    Card::new([Address::Node(COORDINATOR)], moment.name(COORDINATOR))
        .status(status, tone)
        .with(phases(moment, focus, is_wide))
}

/// Whether the monitor has seen the coordinator restart without a commit that it had announced.
fn has_forgotten_commit<V: Drawn>(moment: &Moment<'_, Node<V>>, focus: &Focus<'_>) -> bool {
    let lost =
        CommitViolation::LostDecision { transaction: focus.t, node: COORDINATOR, decided: Outcome::Commit };
    let violations = moment.recording.into_iter().flat_map(|recording| recording.violations());
    violations.take_while(|(step, _)| *step < moment.cluster.steps()).any(|(_, violation)| *violation == lost)
}

/// Explains a number such as 201 at the node that chose it, where there is room.
fn with_numbering<V: Drawn>(
    moment: &Moment<'_, Node<V>>,
    focus: Option<&Focus<'_>>,
    status: String,
) -> Label {
    let Some(start) = focus.map(|focus| focus.t.incarnation).filter(|start| *start > 1) else {
        return status.into();
    };
    let first = number(TransactionId { incarnation: start, number: 1 });
    Label::of_forms(vec![
        say!(
            moment.lang,
            "{status} · counts from {first} after its restart",
            "{status} · 重启后从 {first} 开始编号"
        ),
        say!(moment.lang, "{status} · restarted at {first}", "{status} · 重启后从 {first} 编号"),
        status,
    ])
}

/// What a wide stage gives to the card.
pub(super) fn width<V: Drawn>(moment: &Moment<'_, Node<V>>) -> u16 {
    if has_pre_commit(moment) { 600 } else { 440 }
}

fn has_pre_commit<V: Drawn>(moment: &Moment<'_, Node<V>>) -> bool {
    V::settings(moment.options()).asks_outcomes
}

/// A panel for each phase. The one that the coordinator is in stands out.
fn phases<V: Drawn>(moment: &Moment<'_, Node<V>>, focus: Option<&Focus<'_>>, is_wide: bool) -> Block {
    let lang = moment.lang;
    let phase = focus.and_then(|focus| Some(focus.book?.phase));
    let mut number = 0;
    let mut panel = |name: &str, is_current: bool, body: Block| {
        number += 1;
        let title = Label::of_forms(vec![
            say!(lang, "Phase {number}: {name}", "阶段 {number}：{name}"),
            say!(lang, "{number}: {name}", "{number}：{name}"),
            say!(lang, "Phase {number}", "阶段 {number}"),
            number.to_string(),
        ]);
        let tone = if is_current { Tone::Leader } else { Tone::Plain };
        Card { tone, ..Card::new([], title) }.style(CardStyle::Panel).with(body).block()
    };
    let is_voting = matches!(phase, Some(Phase::Initiating | Phase::Voting));
    let voting = panel(word!(lang, "vote", "投票"), is_voting, votes(moment, focus, is_wide).block());
    let mut panels = vec![moment.part("votes", voting.weight(5))];
    if has_pre_commit(moment) {
        let (is_current, acks) = (phase == Some(Phase::PreCommitting), acknowledgments(moment, focus));
        let acks = if is_wide { acks.titled(word!(lang, "acks", "确认")) } else { acks };
        let pre_commit = panel(word!(lang, "pre-commit", "预提交"), is_current, acks.block());
        panels.push(moment.part("votes", pre_commit.weight(5)));
    }
    let records = if (is_wide && !has_pre_commit(moment)) || moment.is_chosen("end-records") { 2 } else { 1 };
    let is_deciding = matches!(phase, Some(Phase::Deciding(_) | Phase::Completing(_)));
    let deciding = panel(
        word!(lang, "decide", "决定"),
        is_deciding,
        log::tail(moment, focus, COORDINATOR, records, is_wide),
    );
    panels.push(moment.part("log", deciding.weight(4)));
    Block::row(panels).gaps(6, 0)
}

/// How many banks have acknowledged the pre-commit, while the coordinator waits for them.
fn acknowledgments<V: Drawn>(moment: &Moment<'_, Node<V>>, focus: Option<&Focus<'_>>) -> Slots {
    let book = focus.and_then(|focus| focus.book).filter(|book| book.phase == Phase::PreCommitting);
    let tile = book.map(|book| {
        let (all, awaited) = (book.voters.len(), book.awaited.len());
        Tile::new(
            say!(moment.lang, "{} of {all}", "{} / {all}", all.saturating_sub(awaited)),
            Fill::Filled,
            Tone::Member,
        )
    });
    // The coordinator forgets the acknowledgments when it decides, and a timeout can end the phase without all of them.
    let is_over = |focus: &Focus<'_>| {
        let node = moment.cluster.node(COORDINATOR);
        let has_decided = focus.committed.contains(COORDINATOR)
            || focus.book.is_some_and(|book| book.phase == Phase::Deciding(Outcome::Commit));
        // If every bank only reads, there is no pre-commit.
        let ended = |site: &NodeId| moment.state(*site).and_then(|node| node.site()?.ended(focus.t));
        let has_sent = focus.account.participants.iter().any(|site| ended(site) != Some(Ended::DroppedOut));
        has_decided && has_sent && node.is_some_and(|node| node.incarnation() == focus.t.incarnation)
    };
    let done = || Tile::new(word!(moment.lang, "done", "完成"), Fill::Solid, Tone::Good);
    let tile = tile.or_else(|| focus.is_some_and(is_over).then(done));
    Slots::new(120, [Content::from(tile).into()])
}

/// A narrow stage has no line for headers, so each vote names its bank.
fn votes<V: Drawn>(moment: &Moment<'_, Node<V>>, focus: Option<&Focus<'_>>, is_wide: bool) -> Slots {
    let mut sites =
        focus.map_or_else(|| moment.node_ids().skip(1).collect(), |focus| focus.account.participants.clone());
    sites.sort_unstable();
    let slot = |site: &NodeId| {
        let (tile, voter) = (focus.and_then(|focus| vote(moment, focus, *site)), parts::voter(moment, *site));
        if is_wide {
            return Content::from(tile).under(voter);
        }
        let named = |tile: Tile| {
            let forms = voter.forms().map(|name| format!("{name} {}", tile.text.text).trim().to_owned());
            Tile {
                text: Label::of_forms(forms.collect()).or_else(tile.text.forms().last().unwrap_or_default()),
                ..tile
            }
        };
        Content::from(tile.map(named)).into()
    };
    Slots::new(72, sites.iter().map(slot))
}

/// A bank's vote as the coordinator knows it.
fn vote<V: Drawn>(moment: &Moment<'_, Node<V>>, focus: &Focus<'_>, site: NodeId) -> Option<Tile> {
    let lang = moment.lang;
    // A crash erases the votes, even if the decision survives it.
    moment.cluster.node(COORDINATOR).filter(|node| node.incarnation() == focus.t.incarnation)?;
    let received = focus.book.and_then(|book| book.votes.get(&site));
    // The coordinator forgets the votes with the transaction, but a timeout says how many it lacked.
    let not_voted = focus.account.participants.iter().filter(|site| focus.agreed(**site).is_none()).count();
    let is_counted = received.is_some()
        || matches!(focus.abort_cause(moment.cluster), Some(AbortCause::VoteTimeout { missing }) if usize::from(missing) == not_voted)
        || focus.committed.contains(COORDINATOR)
        || matches!(focus.abort_cause(moment.cluster), Some(AbortCause::VotedNo { site: voter, .. }) if voter == site);
    let ended = moment.cluster.node(site).and_then(|node| node.site()?.ended(focus.t));
    let is_read_only = received == Some(&Vote::ReadOnly) || ended == Some(Ended::DroppedOut);
    let (text, tone) = match (received, focus.agreed(site)) {
        (Some(Vote::No(_)), _) | (_, Some(false)) => (word!(lang, "no", "反对"), Tone::Plain),
        (_, Some(true)) if is_read_only => (word!(lang, "read-only", "只读"), Tone::Good),
        (_, Some(true)) => (word!(lang, "yes", "赞成"), Tone::Good),
        (_, None) => return None,
    };
    let text = if is_read_only { Label::or(text, word!(lang, "read", "只读")) } else { text.into() };
    let mut tile = Tile::new(text, Fill::Solid, tone).about(Subject::Machine(site.into()));
    tile.is_evidence = focus.evidence == Some(Evidence::Votes);
    // An empty box beside another bank's no would say that this bank never voted.
    let is_overruled = matches!(focus.abort_cause(moment.cluster), Some(AbortCause::VotedNo { .. }));
    let hint = word!(lang, "The abort did not wait for this vote.", "中止没有等待这张票。");
    is_counted
        .then(|| tile.clone())
        .or_else(|| is_overruled.then(|| Tile { fill: Fill::Filled, ..tile.hint(hint) }))
}
