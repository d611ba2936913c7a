//! Checks the facts of a verdict, its recorded reason and the faults that it blames, without the code that found them.

use std::collections::BTreeSet;

use lamplight_protocol::{ClientId, NodeId, NodeSet};
use lamplight_scene::detail::Detail;
use lamplight_scene::key_value::Unanswered;
use lamplight_scene::moves::{Evidence, Fate, Generic, Judge, Judgment, Moved};
use lamplight_scene::names::run_names;
use lamplight_scene::scenario::json;
use lamplight_scene::situation::{Entry, Fault, Kind, State};
use lamplight_scene::{Lang, Portray, Workbench};
use lamplight_sim::cluster::body_code;
use lamplight_sim::step::Event;
use lamplight_sim::{Address, Cluster, Happening, Intervention, InterventionOf, Recording};

/// How far a check looks beyond a verdict.
const LATER_STEPS: u32 = 1_500;
/// A resumed node may first handle thousands of resent messages.
const BACKLOG_STEPS: u32 = 20_000;

type CauseCheck<P, Reason> = fn(&Seen<P>, &Entry<P>, &Detail<P>, &Reason) -> bool;

/// What a family's test knows about its facts.
pub struct Oracle<P: Portray> {
    /// Whether a fact is true. It must refuse a type that it does not know.
    pub is_true: fn(&Seen<P>, &Entry<P>) -> bool,
    /// Whether a step, in which the node recorded this reason, made the fact true.
    pub is_cause: CauseCheck<P, P::Reason>,
}

/// A run before a move, and at its verdict.
pub struct Seen<P: Portray> {
    /// The move.
    pub actions: Vec<InterventionOf<P>>,
    /// The cluster just before the move.
    pub before: Cluster<P>,
    /// The cluster at the verdict.
    pub now: Cluster<P>,
    /// The run up to the verdict.
    pub run: Recording<P>,
    /// The client of the move's command, or else the reader's latest one that was waiting before it.
    pub client: Option<ClientId>,
}

fn is_busy<P: Portray>(cluster: &Cluster<P>, client: ClientId) -> bool {
    let client = &cluster.clients()[client.index()];
    client.outstanding.is_some() || !client.waiting.is_empty()
}

fn ran_on<P: Portray>(run: Recording<P>, holds: impl Fn(&Cluster<P>) -> bool) -> bool {
    ran_for(LATER_STEPS, run, holds)
}

fn ran_for<P: Portray>(steps: u32, mut run: Recording<P>, holds: impl Fn(&Cluster<P>) -> bool) -> bool {
    (0..steps).map_while(|_| run.record().ok().map(|()| holds(run.head()))).any(|holds| holds)
}

impl<P: Portray> Seen<P> {
    /// The last move of a run, which the reader has made at the cursor position `from` or later.
    pub fn of(bench: &dyn Workbench, from: u32) -> (Self, Judgment<P>) {
        let steps = bench.referee().unwrap().moves_from(from).pop().unwrap();
        let mut run = json::read::<P>(&bench.json()).unwrap().record().ok().unwrap().fork(steps.end);
        let names = run_names::<P>(run.head().setup(), Lang::En);
        let (step, judgment) = Judge::of_move(run.fork(steps.end), steps.start, &names).judgment();
        run.record_until(u64::MAX, step - steps.end).unwrap();
        let before = run.at(steps.start);
        let mut commands = run.interventions().iter().rev().filter_map(|(step, action)| match action {
            Intervention::Command { client, .. } => Some((*step, *client)),
            _ => None,
        });
        let waits = |client| before.workload().is_none() && is_busy(&before, client);
        let client =
            commands.find(|(step, client)| steps.contains(step) || waits(*client)).map(|(_, client)| client);
        let actions = run.interventions().range(steps).map(|(_, action)| action.clone()).collect();
        (Seen { actions, before, now: run.at(step), run, client }, judgment)
    }

    /// Whether something comes true if the run goes on.
    pub fn comes_true(&self, holds: impl Fn(&Cluster<P>) -> bool) -> bool {
        ran_on(self.run.fork(self.now.steps()), holds)
    }

    /// Whether the scenario itself acts after the move, so that the verdict promises nothing about the future.
    pub fn has_timed_actions(&self) -> bool {
        self.now.chaos().is_some()
            || self.now.setup().script.iter().any(|line| line.at_us >= self.before.now_us())
    }

    /// Whether the reader's client has no response yet.
    pub fn is_waiting(&self) -> bool {
        self.client.is_some_and(|client| is_busy(&self.now, client))
    }

    /// The steps from the move to the verdict that happened to one machine.
    pub fn steps_of(&self, party: impl Into<Address>) -> Vec<Detail<P>> {
        let party = Some(party.into());
        let own = self.run.infos(self.before.steps()).filter(|info| info.party == party);
        Detail::of_all(&self.run, &Vec::from_iter(own.map(|info| info.index)))
    }

    /// The responses that the reader's client has received since the move, each with its command.
    pub fn responses(&self) -> Vec<(P::Command, P::Answer)> {
        let steps = self.client.into_iter().flat_map(|client| self.steps_of(client));
        let response = |step: Detail<P>| match step.happening {
            Happening::Answered { command, answer, .. } => Some((command, answer)),
            _ => None,
        };
        steps.filter_map(response).collect()
    }

    /// Whether a node is up and not paused.
    pub fn runs(&self, node: NodeId) -> bool {
        self.now.node(node).is_some() && !self.now.host(node).unwrap().paused
    }

    /// Whether messages pass in both directions.
    pub fn are_linked(&self, one: impl Into<Address>, other: impl Into<Address>) -> bool {
        let (one, other) = (one.into(), other.into());
        one == other || self.now.network().is_open(one, other) && self.now.network().is_open(other, one)
    }

    /// The nodes that pass a test.
    pub fn those(&self, test: impl Fn(NodeId) -> bool) -> NodeSet {
        (0..self.now.setup().nodes).map(NodeId).filter(|node| test(*node)).collect()
    }

    /// Each node's process at the verdict, or else what its disk holds.
    pub fn states(&self) -> Vec<(NodeId, P)> {
        let state = |node| Some((node, self.now.node(node).cloned().or_else(|| self.now.on_disk(node))?));
        self.those(|_| true).iter().filter_map(state).collect()
    }

    /// Says what is wrong with a verdict.
    pub fn check(&self, judgment: &Judgment<P>, oracle: Option<&Oracle<P>>) -> Result<(), String> {
        let require = |holds: bool, fault: &dyn Fn() -> String| if holds { Ok(()) } else { Err(fault()) };
        for entry in judgment.facts() {
            let is_true = self.is_generic_truth(entry).or_else(|| Some((oracle?.is_true)(self, entry)));
            require(is_true == Some(true), &|| format!("{entry:?} is untrue"))?;
            require(entry.blames.iter().all(|fault| self.has(*fault)), &|| {
                format!("{entry:?} blames what is in order")
            })?;
        }
        let is_violated = self.run.violations().next().is_some_and(|(step, _)| *step >= self.before.steps());
        require(!is_violated || judgment.lead.state() == State::Harmed, &|| {
            "the violation is not told".to_owned()
        })?;
        let is_final = !self.has_timed_actions();
        let is_served = |cluster: &Cluster<P>| self.client.is_some_and(|client| !is_busy(cluster, client));
        let stays = judgment.lead.state() == State::Stuck && self.is_waiting() && is_final;
        let limit_us = match judgment.lead.any().downcast_ref::<Generic<P>>() {
            Some(Generic::Unanswered { waited_us }) => self.before.now_us() + waited_us,
            _ => u64::MAX,
        };
        let is_served_in_time = |cluster: &Cluster<P>| is_served(cluster) && cluster.now_us() <= limit_us;
        require(!(stays && self.comes_true(is_served_in_time)), &|| {
            "the response comes after all".to_owned()
        })?;
        let subject = judgment.subject();
        let is_confirmed = match &judgment.evidence {
            None => subject.blames.is_empty() || !is_final,
            Some(Evidence::Reason { step, node, reason }) => {
                Detail::of(&self.run, *step).is_some_and(|step| {
                    step.party == Some((*node).into())
                        && step.effects.iter().any(|effect| effect.why == *reason)
                        && oracle.is_some_and(|oracle| (oracle.is_cause)(self, subject, &step, reason))
                })
            }
            Some(evidence) => {
                let mut fork = self.run.fork(self.now.steps());
                Fault::repairs::<P>(&subject.blames).into_iter().for_each(|it| fork.intervene(it).unwrap());
                let blamed = |entry: &Entry<P>| BTreeSet::from_iter(entry.blames.clone());
                // Another obstacle may be waiting behind this one.
                let is_alone = judgment
                    .facts()
                    .filter(|it| it.kind == Kind::Blocked)
                    .all(|it| blamed(it).is_subset(&blamed(subject)));
                let has_lost_disk = subject.blames.iter().any(|it| matches!(it, Fault::LostDisk(_)));
                match evidence {
                    Evidence::Repaired => {
                        !(stays && is_alone)
                            || ran_for(BACKLOG_STEPS, fork.fork(fork.steps()), is_served)
                            || self.meets_faultless_obstacle(fork, oracle)
                    }
                    _ => has_lost_disk && !(stays && ran_on(fork, is_served)),
                }
            }
        };
        require(is_confirmed, &|| format!("{:?} is no evidence for {subject:?}", judgment.evidence))
    }

    /// Whether a repaired fork gets as far as a true obstacle that no fault causes, such as a livelock.
    fn meets_faultless_obstacle(&self, mut run: Recording<P>, oracle: Option<&Oracle<P>>) -> bool {
        let (from, end, names) = (self.now.steps(), run.steps(), run_names::<P>(self.now.setup(), Lang::En));
        let (step, judgment) = Judge::of_move(run.fork(end), from, &names).judgment();
        run.record_until(u64::MAX, step - end).unwrap();
        let actions = run.interventions().range(from..end).map(|(_, action)| action.clone()).collect();
        let seen = Seen { actions, before: self.now.clone(), now: run.at(step), run, client: self.client };
        let subject = judgment.subject();
        subject.kind == Kind::Blocked && subject.blames.is_empty() && seen.check(&judgment, oracle).is_ok()
    }

    fn has(&self, fault: Fault) -> bool {
        match fault {
            Fault::Down(node) => self.now.node(node).is_none(),
            Fault::Paused(node) => self.now.host(node).unwrap().paused,
            Fault::CutOff(node) => {
                !self.those(|other| !self.are_linked(node, other)).is_empty()
                    || self.now.clients().iter().any(|client| !self.are_linked(node, client.id))
            }
            Fault::LostDisk(node) => {
                let script = self.now.setup().script.iter().map(|line| &line.act);
                let harms = [Intervention::LoseDisk { node }, Intervention::CorruptTail { node }];
                self.now.chaos().is_some()
                    || script.chain(self.run.interventions().values()).any(|it| harms.contains(it))
            }
        }
    }

    /// `None` for a family's own fact.
    fn is_generic_truth(&self, entry: &Entry<P>) -> Option<bool> {
        if let Some(moved) = entry.any().downcast_ref() {
            return Some(self.is_fate(moved));
        } else if entry.any().is::<Unanswered>() {
            return Some(self.is_waiting());
        }
        Some(match entry.any().downcast_ref::<Generic<P>>()? {
            Generic::Refused(step) => {
                step.before == step.after
                    || step.effects.iter().any(|effect| P::refuses_operation(&effect.why))
            }
            Generic::Violated(violation) => self.run.violations().next().is_some_and(|(step, first)| {
                first == violation && entry.is_new == (*step >= self.before.steps())
            }),
            Generic::Answered(response) => self.responses().iter().any(|(_, it)| it == response),
            Generic::AnsweredBefore(earlier) => earlier.iter().all(|it| self.responses().contains(it)),
            Generic::Unanswered { .. } => self.is_waiting(),
            Generic::GaveUp | Generic::Settled => !self.is_waiting(),
            Generic::Open { .. } => entry.state() == State::Undecided,
            Generic::GoesOn => self.comes_true(|_| true),
            Generic::Stands(headline) => *headline == P::headline(&self.now),
            // `check` tries its evidence.
            Generic::Irreparable => true,
            Generic::Unchanged => self.client.is_none_or(|client| {
                self.before.clients()[client.index()].done == self.now.clients()[client.index()].done
            }),
        })
    }

    fn is_fate(&self, moved: &Moved<P>) -> bool {
        let event = self.actions[0].event().and_then(|event| self.before.queue().get(event));
        let Some(Event::Message(message)) = event.map(|entry| &entry.event) else { return false };
        let alike = self.run.infos(self.before.steps()).filter(|info| {
            let sender = info.cause.and_then(|cause| self.run.info(cause)?.party);
            (sender, info.party, info.kind)
                == (Some(message.from), Some(message.to), body_code(&message.body))
        });
        let (own, later): (Vec<_>, Vec<_>) = alike.partition(|info| info.cause < Some(self.before.steps()));
        let own = Vec::from_iter(
            own.iter().filter(|info| info.cause == Some(message.cause)).map(|info| info.index),
        );
        // One step can send several messages of a kind to one receiver.
        let is_sibling = |event: &&Event<P>| {
            matches!(event, Event::Message(it)
                if (it.cause, it.to, body_code(&it.body)) == (message.cause, message.to, body_code(&message.body)))
        };
        (moved.from, moved.to) == (message.from, message.to)
            && match &moved.fate {
                Fate::SentAgain(step) => later.iter().any(|info| info.index == *step),
                Fate::NotSentAgain => later.is_empty(),
                Fate::Arrived(step) => own.contains(&step.index),
                Fate::Lost | Fate::Pending => {
                    own.len()
                        < self.before.queue().iter().map(|it| &it.event).filter(is_sibling).count()
                            + usize::from(moved.is_copy)
                }
            }
    }
}
