//! The rules that each node of single-decree Paxos must follow in each step.

mod acceptor;
mod learner;
mod proposer;

use lamplight_check::node_step::{NodeModel, NodeStep, Stop, Under};
use lamplight_check::rule::CheckedRule;
use lamplight_check::{evidence_word, require};
use lamplight_protocol::wal::Tail;
use lamplight_protocol::{EffectBody, NodeSet};

use self::acceptor::Acceptor;
use self::learner::Learner;
use self::proposer::Proposer;
use crate::check::rule_names as rule;
use crate::protocol::synod::{Reason, Record, Synod};

type Step<'a> = NodeStep<'a, Synod>;

/// What a step means in this protocol.
trait StepExt {
    fn acceptors(&self) -> NodeSet;
    fn proposers(&self) -> NodeSet;
    fn learners(&self) -> NodeSet;
    /// A message between two roles of one node appears only as a note.
    fn notes(&self) -> impl Iterator<Item = Reason>;
}

impl StepExt for Step<'_> {
    fn acceptors(&self) -> NodeSet {
        self.options.acceptors(self.nodes)
    }

    fn proposers(&self) -> NodeSet {
        self.options.proposers(self.nodes)
    }

    fn learners(&self) -> NodeSet {
        self.options.learners(self.nodes)
    }

    fn notes(&self) -> impl Iterator<Item = Reason> {
        self.effects.iter().filter(|effect| matches!(effect.body, EffectBody::Note)).map(|effect| effect.why)
    }
}

pub(super) struct Rules {
    is_quarantined: bool,
    acceptor: Acceptor,
    learner: Learner,
    proposer: Proposer,
}

impl NodeModel<Synod> for Rules {
    type Shared = ();
    const RULE: CheckedRule = rule::ACCEPTOR;

    fn start(step: &mut Step<'_>, _: Option<Self>, _: &mut ()) -> Result<Option<Self>, Stop> {
        let disk = step.disk();
        let is_intact = !matches!(disk.tail, Tail::Damaged { .. })
            && disk.records.first() == Some(&Record::Formatted { node: step.id });
        let is_quarantined = !is_intact && step.acceptors().union(step.proposers()).contains(step.id);
        let acceptor = Acceptor::new(if is_quarantined { &[] } else { &disk.records });
        Ok(Some(Rules {
            is_quarantined,
            acceptor,
            learner: Learner::default(),
            proposer: Proposer::default(),
        }))
    }

    fn step(&mut self, step: &mut Step<'_>, (): &mut ()) -> Result<(), Stop> {
        require!(
            step.node.is_out() == self.is_quarantined,
            "{}",
            "{}",
            if self.is_quarantined {
                evidence_word!(
                    "votes although its disk was lost or damaged",
                    "的磁盘已丢失或损坏，却仍参与投票"
                )
            } else {
                evidence_word!("is quarantined although its disk is intact", "的磁盘完好，却被隔离停用")
            }
        );
        let (logged, knew) = (self.acceptor.log.tried.max(self.acceptor.log.promised), self.learner.knows);
        let promised = self.acceptor.step(step, knew)?;
        let is_asked = self.learner.step(step, self.proposer.proposing()).under(rule::LEARNER)?;
        self.proposer.highest = self.proposer.highest.max(logged).max(promised);
        self.proposer.step(step, promised, is_asked, &self.acceptor, &self.learner).under(rule::PROPOSER)
    }
}
