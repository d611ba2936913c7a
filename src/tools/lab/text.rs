//! Text that is shown to the learner.

use lamplight_scene::Lang;
use lamplight_scene::lang::Language;
use serde_json::{Map, Value};

/// A longer value is cut in sentences and pictures.
pub(crate) const VALUE_CHARS_MAX: usize = 48;
const RECORD_CHARS_MAX: usize = 100;

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Bilingual {
    pub en: String,
    pub zh: String,
}

impl Bilingual {
    pub(crate) fn of(say: impl Fn(Lang) -> String) -> Bilingual {
        Bilingual { en: say(Lang::En), zh: say(Lang::Zh) }
    }

    pub(crate) fn get(&self, lang: Lang) -> &str {
        if lang.language == Language::Zh { &self.zh } else { &self.en }
    }
}

/// A program's text on one line, without characters that a terminal or the narration would interpret.
pub(crate) fn clipped(text: &str, chars_max: usize) -> String {
    let is_special = |c: char| {
        c.is_control()
            || matches!(c, '\u{2028}'..='\u{202e}' | '\u{2060}'..='\u{2069}' | '\u{fdd0}'..='\u{fdef}' | '\u{fffe}' | '\u{ffff}')
    };
    let mut shown: String =
        text.chars().take(chars_max).map(|c| if is_special(c) { ' ' } else { c }).collect();
    shown.extend(text.chars().nth(chars_max).map(|_| '…'));
    shown
}

/// A value without its quotes.
pub(crate) fn plain(value: &Value) -> String {
    match value {
        Value::String(text) => clipped(text, VALUE_CHARS_MAX),
        _ => clipped(&value.to_string().replace('"', ""), VALUE_CHARS_MAX),
    }
}

/// `term` comes first and collections last, so that clipping removes what says least.
pub(crate) fn by_importance(fields: &Map<String, Value>) -> Vec<(&String, &Value)> {
    let mut fields = Vec::from_iter(fields);
    fields.sort_by_key(|(name, value)| (*name != "term", value.is_array() || value.is_object()));
    fields
}

/// Like [`literal`], with the fields of objects [`by_importance`]. Only strings are clipped.
pub(crate) fn outline(value: &Value) -> String {
    match value {
        Value::Array(items) => format!("[{}]", Vec::from_iter(items.iter().map(outline)).join(",")),
        Value::Object(fields) => {
            let fields =
                by_importance(fields).into_iter().map(|(name, it)| format!("{name}:{}", outline(it)));
            format!("{{{}}}", Vec::from_iter(fields).join(","))
        }
        _ => literal(value),
    }
}

pub(crate) fn record(json: &str) -> String {
    clipped(&outline(&json.parse().unwrap_or_default()), RECORD_CHARS_MAX)
}

/// Like [`plain`], but a string keeps its quotes if it would read as another value, as `"1"` would.
pub(crate) fn literal(value: &Value) -> String {
    let is_ambiguous = value.as_str().is_some_and(|text| text.is_empty() || text.parse::<Value>().is_ok());
    if is_ambiguous { format!("\"{}\"", plain(value)) } else { plain(value) }
}
