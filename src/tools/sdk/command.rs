//! Requests as people type them: the variant in snake case, then its fields in order.

use lamplight_scene::model::Prompt;
use lamplight_scene::scenario::spelling::{join_words, same_name};
use lamplight_scene::{Lang, say, word};
use lamplight_sim::random::Stream;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use crate::debug_text::{SENTENCE_CHARS_MAX, clipped, items, plain};
use crate::{Data, Protocol, Random};

const BYTES_MAX: usize = 4_096;
/// For so many fields, both readings of a word such as `5` are tried: as JSON, and as text.
const AMBIGUOUS_FIELDS_MAX: usize = 8;
const SAMPLES: usize = 64;

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Command<R> {
    Request(R),
    /// The workload of a protocol without requests, which the adapter answers. The checker decides convergence only
    /// after a client was served.
    Ping,
}

impl<R: Data> Command<R> {
    pub(crate) fn text(&self) -> String {
        match self {
            Command::Request(request) => request_text(request),
            Command::Ping => "ping".to_owned(),
        }
    }

    pub(crate) fn parse(text: &str, lang: Lang) -> Result<Self, String> {
        if text.len() > BYTES_MAX {
            return Err(say!(
                lang,
                "A request has at most {BYTES_MAX} bytes.",
                "请求最多为 {BYTES_MAX} 字节。"
            ));
        }
        if R::VARIANTS.is_empty() {
            let refusal = say!(lang, "This protocol has no requests.", "此协议没有客户端请求。");
            return (text.trim() == "ping").then_some(Command::Ping).ok_or(refusal);
        }
        let request = from_words(text).or_else(|| serde_json::from_str(text).ok());
        request.map(Command::Request).ok_or_else(|| {
            let forms = Vec::from_iter(forms::<R>()).join(word!(lang, "; ", "；"));
            say!(
                lang,
                "Type a request as JSON, or as one of: {forms}.",
                "请输入 JSON 格式的请求，或以下形式之一：{forms}。"
            )
        })
    }
}

pub(crate) fn request_text<R: Data>(request: &R) -> String {
    let mut text = join_words(R::VARIANTS.get(request.variant_index()).unwrap_or(&""), '_');
    for item in items(&format!("{request:?}")) {
        let word = plain(item.value);
        text.extend([" ", if word.is_empty() || word.contains(' ') { item.value } else { word }]);
    }
    clipped(&text, SENTENCE_CHARS_MAX)
}

/// Such as `put KEY VALUE`, for each variant.
fn forms<R: Data>() -> impl Iterator<Item = String> {
    R::VARIANTS.iter().zip(R::VARIANT_FIELDS).map(|(name, fields)| {
        let fields = fields.iter().map(|field| if field.is_empty() { "value" } else { field }.to_uppercase());
        fields.fold(join_words(name, '_'), |form, field| format!("{form} {field}"))
    })
}

fn from_words<R: Data>(text: &str) -> Option<R> {
    let words = Vec::from_iter(text.split_whitespace());
    let (verb, words) = words.split_first()?;
    let mut variants = R::VARIANTS.iter().zip(R::VARIANT_FIELDS).enumerate();
    let (index, (name, fields)) =
        variants.find(|(_, (name, fields))| same_name(name, verb) && fields.len() == words.len())?;
    let bodies = (0..1 << words.len().min(AMBIGUOUS_FIELDS_MAX)).map(|as_text| body(fields, words, as_text));
    // An enum has its variant's name around the fields, and a struct does not.
    let readings = bodies.flat_map(|body| [json!({ *name: body }), body]);
    readings.filter_map(|value| R::deserialize(value).ok()).find(|request| request.variant_index() == index)
}

/// The fields as serde expects them. The bits of `as_text` select the words that are strings even if they are JSON.
fn body(fields: &[&str], words: &[&str], as_text: u32) -> Value {
    let mut values = (0..).zip(words).map(|(index, word)| {
        let json = if *word == "None" { Some(Value::Null) } else { word.parse().ok() };
        json.filter(|_| as_text.unbounded_shr(index) & 1 == 0).unwrap_or_else(|| Value::from(*word))
    });
    match fields {
        [] | [""] => values.next().unwrap_or_default(),
        ["", ..] => values.collect(),
        _ => fields.iter().copied().zip(values).collect(),
    }
}

/// Some requests of the workload.
pub(crate) fn samples<P: Protocol>() -> Vec<P::Request> {
    let mut stream = Stream::new(0, 0);
    let mut random = Random { source: stream.source(), nodes: P::MIN_NODES.max(3), keys: 1, unique: 7 };
    (0..SAMPLES).filter_map(|_| P::workload(&mut random)).collect()
}

pub(crate) fn prompts<P: Protocol>() -> Vec<Prompt> {
    let samples = samples::<P>();
    let prompts = forms::<P::Request>().enumerate().map(|(index, label)| {
        let example = samples.iter().find(|request| request.variant_index() == index).map(|request| {
            let words = Some(request_text(request)).filter(|text| from_words(text).as_ref() == Some(request));
            words.or_else(|| serde_json::to_string(request).ok()).unwrap_or_default()
        });
        Prompt { example: example.unwrap_or_else(|| label.clone()), label }
    });
    prompts.collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::NodeId;

    #[crate::data]
    enum Request {
        Read,
        Move(NodeId, u8),
        Batch(Vec<u8>),
        CompareAndSet { key: String, old: Option<i64>, new: Option<i64> },
    }

    #[test]
    fn a_request_is_read_as_it_is_written() {
        let swap = Request::CompareAndSet { key: "5".into(), old: None, new: Some(-1) };
        for (text, request) in [
            ("read", Request::Read),
            ("move n2 7", Request::Move(NodeId(1), 7)),
            ("compare_and_set 5 None -1", swap),
        ] {
            assert_eq!(request_text(&request), text);
            assert_eq!(Command::parse(text, Lang::En), Ok(Command::Request(request)));
        }
        for text in ["batch [1,2]", r#"{"Batch": [1, 2]}"#] {
            assert_eq!(Command::parse(text, Lang::En), Ok(Command::Request(Request::Batch(vec![1, 2]))));
        }
    }

    #[test]
    fn a_mistake_lists_the_forms() {
        for text in ["", "reed", "read 1", "move n0 1", "move n1 256", "batch Read", "ping"] {
            let refusal = Command::<Request>::parse(text, Lang::En).unwrap_err();
            assert!(refusal.ends_with("batch VALUE; compare_and_set KEY OLD NEW."), "{text}: {refusal}");
        }
    }
}
