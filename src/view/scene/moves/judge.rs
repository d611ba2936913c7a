//! Finds what came of a move, and the first step at which that holds.

use super::evidence;
use super::generic::Generic;
use super::judgment::{Evidence, Judgment, Worded};
use super::look_ahead::{Awaited, LookAhead, QUIET_US};
use super::message::Moved;
use crate::commentary::State;
use crate::detail::Detail;
use crate::moment::Moment;
use crate::names::{RunNames, WithArticles};
use crate::recovered::RecoveryCache;
use crate::referee::Verdict;
use crate::refusal::named_refusal;
use crate::sim::{Cluster, Doer, Happening, Intervention, InterventionOf, Recording};
use crate::situation::{Entry, Facts, Fault, Kind, Move};
use crate::{Portray, telling};

/// How much further the engine looks each time that a family leaves the outcome open.
const STRIDE_STEPS: u32 = 500;

/// A copy of a run that goes on beyond a move.
pub struct Judge<'a, P: Portray> {
    ahead: LookAhead<P>,
    before: Cluster<P>,
    /// The facts that held then.
    earlier: Facts<P>,
    actions: Vec<InterventionOf<P>>,
    /// The disks before the move, and after it.
    recovered: [RecoveryCache<P>; 2],
    names: &'a RunNames,
}

/// `trial` ends with the move, whose first step is `from`.
pub(super) fn verdict<P: Portray>(trial: Recording<P>, from: u32, names: &RunNames) -> Verdict {
    Judge::of_move(trial, from, names).verdict()
}

/// The verdict on a run that ends with its first violation.
pub(super) fn harm<P: Portray>(trial: Recording<P>, from: u32, names: &RunNames) -> Verdict {
    Judge::new(trial.at(from), LookAhead::new(trial, from, None), Vec::new(), names).verdict()
}

/// Whether a run that ends with some repairs, from the step `from` on, gets going again.
pub(super) fn recovers<P: Portray>(trial: Recording<P>, from: u32, names: &RunNames) -> bool {
    let mut judge = Judge::of_move(trial, from, names);
    let (step, judgment) = judge.outcome();
    let waits = judge.ahead.awaited.as_ref().is_some_and(|awaited| awaited.at(step).is_waiting);
    matches!(judgment.lead.state(), State::Done | State::Refused) && !judgment.is_blocked() && !waits
}

impl<'a, P: Portray> Judge<'a, P> {
    /// `trial` ends with the move, whose first step is `from`.
    pub fn of_move(trial: Recording<P>, from: u32, names: &'a RunNames) -> Self {
        let before = trial.at(from);
        let actions = Vec::from_iter(trial.interventions().range(from..).map(|(_, action)| action.clone()));
        let awaited = Awaited::of(&before, &trial, &actions);
        Judge::new(before, LookAhead::new(trial, from, awaited), actions, names)
    }

    fn new(
        before: Cluster<P>,
        ahead: LookAhead<P>,
        actions: Vec<InterventionOf<P>>,
        names: &'a RunNames,
    ) -> Self {
        let (recovered, previews) = <([RecoveryCache<P>; 2], _)>::default();
        let moment = &Moment::new(&before, Some(&ahead.trial), &recovered[0], &previews, names);
        let sends_command = actions.iter().any(|it| matches!(it, Intervention::Command { .. }));
        let request = ahead.awaited.as_ref().filter(|_| !sends_command).map(|it| it.at(before.steps()));
        // Some obstacles depend on the request, so a family finds them only as the consequences of a move.
        let mut earlier = Facts::none();
        P::consequences(&Move { before: moment, actions: &[], request }, moment, &mut earlier);
        earlier.entries.retain(|it| it.kind == Kind::Blocked);
        P::situation(moment, &mut earlier);
        Judge { ahead, before, earlier, actions, recovered, names }
    }

    /// The first cursor position at which the outcome is known, and the facts there with their evidence.
    pub fn judgment(&mut self) -> (u32, Judgment<P>) {
        let (step, mut judgment) = self.outcome();
        let (trial, subject) = (&self.ahead.trial, judgment.subject());
        let response = self.ahead.awaited.as_ref().and_then(|awaited| awaited.response_step(step));
        let evidence = match subject.blames.is_empty() {
            true => evidence::recorded(trial, &*subject.fact, response, self.before.steps(), step),
            false => self.confirmed(subject, step),
        };
        if evidence == Some(Evidence::LostDisks) && subject.kind == Kind::Blocked {
            judgment.others.insert(0, Entry::new(Kind::Noted, Generic::Irreparable));
        }
        if self.changes_nothing(&judgment) {
            judgment.others.insert(0, Entry::new(Kind::Noted, Generic::Unchanged));
        }
        (step, Judgment { evidence, ..judgment })
    }

    /// Whether a fault or a repair leaves the very loss or obstacle that it met, and has no consequence to tell.
    fn changes_nothing(&self, judgment: &Judgment<P>) -> bool {
        let subject = judgment.subject();
        let is_news =
            |it: &Entry<P>| it.is_new && !matches!(it.kind, Kind::Standing | Kind::Aftermath | Kind::Intact);
        !self.actions.is_empty()
            && !self.actions.iter().any(|it| matches!(it, Intervention::Command { .. }))
            && !self.damages_disk()
            && matches!(subject.state(), State::Stuck | State::Harmed)
            && self.earlier.entries.iter().any(|it| subject.fact.equals(it.any()))
            && !judgment.others.iter().any(is_news)
    }

    fn damages_disk(&self) -> bool {
        self.actions
            .iter()
            .any(|it| matches!(it, Intervention::LoseDisk { .. } | Intervention::CorruptTail { .. }))
    }

    /// Repairs the faults that a fact blames on a fork, and looks whether the fact is still there.
    fn confirmed(&self, subject: &Entry<P>, step: u32) -> Option<Evidence<P>> {
        let repairs = Fault::repairs::<P>(&subject.blames);
        if repairs.is_empty() {
            return Some(Evidence::LostDisks);
        }
        let mut trial = self.ahead.trial.fork(step);
        repairs.into_iter().try_for_each(|repair| trial.intervene(repair)).ok()?;
        let (_, repaired) = Judge::of_move(trial, step, self.names).outcome();
        let mut left = repaired.facts().filter(|it| it.fact.is_like(subject.any())).peekable();
        match left.peek() {
            None => Some(Evidence::Repaired),
            Some(_) => left
                .all(|it| Fault::repairs::<P>(&it.blames).is_empty() && !it.blames.is_empty())
                .then_some(Evidence::LostDisks),
        }
    }

    fn outcome(&mut self) -> (u32, Judgment<P>) {
        let last =
            self.actions.last().and_then(|_| Detail::of(&self.ahead.trial, self.ahead.start.checked_sub(1)?));
        if let Some(step) = last.filter(|step| named_refusal(step, self.names).is_some()) {
            self.ahead.run(1);
            let refused = Entry::new(Kind::Outcome(State::Refused), Generic::Refused(Box::new(step)));
            return (self.ahead.trial.steps().min(self.ahead.start + 1), Judgment::only(refused));
        }
        self.ahead.run(0);
        while !self.ahead.is_over() && self.facts(self.ahead.trial.head()).is_open {
            self.ahead.run(STRIDE_STEPS);
        }
        // What follows the scenario's next action is no longer the result of the reader's.
        let decided = |end: u32| Some((end, self.decided(&self.ahead.trial.at(end))?));
        let mut timed = self.ahead.timed.iter().copied().filter(|end| *end > self.ahead.start);
        let (end, own) = match (timed.find_map(decided), self.ahead.violation) {
            // Without a step after a move that is itself the violation, the reader's next move would join it.
            (None, Some(step)) if step == self.ahead.start && !self.actions.is_empty() => {
                self.ahead.run_beyond_violation(1);
                return self.harm(self.ahead.trial.steps());
            }
            (None, Some(step)) => return self.harm(step),
            (Some((end, own)), _) => (end, Some(own)),
            (None, None) => (self.ahead.trial.steps(), self.decided(self.ahead.trial.head())),
        };
        let moved = Moved::of(&self.ahead.trial, &self.before, &self.actions, end, &self.names.for_picture());
        let least = moved.as_ref().and_then(Moved::step).unwrap_or(0);
        let (step, own) = match own {
            Some(own) => {
                let holds =
                    |now: &Cluster<P>| now.steps() >= least && self.decided(now).as_ref() == Some(&own);
                (self.first_step(end, own.lead.state(), &holds), own)
            }
            None => self.generic(end),
        };
        let step = step.max(least);
        let earlier = self.ahead.awaited.iter().flat_map(|awaited| awaited.earlier_responses(step));
        let earlier = Vec::from_iter(earlier.map(|(command, response)| (command.clone(), response.clone())));
        // The client's card keeps only the last response, so those before it rank with the request.
        let earlier =
            (!earlier.is_empty()).then(|| Entry::new(Kind::Noted, Generic::AnsweredBefore(earlier)));
        let mut facts = Vec::from_iter(own.facts().cloned());
        facts.extend(moved.map(|moved| Entry::new(Kind::Message, moved)));
        // A family's reassurance assumes that its invariants hold.
        if self.ahead.was_violated && !facts.iter().any(|it| it.state() == State::Harmed) {
            facts.extend(self.violation().map(|it| Entry { is_new: false, ..it }));
        }
        let mut judgment = Judgment::of(facts).unwrap_or(own);
        judgment.others.splice(0..0, earlier);
        (step, judgment)
    }

    /// What a family finds in a cluster.
    fn facts(&self, cluster: &Cluster<P>) -> Facts<P> {
        let (trial, previews) = (Some(&self.ahead.trial), Default::default());
        let before = &Moment::new(&self.before, trial, &self.recovered[0], &previews, self.names);
        let now = Moment::new(cluster, trial, &self.recovered[1], &previews, self.names);
        let request = self.ahead.awaited.as_ref().map(|awaited| awaited.at(cluster.steps()));
        let mut facts = Facts::none();
        let made = Move { before, actions: &self.actions, request };
        P::consequences(&made, &now, &mut facts);
        // A consequence can restate an obstacle in terms of the move or its request.
        let mut holding = Facts::at(&now).entries;
        holding.retain(|it| {
            it.kind != Kind::Blocked || !facts.entries.iter().any(|own| it.fact.repeats(own.any()))
        });
        let is_new = |entry: &Entry<P>| !self.earlier.entries.iter().any(|it| entry.fact.repeats(it.any()));
        for obstacle in facts.entries.iter_mut().filter(|it| it.kind == Kind::Blocked) {
            obstacle.is_new = made.sends_command() || is_new(obstacle);
        }
        facts.entries.extend(holding.into_iter().map(|entry| Entry { is_new: is_new(&entry), ..entry }));
        facts.is_open &= !facts.entries.iter().any(Entry::is_new_harm);
        if made.has_ended_request() && !made.ends_with_request() {
            facts.tell_standing();
        }
        facts
    }

    fn decided(&self, cluster: &Cluster<P>) -> Option<Judgment<P>> {
        let facts = self.facts(cluster);
        Judgment::of(facts.entries).filter(|_| !facts.is_open)
    }

    /// What the family makes of a violation, or of the loss that soon follows it.
    fn harm(&mut self, step: u32) -> (u32, Judgment<P>) {
        let harm_in = |judge: &Self, cluster: &Cluster<P>| {
            let harms = judge.facts(cluster).entries.into_iter().filter(Entry::is_new_harm);
            harms.min_by_key(Entry::rank)
        };
        let first = harm_in(self, &self.ahead.trial.at(step));
        if first.as_ref().is_some_and(|it| it.kind == Kind::Endangered) {
            let end = self.ahead.run_beyond_violation(STRIDE_STEPS);
            if let Some(loss) = harm_in(self, &self.ahead.trial.at(end)).filter(|it| it.kind == Kind::Lost) {
                let step =
                    self.first_step(end, State::Harmed, &|now| harm_in(self, now).as_ref() == Some(&loss));
                return (step, Judgment::only(loss));
            }
        }
        first
            .or_else(|| self.violation())
            .map_or_else(|| self.generic(step), |harm| (step, Judgment::only(harm)))
    }

    fn violation(&self) -> Option<Entry<P>> {
        let (_, violation) = self.ahead.trial.violations().next()?;
        Some(Entry::new(Kind::Lost, Generic::Violated(violation.clone())))
    }

    /// A cursor position after the last news, and as early as possible, at which something holds that holds at `end`.
    fn first_step(&self, end: u32, state: State, holds: &dyn Fn(&Cluster<P>) -> bool) -> u32 {
        let is_answered = self.ahead.awaited.as_ref().is_some_and(|awaited| !awaited.at(end).is_waiting);
        let mut low = self.ahead.last_news(end, !is_answered || state == State::Stuck);
        // Each try runs on from the last one that failed, because a large cluster is slow to replay from a keyframe.
        let mut earlier = self.ahead.trial.at(low);
        let mut holds = |step: u32| {
            let mut cluster = earlier.clone();
            self.ahead.trial.move_to(&mut cluster, step);
            let is_true = holds(&cluster);
            if !is_true {
                earlier = cluster;
            }
            is_true
        };
        let (mut high, mut stride) = (low, 8);
        while high < end && !holds(high) {
            (low, high, stride) = (high + 1, (high + stride).min(end), 2 * stride);
        }
        while low < high {
            let middle = low.midpoint(high);
            if holds(middle) { high = middle } else { low = middle + 1 }
        }
        high
    }

    /// What can be said of any protocol.
    fn generic(&self, end: u32) -> (u32, Judgment<P>) {
        let ahead = &self.ahead;
        let only = |state, fact| Judgment::only(Entry::new(Kind::Outcome(state), fact));
        let request = ahead.awaited.as_ref().map(|awaited| awaited.at(end));
        let elapsed_us = ahead.trial.time_at(end) - ahead.trial.time_at(ahead.start);
        if let Some(response) = request.as_ref().and_then(|request| request.response) {
            let state = if P::is_success(response) { State::Done } else { State::Refused };
            return (ahead.last_news(end, false), only(state, Generic::Answered(response.clone())));
        }
        if !ahead.is_quiet() || self.facts(&ahead.trial.at(end)).is_open {
            return (end, only(State::Undecided, Generic::Open { elapsed_us }));
        }
        let waited_us = if ahead.is_at_rest { QUIET_US } else { elapsed_us.min(QUIET_US) };
        let mut judgment = match &request {
            Some(request) if request.is_waiting => only(State::Stuck, Generic::Unanswered { waited_us }),
            Some(_) => only(State::Refused, Generic::GaveUp),
            None if self.goes_on(end) => only(State::Done, Generic::GoesOn),
            None => only(State::Done, Generic::Settled),
        };
        let last = P::headline(&ahead.trial.at(end));
        let step = match request.is_none() && self.goes_on(end) {
            true => ahead.last_news(end, true),
            false => self.first_step(end, judgment.lead.state(), &|now| P::headline(now) == last),
        };
        judgment.others.push(Entry::new(Kind::Noted, Generic::Stands(P::headline(&ahead.trial.at(step)))));
        (step, judgment)
    }

    fn goes_on(&self, step: u32) -> bool {
        let (head, now_us) = (self.ahead.trial.head(), self.ahead.trial.time_at(step));
        P::SHOWS_LOAD
            || head.workload().is_some()
            || head.chaos().is_some()
            || head.setup().script.iter().any(|action| action.at_us > now_us)
    }

    fn verdict(mut self) -> Verdict {
        let (step, judgment) = self.judgment();
        let Worded { label, outcome, caption, explanation, parties } =
            judgment.worded(self.damages_disk(), self.names);
        let request = self.ahead.awaited.as_ref().map(|awaited| awaited.at(step));
        Verdict {
            step,
            state: judgment.lead.state(),
            is_blocked: judgment.is_blocked(),
            label,
            outcome,
            caption,
            explanation,
            decisive: match judgment.evidence {
                Some(Evidence::Reason { step, .. }) => Some(step + 1),
                _ => judgment.lead.any().downcast_ref().and_then(Moved::<P>::step),
            },
            parties,
            waiting: request.filter(|request| request.is_waiting).map(|request| request.client),
            goes_on: self.goes_on(step),
            scripted: self.scripted_before(step).unwrap_or_default(),
        }
    }

    /// A move drops a script's later actions, but not the timed ones, which are part of the setup.
    fn scripted_before(&self, step: u32) -> Option<String> {
        self.ahead.timed.iter().filter(|index| **index < step).find_map(|index| {
            let Happening::Intervention { act, by: Doer::Script } =
                Detail::of(&self.ahead.trial, *index)?.happening
            else {
                return None;
            };
            let is_fault_or_repair = matches!(
                act,
                Intervention::Crash { .. }
                    | Intervention::Restart { .. }
                    | Intervention::Pause { .. }
                    | Intervention::Resume { .. }
                    | Intervention::Partition { .. }
                    | Intervention::Heal
            );
            is_fault_or_repair
                .then(|| telling::named_act::<P>(&act, &WithArticles(&self.names.for_picture())))
        })
    }
}
