//! The coordinator's card: the votes that it has, and its log.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{Block, Card, Fill, Label, Lane, Lanes, Tile};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use super::focus::Focus;
use super::{log, parts};
use crate::protocol::{AbortCause, COORDINATOR, Duty, Ended, Message, Node, Phase, Vote};
use crate::scenario::Staged;
use crate::scene::{phase_text, roles};

pub(super) fn card<V: Staged>(
    moment: &Moment<'_, Node<V>>,
    focus: Option<&Focus<'_>>,
    is_wide: bool,
) -> Card {
    let lang = moment.lang;
    let status = match (moment.cluster.node(COORDINATOR).map(Node::duty), focus) {
        (Some(Duty::Out(_)), _) => say!(lang, "quarantined", "已停用"),
        (Some(Duty::Starting), _) => say!(lang, "starting", "启动中"),
        (_, Some(Focus { book: Some(book), .. })) if book.phase == Phase::Working => {
            say!(lang, "executing", "执行中")
        }
        (_, Some(Focus { book: Some(book), .. })) => phase_text(book, lang),
        (_, Some(focus @ Focus { t, .. })) => match focus.decision_of(COORDINATOR) {
            Some(outcome) => parts::ended(outcome, focus.is_split(), lang).0.to_owned(),
            None => say!(lang, "not tracking {t}", "未跟踪 {t}"),
        },
        (_, None) => say!(lang, "idle", "空闲"),
    };
    let ended =
        focus.and_then(|focus| Some(parts::ended(focus.decision_of(COORDINATOR)?, focus.is_split(), lang)));
    let tone = ended.map_or(Tone::Plain, |(_, tone)| tone);
    let has_aborted = moment.cluster.node(COORDINATOR).is_some_and(|node| node.duty() == Duty::TakesPart)
        && focus.is_some_and(|focus| focus.aborted.contains(COORDINATOR));
    let body = vec![
        votes(moment, focus).block(),
        log::tail(moment, focus.map(|focus| focus.t), COORDINATOR, if is_wide { 3 } else { 2 }, has_aborted),
    ];
    Card::new([Address::Node(COORDINATOR)], roles::name(COORDINATOR, lang))
        .status(status, tone)
        .with(Block::column(body).gaps(0, 2))
}

fn votes<V: Staged>(moment: &Moment<'_, Node<V>>, focus: Option<&Focus<'_>>) -> Lanes {
    let lang = moment.lang;
    let title = match V::settings(moment.options()).asks_outcomes {
        true => Label::or(
            word!(lang, "Three-phase commit: vote, pre-commit, commit", "三阶段提交：投票、预提交、提交"),
            word!(lang, "Three-phase commit: needs all yes", "三阶段提交：须全票赞成"),
        ),
        false => Label::or(
            word!(lang, "Two-phase commit: every bank must vote yes", "两阶段提交：须所有银行投赞成票"),
            word!(lang, "Two-phase commit: needs all yes", "两阶段提交：须全票赞成"),
        ),
    };
    let mut sites = focus.map(|focus| focus.account.participants.clone()).unwrap_or_default();
    sites.sort_unstable();
    let tiles = focus.iter().flat_map(|focus| sites.iter().map(|site| Some(vote(moment, focus, *site))));
    let mut columns: Vec<String> = sites.iter().map(|site| roles::bank(*site, lang)).collect();
    // Headers take a line only if there are any, and the card must keep its height.
    if columns.is_empty() {
        columns.push("–".to_owned());
    }
    Lanes {
        title,
        columns,
        focus: Some(0),
        rows: vec![Lane::new(None, word!(lang, "vote", "投票"), tiles.collect())],
        name_width: log::ROW_NAME_WIDTH,
        tile_width: 72,
        ..Lanes::default()
    }
}

/// A bank's vote as the coordinator knows it. The bank's own card says how it voted.
fn vote<V: Staged>(moment: &Moment<'_, Node<V>>, focus: &Focus<'_>, site: NodeId) -> Tile {
    let lang = moment.lang;
    let received = focus.book.and_then(|book| book.votes.get(&site));
    // The coordinator forgets the votes with the transaction, but a timeout says how many it lacked.
    let not_voted = focus.account.participants.iter().filter(|site| focus.agreed(**site).is_none()).count();
    let is_counted = received.is_some()
        || matches!(focus.abort_cause(moment.cluster), Some(AbortCause::VoteTimeout { missing }) if usize::from(missing) == not_voted)
        || (focus.committed.contains(COORDINATOR) && moment.cluster.node(COORDINATOR).is_some())
        || matches!(focus.abort_cause(moment.cluster), Some(AbortCause::VotedNo { site: voter, .. }) if voter == site);
    let ended = moment.cluster.node(site).and_then(|node| node.site()?.ended(focus.t));
    let is_read_only = received == Some(&Vote::ReadOnly) || ended == Some(Ended::DroppedOut);
    let is_in_flight = || {
        moment.in_flight().any(|(from, _, message)| {
            from == site && matches!(message, Message::Vote { transaction, .. } if *transaction == focus.t)
        })
    };
    let unknown = || Label::or(word!(lang, "not known here", "此处未知"), word!(lang, "unknown", "未知"));
    let missing: Label = match (received, focus.agreed(site)) {
        (Some(Vote::No(_)), _) | (_, Some(false)) if is_counted => {
            return Tile::new(word!(lang, "voted no", "反对"), Fill::Solid, Tone::Plain);
        }
        (_, Some(true)) if is_counted => {
            let text = match is_read_only {
                true => Label::or(word!(lang, "voted read-only", "只读"), word!(lang, "read-only", "只读")),
                false => word!(lang, "voted yes", "赞成").into(),
            };
            return Tile::new(text, Fill::Solid, Tone::Good);
        }
        (_, None) => word!(lang, "not voted", "未投票").into(),
        _ if moment.cluster.node(COORDINATOR).is_none() => unknown(),
        _ if focus.aborted.contains(COORDINATOR) => {
            Label::or(word!(lang, "no longer needed", "已不再需要"), word!(lang, "unneeded", "不再需要"))
        }
        _ if is_in_flight() => word!(lang, "in flight", "在途").into(),
        _ if focus.book.is_some_and(|book| book.phase == Phase::Voting) => {
            Label::or(word!(lang, "not received", "未收到"), word!(lang, "missing", "未收到"))
        }
        _ => unknown(),
    };
    Tile::new(missing, Fill::Bare, Tone::Plain)
}
