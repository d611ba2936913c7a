//! Options and operations: what is refused, and what survives a restart.

use lamplight_balancing::{Balancing, PROTOCOLS};
use lamplight_protocol::NodeId;
use lamplight_scene::registry::open_among;
use lamplight_scene::{Action, Lang, Portray};
use lamplight_sim::Unsynced;
use lamplight_testkit::open;

fn file(setup: &str) -> String {
    format!(r#"{{"format": 1, "protocol": "balancing", "setup": {setup}}}"#)
}

#[test]
fn invalid_options_are_refused_with_field_and_reason() {
    for (options, expected) in [
        (r#""balancers": 4"#, "nodes: must be at least 6"),
        (r#""balancers": 65535"#, "options.balancers: 65535 is not between 1 and 16"),
        (r#""weights": [1, 1, 1, 1]"#, "options.weights: has more entries than there are servers"),
        (r#""weights": [0]"#, "options.weights: 0 is not between 1 and 255"),
        (r#""load_reports": true"#, "options.load_reports: needs check_us"),
        (r#""check_us": 5"#, "options.check_us: must be 0 or at least 1000"),
    ] {
        let error =
            open_among(PROTOCOLS, &file(&format!(r#"{{"options": {{{options}}}}}"#)), None).err().unwrap();
        assert!(error.cause.to_string().starts_with(expected), "{}", error.cause);
    }
}

#[test]
fn the_total_weight_of_a_hash_ring_is_bounded() {
    let options = format!(r#"{{"policy": "consistent_hash", "weights": {:?}}}"#, [255; 13]);
    let setup = format!(r#"{{"nodes": 15, "options": {options}}}"#);
    let error = open_among(PROTOCOLS, &file(&setup), None).err().unwrap().cause.to_string();
    assert!(error.starts_with("options.weights: must add up to at most 3200"), "{error}");
}

#[test]
fn malformed_operations_and_commands_are_explained() {
    let error = |text| Balancing::parse_operation(text, Lang::En).unwrap_err();
    for text in ["rate", "rate -1", "RATE 10001", "rate 1 2", "rate 1.5"] {
        assert_eq!(error(text), "“rate” takes a whole number from 0 to 10000.");
    }
    assert!(error("").starts_with("Type rate") && error("faster 3").starts_with("Type rate"));
    assert!(
        ["", "get", "get 65536", "put 1"]
            .iter()
            .all(|text| Balancing::parse_command(text, Lang::En).is_err())
    );
}

#[test]
fn a_node_refuses_a_scripted_operation_that_is_out_of_range_or_not_for_its_role() {
    for (operation, expected) in [
        (r#"{"rate": 4294967295}"#, "Clients refuse “rate 4294967295”: the value must be from 0 to 10000."),
        (r#"{"slow": 200}"#, "Clients refuse “slow 200”, which is for another role."),
    ] {
        let act = format!(r#"{{"operation": {{"node": 0, "operation": {operation}}}}}"#);
        let mut bench = open::<Balancing>(&file(&format!(r#"{{"script": [{{"at_us": 1, "act": {act}}}]}}"#)));
        bench.seek(6);
        assert_eq!(bench.sentence(6, Lang::En).unwrap().text, expected);
    }
}

#[test]
fn the_rate_survives_a_restart_but_not_a_lost_disk() {
    let (mut bench, node) = (open::<Balancing>("balancing/round-robin"), NodeId(0));
    bench.seek(10);
    bench.act(Action::Operation { node, operation: "rate 7".to_owned() }, Lang::En).unwrap();
    bench.seek(50);
    for (wipes, expected) in [(false, "n1.rate = 7"), (true, "n1.rate = 18")] {
        bench.act(Action::Crash { node, unsynced: Unsynced::Lost, unsent: 0 }, Lang::En).unwrap();
        if wipes {
            bench.act(Action::LoseDisk { node }, Lang::En).unwrap();
        }
        bench.act(Action::Restart { node }, Lang::En).unwrap();
        let (condition, cursor) = (bench.condition(expected).unwrap(), bench.cursor());
        assert!(bench.holds_at(&condition, cursor), "{expected}");
    }
}
