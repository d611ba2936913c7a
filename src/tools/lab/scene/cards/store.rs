//! Judges the reads and writes of a store's clients so far.

use lamplight_check::key_value::KeyValue;
use lamplight_check::linearizability::{self, Verdict};
use lamplight_protocol::key_value::{Command, Outcome};
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Content, Fill, Label, Slots, Tile};
use lamplight_scene::word;
use serde_json::Value;

use super::Scene;
use crate::history::StoreOperation;
use crate::node::monitor::exchanges::{Exchange, Exchanges};

const VERDICT_WIDTH: u16 = 140;

pub(super) struct Store(Vec<StoreOperation>);

impl Store {
    /// `None` if the history is incomplete, or has other requests, which may have changed any key.
    pub(super) fn of(exchanges: &Exchanges, initial: &Value) -> Option<Store> {
        let operations = exchanges.latest.iter().map(|it| operation(it, initial));
        operations.collect::<Option<_>>().filter(|_| !exchanges.is_partial).map(Store)
    }

    /// The value of a write that had replaced a read's result before that read began.
    pub(super) fn missed_by(&self, exchange: &Exchange) -> Option<Value> {
        let read = self.0.iter().find(|it| it.asked == exchange.asked)?;
        let (Command::Get { key: own }, Some((end, Outcome::Value(found)))) = (&read.command, &read.answered)
        else {
            return None;
        };
        let writes = self.0.iter().filter(|it| it.asked < *end).filter_map(|it| match &it.command {
            Command::Put { key, value } if key == own => Some((it, Some(value))),
            Command::Delete { key } if key == own => Some((it, None)),
            _ => None,
        });
        let precedes =
            |a: &StoreOperation, b: &StoreOperation| a.answered.as_ref().is_some_and(|it| it.0 < b.asked);
        let (newest, value) = writes.clone().rfind(|(write, _)| precedes(write, read))?;
        let mut sources = writes.filter(|(_, value)| *value == found.as_ref());
        value.filter(|_| sources.all(|(source, _)| precedes(source, newest)))?.parse().ok()
    }

    /// CAP's two guarantees. Availability is open while a client waits during a partition.
    pub(super) fn verdicts(&self, scene: &Scene) -> Block {
        let is_consistent = match linearizability::check(&KeyValue, &self.0, linearizability::WORK_MAX / 100)
        {
            Verdict::Linearizable => Some(true),
            Verdict::Contradiction(_) => Some(false),
            Verdict::Undecided { .. } => None,
        };
        let owed = || scene.exchanges.latest.iter().filter(|it| !it.is_excused);
        let is_open = !scene.moment.cluster.network().is_whole() && owed().any(|it| it.answered.is_none());
        let is_available =
            if owed().any(|it| it.has_failed()) { Some(false) } else { (!is_open).then_some(true) };
        Block::row(vec![
            verdict(
                word!(scene.lang, "consistent", "线性一致"),
                word!(scene.lang, "was inconsistent", "违反一致性"),
                is_consistent,
            ),
            verdict(
                word!(scene.lang, "available", "可用"),
                word!(scene.lang, "was unavailable", "违反可用性"),
                is_available,
            ),
        ])
    }
}

fn verdict(name: &str, opposite: &str, holds: Option<bool>) -> Block {
    let tile = match holds {
        Some(true) => Tile::new(format!("✓ {name}"), Fill::Filled, Tone::Good),
        Some(false) => {
            Tile::new(Label::or(format!("✗ {opposite}"), format!("✗ {name}")), Fill::Solid, Tone::Bad)
        }
        None => Tile::new(format!("{name}?"), Fill::Outlined, Tone::Plain),
    };
    Slots::new(VERDICT_WIDTH, [Content::Tile(tile).into()]).block().width(VERDICT_WIDTH)
}

fn operation(exchange: &Exchange, initial: &Value) -> Option<StoreOperation> {
    let stored = |value: Option<&Value>| value.filter(|it| *it != initial).map(|it| it.to_string().into());
    let fields = exchange.command.fields();
    let key = fields.get("key").unwrap_or(&Value::Null).to_string().into();
    let command = match (exchange.command.kind().as_str(), stored(fields.get("value"))) {
        ("read", _) => Command::Get { key },
        ("write", Some(value)) => Command::Put { key, value },
        ("write", None) => Command::Delete { key },
        _ => return None,
    };
    let outcome = exchange.response().map(|body| match command {
        Command::Get { .. } => Outcome::Value(stored(body.fields().get("value"))),
        _ => Outcome::Applied,
    });
    let Exchange { client, request, asked, .. } = *exchange;
    let answered = exchange.answered.as_ref().map(|it| it.0).zip(outcome);
    Some(StoreOperation { client, request, command, asked, reached: Vec::new(), answered })
}
