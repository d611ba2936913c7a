//! Verdicts that say which value is chosen, and why.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::conclusion::{Conclusion, Request, State};
use lamplight_scene::say;
use lamplight_sim::Cluster;

use super::{Case, held_by_quorum, knows};
use crate::protocol::synod::{Command, Phase, Synod};
use crate::scene::conclusion::{self as shared, NAMES_MAX};
use crate::scene::picture::{cited, quorum_word};

impl Case<'_> {
    pub(super) fn answered(&self, request: &Request<'_, Synod>, value: &str) -> Conclusion {
        let (lang, Command::Propose { value: wish }) = (self.lang, request.command);
        let target = |cluster: &Cluster<Synod>| Some(cluster.clients().get(request.client.index())?.target);
        let Some((first, server)) = target(self.made.before).zip(target(self.cluster)) else {
            return Conclusion::undecided();
        };
        let (id, result) = (self.name(server), cited(value));
        if self.blocked().any(|(other, node)| other == first && node.proposer().is_busy()) {
            let note = say!(
                lang,
                "The request timed out and went to {id}, which answered {result}.",
                "请求超时后自动转给了 {id}，得到{result}。"
            );
            return self.stuck(first).note(note);
        }
        let mut conclusion = match knows(self.made.before, server) && self.made.sends_command() {
            true => Conclusion::new(State::Done, say!(lang, "still {result}", "仍是{result}"), say!(lang, "The answer is still {result}", "结果仍然是{result}"))
                .because(say!(lang, "{id} already knows that it is chosen", "{id} 早已知道它被选定了"))
                .about([server])
                .explained(say!(
                    lang,
                    "One instance of Paxos chooses one value, once. A node that has learned it answers without a new ballot. Another value needs another instance, as in Multi-Paxos.",
                    "一个 Paxos 实例只选定一个值，而且只选一次。已经得知结果的节点直接答复，不再发起提案。要选另一个值，就需要另一个实例，Multi-Paxos 就是这样做的。"
                )),
            false => self.learned(server, Some(wish), value),
        };
        if self.made.sends_command() && **wish != *value {
            conclusion.state = State::Refused;
        }
        if first != server {
            let first = self.name(first);
            return conclusion.note(say!(
                lang,
                "{first} gave no result, so the request went to {id} automatically.",
                "{first} 没有给出结果，请求便自动转给了 {id}。"
            ));
        }
        // A client stays with the node that answered it, although its box is on another node's card.
        let sender = self.made.before.clients().get(request.client.index());
        if server.0 != request.client.0 && sender.is_some_and(|it| it.done > 0 && it.outstanding.is_none()) {
            return conclusion.note(say!(
                lang,
                "The request went to {id}, which answered the last one.",
                "上次是 {id} 答复的，所以请求直接发给了它。"
            ));
        }
        conclusion
    }

    /// Why a node has learned this value, whether it had asked for that one or not.
    pub(super) fn learned(&self, node: NodeId, wish: Option<&str>, value: &str) -> Conclusion {
        let (lang, id, result) = (self.lang, self.name(node), cited(value));
        let Some(wish) = wish.filter(|wish| *wish != value).map(cited) else {
            let outcome = match self.earlier_choice(value) {
                Some(_) => say!(lang, "{result} stays chosen", "选定的仍是{result}"),
                None => say!(lang, "{result} is chosen", "{result}被选定了"),
            };
            let conclusion = self.choice(outcome, value).about([node]);
            // With this bug, an accepted value binds no proposer.
            let is_luck = wish.is_some() && self.cluster.setup().options.break_rules.ignore_accepted_value;
            return match is_luck && self.earlier_choice(value).is_some() {
                true => conclusion.because(say!(
                    lang,
                    "{id} happened to want the same value",
                    "{id} 碰巧也想要这个值"
                )),
                false => self.with_loser(conclusion, node, value),
            };
        };
        let tally = self.cluster.node(node).and_then(|node| node.proposer().tally.as_ref());
        let has_proposed =
            |ballot| self.cluster.monitor().votes().any(|(it, _)| it.ballot == ballot && *it.value == *value);
        let reports = tally
            .filter(|tally| has_proposed(tally.ballot))
            .into_iter()
            .flat_map(|tally| tally.reports.iter());
        let reporters: NodeSet =
            reports.filter(|(_, report)| *report.value == *value).map(|(id, _)| *id).collect();
        if reporters.is_empty() {
            let outcome =
                say!(lang, "{result} is chosen instead of {wish}", "选定的是{result}，而不是{wish}");
            return self.choice(outcome, value).about([node]);
        }
        let outcome =
            say!(lang, "{id} gave up {wish} and proposed {result}", "{id} 放弃{wish}，改为提议{result}");
        let cause = match reporters == NodeSet::of(node) {
            true => say!(lang, "it had accepted that value itself", "它自己已经接受过这个值"),
            false => {
                say!(lang, "{} had accepted it", "{} 已经接受过它", shared::listed(reporters, self.made))
            }
        };
        Conclusion::new(State::Done, say!(lang, "{result} wins", "{result}胜出"), outcome)
            .because(cause)
            .note(say!(lang, "{result} is chosen.", "选定的是{result}。"))
            .about([node].into_iter().chain(reporters.without(NodeSet::of(node)).iter()))
            .explained(say!(
                lang,
                "A value that an acceptor reports in phase 1 may have been chosen already. So the proposer gives up its own, and proposes the reported value with the highest ballot.",
                "接受者在第一阶段报告的值可能已经被选定。所以提议者放弃自己的值，改为提议报告中编号最大的那个值。"
            ))
    }

    /// Names a proposer that was at work on another value before the move, and that a higher ballot has stopped.
    fn with_loser(&self, conclusion: Conclusion, winner: NodeId, value: &str) -> Conclusion {
        let winning = self.chosen.filter(|_| self.earlier_choice(value).is_none()).map(|it| it.ballot);
        let was_preempted = |(id, node): &(NodeId, &Synod)| {
            let Some(earlier) = self.made.before.node(*id).map(Synod::proposer) else { return false };
            let wanted_another = earlier.wish.as_ref().is_some_and(|wish| **wish != *value);
            let has_lost = |ballot| Some(ballot) < winning || node.proposer().phase == Phase::BackingOff;
            *id != winner && wanted_another && earlier.ballot().is_some_and(has_lost)
        };
        let Some((loser, _)) = shared::running(self.cluster).find(was_preempted) else { return conclusion };
        let loser = self.name(loser);
        conclusion.note(say!(self.lang, "A higher ballot preempted {loser}.", "{loser} 被更大的编号抢占了。"))
    }

    /// The acceptors that had announced their votes, if the value was chosen before the move.
    fn earlier_choice(&self, value: &str) -> Option<NodeSet> {
        let chosen = held_by_quorum(self.made.before).filter(|chosen| *chosen.value == *value)?;
        self.made.before.monitor().votes().find(|(it, _)| *it == chosen).map(|(_, by)| by)
    }

    /// The votes that chose a value, as its proposer's card shows them. A broken rule may let a node learn it without any.
    fn deciding_votes(&self, value: &str) -> Option<NodeSet> {
        let is_quorum = |by: &NodeSet| by.len() >= self.quorums.phase_2;
        let (proposal, by) =
            self.cluster.monitor().votes().find(|(it, by)| *it.value == *value && is_quorum(by))?;
        let tally = self.cluster.node(proposal.ballot.node).and_then(|node| node.proposer().tally.as_ref());
        let counted = tally.filter(|tally| tally.ballot == proposal.ballot).map(|tally| tally.accepted_by);
        Some(counted.filter(|counted| is_quorum(counted) && counted.without(by).is_empty()).unwrap_or(by))
    }

    /// The cause is the quorum that chose the value. Later votes add nothing to that.
    pub(super) fn choice(&self, outcome: String, value: &str) -> Conclusion {
        let (lang, needed, result) = (self.lang, self.quorums.phase_2, cited(value));
        let quorum = quorum_word(needed, self.acceptors.len(), lang);
        let voters = |by: NodeSet| match by.len() == needed && needed <= NAMES_MAX {
            true => say!(lang, "a {quorum} ({})", "{quorum}（{}）", self.made.listed(by.iter())),
            false => say!(lang, "a {quorum}", "{quorum}"),
        };
        let (label, cause) = match self.earlier_choice(value).map(voters) {
            Some(voters) => (
                say!(lang, "still {result}", "仍是{result}"),
                Some(say!(lang, "{voters} had already accepted it", "{voters}此前已经接受了它")),
            ),
            None => (
                say!(lang, "{result} wins", "{result}胜出"),
                self.deciding_votes(value).map(|by| say!(lang, "{} accepted it", "{}接受了它", voters(by))),
            ),
        };
        let conclusion = Conclusion::new(State::Done, label, outcome).because(cause.unwrap_or_default());
        if self.moment.options().break_rules.ignore_accepted_value {
            return conclusion.explained(say!(
                lang,
                "A value is chosen once {needed} acceptors accept it in the same ballot. With this bug, a later proposer may still get another value chosen.",
                "{needed} 个接受者在同一编号下接受了某个值，它就被选定。但有了这个错误，之后的提议者仍可能让另一个值被选定。"
            ));
        }
        conclusion
            .explained(say!(
                lang,
                "A value is chosen once {} acceptors accept it in the same ballot. Every later proposer hears from at least one of them, and must propose the same value.",
                "{} 个接受者在同一编号下接受了某个值，它就被选定。之后的提议者至少会问到其中一个，因而只能提议同一个值。",
                self.quorums.phase_2
            ))
    }
}
