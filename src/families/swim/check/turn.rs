//! The outputs of one step of one node. Each rule claims those that it requires, and none may be left over.

use std::collections::VecDeque;
use std::ops::{Deref, RangeInclusive};

use lamplight_check::node_step::NodeStep;
pub(super) use lamplight_check::node_step::Verdict;
use lamplight_check::{evidence, require};
use lamplight_protocol::{EffectBody, NodeId, NodeSet};

use crate::describe;
use crate::protocol::{Message, Swim, Timer};

pub(super) struct Turn<'a> {
    step: &'a NodeStep<'a, Swim>,
    /// The messages that no rule has claimed yet.
    pub sends: VecDeque<(NodeId, &'a Message)>,
    /// The timers that must be set, with their durations in µs, and those that may be canceled.
    pub timers: Vec<(Timer, Option<RangeInclusive<u64>>)>,
}

impl<'a> Deref for Turn<'a> {
    type Target = NodeStep<'a, Swim>;

    fn deref(&self) -> &Self::Target {
        self.step
    }
}

impl<'a> Turn<'a> {
    pub(super) fn of(step: &'a NodeStep<'a, Swim>) -> Self {
        Turn { step, sends: step.sends().collect(), timers: Vec::new() }
    }

    pub(super) fn peers(&self) -> NodeSet {
        NodeSet::all(self.nodes).without(NodeSet::of(self.id))
    }

    /// Claims the next message. `duty` names it in a finding.
    pub(super) fn next_send(&mut self, duty: &str) -> Result<(NodeId, &'a Message), String> {
        self.sends.pop_front().ok_or_else(|| evidence!("did not send {duty}", "没有发送{duty}"))
    }

    pub(super) fn must_set(&mut self, timer: Timer, after_us: u64) {
        self.expect(timer, Some(after_us..=after_us));
    }

    pub(super) fn may_cancel(&mut self, timer: Timer) {
        self.expect(timer, None);
    }

    pub(super) fn expect(&mut self, timer: Timer, after_us: Option<RangeInclusive<u64>>) {
        self.timers.retain(|(other, _)| *other != timer);
        self.timers.push((timer, after_us));
    }

    pub(super) fn finish(&self) -> Verdict {
        if let Some((to, message)) = self.sends.front() {
            return Err(evidence!(
                "sent {} to {to} without a cause",
                "无故向 {to} 发送了 {}",
                message.kind.name()
            ));
        }
        let mut changed = Vec::new();
        for effect in self.effects.iter().rev() {
            let (timer, set_us) = match effect.body {
                EffectBody::SetTimer { timer, after_us } => (timer, Some(after_us)),
                EffectBody::CancelTimer { timer } => (timer, None),
                _ => continue,
            };
            if changed.contains(&timer) {
                continue;
            }
            changed.push(timer);
            match (self.timers.iter().find(|(other, _)| *other == timer), set_us) {
                (Some((_, None)), None) => {}
                (Some((_, Some(range))), Some(set_us)) => {
                    let due_us = range.start().midpoint(*range.end());
                    require!(
                        range.contains(&set_us),
                        "set its {} to {set_us} µs instead of about {due_us} µs",
                        "把{}设为 {set_us} µs，而不是约 {due_us} µs",
                        name(timer)
                    );
                }
                (_, Some(_)) => {
                    return Err(evidence!("restarted its {} without a cause", "无故重启了{}", name(timer)));
                }
                (_, None) => {
                    return Err(evidence!("canceled its {} without a cause", "无故取消了{}", name(timer)));
                }
            }
        }
        let unset = self.timers.iter().find(|(timer, range)| range.is_some() && !changed.contains(timer));
        unset.map_or(Ok(()), |(timer, _)| Err(evidence!("did not set its {}", "没有设置{}", name(*timer))))
    }
}

fn name(timer: Timer) -> String {
    evidence!("{} timer", "“{}”定时器", describe::timer_name(timer, evidence::language()))
}
