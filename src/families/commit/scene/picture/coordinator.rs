//! The coordinator's card: the votes that it has, and its log.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{Block, Card, Content, Fill, Slots, Tile};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use super::focus::Focus;
use super::{log, parts};
use crate::protocol::{AbortCause, COORDINATOR, Duty, Ended, Node, Phase, Vote};
use crate::scenario::Staged;
use crate::scene::beats::transaction_tag;
use crate::scene::phase_text;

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
        (_, Some(focus)) => match focus.decision_of(COORDINATOR) {
            Some(outcome) => parts::ended(outcome, focus.is_split(), lang).0.to_owned(),
            None => say!(lang, "not tracking {}", "无 {} 记录", transaction_tag(focus.t)),
        },
        (_, None) => String::new(),
    };
    let ended =
        focus.and_then(|focus| Some(parts::ended(focus.decision_of(COORDINATOR)?, focus.is_split(), lang)));
    let tone = ended.map_or(Tone::Plain, |(_, tone)| tone);
    let body = vec![
        moment.part("votes", votes(moment, focus).block()),
        log::tail(moment, focus.map(|focus| focus.t), COORDINATOR, if is_wide { 3 } else { 2 }),
    ];
    Card::new([Address::Node(COORDINATOR)], moment.name(COORDINATOR))
        .status(status, tone)
        .with(Block::column(body).gaps(0, 4))
}

fn votes<V: Staged>(moment: &Moment<'_, Node<V>>, focus: Option<&Focus<'_>>) -> Slots {
    let mut sites =
        focus.map_or_else(|| moment.node_ids().skip(1).collect(), |focus| focus.account.participants.clone());
    sites.sort_unstable();
    let slot = |site: &NodeId| {
        Content::from(focus.and_then(|focus| vote(moment, focus, *site))).under(parts::voter(moment, *site))
    };
    Slots::new(72, sites.iter().map(slot))
}

/// A bank's vote as the coordinator knows it.
fn vote<V: Staged>(moment: &Moment<'_, Node<V>>, focus: &Focus<'_>, site: NodeId) -> Option<Tile> {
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
    is_counted.then(|| Tile::new(text, Fill::Solid, tone))
}
