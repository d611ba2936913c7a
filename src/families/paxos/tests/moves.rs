//! Every move of a reader ends in a true verdict.

use lamplight_paxos::PROTOCOLS;
use lamplight_protocol::ClientId;
use lamplight_scene::{Action, Lang};
use lamplight_sim::random::Stream;
use lamplight_testkit::moves::{Claim, Monkey, Seen, make};
use lamplight_testkit::questions::{crash, restart};
use lamplight_testkit::tours::Script;
use serde_json::Value;

fn proposal(stream: &mut Stream) -> String {
    format!("propose {}", ["tea", "coffee", "cocoa", "beer"][stream.between(0, 3) as usize])
}

fn command(stream: &mut Stream) -> String {
    let (key, value) = (["x", "a"][stream.between(0, 1) as usize], stream.between(1, 9));
    match stream.between(0, 6) {
        0..=2 => format!("put {key} {value}"),
        3 | 4 => format!("get {key}"),
        5 => format!("cas {key} {value} 0"),
        _ => format!("delete {key}"),
    }
}

fn number(text: &str) -> usize {
    text.parse().unwrap()
}

fn option(seen: &Seen, name: &str) -> Value {
    serde_json::from_str::<Value>(&seen.now.json()).unwrap()["setup"]["options"][name].clone()
}

fn address(seen: &Seen, name: &str) -> String {
    seen.now.naming().find(name).map_or(name.to_owned(), |node| node.to_string())
}

/// The addresses of the acceptors or the proposers.
fn role(seen: &Seen, name: &str) -> Vec<String> {
    let listed = option(seen, name);
    let has = |node: &u16| listed.as_array().is_none_or(|nodes| nodes.contains(&Value::from(*node)));
    (0..seen.now.nodes()).filter(has).map(|node| format!("n{}", node + 1)).collect()
}

fn quorum(seen: &Seen, phase: u8) -> usize {
    let size = option(seen, &format!("phase_{phase}_quorum")).as_u64();
    size.map_or(role(seen, "acceptors").len() / 2 + 1, |size| size as usize)
}

fn available(seen: &Seen, name: &str) -> Vec<String> {
    let is_available = |node: &String| {
        [("up", "yes"), ("paused", "no"), ("kept_out", "no")]
            .iter()
            .all(|(key, value)| seen.fact(node, key) == *value)
    };
    role(seen, name).into_iter().filter(is_available).collect()
}

/// The proposer had a ballot before the move, and a node has promised a higher one.
fn was_preempted(seen: &mut Seen, texts: &[&str]) -> bool {
    let proposer = address(seen, texts[0]);
    let (_, facts) = seen.before.facts().into_iter().find(|(it, _)| it.to_string() == proposer).unwrap();
    let ballot = facts.iter().find(|fact| fact.key == "ballot").unwrap().value.to_string();
    seen.holds(&format!("any node.promised > {ballot}"))
}

/// The acceptors that a node reaches.
fn reached(seen: &Seen, node: &str) -> Vec<String> {
    let (own, cuts) = (address(seen, node), seen.now.stage(Lang::En).cuts);
    let mut ends = Vec::from_iter(cuts.iter().map(|cut| [cut.from.to_string(), cut.to.to_string()]));
    ends.retain(|ends| ends.contains(&own));
    let is_linked = |other: &String| *other == own || ends.iter().all(|it| !it.contains(other));
    available(seen, "acceptors").into_iter().filter(is_linked).collect()
}

fn reach(seen: &Seen, node: &str) -> usize {
    reached(seen, node).len()
}

/// The leader with the highest ballot. `cluster.leader` compares only their rounds.
fn leader(seen: &Seen) -> Option<String> {
    let round = |node: &String| number(seen.fact(node, "ballot").split('.').next().unwrap());
    role(seen, "proposers").into_iter().filter(|node| seen.fact(node, "role") == "leader").max_by_key(round)
}

/// "it" is the leader, or else a proposer.
fn reaches(seen: &mut Seen, texts: &[&str]) -> bool {
    let nodes = match (texts[0], leader(seen)) {
        ("it", Some(leader)) => vec![leader],
        ("it", _) => available(seen, "proposers"),
        (name, _) => vec![name.to_owned()],
    };
    nodes.iter().any(|node| reach(seen, node) == number(texts[1]))
        && role(seen, "acceptors").len() == number(texts[2])
        && [quorum(seen, 1), quorum(seen, 2)].contains(&number(texts[3]))
}

/// Whether a condition holds for each node of a list, or for as many as it counts.
fn holds_for(seen: &mut Seen, list: &str, condition: &str) -> bool {
    match list.strip_suffix(" nodes") {
        Some(count) => seen.count(condition) >= number(count),
        None => {
            list.replace(" and ", ", ").split(", ").all(|name| seen.holds(&condition.replace("{}", name)))
        }
    }
}

fn are_kept_out(seen: &mut Seen, list: &str) -> bool {
    holds_for(seen, list, "{}.kept_out and {} is up")
}

/// Evaluates a check on the run before the move.
fn earlier<T>(seen: &mut Seen, check: impl Fn(&mut Seen) -> T) -> T {
    std::mem::swap(&mut seen.before, &mut seen.now);
    let result = check(seen);
    std::mem::swap(&mut seen.before, &mut seen.now);
    result
}

fn has_lost_disk(seen: &mut Seen, _: &[&str]) -> bool {
    seen.now.json().contains("lose_disk")
}

fn is_quorum_of_all(seen: &Seen, texts: &[&str]) -> bool {
    (quorum(seen, 2)..=number(texts[1])).contains(&number(texts[0]))
        && role(seen, "acceptors").len() == number(texts[1])
}

/// The clauses of both protocols.
const SHARED: &[Claim] = &[
    ("{} reaches {} of {} acceptors, and needs only {}", |seen, texts| {
        reaches(seen, texts) && number(texts[1]) >= number(texts[3])
    }),
    ("{} reaches {} of {} acceptors, but needs {}", |seen, texts| {
        reaches(seen, texts) && number(texts[1]) < number(texts[3])
    }),
    ("no proposer is available", |seen, _| available(seen, "proposers").is_empty()),
    ("the request cannot reach a node that could answer", |seen, _| {
        seen.now.stage(Lang::En).cuts.iter().any(|cut| cut.from.node().and(cut.to.node()).is_none())
    }),
    ("{} keep preempting each other", |seen, texts| {
        let rises = |name: &str| seen.comes_true(&format!("{name}.ballot > {}", seen.fact(name, "ballot")));
        seen.has_timed_actions() || texts[0].replace(" and ", ", ").split(", ").all(rises)
    }),
    ("This duel is a livelock", |seen, _| option(seen, "back_off") == false),
    ("{} stays out of every ballot", |seen, texts| {
        seen.holds(&format!("{0}.kept_out or {0} is down", texts[0]))
    }),
    ("{} may not vote after losing data", |seen, texts| are_kept_out(seen, texts[0])),
    ("it has lost data on its disk", has_lost_disk),
    ("every node that stored it has lost its data", has_lost_disk),
];

/// A broken rule can get a second value chosen, which the cluster's fact does not show.
fn is_chosen(seen: &mut Seen, texts: &[&str]) -> bool {
    let value = texts[0];
    seen.holds(&format!("cluster.chosen = {value} or (violated and any node learned {value})"))
}

/// Whether the reader or the scenario has asked for a value, which is not the one that the reader's client got.
fn was_passed_over(seen: &mut Seen, value: &str) -> bool {
    let is_sent = matches!(&seen.actions[..], [Action::Command { command, .. }] if command.ends_with(value));
    let was_waiting =
        seen.held(&format!("any client waits or any node.wish = {value}")) && seen.now.json().contains(value);
    let result = seen.client().map(|client| seen.fact(&client, "result"));
    (is_sent && result.as_deref() != Some(value)) || was_waiting
}

/// The running acceptors that hold the chosen value, and the crashed ones, which may hold it.
fn holders(seen: &mut Seen) -> (usize, usize) {
    let (acceptors, chosen) = (role(seen, "acceptors"), seen.fact("cluster", "chosen"));
    let count = |key, value: &str| acceptors.iter().filter(|node| seen.fact(node, key) == value).count();
    (count("accepted_value", &chosen), count("up", "no"))
}

fn is_stuck(seen: &mut Seen, texts: &[&str]) -> bool {
    seen.holds(&format!("{}.role != idle", texts[0]))
        && (seen.has_timed_actions() || !seen.comes_true(&format!("{}.chosen != none", texts[0])))
}

fn cannot_finish(seen: &mut Seen, texts: &[&str]) -> bool {
    reach(seen, texts[0]) < quorum(seen, 1).max(quorum(seen, 2))
}

/// Checks "Ada and Ben, Quinn": the proposer reaches these acceptors on one side of the move only.
fn has_changed(seen: &mut Seen, text: &str, is_gain: bool, check: fn(&mut Seen, &[&str]) -> bool) -> bool {
    let (list, proposer) = text.rsplit_once(", ").unwrap();
    let (before, now) = (earlier(seen, |seen| reached(seen, proposer)), reached(seen, proposer));
    let (mut changed, others) = if is_gain { (now, before) } else { (before, now) };
    changed.retain(|node| !others.contains(node));
    let is_listed = match list.strip_suffix(" nodes") {
        Some(count) => changed.len() >= number(count),
        None => list.replace(" and ", ", ").split(", ").all(|name| changed.contains(&address(seen, name))),
    };
    is_listed && check(seen, &[proposer])
}

const HAS_ACCEPTED: &str = "{}.accepted_value = cluster.chosen or {} is down or {}.kept_out or violated";

/// Checks "majority" or "majority (Ada, Ben and Cal)".
fn quorum_accepted(seen: &mut Seen, texts: &[&str]) -> bool {
    let list = texts[0].split_once(" (").map(|(_, list)| list.trim_end_matches(')'));
    seen.count(HAS_ACCEPTED) >= quorum(seen, 2) && list.is_none_or(|list| holds_for(seen, list, HAS_ACCEPTED))
}

fn stopped_message(seen: &Seen) -> bool {
    matches!(seen.actions[..], [Action::Drop { .. } | Action::Hold { .. }])
}

const PAXOS: &[Claim] = &[
    ("Without {} is stuck", |seen, texts| has_changed(seen, texts[0], false, is_stuck)),
    ("Without {} cannot finish a ballot", |seen, texts| has_changed(seen, texts[0], false, cannot_finish)),
    ("Even with {} is stuck", |seen, texts| has_changed(seen, texts[0], true, is_stuck)),
    ("Even with {} cannot finish a ballot", |seen, texts| has_changed(seen, texts[0], true, cannot_finish)),
    ("{} is still stuck", |seen, texts| {
        is_stuck(seen, texts) && earlier(seen, |seen| cannot_finish(seen, texts))
    }),
    ("{} still cannot finish a ballot", |seen, texts| {
        cannot_finish(seen, texts) && earlier(seen, |seen| cannot_finish(seen, texts))
    }),
    ("it needs {} acceptors, and reaches only {} besides {}, whose data is lost", |seen, texts| {
        let acceptors = role(seen, "acceptors").len().to_string();
        reaches(seen, &["it", texts[1], &acceptors, texts[0]]) && are_kept_out(seen, texts[2])
    }),
    ("{} is back but may not vote", |seen, texts| are_kept_out(seen, texts[0])),
    ("{} timed out and resent its {} to {}", |seen, texts| {
        let resend_us = option(seen, "resend_us").as_u64().unwrap_or(100_000);
        stopped_message(seen)
            && seen.now.now_us() >= resend_us
            && seen.held(&format!("{}.role != idle", texts[0]))
    }),
    ("{} did not need that message", |seen, texts| {
        stopped_message(seen) && seen.holds(&format!("{}.chosen != none", texts[0]))
    }),
    ("Both “{}” and “{}” are chosen", |seen, texts| {
        let was_asked = |value: &&str| seen.now.json().contains(&format!("\"{value}\""));
        texts[0] != texts[1]
            && texts.iter().all(was_asked)
            && seen.holds("violated")
            && is_chosen(seen, texts)
    }),
    ("{} proposes “{}” although “{}” is chosen", |seen, texts| {
        seen.holds("violated") && texts[1] != texts[2] && is_chosen(seen, &texts[2..])
    }),
    ("{} ignored that {} had accepted “{}”", |seen, texts| {
        option(seen, "break_rules")["ignore_accepted_value"] == true && is_chosen(seen, &texts[2..])
    }),
    ("no promise told {} of “{}”", |seen, _| seen.holds("violated")),
    ("“{}” is chosen instead of “{}”", |seen, texts| {
        is_chosen(seen, texts) && was_passed_over(seen, texts[1])
    }),
    ("“{}” is chosen", is_chosen),
    ("“{}” stays chosen", is_chosen),
    ("{} has learned “{}”", |seen, texts| seen.holds(&format!("{} learned {}", texts[0], texts[1]))),
    ("The answer is still “{}”", |seen, texts| result_is(seen, texts[0])),
    ("{} already knows that it is chosen", |seen, texts| seen.held(&format!("{}.chosen != none", texts[0]))),
    ("{} gave up “{}” and proposed “{}”", |seen, texts| {
        seen.holds(&format!("{} learned {}", texts[0], texts[2])) && was_passed_over(seen, texts[1])
    }),
    ("it had accepted that value itself", |seen, _| {
        seen.count("{}.chosen != none and {}.accepted_value = {}.chosen") > 0
    }),
    ("{} had accepted it", |seen, texts| holds_for(seen, texts[0], HAS_ACCEPTED)),
    ("a {} had already accepted it", |seen, texts| earlier(seen, |seen| quorum_accepted(seen, texts))),
    ("a {} accepted it", quorum_accepted),
    ("it is on the disks of {} of {} acceptors", |seen, texts| {
        let (running, crashed) = holders(seen);
        (running..=running + crashed).contains(&number(texts[0]))
            && role(seen, "acceptors").len() == number(texts[1])
    }),
    ("“{}” is on no disk any more", |seen, texts| is_chosen(seen, texts) && holders(seen).0 == 0),
    ("{} gave no result, so the request went to {} automatically", |seen, texts| {
        seen.is_answered() && texts[0] != texts[1] && seen.holds(&format!("{}.chosen != none", texts[1]))
    }),
    ("The request went to {}, which answered the last one", |seen, texts| {
        let client = seen.client().unwrap();
        seen.held(&format!("{client}.answered > 0")) && seen.holds(&format!("{}.chosen != none", texts[0]))
    }),
    ("The request timed out and went to {}, which answered “{}”", |seen, texts| {
        result_is(seen, texts[1]) && seen.holds(&format!("{} learned {}", texts[0], texts[1]))
    }),
    ("Nothing is chosen yet", |seen, _| seen.holds("cluster.chosen = none")),
    ("Nothing is chosen", |seen, _| {
        seen.holds("cluster.chosen = none")
            && (seen.has_timed_actions() || !seen.comes_true("cluster.chosen != none"))
    }),
    ("No proposer learns the result", |seen, _| seen.holds("cluster.chosen != none and any client waits")),
    ("A value can still be chosen", |seen, _| seen.holds("cluster.chosen = none and no client waits")),
    // The proposal may be the scenario's own.
    ("The proposal gets no answer", |seen, _| {
        seen.holds("any client waits") && (seen.has_timed_actions() || !seen.comes_true("no client waits"))
    }),
    ("{} is stuck too", is_stuck),
    ("A higher ballot preempted {}", was_preempted),
    ("{} happened to want the same value", |seen, texts| {
        seen.holds(&format!("{0}.wish = {0}.chosen", texts[0]))
    }),
    ("{} is stuck", is_stuck),
    ("{} cannot finish a ballot", cannot_finish),
];

fn result_is(seen: &mut Seen, result: &str) -> bool {
    let client = seen.client().unwrap();
    // A scenario's own commands may follow the reader's.
    seen.is_answered() && (seen.has_timed_actions() || seen.fact(&client, "result") == result)
}

fn leads(seen: &mut Seen, texts: &[&str]) -> bool {
    seen.holds(&format!("{} leads", texts[0]))
}

const MULTI_PAXOS: &[Claim] = &[
    ("Your write is chosen for slot {}", |seen, texts| {
        (result_is(seen, "done") || result_is(seen, "set"))
            && seen.holds(&format!("any node.applied >= {}", texts[0]))
    }),
    ("Your write is committed", |seen, _| result_is(seen, "done") || result_is(seen, "set")),
    ("Your read returns “{}”", |seen, texts| result_is(seen, texts[0])),
    ("Your read returns a value", |seen, _| seen.is_answered()),
    ("Your read finds no value", |seen, _| result_is(seen, "no value")),
    ("Your compare-and-set changes nothing", |seen, _| result_is(seen, "not set: comparison failed")),
    ("the key does not have the expected value", |seen, _| result_is(seen, "not set: comparison failed")),
    ("Your {} gets no answer", |seen, _| seen.is_waiting()),
    ("{} of {} acceptors accepted it", |seen, texts| is_quorum_of_all(seen, texts)),
    ("a {} confirmed that {} still leads", |seen, texts| {
        leads(seen, &texts[1..]) || seen.held(&format!("{} leads", texts[1]))
    }),
    ("{} now leads", |seen, texts| {
        leads(seen, texts) && !seen.held(&format!("{} leads and 1 node leads", texts[0]))
    }),
    ("a {} promised its ballot", |seen, _| {
        let ballot = seen.fact(&leader(seen).unwrap(), "ballot");
        seen.count(&format!("{{}}.promised >= {ballot} or {{}} is down or {{}}.kept_out")) >= quorum(seen, 1)
    }),
    ("{} still acts as leader", |seen, texts| {
        leads(seen, texts) && leader(seen).is_some_and(|leader| leader != texts[0])
    }),
    ("{} still leads", |seen, texts| leads(seen, texts) && seen.held(&format!("{} leads", texts[0]))),
    ("{} has caught up with the leader, {}", |seen, texts| {
        leads(seen, &texts[1..]) && !seen.held(&format!("{}.applied >= {}.applied", texts[0], texts[1]))
    }),
    ("it has applied every chosen slot", |seen, _| {
        let [Action::Restart { node } | Action::Resume { node }] = seen.actions[..] else { return false };
        seen.now.conditions().workload.is_some() || seen.holds(&format!("no node.applied > {node}.applied"))
    }),
    ("No slot can be chosen", |seen, _| {
        let slots = (1..=seen.now.nodes())
            .filter_map(|node| seen.fact(&format!("n{node}"), "last_slot").parse::<u64>().ok());
        seen.has_timed_actions()
            || !seen.comes_true(&format!("any node.applied > {}", slots.max().unwrap_or(0)))
    }),
    ("a leader needs {} of the {} acceptors, and has only {} available", |seen, texts| {
        number(texts[0]) == quorum(seen, 1).max(quorum(seen, 2))
            && available(seen, "acceptors").len() == number(texts[2])
            && number(texts[2]) < number(texts[0])
    }),
    ("no proposer reaches {} of the {} acceptors", |seen, texts| {
        available(seen, "proposers").iter().all(|node| reach(seen, node) < number(texts[0]))
    }),
    // The checker compares the clients' history with a register, so a lost write would be a violation.
    ("Nothing is lost", |seen, _| seen.now.verdicts(seen.now.cursor(), Lang::En).is_empty()),
    ("The chosen slot {} is lost", |seen, texts| seen.holds(&format!("no node.applied >= {}", texts[0]))),
    ("{} proposes a second value for slot {}", |seen, _| seen.holds("violated")),
    ("the quorums of the two phases need not overlap", |seen, _| {
        quorum(seen, 1) + quorum(seen, 2) <= role(seen, "acceptors").len()
    }),
    ("That slot is chosen already", |seen, _| seen.holds("violated")),
];

fn run(protocol: &'static str, command: fn(&mut Stream) -> String, claims: &[Claim], moves: usize) {
    let tours = concat!(env!("CARGO_MANIFEST_DIR"), "/tours");
    let claims = [claims, SHARED].concat().leak();
    let tally = Monkey { protocols: PROTOCOLS, protocol, tours, command, claims }.run(moves);
    tally.assert_specific();
    assert!(tally.repairs > 5, "{tally:?}");
}

#[test]
fn a_repair_follows_the_readers_command_and_not_the_last_one_of_a_workload() {
    let script =
        Script { protocols: PROTOCOLS, text: include_str!("../tours/multi-paxos/leader-crash.lamp") };
    let mut player = script.player_at(2);
    make(&mut player, crash(4));
    make(&mut player, crash(3));
    make(&mut player, Action::Command { client: ClientId(1), command: "get unused".to_owned() });
    let verdict = make(&mut player, restart(3)).text();
    assert!(verdict.starts_with("Your read finds no value"), "{verdict}");
}

#[test]
fn a_log_that_is_stuck_names_the_acceptor_that_runs_without_its_disk() {
    let script =
        Script { protocols: PROTOCOLS, text: include_str!("../tours/multi-paxos/leader-crash.lamp") };
    let mut player = script.player_at(0);
    make(&mut player, crash(4));
    make(&mut player, crash(3));
    make(&mut player, Action::LoseDisk { node: lamplight_protocol::NodeId(1) });
    let verdict = make(&mut player, restart(2)).text();
    assert!(verdict.ends_with("Quinn may not vote after losing data."), "{verdict}");
}

#[test]
fn every_move_in_paxos_gets_a_true_verdict_within_six_seconds() {
    run("paxos", proposal, PAXOS, 250);
}

#[test]
fn every_move_in_multi_paxos_gets_a_true_verdict_within_six_seconds() {
    run("multi-paxos", command, MULTI_PAXOS, 150);
}
