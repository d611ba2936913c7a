//! Groups messages into waves, and ranks what is worth telling.
//!
//! A wave is all messages of one kind that one step, one wave, or overlapping timers of one name have caused.

use super::Goal;
use super::log::{Event, EventKind, Log};
use super::traffic::Obstacle;
use crate::portray::STATE_CHANGE_WEIGHT;
use crate::sorted::SortedMap;

/// How many waves that lead to a milestone are told with it.
const MILESTONE_CHAIN_MAX: usize = 3;
/// Earlier waves on the way to the goal give way to milestones.
const GOAL_CHAIN_MAX: usize = 4;
/// Under load, this many waves show the way of a request, however long the run is.
const FIRST_REQUEST_WAVES: usize = 4;
/// A reader's client that keeps being turned away is followed for this many messages.
const READER_MESSAGES_MAX: usize = 3;
/// Timers that fire further apart start separate waves.
const TIMER_SPREAD_US: u64 = 25_000;

/// Why something is told. If time is short, the lowest ranks are left out first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub(super) enum Rank {
    #[default]
    Untold,
    /// The first of its kind since the last intervention.
    New,
    LeadsToMilestone,
    /// A further loss, a repeated milestone, or a fault of the setup.
    Minor,
    Milestone,
    /// A milestone that happens once, or the first effect of a fault or a broken rule.
    Unique,
    LeadsToGoal,
    Fault,
    Goal,
}

#[derive(Clone, Copy, Default)]
pub(super) struct Wave {
    pub parent: Option<usize>,
    pub size: usize,
    pub rank: Rank,
    from_us: u64,
    /// The last event at which one of its messages ends.
    last: usize,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Origin {
    BeforeLog,
    Wave(usize),
    Timer(u8),
    Event(usize),
}

pub(super) struct Waves {
    pub all: Vec<Wave>,
    of_flight: Vec<usize>,
    /// The ranks that events have regardless of their waves.
    ranks: Vec<Rank>,
}

impl Waves {
    /// With a goal, the log's last event is the one to arrive at. Kinds count as new from the event `opening`.
    pub(super) fn of(log: &Log, goal: Option<Goal>, opening: usize) -> Waves {
        let mut waves =
            Waves { all: Vec::new(), of_flight: Vec::new(), ranks: vec![Rank::Untold; log.events.len()] };
        waves.group(log);
        waves.rank_milestones(log, opening);
        waves.rank_events(log, opening);
        if goal.is_some_and(Goal::is_next_passage) && !log.shows_load {
            waves.rank_pending(log);
        }
        if goal.is_none() && !log.shows_load {
            waves.rank_requests(log);
        }
        // A plan starts at the reader's intervention. Their command may wait for a busy client, so it is told by itself.
        if goal.is_none() && log.events.first().is_some_and(|event| event.kind == EventKind::Command) {
            waves.raise_event(0, Rank::Fault);
        }
        if let Some(goal) = log.events.len().checked_sub(1).filter(|_| goal.is_some()) {
            waves.rank_chain(log, goal, Rank::LeadsToGoal);
            waves.raise_event(goal, Rank::Goal);
        }
        waves
    }

    pub(super) fn of_flight(&self, flight: usize) -> Option<usize> {
        self.of_flight.get(flight).copied()
    }

    /// The wave of the message that ends in an event, or whose handling the event completes.
    pub(super) fn of_event(&self, log: &Log, event: usize) -> Option<usize> {
        self.of_flight(log.events.get(log.root(event))?.flight?)
    }

    pub(super) fn rank(&self, event: usize) -> Rank {
        self.ranks.get(event).copied().unwrap_or_default()
    }

    fn group(&mut self, log: &Log) {
        let mut open: SortedMap<(Origin, u8), usize> = SortedMap::new();
        for flight in &log.flights {
            let root = flight.sent.map(|sent| log.root(sent));
            let parent = root.and_then(|root| self.of_event(log, root));
            let origin = match (parent, root.and_then(|root| log.events.get(root))) {
                (Some(parent), _) => Origin::Wave(parent),
                (_, Some(Event { kind: EventKind::Timer(timer), .. })) if !log.shows_load => {
                    Origin::Timer(*timer)
                }
                _ => root.map_or(Origin::BeforeLog, Origin::Event),
            };
            let sent_us = log.virtual_us_after(flight.sent.map_or(0, |sent| sent + 1));
            let is_open = |wave: &usize| {
                !matches!(origin, Origin::Timer(_))
                    || self.all.get(*wave).is_some_and(|wave| {
                        flight.is_sent_before(wave.last) && sent_us < wave.from_us + TIMER_SPREAD_US
                    })
            };
            let at = open.get(&(origin, flight.kind)).copied().filter(is_open).unwrap_or(self.all.len());
            if at == self.all.len() {
                self.all.push(Wave { parent, from_us: sent_us, ..Wave::default() });
                open.insert((origin, flight.kind), at);
            }
            if let Some(wave) = self.all.get_mut(at) {
                wave.size += 1;
                wave.last = wave.last.max(flight.end.or(flight.sent.map(|sent| sent + 1)).unwrap_or(0));
            }
            self.of_flight.push(at);
        }
    }

    /// The reader has just seen these messages named, so another wave must not take the credit for what they change.
    fn rank_pending(&mut self, log: &Log) {
        let pending =
            log.flights.iter().filter(|it| it.sent.is_none() && !it.is_routine && it.obstacle.is_none());
        for end in pending.filter_map(|flight| flight.end) {
            self.raise_wave(log, end, Rank::Milestone);
        }
    }

    /// The reader waits for their command, so its first attempts are told, and so is every wave that leads to its response.
    fn rank_requests(&mut self, log: &Log) {
        let command = log.events.first().filter(|event| event.kind == EventKind::Command);
        let Some(reader) = command.and_then(|event| event.party) else { return };
        let mut told = 0;
        for (at, event) in log.events.iter().enumerate() {
            if event.party == Some(reader) && event.is_served {
                return self.rank_chain(log, at, Rank::LeadsToGoal);
            }
            if told < READER_MESSAGES_MAX
                && log.flight_of(event).is_some_and(|flight| flight.from == reader || flight.to == reader)
            {
                told += 1;
                self.raise_wave(log, at, Rank::Milestone);
            }
        }
    }

    /// Tells every wave from an event on. Among served requests, routine waves are still left out.
    pub(super) fn rank_rounds(&mut self, log: &Log, from: usize) {
        let events = || log.events.iter().enumerate().skip(from);
        let serves = events().any(|(_, event)| event.is_served);
        let has_messages = events().any(|(_, event)| event.flight.is_some());
        for (at, event) in events() {
            if !has_messages {
                self.raise_event(at, Rank::New);
            } else if log.flight_of(event).is_some_and(|flight| !(serves && flight.is_routine)) {
                self.raise_wave(log, at, Rank::New);
            }
        }
    }

    /// A milestone that happens once matters more than one that keeps happening.
    fn rank_milestones(&mut self, log: &Log, opening: usize) {
        let events =
            || log.events.iter().enumerate().skip(opening).filter(|(_, it)| it.kind != EventKind::Boot);
        let kind = |at: usize, event: &Event| {
            let trigger = log.events.get(log.root(at)).and_then(|root| log.flight_of(root));
            (event.party, event.reason_kind, trigger.map(|flight| flight.kind))
        };
        let mut counts = SortedMap::new();
        for (at, event) in events().filter(|(_, it)| it.is_stop) {
            *counts.entry(kind(at, event)).or_insert(0_u32) += 1;
        }
        let mut seen = Vec::new();
        let mut has_told_bug = false;
        for (at, event) in events() {
            if event.is_intervention() {
                seen.clear();
                has_told_bug = false;
            } else if event.breaks_rule && event.weight > 0 && !std::mem::replace(&mut has_told_bug, true) {
                self.raise_event(at, Rank::Unique);
                self.raise_wave(log, at, Rank::LeadsToMilestone);
            } else if event.is_stop {
                let kind = kind(at, event);
                let is_unique = event.reason_kind.is_some() && counts.get(&kind) == Some(&1);
                // What a group has stored decides later requests, although no chain of causes leads from it to them.
                let changes_group = event.weight >= STATE_CHANGE_WEIGHT
                    && log.flight_of(event).is_some_and(|it| it.is_internal);
                let rank = match seen.contains(&kind) {
                    true => Rank::Minor,
                    false if is_unique && changes_group => Rank::LeadsToGoal,
                    false if is_unique => Rank::Unique,
                    false => Rank::Milestone,
                };
                seen.extend((rank != Rank::Minor).then_some(kind));
                self.raise_event(at, rank);
            }
        }
    }

    fn rank_events(&mut self, log: &Log, opening: usize) {
        let mut seen: Vec<(EventKind, Option<u8>, bool)> = Vec::new();
        // The clients with a command that someone has chosen, and the rank of their next attempt.
        let mut commanded = SortedMap::new();
        let mut has_told_loss = false;
        let mut has_told_command = false;
        for (at, event) in log.events.iter().enumerate() {
            let is_intervention = event.is_intervention();
            if event.is_fault() {
                // A fault at the very start is part of the setup.
                self.raise_event(at, if event.virtual_us > 0 { Rank::Fault } else { Rank::Minor });
            }
            if let (EventKind::Command, Some(client)) = (event.kind, event.party) {
                commanded.insert(client, Rank::Unique);
            }
            // Under load, playback follows the first request and then streams.
            if is_intervention && !log.shows_load {
                seen.clear();
                has_told_loss = false;
            }
            if at < opening || is_intervention || event.kind == EventKind::Boot {
                continue;
            }
            if event.is_stop {
                self.raise_wave(log, at, Rank::LeadsToMilestone);
                if !log.shows_load {
                    self.rank_chain(log, at, Rank::LeadsToMilestone);
                }
            }
            let Some(flight) = log.flight_of(event) else { continue };
            let is_lost = event.kind != EventKind::Arrival;
            // Its retries are told too, until it has a response.
            if !is_lost && !flight.is_routine && commanded.remove(&flight.to).is_some() && !log.shows_load {
                self.raise_wave(log, at, Rank::Milestone);
            }
            let parent = self.of_event(log, at).and_then(|wave| self.all.get(self.all.get(wave)?.parent?));
            let is_orphan = flight.is_response && parent.is_some_and(|parent| parent.rank == Rank::Untold);
            // A told message is followed along a chain, such as a write pipeline.
            let received = flight.sent.and_then(|sent| log.flight_of(log.events.get(log.root(sent))?));
            let is_forwarded = received.is_some_and(|it| it.kind == flight.kind && it.from != flight.to)
                && parent.is_some_and(|parent| parent.size == 1 && parent.rank != Rank::Untold);
            if (flight.is_routine && (!is_lost || flight.is_response)) || (is_orphan && !is_lost) {
                continue;
            }
            if is_forwarded {
                self.raise_wave(log, at, Rank::New);
            }
            if let Some(rank) = commanded.get_mut(&flight.from).filter(|_| !log.shows_load && !is_lost) {
                let rank = std::mem::replace(rank, Rank::Milestone);
                // The first one says what the story is about.
                let is_first = !std::mem::replace(&mut has_told_command, true);
                self.raise_wave(log, at, if is_first { Rank::LeadsToGoal } else { rank });
            }
            // One loss shows that a crashed node hears nothing.
            let kind = (flight.obstacle != Some(Obstacle::CrashedReceiver)).then_some(flight.kind);
            let is_slow = !is_lost && log.is_slow(flight);
            if seen.contains(&(event.kind, kind, is_slow)) || (log.shows_load && log.from_us > 0) {
                continue;
            }
            seen.push((event.kind, kind, is_slow));
            let is_first_request = log.shows_load && seen.len() <= FIRST_REQUEST_WAVES;
            self.raise_wave(log, at, if is_first_request { Rank::LeadsToGoal } else { Rank::New });
            if is_lost || is_slow {
                // The first real message that a fault stops or delays shows what the fault does.
                let is_effect = !has_told_loss && !flight.is_routine && kind.is_some();
                has_told_loss |= is_effect;
                self.raise_event(at, if is_effect { Rank::Unique } else { Rank::Minor });
            }
        }
    }

    /// Follows an event's causes back to a request or a repeated kind. Only a goal's chain passes timers and heartbeats.
    fn rank_chain(&mut self, log: &Log, last: usize, rank: Rank) {
        let mut kinds = Vec::new();
        let mut next = Some(last);
        while let Some((at, event)) = next.and_then(|at| Some((at, log.events.get(at)?))) {
            let flight = log.outer_flight(event).and_then(|flight| log.flights.get(flight));
            let is_remote = matches!(event.kind, EventKind::Timer(_))
                || flight.is_some_and(|flight| flight.is_routine)
                || kinds.len() >= MILESTONE_CHAIN_MAX;
            if event.kind == EventKind::Ask || (is_remote && rank != Rank::LeadsToGoal) {
                return;
            }
            if let Some(flight) = flight {
                if kinds.contains(&flight.kind) {
                    return;
                }
                kinds.push(flight.kind);
                self.raise_wave(log, at, if kinds.len() > GOAL_CHAIN_MAX { Rank::Minor } else { rank });
            }
            next = event.cause;
        }
    }

    fn raise_event(&mut self, event: usize, rank: Rank) {
        if let Some(known) = self.ranks.get_mut(event) {
            *known = rank.max(*known);
        }
    }

    fn raise_wave(&mut self, log: &Log, event: usize, rank: Rank) {
        if let Some(wave) = self.of_event(log, event).and_then(|wave| self.all.get_mut(wave)) {
            wave.rank = rank.max(wave.rank);
        }
    }
}
