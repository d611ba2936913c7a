//! A verdict is undecided only after a fault that the run's own configuration cannot survive.

use lamplight_raft::{PROTOCOLS, Server};
use lamplight_scene::Lang;
use lamplight_scene::registry::run_script;
use lamplight_testkit::field::passes;

/// The message of the script's failed `expect no violation`.
fn undecided(script: &str) -> String {
    let report = run_script(PROTOCOLS, script, None, Lang::En);
    let failed = report.expectations.into_iter().find(|expectation| !expectation.holds);
    failed.expect("the verdict is decided").message
}

#[test]
fn a_lost_disk_is_tolerated_while_the_actual_voters_have_a_quorum() {
    passes::<Server>(include_str!("field/wipe-with-spare.lamp"));
    passes::<Server>(include_str!("field/rebuild.lamp"));
    let start =
        "protocol raft\nformat 2\nnodes 5\nset options.voters = [n1, n2, n3]\nwait until any node leads";
    for faults in ["wipe n3 n4 n5", "wipe n3\nrestart n3\nwipe n3", "corrupt n2"] {
        passes::<Server>(&format!("{start}\n{faults}\nwait 1s\nexpect no violation"));
    }
}

#[test]
fn an_undecided_verdict_names_its_fault_and_step() {
    let message = undecided(
        "protocol raft\nformat 2\nnodes 4\nname n2 \"west\"\nset options.voters = [n1, n2, n3]
        at step 30: wipe n3
        at step 40: wipe n2
        expect no violation",
    );
    assert!(message.contains("At step 41, the loss of west's disk"), "{message}");
}

#[test]
fn leases_tolerate_skew_and_drift_within_their_bound() {
    let script = |clock| {
        format!(
            "protocol raft\nformat 2\nnodes 3\nset options.reads = lease
            when any node leads: c1 put a 1
            when c1 was answered: clock n1 {clock}
            c1 get a
            wait 2s
            expect no violation"
        )
    };
    for clock in ["skew_us=5s", "skew_us=-5s drift_ppm=50000", "drift_ppm=-50000"] {
        passes::<Server>(&script(clock));
    }
    let message = undecided(&script("drift_ppm=50001"));
    assert!(message.contains("the error of n1's clock"), "{message}");
}
