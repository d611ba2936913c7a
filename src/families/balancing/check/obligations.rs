//! The frame of the step checkers. The rules of a role derive from each input what the node owes: messages, timers and
//! records. The node must emit those, and nothing else.

use std::ops::RangeInclusive;

use lamplight_check::audit::Audit;
use lamplight_check::step_checker::StepChecker;
use lamplight_check::{evidence, evidence_word, require};
use lamplight_protocol::{EffectBody, Input, NodeId};
use lamplight_sim::{Cluster, Happening, Intervention, Step};

use super::{settings, words};
use crate::protocol::{Balancing, Failure, Message, Options, Outcome, Reason, Settings, Timer};

/// An error is the predicate of a sentence whose subject is the node.
pub(super) type Verdict<T = ()> = Result<T, String>;

/// Fails unless the node's state has the value that the rules derive.
pub(super) fn agree<T: PartialEq + ToString>(what: impl FnOnce() -> String, has: T, derived: T) -> Verdict {
    agree_in_words(what, has, derived, |value| value.to_string())
}

/// The same for a value that `text` describes.
pub(super) fn agree_in_words<T: PartialEq>(
    what: impl FnOnce() -> String,
    has: T,
    derived: T,
    text: impl Fn(T) -> String,
) -> Verdict {
    require!(
        has == derived,
        "has {1} as {0}, but its inputs give {2}",
        "把“{0}”记为 {1}，但按其输入应为 {2}",
        what(),
        text(has),
        text(derived)
    );
    Ok(())
}

/// The rules of one role, with what they remember of one incarnation.
pub(super) trait Rules: Sized {
    fn applies_to(node: NodeId, options: &Options) -> bool;

    fn start(earlier: Option<Self>, turn: &mut Turn<'_>) -> Verdict<Self>;

    fn input(&mut self, input: &Input<Balancing>, turn: &mut Turn<'_>) -> Verdict;
}

/// One step of one node, and its effects that no rule has accounted for yet.
pub(super) struct Turn<'a> {
    pub node: NodeId,
    /// The node's clock, as the simulator keeps it.
    pub now_us: u64,
    pub options: &'a Options,
    /// What the disk and the operations say, not what the node believes.
    pub settings: Settings,
    pub cluster: &'a Cluster<Balancing>,
    /// The node after the step. Rules compare it with what they derive.
    pub state: &'a Balancing,
    pub step: &'a Step<'a, Balancing>,
    effects: Vec<&'a EffectBody<Balancing>>,
    /// The notes from which users' statistics are computed.
    reports: Vec<Reason>,
}

impl Turn<'_> {
    /// Accounts for the first effect that matches.
    pub(super) fn take<T>(&mut self, matches: impl Fn(&EffectBody<Balancing>) -> Option<T>) -> Option<T> {
        let (index, found) =
            self.effects.iter().enumerate().find_map(|(at, body)| Some((at, matches(body)?)))?;
        self.effects.remove(index);
        Some(found)
    }

    pub(super) fn emits(&mut self, owed: &EffectBody<Balancing>) -> bool {
        self.take(|body| (body == owed).then_some(())).is_some()
    }

    pub(super) fn must_emit(&mut self, owed: EffectBody<Balancing>, because: &str) -> Verdict {
        if self.emits(&owed) {
            Ok(())
        } else {
            Err(evidence!(
                "omits {}, which is due because {because}",
                "漏掉了{}，然而{because}",
                words::effect(&owed)
            ))
        }
    }

    pub(super) fn must_send(&mut self, to: NodeId, message: Message, because: &str) -> Verdict {
        if self.emits(&EffectBody::Send { to, message }) {
            return Ok(());
        }
        Err(evidence!(
            "does not send {} to {to}, although {because}",
            "没有向 {to} 发送{}，然而{because}",
            words::message(message)
        ))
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
                "没有设置{}，然而{because}",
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
            "仍让{}运行，然而{because}",
            words::timer(timer)
        ))
    }

    pub(super) fn must_report(&mut self, report: Reason) -> Verdict {
        let index = self.reports.iter().position(|made| *made == report);
        let index = index.ok_or_else(|| {
            let made = Vec::from_iter(self.reports.iter().copied().map(words::report)).join("; ");
            evidence!(
                "reports [{made}] instead of [{}]",
                "报告了 [{made}]，而不是 [{}]",
                words::report(report)
            )
        })?;
        self.reports.remove(index);
        Ok(())
    }

    /// The simulator applies a step's effects after the checkers have seen it, so this is the state before them.
    fn is_running(&self, timer: Timer) -> bool {
        self.cluster.host(self.node).is_some_and(|host| host.timer(timer).is_some())
    }

    fn must_be_done(&self) -> Verdict {
        let has_effect = |body: &&&EffectBody<_>| !matches!(body, EffectBody::CancelTimer { timer } if !self.is_running(*timer));
        match (self.effects.iter().find(has_effect), self.reports.first()) {
            (Some(EffectBody::Send { to, message }), _) => Err(evidence!(
                "sends {} to {to}, which no rule calls for",
                "向 {to} 发送了{}，但没有规则要求这样做",
                words::message(*message)
            )),
            (Some(body), _) => Err(evidence!(
                "emits {}, which no rule calls for",
                "产生了{}，但没有规则要求这样做",
                words::effect(body)
            )),
            (None, Some(report)) => Err(evidence!(
                "reports [{}], which did not happen",
                "报告了并未发生的 [{}]",
                words::report(*report)
            )),
            (None, None) => Ok(()),
        }
    }
}

/// Applies the rules of a role to each of its nodes. After a finding, a node is checked again from its next start.
pub(super) struct EachNode<R> {
    nodes: Vec<Option<(R, Settings)>>,
    has_paused: bool,
}

impl<R> Default for EachNode<R> {
    fn default() -> Self {
        EachNode { nodes: Vec::new(), has_paused: false }
    }
}

impl<R: Rules> StepChecker<Balancing> for EachNode<R> {
    fn checks_disks(&self) -> bool {
        true
    }

    fn audit(&self, audit: &mut Audit) {
        if self.has_paused {
            audit.paused("protocol rules", "a node was restarted before its first boot");
        }
    }

    fn step(&mut self, cluster: &Cluster<Balancing>, step: &Step<'_, Balancing>) -> Option<String> {
        let options = &cluster.setup().options;
        let node = step.party?.node().filter(|node| R::applies_to(*node, options))?;
        let (host, state) = (cluster.host(node)?, cluster.node(node)?);
        self.nodes.resize_with(cluster.nodes().len(), || None);
        let known = self.nodes.get_mut(node.index())?;
        let (input, settings) = match step.happening {
            // A restart before the first boot leaves timers that the booted process did not set.
            Happening::Boot if host.life > 1 => {
                self.has_paused = true;
                *known = None;
                return None;
            }
            Happening::Boot | Happening::Intervention { act: Intervention::Restart { .. }, .. } => {
                (None, settings::at_start(node, cluster))
            }
            Happening::Input { input, .. } => (Some(input.as_ref()?), known.as_ref()?.1),
            _ => return None,
        };
        let (mut effects, mut reports) = (Vec::new(), Vec::new());
        for effect in step.effects {
            use Reason as R;
            match (&effect.body, effect.why) {
                (
                    EffectBody::Note,
                    R::Succeeds { .. } | R::Fails { .. } | R::Abandons(_) | R::Discards { .. },
                ) => {
                    reports.push(effect.why);
                }
                (EffectBody::Note, _) => {}
                (body, why) => {
                    effects.push(body);
                    reports.extend(matches!(why, R::Reports { .. }).then_some(why));
                }
            }
        }
        let now_us = host.process_us(step.time_us);
        let turn = &mut Turn { node, now_us, options, settings, cluster, state, step, effects, reports };
        let verdict = follow(known, input, turn);
        if verdict.is_err() {
            *known = None;
        }
        verdict.err().map(|predicate| format!("{node} {predicate}"))
    }
}

fn follow<R: Rules>(
    known: &mut Option<(R, Settings)>,
    input: Option<&Input<Balancing>>,
    turn: &mut Turn<'_>,
) -> Verdict {
    let before = turn.settings;
    match (input, known.as_mut()) {
        (Some(&Input::Request { client, request, .. }), _)
            if !(1..=turn.options.balancers).contains(&turn.node.0) =>
        {
            let answer = Outcome::Failed(Failure::NotBalancer);
            turn.must_emit(
                EffectBody::Reply { client, request, answer },
                evidence_word!("it is not a balancer", "它不是均衡器"),
            )?;
        }
        (Some(input), Some((rules, _))) => {
            if let Input::Operation(operation) = input {
                settings::apply(*operation, turn);
            }
            rules.input(input, turn)?;
        }
        _ => {
            let rules = R::start(known.take().map(|(rules, _)| rules), turn)?;
            turn.settings.is_warm = false;
            *known = Some((rules, turn.settings));
        }
    }
    if let Some((_, settings)) = known {
        *settings = turn.settings;
    }
    settings::must_be_saved(before, turn)?;
    turn.must_be_done()
}
