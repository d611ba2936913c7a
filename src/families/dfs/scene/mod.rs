//! How the file systems are drawn and narrated.

/// Like `say!`, with names for the nodes in brackets.
macro_rules! tell {
    ($names:expr, $([$($node:ident),*])? $en:literal, $zh:literal $(, $argument:expr)*) => {{
        $($(let $node = $names.of($node);)*)?
        lamplight_scene::say!($names.lang(), $en, $zh $(, $argument)*)
    }};
}

/// A label with a short form, each in both languages.
macro_rules! label {
    ($lang:expr, $en:literal, $zh:literal, $short_en:literal, $short_zh:literal) => {
        lamplight_scene::picture::Label::or(
            lamplight_scene::say!($lang, $en, $zh),
            lamplight_scene::say!($lang, $short_en, $short_zh),
        )
    };
}

pub(crate) mod gluster;
pub(crate) mod hdfs;
mod parts;

use lamplight_protocol::{NodeId, Participant};
use lamplight_scene::facts::{ClusterFactOf, Fact, FactKind, FactName, FactValue};
use lamplight_scene::lang::Caption;
use lamplight_scene::model::{Cell, Field, Prompt, Row, Tone};
use lamplight_scene::names::Names;
use lamplight_scene::{Lang, word};
use serde_json::{Map, Value, json};

fn cell(text: String, tone: Tone, settled: bool, hint: String) -> Cell {
    Cell { text, tone, settled, changed: false, hint }
}

fn row(name: String, texts: &[String]) -> Row {
    let cells = texts
        .iter()
        .map(|text| (!text.is_empty()).then(|| cell(text.clone(), Tone::Plain, true, String::new())));
    Row { name, address: None, faint: false, key: None, is_current: false, cells: cells.collect() }
}

fn prompt(label: &str, example: &str) -> Prompt {
    Prompt { label: label.to_owned(), example: example.to_owned() }
}

fn list(nodes: impl IntoIterator<Item = NodeId>, names: &dyn Names) -> String {
    Vec::from_iter(nodes.into_iter().map(|node| names.of(node))).join(parts::comma(names.lang()))
}

/// The middle of one of several equal parts of the unit interval.
fn spread(place: u16, places: u16) -> f32 {
    (f32::from(place) + 0.5) / f32::from(places.max(1))
}

const fn cluster_fact<P: Participant>(
    key: &'static str,
    kind: FactKind,
    says: fn(Lang) -> &'static str,
    read: fn(&P::Monitor, &P::Options) -> FactValue,
) -> ClusterFactOf<P> {
    ClusterFactOf { name: FactName { key, kind, says: Caption::new(says) }, read }
}

fn content_field(text: String, lang: Lang) -> Vec<Field> {
    vec![Field::shown(word!(lang, "content", "内容"), text)]
}

fn trace_of(facts: Vec<Fact>) -> Value {
    Value::Object(Map::from_iter(facts.into_iter().map(|fact| (fact.key.to_owned(), json!(fact.value)))))
}
