//! What Raft's disks must hold for what its nodes say.
//!
//! The monitor of the protocol believes a node about its disk. This judge reads the disk: each record is handed to it
//! once it is durable, and every step is compared with that.

use std::collections::BTreeMap;

use lamplight_check::rule::{CheckedRule, RuleKind, RuleViolation};
use lamplight_check::{Judge, Replacement, evidence};
use lamplight_protocol::key_value::Store;
use lamplight_protocol::{Effect, EffectBody, Input, NodeId, NodeSet};
use lamplight_sim::{Cluster, ClusterSetup, Happening, Step};

use super::committed::Committed;
use super::configurations::Configurations;
use super::served::Served;
use crate::check::rule_names as rule;
use crate::protocol::log::{Index, Term};
use crate::protocol::message::AppendResult;
use crate::protocol::{
    Answer, ClusterId, Configuration, Machine, Membership, Message, Payload, Reason, Record, Server,
};

/// What the durable part of one disk holds.
#[derive(Clone, PartialEq, Debug, Default)]
struct Disk {
    cluster: ClusterId,
    term: Term,
    voted_for: Option<NodeId>,
    base_index: Index,
    snapshot_index: Index,
    /// The terms of the entries after the base.
    terms: Vec<Term>,
    /// The last entry that the node has acknowledged, after the term in which it did so.
    acknowledged: (Term, Index),
    /// The node lost its disk or found it damaged, and was not readmitted since. What it knew is forgotten by right, and
    /// counts as if it were still there: that is the fault of the disk.
    is_lost: bool,
    /// That has happened before, so somebody may still hold a vote of it that is forgotten.
    was_lost: bool,
}

impl Disk {
    fn last_index(&self) -> Index {
        self.base_index + self.terms.len() as u64
    }

    /// Whether it holds the entry of this index and term, itself or in its snapshot.
    fn holds(&self, index: Index, term: Term) -> bool {
        if index <= self.base_index || index <= self.snapshot_index {
            return true;
        }
        let position = (index - self.base_index - 1) as usize;
        self.terms.get(position) == Some(&term)
    }
}

/// If `nodes` are not a quorum: how many of the new or the old voters they include, and how many are needed.
fn shortfall(configuration: Configuration, nodes: NodeSet) -> Option<(u16, u16)> {
    let groups =
        [configuration.voters, configuration.old_voters].into_iter().filter(|voters| !voters.is_empty());
    let mut tallies = groups.map(|voters| (voters.len() - voters.without(nodes).len(), voters.len() / 2 + 1));
    tallies.find(|(count, needed)| count < needed)
}

/// Looks at the disks, and at what follows from all logs together.
#[derive(Clone, PartialEq, Debug)]
pub struct RaftJudge {
    pub(super) configurations: Configurations,
    disks: Vec<Disk>,
    /// Who has the durable votes of each node, by term.
    votes: Vec<BTreeMap<Term, NodeId>>,
    /// The original cluster's committed log, and then that of each cluster that a forced recovery created.
    pub(super) clusters: Vec<Committed>,
    /// The cluster of each node after its last step.
    member_of: Vec<ClusterId>,
    pub(super) served: Served,
    leads_in: Vec<Option<Term>>,
    committed: Vec<Index>,
    applied: Vec<Index>,
    /// The last round that a node has had a message of, and in which term.
    heard: Vec<(Term, u64)>,
    /// The number that a node has drawn when it found its disk lost, until it is back, and whether an entry has readmitted
    /// it under that number. An older request may be committed behind it, and then its state machine names that one.
    incarnations: Vec<Option<(u64, bool)>>,
    broken: Option<RuleViolation>,
}

impl Judge<Server> for RaftJudge {
    fn new(setup: &ClusterSetup<Server>) -> Self {
        let count = usize::from(setup.nodes);
        let initial = setup.options.initial_configuration(setup.nodes);
        RaftJudge {
            configurations: Configurations::new(initial, setup.nodes),
            disks: vec![Disk::default(); count],
            votes: vec![BTreeMap::new(); count],
            clusters: vec![Committed::new(initial)],
            member_of: vec![ClusterId::ORIGINAL; count],
            served: Served::default(),
            leads_in: vec![None; count],
            committed: vec![0; count],
            applied: vec![0; count],
            heard: vec![(0, 0); count],
            incarnations: vec![None; count],
            broken: None,
        }
    }

    fn durable(&mut self, node: NodeId, record: Record<Store>) {
        self.read(node, &record);
    }

    fn replaced(&mut self, node: NodeId, cause: Replacement) {
        let Some(disk) = self.disks.get_mut(node.index()) else { return };
        // Term and vote must not fall even so; the log may be any.
        let Disk { term, voted_for, acknowledged, is_lost, was_lost, .. } = *disk;
        *disk = Disk { term, voted_for, acknowledged, is_lost, was_lost, ..Disk::default() };
        if cause == Replacement::Harmed {
            *disk = Disk { is_lost: true, was_lost: true, ..Disk::default() };
            self.forget_votes_of(node);
        }
    }

    fn step(&mut self, cluster: &Cluster<Server>, step: &Step<'_, Server>) -> Option<String> {
        self.violation(cluster, step).map(|found| found.evidence)
    }

    fn violation(&mut self, cluster: &Cluster<Server>, step: &Step<'_, Server>) -> Option<RuleViolation> {
        let received = match step.happening {
            Happening::Input { input: Some(Input::Message { from, message }), .. } => Some((*from, message)),
            _ => None,
        };
        let at = step.party.and_then(|party| party.node());
        if let Some(node) = at.and_then(|id| cluster.node(id)) {
            if let Happening::Input { input: Some(Input::Request { client, request, .. }), .. } =
                step.happening
                && node.role() == crate::protocol::Role::Leader
            {
                self.served.received(node.cluster(), (*client, *request));
            }
            for effect in step.effects {
                if let EffectBody::Reply { client, request, answer: Answer::Done(outcome) } = &effect.body {
                    self.served.replied(node.cluster(), step.index, (*client, *request), outcome);
                }
            }
        }
        if let Some(at) = at {
            self.look(at, cluster.nodes(), step.effects);
            if let (Some(process), Some((from, message))) = (cluster.node(at), received)
                && let Some(message) = message.within(process.cluster())
            {
                self.look_at_message(process, from, message, step.effects);
                if let Some(disruption) =
                    self.configurations.look_at_message(process, from, message, step.effects)
                {
                    self.complain(rule::ELECTIONS, disruption);
                }
            }
        }
        self.broken.take()
    }
}

impl RaftJudge {
    fn complain(&mut self, rule: CheckedRule, text: String) {
        self.broken.take_if(|found| found.rule.kind == RuleKind::Model);
        self.broken.get_or_insert(rule.violated(text));
    }

    fn forget_votes_of(&mut self, node: NodeId) {
        if let Some(votes) = self.votes.get_mut(node.index()) {
            votes.clear();
        }
    }

    /// A record of a node has become durable.
    fn read(&mut self, node: NodeId, record: &Record<Store>) {
        let Some(disk) = self.disks.get_mut(node.index()) else { return };
        match record {
            Record::Formatted { .. } | Record::Configuration { .. } => {}
            Record::Cluster(cluster) => disk.cluster = *cluster,
            Record::KeptOut => {
                (disk.is_lost, disk.was_lost) = (true, true);
                self.forget_votes_of(node);
            }
            Record::HardState { term, voted_for } => {
                let (before, had_voted_for) = (disk.term, disk.voted_for);
                (disk.term, disk.voted_for) = (*term, *voted_for);
                if *term < before {
                    self.complain(
                        rule::DURABLE_VOTE,
                        evidence!(
                            "{node}'s persisted term went back from {before} to {term}",
                            "{node} 已持久化的任期从 {before} 退回到 {term}"
                        ),
                    );
                } else if *term == before && had_voted_for.is_some() && *voted_for != had_voted_for {
                    self.complain(
                        rule::DURABLE_VOTE,
                        evidence!(
                            "{node}'s persisted vote in term {term} changed",
                            "{node} 在任期 {term} 已持久化的选票发生了改变"
                        ),
                    );
                }
                if let Some(candidate) = *voted_for {
                    let Some(votes) = self.votes.get_mut(node.index()) else { return };
                    let first = *votes.entry(*term).or_insert(candidate);
                    if first != candidate {
                        self.complain(
                            rule::DURABLE_VOTE,
                            evidence!(
                                "{node} voted for both {first} and {candidate} in term {term}",
                                "{node} 在任期 {term} 既投票给 {first}，又投票给 {candidate}"
                            ),
                        );
                    }
                }
            }
            Record::Snapshot(snapshot) => {
                disk.snapshot_index = snapshot.last_included_index;
                let cluster = disk.cluster;
                self.compare_snapshot(node, cluster, snapshot.last_included_index, &snapshot.machine);
            }
            Record::LogStart { index, .. } => {
                disk.base_index = *index;
                disk.terms.clear();
            }
            Record::Entry { index, entry } => {
                let keep = index.saturating_sub(disk.base_index + 1) as usize;
                disk.terms.truncate(keep);
                disk.terms.push(entry.term);
            }
        }
    }

    fn look(&mut self, at: NodeId, nodes: &[Option<Server>], effects: &[Effect<Server>]) {
        let Some(node) = nodes.get(at.index()).and_then(Option::as_ref) else {
            if let (Some(leads), Some(applied), Some(committed)) = (
                self.leads_in.get_mut(at.index()),
                self.applied.get_mut(at.index()),
                self.committed.get_mut(at.index()),
            ) {
                (*leads, *applied, *committed) = (None, 0, 0);
            }
            return;
        };
        self.look_at_cluster(node);
        self.look_at_loss(node);
        if !node.is_out() {
            self.look_at_term(node);
            self.check_promises(node);
            for effect in effects {
                self.look_at_effect(node, effect);
            }
            self.look_at_leader(node);
            self.look_at_machine(node, nodes);
            let committed = self.clusters.iter().find(|known| known.cluster == node.cluster());
            if let Some(wrong) =
                committed.and_then(|committed| self.configurations.look(node, committed, effects))
            {
                self.complain(rule::MEMBERSHIP, wrong);
            }
        }
    }

    /// A node in a cluster that nobody was in before has been forced to form it.
    fn look_at_cluster(&mut self, node: &Server) {
        let Some(place) = self.member_of.get_mut(node.id().index()) else { return };
        let old = std::mem::replace(place, node.cluster());
        let find = |cluster| self.clusters.iter().find(|known| known.cluster == cluster);
        if let (None, Some(old)) = (find(node.cluster()), find(old)) {
            self.served.recovered_by(node);
            self.clusters.push(old.recovered_by(node));
        }
    }

    fn look_at_loss(&mut self, node: &Server) {
        let id = node.id();
        let (Some(disk), Some(incarnation)) =
            (self.disks.get_mut(id.index()), self.incarnations.get_mut(id.index()))
        else {
            return;
        };
        match node.membership() {
            Membership::Member => {
                disk.is_lost = false;
                // Otherwise it could vote a second time in the term in which it returns.
                let has_voted = self.votes.get(id.index()).is_some_and(|votes| !votes.is_empty());
                if incarnation.take().is_some() && !has_voted {
                    self.complain(
                        rule::MEMBERSHIP,
                        evidence!(
                            "{id} rejoined without recording a vote for the leader",
                            "{id} 重新加入时没有记录投给领导者的选票"
                        ),
                    );
                }
            }
            Membership::Out(out) => {
                let was_readmitted = *incarnation == Some((out.incarnation, true));
                let is_readmitted =
                    was_readmitted || node.machine().readmitted.get(&id) == Some(&out.incarnation);
                *incarnation = Some((out.incarnation, is_readmitted));
                if out.returning.is_some() && !is_readmitted {
                    self.complain(
                        rule::MEMBERSHIP,
                        evidence!(
                            "{id} is rejoining without a readmission entry for its latest disk loss",
                            "{id} 正在重新加入，却没有针对最近一次磁盘丢失的重新接纳条目"
                        ),
                    );
                    return;
                }
                (disk.is_lost, disk.was_lost) = (true, true);
                // While it returns, what it returns with is being written.
                if out.returning.is_none() {
                    (disk.term, disk.voted_for) = (0, None);
                    self.forget_votes_of(node.id());
                }
            }
        }
    }

    /// What a message may bring about: nothing where its term is over, and a round counts for the term in which the
    /// follower has had a message of it.
    fn look_at_message(
        &mut self,
        node: &Server,
        from: NodeId,
        message: &Message<Store>,
        effects: &[Effect<Server>],
    ) {
        let (id, term) = (node.id(), node.term());
        match message {
            Message::AppendEntries(append) if append.term == term => {
                if let Some(heard) = self.heard.get_mut(id.index()) {
                    *heard = (*heard).max((term, append.round));
                }
            }
            Message::AppendEntries(append)
                if append.term < term
                    && effects.iter().any(|effect| {
                        matches!(effect.body, EffectBody::Append { record: Record::Entry { .. } })
                    }) =>
            {
                let old = append.term;
                self.complain(
                    rule::DURABLE_LOG,
                    evidence!(
                        "{id} is in term {term} but accepted entries that {from} sent in term {old}",
                        "{id} 处于任期 {term}，却接受了 {from} 在任期 {old} 发送的条目"
                    ),
                );
            }
            Message::AppendEntriesResponse { .. } => {
                let counted = node.progress(from).map_or(0, |progress| progress.acknowledged_round);
                let (heard_in, round) = self.heard.get(from.index()).copied().unwrap_or_default();
                if counted > 0 && heard_in <= term && (heard_in, round) < (term, counted) {
                    self.complain(rule::CONFIRMED_READS, evidence!(
                        "{id} counts {from} as acknowledging round {counted} of term {term}, which {from} never received", "{id} 认为 {from} 已确认任期 {term} 的第 {counted} 轮心跳，但 {from} 从未收到该轮心跳"
                    ));
                }
            }
            _ => {}
        }
    }

    fn disk(&self, node: &Server) -> Option<&Disk> {
        self.disks.get(node.id().index())
    }

    /// Terms never fall, in a life of the process or from one to the next.
    fn look_at_term(&mut self, node: &Server) {
        let Some(disk) = self.disk(node) else { return };
        let (own, durable) = (node.term(), disk.term);
        if own < durable {
            self.complain(
                rule::DURABLE_VOTE,
                evidence!(
                    "{} is in term {own}, but its persisted term is {durable}",
                    "{} 处于任期 {own}，但它已持久化的任期是 {durable}",
                    node.id()
                ),
            );
        }
    }

    /// Others count on a vote or an acknowledgment for the rest of its term, across restarts and compactions.
    fn check_promises(&mut self, node: &Server) {
        let (id, term) = (node.id(), node.term());
        let Some(disk) = self.disks.get_mut(id.index()) else { return };
        let (acknowledged_in, index) = disk.acknowledged;
        if acknowledged_in == term && node.log().last_index().min(disk.last_index()) < index {
            disk.acknowledged = (0, 0);
            self.complain(
                rule::DURABLE_LOG,
                evidence!(
                    "{id} no longer has entry {index}, which it acknowledged in term {term}",
                    "{id} 在任期 {term} 确认过条目 {index}，现在却没有该条目"
                ),
            );
        } else if disk.term == term && disk.voted_for.is_some() && node.voted_for().is_none() {
            self.complain(
                rule::DURABLE_VOTE,
                evidence!("{id} forgot its vote in term {term}", "{id} 忘记了它在任期 {term} 的投票"),
            );
        }
    }

    /// What leaves a node rests on what is on its disk.
    fn look_at_effect(&mut self, node: &Server, effect: &Effect<Server>) {
        let (id, Some(disk)) = (node.id(), self.disk(node)) else { return };
        let (mut complaint, mut acknowledged) = (None, disk.acknowledged);
        if let EffectBody::Send { to, message } = &effect.body {
            let term = message.term();
            // It is safe to send a durable vote after the node has moved to a later term.
            let vote = self.votes.get(id.index()).and_then(|votes| votes.get(&term));
            let vote_rule = |to| if vote == Some(&to) { rule::STORAGE } else { rule::DURABLE_VOTE };
            match message.content() {
                Message::RequestVoteResponse { vote_granted: true, .. }
                    if (disk.term, disk.voted_for) != (term, Some(*to)) =>
                {
                    complaint = Some(vote_rule(*to).violated(evidence!(
                        "{id} voted for {to} in term {term} without a durable record of the vote",
                        "{id} 在任期 {term} 投票给 {to}，却没有这张选票的持久化记录"
                    )));
                }
                // Figure 2 asks for durability before a response. A candidate's own vote matters once it leads.
                Message::RequestVote { .. } if (disk.term, disk.voted_for) != (term, Some(id)) => {
                    complaint = Some(rule::STORAGE.violated(evidence!(
                        "{id} requested votes in term {term} before its own vote was durable",
                        "{id} 在投给自己的选票持久化之前，就请求任期 {term} 的选票"
                    )));
                }
                Message::AppendEntriesResponse {
                    counts: true,
                    result: AppendResult::Matched { match_index },
                    ..
                } => {
                    acknowledged = acknowledged.max((term, *match_index));
                    let held = node.log().term(*match_index);
                    let is_there =
                        held.map_or(disk.last_index() >= *match_index, |held| disk.holds(*match_index, held));
                    if !is_there {
                        complaint = Some(rule::DURABLE_LOG.violated(evidence!(
                            "{id} acknowledged entry {match_index} before it was durable",
                            "{id} 在条目 {match_index} 持久化之前就确认了它"
                        )));
                    } else if disk.term < term {
                        complaint = Some(rule::DURABLE_VOTE.violated(evidence!(
                            "{id} acknowledged in term {term}, but its durable term is {}",
                            "{id} 在任期 {term} 发出确认，但它已持久化的任期是 {}",
                            disk.term
                        )));
                    }
                }
                Message::InstallSnapshotResponse {
                    counts: true,
                    installed: true,
                    last_included_index,
                    ..
                } if disk.last_index().max(disk.snapshot_index) < *last_included_index => {
                    complaint = Some(rule::DURABLE_LOG.violated(evidence!(
                        "{id} acknowledged the snapshot up to {last_included_index} before it was durable",
                        "{id} 在截至索引 {last_included_index} 的快照持久化之前就确认了它"
                    )));
                }
                _ => {}
            }
        }
        if let (None, Some(disk)) = (&complaint, self.disks.get_mut(id.index())) {
            disk.acknowledged = acknowledged;
        }
        if let Reason::TookSnapshot { last_included_index, .. } = &effect.why
            && node.snapshot().last_included_index == *last_included_index
        {
            let machine = node.snapshot().machine.clone();
            self.compare_snapshot(id, node.cluster(), *last_included_index, &machine);
        }
        if let Some(complaint) = complaint {
            self.complain(complaint.rule, complaint.evidence);
        }
    }

    /// A leader has the durable votes of a majority, and commits what is on the disks of a majority.
    fn look_at_leader(&mut self, node: &Server) {
        let (id, term) = (node.id(), node.term());
        let leads_in = node.is_leader().then_some(term);
        let (Some(known), Some(committed)) =
            (self.leads_in.get_mut(id.index()), self.committed.get_mut(id.index()))
        else {
            return;
        };
        let (was_elected, before) = (leads_in.is_some() && *known != leads_in, *committed);
        (*known, *committed) = (leads_in, node.commit_index());
        let configuration = self.configurations.of(id);
        if was_elected {
            let gave = |(_, (disk, votes)): &(u16, (&Disk, &BTreeMap<Term, NodeId>))| {
                disk.was_lost || votes.get(&term) == Some(&id)
            };
            let voters =
                (0..).zip(self.disks.iter().zip(&self.votes)).filter(gave).map(|(voter, _)| NodeId(voter));
            if let Some((votes, needed)) = shortfall(configuration, voters.collect()) {
                self.complain(
                    rule::DURABLE_VOTE,
                    evidence!(
                        "{id} is the leader in term {term} with {votes} durable votes; {needed} are needed",
                        "{id} 是任期 {term} 的领导者，却只有 {votes} 张已持久化的选票，需要 {needed} 张"
                    ),
                );
            }
        }
        if leads_in.is_some()
            && !was_elected
            && node.commit_index() > before
            && let Some(entry_term) = node.log().term(node.commit_index())
        {
            let index = node.commit_index();
            if entry_term != term {
                // A majority holds it, and a leader of a term between may overwrite it (Raft §5.4.2, Figure 8).
                self.complain(rule::DURABLE_LOG, evidence!(
                    "{id}, the leader in term {term}, committed an entry from term {entry_term} by counting replicas", "任期 {term} 的领导者 {id} 通过统计副本数提交了任期 {entry_term} 的条目"
                ));
            }
            // A node that was wiped to join another cluster is never readmitted to this one.
            let is_lost = |disk: &Disk| disk.is_lost || (disk.was_lost && disk.cluster != node.cluster());
            let holders =
                (0..).zip(&self.disks).filter(|(_, disk)| is_lost(disk) || disk.holds(index, entry_term));
            if let Some((holders, needed)) =
                shortfall(configuration, holders.map(|(holder, _)| NodeId(holder)).collect())
            {
                self.complain(rule::DURABLE_LOG, evidence!(
                    "{id} committed entry {index} (term {entry_term}) while it was durable on {holders} disks; {needed} are needed", "{id} 提交条目 {index}（任期 {entry_term}）时，它只持久化到 {holders} 块磁盘，需要 {needed} 块"
                ));
            }
        }
    }

    /// The state machine is what the committed log makes of it, sessions included.
    fn look_at_machine(&mut self, node: &Server, nodes: &[Option<Server>]) {
        let (id, applied) = (node.id(), node.applied_index());
        let Some(known) = self.applied.get_mut(id.index()) else { return };
        if *known == applied {
            return;
        }
        let before = std::mem::replace(known, applied);
        if applied < before {
            self.complain(
                rule::STATE_MACHINE,
                evidence!(
                    "{id}'s state went back from entry {before} to entry {applied}",
                    "{id} 的状态从条目 {before} 退回到条目 {applied}"
                ),
            );
        }
        let Some(committed) = self.clusters.iter_mut().find(|known| known.cluster == node.cluster()) else {
            return;
        };
        let mut unsafe_change = None;
        while committed.index < applied {
            let Some(entry) = node.log().get(committed.index + 1) else { return committed.skip_to(node) };
            let payload = &entry.payload;
            if matches!(payload, Payload::Configuration(next) if !committed.may_follow(next)) {
                unsafe_change.get_or_insert(committed.index + 1);
            }
            committed.apply(payload);
        }
        let differs = applied == committed.index && *node.machine() != committed.machine;
        if let Some(index) = unsafe_change {
            self.complain(
                rule::MEMBERSHIP,
                evidence!(
                    "{id} changed several voters in entry {index} without joint consensus",
                    "{id} 未经联合共识，就在条目 {index} 中变更了多个投票成员"
                ),
            );
        }
        if differs {
            self.complain(
                rule::STATE_MACHINE,
                evidence!(
                    "{id}'s state does not match the {applied} entries it applied",
                    "{id} 的状态与它已应用的 {applied} 个条目不符"
                ),
            );
            return;
        }
        for other in nodes.iter().flatten().filter(|other| other.id() != id && !other.is_out()) {
            if (other.cluster(), other.applied_index()) == (node.cluster(), applied)
                && other.machine() != node.machine()
            {
                self.complain(
                    rule::STATE_MACHINE,
                    evidence!(
                        "{id} and {} both applied {applied} entries but have different states",
                        "{id} 和 {} 都应用了 {applied} 个条目，状态却不同",
                        other.id()
                    ),
                );
                return;
            }
        }
    }

    fn compare_snapshot(&mut self, node: NodeId, cluster: ClusterId, index: Index, machine: &Machine<Store>) {
        let committed = self.clusters.iter_mut().find(|known| known.cluster == cluster);
        if committed.is_some_and(|committed| !committed.accepts_snapshot(index, machine)) {
            self.complain(
                rule::STATE_MACHINE,
                evidence!(
                    "{node}'s snapshot does not match the state at index {index}",
                    "{node} 的快照与索引 {index} 处的状态不符"
                ),
            );
        }
    }
}
