//! Tests of `scenario::replay`.

use lamplight_protocol::NodeId;
use lamplight_raft::protocol::Raft;
use lamplight_scenario::{Presets, Replay, Scenario};
use lamplight_sim::{Digest, Intervention, Recording, Unsynced};

#[test]
fn it_comes_to_the_same_run_however_many_steps_it_makes_at_a_time() {
    let preset = Raft::preset("calm").unwrap();
    let mut scenario = Scenario::<Raft>::of_setup((preset.setup)(), 7);
    scenario.cursor = 900;
    let crash = Intervention::Crash { node: NodeId(1), unsynced: Unsynced::default(), unsent: 0 };
    scenario.interventions.insert(300, crash);
    scenario.interventions.insert(301, Intervention::Restart { node: NodeId(1) });
    let digest = |recording: &Recording<Raft>| {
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
