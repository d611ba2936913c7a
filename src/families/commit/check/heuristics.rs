//! Heuristic decisions, judged by what the disks hold: only an operator makes one, and a wrong one is reported.

use std::collections::{BTreeMap, BTreeSet};

use lamplight_check::history::Operation as Request;
use lamplight_check::judge::{Judge, Replacement};
use lamplight_check::node_step::{NodeStep, Verdict};
use lamplight_check::require;
use lamplight_check::rule::RuleViolation;
use lamplight_protocol::{ClientId, EffectBody, Input, NodeId, RequestId};
use lamplight_sim::{Cluster, ClusterSetup, Step};

use super::{Records, rule_names as rule};
use crate::protocol::two_phase::TwoPhase;
use crate::protocol::{
    self, Answer, Command, Key, Message, Outcome, Place, Reading, Record, TransactionId, TwoPhaseCommit,
    TwoPhaseOperation,
};

/// Stands for the operator in a history.
pub(super) const OPERATOR: ClientId = ClientId(u16::MAX);

type Branch = (NodeId, TransactionId);

/// A key's value before and after a transaction's writes.
#[derive(Clone, Copy, PartialEq, Debug)]
struct Change {
    before: i64,
    after: i64,
}

/// [`Records`] with the heuristic decisions of two-phase commit. It forgets none of them, so the simulator's limit on
/// steps bounds it.
#[derive(Clone, PartialEq, Debug)]
pub struct TwoPhaseRecords {
    records: Records<TwoPhase>,
    /// The durable writes of undecided transactions.
    changes: BTreeMap<Branch, BTreeMap<Key, Change>>,
    /// The step of the latest heuristic decision on each, durable or not.
    ordered_at: BTreeMap<Branch, u32>,
    /// The durable heuristic decisions.
    guesses: BTreeMap<Branch, Outcome>,
    reported: BTreeSet<Branch>,
    /// Those whose real decision is durable too.
    resolved: BTreeSet<Branch>,
    /// The values that each durable heuristic decision left, as a transaction of [`OPERATOR`].
    writes: Vec<Request<Command, Answer>>,
}

impl TwoPhaseRecords {
    /// The history with the values that operators chose. Every other value must still follow from the clients' requests.
    pub(super) fn with_operator(
        &self,
        history: &[Request<Command, Answer>],
    ) -> Vec<Request<Command, Answer>> {
        let mut all = [history, &self.writes].concat();
        all.sort_by_key(|request| request.asked);
        all
    }

    pub(super) fn has_guesses(&self) -> bool {
        !self.guesses.is_empty()
    }

    fn guessed(&mut self, branch: Branch, guessed: Outcome) {
        let (site, transaction) = branch;
        self.guesses.insert(branch, guessed);
        // A checkpoint repeats the record, but not the changes.
        let (Some(changes), Some(step)) = (self.changes.remove(&branch), self.ordered_at.get(&branch)) else {
            return;
        };
        let reading = |(key, change): (Key, Change)| Reading {
            at: Place { site, key },
            value: if guessed == Outcome::Commit { change.after } else { change.before },
            written_by: Some(transaction),
        };
        let readings: Vec<Reading> = changes.into_iter().map(reading).collect();
        let write = |it: &Reading| protocol::Operation::Write { at: it.at.clone(), value: it.value };
        // The transaction holds its locks beyond this step, so no client can tell a later moment from it.
        self.writes.push(Request {
            client: OPERATOR,
            request: RequestId((*step).into()),
            command: Command::Transaction { operations: readings.iter().map(write).collect() },
            asked: *step,
            reached: Vec::new(),
            answered: Some((step + 1, Answer::Committed { transaction, readings: readings.into() })),
        });
    }

    fn ended(&mut self, branch: Branch) {
        self.changes.remove(&branch);
        if self.guesses.contains_key(&branch) {
            self.resolved.insert(branch);
        }
    }

    fn check(&mut self, step: &NodeStep<'_, TwoPhaseCommit>) -> Verdict {
        let id = step.id;
        let operation = match step.input {
            Some(Input::Operation(operation)) => Some(*operation),
            _ => None,
        };
        for effect in step.effects {
            match &effect.body {
                EffectBody::Append { record } => self.check_record(step, record, operation)?,
                EffectBody::Send { message: Message::HeuristicDamage { transaction, .. }, .. } => {
                    self.reported.insert((id, *transaction));
                }
                EffectBody::Send { to, message: Message::Decision { transaction, .. } } => require!(
                    !self.guesses.contains_key(&(id, *transaction))
                        || self.resolved.contains(&(id, *transaction)),
                    "{id} told {to} its heuristic decision on {transaction} as if it were the real one",
                    "{id} 把它对 {transaction} 的启发式决定当作真正的决定告诉了 {to}"
                ),
                _ => {}
            }
        }
        Ok(())
    }

    fn check_record(
        &mut self,
        step: &NodeStep<'_, TwoPhaseCommit>,
        record: &Record,
        operation: Option<TwoPhaseOperation>,
    ) -> Verdict {
        let id = step.id;
        let (t, outcome) = match record {
            Record::Commit { transaction, .. } => (*transaction, Outcome::Commit),
            Record::Abort { transaction, .. } => (*transaction, Outcome::Abort),
            Record::Heuristic { transaction, guessed } => (*transaction, *guessed),
            _ => return Ok(()),
        };
        if matches!(record, Record::Heuristic { .. }) {
            let ordered = match operation {
                Some(TwoPhaseOperation::CommitPrepared { .. }) => Some(Outcome::Commit),
                Some(TwoPhaseOperation::RollbackPrepared { .. }) => Some(Outcome::Abort),
                _ => None,
            };
            self.ordered_at.insert((id, t), step.index);
            require!(
                ordered == Some(outcome),
                "{id} made a heuristic decision on {t} that no operator ordered",
                "{id} 对 {t} 作出了运维人员没有要求的启发式决定"
            );
        } else if self.guesses.get(&(id, t)).is_some_and(|guessed| *guessed != outcome) {
            require!(
                self.reported.contains(&(id, t)),
                "{id} accepted the decision on {t} without reporting that its heuristic decision was the opposite",
                "{id} 接受了 {t} 的决定，却没有报告它的启发式决定与之相反"
            );
            require!(
                self.resolved.contains(&(id, t))
                    || matches!(operation, Some(TwoPhaseOperation::Forget { .. })),
                "{id} forgot its wrong heuristic decision on {t} before an operator told it to",
                "{id} 在运维人员下令之前就遗忘了对 {t} 的错误启发式决定"
            );
        }
        Ok(())
    }
}

impl Judge<TwoPhaseCommit> for TwoPhaseRecords {
    fn new(setup: &ClusterSetup<TwoPhaseCommit>) -> Self {
        TwoPhaseRecords {
            records: Records::new(setup),
            changes: BTreeMap::new(),
            ordered_at: BTreeMap::new(),
            guesses: BTreeMap::new(),
            reported: BTreeSet::new(),
            resolved: BTreeSet::new(),
            writes: Vec::new(),
        }
    }

    fn durable(&mut self, node: NodeId, record: Record) {
        match &record {
            Record::Heuristic { transaction, guessed } => self.guessed((node, *transaction), *guessed),
            Record::Update { transaction, key, before, after } => {
                let changes = self.changes.entry((node, *transaction)).or_default();
                changes.entry(key.clone()).or_insert(Change { before: before.value, after: *after }).after =
                    *after;
            }
            Record::Commit { transaction, .. } | Record::Abort { transaction, .. } => {
                self.ended((node, *transaction));
            }
            Record::Checkpoint(checkpoint) => {
                checkpoint.outcomes.iter().for_each(|(transaction, _)| self.ended((node, *transaction)));
            }
            _ => {}
        }
        self.records.durable(node, record);
    }

    fn replaced(&mut self, node: NodeId, cause: Replacement) {
        self.records.replaced(node, cause);
    }

    fn step(&mut self, cluster: &Cluster<TwoPhaseCommit>, step: &Step<'_, TwoPhaseCommit>) -> Option<String> {
        self.violation(cluster, step).map(|found| found.evidence)
    }

    fn violation(
        &mut self,
        cluster: &Cluster<TwoPhaseCommit>,
        step: &Step<'_, TwoPhaseCommit>,
    ) -> Option<RuleViolation> {
        let evidence = NodeStep::of(cluster, step).and_then(|step| self.check(&step).err());
        let damage = evidence.map(|evidence| rule::HEURISTIC_DAMAGE.violated(evidence));
        damage.or(self.records.violation(cluster, step))
    }
}
