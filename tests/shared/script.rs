//! Scripts: the examples, the statements, errors, and the printer's round trip.

use lamplight_check::Checkable;
use lamplight_check::range::{self, check};
use lamplight_check::run::{Plan, Subject};
use lamplight_lang::Lang;
use lamplight_raft::Server;
use lamplight_scenario::{Scenario, json};
use lamplight_scene::Portray;
use lamplight_scene::registry::{line, protocol_of, run_script};
use lamplight_scene::script::{self, ScriptError};
use lamplight_wire::Host;
use serde_json::Value;

use crate::common::{assert_round_trip, opened, passed, report};
use crate::support::{PROTOCOLS, open_file};

const FIGURE_8: &str = include_str!("../../docs/scripts/raft-figure-8.lamp");
const PAXOS: &str = include_str!("../../docs/scripts/paxos-late-accept.lamp");
const BLOCKING: &str = include_str!("../../docs/scripts/two-phase-commit-blocking.lamp");
const EVERY_STATEMENT: &str = include_str!("every-statement.lamp");

fn error(text: &str) -> ScriptError {
    report(text).error.unwrap_or_else(|| panic!("no error in {text}"))
}

#[test]
fn a_script_yields_an_ordinary_run() {
    for text in [FIGURE_8, PAXOS, BLOCKING, EVERY_STATEMENT] {
        let mut run = passed(text);
        assert_eq!(run.branches().len(), 1);
        for source in [run.link(), run.json(), text.to_owned()] {
            let mut again = opened(&source);
            assert_eq!((again.digest(), again.notices(Lang::En)), (run.digest(), Vec::new()));
        }
    }
}

#[test]
fn figure_8_violates_safety_only_without_the_commit_rule() {
    assert!(FIGURE_8.lines().count() <= 25);
    // The moments of the figure: entry 2 of term 2 is on a majority, and is overwritten all the same.
    let (story, _) = FIGURE_8.split_once("expect violated").unwrap();
    let kept = story.replace("break commit_earlier_term", "")
        + "expect n5 leads and n3.last_log_term = 3\nexpect never violated within 1s\n";
    for seed in 1..=5 {
        let seeded = |text: &str| text.replace("protocol raft", &format!("protocol raft\nseed {seed}"));
        for (text, commits) in [(FIGURE_8, true), (&kept, false)] {
            let mut run = passed(&seeded(text));
            let mut reaches = |text: &str| {
                let (condition, steps) = (run.condition(text).unwrap(), run.cursor());
                run.until(&condition, 0, steps).is_some()
            };
            assert!(reaches("n1 leads and n1.term = 4 and n3.durable_index = 2 and n3.last_log_term = 2"));
            assert_eq!(reaches("n1.commit_index = 2"), commits);
        }
    }
}

#[test]
fn a_failed_expectation_says_what_was_found() {
    // Here n5 hears of the second ballot, so it refuses the late accept.
    let text = "protocol paxos\nn4 proposes Y\nhold accept from n4\nn1 proposes X\n\
        when cluster.chosen = X: release accept from n4 to n5\nexpect n5 accepted Y\nexpect n5 accepted X";
    let report = run_script(PROTOCOLS, text, None, Lang::En);
    assert_eq!(report.error, None);
    let [failed, met] = report.expectations.as_slice() else { panic!("{:?}", report.expectations) };
    assert_eq!((failed.line, failed.holds, met.holds), (6, false, true));
    assert!(failed.message.ends_with(r#"Found: n5.accepted_value = "X"."#), "{}", failed.message);
    assert_eq!(report.run.unwrap().notices(Lang::En), [failed.message.as_str()]);
}

#[test]
fn actions_happen_at_their_exact_time_even_in_an_idle_cluster() {
    let run = passed(
        "protocol paxos\ncrash n5\nhold Request\nc1 propose X\nat 123ms: restart n5\nwait 7ms\nrelease any",
    );
    assert_eq!(run.now_us(), 130_000);
    // Far more waits than a history has branches.
    let run = passed(&format!("protocol raft\nnodes 3\n{}", "wait 7ms\npause n1\nresume n1\n".repeat(70)));
    assert_eq!(run.now_us(), 490_000);
}

#[test]
fn the_last_matching_rule_applies_and_copies_are_not_copied() {
    passed(
        "protocol paxos\nnodes 3\ndrop prepare\nallow prepare to n2\nduplicate promise\nn1 proposes X\n\
        expect never delivers prepare to n3 within 50ms\nexpect now cluster.chosen = X\nexpect at rest",
    );
    let run = passed("protocol paxos\nnodes 3\nduplicate prepare to n2\nn1 proposes X\nwait until at rest");
    assert_eq!(run.deeds(Lang::En).len(), 2);
}

#[test]
fn errors_have_a_position_and_a_suggestion_in_both_languages() {
    for (body, line, column, said) in [
        ("crsh n1", 2, 1, "Did you mean `crash`?"),
        ("\n  crash n9", 3, 9, "`nodes 5`"),
        ("crash n1 unsinced=lost", 2, 10, "did you mean `unsynced`?"),
        ("hold AppendEntrys from n1", 2, 6, "Did you mean `AppendEntries`?"),
        ("fire elektion timer of n1", 2, 6, "Did you mean `Election`?"),
        ("when n1.trem = 2: heal", 2, 9, "Did you mean `term`?"),
        ("when n1 leads", 2, 14, "when n1 leads: crash n1"),
        ("delay any by 61s\nwait 400ms", 2, 14, "at most 60s"),
        ("wait 500", 2, 6, "`wait 500ms`"),
        ("c1 putt a 1", 2, 4, "put a 1"),
        ("break vote_twise", 2, 7, "did you mean `vote_twice`?"),
        ("seed 2\nnodes 0\nclients 2", 3, 7, "nodes"),
        ("set nodes.x = 1", 2, 5, "expected an integer"),
        ("format 4", 2, 8, "`format 1`"),
        ("heal\nseed 2", 3, 1, "Move it above"),
        ("restart n1", 2, 1, "n1 is running"),
        ("crash leader", 2, 7, "cluster.leader != none"),
        ("wait 20ms\nat 10ms: heal", 3, 1, "move this one up"),
        ("when n1 is down within 1ms: heal", 2, 1, "Found: n1.up = yes."),
    ] {
        let text = format!("protocol raft\n{body}");
        let error = error(&text);
        assert_eq!((error.line, error.column), (line, column), "{error}");
        assert!(error.text.contains(said), "{error}");
        let chinese = run_script(PROTOCOLS, &text, None, Lang::Zh).error.unwrap();
        assert!(
            chinese.text.starts_with(&format!("第 {line} 行，第 {column} 列："))
                && !chinese.message.is_ascii()
        );
    }
    assert!(error("protocol rafd").text.ends_with("Did you mean `raft`?"));
    assert!(error("scenario raft/clam").text.contains("Unknown scenario"));
    assert!(error("crash n1").text.contains("`protocol raft`"));
}

#[test]
fn scripts_and_their_runs_are_bounded() {
    assert!(error(&format!("protocol raft\n{}", "#".repeat(script::BYTES_MAX))).text.contains("1 MiB"));
    assert!(error(&format!("protocol paxos\n{}", "allow any\n".repeat(300))).text.contains("too many"));
    assert!(
        error(&format!("protocol paxos\n{}", "expect now n1 is up\n".repeat(6_000)))
            .text
            .contains("too long")
    );
    let endless = report("protocol raft\nnodes 1\nwait 24h");
    let text = endless.error.unwrap().text;
    assert!(text.contains("limit of 200000 steps") && text.contains("shorter time"), "{text}");
    assert_eq!(endless.run.unwrap().cursor(), script::STEPS_MAX);
}

#[test]
fn editors_and_input_methods_do_not_change_the_run() {
    let digest = passed(PAXOS).digest();
    let utf16: Vec<u8> =
        [0xFEFF].into_iter().chain(PAXOS.encode_utf16()).flat_map(u16::to_le_bytes).collect();
    let texts = [
        format!("\u{feff}{}", PAXOS.replace('\n', "\r\n")),
        PAXOS.replace('\n', "\r"),
        PAXOS.replace(' ', "\t"),
        PAXOS.replace(' ', "\u{3000}").replace(':', "：").replace('=', "＝").replace('#', "＃"),
        format!(
            "```text\n{}```\n",
            PAXOS.replace("protocol paxos", "Protocol: Paxos").replace("hold", "  HOLD")
        ),
    ];
    for bytes in texts.iter().map(String::as_bytes).chain([&*utf16]) {
        let run = open_file(bytes, bytes.len() as u64, None);
        assert_eq!(run.map_err(|error| error.cause).unwrap().digest(), digest);
    }
    assert!(texts.iter().all(|text| protocol_of(text).as_deref() == Some("paxos")));
    assert!(passed("protocol raft\nc1 put a 你好，世界 # a comment").json().contains("\"你好，世界\""));
}

#[test]
fn an_engine_opens_a_script_at_its_start_and_reports_to_an_editor() {
    static RAFT: &[lamplight_scene::registry::Protocol] = &[line::<Server>()];
    let mut host = Host::new(RAFT, || 0.0);
    let result = |text: &str| serde_json::from_str::<Value>(&host.script_json(text, Lang::En)).unwrap();
    let done = result("nodes 3\nwait 100ms\ncrash n1\nexpect now n1 is up");
    assert!(
        done["error"].is_null() && done["protocol"] == "raft" && done["expectations"][0]["holds"] == false
    );
    assert_eq!(done["steps"], opened(done["link"].as_str().unwrap()).cursor());
    let other = result(PAXOS);
    assert!(other["link"].is_null() && other["protocol"] == "paxos" && other["error"]["line"] == 2);
    assert!(result("crash n1\ncrash n1")["link"].is_string());

    host.open_text(FIGURE_8, None, Lang::En).unwrap();
    assert_eq!(host.step(0), Ok(5));
    assert!(host.until("violated", 1_000, Lang::En).unwrap().is_some());
    assert!(host.open_text("\nprotocol raft\ncrsh n1", None, Lang::Zh).unwrap_err().starts_with("第 3 行"));
}

#[test]
fn every_statement_is_printed_and_read_back() {
    let text = assert_round_trip(&json::read::<Server>(&passed(EVERY_STATEMENT).json()).unwrap());
    assert!(
        text.starts_with("protocol raft\nseed 7\nnodes 3\nclients 2\nset network.latency_us_min = 2ms\n"),
        "{text}"
    );
    assert!(text.contains("at step 3: fire election timer of n1\n") && !text.contains(" event "), "{text}");
}

#[test]
fn failures_of_the_checker_are_printed_and_read_back() {
    fn of<P: Portray + Checkable>() -> usize
    where
        Subject<P>: Sync,
        range::Report<P>: Send,
    {
        let mut count = 0;
        for rule in P::RULES.iter().take(3) {
            let subject = Subject::<P>::Protocol { nodes: 5, adjust: |_| {}, broken: Some(rule.index) };
            let plan = Plan { steps: 1_500, ..Plan::of::<P>() };
            for (seed, failure) in check(&subject, 0..8, plan, 1).failures.into_iter().take(2) {
                let mut scenario = Scenario::of_setup((*failure.setup).clone(), seed);
                (scenario.interventions, scenario.cursor) = (failure.interventions, failure.steps);
                assert!(assert_round_trip(&scenario).contains(&format!("break {}\n", rule.name)));
                count += 1;
            }
        }
        count
    }

    for count in [of::<Server>(), of::<lamplight_paxos::Synod>(), of::<lamplight_commit::TwoPhaseCommit>()] {
        assert!(count > 0);
    }
}
