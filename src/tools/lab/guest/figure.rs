//! How a program wants to be drawn: the second argument of `node.show`. `api.d.ts` documents it.

use std::collections::BTreeMap;
use std::num::NonZeroU32;
use std::sync::Arc;

use lamplight_scene::model::Tone;
use lamplight_scene::{Lang, lang::Language};
use serde::Deserialize;
use serde_json::Value;

use super::chain::hash_of;
use crate::text::{clipped, plain};

const LABEL_CHARS_MAX: usize = 24;
/// The owners' colors that do not look like harm.
const SPARE_COLORS: u128 = 4;

#[derive(PartialEq, Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields, expecting = "an object")]
pub(crate) struct Figure {
    pub cards: Option<BTreeMap<String, Shape>>,
    pub about: Option<Topic>,
    pub spacetime: Option<SpaceTime>,
    pub carries: Vec<String>,
    colors: BTreeMap<String, Color>,
    labels: BTreeMap<String, Translations>,
}

#[derive(PartialEq, Debug, Deserialize)]
#[serde(deny_unknown_fields, expecting = "{ ms, cut }")]
pub(crate) struct SpaceTime {
    pub ms: Option<NonZeroU32>,
    pub cut: Option<String>,
}

#[derive(Clone, Copy, PartialEq, Debug, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Shape {
    Number,
    Tiles,
    Tally,
    Channels,
}

/// What a field means, so that the headline can compare it with what no node knows.
#[derive(PartialEq, Debug, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case", deny_unknown_fields)]
pub(crate) enum Topic {
    Detector {
        field: String,
    },
    Counter {
        field: String,
    },
    Replicas {
        field: String,
    },
    Decision,
    Store {
        field: String,
        #[serde(default)]
        initial: Value,
    },
    Snapshot {
        field: String,
        caught: Option<String>,
        total: i64,
    },
}

#[derive(PartialEq, Debug, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Color {
    Blue,
    Green,
    Plum,
    Amber,
}

#[derive(PartialEq, Debug, Deserialize)]
#[serde(deny_unknown_fields, expecting = "{ en, zh }")]
struct Translations {
    en: Option<String>,
    zh: Option<String>,
}

/// A figure, or what is wrong with it.
#[derive(Debug, Deserialize)]
#[serde(from = "Value")]
pub(crate) struct Declared(pub Result<Arc<Figure>, String>);

impl From<Value> for Declared {
    fn from(value: Value) -> Declared {
        Declared(serde_json::from_value(value).map_err(|error| error.to_string()))
    }
}

impl Figure {
    /// Whether the program has chosen a picture, in place of the tables of its fields.
    pub(crate) fn is_drawn(&self) -> bool {
        self.cards.is_some() || self.spacetime.is_some()
    }

    /// A field's name, a role, a message type or a value in the reader's language.
    pub(crate) fn label(&self, word: &str, lang: Lang) -> String {
        let label = self.labels.get(word).and_then(|Translations { en, zh }| {
            zh.as_deref().filter(|_| lang.language == Language::Zh).or(en.as_deref())
        });
        clipped(label.unwrap_or(word), LABEL_CHARS_MAX)
    }

    pub(crate) fn color(&self, word: &str) -> Option<Tone> {
        Some(match self.colors.get(word)? {
            Color::Blue => Tone::Member,
            Color::Green => Tone::Good,
            Color::Plum => Tone::Contender,
            Color::Amber => Tone::Leader,
        })
    }

    /// It depends on the value alone, so a value has one color everywhere.
    pub(crate) fn tone(&self, value: &Value) -> Tone {
        let spare = |text| Tone::Owner((hash_of(0, text) % SPARE_COLORS) as u16);
        self.color(&plain(value)).or_else(|| value.as_str().map(spare)).unwrap_or(Tone::Plain)
    }
}
