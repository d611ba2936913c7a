//! A participant's card: its state, an account with its lock, and its log.

use lamplight_protocol::NodeId;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{Card, Content, Label, Slot};
use lamplight_scene::{Lang, word};
use lamplight_sim::Address;

use super::account;
use super::evidence::Evidence;
use super::focus::Focus;
use super::{log, parts};
use crate::describe::branch_text;
use crate::protocol::{Branch, BranchState, Duty, Key, Node, Site, TransactionId};
use crate::scene::Drawn;
use crate::scene::causes::guess_text;
use crate::scene::view::View;

/// A lock is red only if `verdict`, the tone of the outcome, is.
pub(super) fn card<V: Drawn>(
    moment: &Moment<'_, Node<V>>,
    focus: Option<&Focus<'_>>,
    id: NodeId,
    is_wide: bool,
    verdict: Tone,
) -> Card {
    let lang = moment.lang;
    let in_focus = focus.map(|focus| focus.t);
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
    let mut account = site.and_then(account::of_site);
    if let Some(account) = account.as_mut().filter(|account| account.holder == in_focus) {
        account.is_evidence = focus.is_some_and(|focus| focus.evidence == Some(Evidence::Changes));
    }
    let idle = account.as_ref().filter(|it| it.holder.is_none());
    let second = site.zip(idle).and_then(|(site, shown)| second_account(moment, id, site, shown.key));
    let [balance, change, lock, waiter] =
        account.map_or_else(account::blank, |it| it.slots(moment, id, in_focus, verdict));
    let slots = [balance, second.unwrap_or(change), lock, waiter];
    Card::new([Address::Node(id)], moment.name(id))
        .status(status, tone)
        .with(account::block(moment, slots))
        .with(log::tail(
            moment,
            focus,
            id,
            if is_wide || moment.is_chosen("earlier-records") { 2 } else { 1 },
            // An author's page does not introduce it as a lesson does.
            moment.has_named_nodes(),
        ))
}

/// An account that a command has opened must not displace the one that the setup lists, nor the other way round.
fn second_account<V: Drawn>(
    moment: &Moment<'_, Node<V>>,
    id: NodeId,
    site: &Site,
    shown: &Key,
) -> Option<Slot> {
    let listed = &V::settings(moment.options()).resources.balances;
    let is_listed = |key: &Key| listed.iter().any(|it| it.at.site == id && it.at.key == *key);
    let accounts = site.store().iter().take(account::KEYS_SEARCHED);
    let mut used = accounts.filter(|(key, version)| is_listed(key) || version.written_by.is_some());
    let (key, version) = used.find(|(key, _)| is_listed(key) != is_listed(shown))?;
    (!moment.has_workload()).then(|| Content::Number(version.value).under(key.to_string()))
}

fn status(
    node: View<'_>,
    branch: Option<(TransactionId, &Branch)>,
    focus: Option<&Focus<'_>>,
    lang: Lang,
) -> (Label, Tone) {
    if let Some(focus) = focus.filter(|_| node.duty == Duty::TakesPart && branch.is_none())
        && let Some(guess) = focus.guesses.iter().find(|guess| guess.site == node.id)
    {
        let tone = if focus.is_wrong(guess) { Tone::Bad } else { Tone::Contender };
        return (Label::or(guess_text(guess.guessed, lang), word!(lang, "by hand", "手动")), tone);
    }
    let in_focus = focus.and_then(|focus| Some((focus.t, node.site?.ended(focus.t)?.outcome())));
    // Beside an abort that never reached this bank, an earlier "committed" would read as a conflict.
    let earlier = node.last_ended().filter(|_| focus.is_none_or(|focus| focus.aborted.is_empty()));
    let (t, (state, tone)) = match (node.duty, branch, in_focus.or(earlier)) {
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
            (t, (branch_text(branch.state, lang), if is_in_doubt { Tone::Contender } else { Tone::Member }))
        }
        (.., Some((t, Some(outcome)))) => {
            (t, parts::ended(outcome, focus.is_some_and(|focus| focus.t == t && focus.is_split()), lang))
        }
        (.., Some((t, None))) => (t, (word!(lang, "read-only", "只读"), Tone::Plain)),
        (.., None) => return (Label::default(), Tone::Plain),
    };
    (parts::state_label(t, focus.map(|focus| focus.t), state), tone)
}
