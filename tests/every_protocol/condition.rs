//! Conditions in the vocabulary of each protocol.

use lamplight::scene::registry::PROTOCOLS;
use lamplight_scene::condition::parse;
use lamplight_scene::lang::Lang;
use proptest::prelude::*;

/// Words that conditions are made of, for texts that are nearly right.
fn pieces() -> impl Strategy<Value = String> {
    let words = [
        "n1",
        "n2.term",
        "n3.role",
        "node",
        "nodes.votes",
        "any",
        "every",
        "no",
        "a",
        "majority.up",
        "2",
        "at",
        "least",
        "most",
        "rest",
        "client",
        "c1",
        "c2.answered",
        "leads",
        "is",
        "down",
        "in",
        "doubt",
        "voted",
        "for",
        "time",
        "step",
        "answers",
        "violated",
        "delivers",
        "sends",
        "Heartbeat",
        "to",
        "from",
        "and",
        "or",
        "not",
        "(",
        ")",
        "=",
        "!=",
        "<",
        "<=",
        ">",
        ">=",
        "has",
        "none",
        "leader",
        "500ms",
        "1.5s",
        "yes",
        "\"tea\"",
        "\"",
        "2.n1",
        "t1.1",
        "é",
        "领导",
        "!",
        ".",
        "n1.",
        ".term",
        "99999999999999999999",
    ];
    prop::collection::vec(prop::sample::select(words.to_vec()), 0..60).prop_map(|words| words.join(" "))
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(2_000))]

    #[test]
    fn no_text_does_more_than_be_refused(text in "\\PC{0,3000}", nearly in pieces()) {
        for text in [text, nearly] {
            for protocol in PROTOCOLS {
                match parse(&text, &protocol.vocabulary()) {
                    Ok(condition) => {
                        let again = parse(&condition.to_string(), &protocol.vocabulary());
                        prop_assert_eq!(again, Ok(condition));
                    }
                    Err(error) => {
                        prop_assert!(error.at >= 1 && error.at <= text.chars().count() + 1);
                        prop_assert!(error.text(Lang::Zh).len() < 4_000);
                    }
                }
            }
        }
    }
}

#[test]
fn every_verb_is_about_a_fact_that_there_is_and_can_be_said() {
    for protocol in PROTOCOLS {
        let vocabulary = protocol.vocabulary();
        let keys: Vec<&str> = vocabulary.facts.iter().map(|fact| fact.key).collect();
        for (at, key) in keys.iter().enumerate() {
            assert!(!keys.get(..at).unwrap().contains(key), "{}: {key} twice", protocol.name);
            assert!(!["up", "paused"].contains(key), "{}: {key} is there already", protocol.name);
        }
        for verb in vocabulary.verbs {
            let objects = ["", " n2", " 1.n2", " tea"];
            for text in [format!("n1 {}", verb.one), format!("2 nodes {}", verb.many)] {
                let said =
                    objects.iter().find_map(|object| parse(&format!("{text}{object}"), &vocabulary).ok());
                let said = said.unwrap_or_else(|| panic!("{}: {text}", protocol.name)).to_string();
                assert!(said.contains(&format!(".{} ", verb.fact)), "{text}: {said}");
            }
        }
    }
}
