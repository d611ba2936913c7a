//! The verdict on a reader's move: whether the log still grows, who leads it, and whether anything is lost.

use lamplight_protocol::key_value::Outcome;
use lamplight_protocol::{ClientId, NodeId, NodeSet};
use lamplight_scene::conclusion::{Conclusion, Move, Request, State};
use lamplight_scene::moment::Moment;
use lamplight_scene::{Lang, key_value, say, word};
use lamplight_sim::{Address, Cluster};

use super::picture::{last_slot, leading, overwriting};
use crate::protocol::Quorums;
use crate::protocol::multi::{Answer, Leading, MultiPaxos, Slot, Value};
use crate::scene::conclusion::{self as shared, DUEL_ROUNDS, are_linked, running};
use crate::scene::picture::quorum_word;

/// How many of the latest slots are searched for the reader's write, and for a loss.
const SLOTS_SEARCHED: u64 = 256;

struct Case<'a> {
    made: &'a Move<'a, MultiPaxos>,
    moment: &'a Moment<'a, MultiPaxos>,
    cluster: &'a Cluster<MultiPaxos>,
    lang: Lang,
    acceptors: NodeSet,
    quorums: Quorums,
}

pub(super) fn of<'a>(made: &'a Move<'a, MultiPaxos>, moment: &'a Moment<'a, MultiPaxos>) -> Conclusion {
    let (cluster, nodes) = (moment.cluster, moment.cluster.setup().nodes);
    let (acceptors, quorums) = (moment.options().acceptors(nodes), moment.options().quorums(nodes));
    let case = Case { made, moment, cluster, lang: moment.lang, acceptors, quorums };
    case.harm().unwrap_or_else(|| match (&made.request, case.leader()) {
        (Some(request @ Request { response: Some(Answer::Done(outcome)), .. }), _) => {
            made.with_earlier_responses(case.served(request, outcome))
        }
        (_, None) => case.without_leader(),
        (Some(request), Some(leader)) if request.is_waiting => case.unserved(request, leader.ballot.node),
        (_, Some(leader)) => case.with_leader(leader),
    })
}

/// The leader with the highest ballot, whether it reaches a quorum or not.
fn latest_leader(cluster: &Cluster<MultiPaxos>) -> Option<NodeId> {
    cluster.nodes().iter().flatten().filter_map(leading).map(|it| it.ballot).max().map(|ballot| ballot.node)
}

fn round(node: &MultiPaxos) -> u32 {
    node.role().ballot().max(node.promised()).map_or(0, |ballot| ballot.round)
}

impl<'a> Case<'a> {
    fn name(&self, node: NodeId) -> String {
        self.made.names.of(node)
    }

    fn available(&self, role: NodeSet) -> impl Iterator<Item = (NodeId, &'a MultiPaxos)> + use<'a> {
        running(self.cluster).filter(move |(id, node)| role.contains(*id) && !node.is_out())
    }

    fn reached(&self, from: NodeId) -> u16 {
        shared::reached(self.cluster, from, self.available(self.acceptors).map(|(id, _)| id).collect()).len()
    }

    fn leaders(&self) -> impl Iterator<Item = &'a Leading> + use<'a> {
        running(self.cluster).filter_map(|(_, node)| leading(node))
    }

    /// The leader that can get a slot chosen.
    fn leader(&self) -> Option<&'a Leading> {
        self.leaders()
            .filter(|it| self.reached(it.ballot.node) >= self.quorums.phase_2)
            .max_by_key(|it| it.ballot)
    }

    /// The latest slots that are chosen, from the last one down.
    fn chosen(&self) -> impl Iterator<Item = (Slot, &'a Value)> + use<'a> {
        let monitor = self.cluster.monitor();
        // A wiped disk may have held later slots than any node has now.
        let known = last_slot(self.moment);
        let last = (known..known + SLOTS_SEARCHED)
            .find(|slot| monitor.votes(slot + 1).next().is_none())
            .unwrap_or(known);
        (last.saturating_sub(SLOTS_SEARCHED)..=last)
            .rev()
            .filter_map(|slot| Some((slot, &monitor.chosen(slot)?.value)))
    }

    fn lost_slot(&self) -> Option<Slot> {
        let disks = || self.moment.node_ids().filter_map(|id| self.moment.state(id)).map(MultiPaxos::slots);
        let is_stored = |slot: Slot, value: &Value| {
            disks().any(|slots| {
                let accepted = slots.accepted(slot).map(|accepted| &accepted.value);
                slot <= slots.trimmed() || slots.chosen(slot).or(accepted) == Some(value)
            })
        };
        self.chosen().find(|(slot, value)| !is_stored(*slot, value)).map(|(slot, _)| slot)
    }

    fn harm(&self) -> Option<Conclusion> {
        let lang = self.lang;
        let mut slots = self.chosen().filter(|_| !self.made.follows_violation);
        if let Some((slot, ballot)) =
            slots.find_map(|(slot, _)| Some((slot, overwriting(self.cluster, slot)?)))
        {
            let id = self.name(ballot.node);
            let outcome = say!(
                lang,
                "{id} proposes a second value for slot {slot}",
                "{id} 为槽位 {slot} 提议了第二个值"
            );
            let cause = (!self.quorums.intersect(self.acceptors.len())).then(|| {
                say!(lang, "the quorums of the two phases need not overlap", "两个阶段的法定集合可能不相交")
            });
            return Some(
                Conclusion::new(State::Harmed, word!(lang, "second value", "第二个值"), outcome)
                    .because(cause.unwrap_or_default())
                    .note(say!(lang, "That slot is chosen already.", "该槽位已经选定。"))
                    .about([ballot.node])
                    .explained(say!(
                        lang,
                        "Once a slot is chosen, every later leader must keep its value. This run breaks a rule that ensures that, so the nodes can apply different commands.",
                        "槽位一旦选定，之后的领导者就都必须保留它的值。这次运行破坏了保证这一点的规则，所以各节点可能应用不同的命令。"
                    )),
            );
        }
        let slot = shared::damaged(self.made).and_then(|_| self.lost_slot())?;
        Some(shared::lost(say!(lang, "The chosen slot {slot} is lost", "已选定的槽位 {slot} 丢失了"), lang))
    }

    fn reassurance(&self) -> String {
        match self.lost_slot() {
            Some(_) => String::new(),
            None => say!(self.lang, "Nothing is lost.", "没有丢失任何数据。"),
        }
    }

    fn served(&self, request: &Request<'_, MultiPaxos>, outcome: &Outcome) -> Conclusion {
        let lang = self.lang;
        let successor =
            self.leader().map(|it| it.ballot.node).filter(|id| latest_leader(self.made.before) != Some(*id));
        let note = successor.map(|id| say!(lang, "{} now leads.", "现在由 {} 领导。", self.name(id)));
        let served = key_value::served(request.command, outcome, lang).note(note.unwrap_or_default());
        let Some(server) = self.cluster.clients().get(request.client.index()).map(|client| client.target)
        else {
            return served;
        };
        match outcome {
            Outcome::Applied | Outcome::Swapped(true) => self.written(served, request).about([server]),
            Outcome::Value(_) if self.made.names.broken_rules().iter().next().is_none() => {
                let (id, quorum) =
                    (self.name(server), quorum_word(self.quorums.phase_2, self.acceptors.len(), lang));
                served.because(say!(lang, "a {quorum} confirmed that {id} still leads", "{quorum}确认了 {id} 仍是领导者")).about([server]).explained(say!(
                    lang,
                    "A leader can be replaced without knowing it, and its data would then be stale. So it answers a read only once enough acceptors confirm that they have promised no higher ballot.",
                    "领导者可能已被取代而不自知，那样它的数据就过期了。所以只有足够多的接受者确认没有承诺过更大的编号，它才答复读请求。"
                ))
            }
            _ => served,
        }
    }

    fn written(&self, mut served: Conclusion, request: &Request<'_, MultiPaxos>) -> Conclusion {
        let lang = self.lang;
        let is_own = |value: &Value| matches!(value, Value::Command(own) if own.client == request.client && own.command == *request.command);
        let Some((slot, _)) = self.chosen().find(|(_, value)| is_own(value)) else { return served };
        let votes = self.cluster.monitor().votes(slot).filter(|(proposal, _)| is_own(&proposal.value));
        let count = votes.map(|(_, by)| by.len()).max().unwrap_or(0);
        served.outcome = say!(lang, "Your write is chosen for slot {slot}", "你的写入在槽位 {slot} 被选定");
        served.because(shared::accepted_by(count, self.acceptors.len(), lang)).explained(say!(
            lang,
            "Each slot is one instance of Paxos, and is chosen once {} acceptors accept it. Any later leader hears from one of them in phase 1, and must keep the write.",
            "每个槽位都是一个 Paxos 实例，有 {} 个接受者接受即被选定。之后的领导者在第一阶段总会问到其中一个，因而必须保留这次写入。",
            self.quorums.phase_2
        ))
    }

    /// A leader can get slots chosen, so only the client's own links can keep the response away.
    fn unserved(&self, request: &Request<'_, MultiPaxos>, leader: NodeId) -> Conclusion {
        match are_linked(self.cluster, request.client.into(), leader.into()) {
            true => self.duel().unwrap_or_else(Conclusion::undecided),
            false => shared::client_cut_off(self.blockage(), self.lang).note(self.reassurance()),
        }
    }

    fn blockage(&self) -> String {
        match self.made.request.as_ref().filter(|request| request.is_waiting) {
            Some(request) => key_value::unanswered(request.command, self.lang),
            None => say!(self.lang, "No slot can be chosen", "任何槽位都无法选定"),
        }
    }

    fn proposers(&self) -> impl Iterator<Item = (NodeId, &'a MultiPaxos)> + use<'a> {
        self.available(self.moment.options().proposers(self.cluster.setup().nodes))
    }

    /// Proposers that use up rounds without backoff, while no slot is applied.
    fn duel(&self) -> Option<Conclusion> {
        let (before, now) = (self.made.before.nodes(), self.cluster.nodes());
        let latest = |nodes: &[Option<MultiPaxos>]| nodes.iter().flatten().map(round).max().unwrap_or(0);
        let applied = |nodes: &[Option<MultiPaxos>]| nodes.iter().flatten().map(MultiPaxos::applied).max();
        let is_rival = |node: &MultiPaxos| {
            node.role().ballot().is_some() && round(node).saturating_add(1) >= latest(now)
        };
        let rivals: NodeSet = self.proposers().filter(|(_, node)| is_rival(node)).map(|(id, _)| id).collect();
        let is_lasting =
            latest(now).saturating_sub(latest(before)) >= DUEL_ROUNDS && applied(now) <= applied(before);
        (!self.moment.options().back_off && is_lasting && rivals.len() > 1)
            .then(|| shared::livelock(self.blockage(), rivals, self.made))
    }

    fn without_leader(&self) -> Conclusion {
        let (lang, Quorums { phase_1, phase_2 }) = (self.lang, self.quorums);
        let (needed, acceptors) = (phase_1.max(phase_2), self.acceptors.len());
        let stale = self.leaders().map(|leader| leader.ballot).max().map(|ballot| ballot.node);
        // The heartbeats of a leader that never steps down keep its followers from campaigning.
        let is_held_back = |id: NodeId| {
            let is_heard =
                |old: NodeId| self.cluster.network().is_open(Address::Node(old), Address::Node(id));
            !self.moment.options().check_quorum && stale.is_some_and(is_heard)
        };
        if self.proposers().any(|(id, _)| self.reached(id) >= needed && !is_held_back(id)) {
            return self.duel().unwrap_or_else(Conclusion::undecided);
        }
        let available = self.available(self.acceptors).count();
        let best = self.proposers().map(|(id, _)| self.reached(id)).max();
        let cause = match (stale, best) {
            (Some(id), _) => shared::reach_clause(&self.name(id), self.reached(id), acceptors, phase_2, lang),
            (None, None) => return shared::no_proposer(self.blockage(), lang).note(self.reassurance()),
            _ if available < needed.into() => say!(
                lang,
                "a leader needs {needed} of the {acceptors} acceptors, and has only {available} available",
                "领导者需要 {acceptors} 个接受者中的 {needed} 个，而可用的只有 {available} 个"
            ),
            _ => say!(
                lang,
                "no proposer reaches {needed} of the {acceptors} acceptors",
                "没有哪个提议者能联系到 {acceptors} 个接受者中的 {needed} 个"
            ),
        };
        // These look available, so the count would seem wrong.
        let is_out = |id: &NodeId| self.cluster.node(*id).is_some_and(MultiPaxos::is_out);
        let out: NodeSet = self.acceptors.iter().filter(is_out).collect();
        let note = match out.is_empty() {
            true => self.reassurance(),
            false => say!(
                lang,
                "{} may not vote after losing data.",
                "{} 丢失了数据，不能投票。",
                shared::listed(out, self.made)
            ),
        };
        shared::no_quorum(self.blockage(), cause, lang).note(note).about(stale)
    }

    /// Whether every node that the leader reaches follows it and has applied its slots, and whether every client is served.
    fn is_in_step(&self, leader: &Leading) -> bool {
        let id = leader.ballot.node;
        let is_linked = |client: ClientId| are_linked(self.cluster, client.into(), id.into());
        let applied_before = self.made.before.nodes().iter().flatten().map(MultiPaxos::applied).max();
        // Under a workload, the followers are always a little behind.
        let wanted = match self.cluster.workload() {
            Some(_) => applied_before.unwrap_or(0),
            None if shared::waiting(self.cluster).any(is_linked) => return false,
            None => leader.next.saturating_sub(1),
        };
        let nodes = self.available(NodeSet::all(self.cluster.setup().nodes));
        let mut linked = nodes.filter(|(other, _)| are_linked(self.cluster, id.into(), (*other).into()));
        linked.all(|(other, node)| node.applied() >= wanted && (other == id || node.leader() == Some(id)))
    }

    fn with_leader(&self, leader: &Leading) -> Conclusion {
        if let Some(duel) = self.duel() {
            return duel;
        }
        if !self.is_in_step(leader) {
            return Conclusion::undecided();
        }
        let (lang, before, node) = (self.lang, self.made.before, leader.ballot.node);
        let id = self.name(node);
        let done = |label: String, outcome: String| {
            Conclusion::new(State::Done, label, outcome).note(self.reassurance())
        };
        if latest_leader(before) != Some(node) {
            let deposed = self
                .leaders()
                .map(|it| it.ballot)
                .find(|it| *it < leader.ballot)
                .map(|it| self.name(it.node));
            let note = deposed.map(|old| say!(lang, "{old} still acts as leader.", "{old} 仍以领导者自居。"));
            let quorum = quorum_word(self.quorums.phase_1, self.acceptors.len(), lang);
            return done(say!(lang, "{id} takes over", "{id} 接任"), say!(lang, "{id} now leads", "现在由 {id} 领导"))
                .because(say!(lang, "a {quorum} promised its ballot", "{quorum}承诺了它的编号"))
                .note(note.unwrap_or_else(|| self.reassurance()))
                .about([node])
                .explained(say!(
                    lang,
                    "A new leader runs phase 1 once, for all open slots. The promises report every value that may have been chosen, and it proposes those again before any new command.",
                    "新领导者为所有未完成的槽位执行一次第一阶段。承诺会报告所有可能已被选定的值，它先重新提议这些值，再处理新命令。"
                ));
        }
        let mut touched = shared::damaged(self.made).into_iter().chain(self.made.revived());
        if let Some(out) = touched.find(|it| self.moment.state(*it).is_some_and(MultiPaxos::is_out)) {
            return shared::quarantined(out, &self.name(out), lang).note(self.reassurance());
        }
        let has_caught_up = |other: &NodeId| {
            let applied = |cluster: &Cluster<MultiPaxos>| cluster.node(*other).map_or(0, MultiPaxos::applied);
            let due = before.node(node).map_or(0, MultiPaxos::applied);
            applied(before) < due && applied(self.cluster) >= due
        };
        if let Some(other) = self.made.revived().find(has_caught_up) {
            let name = self.name(other);
            return done(say!(lang, "{name} catches up", "{name} 已追上"), say!(lang, "{name} has caught up with the leader, {id}", "{name} 已追上领导者 {id}"))
                .because(say!(lang, "it has applied every chosen slot", "它已应用所有选定的槽位"))
                .about([other])
                .explained(say!(
                    lang,
                    "A node reads what it can from its disk. The leader's heartbeats say how far the log is chosen, so it asks for the slots that it lacks, or gets a snapshot.",
                    "节点先从自己的磁盘恢复。领导者的心跳会说明日志已选定到哪里，节点据此索取缺少的槽位，或者接收快照。"
                ));
        }
        let (count, acceptors) = (self.reached(node), self.acceptors.len());
        done(say!(lang, "{id} still leads", "{id} 仍领导"), say!(lang, "{id} still leads", "{id} 仍是领导者"))
            .because(shared::reach_clause(&shared::it(lang), count, acceptors, self.quorums.phase_2, lang))
            .about([node])
            .explained(say!(
                lang,
                "A leader has run phase 1 already, so it needs only enough acceptors for phase 2. Its heartbeats keep the nodes that hear them from starting a ballot.",
                "领导者已经完成了第一阶段，所以只需要够第二阶段用的接受者。它的心跳使收到心跳的节点不会发起提案。"
            ))
    }
}
