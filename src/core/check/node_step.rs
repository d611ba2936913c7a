//! Checks each node against a model that is built from its disk, its inputs and its effects.

mod claims;
mod driver;

use std::collections::BTreeSet;

pub use self::claims::{Claimable, Claims};
pub use self::driver::{NodeModel, PROTOCOL_RULES, PerNode, Stop, Under};
use crate::evidence::{Describe, Evidence, Value, Verb, in_order};
use crate::protocol::wal::{self, Recovered};
use crate::protocol::{ClientId, Effect, EffectBody, Input, NodeId, NodeSet, Participant, RequestId};
use crate::sim::host::Host;
use crate::sim::{Cluster, Happening, Intervention, Step};
use crate::{evidence, require};

/// A broken rule, as a sentence without its subject, which is the node.
pub type Verdict<T = ()> = Result<T, String>;

/// Fails unless the node's state has the value that the rules derive: `agree!(node.term, term, "its term", "任期")`.
/// With a prefix, as in `agree!(Zab: …)`, the finding uses that protocol's notations.
#[macro_export]
macro_rules! agree {
    ($protocol:ident: $has:expr, $derived:expr, $en:literal, $zh:literal $(,)?) => {
        $crate::node_step::agree($has, $derived, <$protocol as $crate::evidence::Describe>::quote, &|| {
            $crate::evidence!($en, $zh)
        })
    };
    ($has:expr, $derived:expr, $en:literal, $zh:literal $(,)?) => {
        $crate::node_step::agree($has, $derived, $crate::evidence::quote, &|| $crate::evidence!($en, $zh))
    };
}

/// See [`agree!`](crate::agree).
pub fn agree<T: PartialEq>(has: T, derived: T, quote: fn(&T) -> Value, what: &dyn Fn() -> String) -> Verdict {
    if has == derived {
        return Ok(());
    }
    Err(Evidence::wrong_state(what(), quote(&has), quote(&derived)).into())
}

/// What a step does last to a timer.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum TimerChange {
    Unchanged,
    /// To this duration, in µs.
    Set(u64),
    Canceled,
}

/// The last of these effects on a timer: its new duration, or `Some(None)` if it is cancelled.
pub fn timer_change<P: Participant>(effects: &[Effect<P>], wanted: P::Timer) -> Option<Option<u64>> {
    effects.iter().rev().find_map(|effect| match effect.body {
        EffectBody::SetTimer { timer, after_us } if timer == wanted => Some(Some(after_us)),
        EffectBody::CancelTimer { timer } if timer == wanted => Some(None),
        _ => None,
    })
}

/// A step in which a node started or handled an input.
pub struct NodeStep<'a, P: Participant> {
    pub id: NodeId,
    /// The node after the step.
    pub node: &'a P,
    pub cluster: &'a Cluster<P>,
    pub options: &'a P::Options,
    pub nodes: u16,
    /// `None` when the node starts.
    pub input: Option<&'a Input<P>>,
    pub effects: &'a [Effect<P>],
    /// The node's machine, before the effects are applied.
    pub host: &'a Host<P>,
    /// The number of the step.
    pub index: u32,
    /// Whether an intervention chose the moment of the input.
    pub is_chosen: bool,
    happening: &'a Happening<P>,
    reported: Vec<Stop>,
}

impl<'a, P: Participant> NodeStep<'a, P> {
    /// `None` for any other kind of step.
    pub fn of(cluster: &'a Cluster<P>, step: &Step<'a, P>) -> Option<Self> {
        let input = match step.happening {
            Happening::Input { input, .. } => Some(input.as_ref()?),
            Happening::Boot | Happening::Intervention { act: Intervention::Restart { .. }, .. } => None,
            _ => return None,
        };
        let (id, setup) = (step.party?.node()?, cluster.setup());
        Some(NodeStep {
            id,
            node: cluster.node(id)?,
            cluster,
            options: &setup.options,
            nodes: setup.nodes,
            input,
            effects: step.effects,
            host: cluster.host(id)?,
            index: step.index,
            is_chosen: step.chosen,
            happening: step.happening,
            reported: Vec::new(),
        })
    }

    /// Reports a finding or a gap after which the model can still follow the node. A step's first finding counts.
    pub fn report(&mut self, verdict: Result<(), impl Into<Stop>>) {
        if let Err(stop) = verdict {
            self.reported.push(stop.into());
        }
    }

    pub fn message(&self) -> Option<(NodeId, &'a P::Message)> {
        match self.input? {
            Input::Message { from, message } => Some((*from, message)),
            _ => None,
        }
    }

    pub fn fired(&self, timer: P::Timer) -> bool {
        matches!(self.input, Some(Input::Timer(fired)) if *fired == timer)
    }

    pub fn sends(&self) -> impl Iterator<Item = (NodeId, &'a P::Message)> + use<'a, P> {
        self.effects.iter().filter_map(|effect| match &effect.body {
            EffectBody::Send { to, message } => Some((*to, message)),
            _ => None,
        })
    }

    pub fn receivers(&self, is_it: impl Fn(&P::Message) -> bool) -> NodeSet {
        self.sends().filter(|(_, message)| is_it(message)).map(|(to, _)| to).collect()
    }

    /// Requires that the step sends this message to each of these nodes, other than the node itself.
    pub fn must_send(&self, to: NodeSet, message: &P::Message) -> Verdict {
        let missing = to.without(NodeSet::of(self.id)).without(self.receivers(|sent| sent == message));
        let Some(to) = missing.first() else { return Ok(()) };
        let kind = P::message_kind_name(message);
        Err(evidence!(
            "did not send {to} the {kind} message that was due",
            "没有向 {to} 发送应发的 {kind} 消息"
        ))
    }

    pub fn replies(&self) -> impl Iterator<Item = (ClientId, RequestId, &'a P::Answer)> + use<'a, P> {
        self.effects.iter().filter_map(|effect| match &effect.body {
            EffectBody::Reply { client, request, answer } => Some((*client, *request, answer)),
            _ => None,
        })
    }

    pub fn reply(&self, to: ClientId, number: RequestId) -> Option<&'a P::Answer> {
        self.replies()
            .find_map(|(client, request, answer)| ((client, request) == (to, number)).then_some(answer))
    }

    pub fn appended(&self) -> impl Iterator<Item = &'a P::Record> + use<'a, P> {
        self.effects.iter().filter_map(|effect| match &effect.body {
            EffectBody::Append { record } => Some(record),
            _ => None,
        })
    }

    /// Each log with which the step replaces the node's own.
    pub fn new_logs(&self) -> impl Iterator<Item = &'a [P::Record]> + use<'a, P> {
        self.effects.iter().filter_map(|effect| match &effect.body {
            EffectBody::Rewrite { records } => Some(records.as_slice()),
            _ => None,
        })
    }

    /// A message between two roles of one node appears only as a note.
    pub fn notes(&self) -> impl Iterator<Item = P::Reason> + use<'a, P> {
        self.effects.iter().filter(|effect| matches!(effect.body, EffectBody::Note)).map(|effect| effect.why)
    }

    pub fn timers_set(&self) -> impl Iterator<Item = (P::Timer, u64)> + use<'a, P> {
        self.effects.iter().filter_map(|effect| match effect.body {
            EffectBody::SetTimer { timer, after_us } => Some((timer, after_us)),
            _ => None,
        })
    }

    pub fn sets(&self, timer: P::Timer) -> bool {
        self.timers_set().any(|(set, _)| set == timer)
    }

    pub fn timer(&self, timer: P::Timer) -> TimerChange {
        timer_change(self.effects, timer)
            .map_or(TimerChange::Unchanged, |us| us.map_or(TimerChange::Canceled, TimerChange::Set))
    }

    /// The duration to which the step last sets a timer, even if it then cancels it.
    pub fn timer_set(&self, timer: P::Timer) -> Option<u64> {
        self.timers_set().filter(|(set, _)| *set == timer).last().map(|(_, us)| us)
    }

    /// The duration of a timer that the step sets and leaves running.
    pub fn timer_started(&self, timer: P::Timer) -> Option<u64> {
        timer_change(self.effects, timer).flatten()
    }

    /// Whether the timer runs before the step's effects are applied.
    pub fn was_running(&self, timer: P::Timer) -> bool {
        self.host.timer(timer).is_some()
    }

    /// Whether the timer runs after them.
    pub fn is_running(&self, timer: P::Timer) -> bool {
        timer_change(self.effects, timer).map_or_else(|| self.was_running(timer), |us| us.is_some())
    }

    /// Whether the step postpones or shortens a timer that was running.
    pub fn restarts(&self, timer: P::Timer) -> bool {
        self.sets(timer) && self.was_running(timer)
    }

    /// The timer must run. The step must set it to `restart_us`, or leave it alone if that is `None`.
    pub fn must_keep(&self, timer: P::Timer, name: &str, restart_us: Option<u64>) -> Verdict {
        // Chinese puts spaces around a Latin word.
        let space = if name.is_ascii() { " " } else { "" };
        require!(
            self.is_running(timer),
            "needs its {name} timer, which is not running",
            "需要{space}{name}{space}定时器，但它没有运行"
        );
        match restart_us {
            _ if self.timer_started(timer) == restart_us => Ok(()),
            Some(us) => Err(evidence!(
                "does not set its {name} timer to {us} µs",
                "没有把{space}{name}{space}定时器设为 {us} µs"
            )),
            None => Err(evidence!(
                "restarts its {name} timer without a reason",
                "无故重启了{space}{name}{space}定时器"
            )),
        }
    }

    /// Requires that the timer runs once the step's effects are carried out.
    pub fn must_run(&self, wanted: P::Timer) -> Verdict {
        require!(
            self.is_running(wanted),
            "needs its {} timer, which is not running",
            "需要 {} 定时器，但它没有运行",
            P::TIMERS.get(usize::from(P::timer_index(wanted))).copied().unwrap_or_default()
        );
        Ok(())
    }

    /// The process's own clock, in µs.
    pub fn clock_us(&self) -> u64 {
        self.host.process_us(self.cluster.now_us())
    }

    /// The node's wall clock, which an intervention can also set.
    pub fn wall_us(&self) -> i64 {
        self.host.clock.reading_us(self.cluster.now_us())
    }

    /// What a starting process finds on its disk.
    pub fn disk(&self) -> Recovered<P::Record> {
        wal::recover(&self.host.disk.bytes())
    }
}

impl<P: Describe> NodeStep<'_, P> {
    /// Requires exactly these replies, in this order.
    pub fn must_reply(&self, due: &[(ClientId, RequestId, P::Answer)]) -> Result<(), Evidence> {
        in_order(
            self.replies(),
            due.iter().map(|(client, request, answer)| (*client, *request, answer)),
            P::replying,
        )
    }

    /// Requires that this is the step's last effect on the timer, in the form of [`timer_change`].
    pub fn must_change(&self, timer: P::Timer, due: Option<Option<u64>>) -> Result<(), Evidence> {
        in_order(timer_change(self.effects, timer), due, |us| {
            P::action(if us.is_some() { Verb::SetTimer(us) } else { Verb::CancelTimer }, &timer)
        })
    }
}

/// The syncs in flight, and the messages that the node must send once they complete.
pub struct Obligations<T> {
    in_flight: BTreeSet<u64>,
    latest: u64,
    /// The sync that makes the latest rewrite of the log durable.
    rewrite: u64,
    owed: Vec<(u64, T)>,
}

impl<T> Default for Obligations<T> {
    fn default() -> Self {
        Obligations { in_flight: BTreeSet::new(), latest: 0, rewrite: 0, owed: Vec::new() }
    }
}

impl<T: std::fmt::Debug> Obligations<T> {
    /// Like [`Self::follow`], for a protocol that relies on a sync to cover all earlier writes.
    pub fn follow_cumulative<P: Participant>(&mut self, step: &NodeStep<'_, P>) {
        if let Some(Input::Synced(sync)) = step.input {
            self.in_flight.retain(|other| *other > sync.0);
        }
        self.follow(step);
    }

    /// Follows the step's syncs, each of which completes separately. Call it before the other methods.
    pub fn follow<P: Participant>(&mut self, step: &NodeStep<'_, P>) {
        if let Some(Input::Synced(sync)) = step.input {
            self.in_flight.remove(&sync.0);
        }
        let mut is_rewritten = false;
        for effect in step.effects {
            match effect.body {
                EffectBody::Rewrite { .. } => is_rewritten = true,
                EffectBody::Sync { sync } => {
                    self.latest = sync.0;
                    self.in_flight.insert(sync.0);
                    if std::mem::take(&mut is_rewritten) {
                        self.rewrite = sync.0;
                        self.owed.iter_mut().for_each(|(after, _)| *after = sync.0);
                    }
                }
                _ => {}
            }
        }
    }

    pub fn in_flight(&self) -> usize {
        self.in_flight.len()
    }

    pub fn is_settled(&self) -> bool {
        self.in_flight.is_empty()
    }

    pub fn is_rewriting(&self) -> bool {
        self.in_flight.contains(&self.rewrite)
    }

    pub fn owe(&mut self, item: T) {
        self.owed.push((self.latest, item));
    }

    /// Removes the oldest matching obligation, and returns whether there was one.
    pub fn fulfill(&mut self, is_it: impl Fn(&T) -> bool) -> bool {
        let at = self.owed.iter().position(|(_, item)| is_it(item));
        at.map(|at| self.owed.remove(at)).is_some()
    }

    /// Removes the matching obligations, and returns whether there was one.
    pub fn release(&mut self, is_it: impl Fn(&T) -> bool) -> bool {
        let before = self.owed.len();
        self.owed.retain(|(_, item)| !is_it(item));
        self.owed.len() < before
    }

    /// Fails if an obligation is still open although its sync has completed.
    pub fn check(&self) -> Verdict {
        let is_overdue = |(after, _): &(u64, T)| self.in_flight.first().is_none_or(|first| first > after);
        require!(
            !self.owed.first().is_some_and(is_overdue),
            "has not sent a message that waited for fsync, although its log is durable",
            "的日志已持久化，却没有发送等待 fsync 的消息"
        );
        Ok(())
    }
}
