//! The verdict on a reader's move: which value is chosen and why, or what keeps a proposer from finishing.

use lamplight_protocol::{NodeId, NodeSet};
use lamplight_scene::conclusion::{Conclusion, Move, Request, State};
use lamplight_scene::moment::Moment;
use lamplight_scene::{Lang, say, word};
use lamplight_sim::{Address, Cluster};

use super::{held_by_quorum, resend};
use crate::protocol::Quorums;
use crate::protocol::synod::{Answer, Command, Phase, Proposal, Synod};
use crate::scene::conclusion::{self as shared, DUEL_ROUNDS, NAMES_MAX, are_linked, running};
use crate::scene::picture::{cited, quorum_word};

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

fn highest_round(node: &Synod) -> u32 {
    node.proposer().highest.map_or(0, |ballot| ballot.round)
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

    fn new_harm(&self) -> Option<Conclusion> {
        let (lang, chosen) = (self.lang, self.chosen?);
        let value = cited(&chosen.value);
        if two_chosen(self.made.before).is_none()
            && let Some(harm) = self.disagreement()
        {
            return Some(harm);
        }
        let is_contrary = |other: &&Proposal| other.ballot > chosen.ballot && other.value != chosen.value;
        let contrary = self.cluster.monitor().votes().map(|(proposal, _)| proposal).find(is_contrary);
        if let Some(other) = contrary.filter(|_| !self.made.follows_violation) {
            let (id, own) = (self.name(other.ballot.node), cited(&other.value));
            let outcome = say!(
                lang,
                "{id} proposes {own} although {value} is chosen",
                "{value}已被选定，{id} 却提议了{own}"
            );
            let mut harm = self.harmed(word!(lang, "second value", "第二个值"), outcome, [chosen, other]);
            harm.may_worsen = true;
            return Some(harm);
        }
        (shared::damaged(self.made).is_some() && self.holders(&chosen.value).is_empty()).then(|| {
            shared::lost(say!(lang, "{value} is on no disk any more", "已经没有磁盘存着{value}了"), lang)
        })
    }

    fn disagreement(&self) -> Option<Conclusion> {
        let (lang, both) = (self.lang, two_chosen(self.cluster)?);
        let [first, second] = both.map(|proposal| cited(&proposal.value));
        let outcome = say!(lang, "Both {first} and {second} are chosen", "{first}和{second}都被选定了");
        Some(self.harmed(word!(lang, "two values", "两个值"), outcome, both))
    }

    /// The cause is what the promises told the second proposer, if it came later and still remembers that.
    fn harmed(&self, label: &str, outcome: String, [first, second]: [&Proposal; 2]) -> Conclusion {
        let (lang, proposer) = (self.lang, second.ballot.node);
        let (id, value) = (self.name(proposer), cited(&first.value));
        let tally = self.cluster.node(proposer).and_then(|node| node.proposer().tally.as_ref());
        let cause = tally
            .filter(|tally| tally.ballot == second.ballot && first.ballot < second.ballot)
            .and_then(|tally| match &tally.report {
                None => {
                    Some(say!(lang, "no promise told {id} of {value}", "没有哪个承诺向 {id} 报告{value}"))
                }
                Some((reporter, report)) => (report.value == first.value).then(|| {
                    let reporter = self.name(*reporter);
                    say!(
                        lang,
                        "{id} ignored that {reporter} had accepted {value}",
                        "{id} 不理会 {reporter} 已接受{value}"
                    )
                }),
            });
        Conclusion::new(State::Harmed, label, outcome).because(cause.unwrap_or_default()).about([proposer]).explained(say!(
            lang,
            "Once a value is chosen, every higher ballot must propose it. This run breaks a rule that ensures that, so the nodes can disagree about the result.",
            "一个值一旦被选定，编号更大的提案就都必须提议它。这次运行破坏了保证这一点的规则，所以各节点得到的结果可能不一致。"
        ))
    }

    fn answered(&self, request: &Request<'_, Synod>, value: &str) -> Conclusion {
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
    fn learned(&self, node: NodeId, wish: Option<&str>, value: &str) -> Conclusion {
        let (lang, id, result) = (self.lang, self.name(node), cited(value));
        let Some(wish) = wish.filter(|wish| *wish != value).map(cited) else {
            let outcome = match self.earlier_choice(value) {
                Some(_) => say!(lang, "{result} stays chosen", "选定的仍是{result}"),
                None => say!(lang, "{result} is chosen", "{result}被选定了"),
            };
            return self.choice(outcome, value).about([node]);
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
    fn choice(&self, outcome: String, value: &str) -> Conclusion {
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
        Conclusion::new(State::Done, label, outcome)
            .because(cause.unwrap_or_default())
            .explained(say!(
                lang,
                "A value is chosen once {} acceptors accept it in the same ballot. Every later proposer hears from at least one of them, and must propose the same value.",
                "{} 个接受者在同一编号下接受了某个值，它就被选定。之后的提议者至少会问到其中一个，因而只能提议同一个值。",
                self.quorums.phase_2
            ))
    }

    fn standing(&self) -> String {
        match self.chosen.map(|chosen| cited(&chosen.value)) {
            _ if two_chosen(self.cluster).is_some() => String::new(),
            Some(value) => say!(self.lang, "{value} stays chosen.", "选定的仍是{value}。"),
            None => say!(self.lang, "Nothing is chosen yet.", "还没有值被选定。"),
        }
    }

    /// `None` unless a client waits, or a proposer is at work and will make progress.
    fn unfinished(&self) -> Option<Conclusion> {
        let lang = self.lang;
        if self.proposers().any(|(id, node)| node.proposer().is_busy() && self.can_finish(id, node)) {
            return Some(self.duel().unwrap_or_else(Conclusion::undecided));
        }
        let own =
            self.made.request.as_ref().filter(|request| request.is_waiting).map(|request| request.client);
        let client = own.or_else(|| shared::waiting(self.cluster).next())?;
        // A client that times out tries other nodes, until it finds one of these.
        let informed =
            running(self.cluster).filter(|(id, node)| node.chosen().is_some() || self.can_learn(*id));
        let able = self.proposers().filter(|(id, node)| self.can_finish(*id, node));
        let servers = Vec::from_iter(informed.chain(able).map(|(id, _)| Address::Node(id)));
        if servers.iter().any(|server| are_linked(self.cluster, client.into(), *server)) {
            return Some(Conclusion::undecided());
        }
        let unanswered = say!(lang, "The proposal gets no answer", "提议得不到答复");
        let asked = self.made.before.clients().get(client.index()).map(|client| client.target);
        let stuck = match self.proposers().min_by_key(|(id, _)| Some(*id) != asked) {
            _ if !servers.is_empty() => shared::client_cut_off(unanswered, lang),
            Some((id, _)) => return Some(self.stuck(id)),
            None => shared::no_proposer(unanswered, lang),
        };
        Some(stuck.note(self.standing()))
    }

    fn duel(&self) -> Option<Conclusion> {
        let round =
            |cluster: &Cluster<Synod>| cluster.nodes().iter().flatten().map(highest_round).max().unwrap_or(0);
        let latest = round(self.cluster);
        let is_rival =
            |node: &Synod| node.proposer().is_busy() && highest_round(node).saturating_add(1) >= latest;
        let rivals: NodeSet = self.proposers().filter(|(_, node)| is_rival(node)).map(|(id, _)| id).collect();
        let is_lasting =
            !self.moment.options().back_off && latest.saturating_sub(round(self.made.before)) >= DUEL_ROUNDS;
        let outcome = match self.chosen {
            Some(_) => say!(self.lang, "No proposer learns the result", "没有提议者能得知结果"),
            None => say!(self.lang, "Nothing is chosen", "没有值能被选定"),
        };
        (is_lasting && rivals.len() > 1).then(|| shared::livelock(outcome, rivals, self.made))
    }

    /// It starts with what the move has changed for the proposer.
    fn stuck(&self, proposer: NodeId) -> Conclusion {
        let (lang, id, needed) = (self.lang, self.name(proposer), self.needed(proposer));
        let (count, out) = (self.reached(proposer).len(), self.linked(self.cluster, proposer, true));
        let cause = match out.is_empty() {
            true => self.reach_clause(proposer, &shared::it(lang)),
            false => say!(
                lang,
                "it needs {needed} acceptors, and reaches only {count} besides {}, whose data is lost",
                "它需要 {needed} 个接受者，而除去丢失数据的 {}，只能联系到 {count} 个",
                shared::listed(out, self.made)
            ),
        };
        let stuck = shared::no_quorum(self.blockage(proposer), cause, lang).about([proposer]);
        match self.quarantined() {
            Some(mut own) => {
                (own.state, own.label) = (stuck.state, stuck.label);
                own.note(self.reach_clause(proposer, &id))
            }
            None => stuck.note(self.standing()),
        }
    }

    fn blockage(&self, proposer: NodeId) -> String {
        let (lang, id, before) = (self.lang, self.name(proposer), self.made.before);
        let is_busy = |cluster: &Cluster<Synod>| cluster.node(proposer).map(|node| node.proposer().is_busy());
        let (earlier, now) = (self.linked(before, proposer, false), self.reached(proposer));
        let (lost, gained) = (earlier.without(now), now.without(earlier).without(NodeSet::of(proposer)));
        let is_unchanged =
            earlier == now && is_busy(before) == is_busy(self.cluster) && !self.made.sends_command();
        let state = match (is_busy(self.cluster) == Some(true), is_unchanged) {
            (true, false) => say!(lang, "{id} is stuck", "{id} 卡住了"),
            (true, true) => say!(lang, "{id} is still stuck", "{id} 仍然卡着"),
            (false, false) => say!(lang, "{id} cannot finish a ballot", "{id} 将无法完成提案"),
            (false, true) => say!(lang, "{id} still cannot finish a ballot", "{id} 仍然无法完成提案"),
        };
        if !lost.is_empty() {
            say!(lang, "Without {}, {state}", "少了 {}，{state}", shared::listed(lost, self.made))
        } else if !gained.is_empty() {
            say!(lang, "Even with {}, {state}", "即使加上 {}，{state}", shared::listed(gained, self.made))
        } else {
            state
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
