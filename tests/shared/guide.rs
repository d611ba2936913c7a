//! `say`, `show` and `name`, and the animation that they make.

use lamplight_lang::Lang;
use lamplight_protocol::NodeId;
use lamplight_scene::animation::{Length, Request};
use lamplight_scene::registry::run_script;
use lamplight_scene::script::Report;
use lamplight_sim::Address;

use crate::support::PROTOCOLS;

const STORY: &str = r#"protocol raft
name n1 "db-east"
nodes 3
figure controls=faults
say "Three "equal" nodes: #1 <b>"
fire election timer of db-east
show log
when db-east leads: say leader “它当选了。” # a comment
"#;

fn run(script: &str) -> Report {
    run_script(PROTOCOLS, script, None, Lang::En)
}

#[test]
fn a_guide_does_not_change_the_run() {
    for (guided, plain) in [
        (STORY, "protocol raft\nnodes 3\nfire election timer of n1\nwait until n1 leads"),
        (
            "protocol raft\nname c2 \"web shop\"\nweb-shop put a 1\nwhen web-shop.answered = 1: say web-shop \"A\"",
            "protocol raft\nc2 put a 1\nwait until c2.answered = 1",
        ),
        ("protocol raft\nsay \"A\"\nat step 1: crash n1", "protocol raft\nat step 1: crash n1"),
    ] {
        let [guided, plain] = [guided, plain].map(run);
        assert_eq!(guided.error, None);
        assert_eq!(guided.run.unwrap().link(), plain.run.unwrap().link());
    }
}

#[test]
fn a_stop_has_its_step_text_nodes_and_parts() {
    let report = run(STORY);
    let [first, last] = report.guide.stops.as_slice() else { panic!("{:?}", report.error) };
    assert_eq!(
        (first.step, first.caption(Lang::En).to_string().as_str()),
        (3, r#"Three "equal" nodes: #1 <b>"#)
    );
    assert_eq!(
        (last.step, last.caption(Lang::En).to_string().as_str()),
        (report.run.unwrap().cursor(), "它当选了。")
    );
    assert_eq!(last.highlighted, [Address::Node(NodeId(0))]);
    assert_eq!(first.parts.as_ref().unwrap().reserved, ["log"]);
    assert_eq!(last.parts.as_ref().unwrap().shown, ["log"]);
}

#[test]
fn its_words_remain_valid_labels() {
    for label in ["say", "show", "name", "figure"] {
        assert_eq!(run(&format!("protocol raft\nremember n1 as {label}\n{label} put a \"b\"")).error, None);
    }
}

#[test]
fn mistakes_are_reported_at_their_line() {
    for (lines, line, cause) in [
        ("say hello", 2, "double quotes"),
        ("say \"hello", 2, "closing quote"),
        (&format!("say \"{}\"", "灯".repeat(281)), 2, "281 characters"),
        (&"say \"A\"\n".repeat(41), 42, "at most 40 stops"),
        ("show logs\nsay \"A\"", 2, "Did you mean `log`?"),
        ("say \"A\"\nshow log", 3, "No `say` follows"),
        ("name n1 \"n2\"", 2, "already has a meaning"),
        ("name n1 \"db\"\nname n2 \"DB\"", 3, "already has a meaning"),
        ("crash n1\nname n1 \"db\"", 3, "belongs to the header"),
    ] {
        let error = run(&format!("protocol raft\n{lines}")).error.unwrap();
        assert!(error.line == line && error.text.contains(cause), "{}", error.text);
    }
}

#[test]
fn an_animation_has_the_names_and_captions_as_text() {
    let mut report = run(STORY);
    let mut bench = report.run.take().unwrap();
    bench.seek(5);
    let request = Request { width: 720, height: None, steps: 0..0, lang: Lang::En, has_controls: false };
    let animation = report.animate(bench.as_mut(), &request, Length::Natural).unwrap();
    assert!(animation.svg.contains(">db-east<") && !animation.svg.contains("n1"));
    assert!(animation.svg.contains("&lt;b&gt;") && !animation.svg.contains("<b>"));
    assert_eq!(animation.stills_ms.len(), 2);
    assert_eq!(bench.cursor(), 5);
}

#[test]
fn an_animation_plays_every_run_of_a_script() {
    let mut report =
        run("protocol raft\nnodes 3\n---\nsay \"First run.\"\n---\ncrash n3\nsay \"Second run.\"");
    let mut first = report.run.take().unwrap();
    let request = Request { width: 720, height: None, steps: 0..0, lang: Lang::En, has_controls: false };
    let animation = report.animate(first.as_mut(), &request, Length::Natural).unwrap();
    assert_eq!(animation.description, "First run. Second run.");
    assert!(animation.svg.contains("crashed"));
}

#[test]
fn the_author_is_told_of_steps_after_which_no_outcome_holds() {
    let script = |condition: &str| {
        let stops =
            "protocol raft\nnodes 3\nsay \"Start.\"\nwait 1s\nc1 put a 1\nchapter \"Write\"\nsay \"Sent.\"";
        format!(
            "{stops}\nwait until c1 was answered\nsay \"Done.\"\nwhatif \"And then?\"\ncrash n1\noutcome \"down\" {condition}\nend"
        )
    };
    let hint =
        |condition| run(&script(condition)).all_hints(Lang::En).into_iter().find(|it| it.contains("whatif"));
    assert_eq!(hint("n1 is down"), None);
    assert!(hint("n2 is down").unwrap().starts_with("Line 10: no `outcome` holds after "));
}

#[test]
fn the_poster_of_a_figure_with_controls_draws_its_command_box() {
    let svg = |has_controls| {
        let mut report = run("protocol raft\nnodes 3\nclients 1\nsay \"Before.\"\nc1 put cat tom");
        let mut bench = report.run.take().unwrap();
        let request = Request { width: 1_100, height: None, steps: 0..0, lang: Lang::En, has_controls };
        report.animate(bench.as_mut(), &request, Length::Natural).unwrap().svg
    };
    assert!(svg(true).contains(">put cat tom<"));
    assert!(!svg(false).contains("You (c1)"));
}

#[test]
fn a_what_if_stops_at_its_total_budget() {
    let mut report = run(include_str!("../field/protocols/long-what-if.lamp"));
    report.run_forks(Lang::En);
    let error = report.error.unwrap();
    assert!(error.line == 9 && error.message.contains("budget"), "{}", error.text);
}

#[test]
fn a_name_may_be_or_start_with_a_word_of_the_conditions() {
    for name in ["A", "The Hague", "Time server", "No 1", "A side"] {
        let report = run(&format!(
            "protocol raft\nnodes 3\nname n1 \"{name}\"
            fire election timer of n1
            expect sends PreVote from {name}
            expect {name} leads and {name}.term = 1 and the leader.term = 1
            expect a majority.commit_index = 1 and time > 0ms and no node is down"
        ));
        assert_eq!(report.error, None, "{name}");
        assert_eq!(report.expectations.iter().filter(|it| it.holds).count(), 3, "{name}");
    }
    let error = run("protocol raft\nnodes 3\nname n1 \"A\"\nexpect A.trem = 1").error.unwrap();
    assert!(error.text.contains("term"), "{}", error.text);
}
