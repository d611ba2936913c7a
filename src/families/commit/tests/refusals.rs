//! Every refusal or wait of an operator's command says why.

use lamplight_commit::PROTOCOLS;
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
fn an_ignored_checkpoint_names_its_cause() {
    for protocol in ["two-phase-commit", "three-phase-commit", "paxos-commit"] {
        let run = |commands: &str| format!("protocol {protocol}\nwait 50ms\n{commands}\nn2 checkpoint");
        narrates(&run("crash n2\nwipe n2\nrestart n2"), "because it is quarantined: its disk was lost.");
        narrates(&run("crash n2\nrestart n2"), "because it is still starting.");
        if protocol != "paxos-commit" {
            narrates(&run("n2 checkpoint"), "because its previous checkpoint is not durable yet.");
        }
    }
}

#[test]
fn a_rejected_heuristic_command_names_its_cause() {
    let blocked = "protocol two-phase-commit\nnodes 3\nc1 transfer 30 from alice to bob\nwait until 2 nodes are in doubt";
    for (commands, cause) in [
        ("n1 commit prepared", "because only a participant that is in doubt"),
        ("n2 rollback prepared\nn2 commit prepared", "was already rolled back by hand."),
        ("n2 rollback prepared\nn2 forget", "because it has not learned the decision on"),
        ("n2 forget", "because it knows of no such wrong guess."),
        ("crash n2\nrestart n2\nn2 commit prepared", "because it is still starting."),
        ("crash n2\nwipe n2\nrestart n2\nn2 forget", "because it is quarantined: its disk was lost."),
    ] {
        narrates(&format!("{blocked}\n{commands}"), cause);
    }
}
