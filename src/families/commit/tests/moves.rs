//! Every move of a reader ends in a true verdict.

use lamplight_commit::PROTOCOLS;
use lamplight_protocol::{ClientId, NodeId};
use lamplight_scene::{Action, Lang, Player, registry};
use lamplight_sim::random::Stream;
use lamplight_testkit::moves::{Claim, Monkey, Seen, captures, make};
use lamplight_testkit::questions::{crash, restart, send};
use lamplight_testkit::tours::Script;

fn command(stream: &mut Stream) -> String {
    let amount = stream.between(1, 60);
    match stream.between(0, 11) {
        0..=3 => format!("transfer {amount} from alice to bob"),
        4 | 5 => format!("transfer {amount} from bob to alice"),
        6 => format!("transfer {} from alice to bob", 200 + amount),
        7 => format!("transfer {amount} from bob to carol"),
        8 => "read alice@n2; read bob@n3".to_owned(),
        9 => format!("add alice@n2 {amount}"),
        10 => format!("write bob@n3 {amount}"),
        _ => format!("transfer -{amount} from alice to bob"),
    }
}

/// The address of `the coordinator` or of `Bank A`.
fn address(seen: &Seen, name: &str) -> String {
    let name = name.to_lowercase();
    seen.now.naming().find(name.trim_start_matches("the ")).unwrap_or_else(|| panic!("{name}")).to_string()
}

fn addresses(seen: &Seen, names: &str) -> Vec<String> {
    names.replace(" and ", ", ").split(", ").map(|name| address(seen, name)).collect()
}

/// Whether a condition holds for the named node, which is `{}` in it.
fn is(seen: &mut Seen, name: &str, condition: &str) -> bool {
    let node = address(seen, name);
    seen.holds(&condition.replace("{}", &node))
}

/// The client's new response. A scenario's own commands may follow the reader's, and replace it.
fn response_has(seen: &mut Seen, text: &str) -> bool {
    let Some(client) = seen.client() else { return false };
    seen.is_answered() && (seen.has_timed_actions() || seen.fact(&client, "result").contains(text))
}

fn is_committed(seen: &mut Seen) -> bool {
    response_has(seen, "")
        && (seen.has_timed_actions() || !response_has(seen, "aborted") && !response_has(seen, "rejected"))
}

/// Whether any step so far is narrated with this text.
fn has_happened(seen: &Seen, text: &str) -> bool {
    let text = text.to_lowercase();
    let sentences = seen.now.sentences(1, seen.now.cursor(), Lang::En);
    sentences.iter().any(|sentence| sentence.text.to_lowercase().contains(&text))
}

/// Whether a condition has held at any step of the run so far.
fn has_held(seen: &mut Seen, condition: &str) -> bool {
    let (condition, cursor) = (seen.now.condition(condition).unwrap(), seen.now.cursor());
    seen.now.copy().unwrap().until(&condition, 0, cursor).is_some()
}

fn never(seen: &mut Seen, condition: &str) -> bool {
    !seen.holds(condition) && (seen.has_timed_actions() || !seen.comes_true(condition))
}

fn are_blocked(seen: &mut Seen, texts: &[&str]) -> bool {
    let names = texts.last().unwrap();
    addresses(seen, names)
        .iter()
        .all(|bank| never(seen, &format!("not {bank} is in doubt or {bank}.locked = 0")))
}

fn is_cut(seen: &Seen, name: &str) -> bool {
    let node = address(seen, name);
    seen.now
        .stage(Lang::En)
        .cuts
        .iter()
        .any(|cut| [cut.from, cut.to].iter().any(|end| end.to_string() == node))
}

/// The run once every crashed node has restarted, the network has healed, and that has settled.
fn repaired(seen: &Seen) -> Box<dyn lamplight_scene::Workbench> {
    let mut run = seen.now.copy().unwrap();
    for party in run.stage(Lang::En).parties {
        let Some(node) = party.address.node() else { continue };
        let _ =
            run.act(if party.paused { Action::Resume { node } } else { Action::Restart { node } }, Lang::En);
    }
    let _ = run.act(Action::Heal, Lang::En);
    let settled = run.condition(&format!("at rest or time >= {}us", run.now_us() + 2_000_000)).unwrap();
    // A resumed bank may first handle thousands of resent messages.
    let step = run.until(&settled, run.cursor(), 20_000).unwrap();
    run.seek(step);
    run
}

fn holds_once_repaired(seen: &Seen, condition: &str) -> bool {
    let mut run = repaired(seen);
    let condition = run.condition(condition).unwrap();
    run.holds_at(&condition, run.cursor())
}

fn has_lost_disk(seen: &mut Seen, texts: &[&str]) -> bool {
    holds_once_repaired(seen, &format!("{}.kept_out", address(seen, texts[0])))
}

fn is_absent(seen: &mut Seen, text: &str) -> bool {
    let (name, fault) = text.split_once(" is ").or(text.split_once(" has ")).unwrap();
    match fault {
        "down" | "paused" => is(seen, name, &format!("{{}} is {fault}")),
        "unreachable" => is_cut(seen, name),
        "lost its disk" => has_lost_disk(seen, &[name]),
        _ => panic!("{text}"),
    }
}

/// No bank has lost its disk, no guess is wrong, and the checker finds the clients' history serializable.
fn loses_nothing(seen: &mut Seen, _: &[&str]) -> bool {
    let has_wrong_guess = seen.now.protocol() == "two-phase-commit" && seen.holds("cluster.hazard");
    let is_broken = seen.now.json().contains("break_rules\": {\n");
    !holds_once_repaired(seen, "any node.kept_out and not (n1.kept_out and 1 node.kept_out)")
        && !has_wrong_guess
        && (is_broken || seen.holds("violated") || seen.now.verdicts(seen.now.cursor(), Lang::En).is_empty())
}

/// `Alice with 70 and Bob with 130` is in the response.
fn has_balances(seen: &mut Seen, texts: &[&str]) -> bool {
    texts[0].split(" and ").all(|part| response_has(seen, part.rsplit(' ').next().unwrap()))
}

/// `transaction 2` as `t1.2`.
fn id(number: &str) -> String {
    match number.parse::<u32>() {
        Ok(plain @ ..200) => format!("t1.{plain}"),
        Ok(later) => format!("t{}.{}", later / 100, later % 100),
        Err(_) => format!("t{number}"),
    }
}

/// Whether a node has decided to `commit` or to `abort` a transaction.
fn is_decided(seen: &Seen, number: &str, verb: &str) -> bool {
    let (t, past) = (id(number), if verb == "commit" { "committed" } else { "aborted" });
    let texts = [
        format!("{t} {past}"),
        format!("{verb}s {t}"),
        format!("decides to {verb} {t}"),
        format!("{t}: {verb}"),
        format!("has not voted on {t}, so it {verb}s"),
    ];
    texts.iter().any(|text| has_happened(seen, text))
        || (verb == "abort"
            && has_happened(
                seen,
                &format!("no record of {t}, so it replies with the presumed outcome: abort"),
            ))
}

/// The same, and no running bank is still in doubt about it.
fn has_ended(seen: &mut Seen, number: &str, verb: &str) -> bool {
    let in_doubt = format!("{{}}.in_doubt has \"{}\" and not {{}} is paused", id(number));
    seen.count(&in_doubt) == 0 && is_decided(seen, number, verb)
}

fn is_uncertain_backup(seen: &mut Seen, texts: &[&str]) -> bool {
    let is_alone = has_happened(seen, &format!("{} is uncertain about t", texts[0]));
    is_alone || (has_happened(seen, &format!("{} aborts t", texts[0])) && has_happened(seen, "are uncertain"))
}

fn cannot_commit(seen: &mut Seen, texts: &[&str]) -> bool {
    is(seen, texts[0], "{} is down or {} is paused") || is_cut(seen, texts[0])
}

fn are_all_running(seen: &mut Seen, _: &[&str]) -> bool {
    let banks = (2..=seen.now.nodes()).map(|node| format!("n{node}"));
    let is_ready = |bank: String| {
        let cuts = seen.now.stage(Lang::En).cuts;
        let is_cut = cuts.iter().any(|cut| [cut.from.to_string(), cut.to.to_string()] == ["n1", &bank]);
        (!is_cut && seen.holds(&format!("{bank} is up and not {bank} is paused")))
            || holds_once_repaired(seen, &format!("{bank}.kept_out"))
    };
    banks.into_iter().all(is_ready) && seen.holds("n1 is up and not n1 is paused and not n1.kept_out")
}

/// The bank is down, and is in doubt when it restarts.
fn must_commit_again(seen: &mut Seen, name: &str) -> bool {
    let mut run = seen.now.copy().unwrap();
    let node = NodeId(address(seen, name)[1..].parse::<u16>().unwrap() - 1);
    let in_doubt = run.condition(&format!("{node} is in doubt")).unwrap();
    run.act(Action::Restart { node }, Lang::En).is_ok() && run.until(&in_doubt, run.cursor(), 200).is_some()
}

/// The opening sentence is about a response other than the subject's, and the rest is a true claim.
fn has_settled_others(seen: &mut Seen, texts: &[&str]) -> bool {
    let answered = |seen: &mut Seen, client| {
        let now: u64 = seen.fact(&format!("c{client}"), "answered").parse().unwrap();
        (0..now).rev().take_while(|count| seen.held(&format!("c{client}.answered <= {count}"))).count()
    };
    let responses: usize = (1..=seen.now.clients()).map(|client| answered(seen, client)).sum();
    let own = usize::from(seen.client().is_some() && !seen.is_waiting());
    let rest = CLAIMS.iter().find_map(|(pattern, check)| Some((captures(pattern, texts[1])?, check)));
    let (captured, check) = rest.unwrap_or_else(|| panic!("no claim matches “{}”", texts[1]));
    responses > own && check(seen, &captured)
}

const CLAIMS: &[Claim] = &[
    ("Your {}. {}", has_settled_others),
    // The reader's request.
    ("Your {} is queued behind {}", |seen, _| {
        seen.is_waiting() && seen.client().is_some_and(|client| seen.held(&format!("{client}.waiting")))
    }),
    ("Your {} is still pending", |seen, _| seen.is_waiting()),
    ("Your {} committed, but {} must apply it again", |seen, texts| {
        is_committed(seen) && must_commit_again(seen, texts[1])
    }),
    ("Your {} committed, but you get no answer", |seen, _| {
        seen.is_waiting() && has_held(seen, "any node committed")
    }),
    ("Your {} was rolled back, but you get no answer", |seen, _| {
        seen.is_waiting() && has_held(seen, "any node aborted")
    }),
    ("Your {} committed, but {} is blocked", |seen, texts| is_committed(seen) && are_blocked(seen, texts)),
    ("Your {} committed, but {} are blocked", |seen, texts| is_committed(seen) && are_blocked(seen, texts)),
    ("Your {} committed, but {} has not applied it", |seen, texts| {
        is_committed(seen) && cannot_commit(seen, &texts[1..])
    }),
    ("Your {} committed", |seen, _| is_committed(seen)),
    ("Your {} aborted", |seen, _| response_has(seen, "aborted")),
    ("Your {} is rejected", |seen, _| response_has(seen, "rejected")),
    ("Your {} gets no answer", |seen, _| seen.is_waiting()),
    ("It leaves {}", has_balances),
    ("It finds {}", has_balances),
    ("an amount cannot be negative", |seen, _| seen.now.json().contains("\"amount\": -")),
    ("{} is not a participant", |seen, texts| texts[0][1..].parse::<u16>().unwrap() > seen.now.nodes()),
    // Another transaction.
    ("Transaction {} committed, but {} must apply it again", |seen, texts| {
        is_decided(seen, texts[0], "commit") && must_commit_again(seen, texts[1])
    }),
    ("the crash lost its unsynced commit record", |seen, _| {
        let Action::Crash { node, .. } = seen.actions[0] else { return seen.has_timed_actions() };
        seen.held(&format!("{node}.log_durable < {node}.log_length"))
    }),
    ("Transaction {} committed, but {} has not applied it", |seen, texts| {
        cannot_commit(seen, &texts[1..]) && is_decided(seen, texts[0], "commit")
    }),
    ("Transaction {} has both committed and aborted", |seen, _| seen.holds("violated")),
    ("Transaction {} committed", |seen, texts| has_ended(seen, texts[0], "commit")),
    ("Transaction {} had no commit record and aborted", |seen, texts| has_ended(seen, texts[0], "abort")),
    ("Transaction {} aborted", |seen, texts| has_ended(seen, texts[0], "abort")),
    ("{} has committed transaction {}", |seen, texts| has_ended(seen, texts[1], "commit")),
    ("{} has aborted transaction {}", |seen, texts| has_ended(seen, texts[1], "abort")),
    // Why it ended so.
    ("it learned the decision from {}", |seen, texts| {
        let condition =
            seen.now.condition(&format!("delivers decision from {}", address(seen, texts[0]))).unwrap();
        let (from, to) = (seen.before.cursor(), seen.now.cursor());
        seen.now.copy().unwrap().until(&condition, from, to - from).is_some()
    }),
    ("every bank voted yes", |seen, _| has_held(seen, "sends vote") && !is_readers_no(seen)),
    ("no bank voted no", |seen, _| has_held(seen, "any node.outcome = dropped-out") && !is_readers_no(seen)),
    ("{} could decide alone", |seen, texts| {
        has_held(seen, &format!("delivers commit-one-phase to {}", address(seen, texts[0])))
    }),
    ("{} took over and found a pre-commit", |seen, texts| {
        has_happened(seen, &format!("{} commits t", texts[0])) && has_held(seen, "sends pre-commit")
    }),
    ("{} found no pre-commit", is_uncertain_backup),
    ("{} voted no: {} has only {}", |seen, texts| {
        // A bank that is down has no facts.
        let balance = format!("{}.balance = {}", address(seen, texts[0]), texts[2]);
        response_has(seen, "overdrawn")
            && (seen.has_timed_actions() || seen.holds(&balance) || holds_once_repaired(seen, &balance))
    }),
    ("{} voted no: {}", |seen, texts| {
        has_happened(seen, &format!("{} voted no because {}", texts[0], texts[1]))
    }),
    ("{} gave up: {}", |seen, texts| has_happened(seen, texts[1])),
    ("{} restarted during execution", |seen, texts| {
        has_held(seen, &format!("{}.starts > 1", address(seen, texts[0])))
    }),
    ("{} never voted yes", |seen, _| has_held(seen, "any node aborted")),
    ("it deadlocked with an older transaction", |seen, _| has_held(seen, "2 nodes.lock_waits >= 1")),
    ("not every bank was ready in time", |seen, _| {
        has_happened(seen, "timed out") || has_happened(seen, "did not arrive in time")
    }),
    ("the coordinator crashed before deciding", |seen, _| has_held(seen, "n1.starts > 1")),
    ("the coordinator had logged no commit", |seen, _| {
        has_held(seen, "n1.starts > 1") || seen.holds("n1 is down")
    }),
    ("every node crashed and none had logged a decision", |seen, _| {
        has_happened(seen, "after a total failure")
    }),
    // Waits.
    ("{} is blocked", are_blocked),
    ("{} are blocked", are_blocked),
    ("{} voted yes and {}", |seen, texts| seen.count("{} is in doubt") > 0 && is_absent(seen, texts[1])),
    ("{} crashed after voting and {}", |seen, texts| {
        seen.count("{} is in doubt and {}.starts > 1") > 0 && is_absent(seen, texts[1])
    }),
    ("{} is down", |seen, texts| is(seen, texts[0], "{} is down")),
    ("{} is paused", |seen, texts| is(seen, texts[0], "{} is paused")),
    ("{} is unreachable", |seen, texts| is_cut(seen, texts[0])),
    ("{} has lost its disk", has_lost_disk),
    ("No transaction can start", |seen, _| seen.holds("n1 is down or n1 is paused or n1.kept_out")),
    ("No transaction with {} can commit", cannot_commit),
    ("No transaction can commit", |seen, _| is_cut(seen, "coordinator")),
    ("the coordinator reaches no bank", |seen, _| {
        let cuts = seen.now.stage(Lang::En).cuts;
        (1..seen.now.nodes()).all(|bank| {
            seen.holds(&format!("{0} is down or {0} is paused", NodeId(bank)))
                || cuts.iter().any(|cut| {
                    [cut.from, cut.to]
                        .iter()
                        .filter_map(|end| end.node())
                        .filter(|it| it.0 == 0 || it.0 == bank)
                        .count()
                        == 2
                })
        })
    }),
    ("Transactions can commit", are_all_running),
    ("the coordinator reaches every bank", |seen, texts| {
        are_all_running(seen, texts) && seen.count("{}.kept_out") == 0
    }),
    ("the coordinator reaches every intact bank", are_all_running),
    ("{} has recovered", |seen, texts| {
        is(seen, texts[0], "{} is up and not {}.kept_out and not {} is in doubt")
    }),
    ("it replayed its log", |seen, _| matches!(seen.actions[..], [Action::Restart { .. }])),
    // Losses.
    ("No money is lost", loses_nothing),
    ("The locks stay, but no money is lost", |seen, texts| {
        seen.count("{} holds locks") > 0 && loses_nothing(seen, texts)
    }),
    ("Its log keeps the change, so no money is lost", |seen, texts| {
        loses_nothing(seen, texts) && holds_once_repaired(seen, "no node is in doubt or n1.kept_out")
    }),
    ("It moved no money", loses_nothing),
    ("It moved no money, and made way for the other", |seen, texts| {
        loses_nothing(seen, texts) && holds_once_repaired(seen, "no node.lock_waits >= 1 or n1.kept_out")
    }),
    ("The accounts of {} are lost", has_lost_disk),
    ("The accounts of {} remain lost", has_lost_disk),
    ("its disk held the only copy", |seen, _| matches!(seen.actions[..], [Action::LoseDisk { .. }])),
    ("No restart brings them back", |seen, _| holds_once_repaired(seen, "any node.kept_out")),
    ("{} cannot take part again", has_lost_disk),
    ("its disk held its accounts and its votes", |seen, _| seen.now.json().contains("lose_disk")),
    ("Atomicity is lost", |seen, _| seen.holds("violated")),
    ("{} got no pre-commit in time and aborted", is_uncertain_backup),
    ("{} committed it while {} aborted it", |seen, _| seen.holds("violated")),
    // An operator's guesses.
    ("The guess at {} is wrong", |seen, _| seen.holds("cluster.hazard")),
    ("The guess at {} is right", |seen, texts| !is(seen, texts[0], "{}.damaged >= 1")),
    ("transaction {} committed", |seen, texts| is_decided(seen, texts[0], "commit")),
    ("transaction {} aborted", |seen, texts| is_decided(seen, texts[0], "abort")),
    ("Only an operator can repair the accounts", |seen, _| holds_once_repaired(seen, "cluster.hazard")),
    ("{} has released its locks", |seen, texts| {
        is(seen, texts[0], "not {} is in doubt") || seen.has_timed_actions()
    }),
    ("an operator guessed that transaction {} {}", |seen, texts| {
        seen.count(&format!("{{}}.heuristic = {}", texts[1])) > 0
    }),
    ("The operator's guess may be wrong", |seen, _| {
        has_held(seen, "any node.heuristic != none") && !seen.holds("cluster.hazard")
    }),
    ("The damage from the wrong guess remains", |seen, _| seen.holds("cluster.hazard")),
    ("{} has forgotten a wrong guess", |seen, texts| is(seen, texts[0], "{}.damaged = none")),
    ("an operator told it to", |seen, _| matches!(seen.actions[..], [Action::Operation { .. }])),
    ("The damage report will return", |seen, _| holds_once_repaired(seen, "n1.damaged >= 1")),
    ("{} still remembers its wrong guess", |seen, texts| {
        holds_once_repaired(seen, &format!("{}.damaged >= 1", address(seen, texts[0])))
    }),
];

/// Whether the reader's own response reports a no.
fn is_readers_no(seen: &mut Seen) -> bool {
    !seen.has_timed_actions() && response_has(seen, "voted no")
}

fn make_moves(protocol: &'static str, moves: usize) {
    let tours = concat!(env!("CARGO_MANIFEST_DIR"), "/tours");
    let tally = Monkey { protocols: PROTOCOLS, protocol, tours, command, claims: CLAIMS }.run(moves);
    tally.assert_specific();
    assert!(tally.repairs > moves / 10, "{tally:?}");
}

#[test]
fn every_move_in_two_phase_commit_gets_a_true_verdict_within_six_seconds() {
    make_moves("two-phase-commit", 250);
}

#[test]
fn every_move_in_three_phase_commit_gets_a_true_verdict_within_six_seconds() {
    make_moves("three-phase-commit", 150);
}

#[test]
fn a_repair_tells_the_fate_of_a_payment_whose_client_the_scenario_also_uses() {
    let bench = registry::open_among(PROTOCOLS, "two-phase-commit/presumed-commit?step=117", None);
    let mut player = Player::new(bench.ok().unwrap());
    player.set_beats(Some(Lang::En));
    make(&mut player, crash(1));
    assert!(
        make(&mut player, send("transfer 9 from alice to bob"))
            .text()
            .contains("because the coordinator is down")
    );
    let verdict = make(&mut player, restart(1)).text();
    assert!(verdict.contains("payment committed"), "{verdict}");
}

#[test]
fn a_repair_tells_the_fate_of_the_readers_latest_payment() {
    let text = include_str!("../tours/two-phase-commit.lamp");
    let mut player = Script { protocols: PROTOCOLS, text }.player_at(0);
    make(&mut player, crash(1));
    make(&mut player, send("transfer 9 from alice to bob"));
    let command = "transfer -1 from bob to alice".to_owned();
    make(&mut player, Action::Command { client: ClientId(1), command });
    let verdict = make(&mut player, restart(1)).text();
    assert!(verdict.contains(" is rejected, because an amount"), "{verdict}");
}
