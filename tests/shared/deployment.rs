//! An author's own system: groups, round-trip times and words, and the scripts that authors have written.

use lamplight_lang::Lang;
use lamplight_scene::animation::{Animation, Length, Request};
use lamplight_scene::parts::Parts;
use lamplight_scene::registry::run_script;
use lamplight_scene::script::Report;
use lamplight_wire::Host;

use crate::support::PROTOCOLS;

fn field(name: &str) -> String {
    std::fs::read_to_string(format!("{}/../field/figures/{name}.lamp", env!("CARGO_MANIFEST_DIR"))).unwrap()
}

fn run(script: &str) -> Report {
    run_script(PROTOCOLS, script, None, Lang::En)
}

fn passing(script: &str) -> Report {
    let report = run(script);
    assert_eq!(report.error, None, "{script}");
    assert!(report.expectations.iter().all(|it| it.holds), "{:#?}", report.expectations);
    report
}

fn animation(script: &str, length: Length) -> Animation {
    let mut report = passing(script);
    let mut bench = report.run.take().unwrap();
    let request = Request { width: 720, height: None, steps: 0..0, lang: Lang::En, has_controls: false };
    report.animate(bench.as_mut(), &request, length).unwrap()
}

fn assert_drawn(script: &str, texts: &[&str]) -> String {
    let svg = animation(script, Length::Natural).svg;
    for text in texts {
        assert!(svg.contains(&format!(">{text}")), "no `{text}` in the picture of\n{script}");
    }
    svg
}

#[test]
fn the_authors_scripts_hold() {
    let names = "ballot bank etcd hints learner name-in-command partition rabbit regions table zones";
    for name in names.split(' ') {
        passing(&field(name));
    }
}

#[test]
fn the_figures_of_real_pages_hold_with_all_their_words() {
    for name in ["dotnet", "mesos", "nats", "oceanbase", "riak", "tidb"] {
        let hints = passing(&field(name)).all_hints(Lang::En).concat();
        assert!(!hints.contains("no label"), "{name}: {hints}");
    }
}

#[test]
fn a_response_fades_after_a_later_crash() {
    let Report { run: Some(mut bench), guide, .. } = passing(&field("etcd")) else { panic!() };
    let faded = Vec::from_iter(guide.stops.iter().map(|stop| {
        bench.seek(stop.step);
        format!("{:?}", bench.frame(Lang::En).annotations.picture).contains("tone: Absent })")
    }));
    assert_eq!(faded, [false, false, true, false]);
}

#[test]
fn a_misread_number_or_mark_gets_a_hint() {
    assert!(run(&field("voters")).hints.concat().contains("[1, 2, 3] means [n2, n3, n4]"));
    assert!(run(&field("comma")).hints.concat().contains("part of the word `1,`"));
    assert_eq!(run(&field("learner")).all_hints(Lang::En), Vec::<String>::new());
}

#[test]
fn rtt_lasts_where_delay_runs_out_of_interventions() {
    let script = field("two-sites");
    assert!(run(&script).hints.concat().contains("use `group` and `rtt`"));
    let (before, after) = (script.split_once("delay").unwrap().0, script.split_once("workload").unwrap().1);
    passing(&format!("{before}group \"a\" n1 n2 n3\ngroup \"b\" n4 n5\nrtt a b 60ms\nworkload{after}"));
}

#[test]
fn groups_and_words_do_not_change_the_run() {
    let words =
        field("zones").replace("name c1", "word put \"set {1}\"\nword AppendEntries \"MsgApp\"\nname c1");
    let [grouped, worded, plain] =
        [field("regions"), words, field("zones")].map(|script| passing(&script).run.unwrap().link());
    assert_eq!([&grouped, &worded], [&plain, &plain]);
}

#[test]
fn a_write_takes_the_round_trip_to_the_nearest_majority_for_the_whole_run() {
    let script = r#"protocol raft
format 2
nodes 3
group "east" n1 c1
group "west" n2
group "far" n3
rtt east west 30ms
rtt east far 70ms
rtt west far 70ms
fire election timer of n1
wait 60s
say "Before."
c1 put a 1
when c1.answered = 1: say "With west."
crash west
expect now west is down and no node in east is down
c1 put a 2
when c1.answered = 2: say "Without west."
"#;
    let report = passing(script);
    let mut bench = report.run.unwrap();
    let times_ms = Vec::from_iter(report.guide.stops.iter().map(|stop| {
        bench.seek(stop.step);
        bench.now_us() / 1_000
    }));
    let (near, far) = (times_ms[1] - times_ms[0], times_ms[2] - times_ms[1]);
    assert!((28..50).contains(&near) && (66..90).contains(&far), "{near} ms and {far} ms");
}

#[test]
fn every_protocol_draws_its_groups_and_takes_one_down() {
    for (protocol, command) in [
        ("raft", "put a 1"),
        ("multi-paxos", "put a 1"),
        ("paxos", "propose tea"),
        ("two-phase-commit", "transfer 30 from alice@n2 to bob@n3"),
        ("consistent-hashing", "put a 1"),
    ] {
        let script = format!(
            "protocol {protocol}\nformat 2\nnodes 3\nzone \"a <1>\" n1 n2\nzone \"west\" n3\nrtt \"a <1>\" west 8ms\n\
             say \"Up.\"\nc1 {command}\nexpect c1 was answered\ncrash west\nsay west \"Down.\"\nrestart west\nexpect not west is down"
        );
        assert_drawn(&script, &["a &lt;1&gt;<", "west<", "8 ms<", "down<"]);
        assert_drawn(&script.replace("crash west", "pause n1\ncrash west"), &["paused<"]);
    }
}

#[test]
fn a_figure_has_the_authors_words_and_no_headline() {
    let words =
        "word put \"publish {1}-{2}\" \"confirmed\" \"{1}-{2}\"\nword AppendEntries \"replicate\"\nname c1";
    let script = field("rabbit").replace("name c1", words);
    let svg =
        assert_drawn(&script, &["publish order-1<", "→ confirmed<", "order-2<", "replicate<", "committed<"]);
    assert!(!svg.contains("put order") && !svg.contains(">AppendEntries<") && !svg.contains(" leads"));
    let svg = assert_drawn(&script.replacen("fire", "hide key\nshow headline\nfire", 1), &[]);
    assert!(!svg.contains(">committed<") && svg.contains(" leads"));
}

#[test]
fn any_label_can_be_replaced_and_an_unused_word_gets_a_hint() {
    let words = "word follower \"peer\"\nword crashed \"failed\"\nword \"down\" \"lost site\"\nword candidate \"\"\n\
                 word copies \"replicas\"\nword \"65 ms\" \"about 65 ms\"\nword Folower \"x\"\nword put";
    let script = field("etcd").replace("word put", words).replace(".etcd.default", "");
    let svg = assert_drawn(&script, &["peer<", "failed<", "lost site<", "replicas<", "about 65 ms<"]);
    assert!(
        ["follower", "crashed", "candidate", "copies", "done"]
            .iter()
            .all(|ours| !svg.contains(&format!(">{ours}")))
    );
    assert!(passing(&script.replace("Folower", "?")).all_hints(Lang::En).concat().contains("`down`"));
    // A reader's browser does not search.
    assert_eq!(passing(&script).hints, Vec::<String>::new());
    let hints = passing(&script).all_hints(Lang::En);
    assert!(
        hints.len() == 1 && hints[0].contains("`Folower`") && hints[0].contains("`majority`"),
        "{hints:?}"
    );
}

#[test]
fn each_outcome_has_its_own_words_and_a_failure_never_reads_as_success() {
    let script = r#"protocol two-phase-commit
nodes 3
name n1 "manager"
word transfer "Commit" "all done"
word "vote yes" "Prepared"
word "vote no" "ForceRollback"
say "Idle."
c1 transfer 1000 from alice@n2 to bob@n3
when c1 was answered: say "Refused."
"#;
    assert_eq!(passing(script).all_hints(Lang::En), Vec::<String>::new());
    let svg = assert_drawn(script, &["Prepared<", "ForceRollback<", "→ T1 aborted"]);
    assert!(!svg.contains("all done"));
    assert_drawn(&script.replace("1000", "1"), &["→ all done<"]);
}

#[test]
fn a_stop_can_leave_out_its_messages_and_a_log_its_no_ops() {
    let script = "protocol raft\nformat 2\nnodes 3\nname n1 \"a\"\nhide no-ops messages\nwhen any node leads: say \"A\"\n\
                  show messages\nsay \"B\"\nc1 put k v\nwhen c1 was answered: say \"C\"";
    assert!(!assert_drawn(script, &["k=v<"]).contains(">no-op<"));
    let Report { run: Some(mut bench), guide, .. } = passing(script) else { panic!() };
    let [hidden, shown] = [0, 1].map(|stop| {
        bench.seek(guide.stops[stop].step);
        bench
            .frame_with(&Parts::of_stop(&guide.stops[stop]).unwrap(), Lang::En)
            .annotations
            .traffic
            .tokens
            .len()
    });
    assert!(hidden == 0 && shown > 0);
}

#[test]
fn named_nodes_keep_every_released_part() {
    for (protocol, parts) in [
        ("raft", "terms votes copies reads log commands state disk lines clients"),
        ("paxos", "roles promised accepted promises votes quorums"),
        ("multi-paxos", "promises votes log chosen state"),
        ("two-phase-commit", "balances locks votes log"),
        ("consistent-hashing", "hash quorums responses versions"),
    ] {
        for part in parts.split(' ') {
            // Without names, `disk` too is a part only beside the log.
            let base = if protocol == "raft" { "log" } else { "none" };
            passing(&format!(
                "protocol {protocol}\nname n1 \"east\"\nshow {base} {part}\nwait 1s\nsay \"A\""
            ));
        }
    }
}

#[test]
fn a_label_may_appear_only_in_a_later_run() {
    let script = "protocol raft\nname n1 \"east\"\nword leader \"primary\"\nword Heartbeat \"\"\nsay \"A\"\n---\nwhen any node leads: say \"B\"";
    assert!(!passing(script).all_hints(Lang::En).concat().contains("`leader`"));
    assert_drawn(script, &["primary<"]);
}

#[test]
fn the_ring_lists_every_server_with_its_copy() {
    assert!(assert_drawn(&field("hints"), &["replica_2<", "alice<"]).contains("hint for replica_2<"));
}

#[test]
fn an_authors_noun_replaces_ours() {
    let script = r#"protocol two-phase-commit
nodes 3
word bank "shard"
word account "row"
word money "stock"
show headline
c1 transfer 1000 from alice@n2 to bob@n3
say "Sent."
expect shard A aborted
say "Refused."
c1 transfer 1 from alice@n2 to bob@n3
expect shard A is in doubt and shard B is in doubt
say "Prepared."
"#;
    let svg = assert_drawn(script, &["shard A<", "shard B<"]);
    assert!(svg.contains("its rows") && svg.contains("every shard"));
    let mut bench = passing(script).run.unwrap();
    let captions =
        String::from_iter((1..=bench.cursor()).filter_map(|step| Some(bench.caption(step, Lang::En)?.text)));
    assert!(captions.contains("a row would be overdrawn"));
    for noun in ["bank", "Bank", "account", "money"] {
        assert!(!svg.contains(noun) && !captions.contains(noun), "{noun} in {captions}");
    }
}

#[test]
fn a_named_node_has_no_address_in_its_ballot() {
    let svg = assert_drawn(&field("ballot"), &["1.1<"]);
    let mut bench = passing(&field("ballot")).run.unwrap();
    let captions =
        String::from_iter((1..=bench.cursor()).filter_map(|step| Some(bench.caption(step, Lang::En)?.text)));
    assert!(!svg.contains("1.n") && !captions.contains("1.n") && captions.contains("1.1"), "{captions}");
}

#[test]
fn the_crash_of_a_whole_group_is_told_as_that() {
    let mut bench = passing("protocol raft\nnodes 3\nzone \"east\" n1 n2\ncrash east").run.unwrap();
    let [first, last] = [1, 0].map(|back| bench.caption(bench.cursor() - back, Lang::En).unwrap().text);
    assert!(first.starts_with("n1 crashes") && last == "Every node in east crashes.", "{first} {last}");
}

fn opened(source: &str) -> Host {
    let mut host = Host::new(PROTOCOLS, || 0.0);
    host.open_text(source, None, Lang::En).unwrap();
    host
}

fn drawn(host: &mut Host, picture: &str) -> String {
    host.draw_text(&format!(r#"{{"picture": "{picture}", "width": 688, "height": 400}}"#), Lang::En).unwrap()
}

#[test]
fn a_shared_link_keeps_names_groups_and_words() {
    let mut sender = opened(&field("etcd"));
    sender.seek(400).unwrap();
    sender.act(r#"{"crash": {"node": 4}}"#, Lang::En).unwrap();
    let link = drawn(&mut sender, "link");
    let mut receiver = opened(&format!(
        "See https://example.org/#{}\n{}.",
        &link[..link.len() - 20],
        &link[link.len() - 20..]
    ));
    let poster = drawn(&mut receiver, "poster");
    assert!(poster.contains(">europe-west1<") && poster == drawn(&mut sender, "poster"));
    // A release without attachments reads the same run.
    assert_eq!(receiver.link_text(), sender.link_text());
    assert!(link.starts_with(&(sender.link_text().unwrap() + ".")));

    let error = Host::new(PROTOCOLS, || 0.0).open_text(&link[..link.len() - 9], None, Lang::En).unwrap_err();
    assert!(error.contains("damaged"), "{error}");
    let mut plain = opened("protocol raft\ncrash n1");
    assert_eq!(drawn(&mut plain, "link"), plain.link_text().unwrap());
}

#[test]
fn a_shared_link_has_none_of_its_scripts_comments() {
    let link = drawn(&mut opened("# secret\nprotocol raft\nname n1 \"east\" # secret\nsay \"#1\""), "link");
    let script = lamplight_scenario::attachment::Attachment::of(&link).unwrap().unwrap().script;
    assert_eq!(script, "\nprotocol raft\nname n1 \"east\"\nsay \"#1\"");
    assert_eq!(opened(&link).notices(Lang::En).unwrap(), [""; 0]);
}

#[test]
fn a_smaller_cluster_keeps_the_groups_of_its_nodes() {
    let mut host = opened("protocol raft\nnodes 5\nzone \"east\" n1 n5\nzone \"west\" n4");
    let (link, changes) = (drawn(&mut host, "link"), lamplight_scene::settings::from_json(r#"{"nodes": 3}"#));
    host.open_with_settings(&link, None, &changes.unwrap(), Lang::En).unwrap();
    let poster = drawn(&mut opened(&drawn(&mut host, "link")), "poster");
    assert!(poster.contains(">east<") && !poster.contains(">n5<"));
}

#[test]
fn a_mistake_has_its_cause() {
    for (script, cause) in [
        ("Failover\nprotocol raft", "no title or front matter"),
        ("---\ntitle: A\n---\nprotocol raft", "no title or front matter"),
        ("protocol raft\nsay 'A'", "double quotes instead of '"),
        ("protocol raft\nsay 「A」", "double quotes instead of 「"),
        ("protocol raft\ncrash n1 // now", "start a comment with `#`"),
        ("protocol raft\ncrash n1;", "Remove the `;`"),
        ("protocol raft\nset options.voters = n1 n2", r#"such as ["n1", "n2"]"#),
        ("protocol raft\ngroup \"a\" n1\ngroup \"b\" n1", "in no group yet"),
        ("protocol raft\ngroup \"east\" n1\nrtt east eest 5ms", "Did you mean `east`?"),
        ("protocol raft\nnetwork latency_us_max=1ms", "did you mean `jitter_us_mean`?"),
        ("protocol raft\ngroup \"a\" n1\nreplicas across groups", "Only `consistent-hashing`"),
        ("protocol consistent-hashing\nreplicas across groups", "No `group` line"),
    ] {
        let error = run(script).error.unwrap_or_else(|| panic!("{script}"));
        assert!(error.text.contains(cause), "{}", error.text);
    }
    passing("// A comment\nprotocol raft\n// Another\ncrash n1");
}

#[test]
fn the_new_words_remain_valid_names_and_keys() {
    for name in ["group", "rtt", "zone", "word", "replicas", "hide"] {
        passing(&format!("protocol raft\nname c1 \"{name}\"\n{name} put // x\nexpect c1 was answered"));
    }
}

#[test]
fn an_image_is_brief_but_leaves_time_to_read() {
    let [natural, brief, chosen] =
        [Length::Natural, Length::Brief, Length::Seconds(45)].map(|length| animation(&field("etcd"), length));
    assert!((18_000..26_000).contains(&brief.duration_ms), "{} ms", brief.duration_ms);
    assert!(brief.duration_ms < natural.duration_ms);
    assert!(brief.stills_ms.iter().all(|still| still.end - still.start >= 1_990), "{:?}", brief.stills_ms);
    assert!(chosen.duration_ms == 45_000 && chosen.svg.contains(" 45000ms step-end"));
}

#[test]
fn without_its_style_sheet_an_image_paints_its_last_stop() {
    let svg = animation(&field("etcd"), Length::Brief).svg;
    let is_painted = |text: &str| {
        svg.split("<text")
            .any(|element| element.contains(text) && element.split('>').next().unwrap().contains(" fill="))
    };
    assert!(
        is_painted(">With us-east1 down") && is_painted(">europe-west1<") && !is_painted(">A write needs")
    );
}
