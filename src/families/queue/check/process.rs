//! What the step checkers share: one step of one process, and the metadata that this process has received.

use std::sync::Arc;

use lamplight_check::step_checker::StepChecker;
use lamplight_check::{evidence, require};
use lamplight_protocol::{Effect, EffectBody, Input, NodeId};
use lamplight_sim::host::Host;
use lamplight_sim::{Cluster, Happening, Intervention, Step};

use crate::protocol::{Message, Metadata, Options, Queue, Timer};

/// The error is a finding, without the node's name that starts the sentence.
pub(super) type Verdict = Result<(), String>;

/// Requires that a node has sent each of the `due` things once, in any order, and nothing else of their kind.
pub(super) fn require_exactly<T: PartialEq>(sent: &[T], due: &[T], text: impl Fn(&T) -> String) -> Verdict {
    let count = |all: &[T], one: &T| all.iter().filter(|other| *other == one).count();
    let missing = due.iter().find(|it| count(sent, it) < count(due, it));
    let extra = sent.iter().find(|it| count(sent, it) > count(due, it));
    match (extra.map(&text), missing.map(&text)) {
        (None, None) => Ok(()),
        (Some(extra), None) => {
            Err(evidence!("sends {extra}, which is not due", "发送了不该发送的内容：{extra}"))
        }
        (None, Some(missing)) => {
            Err(evidence!("does not send {missing}, which is due", "没有发送应有的内容：{missing}"))
        }
        (Some(extra), Some(missing)) => {
            Err(evidence!("sends {extra} instead of {missing}", "发送的是：{extra}；但应为：{missing}"))
        }
    }
}

/// The brokers that hold a partition, in order of preference.
pub(super) fn replicas(options: &Options, partition: u8) -> impl Iterator<Item = NodeId> + use<> {
    (0..options.brokers).cycle().skip(partition.into()).take(options.replication_factor.into()).map(NodeId)
}

/// A step in which a process has started or handled an input.
pub(super) struct ProcessStep<'a> {
    pub id: NodeId,
    pub nodes: u16,
    pub options: &'a Options,
    /// The process after the step.
    pub process: &'a Queue,
    /// Its machine, before the effects are applied.
    pub host: &'a Host<Queue>,
    /// The process's own clock. Deadlines are measured by it, so they hold under any clock fault.
    pub now_us: u64,
    /// `None` if the process starts.
    pub input: Option<&'a Input<Queue>>,
    pub effects: &'a [Effect<Queue>],
}

impl<'a> ProcessStep<'a> {
    pub(super) fn of(cluster: &'a Cluster<Queue>, step: &Step<'a, Queue>) -> Option<Self> {
        let input = match step.happening {
            Happening::Input { input, .. } => Some(input.as_ref()?),
            Happening::Boot | Happening::Intervention { act: Intervention::Restart { .. }, .. } => None,
            _ => return None,
        };
        let id = step.party?.node()?;
        let (setup, host) = (cluster.setup(), cluster.host(id)?);
        Some(ProcessStep {
            id,
            nodes: setup.nodes,
            options: &setup.options,
            process: cluster.node(id)?,
            host,
            now_us: host.process_us(step.time_us),
            input,
            effects: step.effects,
        })
    }

    pub(super) fn received(&self) -> Option<(NodeId, &'a Message)> {
        if let Some(Input::Message { from, message }) = self.input { Some((*from, message)) } else { None }
    }

    pub(super) fn sent(&self) -> impl Iterator<Item = (NodeId, &'a Message)> + use<'a> {
        self.effects.iter().filter_map(|effect| match &effect.body {
            EffectBody::Send { to, message } => Some((*to, message)),
            _ => None,
        })
    }

    pub(super) fn fires(&self, timer: Timer) -> bool {
        matches!(self.input, Some(Input::Timer(fired)) if *fired == timer)
    }

    /// The duration with which the step sets this timer.
    pub(super) fn sets(&self, wanted: Timer) -> Option<u64> {
        self.effects.iter().rev().find_map(|effect| match effect.body {
            EffectBody::SetTimer { timer, after_us } if timer == wanted => Some(after_us),
            _ => None,
        })
    }

    /// Whether this timer runs once the effects are applied.
    pub(super) fn leaves_running(&self, wanted: Timer) -> bool {
        let last = self.effects.iter().rev().find_map(|effect| match effect.body {
            EffectBody::SetTimer { timer, .. } if timer == wanted => Some(true),
            EffectBody::CancelTimer { timer } if timer == wanted => Some(false),
            _ => None,
        });
        last.unwrap_or_else(|| self.host.timer(wanted).is_some())
    }

    /// Whether the step postpones or shortens a timer that was running.
    pub(super) fn restarts(&self, timer: Timer) -> bool {
        self.sets(timer).is_some() && self.host.timer(timer).is_some()
    }

    /// Updates `known` from the input, and returns the version that it has replaced.
    pub(super) fn learn(&self, known: &mut Arc<Metadata>) -> Option<Arc<Metadata>> {
        match self.received()? {
            (_, Message::Metadata(new)) if new.version > known.version => {
                Some(std::mem::replace(known, new.clone()))
            }
            _ => None,
        }
    }
}

/// The ID that a process uses in its messages.
#[derive(Clone, Copy, Default)]
pub(super) struct Identity {
    pub own: Option<u64>,
    predecessor: Option<u64>,
}

impl Identity {
    pub(super) fn successor(self) -> Identity {
        Identity { own: None, predecessor: self.own.or(self.predecessor) }
    }

    pub(super) fn observe(&mut self, id: u64) -> Verdict {
        require!(
            self.predecessor != Some(id),
            "reuses the ID {id} of its previous process",
            "重复使用了上一个进程的 ID {id}"
        );
        let own = *self.own.get_or_insert(id);
        require!(own == id, "uses the ID {id} after it has used {own}", "用过 ID {own} 之后又使用 ID {id}");
        Ok(())
    }
}

/// Checks the steps of one process.
pub(super) trait ProcessChecker: Sized {
    /// Returns `None` for a node with another role. `previous` checked the node's previous process.
    fn start(step: &ProcessStep, previous: Option<Self>) -> Option<Self>;

    /// Checks a step, including the one in which the process starts.
    fn check(&mut self, step: &ProcessStep) -> Verdict;
}

/// One checker for the current process of each node.
pub(super) struct EachProcess<C>(Vec<Option<C>>);

impl<C: ProcessChecker + 'static> EachProcess<C> {
    pub(super) fn boxed(nodes: u16) -> Box<dyn StepChecker<Queue>> {
        Box::new(EachProcess::<C>((0..nodes).map(|_| None).collect()))
    }
}

impl<C: ProcessChecker> StepChecker<Queue> for EachProcess<C> {
    fn step(&mut self, cluster: &Cluster<Queue>, step: &Step<'_, Queue>) -> Option<String> {
        let slot = self.0.get_mut(step.party?.node()?.index())?;
        let step = ProcessStep::of(cluster, step)?;
        if step.input.is_none() {
            *slot = C::start(&step, slot.take());
        }
        let finding = slot.as_mut()?.check(&step).err()?;
        // The process no longer has the state that the checker has derived, so further findings could be false.
        *slot = None;
        Some(format!("{} {finding}", step.id))
    }
}
