//! For models that derive all that a node owes: messages, timers, records and reports. It must emit nothing else.

use std::ops::{Deref, RangeInclusive};

use super::{NodeStep, Stop, Verdict};
use crate::evidence;
use crate::evidence::{Describe, Evidence, Verb};
use crate::protocol::{Effect, EffectBody, NodeId, Participant};
use crate::sim::Happening;

/// What [`Claims`] needs to know of a protocol.
pub trait Claimable: Describe {
    /// Whether invariants or statistics rely on the effect's reason, so that a rule must claim that too.
    fn is_report(effect: &Effect<Self>) -> bool;
}

/// A step, with the effects and reports that no rule has claimed yet.
pub struct Claims<'a, P: Participant, S = ()> {
    step: &'a NodeStep<'a, P>,
    pub unclaimed: Vec<&'a EffectBody<P>>,
    pub reports: Vec<P::Reason>,
    /// The settings that all of the node's rules read, as the model derives them.
    pub settings: S,
}

impl<'a, P: Participant, S> Deref for Claims<'a, P, S> {
    type Target = NodeStep<'a, P>;

    fn deref(&self) -> &Self::Target {
        self.step
    }
}

impl<'a, P: Claimable, S> Claims<'a, P, S> {
    /// Applies the rules to a step, and fails if they leave anything unclaimed.
    pub fn check<T>(
        step: &'a NodeStep<'a, P>,
        settings: S,
        rules: impl FnOnce(&mut Self) -> Result<T, Stop>,
    ) -> Result<T, Stop> {
        if matches!(step.happening, Happening::Boot) && step.host.life > 1 {
            // That leaves timers that the booted process did not set.
            return Err(Stop::Undecided("a node was restarted before its first boot"));
        }
        let bodies = step.effects.iter().map(|effect| &effect.body);
        let unclaimed = bodies.filter(|body| !matches!(body, EffectBody::Note)).collect();
        let reports = step.effects.iter().filter(|it| P::is_report(it)).map(|it| it.why).collect();
        let mut claims = Claims { step, unclaimed, reports, settings };
        let result = rules(&mut claims)?;
        claims.nothing_else()?;
        Ok(result)
    }

    /// Accounts for the first effect that matches.
    pub fn take<T>(&mut self, matches: impl Fn(&EffectBody<P>) -> Option<T>) -> Option<T> {
        let (index, found) =
            self.unclaimed.iter().enumerate().find_map(|(at, body)| Some((at, matches(body)?)))?;
        self.unclaimed.remove(index);
        Some(found)
    }

    pub fn emits(&mut self, owed: &EffectBody<P>) -> bool {
        self.take(|body| (body == owed).then_some(())).is_some()
    }

    pub fn must_emit(&mut self, owed: EffectBody<P>, because: &str) -> Verdict {
        if self.emits(&owed) {
            return Ok(());
        }
        let due = P::emitting(&owed);
        // A caption omits fields, so the node may have sent something that reads like what it owes.
        let evidence =
            match self.unclaimed.iter().map(|body| P::emitting(body)).find(|it| it.reads_like(&due)) {
                Some(actual) => Evidence::differs(actual, due),
                None => Evidence::missing(due),
            };
        Err(evidence.although(because))
    }

    pub fn must_send(&mut self, to: NodeId, message: P::Message, because: &str) -> Verdict {
        self.must_emit(EffectBody::Send { to, message }, because)
    }

    /// Returns the duration of the timer.
    pub fn must_set(
        &mut self,
        timer: P::Timer,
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
                    "sets its {} timer to {us} µs, but the nearest allowed duration is {nearest_us} µs",
                    "把“{}”定时器设为 {us} µs，但最接近的允许时长是 {nearest_us} µs",
                    P::quote(&timer)
                ))
            }
            None => Err(Evidence::missing(P::action(Verb::SetTimer(None), &timer)).although(because)),
        }
    }

    pub fn must_set_to(&mut self, timer: P::Timer, after_us: u64, because: &str) -> Verdict {
        self.must_set(timer, after_us..=after_us, because).map(drop)
    }

    pub fn must_cancel(&mut self, timer: P::Timer, because: &str) -> Verdict {
        if self.emits(&EffectBody::CancelTimer { timer }) || !self.was_running(timer) {
            return Ok(());
        }
        Err(Evidence::missing(P::action(Verb::CancelTimer, &timer)).although(because))
    }

    /// Returns the number of the sync.
    pub fn must_sync(&mut self) -> Verdict<u64> {
        let sync = self.take(|body| if let EffectBody::Sync { sync } = body { Some(sync.0) } else { None });
        sync.ok_or_else(|| evidence!("writes to its disk without a sync", "写入磁盘后没有执行 fsync"))
    }

    pub fn take_report<T>(&mut self, matches: impl Fn(P::Reason) -> Option<T>) -> Option<T> {
        let (index, found) =
            self.reports.iter().enumerate().find_map(|(at, why)| Some((at, matches(*why)?)))?;
        self.reports.remove(index);
        Some(found)
    }

    pub fn must_report(&mut self, report: P::Reason) -> Verdict {
        let made = self.take_report(|made| (made == report).then_some(()));
        if made.is_some() {
            return Ok(());
        }
        let due = P::action(Verb::Report, &report);
        Err(match self.reports.first() {
            Some(other) => Evidence::differs(P::action(Verb::Report, other), due).into(),
            None => Evidence::missing(due).into(),
        })
    }

    fn nothing_else(&self) -> Result<(), Evidence> {
        let has_effect = |body: &&&EffectBody<_>| !matches!(body, EffectBody::CancelTimer { timer } if !self.was_running(*timer));
        match (self.unclaimed.iter().find(has_effect), self.reports.first()) {
            (Some(body), _) => Err(Evidence::unexpected(P::emitting(body))),
            (None, Some(report)) => Err(Evidence::unexpected(P::action(Verb::Report, report))),
            (None, None) => Ok(()),
        }
    }
}
