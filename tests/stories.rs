//! Stories lead with the harm, are short, do not depend on wording, and play on the stage.

use std::collections::BTreeSet;

use lamplight::scene::registry::PROTOCOLS;
use lamplight::scene::{catalogue, open};
use lamplight_scene::player::Player;
use lamplight_scene::story::{Row, Story, StoryRequest};
use lamplight_scene::{Command, Lang};

fn found_runs() -> impl Iterator<Item = (&'static str, &'static str)> {
    include_str!("fixtures/found-runs.txt").lines().skip(1).map(|line| line.split_once(' ').unwrap())
}

fn story(source: &str, lang: Lang) -> Story {
    open(source)
        .ok()
        .unwrap()
        .story(StoryRequest::default(), lang)
        .unwrap_or_else(|| panic!("{source} has no story"))
}

/// Nearly all have a broken rule, whose stories are the longest.
fn sources() -> Vec<String> {
    let broken = catalogue(Lang::En).into_iter().map(|card| card.id).filter(|id| id.ends_with("-broken"));
    let others = ["monitoring/negative-rate", "queue/acks-1", "locks/gc-pause"];
    broken.chain(found_runs().map(|(_, link)| link).chain(others).map(str::to_owned)).collect()
}

fn words(story: &Story) -> usize {
    let passages = story.passages.iter().flat_map(|it| [&it.label, &it.text]);
    [&story.headline, &story.cause, &story.summary]
        .into_iter()
        .chain(passages)
        .flat_map(|it| it.split_whitespace())
        .count()
}

#[test]
fn the_median_story_has_at_most_150_words() {
    let protocols = BTreeSet::from_iter(sources().iter().map(|source| open(source).ok().unwrap().protocol()));
    assert_eq!(protocols.len(), PROTOCOLS.len());
    let mut counts = Vec::from_iter(sources().iter().map(|source| words(&story(source, Lang::En))));
    counts.sort_unstable();
    let median = counts[counts.len() / 2];
    println!("median of {} stories: {median} words, in {counts:?}", counts.len());
    assert!(median <= 150);
}

/// A translation rewords every sentence.
#[test]
fn both_languages_tell_the_same_steps() {
    let arrow = |row: &Row| match row {
        Row::Message(message) => Some((message.from, message.to, message.is_lost)),
        _ => None,
    };
    for source in sources() {
        let [english, chinese] = [Lang::En, Lang::Zh].map(|lang| {
            let Story { start_step, lanes, passages, .. } = story(&source, lang);
            assert!(passages.iter().all(|it| !it.text.is_empty()), "{source}");
            let steps = passages
                .iter()
                .map(|it| (it.kind, it.step, Vec::from_iter(it.rows.iter().filter_map(arrow))));
            (start_step, Vec::from_iter(lanes.iter().map(|it| it.address)), Vec::from_iter(steps))
        });
        assert_eq!(english, chinese, "{source}");
    }
}

#[test]
fn a_story_opens_with_the_harm_and_its_cause() {
    for (run, harm, cause) in [
        ("two-phase-commit:vote_before_prepare_is_durable", "15 has vanished", "votes yes before"),
        ("paxos-commit:abort_alone_while_in_doubt", "withdrawal of 16", "aborts on a timeout"),
        ("three-phase-commit:commit_on_majority", "overdraws", "a majority"),
        ("raft:skip_log_check_on_vote", "finds nothing under key b, instead of “coffee”", "less up-to-date"),
        ("paxos:ignore_accepted_value", "first “coffee”, then “tea”", "proposes its own"),
        ("hdfs:hsync_without_fsync", "without the synced “f”", "does not call fsync"),
        ("queue:accept_duplicates", "Record A is duplicated", "sequence number"),
    ] {
        let story = story(found_runs().find(|(name, _)| *name == run).unwrap().1, Lang::En);
        assert!(
            story.headline.contains(harm) && story.cause.contains(cause),
            "{} {}",
            story.headline,
            story.cause
        );
    }
}

#[test]
fn a_story_plays_up_to_its_harm_and_the_run_can_go_on() {
    for (name, link) in found_runs() {
        let (story, mut player) = (story(link, Lang::En), Player::new(open(link).ok().unwrap()));
        player.set_beats(Some(Lang::En));
        player.apply(Command::SeekTo(story.start_step), Lang::En).unwrap();
        player.stop_at(story.step);
        player.apply(Command::Play, Lang::En).unwrap();
        for _ in 0..5_000 {
            assert_eq!(player.tick(100_000).notice, None, "{name}");
        }
        assert_eq!((player.bench().cursor(), player.is_playing()), (story.step, false), "{name}");
        player.apply(Command::Play, Lang::En).unwrap();
        assert!(player.tick(1).notice.is_some() || player.is_playing(), "{name}");
    }
}

#[test]
fn a_shrunk_run_has_plain_values() {
    let file = open("paxos/forgotten?step=200").ok().unwrap().json();
    let file = file.replace(r#""coffee""#, r#""灯 \"v\"""#).replace(r#""tea""#, r#""""#);
    assert!(story(&file, Lang::En).headline.contains('灯'));
    let mut job = lamplight_search::Job::shrink::<lamplight_paxos::Synod>(&file, 5_000, Lang::En).unwrap();
    while !job.advance(50_000) {}
    let progress = serde_json::to_value(job.progress(Lang::En)).unwrap();
    let shrunk = open(&format!("#{}", progress["result"]["link"].as_str().unwrap())).ok().unwrap().json();
    assert!(shrunk.contains("coffee") && !shrunk.contains('灯') && !shrunk.contains(r#""""#), "{shrunk}");
}
