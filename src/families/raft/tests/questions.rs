//! Each question's *Try it yourself* ends in the verdict that it promises.

use lamplight_raft::PROTOCOLS;
use lamplight_testkit::questions::{Task, check, crash, restart, send};

fn task_of(text: &str) -> Option<Task> {
    Some(match text {
        "At the fourth stop, crash n3 and send `put x 2`. There are still two leaders, but now neither can commit." => {
            (Some(4), vec![(vec![crash(3), send("put x 2")], "Your write gets no answer", "2 nodes lead")])
        }
        "At the last stop, select a crashed server and restart it. Watch the waiting write commit." => {
            (None, vec![(vec![restart(4)], "Your write is committed", "n1.commit_index = 3")])
        }
        "At the last stop, restart n1 and crash n2. Then send `get x`: the write has survived a second leader." =>
        {
            let moves = vec![restart(1), crash(2), send("get x")];
            (None, vec![(moves, "Your read returns “1”", "leader.term > 2")])
        }
        "At the last stop, select a crashed server and restart it. Three of four can elect a leader again." => {
            (None, vec![(vec![restart(1)], "now leads", "any node leads")])
        }
        "At the last stop, crash n3 and send another write. With two sites down, n2 cannot commit it." => {
            let verdict = "Your write gets no answer, because n2 reaches only 1 of 3";
            (None, vec![(vec![crash(3), send("put x 3")], verdict, "c1.waiting")])
        }
        "At the second stop, crash n2 and restart n1. n1 has x=1 as well, so n3 still cannot win." => {
            (Some(2), vec![(vec![crash(2), restart(1)], "n1 now leads", "n3 follows")])
        }
        "At the fourth stop, crash n5 again. n2 wins instead and entry 2 survives, so the same bug does not lose data every time." => {
            (Some(4), vec![(vec![crash(5)], "n2 now leads", "not violated")])
        }
        "At the second stop, crash n3. x=1 stays pending, although all three logs have it. Restart n3 and watch it commit." =>
        {
            let pending = (vec![crash(3)], "n2 reaches only 1 of 3", "n2.commit_index = 1");
            (Some(2), vec![pending, (vec![restart(3)], "Your write is committed", "n2.last_applied >= 2")])
        }
        "At the second stop, crash n2 and restart n1. n1 cannot win, so the committed no-op stays and n1's entry 3 is still overwritten." =>
        {
            let condition = "n3 leads and n1.last_log_term > 2";
            (Some(2), vec![(vec![crash(2), restart(1)], "and found n3", condition)])
        }
        "At the last stop, send `get x` a few times: no log grows. Then crash n3 and read again: no leader can answer." =>
        {
            let read =
                (vec![send("get x"), send("get x")], "Your read returns “new”", "n2.last_log_index = 4");
            (None, vec![read, (vec![crash(3), send("get x")], "Your read gets no answer", "c1.waiting")])
        }
        "At the fourth stop, crash the leader and watch the two timers. The server whose timer runs out first wins." => {
            (Some(4), vec![(vec![crash(3)], "now leads", "leader.term = 2")])
        }
        "At the last stop, select n1 and crash it. PreVote still lets the other two elect a new leader." => {
            (None, vec![(vec![crash(1)], "now leads", "leader.term = 2")])
        }
        "At the last stop, select n1 and restart it. It wins the election, and x=1 reaches every log." => {
            (None, vec![(vec![restart(1)], "n1 now leads", "every node.last_log_index >= 2")])
        }
        "At the last stop, crash n3 and restart it. The leader's next heartbeat restores its commitIndex and x=1." => {
            (None, vec![(vec![crash(3), restart(3)], "n3 is back, and follows", "n3.last_applied = 3")])
        }
        "At the third stop, select n1 and restart it. All three servers are then up, but there is still no leader, because n3 resets n1's timer too." => {
            (
                Some(3),
                vec![(vec![restart(1)], "The cluster has no leader", "every node is up and no node leads")],
            )
        }
        "At the last stop, restart n1 and n2. They elect a leader of their own, and the two clusters disagree about a." => {
            (None, vec![(vec![restart(1), restart(2)], "Split brain", "2 nodes lead")])
        }
        "At the fourth stop, crash n4 and n5. Three servers still run, but nothing can commit, because only n1 is a new voter." => {
            (
                Some(4),
                vec![(
                    vec![crash(4), crash(5)],
                    "Nothing can commit, because n1 reaches only 1 of 3",
                    "exactly 3 nodes are up",
                )],
            )
        }
        _ => return None,
    })
}

#[test]
fn each_task_gets_the_verdict_that_it_promises() {
    assert_eq!(check(PROTOCOLS, concat!(env!("CARGO_MANIFEST_DIR"), "/tours"), task_of), 17);
}
