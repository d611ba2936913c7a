//! Runs saved by a release. `links.tsv` has a name, a link, a step count, and the digest that the release printed.

use std::fs;

use lamplight::lang::Lang;
use lamplight::scenario::link;
use lamplight::scene::{Workbench, open};
use lamplight_scenario::attachment::Attachment;
use serde_json::Value;

/// The folders of `stored/`. `link-3` has the first links of version 3, which freeze its dictionary and fingerprint.
pub(super) const RELEASES: [&str; 7] =
    ["5588e95", "d06d5f3", "link-3", "ebd6c69", "f286690f", "a3181632", "09c41c5b"];

/// The runs of d06d5f3 that contained a wrong result, and so take other steps today: a name and the reason.
const CORRECTED: &str = include_str!("stored/d06d5f3/corrected.tsv");

pub(super) fn rows(release: &str) -> Vec<[String; 4]> {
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
            assert_eq!(run.notices(Lang::En), [""; 0], "{name}");
            run.seek(steps.parse().unwrap());
            let is_corrected = CORRECTED.lines().any(|line| line.starts_with(&format!("{name}\t")));
            assert_eq!(format!("{:016x}", run.digest()) != digest, is_corrected, "{name}");
            replayed += 1;
        }
    }
    assert_eq!(replayed, 85 + 22);
}

#[test]
fn links_files_and_scripts_of_ebd6c69_replay_to_their_digests() {
    assert_eq!(replay("ebd6c69"), 202 + 35 + 35);
}

#[test]
fn links_and_files_of_f286690f_replay_to_their_digests() {
    assert_eq!(replay("f286690f"), 36 + 11);
}

#[test]
fn links_and_files_of_a3181632_replay_to_their_digests() {
    assert_eq!(replay("a3181632"), 117 + 8);
}

#[test]
fn links_and_files_of_09c41c5b_replay_to_their_digests() {
    assert_eq!(replay("09c41c5b"), 77 + 4);
}

/// Replays the runs of a release that saved fingerprints, and returns their number.
fn replay(release: &str) -> usize {
    let corrected = fs::read_to_string(format!("tests/compat/stored/{release}/corrected.tsv")).unwrap();
    let mut replayed = 0;
    for [name, link, steps, digest] in rows(release) {
        let is_corrected = corrected.lines().any(|line| line.starts_with(&format!("{name}\t")));
        let files = ["json", "lamp"]
            .map(|extension| fs::read_to_string(format!("tests/compat/stored/{release}/{name}.{extension}")));
        for source in files.into_iter().flatten().chain([link]) {
            let mut run = opened(&name, &source);
            run.seek(steps.parse().unwrap());
            assert_eq!(format!("{:016x}", run.digest()) != digest, is_corrected, "{name}");
            let notices = run.notices(Lang::En);
            assert!(is_corrected || notices.is_empty(), "{name}: {notices:?}");
            replayed += 1;
        }
    }
    replayed
}

fn opened(name: &str, source: &str) -> Box<dyn Workbench> {
    open(source).unwrap_or_else(|error| panic!("{name}: {}", error.cause))
}

fn interventions(file: &str) -> Vec<Value> {
    let file: Value = serde_json::from_str(file).unwrap();
    file["interventions"].as_array().cloned().unwrap_or_default()
}

/// Each run of 5588e95 from its link and, where there is one, from its file.
fn runs_of_5588e95() -> Vec<(String, Box<dyn Workbench>)> {
    let mut runs = Vec::new();
    for [name, link, ..] in rows("5588e95") {
        let file = fs::read_to_string(format!("tests/compat/stored/5588e95/{name}.json")).ok();
        runs.extend(file.into_iter().chain([link]).map(|source| (name.clone(), opened(&name, &source))));
    }
    assert_eq!(runs.len(), 74 + 26);
    runs
}

/// The protocols changed between the two releases, so the digests are not compared.
#[test]
fn runs_of_5588e95_open_with_a_notice_and_keep_every_intervention() {
    let links = rows("5588e95");
    for (name, mut run) in runs_of_5588e95() {
        assert!(run.notices(Lang::En)[0].contains("earlier version"), "{name}");
        let link = &links.iter().find(|row| row[0] == name).unwrap()[1];
        let unpacked = link::unpack(link).unwrap();
        // The preset, the seed and the cursor come first.
        let saved = unpacked
            .lines()
            .lines()
            .skip(3)
            .map(|line| serde_json::from_str::<Value>(line).unwrap()[1].clone());
        let kept = interventions(&run.json());
        assert!(saved.eq(kept.iter().map(|intervention| intervention["act"].clone())), "{name}: {kept:?}");
        for source in [run.link(), run.json()] {
            let mut again = opened(&name, &source);
            assert_eq!(
                (interventions(&again.json()), again.digest()),
                (kept.clone(), run.digest()),
                "{name}"
            );
        }
    }
}

/// `targets.tsv` has the sender, receiver and send time of each message that release 5588e95 acted on, from its traces.
#[test]
fn interventions_of_5588e95_act_on_the_same_message_or_on_none() {
    let table = fs::read_to_string("tests/compat/stored/5588e95/targets.tsv").unwrap();
    let mut applied = 0;
    for (name, run) in runs_of_5588e95() {
        let targets =
            table.lines().filter_map(|line| line.strip_prefix(&format!("{name}\t"))?.split_once('\t'));
        let on_messages = interventions(&run.json()).into_iter().filter(|done| done["target"].is_string());
        assert_eq!(on_messages.clone().count(), targets.clone().count(), "{name}");
        for (done, (_, target)) in on_messages.zip(targets).filter(|(done, _)| done["skipped"] != true) {
            assert!(done["target"].as_str().unwrap().ends_with(target), "{name}: {done} instead of {target}");
            applied += 1;
        }
    }
    assert!(applied >= 6, "only {applied} were applied");
}

#[test]
fn links_of_version_3_match_their_fingerprints() {
    for [name, link, steps, _] in rows("link-3") {
        let run = opened(&name, &link);
        assert_eq!((run.cursor().to_string(), run.notices(Lang::En)), (steps, vec![]), "{name}");
        assert!(run.json().contains("fingerprint"), "{name}");
    }
}

/// Since 0.4.0, a link can carry its script after the run.
#[test]
fn a_link_with_a_script_keeps_its_run_and_its_script() {
    let link = include_str!("stored/script-link-1.txt").trim();
    let run = open(link).unwrap_or_else(|error| panic!("{}", error.cause));
    assert_eq!((run.cursor(), run.notices(Lang::En)), (20, Vec::new()));
    let Attachment { script, .. } = Attachment::of(link).unwrap().unwrap();
    assert!(
        script.contains("name n1 \"db-east\"") && script.ends_with("say \"The west is down.\""),
        "{script}"
    );
}
