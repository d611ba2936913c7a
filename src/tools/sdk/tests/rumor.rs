//! The smallest protocol: no timers, disk or clients, and a network that delivers each message once.

use std::cell::Cell;

use lamplight_sdk::*;

thread_local!(static IS_MUTE: Cell<bool> = const { Cell::new(false) });

#[data]
struct Hops(u32);

#[state]
struct Rumor {
    heard: u32,
}

const ROUNDS: u32 = 40;

impl Protocol for Rumor {
    type Message = Hops;
    type Timer = Never;
    type Record = Never;
    type Request = Never;
    type Response = Never;

    const NAME: &str = "rumor";
    const FAULTS: &[Fault] = &[Fault::Delay, Fault::Clock];
    const BUGS: &[Bug] = &[Bug::new("stop", "A node does not pass the rumor on.")];
    const SCENARIOS: &[Scenario] = &[Scenario::new("calm", "One round", "nodes 3\nexpect n2.heard = 1")];
    const PROPERTIES: &[Property<Self>] =
        &[Property::converges(|nodes| match nodes.iter().find(|(_, node)| node.heard != ROUNDS) {
            Some((id, node)) => Err(format!("{id} has heard it {} times", node.heard)),
            None => Ok(()),
        })];

    fn start(cx: &mut Context<Self>, _: Vec<Never>) -> Self {
        if cx.id() == NodeId(0) && !IS_MUTE.get() {
            cx.send(cx.id(), Hops(1));
        }
        Rumor { heard: 0 }
    }

    fn on_message(&mut self, cx: &mut Context<Self>, _: NodeId, Hops(hops): Hops) {
        let nodes = cx.nodes().len() as u32;
        self.heard += 1;
        if hops < ROUNDS * nodes && !cx.has_bug("stop") {
            cx.send(NodeId((hops % nodes) as u16), Hops(hops + 1));
        }
    }
}

#[test]
fn only_the_declared_faults_are_injected() {
    assert!(Check::new().seeds(0..60).run::<Rumor>().unwrap().faults > 0);
}

#[test]
fn convergence_is_checked_without_requests() {
    let failure = Check::new().bug("stop").shrink_steps(5_000).run::<Rumor>().unwrap_err();
    assert_eq!(failure.property.as_deref(), Some("Convergence"), "{failure}");
    assert!(failure.story.contains("n1 has heard it"), "{failure}");
}

#[test]
#[should_panic = "Scenario `calm` fails. Line 2: `expect n2.heard = 1` is not met. n2.heard = 0"]
fn an_unmet_expectation_fails_the_test() {
    IS_MUTE.set(true);
    check::<Rumor>();
}
