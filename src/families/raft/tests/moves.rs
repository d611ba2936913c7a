//! Every move of a reader ends in a true verdict.

use lamplight_raft::PROTOCOLS;
use lamplight_scene::{Action, Lang};
use lamplight_sim::random::Stream;
use lamplight_testkit::moves::{Claim, Monkey, Seen};

fn command(stream: &mut Stream) -> String {
    let (key, value) = (["x", "y"][stream.between(0, 1) as usize], stream.between(1, 9));
    match stream.between(0, 6) {
        0..=2 => format!("put {key} {value}"),
        3 | 4 => format!("get {key}"),
        5 => format!("cas {key} {value} 0"),
        _ => format!("delete {key}"),
    }
}

fn is(count: usize, text: &str) -> bool {
    count.to_string() == text
}

fn is_majority(voters: &str, needed: &str) -> bool {
    is(voters.parse::<usize>().unwrap() / 2 + 1, needed)
}

fn result_is(seen: &mut Seen, result: &str) -> bool {
    let client = seen.client().unwrap();
    // A scenario's own commands may follow the reader's.
    seen.is_answered() && (seen.has_timed_actions() || seen.fact(&client, "result") == result)
}

/// The voters of a node that run with their data, and maybe only those whose links to it are open.
fn running_voters(seen: &mut Seen, of: &str, are_reached: bool) -> usize {
    let (stage, voters) = (seen.now.stage(Lang::En), seen.fact(of, "voters"));
    let own = seen.now.naming().find(of).map_or(of.to_owned(), |node| node.to_string());
    let parties =
        stage.parties.iter().filter(|party| party.up && !party.paused).map(|party| party.address.to_string());
    let is_cut = |other: &str| {
        stage
            .cuts
            .iter()
            .map(|cut| [cut.from.to_string(), cut.to.to_string()])
            .any(|ends| ends == [&own, other] || ends == [other, &own])
    };
    let counts = |node: &String| {
        voters.split(|it: char| !it.is_alphanumeric()).any(|voter| voter == node)
            && seen.fact(node, "kept_out") != "yes"
            && seen.fact(node, "recoveries") == seen.fact(of, "recoveries")
            && !(are_reached && is_cut(node))
    };
    parties.filter(counts).count()
}

fn lacks_joint_majority(seen: &mut Seen, texts: &[&str]) -> bool {
    seen.holds(&format!("{}.joint", texts[0])) && is_majority(texts[2], texts[3]) && texts[1] < texts[3]
}

fn never_commits(seen: &mut Seen, _: &[&str]) -> bool {
    let committed = (1..=seen.now.nodes())
        .filter_map(|node| seen.fact(&format!("n{node}"), "last_log_index").parse::<u64>().ok())
        .max();
    seen.has_timed_actions()
        || !seen.comes_true(&format!("any node.commit_index > {}", committed.unwrap_or(0)))
}

fn has_few_running(seen: &mut Seen, texts: &[&str]) -> bool {
    let running =
        Vec::from_iter((1..=seen.now.nodes()).map(|node| running_voters(seen, &format!("n{node}"), false)));
    running.iter().any(|count| is(*count, texts[0])) && is_majority(texts[1], texts[2]) && texts[0] < texts[2]
}

fn reaches_few_intact(seen: &mut Seen, texts: &[&str]) -> bool {
    is(running_voters(seen, texts[0], true), texts[1])
        && texts[1] < texts[2]
        && seen.holds("any node.kept_out")
}

fn are_erased(seen: &mut Seen, texts: &[&str]) -> bool {
    seen.now.json().contains("lose_disk") && !seen.holds(&format!("any node.commit_index >= {}", texts[0]))
}

/// The checker compares the clients' history with a register, so a lost write would be a violation.
fn loses_nothing(seen: &mut Seen, _: &[&str]) -> bool {
    let is_intact = !seen.now.json().contains("break_rules\": {\n");
    !is_intact || seen.now.verdicts(seen.now.cursor(), Lang::En).is_empty()
}

const CLAIMS: &[Claim] = &[
    ("Your write is committed", |seen, _| result_is(seen, "done") || result_is(seen, "set")),
    ("Your read returns “{}”", |seen, texts| result_is(seen, texts[0])),
    ("Your read finds no value", |seen, _| result_is(seen, "no value")),
    ("Your compare-and-set changes nothing", |seen, _| result_is(seen, "not set: comparison failed")),
    ("Your read returns a value", |seen, _| seen.is_answered()),
    ("the key does not have the expected value", |seen, _| result_is(seen, "not set: comparison failed")),
    ("Your read returns a stale value", |seen, _| !seen.now.verdicts(seen.now.cursor(), Lang::En).is_empty()),
    ("{} answered without the latest committed write", |seen, texts| {
        seen.count(&format!("{{}}.last_applied > {}.last_applied", texts[0])) > 0
    }),
    ("Your {} gets no answer", |seen, _| seen.is_waiting()),
    ("{} of {} servers store it, and a majority is {}", |_, texts| {
        is_majority(texts[1], texts[2]) && texts[0] >= texts[2]
    }),
    ("a majority confirmed that {} still leads", |seen, texts| {
        seen.holds(&format!("{} leads", texts[0])) || seen.held(&format!("{} leads", texts[0]))
    }),
    ("a majority has recently confirmed that {} leads", |seen, _| seen.now.json().contains("lease")),
    ("{} has applied everything that the leader had committed", |seen, _| {
        seen.now.json().contains("follower_reads\": true")
    }),
    ("{} now leads", |seen, texts| seen.holds(&format!("{} leads", texts[0]))),
    ("{} had to be elected again, in term {}", |seen, texts| {
        let (node, term) = (texts[0], texts[1]);
        seen.held(&format!("{node} leads and {node}.term < {term}"))
            && seen.holds(&format!("{node}.term = {term}"))
    }),
    ("a majority elected it in term {}", |seen, texts| seen.holds(&format!("leader.term = {}", texts[0]))),
    ("{} told it to start an election at once", |seen, texts| {
        matches!(seen.actions[..], [Action::Operation { .. }]) && seen.held(&format!("{} leads", texts[0]))
    }),
    ("{} still acts as leader, but can commit nothing", |seen, texts| {
        seen.holds(&format!("{0} leads and {0}.term < leader.term", texts[0]))
    }),
    ("{} still act as leader, but can commit nothing", |seen, texts| {
        let mut nodes = texts[0].split([',', ' ']).filter(|word| !["", "and"].contains(word));
        nodes.all(|node| seen.holds(&format!("{node} leads and {node}.term < leader.term")))
    }),
    ("{} still leads", |seen, texts| {
        seen.holds(&format!("{} leads", texts[0])) && seen.held(&format!("{} leads", texts[0]))
    }),
    ("it reaches {} of {} servers, and needs only {}", |seen, texts| {
        let leader = seen.fact("cluster", "leader");
        is(running_voters(seen, &leader, true), texts[0])
            && is_majority(texts[1], texts[2])
            && texts[0] >= texts[2]
    }),
    ("{} has caught up", |seen, texts| {
        seen.now.conditions().workload.is_some()
            || seen.holds(&format!("{}.commit_index = leader.commit_index", texts[0]))
    }),
    ("the leader, {}, sent it what it had missed", |seen, texts| seen.holds(&format!("{} leads", texts[0]))),
    ("{} may not vote until it is readmitted", |seen, texts| seen.fact(texts[0], "kept_out") == "yes"),
    ("it has lost data that others relied on", |seen, _| {
        seen.now.json().contains("lose_disk") || seen.now.json().contains("corrupt_tail")
    }),
    ("The voters are now {}", |seen, texts| {
        seen.fact(&seen.fact("cluster", "leader"), "voters").split(' ').count()
            == texts[0].replace(" and ", ", ").split(", ").count()
    }),
    ("The members have changed (voters: {}; learners: {})", |seen, _| {
        !seen.fact(&seen.fact("cluster", "leader"), "learners").is_empty()
    }),
    ("the new configuration is committed", |seen, _| {
        seen.now.json().contains("\"operation\"") && seen.holds("not leader.joint")
    }),
    ("The change of voters waits, because {}", |seen, _| seen.count("{} leads") > 0),
    ("The cluster has no leader", |seen, _| {
        seen.count("{0} leads and not {0} is paused".replace("{0}", "{}").as_str()) == 0
            && never_commits(seen, &[])
    }),
    ("{} steps down", |seen, texts| {
        seen.held(&format!("{} leads", texts[0])) && !seen.holds(&format!("{} leads", texts[0]))
    }),
    ("{} leads a newer term", |seen, texts| {
        seen.holds(&format!("{0} leads and {0}.term = leader.term", texts[0]))
    }),
    ("Its uncommitted entry {} is replaced", |seen, texts| {
        seen.held(&format!("any node.last_log_index = {0} and any node.commit_index < {0}", texts[0]))
    }),
    ("Your client gave up on {}, and found {}", |seen, texts| {
        let was_followed = seen.held(&format!("{0} is down or {0} leads", texts[0]));
        seen.is_answered()
            && was_followed
            && texts[0] != texts[1]
            && !seen.holds(&format!("{} is down", texts[1]))
    }),
    ("Your client kept retrying, and found {}", |seen, texts| {
        seen.is_answered() && seen.held("any client waits") && !seen.holds(&format!("{} is down", texts[0]))
    }),
    ("Nothing can commit", never_commits),
    ("only {} ever campaigns, and its log is too old to win", |seen, texts| {
        seen.count("{} is a candidate or {} is a pre-candidate") == 1
            && !seen.comes_true(&format!("{} leads", texts[0]))
    }),
    ("every election ends without a majority", |seen, _| seen.count("{} leads") == 0),
    ("{} reaches only {} of {} servers, and needs {}", |seen, texts| {
        is(running_voters(seen, texts[0], true), texts[1])
            && is_majority(texts[2], texts[3])
            && texts[1] < texts[3]
    }),
    ("{} reaches only {} servers with intact data, and needs {}", reaches_few_intact),
    ("{} reaches only {} server with intact data, and needs {}", reaches_few_intact),
    ("{} reaches only {} of {} old voters, and needs {}", lacks_joint_majority),
    ("{} reaches only {} of {} new voters, and needs {}", lacks_joint_majority),
    ("no server reaches {} of the {}, which an election needs", |seen, texts| {
        let needed: usize = texts[0].parse().unwrap();
        !seen.now.stage(Lang::En).cuts.is_empty() && is_majority(texts[1], texts[0]) && needed > 1
    }),
    ("only {} of {} servers are running, and an election needs {}", has_few_running),
    ("only {} of {} servers is running, and an election needs {}", has_few_running),
    ("only {} of {} servers run with intact data, and an election needs {}", has_few_running),
    ("only {} of {} servers runs with intact data, and an election needs {}", has_few_running),
    ("The transfer to {} has failed", |seen, texts| {
        !seen.holds(&format!("{0} leads and {0}.term = leader.term", texts[0]))
    }),
    ("{} ({}) cannot take over", |seen, texts| {
        seen.holds(&format!("{0} is down or {0}.paused or {0}.kept_out", texts[0]))
            || !seen.now.stage(Lang::En).cuts.is_empty()
    }),
    ("your client cannot reach the leader, {}", |seen, _| {
        seen.now.stage(Lang::En).cuts.iter().any(|cut| cut.from.node().and(cut.to.node()).is_none())
    }),
    ("Nothing is lost", loses_nothing),
    ("{}'s disk is empty, but no committed entry is lost", |seen, texts| {
        seen.holds(&format!("{} is down", texts[0])) && loses_nothing(seen, texts)
    }),
    ("The committed entry {} remains lost", |seen, texts| {
        seen.held(&format!("any node.commit_index >= {}", texts[0]))
            && !seen.holds(&format!("any node.commit_index >= {}", texts[0]))
    }),
    ("The committed entries {} to {} remain lost", are_erased),
    ("The committed entries {} to {} are lost", are_erased),
    ("every server that stored them has lost its disk", |seen, _| seen.now.json().contains("lose_disk")),
    ("The committed entry {} is lost", |seen, _| {
        seen.holds("violated") || seen.now.json().contains("lose_disk")
    }),
    ("{} was elected without it", |seen, texts| seen.holds(&format!("{} leads", texts[0]))),
    ("every server that stored it has lost its disk", |seen, _| seen.now.json().contains("lose_disk")),
    ("Split brain: {}", |seen, _| seen.count("{} leads") > 1),
    ("{} serves again, but the forced recovery lost {}", |seen, _| seen.holds("cluster.hazard")),
];

#[test]
fn every_move_gets_a_true_verdict_within_six_seconds() {
    let tours = concat!(env!("CARGO_MANIFEST_DIR"), "/tours");
    let tally = Monkey { protocols: PROTOCOLS, protocol: "raft", tours, command, claims: CLAIMS }.run(250);
    tally.assert_specific();
    assert!(tally.repairs > 20, "{tally:?}");
}
