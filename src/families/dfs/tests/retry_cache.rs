//! `hdfs/namespace` reports a duplicate `delete` call that the NameNode does not recognize.

use lamplight_check::Checkable;
use lamplight_dfs::Hdfs;
use lamplight_dfs::protocol::hdfs::{Call, Command, Error, Message, NAME_NODE, Obstacle, Record, Response};
use lamplight_protocol::{ClientId, Effect, EffectBody, Input, NodeId};
use lamplight_sim::{
    Address, Cluster, ClusterSetup, Happening, Intervention, Scratch, Scripted, Step, Watcher,
};

const CACHE_SIZE: usize = 64;

/// What the NameNode does in the step in which a call arrives. A deletion's response waits for the disk.
#[derive(Clone)]
enum Reaction {
    Deletes,
    Responds(Response),
}

const DONE: Reaction = Reaction::Responds(Response::Done);
const NOT_FOUND: Reaction = Reaction::Responds(Response::Refused(Error::NotFound));

/// The parts of a real run from which the tests compose their own steps.
#[derive(Default)]
struct Samples {
    /// The writer, the number and the arrival of each `delete` call.
    calls: Vec<(NodeId, u32, Happening<Hdfs>)>,
    deletion: Option<Effect<Hdfs>>,
}

impl Watcher<Hdfs> for Samples {
    fn wants_details(&self) -> bool {
        true
    }

    fn step(&mut self, _: &Cluster<Hdfs>, step: &Step<'_, Hdfs>) {
        if let Happening::Input { input: Some(Input::Message { from, message }), .. } = step.happening
            && let Message::Call(caller, Call::Delete) = message
        {
            let number = serde_json::from_value(serde_json::json!(caller)["number"].take()).unwrap();
            self.calls.push((*from, number, step.happening.clone()));
            self.calls.dedup_by_key(|(_, number, _)| *number);
        }
        for effect in step.effects {
            if matches!(effect.body, EffectBody::Append { record: Record::Edit(_, None, _) }) {
                self.deletion = Some(effect.clone());
            }
        }
    }
}

/// The first finding if the calls with these indices arrive in this order, or an empty string.
fn finding(arrivals: impl IntoIterator<Item = (usize, Reaction)>) -> String {
    let write = Command::Hsync { file: "log".into(), text: "a".into() };
    let commands = [write].into_iter().chain(vec![Command::Delete { file: "log".into() }; CACHE_SIZE + 1]);
    let script = (1..).zip(commands).map(|(turn, command)| Scripted {
        at_us: turn * 500_000,
        from_leader: false,
        act: Intervention::Command { client: ClientId(0), command },
    });
    let setup = ClusterSetup::<Hdfs> { nodes: 3, script: script.collect(), ..ClusterSetup::default() };
    let mut checkers = Hdfs::step_checkers(&setup).into_iter();
    let mut checker = checkers.find(|checker| checker.rule().name == "hdfs/namespace").unwrap();
    let (mut cluster, mut samples) = (Cluster::new(setup.into(), 1), Samples::default());
    while samples.calls.len() <= CACHE_SIZE && cluster.steps() < 10_000 {
        cluster.step(&mut Scratch::default(), &mut samples).unwrap();
    }
    let boot = Step {
        index: 0,
        time_us: 0,
        party: Some(Address::Node(NAME_NODE)),
        happening: &Happening::Boot,
        cause: None,
        event: None,
        chosen: false,
        effects: &[],
        rules: Default::default(),
        violation: None,
    };
    assert_eq!(checker.step(&cluster, &boot), None);
    for (index, reaction) in arrivals {
        let (to, number, happening) = &samples.calls[index];
        let mut effect = samples.deletion.clone().unwrap();
        if let Reaction::Responds(response) = reaction {
            effect.body = EffectBody::Send { to: *to, message: Message::Response(*number, response) };
        }
        if let Some(found) = checker.step(&cluster, &Step { happening, effects: &[effect], ..boot }) {
            return found;
        }
    }
    String::new()
}

#[test]
fn a_duplicate_deletes_nothing_whether_or_not_the_call_found_a_file() {
    for first in [Reaction::Deletes, NOT_FOUND] {
        assert!(finding([(0, first), (0, Reaction::Deletes)]).contains("deletes a newer log"));
    }
}

#[test]
fn a_duplicate_gets_the_first_result() {
    assert!(finding([(0, Reaction::Deletes), (0, NOT_FOUND)]).contains("contradicts"));
    assert!(finding([(0, NOT_FOUND), (0, DONE)]).contains("contradicts"));
    assert_eq!(finding([(0, Reaction::Deletes), (0, DONE), (1, NOT_FOUND), (1, NOT_FOUND)]), "");
}

#[test]
fn a_postponed_call_is_executed_when_it_is_retried() {
    let later = Reaction::Responds(Response::Later(Obstacle::SafeMode));
    assert_eq!(finding([(0, later), (0, Reaction::Deletes), (0, DONE)]), "");
}

#[test]
fn only_new_calls_push_a_call_out_of_the_cache() {
    let repeated_after = |others: Vec<usize>| {
        let others = others.into_iter().map(|index| (index, NOT_FOUND));
        finding([(0, Reaction::Deletes)].into_iter().chain(others).chain([(0, Reaction::Deletes)]))
    };
    assert!(repeated_after(vec![1; 2 * CACHE_SIZE]).contains("deletes a newer log"));
    assert!(repeated_after((1..CACHE_SIZE).collect()).contains("deletes a newer log"));
    assert_eq!(repeated_after((1..=CACHE_SIZE).collect()), "");
}
