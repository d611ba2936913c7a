//! Up to a million inputs from outside that nobody meant well: links, scenario files, traces, disks. All of them are
//! read or refused; none panics, and none takes much memory.
//!
//! The inputs come from seeds, so that a failure can be had again: the message of an assertion names the
//! number of the input.

#![cfg(not(target_arch = "wasm32"))]
#![allow(clippy::unwrap_used, clippy::panic, clippy::indexing_slicing, reason = "a test fails by panicking")]

#[path = "../src/families/mod.rs"]
mod families;

use std::sync::OnceLock;

use lamplight::scene::{catalogue, open};
use lamplight_protocol::key_value::Store;
use lamplight_protocol::wal;
use lamplight_raft::protocol::{Record, Server};
use lamplight_scene::lang::Lang;
use lamplight_scene::scenario::{Presets, json, link};
use lamplight_scene::{Workbench, trace};
use lamplight_sim::random::Stream;
use lamplight_sim::{Chaos, Intervention, Unsynced};
use lamplight_testkit::fuzz::{
    BASE64, JSON, mutated, pick, read_file, read_unpacked, run_file, with_extremes,
};

/// The most memory that the process may ever have had, in KiB, however hostile the inputs.
const PEAK_KIB_MAX: u64 = 512 * 1024;

/// A count of inputs: a fifth of it, except in a soak.
fn scaled(count: u64) -> u64 {
    lamplight_testkit::soak::count(count / 5, count)
}

fn assert_memory_is_bounded() {
    let Ok(status) = std::fs::read_to_string("/proc/self/status") else { return };
    let peak = status.lines().find_map(|line| line.strip_prefix("VmHWM:")).unwrap();
    let kib: u64 = peak.trim().trim_end_matches(" kB").parse().unwrap();
    assert!(kib < PEAK_KIB_MAX, "{kib} KiB");
}

/// Runs of all kinds: every built-in one, and one with chaos and many interventions.
fn runs() -> Vec<Box<dyn Workbench>> {
    let mut runs: Vec<Box<dyn Workbench>> = catalogue(Lang::En)
        .iter()
        .map(|card| {
            let mut run = open(&card.id).map_err(|error| error.cause).unwrap();
            run.seek(60);
            run
        })
        .collect();
    let mut busy = open("raft/lossy").map_err(|error| error.cause).unwrap();
    for number in 0..12 {
        busy.seek(40 * (number + 1));
        let node = lamplight_protocol::NodeId((number % 5) as u16);
        let act = match number % 4 {
            0 => Intervention::Crash { node, unsynced: Unsynced::Torn, unsent: 0 },
            1 => Intervention::Partition { groups: vec![vec![node]] },
            2 => Intervention::Clock { node, skew_us: -1, drift_ppm: 9 },
            _ => Intervention::Chaos { chaos: Some(Chaos::default()) },
        };
        // Some of it is impossible by then, which is as good.
        let _ = busy.act(act, Lang::En);
    }
    runs.push(busy);
    runs
}

fn links() -> &'static [String] {
    static LINKS: OnceLock<Vec<String>> = OnceLock::new();
    LINKS.get_or_init(|| runs().iter().map(|run| run.link()).collect())
}

fn files() -> &'static [String] {
    static FILES: OnceLock<Vec<String>> = OnceLock::new();
    // Files of a page or less: what is long takes long to read, and is no other code.
    FILES.get_or_init(|| {
        let compact =
            |run: &dyn Workbench| serde_json::from_str::<serde_json::Value>(&run.json()).unwrap().to_string();
        runs().iter().map(|run| compact(&**run)).filter(|file| file.len() < 4_000).collect()
    })
}

fn random_bytes(length_max: u64, stream: &mut Stream) -> Vec<u8> {
    (0..stream.between(0, length_max)).map(|_| stream.bits() as u8).collect()
}

/// The fuzz targets of one protocol.
struct Readers {
    name: &'static str,
    link: fn(&str, &link::Unpacked, &mut Stream) -> bool,
    file: fn(&str, &mut Stream) -> bool,
    run: fn(&str) -> bool,
}

/// Input that names no known protocol goes to the first one.
fn readers_of(protocol: &str) -> &'static Readers {
    const fn readers<P: Presets>() -> Readers {
        Readers { name: P::NAME, link: read_unpacked::<P>, file: read_file::<P>, run: run_file::<P> }
    }
    static ALL: &[Readers] = &families::each_protocol!(readers);
    ALL.iter().find(|readers| readers.name == protocol).unwrap_or(&ALL[0])
}

fn read_link(text: &str, stream: &mut Stream) -> bool {
    let Ok(unpacked) = link::unpack(text) else { return false };
    (readers_of(&unpacked.protocol).link)(text, &unpacked, stream)
}

#[test]
fn links_with_changed_characters() {
    let mut read = 0;
    for number in 0..scaled(250_000) {
        let mut stream = Stream::new(number, 1);
        let bytes = mutated(pick(links(), &mut stream).as_bytes(), BASE64, &mut stream);
        read += usize::from(read_link(&String::from_utf8_lossy(&bytes), &mut stream));
    }
    assert!(
        read as u64 > scaled(10_000),
        "only {read} were still read: the changes are too coarse to get anywhere"
    );
    assert_memory_is_bounded();
}

/// Behind the envelope: the bytes inside the deflated stream are changed, so that all of them get to be read.
#[test]
fn links_with_changed_content() {
    use base64::Engine;
    use base64::engine::general_purpose::URL_SAFE_NO_PAD;
    let contents: Vec<(String, Vec<u8>)> = links()
        .iter()
        .map(|link| link::unpack(link).unwrap())
        .map(|link| (format!("{:?}\n", link.protocol), [&[0; 4], link.lines().as_bytes()].concat()))
        .collect();
    let all: Vec<u8> = (0..=255).collect();
    for number in 0..scaled(200_000) {
        let mut stream = Stream::new(number, 2);
        let (name, content) = pick(&contents, &mut stream);
        let mut bytes = if stream.chance(50_000) {
            random_bytes(80, &mut stream)
        } else {
            mutated(content, &all, &mut stream)
        };
        // The protocol's name moved out of the deflated stream in version 3.
        let (version, mut packed) = (stream.between(1, 6).min(4), Vec::new());
        match version {
            3.. => packed.extend(name.bytes()),
            _ => drop(bytes.splice(bytes.len().min(4)..bytes.len().min(4), name.bytes())),
        }
        packed.extend(miniz_oxide::deflate::compress_to_vec(&bytes, 0));
        read_link(&format!("#run={version}.{}", URL_SAFE_NO_PAD.encode(packed)), &mut stream);
    }
    assert_memory_is_bounded();
}

/// A few bytes that inflate to as much as they can: no more than the limit is ever held.
#[test]
fn links_that_inflate_to_gigabytes() {
    use base64::Engine;
    use base64::engine::general_purpose::URL_SAFE_NO_PAD;
    let zeros = miniz_oxide::deflate::compress_to_vec(&vec![0; 64 << 20], 9);
    let text = format!("run=1.{}", URL_SAFE_NO_PAD.encode(&zeros));
    assert!(text.len() < link::LINK_CHARS_MAX, "the bomb must get past the door");
    for _ in 0..20 {
        read_link(&text, &mut Stream::new(0, 3));
    }
    assert!(link::unpack(&"run=1.".repeat(link::LINK_CHARS_MAX)).is_err());
    assert_memory_is_bounded();
}

#[test]
fn scenario_files_with_changed_characters() {
    let mut read = 0;
    for number in 0..scaled(200_000) {
        let mut stream = Stream::new(number, 4);
        let bytes = mutated(pick(files(), &mut stream).as_bytes(), JSON, &mut stream);
        let text = String::from_utf8_lossy(&bytes);
        let is_read = (readers_of(&json::protocol_of(&text).unwrap_or_default()).file)(&text, &mut stream);
        read += usize::from(is_read);
    }
    assert!(
        read as u64 > scaled(2_000),
        "only {read} were still read: the changes are too coarse to get anywhere"
    );
    assert_memory_is_bounded();
}

/// Terms, ballots, counts and times at the ends of their ranges: what is read is run, and nothing overflows.
#[test]
fn files_with_figures_at_the_ends_of_their_ranges() {
    use serde_json::json;
    let mut files: Vec<serde_json::Value> =
        files().iter().map(|file| serde_json::from_str(file).unwrap()).collect();
    // An old log whose terms are as large as can be.
    for terms in [[1, u64::MAX - 1], [u64::MAX, u64::MAX], [1 << 63, (1 << 63) + 1]] {
        let setup =
            json!({ "nodes": 3, "options": { "initial_logs": [terms, terms, [terms[0]]] }, "workload": {} });
        files.push(
            json!({ "format": 1, "protocol": "raft", "seed": u64::MAX, "cursor": 250, "setup": setup }),
        );
    }
    let mut read = 0;
    for number in 0..2_500 {
        let mut stream = Stream::new(number, 8);
        let file = with_extremes(&files, &mut stream);
        let text = file.to_string();
        read += usize::from((readers_of(file["protocol"].as_str().unwrap()).run)(&text));
    }
    assert!(read > 1_000, "only {read} were read");
    assert_memory_is_bounded();
}

#[test]
fn scenario_files_that_nest_and_repeat() {
    for depth in [100, 10_000, 1_000_000] {
        for open in ["[", "{\"setup\":", "{\"a\":["] {
            assert!(json::read::<Server>(&open.repeat(depth)).is_err());
        }
    }
    let many = vec![r#"{"step":1,"act":"heal"}"#; 100_000].join(",");
    let file = format!(r#"{{"format":1,"protocol":"raft","interventions":[{many}]}}"#);
    assert!(json::read::<Server>(&file).is_err());
    assert!(json::read::<Server>(&" ".repeat(json::JSON_BYTES_MAX + 1)).is_err());
    assert_memory_is_bounded();
}

#[test]
fn scripts_with_changed_characters() {
    use lamplight::scene::registry::PROTOCOLS;
    use lamplight_scene::registry::run_script;
    let scripts = [
        include_str!("../docs/scripts/paxos-late-accept.lamp"),
        include_str!("../docs/scripts/two-phase-commit-blocking.lamp"),
        include_str!("../docs/scripts/raft-figure-8.lamp"),
        include_str!("shared/every-statement.lamp"),
    ];
    let alphabet = "nc0123456789 \t\r\n#:=|,.\"'\\[]{}%-msu：“\u{feff}".as_bytes();
    let (mut refused, mut parsed) = (0, 0);
    for number in 0..6_000 {
        let mut stream = Stream::new(number, 9);
        let bytes = mutated(pick(&scripts, &mut stream).as_bytes(), alphabet, &mut stream);
        // A last line that is refused keeps most inputs from running, which takes far longer than parsing.
        let is_run = stream.chance(20_000);
        let text = String::from_utf8_lossy(&bytes) + if is_run { "" } else { "\n?" };
        let report = run_script(PROTOCOLS, &text, None, *pick(&Lang::ALL, &mut stream));
        let Some(error) = report.error else { continue };
        let lines: Vec<&str> =
            text.split('\n').flat_map(|line| line.trim_end_matches('\r').split('\r')).collect();
        let line = lines[error.line as usize - 1];
        assert!((1..=line.chars().count() + 1).contains(&(error.column as usize)), "{number}: {error}");
        *(if line == "?" { &mut parsed } else { &mut refused }) += 1;
    }
    assert!(refused > 1_000 && parsed > 1_000, "{refused} were refused and {parsed} parsed");
    for piece in ["(", "[", "{", "\"", "not ", "n1 ", "a=", ":", "at 1s: ", "\nhold any", "\nset a=1", "\n"] {
        for start in ["expect ", "set a=", "partition ", "network ", "c1 ", ""] {
            let text = format!("protocol paxos\n{start}{}\n?", piece.repeat(5_000));
            assert!(run_script(PROTOCOLS, &text, None, Lang::En).error.is_some(), "{start}{piece}");
        }
    }
    assert_memory_is_bounded();
}

#[test]
fn traces_with_changed_characters() {
    let mut run = open("raft/calm").map_err(|error| error.cause).unwrap();
    run.seek(30);
    let mut lines = String::new();
    run.trace(&mut |line| {
        lines.push_str(line);
        lines.push('\n');
        lines.len() < 3_000
    });
    let mut read = 0;
    for number in 0..scaled(100_000) {
        let mut stream = Stream::new(number, 5);
        // Most changes go into the first line, the only one that is read.
        let end = if stream.chance(900_000) { lines.find('\n').unwrap() } else { lines.len() };
        let mut bytes = mutated(&lines.as_bytes()[..end], JSON, &mut stream);
        bytes.extend_from_slice(&lines.as_bytes()[end..]);
        if let Some(link) = trace::link_of(&String::from_utf8_lossy(&bytes)) {
            read += 1;
            read_link(&link, &mut stream);
        }
    }
    assert!(read as u64 > scaled(10_000), "only {read} still had a link");
    assert_memory_is_bounded();
}

#[test]
fn bytes_and_texts_of_no_kind() {
    for number in 0..scaled(150_000) {
        let mut stream = Stream::new(number, 6);
        let bytes = random_bytes(200, &mut stream);
        let text = String::from_utf8_lossy(&bytes);
        let looks_like = [
            "",
            "run=1.",
            "run=2.",
            "run=3.",
            "run=4.",
            "#run=",
            "{\"format\":1,\"protocol\":\"raft\",",
            "raft/",
            "{",
        ];
        let text = format!("{}{text}", pick(&looks_like, &mut stream));
        assert!(!read_link(&text, &mut stream) || text.contains("run="));
        let _ = json::read::<Server>(&text);
        let _ = trace::link_of(&text);
        if stream.chance(20_000) {
            let _ = open(&text).map(|mut run| run.digest());
        }
    }
    assert_memory_is_bounded();
}

/// A disk is outside, too: whatever stands on it is recovered or reported, and recovery stops where frames do.
#[test]
fn disks_with_changed_bytes() {
    let mut whole = Vec::new();
    for term in 0..6_u64 {
        wal::append(&Record::<Store>::HardState { term, voted_for: None }, &mut whole);
    }
    let all: Vec<u8> = (0..=255).collect();
    for number in 0..scaled(150_000) {
        let mut stream = Stream::new(number, 7);
        let bytes = if stream.chance(100_000) {
            random_bytes(120, &mut stream)
        } else {
            mutated(&whole, &all, &mut stream)
        };
        let found = wal::recover::<Record<Store>>(&bytes);
        assert!(found.records.len() <= bytes.len(), "{number}");
    }
    assert_memory_is_bounded();
}
