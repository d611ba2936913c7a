//! The verdict and the picture agree on what became of the reader's payments.

use lamplight_commit::PROTOCOLS;
use lamplight_commit::TwoPhaseCommit;
use lamplight_commit::scene::situation::{Ending, Obstacle};
use lamplight_protocol::{ClientId, NodeId};
use lamplight_scene::workbench::Layouts;
use lamplight_scene::{Action, Lang, Player, registry};
use lamplight_sim::Unsynced;
use lamplight_sim::random::Stream;
use lamplight_testkit::moves::make;
use lamplight_testkit::questions::{crash, restart, send};
use lamplight_testkit::stills::Drawing;
use lamplight_testkit::tours::Script;
use lamplight_testkit::verdicts::Seen;

const BANK_B: NodeId = NodeId(2);

/// The tour's cluster, after Alice has sent 42 to Bob and this condition has come true.
fn paying_until(condition: &str) -> Player {
    let text = format!(
        "scenario two-phase-commit/commit\nformat 2\nclients 2\nset script = []\nwait until every node.log_durable >= 1\n\
         c1 transfer 42 from alice to bob\nexpect {condition}\nsay \"Go.\""
    );
    Script { protocols: PROTOCOLS, text: text.leak() }.player_at(0)
}

fn pay(player: &mut Player, amount: i64) -> String {
    make(player, send(&format!("transfer {amount} from alice to bob"))).text()
}

fn isolate_bank_b() -> Action {
    Action::Partition { groups: vec![vec![BANK_B]] }
}

#[track_caller]
fn assert_shows(player: &Player, present: &[&str], absent: &[&str]) {
    let picture = format!("{:?}", player.frame(Layouts::Picture, Lang::En).annotations.picture);
    for text in present {
        assert!(picture.contains(text), "“{text}” is missing: {picture}");
    }
    for text in absent {
        assert!(!picture.contains(text), "“{text}” is shown: {picture}");
    }
}

#[test]
fn a_bank_stays_blocked_when_the_other_one_crashes_in_doubt() {
    let mut player = paying_until("2 nodes are in doubt");
    make(&mut player, crash(1));
    make(&mut player, crash(2));
    assert_shows(&player, &["Transaction 1 is blocked"], &[]);
}

#[test]
fn a_second_payment_is_queued_and_the_restart_accounts_for_both() {
    let mut player = paying_until("2 nodes are in doubt");
    make(&mut player, crash(1));
    assert_eq!(
        pay(&mut player, 7),
        "Your payment of 7 is queued behind your payment of 42, because the coordinator is down. Bank A and bank B are blocked."
    );
    assert!(Drawing::on_phone(&player, Lang::En).says("queued"));
    assert_eq!(
        make(&mut player, restart(1)).text(),
        "Your payment of 7 committed, because every bank voted yes. Your earlier “pay 42” was answered (T201 committed). The coordinator has recovered."
    );
    assert_shows(&player, &["Transaction 202 has committed", "counts from 201 after its restart"], &[]);
    player.set_beats(Some(Lang::Zh));
    let chinese = player.commentary(Lang::Zh).unwrap().text();
    assert!(chinese.starts_with("你的转账 7 已提交，"), "{chinese}");
}

#[test]
fn payments_with_different_fates_are_told_apart() {
    let mut player = paying_until("c1 was answered and n1.phase = none");
    make(&mut player, crash(1));
    assert!(pay(&mut player, 1).starts_with("Your payment is still pending, because"));
    for amount in [500, 4] {
        pay(&mut player, amount);
    }
    let verdict = make(&mut player, restart(1)).text();
    let fates =
        "Your earlier “pay 1” was answered (T201 committed) and “pay 500” was answered (T202 aborted).";
    assert!(verdict.starts_with("Your payment of 4 committed") && verdict.ends_with(fates), "{verdict}");
}

#[test]
fn a_single_payment_is_called_retried_only_if_a_retry_ran_it() {
    for (condition, verdict) in [
        (
            "2 nodes are in doubt",
            "Your retried payment committed, because every bank voted yes. Its earlier attempt, transaction 1, aborted.",
        ),
        ("n1.phase = completing-commit", "Your payment committed"),
    ] {
        let mut player = paying_until(condition);
        make(&mut player, Action::Crash { node: NodeId(0), unsynced: Unsynced::Lost, unsent: 3 });
        let said = make(&mut player, restart(1)).text();
        assert!(said.starts_with(verdict), "{condition}: {said}");
    }
}

#[test]
fn an_unacknowledged_commit_does_not_hide_a_later_abort() {
    let mut player = paying_until("2 nodes committed and c1 was answered");
    make(&mut player, isolate_bank_b());
    assert!(pay(&mut player, 7).starts_with("Your payment aborted"));
    let earlier = ["Transaction 1", "committed", "text: \"yes\""];
    assert_shows(&player, &["Transaction 2 aborts", "abort, no record"], &earlier);
    make(&mut player, Action::Heal);
    assert_shows(&player, &["Transaction 2 aborts"], &earlier);
}

#[test]
fn the_picture_follows_the_verdict_between_two_aborts() {
    let mut player = paying_until("n3 is in doubt");
    make(&mut player, isolate_bank_b());
    assert!(pay(&mut player, 7).ends_with("Bank B is blocked."));
    assert_shows(&player, &["Transaction 2 aborts", "T1 in doubt"], &[]);
    let verdict = make(&mut player, Action::Heal).text();
    assert!(verdict.starts_with("Bank B has aborted transaction 1"), "{verdict}");
    assert_shows(&player, &["Transaction 1 aborts"], &["Transaction 2"]);
}

#[test]
fn a_result_has_one_color_on_the_track() {
    let mut player = paying_until("n3 is in doubt");
    let mut colors = std::collections::BTreeMap::new();
    let overdraft = send("transfer 500 from alice to bob");
    for action in [isolate_bank_b(), Action::Heal, overdraft.clone(), crash(3), overdraft] {
        make(&mut player, action);
        let view = format!("{:?}", player.tour_view(Lang::En));
        for band in view.split("Band { label: ").skip(1) {
            let (label, tone) = band.split_once(" }").unwrap().0.split_once(", tone: ").unwrap();
            assert_eq!(colors.entry(label.to_owned()).or_insert(tone.to_owned()), tone, "{label}");
        }
    }
    assert_eq!(colors["\"aborted\""], "Plain");
}

#[test]
fn money_in_an_unlisted_account_is_not_gone() {
    let mut player = paying_until("c1 was answered and n1.phase = none");
    make(&mut player, send("transfer 60 from bob@n3 to carol@n2"));
    let balances = ["Figure { value: \"300\"", "Number(58)", "Number(160)", "Number(82)"];
    assert_shows(&player, &balances, &["gone", "was 200"]);
    for name in ["dan", "eve"] {
        make(&mut player, send(&format!("transfer 5 from bob@n3 to {name}@n3")));
    }
    assert_shows(&player, &["Figure { value: \"500\"", "others"], &["gone"]);
}

#[test]
fn a_crash_that_loses_a_commit_record_says_so() {
    let mut player = paying_until("2 nodes committed and c1 was answered");
    let action = Action::Crash { node: BANK_B, unsynced: Unsynced::Lost, unsent: 0 };
    assert_eq!(
        make(&mut player, action).text(),
        "Transaction 1 committed, but bank B must apply it again: the crash lost its unsynced commit record. Its log keeps the change, so no money is lost."
    );
}

#[test]
fn a_crashed_coordinator_is_the_headline_and_the_repair_after_earlier_payments() {
    let mut player = paying_until("2 nodes committed and c1 was answered");
    make(&mut player, Action::Crash { node: BANK_B, unsynced: Unsynced::Lost, unsent: 0 });
    pay(&mut player, 7);
    let stuck = make(&mut player, crash(1));
    assert!(stuck.text().starts_with("No transaction can start"), "{}", stuck.text());
    assert!(stuck.offers[0].label.starts_with("Restart the coordinator"), "{:?}", stuck.offers);
    assert_shows(&player, &["Transaction 1 commits"], &[]);
    make(&mut player, restart(3));
    pay(&mut player, 10);
    assert_shows(&player, &["The coordinator is down, so no transaction can start."], &[]);
}

#[test]
fn an_isolated_coordinator_reaches_no_bank_even_if_one_has_crashed() {
    let mut player = paying_until("c1 was answered and n1.phase = none");
    make(&mut player, crash(3));
    make(&mut player, Action::Partition { groups: vec![vec![NodeId(0)]] });
    let verdict = pay(&mut player, 7);
    assert!(verdict.contains("the coordinator reaches no bank"), "{verdict}");
}

#[test]
fn a_repair_tells_the_fate_of_a_payment_whose_client_the_scenario_also_uses() {
    let bench = registry::open_among(PROTOCOLS, "two-phase-commit/presumed-commit?step=117", None);
    let mut player = Player::new(bench.ok().unwrap());
    player.set_beats(Some(Lang::En));
    make(&mut player, crash(1));
    assert!(pay(&mut player, 9).contains("because the coordinator is down"));
    let verdict = make(&mut player, restart(1)).text();
    assert!(verdict.contains("payment of 9 committed"), "{verdict}");
}

fn repay(amount: i64) -> Action {
    Action::Command { client: ClientId(1), command: format!("transfer {amount} from bob to alice") }
}

#[test]
fn a_second_clients_payment_has_its_payers_name() {
    let mut player = paying_until("c1 was answered and n1.phase = none");
    make(&mut player, crash(1));
    pay(&mut player, 9);
    assert!(make(&mut player, repay(-1)).text().starts_with("Bob's payment of −1 is still pending"));
    let verdict = make(&mut player, restart(1)).text();
    assert!(verdict.starts_with("Bob's payment of −1 is rejected, because an amount"), "{verdict}");
}

#[test]
fn the_last_of_two_equal_payments_gets_its_own_fate() {
    let mut player = paying_until("c1 was answered and n1.phase = none");
    make(&mut player, crash(1));
    pay(&mut player, 40);
    pay(&mut player, 40);
    assert_eq!(
        make(&mut player, restart(1)).text(),
        "Your payment of 40 aborted, because bank A voted no: Alice has only 18. Your earlier “pay 40” was answered (T201 committed). The coordinator has recovered."
    );
}

#[test]
fn a_payment_that_waits_for_the_coordinator_displaces_a_retried_one_from_the_headline() {
    let mut player = paying_until("2 nodes are in doubt");
    for action in [crash(1), restart(1), crash(1)] {
        make(&mut player, action);
    }
    assert!(pay(&mut player, 7).starts_with("Your payment is still pending"));
    assert_shows(&player, &["The coordinator is down, so no transaction can start."], &[]);
}

#[test]
fn the_headline_is_about_the_transaction_of_the_verdict() {
    let mut stream = Stream::new(123, 0);
    for condition in ["n2 holds locks", "n3 is in doubt", "2 nodes are in doubt", "n2 committed"].repeat(5) {
        let (mut player, mut trail) = (paying_until(condition), condition.to_owned());
        for _ in 0..6 {
            let (stage, node) = (player.bench().stage(Lang::En), stream.between(1, 3) as u16);
            let is_up = stage.parties.iter().any(|it| it.address.node() == Some(NodeId(node - 1)) && it.up);
            let action = match stream.between(0, 5) {
                0 => send("transfer 7 from alice to bob"),
                1 => repay(5),
                2 if stage.cuts.is_empty() => isolate_bank_b(),
                2 => Action::Heal,
                _ if is_up => crash(node),
                _ => restart(node),
            };
            let from = player.bench().cursor();
            trail += &format!("\n{action:?} → {}", make(&mut player, action.clone()).text());
            let (_, judgment) = Seen::<TwoPhaseCommit>::of(player.bench(), from);
            let lead = judgment.lead.any();
            let t = lead
                .downcast_ref()
                .and_then(Ending::transaction)
                .or(lead.downcast_ref().and_then(Obstacle::transaction));
            let Some(t) = t else { continue };
            let number = if t.incarnation == 1 { t.number } else { 100 * t.incarnation + t.number };
            let headline = player
                .frame(Layouts::Picture, Lang::En)
                .annotations
                .picture
                .as_ref()
                .map(|it| format!("{:?}", it.headline));
            assert!(
                headline.as_ref().unwrap().contains(&format!("ransaction {number} ")),
                "{trail}\n{headline:?}"
            );
        }
    }
}
