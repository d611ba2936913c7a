//! The Synod, judged by its disks.

use lamplight_check::evidence;
use lamplight_check::judge::{Judge, Replacement};
use lamplight_check::rule::{CheckedRule, RuleKind, RuleViolation};
use lamplight_protocol::{EffectBody, NodeId};
use lamplight_sim::{Cluster, ClusterSetup, Step};

use super::ballots::Ballots;
use crate::check::rule_names as rule;
use crate::protocol::Ballot;
use crate::protocol::synod::{Message, Proposal, Reason, Record, Synod, Value};

/// What is durable on one disk, and what its node has done with it.
#[derive(Clone, PartialEq, Default, Debug)]
struct Disk {
    tried: Option<Ballot>,
    promised: Option<Ballot>,
    accepted: Option<Proposal>,
    /// What was durable before the log was replaced, until what replaces it is known.
    before: Option<(Option<Ballot>, Option<Ballot>, Option<Ballot>)>,
    /// Whether it was lost or damaged: its node may promise and accept no more.
    is_harmed: bool,
    /// How often the process has started.
    starts: u32,
    /// The highest ballot that the node has asked promises for, and in which of its lives.
    prepared: Option<(Ballot, u32)>,
}

impl Disk {
    fn accepted_ballot(&self) -> Option<Ballot> {
        self.accepted.as_ref().map(|accepted| accepted.ballot)
    }

    /// The rule that a missing record of this ballot breaks. A promise at least as high also prevents its reuse.
    fn rule_for(&self, tried: Option<Ballot>) -> CheckedRule {
        if self.promised >= tried { rule::PROPOSER } else { rule::DURABLE_STATE }
    }

    /// What binds it.
    fn binding(&self) -> (Option<Ballot>, Option<Ballot>, Option<Ballot>) {
        (self.tried, self.promised, self.accepted_ballot())
    }
}

/// Judges the Synod: what leaves a node is durable, and nothing that is durable is ever forgotten.
#[derive(Clone, PartialEq, Debug)]
pub struct SynodJudge {
    disks: Vec<Disk>,
    ballots: Ballots<Value>,
    found: Option<String>,
}

impl SynodJudge {
    fn promise(&self, node: NodeId, ballot: Ballot, accepted: Option<Ballot>) -> Option<String> {
        let disk = self.disks.get(node.index())?;
        if disk.is_harmed {
            return Some(evidence!(
                "{node} promised {ballot} although its disk was lost or corrupted",
                "{node} 的磁盘已丢失或损坏，却承诺了 {ballot}"
            ));
        }
        if disk.promised < Some(ballot) {
            return Some(evidence!(
                "{node} promised {ballot} before the promise was durable",
                "{node} 在承诺持久化之前就承诺了 {ballot}"
            ));
        }
        if disk.accepted_ballot() < accepted {
            return Some(evidence!(
                "{node} reported an accepted proposal that is not durable",
                "{node} 报告了尚未持久化的已接受提案"
            ));
        }
        // What it accepted after the promise is not part of it.
        let kept = disk.accepted_ballot().filter(|kept| *kept < ballot && Some(*kept) > accepted);
        kept.map(|kept| {
            evidence!(
                "{node} promised {ballot} without reporting that it accepted {kept}",
                "{node} 承诺了 {ballot}，却没有报告它接受过 {kept}"
            )
        })
    }

    fn accepted(&self, node: NodeId, ballot: Ballot) -> Option<String> {
        let disk = self.disks.get(node.index())?;
        if disk.is_harmed {
            return Some(evidence!(
                "{node} accepted {ballot} although its disk was lost or corrupted",
                "{node} 的磁盘已丢失或损坏，却接受了 {ballot}"
            ));
        }
        (disk.accepted_ballot() < Some(ballot)).then(|| {
            evidence!(
                "{node} sent Accepted for {ballot} before the proposal was durable",
                "{node} 在提案持久化之前就为 {ballot} 发送了 Accepted"
            )
        })
    }

    fn prepare(&mut self, node: NodeId, ballot: Ballot, found: &mut Vec<RuleViolation>) -> Option<String> {
        let disk = self.disks.get_mut(node.index())?;
        if ballot.node != node {
            return Some(evidence!(
                "{node} used ballot {ballot}, which belongs to another node",
                "{node} 使用了属于其他节点的提案编号 {ballot}"
            ));
        }
        if disk.tried < Some(ballot) && !disk.is_harmed {
            found.push(disk.rule_for(Some(ballot)).violated(evidence!(
                "{node} used ballot {ballot} before it was durable",
                "{node} 在提案编号 {ballot} 持久化之前就使用了它"
            )));
        }
        let starts = disk.starts;
        let before = disk.prepared.replace((ballot, starts));
        let again = before.filter(|(used, life)| *used > ballot || (*used == ballot && *life != starts));
        again.map(|(used, _)| {
            evidence!(
                "{node} used ballot {ballot} although it had already used {used} before restarting",
                "{node} 重启前已用过 {used}，却又使用提案编号 {ballot}"
            )
        })
    }
}

impl Judge<Synod> for SynodJudge {
    fn new(setup: &ClusterSetup<Synod>) -> Self {
        let disks = vec![Disk::default(); usize::from(setup.nodes)];
        let ballots =
            Ballots::new(setup.options.acceptors(setup.nodes), setup.options.quorums(setup.nodes).phase_1);
        SynodJudge { disks, ballots, found: None }
    }

    fn durable(&mut self, node: NodeId, record: Record) {
        let Some(disk) = self.disks.get_mut(node.index()) else { return };
        match record {
            Record::Formatted { .. } => {}
            Record::Tried { ballot } => disk.tried = disk.tried.max(Some(ballot)),
            Record::Promised { ballot } => disk.promised = disk.promised.max(Some(ballot)),
            Record::Accepted(proposal) => {
                let known = self.ballots.accept(node, 0, proposal.ballot, &proposal.value);
                if *known != proposal.value {
                    let (ballot, other) = (proposal.ballot, &proposal.value);
                    self.found = Some(evidence!(
                        "“{known}” and “{other}” were both accepted in ballot {ballot}",
                        "“{known}”和“{other}”都在提案编号 {ballot} 下被接受"
                    ));
                }
                disk.promised = disk.promised.max(Some(proposal.ballot));
                if disk.accepted_ballot() < Some(proposal.ballot) {
                    disk.accepted = Some(proposal);
                }
            }
        }
        self.ballots.promise(node, disk.promised);
    }

    fn replaced(&mut self, node: NodeId, cause: Replacement) {
        let Some(disk) = self.disks.get_mut(node.index()) else { return };
        let is_harmed = disk.is_harmed || cause == Replacement::Harmed;
        let before = (!is_harmed).then(|| disk.before.unwrap_or(disk.binding()));
        *disk = Disk { before, is_harmed, starts: disk.starts, prepared: disk.prepared, ..Disk::default() };
    }

    fn step(&mut self, cluster: &Cluster<Synod>, step: &Step<'_, Synod>) -> Option<String> {
        self.violation(cluster, step).map(|found| found.evidence)
    }

    fn violation(&mut self, _: &Cluster<Synod>, step: &Step<'_, Synod>) -> Option<RuleViolation> {
        let mut found = Vec::from_iter(self.found.take().map(|text| rule::SAFE_PROPOSAL.violated(text)));
        let node = step.party?.node()?;
        let disk = self.disks.get_mut(node.index())?;
        if let Some((tried, promised, accepted)) = disk.before.take() {
            let now = disk.binding();
            if now.1 < promised || now.2 < accepted {
                found.push(rule::DURABLE_STATE.violated(evidence!(
                    "{node} lost a promise during log compaction",
                    "{node} 在日志压缩时丢失了承诺"
                )));
            } else if now.0 < tried {
                found.push(disk.rule_for(tried).violated(evidence!(
                    "{node} lost its last used ballot during log compaction",
                    "{node} 在日志压缩时丢失了最后用过的提案编号"
                )));
            }
        }
        if step.effects.iter().any(|effect| matches!(effect.why, Reason::Started { .. })) {
            disk.starts += 1;
        }
        for effect in step.effects {
            let wrong = match (&effect.body, effect.why) {
                (EffectBody::Send { message: Message::Promise { ballot, accepted }, .. }, _) => {
                    self.promise(node, *ballot, accepted.as_ref().map(|accepted| accepted.ballot))
                }
                (EffectBody::Note, Reason::Promised { ballot, accepted }) => {
                    self.promise(node, ballot, accepted)
                }
                (EffectBody::Send { message: Message::Accepted(proposal), .. }, _) => {
                    self.accepted(node, proposal.ballot)
                }
                (EffectBody::Note, Reason::Accepted { ballot }) => self.accepted(node, ballot),
                (EffectBody::Send { message: Message::Prepare { ballot }, .. }, _) => {
                    self.prepare(node, *ballot, &mut found)
                }
                (EffectBody::Send { message: Message::Accept(proposal), .. }, _) => {
                    found.extend(self.ballots.propose(0, proposal.ballot, &proposal.value));
                    None
                }
                _ => None,
            };
            found.extend(wrong.map(|text| rule::DURABLE_STATE.violated(text)));
        }
        found.into_iter().min_by_key(|found| found.rule.kind == RuleKind::Model)
    }
}
