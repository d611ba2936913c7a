//! The users' commands in the logs.

use lamplight_protocol::key_value::{Command, Store};
use lamplight_scene::key_value::is_quotable;
use lamplight_scene::moment::Moment;
use lamplight_scene::picture::Label;
use lamplight_scene::replicas::command_label;
use lamplight_scene::{say, word};

use crate::Server;
use crate::group::PayloadRef;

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
pub(super) fn entry(moment: &Moment<'_, Server>, payload: PayloadRef<'_, Store>) -> Label {
    let lang = moment.lang;
    match payload {
        PayloadRef::NoOp => Label::or(word!(lang, "no-op", "空操作"), ""),
        PayloadRef::Command(_, command) => command_label(moment, command),
        PayloadRef::Readmit(..) => word!(lang, "readmit", "接纳").into(),
        PayloadRef::Configuration(configuration) if configuration.is_joint() => {
            word!(lang, "joint", "联合").into()
        }
        PayloadRef::Configuration(configuration) => {
            let voters = match configuration.voters.len() {
                1 => say!(lang, "1 voter", "1 个成员"),
                count => say!(lang, "{count} voters", "{count} 个成员"),
            };
            Label::or(voters, word!(lang, "config", "配置"))
        }
    }
}
