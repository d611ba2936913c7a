//! Tests of `scenario::link`.

use lamplight_raft::Server;
use lamplight_scenario::link::*;
use lamplight_scenario::{Presets, Scenario};

fn link() -> String {
    let preset = Server::preset("leader-crash").unwrap();
    let mut scenario = Scenario::<Server>::of_setup((preset.setup)(), 7);
    (scenario.preset, scenario.cursor) = (Some(preset.name), 420);
    write(&scenario)
}

#[test]
fn a_link_is_read_in_whatever_stood_around_it() {
    let link = link();
    let right = unpack(&link).unwrap();
    assert!(right.whole && right.version == VERSION && link.starts_with("run=4."));
    let (first, second) = link.split_at(40);
    for text in [
        format!("#{link}"),
        format!("  https://example.org/lamplight/#{link}\n"),
        format!("https://example.org/#{link}."),
        format!("(see https://example.org/#{link})"),
        format!("<https://example.org/?a=b#{link}>, he said"),
        format!("https://example.org/#{link}?utm_source=chat&utm_medium=run"),
        format!("https://example.org/#{}", link.replacen('=', "%3D", 1)),
        format!("https://example.org/%23{}", link.replacen('=', "%3d", 1).replacen('.', "%2E", 1)),
        format!(
            "https://filter.example/?url=https%253A%252F%252Fexample.org%252F%2523{}&id=1",
            link.replacen('=', "%253D", 1)
        ),
        format!("https://example.org/#{}", link.replacen('.', "%252E", 1).replace('-', "%252D")),
        format!("https://example.org/#{first}\r\n{second}"),
        format!("https://example.org/#{first}%0D%0A{second}"),
        format!("https://example.org/#{first}%2520{second}"),
        format!("https://example.org/#{first}\n {second}\nBest regards"),
        format!("https://example.org/#{link}_"),
    ] {
        // What was written behind a link that a mail broke cannot be told from it.
        if text.ends_with("regards") {
            assert_eq!(unpack(&text).unwrap().protocol, "raft");
        } else {
            assert_eq!(unpack(&text).as_ref(), Ok(&right), "{text}");
        }
    }
}

#[test]
fn what_is_missing_is_missing_whatever_stands_behind_it() {
    let link = link();
    for end in link.len() - 30..link.len() {
        for behind in ["", ".", ")", "?utm_source=chat"] {
            let text = format!("{}{behind}", &link[..end]);
            assert!(!unpack(&text).is_ok_and(|unpacked| unpacked.whole), "{text}");
        }
    }
    for text in ["raft/calm", "", "%", "%3D", "https://example.org/#about", "a run=2.x", "%25%2"] {
        assert_eq!(fragment_of(text), None, "{text}");
    }
}

#[test]
fn a_link_of_version_1_is_opened_and_says_that_protocols_behave_differently_since() {
    let old = "run=1.ASYA2f8EVIoiInJhZnQiClsibG9zc3kiLDMwNTMxNDk5OThdCjcKMzAwCg";
    let read = read::<Server>(&unpack(old).unwrap());
    assert!(read.error.is_none() && read.evidence.is_outdated);
    assert_eq!(read.scenario.map(|scenario| (scenario.seed, scenario.cursor)), Some((7, 300)));
    let torn = unpack(&old[..old.len() - 2])
        .map(|unpacked| lamplight_scenario::link::read::<Server>(&unpacked).error);
    assert!(matches!(torn, Err(LinkError::Damaged) | Ok(Some(LinkError::Damaged))), "{torn:?}");
}
