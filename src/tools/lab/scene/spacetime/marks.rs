//! Reads what a program says about its events and messages. A value of the wrong shape is shown as plain text.

use lamplight_scene::Lang;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::spacetime::{Event, Status, Tag};
use serde::Deserialize;
use serde_json::Value;

use crate::body::Body;
use crate::guest::figure::{Figure, SpaceTime};
use crate::guest::view::{Shown, View};
use crate::text::{clipped, plain};

const NAME_CHARS_MAX: usize = 2;
const TEXT_CHARS_MAX: usize = 18;
const NOTE_CHARS_MAX: usize = 32;
const TAGS_MAX: usize = 4;
const ENTRIES_MAX: usize = 9;

/// `LabEvent` of `api.d.ts`.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Mark {
    name: String,
    text: String,
    stamp: Value,
    status: Option<Status>,
    note: String,
    phase: String,
}

pub(super) struct Reader<'a> {
    pub figure: &'a Figure,
    pub settings: &'a SpaceTime,
    pub lang: Lang,
}

impl Reader<'_> {
    /// Adds what the event's step has changed in its node's view.
    pub(super) fn describe(&self, event: &mut Event, before: Option<&View>, after: &View) {
        let saved = |view: &View| view.value(self.settings.cut.as_ref()?)?.as_i64();
        event.saved = saved(after).filter(|_| before.and_then(saved).is_none());
        let (length, items) = Self::events(after);
        let added = length.saturating_sub(before.map_or(0, |view| Self::events(view).0));
        for item in items.iter().skip(items.len().saturating_sub(added)).take(TAGS_MAX) {
            let mark =
                Mark::deserialize(item).unwrap_or_else(|_| Mark { text: plain(item), ..Mark::default() });
            for (field, text, chars_max) in [
                (&mut event.name, &mark.name, NAME_CHARS_MAX),
                (&mut event.note, &mark.note, NOTE_CHARS_MAX),
                (&mut event.phase, &mark.phase, TEXT_CHARS_MAX),
            ] {
                if !text.is_empty() {
                    *field = self.label(text, chars_max);
                }
            }
            event.tags.extend(self.tag(&mark));
        }
    }

    /// The length of the list of events, and its last items.
    fn events(view: &View) -> (usize, &[Value]) {
        match view.get("events") {
            Some(Shown::List { skipped, items }) => (items.len().saturating_add(*skipped as usize), items),
            _ => (0, &[]),
        }
    }

    fn tag(&self, mark: &Mark) -> Option<Tag> {
        let mut text = self.label(&mark.text, TEXT_CHARS_MAX);
        let stamp = numbers(&mark.stamp).unwrap_or_default();
        if stamp.is_empty() && !mark.stamp.is_null() {
            text = clipped(format!("{text} {}", plain(&mark.stamp)).trim(), TEXT_CHARS_MAX);
        }
        let tone = self.figure.color(&mark.text).unwrap_or(Tone::Plain);
        (!text.is_empty() || !stamp.is_empty()).then_some(Tag { text, stamp, tone, status: mark.status })
    }

    /// A message's text and color, and the number that it carries.
    pub(super) fn face(&self, body: &Body) -> (String, Tone, Option<i64>) {
        let kind = body.kind();
        let mut fields = body.fields();
        let carried = self.figure.carries.iter().find_map(|field| fields.remove(field));
        let value = carried.unwrap_or(kind.as_str().into());
        let text = match numbers(&value) {
            Some(numbers) => Vec::from_iter(numbers.iter().map(i64::to_string)).join(","),
            None => plain(&value),
        };
        let tone = self.figure.color(&text).or(self.figure.color(&kind)).unwrap_or(Tone::Plain);
        (self.label(&text, TEXT_CHARS_MAX), tone, value.as_i64())
    }

    fn label(&self, word: &str, chars_max: usize) -> String {
        clipped(&self.figure.label(word, self.lang), chars_max)
    }
}

fn numbers(value: &Value) -> Option<Vec<i64>> {
    match value {
        Value::Array(entries) if entries.len() <= ENTRIES_MAX => entries.iter().map(Value::as_i64).collect(),
        _ => Some(vec![value.as_i64()?]),
    }
}
