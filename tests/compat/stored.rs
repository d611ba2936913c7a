//! Runs saved by a release. `links.tsv` has a name, a link, a step count, and the digest that the release printed.

use std::fs;

use lamplight::scenario::link::LinkError;
use lamplight::scene::{OpenCause, open};

fn rows(release: &str) -> Vec<[String; 4]> {
    let table = fs::read_to_string(format!("tests/compat/stored/{release}/links.tsv")).unwrap();
    table
        .lines()
        .map(|line| line.split('\t').map(str::to_owned).collect::<Vec<_>>().try_into().unwrap())
        .collect()
}

#[test]
fn links_and_files_of_d06d5f3_replay_to_their_digests() {
    let mut replayed = 0;
    for [name, link, steps, digest] in rows("d06d5f3") {
        let file = fs::read_to_string(format!("tests/compat/stored/d06d5f3/{name}.json")).ok();
        for source in file.into_iter().chain([link]) {
            let mut run = open(&source).unwrap_or_else(|error| panic!("{name}: {}", error.cause));
            run.seek(steps.parse().unwrap());
            assert_eq!(format!("{:016x}", run.digest()), digest, "{name}");
            replayed += 1;
        }
    }
    assert_eq!(replayed, 85 + 22);
}

/// The protocols changed between the two releases, so the digests are not compared.
#[test]
fn links_of_5588e95_open_with_a_warning() {
    for [name, link, ..] in rows("5588e95") {
        let error = open(&link).err().unwrap();
        assert_eq!(error.cause, OpenCause::Link(LinkError::Earlier), "{name}");
        assert!(error.salvaged.unwrap().recorded() > 0, "{name}");
    }
}

/// Seven of the 26 files were already refused by d06d5f3.
#[test]
fn files_of_5588e95_that_d06d5f3_opened_still_open() {
    const REFUSED: [&str; 7] = [
        "multi-paxos_calm_hold-release",
        "multi-paxos_duel",
        "paxos_duel_delay-duplicate",
        "paxos_duel_hold-release",
        "raft_calm_drop",
        "raft_leader-crash_crash-drop-command",
        "raft_leader-crash_delay-duplicate",
    ];
    let mut opened = 0;
    for entry in fs::read_dir("tests/compat/stored/5588e95").unwrap().map(Result::unwrap) {
        let name = entry.file_name().into_string().unwrap();
        if name.strip_suffix(".json").is_some_and(|name| !REFUSED.contains(&name)) {
            let error = open(&fs::read_to_string(entry.path()).unwrap()).err();
            assert_eq!(error.map(|error| error.cause), None, "{name}");
            opened += 1;
        }
    }
    assert_eq!(opened, 19);
}
