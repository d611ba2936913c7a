//! Which value is chosen, and why.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::names::Names;
use lamplight_scene::situation::{Cause, Fact, Facts, Kind, Move, State, Words, listed};
use lamplight_scene::{say, word};
use lamplight_sim::Intervention;

use super::requests::Answered;
use super::{Now, holders, obstacles};
use crate::protocol::Ballot;
use crate::protocol::synod::{Command, Proposal, Reason, Synod, Value};
use crate::scene::picture::{cited, quorum_word};
use crate::scene::situation::{NAMES_MAX, Reach, some};
use crate::scene::synod::held_by_quorum;

#[derive(PartialEq, Debug)]
pub enum Choice {
    Chosen(Chosen, Occasion),
    /// The promises of the reporters made the proposer give up its wish (P2c).
    Adopted {
        proposal: Proposal,
        wish: Value,
        reporters: NodeSet,
    },
    /// A proposer has abandoned this ballot, with which it was at work on another value before the move.
    Preempted(Ballot),
    Kept {
        value: Value,
        holders: u16,
        acceptors: u16,
    },
    /// Nothing is chosen, and nothing is in this proposer's way.
    Open(Reach),
    /// After the choice, the move has taken the last quorum of this size out of the proposers' reach.
    OutOfReach(u16),
    /// After the choice, the move has given a proposer a quorum again.
    InReach(Reach),
    /// The move has brought back this proposer, which does not know the chosen value.
    Uninformed(NodeId),
    /// A note after another fact.
    IsChosen(Value),
    StaysChosen(Value),
    NothingYet,
}

/// A proposal that a quorum has accepted.
#[derive(PartialEq, Debug)]
pub struct Chosen {
    pub proposal: Proposal,
    /// The votes that chose it. Later ones add nothing to that.
    pub voters: NodeSet,
    pub needed: u16,
    pub acceptors: u16,
    /// Whether it was chosen before the move.
    pub is_earlier: bool,
}

/// What makes a chosen value worth telling.
#[derive(PartialEq, Debug)]
pub enum Occasion {
    /// The move has chosen it, or a proposal for it has finished.
    Decided,
    InsteadOf(Value),
    /// The reader has told this node to start a ballot.
    Learned(NodeId),
}

impl Chosen {
    /// `None` if a broken rule has let a node learn the value without a quorum.
    fn of(value: &Value, made: &Move<'_, Synod>, now: &Now<'_>) -> Option<Chosen> {
        let needed = now.quorums.phase_2;
        let [earlier, current] = [made.before.cluster, now.cluster].map(|cluster| {
            let held = held_by_quorum(cluster);
            let mut votes = cluster.monitor().votes();
            votes.find(|(it, by)| it.value == *value && (by.len() >= needed || held == Some(it)))
        });
        let (proposal, by) = earlier.or(current)?;
        // The proposer's card shows the votes that it has counted.
        let tally = now.cluster.node(proposal.ballot.node).and_then(|node| node.proposer().tally.as_ref());
        let counted = tally.filter(|it| it.ballot == proposal.ballot).map(|it| it.accepted_by);
        let voters = counted.filter(|it| it.len() >= needed && it.without(by).is_empty()).unwrap_or(by);
        let acceptors = now.acceptors.len();
        Some(Chosen { proposal: proposal.clone(), voters, needed, acceptors, is_earlier: earlier.is_some() })
    }

    fn clause(&self, names: &dyn Names) -> String {
        let (lang, quorum) = (names.lang(), quorum_word(self.needed, self.acceptors, names.lang()));
        let voters = match self.voters.len() == self.needed && self.needed <= NAMES_MAX {
            true => say!(lang, "a {quorum} ({})", "{quorum}（{}）", listed(self.voters.iter(), names)),
            false => say!(lang, "a {quorum}", "{quorum}"),
        };
        match self.is_earlier {
            true => say!(lang, "{voters} had already accepted it", "{voters}此前已经接受了它"),
            false => say!(lang, "{voters} accepted it", "{voters}接受了它"),
        }
    }
}

/// Returns whether a value has been chosen or learned since the move.
pub(super) fn find(
    made: &Move<'_, Synod>,
    now: &Now<'_>,
    answer: Option<&Answered<'_>>,
    facts: &mut Facts<Synod>,
) -> bool {
    let before = made.before.cluster;
    let learned = |id: NodeId| Some(&now.cluster.node(id)?.chosen()?.value);
    // A client that the scenario drives has no request here, but its proposer had a wish.
    let wisher =
        |id: NodeId| Some((Some(id), Some(before.node(id)?.proposer().wish.as_ref()?), learned(id)?));
    let operated = made.operation().and_then(|(id, _)| Some((id, learned(id)?)));
    let new = held_by_quorum(now.cluster).filter(|_| held_by_quorum(before).is_none()).map(|it| &it.value);
    let result = match answer {
        Some(answer) if answer.is_told() && new.is_none() => None,
        Some(answer) => Some((Some(answer.server), Some(answer.wish), answer.value)),
        None => now
            .moment
            .node_ids()
            .find_map(wisher)
            .or(new.or(operated.map(|(_, it)| it)).map(|it| (None, None, it))),
    };
    let Some((node, wish, value)) = result else { return false };
    let Some(chosen) = Chosen::of(value, made, now) else { return false };
    let kind = Kind::Outcome(answer.map_or(State::Done, |answer| answer.state));
    if let Some(adopted) = node.and_then(|node| adopted(node, value, made, now)) {
        facts.add(kind, adopted);
        facts.add(Kind::Noted, Choice::IsChosen(value.clone()));
    } else {
        let occasion = match (wish, operated) {
            (Some(wish), _) if wish != value => Occasion::InsteadOf(wish.clone()),
            (None, Some((id, _))) if chosen.is_earlier => Occasion::Learned(id),
            _ => Occasion::Decided,
        };
        facts.add(kind, Choice::Chosen(chosen, occasion));
    }
    let mut rivals = now.proposers.iter().filter(|id| Some(*id) != node);
    if let Some(ballot) = rivals.find_map(|id| preempted(id, value, made, now)) {
        facts.add(Kind::Noted, Choice::Preempted(ballot));
    }
    true
}

fn adopted(id: NodeId, value: &Value, made: &Move<'_, Synod>, now: &Now<'_>) -> Option<Choice> {
    let (earlier, tally) = (made.before.cluster.node(id), now.cluster.node(id)?.proposer().tally.as_ref()?);
    let proposal = Proposal { ballot: tally.ballot, value: value.clone() };
    let reporters: NodeSet =
        tally.reports.iter().filter(|(_, it)| it.value == *value).map(|(id, _)| *id).collect();
    let wish = wish_of(id, made, now).filter(|wish| *wish != value)?.clone();
    let has_proposed = now.cluster.monitor().votes().any(|(it, _)| *it == proposal);
    (has_proposed && !reporters.is_empty() && earlier.is_none_or(|it| it.chosen().is_none()))
        .then_some(Choice::Adopted { proposal, wish, reporters })
}

/// A proposer keeps the first value that reaches it, and forgets it on learning the result. `None` if several raced.
fn wish_of<'a>(id: NodeId, made: &Move<'a, Synod>, now: &Now<'_>) -> Option<&'a Value> {
    let before = made.before.cluster;
    let is_same = before.host(id)?.life == now.cluster.host(id)?.life;
    if let Some(wish) = before.node(id).filter(|_| is_same).and_then(|node| node.proposer().wish.as_ref()) {
        return Some(wish);
    }
    let mut commands =
        now.cluster.clients().iter().filter(|client| client.target == id).filter_map(|client| {
            let outstanding =
                before.clients().get(client.id.index())?.outstanding.as_ref().map(|it| &it.command);
            outstanding.or(made.actions.iter().find_map(|action| match action {
                Intervention::Command { client: sender, command } if *sender == client.id => Some(command),
                _ => None,
            }))
        });
    let first @ Command::Propose { value } = commands.next()?;
    commands.all(|it| it == first).then_some(value)
}

/// Only a refusal, a restart or the reader makes a proposer leave its ballot for a higher one.
fn preempted(id: NodeId, value: &Value, made: &Move<'_, Synod>, now: &Now<'_>) -> Option<Ballot> {
    let (earlier, proposer) = (made.before.cluster.node(id)?.proposer(), now.cluster.node(id)?.proposer());
    let is_undisturbed = made.operation().is_none() && made.revived().all(|it| it != id);
    let has_left = |ballot: &Ballot| proposer.ballot() != Some(*ballot) && proposer.highest > Some(*ballot);
    earlier
        .ballot()
        .filter(has_left)
        .filter(|_| is_undisturbed && earlier.wish.as_ref().is_some_and(|it| it != value))
}

/// Returns whether a move after the choice has changed what a later ballot would need.
pub(super) fn find_aftermath(made: &Move<'_, Synod>, now: &Now<'_>, facts: &mut Facts<Synod>) -> bool {
    let with_quorum =
        |at: &Now<'_>| at.available(at.proposers).iter().find(|id| at.reached(*id).len() >= at.needed());
    let change = match (with_quorum(&Now::of(made.before)), with_quorum(now)) {
        (Some(_), None) => Some(Choice::OutOfReach(now.needed())),
        (None, Some(id)) => Some(Choice::InReach(now.reach(id, now.needed()))),
        _ => None,
    };
    let uninformed = made.revived().find(|id| obstacles::proposers(now).contains(*id));
    let found = change.into_iter().chain(uninformed.map(Choice::Uninformed));
    let found = Vec::from_iter(found.filter(|_| held_by_quorum(made.before.cluster).is_some()));
    let has_any = !found.is_empty();
    found.into_iter().for_each(|it| facts.add(Kind::Noted, it));
    has_any
}

/// How things stand when the move has no result. After another fact, a short note is enough.
pub(super) fn find_standing(now: &Now<'_>, is_note: bool, facts: &mut Facts<Synod>) {
    match (held_by_quorum(now.cluster).map(|it| it.value.clone()), obstacles::able(now).first()) {
        (chosen, _) if is_note => {
            facts.add(Kind::Intact, chosen.map_or(Choice::NothingYet, Choice::StaysChosen))
        }
        (Some(value), _) => {
            let holders = holders(now, &value).collect::<NodeSet>().len();
            facts.add(Kind::Standing, Choice::Kept { value, holders, acceptors: now.acceptors.len() });
        }
        (None, Some(id)) => facts.add(Kind::Standing, Choice::Open(now.reach(id, now.needed()))),
        (None, None) => facts.leave_open(),
    }
}

impl Fact<Synod> for Choice {
    fn words(&self, _: bool, names: &dyn Names) -> Words {
        let lang = names.lang();
        let is_chosen = |value| say!(lang, "{} is chosen", "{}被选定了", cited(value));
        let stays = |value| say!(lang, "{} stays chosen", "选定的仍是{}", cited(value));
        let wins = |value| say!(lang, "{} wins", "{}胜出", cited(value));
        let still = |value| say!(lang, "still {}", "仍是{}", cited(value));
        match self {
            Choice::Chosen(chosen @ Chosen { proposal: Proposal { ballot, value }, needed, is_earlier, .. }, occasion) => {
                let (sentence, node) = match occasion {
                    Occasion::Decided => (if *is_earlier { stays(value) } else { is_chosen(value) }, ballot.node),
                    Occasion::InsteadOf(wish) => {
                        (say!(lang, "{} is chosen instead of {}", "选定的是{}，而不是{}", cited(value), cited(wish)), ballot.node)
                    }
                    Occasion::Learned(id) => (say!(lang, "{} has learned {}", "{} 得知了{}", names.of(*id), cited(value)), *id),
                };
                Words::new(if *is_earlier { still(value) } else { wins(value) }, sentence).detail(chosen.clause(names)).about([node]).explained(say!(
                    lang,
                    "A value is chosen once {needed} acceptors accept it in the same ballot. In correct Paxos, every later proposer hears from at least one of them, and must propose the same value.",
                    "{needed} 个接受者在同一编号下接受了某个值，它就被选定。在正确的 Paxos 中，之后的提议者至少会问到其中一个，因而只能提议同一个值。"
                ))
            }
            Choice::Adopted { proposal: Proposal { ballot, value }, wish, reporters } => {
                let (id, wish, result) = (names.of(ballot.node), cited(wish), cited(value));
                Words::new(wins(value), say!(lang, "{id} gave up {wish} and proposed {result}", "{id} 放弃{wish}，改为提议{result}"))
                    .detail(reported(ballot.node, *reporters, names))
                    .about([ballot.node].into_iter().chain(reporters.without(NodeSet::of(ballot.node)).iter()))
                    .explained(say!(
                        lang,
                        "A value that an acceptor reports in phase 1 may have been chosen already. So the proposer gives up its own, and proposes the reported value with the highest ballot.",
                        "接受者在第一阶段报告的值可能已经被选定。所以提议者放弃自己的值，改为提议报告中编号最大的那个值。"
                    ))
            }
            Choice::Preempted(ballot) => {
                Words::note(say!(lang, "A higher ballot preempted {}", "{} 被更大的编号抢占了", names.of(ballot.node)))
            }
            Choice::Kept { value, holders, acceptors } => Words::new(still(value), stays(value))
                .detail(say!(lang, "it is on the disks of {holders} of {acceptors} acceptors", "{acceptors} 个接受者中有 {holders} 个把它存在了磁盘上"))
                .explained(say!(
                    lang,
                    "A choice is a fact about the acceptors' disks, which survive crashes and partitions. Any proposer that completes phase 1 hears of the value, and must propose it again.",
                    "选定的结果记录在接受者的磁盘上，崩溃和分区都改变不了它。任何完成第一阶段的提议者都会得知这个值，并且只能再次提议它。"
                )),
            Choice::Open(reach) => Words::new(word!(lang, "still open", "仍可选定"), say!(lang, "A value can still be chosen", "仍然可以选定一个值"))
                .detail(reach.clause(&names.of(reach.node), lang))
                .about([reach.node])
                .explained(say!(
                    lang,
                    "No proposer has a value to propose now. One that gets a value does not need every acceptor, but only enough for each phase.",
                    "现在没有提议者有值要提议。提议者拿到值之后，不需要所有接受者，只要每个阶段凑够人数就行。"
                )),
            Choice::OutOfReach(needed) => Words::new(word!(lang, "out of reach", "联系不上"), say!(lang, "No new ballot could finish now", "现在新的提案无法完成"))
                .detail(say!(lang, "no running proposer reaches {needed} acceptors", "没有运行中的提议者能联系到 {needed} 个接受者"))
                .explained(say!(
                    lang,
                    "A ballot needs enough acceptors for each phase. The choice needs no further ballot, because it is on the acceptors' disks.",
                    "提案的每个阶段都需要足够多的接受者。选定的结果已经在接受者的磁盘上，不再需要新的提案。"
                )),
            Choice::InReach(reach) => Words::new(word!(lang, "in reach", "恢复联系"), say!(lang, "A new ballot could finish again", "新的提案又可以完成了"))
                .detail(reach.clause(&names.of(reach.node), lang))
                .about([reach.node])
                .explained(say!(
                    lang,
                    "A new ballot cannot change the choice. Its proposer hears of the chosen value in phase 1, and must propose it again.",
                    "新的提案改变不了选定的结果。提议者会在第一阶段得知这个值，并且只能再次提议它。"
                )),
            Choice::Uninformed(node) => {
                let id = names.of(*node);
                Words::new(say!(lang, "{id} is back", "{id} 已恢复"), say!(lang, "{id} is back, but does not know the result", "{id} 已恢复，但还不知道结果"))
                    .about([*node])
                    .explained(say!(
                        lang,
                        "A value can be chosen without any node knowing it. A proposer finds it in phase 1 of its next ballot.",
                        "一个值可以在没有任何节点知情的情况下被选定。提议者会在下一次提案的第一阶段发现它。"
                    ))
            }
            Choice::IsChosen(value) => Words::note(say!(lang, "{} is chosen", "选定的是{}", cited(value))),
            Choice::StaysChosen(value) => Words::note(stays(value)),
            Choice::NothingYet => Words::note(say!(lang, "Nothing is chosen yet", "还没有值被选定")),
        }
    }

    fn cause(&self, node: NodeId, reason: &Reason, names: &dyn Names) -> Option<Cause> {
        match (self, *reason) {
            (Choice::Chosen(chosen, _), Reason::Accepted { ballot }) if !chosen.is_earlier => {
                (ballot == chosen.proposal.ballot && chosen.voters.contains(node))
                    .then(|| Cause::new(chosen.clause(names)))
            }
            (Choice::Adopted { proposal, reporters, .. }, Reason::AcceptedValueTakenOver { ballot, .. }) => {
                (ballot == proposal.ballot).then(|| Cause::new(reported(node, *reporters, names)))
            }
            _ => None,
        }
    }
}

fn reported(proposer: NodeId, reporters: NodeSet, names: &dyn Names) -> String {
    match reporters == NodeSet::of(proposer) {
        true => say!(names.lang(), "it had accepted that value itself", "它自己已经接受过这个值"),
        false => say!(names.lang(), "{} had accepted it", "{} 已经接受过它", some(reporters, names)),
    }
}
