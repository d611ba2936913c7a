//! What is going right or wrong with the transaction in focus.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::Label;
use lamplight_scene::{Lang, say, word};
use lamplight_sim::{Address, Cluster};

use super::focus::{Focus, latest_aborts};
use super::note::Verdict;
use super::parts;
use crate::protocol::deadlock::WaitForGraph;
use crate::protocol::{AbortCause, COORDINATOR, Duty, Message, Node, Outcome, Phase, TransactionId, Variant};
use crate::scenario::Staged;
use crate::scene::causes;
use crate::scene::roles::{self, ByRole};

/// How many waiters of each bank are searched for a deadlock.
const WAITERS_SEARCHED: usize = 8;

pub(super) fn verdict<V: Staged>(moment: &Moment<'_, Node<V>>, focus: Option<&Focus<'_>>) -> Verdict {
    let (cluster, lang) = (moment.cluster, moment.lang);
    let Some(focus) = focus else {
        let rule = word!(
            lang,
            "A transaction must commit at all of its banks or at none.",
            "事务必须在所有相关银行提交，或者全部不提交。"
        );
        return Verdict::new(say!(lang, "No transaction yet", "还没有事务"), Tone::Plain, rule);
    };
    let t = focus.t;
    let mut verdict = match (focus.committed.is_empty(), focus.aborted.is_empty()) {
        (false, false) => Verdict::violated(t, conflict(moment, focus), lang),
        (false, true) => Verdict::decided(t, Outcome::Commit, decided(cluster, focus, lang), lang),
        (true, false) => Verdict::decided(t, Outcome::Abort, decided(cluster, focus, lang), lang),
        (true, true) => undecided(cluster, focus, lang),
    };
    let backup = focus.backup(cluster, Outcome::Abort).filter(|_| focus.is_split());
    if let Some(backup) = backup {
        verdict.reason = termination(moment, focus, backup);
    } else if let Some(sides) = sides(cluster, focus, lang) {
        verdict.reason = Label::or(sides, verdict.reason.short.unwrap_or(verdict.reason.text));
    }
    verdict
}

fn names(nodes: NodeSet, lang: Lang) -> String {
    parts::names(nodes.iter().map(|node| roles::name(node, lang)), lang)
}

fn conflict<V: Staged>(moment: &Moment<'_, Node<V>>, focus: &Focus<'_>) -> Label {
    let lang = moment.lang;
    // A bank that has lost its decision says so itself.
    let [committed, aborted] =
        [focus.committed, focus.aborted].map(|nodes| match nodes.without(focus.in_doubt) {
            remembering if remembering.is_empty() => nodes,
            remembering => remembering,
        });
    let counts = say!(
        lang,
        "Nodes that committed: {}. That aborted: {}.",
        "{} 个节点已提交，{} 个节点已中止。",
        committed.len(),
        aborted.len()
    );
    let (committed, aborted) = (names(committed, lang), names(aborted, lang));
    let text =
        say!(lang, "Committed: {committed}. Aborted: {aborted}.", "已提交：{committed}。已中止：{aborted}。");
    Label::or(text, counts)
}

/// Why the backup coordinator of 3PC aborted a transaction that others committed.
fn termination<V: Staged>(moment: &Moment<'_, Node<V>>, focus: &Focus<'_>, backup: NodeId) -> Label {
    let (lang, bank) = (moment.lang, roles::bank(backup, moment.lang));
    let is_late = moment.in_flight().any(|(_, to, message)| {
        to == backup && matches!(message, Message::PreCommit { transaction } if *transaction == focus.t)
    });
    let partition = sides(moment.cluster, focus, lang).map(|_| word!(lang, "Partition. ", "网络分区。"));
    let cause = match partition {
        Some(partition) => partition,
        None if is_late => word!(lang, "Pre-commit is late. ", "预提交迟到。"),
        None => "",
    };
    let short = say!(
        lang,
        "{cause}After a timeout, {bank} took over, saw no pre-commit and aborted.",
        "{cause}超时后{bank} 接管，没有发现预提交，于是中止。"
    );
    let cause = partition.unwrap_or_default();
    let mut text = say!(
        lang,
        "{cause}No pre-commit (“all voted yes”) reached {bank} in time, so it took over as backup coordinator and aborted.",
        "{cause}预提交（“全票赞成”）没有及时到达{bank}，它便作为备份协调者接管并中止。"
    );
    // After a restart, the coordinator may have learned the commit from a bank instead.
    let has_stayed_up =
        moment.cluster.node(COORDINATOR).is_some_and(|node| node.incarnation() == focus.t.incarnation);
    if has_stayed_up && focus.committed.contains(COORDINATOR) {
        text += word!(
            lang,
            " The coordinator took silence for a crash and committed.",
            "协调者把没有响应当作崩溃，已经提交。"
        );
    }
    Label::or(text, short)
}

fn is_coordinating<V: Variant>(cluster: &Cluster<Node<V>>) -> bool {
    cluster.node(COORDINATOR).is_some_and(|node| node.duty() == Duty::TakesPart)
}

/// What each side has decided, if the network splits the transaction's nodes in two.
fn sides<V: Variant>(cluster: &Cluster<Node<V>>, focus: &Focus<'_>, lang: Lang) -> Option<String> {
    let is_open = |from, to| from == to || cluster.network().is_open(Address::Node(from), Address::Node(to));
    let all: NodeSet = focus.account.participants.iter().copied().chain([COORDINATOR]).collect();
    let near: NodeSet = all.iter().filter(|node| is_open(COORDINATOR, *node)).collect();
    let far = all.without(near);
    let first = far.first()?;
    let is_cut_off = |node: NodeId| near.iter().all(|other| !is_open(node, other) && !is_open(other, node));
    if !far.iter().all(|node| is_cut_off(node) && is_open(first, node)) {
        return None;
    }
    let [near, far] = [near, far].map(|side| {
        let has = |nodes: NodeSet| side.without(nodes) != side;
        match (has(focus.committed), has(focus.aborted)) {
            (true, true) => word!(lang, "disagrees", "意见不一"),
            (true, false) => word!(lang, "decided to commit", "决定提交"),
            (false, true) => word!(lang, "decided to abort", "决定中止"),
            (false, false) => word!(lang, "is undecided", "尚未决定"),
        }
    });
    Some(say!(
        lang,
        "Partition: the coordinator's side {near}; the other side {far}.",
        "网络分区：协调者一侧{near}，另一侧{far}。"
    ))
}

fn decided<V: Variant>(cluster: &Cluster<Node<V>>, focus: &Focus<'_>, lang: Lang) -> Label {
    let settings = V::settings(&cluster.setup().options);
    let all_agreed = focus.account.participants.iter().all(|site| focus.agreed(*site) == Some(true));
    let is_by_backup = settings.asks_outcomes && !settings.break_rules.any() && all_agreed;
    let deciders = focus.committed.union(focus.aborted);
    let cause = focus.abort_cause(cluster).filter(|_| focus.committed.is_empty());
    let refused = focus.account.participants.iter().find(|site| focus.agreed(**site) == Some(false));
    let banks = deciders.without(NodeSet::of(COORDINATOR));
    let outcome = if focus.committed.is_empty() { Outcome::Abort } else { Outcome::Commit };
    let backup = focus
        .origin(outcome)
        .map_or_else(|| say!(lang, "a bank", "一家银行"), |site| roles::bank(site, lang));
    let why = match (cause, refused) {
        (Some(AbortCause::VotedNo { site, why }), _) => {
            let (bank, why) = (roles::bank(site, lang), causes::no_vote_text(why, lang));
            say!(lang, "Cause: {bank} voted no because {why}.", "原因：{bank} 投了反对票，因为{why}。")
        }
        (Some(AbortCause::GaveUp { site, .. }), _) => {
            say!(lang, "Cause: {} gave up before voting.", "原因：{} 在投票前放弃。", roles::bank(site, lang))
        }
        // In 3PC the banks can commit without the coordinator, so its crash alone is not a reason to abort.
        (Some(AbortCause::CoordinatorCrashed), _) if is_by_backup => say!(
            lang,
            "The restarted coordinator found that no node had committed.",
            "协调者重启后确认没有节点提交过。"
        ),
        (Some(cause), _) => say!(lang, "Cause: {}.", "原因：{}。", causes::abort_text(cause, &ByRole(lang))),
        (None, Some(site)) => {
            say!(lang, "Cause: {} voted no.", "原因：{} 投了反对票。", roles::bank(*site, lang))
        }
        // The monitor counts a decision once it is durable or announced.
        _ if is_by_backup
            && focus.committed.is_empty()
            && !banks.is_empty()
            && focus.account.decided.is_empty() =>
        {
            say!(
                lang,
                "As backup, {backup} saw no pre-commit. It saves its abort, then tells the others.",
                "{backup} 接管后没有发现预提交。它先记录中止，再通知其他银行。"
            )
        }
        _ if !is_coordinating(cluster) && !deciders.contains(COORDINATOR) => {
            match (is_by_backup, focus.committed.is_empty()) {
                (true, true) => say!(
                    lang,
                    "After a timeout, {backup} took over and found no pre-commit.",
                    "超时后{backup} 接管，没有发现预提交。"
                ),
                (true, false) => say!(
                    lang,
                    "After a timeout, {backup} took over and found a pre-commit.",
                    "超时后{backup} 接管，发现了预提交。"
                ),
                (false, _) => say!(
                    lang,
                    "The banks decided without the coordinator.",
                    "银行在没有协调者的情况下做出了决定。"
                ),
            }
        }
        _ if !is_coordinating(cluster) && !banks.is_empty() => {
            say!(lang, "The banks can learn the decision from each other.", "银行可以互相询问得知决定。")
        }
        _ if !is_coordinating(cluster) => {
            say!(lang, "Only the coordinator has the decision.", "只有协调者知道决定。")
        }
        _ if all_agreed && focus.aborted.is_empty() => {
            say!(lang, "Every bank agreed.", "所有银行都同意。")
        }
        _ => say!(lang, "Decided at: {}.", "已决定：{}。", names(deciders, lang)),
    };
    match focus.in_doubt.len() {
        0 => why.into(),
        1 => Label::or(say!(lang, "{why} One bank is still in doubt.", "{why}仍有 1 家存疑。"), why),
        count => Label::or(
            say!(lang, "{why} {count} banks are still in doubt.", "{why}仍有 {count} 家存疑。"),
            why,
        ),
    }
}

fn undecided<V: Variant>(cluster: &Cluster<Node<V>>, focus: &Focus<'_>, lang: Lang) -> Verdict {
    let t = focus.t;
    if let Some(cycle) = deadlock(cluster, t) {
        let cycle = cycle.iter().chain([&t]).map(ToString::to_string).collect::<Vec<_>>();
        let cycle = cycle.join(word!(lang, " waits for ", " 等待 "));
        let short =
            word!(lang, "The transactions wait for each other's locks.", "这些事务互相等待对方的锁。");
        return Verdict::new(say!(lang, "Deadlock", "死锁"), Tone::Bad, Label::or(cycle, short));
    }
    let is_blocked = focus.account.participants.iter().all(|site| focus.in_doubt.contains(*site));
    let has_backup = V::settings(&cluster.setup().options).asks_outcomes;
    let reason = match focus.book.map(|book| book.phase).filter(|_| is_coordinating(cluster)) {
        None if !is_coordinating(cluster) && is_blocked && !has_backup => {
            let reason = word!(
                lang,
                "Every bank voted yes, so none may decide alone. They must wait for the coordinator.",
                "所有银行都投了赞成票，不能自行决定，只能等待协调者。"
            );
            return Verdict::blocked(t, reason, lang);
        }
        None if !is_coordinating(cluster) && has_backup && !focus.in_doubt.is_empty() => word!(
            lang,
            "No coordinator. Banks that have stayed up elect a backup after a timeout.",
            "没有协调者。未曾崩溃的银行会在超时后选出备份协调者。"
        ),
        None if !is_coordinating(cluster) => word!(lang, "The coordinator is unavailable.", "协调者不可用。"),
        None => word!(lang, "The coordinator no longer tracks it.", "协调者已不再跟踪该事务。"),
        Some(Phase::Working) => {
            let is_victim =
                |(other, cause): &(TransactionId, AbortCause)| *other > t && *cause == AbortCause::Deadlock;
            if let Some((victim, _)) = latest_aborts(cluster).into_iter().find(is_victim) {
                let reason = say!(
                    lang,
                    "The coordinator aborted {victim} to break a deadlock.",
                    "协调者中止了 {victim} 以解除死锁。"
                );
                return Verdict::undecided(t, reason, lang);
            }
            word!(lang, "The banks lock the accounts and do the work.", "各银行锁住账户并执行操作。")
        }
        Some(Phase::Initiating) => {
            word!(lang, "The coordinator logs the start of the vote.", "协调者记录投票的开始。")
        }
        Some(Phase::OnePhase) => word!(lang, "Its only bank decides alone.", "由唯一的银行自行决定。"),
        Some(Phase::Voting) => {
            word!(lang, "Phase 1: the coordinator collects the votes.", "阶段 1：协调者收集投票。")
        }
        Some(Phase::PreCommitting) => {
            word!(
                lang,
                "Phase 2: pre-commit tells the banks that all voted yes.",
                "阶段 2：预提交告知各银行已全票赞成。"
            )
        }
        Some(Phase::Deciding(_) | Phase::Completing(_)) => {
            word!(
                lang,
                "The decision is final once it is on the coordinator's disk.",
                "决定写入协调者的磁盘后才生效。"
            )
        }
        Some(Phase::Asking) => word!(
            lang,
            "The restarted coordinator asks the banks for the outcome.",
            "重启后的协调者向各银行查询结果。"
        ),
    };
    Verdict::undecided(t, reason, lang)
}

/// The cycle through `t` in the banks' own lock tables, which the coordinator may not know yet.
fn deadlock<V: Variant>(cluster: &Cluster<Node<V>>, t: TransactionId) -> Option<Vec<TransactionId>> {
    let mut graph = WaitForGraph::default();
    for (id, site) in cluster.nodes().iter().flatten().filter_map(|node| Some((node.id(), node.site()?))) {
        for waiter in site.locks().waiting().take(WAITERS_SEARCHED) {
            graph.waits(waiter, id, site.locks().waits_for(waiter));
        }
    }
    Some(graph.circle(t)).filter(|cycle| !cycle.is_empty())
}
