//! `lamplight manifest`: what there is to choose from, in every language, for the page to list without an engine.

use std::io::{self, Write};

use serde::Serialize;

use crate::scenario::points::POINTS;
use crate::scene::{Portray, catalogue, open, protocols};
use crate::wire::{Card, Manifest, ProtocolCard, Words};

/// Among how many steps the point of a scenario is looked for.
const POINT_STEPS_MAX: u32 = 6_000;

/// All protocols with their built-in scenarios.
pub fn manifest() -> Manifest {
    let said = |id: &str, say: fn(&crate::scene::ScenarioCard) -> &'static str| {
        Words::of(|lang| {
            let cards = catalogue(lang);
            cards.iter().find(|card| card.id == id).map(say).unwrap_or_default().to_owned()
        })
    };
    let cards = catalogue(crate::lang::Lang::En);
    let scenarios = |name: &str| {
        let cards = cards.iter().filter(|card| card.protocol == name);
        let card = |card: &crate::scene::ScenarioCard| Card {
            id: card.id.clone(),
            title: said(&card.id, |card| card.title),
            look_for: said(&card.id, |card| card.look_for),
            seed: card.seed,
            point: point_of(&card.id).unwrap_or(0),
        };
        cards.map(card).collect()
    };
    let protocols = protocols(crate::lang::Lang::En).into_iter().map(|(name, _)| ProtocolCard {
        name: name.to_owned(),
        title: Words::of(|lang| {
            let known = protocols(lang).into_iter().find(|(known, _)| *known == name);
            known.map(|(_, title)| title.to_owned()).unwrap_or_default()
        }),
        scenarios: scenarios(name),
    });
    Manifest { protocols: protocols.collect() }
}

/// The step at which a scenario comes to its point.
fn point_of(id: &str) -> Option<u32> {
    let (_, point) = POINTS.iter().find(|(name, _)| *name == id)?;
    let mut bench = open(id).ok()?;
    let condition = bench.condition(point).ok()?;
    bench.until(&condition, 1, POINT_STEPS_MAX)
}

/// A [`Manifest`] with what its released types have no fields for.
#[derive(Serialize)]
struct Listed {
    protocols: Vec<Entry>,
}

#[derive(Serialize)]
struct Entry {
    name: String,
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

fn listing<P: Portray>() -> (Heading, Words) {
    let topic = P::topic();
    let heading = Heading { order: topic as u8, title: Words::of(|lang| topic.title(lang).to_owned()) };
    (heading, Words::of(|lang| P::summary(lang).to_owned()))
}

/// Writes it as JSON.
///
/// # Errors
/// The output cannot be written.
pub fn write(output: &mut dyn Write) -> io::Result<()> {
    let Manifest { protocols } = manifest();
    let listings = crate::families::each_protocol!(listing);
    let entry = |(ProtocolCard { name, title, scenarios }, (topic, summary))| Entry {
        name,
        title,
        topic,
        summary,
        scenarios,
    };
    let text = serde_json::to_string_pretty(&Listed {
        protocols: protocols.into_iter().zip(listings).map(entry).collect(),
    })?;
    writeln!(output, "{text}")
}
