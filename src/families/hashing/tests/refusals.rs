//! Every refusal or wait of an operator's command says why.

use lamplight_hashing::PROTOCOLS;
use lamplight_scene::{Lang, registry};
use lamplight_testkit::picture_when;

/// Requires a sentence of the script's narration to contain `part`.
#[track_caller]
fn narrates(script: &str, part: &str) {
    let report = registry::run_script(PROTOCOLS, script, None, Lang::En);
    assert_eq!(report.error, None, "{script}");
    let run = report.run.unwrap();
    let sentences = Vec::from_iter(run.sentences(1, run.cursor(), Lang::En).into_iter().map(|it| it.text));
    assert!(sentences.iter().any(|text| text.contains(part)), "{script}\n{part}\n{sentences:#?}");
}

/// n4 is outside the ring.
const STORE: &str = "protocol consistent-hashing\nnodes 4\nset options.initial_members = 3\nset options.initial_keys = 30\n\
                     set options.replicas = 2\nset options.read_quorum = 1\nset options.write_quorum = 1\nwait 50ms";

#[test]
fn each_refusal_names_its_own_cause() {
    for (commands, sentence) in [
        ("n1 join", "n1 cannot join because it is already a member."),
        ("n4 join\nn4 join", "n4 cannot join because it is already joining."),
        ("n4 leave", "n4 cannot leave because it is not in the ring."),
        ("n1 leave\nn1 leave", "n1 cannot leave because it is already leaving."),
        ("n1 remove n1", "n1 cannot remove n1 because a running node uses “leave” instead."),
        ("n1 remove n4", "n1 cannot remove n4 because n4 is not in its view of the ring."),
        (
            "crash n2\ncrash n1\nwipe n1\nrestart n1\nwait until n1.status = member\nn1 leave",
            "must first refill its lost disk.",
        ),
        ("partition n1\ncrash n1\nwipe n1\nrestart n1\nn1 join", "has not learned the membership yet."),
        ("partition n1\ncrash n1\nwipe n1\nrestart n1\nn1 remove n2", "has not learned the membership yet."),
    ] {
        narrates(&format!("{STORE}\n{commands}"), sentence);
    }
}

#[test]
fn each_wait_names_what_is_missing() {
    for (commands, sentence) in [
        ("crash n2\nn4 join", "n4 cannot finish joining yet: it still waits for keys from n2,"),
        ("crash n2\nn1 leave", "n1 cannot leave until its keys are acknowledged by n2."),
        ("n1 leave\nn2 leave\nn3 leave", "cannot leave until some member stays to take its keys"),
        (
            "crash n2\ncrash n1\nwipe n1\nrestart n1",
            "n1 cannot finish refilling its disk yet: it still waits for keys from n2,",
        ),
        (
            "n4 join\nwait 1s\ncrash n2\ncrash n3\nwait 2s\nn1 remove n2",
            "n1 cannot serve its new keys yet: it still waits for keys from n3,",
        ),
    ] {
        narrates(&format!("{STORE}\n{commands}\nwait 2s"), sentence);
    }
}

#[test]
fn the_picture_says_that_a_crashed_node_blocks_a_leave() {
    let picture = picture_when(PROTOCOLS, &format!("{STORE}\ncrash n2\nn1 leave\nwait 2s"), "time >= 1s");
    assert!(picture.contains("n1 cannot leave until n2 is back or removed."), "{picture}");
}
