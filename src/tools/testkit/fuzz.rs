//! Mutated links and files are read or refused, and never panic. `tests/fuzz_inputs.rs` runs more, under a memory limit.

use lamplight_scene::Portray;
use lamplight_scene::scenario::{Presets, Scenario, json, link};
use lamplight_sim::limits;
use lamplight_sim::random::Stream;
use serde_json::{Value, json};

use crate::{open, scenarios};

/// Fuzzes the parsers of `P` with mutations of its built-in scenarios.
pub fn check<P: Portray>() {
    let files: Vec<Value> =
        scenarios::<P>().iter().map(|id| serde_json::from_str(&open::<P>(id).json()).unwrap()).collect();
    let texts: Vec<String> = files.iter().map(Value::to_string).collect();
    // A link made from a file holds the whole setup. A link to a built-in scenario holds only its name.
    let links: Vec<String> =
        texts.iter().chain(&scenarios::<P>()).map(|source| open::<P>(source).link()).collect();
    let (mut files_read, mut links_read, mut runs) = (0, 0, 0);
    for seed in 0..3_000 {
        let stream = &mut Stream::new(seed, 12);
        let file = mutated(pick(&texts, stream).as_bytes(), JSON, stream);
        files_read += u32::from(read_file::<P>(&String::from_utf8_lossy(&file), stream));
        let link = mutated(pick(&links, stream).as_bytes(), BASE64, stream);
        let link = String::from_utf8_lossy(&link);
        links_read +=
            u32::from(link::unpack(&link).is_ok_and(|unpacked| read_unpacked::<P>(&link, &unpacked, stream)));
        if seed < 150 {
            runs += u32::from(run_file::<P>(&with_extremes(&files, stream).to_string()));
        }
    }
    assert!(
        files_read.min(links_read).min(runs) > 10,
        "the mutations are too coarse: {files_read}, {links_read}, {runs}"
    );
}

/// A random element.
pub fn pick<'a, T>(list: &'a [T], stream: &mut Stream) -> &'a T {
    &list[stream.between(0, list.len() as u64 - 1) as usize]
}

/// Changes, removes, inserts, doubles and swaps a few bytes.
pub fn mutated(input: &[u8], alphabet: &[u8], stream: &mut Stream) -> Vec<u8> {
    let mut bytes = input.to_vec();
    // Mostly one change, so that many inputs are wrong in one place only and are read far.
    for _ in 0..1 + stream.bits().trailing_zeros().min(5) {
        let at = stream.between(0, bytes.len() as u64) as usize;
        let byte = *pick(alphabet, stream);
        match stream.between(0, 5) {
            0 if at < bytes.len() => bytes[at] = byte,
            1 if at < bytes.len() => {
                bytes.remove(at);
            }
            2 => bytes.insert(at, byte),
            3 => bytes.truncate(at),
            4 => {
                let end = (at + stream.between(1, 30) as usize).min(bytes.len());
                let piece = bytes[at..end].to_vec();
                let to = stream.between(0, bytes.len() as u64) as usize;
                bytes.splice(to..to, piece);
            }
            _ if at < bytes.len() => bytes[at] ^= 1 << stream.between(0, 7),
            _ => {}
        }
    }
    bytes
}

/// What was read can be run: a little, because a hostile cursor is allowed to be far away.
fn try_out<P: Presets>(mut scenario: Scenario<P>) {
    scenario.cursor = scenario.cursor.min(40);
    scenario.interventions.retain(|step, _| *step < 40);
    match scenario.record() {
        Ok(recording) => assert!(recording.steps() <= 41),
        Err(interrupted) => assert!(interrupted.recording.steps() <= 41),
    }
}

/// Whether the link yields a scenario. Some of those are run.
pub fn read_unpacked<P: Presets>(text: &str, unpacked: &link::Unpacked, stream: &mut Stream) -> bool {
    let read = link::read::<P>(unpacked);
    assert!(read.scenario.is_some() || read.error.is_some(), "{text}");
    let Some(scenario) = read.scenario else { return false };
    assert!(scenario.setup.check().is_ok() && scenario.cursor <= limits::STEPS_MAX, "{text}");
    if stream.chance(10_000) {
        try_out(scenario);
    }
    true
}

/// The bytes that mutations insert into links.
pub const BASE64: &[u8] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_.=#%\xff";

/// The bytes that mutations insert into files.
pub const JSON: &[u8] = b"{}[]\",:0123456789-+.eEnulltruefasehp_ \\u\n\x00\xff";

/// Whether the file yields a scenario. Some of those are run.
pub fn read_file<P: Presets>(text: &str, stream: &mut Stream) -> bool {
    let Ok(scenario) = json::read::<P>(text) else { return false };
    assert!(scenario.setup.check().is_ok(), "{text}");
    if stream.chance(20_000) {
        try_out(scenario);
    }
    true
}

/// Puts a figure that is as large or as small as can be in the place of one of a file's.
fn with_an_extreme(value: &mut serde_json::Value, at: &mut u64, figure: &serde_json::Value) {
    match value {
        Value::Number(_) => {
            if *at == 0 {
                *value = figure.clone();
            }
            *at = at.wrapping_sub(1);
        }
        Value::Array(items) => items.iter_mut().for_each(|item| with_an_extreme(item, at, figure)),
        Value::Object(fields) => fields.values_mut().for_each(|field| with_an_extreme(field, at, figure)),
        _ => {}
    }
}

fn figures_of(value: &serde_json::Value) -> u64 {
    match value {
        Value::Number(_) => 1,
        Value::Array(items) => items.iter().map(figures_of).sum(),
        Value::Object(fields) => fields.values().map(figures_of).sum(),
        _ => 0,
    }
}

/// Whether the file yields a scenario. All of those are run.
pub fn run_file<P: Presets>(text: &str) -> bool {
    let Ok(mut scenario) = json::read::<P>(text) else { return false };
    scenario.cursor = scenario.cursor.min(250);
    scenario.interventions.retain(|step, _| *step < 250);
    // Whatever the figures are, the run goes on or says why it does not.
    let recording = scenario.record().unwrap_or_else(|interrupted| interrupted.recording);
    assert!(recording.steps() <= 251);
    true
}

/// One of the files, with up to two numbers replaced by extreme values.
pub fn with_extremes(files: &[Value], stream: &mut Stream) -> Value {
    let figures = [
        json!(0),
        json!(1),
        json!(2),
        json!(u16::MAX),
        json!(u32::MAX),
        json!(u32::MAX - 1),
        json!(i64::MAX),
        json!(i64::MIN),
        json!(u64::MAX),
        json!(-1),
        json!(100),
        json!(1_000_000),
        json!(60_000_000),
        json!(3_600_000_000_u64),
        json!(86_400_000_000_u64),
        json!(4_000_000),
    ];
    let mut file = pick(files, stream).clone();
    file["cursor"] = json!(stream.between(0, 250));
    for _ in 0..stream.between(0, 2) {
        let mut at = stream.between(0, figures_of(&file).max(1) - 1);
        with_an_extreme(&mut file, &mut at, pick(&figures, stream));
    }
    file
}
