//! Finds a move's verdict, and the first step at which it holds.

use std::cell::Cell;

use super::look_ahead::{Awaited, LookAhead, QUIET_US};
use crate::commentary::{Span, State};
use crate::conclusion::{Conclusion, Move};
use crate::detail::Detail;
use crate::lang::time;
use crate::moment::Moment;
use crate::names::{Names, RunNames, WithArticles, as_name, phrase, sentence};
use crate::recovered::RecoveryCache;
use crate::referee::Verdict;
use crate::refusal::named_refusal;
use crate::sim::{Cluster, Doer, Happening, Intervention, InterventionOf, Recording};
use crate::{Lang, Portray, narration, say, telling, word};

/// How much further the engine looks each time that a family is still undecided.
const STRIDE_STEPS: u32 = 500;

struct Judge<'a, P: Portray> {
    ahead: LookAhead<P>,
    before: Cluster<P>,
    actions: Vec<InterventionOf<P>>,
    recovered: RecoveryCache<P>,
    names: &'a RunNames,
}

/// `trial` ends with the move, whose first step is `from`.
pub(super) fn verdict<P: Portray>(trial: Recording<P>, from: u32, names: &RunNames) -> Verdict {
    let before = trial.at(from);
    let actions = Vec::from_iter(trial.interventions().range(from..).map(|(_, action)| action.clone()));
    let awaited = Awaited::of(&before, &trial, &actions);
    let ahead = LookAhead::new(trial, from, awaited);
    Judge { ahead, before, actions, recovered: RecoveryCache::default(), names }.verdict()
}

/// The verdict on a run that ends with its first violation.
pub(super) fn harm<P: Portray>(trial: Recording<P>, from: u32, names: &RunNames) -> Verdict {
    let before = trial.at(from);
    let ahead = LookAhead::new(trial, from, None);
    Judge { ahead, before, actions: Vec::new(), recovered: RecoveryCache::default(), names }.verdict()
}

impl<P: Portray> Judge<'_, P> {
    fn verdict(mut self) -> Verdict {
        if let Some(refusal) = self.refusal() {
            self.ahead.run(1);
            let label = word!(self.names.lang(), "refused", "被拒绝");
            let step = self.ahead.trial.steps().min(self.ahead.start + 1);
            return self.worded(step, Conclusion::new(State::Refused, label, refusal));
        }
        self.ahead.run(0);
        let is_open = |judge: &Self| {
            judge.conclusion(judge.ahead.trial.steps()).is_some_and(|it| it.state == State::Undecided)
        };
        while !self.ahead.is_over() && is_open(&self) {
            self.ahead.run(STRIDE_STEPS);
        }
        // What follows the scenario's next action is no longer the result of the reader's.
        let is_decided = |it: &Conclusion| it.state != State::Undecided;
        let decided = |end: u32| Some((end, self.conclusion(end).filter(is_decided)?));
        let timed = self.ahead.timed.iter().copied().filter(|end| *end > self.ahead.start);
        let end = self.ahead.trial.steps();
        let (step, conclusion) = match (timed.into_iter().find_map(decided), self.ahead.violation) {
            (None, Some(step)) => match self.conclusion(step).filter(|it| it.state == State::Harmed) {
                Some(own) if own.may_worsen => self.worse_harm().unwrap_or((step, own)),
                Some(own) => (step, own),
                None => (step, self.violation()),
            },
            (early, _) => match early.or_else(|| decided(end)) {
                Some((end, own)) => (
                    self.first_step(end, own.state, &|now| self.conclusion_of(now).as_ref() == Some(&own)),
                    own,
                ),
                None => self.generic(end),
            },
        };
        self.worded(step, conclusion)
    }

    /// The harm that a violation soon leads to, with its step.
    fn worse_harm(&mut self) -> Option<(u32, Conclusion)> {
        let end = self.ahead.run_beyond_violation(STRIDE_STEPS);
        let own = self.conclusion(end).filter(|it| it.state == State::Harmed && !it.may_worsen)?;
        let step = self.first_step(end, own.state, &|now| self.conclusion_of(now).as_ref() == Some(&own));
        Some((step, own))
    }

    /// The node's reason, if the move ends with an operation that it has refused.
    fn refusal(&self) -> Option<String> {
        self.actions.last()?;
        let step = Detail::of(&self.ahead.trial, self.ahead.start.checked_sub(1)?)?;
        named_refusal(&step, &WithArticles(&self.names.for_picture()))
    }

    /// What the family says at a cursor position. Its names still have their delimiters.
    fn conclusion(&self, step: u32) -> Option<Conclusion> {
        self.conclusion_of(&self.ahead.trial.at(step))
    }

    fn conclusion_of(&self, cluster: &Cluster<P>) -> Option<Conclusion> {
        let (step, found) = (cluster.steps(), Cell::new(None));
        let previews = Default::default();
        let now = Moment::new(cluster, Some(&self.ahead.trial), &self.recovered, &previews, self.names);
        phrase(&WithArticles(&self.names.for_picture()), &|names| {
            let awaited = self.ahead.awaited.as_ref();
            found.set(P::conclusion(
                &Move {
                    before: &self.before,
                    actions: &self.actions,
                    request: awaited.map(|awaited| awaited.at(step)),
                    earlier: awaited.map(|awaited| awaited.earlier_responses(step)).unwrap_or_default(),
                    follows_violation: self.ahead.was_violated,
                    names,
                },
                &now,
            ));
            String::new()
        });
        found.take()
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

    fn violation(&self) -> Conclusion {
        let names = self.names.for_picture();
        let first = self.ahead.trial.violations().next();
        let text =
            first.map(|(_, violation)| telling::named_violation::<P>(violation, &WithArticles(&names)));
        Conclusion::new(State::Harmed, word!(names.lang(), "violation", "违反性质"), text.unwrap_or_default())
    }

    /// What can be said of any protocol.
    fn generic(&self, end: u32) -> (u32, Conclusion) {
        let (lang, ahead, names) = (self.names.lang(), &self.ahead, self.names.for_picture());
        let request = ahead.awaited.as_ref().map(|awaited| awaited.at(end));
        let elapsed = ahead.trial.time_at(end) - ahead.trial.time_at(ahead.start);
        if let Some(response) = request.as_ref().and_then(|request| request.response) {
            let text = phrase(&names, &|names| narration::answer::<P>(response, names));
            let state = if P::is_success(response) { State::Done } else { State::Refused };
            let outcome = say!(lang, "You got your response: {text}", "你收到了响应：{text}");
            return (
                ahead.last_news(end, false),
                Conclusion::new(state, word!(lang, "answered", "已响应"), outcome),
            );
        }
        if !ahead.is_quiet() || self.conclusion(end).is_some() {
            let outcome =
                say!(lang, "The outcome is still open after {}", "{} 之后仍没有结果", time(elapsed, lang));
            return (end, Conclusion::new(State::Undecided, word!(lang, "undecided", "未有结果"), outcome));
        }
        let headline = |cluster: &Cluster<P>| {
            sentence(&names, &|names| narration::headline::<P>(&P::headline(cluster), names))
        };
        let (state, label, outcome) = match request {
            Some(request) if request.is_waiting => {
                let waited = time(if ahead.is_at_rest { QUIET_US } else { elapsed.min(QUIET_US) }, lang);
                let outcome = say!(lang, "You get no response within {waited}", "你在 {waited} 内收不到响应");
                (State::Stuck, word!(lang, "no response", "无响应"), outcome)
            }
            Some(_) => {
                let outcome =
                    say!(lang, "Your client gave up without a response", "你的客户端没有收到响应，已放弃");
                (State::Refused, word!(lang, "no response", "无响应"), outcome)
            }
            None if self.goes_on(end) => {
                let step = ahead.last_news(end, true);
                let outcome = say!(lang, "The run goes on", "运行仍在继续");
                let conclusion = Conclusion::new(State::Done, word!(lang, "goes on", "继续运行"), outcome);
                return (step, conclusion.note(headline(&ahead.trial.at(step))));
            }
            None => (
                State::Done,
                word!(lang, "settled", "已稳定"),
                say!(lang, "The cluster has settled", "集群已稳定"),
            ),
        };
        let last = headline(&ahead.trial.at(end));
        (
            self.first_step(end, state, &|now| headline(now) == last),
            Conclusion::new(state, label, outcome).note(last),
        )
    }

    fn goes_on(&self, step: u32) -> bool {
        let (head, now_us) = (self.ahead.trial.head(), self.ahead.trial.time_at(step));
        P::SHOWS_LOAD
            || head.workload().is_some()
            || head.chaos().is_some()
            || head.setup().script.iter().any(|action| action.at_us > now_us)
    }

    fn worded(&self, step: u32, conclusion: Conclusion) -> Verdict {
        let Conclusion { state, label, outcome, cause, mut note, explanation, parties, .. } = conclusion;
        let (names, lang) = (self.names, self.names.lang());
        // A family's reassurance assumes that its invariants hold.
        if let Some((_, violation)) = self.ahead.trial.violations().next().filter(|_| self.ahead.was_violated)
            && state != State::Harmed
        {
            let (invariant, _) = P::violation_text(violation, &names.for_picture());
            note = say!(
                lang,
                "An earlier violation of “{invariant}” remains.",
                "此前对“{invariant}”的违反依然存在。"
            );
        }
        let whole = |text: &str| sentence(names, &|_| text.to_owned());
        let request = self.ahead.awaited.as_ref().map(|awaited| awaited.at(step));
        Verdict {
            step,
            state,
            label: phrase(names, &|_| label.clone()),
            caption: caption(
                whole(&outcome),
                &|words| phrase(names, &|_| as_name(words) + &cause),
                whole(&note),
                lang,
            ),
            explanation: whole(&explanation),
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

/// `cause` puts some words before the cause.
fn caption(outcome: String, cause: &dyn Fn(&str) -> String, note: String, lang: Lang) -> Vec<Span> {
    let ended = |text: String| match text.ends_with(['.', '。']) {
        true => text,
        false => text + word!(lang, ".", "。"),
    };
    let mut spans = match cause("").is_empty() {
        true => vec![Span::strong(ended(outcome))],
        false => vec![
            Span::plain(outcome + word!(lang, ", ", "，")),
            Span::strong(ended(cause(word!(lang, "because ", "因为")))),
        ],
    };
    spans.extend((!note.is_empty()).then(|| Span::plain(word!(lang, " ", "").to_owned() + &ended(note))));
    spans
}
