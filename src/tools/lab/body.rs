//! The body of a message, as in Maelstrom: a JSON object with a `type`.

use std::sync::Arc;

use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::{Map, Value};

use crate::text::{VALUE_CHARS_MAX, by_importance, clipped, literal, outline, plain};

const COMMAND_BYTES_MAX: usize = 1_024;
const GIST_CHARS_MAX: usize = 100;
/// The field of a tape's final request that has its node's index. The program does not see it.
pub(crate) const FINAL_TARGET: &str = "_final";
/// The fields that route a message, which sentences leave out.
const ROUTING: [&str; 4] = ["type", "msg_id", "in_reply_to", FINAL_TARGET];

/// Maelstrom's error codes that are results of an operation (`doc/protocol.md`).
pub(crate) const KEY_DOES_NOT_EXIST: u64 = 20;
pub(crate) const PRECONDITION_FAILED: u64 = 22;

#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Answer {
    Response(Body),
    Timeout,
}

/// JSON text. It is not reformatted, so that a program receives exactly the numbers that were sent.
#[derive(Clone, PartialEq, Debug)]
pub struct Body(pub(crate) Arc<str>);

impl Body {
    pub(crate) fn of(value: &Value) -> Body {
        Body(value.to_string().into())
    }

    pub(crate) fn fields(&self) -> Map<String, Value> {
        serde_json::from_str(&self.0).unwrap_or_default()
    }

    pub(crate) fn kind(&self) -> String {
        self.fields().get("type").map(plain).unwrap_or_default()
    }

    pub(crate) fn msg_id(&self) -> Option<u64> {
        self.fields().get("msg_id")?.as_u64()
    }

    pub(crate) fn in_reply_to(&self) -> Option<u64> {
        self.fields().get("in_reply_to")?.as_u64()
    }

    /// What a retry has in common with the first attempt.
    pub(crate) fn content(&self) -> String {
        let mut fields = self.fields();
        fields.remove("msg_id");
        Value::from(fields).to_string()
    }

    /// [`Body::gist`] for a message between nodes, which may be long.
    pub(crate) fn outline(&self) -> String {
        let fields = self.fields();
        let shown = by_importance(&fields).into_iter().filter(|(name, _)| !ROUTING.contains(&name.as_str()));
        let shown =
            shown.map(|(name, value)| format!("{name}={}", clipped(&outline(value), VALUE_CHARS_MAX)));
        clipped(&Vec::from_iter(shown).join(" "), GIST_CHARS_MAX)
    }

    /// The type and the outline.
    pub(crate) fn summary(&self) -> String {
        format!("{} {}", self.kind(), self.outline()).trim_end().to_owned()
    }

    /// Such as `key=x value=1`.
    pub(crate) fn gist(&self) -> String {
        let fields = self.fields().into_iter().filter(|(name, _)| !ROUTING.contains(&name.as_str()));
        clipped(
            &Vec::from_iter(fields.map(|(name, value)| format!("{name}={}", literal(&value)))).join(" "),
            GIST_CHARS_MAX,
        )
    }

    /// Such as `write key=x value=1`.
    pub(crate) fn text(&self) -> String {
        format!("{} {}", self.kind(), self.gist()).trim_end().to_owned()
    }

    /// Reads a client's command in the form of [`Body::text`], or as JSON.
    pub(crate) fn parse(text: &str) -> Option<Body> {
        if text.trim_start().starts_with('{') {
            return serde_json::from_str(text).ok();
        }
        let mut words = text.split_whitespace();
        let mut fields =
            Map::from_iter([("type".to_owned(), words.next().filter(|it| !it.contains('='))?.into())]);
        for word in words {
            let (name, value) = word.split_once('=')?;
            fields.insert(name.to_owned(), value.parse().unwrap_or_else(|_| value.into()));
        }
        serde_json::from_value(fields.into()).ok()
    }
}

impl Serialize for Body {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if serializer.is_human_readable() {
            self.fields().serialize(serializer)
        } else {
            self.0.serialize(serializer)
        }
    }
}

impl<'de> Deserialize<'de> for Body {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Body, D::Error> {
        let value = Value::deserialize(deserializer)?;
        let body = Body::of(&value);
        if !value.get("type").is_some_and(Value::is_string) {
            Err(D::Error::missing_field("type"))
        } else if body.0.len() > COMMAND_BYTES_MAX {
            Err(D::Error::invalid_length(body.0.len(), &"a command of at most 1,024 bytes"))
        } else {
            Ok(body)
        }
    }
}
