//! The values of EDN and JSON, in one form that can be compared and printed.

use std::fmt;

use clojure_reader::edn::Edn;
use serde::de::{self, Deserialize, Deserializer, MapAccess, SeqAccess, Visitor};

/// Comparing and printing a value recurse.
const DEPTH_MAX: usize = 64;
/// From here on, different integers can round to one `f64`.
const INEXACT: f64 = (1u64 << 53) as f64;
const BRIEF_CHARS: usize = 48;

/// A key or a value of a history.
#[allow(missing_docs, reason = "these are the types of EDN")]
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub enum Value {
    #[default]
    Nil,
    Integer(i64),
    Text(Box<str>),
    Keyword(Box<str>),
    /// Any other scalar, as it is printed.
    Atom(Box<str>),
    List(Box<[Value]>),
    /// Sorted.
    Set(Box<[Value]>),
    /// Sorted.
    Map(Box<[(Value, Value)]>),
    Tagged(Box<(String, Value)>),
}

fn sorted<T: Ord>(mut items: Vec<T>) -> Box<[T]> {
    items.sort();
    items.into()
}

impl Value {
    /// `None` if it is nested too deeply.
    pub(crate) fn from_edn(edn: &Edn, depth: usize) -> Option<Value> {
        let child = |edn: &Edn| if depth < DEPTH_MAX { Value::from_edn(edn, depth + 1) } else { None };
        Some(match edn {
            Edn::Nil => Value::Nil,
            Edn::Int(number) => Value::Integer(*number),
            Edn::Double(number) => Value::Atom(format!("{:?}", number.0).into()),
            // As in Clojure, `5N` equals `5`, and `1.50M` equals `1.5M`.
            Edn::BigInt(number) => {
                i64::try_from(number).map_or_else(|_| Value::Atom(edn.to_string().into()), Value::Integer)
            }
            Edn::BigDec(number) => Value::Atom(format!("{}M", number.normalized()).into()),
            Edn::Str(text) => Value::Text(text.as_ref().into()),
            Edn::Key(name) => Value::Keyword(name.as_ref().into()),
            Edn::Vector(items) | Edn::List(items) => {
                Value::List(items.iter().map(child).collect::<Option<_>>()?)
            }
            Edn::Set(items) => Value::Set(sorted(items.iter().map(child).collect::<Option<_>>()?)),
            Edn::Map(entries) => {
                let entries = entries.iter().map(|(key, value)| child(key).zip(child(value)));
                Value::Map(sorted(entries.collect::<Option<_>>()?))
            }
            Edn::Tagged(tag, value) => Value::Tagged(Box::new((tag.to_string(), child(value)?))),
            other => Value::Atom(other.to_string().into()),
        })
    }

    /// The text of a keyword, or of a string that stands for one.
    pub(crate) fn name(&self) -> Option<&str> {
        match self {
            Value::Keyword(name) | Value::Text(name) => Some(name.trim().trim_start_matches(':')),
            _ => None,
        }
    }

    pub(crate) fn text(&self) -> Option<&str> {
        match self {
            Value::Text(text) => Some(text),
            _ => None,
        }
    }

    pub(crate) fn items(&self) -> Option<&[Value]> {
        match self {
            Value::List(items) => Some(items),
            _ => None,
        }
    }

    pub(crate) fn pair(&self) -> Option<(&Value, &Value)> {
        let [first, second] = self.items()? else { return None };
        Some((first, second))
    }

    /// For display only: a long value loses its middle.
    pub(crate) fn brief(&self) -> String {
        shorten(&self.to_string(), BRIEF_CHARS)
    }
}

/// Keeps more of the end than of the start, because appended values differ there.
pub(crate) fn shorten(text: &str, chars_max: usize) -> String {
    let count = text.chars().count();
    if count <= chars_max {
        return text.to_owned();
    }
    let head = chars_max / 3;
    text.chars().take(head).chain(['…']).chain(text.chars().skip(count - (chars_max - head))).collect()
}

fn spaced<'a>(items: impl Iterator<Item = &'a Value>) -> String {
    Vec::from_iter(items.map(Value::to_string)).join(" ")
}

/// Different values print differently.
impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        match self {
            Value::Nil => f.write_str("nil"),
            Value::Integer(number) => write!(f, "{number}"),
            Value::Text(text) => write!(f, "{text:?}"),
            Value::Keyword(name) => write!(f, ":{name}"),
            Value::Atom(text) => f.write_str(text),
            Value::List(items) => write!(f, "[{}]", spaced(items.iter())),
            Value::Set(items) => write!(f, "#{{{}}}", spaced(items.iter())),
            Value::Map(entries) => {
                write!(f, "{{{}}}", spaced(entries.iter().flat_map(|(key, value)| [key, value])))
            }
            Value::Tagged(tagged) => write!(f, "#{} {}", tagged.0, tagged.1),
        }
    }
}

/// As it prints, because JSON lacks most of these types.
impl serde::Serialize for Value {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

/// `serde_json::Value` would silently drop a repeated field and round a long integer.
struct JsonVisitor;

impl<'de> Deserialize<'de> for Value {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Value, D::Error> {
        deserializer.deserialize_any(JsonVisitor)
    }
}

impl<'de> Visitor<'de> for JsonVisitor {
    type Value = Value;

    fn expecting(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str("a JSON value")
    }

    fn visit_unit<E>(self) -> Result<Value, E> {
        Ok(Value::Nil)
    }

    fn visit_bool<E>(self, value: bool) -> Result<Value, E> {
        Ok(Value::Atom(value.to_string().into()))
    }

    fn visit_i64<E>(self, number: i64) -> Result<Value, E> {
        Ok(Value::Integer(number))
    }

    fn visit_u64<E>(self, number: u64) -> Result<Value, E> {
        Ok(i64::try_from(number).map_or_else(|_| Value::Atom(number.to_string().into()), Value::Integer))
    }

    fn visit_f64<E: de::Error>(self, number: f64) -> Result<Value, E> {
        if number.abs() >= INEXACT {
            return Err(E::custom("inexact number"));
        }
        Ok(if number.fract() == 0.0 {
            Value::Integer(number as i64)
        } else {
            Value::Atom(number.to_string().into())
        })
    }

    fn visit_str<E>(self, text: &str) -> Result<Value, E> {
        Ok(Value::Text(text.into()))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<Value, A::Error> {
        std::iter::from_fn(|| items.next_element().transpose()).collect::<Result<_, _>>().map(Value::List)
    }

    fn visit_map<A: MapAccess<'de>>(self, mut entries: A) -> Result<Value, A::Error> {
        let entries = std::iter::from_fn(|| entries.next_entry().transpose()).collect::<Result<_, _>>()?;
        Ok(Value::Map(sorted(entries)))
    }
}
