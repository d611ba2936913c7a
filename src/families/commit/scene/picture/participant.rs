//! A participant's card: its state, its time in doubt, an account with its lock, and its log.

use lamplight_protocol::NodeId;
use lamplight_scene::lang::time;
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::{Block, Card, Label, Text};
use lamplight_scene::{Lang, say, word};
use lamplight_sim::Address;

use super::focus::Focus;
use super::log;
use super::parts::{self, Ledger};
use crate::protocol::{Branch, BranchState, COORDINATOR, Duty, Message, Node, Outcome, Site, TransactionId};
use crate::scenario::Staged;
use crate::scene::view::View;
use crate::scene::{roles, state_text};

/// A wait for a lock is red only if `verdict`, the tone of the outcome, is.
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
    let doubt = branch.and_then(|(t, branch)| doubt(moment, id, t, branch));
    let site = moment.state(id).filter(|node| !matches!(node.duty(), Duty::Out(_))).and_then(Node::site);
    let about_focus = focus
        .filter(|focus| branch.is_none_or(|(t, _)| t == focus.t) && focus.account.participants.contains(&id));
    let mut lines = vec![progress(moment, about_focus, id, doubt)];
    lines.extend(
        site.and_then(|site| account(site, in_focus, is_wide, verdict, lang))
            .unwrap_or_else(|| ["", "", ""].map(Text::new)),
    );
    let log = log::tail(moment, in_focus, id, if is_wide { 2 } else { 1 }, false);
    Card::new([Address::Node(id)], roles::bank(id, lang))
        .status(status, tone)
        .with(Block::column(vec![parts::lines(lines), log]).gaps(0, 2))
}

/// What a bank that is in doubt has heard, or for how long it has waited.
fn doubt<V: Staged>(
    moment: &Moment<'_, Node<V>>,
    id: NodeId,
    t: TransactionId,
    branch: &Branch,
) -> Option<Text> {
    let lang = moment.lang;
    let since_us = branch.in_doubt_since_us.filter(|_| branch.state.is_in_doubt())?;
    let label = if branch.state == BranchState::PreCommitted {
        Label::or(
            word!(lang, "pre-commit: all voted yes", "收到预提交：全票赞成"),
            word!(lang, "all said yes", "全票赞成"),
        )
    } else if V::settings(moment.options()).asks_outcomes && !branch.recovered {
        let is_coming = moment.in_flight().any(|(from, to, message)| {
            to == id
                && moment.cluster.network().is_open(Address::Node(from), Address::Node(to))
                && matches!(message, Message::PreCommit { transaction } if *transaction == t)
        });
        let text = match is_coming {
            true => word!(lang, "its pre-commit is in flight", "给它的预提交仍在途"),
            false => word!(lang, "voted yes; no pre-commit", "已投赞成票，未收到预提交"),
        };
        Label::or(text, word!(lang, "voted yes", "已投赞成票"))
    } else {
        let now_us = moment.cluster.host(id)?.process_us(moment.cluster.now_us());
        let time = time(now_us.saturating_sub(since_us), lang);
        // A restart resets the time.
        let text = match branch.recovered {
            true => say!(lang, "waiting {time} since restart", "重启后已等 {time}"),
            false => say!(lang, "voted yes; waiting {time}", "已投赞成票，已等 {time}"),
        };
        Label::or(text, word!(lang, "voted yes", "已投赞成票"))
    };
    Some(Text::new(label).tone(Tone::Contender))
}

/// The line below the status: the time in doubt, or else the vote.
fn progress<V: Staged>(
    moment: &Moment<'_, Node<V>>,
    focus: Option<&Focus<'_>>,
    id: NodeId,
    doubt: Option<Text>,
) -> Text {
    let lang = moment.lang;
    let reason = focus.and_then(|focus| without_coordinator(moment, focus, id));
    match (focus, doubt) {
        (Some(focus), Some(_)) if focus.aborted.contains(id) => {
            let text = match focus.agreed(id) {
                Some(true) => word!(
                    lang,
                    "forgot its abort in a crash, so it voted yes",
                    "崩溃后忘记已中止，于是投了赞成票"
                ),
                _ => word!(lang, "forgot its abort in a crash", "崩溃后忘记已中止"),
            };
            Text::new(Label::or(text, word!(lang, "forgot abort", "中止已丢失"))).tone(Tone::Bad)
        }
        (_, Some(doubt)) => doubt,
        (Some(focus), None) => reason.unwrap_or_else(|| {
            Text::new(match focus.agreed(id) {
                Some(true) if focus.decision_of(id).is_some() => word!(lang, "voted yes", "投了赞成票"),
                // It may have voted read-only.
                Some(true) => "",
                Some(false) => word!(lang, "voted no", "投了反对票"),
                None => word!(lang, "not voted", "未投票"),
            })
        }),
        (None, None) => Text::new(""),
    }
}

/// How a bank that voted yes reached a decision that did not come from the coordinator.
fn without_coordinator<V: Staged>(
    moment: &Moment<'_, Node<V>>,
    focus: &Focus<'_>,
    id: NodeId,
) -> Option<Text> {
    let (lang, rules) = (moment.lang, V::settings(moment.options()).break_rules);
    let outcome = focus.decision_of(id).filter(|_| focus.agreed(id) == Some(true))?;
    if focus.backup(moment.cluster, outcome) == Some(id) {
        let text = word!(lang, "decided as backup coordinator", "作为备份协调者做出决定");
        return Some(Text::new(Label::or(text, word!(lang, "took over", "已接管"))).tone(Tone::Leader));
    }
    let may_act_alone = rules.abort_alone_while_in_doubt || rules.abort_when_all_are_in_doubt;
    let is_told = outcome == Outcome::Abort
        && !may_act_alone
        && !V::settings(moment.options()).asks_outcomes
        && !focus.aborted.contains(COORDINATOR);
    let origin = roles::bank(focus.origin(outcome).filter(|origin| is_told && *origin != id)?, lang);
    let text = say!(lang, "voted yes, then heard that {origin} aborted", "投了赞成票，后得知{origin} 已中止");
    Some(Text::new(Label::or(text, word!(lang, "told to abort", "得知中止"))))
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

/// The balance, the lock's holder and its first waiter.
fn account(
    site: &Site,
    focus: Option<TransactionId>,
    is_wide: bool,
    verdict: Tone,
    lang: Lang,
) -> Option<[Text; 3]> {
    let ledger = Ledger::of(site.store(), site.locks())?;
    let (name, value) = (ledger.name(), ledger.value);
    let holder = ledger.holder().and_then(|holder| site.branches().find(|(t, _)| *t == holder));
    let Some((holder, branch)) = holder else {
        let balance = Label::or(format!("{name}: {value}"), value.to_string());
        return Some([
            Text::new(balance).bold(),
            Text::new(word!(lang, "not locked", "未加锁")),
            Text::new(""),
        ]);
    };
    let waiter = ledger.lock.and_then(|lock| lock.waiters.front());
    let is_obvious = focus == Some(holder) && waiter.is_none();
    let balance = match branch.undo.iter().find(|(key, _)| key == ledger.key) {
        Some((_, before)) => {
            let before = before.value;
            let text = match is_wide {
                true if focus == Some(holder) => {
                    say!(lang, "{name}: {before} → {value} on commit", "{name}：{before} → {value}（若提交）")
                }
                true => say!(
                    lang,
                    "{name}: {before} → {value} if {holder} commits",
                    "{name}：{before} → {value}（若 {holder} 提交）"
                ),
                false => format!("{name}: {before} → {value}"),
            };
            Label::or(text, format!("{before} → {value}"))
        }
        None => Label::or(format!("{name}: {value}"), value.to_string()),
    };
    let locked = say!(lang, "{name} locked", "{name} 已锁");
    let lock = match is_obvious {
        true => locked.into(),
        false => Label::or(say!(lang, "{name} locked by {holder}", "{name} 被 {holder} 锁住"), locked),
    };
    let waits = waiter.map_or_else(Label::default, |(waiter, _)| {
        // A holder that upgrades its lock waits for the other holders.
        let blocker = site.locks().waits_for(*waiter).first().copied().unwrap_or(holder);
        let text = match focus == Some(*waiter) {
            true => say!(lang, "{waiter} waits for {blocker}", "{waiter} 等待 {blocker}"),
            false => say!(
                lang,
                "another transaction, {waiter}, waits for {blocker}",
                "另一个事务 {waiter} 等待 {blocker}"
            ),
        };
        Label::or(text, say!(lang, "{waiter} waits", "{waiter} 等待"))
    });
    let tone = if verdict == Tone::Bad { Tone::Bad } else { Tone::Plain };
    Some([Text::new(balance).bold(), Text::new(lock), Text::new(waits).tone(tone)])
}
