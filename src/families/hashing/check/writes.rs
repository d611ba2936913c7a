//! Before a write is acknowledged, some node logs a new version with the client's value and context.

use std::collections::BTreeMap;

use lamplight_check::evidence;
use lamplight_check::rule::RuleViolation;
use lamplight_protocol::{ClientId, EffectBody};
use lamplight_sim::{Address, Happening, Step};

use super::rule_names::{CAUSALITY, DURABLE_WRITES};
use crate::protocol::store::{Answer, Command, Dot, Options, Record, Server, Version};

/// Each client's latest command, until a node logs its version. The flag is set if a version had the right value but
/// the wrong context.
#[derive(Clone, PartialEq, Debug, Default)]
pub(super) struct Writes(BTreeMap<ClientId, (Command, bool)>);

fn has_value(version: &Version, command: &Command) -> bool {
    match command {
        Command::Put { value, .. } | Command::Update { value, .. } => {
            !version.is_deleted && version.value == *value
        }
        Command::Delete { .. } | Command::Get { .. } => version.is_deleted,
    }
}

/// A long context may be cut, and a forged one may name the version itself.
fn has_context(version: &Version, command: &Command, options: &Options) -> bool {
    let Command::Put { context, .. } = command else { return true };
    (1..=context.iter().len()).contains(&(options.vector_entries_max as usize))
        || context.covers(&version.dot)
        || version.context.includes(context)
}

impl Writes {
    pub(super) fn check(
        &mut self,
        step: &Step<'_, Server>,
        options: &Options,
        is_new: impl Fn(&Dot) -> bool,
    ) -> Option<RuleViolation> {
        for effect in step.effects {
            let EffectBody::Append { record: Record::Stored { place, siblings, .. } } = &effect.body else {
                continue;
            };
            for version in siblings.iter().filter(|version| is_new(&version.dot)) {
                self.0.retain(|_, (command, is_stored)| {
                    let fits = *command.key() == place.key && has_value(version, command);
                    *is_stored |= fits;
                    !(fits && has_context(version, command, options))
                });
            }
        }
        let Address::Client(client) = step.party? else { return None };
        if let Happening::Ask { command, retries: 0, .. } = step.happening {
            self.0.insert(client, (command.clone(), false));
        }
        let Happening::Answered { answer: Answer::Written { .. }, .. } = step.happening else { return None };
        let (command, is_stored) = self.0.remove(&client)?;
        let key = command.key();
        Some(if is_stored {
            CAUSALITY.violated(evidence!(
                "{client}'s put of {key} does not supersede all that it had read",
                "{client} 对 {key} 的 put 没有取代它读过的全部版本"
            ))
        } else {
            DURABLE_WRITES.violated(evidence!(
                "{client}'s write of {key} was acknowledged, but no node stored it",
                "{client} 对 {key} 的写入已确认，却没有任何节点存储它"
            ))
        })
    }
}
