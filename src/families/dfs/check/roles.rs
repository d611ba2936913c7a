//! Holds every step of every node against the rules of its role.
//!
//! Each incarnation of a node gets a [`Contract`], which starts from the node's disk and then sees only its inputs and
//! effects. A finding retires the contract until the node restarts, because its state no longer describes the node.

use lamplight_check::audit::Audit;
use lamplight_check::step_checker::StepChecker;
use lamplight_check::{evidence, require};
use lamplight_protocol::wal::{self, Recovered};
use lamplight_protocol::{Effect, EffectBody, Input, NodeId, Participant};
use lamplight_sim::{Cluster, Happening, Intervention, Step};

use super::log::Log;
use super::words::{Worded, list};

/// `Err` continues a sentence that starts with the node's name.
pub(super) type Verdict<T = ()> = Result<T, String>;

/// One step of one node.
pub(super) struct Turn<'a, P: Participant> {
    pub(super) id: NodeId,
    pub(super) nodes: u16,
    pub(super) options: &'a P::Options,
    /// The node after the step. Contracts only compare it with what they have computed.
    pub(super) node: &'a P,
    /// The time on the process's clock, including injected skew and drift.
    pub(super) now_us: u64,
    pub(super) effects: &'a [Effect<P>],
    /// The messages that it decided on in this step, including those that wait for a sync.
    pub(super) sent: Vec<(NodeId, P::Message)>,
}

impl<P: Worded> Turn<'_, P> {
    pub(super) fn since_us(&self, then_us: u64) -> u64 {
        self.now_us.saturating_sub(then_us)
    }

    pub(super) fn appended(&self) -> impl Iterator<Item = &P::Record> {
        self.effects.iter().filter_map(|effect| match &effect.body {
            EffectBody::Append { record } => Some(record),
            _ => None,
        })
    }

    pub(super) fn rewritten(&self) -> Option<&[P::Record]> {
        self.effects.iter().find_map(|effect| match &effect.body {
            EffectBody::Rewrite { records } => Some(records.as_slice()),
            _ => None,
        })
    }

    /// What the step does to a timer.
    pub(super) fn timer(&self, wanted: P::Timer) -> TimerChange {
        let change = self.effects.iter().rev().find_map(|effect| match effect.body {
            EffectBody::SetTimer { timer, after_us } if timer == wanted => Some(TimerChange::Set(after_us)),
            EffectBody::CancelTimer { timer } if timer == wanted => Some(TimerChange::Canceled),
            _ => None,
        });
        change.unwrap_or(TimerChange::None)
    }

    /// Requires that the step starts the timer with this duration, or for `None` that it does not start it.
    pub(super) fn starts_timer(&self, timer: P::Timer, after_us: Option<u64>) -> Verdict {
        match (self.timer(timer), after_us) {
            (change, Some(us)) if change != TimerChange::Set(us) => Err(evidence!(
                "does not set its {} timer to {us} µs",
                "没有把{}定时器设为 {us} µs",
                P::timer_words(timer)
            )),
            (TimerChange::Set(_), None) => Err(evidence!(
                "restarts its {} timer without cause",
                "无故重启了{}定时器",
                P::timer_words(timer)
            )),
            _ => Ok(()),
        }
    }

    /// Requires exactly these messages, in any order. `rule` is a clause that says why.
    pub(super) fn sends(&self, due: &[(NodeId, P::Message)], rule: &str) -> Verdict {
        let count = |all: &[(NodeId, P::Message)], one| all.iter().filter(|other| *other == one).count();
        let missing = due.iter().find(|one| count(&self.sent, *one) < count(due, *one));
        let extra = self.sent.iter().find(|one| count(&self.sent, *one) > count(due, *one));
        let words = |(to, message): &(NodeId, P::Message)| (*to, P::message_words(message));
        match (extra.map(words), missing.map(words)) {
            (None, None) => Ok(()),
            (Some((to, message)), None) => Err(evidence!(
                "sends {message} to {to}, although {rule}",
                "向 {to} 发送了 {message}，然而{rule}"
            )),
            (None, Some((to, message))) => Err(evidence!(
                "does not send {message} to {to}, although {rule}",
                "没有向 {to} 发送 {message}，然而{rule}"
            )),
            // The words leave out some fields.
            (Some((to, message)), Some((other, due))) if (to, &message) == (other, &due) => Err(evidence!(
                "sends {message} to {to} with a wrong value in another field, although {rule}",
                "发给 {to} 的 {message} 有其他字段的值不对，然而{rule}"
            )),
            (Some((to, message)), Some((other, due))) => Err(evidence!(
                "sends {message} to {to} instead of {due} to {other}, although {rule}",
                "向 {to} 发送了 {message}，而不是向 {other} 发送 {due}，然而{rule}"
            )),
        }
    }

    /// Requires exactly these records.
    pub(super) fn appends(&self, due: &[P::Record], rule: &str) -> Verdict {
        if self.appended().eq(due) {
            return Ok(());
        }
        let (logged, due) =
            (list(self.appended().map(P::record_words)), list(due.iter().map(P::record_words)));
        Err(if logged == due {
            evidence!(
                "logs {logged} with a wrong value in another field, although {rule}",
                "记入日志的 {logged} 有其他字段的值不对，然而{rule}"
            )
        } else {
            evidence!(
                "logs {logged} instead of {due}, although {rule}",
                "记入日志的是 {logged} 而不是 {due}，然而{rule}"
            )
        })
    }
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum TimerChange {
    None,
    Set(u64),
    Canceled,
}

/// What one incarnation of a node must do, and must not do.
pub(super) trait Contract<P: Participant> {
    fn step(&mut self, turn: &Turn<'_, P>, input: &Input<P>) -> Verdict;

    /// Whether the records of the last step must be written without fsync.
    fn skips_sync(&self) -> bool {
        false
    }

    /// The number that tells this incarnation's messages from those of earlier ones, once it is known.
    fn nonce(&self) -> Option<u32> {
        None
    }
}

/// A protocol whose roles have contracts.
pub(super) trait Contracted: Worded {
    /// Checks a node's first step. A node that stays out has no contract.
    fn contract(
        turn: &Turn<'_, Self>,
        disk: Recovered<Self::Record>,
    ) -> Verdict<Option<Box<dyn Contract<Self>>>>;

    /// The messages that wait for a sync, without the first `skipped`.
    fn waiting(&self, skipped: usize) -> Vec<(NodeId, Self::Message)>;

    /// Whether this message vouches for its sender's records.
    fn needs_sync(message: &Self::Message) -> bool;
}

struct Incarnation<P: Participant> {
    contract: Box<dyn Contract<P>>,
    log: Log<P>,
}

pub(super) struct RoleChecker<P: Participant> {
    running: Vec<Option<Incarnation<P>>>,
    /// The nonce of each node's previous incarnation.
    nonces: Vec<Option<u32>>,
    overflows: u64,
}

impl<P: Contracted> RoleChecker<P> {
    pub(super) fn new(nodes: u16) -> Self {
        RoleChecker {
            running: (0..nodes).map(|_| None).collect(),
            nonces: vec![None; nodes.into()],
            overflows: 0,
        }
    }

    fn check(&mut self, id: NodeId, cluster: &Cluster<P>, step: &Step<'_, P>) -> Verdict {
        let (Some(node), Some(host), Some(running), Some(nonce)) = (
            cluster.node(id),
            cluster.host(id),
            self.running.get_mut(id.index()),
            self.nonces.get_mut(id.index()),
        ) else {
            return Ok(());
        };
        let (setup, effects, now_us) = (cluster.setup(), step.effects, host.process_us(step.time_us));
        let mut turn =
            Turn { id, nodes: setup.nodes, options: &setup.options, node, now_us, effects, sent: Vec::new() };
        let direct = effects.iter().filter_map(|effect| match &effect.body {
            EffectBody::Send { to, message } => Some((*to, message.clone())),
            _ => None,
        });
        match step.happening {
            Happening::Boot | Happening::Intervention { act: Intervention::Restart { .. }, .. } => {
                *nonce = running.take().and_then(|old| old.contract.nonce()).or(*nonce);
                turn.sent.extend(direct);
                let disk = wal::recover::<P::Record>(&host.disk.bytes());
                let mut log = Log::new(disk.records.len(), host.disk.has_unsynced());
                let Some(contract) = P::contract(&turn, disk)? else { return Ok(()) };
                log.step(effects, Vec::new(), false)?;
                *running = Some(Incarnation { contract, log });
            }
            Happening::Input { input: Some(input), .. } => {
                let Some(Incarnation { contract, log }) = running else { return Ok(()) };
                if let Input::Synced(sync) = input {
                    log.on_synced(*sync, direct)?;
                    contract.step(&turn, input)?;
                    return log.step(turn.rewritten().map_or(&[], |_| effects), Vec::new(), false);
                }
                let held = node.waiting(log.held());
                if log.overflows(held.len()) {
                    self.overflows += 1;
                    *running = None;
                    return Ok(());
                }
                turn.sent.extend(direct.chain(held.iter().cloned()));
                contract.step(&turn, input)?;
                log.check_sends(effects, contract.skips_sync())?;
                log.step(effects, held, contract.skips_sync())?;
                require!(
                    nonce.is_none() || contract.nonce() != *nonce,
                    "numbers its messages as it did before its restart",
                    "给消息编号的方式与重启前相同"
                );
            }
            _ => {}
        }
        Ok(())
    }
}

impl<P: Contracted> StepChecker<P> for RoleChecker<P> {
    fn checks_disks(&self) -> bool {
        true
    }

    fn step(&mut self, cluster: &Cluster<P>, step: &Step<'_, P>) -> Option<String> {
        let id = step.party?.node()?;
        let finding = self.check(id, cluster, step).err()?;
        *self.running.get_mut(id.index())? = None;
        Some(format!("{id} {finding}"))
    }

    fn audit(&self, audit: &mut Audit) {
        const PROPERTY: &str = "rules of each role";
        match self.overflows {
            0 => audit.checked(PROPERTY),
            _ => audit.paused(
                PROPERTY,
                "a slow disk made a node drop responses, and it went unchecked until its restart",
            ),
        }
    }
}
