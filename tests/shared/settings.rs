//! Tests of `scene::settings`.

use lamplight_protocol::Problem;
use lamplight_scene::OpenCause;
use lamplight_scene::scenario::json::FileError;
use lamplight_scene::settings::*;

use crate::common::figure;
use crate::support::{PROTOCOLS, catalogue, open};

#[test]
fn a_changed_setting_changes_the_run() {
    let file = open("raft/calm").ok().unwrap().json();
    let bench = rebuild(PROTOCOLS, &file, &[figure("nodes", 7)]).ok().unwrap();
    assert_eq!((bench.nodes(), bench.cursor()), (7, 0));
}

#[test]
fn a_word_that_is_not_known_is_said_by_its_place_with_those_that_are() {
    let file = catalogue_file("consistent-hashing");
    let word = |path: &str, word: &str| Setting {
        path: path.to_owned(),
        value: SettingValue::Word(word.to_owned()),
    };
    let Err(OpenCause::File(FileError::Invalid(wrong))) =
        rebuild(PROTOCOLS, &file, &[figure("nodes", 4), word("options.algorithm", "roulette")])
    else {
        panic!("it was opened")
    };
    assert_eq!(wrong[0].field, "options.algorithm");
    let Problem::UnknownWord { known } = &wrong[0].problem else { panic!("{wrong:?}") };
    assert!(known.starts_with('`') && known.contains("`rendezvous`"), "{known}");
}

fn catalogue_file(protocol: &str) -> String {
    let cards = catalogue(lamplight_lang::Lang::En);
    let card = cards.iter().find(|card| card.protocol == protocol).unwrap();
    open(&card.id).ok().unwrap().json()
}

#[test]
fn what_is_invalid_is_said_by_its_place() {
    let file = open("raft/calm").ok().unwrap().json();
    let wrong = [figure("nodes", 0), figure("options.election_timeout_us_max", 1)];
    let Err(OpenCause::File(FileError::Invalid(wrong))) = rebuild(PROTOCOLS, &file, &wrong) else {
        panic!("it was opened")
    };
    let fields: Vec<&str> = wrong.iter().map(|invalid| invalid.field.as_str()).collect();
    assert!(fields.contains(&"nodes"), "{fields:?}");
    assert!(fields.iter().any(|field| field.starts_with("options.election_timeout")), "{fields:?}");
    let word = Setting { path: "options.pre_vote".to_owned(), value: SettingValue::Word("x".to_owned()) };
    assert!(matches!(rebuild(PROTOCOLS, &file, &[word]), Err(OpenCause::File(FileError::Form(_)))));
}
