//! What keeps a transaction from ending, or the next one from starting.

use std::any::Any;

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::model::Tone;
use lamplight_scene::moment::Moment;
use lamplight_scene::names::Names;
use lamplight_scene::situation::{Fact, Facts, Fault, Kind, Move, Words, listed};
use lamplight_scene::{say, word};

use super::progress::blockers;
use super::{Absent, Named, Wait, banks, faults, faults_text, has_lost_disk, running_banks, settings};
use crate::protocol::{COORDINATOR, Ended, Node, TransactionId};
use crate::scenario::{ACCOUNT, BANK};
use crate::scene::beats::transaction_name;
use crate::scene::picture::focus::Focus;
use crate::scene::{Drawn, roles};

/// `committed` is the request whose response said that the transaction committed.
#[expect(missing_docs, reason = "each variant's sentence says what its fields are")]
#[derive(Clone, PartialEq, Debug)]
pub enum Obstacle {
    /// Running banks cannot learn the decision. In 3PC, they `have_crashed` since their votes. If it `is_total`, no bank has it.
    InDoubt {
        t: TransactionId,
        banks: NodeSet,
        faults: Vec<Fault>,
        have_crashed: bool,
        is_total: bool,
        committed: Option<Named>,
    },
    /// The coordinator does not work.
    NoCoordinator(Fault),
    /// A stopped bank has yet to apply a commit.
    Unapplied { t: TransactionId, fault: Fault, committed: Option<Named> },
    /// The move has crashed a bank that had applied a commit, but had no record of that on its disk.
    LostCommit { t: TransactionId, bank: NodeId },
    /// The coordinator gets no reply from banks that a repair can bring back.
    Unavailable(Absent),
}

type Blamed = (Obstacle, Vec<Fault>);

impl Obstacle {
    /// The transaction that it holds up.
    pub fn transaction(&self) -> Option<TransactionId> {
        match self {
            Obstacle::InDoubt { t, .. } | Obstacle::Unapplied { t, .. } | Obstacle::LostCommit { t, .. } => {
                Some(*t)
            }
            Obstacle::NoCoordinator(_) | Obstacle::Unavailable(_) => None,
        }
    }
}

/// The banks that are blocked in the first transaction that passes a test.
pub(crate) fn in_doubt<V: Drawn>(
    now: &Moment<'_, Node<V>>,
    is_meant: impl Fn(TransactionId) -> bool,
) -> Option<Blamed> {
    let waits = running_banks(now).flat_map(|(bank, site)| {
        site.in_doubt().map(move |(t, branch)| (t, bank, blockers(now, bank, t, branch)))
    });
    let waits = Vec::from_iter(waits.filter(|(_, _, faults)| !faults.is_empty()));
    let (t, _, own) = waits.iter().filter(|(t, ..)| is_meant(*t)).min_by_key(|(t, ..)| *t)?;
    let banks: NodeSet = waits.iter().filter(|(other, ..)| other == t).map(|(_, bank, _)| *bank).collect();
    let focus = Focus::about(now.cluster, *t)?;
    let is_in_doubt = |bank: &NodeId| {
        banks.contains(*bank) || (now.cluster.node(*bank).is_none() && focus.agreed(*bank) == Some(true))
    };
    let is_total =
        focus.account.participants.iter().all(|bank| is_in_doubt(bank) && focus.decision_of(*bank).is_none());
    // In 3PC, the banks can differ in whom they reach.
    let is_common =
        |fault: &&Fault| waits.iter().all(|(other, _, faults)| other != t || faults.contains(fault));
    let common = Vec::from_iter(own.iter().filter(is_common).copied());
    let (faults, have_crashed) =
        (if common.is_empty() { own.clone() } else { common }, settings(now).asks_outcomes);
    let obstacle = Obstacle::InDoubt { t: *t, banks, faults, have_crashed, is_total, committed: None };
    Some((obstacle, waits.into_iter().flat_map(|(_, _, faults)| faults).collect()))
}

fn unapplied<V: Drawn>(
    now: &Moment<'_, Node<V>>,
    is_meant: impl Fn(TransactionId) -> bool,
) -> Option<Blamed> {
    let is_committed =
        |t: &TransactionId| Focus::about(now.cluster, *t).is_some_and(|it| !it.committed.is_empty());
    let stopped = banks(now).flat_map(|bank| faults(now, bank, [bank]));
    let owed = Vec::from_iter(stopped.flat_map(|fault| {
        let in_doubt =
            now.state(fault.node()).and_then(Node::site).into_iter().flat_map(|site| site.in_doubt());
        in_doubt.map(|(t, _)| t).filter(is_committed).map(move |t| (t, fault))
    }));
    let (t, fault) = *owed.iter().find(|(t, _)| is_meant(*t))?;
    Some((
        Obstacle::Unapplied { t, fault, committed: None },
        owed.into_iter().map(|(_, fault)| fault).collect(),
    ))
}

pub(crate) fn no_coordinator<V: Drawn>(now: &Moment<'_, Node<V>>) -> Option<Blamed> {
    let faults = faults(now, COORDINATOR, [COORDINATOR]);
    Some((Obstacle::NoCoordinator(*faults.first()?), faults))
}

/// An obstacle is left out if those before it tell of all the nodes that it blames.
pub(crate) fn all<V: Drawn>(now: &Moment<'_, Node<V>>) -> Vec<Blamed> {
    let (mut all, mut told) = (Vec::new(), NodeSet::default());
    for (obstacle, faults) in
        [in_doubt(now, |_| true), no_coordinator(now), unapplied(now, |_| true)].into_iter().flatten()
    {
        let earlier = told;
        told = told.union(faults.iter().map(|it| it.node()).collect());
        if let Obstacle::InDoubt { banks, .. } = obstacle {
            told = told.union(banks);
        }
        all.extend((told != earlier).then_some((obstacle, faults)));
    }
    // Without a coordinator, it does not matter whom it would reach.
    let asker = |bank| if no_coordinator(now).is_some() { bank } else { COORDINATOR };
    let others = banks(now).filter(|bank| !told.contains(*bank) && !has_lost_disk(now, *bank));
    let absent = Vec::from_iter(others.flat_map(|bank| faults(now, asker(bank), [bank])));
    all.extend(
        (!absent.is_empty()).then(|| (Obstacle::Unavailable(Absent::of(now, absent.clone())), absent)),
    );
    all
}

pub(super) fn add<V: Drawn>(obstacles: impl IntoIterator<Item = Blamed>, facts: &mut Facts<Node<V>>) {
    for (obstacle, faults) in obstacles {
        facts.blame(Kind::Blocked, obstacle, faults);
    }
}

/// What keeps a bank from applying the transaction of a request that has committed.
pub(super) fn of_commit<V: Drawn>(
    now: &Moment<'_, Node<V>>,
    t: TransactionId,
    request: &Named,
) -> Option<Blamed> {
    let mut found = in_doubt(now, |other| other == t).or_else(|| unapplied(now, |other| other == t))?;
    if let Obstacle::InDoubt { committed, .. } | Obstacle::Unapplied { committed, .. } = &mut found.0 {
        *committed = Some(request.clone());
    }
    Some(found)
}

pub(super) fn find_since<V: Drawn>(
    made: &Move<'_, Node<V>>,
    now: &Moment<'_, Node<V>>,
    facts: &mut Facts<Node<V>>,
) {
    if let Some((Obstacle::Unapplied { t, fault: Fault::Down(bank), .. }, _)) = unapplied(now, |_| true)
        && made.before.cluster.node(bank).and_then(|node| node.site()?.ended(t)) == Some(Ended::Committed)
    {
        facts.add(Kind::Blocked, Obstacle::LostCommit { t, bank });
    }
}

impl<V: Drawn> Fact<Node<V>> for Obstacle {
    fn words(&self, _: bool, names: &dyn Names) -> Words {
        let (lang, bank, coordinator) = (names.lang(), BANK.one(names), roles::coordinator(names));
        let half_applied = word!(lang, "half applied", "尚未执行完");
        match self {
            Obstacle::InDoubt { t, banks, faults, have_crashed, is_total, committed } => {
                let (t, blocked, absent) =
                    (transaction_name(*t, lang), listed(banks.iter(), names), faults_text(faults, names));
                let (are, they, them) =
                    if banks.len() == 1 { ("is", "it", "它") } else { ("are", "they", "它们") };
                let sentence = match committed.as_ref().map(|it| it.text(names)) {
                    Some(own) => say!(
                        lang,
                        "{own} committed, but {blocked} {are} blocked",
                        "{own}已提交，但{blocked}被阻塞"
                    ),
                    None => say!(lang, "{blocked} {are} blocked", "{blocked}被阻塞"),
                };
                let can_reply = !faults.iter().any(|it| matches!(it, Fault::LostDisk(_)));
                let headline = match *is_total && !have_crashed && can_reply {
                    true => say!(
                        lang,
                        "{t} is blocked until {coordinator} replies.",
                        "{t} 被阻塞，只能等{coordinator}答复。"
                    ),
                    false => say!(lang, "{t} is blocked at {blocked}.", "{t} 在{blocked}上被阻塞。"),
                };
                let words = Words::new(word!(lang, "blocked", "被阻塞"), sentence)
                    .headline(headline, Tone::Bad)
                    .about(banks.iter());
                match have_crashed {
                    false => words.detail(say!(lang, "{they} voted yes and {absent}", "{them}投了赞成票，而{absent}")).explained(say!(
                        lang,
                        "After its yes, no {bank} may decide alone, because the coordinator may have committed or aborted. It keeps its locks until a node that knows the decision tells it.",
                        "投了赞成票的{bank}不能自行决定，因为协调者可能已提交，也可能已中止。它只能继续持锁，直到知道决定的节点告诉它。"
                    )),
                    true => words.detail(say!(lang, "{they} crashed after voting and {absent}", "{them}投票后崩溃过，而{absent}")).explained(say!(
                        lang,
                        "A node that crashed cannot know what the others decided without it. Even in 3PC, it waits until one tells it the decision, or until all are back without one.",
                        "崩溃过的节点无从知道其他节点在此期间作了什么决定。即使在 3PC 中，它也要等到有节点告知决定，或者所有节点都已恢复且都没有决定。"
                    )),
                }
            }
            Obstacle::NoCoordinator(fault) => {
                let absent = faults_text(&[*fault], names);
                let headline = say!(
                    lang,
                    "{absent}, so no transaction can start.",
                    "{coordinator}不可用，任何事务都无法开始。"
                );
                Words::new(word!(lang, "no coordinator", "协调者不可用"), say!(lang, "No transaction can start", "任何事务都无法开始"))
                    .headline(headline, Tone::Plain)
                    .detail(absent)
                    .about([COORDINATOR])
                    .explained(say!(
                        lang,
                        "Every transaction goes through the one coordinator, and no other node can start one. That makes it a single point of failure.",
                        "所有事务都要经过唯一的协调者，其他节点都不能发起事务。所以它是单点故障。"
                    ))
            }
            Obstacle::Unapplied { t, fault, committed } => {
                let t = committed.as_ref().map_or_else(|| transaction_name(*t, lang), |it| it.text(names));
                let late = names.of(fault.node());
                Words::new(half_applied, say!(lang, "{t} committed, but {late} has not applied it", "{t}已提交，但{late}还没有执行"))
                    .detail(faults_text(&[*fault], names))
                    .about([fault.node()])
                    .explained(say!(
                        lang,
                        "Each {bank} wrote its change to disk before it voted yes, so its vote still counts. When it returns, it asks for the decision and applies the change.",
                        "{bank}投赞成票之前已把改动写入磁盘，所以它的票仍然有效。恢复之后，它会询问决定并执行改动。"
                    ))
            }
            Obstacle::LostCommit { t, bank: id } => {
                let (t, late) = (transaction_name(*t, lang), names.of(*id));
                Words::new(half_applied, say!(lang, "{t} committed, but {late} must apply it again", "{t}已提交，但{late}需要重新执行"))
                    .detail(say!(lang, "the crash lost its unsynced commit record", "崩溃时它的提交记录还没落盘"))
                    .about([*id])
                    .explained(say!(
                        lang,
                        "A crash erases what is not yet on disk. The prepared record is on disk and holds the change, so the {bank} restarts in doubt, asks for the decision and commits again.",
                        "崩溃会抹掉尚未落盘的内容。“已准备”记录已经落盘，其中保存着改动，所以{bank}重启后处于存疑状态，会询问决定并再次提交。"
                    ))
            }
            Obstacle::Unavailable(absent) => {
                let (nodes, accounts) = (absent.nodes(), ACCOUNT.many(names));
                let needed =
                    Vec::from_iter(nodes.iter().map(|it| names.of(*it))).join(word!(lang, " or ", "或"));
                let (sentence, about) = match absent.is_isolation {
                    true => {
                        (say!(lang, "No transaction can commit", "任何事务都无法提交"), vec![COORDINATOR])
                    }
                    false => (
                        say!(lang, "No transaction with {needed} can commit", "涉及{needed}的事务都无法提交"),
                        nodes,
                    ),
                };
                Words::new(word!(lang, "unavailable", "不可用"), sentence).detail(absent.text(names)).about(about).explained(say!(
                    lang,
                    "A commit needs a yes from every {bank} that takes part, because each holds different {accounts}. No majority can stand in for a missing one.",
                    "每家{bank}保存的{accounts}都不同，所以提交需要所有参与的{bank}赞成。多数派不能代替缺席的那一家。"
                ))
            }
        }
    }

    fn repeats(&self, told: &dyn Any) -> bool {
        match (self, told.downcast_ref::<Obstacle>()) {
            (Obstacle::NoCoordinator(_), None) => told.is::<Wait>(),
            (Obstacle::InDoubt { t, .. }, Some(Obstacle::InDoubt { t: other, .. }))
            | (
                Obstacle::Unapplied { t, .. },
                Some(Obstacle::Unapplied { t: other, .. } | Obstacle::LostCommit { t: other, .. }),
            ) => t == other,
            (_, other) => other == Some(self),
        }
    }
}
