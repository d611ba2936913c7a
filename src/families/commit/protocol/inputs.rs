//! What a node of either protocol does with each input: here it fulfils the contract of [`Participant`].

use std::marker::PhantomData;

use lamplight_protocol::wal::{Recovered, Tail};
use lamplight_protocol::{
    Disposition, Effects, Input, NodeId, OptionError, Participant, RuleName, Setup, Surroundings,
};

use super::coordinator::Coordinator;
use super::log::{Log, Then};
use super::message::{MESSAGE_KINDS, Message, Record, TIMERS, Timer};
use super::monitor::CommitMonitor;
use super::node::{Context, Duty, Node, OutBecause, Variant};
use super::options::Rule;
use super::reason::Reason;
use super::recovery;
use super::site::Site;
use super::transaction::{Answer, COORDINATOR, Command, TransactionId};

impl<V: Variant> Node<V> {
    /// A disk on which a node has counted its starts, and nothing else.
    fn out(setup: Setup<'_, V::Options>, because: OutBecause) -> Node<V> {
        Node {
            id: setup.id,
            duty: Duty::Out(because),
            incarnation: 0,
            log: Log::default(),
            compacted_to: 0,
            coordinator: Coordinator::default(),
            site: Site::opening(setup.id, V::settings(setup.options).resources),
            variant: PhantomData,
        }
    }

    fn dispatch(&mut self, cx: &mut Context<'_, V>, input: Input<Self>) {
        match (self.duty, input) {
            (_, Input::Request { client, request, .. }) if self.id != COORDINATOR => {
                let why = Reason::NotCoordinator { coordinator: COORDINATOR };
                cx.effects.reply(client, request, Answer::Redirected { to: COORDINATOR }, why);
            }
            (Duty::TakesPart, Input::Request { client, request, command }) => {
                self.on_request(cx, client, request, &command);
            }
            (_, Input::Request { client, request, .. }) => {
                cx.effects.reply(client, request, Answer::NotReady, Reason::NotReady);
            }
            (_, Input::Operation(operation)) => V::operation(self, cx, operation),
            (Duty::Out(_), _) => {}
            (_, Input::Synced(sync)) => {
                let then = self.log.synced(sync);
                self.durable(cx, then);
                self.release_durable_heuristics(cx);
            }
            (Duty::Starting, _) => {}
            (Duty::TakesPart, Input::Message { from, message }) => self.message(cx, from, message),
            (Duty::TakesPart, Input::Timer(timer)) => self.timer(cx, timer),
        }
    }

    fn take_part(&mut self, cx: &mut Context<'_, V>) {
        self.duty = Duty::TakesPart;
        let in_doubt: Vec<TransactionId> = self.site.in_doubt().map(|(transaction, _)| transaction).collect();
        let count = u16::try_from(in_doubt.len()).unwrap_or(u16::MAX);
        cx.effects.note(Reason::TakesPart { incarnation: self.incarnation, in_doubt: count });
        for transaction in self.coordinator.open().collect::<Vec<_>>() {
            self.coordinator_resumes(cx, transaction);
        }
        for transaction in in_doubt {
            V::participant_finds_doubt(self, cx, transaction);
        }
        for transaction in self.site.heuristics.keys() {
            Self::inquire_after_heuristic(cx, *transaction);
        }
    }

    fn message(&mut self, cx: &mut Context<'_, V>, from: NodeId, message: Message) {
        if let Some(heuristic) = self.site.heuristics.get(&message.transaction()).copied() {
            return self.on_message_after_heuristic(cx, from, &message, heuristic);
        }
        match message {
            Message::Work { transaction, client, request, settled, unacknowledged, operations } => {
                // A late copy lacks what was decided since, and is no reason to forget that.
                if settled >= self.site.settled {
                    self.site.unacknowledged = unacknowledged;
                }
                self.site.settled = self.site.settled.max(settled).min(transaction);
                self.on_work(cx, from, transaction, (client, request), operations);
            }
            Message::Worked { transaction, incarnation, readings } => {
                self.on_worked(cx, from, transaction, incarnation, readings);
            }
            Message::Waiting { transaction, holders } => self.on_waiting(cx, from, transaction, holders),
            Message::GaveUp { transaction, incarnation, why } => {
                self.on_gave_up(cx, from, transaction, incarnation, why);
            }
            Message::CommittedEarlier { transaction, earlier, readings } => {
                self.on_committed_earlier(cx, from, transaction, earlier, readings);
            }
            Message::Prepare { transaction, incarnation, participants } => {
                self.on_prepare(cx, from, transaction, incarnation, participants);
            }
            Message::Vote { transaction, incarnation, vote } => {
                self.on_vote(cx, from, transaction, incarnation, vote);
            }
            Message::Decision { transaction, outcome, acknowledge } => {
                self.on_decision(cx, from, transaction, outcome, acknowledge);
            }
            Message::Acknowledge { transaction } => {
                self.close_damage_report(cx, from, transaction);
                self.on_acknowledge(cx, from, transaction);
            }
            Message::HeuristicDamage { transaction, guessed } => {
                self.on_damage_report(cx, from, transaction, guessed);
            }
            Message::CommitOnePhase { .. }
            | Message::Inquire { .. }
            | Message::InDoubt { .. }
            | Message::PreCommit { .. }
            | Message::PreCommitted { .. }
            | Message::Elect { .. }
            | Message::AskState { .. }
            | Message::State { .. } => V::message(self, cx, from, message),
        }
    }

    fn timer(&mut self, cx: &mut Context<'_, V>, timer: Timer) {
        match timer {
            Timer::Work(transaction) => self.work_took_too_long(cx, transaction),
            Timer::Answers(transaction) if self.coordinator.is_voting(transaction) => {
                self.votes_took_too_long(cx, transaction);
            }
            Timer::Retransmit(transaction) => self.retransmit(cx, transaction),
            Timer::Prepare(transaction) => self.nobody_asks_for_vote(cx, transaction),
            Timer::Decision(transaction) if self.site.heuristics.contains_key(&transaction) => {
                Self::inquire_after_heuristic(cx, transaction);
            }
            Timer::Answers(_) | Timer::Decision(_) | Timer::Election(_) | Timer::Backup(_) => {
                V::timer(self, cx, timer);
            }
        }
    }

    fn durable(&mut self, cx: &mut Context<'_, V>, then: Then) {
        match then {
            Then::TakePart => self.take_part(cx),
            Then::AskForVotes(transaction) => self.ask_for_votes(cx, transaction),
            Then::VoteYes(transaction) => self.vote_yes(cx, transaction),
            Then::VoteNo(transaction, incarnation, why) => self.send_no(cx, transaction, incarnation, why),
            Then::TellCommit(transaction) => self.tell_commit(cx, transaction),
            Then::TellAbort(transaction) => self.tell_abort(cx, transaction),
            Then::Acknowledge(transaction) => self.acknowledge(cx, transaction),
            Then::Tell(transaction, to) => self.tell_own_decision(cx, transaction, &[to]),
            Then::TellAborted(transaction, to) => {
                self.tell_own_decision(cx, transaction, &[to]);
                self.tell_given_up(cx, transaction);
            }
            Then::GiveUp(transaction) => self.tell_given_up(cx, transaction),
            Then::Answer(client, request) => self.answer_from_session(cx, client, request),
            Then::TellEveryone(transaction) => self.tell_everyone(cx, transaction),
            Then::Nothing => {}
        }
    }
}

impl<V: Variant> Participant for Node<V> {
    type Options = V::Options;
    type Message = Message;
    type Timer = Timer;
    type Record = Record;
    type Command = Command;
    type Answer = Answer;
    type Operation = V::Operation;
    type Reason = Reason;
    type Monitor = CommitMonitor;

    const NAME: &'static str = V::NAME;
    const MESSAGE_KINDS: &'static [&'static str] = MESSAGE_KINDS;
    const TIMERS: &'static [&'static str] = TIMERS;
    const RULES: &'static [RuleName] = V::RULES;

    fn option_errors(options: &Self::Options, nodes: u16) -> Vec<OptionError> {
        V::validate(options, nodes).err().unwrap_or_default()
    }

    fn break_rule(options: &mut Self::Options, index: u8) {
        V::break_rules(options).break_rule(index);
    }

    fn format(_setup: Setup<'_, Self::Options>) -> Vec<Self::Record> {
        vec![Record::Started { incarnation: 0 }]
    }

    fn start(
        setup: Setup<'_, Self::Options>,
        disk: Recovered<Self::Record>,
        surroundings: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) -> Self {
        if let Tail::Damaged { at } = disk.tail {
            let at_byte = at as u64;
            effects.note(Reason::DiskDamaged { at_byte });
            return Node::out(setup, OutBecause::DiskDamaged { at_byte });
        }
        if disk.records.is_empty() {
            effects.note(Reason::DiskLost);
            return Node::out(setup, OutBecause::DiskLost);
        }
        let settings = V::settings(setup.options);
        let mut breaks = |rule: Rule| {
            effects.reached(rule);
            settings.break_rules.breaks(rule)
        };
        let now_us = surroundings.now_us;
        let recovered = recovery::replay(setup.id, settings, &disk.records, now_us, &mut breaks);
        // A name that was used once must never be used again.
        let counted = if recovered.incarnation > 0 && breaks(Rule::ReuseIncarnation) { 0 } else { 1 };
        let Some(incarnation) = recovered.incarnation.checked_add(counted) else {
            effects.note(Reason::NoMoreStarts);
            return Node::out(setup, OutBecause::NoMoreStarts);
        };
        let mut node = Node {
            id: setup.id,
            duty: Duty::Starting,
            incarnation,
            compacted_to: 0,
            log: Log::recovered(disk.records),
            coordinator: recovered.coordinator,
            site: recovered.site,
            variant: PhantomData,
        };
        for transaction in recovered.losers {
            let record = Record::Abort { transaction, participants: [].into() };
            node.log.write(record, Reason::UndoesLoser { transaction }, effects);
        }
        let record = Record::Started { incarnation };
        let why = Reason::Starts { incarnation };
        let cx = &mut Context::new(setup, now_us, effects);
        if cx.breaks(Rule::TakePartBeforeStartIsDurable) {
            node.log.force(record, Then::Nothing, why, cx.effects);
            node.take_part(cx);
        } else {
            node.log.force(record, Then::TakePart, why, cx.effects);
        }
        node
    }

    fn handle(
        &mut self,
        setup: Setup<'_, Self::Options>,
        input: Input<Self>,
        surroundings: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) {
        let cx = &mut Context::new(setup, surroundings.now_us, effects);
        self.dispatch(cx, input);
        self.resume_granted(cx);
        // A checkpoint is a step's last effect.
        self.checkpoint_if_long(cx);
    }

    fn message_kind(message: &Self::Message) -> u8 {
        message.kind()
    }

    fn timer_index(timer: Self::Timer) -> u8 {
        timer.index()
    }

    fn disposition(answer: &Self::Answer) -> Disposition {
        match answer {
            Answer::Committed { .. } | Answer::Aborted { .. } | Answer::Refused { .. } => Disposition::Done,
            Answer::Redirected { to } => Disposition::Redirect(*to),
            Answer::NotReady => Disposition::Retry,
        }
    }
}
