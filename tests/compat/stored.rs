//! What links of particular versions must do. `pins.rs` replays all stored runs.

use std::fs;

use lamplight::scene::open;
use lamplight::scene::registry::PROTOCOLS;
use lamplight_scenario::attachment::{Attachment, Place};
use lamplight_scenario::plan::Edition;
use lamplight_scene::Workbench;
use lamplight_scene::lang::Lang;
use lamplight_scene::scenario::link;
use lamplight_wire::Host;
use serde_json::Value;

/// The folders of `stored/`.
pub(super) const RELEASES: [&str; 8] =
    ["5588e95", "d06d5f3", "link-3", "ebd6c69", "f286690f", "a3181632", "09c41c5b", "e7be67d1"];

/// A line of `links.tsv`.
pub(super) struct Row {
    pub name: String,
    pub link: String,
    pub step: u32,
}

pub(super) fn rows(release: &str) -> Vec<Row> {
    let table = fs::read_to_string(format!("tests/compat/stored/{release}/links.tsv")).unwrap();
    let row = |line: &str| {
        let [name, link, step] = line.split('\t').collect::<Vec<_>>()[..] else { panic!("{line}") };
        Row { name: name.to_owned(), link: link.to_owned(), step: step.parse().unwrap() }
    };
    table.lines().map(row).collect()
}

pub(super) fn opened(name: &str, source: &str) -> Box<dyn Workbench> {
    open(source).unwrap_or_else(|error| panic!("{name}: {}", error.cause))
}

fn interventions(file: &str) -> Vec<Value> {
    let file: Value = serde_json::from_str(file).unwrap();
    file["interventions"].as_array().cloned().unwrap_or_default()
}

/// Each run of 5588e95 from its link and, where there is one, from its file.
fn runs_of_5588e95() -> Vec<(String, Box<dyn Workbench>)> {
    let mut runs = Vec::new();
    for Row { name, link, .. } in rows("5588e95") {
        let file = fs::read_to_string(format!("tests/compat/stored/5588e95/{name}.json")).ok();
        runs.extend(file.into_iter().chain([link]).map(|source| (name.clone(), opened(&name, &source))));
    }
    assert_eq!(runs.len(), 74 + 26);
    runs
}

#[test]
fn runs_of_5588e95_open_with_a_notice_and_keep_every_intervention() {
    let links = rows("5588e95");
    for (name, mut run) in runs_of_5588e95() {
        assert!(run.notices(Lang::En)[0].contains("earlier version"), "{name}");
        let link = &links.iter().find(|row| row.name == name).unwrap().link;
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
    for Row { name, link, step } in rows("link-3") {
        let run = opened(&name, &link);
        assert_eq!((run.cursor(), run.notices(Lang::En)), (step, vec![]), "{name}");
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

/// A stored link at the last stop of its script, which a correction has changed since.
fn open_at_last_stop(name: &str, edition: Option<Edition>) -> Host {
    let Row { link, .. } = rows("e7be67d1").into_iter().find(|row| row.name == name).unwrap();
    let saved = opened(name, &link).link();
    let attachment = Attachment::of(&link).unwrap().unwrap();
    let place = Some(Place { stop: 1, fork: None });
    let attachment = Attachment { place, edition: edition.unwrap_or(attachment.edition), ..attachment };
    let mut host = Host::new(PROTOCOLS, || 0.0);
    host.open_text(&attachment.appended_to(saved.clone()), None, Lang::En).unwrap();
    assert_eq!(host.link_text().unwrap(), saved, "{name}");
    let poster = host.draw_text(r#"{"picture": "poster", "width": 688, "height": 400}"#, Lang::En);
    assert!(poster.unwrap().contains(">east<"), "{name}");
    host
}

#[test]
fn the_script_in_a_link_keeps_the_meaning_that_it_was_saved_with() {
    for name in ["second-write", "lossy-network"] {
        let mut host = open_at_last_stop(name, None);
        assert_eq!(host.notices(Lang::En).unwrap(), [""; 0], "{name}");
        let shared = host.draw_text(r#"{"picture": "link", "width": 688, "height": 400}"#, Lang::En).unwrap();
        let Attachment { place, edition, .. } = Attachment::of(&shared).unwrap().unwrap();
        assert_eq!((place.unwrap().stop, edition), (1, Edition::First), "{name}");
    }
}

#[test]
fn a_link_keeps_its_run_if_its_script_leads_to_another() {
    for name in ["second-write", "lossy-network"] {
        let notices = open_at_last_stop(name, Some(Edition::Second)).notices(Lang::En).unwrap();
        assert!(notices[0].contains("This is the saved run"), "{name}");
    }
}
