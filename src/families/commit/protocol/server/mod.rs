//! Two-phase commit as Lamplight runs it: a [`TwoPhaseCommit`] node whose operator can make heuristic decisions.
//!
//! The node's own operations, options and reasons are released types that cannot grow, so this module wraps them.

mod heuristic;
mod options;
mod reason;

use lamplight_protocol::wal::Recovered;
use lamplight_protocol::{
    ClientId, Commands, Disposition, Effects, Input, Invalid, Lane, NodeId, Participant, RuleName, Setup,
    Surroundings, Watched,
};
use serde::{Deserialize, Serialize};

pub use self::options::Options;
pub use self::reason::{Reason, Rejection};
use super::monitor::Member;
use super::node::Context;
use super::two_phase::TwoPhase;
use super::{
    Answer, Command, CommitMonitor, Duty, Message, OperatorRequest, Outcome, Record, Timer, TransactionId,
    TwoPhaseCommit, TwoPhaseOptions,
};

/// A node of two-phase commit that also takes an operator's heuristic decisions.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[serde(transparent)]
pub struct Server {
    node: TwoPhaseCommit,
}

/// An operator's command to a running node of two-phase commit.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "TwoPhaseOperation"))]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub enum Operation {
    /// Write a checkpoint and compact the log.
    Checkpoint,
    /// Commit an in-doubt transaction without its decision. The name is PostgreSQL's, but the report of a wrong guess is XA's.
    CommitPrepared {
        /// The oldest one, if left out.
        #[serde(default)]
        transaction: Option<TransactionId>,
    },
    /// Roll back an in-doubt transaction without its decision. The name is PostgreSQL's, but the report of a wrong guess is XA's.
    RollbackPrepared {
        /// The oldest one, if left out.
        #[serde(default)]
        transaction: Option<TransactionId>,
    },
    /// Stop reporting a wrong heuristic decision, as XA's `xa_forget` does. The coordinator drops only its own copy of the
    /// report. It repairs no data.
    Forget {
        /// The oldest one, if left out.
        #[serde(default)]
        transaction: Option<TransactionId>,
    },
}

impl From<OperatorRequest> for Operation {
    fn from(OperatorRequest::Checkpoint: OperatorRequest) -> Operation {
        Operation::Checkpoint
    }
}

impl Server {
    /// The node's state.
    pub fn node(&self) -> &TwoPhaseCommit {
        &self.node
    }

    fn is_ready(&self) -> bool {
        self.node.duty == Duty::TakesPart
    }

    /// Handles what concerns a heuristic decision, and returns any other input.
    fn intercept(
        &mut self,
        options: &Options,
        input: Input<Server>,
        effects: &mut Effects<Server>,
    ) -> Option<Input<TwoPhaseCommit>> {
        let is_heuristic =
            |transaction| self.is_ready() && self.node.site.heuristics.contains_key(&transaction);
        match input {
            Input::Operation(Operation::Checkpoint) => {
                return Some(Input::Operation(OperatorRequest::Checkpoint));
            }
            Input::Operation(_) if !self.is_ready() => {
                effects.note(Reason::Rejects { why: Rejection::NotReady })
            }
            Input::Operation(Operation::CommitPrepared { transaction }) => {
                self.decide_heuristically(transaction, Outcome::Commit, effects);
            }
            Input::Operation(Operation::RollbackPrepared { transaction }) => {
                self.decide_heuristically(transaction, Outcome::Abort, effects);
            }
            Input::Operation(Operation::Forget { transaction }) => self.forget(options, transaction, effects),
            Input::Message { from, message } if is_heuristic(message.transaction()) => {
                self.on_message(options, from, &message, effects);
            }
            Input::Message { from, message } => match message.reported_heuristic(from) {
                Some(guessed) if self.is_ready() => {
                    self.on_report(from, message.transaction(), guessed, effects)
                }
                _ => {
                    self.close_report(from, &message);
                    return Some(Input::Message { from, message });
                }
            },
            Input::Timer(Timer::Decision(transaction)) if is_heuristic(transaction) => {
                inquire(options, transaction, effects);
            }
            Input::Timer(timer) => return Some(Input::Timer(timer)),
            Input::Synced(sync) => return Some(Input::Synced(sync)),
            Input::Request { client, request, command } => {
                return Some(Input::Request { client, request, command });
            }
        }
        None
    }

    fn resume_inquiries(&self, options: &Options, effects: &mut Effects<Server>) {
        for transaction in self.node.site.heuristics.keys().filter(|_| self.is_ready()) {
            inquire(options, *transaction, effects);
        }
    }
}

/// A coordinator that presumes the outcome sends it only when asked, so the participant asks until it may forget.
fn inquire(options: &Options, transaction: TransactionId, effects: &mut Effects<Server>) {
    let why = Reason::AsksAfterHeuristic { transaction };
    effects.send(super::COORDINATOR, Message::Inquire { transaction }, why);
    effects.set_timer(Timer::Decision(transaction), options.decision_timeout_us, why);
}

fn base_setup<'a>(setup: &Setup<'a, Options>) -> Setup<'a, TwoPhaseOptions> {
    Setup { id: setup.id, nodes: setup.nodes, options: setup.options }
}

impl Participant for Server {
    type Options = Options;
    type Message = Message;
    type Timer = Timer;
    type Record = Record;
    type Command = Command;
    type Answer = Answer;
    type Operation = Operation;
    type Reason = Reason;
    type Monitor = CommitMonitor;

    const NAME: &'static str = TwoPhaseCommit::NAME;
    const MESSAGE_KINDS: &'static [&'static str] = TwoPhaseCommit::MESSAGE_KINDS;
    const TIMERS: &'static [&'static str] = TwoPhaseCommit::TIMERS;
    const RULES: &'static [RuleName] = options::RULES;

    fn validate(options: &Options, nodes: u16) -> Result<(), Vec<Invalid>> {
        options.validate(nodes)
    }

    fn break_rule(options: &mut Options, index: u8) {
        options.break_rule(index);
    }

    fn format(setup: Setup<'_, Options>) -> Vec<Record> {
        TwoPhaseCommit::format(base_setup(&setup))
    }

    fn start(
        setup: Setup<'_, Options>,
        disk: Recovered<Record>,
        surroundings: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) -> Self {
        let node =
            effects.lend_narrower(|lent| TwoPhaseCommit::start(base_setup(&setup), disk, surroundings, lent));
        let server = Server { node };
        server.resume_inquiries(setup.options, effects);
        server
    }

    fn handle(
        &mut self,
        setup: Setup<'_, Options>,
        input: Input<Self>,
        surroundings: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) {
        let now_us = surroundings.now_us;
        let was_ready = self.is_ready();
        if let Some(input) = self.intercept(setup.options, input, effects) {
            effects.lend_narrower(|lent| {
                self.node.dispatch(&mut Context::new(base_setup(&setup), now_us, lent), input)
            });
        }
        if !was_ready {
            self.resume_inquiries(setup.options, effects);
        }
        self.release_once_durable(effects);
        effects
            .lend_narrower(|lent| self.node.finish_step(&mut Context::new(base_setup(&setup), now_us, lent)));
    }

    fn message_kind(message: &Message) -> u8 {
        message.kind()
    }

    fn timer_index(timer: Timer) -> u8 {
        timer.index()
    }

    fn disposition(answer: &Answer) -> Disposition {
        TwoPhaseCommit::disposition(answer)
    }
}

impl Member for Server {
    type Variant = TwoPhase;

    fn base(&self) -> &TwoPhaseCommit {
        &self.node
    }

    fn base_options(options: &Options) -> &TwoPhaseOptions {
        options
    }

    fn base_reason(why: &Reason) -> Option<&super::Reason> {
        match why {
            Reason::Base(why) => Some(why),
            _ => None,
        }
    }

    fn is_checkpoint(operation: &Operation) -> bool {
        *operation == Operation::Checkpoint
    }
}

impl Commands for Server {
    fn random_command(client: ClientId, nodes: u16, keys: u16, random: &mut dyn rand::Rng) -> Command {
        TwoPhaseCommit::random_command(client, nodes, keys, random)
    }

    fn nodes_of_command(command: &Command) -> Vec<NodeId> {
        TwoPhaseCommit::nodes_of_command(command)
    }
}

impl Watched for Server {
    fn lane(&self) -> Lane {
        self.node.lane()
    }

    fn is_milestone(why: &Reason) -> bool {
        match why {
            Reason::Base(why) => TwoPhaseCommit::is_milestone(why),
            Reason::DecidesHeuristically { .. }
            | Reason::ReleasesAfterHeuristic { .. }
            | Reason::HeuristicMatches { .. }
            | Reason::FindsDamage { .. }
            | Reason::HidesDamage { .. }
            | Reason::LearnsOfDamage { .. }
            | Reason::ForgetsReport { .. }
            | Reason::ForgetsHeuristic { .. } => true,
            Reason::AsksAfterHeuristic { .. }
            | Reason::WithholdsHeuristic { .. }
            | Reason::ReportsDamageAgain { .. }
            | Reason::Rejects { .. } => false,
        }
    }

    fn is_same_milestone(first: &Reason, second: &Reason) -> bool {
        match (first, second) {
            (Reason::Base(first), Reason::Base(second)) => TwoPhaseCommit::is_same_milestone(first, second),
            _ => std::mem::discriminant(first) == std::mem::discriminant(second),
        }
    }

    fn is_told_for_all(why: &Reason) -> bool {
        Server::base_reason(why).is_some_and(TwoPhaseCommit::is_told_for_all)
    }
}
