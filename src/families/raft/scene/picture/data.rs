//! The users' data in the picture: the commands in the logs, and the state that they lead to.

use lamplight_protocol::NodeId;
use lamplight_protocol::key_value::{Command, Store};
use lamplight_scene::key_value::is_quotable;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Fill, Label, Tile};
use lamplight_scene::{Lang, say, word};

use super::situation::Situation;
use crate::group::PayloadRef;

/// How many keys a state lists at most.
const KEYS_MAX: usize = 3;

/// A write of a value that a person has chosen.
pub(in crate::scene) fn assignment(payload: PayloadRef<'_, Store>) -> Option<String> {
    match payload {
        PayloadRef::Command(_, Command::Put { key, value }) if is_quotable(value) => {
            Some(format!("{key}={value}"))
        }
        _ => None,
    }
}

/// What an entry's cell says.
pub(super) fn entry(payload: PayloadRef<'_, Store>, lang: Lang) -> Label {
    match payload {
        PayloadRef::NoOp => word!(lang, "no-op", "空操作").into(),
        PayloadRef::Command(_, Command::Put { key, value }) => match assignment(payload) {
            Some(text) => Label::or(text, format!("={value}")),
            None => format!("put {key}").into(),
        },
        PayloadRef::Command(_, Command::Get { key }) => format!("get {key}").into(),
        PayloadRef::Command(_, Command::Delete { key }) => {
            Label::or(format!("delete {key}"), format!("del {key}"))
        }
        PayloadRef::Command(_, Command::CompareAndSet { key, .. }) => format!("cas {key}").into(),
        PayloadRef::Readmit(..) => word!(lang, "readmit", "接纳").into(),
        PayloadRef::Configuration(configuration) if configuration.is_joint() => {
            word!(lang, "joint", "联合").into()
        }
        PayloadRef::Configuration(_) => word!(lang, "config", "配置").into(),
    }
}

/// A server's state machine. The key of the reader's last command comes first. A crash loses it until the log is applied again.
pub(super) fn state(now: &Situation<'_>, id: NodeId) -> Tile {
    let (lang, store) = (now.lang, now.moment.cluster.node(id).map(|node| node.store()));
    let Some(store) = store.filter(|store| store.entries().len() > 0) else {
        return Tile::new("–", Fill::Bare, Tone::Plain);
    };
    let own =
        now.moment.reader_command().and_then(|command| Some((command.key(), store.get(command.key())?)));
    let others = store.entries().map(|(key, value)| (&**key, value.clone()));
    let others = others.filter(|(key, _)| own.as_ref().is_none_or(|(own, _)| own != key));
    let pairs = own.clone().into_iter().chain(others).take(KEYS_MAX).filter(|(_, value)| is_quotable(value));
    let (pairs, values): (Vec<String>, Vec<String>) =
        pairs.map(|(key, value)| (format!("{key}={value}"), format!("={value}"))).unzip();
    let count = store.entries().len();
    let listing = |shown: usize| {
        pairs.get(..shown).unwrap_or_default().join(", ") + if shown < count { ", …" } else { "" }
    };
    let text = match pairs.len() {
        0 => {
            say!(lang, "{count} key{}", "{count} 个键{}", if count == 1 { "" } else { word!(lang, "s", "") })
                .into()
        }
        shown => Label::of_forms((1..=shown).rev().map(listing).chain(values.into_iter().take(1)).collect()),
    };
    Tile::new(text, Fill::Filled, Tone::Plain)
}

/// A command to try after this one. It never overwrites the reader's value.
pub(super) fn suggestion(last: Option<&Command>) -> String {
    match last {
        None => "put x hello".to_owned(),
        Some(command) => format!("get {}", command.key()),
    }
}
