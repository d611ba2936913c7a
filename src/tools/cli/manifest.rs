//! `lamplight manifest`: what there is to choose from, in every language, for the page to list without an engine.

use std::io::{self, Write};

use serde::Serialize;

use crate::scene::Portray;
use crate::wire::{Card, Words};
use lamplight::scene::open;

/// Among how many steps the point of a scenario is looked for.
const POINT_STEPS_MAX: u32 = 6_000;

#[derive(Serialize)]
struct Manifest {
    protocols: Vec<Entry>,
}

#[derive(Serialize)]
struct Entry {
    name: &'static str,
    title: Words,
    topic: Heading,
    summary: Words,
    scenarios: Vec<Card>,
}

#[derive(Serialize)]
struct Heading {
    /// Its position among the headings.
    order: u8,
    title: Words,
}

fn entry<P: Portray>() -> Entry {
    let card = |preset: crate::scenario::Preset<P>| {
        let id = format!("{}/{}", P::NAME, preset.name);
        Card {
            title: Words::of(|lang| preset.title.text(lang).to_owned()),
            look_for: Words::of(|lang| (preset.look_for)(lang).to_owned()),
            seed: preset.seed,
            point: point_of(&id, P::POINTS).unwrap_or(0),
            id,
        }
    };
    let topic = P::topic();
    Entry {
        name: P::NAME,
        title: Words::of(|lang| P::title(lang).to_owned()),
        topic: Heading { order: topic as u8, title: Words::of(|lang| topic.title(lang).to_owned()) },
        summary: Words::of(|lang| P::summary(lang).to_owned()),
        scenarios: P::presets().into_iter().map(card).collect(),
    }
}

/// The step at which a scenario comes to its point.
fn point_of(id: &str, points: &[(&str, &str)]) -> Option<u32> {
    let (_, point) = points.iter().find(|(name, _)| *name == id)?;
    let mut bench = open(id).ok()?;
    let condition = bench.condition(point).ok()?;
    bench.until(&condition, 1, POINT_STEPS_MAX)
}

/// Writes it as JSON.
pub(super) fn write(output: &mut dyn Write) -> io::Result<()> {
    let manifest = Manifest { protocols: crate::families::each_protocol!(entry).into() };
    writeln!(output, "{}", serde_json::to_string_pretty(&manifest)?)
}
