//! The verdict on a reader's move: which value is chosen and why, or what keeps a proposer from finishing.

mod choice;
mod harm;
mod resend;
mod waits;

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::conclusion::{Conclusion, Move, Request, State};
use lamplight_scene::moment::Moment;
use lamplight_scene::{Lang, say, word};
use lamplight_sim::Cluster;

use super::held_by_quorum;
use crate::protocol::Quorums;
use crate::protocol::synod::{Answer, Phase, Proposal, Synod};
use crate::scene::conclusion::{self as shared, running};
use crate::scene::picture::cited;

struct Case<'a> {
    made: &'a Move<'a, Synod>,
    moment: &'a Moment<'a, Synod>,
    cluster: &'a Cluster<Synod>,
    lang: Lang,
    acceptors: NodeSet,
    quorums: Quorums,
    chosen: Option<&'a Proposal>,
}

pub(super) fn of<'a>(made: &'a Move<'a, Synod>, moment: &'a Moment<'a, Synod>) -> Conclusion {
    let (cluster, nodes) = (moment.cluster, moment.cluster.setup().nodes);
    let case = Case {
        made,
        moment,
        cluster,
        lang: moment.lang,
        acceptors: moment.options().acceptors(nodes),
        quorums: moment.options().quorums(nodes),
        chosen: held_by_quorum(cluster),
    };
    let conclusion = case.new_harm().unwrap_or_else(|| match &made.request {
        Some(request @ Request { response: Some(Answer::Chosen { value }), .. }) => {
            case.answered(request, value)
        }
        _ => case.unfinished().unwrap_or_else(|| case.settled()),
    });
    match matches!(conclusion.state, State::Done | State::Refused)
        .then(|| resend::note(made, moment))
        .flatten()
    {
        Some(note) => conclusion.note(note),
        None => conclusion,
    }
}

/// The first two values that quorums have accepted.
fn two_chosen(cluster: &Cluster<Synod>) -> Option<[&Proposal; 2]> {
    let first = held_by_quorum(cluster)?;
    Some([first, cluster.monitor().accepted_by_quorum().find(|other| other.value != first.value)?])
}

fn knows(cluster: &Cluster<Synod>, id: NodeId) -> bool {
    cluster.node(id).is_some_and(|node| node.chosen().is_some())
}

impl<'a> Case<'a> {
    fn name(&self, node: NodeId) -> String {
        self.made.names.of(node)
    }

    /// The available proposers that do not know the result.
    fn proposers(&self) -> impl Iterator<Item = (NodeId, &'a Synod)> + use<'a> {
        let proposers = self.moment.options().proposers(self.cluster.setup().nodes);
        running(self.cluster)
            .filter(move |(id, node)| proposers.contains(*id) && !node.is_out() && node.chosen().is_none())
    }

    /// The running acceptors that are linked to a node, and are quarantined or not.
    fn linked(&self, cluster: &Cluster<Synod>, from: NodeId, is_out: bool) -> NodeSet {
        let among =
            running(cluster).filter(|(id, node)| self.acceptors.contains(*id) && node.is_out() == is_out);
        shared::reached(cluster, from, among.map(|(id, _)| id).collect())
    }

    fn reached(&self, from: NodeId) -> NodeSet {
        self.linked(self.cluster, from, false)
    }

    /// Responses that it has counted stay valid when their senders fail.
    fn can_finish(&self, id: NodeId, node: &Synod) -> bool {
        let (reached, Quorums { phase_1, phase_2 }) = (self.reached(id), self.quorums);
        match &node.proposer().phase {
            Phase::Proposing { accepted_by, .. } => reached.union(*accepted_by).len() >= phase_2,
            Phase::Preparing { promised_by, .. } => {
                reached.union(*promised_by).len() >= phase_1 && reached.len() >= phase_2
            }
            _ => reached.len() >= phase_1.max(phase_2),
        }
    }

    /// Whether a learner would hear the result by asking for it.
    fn can_learn(&self, id: NodeId) -> bool {
        let informed = running(self.cluster).filter(|(_, node)| node.chosen().is_some()).map(|(id, _)| id);
        let accepted = |voter: NodeId| self.cluster.node(voter)?.acceptor().accepted_ballot();
        let alike =
            |voter| self.reached(id).iter().filter(|other| accepted(*other) == accepted(voter)).count();
        let is_quorum = |voter| accepted(voter).is_some() && alike(voter) >= self.quorums.phase_2.into();
        self.moment.options().learners(self.cluster.setup().nodes).contains(id)
            && (!shared::reached(self.cluster, id, informed.collect()).is_empty()
                || self.reached(id).iter().any(is_quorum))
    }

    /// The available proposers that have no way to the result.
    fn blocked(&self) -> impl Iterator<Item = (NodeId, &'a Synod)> {
        self.proposers().filter(|(id, node)| !self.can_finish(*id, node) && !self.can_learn(*id))
    }

    /// The acceptors that have a value on their disks, whether they run or not.
    fn holders(&self, value: &str) -> NodeSet {
        let holds =
            |node: &Synod| node.acceptor().accepted.as_ref().is_some_and(|held| *held.value == *value);
        self.acceptors.iter().filter(|id| self.moment.state(*id).is_some_and(holds)).collect()
    }

    fn needed(&self, id: NodeId) -> u16 {
        let Quorums { phase_1, phase_2 } = self.quorums;
        let is_proposing =
            self.cluster.node(id).is_some_and(|it| matches!(it.proposer().phase, Phase::Proposing { .. }));
        if is_proposing { phase_2 } else { phase_1.max(phase_2) }
    }

    fn reach_clause(&self, id: NodeId, subject: &str) -> String {
        shared::reach_clause(
            subject,
            self.reached(id).len(),
            self.acceptors.len(),
            self.needed(id),
            self.lang,
        )
    }

    /// The node that the move has wiped or restarted, if it is quarantined.
    fn quarantined(&self) -> Option<Conclusion> {
        let mut touched = shared::damaged(self.made).into_iter().chain(self.made.revived());
        let id = touched.find(|id| self.moment.state(*id).is_some_and(Synod::is_out))?;
        let (name, lang) = (self.name(id), self.lang);
        let mut conclusion = shared::quarantined(id, &name, lang);
        if self.made.revived().any(|other| other == id) && self.acceptors.contains(id) {
            conclusion.outcome =
                say!(lang, "{name} is back but may not vote", "{name} 已恢复运行，却不能投票");
        }
        Some(conclusion)
    }

    fn standing(&self) -> String {
        match self.chosen.map(|chosen| cited(&chosen.value)) {
            _ if two_chosen(self.cluster).is_some() => String::new(),
            Some(value) => say!(self.lang, "{value} stays chosen.", "选定的仍是{value}。"),
            None => say!(self.lang, "Nothing is chosen yet.", "还没有值被选定。"),
        }
    }

    /// No client waits, and no proposer makes progress.
    fn settled(&self) -> Conclusion {
        let (lang, before) = (self.lang, self.made.before);
        // A client that the scenario drives has no request here, but its proposer had a wish.
        let wisher = self.moment.node_ids().find_map(|id| {
            Some((id, before.node(id)?.proposer().wish.as_deref()?, self.cluster.node(id)?.chosen()?))
        });
        if let Some((id, wish, learned)) = wisher {
            return self.learned(id, Some(wish), &learned.value);
        }
        if let Some(chosen) = self.chosen.filter(|_| held_by_quorum(before).is_none()) {
            let value = cited(&chosen.value);
            return self.choice(say!(lang, "{value} is chosen", "{value}被选定了"), &chosen.value);
        }
        if let Some((id, _)) = self.blocked().min_by_key(|(_, node)| !node.proposer().is_busy()) {
            return self.stuck(id);
        }
        if self.chosen.is_none() && self.proposers().next().is_none() {
            return shared::no_proposer(say!(lang, "Nothing is chosen", "没有值能被选定"), lang);
        }
        if let Some(quarantined) = self.quarantined() {
            return quarantined.note(self.standing());
        }
        self.disagreement()
            .unwrap_or_else(|| self.chosen.map_or_else(|| self.open(), |chosen| self.kept(chosen)))
    }

    fn kept(&self, chosen: &Proposal) -> Conclusion {
        let (lang, value, holders) = (self.lang, cited(&chosen.value), self.holders(&chosen.value));
        if let Some((id, _)) = self.made.operation().filter(|(id, _)| knows(self.cluster, *id)) {
            let outcome = say!(lang, "{} has learned {value}", "{} 得知了{value}", self.name(id));
            return self.choice(outcome, &chosen.value).about([id]);
        }
        if holders.is_empty() {
            return shared::lost(
                say!(lang, "{value} is on no disk any more", "已经没有磁盘存着{value}了"),
                lang,
            );
        }
        let (count, acceptors) = (holders.len(), self.acceptors.len());
        Conclusion::new(State::Done, say!(lang, "still {value}", "仍是{value}"), say!(lang, "{value} stays chosen", "选定的仍是{value}"))
            .because(say!(lang, "it is on the disks of {count} of {acceptors} acceptors", "{acceptors} 个接受者中有 {count} 个把它存在了磁盘上"))
            .explained(say!(
                lang,
                "A choice is a fact about the acceptors' disks, which survive crashes and partitions. Any proposer that completes phase 1 hears of the value, and must propose it again.",
                "选定的结果记录在接受者的磁盘上，崩溃和分区都改变不了它。任何完成第一阶段的提议者都会得知这个值，并且只能再次提议它。"
            ))
    }

    /// Nothing is chosen, and nothing is in the way.
    fn open(&self) -> Conclusion {
        let lang = self.lang;
        let Some((id, _)) = self.proposers().find(|(id, node)| self.can_finish(*id, node)) else {
            return Conclusion::undecided();
        };
        let outcome = say!(lang, "A value can still be chosen", "仍然可以选定一个值");
        Conclusion::new(State::Done, word!(lang, "still open", "仍可选定"), outcome)
            .because(self.reach_clause(id, &self.name(id)))
            .about([id])
            .explained(say!(
                lang,
                "No proposer has a value to propose now. One that gets a value does not need every acceptor, but only enough for each phase.",
                "现在没有提议者有值要提议。提议者拿到值之后，不需要所有接受者，只要每个阶段凑够人数就行。"
            ))
    }
}
