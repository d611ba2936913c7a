//! Servers with their own names and tokens, and the key that a script follows.

use lamplight_check::range::check;
use lamplight_check::run::{Plan, Subject};
use lamplight_hashing::protocol::store::{KeyToken, KeyValue};
use lamplight_hashing::protocol::{Algorithm, Ketama, key_hash};
use lamplight_hashing::{PROTOCOLS, Server};
use lamplight_protocol::NodeId;
use lamplight_scene::circle::position_text;
use lamplight_scene::parts::Parts;
use lamplight_scene::{Lang, Selection, registry};
use lamplight_sim::ClusterSetup;
use lamplight_testkit::field::passes;

const INGESTERS: &str = include_str!("field/tokens.lamp");

/// The pictures at a script's stops. Every claim must hold.
fn pictures(script: &str) -> Vec<String> {
    let report = registry::run_script(PROTOCOLS, script, None, Lang::En);
    assert_eq!(report.error, None);
    assert!(report.expectations.iter().all(|it| it.holds), "{:#?}", report.expectations);
    let mut run = report.run.unwrap();
    let picture = |stop: &lamplight_scene::script::Stop| {
        run.seek(stop.step);
        let frame =
            Parts::of_stop(stop).map_or_else(|| run.frame(Lang::En), |it| run.frame_with(&it, Lang::En));
        format!("{:?}", frame.annotations.picture.unwrap())
    };
    report.guide.stops.iter().map(picture).collect()
}

fn error(script: &str) -> String {
    registry::run_script(PROTOCOLS, script, None, Lang::En).error.unwrap().message
}

#[test]
fn an_authors_tokens_are_drawn_with_their_numbers() {
    let last = pictures(INGESTERS).pop().unwrap();
    for (turn, token) in [(858_993_459u32, 2), (1_717_986_918, 4), (2_576_980_377, 6), (3_865_470_566, 9)] {
        assert!(last.contains(&format!("({turn}, \"{token}\")")), "{last}");
    }
}

#[test]
fn a_key_belongs_to_the_first_token_at_or_after_its_own() {
    for (token, owner) in [(0, 1), (2, 1), (3, 2), (4, 2), (5, 3), (7, 4), (9, 4), (10, 1), (11, 1)] {
        let picture = pictures(&format!(
            "protocol consistent-hashing\nnodes 4\nset options.tokens = [2, 4, 6, 9]\nset options.token_range = 12\n\
             set options.key_tokens = [{{key: cpu, token: {token}}}]\n\
             set options.replicas = 1\nset options.read_quorum = 1\nset options.write_quorum = 1\n\
             c1 put cpu 1\nexpect c1 was answered\nexpect now n{owner}.keys = 1\nsay \"Stored.\""
        ));
        assert!(picture[0].contains(&format!("“cpu”: token {token}")), "{picture:?}");
    }
}

#[test]
fn the_default_range_covers_the_tokens_of_keys() {
    passes::<Server>(include_str!("field/token-range.lamp"));
}

#[test]
fn no_text_gives_a_hash_that_does_not_place_the_key() {
    let given = include_str!("field/key-token.lamp");
    let broken = given.replace("c1 put", "set options.break_rules.two_replicas_on_one_node = true\nc1 put");
    let ketama = "protocol consistent-hashing\nnodes 4\nset options.algorithm = ketama\nc1 put b 1\nexpect c1 was answered";
    let md5 = format!("{:#010x}", Ketama::key_point(b"b"));
    let hash = key_hash(b"b");
    for (script, shown, traced) in [(given, "token 4", "0x66666666"), (ketama, &md5, &md5)] {
        let mut run = passes::<Server>(script);
        let narration = format!("{:?}", run.sentences(1, run.cursor(), Lang::En));
        assert!(narration.contains(&format!("request for “b” at {shown}")), "{narration}");
        let mut trace = String::new();
        run.trace(&mut |line| {
            trace.push_str(line);
            true
        });
        assert!(trace.contains(&format!("\"position\":\"{traced}\"")), "{trace}");
        let tables = format!("{:?}", run.tables(2, Lang::En));
        let inspection = format!("{:?}", run.inspect(Selection::Key(hash), Lang::En));
        assert!(tables.contains(shown) && inspection.contains(shown), "{tables}\n{inspection}");
        let chinese = format!("{:?}", run.sentences(1, run.cursor(), Lang::Zh));
        for text in [narration, chinese, trace, tables, inspection] {
            assert!(!text.contains(&position_text(hash)), "{text}");
        }
    }
    let run = registry::run_script(PROTOCOLS, &broken, None, Lang::En).run.unwrap();
    let narration = format!("{:?}", run.sentences(1, run.cursor(), Lang::En));
    assert!(narration.contains("is violated") && !narration.contains(&position_text(hash)), "{narration}");
}

#[test]
fn wrong_names_and_tokens_are_refused_with_their_cause() {
    for (setting, cause) in [
        ("tokens = [1, 2]", "a token for each of the 3 nodes"),
        ("tokens = [1, 2, 2]", "has 2 twice"),
        (
            "tokens = [1, 2, 9]\nset options.token_range = 9",
            "the token 9, but every token must be below `token_range`",
        ),
        (
            "tokens = [1, 2, 3]\nset options.token_range = 10\nset options.key_tokens = [{key: a, token: 50}]",
            "the token 50, but every token must be below `token_range`",
        ),
        ("tokens = [1, 2, 18446744073709551615]", "is not between 0 and 4294967295"),
        ("tokens = [1, 2, 3]\nset options.algorithm = maglev", "needs the algorithm `ring`"),
        ("key_tokens = [{key: a, token: 1}]", "needs `tokens`"),
        ("server_names = [a, b, a]", "has “a”, which already means another node"),
        ("server_names = [\"n2\"]", "has “n2”, which already means another node"),
        ("server_names = [a, b, c, d]", "more entries than there are nodes"),
        ("spares = [n1, n2, n3]", "at least one member"),
        ("initial_data = [{key: a, value: b}, {key: a, value: c}]", "has the key “a” twice"),
        ("tokns = [1, 2, 3]", "tokens"),
    ] {
        let message = error(&format!("protocol consistent-hashing\nnodes 3\nset options.{setting}"));
        assert!(message.contains(cause), "{setting}: {message}");
    }
}

#[test]
fn the_picture_follows_the_chosen_key_until_the_script_lets_it_go() {
    for scenario in ["fruit", "replica-down"] {
        let shown = pictures(&format!(
            "scenario consistent-hashing/{scenario}\nwait 30ms\nc1 put own 1\nexpect c1 was answered\n\
             follow melon\nsay \"A\"\nfollow \"none\"\nsay \"B\"\nfollow none\nsay \"C\""
        ));
        for (picture, key) in shown.iter().zip(["melon", "none", "own"]) {
            assert!(picture.contains(&format!("RingWalk {{ name: \"{key}\"")), "{scenario}: {key}");
        }
    }
    let late = error("scenario consistent-hashing/fruit\nsay \"A\"\nfollow melon");
    assert!(late.contains("No `say` follows this `follow`."), "{late}");
}

#[test]
fn a_store_with_names_tokens_spares_and_data_survives_faults() {
    let changes: [fn(&mut ClusterSetup<Server>); 2] = [
        |setup| {
            let options = &mut setup.options;
            options.server_names = ["a.example", "b.example", "c.example"].map(Into::into).into();
            options.initial_data = vec![KeyValue { key: "user:0".into(), value: "given".into() }];
            if options.initial_members > options.replicas {
                options.spares = vec![NodeId(options.replicas)];
            }
        },
        |setup| {
            let options = &mut setup.options;
            (options.algorithm, options.weights) = (Algorithm::Ring, Vec::new());
            options.tokens = vec![5, 90, 30, 55, 70, 20, 45];
            options.key_tokens = vec![KeyToken { key: "user:0".into(), token: 30 }];
        },
    ];
    for adjust in changes {
        let report =
            check(&Subject::Protocol { nodes: 5, adjust, broken: None }, 0..20, Plan::of::<Server>(), 1);
        let failures = Vec::from_iter(report.failures.iter().map(|(seed, failure)| (seed, &failure.finding)));
        assert!(failures.is_empty() && report.acknowledged > 0, "{failures:?}");
    }
}

#[test]
fn replicas_are_in_distinct_racks_and_skipped_nodes_follow() {
    let script = |racks: &str, holders: [u8; 3]| {
        let header = "protocol consistent-hashing\nformat 2\nnodes 5\nset options.tokens = [1, 3, 5, 7, 9]\n\
                      set options.key_tokens = [{key: a, token: 0}]";
        let claims =
            (1..=5).map(|node| format!("expect now n{node}.keys = {}\n", u8::from(holders.contains(&node))));
        format!("{header}\n{racks}\nc1 put a 1\nwait 2s\n{}say \"Stored.\"", String::from_iter(claims))
    };
    let three = "rack \"r1\" n1 n2\nrack \"r2\" n3 n4\nrack \"r3\" n5";
    pictures(&script(three, [1, 2, 3]));
    let picture = pictures(&script(&format!("{three}\nreplicas across racks"), [1, 3, 5])).concat();
    let last_rack = picture.split_once("name: \"r3\"").unwrap().1;
    assert!(last_rack.contains("replica 3") && !last_rack.contains("replica 2"), "{picture}");
    pictures(&script("set options.racks = [a, a, a, a, b]", [1, 5, 2]));
    assert!(error(&script("set options.racks = [a, b]", [1, 2, 3])).contains("each of the 5 nodes"));
}

/// Keeps the setup with which a seed has found a defect.
pub(crate) fn without_racks(setup: &mut ClusterSetup<Server>) {
    setup.options.racks.clear();
}
