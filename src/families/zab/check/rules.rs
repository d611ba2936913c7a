//! Checks the protocol's rules at every step, so that a bug is found where it acts and not only when it does damage.

use std::collections::BTreeMap;

use lamplight_check::node_step::{NodeModel, PROTOCOL_RULES, Under};
use lamplight_check::rule::CheckedRule;
use lamplight_protocol::NodeId;

use super::client::Client;
use super::disks::{Image, Ledger};
use super::rule_names::{CONNECTIONS, DISK};
use super::server::Member;
use super::turn::{Checked, Turn};
use crate::protocol::{Record, Zab};

#[derive(Default)]
pub(super) struct Shared {
    ledger: Ledger,
    durable: BTreeMap<NodeId, Image>,
}

pub(super) enum Process {
    Client(Box<Client>),
    Server(Box<Member>),
}

impl NodeModel<Zab> for Process {
    type Shared = Shared;
    const RULE: CheckedRule = CONNECTIONS;
    const PROPERTY: Option<&'static str> = Some(PROTOCOL_RULES);
    const NAMES_NODE: bool = true;
    const STOPS_ALL: bool = true;

    fn start(turn: &mut Turn<'_>, _: Option<Self>, _: &mut Shared) -> Checked<Option<Self>> {
        Ok(match turn.node {
            Zab::Application(_) => Some(Process::Client(Box::default())),
            Zab::Server(server) => {
                Member::start(turn, server).under(DISK)?.map(|member| Process::Server(member.into()))
            }
        })
    }

    fn step(&mut self, turn: &mut Turn<'_>, shared: &mut Shared) -> Checked {
        match (self, turn.node) {
            (Process::Client(client), Zab::Application(application)) => client.step(turn, application),
            (Process::Server(member), Zab::Server(server)) => {
                let durable = shared.durable.get(&turn.id).copied().unwrap_or_default();
                member.step(turn, server, durable, &mut shared.ledger)
            }
            _ => Ok(()),
        }
    }

    fn durable(shared: &mut Shared, node: NodeId, record: &Record) {
        let image = shared.durable.entry(node).or_default();
        // The initial logs were proposed before the run began.
        if let Record::Txn(txn) = record {
            shared.ledger.add(image.last, txn);
        }
        image.add(record);
    }

    fn replaced(shared: &mut Shared, node: NodeId) {
        shared.durable.remove(&node);
    }
}
