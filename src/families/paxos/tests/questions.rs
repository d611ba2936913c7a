//! Each question's *Try it yourself* ends in the verdict that it promises.

use lamplight_paxos::PROTOCOLS;
use lamplight_protocol::ClientId;
use lamplight_scene::Action;
use lamplight_testkit::questions::{Task, check, crash, send};

fn task_of(text: &str) -> Option<Task> {
    Some(match text {
        "At the third stop, select Quinn and crash it. The promises still block Pat's old ballot, but Pat repeats phase 1 and gets tea chosen." =>
        {
            let condition = "Pat learned tea and 3 nodes.accepted_ballot = 2.n1";
            (Some(3), vec![(vec![crash(2)], "“tea” is chosen", condition)])
        }
        "At the fourth stop, type any word on Quinn's card and press Propose. Quinn still learns tea." => {
            let proposal = Action::Command { client: ClientId(1), command: "propose cocoa".to_owned() };
            let verdict = "Quinn gave up “cocoa” and proposed “tea”, because Ben had accepted it";
            (Some(4), vec![(vec![proposal], verdict, "Quinn learned tea")])
        }
        "At the last stop, send `put x 4` from the client's box. It takes slot 4, and the first three slots stay as they are." =>
        {
            let condition = "n1.applied = 4 and not violated";
            (None, vec![(vec![send("put x 4")], "Your write is chosen for slot 4", condition)])
        }
        _ => return None,
    })
}

#[test]
fn each_task_gets_the_verdict_that_it_promises() {
    assert_eq!(check(PROTOCOLS, concat!(env!("CARGO_MANIFEST_DIR"), "/tours"), task_of), 3);
}
