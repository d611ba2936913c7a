//! Every refusal or wait of an operator's command says why.

use lamplight_paxos::PROTOCOLS;
use lamplight_scene::{Lang, registry};

/// Requires a sentence of the script's narration to contain `part`.
#[track_caller]
fn narrates(script: &str, part: &str) {
    let report = registry::run_script(PROTOCOLS, script, None, Lang::En);
    assert_eq!(report.error, None, "{script}");
    let run = report.run.unwrap();
    let sentences = Vec::from_iter(run.sentences(1, run.cursor(), Lang::En).into_iter().map(|it| it.text));
    assert!(sentences.iter().any(|text| text.contains(part)), "{script}\n{part}\n{sentences:#?}");
}

#[test]
fn an_ignored_request_for_a_ballot_names_its_cause() {
    for (protocol, command) in [("paxos", "ballot"), ("multi-paxos", "lead")] {
        let run = |lines: &str| format!("protocol {protocol}\nnodes 3\n{lines}\nn2 {command}");
        narrates(&run("set options.proposers = [n1]\nwait 20ms"), "because it is not a proposer.");
        narrates(&run("wait 20ms\ncrash n2\nwipe n2\nrestart n2"), "because it cannot trust its disk");
    }
    narrates(
        "protocol paxos\nc1 propose tea\nwait 1s\nn1 ballot",
        "because it already knows the chosen value.",
    );
    narrates(
        "protocol multi-paxos\nwait 20ms\nn1 lead\nwait until n1 leads\nn1 lead",
        "because it is already the leader.",
    );
}
