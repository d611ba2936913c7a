//! The rules that each node of 2PC and 3PC must follow in each step.

mod coordinator;
mod coordinator_log;
mod participant;
mod site_log;
mod termination;

use lamplight_check::evidence::language;
use lamplight_check::node_step::{NodeModel, NodeStep, Obligations, Stop, Under, Verdict};
use lamplight_check::rule::CheckedRule;
use lamplight_check::{agree, require};
use lamplight_protocol::wal::Tail;
use lamplight_protocol::{EffectBody, Input, NodeId, NodeSet};

use self::coordinator::Coordinator;
use self::participant::Participant;
use crate::check::rule_names as rule;
use crate::describe::timer_name;
use crate::protocol::three_phase::ThreePhase;
use crate::protocol::two_phase::TwoPhase;
use crate::protocol::{
    COORDINATOR, Duty, Node, Outcome, Presumption, Record, ResourceOptions, ThreePhaseOptions, Timer,
    TransactionId, TwoPhaseOptions, Variant,
};

type Step<'a, V> = NodeStep<'a, Node<V>>;

/// The options, as the rules read them. The protocol derives its own settings, which could be wrong.
#[derive(Clone, Copy)]
pub(super) struct Config<'a> {
    is_three_phase: bool,
    presumption: Presumption,
    one_phase: bool,
    read_only_vote: bool,
    asks_peers: bool,
    response_timeout_us: u64,
    decision_timeout_us: u64,
    resources: &'a ResourceOptions,
}

impl Config<'_> {
    /// Whether participants force and acknowledge an outcome: all do, except for the one that is presumed.
    fn acknowledges(&self, outcome: Outcome) -> bool {
        match outcome {
            Outcome::Commit => self.presumption != Presumption::Commit,
            Outcome::Abort => self.presumption != Presumption::Abort,
        }
    }

    fn logs_initiation(&self) -> bool {
        self.is_three_phase || self.presumption == Presumption::Commit
    }
}

pub(super) trait Configured: Variant {
    fn config(options: &Self::Options) -> Config<'_>;
}

impl Configured for TwoPhase {
    fn config(options: &TwoPhaseOptions) -> Config<'_> {
        Config {
            is_three_phase: false,
            presumption: options.presumption,
            one_phase: options.one_phase,
            read_only_vote: options.read_only_vote,
            asks_peers: options.cooperative_termination,
            response_timeout_us: options.vote_timeout_us,
            decision_timeout_us: options.decision_timeout_us,
            resources: &options.resources,
        }
    }
}

impl Configured for ThreePhase {
    fn config(options: &ThreePhaseOptions) -> Config<'_> {
        Config {
            is_three_phase: true,
            presumption: Presumption::Nothing,
            one_phase: false,
            read_only_vote: options.read_only_vote,
            asks_peers: true,
            response_timeout_us: options.answer_timeout_us,
            decision_timeout_us: options.decision_timeout_us,
            resources: &options.resources,
        }
    }
}

/// The records that a step appends, each with the sync that forces it.
fn appended<'a, V: Variant>(
    step: &Step<'a, V>,
) -> impl Iterator<Item = (&'a Record, Option<u64>)> + use<'a, V> {
    let effects = step.effects;
    effects.iter().enumerate().filter_map(|(at, effect)| {
        match (&effect.body, effects.get(at + 1).map(|next| &next.body)) {
            (EffectBody::Append { record }, Some(EffectBody::Sync { sync })) => Some((record, Some(sync.0))),
            (EffectBody::Append { record }, _) => Some((record, None)),
            _ => None,
        }
    })
}

/// The transaction that the step's message or timer is about.
fn subject<V: Variant>(step: &Step<'_, V>) -> Option<TransactionId> {
    match step.input? {
        Input::Message { message, .. } => Some(message.transaction()),
        Input::Timer(timer) => Some(timer.transaction()),
        _ => None,
    }
}

fn set_of(nodes: &[NodeId]) -> NodeSet {
    nodes.iter().copied().collect()
}

fn last_incarnation(records: &[Record]) -> u32 {
    let incarnations = records.iter().map(|record| match record {
        Record::Started { incarnation } => *incarnation,
        Record::Checkpoint(checkpoint) => checkpoint.incarnation,
        _ => 0,
    });
    incarnations.max().unwrap_or(0)
}

enum Role {
    Quarantined,
    Coordinator(Coordinator),
    Participant(Box<Participant>),
}

pub(super) struct Rules {
    role: Role,
    incarnation: u32,
    /// The sync that the node awaits before it takes part.
    start: Option<u64>,
    syncs: Obligations<()>,
    /// The records that are not part of the last checkpoint.
    records: usize,
}

impl<V: Configured> NodeModel<Node<V>> for Rules {
    type Shared = ();
    const RULE: CheckedRule = rule::NODE;

    fn start(step: &mut Step<'_, V>, _: Option<Self>, _: &mut ()) -> Result<Option<Self>, Stop> {
        let (disk, config) = (step.disk(), V::config(step.options));
        let incarnation = last_incarnation(&disk.records).saturating_add(1);
        let role = match step.id {
            _ if disk.records.is_empty() || matches!(disk.tail, Tail::Damaged { .. }) => Role::Quarantined,
            COORDINATOR => Role::Coordinator(Coordinator::new(&disk.records, config, incarnation)),
            _ => Role::Participant(Box::new(Participant::new(&disk.records, incarnation))),
        };
        let start = appended(step)
            .find_map(|(record, sync)| sync.filter(|_| *record == Record::Started { incarnation }));
        Ok(Some(Rules {
            role,
            incarnation,
            start,
            syncs: Obligations::default(),
            records: disk.records.len(),
        }))
    }

    fn step(&mut self, step: &mut Step<'_, V>, (): &mut ()) -> Result<(), Stop> {
        let (config, duty) = (V::config(step.options), step.node.duty());
        if matches!(self.role, Role::Quarantined) {
            require!(
                matches!(duty, Duty::Out(_)) && step.sends().next().is_none(),
                "takes part although its disk was lost or damaged",
                "在磁盘丢失或损坏后仍参与协议"
            );
            return Ok(());
        }
        require!(
            step.input.is_some() || self.start.is_some(),
            "did not force a record of its incarnation {}",
            "没有强制写入第 {} 次启动的记录",
            self.incarnation
        );
        let resumes = self
            .start
            .take_if(|start| matches!(step.input, Some(Input::Synced(sync)) if sync.0 == *start))
            .is_some();
        let is_ready = self.start.is_none();
        let due = if is_ready { Duty::TakesPart } else { Duty::Starting };
        agree!(duty, due, "its state since the record of its start", "写入启动记录后的状态")?;
        require!(
            is_ready || step.sends().next().is_none(),
            "sent a message before the record of its start was durable",
            "在启动记录持久化之前就发送了消息"
        );
        if !is_ready && step.input.is_some() {
            return Ok(());
        }
        self.check_checkpoint(step, config)?;
        for (timer, after_us) in step.timers_set() {
            let configured_us = match timer {
                Timer::Work(_) => config.resources.work_timeout_us,
                Timer::Answers(_) | Timer::Election(_) | Timer::Backup(_) => config.response_timeout_us,
                Timer::Retransmit(_) => config.resources.retransmit_us,
                Timer::Prepare(_) => config.resources.prepare_timeout_us,
                Timer::Decision(_) => config.decision_timeout_us,
            };
            require!(
                after_us == configured_us,
                "set its “{}” timer to {after_us} µs instead of {configured_us} µs",
                "把“{}”定时器设为 {after_us} µs，而不是 {configured_us} µs",
                timer_name(timer, language())
            );
        }
        match &mut self.role {
            Role::Quarantined => {}
            Role::Coordinator(coordinator) => {
                coordinator.step(step, config, resumes).under(rule::COORDINATOR)?
            }
            Role::Participant(participant) => {
                participant.step(step, config, resumes).under(rule::PARTICIPANT)?
            }
        }
        Ok(())
    }
}

impl Rules {
    fn check_checkpoint<V: Variant>(&mut self, step: &Step<'_, V>, config: Config<'_>) -> Verdict {
        let was_rewriting = self.syncs.is_rewriting();
        self.syncs.follow(step);
        self.records += appended(step).count();
        let limit = config.resources.checkpoint_records as usize;
        let is_asked = matches!(step.input, Some(Input::Operation(operation)) if *operation == V::CHECKPOINT);
        let is_due = step.input.is_some() && (is_asked || (limit > 0 && self.records >= limit));
        let Some(records) = step.new_logs().last() else {
            require!(
                !is_due || was_rewriting,
                "did not write a checkpoint that was due after {} records",
                "在 {} 条记录之后没有写入应写的检查点",
                self.records
            );
            return Ok(());
        };
        require!(
            is_due,
            "wrote a checkpoint after {} records, with checkpoint_records {limit}",
            "在 {} 条记录之后写入了检查点，而 checkpoint_records 为 {limit}",
            self.records
        );
        require!(
            last_incarnation(records) == self.incarnation,
            "lost its incarnation number in a checkpoint",
            "在检查点中丢失了启动计数"
        );
        self.records = 0;
        Ok(())
    }
}
