//! The frame of the step checkers. The rules of a role derive from each input what the node owes: messages, timers and
//! records. The node must emit those, and nothing else.

use std::ops::RangeInclusive;

use lamplight_check::audit::Audit;
use lamplight_check::evidence;
pub(super) use lamplight_check::node_step::{agree, agree_in_words};
use lamplight_check::step_checker::StepChecker;
use lamplight_protocol::wal::{self, Recovered};
use lamplight_protocol::{EffectBody, Input, NodeId};
use lamplight_sim::{Cluster, ClusterSetup, Happening, Intervention, Step};

use super::words;
use crate::protocol::{Cache, Message, Options, Reason, Record, Timer};

/// An error is the predicate of a sentence whose subject is the node.
pub(super) type Verdict<T = ()> = Result<T, String>;

/// Like [`agree`] for a list. It names the first item that differs, because a list can have hundreds.
pub(super) fn agree_on_list<T: PartialEq>(
    what: &str,
    mut has: impl Iterator<Item = T>,
    mut derived: impl Iterator<Item = T>,
    text: impl Fn(T) -> String,
) -> Verdict {
    let pairs = std::iter::repeat_with(|| (has.next(), derived.next()));
    let mut pairs = (1u32..).zip(pairs.take_while(|(has, derived)| has.is_some() || derived.is_some()));
    let Some((place, (has, derived))) = pairs.find(|(_, (has, derived))| has != derived) else {
        return Ok(());
    };
    let text = |item: Option<T>| item.map_or_else(|| evidence!("nothing", "空"), &text);
    Err(evidence!(
        "has {} at place {place} of {what}, but its inputs give {}",
        "的{what}中第 {place} 项为 {}，但按其输入应为 {}",
        text(has),
        text(derived)
    ))
}

/// The rules of one role, with what they remember of one incarnation.
pub(super) trait Rules: Sized {
    fn applies_to(node: NodeId, setup: &ClusterSetup<Cache>) -> bool;

    fn start(earlier: Option<Self>, disk: Recovered<Record>, turn: &mut Turn<'_>) -> Verdict<Self>;

    fn input(&mut self, input: &Input<Cache>, turn: &mut Turn<'_>) -> Verdict;
}

/// One step of one node, and its effects that no rule has accounted for yet.
pub(super) struct Turn<'a> {
    pub node: NodeId,
    /// The node's clock, as the simulator keeps it.
    pub now_us: u64,
    pub options: &'a Options,
    pub database: NodeId,
    pub cluster: &'a Cluster<Cache>,
    /// The node after the step. Rules compare it with what they derive.
    pub state: &'a Cache,
    pub effects: Vec<&'a EffectBody<Cache>>,
    /// The reasons on which the monitor bases its invariants and statistics.
    pub reports: Vec<Reason>,
}

/// Call numbers and lease tokens grow, and differ from those of the previous incarnation.
#[derive(Default)]
pub(super) struct Fresh {
    earlier: Option<RangeInclusive<u64>>,
    current: Option<RangeInclusive<u64>>,
}

impl Fresh {
    pub(super) fn restart(&mut self) {
        self.earlier = self.current.take().or(self.earlier.take());
    }

    pub(super) fn require(&mut self, number: u64, what: &str) -> Verdict<u64> {
        let (first, last) = self.current.take().map_or((number, 0), RangeInclusive::into_inner);
        self.current = Some(first..=number);
        if number <= last || self.earlier.as_ref().is_some_and(|earlier| earlier.contains(&number)) {
            return Err(evidence!(
                "uses {number} as a {what}, which is not fresh",
                "把 {number} 用作{what}，但它不是新的"
            ));
        }
        Ok(number)
    }
}

impl Turn<'_> {
    /// Accounts for the first effect that matches.
    pub(super) fn take<T>(&mut self, matches: impl Fn(&EffectBody<Cache>) -> Option<T>) -> Option<T> {
        let (index, found) =
            self.effects.iter().enumerate().find_map(|(at, body)| Some((at, matches(body)?)))?;
        self.effects.remove(index);
        Some(found)
    }

    fn emits(&mut self, owed: &EffectBody<Cache>) -> bool {
        self.take(|body| (body == owed).then_some(())).is_some()
    }

    pub(super) fn must_emit(&mut self, owed: EffectBody<Cache>, because: &str) -> Verdict {
        if self.emits(&owed) {
            Ok(())
        } else {
            Err(evidence!("does not {}, although {because}", "没有{}，尽管{because}", words::action(&owed)))
        }
    }

    pub(super) fn must_send(&mut self, to: NodeId, message: Message, because: &str) -> Verdict {
        let is_owed = |body: &EffectBody<_>| matches!(body, EffectBody::Send { to: t, message: m } if *t == to && *m == message);
        let sent = self.take(|body| is_owed(body).then_some(()));
        sent.ok_or_else(|| {
            evidence!(
                "does not send {} to {to}, although {because}",
                "没有向 {to} 发送 {}，尽管{because}",
                words::message(&message)
            )
        })
    }

    /// Requires a request with a call number of the node's choice, and returns that number.
    pub(super) fn must_call(
        &mut self,
        to: NodeId,
        request: impl Fn(u64) -> Message,
        because: &str,
    ) -> Verdict<u64> {
        use Message as M;
        let call = self.take(|body| match body {
            EffectBody::Send { to: receiver, message } if *receiver == to => match *message {
                M::Get(call, ..)
                | M::Delete(call, ..)
                | M::Read(call, _)
                | M::Write(call, ..)
                | M::Scan(call) => (*message == request(call)).then_some(call),
                _ => None,
            },
            _ => None,
        });
        match call {
            Some(0) => Err(evidence!(
                "sends {} to {to} without waiting for a response",
                "向 {to} 发送 {}，却不等待响应",
                words::message(&request(0))
            )),
            Some(call) => Ok(call),
            None => Err(evidence!(
                "does not send {} to {to}, although {because}",
                "没有向 {to} 发送 {}，尽管{because}",
                words::message(&request(0))
            )),
        }
    }

    /// Returns the duration of the timer.
    pub(super) fn must_set(
        &mut self,
        timer: Timer,
        allowed_us: RangeInclusive<u64>,
        because: &str,
    ) -> Verdict<u64> {
        let set_us = self.take(|body| match *body {
            EffectBody::SetTimer { timer: set, after_us } if set == timer => Some(after_us),
            _ => None,
        });
        match set_us {
            Some(us) if allowed_us.contains(&us) => Ok(us),
            Some(us) => {
                let nearest_us = us.max(*allowed_us.start()).min(*allowed_us.end());
                Err(evidence!(
                    "sets {} to {us} µs, but the nearest allowed duration is {nearest_us} µs",
                    "把{}设为 {us} µs，但最接近的允许时长是 {nearest_us} µs",
                    words::timer(timer)
                ))
            }
            None => Err(evidence!(
                "does not set {}, although {because}",
                "没有设置{}，尽管{because}",
                words::timer(timer)
            )),
        }
    }

    pub(super) fn must_set_to(&mut self, timer: Timer, after_us: u64, because: &str) -> Verdict {
        self.must_set(timer, after_us..=after_us, because).map(drop)
    }

    pub(super) fn must_cancel(&mut self, timer: Timer, because: &str) -> Verdict {
        if self.emits(&EffectBody::CancelTimer { timer }) || !self.is_running(timer) {
            return Ok(());
        }
        Err(evidence!(
            "leaves {} running, although {because}",
            "没有取消{}，尽管{because}",
            words::timer(timer)
        ))
    }

    /// Returns the number of the sync.
    pub(super) fn must_sync(&mut self) -> Verdict<u64> {
        let sync = self.take(|body| if let EffectBody::Sync { sync } = body { Some(sync.0) } else { None });
        sync.ok_or_else(|| evidence!("writes to its disk without a sync", "写入磁盘后没有执行 fsync"))
    }

    pub(super) fn take_report<T>(&mut self, matches: impl Fn(Reason) -> Option<T>) -> Option<T> {
        let (index, found) =
            self.reports.iter().enumerate().find_map(|(at, why)| Some((at, matches(*why)?)))?;
        self.reports.remove(index);
        Some(found)
    }

    pub(super) fn must_report(&mut self, report: Reason) -> Verdict {
        let made = self.take_report(|made| (made == report).then_some(()));
        made.ok_or_else(|| match self.reports.first() {
            Some(other) => evidence!(
                "reports that it {}, but not that it {}",
                "报告了“{}”，却没有报告“{}”",
                words::report(*other),
                words::report(report)
            ),
            None => evidence!("does not report that it {}", "没有报告“{}”", words::report(report)),
        })
    }

    /// The simulator applies a step's effects after the checkers have seen it, so this is the state before them.
    fn is_running(&self, timer: Timer) -> bool {
        self.cluster.host(self.node).is_some_and(|host| host.timer(timer).is_some())
    }

    fn must_be_done(&self) -> Verdict {
        let has_effect = |body: &&&EffectBody<_>| !matches!(body, EffectBody::CancelTimer { timer } if !self.is_running(*timer));
        match (self.effects.iter().find(has_effect), self.reports.first()) {
            (Some(body), _) => Err(evidence!(
                "goes on to {}, which no rule calls for",
                "{}，但没有规则要求这样做",
                words::action(body)
            )),
            (None, Some(report)) => Err(evidence!(
                "reports that it {}, which no rule calls for",
                "报告了“{}”，但没有规则要求这样做",
                words::report(*report)
            )),
            (None, None) => Ok(()),
        }
    }
}

fn is_report(why: &Reason) -> bool {
    use Reason as R;
    matches!(
        why,
        R::BeginsRead(..)
            | R::Returns(..)
            | R::Acknowledges(..)
            | R::Fails(..)
            | R::Sheds
            | R::Hits(..)
            | R::RefusesSet(..)
            | R::Evicts(_)
            | R::Buffers(..)
            | R::Stops
            | R::Reads(..)
            | R::Rejects
    )
}

/// Applies the rules of a role to each of its nodes. After a finding, a node is checked again from its next start.
pub(super) struct EachNode<R> {
    nodes: Vec<Option<R>>,
    has_paused: bool,
}

impl<R> Default for EachNode<R> {
    fn default() -> Self {
        EachNode { nodes: Vec::new(), has_paused: false }
    }
}

impl<R: Rules> StepChecker<Cache> for EachNode<R> {
    fn audit(&self, audit: &mut Audit) {
        if self.has_paused {
            audit.paused("protocol rules", "a node was restarted before its first boot");
        }
    }

    fn step(&mut self, cluster: &Cluster<Cache>, step: &Step<'_, Cache>) -> Option<String> {
        let setup = cluster.setup();
        let node = step.party?.node().filter(|node| R::applies_to(*node, setup))?;
        let (host, state) = (cluster.host(node)?, cluster.node(node)?);
        self.nodes.resize_with(setup.nodes.into(), || None);
        let known = self.nodes.get_mut(node.index())?;
        let not_timers =
            step.effects.iter().filter(|effect| !matches!(effect.body, EffectBody::SetTimer { .. }));
        let turn = &mut Turn {
            node,
            now_us: host.process_us(step.time_us),
            options: &setup.options,
            database: NodeId(setup.nodes - 1),
            cluster,
            state,
            effects: step
                .effects
                .iter()
                .map(|effect| &effect.body)
                .filter(|body| **body != EffectBody::Note)
                .collect(),
            reports: not_timers.map(|effect| effect.why).filter(is_report).collect(),
        };
        let verdict = match step.happening {
            // A restart before the first boot leaves timers that the booted process did not set.
            Happening::Boot if host.life > 1 => {
                self.has_paused = true;
                *known = None;
                return None;
            }
            Happening::Boot | Happening::Intervention { act: Intervention::Restart { .. }, .. } => {
                R::start(known.take(), wal::recover(&host.disk.bytes()), turn)
                    .map(|rules| *known = Some(rules))
            }
            Happening::Input { input, .. } => known.as_mut()?.input(input.as_ref()?, turn),
            _ => return None,
        };
        let predicate = verdict.and_then(|()| turn.must_be_done()).err()?;
        *known = None;
        Some(format!("{node} {predicate}"))
    }
}
