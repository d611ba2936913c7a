//! The users' commands in the logs.

use lamplight_protocol::key_value::{Command, Store};
use lamplight_scene::key_value::is_quotable;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::Label;
use lamplight_scene::replicas::command_label;
use lamplight_scene::{say, word};

use crate::Server;
use crate::protocol::Payload;

/// A write of a value that a person has chosen.
pub(in crate::scene) fn assignment(payload: &Payload<Store>) -> Option<String> {
    match payload.command()? {
        Command::Put { key, value } if is_quotable(value) => Some(format!("{key}={value}")),
        _ => None,
    }
}

/// What an entry's cell says.
pub(super) fn entry(moment: &Moment<'_, Server>, payload: &Payload<Store>) -> Label {
    let lang = moment.lang;
    match payload {
        Payload::NoOp => Label::or(word!(lang, "no-op", "空操作"), ""),
        Payload::Command { command, .. } | Payload::OwnCommand(command) => command_label(moment, command),
        Payload::Readmit { .. } => word!(lang, "readmit", "接纳").into(),
        Payload::Configuration(configuration) if configuration.is_joint() => {
            word!(lang, "joint", "联合").into()
        }
        Payload::Configuration(configuration) => {
            let voters = match configuration.voters.len() {
                1 => say!(lang, "1 voter", "1 个成员"),
                count => say!(lang, "{count} voters", "{count} 个成员"),
            };
            Label::or(voters, word!(lang, "config", "配置"))
        }
    }
}
