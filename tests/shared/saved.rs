//! A saved run says when it replays differently, and its interventions never act on another message.

use lamplight_lang::Lang;
use lamplight_protocol::NodeId;
use lamplight_scene::Workbench;
use lamplight_scene::registry::Progress;
use lamplight_scene::source::begin;
use lamplight_sim::{EventId, Intervention};
use serde_json::{Value, json};

use crate::common::opened;
use crate::support::PROTOCOLS;

fn file_of(run: &dyn Workbench) -> Value {
    serde_json::from_str(&run.json()).unwrap()
}

/// Raft with its first RequestVote dropped, and the file that it saves.
fn with_a_drop() -> (Box<dyn Workbench>, Value) {
    let mut run = opened("raft/calm");
    while run.traffic().is_empty() {
        run.seek(run.cursor() + 1);
    }
    run.act(Intervention::Drop { event: run.traffic()[0].id }, Lang::En).unwrap();
    run.seek(120);
    let file = file_of(run.as_ref());
    (run, file)
}

#[test]
fn an_unchanged_run_opens_without_a_notice() {
    let (mut run, mut file) = with_a_drop();
    assert!(file["interventions"][0]["target"].as_str().unwrap().contains("Vote n"), "{file}");
    for source in [run.link(), run.json()] {
        let mut again = opened(&source);
        assert_eq!(again.notices(Lang::En), [""; 0]);
        assert_eq!(again.digest(), run.digest());
    }
    for cursor in [0, 60, 500] {
        file["cursor"] = json!(cursor);
        let again = opened(&file.to_string());
        assert_eq!((again.cursor(), again.notices(Lang::En)), (cursor, vec![]));
    }
}

#[test]
fn other_steps_are_reported_in_both_languages() {
    let mut file = file_of(opened("raft/calm?step=100").as_ref());
    file["setup"]["disk"]["sync_us_max"] = json!(9_000);
    let run = opened(&file.to_string());
    assert!(matches!(&run.notices(Lang::En)[..], [only] if only.contains("replays differently")));
    assert!(matches!(&run.notices(Lang::Zh)[..], [only] if only.contains("重放结果与保存时不同")));
    assert_eq!(opened(&run.link()).notices(Lang::En), [""; 0]);
}

#[test]
fn an_intervention_follows_its_message_to_another_number() {
    let (mut run, mut file) = with_a_drop();
    // The next number is the same request to another node.
    let event = &mut file["interventions"][0]["act"]["drop"]["event"];
    *event = json!(event.as_u64().unwrap() + 1);
    let mut again = opened(&file.to_string());
    assert_eq!(again.digest(), run.digest());
    assert!(matches!(&again.notices(Lang::En)[..], [only] if only.contains("was renumbered")));
}

#[test]
fn an_intervention_whose_message_is_gone_is_skipped_and_saved_again() {
    let (_, mut file) = with_a_drop();
    let step = file["interventions"][0]["step"].as_u64().unwrap() as u32;
    let event = EventId(file["interventions"][0]["act"]["drop"]["event"].as_u64().unwrap() as u32);
    file["interventions"][0]["target"] = json!("RequestVote n1>n2 @1");
    let mut run = opened(&file.to_string());
    for _ in 0..2 {
        run.seek(step + 1);
        assert!(run.traffic().iter().any(|message| message.id == event), "another message was dropped");
        let sentence = run.sentence(step + 1, Lang::En).unwrap().text;
        assert!(sentence.starts_with("Skipped “Message"), "{sentence}");
        assert_eq!(run.deeds(Lang::En)[0].text, sentence);
        assert!(run.notices(Lang::En).contains(&format!("Step {}: {sentence}", step + 1)));
        let saved = file_of(run.as_ref())["interventions"].clone();
        assert_eq!(
            (&saved[0]["act"], &saved[0]["target"]),
            (&file["interventions"][0]["act"], &json!("RequestVote n1>n2 @1"))
        );
        assert_eq!(saved[0]["skipped"], true);
        run = opened(&opened(&run.link()).json());
    }
}

#[test]
fn later_interventions_apply_after_a_skipped_one_and_branches_keep_it() {
    let acts = json!([
        {"step": 20, "act": {"crash": {"node": 1}}},
        {"step": 30, "act": {"restart": {"node": 0}}},
        {"step": 40, "act": {"crash": {"node": 2}}},
    ]);
    let file =
        json!({"format": 1, "protocol": "raft", "preset": "calm", "cursor": 50, "interventions": acts});
    let mut run = opened(&file.to_string());
    let skipped = |run: &dyn Workbench| -> Vec<bool> {
        run.deeds(Lang::En).iter().map(|deed| deed.text.starts_with("Skipped")).collect()
    };
    assert_eq!(skipped(run.as_ref()), [false, true, false]);
    assert!(run.holds_at(&run.condition("n3 is down").unwrap(), 50));
    run.seek(45);
    run.act(Intervention::Pause { node: NodeId(3) }, Lang::En).unwrap();
    assert_eq!(skipped(run.as_ref()), [false, true, false, false]);
    assert_eq!(run.undo(21), Ok(0));
    assert_eq!(skipped(run.as_ref()), [true, false, false]);
}

/// The page opens a run a few hundred steps at a time.
#[test]
fn a_run_that_rests_before_its_cursor_opens_with_its_interventions() {
    let acts = json!([{"step": 4_000, "act": {"crash": {"node": 1}}}]);
    let file =
        json!({"format": 1, "protocol": "paxos", "preset": "calm", "cursor": 5_000, "interventions": acts});
    let mut opening = begin(PROTOCOLS, &file.to_string(), None).map_err(|error| error.cause).unwrap();
    for _ in 0..20 {
        match opening.go_on(10) {
            Progress::OnItsWay(more) => opening = more,
            Progress::There(run) => {
                let run = run.map_err(|error| error.cause).unwrap();
                assert_eq!(run.deeds(Lang::En)[0].text, "n2 crashes.");
                assert!(matches!(&run.notices(Lang::En)[..], [only] if only.contains("earlier step")));
                return;
            }
        }
    }
    panic!("it never opens");
}
