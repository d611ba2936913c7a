//! A participant's card: its state, an account with its lock, and its log.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{Block, Card, Content, Fill, Label, Slots, Tile};
use lamplight_scene::{Lang, say, word};
use lamplight_sim::Address;

use super::focus::Focus;
use super::log;
use super::parts::{self, Ledger};
use crate::protocol::{Branch, BranchState, Duty, Node, Site, TransactionId};
use crate::scenario::Staged;
use crate::scene::view::View;
use crate::scene::{roles, state_text};

/// A lock is red only if `verdict`, the tone of the outcome, is.
pub(super) fn card<V: Staged>(
    moment: &Moment<'_, Node<V>>,
    focus: Option<&Focus<'_>>,
    id: NodeId,
    is_wide: bool,
    verdict: Tone,
) -> Card {
    let (lang, in_focus) = (moment.lang, focus.map(|focus| focus.t));
    let running = moment.cluster.node(id).map(View::from);
    let branch = running.and_then(|node| {
        let own = node.site?.branches().find(|(t, _)| focus.is_some_and(|focus| focus.t == *t));
        own.or(node.main_branch())
    });
    let (status, tone) =
        running.map_or((Label::default(), Tone::Plain), |node| status(node, branch, focus, lang));
    let is_forgotten = |focus: &Focus<'_>| focus.aborted.contains(id) && focus.in_doubt.contains(id);
    let (status, tone) = match focus.is_some_and(is_forgotten) {
        true => (
            Label::or(word!(lang, "forgot its abort", "中止记录已丢失"), word!(lang, "forgot", "中止已丢失")),
            Tone::Bad,
        ),
        false => (status, tone),
    };
    let site = moment.state(id).filter(|node| !matches!(node.duty(), Duty::Out(_))).and_then(Node::site);
    let account = site.and_then(|site| account(site, in_focus, verdict, lang));
    let account = account.unwrap_or_else(|| [(); 2].map(|()| Slots::default().titled("")));
    Card::new([Address::Node(id)], roles::bank(id, lang))
        .status(status, tone)
        .with(Block::wrap(76, account.map(Slots::block).into()).gaps(4, 0))
        .with(log::tail(moment, in_focus, id, if is_wide { 2 } else { 1 }))
}

fn status(
    node: View<'_>,
    branch: Option<(TransactionId, &Branch)>,
    focus: Option<&Focus<'_>>,
    lang: Lang,
) -> (Label, Tone) {
    let in_focus = focus.and_then(|focus| Some((focus.t, node.site?.ended(focus.t)?.outcome())));
    let (t, (state, tone)) = match (node.duty, branch, in_focus.or(node.last_ended())) {
        (Duty::Out(_), ..) => return (parts::quarantined(lang), Tone::Bad),
        (Duty::Starting, ..) => return (word!(lang, "starting", "启动中").into(), Tone::Plain),
        (_, Some((_, branch)), _) if branch.leads() => {
            let text = word!(lang, "backup coordinator", "备份协调者");
            return (Label::or(text, word!(lang, "backup", "备份协调者")), Tone::Leader);
        }
        (_, Some((t, branch)), _) if node.waits(t, branch) => {
            (t, (word!(lang, "waiting", "等待锁"), Tone::Member))
        }
        (_, Some((t, branch)), _) => {
            let is_in_doubt = matches!(branch.state, BranchState::Prepared | BranchState::PreCommitted);
            (t, (state_text(branch.state, lang), if is_in_doubt { Tone::Contender } else { Tone::Member }))
        }
        (.., Some((t, Some(outcome)))) => {
            (t, parts::ended(outcome, focus.is_some_and(|focus| focus.t == t && focus.is_split()), lang))
        }
        (.., Some((t, None))) => (t, (word!(lang, "read-only", "只读"), Tone::Plain)),
        (.., None) => return (word!(lang, "idle", "空闲").into(), Tone::Plain),
    };
    (parts::state_label(t, focus.map(|focus| focus.t), state), tone)
}

/// The committed balance with its pending change, and the lock with the first transaction that waits.
fn account(site: &Site, focus: Option<TransactionId>, verdict: Tone, lang: Lang) -> Option<[Slots; 2]> {
    let ledger = Ledger::of(site.store(), site.locks())?;
    let name = ledger.name();
    let holder = ledger.holder().and_then(|holder| site.branches().find(|(t, _)| *t == holder));
    let undo = holder.and_then(|(_, branch)| branch.undo.iter().find(|(key, _)| key == ledger.key));
    let before = undo.map(|(_, before)| before.value);
    let waiter = ledger.lock.and_then(|lock| lock.waiters.front()).map(|(waiter, _)| *waiter);
    let holder = holder.map(|(t, _)| t);

    let tone = if verdict == Tone::Bad { Tone::Bad } else { Tone::Member };
    let lock = holder.map_or(Content::Nothing, |t| {
        Content::Lock(tone, say!(lang, "{name} locked by {t}", "{name} 被 {t} 锁住"))
    });
    let change = before.map_or(Content::Nothing, |before| {
        let text = format!("{:+}", ledger.value.saturating_sub(before)).replace('-', "−");
        Content::Tile(Tile::new(text, Fill::Outlined, Tone::Member).hint(say!(
            lang,
            "{} on commit",
            "提交后为 {}",
            ledger.value
        )))
    });
    let owner =
        holder.filter(|_| holder != focus || waiter.is_some()).map(|t| t.to_string()).unwrap_or_default();
    let waiting = waiter.zip(holder).map_or(Content::Nothing.into(), |(waiter, holder)| {
        // A holder that upgrades its lock waits for the other holders.
        let blocker = site.locks().waits_for(waiter).first().copied().unwrap_or(holder);
        let hint = say!(lang, "{waiter} waits for {blocker}", "{waiter} 等待 {blocker}");
        Content::Tile(Tile::new(waiter.to_string(), Fill::Outlined, Tone::Contender).hint(hint))
            .under(word!(lang, "waits", "等待"))
    });
    let balance = Content::Number(before.unwrap_or(ledger.value)).under(name);
    Some([Slots::new(64, [balance, change.into()]), Slots::new(48, [lock.under(owner), waiting])])
}
