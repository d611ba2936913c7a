//! The coordinator's card: the votes against "all", and its log.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{self, Block, Card, Label, Tally, VoteState};
use lamplight_scene::{say, word};
use lamplight_sim::Address;

use super::focus::Focus;
use super::{log, parts};
use crate::protocol::{COORDINATOR, Duty, Ended, Node, Phase, Vote};
use crate::scenario::Staged;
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
        (_, Some(Focus { t, book: Some(book), .. })) if book.phase == Phase::Working => {
            say!(lang, "{t} executing", "{t} 执行中")
        }
        (_, Some(Focus { t, book: Some(book), .. })) => format!("{t} {}", phase_text(book, lang)),
        (_, Some(focus @ Focus { t, .. })) => match focus.decision_of(COORDINATOR) {
            Some(outcome) => format!("{t} {}", parts::ended(outcome, focus.is_split(), lang).0),
            None => say!(lang, "not tracking {t}", "未跟踪 {t}"),
        },
        (_, None) => say!(lang, "idle", "空闲"),
    };
    let has_aborted = moment.cluster.node(COORDINATOR).is_some_and(|node| node.duty() == Duty::TakesPart)
        && focus.is_some_and(|focus| focus.aborted.contains(COORDINATOR));
    let body = vec![
        tally(moment, focus).block(),
        log::tail(moment, COORDINATOR, if is_wide { 3 } else { 2 }, has_aborted),
    ];
    Card::new([Address::Node(COORDINATOR)], word!(lang, "coordinator", "协调者"))
        .status(status, Tone::Leader)
        .with(Block::column(body).gaps(0, 0))
}

fn tally<V: Staged>(moment: &Moment<'_, Node<V>>, focus: Option<&Focus<'_>>) -> Tally {
    let lang = moment.lang;
    let protocol = match V::settings(moment.options()).asks_outcomes {
        true => word!(lang, "Three-phase commit", "三阶段提交"),
        false => word!(lang, "Two-phase commit", "两阶段提交"),
    };
    let (title, votes): (_, Vec<_>) = match focus {
        Some(focus) => (
            say!(lang, "{protocol}: votes on {}", "{protocol}：{} 的投票", focus.t),
            focus.account.participants.iter().map(|site| vote(moment, focus, *site)).collect(),
        ),
        None => (say!(lang, "{protocol}: no votes yet", "{protocol}：还没有投票"), Vec::new()),
    };
    let needed = votes.len() as u16;
    let threshold = match needed {
        0 => Label::default(),
        _ => Label::or(say!(lang, "all must vote yes", "须全票赞成"), say!(lang, "all", "全部")),
    };
    Tally { title: Label::or(title, protocol), votes, needed, threshold, tone: Tone::Good }
}

fn vote<V: Staged>(moment: &Moment<'_, Node<V>>, focus: &Focus<'_>, site: NodeId) -> picture::Vote {
    let lang = moment.lang;
    let received = focus.book.and_then(|book| book.votes.get(&site));
    let ended = moment.cluster.node(site).and_then(|node| node.site()?.ended(focus.t));
    let is_counted = received.is_some() || focus.committed.contains(COORDINATOR);
    let is_read_only = received == Some(&Vote::ReadOnly) || ended == Some(Ended::DroppedOut);
    let (state, note) = match (received, focus.agreed(site)) {
        (Some(Vote::No(_)), _) | (_, Some(false)) => (VoteState::No, word!(lang, "no", "反对")),
        (_, None) => (VoteState::Silent, word!(lang, "no vote", "未投票")),
        _ if is_read_only && is_counted => (VoteState::Yes, word!(lang, "read-only", "只读")),
        _ if is_read_only => (VoteState::Pending, word!(lang, "read-only", "只读")),
        _ if is_counted => (VoteState::Yes, word!(lang, "yes", "赞成")),
        _ => {
            let name = say!(lang, "{}: yes", "{}：赞成", parts::bank(site, lang));
            let note =
                Label::or(word!(lang, "not recorded", "此处无记录"), word!(lang, "sent yes", "已发赞成"));
            return picture::Vote {
                name: Label::or(name, site.to_string()),
                state: VoteState::Pending,
                note,
            };
        }
    };
    picture::Vote { name: Label::or(parts::bank(site, lang), site.to_string()), state, note: note.into() }
}
