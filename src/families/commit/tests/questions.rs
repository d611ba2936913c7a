//! Each question's *Try it yourself* ends in the verdict that it promises.

use lamplight_commit::PROTOCOLS;
use lamplight_scene::Action;
use lamplight_testkit::questions::{Task, check, crash, restart};

fn task_of(text: &str) -> Option<Task> {
    let learned = "Bank B has committed transaction 1, because it learned the decision from bank A.";
    let paid_without_coordinator = "n1 is down and n3.balance = 130";
    Some(match text {
        "At the third stop, crash acceptor 2 too. The banks stay in doubt until you restart one of the two." =>
        {
            let stuck = (vec![crash(4)], "You get no response", "2 nodes are in doubt");
            (Some(3), vec![stuck, (vec![restart(4)], "You got your response", "2 nodes committed")])
        }
        "At the fourth stop, crash the coordinator and then heal the network. Bank B learns the decision from bank A." => {
            (Some(4), vec![(vec![crash(1), Action::Heal], learned, paid_without_coordinator)])
        }
        "At the third stop, crash the coordinator too, and then restart bank B. It learns the decision from bank A." => {
            (Some(3), vec![(vec![crash(1), restart(3)], learned, paid_without_coordinator)])
        }
        "At the fourth stop, restart the coordinator before the operator acts. Both banks commit, and the total stays at 200." =>
        {
            let balances = "n2.balance = 70 and n3.balance = 130";
            (Some(4), vec![(vec![restart(1)], "Your payment committed", balances)])
        }
        _ => return None,
    })
}

#[test]
fn each_task_gets_the_verdict_that_it_promises() {
    assert_eq!(check(PROTOCOLS, concat!(env!("CARGO_MANIFEST_DIR"), "/tours"), task_of), 4);
}
