//! What a program shows of its state, through `node.show`.

use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::text::{clipped, plain};

/// Named fields, in the program's order.
#[derive(PartialEq, Debug, Default, Serialize, Deserialize)]
pub(crate) struct View(pub Vec<(String, Shown)>);

#[derive(PartialEq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Shown {
    Value(Value),
    /// The end of an array, after `skipped` items.
    List {
        skipped: u32,
        items: Vec<Value>,
    },
    Set(Vec<Value>),
    Map(Vec<(Value, Value)>),
}

impl View {
    pub(crate) fn get(&self, name: &str) -> Option<&Shown> {
        self.0.iter().find(|(known, _)| known == name).map(|(_, shown)| shown)
    }

    pub(crate) fn value(&self, name: &str) -> Option<&Value> {
        if let Shown::Value(value) = self.get(name)? { Some(value) } else { None }
    }

    pub(crate) fn number(&self, name: &str) -> Option<u64> {
        self.value(name)?.as_u64()
    }

    pub(crate) fn role(&self) -> Option<&str> {
        self.value("role")?.as_str()
    }

    /// How many items precede those that a list shows, and those.
    pub(crate) fn list(&self, name: &str) -> Option<(u64, &[Value])> {
        let Shown::List { skipped, items } = self.get(name)? else { return None };
        Some((u64::from(*skipped), items))
    }

    /// The index of the last entry of `log`.
    pub(crate) fn last_index(&self) -> Option<u64> {
        self.list("log").map(|(skipped, items)| skipped + items.len() as u64)
    }

    /// The index, from 1, and the term of each shown entry of `log`.
    pub(crate) fn log(&self) -> Vec<(u64, u64)> {
        let (skipped, items) = self.list("log").unwrap_or_default();
        (skipped + 1..).zip(items).filter_map(|(index, item)| Some((index, term_of(item)?))).collect()
    }
}

/// A log entry is its term, or an object that has one.
pub(crate) fn term_of(entry: &Value) -> Option<u64> {
    entry.get("term").unwrap_or(entry).as_u64()
}

impl Shown {
    /// With the last `items_max` items of a collection.
    pub(crate) fn text(&self, items_max: usize) -> String {
        let listed = |mut items: Vec<String>, is_cut: bool| {
            if is_cut || items.len() > items_max {
                items.splice(..items.len().saturating_sub(items_max), ["…".to_owned()]);
            }
            clipped(&items.join(", "), 16 * items_max)
        };
        match self {
            Shown::Value(value) => plain(value),
            Shown::List { skipped, items } => {
                format!("[{}]", listed(items.iter().map(plain).collect(), *skipped > 0))
            }
            Shown::Set(items) => format!("{{{}}}", listed(items.iter().map(plain).collect(), false)),
            Shown::Map(entries) => {
                let entries = entries.iter().map(|(key, value)| format!("{}: {}", plain(key), plain(value)));
                format!("{{{}}}", listed(entries.collect(), false))
            }
        }
    }
}
