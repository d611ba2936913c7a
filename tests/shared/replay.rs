//! Tests of `scenario::replay`.

use lamplight_protocol::NodeId;
use lamplight_raft::Server;
use lamplight_scenario::{Presets, Replay, Scenario};
use lamplight_sim::{Digest, Intervention, Recording, Unsynced};

#[test]
fn it_comes_to_the_same_run_however_many_steps_it_makes_at_a_time() {
    let preset = Server::preset("calm").unwrap();
    let mut scenario = Scenario::<Server>::of_setup((preset.setup)(), 7);
    scenario.cursor = 900;
    let crash = Intervention::Crash { node: NodeId(1), unsynced: Unsynced::default(), unsent: 0 };
    scenario.interventions.insert(300, crash);
    scenario.interventions.insert(301, Intervention::Restart { node: NodeId(1) });
    let digest = |recording: &Recording<Server>| {
        let mut digest = Digest::default();
        recording.run_on(&mut recording.at(0), recording.steps(), &mut digest);
        digest.finish()
    };
    let whole = scenario.record().unwrap();
    assert_eq!(whole.steps(), 900);
    for steps in [1, 7, 299, 300, 301, 899, 900] {
        let mut replay = Replay::new(&scenario);
        while !replay.go_on(steps).unwrap() {}
        let recording = replay.into_recording();
        assert_eq!((recording.steps(), digest(&recording)), (900, digest(&whole)), "{steps}");
    }
}

#[test]
fn saved_branches_must_form_a_tree_that_has_the_shown_one() {
    use lamplight_sim::history::{Branch, History};
    let scenario = Scenario::<Server>::of_setup((Server::preset("calm").unwrap().setup)(), 7);
    let is_accepted = |parents: &[Option<usize>], shown| {
        let branch = |parent: &Option<usize>| Branch {
            name: String::new(),
            parent: *parent,
            forked_at: 0,
            recording: scenario.record().ok().unwrap(),
            deleted: false,
        };
        History::of_branches(parents.iter().map(branch).collect(), shown).is_some()
    };
    assert!(is_accepted(&[None, Some(2), Some(0)], 1));
    assert!(!is_accepted(&[None, Some(2), Some(1)], 0), "a cycle");
    assert!(!is_accepted(&[None, Some(2)], 0), "a missing parent");
    assert!(!is_accepted(&[None, Some(0)], 2), "a missing shown branch");
}
