//! Runs a copy of the run beyond a move, and notes when something new happens.

use crate::Portray;
use crate::protocol::ClientId;
use crate::reader;
use crate::sim::cluster::kind_code;
use crate::sim::{Address, Cluster, Intervention, InterventionOf, Recording};
use crate::situation::Request;
use crate::sorted::SortedSet;

/// The most steps after a move. One plan of playback must cover them, or the leg would take twice its time.
const STEPS_MAX: u32 = 5_000;
/// A run is quiet after this much virtual time without news. That is several timeouts of every protocol here.
pub(super) const QUIET_US: u64 = 3_000_000;
/// Under a workload, this many steps without news count as quiet too.
const BUSY_QUIET_STEPS: u32 = 1_000;
/// A kind of step that first occurs later than this is a periodic task, and no reaction to the move.
const REACTION_US: u64 = 1_000_000;
/// The most timed actions before which a verdict is tried.
const TIMED_MAX: usize = 8;
/// The most commands ahead of the awaited one whose responses a verdict tells.
const EARLIER_MAX: usize = 3;

/// The command whose fate a verdict tells.
pub(super) struct Awaited<P: Portray> {
    client: ClientId,
    command: P::Command,
    /// How many of the client's requests are done once this one is.
    number: u64,
    /// The cursor position at which it is done, and the response.
    done: Option<(u32, Option<P::Answer>)>,
    /// The reader's commands that are ahead of it in the client's queue, oldest first.
    earlier: Vec<Awaited<P>>,
}

impl<P: Portray> Awaited<P> {
    /// The last command of a move, or else the last one of a client that was waiting already.
    pub(super) fn of(
        before: &Cluster<P>,
        trial: &Recording<P>,
        actions: &[InterventionOf<P>],
    ) -> Option<Self> {
        let sender = actions.iter().rev().find_map(|action| match action {
            Intervention::Command { client, .. } => Some(*client),
            _ => None,
        });
        let client = sender.or_else(|| reader::waiting_client(trial, before))?;
        let client = trial.head().clients().get(client.index())?;
        let queue = client.outstanding.iter().map(|it| &it.command).chain(client.waiting.iter());
        let first = client.issued + u64::from(client.outstanding.is_none());
        let queue = Vec::from_iter((first..).zip(queue));
        let (last, ahead) = queue.split_last()?;
        let awaited = |&(number, command): &(u64, &P::Command)| Awaited {
            client: client.id,
            command: command.clone(),
            number,
            done: None,
            earlier: Vec::new(),
        };
        // A scenario or a workload can use the same client.
        let is_typed = |(_, sent): &&(u64, &P::Command)| {
            trial.interventions().iter().any(
                |(_, action)| matches!(action, Intervention::Command { command, .. } if command == *sent),
            )
        };
        let earlier = ahead.iter().skip(ahead.len().saturating_sub(EARLIER_MAX)).filter(is_typed);
        Some(Awaited { earlier: earlier.map(awaited).collect(), ..awaited(last) })
    }

    /// Returns whether the step that `head` has just taken ends it.
    fn observe(&mut self, head: &Cluster<P>, is_response: bool) -> bool {
        let is_done = head.clients().get(self.client.index()).is_some_and(|it| it.done >= self.number);
        let ends = is_done && self.done.is_none();
        if ends {
            self.done = Some((head.steps(), head.result(self.client).filter(|_| is_response).cloned()));
        }
        for earlier in &mut self.earlier {
            earlier.observe(head, is_response);
        }
        ends
    }

    /// The earlier commands that have a response at a cursor position.
    pub(super) fn earlier_responses(&self, cursor: u32) -> Vec<(&P::Command, &P::Answer)> {
        self.earlier.iter().filter_map(|it| Some((&it.command, it.at(cursor).response?))).collect()
    }

    /// The index of the step that brought its response, if that lies before a cursor position.
    pub(super) fn response_step(&self, cursor: u32) -> Option<u32> {
        self.at(cursor).response.and(self.done.as_ref()).map(|(step, _)| step - 1)
    }

    /// How it stands at a cursor position.
    pub(super) fn at(&self, cursor: u32) -> Request<'_, P> {
        let done = self.done.as_ref().filter(|(step, _)| *step <= cursor);
        Request {
            client: self.client,
            command: &self.command,
            is_waiting: done.is_none(),
            response: done.and_then(|(_, response)| response.as_ref()),
        }
    }
}

pub(super) struct LookAhead<P: Portray> {
    pub trial: Recording<P>,
    pub awaited: Option<Awaited<P>>,
    /// The cursor position after the move, and its time.
    pub start: u32,
    start_us: u64,
    /// The cursor positions after each first milestone of its kind at a party, and after the awaited response.
    news: Vec<u32>,
    /// The same after the first step of each kind.
    reactions: Vec<u32>,
    seen: SortedSet<(u8, Option<Address>)>,
    seen_kinds: SortedSet<u8>,
    /// The cursor positions before the scenario's own later actions.
    pub timed: Vec<u32>,
    /// The cursor position after the run's first violation, if the move has led to it.
    pub violation: Option<u32>,
    pub was_violated: bool,
    pub is_at_rest: bool,
}

impl<P: Portray> LookAhead<P> {
    /// `trial` ends with the move, whose first step is `from`.
    pub(super) fn new(trial: Recording<P>, from: u32, awaited: Option<Awaited<P>>) -> Self {
        let first = trial.violations().next().map(|(step, _)| *step);
        LookAhead {
            awaited,
            start: trial.steps(),
            start_us: trial.head().now_us(),
            news: Vec::new(),
            reactions: Vec::new(),
            seen: SortedSet::new(),
            seen_kinds: SortedSet::new(),
            timed: Vec::new(),
            violation: first.filter(|step| *step >= from).map(|_| trial.steps()),
            was_violated: first.is_some_and(|step| step < from),
            is_at_rest: false,
            trial,
        }
    }

    /// Whether it cannot look any further.
    pub(super) fn is_over(&self) -> bool {
        self.is_at_rest || self.violation.is_some() || self.trial.steps() - self.start >= STEPS_MAX
    }

    pub(super) fn is_quiet(&self) -> bool {
        let (head, news) = (self.trial.head(), self.last_news(u32::MAX, false));
        self.is_at_rest
            || head.now_us() >= self.trial.time_at(news) + QUIET_US
            || ((head.workload().is_some() || P::SHOWS_LOAD) && head.steps() >= news + BUSY_QUIET_STEPS)
    }

    /// Runs at least this many steps, and then until the run is quiet.
    pub(super) fn run(&mut self, steps: u32) {
        let least = self.trial.steps() + steps;
        while !self.is_over() && (self.trial.steps() < least || !self.is_quiet()) {
            self.step();
        }
    }

    /// Runs on after a violation, and returns the cursor position at which the run is quiet or the scenario acts again.
    pub(super) fn run_beyond_violation(&mut self, steps: u32) -> u32 {
        let (end, timed) = ((self.trial.steps() + steps).min(self.start + STEPS_MAX), self.timed.len());
        while self.trial.steps() < end && !self.is_quiet() && self.timed.len() == timed {
            self.step();
        }
        self.timed.get(timed).copied().unwrap_or(self.trial.steps())
    }

    fn step(&mut self) {
        let index = self.trial.steps();
        let Some(info) = self.trial.record().ok().and_then(|()| self.trial.info(index)) else {
            self.is_at_rest = true;
            return;
        };
        if info.flags.is_intervention() {
            self.timed.extend((self.timed.len() < TIMED_MAX).then_some(index));
        }
        if info.flags.is_violation() && !self.was_violated {
            self.violation = Some(index + 1);
        }
        if info.flags.is_worth_a_stop() && self.seen.insert((info.kind, info.party)) {
            self.news.push(index + 1);
        }
        if info.time_us <= self.start_us + REACTION_US && self.seen_kinds.insert(info.kind) {
            self.reactions.push(index + 1);
        }
        let (head, is_response) = (self.trial.head(), info.kind == kind_code::ANSWER);
        if self.awaited.as_mut().is_some_and(|awaited| awaited.observe(head, is_response)) {
            self.news.push(index + 1);
        }
    }

    /// The cursor position after the last news up to `end`. Without a response to end on, the reader should also see what
    /// the nodes try, so `has_attempts` counts the first step of each kind.
    pub(super) fn last_news(&self, end: u32, has_attempts: bool) -> u32 {
        let last = |steps: &[u32]| steps.iter().rev().copied().find(|step| *step <= end);
        let attempts = last(&self.reactions).filter(|_| has_attempts);
        last(&self.news).max(attempts).unwrap_or((self.start + 1).min(end).min(self.trial.steps()))
    }
}
