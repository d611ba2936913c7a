//! A cluster of one protocol, with the checkers that watch it.

use std::rc::Rc;

use super::convert::{erase_act, typed_act};
use crate::check::examiner::{Examiner, Limits};
use crate::check::liveness::{self, Liveness};
use crate::check::step_checker::Rules;
use crate::check::{Checkable, Judgement};
use crate::lang::Lang;
use crate::protocol::{ClientId, Disposition, EffectBody, Input, NodeId};
use crate::scene::condition::Watch;
use crate::scene::names::{MachineName, Names, RunNames, given_run_names};
use crate::scene::{Portray, telling};
use crate::sim::cluster::{body_code, kind_code};
use crate::sim::network::Network;
use crate::sim::queue::Entry;
use crate::sim::random::Stream;
use crate::sim::recording::happening_code;
use crate::sim::step::{Body, Event, Loss};
use crate::sim::{Address, Cluster, Doer, EventId, Happening, Scratch, Step, Watcher, Workload};
use crate::subject::{
    Act, COMMANDS_MAX, Contract, Finding, Kind, Label, LastStep, NodeState, Payload, Pending, Simulation,
    Text, Watching,
};

pub(super) struct Running<'a, P: Checkable + Portray> {
    cluster: Cluster<P>,
    scratch: Scratch<P>,
    observer: Observer<'a, P>,
}

struct Observer<'a, P: Checkable + Portray> {
    examiner: Examiner<P>,
    condition: Option<Watch<'a, P>>,
    watching: Watching<'a>,
    last: LastStep,
    last_loss: Option<Loss>,
    given: Vec<MachineName>,
}

impl<'a, P: Checkable + Portray> Running<'a, P> {
    pub(super) fn new(cluster: Cluster<P>, watching: Watching<'a>, given: Vec<MachineName>) -> Self {
        let rules = if matches!(watching, Watching::Safety) { Rules::All } else { Rules::None };
        let observer = Observer {
            examiner: Examiner::new(&cluster, Limits { rules, ..Limits::NONE }),
            condition: match watching {
                Watching::Condition(condition) => Some(Watch::new(condition)),
                Watching::Invariants | Watching::Safety | Watching::Harm | Watching::Deadlines => None,
            },
            watching,
            last: LastStep::default(),
            last_loss: None,
            given,
        };
        Running { cluster, scratch: Scratch::default(), observer }
    }

    fn last_step(&mut self) -> LastStep {
        let mut last = std::mem::take(&mut self.observer.last);
        if self.holds(false) {
            last.finding = Some(Finding::of(Kind::Condition, None));
        }
        if last.finding.is_none() && matches!(self.observer.watching, Watching::Safety | Watching::Deadlines)
        {
            last.finding =
                self.observer.examiner.liveness.missed_deadline(&self.cluster).map(liveness_finding);
        }
        last
    }

    /// A condition counts once all nodes have booted. Before that, they are all down.
    fn holds(&mut self, is_at_rest: bool) -> bool {
        let cluster = &self.cluster;
        let holds = self.observer.condition.as_mut().is_some_and(|watch| watch.holds(cluster, is_at_rest));
        holds && cluster.steps() >= u32::from(cluster.setup().nodes)
    }
}

fn liveness_finding((property, evidence): (Liveness, String)) -> Finding {
    Finding::of(Kind::Liveness(property), Some(evidence))
}

/// `None` for an event that has lapsed or that no intervention can name.
fn pending<P: Checkable>(cluster: &Cluster<P>, entry: &Entry<Event<P>>) -> Option<Pending> {
    let at = |to, kind| (Label { kind, from: None, to }, None);
    let (label, sent) = match &entry.event {
        Event::Message(message) => (
            Label { kind: body_code(&message.body), from: Some(message.from), to: message.to },
            Some((message.sent_us, message.cause)),
        ),
        Event::Timer { node, timer } => {
            cluster.running_timer(*node, *timer, entry.id)?;
            at(Address::Node(*node), kind_code::TIMER + P::timer_index(*timer))
        }
        Event::Sync { node, .. } => at(Address::Node(*node), kind_code::SYNCED),
        Event::Wake { client, .. } if cluster.clients().get(client.index())?.wakes_by(entry.id) => {
            at(Address::Client(*client), kind_code::ASK)
        }
        _ => return None,
    };
    Some(Pending { id: entry.id, label, sent, due_us: entry.due_us })
}

/// The message as it was before it was lost.
fn lost_message(loss: Loss) -> Pending {
    let label = Label { kind: loss.kind, from: Some(loss.from), to: loss.to };
    Pending { id: loss.event, label, sent: Some((loss.sent_us, loss.cause)), due_us: loss.time_us }
}

fn sort_by_due_time(pending: &mut [Pending]) {
    pending.sort_unstable_by_key(|event| (event.due_us, event.id));
}

impl<P: Checkable + Portray> Observer<'_, P> {
    fn finding(&mut self, cluster: &Cluster<P>, step: &Step<'_, P>) -> Option<Finding> {
        let found = self.examiner.step(cluster, step);
        if let Some(watch) = &mut self.condition {
            watch.step(cluster, step);
            return None;
        }
        if let Some(violation) = step.violation.filter(|_| !matches!(self.watching, Watching::Deadlines)) {
            let name = Text::of(&|lang| P::violation_text(violation, &lang).0);
            let properties = P::properties(cluster.setup(), Lang::En);
            let property = properties.iter().find(|it| it.name == name.get(Lang::En));
            let is_harm = property.is_some_and(|it| it.is_client_visible);
            if matches!(self.watching, Watching::Harm) && !is_harm {
                return None;
            }
            let sentence = Text::of(&|lang| {
                telling::named_violation::<P>(violation, &given_run_names(cluster.setup(), &self.given, lang))
            });
            return Some(Finding {
                kind: Kind::Invariant,
                rule: None,
                invariant: Some((name, sentence)),
                evidence: None,
                is_harm,
                is_conditional: property.is_some_and(|it| it.not_guaranteed.is_some()),
            });
        }
        found.map(|it| Finding { rule: Some(it.rule), ..Finding::of(Kind::Durability, Some(it.evidence)) })
    }
}

impl<P: Checkable + Portray> Watcher<P> for Observer<'_, P> {
    fn wants_details(&self) -> bool {
        true
    }

    fn step(&mut self, cluster: &Cluster<P>, step: &Step<'_, P>) {
        let commands = self.examiner.clients().operations().len();
        let (party, kind, rules) = (step.party, happening_code(step.happening), step.rules);
        let mut last =
            LastStep { party, kind, rules, finding: self.finding(cluster, step), ..LastStep::default() };
        last.violates = step.violation.is_some();
        for effect in step.effects {
            match &effect.body {
                EffectBody::Send { message, .. } => {
                    last.sends = last.sends.saturating_add(1);
                    last.has_last_words |= P::holds_for_this_life(message);
                }
                EffectBody::Reply { .. } => last.sends = last.sends.saturating_add(1),
                EffectBody::Append { .. } | EffectBody::Rewrite { .. } => last.writes = true,
                _ => {}
            }
        }
        match (step.happening, party) {
            (Happening::Ask { command, .. }, Some(Address::Client(client)))
                if commands < COMMANDS_MAX && commands < self.examiner.clients().operations().len() =>
            {
                last.command = Some(Act::Command { client, command: Rc::new(command.clone()) });
            }
            (Happening::Answered { answer, .. }, Some(Address::Client(client)))
                if P::disposition(answer) == Disposition::Done =>
            {
                last.finished = Some(client);
            }
            (Happening::Intervention { act, by: by @ (Doer::Chaos | Doer::Script) }, _) => {
                let event = act.event().and_then(|event| match cluster.queue().get(event) {
                    Some(entry) => pending(cluster, entry),
                    None => self.last_loss.filter(|loss| loss.event == event).map(lost_message),
                });
                last.background = Some((*by, erase_act::<P>(act), event));
            }
            (
                Happening::Input { input: Some(Input::Operation(operation)), .. },
                Some(Address::Node(node)),
            ) if !step.chosen => {
                let act = Act::Operation { node, operation: Rc::new(operation.clone()) };
                last.background = Some((Doer::Script, act, None));
            }
            _ => {}
        }
        self.last = last;
    }

    fn lost(&mut self, loss: &Loss) {
        self.last_loss = Some(*loss);
    }
}

impl<P: Checkable + Portray> Simulation for Running<'_, P> {
    fn step(&mut self) -> Option<LastStep> {
        self.cluster.step(&mut self.scratch, &mut self.observer).ok()?;
        Some(self.last_step())
    }

    fn act(&mut self, act: &Act) -> Option<LastStep> {
        self.cluster
            .intervene(&typed_act::<P>(act)?, Doer::Person, &mut self.scratch, &mut self.observer)
            .ok()?;
        Some(self.last_step())
    }

    fn holds_at_rest(&mut self) -> bool {
        self.observer.condition.is_some() && self.is_idle() && self.holds(true)
    }

    fn is_idle(&self) -> bool {
        liveness::is_idle(&self.cluster)
    }

    fn steps(&self) -> u32 {
        self.cluster.steps()
    }

    fn now_us(&self) -> u64 {
        self.cluster.now_us()
    }

    fn contract(&self) -> Contract {
        Contract { faults: self.observer.examiner.liveness.remaining_faults().clone() }
    }

    fn node(&self, node: NodeId) -> NodeState {
        let Some(host) = self.cluster.host(node) else { return NodeState::default() };
        NodeState {
            up: self.cluster.node(node).is_some(),
            paused: host.paused,
            harmed: host.harmed,
            awaits_remedy: self.observer.examiner.liveness.awaits_remedy(&self.cluster, node),
            disk: host.disk.options(),
        }
    }

    fn leader(&self) -> Option<NodeId> {
        self.cluster.leader()
    }

    fn network(&self) -> &Network {
        self.cluster.network()
    }

    fn workload(&self) -> Option<Workload> {
        self.cluster.workload()
    }

    fn pending(&self) -> Vec<Pending> {
        let mut all = Vec::new();
        for entry in self.cluster.queue().iter() {
            all.extend(pending(&self.cluster, entry));
        }
        sort_by_due_time(&mut all);
        all
    }

    fn event_for(&self, node: NodeId, input: &Payload) -> Option<EventId> {
        let input = input.downcast_ref::<Input<P>>()?;
        let gives_input =
            |event: &Pending| match (self.cluster.queue().get(event.id).map(|entry| &entry.event), input) {
                (Some(Event::Message(sent)), Input::Message { from, message }) => {
                    sent.from == Address::Node(*from)
                        && matches!(&sent.body, Body::Peer(body) if body == message)
                }
                (Some(Event::Message(sent)), Input::Request { client, .. }) => {
                    sent.from == Address::Client(*client)
                }
                (Some(Event::Timer { timer, .. }), Input::Timer(fired)) => timer == fired,
                (Some(Event::Sync { .. }), Input::Synced(_)) => true,
                _ => false,
            };
        let mut events = self.pending().into_iter();
        events.find(|event| event.label.to == Address::Node(node) && gives_input(event)).map(|event| event.id)
    }

    fn draw_command(&self, client: ClientId, stream: &mut Stream) -> Option<Act> {
        let command =
            P::draw_command(&self.cluster, client, self.observer.examiner.clients().operations(), stream)?;
        Some(Act::Command { client, command: Rc::new(command) })
    }

    fn draw_operation(&self, node: NodeId, stream: &mut Stream) -> Option<Act> {
        let operation = self.cluster.node(node)?.draw_operation(self.cluster.setup(), stream)?;
        Some(Act::Operation { node, operation: Rc::new(operation) })
    }

    fn remedy(&self, node: NodeId) -> Option<Act> {
        Some(Act::Operation { node, operation: Rc::new(liveness::remedy(&self.cluster, node)?) })
    }

    fn repairs(&self) -> Vec<Act> {
        liveness::repairs(&self.cluster).iter().map(erase_act::<P>).collect()
    }

    fn owed(&self) -> Option<Liveness> {
        self.observer.examiner.liveness.owed(&self.cluster)
    }

    fn missing(&self, property: Liveness) -> Option<String> {
        self.observer.examiner.liveness.missing(&self.cluster, property)
    }

    fn is_overdue(&self, property: Liveness, divisor: u32) -> bool {
        self.observer.examiner.liveness.is_overdue(&self.cluster, property, divisor)
    }

    fn stuck(&self) -> Option<Finding> {
        self.observer.examiner.liveness.stuck(&self.cluster).map(liveness_finding)
    }

    fn wrong_history(&self, steps: u32) -> Option<String> {
        match self.observer.examiner.judge_history(&self.cluster, steps) {
            Judgement::Broken(why) => Some(why),
            Judgement::Kept | Judgement::Undecided(_) => None,
        }
    }

    fn act_text(&self, act: &Act, lang: Lang) -> String {
        let text = |act| telling::named_act::<P>(&act, &self.names(lang));
        typed_act::<P>(act).map(text).unwrap_or_default()
    }

    fn event_text(&self, event: EventId, names: &dyn Names) -> Option<String> {
        Some(match &self.cluster.queue().get(event)?.event {
            Event::Message(sent) => match &sent.body {
                Body::Peer(message) => telling::named_message::<P>(message, names),
                Body::Request { command, .. } => P::command_text(command),
                Body::Answer { answer, .. } => telling::named_answer::<P>(answer, names),
            },
            Event::Timer { timer, .. } => P::timer_name(*timer, names.lang()),
            _ => return None,
        })
    }

    fn names(&self, lang: Lang) -> RunNames {
        given_run_names(self.cluster.setup(), &self.observer.given, lang)
    }
}
