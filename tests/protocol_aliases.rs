//! An alias such as `kafka` works wherever a protocol is named, and is never written.

use std::collections::BTreeMap;
use std::process::Command;

use lamplight::scene::open;
use lamplight::scene::registry::PROTOCOLS;
use lamplight_scenario::aliases::{self, ALIASES};
use lamplight_scene::registry::protocol_of;

fn output(arguments: &[&str]) -> String {
    let done = Command::new(env!("CARGO_BIN_EXE_lamplight")).args(arguments).output().unwrap();
    assert!(done.status.success(), "{arguments:?}: {}", String::from_utf8_lossy(&done.stderr));
    String::from_utf8(done.stdout).unwrap()
}

#[test]
fn every_source_accepts_an_alias_and_saves_the_protocols_own_name() {
    for (alias, protocol) in ALIASES {
        let registered = PROTOCOLS.iter().find(|known| known.name == protocol).unwrap();
        let id = registered.scenarios(lamplight_scene::lang::Lang::En).remove(0).id;
        let preset = id.split_once('/').unwrap().1;
        for template in [
            format!("NAME/{preset}?seed=7&step=3"),
            format!("scenario NAME/{preset}\n"),
            "protocol NAME\n".to_owned(),
            format!(r#"{{"format": 1, "protocol": "NAME", "preset": "NAME/{preset}"}}"#),
        ] {
            let saved = |source: &str| {
                let run = open(source).map_err(|error| error.cause).unwrap();
                (run.json(), run.link())
            };
            let expected = saved(&template.replace("NAME", protocol));
            for name in [alias, &alias.to_uppercase()] {
                let source = template.replace("NAME", name);
                assert_eq!(saved(&source), expected, "{source}");
                // The page chooses the engine by this name.
                assert_eq!(protocol_of(&source).as_deref(), Some(protocol), "{source}");
            }
        }
    }
}

#[test]
fn commands_accept_an_alias() {
    let expected = output(&["show", "queue/kip-279"]);
    for name in ["kafka/kip-279", "Kafka/KIP-279", "https://lamplight.example/#kafka/kip-279"] {
        assert_eq!(output(&["show", name]), expected, "{name}");
    }
    assert_eq!(output(&["link", "kafka/kip-279?seed=7"]), output(&["link", "queue/kip-279?seed=7"]));
    assert!(output(&["check", "2pc", "--seeds", "0..1", "--steps", "50"]).contains("two-phase-commit"));
}

#[test]
fn a_protocols_own_name_takes_precedence() {
    assert_eq!(aliases::find(&["queue", "kafka"], "Kafka", |name| name), Some(&"kafka"));
    assert!(PROTOCOLS.iter().all(|protocol| aliases::resolve(protocol.name) == protocol.name));
}

#[test]
fn the_element_and_its_types_have_the_same_aliases() {
    let listed: BTreeMap<&str, &str> =
        serde_json::from_str(include_str!("../src/web/embed/protocol-aliases.json")).unwrap();
    assert_eq!(listed, BTreeMap::from(ALIASES));
    let types = include_str!("../src/web/embed/literals.d.ts").replace('"', "");
    for (alias, protocol) in ALIASES {
        assert!(types.contains(&format!("  {alias}: {protocol};")), "{alias}");
    }
}
