//! foca as a participant of the virtual cluster, with the default parameters of `lamplight-swim`.

use std::cell::RefCell;
use std::num::NonZeroU8;
use std::rc::Rc;
use std::time::Duration;

use foca::{
    AccumulatingRuntime, Config, Foca, Member, NoCustomBroadcast, OwnedNotification, PostcardCodec, State,
};
use lamplight_protocol::wal::Recovered;
use lamplight_protocol::{ClientId, Commands, Disposition, Effects, Input, Lane, Monitor, NodeId, Observation, Participant, Setup, Standing, Surroundings, Watched};
use rand_pcg::Pcg32;
use serde::{Deserialize, Serialize};

const PERIOD_US: u64 = 100_000;

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
struct Id(u16);

impl foca::Identity for Id {
    type Addr = u16;

    fn renew(&self) -> Option<Id> {
        None
    }

    fn addr(&self) -> u16 {
        self.0
    }

    fn win_addr_conflict(&self, _: &Id) -> bool {
        false
    }
}

#[derive(Clone)]
pub struct Node {
    /// foca cannot be cloned. The recorder takes no keyframes, so sharing it is harmless.
    foca: Rc<RefCell<Foca<Id, PostcardCodec, Pcg32, NoCustomBroadcast>>>,
    /// Timer `n` is element `n - 1`. Timer 0 starts foca.
    timers: Vec<foca::Timer<Id>>,
    pub failed_probes: u64,
}

impl Node {
    pub fn lists(&self, node: NodeId, state: State) -> bool {
        self.foca
            .borrow()
            .iter_membership_state()
            .any(|member| member.id().0 == node.0 && member.state() == state)
    }
}

impl PartialEq for Node {
    fn eq(&self, other: &Node) -> bool {
        Rc::ptr_eq(&self.foca, &other.foca)
    }
}

impl std::fmt::Debug for Node {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("foca")
    }
}

#[derive(Clone, PartialEq, Debug)]
pub struct NoInvariants;

impl Monitor<Node> for NoInvariants {
    type Violation = ();

    fn new(_: u16, _: &u64) -> Self {
        NoInvariants
    }

    fn observe(&mut self, _: &Observation<'_, Node>) -> Option<()> {
        None
    }
}

impl Participant for Node {
    /// The suspicion timeout, in periods.
    type Options = u64;
    type Message = Vec<u8>;
    type Timer = usize;
    type Record = ();
    type Command = ();
    type Answer = ();
    type Operation = ();
    type Reason = ();
    type Monitor = NoInvariants;

    const NAME: &'static str = "foca";
    const MESSAGE_KINDS: &'static [&'static str] = &["Datagram"];
    const TIMERS: &'static [&'static str] = &["foca"];

    fn format(_: Setup<'_, u64>) -> Vec<()> {
        Vec::new()
    }

    fn start(
        setup: Setup<'_, u64>,
        _: Recovered<()>,
        around: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) -> Self {
        let config = Config {
            probe_period: Duration::from_micros(PERIOD_US),
            probe_rtt: Duration::from_millis(30),
            max_transmissions: NonZeroU8::new(4).unwrap(),
            suspect_to_down_after: Duration::from_micros(setup.options * PERIOD_US),
            ..Config::simple()
        };
        let random = Pcg32::new(around.random.next_u64(), setup.id.0.into());
        effects.set_timer(0, around.random_between(1, PERIOD_US), ());
        let foca = Foca::new(Id(setup.id.0), config, random, PostcardCodec);
        Node { foca: Rc::new(RefCell::new(foca)), timers: Vec::new(), failed_probes: 0 }
    }

    fn handle(
        &mut self,
        setup: Setup<'_, u64>,
        input: Input<Self>,
        _: &mut Surroundings<'_>,
        effects: &mut Effects<Self>,
    ) {
        let (mut foca, mut runtime) = (self.foca.borrow_mut(), AccumulatingRuntime::new());
        match input {
            Input::Timer(0) => {
                let peers = (0..setup.nodes).filter(|node| *node != setup.id.0);
                foca.apply_many(peers.map(|node| Member::alive(Id(node))), false, &mut runtime)
            }
            Input::Timer(number) => foca.handle_timer(self.timers[number - 1].clone(), &mut runtime),
            Input::Message { message, .. } => foca.handle_data(&message, &mut runtime),
            _ => Ok(()),
        }
        .unwrap();
        while let Some((to, data)) = runtime.to_send() {
            effects.send(NodeId(to.0), data.to_vec(), ());
        }
        while let Some((after, timer)) = runtime.to_schedule() {
            self.timers.push(timer);
            effects.set_timer(self.timers.len(), after.as_micros() as u64, ());
        }
        while let Some(notification) = runtime.to_notify() {
            self.failed_probes += u64::from(matches!(notification, OwnedNotification::ProbeFailed(..)));
        }
    }

    fn message_kind(_: &Vec<u8>) -> u8 {
        0
    }

    fn timer_index(_: usize) -> u8 {
        0
    }

    fn disposition(_: &()) -> Disposition {
        Disposition::Done
    }
}

impl Commands for Node {
    fn random_command(_: ClientId, _: u16, _: u16, _: &mut dyn rand::Rng) {}
}

impl Watched for Node {
    fn lane(&self) -> Lane {
        Lane { standing: Standing::Member, era: 0 }
    }

    fn is_milestone(_: &()) -> bool {
        false
    }
}
