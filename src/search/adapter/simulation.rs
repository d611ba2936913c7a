//! A cluster of one protocol, with the checkers that watch it.

use std::rc::Rc;

use super::convert::{erase_act, typed_act};
use crate::check::expectations::Expectations;
use crate::check::history::OperationLog;
use crate::check::judge::DiskReader;
use crate::check::run::Plan;
use crate::check::step_checker::Checkers;
use crate::check::{Checkable, Judgement};
use crate::lang::Lang;
use crate::protocol::{ClientId, Disposition, EffectBody, Input, NodeId, Standing};
use crate::scene::condition::Watch;
use crate::scene::names::{Names, RoleNames, Roles, role_names};
use crate::scene::{Portray, telling};
use crate::sim::cluster::{body_code, kind_code};
use crate::sim::network::Network;
use crate::sim::queue::Entry;
use crate::sim::random::Stream;
use crate::sim::recording::happening_code;
use crate::sim::step::{Body, Event, Loss};
use crate::sim::{Address, Cluster, Doer, EventId, Happening, Problem, Scratch, Step, Watcher, Workload};
use crate::subject::{
    Act, Contract, Finding, Kind, Label, LastStep, NodeState, Payload, Pending, Simulation, Text, Watching,
};

pub(super) struct Running<'a, P: Checkable + Portray> {
    cluster: Cluster<P>,
    scratch: Scratch<P>,
    observer: Observer<'a, P>,
}

struct Observer<'a, P: Checkable + Portray> {
    clients: OperationLog<P>,
    disks: Option<DiskReader<Checkers<P>, P::Record>>,
    condition: Option<Watch<'a, P>>,
    served: Vec<u64>,
    /// For each node, the incarnation in which it last received its remedy.
    remedied: Vec<Option<u32>>,
    last: LastStep,
    last_loss: Option<Loss>,
}

impl<'a, P: Checkable + Portray> Running<'a, P> {
    pub(super) fn new(cluster: Cluster<P>, watching: Watching<'a>) -> Self {
        let observer = Observer {
            clients: OperationLog::default(),
            disks: matches!(watching, Watching::Safety).then(|| DiskReader::new(&cluster)),
            condition: match watching {
                Watching::Condition(condition) => Some(Watch::new(condition)),
                Watching::Invariants | Watching::Safety => None,
            },
            served: vec![0; cluster.clients().len()],
            remedied: vec![None; cluster.nodes().len()],
            last: LastStep::default(),
            last_loss: None,
        };
        Running { cluster, scratch: Scratch::default(), observer }
    }

    fn last_step(&mut self) -> LastStep {
        let mut last = std::mem::take(&mut self.observer.last);
        if self.holds(false) {
            last.finding = Some(Finding::of(Kind::Condition, None));
        }
        last
    }

    /// A condition counts once all nodes have booted. Before that, they are all down.
    fn holds(&mut self, is_at_rest: bool) -> bool {
        let cluster = &self.cluster;
        let holds = self.observer.condition.as_mut().is_some_and(|watch| watch.holds(cluster, is_at_rest));
        holds && cluster.steps() >= u32::from(cluster.setup().nodes)
    }

    fn remedy_of(&self, node: NodeId) -> Option<P::Operation> {
        self.cluster.node(node).filter(|process| process.lane().standing == Standing::Out)?.remedy()
    }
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
    Some(Pending { id: entry.id, label, sent, due_us: entry.due_us, held: entry.held })
}

/// The message as it was before it was lost.
fn lost_message(loss: Loss) -> Pending {
    let label = Label { kind: loss.kind, from: Some(loss.from), to: loss.to };
    Pending {
        id: loss.event,
        label,
        sent: Some((loss.sent_us, loss.cause)),
        due_us: loss.time_us,
        held: false,
    }
}

fn sort_by_due_time(pending: &mut [Pending]) {
    pending.sort_unstable_by_key(|event| (event.due_us, event.id));
}

impl<P: Checkable + Portray> Observer<'_, P> {
    fn finding(&mut self, cluster: &Cluster<P>, step: &Step<'_, P>) -> Option<Finding> {
        if let Some(watch) = &mut self.condition {
            watch.step(cluster, step);
            return None;
        }
        if let Some(violation) = step.violation {
            let name = Text::of(&|lang| P::violation_text(violation, lang).0);
            let sentence = Text::of(&|lang| {
                telling::named_violation::<P>(violation, &Roles::in_cluster(cluster.setup(), lang))
            });
            return Some(Finding {
                kind: Kind::Invariant,
                invariant: Some((name, sentence)),
                evidence: None,
            });
        }
        let broken = self.disks.as_mut()?.step(cluster, step)?;
        Some(Finding::of(Kind::Durability, Some(broken)))
    }
}

impl<P: Checkable + Portray> Watcher<P> for Observer<'_, P> {
    fn wants_details(&self) -> bool {
        true
    }

    fn step(&mut self, cluster: &Cluster<P>, step: &Step<'_, P>) {
        self.clients.step(cluster, step);
        let (party, kind, rules) = (step.party, happening_code(step.happening), step.rules);
        let mut last =
            LastStep { party, kind, rules, finding: self.finding(cluster, step), ..LastStep::default() };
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
            (Happening::Answered { answer, .. }, Some(Address::Client(client)))
                if P::disposition(answer) == Disposition::Done =>
            {
                last.finished = Some(client);
                if let Some(served) = self.served.get_mut(client.index()) {
                    *served += u64::from(P::serves(answer));
                }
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
            ) => {
                // A node that no longer offers a remedy has accepted this one.
                let is_remedy =
                    cluster.node(node).and_then(P::remedy).is_none_or(|remedy| remedy == *operation);
                if let Some(remedied) = self.remedied.get_mut(node.index()).filter(|_| is_remedy) {
                    *remedied = cluster.host(node).map(|host| host.life);
                }
                if !step.chosen {
                    let act = Act::Operation { node, operation: Rc::new(operation.clone()) };
                    last.background = Some((Doer::Script, act, None));
                }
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
        self.cluster.clone().step(&mut Scratch::default(), &mut ()) == Err(Problem::AtRest)
    }

    fn steps(&self) -> u32 {
        self.cluster.steps()
    }

    fn now_us(&self) -> u64 {
        self.cluster.now_us()
    }

    fn contract(&self) -> Contract {
        let mut setup = (**self.cluster.setup()).clone();
        let mut faults = P::fault_model(&setup);
        let plan = Plan::of::<P>();
        let expected = Expectations::settle(&mut setup, &mut faults, plan.progress);
        Contract {
            faults,
            expected,
            tolerance: P::tolerance(&setup),
            patience_us: plan.patience_us.max(P::patience_us(&setup)).max(expected.patience_us),
            may_pass_over: P::may_pass_over(&setup),
            non_blocking: P::NON_BLOCKING,
        }
    }

    fn node(&self, node: NodeId) -> NodeState {
        let Some(host) = self.cluster.host(node) else { return NodeState::default() };
        let process = self.cluster.node(node);
        let is_remedied = self.observer.remedied.get(node.index()) == Some(&Some(host.life));
        NodeState {
            up: process.is_some(),
            paused: host.paused,
            harmed: host.harmed,
            out: process.is_some_and(P::is_out),
            awaits_remedy: !is_remedied && self.remedy_of(node).is_some(),
            may_impair: P::may_impair(node, self.cluster.setup()),
            has_wrong_clock: host.clock.skew_us() != 0 || host.clock.drift_ppm() != 0,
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

    fn has_chaos(&self) -> bool {
        self.cluster.chaos().is_some()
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
        let command = P::draw_command(&self.cluster, client, self.observer.clients.operations(), stream)?;
        Some(Act::Command { client, command: Rc::new(command) })
    }

    fn draw_operation(&self, node: NodeId, stream: &mut Stream) -> Option<Act> {
        let operation = self.cluster.node(node)?.draw_operation(self.cluster.setup(), stream)?;
        Some(Act::Operation { node, operation: Rc::new(operation) })
    }

    fn remedy(&self, node: NodeId) -> Option<Act> {
        Some(Act::Operation { node, operation: Rc::new(self.remedy_of(node)?) })
    }

    fn served(&self) -> &[u64] {
        &self.observer.served
    }

    fn is_crippled(&self) -> bool {
        P::is_crippled(&self.cluster)
    }

    fn unsettled(&self, agreement: bool) -> Option<String> {
        match self.cluster.clients().iter().find(|client| client.outstanding.is_some()) {
            Some(client) if !self.is_crippled() => {
                Some(format!("{} is still waiting for a response", client.id))
            }
            _ => P::unsettled(&self.cluster).or_else(|| P::differing(&self.cluster).filter(|_| agreement)),
        }
    }

    fn unfinished(&self) -> Option<String> {
        P::unfinished(&self.cluster)
    }

    fn wrong_history(&self, steps: u32) -> Option<String> {
        let mut history = self.observer.clients.operations().to_vec();
        history.truncate(history.partition_point(|operation| operation.asked < steps));
        for operation in &mut history {
            operation.answered.take_if(|(step, _)| *step >= steps);
        }
        match P::judge(self.cluster.setup(), &history) {
            Judgement::Broken(why) => Some(why),
            Judgement::Kept | Judgement::Undecided(_) => None,
        }
    }

    fn act_text(&self, act: &Act, lang: Lang) -> String {
        let text = |act| telling::named_act::<P>(&act, &Roles::in_cluster(self.cluster.setup(), lang));
        typed_act::<P>(act).map(text).unwrap_or_default()
    }

    fn event_text(&self, event: EventId, names: &dyn Names) -> Option<String> {
        Some(match &self.cluster.queue().get(event)?.event {
            Event::Message(sent) => match &sent.body {
                Body::Peer(message) => P::named_message(message, names),
                Body::Request { command, .. } => P::command_text(command),
                Body::Answer { answer, .. } => P::named_answer(answer, names),
            },
            Event::Timer { timer, .. } => P::named_timer(*timer, names),
            _ => return None,
        })
    }

    fn role_names(&self) -> RoleNames {
        role_names::<P>(self.cluster.setup().nodes, &self.cluster.setup().options)
    }
}
