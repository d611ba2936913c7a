//! The fields that conditions read with `shows` and `got`.

use lamplight_scene::facts::{FactKind, FactValue};
use lamplight_sim::{Address, Cluster};
use serde_json::Value;

use super::FIELD_ITEMS_MAX;
use crate::guest::view::Shown;
use crate::node::{Answer, Foreign};
use crate::text::plain;

/// A field of a node's view, or of a client's last response.
pub(super) fn read(
    cluster: &Cluster<Foreign>,
    party: Address,
    path: &str,
    kind: FactKind,
) -> Option<FactValue> {
    let mut keys = path.split('.');
    let name = keys.next()?;
    let mut inner;
    let mut field = match party {
        Address::Node(node) => cluster.node(node)?.view().get(name)?,
        Address::Client(client) => {
            let Answer::Response(body) = cluster.result(client)? else { return None };
            inner = shown(body.fields().remove(name)?);
            &inner
        }
    };
    for key in keys {
        inner = shown(child(field, key)?);
        field = &inner;
    }
    match kind {
        FactKind::Names => items(field).map(FactValue::Names),
        FactKind::Number => field.text(FIELD_ITEMS_MAX).parse().ok().map(FactValue::Number),
        _ => Some(FactValue::Text(field.text(FIELD_ITEMS_MAX))),
    }
}

fn shown(value: Value) -> Shown {
    match value {
        Value::Array(items) => Shown::List { skipped: 0, items },
        Value::Object(fields) => {
            Shown::Map(fields.into_iter().map(|(key, value)| (key.into(), value)).collect())
        }
        value => Shown::Value(value),
    }
}

fn child(field: &Shown, key: &str) -> Option<Value> {
    match (field, key) {
        (Shown::List { skipped, items }, "length") => Some((u64::from(*skipped) + items.len() as u64).into()),
        (Shown::List { skipped, items }, _) => {
            items.get(key.parse::<usize>().ok()?.checked_sub(*skipped as usize)?).cloned()
        }
        (Shown::Set(items), "length") => Some(items.len().into()),
        (Shown::Map(entries), _) => {
            let entry = entries.iter().find(|(known, _)| plain(known) == key);
            entry.map(|(_, value)| value.clone()).or_else(|| (key == "length").then(|| entries.len().into()))
        }
        _ => None,
    }
}

fn items(field: &Shown) -> Option<Vec<String>> {
    match field {
        Shown::List { items, .. } | Shown::Set(items) => Some(items.iter().map(plain).collect()),
        Shown::Map(entries) => Some(entries.iter().map(|(key, _)| plain(key)).collect()),
        _ => None,
    }
}
