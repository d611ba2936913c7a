//! What the pictures show at the scenarios' points.

use lamplight_dfs::{Gluster, Hdfs};
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Content, Part};
use lamplight_scene::{Lang, Portray, Workbench};
use lamplight_testkit::open;

/// A card reads as `title: status header [tile] lock;`.
fn words(block: &Block) -> String {
    let all = |blocks: &[Block]| blocks.iter().map(words).collect::<String>();
    match &block.part {
        Part::Row(blocks) | Part::Column(blocks) | Part::Wrap { blocks, .. } => all(blocks),
        Part::Card(card) => format!(
            "{}: {} {};\n",
            card.title.text,
            card.status.clone().unwrap_or_default().text,
            all(&card.body).trim()
        ),
        Part::Slots(slots) => slots
            .slots
            .iter()
            .map(|slot| {
                let content = match &slot.content {
                    Content::Tile(tile) => format!("[{}]", tile.text.text),
                    Content::Empty => "[]".to_owned(),
                    Content::Lock(..) => "lock".to_owned(),
                    _ => String::new(),
                };
                format!("{} {content} ", slot.header.clone().unwrap_or_default().text)
            })
            .collect(),
        _ => String::new(),
    }
}

fn shown(bench: &dyn Workbench) -> String {
    let picture = bench.frame(Lang::En).annotations.picture.unwrap();
    let headline = picture.headline.as_ref().unwrap();
    let harm = if headline.tone == Tone::Bad { "HARM" } else { "" };
    let text = format!("{harm} {} {}", headline.label.text, words(&picture.root));
    Vec::from_iter(text.split_whitespace()).join(" ")
}

fn assert_shows<P: Portray>(scenario: &str, when: &str, present: &[&str], absent: &str) {
    let mut bench = open::<P>(scenario);
    let condition = bench.condition(when).unwrap();
    let step = bench.until(&condition, 1, 1_500).unwrap();
    bench.seek(step);
    let picture = shown(&*bench);
    for text in present {
        assert!(picture.contains(text), "{scenario} lacks {text}: {picture}");
    }
    assert!(!picture.contains(absent), "{scenario} says {absent}");
}

#[test]
fn hdfs_shows_lost_bytes_and_missing_replicas() {
    let sound = "fully replicated";
    assert_shows::<Hdfs>(
        "hdfs/early-ack",
        "violated",
        &["HARM", "lacks acknowledged bytes", "pipeline 1→3→4"],
        sound,
    );
    assert_shows::<Hdfs>(
        "hdfs/power-cut",
        "cluster.hazard",
        &["HARM HDFS acknowledged 1 byte without fsync."],
        sound,
    );
    assert_shows::<Hdfs>(
        "hdfs/power-cut",
        "cluster.lost = 1",
        &["HARM A crash lost 1 byte", "[a] [b] [?]"],
        sound,
    );
    assert_shows::<Hdfs>("hdfs/rack-lost", "step >= 201", &["b1 and b2 each have only 2 of 3"], sound);
    // The third replica of b2 exists, but is not reported yet.
    assert_shows::<Hdfs>(
        "hdfs/rack-lost",
        "cluster.copies = 1",
        &[
            "b1 has only 2 of 3 replicas",
            "b2 stamp 1002 [4] [6] []",
            "DataNode 5: b1 stamp 1001 [abcd] b2 stamp 1002 [ef]",
        ],
        "HARM",
    );
}

#[test]
fn gluster_tells_a_split_brain_from_an_unreachable_source() {
    let failed = "cluster.failures = 1";
    assert_shows::<Gluster>(
        "gluster/split-brain",
        failed,
        &["HARM Split brain: with no quorum required", "[cat] blames [brick 2]", "[dog] blames [brick 1]"],
        "agree",
    );
    assert_shows::<Gluster>(
        "gluster/arbiter",
        failed,
        &["mount 2: write doc [no source]", "prevents a split brain"],
        "HARM",
    );
}

#[test]
fn a_crashed_writer_keeps_its_lease() {
    assert_shows::<Hdfs>(
        "hdfs/writer-vanishes",
        "step >= 66",
        &["writer 1: crashed [] lease lock;", "still holds the lease"],
        "HARM",
    );
}

#[test]
fn an_arbiter_is_described_by_what_it_stores() {
    assert_shows::<Gluster>(
        "gluster/arbiter",
        "cluster.failures = 1",
        &["arbiter [metadata only]"],
        "breaks ties",
    );
}

#[test]
fn a_write_in_flight_is_not_shown_as_acknowledged() {
    assert_shows::<Hdfs>("hdfs/power-cut", "n3.length = 3", &["hflush [c]"], "✓");
    let mut bench = open::<Hdfs>("hdfs/power-cut");
    bench.record(1_000_000, 200).unwrap();
    for step in 0..200 {
        bench.seek(step);
        let picture = shown(&*bench);
        let is_writing = picture.contains("hsync [") || picture.contains("hflush [");
        assert!(!(is_writing && picture.contains('✓')), "step {step}");
    }
}

#[test]
fn a_writer_without_the_lease_is_not_writing() {
    assert_shows::<Hdfs>("hdfs/writer-vanishes", "step >= 98", &["writer 2: open [log];"], "hsync [x]");
}
