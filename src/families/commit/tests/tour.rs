//! The tour, and the script lines that make its strip.

use lamplight_commit::PROTOCOLS;
use lamplight_protocol::{ClientId, NodeId};
use lamplight_scene::commentary::Press;
use lamplight_scene::workbench::Layouts;
use lamplight_scene::{Action, Command, Lang, Player, registry};
use lamplight_testkit::moves::{make, play_to_verdict};
use lamplight_testkit::stills::Drawing;
use lamplight_testkit::tours::{Script, place, play_out, said, send};

static TOUR: Script = Script { protocols: PROTOCOLS, text: include_str!("../tours/two-phase-commit.lamp") };
/// The stops at which the banks have voted, only bank A has committed, the reader overdraws, and the banks are blocked.
const VOTED: usize = 3;
const HALF_DONE: usize = 6;
const OVERDRAW: usize = 9;
const BLOCKED: usize = 14;

fn payment(amount: i64) -> String {
    format!("transfer {amount} from alice to bob")
}

fn picture(player: &Player) -> String {
    format!("{:?}", player.frame(Layouts::Picture, Lang::En).annotations.picture)
}

#[test]
fn each_stop_is_translated_and_soon_reached() {
    TOUR.check_stops();
}

#[test]
fn the_banks_block_between_their_votes_and_the_first_decision() {
    let blocked = ["blocked until it returns, then aborts", "blocked until it returns, then commits"];
    TOUR.check_strip(&["aborts", blocked[0], blocked[1], "commits"]);
}

#[test]
fn the_total_counts_what_is_due_and_misses_what_is_gone() {
    let debit = "scenario two-phase-commit/commit\nset script = []\nc1 add alice@n2 -30\nexpect n2 committed\nsay \"Gone.\"";
    for (script, stop, total, share) in
        [(Script { text: debit, ..TOUR }, 0, 170, "gone"), (TOUR, HALF_DONE, 200, "due")]
    {
        let picture = picture(&script.player_at(stop));
        assert!(
            picture.contains(&format!("Figure {{ value: \"{total}\"")) && picture.contains(share),
            "{picture}"
        );
    }
}

#[test]
fn every_stop_offers_pay_and_no_raw_command() {
    let mut player = TOUR.player_at(0);
    for stop in 0..place(&player).stops {
        player.press(Press::Stop(stop), Lang::En).unwrap();
        let picture = picture(&player);
        assert!(picture.contains("button: \"Pay\"") && !picture.contains("@n"), "{stop}: {picture}");
        assert_eq!(picture.contains("Bob pays Alice"), place(&player).is_at_end, "{stop}");
    }
}

#[test]
fn next_alone_shows_the_banks_blocked() {
    let mut player = TOUR.player_at(0);
    for _ in 0..BLOCKED {
        player.press(Press::Next, Lang::En).unwrap();
        play_out(&mut player);
    }
    assert!(said(&player).text().contains("both are blocked"));
    assert!(picture(&player).contains("Transaction 1 is blocked") && picture(&player).contains("Lock(Bad"));
}

#[test]
fn the_banks_stay_blocked_on_the_readers_run_until_the_reader_restarts_the_coordinator() {
    let mut player = TOUR.player_at(BLOCKED);
    let stuck = make(&mut player, Action::Command { client: ClientId(0), command: payment(5) });
    assert!(
        stuck.text().ends_with("the coordinator is down. Bank A and bank B are blocked."),
        "{}",
        stuck.text()
    );
    player.press(Press::Repair(0), Lang::En).unwrap();
    assert!(play_to_verdict(&mut player, "").text().starts_with("Your payment of 5 committed"));
}

#[test]
fn a_payment_on_the_fork_tells_the_scripted_restart() {
    let mut player = TOUR.player_in_cell(TOUR.results()[2].1);
    play_out(&mut player);
    assert!(said(&player).text().ends_with("Play restarts it."), "{}", said(&player).text());
    let verdict = make(&mut player, Action::Command { client: ClientId(0), command: payment(5) });
    assert!(verdict.text().ends_with("“pay 30” was answered (T1 committed)."), "{}", verdict.text());
    assert!(verdict.lead.starts_with("Meanwhile, as scripted: The coordinator restarts"), "{}", verdict.lead);
}

#[test]
fn every_invitation_can_be_obeyed_with_any_amount() {
    assert!(said(&TOUR.player_at(0)).text().ends_with("with up to 100."));
    let others = |_: &str| Vec::from([1, 45, 70, 100, 101, 500, 0, -5, i64::MAX].map(payment));
    assert_eq!(TOUR.check_invitations(&others), 2);
}

#[test]
fn an_affordable_amount_goes_through_the_whole_tour() {
    for amount in [1, 45, 100] {
        let mut player = TOUR.player_at(0);
        send(&mut player, 0, &payment(amount));
        play_out(&mut player);
        assert!(place(&player).is_on_script() && picture(&player).contains(&format!("+{amount}")));
        let mut captions = String::new();
        for stop in 0..place(&player).stops {
            player.press(Press::Stop(stop), Lang::En).unwrap();
            captions += &said(&player).text();
        }
        let balances = format!("Alice has {} and Bob has {}", 100 - amount, 100 + amount);
        assert_eq!(captions.matches(&balances).count(), 2, "{captions}");
        assert!(!captions.contains("30") && !captions.contains('{'), "{captions}");
    }
}

#[test]
fn the_first_page_takes_the_readers_amount() {
    let text = include_str!("../../../../static/first-page/two-phase-commit.lamp");
    let mut player = Script { text, ..TOUR }.player_at(0);
    send(&mut player, 0, &payment(45));
    play_out(&mut player);
    assert!(place(&player).is_on_script() && picture(&player).contains("+45"));

    player.press(Press::Stop(place(&player).stops - 1), Lang::En).unwrap();
    assert!(said(&player).text().ends_with("Now pay an amount of your own."));
    send(&mut player, 0, &payment(5));
    assert!(play_to_verdict(&mut player, "").text().ends_with("Alice with 50 and Bob with 150."));
}

#[test]
fn an_amount_that_does_not_fit_the_story_gets_its_verdict_and_next_continues() {
    for (stop, amount, verdict, card) in [
        (
            0,
            250,
            "Your payment aborted, because bank A voted no: Alice has only 100. It moved no money.",
            "aborted",
        ),
        (
            0,
            -5,
            "Your payment is rejected, because an amount cannot be negative. No money is lost.",
            "rejected",
        ),
        (
            OVERDRAW,
            20,
            "Your payment committed, because every bank voted yes. It leaves Alice with 50 and Bob with 150.",
            "✓ committed",
        ),
    ] {
        let mut player = TOUR.player_at(stop);
        send(&mut player, 0, &payment(amount));
        assert_eq!(play_to_verdict(&mut player, "").text(), verdict);
        assert!(Drawing::on_phone(&player, Lang::En).says(card), "{card}");
        player.press(Press::Next, Lang::En).unwrap();
        play_out(&mut player);
        assert!(place(&player).is_on_script() && place(&player).stop == stop + 1);
    }
}

#[test]
fn why_marks_the_promises_of_blocked_banks_and_shows_the_split_without_the_wait() {
    let mut player = TOUR.player_at(BLOCKED);
    let plain = picture(&player);
    player.press(Press::Why(true), Lang::En).unwrap();
    assert_eq!(picture(&player).replace("is_evidence: true", "is_evidence: false"), plain);
    assert!(picture(&player).contains("prepared transaction 1") && picture(&player) != plain);
    player.press(Press::WithoutRule, Lang::En).unwrap();
    assert!(
        play_to_verdict(&mut player, "").text().starts_with("Transaction 1 has both committed and aborted")
    );
}

#[test]
fn a_lock_that_is_released_with_the_vote_breaks_the_promise() {
    let mut player = TOUR.player_at(VOTED);
    player.press(Press::Why(true), Lang::En).unwrap();
    player.press(Press::WithoutRule, Lang::En).unwrap();
    let verdict = play_to_verdict(&mut player, "").text();
    assert!(verdict.starts_with("Bank A may be unable to keep its promise: it released"), "{verdict}");
}

#[test]
fn each_stop_has_its_own_explanation() {
    TOUR.check_explanations("tests/transcripts/two-phase-commit-why.txt");
}

#[test]
fn each_goal_can_be_reached() {
    let (bank_a, bank_b) = (NodeId(1), NodeId(2));
    let repayment =
        Action::Command { client: ClientId(1), command: "transfer 10 from bob to alice".to_owned() };
    let mut player = TOUR.player_at(usize::MAX);
    let verdict = make(&mut player, repayment.clone()).text();
    assert_eq!(
        verdict,
        "Bob's payment of 10 aborted, because it deadlocked with an older transaction. Your payment of 30 committed."
    );
    assert!(picture(&player).contains("✓ committed") && !picture(&player).contains("waiting…"));
    assert_eq!(said(&player).goals.iter().filter(|goal| goal.is_reached).count(), 1);
    for stop in [
        Action::Crash { node: bank_a, unsynced: Default::default(), unsent: 0 },
        Action::Crash { node: bank_b, unsynced: Default::default(), unsent: 0 },
        Action::Partition { groups: vec![vec![bank_a]] },
        Action::Partition { groups: vec![vec![bank_b]] },
    ] {
        let wipe = vec![Action::LoseDisk { node: bank_b }, Action::Restart { node: bank_b }];
        TOUR.check_goals([vec![repayment.clone()], vec![stop], wipe]);
    }
}

#[test]
fn an_intervention_turns_the_markers_fork_into_the_readers_own() {
    let mut player = TOUR.player_in_cell(0);
    assert_eq!(place(&player).strip.unwrap().marker, Some(0));
    player.apply(Command::Act(Action::Pause { node: NodeId(1) }), Lang::En).ok().unwrap();
    assert_eq!(place(&player).strip.unwrap().marker, None);
    assert!(place(&player).is_own_run);
}

#[test]
fn no_caption_on_a_fork_of_the_strip_shows_a_transactions_id() {
    let mut captions = std::collections::BTreeSet::new();
    for (_, cell) in TOUR.results() {
        let mut player = TOUR.player_in_cell(cell);
        while player.is_moving() {
            player.tick(100_000);
            let frame = player.frame(lamplight_scene::workbench::Layouts::Picture, Lang::En);
            let shot = frame.annotations.traffic.shot.as_ref();
            captions.extend(shot.map(|it| format!("{} {}", it.caption.action, it.caption.outcome)));
        }
    }
    assert!(captions.iter().any(|caption| caption.contains("in doubt")), "{captions:#?}");
    assert!(captions.iter().all(|caption| !caption.contains("t1.")), "{captions:#?}");
}

#[test]
fn the_strip_follows_the_protocol_and_not_its_labels() {
    let (first_run, _) = TOUR.text.split_once("\n---").unwrap();
    let text = first_run.replace("set script = []", "set script = []\nbreak abort_when_all_are_in_doubt");
    let results = Script { text: text.leak(), ..TOUR }.results();
    assert_eq!(Vec::from_iter(results.iter().map(|(label, _)| label)), ["aborts", "commits"]);
}

#[test]
fn a_wrong_block_or_run_is_an_error_with_its_line() {
    let stops = "say \"Start.\"\nc1 add alice@n2 1\nwait 5ms\nsay \"Go.\"";
    let block = |lines: &str| format!("{stops}\nwhatif \"What?\"\n{lines}");
    let valid = "crash n1\noutcome \"up\" n2 is up\nend";
    for (lines, line, cause) in [
        (format!("whatif \"What?\"\n{valid}"), 2, "No `say` precedes"),
        (block("crash n1"), 6, "has no `end`"),
        (block("crash n1\nend"), 8, "expected `outcome`"),
        (block("or crash n1"), 7, "at most one `either`"),
        (block("crash n1\nsay \"Why?\""), 8, "an `outcome` to explain"),
        (block("since \"Vote\""), 7, "no earlier chapter `Vote`"),
        (block("outcome \"up\" n2 iz up"), 7, "Invalid condition"),
        (block(&format!("{valid}\nwhatif \"And?\"\n{valid}")), 10, "at most one `whatif`"),
        (format!("say \"Start.\"\nwhatif \"What?\"\n{valid}"), 3, "covers 0 steps"),
        (format!("{stops}\n---\nnodes 9\nsay \"More.\""), 7, "other numbers of nodes"),
        ("---\nwait 1ms\n".repeat(9), 19, "at most 8 runs"),
    ] {
        let script = format!("protocol two-phase-commit\n{lines}");
        let error = registry::run_script(PROTOCOLS, &script, None, Lang::En).error.expect(&script);
        assert!(error.line == line && error.message.contains(cause), "{script}\n{error}");
    }
}

#[test]
fn a_failed_expectation_of_a_later_run_is_a_notice_of_the_first() {
    let script = "protocol two-phase-commit\nwait 1ms\n---\nexpect now n1 is down";
    let report = registry::run_script(PROTOCOLS, script, None, Lang::En);
    assert!(
        report.run.unwrap().notices(Lang::En).concat().starts_with("Line 4: `expect now n1 is down` fails")
    );
}

#[test]
fn losing_the_coordinator_matters_more_than_a_bank_that_is_already_down() {
    let mut player = TOUR.player_at(HALF_DONE);
    make(&mut player, lamplight_testkit::questions::crash(3));
    let verdict = make(&mut player, Action::LoseDisk { node: NodeId(0) }).text();
    assert!(verdict.contains("the coordinator has lost its disk"), "{verdict}");
}

#[test]
fn a_link_opens_what_its_sender_saw() {
    TOUR.check_links();
}
