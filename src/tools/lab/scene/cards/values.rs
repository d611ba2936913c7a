//! A value's text and color, which are the same in a node, in a message and at a client.

use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Fill, Label, Tile};
use lamplight_scene::playback::traffic::TokenLabel;
use lamplight_scene::{Lang, word};
use serde_json::Value;

use crate::body::Body;
use crate::guest::figure::Figure;
use crate::guest::view::Shown;
use crate::text::{VALUE_CHARS_MAX, clipped, plain};

/// A field's items, each with its key if it is a map.
pub(super) fn items(shown: &Shown) -> Vec<(Option<&Value>, &Value)> {
    match shown {
        Shown::Value(Value::Null) => Vec::new(),
        Shown::Value(value) => vec![(None, value)],
        Shown::List { items, .. } | Shown::Set(items) => items.iter().map(|item| (None, item)).collect(),
        Shown::Map(entries) => entries.iter().map(|(key, value)| (Some(key), value)).collect(),
    }
}

/// An item without its version and marks.
pub(super) fn bare(item: &Value) -> &Value {
    item.get("value").unwrap_or(item)
}

pub(super) fn text(figure: &Figure, item: &Value, lang: Lang) -> String {
    let value = match bare(item) {
        Value::Null => return word!(lang, "nothing", "空").to_owned(),
        Value::Array(items) => Vec::from_iter(items.iter().map(|it| text(figure, it, lang))).join(", "),
        value => figure.label(&plain(value), lang),
    };
    let mark = |name, prefix| item.get(name).map(|it| format!(" {prefix}{}", plain(it))).unwrap_or_default();
    let cross = if is_removed(item) { " ×" } else { "" };
    clipped(&format!("{value}{}{}{cross}", mark("version", "v"), mark("ballot", "#")), VALUE_CHARS_MAX)
}

fn is_removed(item: &Value) -> bool {
    item.get("removed") == Some(&Value::Bool(true))
}

/// An item without a color of its own takes that of its field or message type.
fn tone(figure: &Figure, item: &Value, owner: &str) -> Tone {
    Some(figure.tone(bare(item)))
        .filter(|it| *it != Tone::Plain)
        .or(figure.color(owner))
        .unwrap_or(Tone::Plain)
}

pub(super) fn settled(text: impl Into<Label>, tone: Tone) -> Tile {
    Tile::new(text, if matches!(tone, Tone::Plain | Tone::Absent) { Fill::Filled } else { Fill::Solid }, tone)
}

pub(super) fn tile(figure: &Figure, item: &Value, field: &str, lang: Lang) -> Tile {
    let label = Label::or(text(figure, item, lang), text(figure, bare(item), lang));
    match tone(figure, item, field) {
        _ if is_removed(item) => settled(Label::or(label.text, "×"), Tone::Absent),
        tone => settled(label, tone),
    }
}

/// A message's type, and the first field of `carries` that it has.
pub(in crate::scene) fn pill(figure: &Figure, body: &Body, lang: Lang) -> TokenLabel {
    let kind = body.kind();
    let fields = body.fields();
    let carried = figure.carries.iter().find_map(|name| fields.get(name));
    TokenLabel {
        name: figure.label(&kind, lang).replace('_', " "),
        face: carried.map(|item| text(figure, item, lang)).unwrap_or_default(),
        tone: tone(figure, carried.unwrap_or(&Value::Null), &kind),
    }
}
