//! A message, timer, record or state in a finding, which reads like `Prepare (ballot 3, slot 2)`.

use std::fmt::{self, Display};

use super::terms;
use crate::{evidence, evidence_word};

/// Longer lists and texts, and deeper values, end in an ellipsis.
const ITEMS_MAX: usize = 6;
const CHARS_MAX: usize = 80;
const DEPTH_MAX: usize = 6;

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) enum Shape {
    #[default]
    None,
    Flag(bool),
    Number(String),
    Text(String),
    List,
    /// A tuple has an empty name.
    Struct(&'static str),
    Variant(&'static str),
    /// The items at the start of a list that a comparison leaves out.
    Omitted,
}

/// A value of any type, without that type.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Value {
    /// Its name in the value that contains it, if it has one.
    pub(super) field: &'static str,
    pub(super) shape: Shape,
    pub(super) parts: Vec<Value>,
    /// Shown instead of the parts.
    pub(super) notation: Option<String>,
}

/// The first few items, in brackets so that an empty list is visible.
pub fn list(items: impl IntoIterator<Item = impl Display>) -> String {
    format!("[{}]", joined(&mut items.into_iter().map(|item| item.to_string()), ITEMS_MAX))
}

fn joined(items: &mut dyn Iterator<Item = String>, max: usize) -> String {
    let mut shown: Vec<String> = items.take(max).collect();
    shown.extend(items.next().map(|_| "…".to_owned()));
    shown.join(evidence_word!(", ", "，"))
}

impl Value {
    /// A tuple that starts with a variant reads as that variant with further fields: `Revoke (n2)`.
    pub(super) fn headed(mut self) -> Value {
        let starts_with_variant =
            matches!(self.parts.first(), Some(Value { shape: Shape::Variant(_), notation: None, .. }));
        if self.shape != Shape::Struct("") || !starts_with_variant {
            return self;
        }
        let mut head = self.parts.remove(0);
        head.parts.append(&mut self.parts);
        head
    }

    /// Removes the named fields, and the start of each list, on which the two agree. Unnamed fields stay, because only their
    /// position identifies them.
    pub(super) fn keep_differences(&mut self, other: &mut Value) {
        if self == other || self.notation != other.notation {
            return;
        }
        // The notation omits what differs.
        (self.notation, other.notation) = (None, None);
        if self.shape != other.shape {
            return;
        }
        if self.shape == Shape::List {
            let common = self.parts.iter().zip(&other.parts).take_while(|(own, other)| own == other).count();
            if common > 0 {
                for parts in [&mut self.parts, &mut other.parts] {
                    parts.drain(..common);
                    parts.insert(0, Value { shape: Shape::Omitted, ..Value::default() });
                }
            }
        } else {
            let own = self.parts.clone();
            self.parts.retain(|part| part.is_positional() || !other.parts.contains(part));
            other.parts.retain(|part| part.is_positional() || !own.contains(part));
        }
        for (own, other) in self.parts.iter_mut().zip(&mut other.parts) {
            own.keep_differences(other);
        }
    }

    fn text(&self, depth: usize) -> String {
        if let Some(notation) = &self.notation {
            return notation.clone();
        }
        match &self.shape {
            Shape::None => evidence!("none", "无"),
            Shape::Flag(true) => evidence!("yes", "是"),
            Shape::Flag(false) => evidence!("no", "否"),
            Shape::Number(number) => number.clone(),
            Shape::Text(text) => {
                let start: String = text.chars().take(CHARS_MAX).collect();
                format!("“{start}{}”", if start.len() < text.len() { "…" } else { "" })
            }
            Shape::Omitted => "…".to_owned(),
            Shape::List => format!("[{}]", self.parts_text(depth)),
            Shape::Variant(name) if self.parts.is_empty() => terms::variant(name),
            Shape::Struct(name) if name.is_empty() || depth > 0 => {
                evidence!("({})", "（{}）", self.parts_text(depth))
            }
            Shape::Struct(name) | Shape::Variant(name) => {
                evidence!("{} ({})", "{}（{}）", terms::variant(name), self.parts_text(depth))
            }
        }
    }

    fn parts_text(&self, depth: usize) -> String {
        let parts = self.parts.iter();
        match self.shape {
            _ if depth >= DEPTH_MAX => "…".to_owned(),
            Shape::List => joined(&mut parts.map(|item| item.text(depth + 1)), ITEMS_MAX),
            _ => joined(&mut parts.map(|part| part.labeled(depth + 1)), usize::MAX),
        }
    }

    /// Whether its fields read as those of the value that contains it.
    fn is_inlined(&self) -> bool {
        self.field.is_empty()
            && self.notation.is_none()
            && matches!(self.shape, Shape::Struct(name) if !name.is_empty())
    }

    fn is_positional(&self) -> bool {
        self.field.is_empty() && !self.is_inlined()
    }

    fn labeled(&self, depth: usize) -> String {
        if self.is_inlined() {
            return self.parts_text(depth);
        }
        let text = self.text(depth);
        if self.field.is_empty() {
            return text;
        }
        let (label, unit) = terms::field(self.field);
        match self.shape {
            Shape::Number(_) => format!("{label} {text}{unit}"),
            Shape::None | Shape::Flag(_) => evidence!("{label}: {text}", "{label}：{text}"),
            _ => format!("{label} {text}"),
        }
    }
}

impl Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text(0))
    }
}
