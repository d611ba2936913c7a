//! Every move of a reader ends in a verdict whose facts are true.

use lamplight_commit::protocol::three_phase::ThreePhase;
use lamplight_commit::protocol::two_phase::TwoPhase;
use lamplight_commit::protocol::{
    AbortCause, Answer, COORDINATOR, Command, Duty, Message, Node, Outcome, Reason, Record, TransactionId,
    Vote,
};
use lamplight_commit::scene::Drawn;
use lamplight_commit::scene::situation::{
    Absent, ByHand, Ending, Loss, Named, Obstacle, Standing, Votes, Wait,
};
use lamplight_commit::{PROTOCOLS, PaxosCommit};
use lamplight_protocol::{ClientId, Effect, EffectBody, NodeId, RequestId};
use lamplight_scene::detail::Detail;
use lamplight_scene::situation::{Entry, Fault};
use lamplight_sim::random::Stream;
use lamplight_sim::{Address, Cluster, Happening, Intervention, Step, Watcher};
use lamplight_testkit::moves::Monkey;
use lamplight_testkit::verdicts::{Oracle, Seen};

const TOURS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tours");

fn command(stream: &mut Stream) -> String {
    let amount = stream.between(1, 60);
    match stream.between(0, 11) {
        0..=3 => format!("transfer {amount} from alice to bob"),
        4 | 5 => format!("transfer {amount} from bob to alice"),
        6 => format!("transfer {} from alice to bob", 200 + amount),
        7 => format!("transfer {amount} from bob to carol"),
        8 => "read alice@n2; read bob@n3".to_owned(),
        9 => format!("add alice@n2 {amount}"),
        10 => format!("write bob@n3 {amount}"),
        _ => format!("transfer -{amount} from alice to bob"),
    }
}

/// What the nodes and the clients have done up to a verdict. It does not use the monitor, as the finders do.
struct Trace<'a, V: Drawn> {
    seen: &'a Seen<Node<V>>,
    effects: Vec<(NodeId, Effect<Node<V>>)>,
    /// The responses since the move.
    responses: Vec<(ClientId, RequestId, Command, Answer)>,
}

impl<V: Drawn> Watcher<Node<V>> for Trace<'_, V> {
    fn wants_details(&self) -> bool {
        true
    }

    fn step(&mut self, _: &Cluster<Node<V>>, step: &Step<'_, Node<V>>) {
        match (step.party, step.happening) {
            (Some(Address::Node(node)), _) => {
                self.effects.extend(step.effects.iter().map(|it| (node, it.clone())))
            }
            (Some(Address::Client(id)), Happening::Answered { request, command, answer, .. })
                if step.index >= self.seen.before.steps() =>
            {
                self.responses.push((id, *request, command.clone(), answer.clone()));
            }
            _ => {}
        }
    }
}

fn is_in_doubt<V: Drawn>(node: Option<&Node<V>>, t: TransactionId) -> bool {
    node.and_then(Node::site).is_some_and(|site| site.in_doubt().any(|(other, _)| other == t))
}

impl<'a, V: Drawn> Trace<'a, V> {
    fn of(seen: &'a Seen<Node<V>>) -> Self {
        let mut trace = Trace { seen, effects: Vec::new(), responses: Vec::new() };
        seen.run.run_on(&mut seen.run.at(0), seen.now.steps(), &mut trace);
        trace
    }

    fn state(&self, node: NodeId) -> Node<V> {
        self.seen.now.node(node).cloned().or_else(|| self.seen.now.on_disk(node)).unwrap()
    }

    fn is_out(&self, node: NodeId) -> bool {
        matches!(self.state(node).duty(), Duty::Out(_))
    }

    fn banks(&self) -> impl Iterator<Item = NodeId> + use<V> {
        (1..self.seen.now.setup().nodes).map(NodeId)
    }

    fn has(&self, from: impl Into<Address>, fault: Fault) -> bool {
        match fault {
            Fault::LostDisk(node) => self.is_out(node),
            Fault::Down(node) => self.seen.now.node(node).is_none(),
            Fault::Paused(node) => self.seen.now.host(node).unwrap().paused,
            Fault::CutOff(node) => !self.seen.are_linked(from, node),
        }
    }

    fn is_absent(&self, Absent { faults, is_isolation }: &Absent) -> bool {
        let is_silent = |bank| !self.seen.runs(bank) || !self.seen.are_linked(COORDINATOR, bank);
        faults.iter().all(|it| self.has(COORDINATOR, *it)) && (!is_isolation || self.banks().all(is_silent))
    }

    fn sent(&self) -> impl Iterator<Item = (NodeId, NodeId, &Message)> {
        self.effects.iter().filter_map(|(from, effect)| match &effect.body {
            EffectBody::Send { to, message } => Some((*from, *to, message)),
            _ => None,
        })
    }

    fn votes(&self, t: TransactionId) -> impl Iterator<Item = (NodeId, Vote)> {
        self.sent().filter_map(move |(from, _, message)| match message {
            Message::Vote { transaction, vote, .. } if *transaction == t => Some((from, *vote)),
            _ => None,
        })
    }

    /// Each transaction with a bank that it has sent work to, and its request.
    fn work(&self) -> impl Iterator<Item = (TransactionId, NodeId, (ClientId, RequestId))> {
        self.sent().filter_map(|(_, to, message)| match message {
            Message::Work { transaction, client, request, .. } => {
                Some((*transaction, to, (*client, *request)))
            }
            _ => None,
        })
    }

    /// The nodes that have logged or announced a decision.
    fn deciders(&self, t: TransactionId, wanted: Outcome) -> Vec<NodeId> {
        let decides = |(node, effect): &&(NodeId, Effect<Node<V>>)| {
            let decision = match &effect.body {
                EffectBody::Append { record: Record::Commit { transaction, .. } }
                | EffectBody::Reply { answer: Answer::Committed { transaction, .. }, .. } => {
                    (*transaction, Outcome::Commit)
                }
                EffectBody::Append { record: Record::Abort { transaction, .. } }
                | EffectBody::Reply { answer: Answer::Aborted { transaction, .. }, .. } => {
                    (*transaction, Outcome::Abort)
                }
                EffectBody::Send { message: Message::Decision { transaction, outcome, .. }, .. } => {
                    (*transaction, *outcome)
                }
                _ => {
                    return *node != COORDINATOR
                        && wanted == Outcome::Abort
                        && effect.why.transaction() == Some(t)
                        && is_unvoted_abort(&effect.why);
                }
            };
            decision == (t, wanted)
        };
        self.effects.iter().filter(decides).map(|(node, _)| *node).collect()
    }

    /// A record of the other decision that a crash has erased counts for nothing, so only the nodes' states can contradict.
    fn has_ended(&self, t: TransactionId, outcome: Outcome) -> bool {
        let contradicts = |bank| {
            self.state(bank).site().unwrap().ended(t).and_then(|it| it.outcome()) == Some(outcome.opposite())
        };
        let is_harmed =
            self.seen.run.violations().next().is_some() || self.guesses().any(|(other, ..)| other == t);
        !self.deciders(t, outcome).is_empty() && (is_harmed || !self.banks().any(contradicts))
    }

    fn guesses(&self) -> impl Iterator<Item = (TransactionId, NodeId, Outcome)> {
        self.effects.iter().filter_map(|(node, effect)| match effect.why {
            Reason::DecidesHeuristically { transaction, guessed } => Some((transaction, *node, guessed)),
            _ => None,
        })
    }

    /// Whether a name fits a request by its number, and says "your" only of the first client that the scenario leaves free.
    fn is_name_of(&self, named: &Named, request: Option<RequestId>, t: Option<TransactionId>) -> bool {
        let setup = self.seen.now.setup();
        let is_taken = |id: &ClientId| {
            setup.script.iter().any(|line| match &line.act {
                Intervention::Command { client, .. } => client == id,
                act => matches!(act, Intervention::Workload { workload: Some(_) }),
            })
        };
        let own =
            (0..setup.clients).map(ClientId).find(|id| !is_taken(id) && self.seen.now.workload().is_none());
        let sent = Intervention::Command { client: named.client, command: named.command.clone() };
        let mut attempts = self.work().filter(|(other, _, origin)| {
            Some(*other) < t && Some(*origin) == request.map(|it| (named.client, it))
        });
        self.seen.run.interventions().values().any(|it| *it == sent)
            && named.is_own == (named.client == own.unwrap_or(ClientId(0)))
            && (!named.is_retried || attempts.any(|(other, ..)| self.has_ended(other, Outcome::Abort)))
    }

    /// The response to the last request that the client had at the move, which tells equal payments apart.
    fn response(&self, named: &Named) -> Option<&Answer> {
        let client = &self.seen.before.clients()[named.client.index()];
        let sent = self
            .seen
            .actions
            .iter()
            .filter(|it| matches!(it, Intervention::Command { client, .. } if *client == named.client));
        let count = client.outstanding.iter().count() + client.waiting.len() + sent.count();
        let is_final = |answer: &Answer| !matches!(answer, Answer::Redirected { .. } | Answer::NotReady);
        let (_, request, command, answer) = self
            .responses
            .iter()
            .filter(|it| it.0 == named.client && is_final(&it.3))
            .nth(count.checked_sub(1)?)?;
        let t = match answer {
            Answer::Committed { transaction, .. } | Answer::Aborted { transaction, .. } => Some(*transaction),
            _ => None,
        };
        (*command == named.command && self.is_name_of(named, Some(*request), t)).then_some(answer)
    }

    fn is_commit_of(&self, t: TransactionId, request: &Option<Named>) -> bool {
        self.has_ended(t, Outcome::Commit)
            && request.iter().all(|it| matches!(self.response(it), Some(Answer::Committed { transaction, .. }) if *transaction == t))
    }

    fn is_ending(&self, fact: &Ending) -> bool {
        match fact {
            Ending::Committed { t, request, votes } => {
                let agrees = |bank| {
                    self.votes(*t).any(|it| {
                        it == (bank, Vote::Yes)
                            || (it == (bank, Vote::ReadOnly) && *votes == Some(Votes::NoneNo))
                    })
                };
                self.is_commit_of(*t, request)
                    && (votes.is_none() || self.work().all(|(other, bank, _)| other != *t || agrees(bank)))
            }
            Ending::Aborted { t, request, why, absent, balance, .. } => {
                let is_answer = |named: &Named| {
                    let is_short = |balance: &i64| {
                        matches!(&named.command, Command::Transfer { from, amount, .. }
                            if balance < amount && self.state(from.site).site().unwrap().store().get(&from.key).value == *balance)
                    };
                    self.response(named) == why.map(|why| Answer::Aborted { transaction: *t, why }).as_ref()
                        && balance.iter().all(is_short)
                };
                let has_voted_no = match *why {
                    Some(AbortCause::VotedNo { site, why }) => {
                        self.votes(*t).any(|it| it == (site, Vote::No(why)))
                    }
                    _ => true,
                };
                self.has_ended(*t, Outcome::Abort)
                    && request.iter().all(is_answer)
                    && has_voted_no
                    && self.is_absent(absent)
            }
            Ending::Rejected { request, why } => {
                self.response(request) == Some(&Answer::Refused { why: *why })
            }
            Ending::Learned { t, bank, outcome } | Ending::AlsoLearned { t, bank, outcome } => {
                self.deciders(*t, *outcome).contains(bank) && !is_in_doubt(self.seen.now.node(*bank), *t)
            }
            Ending::Replaced(t) => {
                let is_retry = |(other, _, origin): (_, _, (ClientId, _))| {
                    other > *t && self.work().any(|it| (it.0, it.2) == (*t, origin))
                };
                self.has_ended(*t, Outcome::Abort) && self.work().any(is_retry)
            }
        }
    }

    fn is_obstacle(&self, fact: &Obstacle) -> bool {
        let seen = self.seen;
        let is_owed = |t, bank| !seen.runs(bank) && is_in_doubt(Some(&self.state(bank)), t);
        match fact {
            Obstacle::InDoubt { t, banks, faults, have_crashed, committed, .. } => {
                let is_free = |cluster: &Cluster<Node<V>>| {
                    banks.iter().any(|bank| !is_in_doubt(cluster.node(bank), *t))
                };
                let has_voted = |bank| {
                    self.effects.iter().any(|(node, it)| {
                        (*node, it.why) == (bank, Reason::ForcesPrepared { transaction: *t })
                    })
                };
                banks.iter().all(|bank| {
                    seen.runs(bank)
                        && has_voted(bank)
                        && (!have_crashed || self.state(bank).incarnation() > 1)
                }) && faults.iter().all(|fault| banks.iter().any(|bank| self.has(bank, *fault)))
                    && !is_free(&seen.now)
                    && (seen.has_timed_actions() || !seen.comes_true(is_free))
                    && (committed.is_none() || self.is_commit_of(*t, committed))
            }
            Obstacle::NoCoordinator(fault) => fault.node() == COORDINATOR && self.has(COORDINATOR, *fault),
            Obstacle::Unapplied { t, fault, committed } => {
                self.is_commit_of(*t, committed)
                    && is_owed(*t, fault.node())
                    && self.has(fault.node(), *fault)
            }
            Obstacle::LostCommit { t, bank } => {
                is_owed(*t, *bank) && self.deciders(*t, Outcome::Commit).contains(bank)
            }
            Obstacle::Unavailable(absent) => !absent.faults.is_empty() && self.is_absent(absent),
        }
    }

    fn is_wait(&self, Wait { request, fault, ahead, outcome }: &Wait) -> bool {
        let client = &self.seen.now.clients()[request.client.index()];
        let first = client.outstanding.as_ref().unwrap();
        let mut attempts = self.work().filter(|(_, _, origin)| *origin == (client.id, first.request));
        let asker = if fault.node() == COORDINATOR { Address::Client(client.id) } else { COORDINATOR.into() };
        self.seen.client == Some(client.id)
            && self.is_name_of(request, None, None)
            && *client.waiting.back().unwrap_or(&first.command) == request.command
            && ahead.is_some() != client.waiting.is_empty()
            && ahead.iter().flatten().all(|it| it.command == first.command && self.is_name_of(it, None, None))
            && outcome.is_none_or(|outcome| attempts.any(|(t, ..)| self.has_ended(t, outcome)))
            && self.has(asker, *fault)
    }

    fn is_loss(&self, fact: Loss) -> bool {
        match fact {
            Loss::Split { t, committer, aborter, .. } => {
                self.deciders(t, Outcome::Commit).contains(&committer)
                    && self.deciders(t, Outcome::Abort).contains(&aborter)
            }
            Loss::WrongGuess { t, bank, guessed } => {
                self.guesses().any(|it| it == (t, bank, guessed)) && self.has_ended(t, guessed.opposite())
            }
            Loss::LockReleased { t, bank } => {
                is_in_doubt(self.seen.now.node(bank), t)
                    && self.state(bank).site().unwrap().locks().held_by(t) == 0
            }
            Loss::Accounts(bank) | Loss::StaysOut(bank) => bank != COORDINATOR && self.is_out(bank),
            Loss::Permanent => self.banks().any(|bank| self.is_out(bank)),
        }
    }

    fn is_by_hand(&self, fact: &ByHand) -> bool {
        let has_noted = |node, test: fn(&Reason) -> bool| {
            self.effects.iter().any(|(own, it)| *own == node && test(&it.why))
        };
        let is_unknown = |t| {
            self.banks().all(|bank| {
                self.state(bank).site().unwrap().ended(t).is_none()
                    || self.guesses().any(|it| (it.0, it.1) == (t, bank))
            })
        };
        let has_forgotten = |node| {
            has_noted(node, |it| matches!(it, Reason::ForgetsHeuristic { .. } | Reason::ForgetsReport { .. }))
        };
        match *fact {
            ByHand::Guessed { t, bank, guessed } => {
                self.guesses().any(|it| it == (t, bank, guessed))
                    && self.state(bank).site().unwrap().locks().held_by(t) == 0
            }
            ByHand::Right { t, bank, guessed } => {
                self.guesses().any(|it| it == (t, bank, guessed)) && self.has_ended(t, guessed)
            }
            ByHand::Unchecked => self.guesses().any(|(t, ..)| is_unknown(t)),
            ByHand::Forgotten(node) => has_forgotten(node),
            ByHand::StillReported(bank) => {
                has_forgotten(COORDINATOR) && has_noted(bank, |it| matches!(it, Reason::FindsDamage { .. }))
            }
        }
    }

    /// No bank has lost its disk, and no two have applied different outcomes. After a violation, the engine drops this claim.
    fn loses_nothing(&self) -> bool {
        let sites = Vec::from_iter(self.banks().map(|bank| self.state(bank).site().unwrap().clone()));
        let is_applied =
            |t, outcome| sites.iter().any(|site| site.ended(t).and_then(|it| it.outcome()) == Some(outcome));
        !self.banks().any(|bank| self.is_out(bank))
            && self.work().all(|(t, ..)| !(is_applied(t, Outcome::Commit) && is_applied(t, Outcome::Abort)))
            && self.guesses().all(|(t, _, guessed)| !is_applied(t, guessed.opposite()))
    }

    fn is_standing(&self, fact: &Standing) -> bool {
        let (seen, is_up) = (self.seen, |node| self.seen.runs(node) && !self.is_out(node));
        let is_any_in_doubt = |runs| {
            self.banks()
                .any(|it| seen.runs(it) == runs && self.state(it).site().unwrap().in_doubt().next().is_some())
        };
        match fact {
            Standing::Available { are_all_intact } => {
                let is_ready = |bank| (is_up(bank) && seen.are_linked(COORDINATOR, bank)) || (!are_all_intact && self.is_out(bank));
                is_up(COORDINATOR) && self.banks().all(is_ready)
            }
            Standing::Recovered(node) => is_up(*node) && seen.before.node(*node).is_none(),
            Standing::NothingLost | Standing::NothingMoved { made_way: false } => self.loses_nothing(),
            Standing::NothingMoved { made_way: true } => {
                self.loses_nothing() && self.effects.iter().any(|(_, it)| matches!(it.why, Reason::BreaksDeadlock { .. }))
            }
            Standing::LocksStay => self.loses_nothing() && is_any_in_doubt(true),
            Standing::LogKeeps => self.loses_nothing() && is_any_in_doubt(false),
            Standing::Balances { readings: told, has_written } => self.responses.iter().any(|(client, _, _, answer)| {
                matches!(answer, Answer::Committed { transaction, readings } if Some(*client) == seen.client
                    && told.iter().all(|it| readings.contains(it))
                    && *has_written == readings.iter().any(|it| it.written_by == Some(*transaction)))
            }),
        }
    }
}

fn is_unvoted_abort(reason: &Reason) -> bool {
    matches!(
        reason,
        Reason::AbortsUnvoted { .. }
            | Reason::AbortsUnvotedWhenAsked { .. }
            | Reason::AbortsOfFormerCoordinator { .. }
            | Reason::UndoesLoser { .. }
    )
}

fn is_true<V: Drawn>(seen: &Seen<Node<V>>, entry: &Entry<Node<V>>) -> bool {
    let (trace, fact) = (Trace::of(seen), entry.any());
    fact.downcast_ref().is_some_and(|it| trace.is_ending(it))
        || fact.downcast_ref().is_some_and(|it| trace.is_obstacle(it))
        || fact.downcast_ref().is_some_and(|it| trace.is_wait(it))
        || fact.downcast_ref().is_some_and(|it| trace.is_loss(*it))
        || fact.downcast_ref().is_some_and(|it| trace.is_by_hand(it))
        || fact.downcast_ref().is_some_and(|it| trace.is_standing(it))
}

/// The step must be about the fact's transaction, and the state before it must bear out what its reason says.
fn is_cause<V: Drawn>(
    seen: &Seen<Node<V>>,
    entry: &Entry<Node<V>>,
    step: &Detail<Node<V>>,
    reason: &Reason,
) -> bool {
    let (trace, fact, node) = (Trace::of(seen), entry.any(), step.party.unwrap().node().unwrap());
    let Some(t) = reason.transaction() else {
        return match reason {
            Reason::RefusesCommand { why } => {
                matches!(fact.downcast_ref(), Some(Ending::Rejected { why: own, .. }) if own == why)
            }
            _ => {
                matches!(reason, Reason::TakesPart { .. })
                    && fact.downcast_ref() == Some(&Standing::Recovered(node))
            }
        };
    };
    let has_pre_commit =
        || trace.effects.iter().any(|(_, it)| it.why == Reason::AcknowledgesPreCommit { transaction: t });
    let is_uncertain = || {
        matches!(reason, Reason::AllUncertain { .. })
            && !trace
                .effects
                .iter()
                .any(|(own, it)| (*own, it.why) == (node, Reason::AcknowledgesPreCommit { transaction: t }))
    };
    let book = step
        .before
        .iter()
        .flat_map(Node::coordinator)
        .flat_map(|it| it.transactions())
        .find(|(other, _)| *other == t);
    match (fact.downcast_ref::<Ending>(), *reason) {
        (Some(ending), _) if ending.transaction() != Some(t) => false,
        (Some(Ending::Learned { bank, outcome, .. }), Reason::LearnsDecision { from, .. }) => {
            *bank == node
                && is_in_doubt(step.before.as_ref(), t)
                && trace.deciders(t, *outcome).contains(&from)
        }
        (Some(Ending::Committed { .. }), Reason::DecidesAlone { outcome, .. }) => {
            outcome == Outcome::Commit && trace.work().all(|(other, bank, _)| other != t || bank == node)
        }
        (
            Some(Ending::Committed { .. }),
            Reason::SomeCommittable { .. } | Reason::CommitsAfterPreCommit { .. },
        ) if node != COORDINATOR => has_pre_commit(),
        (Some(Ending::Committed { votes, .. }), _) => {
            votes.is_some() && book.is_some() && trace.deciders(t, Outcome::Commit).contains(&node)
        }
        (
            Some(Ending::Aborted { why, absent, .. }),
            Reason::DecidesAbort { cause, .. } | Reason::GivesWorkUp { cause, .. },
        ) => {
            let is_silent = |fault: &Fault| match (cause, book) {
                (AbortCause::VoteTimeout { missing }, Some((_, book))) => {
                    !book.votes.contains_key(&fault.node()) || is_fewer(missing, absent)
                }
                (AbortCause::WorkTimeout { missing }, Some((_, book))) => {
                    !book.worked.contains_key(&fault.node()) || is_fewer(missing, absent)
                }
                _ => false,
            };
            why.is_none_or(|why| why == cause || why == AbortCause::CoordinatorCrashed)
                && absent.faults.iter().all(is_silent)
        }
        (Some(Ending::Aborted { .. }), Reason::VotesNo { .. } | Reason::DecidesAlone { .. }) => {
            trace.votes(t).any(|(bank, vote)| bank == node && matches!(vote, Vote::No(_)))
        }
        (Some(Ending::Aborted { .. }), Reason::TotalFailure { .. }) => trace
            .work()
            .all(|(other, bank, _)| other != t || trace.is_out(bank) || trace.state(bank).incarnation() > 1),
        (Some(Ending::Aborted { .. }), Reason::Presumes { .. }) => book.is_none(),
        (Some(Ending::Aborted { .. }), _) => {
            is_uncertain() || (is_unvoted_abort(reason) && trace.votes(t).all(|it| it != (node, Vote::Yes)))
        }
        (Some(_), _) => false,
        (None, Reason::DecidesHeuristically { guessed, .. }) => {
            fact.downcast_ref() == Some(&ByHand::Guessed { t, bank: node, guessed })
        }
        (None, Reason::ForgetsHeuristic { .. } | Reason::ForgetsReport { .. }) => {
            fact.downcast_ref() == Some(&ByHand::Forgotten(node))
        }
        (None, _) => {
            is_uncertain() && matches!(fact.downcast_ref(), Some(Loss::Split { t: own, .. }) if *own == t)
        }
    }
}

/// A verdict names no bank if fewer replies were missing than banks are absent.
fn is_fewer(missing: u16, absent: &Absent) -> bool {
    usize::from(missing)
        < std::collections::BTreeSet::from_iter(absent.faults.iter().map(|it| it.node())).len()
}

fn make_moves<V: Drawn>(moves: usize) {
    let oracle = Some(Oracle { is_true: is_true::<V>, is_cause: is_cause::<V> });
    let tally = Monkey { protocols: PROTOCOLS, tours: TOURS, command, oracle }.run(moves);
    tally.assert_specific();
    assert!(tally.repairs > moves / 10, "{tally:?}");
}

#[test]
fn every_move_in_two_phase_commit_gets_a_true_verdict_within_six_seconds() {
    make_moves::<TwoPhase>(450);
}

#[test]
fn every_move_in_three_phase_commit_gets_a_true_verdict_within_six_seconds() {
    make_moves::<ThreePhase>(200);
}

#[test]
fn every_move_in_paxos_commit_gets_a_true_generic_verdict_within_six_seconds() {
    Monkey::<PaxosCommit> { protocols: PROTOCOLS, tours: TOURS, command, oracle: None }.run(40);
}
